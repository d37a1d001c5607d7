"""Looks up the kinds of private messages by name, renders their cards, and lists a member's to-dos.

A kind is a subclass of `Notification`. A `Prompt`, which is a row of the outbox, stores only the kind's name
and fields. A question is a message that expects its reader to act. It is open for as long as its kind still
renders a card for it, so a to-do list is built by rendering the member's questions again.
"""

from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from bot.commands.access import has_right
from bot.domain.expecting import MissingValue
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.account_changes import ANSWER_PERIOD
from bot.domain.people.delegations import Rank
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.elections.cards.notices import CandidateNominated, SeatOffered
from bot.facts.meetings import have_reminders_begun, list_delegates
from bot.facts.page_parts import render_or_default
from bot.facts.to_do import find_open_duties, list_ownerless_private_actions
from bot.groups.cards.news_requests import UpdateRequested
from bot.groups.cards.news_schedules import ScheduledUpdateRequest
from bot.groups.cards.report_messages import ReportReminder
from bot.groups.unposted import UpdateUnposted
from bot.meetings.sign_up_reminders import SignUpLastCall, SignUpReminder
from bot.minutes.cards.actions import ActionReminder
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Position, Timing, ToDo
from bot.notifications.reminder import Reminder
from bot.people.cards.account_changes import ChangeAsked
from bot.people.cards.claims import ClaimMade
from bot.people.cards.leaving import ActionOwnerLeft
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.viewers import MemberViewer
from bot.privacy.channels import list_privacy_tasks
from bot.prompts.all_kinds import MESSAGE_KINDS, REMINDER_KINDS
from bot.prompts.cards.reminders import merge_cards
from bot.views import Card

KINDS_BY_NAME: Mapping[str, type[Notification]] = {
    kind.name: kind for kind in (*REMINDER_KINDS, *MESSAGE_KINDS)
}
"""All kinds, by their names in the database."""
REMINDERS_BY_NAME: Mapping[str, type[Reminder]] = {kind.name: kind for kind in REMINDER_KINDS}
"""The kinds that a rule in the community file can name."""
ASKING_REMINDERS: Mapping[str, type[Reminder]] = {
    name: kind for kind in REMINDERS_BY_NAME.values() if not kind.asks_nothing for name in kind.list_names()
}
"""The reminders that ask the reader to act, by name.

Each is also listed under the name of its `opening_kind`, the message that is sent instead of it when a vote
opens.
"""


def _list_names_with(timing: Timing) -> frozenset[str]:
    return frozenset(kind.name for kind in KINDS_BY_NAME.values() if kind.timing is timing)


# Each of these sets holds the names of kinds.
WORKING_HOURS_KINDS = frozenset(
    kind.name for kind in KINDS_BY_NAME.values() if kind.timing.waits_for_working_hours
)
COMBINABLE_KINDS = WORKING_HOURS_KINDS - _list_names_with(Timing.ALONE_IN_WORKING_HOURS)
"""A reader's due prompts of these kinds are sent as one message."""
URGENT_KINDS = _list_names_with(Timing.URGENT)
VOTE_REQUEST_KINDS = _list_names_with(Timing.VOTE_REQUEST)
CHANGE_NOTICE_KINDS = _list_names_with(Timing.AFTER_CORRECTIONS)
KINDS_WITH_SECRET = frozenset(kind.name for kind in KINDS_BY_NAME.values() if kind.has_secret)
"""The emails with a secret, such as a sign-in link."""
ON_DESK_KINDS = frozenset(kind.name for kind in KINDS_BY_NAME.values() if kind.to_do is ToDo.ON_DESK)
"""The secretariat's task list shows the same tasks as these messages."""
QUESTION_KINDS = frozenset(kind.name for kind in KINDS_BY_NAME.values() if kind.is_question())
"""Messages of these kinds are on their reader's to-do list."""
KINDS_NOTING_DELIVERY = frozenset(
    kind.name for kind in KINDS_BY_NAME.values() if kind.overrides("note_delivery")
)
"""The outbox calls `note_delivery` of these kinds when it has delivered a message."""
_SOMETIMES_ASKING_KINDS = frozenset(
    kind.name for kind in KINDS_BY_NAME.values() if kind.overrides("asks_reader")
)
"""Only some messages of these kinds are questions: those whose `asks_reader` is true."""
_UPDATE_REQUEST_KINDS = frozenset({UpdateRequested.name, ScheduledUpdateRequest.name, UpdateUnposted.name})
"""These ask the reader to post an update. `list_open_questions` counts them as questions."""

MAX_RECENT_MESSAGES = 50
"""How many of a member's latest messages are searched for open questions."""


def load_notification(prompt: Prompt) -> Notification:
    """Turns a row of the outbox into an instance of its kind."""
    return KINDS_BY_NAME[prompt.kind].from_prompt(prompt)


def may_read(tx: Transaction, prompt: Prompt, member: Member) -> bool:
    """Whether a member may read a message now, whatever their rights were when it was planned or sent."""
    return has_right(tx, member, KINDS_BY_NAME[prompt.kind].audience.right)


def render_prompt(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str, *, can_send_email: bool = True
) -> Card | None:
    """Returns the current card of a message.

    It returns None if the message has nothing left to say, or if the member may not read it.
    """
    if not may_read(tx, prompt, member):
        return None
    ctx = RenderContext.from_prompt(tx, prompt, member, l10n, url, can_send_email=can_send_email)
    with tx.viewed_by(MemberViewer(member.id)):
        return _render_unless_gone(tx, partial(load_notification(prompt).render, ctx))


def _render_unless_gone[T](tx: Transaction, render: Callable[[], T]) -> T | None:
    """Calls `render`, but returns None if the subject no longer exists, such as a member who was merged.

    For a reader outside a private group, everything in it has ceased to exist.
    """
    try:
        return render()
    except MissingValue:
        if not tx.find_hidden_groups():
            raise
        return None
    except LookupError as error:
        if type(error) is not LookupError:  # an IndexError or KeyError is a bug
            raise
        return None


def may_keep_text(tx: Transaction, prompt: Prompt, member: Member) -> bool:
    """Whether a message that keeps the text with which it was sent may still show that to its reader."""
    with tx.viewed_by(MemberViewer(member.id)):
        return may_read(tx, prompt, member) and not load_notification(prompt).is_subject_hidden(tx)


def name_topic(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer) -> str:
    """Returns the topic of a message.

    It returns just “Notification” if the member may not read the message, or if naming the topic fails.
    """
    fallback = l10n.words("Notification")
    if not may_read(tx, prompt, member):
        return fallback
    ctx = RenderContext.from_prompt(tx, prompt, member, l10n)
    with tx.viewed_by(MemberViewer(member.id)):
        name = partial(_render_unless_gone, tx, lambda: load_notification(prompt).name_topic(ctx))
        return render_or_default(name, fallback) or fallback


def render_expired_prompt(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str
) -> Card | None:
    """Returns the card that a sent message shows once it has nothing left to ask; None if there is none."""
    if not may_read(tx, prompt, member):
        return None
    ctx = RenderContext.from_prompt(tx, prompt, member, l10n, url)
    render = partial(_render_unless_gone, tx, lambda: load_notification(prompt).render_expired(ctx))
    with tx.viewed_by(MemberViewer(member.id)):
        return render_or_default(render, fallback=None)


def adapt_for_mail(
    tx: Transaction, prompt: Prompt, member: Member, card: Card, l10n: Localizer, url: str
) -> Card:
    return load_notification(prompt).adapt_for_mail(
        RenderContext.from_prompt(tx, prompt, member, l10n, url), card
    )


def join_cards(cards: Sequence[tuple[Prompt, Card]], l10n: Localizer, answered: Sequence[Card] = ()) -> Card:
    """Joins the cards of several prompts into one message that asks nothing twice.

    The message has three sections: the cards that announce a change (`Position.FIRST`), the reminders that
    ask something, and all other cards. `answered` has the cards of questions that are settled, which come
    last.

    Of reminders with the same question, only the last is shown. A reminder or an answered card is also
    dropped if the cards about changes already have all its buttons.
    """
    # Each `dict.fromkeys` drops equal cards, and keeps the order.
    changes = dict.fromkeys(card for prompt, card in cards if _get_position(prompt) is Position.FIRST)
    ordered = sorted(cards, key=_goes_last)

    latest_by_question = {
        build_part_key(prompt): card for prompt, card in ordered if prompt.kind in ASKING_REMINDERS
    }
    questions = dict.fromkeys(_drop_repeated(latest_by_question.values(), shown=changes))

    informing = (
        card for prompt, card in ordered if prompt.kind not in ASKING_REMINDERS and card not in changes
    )
    notices = dict.fromkeys([*informing, *_drop_repeated(answered, shown=changes)])
    return merge_cards(tuple(questions), tuple(notices), l10n, changes=tuple(changes))


def _get_position(prompt: Prompt) -> Position:
    return KINDS_BY_NAME[prompt.kind].position


def _goes_last(prompt_and_card: tuple[Prompt, Card]) -> bool:
    prompt, _ = prompt_and_card
    return _get_position(prompt) is Position.LAST


def _drop_repeated(cards: Iterable[Card], shown: Iterable[Card]) -> Iterator[Card]:
    """Leaves out each card whose buttons all appear in the `shown` cards. A card without buttons is kept."""
    offered = {(button.command, button.args) for card in shown for button in card.buttons}
    for card in cards:
        if not card.buttons or any((button.command, button.args) not in offered for button in card.buttons):
            yield card


def build_part_key(prompt: Prompt) -> Hashable:
    """Returns a key for a prompt's part of a message.

    Reminders that ask the same question have equal keys.
    """
    reminder = ASKING_REMINDERS.get(prompt.kind)
    if reminder is None:
        return prompt.key
    return reminder.get_question_key(), prompt.subject_id, prompt.data, prompt.deadline


def list_to_dos(
    tx: Transaction, member: Member, l10n: Localizer, url: str, excluded_kinds: Collection[str] = ()
) -> list[tuple[datetime, Card]]:
    """Returns a member's to-do list as (due time, card) pairs, the earliest first.

    `excluded_kinds` has the names of kinds to leave out. A card that fails to render is logged and skipped.
    """
    all_prompts = render_or_default(lambda: [*_list_prompts(tx, member)], fallback=[])
    # Of several prompts with the same kind and subject, the last one counts.
    latest = {
        (prompt.kind, prompt.subject_id): prompt
        for prompt in all_prompts
        if prompt.kind not in excluded_kinds
    }
    due_times = {
        prompt: load_notification(prompt).find_due_time(tx, prompt.deadline) for prompt in latest.values()
    }
    to_dos = []
    for prompt in sorted(due_times, key=lambda prompt: due_times[prompt]):
        card = _render_for_today(tx, prompt, member, l10n, url)
        if card:
            to_dos.append((due_times[prompt], card))
    return to_dos


def list_open_questions(tx: Transaction, member: Member, l10n: Localizer, url: str) -> list[Card]:
    """Returns the cards of the questions that a member has got and not answered yet, the newest first."""
    sent = [prompt for prompt, _ in tx.messages.list_sent_to(member.id, MAX_RECENT_MESSAGES)]
    questions = (
        prompt
        for prompt in sent
        if prompt.kind in ASKING_REMINDERS
        or prompt.kind in QUESTION_KINDS
        or prompt.kind in _UPDATE_REQUEST_KINDS
    )
    latest: dict[object, Prompt] = {}
    for prompt in questions:
        key = build_part_key(prompt) if prompt.kind in ASKING_REMINDERS else (prompt.kind, prompt.subject_id)
        latest.setdefault(key, prompt)
    cards = (_render_for_today(tx, prompt, member, l10n, url) for prompt in latest.values())
    return [card for card in cards if card and card.buttons]


def _render_for_today(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str
) -> Card | None:
    """Renders a question as if it were sent now, so that a word such as “tomorrow” is relative to today.

    An old message has its date above it, but an entry in a list does not.
    """
    unsent = replace(prompt, sent_at=None)
    return render_or_default(partial(render_prompt, tx, unsent, member, l10n, url), fallback=None)


def _list_prompts(tx: Transaction, member: Member) -> Iterator[Prompt]:
    """Yields a prompt for everything that a member may have to do, even if no message about it was sent yet.

    Some may need no action. Those render no card.
    """
    yield from _list_question_prompts(tx, member)
    duties = find_open_duties(tx, member)
    meeting = tx.meetings.current_or_next()
    if meeting:
        # `registration` is set if they have not said whether they are coming.
        if duties.registration:
            yield _build_prompt(SignUpReminder, meeting.id, meeting.starts_at, member)
        elif _is_last_call(tx, meeting, member):
            yield _build_prompt(SignUpLastCall, meeting.id, meeting.starts_at, member)
        for group in duties.updates:  # the groups that they lead, and that have no report for the meeting
            yield _build_prompt(ReportReminder, group.id, meeting.starts_at, member)
    for action in duties.actions:
        yield _build_prompt(ActionReminder, action.id, action.due_at, member)
    for candidate in tx.elections.list_candidacies(member.id):
        # A candidate has to answer their nomination, and later the offer of a seat.
        kind = SeatOffered if candidate.seat else CandidateNominated
        yield _build_prompt(kind, candidate.id, tx.now, member)
    for claim in duties.claims:  # newcomers who say that they work for the member's organisation
        yield _build_prompt(ClaimMade, claim.id, tx.now, member)
    yield from _list_privacy_prompts(tx, member)
    for change in tx.account_changes.of_member(member.id):
        if change.is_open:
            yield _build_prompt(
                ChangeAsked, change.id, change.due_at or change.made_at + ANSWER_PERIOD, member
            )


def _list_privacy_prompts(tx: Transaction, member: Member) -> Iterator[Prompt]:
    for action in list_ownerless_private_actions(tx, member):
        yield _build_prompt(ActionOwnerLeft, action.id, action.due_at, member)
    for task in list_privacy_tasks(tx, member):
        yield task.to_prompt("", member.id, due_at=tx.now, deadline=tx.now)


def _is_last_call(tx: Transaction, meeting: Meeting, member: Member) -> bool:
    """Whether the member is a delegate or alternate, and the meeting's last reminder to sign up is due.

    From then on, their to-do list shows a missing sign-up, even if the usual request to sign up is not open
    for them.
    """
    is_near = meeting.starts_at <= tx.now or have_reminders_begun(tx, meeting, SignUpLastCall.name)
    if not is_near:
        return False
    delegate_and_alternate_ids = list_delegates(tx, member.organisation_id or 0, *Rank)
    return member.id in delegate_and_alternate_ids


def _list_question_prompts(tx: Transaction, member: Member) -> Iterator[Prompt]:
    """Yields the questions among the member's latest messages, and then those that are still pending."""
    pending = [planned.prompt for planned in tx.deliveries.list_pending_for(member.id)]
    # Both lists are newest first. The second reaches further back, because it has only questions.
    latest_of_any_kind = tx.messages.list_sent_to(member.id, MAX_RECENT_MESSAGES)
    latest_questions = tx.messages.list_sent_to(member.id, MAX_RECENT_MESSAGES, QUESTION_KINDS)
    sent = [prompt for prompt, _ in reversed([*latest_of_any_kind, *latest_questions])]
    for prompt in (*sent, *pending):
        asks_reader = prompt.kind in _SOMETIMES_ASKING_KINDS and load_notification(prompt).asks_reader
        if asks_reader or prompt.kind in QUESTION_KINDS:
            yield prompt


def _build_prompt(kind: type[Notification], subject_id: int, deadline: datetime, member: Member) -> Prompt:
    """Returns a prompt that is only for rendering. It has no key, and is never stored."""
    return Prompt(
        key="", kind=kind.name, subject_id=subject_id, due_at=deadline, deadline=deadline, member_id=member.id
    )

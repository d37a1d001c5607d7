"""Looks up the kinds of private messages by name, and builds their cards."""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from bot.commands.access import has_right
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.delegations import Rank
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.elections.cards.notices import CandidateNominated, SeatOffered
from bot.facts.meetings import have_reminders_begun, list_delegates
from bot.facts.page_parts import render_or_default
from bot.facts.to_do import find_open_duties
from bot.groups.cards.news_requests import UpdateRequested
from bot.groups.cards.news_schedules import ScheduledUpdateRequest
from bot.groups.cards.report_messages import ReportReminder
from bot.groups.unposted import UpdateUnposted
from bot.meetings.sign_up_reminders import SignUpLastCall, SignUpReminder
from bot.minutes.cards.actions import ActionReminder
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Position, Timing, ToDo
from bot.notifications.reminder import Reminder
from bot.people.cards.claims import ClaimMade
from bot.people.cards.corrections import AccountLinkRequested
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.prompts.all_kinds import MESSAGE_KINDS, REMINDER_KINDS
from bot.prompts.cards.reminders import gather_cards
from bot.views import Card

KINDS: Mapping[str, type[Notification]] = {kind.name: kind for kind in (*REMINDER_KINDS, *MESSAGE_KINDS)}
"""All kinds, by their names in the database."""
REMINDERS: Mapping[str, type[Reminder]] = {kind.name: kind for kind in REMINDER_KINDS}
"""Kinds for which the community's file has rules."""
ASKING: Mapping[str, type[Reminder]] = {
    name: kind for kind in REMINDERS.values() if not kind.asks_nothing for name in kind.list_names()
}
"""The reminders that ask for something, by the names of their messages, including those at an opening."""


def _list_names_with(timing: Timing) -> frozenset[str]:
    return frozenset(kind.name for kind in KINDS.values() if kind.timing is timing)


WAITING = frozenset(kind.name for kind in KINDS.values() if kind.timing.waits_for_working_hours)
COMBINED = WAITING - _list_names_with(Timing.ALONE_IN_WORKING_HOURS)
AWAITED = _list_names_with(Timing.URGENT)
TO_VOTERS = _list_names_with(Timing.VOTE_REQUEST)
CHANGE_NOTICES = _list_names_with(Timing.AFTER_CORRECTIONS)
WITH_SECRET = frozenset(kind.name for kind in KINDS.values() if kind.has_secret)
ON_DESK = frozenset(kind.name for kind in KINDS.values() if kind.to_do is ToDo.ON_DESK)
QUESTIONS = frozenset(kind.name for kind in KINDS.values() if kind.is_question())
NOTING_DELIVERY = frozenset(kind.name for kind in KINDS.values() if kind.overrides("note_delivery"))
_ASKING_SOME = frozenset(kind.name for kind in KINDS.values() if kind.overrides("asks_reader"))
_FOR_NEWS = frozenset({UpdateRequested.name, ScheduledUpdateRequest.name, UpdateUnposted.name})

LOOKED_AT = 50
"""How many of a member's latest messages are searched for open questions."""


def load_notification(prompt: Prompt) -> Notification:
    """Turns a row of the outbox into an instance of its kind."""
    return KINDS[prompt.kind].from_prompt(prompt)


def may_read(tx: Transaction, prompt: Prompt, member: Member) -> bool:
    """Whether a member may read a message today, whatever they were when it was planned or sent."""
    return has_right(tx, member, KINDS[prompt.kind].audience.right)


def render_prompt(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str, *, mails: bool = True
) -> Card | None:
    """The current card of a message; None if there is nothing left to say to this reader."""
    if not may_read(tx, prompt, member):
        return None
    ctx = RenderContext.from_prompt(tx, prompt, member, l10n, url, can_send_email=mails)
    return _render_unless_gone(partial(load_notification(prompt).render, ctx))


def _render_unless_gone(render: Callable[[], Card | None]) -> Card | None:
    """None if its subject no longer exists, such as a member who was merged into another."""
    try:
        return render()
    except LookupError as error:
        if type(error) is not LookupError:  # an index or a key, which would be our mistake
            raise
        return None


def name_topic(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer) -> str:
    unnamed = l10n.words("Notification")
    if not may_read(tx, prompt, member):
        return unnamed
    ctx = RenderContext.from_prompt(tx, prompt, member, l10n)
    return render_or_default(lambda: load_notification(prompt).name_topic(ctx), unnamed)


def render_afterwards(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str
) -> Card | None:
    """What an old message shows once it has nothing left to ask; None if its kind has no such card."""
    if not may_read(tx, prompt, member):
        return None
    ctx = RenderContext.from_prompt(tx, prompt, member, l10n, url)
    return render_or_default(
        partial(_render_unless_gone, lambda: load_notification(prompt).render_expired(ctx)), None
    )


def adapt_for_mail(
    tx: Transaction, prompt: Prompt, member: Member, card: Card, l10n: Localizer, url: str
) -> Card:
    return load_notification(prompt).adapt_for_mail(
        RenderContext.from_prompt(tx, prompt, member, l10n, url), card
    )


def join_cards(cards: Sequence[tuple[Prompt, Card]], l10n: Localizer, answered: Sequence[Card] = ()) -> Card:
    """One message for several prompts. It asks nothing twice: a change or the later reminder asks it."""
    changes = dict.fromkeys(card for prompt, card in cards if KINDS[prompt.kind].position is Position.FIRST)
    cards = sorted(cards, key=lambda pair: KINDS[pair[0].kind].position is Position.LAST)
    asking = {identify_part(prompt): card for prompt, card in cards if prompt.kind in ASKING}
    questions = dict.fromkeys(_drop_repeated(asking.values(), changes))
    news = (card for prompt, card in cards if prompt.kind not in ASKING and card not in changes)
    notices = dict.fromkeys([*news, *_drop_repeated(answered, changes)])
    return gather_cards(tuple(questions), tuple(notices), l10n, changes=tuple(changes))


def _drop_repeated(cards: Iterable[Card], shown: Iterable[Card]) -> Iterator[Card]:
    """Leaves out each card whose buttons are all in the cards that are shown anyway."""
    offered = {(button.command, button.args) for card in shown for button in card.buttons}
    for card in cards:
        if not card.buttons or any((button.command, button.args) not in offered for button in card.buttons):
            yield card


def identify_part(prompt: Prompt) -> Hashable:
    """Reminders that ask the same are one part of a message."""
    reminder = ASKING.get(prompt.kind)
    if reminder is None:
        return prompt.key
    return reminder.get_question_key(), prompt.subject_id, prompt.data, prompt.deadline


def list_duties(
    tx: Transaction, member: Member, l10n: Localizer, url: str, besides: Collection[str] = ()
) -> list[tuple[datetime, Card]]:
    """The open questions to a member with their deadlines, the first deadline first, without some kinds."""
    all_prompts = render_or_default(lambda: [*_list_prompts(tx, member)], [])
    latest = {
        (prompt.kind, prompt.subject_id): prompt for prompt in all_prompts if prompt.kind not in besides
    }
    due = {prompt: load_notification(prompt).find_due_time(tx, prompt.deadline) for prompt in latest.values()}
    prompts = sorted(due, key=due.__getitem__)
    cards = (_render_for_today(tx, duty, member, l10n, url) for duty in prompts)
    return [(due[prompt], card) for prompt, card in zip(prompts, cards, strict=True) if card]


def list_open_questions(tx: Transaction, member: Member, l10n: Localizer, url: str) -> list[Card]:
    """The questions that a member has got and not answered yet, the newest first."""
    sent = [prompt for prompt, _ in tx.messages.list_sent_to(member.id, LOOKED_AT)]
    asking = (
        prompt
        for prompt in sent
        if prompt.kind in ASKING or prompt.kind in QUESTIONS or prompt.kind in _FOR_NEWS
    )
    latest: dict[object, Prompt] = {}
    for prompt in asking:
        same = identify_part(prompt) if prompt.kind in ASKING else (prompt.kind, prompt.subject_id)
        latest.setdefault(same, prompt)
    cards = (_render_for_today(tx, prompt, member, l10n, url) for prompt in latest.values())
    return [card for card in cards if card and card.buttons]


def _render_for_today(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str
) -> Card | None:
    """A question as it would be sent now. A list has no date above it, as an old message has."""
    unsent = replace(prompt, sent_at=None)
    return render_or_default(partial(render_prompt, tx, unsent, member, l10n, url), None)


def _list_prompts(tx: Transaction, member: Member) -> Iterator[Prompt]:
    """All questions to a member, including those whose message is not sent yet."""
    yield from _list_sent(tx, member)
    due = find_open_duties(tx, member)
    meeting = tx.meetings.current_or_next()
    if meeting:
        if due.registration:
            yield _build_prompt(SignUpReminder, meeting.id, meeting.starts_at, member)
        elif _is_last_call(tx, meeting, member):
            yield _build_prompt(SignUpLastCall, meeting.id, meeting.starts_at, member)
        for group in due.updates:
            yield _build_prompt(ReportReminder, group.id, meeting.starts_at, member)
    for action in due.actions:
        yield _build_prompt(ActionReminder, action.id, action.due_at, member)
    for candidate in tx.elections.list_candidacies(member.id):
        asks = SeatOffered if candidate.seat else CandidateNominated
        yield _build_prompt(asks, candidate.id, tx.now, member)
    for claim in due.claims:
        yield _build_prompt(ClaimMade, claim.id, tx.now, member)
    yield _build_prompt(AccountLinkRequested, member.id, tx.now, member)


def _is_last_call(tx: Transaction, meeting: Meeting, member: Member) -> bool:
    """Whether a delegate or alternate must hear of a missing sign-up, although no request is open."""
    is_near = meeting.starts_at <= tx.now or have_reminders_begun(tx, meeting, SignUpLastCall.name)
    return is_near and member.id in list_delegates(tx, member.organisation_id or 0, *Rank)


def _list_sent(tx: Transaction, member: Member) -> Iterator[Prompt]:
    """Questions from the latest messages, and from messages that wait for the member's hours."""
    sent = tx.messages
    waiting = [posted.prompt for posted in tx.deliveries.list_pending_for(member.id)]
    all_prompts = (
        *sent.list_sent_to(member.id, LOOKED_AT),
        *sent.list_sent_to(member.id, LOOKED_AT, QUESTIONS),
    )
    for prompt in (*(prompt for prompt, _ in reversed(all_prompts)), *waiting):
        asks_reader = prompt.kind in _ASKING_SOME and load_notification(prompt).asks_reader
        if asks_reader or prompt.kind in QUESTIONS:
            yield prompt


def _build_prompt(kind: type[Notification], subject_id: int, deadline: datetime, member: Member) -> Prompt:
    return Prompt("", kind.name, subject_id, deadline, deadline, "", member.id)

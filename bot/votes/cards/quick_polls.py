"""Renders a poll: an informal question that, unlike a vote, decides nothing.

A shared card, such as the one in a channel, has no `reader`. It shows buttons regardless of who may use them.
A private card shows the reader's own answer, and only the buttons for that reader. In a date poll
(`poll.dates`) the options are times. The command `answers` shows who chose what, or with the argument "own",
the reader's private card.
"""

from collections.abc import Iterator
from dataclasses import replace

from bot import views
from bot.commands.access import MemberActor
from bot.domain.groups.groups import ACTIVE_STATES
from bot.domain.people.people import Member
from bot.domain.votes.drafts import split_link
from bot.domain.votes.quick_polls import (
    MAX_POLL_OPTIONS,
    POLL_OPENED_KIND,
    POLL_REMINDER_KIND,
    POLL_ROUND_KIND,
    QuickPoll,
    Tally,
)
from bot.facts.people import add_via, describe_via
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.votes.cards.poll_options import (
    join_spans,
    name_added_option,
    name_options,
    render_chosen_options,
    render_rows,
)
from bot.votes.cards.poll_results import build_poll_call_buttons, may_schedule_call, render_poll_result
from bot.votes.cards.questions import render_question_link
from bot.votes.new_votes import list_pollable_groups
from bot.votes.poll_downloads import build_download_buttons
from bot.votes.poll_reach import find_people_elsewhere
from bot.votes.poll_rights import may_end_poll, may_remind_of_poll, may_reopen_poll


def render_poll(
    tx: Transaction,
    poll: QuickPoll,
    l10n: Localizer,
    reader_id: int | None = None,
    *,
    has_counts: bool = True,
) -> views.Card:
    """Renders the question with the answers so far, or with the result.

    With a `reader_id` the card is private, and shows that member's answer. `has_counts=False` hides the
    counts of an open poll.
    """
    if poll.withdrawn_at:
        return render_deleted_poll(l10n)
    member = None if reader_id is None else tx.people.member(reader_id)
    if poll.is_open(tx.now):
        tally = tx.quick_polls.tally(poll) if has_counts else None
        body = _render_open(tx, poll, tally, member, l10n)
    else:
        body = _render_closed(tx, poll, member, l10n)
    title, _ = split_link(poll.question)
    card = l10n.card(title, *render_question_link(poll.question, l10n), *body)
    own_view = _build_own_view(tx, poll, l10n)
    return replace(card, own=own_view) if own_view else card


def _render_open(
    tx: Transaction, poll: QuickPoll, tally: Tally | None, reader: Member | None, l10n: Localizer
) -> Iterator[views.Element]:
    asker = tx.people.member(poll.asker_id)
    own_answer = tx.quick_polls.get_answer(poll.id, reader.id) if reader else None
    yield from render_rows(tx, poll, tally, (reader or asker).zone, l10n, own_answer)
    respondents = tally.people if tally and not poll.places else 0
    yield _render_footer(tx, poll, asker, respondents, l10n)
    buttons = _build_menu(tx, poll, reader, l10n, can_withdraw=reader is None or bool(own_answer))
    if poll.allows_additions and len(poll.options_by_number) < MAX_POLL_OPTIONS:
        buttons = (l10n.button("Add an option", "addoption", str(poll.id), form=True), *buttons)
    yield views.Actions(buttons)
    if reader and own_answer:
        sentence, deselect_buttons = render_chosen_options(poll, own_answer, reader, l10n)
        yield sentence
        if poll.several:  # otherwise *Withdraw my answer* does the same
            yield deselect_buttons
    if reminder := build_remind_buttons(tx, poll, reader, l10n):
        yield views.Actions(reminder)
    if reader and reader.id == poll.asker_id:
        yield from render_group_offer(tx, poll, l10n)


def render_group_offer(tx: Transaction, poll: QuickPoll, l10n: Localizer) -> tuple[views.Element, ...]:
    """Tells the author of a channel's poll that its group has people elsewhere. Empty if it has none."""
    if poll.group_id is not None:
        return ()
    elsewhere = find_people_elsewhere(tx, poll.conversation_id, tx.people.member(poll.asker_id))
    if elsewhere is None:
        return ()
    button = l10n.button("Ask the whole group", "widenpoll", str(poll.id))
    return elsewhere.render(l10n), views.Actions((button,))


def _render_closed(
    tx: Transaction, poll: QuickPoll, reader: Member | None, l10n: Localizer
) -> Iterator[views.Element]:
    tally = tx.quick_polls.tally(poll)
    zone = (reader or tx.people.member(poll.asker_id)).zone
    yield render_poll_result(poll, tally, tx.now, l10n)
    yield from render_rows(tx, poll, tally, zone, l10n)
    secrecy = (_name_secrecy(poll, l10n),)
    via = (describe_via(poll.via, l10n),) if poll.via else ()  # the name of the API token that posted it
    facts = views.join_facts(
        secrecy, via, _describe_response_count(tally.people, l10n), l10n.say("poll closed")
    )
    yield l10n.paragraph(*facts, style=views.Style.MUTED)
    reader_id = reader.id if reader else None
    # After a date poll, the group can schedule its call (its meeting) on the winning date.
    offers_call = poll.dates and not poll.places and may_schedule_call(tx, poll, reader_id)
    call_buttons = build_poll_call_buttons(tx, poll, tally, zone, l10n) if offers_call else ()
    yield views.Actions((*call_buttons, *_build_menu(tx, poll, reader, l10n)))


def _build_own_view(tx: Transaction, poll: QuickPoll, l10n: Localizer) -> views.Own | None:
    """Returns how readers get a personal version of the card, or None if the poll needs none.

    That version shows dates in the reader's time zone. It also shows the reader's answer if the shared card
    does not show it clearly (`confirms_answers`: the poll is anonymous or allows several answers). Everybody
    gets a personal version, because a list of readers would reveal who has answered.
    """
    shows_own_answer = poll.confirms_answers and poll.is_open(tx.now)
    if not (poll.dates or shows_own_answer):
        return None
    label = l10n.words("Show in my time zone") if poll.dates else ""
    return views.Own("answers", (str(poll.id), "own"), is_for_all=True, label=label)


def render_deleted_poll(l10n: Localizer) -> views.Card:
    return l10n.card(l10n.words("This poll was deleted"))


def render_poll_without_counts(poll: QuickPoll, l10n: Localizer) -> views.Card:
    """Renders only the question and the options.

    This way, the card changes with an edit but not with answers.
    """
    if poll.withdrawn_at:
        return render_deleted_poll(l10n)
    view_button = l10n.button("View poll", "answers", str(poll.id), "own")
    title, _ = split_link(poll.question)
    link = render_question_link(poll.question, l10n)
    return l10n.card(title, *link, render_options(poll, l10n), view_button)


def render_options(poll: QuickPoll, l10n: Localizer) -> views.Text:
    dates = poll.times_by_number
    options = (views.Moment(dates[n]) if n in dates else text for n, text in poll.options_by_number.items())
    return l10n.paragraph(*join_spans(options, " · "))


def render_private_poll(tx: Transaction, poll: QuickPoll, l10n: Localizer, reader_id: int) -> views.Card:
    """Renders a poll for one member.

    In a group's open poll only the author sees the counts. Otherwise each answer would change everybody's
    copy.
    """
    is_asked_in_group = poll.group_id is not None and reader_id != poll.asker_id
    hides_counts = is_asked_in_group and poll.is_open(tx.now)
    return render_poll(tx, poll, l10n, reader_id, has_counts=not hides_counts)


def render_answers(tx: Transaction, poll: QuickPoll, zone: str, l10n: Localizer) -> views.Card:
    """Lists who chose each option. For an anonymous poll, it shows only the counts."""
    answers = tx.quick_polls.answers(poll.id)
    additions = tx.quick_polls.list_additions(poll.id)
    pairs: list[tuple[str, views.Spans]] = []
    for number, option in name_options(poll, l10n, zone).items():
        names = [
            tx.people.member(member_id).name for member_id, numbers in answers.items() if number in numbers
        ]
        label = name_added_option(tx, option, additions.get(number), l10n)
        name_list = ", ".join(names) or "—"
        chosen_by = str(len(names)) if poll.anonymous else name_list
        pairs.append((label, (chosen_by,)))
    title, _ = split_link(poll.question)
    return l10n.card(title, l10n.fields(pairs))


def build_remind_buttons(
    tx: Transaction, poll: QuickPoll, reader: Member | None, l10n: Localizer
) -> tuple[views.Button, ...]:
    """Builds the *Remind non-responders* button, if the reader may use it.

    Only the author's private cards have it, because the menu of a shared card is full.
    """
    if reader is None or not poll.is_open(tx.now) or not may_remind_of_poll(tx, poll, reader):
        return ()
    return (l10n.button("Remind non-responders", "remindpoll", str(poll.id)),)


def _can_ask_again(tx: Transaction, poll: QuickPoll, reader: Member | None) -> bool:
    """Whether to offer *Ask again*.

    A date poll is never asked again. A group's poll needs a group that is still active or, on a private card,
    one that the reader may ask.
    """
    if poll.dates:
        return False
    if poll.group_id is None:
        return True
    group = tx.groups.get(poll.group_id)
    if reader is None:
        return group.state in ACTIVE_STATES
    return group in list_pollable_groups(tx, MemberActor(tx, reader, admitted=True))


def _build_menu(
    tx: Transaction, poll: QuickPoll, reader: Member | None, l10n: Localizer, *, can_withdraw: bool = False
) -> tuple[views.Button, ...]:
    """Builds the buttons that few people need. They are muted, so a platform with a menu puts them there."""
    number = str(poll.id)
    muted = views.Style.MUTED
    is_open = poll.is_open(tx.now)
    may_end = reader is None or may_end_poll(tx, poll, reader)
    buttons = []
    if not poll.anonymous:
        buttons.append(l10n.button("See who answered", "answers", number, style=muted))
    elif is_open and reader is None:
        buttons.append(l10n.button("Show my answer", "answers", number, "own", style=muted))
    if can_withdraw:
        buttons.append(l10n.button("Withdraw my answer", "unanswer", number, style=muted))
    if not is_open and _can_ask_again(tx, poll, reader):
        buttons.append(l10n.button("Ask again", "repoll", number, style=muted))
    if not is_open and may_reopen_poll(tx, poll, reader):
        buttons.append(l10n.button("Reopen", "reopenpoll", number, style=muted, form=True))
    if is_open and (reader is None or reader.id == poll.asker_id):
        buttons.append(l10n.button("Edit", "editpoll", number, style=muted, form=True))
    if is_open and may_end:
        buttons.append(l10n.button("Close poll", "endpoll", number, style=muted))
    buttons += build_download_buttons(tx, poll, reader, l10n, muted)
    if may_end:
        buttons.append(l10n.button("Delete poll", "deletepoll", number, style=muted))
    return tuple(buttons)


def is_in_channel(tx: Transaction, poll: QuickPoll) -> bool:
    """Whether a poll appears in any channel: one that follows its group, or the one where it was asked."""
    if poll.group_id is not None and tx.conversations.list_followers(poll.group_id):
        return True
    conversation = tx.conversations.get_by_id(poll.conversation_id)
    return conversation is not None and not conversation.key.personal


def _describe_who_asks(tx: Transaction, poll: QuickPoll, asker: str, l10n: Localizer) -> views.Spans:
    """Says who asks which group.

    It adds “on the web only” if the poll is in no channel and no private messages about it were planned.
    """
    if poll.group_id is None:
        return l10n.say("Asked by {person}", person=asker)
    group = tx.groups.get(poll.group_id).name_in(l10n.language)
    private_message_kinds = (POLL_OPENED_KIND, POLL_ROUND_KIND, POLL_REMINDER_KIND)
    if is_in_channel(tx, poll) or tx.deliveries.find_first_planned(private_message_kinds, poll.id):
        return l10n.say("Asked by {person} in {group}", person=asker, group=group)
    return l10n.say("Asked by {person} in {group} (on the web only)", person=asker, group=group)


def _name_secrecy(poll: QuickPoll, l10n: Localizer) -> str:
    return l10n.words("Names are hidden") if poll.anonymous else l10n.words("Names are visible")


def _describe_response_count(respondents: int, l10n: Localizer) -> views.Spans:
    return l10n.count("{count} response", "{count} responses", respondents) if respondents else ()


def _describe_choice_limit(poll: QuickPoll, l10n: Localizer) -> views.Spans:
    if poll.choice_limit:
        return l10n.say("Choose up to {most}", most=poll.choice_limit)
    return l10n.say("Select all that apply") if poll.several else ()


def _render_footer(
    tx: Transaction, poll: QuickPoll, asker: Member, respondents: int, l10n: Localizer
) -> views.Text:
    facts = views.join_facts(
        _describe_choice_limit(poll, l10n),
        (_name_secrecy(poll, l10n),),
        _describe_who_asks(tx, poll, add_via(asker.name, poll.via, l10n), l10n),
        _describe_response_count(respondents, l10n),
        l10n.say("closes {at}", at=poll.closes_at),
    )
    return l10n.paragraph(*facts, style=views.Style.MUTED)

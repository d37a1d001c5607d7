"""What a quick poll looks like where it was asked."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from string import ascii_uppercase

from bot import views
from bot.commands.access import Asker
from bot.domain.community import choose_name
from bot.domain.counting.figures import Contest
from bot.domain.dates import find_dates
from bot.domain.groups.groups import ACTIVE_STATES
from bot.domain.instants import read_instant
from bot.domain.policy import Action, Target, is_allowed
from bot.domain.prompts.prompts import BEGINNING_OF_TIME
from bot.domain.votes.drafts import split_link
from bot.domain.votes.quick_polls import MOST_OPTIONS, QuickPoll
from bot.domain.votes.votes import Vote
from bot.facts.people import mention
from bot.facts.votes import find_shown_figures
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.votes.cards.poll_options import name_addition
from bot.votes.cards.questions import render_link
from bot.votes.new_votes import list_askable_groups
from bot.votes.poll_rights import may_end_poll, may_reopen

MOST_BUTTONS = 5


def render_poll(
    tx: Transaction, poll: QuickPoll, l10n: Localizer, reader: int | None = None, *, has_counts: bool = True
) -> views.Card:
    """The question and the answers so far, or the result. A private card shows the `reader` their answer."""
    if poll.withdrawn_at:
        return render_deleted(l10n)
    people, counts = tx.quick_polls.count(poll) if has_counts else (0, ())
    body: list[views.Element | views.Button] = [*render_link(poll.question, l10n)]
    if poll.dates:
        body.append(_render_dates(poll, l10n))
    if poll.is_open(tx.now):
        if poll.dates and poll.several and not poll.limit:
            body.append(l10n.text("Choose every date that suits you."))
        body += _render_buttons(tx, poll, reader, l10n, is_charted=people > 0)
        numbers = tx.quick_polls.get_answer(poll.id, reader) if reader else ()
        if own := [_list_labels(poll)[number - 1] for number in numbers]:
            body.append(l10n.text("Your answer: {answer}", answer=views.Strong(", ".join(own))))
    else:
        body.append(_render_result(poll, counts, people, tx.now, l10n))
    if people:
        body.append(
            views.Chart(
                "",
                tuple(bar for bar in zip(_list_labels(poll), counts, strict=True) if bar[0]),
                l10n.language,
            )
        )
    if poll.is_open(tx.now):
        body.append(_render_footer(tx, poll, people, l10n))
    else:
        body.append(l10n.paragraph(_name_secrecy(poll, l10n), style=views.Style.MUTED))
        if poll.dates and _may_plan(tx, poll, reader):
            body += _offer_best(tx, poll, counts, l10n)
        body += _build_menu(tx, poll, reader, l10n)
    card = l10n.card(split_link(poll.question)[0], *body)
    if not poll.dates:
        return card
    return replace(card, own=views.Own("answers", (str(poll.id), "own"), label=l10n.words("In my time zone")))


def render_deleted(l10n: Localizer) -> views.Card:
    return l10n.card(l10n.words("This poll was deleted"))


def render_wording(poll: QuickPoll, l10n: Localizer) -> views.Card:
    """The question and the options. It has no numbers, so that only a correction changes it."""
    if poll.withdrawn_at:
        return render_deleted(l10n)
    show = l10n.button("Show the poll", "answers", str(poll.id), "own")
    return l10n.card(
        split_link(poll.question)[0], *render_link(poll.question, l10n), render_options(poll, l10n), show
    )


def render_options(poll: QuickPoll, l10n: Localizer) -> views.Text:
    dates = poll.instants
    options = (views.Moment(dates[n]) if n in dates else text for n, text in poll.by_number.items())
    return l10n.paragraph(*_join_spans(options, " · "))


def render_private(tx: Transaction, poll: QuickPoll, l10n: Localizer, reader: int) -> views.Card:
    """A request for a date has no numbers before the close, or each answer would change everybody's copy."""
    is_request = poll.dates and poll.group_id is not None and reader != poll.asker_id
    return render_poll(tx, poll, l10n, reader, has_counts=not (is_request and poll.is_open(tx.now)))


def _may_plan(tx: Transaction, poll: QuickPoll, reader: int | None) -> bool:
    """A shared card, or one without a group, offers the call to everybody, and the command decides."""
    if poll.group_id == tx.groups.plenary.id:
        return False
    if reader is None or poll.group_id is None:
        return True
    actor = Asker(tx, tx.people.member(reader), admitted=True)
    return is_allowed(actor, Action.RUN_GROUP, Target(group_id=poll.group_id))


def _offer_best(
    tx: Transaction, poll: QuickPoll, counts: Sequence[int], l10n: Localizer
) -> list[views.Button]:
    winners = poll.list_winners(counts, tx.now)
    best = {_list_labels(poll)[number - 1]: at for number, at in poll.instants.items() if number in winners}
    return _offer_call(tx, poll.group_id, best, l10n)


def offer_call_after_vote(tx: Transaction, vote: Vote, l10n: Localizer) -> list[views.Actions]:
    """Offers to plan a call if the winner of a straw poll is a day with an hour."""
    figures = find_shown_figures(tx, vote) if vote.rule.straw else None
    if not isinstance(figures, Contest) or vote.group_id == tx.groups.plenary.id:
        return []
    zone = tx.people.member(vote.mover_id).zone
    best = {}
    for option in (offered for offered in vote.rule.options if offered.key in figures.count.winners):
        name = choose_name(option.names, l10n.language)
        dates = find_dates(name, vote.drafted_at, zone, l10n.vocabulary)
        if len(dates) == 1 and ":" in dates[0]:
            best[name] = read_instant(dates[0], BEGINNING_OF_TIME, zone)
    buttons = _offer_call(tx, vote.group_id, best, l10n)
    return [views.Actions(tuple(buttons))] if buttons else []


def _offer_call(
    tx: Transaction, group_id: int | None, dates: Mapping[str, datetime], l10n: Localizer
) -> list[views.Button]:
    """A button for each date that is not past. After a tie, the buttons name their options."""
    group = [] if group_id is None else [tx.groups.get(group_id).slug]
    label = l10n.words("Plan the call")
    return [
        views.Button(f"{label} ({name})" if len(dates) > 1 else label, "call", (*group, f"{at:%F %R} UTC"))
        for name, at in dates.items()
        if at > tx.now
    ][:MOST_BUTTONS]


def render_answers(tx: Transaction, poll: QuickPoll, l10n: Localizer) -> views.Card:
    """Who chose what. An anonymous poll shows only the numbers."""
    answers = tx.quick_polls.answers(poll.id)
    pairs: list[tuple[str, views.Spans]] = []
    additions = tx.quick_polls.list_additions(poll.id)
    for number in poll.by_number:
        label = name_addition(tx, _list_labels(poll)[number - 1], additions.get(number), l10n)
        people = [
            tx.people.member(member_id).name for member_id, numbers in answers.items() if number in numbers
        ]
        pairs.append((label, (str(len(people)) if poll.anonymous else ", ".join(people) or "—",)))
    title = split_link(poll.question)[0]
    return l10n.card(title, l10n.fields(pairs))


def _list_labels(poll: QuickPoll) -> Sequence[str]:
    """What the options are called in buttons; dates have letters, because each reader sees another hour."""
    dates = poll.instants
    return [ascii_uppercase[at] if at + 1 in dates else option for at, option in enumerate(poll.options)]


def _render_dates(poll: QuickPoll, l10n: Localizer) -> views.Fields:
    labels = _list_labels(poll)
    return l10n.fields((labels[number - 1], (views.Moment(at),)) for number, at in poll.instants.items())


def _render_buttons(
    tx: Transaction, poll: QuickPoll, reader: int | None, l10n: Localizer, *, is_charted: bool
) -> Sequence[views.Actions]:
    """A button for each option; more than five options are one menu, and named above it or in a chart."""
    labels = _list_labels(poll)
    options = tuple(
        views.Button(labels[number - 1], "answer", poll.write_answer(number))
        for number in poll.list_possible(tx.now)
    )
    more = _build_menu(tx, poll, reader, l10n)
    if poll.allows_additions and len(poll.by_number) < MOST_OPTIONS:
        more = (l10n.button("Add an option", "addoption", str(poll.id), form=True), *more)
    if len(options) <= MOST_BUTTONS:
        return (views.Actions((*options, *more)),)
    names = "" if is_charted or poll.dates else " · ".join(poll.options)
    return views.Actions(options, l10n.words("Choose"), names), views.Actions(more)


def _can_repeat(tx: Transaction, poll: QuickPoll, reader: int | None) -> bool:
    if poll.dates or poll.group_id is None:
        return not poll.dates
    group = tx.groups.get(poll.group_id)
    if reader is None:
        return group.state in ACTIVE_STATES
    return group in list_askable_groups(tx, Asker(tx, tx.people.member(reader), admitted=True))


def _build_menu(
    tx: Transaction, poll: QuickPoll, reader: int | None, l10n: Localizer
) -> tuple[views.Button, ...]:
    """The buttons that few people need. A platform with a menu puts them there."""
    number = str(poll.id)
    is_open = poll.is_open(tx.now)
    may_end = reader is None or may_end_poll(tx, poll, tx.people.member(reader))
    buttons = []
    if not poll.anonymous:
        buttons.append(l10n.button("Who answered", "answers", number))
    if is_open:
        buttons.append(l10n.button("Take back my answer", "unanswer", number))
    elif _can_repeat(tx, poll, reader):
        buttons.append(l10n.button("Ask again", "repoll", number))
    if not is_open and may_reopen(tx, poll, None if reader is None else tx.people.member(reader)):
        buttons.append(l10n.button("Reopen", "reopenpoll", number, form=True))
    if is_open and reader in (None, poll.asker_id):
        buttons.append(l10n.button("Edit", "editpoll", number, form=True))
    if is_open and may_end:
        buttons.append(l10n.button("Close the poll", "endpoll", number))
    if may_end:
        buttons.append(l10n.button("Delete the poll", "deletepoll", number))
    return tuple(replace(button, style=views.Style.MUTED) for button in buttons)


def _render_result(
    poll: QuickPoll, counts: Sequence[int], people: int, now: datetime, l10n: Localizer
) -> views.Text:
    if not any(counts):
        return l10n.text("Nobody answered.")
    numbers = poll.list_winners(counts, now)
    if poll.dates:
        return _render_chosen_dates(poll, numbers, l10n)
    most = max(counts)
    winners = [poll.options[number - 1] for number in numbers]
    names = _join_spans(map(views.Strong, winners), ", ")
    if len(winners) > 1:
        line = l10n.count(
            "{options}, with {most} of {count} answer each.",
            "{options}, with {most} of {count} answers each.",
            people,
            options=names,
            most=most,
        )
    else:
        line = l10n.count(
            "{options}, with {most} of {count} answer.",
            "{options}, with {most} of {count} answers.",
            people,
            options=names,
            most=most,
        )
    return l10n.paragraph(*line)


def _render_chosen_dates(poll: QuickPoll, winners: Sequence[int], l10n: Localizer) -> views.Text:
    if not winners:
        return l10n.text("The dates that people chose have passed.")
    question = split_link(poll.question)[0].strip(" \u00a0\u202f¿?.:")
    instants = poll.instants
    names = (
        views.Moment(instants[n]) if n in instants else views.Strong(poll.options[n - 1]) for n in winners
    )
    dates = _join_spans(names, " / ")
    if len(winners) > 1:
        return l10n.text("{question}: a tie between {options}.", question=question, options=dates)
    return l10n.text("{question}: most chose {at}.", question=question, at=dates)


def _join_spans(spans: Iterable[views.Span], between: str) -> views.Spans:
    return tuple(part for span in spans for part in (between, span))[1:]


def _say_who_asks(tx: Transaction, poll: QuickPoll, asker: views.Person, l10n: Localizer) -> views.Spans:
    """Who asks whom. Without a channel or a lead's messages, only people on the web see the poll."""
    if poll.group_id is None:
        return l10n.say("{person} asks", person=asker)
    group = tx.groups.get(poll.group_id).name_in(l10n.language)
    if tx.conversations.followers(poll.group_id) or (poll.dates and _may_plan(tx, poll, poll.asker_id)):
        return l10n.say("{person} asks {group}", person=asker, group=group)
    return l10n.say("{person} asks {group}, on the web only", person=asker, group=group)


def _name_secrecy(poll: QuickPoll, l10n: Localizer) -> str:
    return l10n.words("Anonymous") if poll.anonymous else l10n.words("Names are shown")


def _render_footer(tx: Transaction, poll: QuickPoll, people: int, l10n: Localizer) -> views.Text:
    spans: list[views.Span] = []
    if poll.limit:
        spans += [l10n.words("Choose up to {most}", most=poll.limit), " · "]
    elif poll.several and not poll.dates and poll.most_choices:
        spans += [l10n.words("Several answers allowed"), " · "]
    spans += [_name_secrecy(poll, l10n), " · "]
    spans += _say_who_asks(tx, poll, mention(tx, poll.asker_id), l10n)
    if people:
        spans += [" · ", *l10n.count("{count} answer", "{count} answers", people)]
    spans += [" · ", *l10n.say("until {at}", at=poll.closes_at)]
    return l10n.paragraph(*spans, style=views.Style.MUTED)

"""The options of a quick poll: their rows, their names, and those that the reader chose."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from bot import views
from bot.domain.instants import to_local
from bot.domain.people.people import Member
from bot.domain.refusal import Refusal
from bot.domain.votes.quick_polls import QuickPoll, Tally
from bot.phrases import Localizer
from bot.ports import Transaction

MOST_BUTTONS = 10
"""A poll with more options has one menu."""


def name_options(poll: QuickPoll, l10n: Localizer, zone: str) -> Mapping[int, str]:
    """The options by their numbers, for places that only take plain text. Dates name their zone."""
    dates = {number: l10n.day_and_hour(at, zone) for number, at in poll.times_by_number.items()}
    return {**poll.options_by_number, **dates}


def name_addition(tx: Transaction, option: str, member_id: int | None, l10n: Localizer) -> str:
    """An option with the person who added it, if that is known."""
    if member_id is None:
        return option
    return l10n.words("{option} (added by {person})", option=option, person=tx.people.member(member_id).name)


def join_options(poll: QuickPoll, numbers: Iterable[int], between: str) -> views.Spans:
    """These options in bold type. Each reader sees a date in their own zone."""
    dates = poll.times_by_number
    spans = (views.Moment(dates[n]) if n in dates else views.Strong(poll.options[n - 1]) for n in numbers)
    return join_spans(spans, between)


def join_spans(spans: Iterable[views.Span], between: str) -> views.Spans:
    return tuple(part for span in spans for part in (between, span))[1:]


def render_rows(
    tx: Transaction, poll: QuickPoll, tally: Tally | None, zone: str, l10n: Localizer
) -> list[views.Element]:
    """A row for each option, and a menu if they are too many for buttons. Without a tally: no bars."""
    labels = name_options(poll, l10n, zone)
    possible = poll.list_available_options(tx.now) if poll.is_open(tx.now) else ()
    buttons = {n: views.Button(labels[n], "answer", poll.build_answer_args(n)) for n in possible}
    has_menu = len(labels) > MOST_BUTTONS
    dates = poll.times_by_number
    rows = []
    for number, text in poll.options_by_number.items():
        label = views.Moment(dates[number]) if number in dates else text
        count = tally.counts[number - 1] if tally else None
        names = ""
        if count and not poll.anonymous:
            names = l10n.join_some(tx.quick_polls.list_some_voter_names(poll, number), count)
        rows.append(views.OptionRow(label, count, names, None if has_menu else buttons.get(number)))
    choose = l10n.words("Choose")
    options = views.OptionRows(tuple(rows), tally.people if tally else 0, l10n.language, choose)
    return [options, views.Actions(tuple(buttons.values()), choose)] if has_menu else [options]


def render_choice(
    poll: QuickPoll, numbers: Sequence[int], reader: Member, l10n: Localizer
) -> tuple[views.Text, views.Actions]:
    """What the reader chose, with a button to remove each option."""
    *others, last = numbers
    chosen = join_options(poll, [last], "")
    if others:
        chosen = l10n.say("{names} and {name}", names=join_options(poll, others, ", "), name=chosen)
    buttons = []
    for number in numbers:
        option = _name_briefly(poll, number, reader, l10n)
        buttons.append(
            l10n.button("Remove {option}", "unanswer", *poll.build_answer_args(number), option=option)
        )
    return l10n.text("You chose {options}.", options=chosen), views.Actions(tuple(buttons))


def render_note(
    poll: QuickPoll, numbers: Sequence[int], refusal: Refusal | None, reader: Member, l10n: Localizer
) -> views.Card:
    """The reader's choice, below the reason why their press did not count. A press in it replaces it."""
    choice = render_choice(poll, numbers, reader, l10n) if numbers else ()
    body: tuple[views.Element, ...]
    if refusal:
        title = views.plain(l10n.split_phrase(refusal.phrase)[0])
        body = (l10n.explain(refusal), *choice)
    else:
        title = l10n.words("Your answer")
        body = choice or (l10n.text("You have not selected an option."),)
    return views.Card(title, body, l10n.language, is_step=True, is_headed=False)


def _name_briefly(poll: QuickPoll, number: int, reader: Member, l10n: Localizer) -> str:
    """A date is in the reader's zone, without the zone's name."""
    at = poll.times_by_number.get(number)
    if at is None:
        return poll.options[number - 1]
    local = to_local(at, reader.zone)
    return f"{l10n.weekday(local.date())}, {local:%H:%M}"

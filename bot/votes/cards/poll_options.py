"""Renders the options of a poll, and those that the reader has chosen.

Options are numbered from 1. In a date poll they are times, which `poll.times_by_number` has by number.
"""

from collections.abc import Iterable, Mapping, Sequence

from bot import views
from bot.domain.instants import to_local
from bot.domain.people.people import Member
from bot.domain.refusal import Refusal
from bot.domain.votes.quick_polls import QuickPoll, Tally
from bot.phrases import Localizer
from bot.ports import Transaction

MAX_OPTION_BUTTONS = 10
"""A poll with more options than this has one menu, instead of a button for each option."""


def name_options(poll: QuickPoll, l10n: Localizer, zone: str) -> Mapping[int, str]:
    """Returns the options as plain text, by number. Dates are converted to `zone`, and include its name."""
    dates = {number: l10n.day_and_hour(at, zone) for number, at in poll.times_by_number.items()}
    return {**poll.options_by_number, **dates}


def name_added_option(tx: Transaction, option: str, member_id: int | None, l10n: Localizer) -> str:
    """Returns an option's text with the name of the member who added it, if that is known."""
    if member_id is None:
        return option
    return l10n.words("{option} (added by {person})", option=option, person=tx.people.member(member_id).name)


def join_options(poll: QuickPoll, numbers: Iterable[int], separator: str) -> views.Spans:
    """Joins the options with these numbers. Texts are bold, and each reader sees dates in their time zone."""
    dates = poll.times_by_number
    spans = (views.Moment(dates[n]) if n in dates else views.Strong(poll.options[n - 1]) for n in numbers)
    return join_spans(spans, separator)


def join_spans(spans: Iterable[views.Span], separator: str) -> views.Spans:
    parts: list[views.Span] = []
    for span in spans:
        if parts:
            parts.append(separator)
        parts.append(span)
    return tuple(parts)


def render_rows(
    tx: Transaction,
    poll: QuickPoll,
    tally: Tally | None,
    zone: str,
    l10n: Localizer,
    own_answer: Sequence[int] | None = None,
) -> list[views.Element]:
    """Renders a row for each option, and a menu if there are too many for buttons.

    Without a `tally`, the rows have no counts or bars. `own_answer` is None for a shared card, on which every
    option keeps its button. A private card has none for an option that is full or already chosen.
    """
    labels = name_options(poll, l10n, zone)
    statuses = _describe_statuses(tx, poll, tally, own_answer or (), l10n)
    available_numbers = poll.list_available_options(tx.now) if poll.is_open(tx.now) else ()
    buttons = {
        number: views.Button(labels[number], "answer", poll.build_answer_args(number))
        for number in available_numbers
        if own_answer is None or number not in statuses
    }
    has_menu = len(labels) > MAX_OPTION_BUTTONS
    dates = poll.times_by_number
    rows = []
    for number, text in poll.options_by_number.items():
        label = views.Moment(dates[number]) if number in dates else text
        count = tally.counts[number - 1] if tally else None
        names = ""
        if count and not poll.anonymous:
            names = l10n.join_some(tx.quick_polls.list_some_voter_names(poll, number), count)
        button = None if has_menu else buttons.get(number)
        count_text = ""
        if poll.places and count is not None:
            count_text = l10n.words("{taken} of {places}", taken=count, places=poll.places)
        rows.append(views.OptionRow(label, count, names, button, count_text, statuses.get(number, "")))
    choose_label = l10n.words("Choose")
    full_bar = poll.places or (tally.people if tally else 0)
    options = views.OptionRows(tuple(rows), full_bar, l10n.language, choose_label)
    if has_menu:
        return [options, views.Actions(tuple(buttons.values()), menu=choose_label)]
    return [options]


def _describe_statuses(
    tx: Transaction, poll: QuickPoll, tally: Tally | None, own_answer: Sequence[int], l10n: Localizer
) -> dict[int, str]:
    """Says by number which options the reader has chosen, and which others are full."""
    statuses = {}
    if poll.places:
        counts = (tally or tx.quick_polls.tally(poll)).counts
        statuses = {n: l10n.words("Full") for n, count in enumerate(counts, 1) if poll.is_full(count)}
    return statuses | {number: l10n.words("Your answer") for number in own_answer}


def render_chosen_options(
    poll: QuickPoll, numbers: Sequence[int], reader: Member, l10n: Localizer
) -> tuple[views.Text, views.Actions]:
    """Says which options the reader chose, with a button to deselect each. `numbers` must not be empty."""
    *others, last = numbers
    option_names = join_options(poll, [last], separator="")
    if others:
        option_names = l10n.say(
            "{names} and {name}", names=join_options(poll, others, ", "), name=option_names
        )
    buttons = []
    for number in numbers:
        option = _name_briefly(poll, number, reader, l10n)
        buttons.append(
            l10n.button("Deselect {option}", "unanswer", *poll.build_answer_args(number), option=option)
        )
    return l10n.text("You chose {options}.", options=option_names), views.Actions(tuple(buttons))


def render_answer_note(
    poll: QuickPoll, numbers: Sequence[int], refusal: Refusal | None, reader: Member, l10n: Localizer
) -> views.Card:
    """Renders the private note after a press in a poll.

    The note shows the reader's choice. If the press was refused, it also says why.

    The reply to one of the note's own buttons replaces the note (`is_step`). Its title appears only in the
    notification (`is_headed=False`).
    """
    choice = render_chosen_options(poll, numbers, reader, l10n) if numbers else ()
    body: tuple[views.Element, ...]
    if refusal:
        first_sentence, _ = l10n.split_phrase(refusal.phrase)
        title = views.plain(first_sentence)
        body = (l10n.explain(refusal), *choice)
    else:
        title = l10n.words("Your answer")
        body = choice or (l10n.text("You have not selected an option."),)
    return views.Card(title, body, l10n.language, is_step=True, is_headed=False)


def _name_briefly(poll: QuickPoll, number: int, reader: Member, l10n: Localizer) -> str:
    """Returns an option's text for a button. A date is in the reader's time zone, which is not named."""
    at = poll.times_by_number.get(number)
    if at is None:
        return poll.options[number - 1]
    local = to_local(at, reader.zone)
    return f"{l10n.weekday(local.date())}, {local:%H:%M}"

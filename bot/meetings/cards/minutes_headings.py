"""Keeps the secretariat's words under their item when a new draft changes or leaves out its heading."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.rewording import Lines, Wording, pair_lines
from bot.facts.agenda import list_agenda_items
from bot.meetings.cards.agenda import name_item
from bot.meetings.cards.minutes_corrections import list_headings, read_item_number
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Card


def identify_items(
    tx: Transaction, meeting: Meeting, drafted: Card, speech: Speech, *, has_all_items: bool
) -> dict[str, str]:
    """The present number of each heading in an earlier draft. If that has all items, similar titles count."""
    headings = [heading for heading in list_headings(drafted) if read_item_number((heading,))]
    was = [_drop_remark(heading.partition(". ")[2]) for heading in headings]
    now = [_drop_remark(name_item(tx, item, speech)) for item in list_agenda_items(tx, meeting)]
    pairs = pair_lines(was, now).items()
    return {headings[at]: str(place + 1) for at, place in pairs if has_all_items or was[at] == now[place]}


def _drop_remark(title: str) -> str:
    return title.partition(" — ")[0]


def list_written_items(wording: Wording, numbers: Mapping[str, str]) -> set[str]:
    """The numbers of the items in which the secretariat has added a line or reworded the heading."""
    origins = _find_origins(wording, numbers)
    written = set()
    number = ""
    for place, line in enumerate(wording.present):
        origin = origins.get(place, "")
        number = numbers.get(origin, number)
        if not origin or (origin in numbers and line != origin):
            written.add(number)
    return written


def renew_headings(wording: Wording, numbers: Mapping[str, str], headings: Lines) -> Wording:
    """The earlier text with the headings of the new draft. A reworded one only takes the new number."""
    by_number = {read_item_number((heading,)): heading for heading in headings}
    renewed = {old: by_number[number] for old, number in numbers.items() if number in by_number}
    present = [renewed.get(line, line) for line in wording.present]
    for place, old in _find_origins(wording, numbers).items():
        own = wording.present[place]
        if old in renewed and own != old and read_item_number((own,)):
            present[place] = f"{numbers[old]}. {own.partition('. ')[2]}"
    return Wording([renewed.get(line, line) for line in wording.drafted], present)


def _find_origins(wording: Wording, headings: Iterable[str]) -> dict[int, str]:
    """The drafted line for each place of the text. A rewritten heading is known by its number."""
    pairs = pair_lines(wording.drafted, wording.present)
    origins = {place: wording.drafted[at] for at, place in pairs.items()}
    lost = {read_item_number((heading,)): heading for heading in headings if heading not in origins.values()}
    for place, line in enumerate(wording.present):
        if place not in origins and (heading := lost.pop(read_item_number((line,)), None)):
            origins[place] = heading
    return origins

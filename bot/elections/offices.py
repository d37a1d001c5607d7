"""Finds a club's office by its name, or creates it, and chooses the seats that an election fills."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import chain, count

from bot.domain.community import SeatEntry
from bot.domain.elections.seats import (
    MAX_OFFICE_NAME_LENGTH,
    is_elected_seat,
    is_up_for_election,
    list_due_seats,
)
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text
from bot.domain.text_limits import check_title
from bot.facts.elections import list_contested_seats
from bot.ports import Transaction


def name_office(entry: SeatEntry, language: str) -> str:
    """The name that equal seats share: “Trustee” for “Trustee 2”."""
    return entry.office or _drop_number(dict(entry.names).get(language, entry.names[0][1]))


def _drop_number(name: str) -> str:
    return re.sub(r" \d+$", "", name)


def find_office(tx: Transaction, name: str) -> list[SeatEntry]:
    """The seats of the office with this name, whether the file or an election has created it."""

    def list_names(entry: SeatEntry) -> set[str]:
        return {fold_text(name_office(entry, language)) for language, _ in entry.names}

    return [entry for entry in tx.seats.list_entries() if fold_text(name) in list_names(entry)]


def provide_seats(tx: Transaction, words: str, people: int) -> list[SeatEntry]:
    """The seats for which `people` are elected. An office that is new or too small gets more."""
    name = check_title(words, MAX_OFFICE_NAME_LENGTH, Refusal("Which office is the election for?"))
    tx.groups.lock(tx.groups.plenary.id)
    entries = find_office(tx, name)
    if list_contested_seats(tx) & {entry.slug for entry in entries}:
        refusal = Refusal("An election for {office} is already in progress.", office=name)
        raise refusal.offer("Elections", "election")
    if not all(entry.office for entry in entries):
        return _choose_from_file(tx, name, entries, people)
    for _ in range(len(entries), people):
        tx.seats.add_office_seat(
            _make_slug(tx, name), entries[0].office if entries else name, tx.groups.plenary.id
        )
    return _choose_seats(tx, name, find_office(tx, name), people)


def _make_slug(tx: Transaction, name: str) -> str:
    stem = "-".join(re.findall("[a-z0-9]+", fold_text(name))) or "office"
    taken = {seat.slug for seat in tx.seats.all()}
    return next(slug for slug in chain([stem], (f"{stem}-{n}" for n in count(2))) if slug not in taken)


def _choose_seats(tx: Transaction, name: str, entries: Sequence[SeatEntry], people: int) -> list[SeatEntry]:
    """Vacant seats if there are enough, or those with the terms that end now.

    Otherwise all holders are up for election, not some of them.
    """
    by_slug = {entry.slug: entry for entry in entries}
    seats = [seat for seat in tx.seats.all() if seat.slug in by_slug]
    filled = {seat.slug for seat in seats if seat.holder_id is not None}
    vacant = [entry for entry in entries if entry.slug not in filled]
    held = [entry for entry in entries if entry.slug in filled]
    if people <= len(vacant):
        return vacant[:people]
    due = list_due_seats(seats, tx.now)
    if people == len(due):
        return [by_slug[seat.slug] for seat in due]
    if people < len(held):
        raise Refusal(
            "{number} people currently hold the office of {office}.",
            number=len(held),
            office=name,
            remedy="To elect fewer people than currently hold the office, first mark a position as vacant.",
        ).offer("Mark as vacant", "vacate")
    return [*held, *vacant][:people]


def _choose_from_file(
    tx: Transaction, name: str, entries: Sequence[SeatEntry], people: int
) -> list[SeatEntry]:
    """The file sets the number of its seats and their terms."""
    up = {seat.slug for seat in tx.seats.all() if is_up_for_election(seat, tx.now)}
    free = [entry for entry in entries if is_elected_seat(entry) and entry.slug in up and not entry.office]
    if people > len(free):
        raise Refusal(
            "The number of people you can elect as {office} is currently limited to {number} by the "
            "community’s configuration file.",
            number=len(free),
            office=name,
            remedy=(
                "A seat can only be filled if it is vacant or its term is about to end, and no other "
                "election for it is in progress."
            ),
        )
    return _choose_seats(tx, name, free, people)

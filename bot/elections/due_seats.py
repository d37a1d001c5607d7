"""Finds the seats that need an election, and which of them one election can fill together."""

from __future__ import annotations

from collections.abc import Sequence

from bot.domain.elections.candidates import Consent
from bot.domain.elections.seats import group_by_term_end, is_elected_seat
from bot.domain.people.delegations import Seat
from bot.elections.offices import name_office
from bot.facts.elections import awaits_terms, find_last_election, list_contested_seats
from bot.ports import Transaction


def group_equal_seats(tx: Transaction) -> list[list[Seat]]:
    """The elected seats by their kind, without those that are being filled already."""
    entries = {entry.slug: entry for entry in tx.seats.list_entries() if is_elected_seat(entry)}
    seats = [seat for seat in tx.seats.all() if seat.slug in entries]
    if not seats:
        return []
    contested = list_contested_seats(tx)
    busy = contested | _list_promised_seats(tx, seats)
    # An office has one election at a time, even if that fills only some of its seats.
    busy_offices = {entries[slug].office for slug in contested if slug in entries} - {""}
    kinds: dict[tuple[object, ...], list[Seat]] = {}
    for seat in seats:
        entry = entries[seat.slug]
        if seat.slug not in busy and entry.office not in busy_offices:
            name = name_office(entry, tx.community.languages[0])
            kind = (entry.body, entry.constituency, entry.kind, entry.term_limit, entry.office, name)
            kinds.setdefault(kind, []).append(seat)
    return list(kinds.values())


def _list_promised_seats(tx: Transaction, seats: Sequence[Seat]) -> set[str]:
    """The seats that a winner will take, or that a runner-up has been offered."""
    elections = {election.id: election for seat in seats if (election := find_last_election(tx, seat))}
    promised: set[str] = set()
    for election in elections.values():
        is_waiting = awaits_terms(tx, election)
        candidates = tx.elections.list_candidates(election.id)
        promised.update(one.seat for one in candidates if is_waiting or one.consent is Consent.ASKED)
    return promised


def find_equal_seats(tx: Transaction, seat: Seat) -> list[Seat]:
    """The seats of the same kind, with this one; empty if no election can be called for it."""
    return next((seats for seats in group_equal_seats(tx) if seat.id in [one.id for one in seats]), [])


def find_ending_together(tx: Transaction, seat: Seat) -> list[Seat]:
    """The seats of the same kind whose terms end with this one's, the earliest first. It is among them."""
    groups = group_by_term_end(find_equal_seats(tx, seat))
    return next((seats for seats in groups if seat in seats), [seat])

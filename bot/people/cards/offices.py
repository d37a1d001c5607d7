"""Tells somebody which offices of the community they hold."""

from __future__ import annotations

from collections.abc import Iterator

from bot.domain.people.people import OFFICES, Member
from bot.facts.elections import name_held_seats, name_seat
from bot.phrases import Cell, Speech
from bot.ports import Transaction
from bot.views import Actions, Card, Element, Strong


def name_offices(member: Member, speech: Speech) -> str:
    return ", ".join(speech.name("office", office) for office in OFFICES if office in member.community_roles)


def list_seat_fields(tx: Transaction, member: Member, speech: Speech) -> list[tuple[str, Cell]]:
    seats = name_held_seats(tx, member.id, speech)
    return [(speech.words("Seats"), seats)] if seats else []


def render_offices(tx: Transaction, member: Member, speech: Speech) -> Card:
    offices = name_offices(member, speech)
    seats = name_held_seats(tx, member.id, speech)
    if offices:
        title = speech.words("You hold the office: {office}.", office=offices)
    elif seats:
        title = speech.words("You have no rights as chair or secretary now.")
    else:
        title = speech.words("You hold no office of the community any more.")
    kept = speech.text("This stays as it is: {seats}.", seats=seats) if seats else None
    return speech.card(title, kept, speech.button("Help", "help"), speech.button("My to-do list", "home"))


def render_elected_offices(tx: Transaction, member: Member, speech: Speech) -> Iterator[Element]:
    """Each seat that somebody holds, with the buttons that change it. `office` only changes rights."""
    for seat in tx.seats.all():
        if seat.holder_id == member.id:
            yield speech.text("This stays as it is: {seats}.", seats=Strong(name_seat(tx, seat.slug, speech)))
            change = speech.button("Name somebody else", "seat", seat.slug, form=True)
            yield Actions((change, speech.button("Make it vacant", "vacate", seat.slug, form=True)))

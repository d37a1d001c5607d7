"""Tells somebody which offices of the community they hold."""

from __future__ import annotations

from bot.domain.people.people import OFFICES, Member
from bot.facts.elections import name_held_seats
from bot.phrases import Cell, Speech
from bot.ports import Transaction
from bot.views import Card


def name_offices(member: Member, speech: Speech) -> str:
    return ", ".join(speech.name("office", office) for office in OFFICES if office in member.community_roles)


def list_seat_fields(tx: Transaction, member: Member, speech: Speech) -> list[tuple[str, Cell]]:
    seats = name_held_seats(tx, member.id, speech)
    return [(speech.words("Seats"), seats)] if seats else []


def render_offices(member: Member, speech: Speech) -> Card:
    offices = name_offices(member, speech)
    title = (
        speech.words("You hold the office: {office}.", office=offices)
        if offices
        else speech.words("You hold no office of the community any more.")
    )
    return speech.card(title, speech.button("Help", "help"), speech.button("My to-do list", "home"))

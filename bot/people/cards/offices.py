"""Tells somebody which offices of the community they hold."""

from __future__ import annotations

from bot.domain.people.people import OFFICES, Member
from bot.phrases import Speech
from bot.views import Card


def name_offices(member: Member, speech: Speech) -> str:
    return ", ".join(speech.name("office", office) for office in OFFICES if office in member.community_roles)


def render_offices(member: Member, speech: Speech) -> Card:
    offices = name_offices(member, speech)
    title = (
        speech.words("You hold the office: {office}.", office=offices)
        if offices
        else speech.words("You hold no office of the community any more.")
    )
    return speech.card(title, speech.button("Help", "help"), speech.button("My to-do list", "home"))

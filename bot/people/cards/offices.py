"""Tells somebody which offices of the community they hold."""

from __future__ import annotations

from bot.domain.people.people import OFFICES, Member
from bot.domain.prompts.prompts import Prompt
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Actions, Card


def render_offices(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    return render_held(tx, prompt.subject_id, speech)


def render_held(tx: Transaction, member_id: int, speech: Speech) -> Card:
    """The reader's own offices."""
    person = tx.people.member(member_id)
    held = [speech.name("office", office) for office in OFFICES if office in person.community_roles]
    words = ", ".join(held)
    headline = (
        speech.words("You hold the office: {office}.", office=words)
        if held
        else speech.words("You hold no office of the community any more.")
    )
    buttons = Actions((speech.button("Help", "help"), speech.button("My to-do list", "home")))
    return speech.card(headline, buttons)

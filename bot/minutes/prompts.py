"""The private messages about minutes."""

from __future__ import annotations

from bot.domain.policy import Action
from bot.facts.prompt_kinds import PromptKind
from bot.minutes.cards import minutes
from bot.minutes.cards.steps import render_minutes_over, render_next_step

MINUTES_STEP = PromptKind("note", render_next_step, afterwards=render_minutes_over, right=Action.DECIDE)
MINUTES_CORRECTED = PromptKind(
    "note-corrected", minutes.render_corrected, afterwards=minutes.render_corrected_ending, is_moment=True
)

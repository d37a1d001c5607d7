"""The private messages about minutes."""

from __future__ import annotations

from bot.domain.policy import Action
from bot.minutes.cards import minutes
from bot.minutes.cards.actions import render_action_over, render_due_action, render_taken_action
from bot.minutes.cards.steps import render_minutes_over, render_next_step
from bot.notifications.legacy import PromptKind
from bot.phrases import gettext_noop

MINUTES_STEP = PromptKind("note", render_next_step, afterwards=render_minutes_over, right=Action.DECIDE)
MINUTES_CORRECTED = PromptKind(
    "note-corrected", minutes.render_corrected, afterwards=minutes.render_corrected_ending, is_moment=True
)

ACTION_TOPIC = gettext_noop("An action of yours")
ACTION_GIVEN = PromptKind(
    "action-given", render_due_action, afterwards=render_action_over, topic=ACTION_TOPIC
)
ACTION_TAKEN = PromptKind("action-taken", render_taken_action, topic=ACTION_TOPIC, waits=True)

"""The private messages about minutes."""

from bot.minutes.cards.actions import ActionAssigned, ActionUnassigned
from bot.minutes.cards.minutes import MinutesCorrected
from bot.minutes.cards.steps import MinutesStepDue

MINUTES_STEP = MinutesStepDue  # alias
MINUTES_CORRECTED = MinutesCorrected  # alias
ACTION_GIVEN = ActionAssigned  # alias
ACTION_TAKEN = ActionUnassigned  # alias

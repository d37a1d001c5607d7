"""The messages to people about meetings and actions."""

from bot.meetings.cards.missing import MissingItemsReminder
from bot.meetings.sign_up_reminders import SignUpReminder, SignUpWithdrawn
from bot.minutes.cards.actions import ActionReminder

REGISTRATION = SignUpReminder  # alias
MISSING = MissingItemsReminder  # alias
ACTION_DUE = ActionReminder  # alias
SIGNED_OFF = SignUpWithdrawn  # alias

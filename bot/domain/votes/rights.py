"""The right that somebody needs to draft or open a vote, by the body that votes."""

from __future__ import annotations

from collections.abc import Mapping

from bot.domain.policy import Action
from bot.domain.profiles import Body

MAY_DRAFT: Mapping[Body, Action] = {
    Body.GROUP: Action.DRAFT_GROUP_VOTE,
    Body.PLENARY: Action.DRAFT_PLENARY_MOTION,
    Body.SEATS: Action.DRAFT_BODY_VOTE,
    Body.PERSONS: Action.DRAFT_GROUP_VOTE,
}

MAY_OPEN: Mapping[Body, Action] = {
    Body.GROUP: Action.OPEN_GROUP_VOTE,
    Body.PLENARY: Action.OPEN_PLENARY_VOTE,
    Body.SEATS: Action.OPEN_BODY_VOTE,
    Body.PERSONS: Action.OPEN_GROUP_VOTE,
}
"""If you may open a vote, you may also extend it, close it early, cancel it and run it again."""

DRAFTING = tuple(dict.fromkeys(MAY_DRAFT.values()))
OPENING = tuple(dict.fromkeys(MAY_OPEN.values()))
"""The actions that commands declare."""

"""The list of chat platforms, for settings, server and doctor."""

from __future__ import annotations

from typing import Any

from adapters.chat.platform import ChatPlatform
from adapters.slack.platform import SLACK
from adapters.teams.platform import TEAMS

PLATFORMS: tuple[ChatPlatform[Any], ...] = (SLACK, TEAMS)

"""Decides whether people in a chat can reach Plenary's pages."""

from __future__ import annotations

from adapters.program.settings import Settings
from adapters.slack.platform import SLACK
from adapters.text.local_urls import is_local_url
from bot.domain.people.people import Platform


def list_platforms_without_pages(settings: Settings, url: str) -> frozenset[Platform]:
    """Slack, if Plenary opens the connection itself and `url` only works on this machine.

    Without Socket Mode, Slack has a way to this machine, so the pages may have one too.
    """
    has_socket = any(workspace.app_token.get_secret_value() for workspace in settings.connections(SLACK))
    return frozenset({Platform.SLACK} if has_socket and is_local_url(url) else ())

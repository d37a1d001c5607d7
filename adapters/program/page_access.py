"""Decides on which chat platforms members cannot open Plenary's web pages, so that links are left out."""

from adapters.program.chat_platforms import CHAT_PLATFORMS
from adapters.program.settings import Settings
from adapters.slack.platform import SLACK
from adapters.text.local_urls import is_local_url
from bot.domain.people.people import Platform


def list_platforms_without_pages(settings: Settings, url: str) -> frozenset[Platform]:
    """Returns Slack if it uses Socket Mode and `url` works only on this machine, and otherwise nothing.

    In Socket Mode, which needs an app token, Plenary opens the connection to Slack itself. Without Socket
    Mode, Slack must be able to reach this machine, so the pages may be reachable too.
    """
    uses_socket_mode = any(
        workspace.app_token.get_secret_value() for workspace in settings.connections(SLACK)
    )
    if uses_socket_mode and is_local_url(url):
        return frozenset({Platform.SLACK})
    return frozenset()


def has_chat_with_pages(settings: Settings, url: str) -> bool:
    """Whether a chat platform is set up whose users can open the pages."""
    without_pages = list_platforms_without_pages(settings, url)
    return any(settings.connections(chat) for chat in CHAT_PLATFORMS if chat.platform not in without_pages)

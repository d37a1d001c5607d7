"""When people in Slack get no links to Plenary's pages."""

import pytest

from adapters.program.page_access import has_chat_with_pages, list_platforms_without_pages
from adapters.program.settings_sources import read_settings
from bot.domain.people.people import Platform

OVER_HTTP = {"SLACK_SIGNING_SECRET": "a", "SLACK_BOT_TOKEN": "b"}
OVER_SOCKET = {**OVER_HTTP, "SLACK_APP_TOKEN": "xapp-1"}


@pytest.mark.parametrize(
    "url", ["http://127.0.0.1:3978", "http://localhost", "http://[::1]:3978", "http://0.0.0.0:3978", ""]
)
def test_socket_mode_with_an_address_of_this_machine_has_no_pages(url: str) -> None:
    assert list_platforms_without_pages(read_settings(OVER_SOCKET), url) == {Platform.SLACK}
    assert not list_platforms_without_pages(read_settings(OVER_HTTP), url)
    assert not list_platforms_without_pages(read_settings({}), url)


@pytest.mark.parametrize(
    "url", ["https://plenary.example.org", "http://192.168.1.20:3978", "http://intranet"]
)
def test_an_address_that_colleagues_can_open_keeps_its_links(url: str) -> None:
    assert not list_platforms_without_pages(read_settings(OVER_SOCKET), url)


def test_sign_in_links_need_a_chat_whose_users_can_open_the_pages() -> None:
    url = "http://localhost"

    assert has_chat_with_pages(read_settings(OVER_HTTP), url)
    assert not has_chat_with_pages(read_settings(OVER_SOCKET), url)
    assert not has_chat_with_pages(read_settings({}), url)

"""Open pages get updates, at a limited cost."""

from __future__ import annotations

import json
import threading
from contextlib import ExitStack

import pytest

from adapters.chat.asgi import Refused
from adapters.web.live_updates import MOST_EACH, Hub
from tests.adapters.web.rig import Website, events
from tests.rigs.waiting import PATIENCE, until


def test_open_pages_are_told_of_a_ballot(site: Website) -> None:
    ana, found = site.member("Ana Reyes"), list[str]()
    listening = threading.Thread(target=lambda: found.extend(events(ana, 3)))
    listening.start()
    _open_pages(site, 1)
    site.member("Lucia Ferrante").says("vote 3 no")
    site.wait(site.duties.tick())
    listening.join(PATIENCE)

    first, last = json.loads(found[0]), json.loads(found[-1])
    said, missing = "4 of 9 have voted", "1 more vote is needed."
    assert first["3"] == {"cast": 4, "eligible": 9, "said": said, "missing": missing}
    assert last["3"]["cast"] == 5
    assert "Yes" not in found[-1]


def test_the_end_of_the_server_lets_open_pages_go(site: Website) -> None:
    ana = site.member("Ana Reyes")

    listening = threading.Thread(target=lambda: events(ana, 99))
    listening.start()
    _open_pages(site, 1)
    site._loop.call_soon_threadsafe(site.app.close)

    _open_pages(site, 0)
    listening.join(PATIENCE)
    assert not listening.is_alive()


def _open_pages(site: Website, many: int) -> None:
    until(lambda: len(site.app._hub._pages) == many)


def test_one_person_may_open_so_many_pages() -> None:
    hub = Hub(most=MOST_EACH + 1)
    with _opened(hub, "ana", MOST_EACH):
        with pytest.raises(Refused):
            hub.admit("ana")
        hub.admit("grace")
        with hub.register("grace"), pytest.raises(Refused):
            hub.admit("peter")
    hub.admit("ana")


def _opened(hub: Hub, person: str, many: int) -> ExitStack:
    stack = ExitStack()
    for _ in range(many):
        stack.enter_context(hub.register(person))
    return stack

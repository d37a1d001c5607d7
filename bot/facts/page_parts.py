"""Renders the parts of a page one by one, so that a broken one does not take the others with it."""

from __future__ import annotations

import logging
from collections.abc import Callable
from typing import TypeVar

from bot.ports import CommitUnknown, Overloaded
from bot.ports.people import NotIntroduced

T = TypeVar("T")
D = TypeVar("D")

log = logging.getLogger("plenary.pages")


def render_part(render: Callable[[], T], instead: D) -> T | D:
    """What `render` returns, or `instead` if it fails. The operator finds the failure in the log."""
    try:
        return render()
    except (CommitUnknown, NotIntroduced, Overloaded):  # the whole request is tried again
        raise
    except Exception:
        log.exception("a part of a page failed")
        return instead

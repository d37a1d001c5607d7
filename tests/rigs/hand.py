"""A clock that the test moves."""

from dataclasses import dataclass
from typing import Any


@dataclass
class Hand:
    """Returns `now`, which may be seconds or a time."""

    now: Any = 0.0

    def __call__(self) -> Any:
        return self.now

"""A test that waits in vain says what it waited for."""

import asyncio

import pytest

from tests.rigs.waiting import comes, until


def test_a_wait_that_times_out_names_its_condition() -> None:
    letters: list[str] = []

    with pytest.raises(AssertionError, match=r"in vain for: .*receipt. in letters"):
        until(lambda: "receipt" in letters, 0.01)
    with pytest.raises(AssertionError, match=r"in vain for: .*reminder. in letters"):
        asyncio.run(comes(lambda: "reminder" in letters, 0.01))

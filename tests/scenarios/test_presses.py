"""A press keeps its message, which says what has happened, also after a reload."""

from __future__ import annotations

import pytest

from tests.scenarios.people import sure
from tests.scenarios.town import PLATFORMS, Town


@pytest.mark.parametrize("platform", PLATFORMS)
def test_a_question_is_answered_with_its_first_button(stage: Town, platform: str) -> None:
    lead = stage.delegate(platform)
    assert "Welcome to" in lead.writes("join training")
    assert lead.find_yes() is None
    stage.makes_lead(lead, "training")
    number = stage.opens("training", f"Ask first on {platform}?", stage.delegate("slack"))

    question = lead.says(f"void {number} It was a test.")

    assert f"Cancel vote {number}?" in question
    assert "This vote is cancelled" in sure(lead, question)

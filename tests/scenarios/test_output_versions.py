"""A group publishes a new version while the meeting is asked to endorse an earlier one."""

from __future__ import annotations

import pytest

from tests.rigs.waiting import until
from tests.scenarios.people import Person, do
from tests.scenarios.town import Town

PUBLISH = "output procurement “Green tender guide” https://files.example/"


def _hand_in_draft(town: Town, platform: str) -> Person:
    lead = town.delegate(platform)
    lead.says("join procurement")
    town.makes_lead(lead, "procurement")
    lead.says(f"{PUBLISH}guide-draft.docx")
    lead.presses("Ask for endorsement")
    assert "the agenda" in lead.presses("Put it on the agenda")
    town.secretary.says("secretariat")
    town.secretary.presses("Add it")
    assert "Endorse “Green tender guide”" in lead.says("agenda")
    return lead


@pytest.mark.parametrize("platform", ["slack", "teams", "web"])
def test_the_lead_hears_that_the_agenda_still_has_the_old_version(town: Town, platform: str) -> None:
    lead = _hand_in_draft(town, platform)

    answer = do(lead, f"{PUBLISH}guide-final.pdf")

    assert "is about version 1" in answer
    until(lambda: any("You have just published version 2" in text for text in lead.reads()))
    lead.presses("Vote on version 2")
    assert "Endorse “Green tender guide”, version 2?" in lead.says("agenda")

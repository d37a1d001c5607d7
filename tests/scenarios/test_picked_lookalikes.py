"""A club's secretary picks somebody in a form who has the name of a member."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.rigs.forker import Forker
from tests.scenarios.new_town import NewTown, set_up_town
from tests.scenarios.people import Person, sure, told
from tests.scenarios.slack_person import SlackPerson

PURPOSE = "Keep the workshop running"


@pytest.fixture(params=["slack", "teams"])
def chat(request: pytest.FixtureRequest) -> str:
    return request.param


@pytest.fixture
def town(forker: Forker, tmp_path: Path, chat: str) -> Iterator[NewTown]:
    with set_up_town(forker, tmp_path, chat) as town:
        yield town


@pytest.fixture
def sol(town: NewTown, chat: str) -> Person:
    """The secretary, who has listed Ana Ruiz."""
    sol = town.newcomer(chat, name="Sol Oka")
    sure(sol, sol.says(f"start {town.code}"))
    sure(sol, sol.says("invite Ana Ruiz"))
    return sol


def pick_lead(sol: Person, lead: Person) -> str:
    sol.says("new group")
    if isinstance(sol, SlackPerson):
        return sol.fills(**{"name": "Woodwork", "purpose": PURPOSE, "lead.picked": lead.user})
    return sol.fills(**{"name": "Woodwork", "purpose": PURPOSE, "lead.picked.person": lead.user.aad_id})


def test_a_listed_member_is_linked_and_the_command_goes_on(town: NewTown, chat: str, sol: Person) -> None:
    ana = town.newcomer(chat, name="Ana Ruiz")

    assert f"Ana Ruiz in {chat.title()} is the listed Ana Ruiz" in pick_lead(sol, ana)
    sol.fills()

    told(ana, "You have the lead role in Woodwork.")
    assert PURPOSE in sol.says("show woodwork")
    assert "All 2 members can vote" in sol.says("motion plenary “Raise the fee?”")


def test_a_namesake_of_a_member_with_an_account_waits(town: NewTown, chat: str, sol: Person) -> None:
    namesake = town.newcomer(chat, name="Oka Sol")

    assert "Oka Sol has the name or email address of the member Sol Oka" in pick_lead(sol, namesake)
    sol.fills(lead="Ana Ruiz")

    assert PURPOSE in sol.says("show woodwork")
    assert "1 person may have two profiles" in sol.says("desk")

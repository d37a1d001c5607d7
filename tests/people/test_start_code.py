"""The start code makes somebody the first secretary, once, and only where Plenary was set up."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import split_command
from bot.domain.expecting import expect
from bot.domain.people.people import IdentityKey, Member, Platform
from bot.people.founding import appoint_first_secretaries
from bot.people.start_codes import START_COMMAND_PATTERN, issue_start_code
from bot.ports import Transaction
from bot.requests import ConversationKey, Hints, Request
from tests.rigs.office import WORDS, Office

NEW_CLUB = """\
community: makers
name: Riverside Makers
members: people
groups:
  assembly: {kind: plenary, name: the members’ meeting}
"""
WELCOME = "You are the secretary of Riverside Makers"
HOME = [(Platform.SLACK, "T1"), (Platform.TEAMS, "tenant")]


@pytest.fixture(scope="module")
def club_file(tmp_path_factory: pytest.TempPathFactory) -> str:
    file = tmp_path_factory.mktemp("club") / "community.yaml"
    file.write_text(NEW_CLUB, "utf-8")
    return str(file)


@pytest.fixture
def club(tmp_path: Path, club_file: str) -> Iterator[Office]:
    with Office(tmp_path, club_file) as office:
        yield office


def issue(office: Office) -> str:
    return office.do(lambda tx: issue_start_code(tx, HOME))


def list_secretaries(office: Office) -> list[Member]:
    return office.do(lambda tx: [tx.people.member(one.id) for one in tx.people.list_with_role("secretary")])


def list_admitted(office: Office) -> set[str]:
    return {tenant.key for tenant in office.do(lambda tx: tx.tenants.all()) if tenant.admitted_at} - {"web"}


@pytest.mark.parametrize("dash", ["-", "", " ", "–", " - "])
def test_the_code_names_the_secretary_and_admits_only_what_is_in_the_settings(
    club: Office, dash: str
) -> None:
    code = issue(club)
    club.writes("U9", "help", tenant="T9", workspace="Neighbours")

    answer = club.writes(
        "U1", f"Start {code.lower().replace('-', dash)}", name="Sol Okafor", workspace="Makers"
    )

    assert WELCOME in answer
    (sol,) = list_secretaries(club)
    assert sol.name == "Sol Okafor"
    assert club.do(lambda tx: tx.organisations.get(expect(sol.organisation_id))).is_person
    assert len(club.do(lambda tx: tx.accounts.of_member(sol.id))) == 1
    assert list_admitted(club) == {"T1", "tenant"}


def test_the_code_works_once_and_a_repeated_request_gets_the_same_answer(club: Office) -> None:
    line = f"start {issue(club)}"
    here = ConversationKey(Platform.SLACK, "T1", "C1", personal=False)
    request = Request("x", IdentityKey(Platform.SLACK, "T1", "U1"), here, *split_command(line), hints=Hints())

    first = club.replies(request)

    assert (first.view.title, first.public) == (WELCOME, False)
    assert club.replies(request).view.title == WELCOME
    assert "You are already the secretary" in club.writes("U1", line)
    assert "This community already has a secretary" in club.writes("U2", line)
    assert len(list_secretaries(club)) == 1


def test_the_code_is_not_stored(club: Office) -> None:
    code = issue(club)
    for tenant in ("T9", "T1", "T1"):
        club.writes("U1", f"start {code}", tenant=tenant)

    stored = b"".join(
        file.read_bytes() for file in Path(club.url.removeprefix("sqlite:///")).parent.glob("*.db*")
    )

    assert b"Riverside Makers" in stored
    assert code.encode() not in stored
    assert code.replace("-", "").encode() not in stored


def test_elsewhere_the_code_is_refused_and_stays_valid(club: Office) -> None:
    code = issue(club)
    club.do(lambda tx: tx.tenants.admit(Platform.SLACK, "T8", None))

    for tenant in ("T9", "T8"):
        assert "for another workspace" in club.writes("U9", f"start {code}", tenant=tenant)

    assert (list_secretaries(club), list_admitted(club)) == ([], {"T8"})
    assert WELCOME in club.writes("U1", f"start {code}")


@pytest.mark.parametrize("wrong", ["AAAA-BBBB-CCCC", "7CK5-4CZY", "7CK5-4CZY-NHC", "7ck54czynhc0p"])
def test_a_wrong_code_is_named_as_such(club: Office, wrong: str) -> None:
    issue(club)

    assert "This code is not valid" in club.writes("U1", f"start {wrong}")
    assert (list_secretaries(club), list_admitted(club)) == ([], set())


def test_a_code_ends_after_a_week_and_with_the_next_one(club: Office) -> None:
    lost = issue(club)
    late = issue(club)
    assert "This code is not valid" in club.writes("U1", f"start {lost}")

    club.now += timedelta(days=7)

    assert "This code is not valid" in club.writes("U1", f"start {late}")
    assert WELCOME in club.writes("U1", f"start {issue(club)}")


@pytest.mark.parametrize(
    "line",
    ["start", "start a vote", "start page", "start vote 12 please", "start 2027-05-14", "start nominations"],
)
def test_start_before_other_words_is_no_code(line: str) -> None:
    assert not START_COMMAND_PATTERN.fullmatch(line)


def test_a_secretary_from_the_settings_gets_the_account_and_its_name(club: Office) -> None:
    def name(tx: Transaction) -> Member:
        return appoint_first_secretaries(tx, [IdentityKey(Platform.WEB, "web", "sol@example.org")], WORDS)[0]

    listed = club.do(name)

    assert WELCOME in club.writes("U1", f"start {issue(club)}", name="Sol Okafor")

    (sol,) = list_secretaries(club)
    assert (sol.id, sol.name, sol.mail) == (listed.id, "Sol Okafor", "sol@example.org")
    assert len(club.do(lambda tx: tx.accounts.of_member(sol.id))) == 2


def test_until_there_is_a_group_the_secretary_sees_the_first_steps(club: Office) -> None:
    club.writes("sol", f"start {issue(club)}", name="sol")
    club.writes("U9", "help", tenant="T9", workspace="Neighbours")

    card = club.chats("sol", "")

    assert card.title == WELCOME
    assert [button.command for button in card.buttons] == ["new group", "plan-meeting", "home"]
    assert "for the secretariat" in club.presses("sol", card, card.buttons[-1].label).title
    assert WELCOME not in club.writes("U2", "")


def test_if_groups_exist_the_code_leads_to_them_and_the_start_page_is_unchanged(office: Office) -> None:
    answer = office.writes("U1", f"start {issue(office)}")

    assert "You are the secretary of" in answer
    assert "See groups" in answer
    assert "You are the secretary of" not in office.writes("U1", "")
    assert list_secretaries(office)[0].organisation_id is None


def test_the_first_steps_offer_to_show_the_meetings_in_a_channel_until_one_does(club: Office) -> None:
    assert "To receive meeting announcements in a channel" in club.writes(
        "sol", f"start {issue(club)}", name="sol"
    )

    club.presses("sol", club.chats("sol", "", "C1"), "Link this channel to meetings", "C1")

    assert len(club.do(lambda tx: tx.conversations.list_followers(tx.groups.plenary.id))) == 1
    assert "receive meeting announcements in" not in club.writes("sol", "")

"""Invitations, linking and unlinking in a community of people: one person never gets two votes."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.people.people import IdentityKey, Member, Platform
from bot.reply_json import encode_reply
from tests.rigs.club import Club
from tests.rigs.finding import code_in
from tests.rigs.reading import reads


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Club]:
    with Club(tmp_path) as club:
        club.do(lambda tx: tx.tenants.admit(Platform.SLACK, "T1", None))
        yield club


def find_member(club: Club, user: str) -> Member:
    key = IdentityKey(Platform.SLACK, "T1", user)
    return club.do(lambda tx: tx.people.member(expect(tx.accounts.get(key)).member_id))


def count_members(club: Club) -> int:
    return len(club.do(lambda tx: tx.organisations.all_listed()))


def admit_account(club: Club) -> str:
    yes = club.types("ana", "link pending").buttons[0]
    return encode_reply(club.asks("ana", yes.command, Args.from_button(*yes.args)))


def link(club: Club) -> Member:
    """Ana is a member in the browser and in Slack, and links both accounts."""
    ana = club.member("ana")
    club.writes("U1", name="Ana Reyes")
    assert count_members(club) == 2
    club.writes("U1", f"link {code_in(club.says('ana', 'link'))} yes")
    assert "Both accounts" in admit_account(club)
    return ana


def test_two_members_who_link_their_accounts_are_one(club: Club) -> None:
    ana = link(club)

    assert (find_member(club, "U1").id, count_members(club)) == (ana.id, 1)


def test_somebody_who_has_signed_up_with_both_accounts_comes_once_after_linking_them(club: Club) -> None:
    club.member("ana", "secretary")
    club.says("ana", "meeting new Spring date 2026-10-01 18:00")
    club.says("ana", "attend 1 in")
    club.writes("U1", "attend 1 in", name="Ana Reyes")
    assert "signed up: 2" in reads(club, "ana", "meeting 1 everything")

    club.writes("U1", f"link {code_in(club.says('ana', 'link'))} yes")
    admit_account(club)

    assert "signed up: 1" in reads(club, "ana", "meeting 1 everything")


def test_an_unlinked_account_is_no_second_member(club: Club) -> None:
    ana = link(club)
    club.presses("U1", club.chats("U1", "unlink"), "Unlink account")
    club.writes("U1")

    alone = find_member(club, "U1")
    assert (alone.id != ana.id, alone.organisation_id, count_members(club)) == (True, None, 1)


def test_an_invitation_makes_a_guest_a_member(club: Club) -> None:
    club.member("sol", "secretary")
    code = code_in(club.says("sol", "invite Ana Reyes"))

    answer = club.writes("U1", f"link {code}", may_be_guest=True)  # type: ignore[arg-type]

    assert "have accepted the invitation" in answer
    assert (find_member(club, "U1").name, count_members(club)) == ("Ana Reyes", 2)

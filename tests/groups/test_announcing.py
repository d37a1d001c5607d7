"""An announcement is an update that is delivered now."""

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from bot.args import Args, split_command
from bot.commands.proposals import AGREEMENT_FIELD, WARNING_ACCEPTED
from bot.people.enrolment import enrol
from bot.sources import Edited
from tests.crowd.screens import read_view
from tests.rigs.chat_club import ChatClub
from tests.rigs.office import (
    HOME,
    NOW,
    Office,
    add_person,
    as_form,
    find_group,
    list_commands,
    read_untouched,
)

NEWS = "The workshop is closed tomorrow"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[ChatClub]:
    """Sam and Kim are in the channel “general”."""
    with ChatClub(tmp_path) as club:
        club.platform.channels["general"] = ["Sam", "Kim"]
        club.outside_channels = {"Jo", "Lee"}
        club.chats("Sam", "follow meeting", "general")
        club.settle()
        yield club


def list_readers(club: ChatClub) -> list[str]:
    return sorted(one.user for one in club.find_sent(NEWS))


def test_the_preview_says_who_gets_it_and_sends_nothing(club: ChatClub) -> None:
    club.do(lambda tx: enrol(tx, tx.people.add("Ivy Chen", "en", "UTC")))
    club.chats("Lee", "timezone America/Lima")

    preview = read_view(club.chats("Sam", f"announce: {NEWS}"))
    club.settle()

    assert preview.startswith("Send this to all 5 members?")
    assert (
        "2 people will see it in a channel. 1 person will be notified now. "
        "1 person will be notified today from 13:00 UTC."
    ) in preview
    assert "Ivy Chen cannot be reached" in preview
    assert "People can only receive announcements after they have signed in." in preview
    assert list_readers(club) == []


def test_it_goes_to_the_channel_and_once_to_each_other_member_in_their_hours(club: ChatClub) -> None:
    club.chats("Lee", "timezone America/Lima")
    for _ in range(2):
        club.confirms("Sam", f"announce {NEWS}\nThe roof is being mended.")

    club.settle()
    assert list_readers(club) == ["Jo", "general"]
    club.jump_to("09-01 13:00")
    assert list_readers(club) == ["Jo", "Lee", "general"]
    assert {one.card.title for one in club.find_sent("The roof")} == {NEWS}


def test_a_lead_writes_only_to_her_group(club: ChatClub) -> None:
    assert club.asks("Jo", *split_command(f"announce meeting: {NEWS}")).refused
    assert club.asks("Kim", *split_command(f"announce {NEWS}")).refused

    club.confirms("Jo", f"announce {NEWS}")
    club.settle()

    assert list_readers(club) == ["Kim", "Lee"]


def test_edit_changes_the_audience_and_shows_the_preview_again(club: ChatClub) -> None:
    form = club.presses("Sam", club.chats("Sam", "announce: Woodwork Day is cancelled"), "Edit")
    assert read_untouched(form) == {"group": "meeting", "text": "Woodwork Day is cancelled"}

    assert club.submits("Sam", form, group="woodwork").view.title == "Send this to the 3 people in Woodwork?"


def test_editing_an_announcement_does_not_call_it_an_update(club: ChatClub) -> None:
    club.confirms("Sam", f"announce {NEWS}")
    form = as_form(club.chats_form("Sam", "edit 1"))

    receipt = club.submits("Sam", form, text="The workshop is closed today").view

    words = (form.title, form.submit, *(field.label for field in form.inputs), receipt.title)
    assert [one for one in words if "announcement" not in one.lower()] == []


def test_editing_and_withdrawing_reach_every_copy(club: ChatClub) -> None:
    club.chats("Lee", "timezone America/Lima")
    club.confirms("Sam", f"announce {NEWS}")
    club.settle()

    club.does("Sam", "edit 1 The workshop is closed today")
    club.settle()
    assert club.read_all().count("closed today") == 2

    club.does("Sam", "withdraw 1")
    club.jump_to("09-01 13:00")
    assert "workshop" not in club.read_all()
    assert list_readers(club) == ["Jo", "general"]


@pytest.mark.parametrize(
    ("name", "ending"), [("Kim", "office Kim as none"), ("Jo", "end role woodwork Jo as lead")]
)
def test_a_former_officer_can_withdraw_their_announcement_but_not_edit_it(
    club: ChatClub, name: str, ending: str
) -> None:
    club.does("Sam", "office Kim as secretary")
    sending = club.chats(name, f"announce {NEWS}").buttons[0]
    club.chats(name, sending)
    form = as_form(club.chats_form(name, "edit 1"))
    club.does("Sam", ending)

    assert club.asks(name, *split_command("edit 1 Pay your dues to me")).refused
    typed = club.last
    refusal = club.asks(name, *split_command("edit 1"))
    assert refusal.refused
    assert "withdraw" in list_commands(refusal.view)
    assert club.submits(name, form, text="Pay your dues to me").refused
    agreed = Args.from_names(
        {"update": "1", "text": "Pay your dues to me", AGREEMENT_FIELD: WARNING_ACCEPTED}
    )
    assert club.asks(name, "edit", agreed).refused
    assert club.asks(name, sending.command, Args.from_button(*sending.args)).refused
    command, args = split_command("announce Pay your dues to me")
    assert club.replies(
        replace(typed, id="e", command=command, args=args, origin="m", source=Edited(is_addressed=True))
    ).refused
    club.settle()
    assert "Pay your dues" not in club.read_all()

    offered = list_commands(club.chats(name, "read-update 1"))
    assert "withdraw" in offered
    assert "edit" not in offered
    assert "Withdrawn" in club.confirms(name, "withdraw 1")


def test_a_former_secretary_still_edits_what_she_announced_to_the_group_that_she_leads(
    club: ChatClub,
) -> None:
    club.does("Sam", "office Jo as secretary")
    club.confirms("Jo", f"announce woodwork: {NEWS}")
    club.does("Sam", "office Jo as none")

    assert "Announcement changed" in club.does("Jo", "edit 1 The workshop is closed today")


def test_an_announcement_does_not_count_as_an_update_or_appear_in_the_digest(club: ChatClub) -> None:
    club.jump_to("09-03 09:00")
    club.does("Jo", "ask for news woodwork every Friday 10:00")
    club.confirms("Jo", f"announce {NEWS}")

    for moment in ("09-03 10:00", "09-04 10:00", "09-07 10:00"):
        club.jump_to(moment)

    assert list_readers(club) == ["Kim", "Lee"]  # no weekly digest repeats it
    assert "Jo" in [one.user for one in club.find_sent("Stop asking me")]
    assert NEWS not in club.says("Kim", "show woodwork")
    assert NEWS in club.says("Kim", "updates woodwork")


def test_a_secretary_without_an_organisation_can_announce_and_withdraw(tmp_path: Path) -> None:
    with Office(tmp_path) as office:
        office.do(lambda tx: tx.people.grant_role(add_person(tx, "Sol", None).id, "secretary"))

        assert "Announcement sent to Training" in office.confirms("Sol", f"announce training: {NEWS}")
        assert not office.do(lambda tx: tx.updates.has_written(find_group(tx).id, office.home(tx).id, NOW))
        assert HOME not in office.says("Sol", "updates")
        assert "Withdrawn" in office.confirms("Sol", "withdraw 1")


@pytest.mark.parametrize(
    ("opening", "readers", "kept"),
    [
        ("announce to woodwork: ", ["Jo", "Kim", "Lee"], ""),
        ("announce to all: ", ["Jo", "Lee", "general"], ""),
        ("announce everybody: ", ["Jo", "Lee", "general"], ""),
        ("announce: to woodwork: ", ["Jo", "Lee", "general"], "to woodwork: "),
        ("announce Note: ", ["Jo", "Lee", "general"], "Note: "),
    ],
)
def test_words_before_a_colon_can_name_the_audience(
    club: ChatClub, opening: str, readers: list[str], kept: str
) -> None:
    club.chats("Sam", club.chats("Sam", opening + NEWS).buttons[0])
    club.settle()

    assert list_readers(club) == readers
    assert {one.card.title for one in club.find_sent(NEWS)} == {kept + NEWS}


def test_a_word_that_is_no_group_can_stay_in_the_announcement(club: ChatClub) -> None:
    as_text = club.chats("Sam", f"announce wodwork: {NEWS}").buttons[-1]

    assert club.chats("Sam", as_text).title == "Send this to all 4 members?"

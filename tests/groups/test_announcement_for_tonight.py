"""A secretary can get an announcement about this evening to people this evening."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from bot.args import Args, split_command
from bot.commands.proposals import VARIANT_FIELD
from bot.people.enrolment import enrol
from bot.people.stopped_mail import set_mail_stopped
from bot.views import Several
from tests.rigs.chat_club import ChatClub
from tests.rigs.mail_office import MailOffice
from tests.rigs.office import as_card, as_form

NEWS = "Tonight at 20:00 is cancelled: the hall is flooded"
NOW_TO_ALL = "Send to everyone now"
EVERYBODY = ["Jo", "Kim", "Lee"]


@pytest.fixture
def club(tmp_path: Path) -> Iterator[ChatClub]:
    with ChatClub(tmp_path) as club:
        club.jump_to("09-01 19:05")
        yield club


def list_readers(club: ChatClub) -> list[str]:
    club.settle()
    return sorted(one.user for one in club.find_sent("flooded"))


def test_the_second_button_sends_it_now_and_only_once(club: ChatClub) -> None:
    preview = club.chats("Sam", f"announce {NEWS}")
    assert [button.label for button in preview.buttons[:3]] == ["Send", NOW_TO_ALL, "Edit"]

    for label in (NOW_TO_ALL, NOW_TO_ALL, "Send"):
        club.presses("Sam", preview, label)

    assert list_readers(club) == EVERYBODY
    club.jump_to("09-02 08:00")
    assert list_readers(club) == EVERYBODY


@pytest.mark.parametrize("answer", ["Send", "yes"])
def test_the_first_button_keeps_the_quiet_hours(club: ChatClub, answer: str) -> None:
    club.chats("Sam", f"announce {NEWS}")

    club.chats("Sam", answer)

    assert list_readers(club) == []
    club.jump_to("09-02 08:00")
    assert list_readers(club) == EVERYBODY


def test_it_is_not_offered_if_nothing_would_wait(club: ChatClub) -> None:
    club.jump_to("09-02 09:00")

    assert NOW_TO_ALL not in [button.label for button in club.chats("Sam", f"announce {NEWS}").buttons]


def test_announcing_the_same_again_can_hurry_the_messages_that_wait(club: ChatClub) -> None:
    club.chats("Lee", "timezone America/Lima")
    club.confirms("Sam", f"announce {NEWS}")
    assert list_readers(club) == ["Lee"]

    club.presses("Sam", club.chats("Sam", f"announce {NEWS}"), NOW_TO_ALL)

    assert list_readers(club) == EVERYBODY
    club.jump_to("09-02 08:00")
    assert list_readers(club) == EVERYBODY


@pytest.mark.parametrize(("ticked", "readers"), [({VARIANT_FIELD: "yes"}, EVERYBODY), ({}, [])])
def test_the_form_of_a_long_text_has_a_box(
    club: ChatClub, ticked: dict[str, str], readers: list[str]
) -> None:
    form = as_form(club.chats_form("Sam", f"announce {NEWS}\n{'Bring boots. ' * 200}"))
    assert [field.label for field in form.inputs if isinstance(field, Several)] == [NOW_TO_ALL]

    club.submits("Sam", form, **ticked)

    assert list_readers(club) == readers


def test_it_overrides_neither_stopped_mail_nor_rights(tmp_path: Path) -> None:
    with MailOffice(tmp_path) as office:
        office.member("sam", "secretary")
        office.reader("ana")
        office.reader("ben")
        office.do(lambda tx: set_mail_stopped(tx, tx.people.find_by_name("ben")[0].id, is_stopped=True))
        office.now = office.now.replace(hour=22)
        button = as_card(office.asks("sam", *split_command(f"announce {NEWS}")).view).buttons[1]

        assert office.asks("ana", button.command, Args.from_button(*button.args)).refused
        office.asks("sam", button.command, Args.from_button(*button.args))
        office.waits("ana")

        assert [one.mail["To"] for one in office.letters if "flooded" in one.text] == ["ana@example.org"]


def test_somebody_who_leaves_and_returns_can_read_an_old_announcement_again(club: ChatClub) -> None:
    club.presses("Sam", club.chats("Sam", f"announce {NEWS}"), NOW_TO_ALL)
    club.settle()
    (sent,) = (one for one in club.find_sent("flooded") if one.user == "Kim")
    club.does("Kim", "left me")
    club.settle()
    assert "You are no longer a member" in club.platform.edited[sent.mark].text

    club.do(lambda tx: enrol(tx, tx.people.find_by_name("Kim")[0]))
    club.settle()

    assert NEWS in club.platform.edited[sent.mark].text

"""If its author changes a poll, Plenary offers to tell the people who got it by email."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from bot.args import Args, split_command
from bot.domain.groups.groups import Role
from tests.crowd.screens import read_view
from tests.rigs.mail_office import MailOffice
from tests.rigs.office import as_form, list_commands, read_untouched

POLL = "poll training When do we meet? 20 September 10:00, 21 September 15:00"
OFFER = " person received the poll by email and will not see this change."


@pytest.fixture
def mailed(tmp_path: Path) -> Iterator[MailOffice]:
    """Jo leads Training and has asked for a date. Ana has only email, and Ben uses Slack."""
    with MailOffice(tmp_path) as office:
        office.member("jo")
        office.joins("jo", Role.LEAD)
        office.reader("ana")
        office.chatter("ben")
        for name in ("ana", "ben"):
            office.joins(name, Role.REPRESENTATIVE)
        office.confirms("jo", POLL)
        yield office


def test_a_member_with_only_mail_can_choose_the_new_date(mailed: MailOffice) -> None:
    assert any("21 Sept" in letter.text for letter in mailed.waits("ana"))
    mailed.says("ana", "answer 1 1")

    form = as_form(mailed.asks("jo", *split_command("poll edit 1")).view)
    fields = read_untouched(form) | {"added": "22 September 9:00"}
    answer = mailed.asks("jo", form.command, Args.from_form(fields)).view
    assert f"1{OFFER}" in read_view(answer)
    assert not mailed.waits("ana")

    tell = next(button for button in answer.buttons if button.label == "Notify by email")
    titles = [mailed.asks("jo", tell.command, Args.from_button(*tell.args)).view.title for _ in range(2)]

    assert titles == ["The correction is on its way", "There is no one left to notify about the correction"]
    (letter,) = mailed.waits("ana")
    assert letter.mail["Subject"].endswith("Correction: When do we meet?")
    assert "22 Sept" in letter.text
    assert "There is no one left to notify" in mailed.says("jo", "correctpoll 1")


@pytest.mark.parametrize("line", ["addoption 1 22 September 9:00", "poll extend 1 by 2 days"])
def test_each_change_by_the_author_gets_the_offer(mailed: MailOffice, line: str) -> None:
    mailed.waits("ana")
    assert OFFER in mailed.does("jo", line)
    mailed.says("jo", "correctpoll 1")
    assert len(mailed.waits("ana")) == 1

    assert OFFER in mailed.does("jo", "addoption 1 23 September 9:00")


def test_an_email_that_still_waits_needs_no_correction(mailed: MailOffice) -> None:
    answer = mailed.asks("jo", *split_command("addoption 1 22 September 9:00"))
    assert "correctpoll" not in list_commands(answer.view)

    (letter,) = mailed.waits("ana")

    assert "22 Sept" in letter.text


def test_only_the_author_can_send_a_correction(mailed: MailOffice) -> None:
    mailed.waits("ana")
    mailed.does("jo", "editpoll 1 --add-options")

    assert "by email" not in mailed.does("ben", "addoption 1 22 September 9:00")
    assert "Only jo" in mailed.says("ben", "correctpoll 1")


def test_a_reader_on_the_web_does_not_fix_the_options(mailed: MailOffice) -> None:
    mailed.member("eva")
    mailed.joins("eva", Role.REPRESENTATIVE, group="procurement")
    mailed.joins("jo", Role.LEAD, group="procurement")
    mailed.confirms("jo", "askgroup procurement “Lunch?” “Pizza” “Shushi”")
    mailed.waits("eva")

    assert "Poll updated" in mailed.does("jo", "editpoll 2 “Lunch?” “Pizza” “Sushi”")

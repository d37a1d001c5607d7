"""People who got an announcement by email can be told that it was edited or withdrawn."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from bot.args import Args, split_command
from bot.people.stopped_mail import set_mail_stopped
from bot.requests import Reply
from bot.views import Button
from tests.crowd.screens import read_view
from tests.rigs.mail_office import Letter, MailOffice
from tests.rigs.office import HOME

TELL = "Notify by email"
EDIT = "edit 1 The depot is closed on Thursday"


@pytest.fixture
def office(tmp_path: Path) -> Iterator[MailOffice]:
    """Ana has got Sam's announcement by email, and Cy in Slack."""
    with MailOffice(tmp_path) as office:
        office.member("sam", "secretary")
        office.reader("ana")
        office.chatter("cy")
        office.does("sam", "announce The depot is closed on Tuesday")
        assert any("Tuesday" in letter.text for letter in office.waits("ana"))
        office.letters.clear()
        yield office


def change(office: MailOffice, line: str, name: str = "sam") -> Reply:
    return office.agrees(name, office.asks(name, *split_command(line)))


def find_button(reply: Reply, label: str = TELL) -> Button | None:
    return next((button for button in reply.view.buttons if button.label == label), None)


def press(office: MailOffice, reply: Reply, label: str = TELL, name: str = "sam") -> Reply:
    button = find_button(reply, label)
    assert button, read_view(reply.view)
    return office.asks(name, button.command, Args.from_button(*button.args))


def collect_letters(office: MailOffice, **span: float) -> list[Letter]:
    """The emails to anybody since the last call."""
    office.waits("ana", **span)
    letters = [letter for letter in office.letters if "announcement" in letter.text or "depot" in letter.text]
    office.letters.clear()
    return letters


def test_an_edit_is_told_only_after_a_press_and_only_once(office: MailOffice) -> None:
    edited = change(office, EDIT)
    assert "1 person received the announcement by email" in read_view(edited.view)
    assert collect_letters(office) == []

    assert "1 person will be notified now." in read_view(press(office, edited).view)
    assert press(office, edited).view.title == "There is no one left to notify about the correction"

    (letter,) = collect_letters(office)
    assert letter.mail["To"] == "ana@example.org"
    assert "Correction: The depot is closed on Thursday" in letter.mail["Subject"]
    assert "Tuesday" not in letter.text
    press(office, edited)
    assert collect_letters(office) == []


@pytest.mark.parametrize(("name", "line"), [("sam", "withdraw 1"), ("sol", "hide update 1 It is wrong.")])
def test_a_withdrawal_does_not_repeat_the_words(office: MailOffice, name: str, line: str) -> None:
    office.member("sol", "secretary")

    press(office, change(office, line, name), name=name)

    (letter,) = collect_letters(office)
    assert "An announcement was withdrawn" in letter.mail["Subject"]
    assert "that sam sent on" in letter.text
    assert b"depot" not in letter.mail.as_bytes()


def test_the_form_also_offers_it(office: MailOffice) -> None:
    assert TELL in office.fills("sam", "edit", {"update": "1", "text": "The depot is open"})


def test_each_further_change_can_be_told_again(office: MailOffice) -> None:
    changes = {EDIT: "Thursday", "edit 1 The depot is open": "is open", "withdraw 1": "no longer"}
    for line, words in changes.items():
        press(office, change(office, line))

        (letter,) = collect_letters(office)
        assert words in letter.text


def test_an_edit_back_to_the_words_of_the_email_needs_no_correction(office: MailOffice) -> None:
    change(office, EDIT)

    assert not find_button(change(office, "edit 1 The depot is closed on Tuesday"))


@pytest.mark.parametrize(("line", "count"), [("edit 2 The depot opens at 10", 1), ("withdraw 2", 0)])
def test_an_email_that_waits_needs_no_correction(office: MailOffice, line: str, count: int) -> None:
    office.now = office.now.replace(hour=22)
    office.does("sam", "announce The depot opens at 9")
    assert collect_letters(office) == []

    assert not find_button(change(office, line))

    assert ["at 10" in letter.text for letter in collect_letters(office, hours=12)] == [True] * count
    assert "There is no one left to notify" in office.says("sam", "send-correction 2")


def test_at_night_it_asks_and_can_be_sent_now(office: MailOffice) -> None:
    office.now = office.now.replace(hour=22)
    question = press(office, change(office, EDIT))
    assert "1 person will be notified tomorrow from 08:00 UTC." in read_view(question.view)
    assert collect_letters(office) == []

    press(office, question, "Send to everyone now")

    assert len(collect_letters(office)) == 1


def test_a_queued_correction_reflects_a_later_withdrawal(office: MailOffice) -> None:
    office.now = office.now.replace(hour=22)
    press(office, press(office, change(office, EDIT)), "Send")
    assert collect_letters(office) == []

    assert not find_button(change(office, "withdraw 1"))

    (letter,) = collect_letters(office, hours=12)
    assert "withdrawn" in letter.mail["Subject"]
    assert b"depot" not in letter.mail.as_bytes()
    assert "There is no one left to notify" in office.says("sam", "send-correction 1")


def test_somebody_who_has_stopped_all_mail_is_not_counted(office: MailOffice) -> None:
    office.do(lambda tx: set_mail_stopped(tx, tx.people.find_by_name("ana")[0].id, is_stopped=True))

    assert not find_button(change(office, EDIT))


def test_somebody_who_only_got_the_email_for_invited_people_is_not_told(office: MailOffice) -> None:
    office.does("sam", f"invite “{HOME}” Ivy Chen ivy@example.org")
    office.waits("ivy")
    office.does("sam", "announce The hall is closed")
    (short,) = office.waits("ivy")
    assert "hall" not in short.text
    office.do(lambda tx: tx.mailboxes.confirm(tx.people.find_by_name("Ivy Chen")[0].id, "ivy@example.org"))

    withdrawn = change(office, "withdraw 2")
    press(office, withdrawn)

    assert "1 person received the announcement by email" in read_view(withdrawn.view)
    assert office.waits("ivy") == []


def test_a_former_secretary_can_send_notice_of_a_withdrawal_but_not_of_an_edit(office: MailOffice) -> None:
    edited = change(office, EDIT)
    office.member("sol", "secretary")
    office.do(lambda tx: tx.people.remove_roles(tx.people.find_by_name("sam")[0].id))
    assert press(office, edited).refused

    withdrawn = change(office, "withdraw 1")
    assert press(office, withdrawn, name="cy").refused
    press(office, withdrawn)

    assert len(collect_letters(office)) == 1

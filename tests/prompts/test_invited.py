"""People who were invited and never came get one email per announcement or vote, without its words."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

import pytest

from bot.domain.people.people import Platform, Unreachable
from bot.people.enrolment import enrol
from bot.people.signing_in import sign_in
from bot.people.stopped_mail import set_mail_stopped
from bot.ports import Gone, Transaction
from bot.ports.messenger import BY_MAIL
from bot.requests import Hints
from tests.crowd.screens import read_view
from tests.rigs.chat_club import ChatClub
from tests.rigs.recorder import Recorder, Sent

HINT = "People must sign in or get an invitation by email"


class InvitingClub(ChatClub):
    """Ivy has got her invitation, and has not accepted it."""

    def __init__(self, folder: Path) -> None:
        super().__init__(folder)
        self.mail = Recorder(lambda: self.now)
        self._dispatch = replace(self._dispatch, mails=True)
        chats = dict.fromkeys(((Platform.SLACK, "T1"), (Platform.WEB, "web")), self.platform)
        self.connect({**chats, BY_MAIL: self.mail}, self._count_seconds)
        self.ivy_id = self.add_listed("Ivy")
        self.does("Sam", "invitations")
        self.settle()
        assert len(self.mail.sent) == 1
        self.mail.sent.clear()

    def add_listed(self, name: str) -> int:
        def add(tx: Transaction) -> int:
            member = enrol(tx, tx.people.add(name, "en", "UTC"))
            tx.people.set(member.id, mail=f"{name.lower()}@example.org")
            return member.id

        return self.do(add)

    def follow_link(self, mail: Sent) -> str:
        """Signs in with the link of a mail, and returns the page to which it leads."""
        query = parse_qs(urlsplit(mail.buttons[0].url).query)
        assert self.do(lambda tx: sign_in(tx, query["code"][0], Hints()))
        return query["to"][0]

    def preview(self, line: str) -> str:
        return read_view(self.chats("Sam", line))

    def wait(self, hours: int) -> None:
        for _ in range(hours):
            self.now += timedelta(hours=1)
            self.ticks()
        self.settle()


@pytest.fixture
def club(tmp_path: Path) -> Iterator[InvitingClub]:
    with InvitingClub(tmp_path) as club:
        yield club


def test_an_announcement_comes_once_without_its_words_and_the_link_leads_to_it(club: InvitingClub) -> None:
    preview = club.preview("announce: The safe is open")
    club.confirms("Sam", "announce: The safe is open")
    club.wait(hours=2)

    assert "4 get a message now." in preview
    assert "cannot reach" not in preview
    assert "sign in" not in preview
    (mail,) = club.mail.sent
    assert mail.card.title == "New announcement"
    assert "safe" not in repr(mail)
    assert [button.label for button in mail.buttons] == ["Accept and read it"]
    assert club.follow_link(mail) == "/updates/1"


def test_somebody_who_is_only_listed_needs_an_invitation_first(club: InvitingClub) -> None:
    club.add_listed("Max")

    assert f"I cannot reach Max.\n{HINT}" in club.preview("announce: The safe is open")


def test_a_bounce_ends_the_announcements(club: InvitingClub) -> None:
    club.mail.failures.append(Gone("550 no such user", Unreachable.BOUNCED))
    club.confirms("Sam", "announce: The safe is open")
    club.settle()

    assert "I cannot reach Ivy." in club.preview("announce: The safe is closed")
    club.confirms("Sam", "announce: The safe is closed")
    club.settle()
    assert not club.mail.sent


def test_stopping_all_mails_ends_the_announcements(club: InvitingClub) -> None:
    club.do(lambda tx: set_mail_stopped(tx, club.ivy_id, is_stopped=True))

    preview = club.preview("announce: The safe is open")
    club.confirms("Sam", "announce: The safe is open")
    club.settle()

    assert "I cannot reach Ivy." in preview
    assert HINT not in preview
    assert not club.mail.sent

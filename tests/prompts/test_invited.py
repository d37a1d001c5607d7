"""People who were invited and never came get one email per announcement or vote, without its words."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

import pytest

from bot.args import split_command
from bot.domain.groups.groups import Role
from bot.domain.people.delegations import Rank
from bot.domain.people.people import Platform, UnreachableReason
from bot.people.enrolment import enrol
from bot.people.signing_in import sign_in
from bot.people.stopped_mail import set_mail_stopped
from bot.ports import Gone, Transaction
from bot.ports.messenger import EMAIL_CONNECTION
from bot.requests import Hints
from tests.crowd.screens import read_view
from tests.rigs.chat_club import ChatClub
from tests.rigs.mail_office import MailOffice
from tests.rigs.office import HOME
from tests.rigs.recorder import Recorder, Sent

HINT = "People can only receive announcements after they have signed in or been invited by email"


class InvitingClub(ChatClub):
    """Ivy has got her invitation, and has not accepted it."""

    def __init__(self, folder: Path) -> None:
        super().__init__(folder)
        self.mail = Recorder(lambda: self.now)
        self._dispatch = replace(self._dispatch, mails=True)
        chats = dict.fromkeys(((Platform.SLACK, "T1"), (Platform.WEB, "web")), self.platform)
        self.connect({**chats, EMAIL_CONNECTION: self.mail}, self._count_seconds)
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

    assert "4 people will be notified now." in preview
    assert "cannot be reached" not in preview
    assert "can only receive announcements after they have signed in" not in preview
    (mail,) = club.mail.sent
    assert mail.card.title == "New announcement"
    assert "safe" not in repr(mail)
    assert [button.label for button in mail.buttons] == ["Accept invitation to read more"]
    assert club.follow_link(mail) == "/updates/1"


def test_an_urgent_announcement_comes_at_night_with_a_link_that_works_later(club: InvitingClub) -> None:
    club.wait(hours=13)
    club.presses("Sam", club.chats("Sam", "announce: Tomorrow is cancelled"), "Send to everyone now")
    club.settle()

    (mail,) = club.mail.sent
    club.wait(hours=24)
    assert club.follow_link(mail) == "/updates/1"


def test_somebody_who_is_only_listed_needs_an_invitation_first(club: InvitingClub) -> None:
    club.add_listed("Max")

    assert f"Max cannot be reached.\n{HINT}" in club.preview("announce: The safe is open")


def test_a_bounce_ends_the_announcements(club: InvitingClub) -> None:
    club.mail.failures.append(Gone("550 no such user", UnreachableReason.BOUNCED))
    club.confirms("Sam", "announce: The safe is open")
    club.settle()

    assert "Ivy cannot be reached." in club.preview("announce: The safe is closed")
    club.confirms("Sam", "announce: The safe is closed")
    club.settle()
    assert not club.mail.sent


def test_stopping_all_mails_ends_the_announcements(club: InvitingClub) -> None:
    club.do(lambda tx: set_mail_stopped(tx, club.ivy_id, is_stopped=True))

    preview = club.preview("announce: The safe is open")
    club.confirms("Sam", "announce: The safe is open")
    club.settle()

    assert "Ivy cannot be reached." in preview
    assert HINT not in preview
    assert not club.mail.sent


def list_vote_mails(club: InvitingClub) -> list[Sent]:
    return [mail for mail in club.mail.sent if "/votes/" in repr(mail.buttons)]


@pytest.mark.parametrize(
    ("line", "title"),
    [
        ("motion meeting “Sell the lathe?”", "Vote 1 is open"),
        ("motion meeting “Sell the lathe?” as record-call", "Proposal 1 is open"),
    ],
)
def test_a_vote_comes_once_without_its_question_and_without_reminders(
    club: InvitingClub, line: str, title: str
) -> None:
    assert "5 people will be notified now." in club.preview(line)
    club.does("Sam", "open 1")
    club.wait(hours=7 * 24)

    (mail,) = list_vote_mails(club)
    assert mail.card.title == title
    assert "lathe" not in repr(club.mail.sent)
    assert [button.label for button in mail.buttons] == ["Accept invitation to read more"]
    assert club.follow_link(mail) == "/votes/1"


def test_neither_an_extension_nor_a_nudge_sends_the_vote_again(club: InvitingClub) -> None:
    club.open_motion("Sam", "meeting “Sell the lathe?”")
    club.wait(hours=25)

    assert not club.agrees("Sam", club.asks("Sam", *split_command("extend 1 by 2 days"))).refused
    club.confirms("Sam", "nudge")
    club.wait(hours=8 * 24)

    assert len(list_vote_mails(club)) == 1


def test_accepting_brings_no_second_request(club: InvitingClub) -> None:
    club.open_motion("Sam", "meeting “Sell the lathe?”")
    club.settle()

    club.follow_link(club.mail.sent[0])
    club.wait(hours=2)

    assert "lathe" not in repr(club.mail.sent)


def test_a_bounce_ends_the_votes(club: InvitingClub) -> None:
    club.mail.failures.append(Gone("550 no such user", UnreachableReason.BOUNCED))
    club.open_motion("Sam", "meeting “Sell the lathe?”")
    club.settle()

    assert "4 people will be notified now. Ivy cannot be reached." in club.preview(
        "motion meeting “Sell the saw?”"
    )
    club.does("Sam", "open 2")
    club.settle()
    assert not club.mail.sent


def test_stopping_all_mails_ends_the_votes(club: InvitingClub) -> None:
    club.do(lambda tx: set_mail_stopped(tx, club.ivy_id, is_stopped=True))

    assert "4 people will be notified now. Ivy cannot be reached." in club.preview(
        "motion meeting “Sell the saw?”"
    )
    club.does("Sam", "open 1")
    club.settle()
    assert not club.mail.sent


@pytest.fixture
def cluster(tmp_path: Path) -> Iterator[MailOffice]:
    """Ana reads email, and leads Training. Ivy of the same organisation was invited."""
    with MailOffice(tmp_path) as office:
        office.member("clerk", "secretary")
        office.reader("ana")
        office.joins("ana", Role.LEAD, Role.REPRESENTATIVE, founder=True)
        office.does("clerk", f"invite “{HOME}” Ivy ivy@example.org")
        assert len(office.waits("ivy")) == 1
        office.letters.clear()
        yield office


def list_subjects(office: MailOffice, name: str) -> list[str]:
    own = (one for one in office.letters if one.mail["To"] == f"{name}@example.org")
    return [one.mail["Subject"] for one in own if "/votes/1" in one.text]


def test_the_alternate_of_an_invited_delegate_is_asked_at_once(cluster: MailOffice) -> None:
    cluster.appoints("Ivy")
    cluster.appoints("ana", Rank.ALTERNATE)

    assert "2 people will be notified now." in read_view(
        cluster.chats("clerk", "motion training “Buy trucks?”")
    )
    cluster.does("clerk", "open 1")
    (letter,) = cluster.waits("ivy")

    assert letter.mail["Subject"] == "Vote 1 is open"
    assert "trucks" not in letter.mail.as_string() + letter.text
    assert "Stop all emails" in letter.text
    assert list_subjects(cluster, "ana") == ["Training: Buy trucks?"]


@pytest.mark.parametrize("is_in_group", [False, True])
def test_an_invited_alternate_gets_one_email_at_the_latest_on_the_last_day(
    cluster: MailOffice, *, is_in_group: bool
) -> None:
    cluster.appoints("ana")
    cluster.appoints("Ivy", Rank.ALTERNATE)
    if is_in_group:
        cluster.joins("Ivy", Role.REPRESENTATIVE)
    cluster.open_motion("clerk", "training “Buy trucks?” closes in 3d")

    assert len(cluster.waits("ivy")) == is_in_group
    cluster.waits("ivy", days=3)
    assert list_subjects(cluster, "ivy") == ["Vote 1 is open"]

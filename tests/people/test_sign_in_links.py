"""Who gets a sign-in link when somebody enters an email address, and whether by email or in their chat."""

import sqlite3
from contextlib import closing
from dataclasses import replace
from datetime import timedelta
from functools import partial

from bot.domain.people.people import IdentityKey, Member, Platform
from bot.people.sign_in_links import send_sign_in_link
from bot.people.signing_in import sign_in
from bot.ports import Transaction
from bot.ports.messenger import EMAIL_CONNECTION
from bot.requests import Hints
from tests.rigs.finding import find_in
from tests.rigs.office import Office
from tests.rigs.recorder import Recorder, Sent

ADDRESS = "home@example.org"


class Scene:
    """Ivy is a member who uses Slack. Her profile has `ADDRESS`, which she has not verified."""

    def __init__(self, office: Office, *, mails: bool = True) -> None:
        self.office = office
        self.slack, self.mail = Recorder(lambda: office.now), Recorder(lambda: office.now)
        messengers = {(Platform.SLACK, "T1"): self.slack} | ({EMAIL_CONNECTION: self.mail} if mails else {})
        office.connect(messengers, self.count_seconds)
        self.ivy = self.add("Ivy")

    def count_seconds(self) -> float:
        return self.office.now.timestamp()

    def add(self, name: str, *, is_member: bool = True, has_chat: bool = True) -> Member:
        def add(tx: Transaction) -> Member:
            person = tx.people.add(name, "en", "UTC")
            tx.people.set(person.id, mail=ADDRESS, organisation_id=Office.home(tx).id if is_member else None)
            if has_chat:
                tx.accounts.add(IdentityKey(Platform.SLACK, "T1", name), person.id, Hints())
            return person

        return self.office.do(add)

    def ask(self) -> list[Sent]:
        """Enters the address, and returns the links that were sent, those in Slack first."""
        self.office.do(lambda tx: send_sign_in_link(tx, ADDRESS, "/votes/1"))
        self.tick()
        return [sent for sent in (*self.slack.sent, *self.mail.sent) if "sign-in?code" in repr(sent.card)]

    def tick(self) -> None:
        for _ in range(2):
            self.office.now += timedelta(seconds=5)
            self.office.ticks()

    def follow(self, sent: Sent) -> str:
        """Uses a link, and returns the name of the person whom it signs in; empty if it does not work."""

        def use(tx: Transaction) -> str:
            key = sign_in(tx, read_code(sent), Hints())
            account = key and tx.accounts.get(key)
            return tx.people.member(account.member_id).name if account else ""

        return self.office.do(use)


def set_language(tx: Transaction, member_id: int, language: str) -> None:
    tx.people.set(member_id, language=language)


def read_code(sent: Sent) -> str:
    return find_in(repr(sent.card), r"sign-in\?code=([\w-]+)&to=/votes/1")


def test_the_link_for_an_unverified_address_goes_to_the_chat_and_verifies_nothing(office: Office) -> None:
    scene = Scene(office)

    (sent,) = scene.ask()

    assert sent.user == "Ivy"
    assert [scene.follow(sent), scene.follow(sent)] == ["Ivy", ""]
    assert office.do(lambda tx: tx.mailboxes.get(scene.ivy.id).address) == ""


def test_a_link_in_the_chat_is_not_stored_and_never_edited(office: Office) -> None:
    scene = Scene(office)
    (sent,) = scene.ask()

    with closing(sqlite3.connect(office.url.removeprefix("sqlite:///"))) as database:
        assert read_code(sent) not in "".join(database.iterdump())
    office.connect({(Platform.SLACK, "T1"): scene.slack}, scene.count_seconds)  # a restart
    for language in ("en", "en", "fr", "fr"):
        office.do(partial(set_language, member_id=scene.ivy.id, language=language))
        office.now += timedelta(minutes=10)
        scene.tick()

    assert sent.mark not in scene.slack.edited
    assert scene.follow(sent) == ""


def test_a_verified_address_gets_the_link_by_email_only(office: Office) -> None:
    scene = Scene(office)
    office.do(lambda tx: tx.mailboxes.confirm(scene.ivy.id, ADDRESS))

    assert [(sent.user, sent.card.title) for sent in scene.ask()] == [(ADDRESS, "Your sign-in link")]


def test_without_an_email_server_a_verified_address_gets_the_link_in_the_chat(office: Office) -> None:
    scene = Scene(office, mails=False)
    office.do(lambda tx: tx.mailboxes.confirm(scene.ivy.id, ADDRESS))

    assert [sent.user for sent in scene.ask()] == ["Ivy"]


def test_while_the_email_server_refuses_us_the_link_goes_to_the_chat(office: Office) -> None:
    scene = Scene(office)
    office.do(lambda tx: tx.mailboxes.confirm(scene.ivy.id, ADDRESS))
    office.do(lambda tx: tx.senders.mark_broken(EMAIL_CONNECTION, "535"))

    assert [sent.user for sent in scene.ask()] == ["Ivy"]


def test_people_who_share_an_address_each_get_their_own_link(office: Office) -> None:
    scene = Scene(office)
    scene.add("Max", has_chat=False)

    links = [(sent.user, sent.card.title, scene.follow(sent)) for sent in scene.ask()]

    assert links == [("Ivy", "Your sign-in link", "Ivy"), (ADDRESS, "Sign-in link for Max", "Max")]


def test_an_outsider_with_the_address_of_a_member_gets_no_link(office: Office) -> None:
    scene = Scene(office)
    scene.add("Eve", is_member=False)

    assert [sent.user for sent in scene.ask()] == ["Ivy"]


def test_a_newcomer_with_an_address_of_their_own_gets_a_link(office: Office) -> None:
    scene = Scene(office)
    office.do(lambda tx: tx.people.set(scene.ivy.id, organisation_id=None))

    assert [sent.user for sent in scene.ask()] == ["Ivy"]


def test_no_link_goes_to_a_chat_whose_users_cannot_open_the_pages(office: Office) -> None:
    scene = Scene(office)
    office.jobs = replace(office.jobs, without_pages=frozenset({Platform.SLACK}))

    assert scene.ask() == []

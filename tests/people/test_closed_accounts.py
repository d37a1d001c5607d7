"""A closed account ends its sign-ins, and the secretaries are asked whether its owner has left."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import timedelta
from pathlib import Path

import pytest

from adapters.web import session
from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.domain.people.account_changes import ANSWER_PERIOD
from bot.domain.people.people import IdentityKey, Member, Platform, UnreachableReason
from bot.facts.people import build_mention
from bot.people.cards.claims import ClaimConfirmed
from bot.people.closed_accounts import record_account_status
from bot.people.sign_in_links import send_sign_in_link
from bot.people.signing_in import sign_in
from bot.people.workspaces import leave_conversation
from bot.ports import Address, ConnectionBroken, Gone, Transaction, Uncertain
from bot.ports.messenger import EMAIL_CONNECTION
from bot.requests import ConversationKey, Hints
from bot.views import Card, Form, Person
from tests.rigs.club import Club
from tests.rigs.finding import find_in
from tests.rigs.office import HOME, Office, find_group, read_untouched
from tests.rigs.recorder import Recorder, Sent

pytestmark = pytest.mark.slow

IVY = IdentityKey(Platform.SLACK, "T1", "Ivy")
ADDRESS = "ivy@example.org"
QUESTION = "Has Ivy left?"
LINK = r"sign-in\?code=([\w-]+)"


@dataclass
class Workspace(Recorder):
    """Also says which accounts are closed."""

    closed: set[str] = field(default_factory=set)
    trouble: Exception | None = None

    async def is_closed(self, address: Address) -> bool:
        if self.trouble:
            raise self.trouble
        return expect(address.person).user in self.closed


class Scene:
    """Sam is the secretary. He and Ivy use Slack."""

    def __init__(self, office: Office, *, mails: bool = True) -> None:
        self.office = office
        self.slack, self.mail, self.pages = (Workspace(lambda: office.now) for _ in range(3))
        messengers = {(Platform.SLACK, "T1"): self.slack, (Platform.WEB, "web"): self.pages}
        office.connect(
            {**messengers, EMAIL_CONNECTION: self.mail} if mails else messengers, self.count_seconds
        )
        office.member("Sam", "secretary")
        self.ivy: Member = office.member("Ivy")
        office.do(lambda tx: tx.people.set(self.ivy.id, mail=ADDRESS))
        for name in ("Sam", "Ivy"):
            office.chats(name, "me")

    def count_seconds(self) -> float:
        return self.office.now.timestamp()

    def tick(self) -> None:
        """Sends everything that is due, within the platforms' limits."""
        for _ in range(2):
            self.office.now += timedelta(seconds=5)
            self.office.ticks()

    def wait_for_objections(self) -> None:
        self.slack.closed.add(IVY.user)  # Plenary asks Slack daily
        self.office.pass_time(ANSWER_PERIOD)
        self.tick()

    def close(self, key: IdentityKey = IVY, *, is_closed: bool = True) -> None:
        self.office.do(lambda tx: record_account_status(tx, key, is_closed=is_closed))
        self.tick()

    def list_questions(self) -> list[Sent]:
        return [sent for sent in self.slack.sent if re.match(r"Has .* left\?", sent.card.title)]

    def read_question(self) -> Card:
        """The only question, as it looks now."""
        self.tick()
        (sent,) = self.list_questions()
        return self.slack.edited.get(sent.mark, sent).card

    def is_on_desk(self) -> bool:
        return "may have left" in self.office.says("Sam", "desk")

    def sign_in(self, text: str) -> str:
        """Uses the link in a text, and returns the session's token; empty if the link does not work."""

        def begin(tx: Transaction) -> str:
            key = sign_in(tx, find_in(text, LINK), Hints())
            return session.begin(tx, session.Session.for_web_account(key)) if key else ""

        return self.office.do(begin)

    def is_signed_in(self, token: str) -> bool:
        return self.office.do(lambda tx: session.find(tx, token)) is not None

    def open_vote(self) -> int:
        return self.office.open_motion("Sam", "woodwork Buy a saw?")

    def list_roll(self, number: int) -> list[str]:
        return [unit.name for unit in self.office.do(lambda tx: tx.rolls.of_vote(number))]


@pytest.fixture
def scene(tmp_path: Path) -> Iterator[Scene]:
    with Club(tmp_path, mails=True) as club:
        yield _found_woodwork(Scene(club))


def _found_woodwork(scene: Scene) -> Scene:
    def found(tx: Transaction) -> None:
        group = find_group(tx, "woodwork")
        for member in tx.people.list_all_confirmed():
            own = expect(member.organisation_id)
            tx.memberships.join(group.id, member.id, own, Role.REPRESENTATIVE, founder=True)

    scene.office.do(found)
    return scene


def _list_labels(card: Card) -> list[str]:
    return [button.label for button in card.buttons]


def test_the_secretary_is_asked_once_however_often_the_platform_says_so(scene: Scene) -> None:
    for _ in range(2):
        scene.close()
        scene.office.now += timedelta(minutes=5)

    (question,) = scene.list_questions()
    assert question.user == "Sam"
    assert (
        question.text
        == f"{QUESTION}\nThis person’s Slack account has been closed. Ivy was a member of Woodwork."
    )
    assert _list_labels(question.card) == ["Yes, they have left", "Invite by email"]
    assert scene.is_on_desk()


def test_sessions_links_codes_and_the_calendar_end(scene: Scene) -> None:
    office = scene.office
    own, other = (scene.sign_in(repr(office.chats(name, "web"))) for name in ("Ivy", "Sam"))
    unused = repr(office.chats("Ivy", "web"))
    code = find_in(repr(office.chats("Ivy", "link")), r"link (\w{5}-\w{5})")
    office.do(lambda tx: tx.feeds.set_token(scene.ivy.id, "secret"))

    scene.close()

    assert not scene.is_signed_in(own)
    assert scene.is_signed_in(other)
    assert not scene.sign_in(unused)
    assert office.do(lambda tx: (tx.codes.peek(code, "link"), tx.feeds.find_owner("secret"))) == (None, None)
    office.do(lambda tx: send_sign_in_link(tx, ADDRESS))
    scene.tick()
    assert scene.mail.sent == []


def test_an_unlinked_account_keeps_no_browser_and_no_link(scene: Scene) -> None:
    office = scene.office
    own, other = (scene.sign_in(repr(office.chats(name, "web"))) for name in ("Ivy", "Sam"))
    unused = repr(office.chats("Ivy", "web"))
    question = office.chats("Ivy", "unlink")
    assert "signed out" in str(question)
    assert scene.is_signed_in(own)

    office.presses("Ivy", question, "Unlink account")

    assert not scene.is_signed_in(own)
    assert scene.is_signed_in(other)
    assert not scene.sign_in(unused)


def test_only_new_votes_leave_the_person_out(scene: Scene) -> None:
    earlier = scene.open_vote()

    scene.close()

    assert scene.list_roll(earlier) == ["Ivy", "Sam"]
    assert scene.list_roll(scene.open_vote()) == ["Sam"]


def test_one_press_records_the_departure(scene: Scene) -> None:
    scene.close()

    answer = scene.office.presses("Sam", scene.read_question(), "Yes, they have left")

    assert answer.title == "Ivy has left the community"
    assert (scene.read_question().title, scene.read_question().buttons) == ("Ivy has left", [])
    assert not scene.is_on_desk()


def test_somebody_who_is_invited_by_mail_counts_signs_in_and_gets_mail(scene: Scene) -> None:
    scene.close()

    scene.office.presses("Sam", scene.read_question(), "Invite by email")

    assert scene.read_question().title == "Ivy is still a member"
    assert not scene.is_on_desk()
    assert not scene.mail.sent
    scene.wait_for_objections()
    (invitation,) = scene.mail.sent
    assert invitation.user == ADDRESS
    token = scene.sign_in(repr(invitation.card))
    scene.close()
    assert scene.is_signed_in(token)
    assert scene.list_roll(scene.open_vote()) == ["Ivy", "Sam"]
    scene.tick()
    assert "Buy a saw?" in scene.mail.sent[-1].text


def test_the_invitation_can_go_to_another_address_instead(scene: Scene) -> None:
    scene.close()
    answer = scene.office.presses("Sam", scene.read_question(), "Invite by email")
    scene.tick()
    form = scene.office.presses("Sam", answer, "Use another email address")

    scene.office.fills("Sam", form.command, {**read_untouched(form), "mail": "ivy@home.example.org"})
    scene.wait_for_objections()

    (invitation,) = scene.mail.sent
    assert invitation.user == "ivy@home.example.org"
    assert scene.sign_in(repr(invitation.card))


def test_without_an_address_the_button_asks_for_one(scene: Scene) -> None:
    scene.office.do(lambda tx: tx.people.set(scene.ivy.id, mail=""))
    scene.close()

    form = scene.office.presses("Sam", scene.read_question(), "Invite by email")

    assert isinstance(form, Form)
    assert [one.name for one in form.inputs] == ["mail"]
    assert scene.is_on_desk()


def test_without_a_mail_server_a_code_lets_the_person_in(tmp_path: Path) -> None:
    with Club(tmp_path) as club:
        scene = Scene(club, mails=False)
        scene.close()

        club.presses("Sam", scene.read_question(), "Invite with a code")
        scene.wait_for_objections()

        ready = next(sent.card for sent in scene.slack.sent if "is ready" in sent.card.title)
        answer = club.presses("Sam", ready, "Show code")

        code = find_in(repr(answer), r"\b([A-Z2-9]{5}-[A-Z2-9]{5})\b")
        key = expect(club.do(lambda tx: sign_in(tx, code, Hints())))
        assert expect(club.do(lambda tx: tx.accounts.get(key))).member_id == scene.ivy.id
        assert not scene.is_on_desk()


@pytest.mark.parametrize("way", ["chat", "mail"])
def test_somebody_with_another_way_in_goes_on_voting_and_can_stay(scene: Scene, way: str) -> None:
    if way == "chat":
        teams = IdentityKey(Platform.TEAMS, "tenant", "ivy")
        scene.office.do(lambda tx: tx.accounts.add(teams, scene.ivy.id, Hints()))
    else:
        scene.office.do(lambda tx: tx.mailboxes.confirm(scene.ivy.id, ADDRESS))
    scene.close()
    assert scene.list_roll(scene.open_vote()) == ["Ivy", "Sam"]

    scene.office.presses("Sam", scene.read_question(), "No, still a member")

    assert scene.read_question().title == "Ivy is still a member"
    assert not scene.is_on_desk()


def test_two_closed_accounts_of_one_person_are_one_question(scene: Scene) -> None:
    teams = IdentityKey(Platform.TEAMS, "tenant", "ivy")
    scene.office.do(lambda tx: tx.accounts.add(teams, scene.ivy.id, Hints()))
    scene.close()
    scene.office.now += timedelta(hours=1)

    scene.close(teams)

    assert _list_labels(scene.read_question()) == ["Yes, they have left", "Invite by email"]
    assert scene.list_roll(scene.open_vote()) == ["Sam"]


@pytest.mark.parametrize("sign", ["the platform says so", "she writes"])
def test_an_account_that_comes_back_ends_the_question(scene: Scene, sign: str) -> None:
    scene.close()

    if sign == "she writes":
        scene.office.chats("Ivy", "me")
    else:
        scene.close(is_closed=False)

    assert scene.read_question().title == "Ivy is still a member"
    assert not scene.is_on_desk()
    assert scene.list_roll(scene.open_vote()) == ["Ivy", "Sam"]
    scene.office.now += timedelta(hours=1)
    scene.close()
    assert len(scene.list_questions()) == 2


def test_a_new_account_of_the_same_person_ends_the_question(scene: Scene) -> None:
    scene.close()
    scene.office.writes("U2", name="I. Chen")

    scene.office.does("Sam", f"same “I. Chen” as #{scene.ivy.id}")
    scene.wait_for_objections()
    scene.office.pass_time(ANSWER_PERIOD)  # the new account was asked too

    assert not scene.is_on_desk()


def test_the_question_about_somebody_who_was_merged_is_over_without_an_error(
    scene: Scene, caplog: pytest.LogCaptureFixture
) -> None:
    scene.close()
    other = scene.office.member("I. Chen")

    scene.office.do(lambda tx: tx.merge_members(scene.ivy.id, other.id))

    assert scene.read_question().buttons == []
    assert [record for record in caplog.records if record.levelname == "ERROR"] == []


def test_the_only_secretary_is_signed_out_and_a_successor_finds_the_question(scene: Scene) -> None:
    token = scene.sign_in(repr(scene.office.chats("Sam", "web")))

    scene.close(IdentityKey(Platform.SLACK, "T1", "Sam"))

    assert not scene.is_signed_in(token)
    assert scene.list_questions() == []
    scene.office.do(lambda tx: tx.people.grant_role(scene.ivy.id, "secretary"))
    assert "Has Sam left?" in scene.office.says("Ivy", "desk")


@pytest.mark.parametrize(
    ("why", "is_asked"), [(UnreachableReason.CLOSED, True), (UnreachableReason.BLOCKED, False)]
)
def test_a_refused_message_only_closes_a_closed_account(
    scene: Scene, why: UnreachableReason, is_asked: bool
) -> None:
    scene.slack.closed = {"Ivy"} if is_asked else set()
    scene.slack.failures.append(Gone("refused", why))
    scene.office.do(lambda tx: ClaimConfirmed(scene.ivy.id).send(tx, [scene.ivy.id], key="hello"))

    scene.tick()

    assert scene.is_on_desk() is is_asked


def test_a_removal_of_the_app_does_not_hide_a_closed_account(scene: Scene) -> None:
    scene.close()

    here = ConversationKey(Platform.SLACK, "T1", "DIvy", personal=True)
    scene.office.do(lambda tx: leave_conversation(tx, IVY, here))

    assert scene.is_on_desk()


def test_a_closed_account_is_found_within_a_day_without_any_message(scene: Scene) -> None:
    scene.slack.closed.add("Ivy")
    scene.office.now += timedelta(days=1)

    assert scene.read_question().title == QUESTION


@pytest.mark.parametrize(
    "trouble", [ConnectionBroken("token_revoked"), Gone("user_not_found"), Uncertain("status 503")]
)
def test_a_platform_that_does_not_answer_closes_no_account(scene: Scene, trouble: Exception) -> None:
    scene.slack.trouble = trouble
    scene.office.now += timedelta(days=1)

    scene.tick()

    assert not scene.is_on_desk()


@pytest.mark.parametrize("label", ["Yes, they have left", "Invite by email"])
def test_both_answers_work_for_a_delegate_and_the_organisation_keeps_its_vote(
    tmp_path: Path, label: str
) -> None:
    with Office(tmp_path, mails=True) as office:
        scene = Scene(office)
        office.appoints("Ivy")
        office.joins("Ivy", Role.REPRESENTATIVE, founder=True)
        scene.close()
        assert scene.list_roll(office.open_motion("Sam", "training Meet twice?")) == [HOME]

        office.presses("Sam", scene.read_question(), label)

        assert scene.read_question().buttons == []
        assert not scene.is_on_desk()
        scene.wait_for_objections()
        assert [sent.user for sent in scene.mail.sent][:1] == ([ADDRESS] if "mail" in label else [])


def test_a_closed_account_is_named_and_not_mentioned(scene: Scene) -> None:
    assert scene.office.do(lambda tx: build_mention(tx, scene.ivy.id)).references

    scene.close()

    assert scene.office.do(lambda tx: build_mention(tx, scene.ivy.id)) == Person("Ivy")

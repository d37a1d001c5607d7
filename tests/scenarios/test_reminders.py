"""Twelve organisations are listed, invited and reminded twice. The desk counts messages that have arrived."""

import re
from dataclasses import dataclass, field
from email.message import EmailMessage

import pytest

from tests.rigs.finding import code_in
from tests.rigs.forker import ForkedServer
from tests.rigs.waiting import until
from tests.scenarios.names import ORGANISATIONS, PEOPLE
from tests.scenarios.people import Person
from tests.scenarios.town import OTHER_TEAM, TEAM, Town
from tests.scenarios.web_person import WebPerson
from tests.standins.mail import MailHost

pytestmark = pytest.mark.lab
HEADER = "name,class,parent,votes,delegate,alternate,mail,language\n"
ASKS = "coming to the global meeting?"
NAMES = PEOPLE[-12:]
ADDRESSLESS, UNKNOWN, ELSEWHERE, LEFT, CLOSED, BLOCKED = NAMES[:6]
REASONS = {
    ADDRESSLESS: "{} has no account or email address.",
    UNKNOWN: "Emails to {} are bouncing.",
    ELSEWHERE: "{}’s workspace is disconnected.",
    LEFT: "{}’s account has been closed",
    CLOSED: "{}’s account has been closed",
    BLOCKED: "{} has removed or blocked the app.",
}


def home(name: str) -> str:
    """The organisation of a delegate."""
    return ORGANISATIONS[NAMES.index(name)]


@dataclass
class Dozen:
    """The delegates of twelve organisations, on Slack, on Teams, or with only a mailbox."""

    town: Town
    host: MailHost
    people: dict[str, Person] = field(default_factory=dict)
    seen: dict[str, int] = field(default_factory=dict)
    """how often somebody had got the question before the last step"""

    def platform(self, name: str) -> str:
        if name in (ELSEWHERE, LEFT, CLOSED):
            return "slack"
        return "teams" if name == BLOCKED else ("slack", "teams", "mail")[NAMES.index(name) % 3]

    def mail(self, name: str) -> str:
        domains = {
            "slack": f"{(OTHER_TEAM if name == ELSEWHERE else TEAM).lower()}.example",
            "teams": f"{self.town.teams.tenant[:8]}.example",
            "mail": "mailbox.example",
        }
        return f"{name.lower().replace(' ', '.')}@{domains[self.platform(name)]}"

    def csv(self) -> str:
        mails = {name: "" if name == ADDRESSLESS else self.mail(name) for name in NAMES}
        rows = zip(ORGANISATIONS, NAMES, strict=False)
        return HEADER + "".join(f"{home},ngo,,,{name},,{mails[name]},en\n" for home, name in rows)

    def comes(self, name: str) -> None:
        """Writes from an account with the listed address, or opens the link in the mail."""
        match self.platform(name):
            case "mail":
                person: Person = WebPerson(self.town.server.url, name, self.mail(name))
                person.signs_in(self.link(name))
            case platform:
                team = OTHER_TEAM if name == ELSEWHERE else TEAM
                person = self.town.newcomer(platform, team=team, name=name)
                assert person.mail == self.mail(name)
                person.says("me")
        self.people[name] = person

    def link(self, name: str) -> str:
        """The code in the newest mail with a link to sign in."""
        letters = (m.get_body(("plain",)) for m in self.letters(name))
        codes = [re.search(r"sign-in\?code=([\w-]+)", body.get_content()) for body in letters if body]
        return next(code[1] for code in reversed(codes) if code)

    def letters(self, name: str) -> list[EmailMessage]:
        return [
            m for m, to in zip(self.host.received, self.host.recipients, strict=True) if to == self.mail(name)
        ]

    def asked(self, name: str) -> int:
        """How often this person has got the question."""
        person = self.people[name]
        if isinstance(person, WebPerson):
            return sum(ASKS in letter["Subject"] for letter in self.letters(name))
        return sum(ASKS in text for text in person.reads())

    def reminded(self) -> set[str]:
        """The people who have got it since the last call."""
        now = {name: self.asked(name) for name in self.people}
        found = {name for name, times in now.items() if times > self.seen.get(name, 0)}
        self.seen = now
        return found

    def loses_four(self) -> None:
        """One account is closed, its owner has left, a workspace removes the bot, and a chat is blocked."""
        closed, left, blocked = (self.people[name] for name in (CLOSED, LEFT, BLOCKED))
        users = self.town.slack.world.workspaces[TEAM].users
        users[closed.user].deleted = True
        del users[left.user]
        self.town.slack.uninstall(OTHER_TEAM)
        self.town.teams.block(blocked.user)

    def desk(self) -> str:
        return self.town.secretary.says("desk")

    def doctor(self) -> str:
        server = self.town.server
        assert isinstance(server, ForkedServer)
        return server.run("doctor")[1]

    def settled(self) -> str:
        """The desk when all reminders have been sent."""
        return until(lambda: said if not _on_their_way(said := self.desk()) else "")


def _count(said: str, words: str) -> int:
    found = re.search(words, said)
    return int(found[1]) if found else 0


def _delivered(said: str) -> int:
    return _count(said, r"Reminders: (\d+) of")


def _on_their_way(said: str) -> int:
    """The number of reminders whose result is unknown."""
    come = re.search(
        r"Reminders: (\d+) of (\d+) sent(?:, (\d+) could not be reached)?(?:, (\d+) delayed)?", said
    )
    sent, people, lost, later = (int(number or 0) for number in come.groups()) if come else (0, 0, 0, 0)
    return people - sent - lost - later


def _unreached(said: str) -> int:
    in_trouble = _count(said, r"(\d+) pe\w+ with a role cannot be reached")
    return in_trouble + _count(
        said, r"(\d+) pe\w+ with voting rights or a role (?:has|have) not signed in yet"
    )


def _listed(dozen: Dozen) -> None:
    clerk = dozen.town.secretary
    clerk.says("load")
    clerk.fills(list=dozen.csv())
    assert "12" in clerk.fills(list=dozen.csv())


def _invited(dozen: Dozen) -> None:
    """All except two get an invitation and sign in."""
    clerk = dozen.town.secretary
    dozen.host.unknown.add(dozen.mail(UNKNOWN))
    dozen.host.refuse_mail = "535 5.7.8 Authentication credentials invalid"
    assert "Invite 11 people?" in clerk.says("invitations")
    clerk.fills()
    until(lambda: "Emails are not being sent" in " ".join(clerk.reads()))
    assert "Invitations: 0 of 11 sent, 11 could not be reached" in dozen.desk()
    dozen.host.refuse_mail = ""
    dozen.town.later(hours=1)
    until(lambda: len(dozen.host.received) == 10)
    said = until(lambda: s if "Invitations being sent" not in (s := clerk.says("invitations")) else "")
    assert f"Not delivered: {UNKNOWN}" in said
    for name in NAMES:
        if name not in (ADDRESSLESS, UNKNOWN):
            dozen.comes(name)
    dozen.reminded()


def _reminded(dozen: Dozen) -> str:
    dozen.town.secretary.says("nudge")
    return dozen.town.secretary.fills()


def test_the_desk_counts_whom_reminders_have_reached_and_names_the_six_whom_none_can(
    town_with_mail: Town, mailboxes: MailHost
) -> None:
    dozen = Dozen(town_with_mail, mailboxes)
    _listed(dozen)
    assert _unreached(dozen.desk()) == 12

    _invited(dozen)
    assert _unreached(dozen.desk()) == 2

    said = _reminded(dozen)
    assert "10 people will receive a reminder" in said
    assert all(REASONS[name].format(f"{name} ({home(name)})") in said for name in (ADDRESSLESS, UNKNOWN))
    assert _delivered(dozen.settled()) == len(dozen.reminded()) == 10

    dozen.loses_four()
    dozen.town.later(days=1, hours=1)
    _reminded(dozen)
    said = dozen.settled()
    assert _delivered(said) == len(dozen.reminded()) == 6
    assert _unreached(said) == 6
    for name, why in REASONS.items():
        assert why.format(f"{name} ({home(name)})") in said
        assert {f"Invite {name}", f"Replace {name}"} & {*dozen.town.secretary.offered()}

    assert f"{BLOCKED} has removed or blocked the app. Messages not sent: 1." in dozen.doctor()

    dozen.town.secretary.presses(f"Invite {UNKNOWN}")
    code = code_in(dozen.town.secretary.presses("Show code"))
    found = WebPerson(dozen.town.server.url, UNKNOWN, "")
    found.signs_in(code)
    assert "Next meeting" in found.says("home everything")
    assert _unreached(dozen.desk()) == 5

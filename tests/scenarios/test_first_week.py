"""Follows the page “The first week”, then a lead's endorsement, with all that people press, type and see."""

from __future__ import annotations

import re
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from pathlib import Path

from tests.rigs.finding import find_in
from tests.rigs.forker import ForkedServer, Forker
from tests.rigs.server import ROOT
from tests.rigs.waiting import until
from tests.scenarios.pages import Page
from tests.scenarios.people import tidy
from tests.scenarios.town import CLOCKED, until_first_day
from tests.scenarios.waiting import until_done
from tests.scenarios.web_person import WebPerson
from tests.standins.mail import MailHost, MailServerHere, read_text

PAGE = (ROOT / "docs" / "first-week.md").read_text("utf-8")
COMMUNITY = PAGE.partition("```yaml\n")[2].partition("```")[0]
ENDORSING = (ROOT / "docs" / "leads.md").read_text("utf-8").partition("## Get your work endorsed")[2]
STEPS = tidy(
    PAGE.partition("\n### Day 1")[2].partition("\n## After that")[0] + ENDORSING.partition("\nUnder")[0]
)
PEOPLE = {"ana": "Ana Reyes", "marie": "Marie Faye", "tom": "Tom Weber"}
LIST = """\
name,class,delegate,mail
Blue Ridge Relief,member,Ana Reyes,ana@example.org
Harbour Aid,member,Marie Faye,marie@example.org
Otter Logistics,member,Tom Weber,tom@example.org
"""
COLUMNS = ("like this", "name", "class", "delegate", "mail")
EDGE = "edge"


@dataclass
class Week:
    """A new installation, its people, and the finished parts of the page."""

    server: ForkedServer
    host: MailHost
    clock: Path
    days: float = 0
    done: set[str] = field(default_factory=lambda: {"*like this*"} | {f"`{word}`" for word in COLUMNS})
    """as the page writes it"""
    seen: list[str] = field(default_factory=lambda: [LIST])

    def later(self, days: float) -> None:
        until_done(self.server.database_url, lambda: datetime.now(UTC) + timedelta(days=self.days))
        self.days += days
        new = self.clock.with_suffix(".new")
        new.write_text(str(self.days * 86400))
        new.replace(self.clock)

    def person(self, name: str, mail: str, link: str) -> WebPerson:
        """Signs somebody in with a link."""
        code = find_in(link, r"/sign-in\?code=([\w-]+)")
        person = WebPerson(self.server.url, name, mail)
        person.signs_in(code)
        self.done.add("*Sign in*")
        return self.sees(person)

    def sees(self, person: WebPerson, path: str = "") -> WebPerson:
        if path:
            person.opens(path)
        self.seen.append(person.front.whole.text)
        return person

    def types(self, person: WebPerson, command: str) -> str:
        self.done.add(f"`{command}`")
        answer = person.says(command)
        self.sees(person)
        return answer

    def presses(self, person: WebPerson, *buttons: str) -> None:
        """Presses buttons one after the other, starting on the current page."""
        for button in buttons:
            self.done.add(f"*{button}*")
            person.presses(button)
            self.sees(person)

    def writes(self, person: WebPerson, button: str, /, **fields: str) -> None:
        """Fills in the form in front, and presses its button."""
        self.done.add(f"*{button}*")
        form = next(
            f for f in person.front.forms if button in [b.label for b in f.buttons] and "form" in f.fields
        )
        person.sends(form, **{f"field-{name}": value for name, value in fields.items()})
        self.sees(person)

    def uploads(self, person: WebPerson, content: str) -> None:
        """Chooses a file on the current page."""
        self.done.add("*Look at it*")
        fields = next(f for f in person.front.forms if "list" in f.fields).fields
        head = 'content-disposition: form-data; name="{}"'.format
        parts = [f"--{EDGE}\r\n{head(n)}\r\n\r\n{v}\r\n" for n, v in fields.items() if n != "list"]
        file = f'--{EDGE}\r\n{head("list")}; filename="list.csv"\r\n\r\n{content}\r\n--{EDGE}--\r\n'
        kind = f"multipart/form-data; boundary={EDGE}"
        request = urllib.request.Request(
            f"{person.url}/desk",
            "".join([*parts, file]).encode(),
            {"Origin": person.url, "Accept": "text/html", "Content-Type": kind},
        )
        browser = urllib.request.build_opener(urllib.request.HTTPCookieProcessor(person.jar))
        with browser.open(request) as response:
            person.front = Page(response.read().decode())
        self.sees(person)


@contextmanager
def install(forker: Forker, tmp_path: Path, community: str) -> Iterator[tuple[Week, str]]:
    """The state after `plenary setup`, and what it has printed."""
    host = MailHost()
    clock = tmp_path / "clock"
    days = until_first_day()
    clock.write_text(str(days * 86400))
    (tmp_path / "community.yaml").write_text(community, "utf-8")
    with MailServerHere(host) as here:
        url = f"sqlite:///{tmp_path / 'plenary.db'}"
        server = ForkedServer(tmp_path, url, {"CLOCK_OFFSET": str(clock)}, CLOCKED, forker=forker)
        printed = server.cli(
            "setup", "--yes", "--community=community.yaml", "--secretary=sol@example.org",
            f"--url={server.url}", f"--smtp-url=smtp://127.0.0.1:{here.port}",
            "--mail-from=Plenary <bot@example.org>",
        )  # fmt: skip
        server.settings = {**server.settings, "PLENARY_SETTINGS": "plenary.toml"}
        with server:
            yield Week(server, host, clock, days), printed
        assert '"level": "error"' not in server.log_text()


@contextmanager
def set_up(forker: Forker, tmp_path: Path) -> Iterator[tuple[Week, WebPerson]]:
    """A new installation whose secretary has opened the link that `setup` prints."""
    with install(forker, tmp_path, COMMUNITY) as (made, printed):
        yield made, made.person("Sol Secretary", "sol@example.org", printed)


def test_the_first_week_goes_as_its_page_says(forker: Forker, tmp_path: Path) -> None:
    with set_up(forker, tmp_path) as (office, sol):
        people = _invited(office, sol)
        office.later(1)
        _prepared(office, sol, *people)
        office.later(1)
        _decided(office, *people)
        office.later(1)
        _asked(office, sol, people[0])
        office.later(1.3)  # the meeting begins in the afternoon
        _endorsed(office, sol, *people)

    told = {*re.findall(r"`[^`]+`|(?<!\w)\*[^*]+\*", STEPS)}
    assert told - office.done == set()
    seen = tidy(" ".join(office.seen))
    assert [words for words in re.findall("“([^”]+)”", STEPS) if words not in seen] == []


def _invited(office: Week, sol: WebPerson) -> list[WebPerson]:
    assert "To do: secretariat" in sol.front.whole.text
    office.uploads(sol, LIST)
    office.presses(sol, "Load them", "Invite them all")
    office.writes(sol, "Send invitations")
    office.presses(sol, "Home")
    assert "Next for you" in sol.front.whole.text
    assert "Sol Secretary" in office.types(sol, "name Sol Secretary")
    assert "You get mail at sol@example.org" in sol.says("mail")
    return _comes(office)


def _prepared(office: Week, sol: WebPerson, ana: WebPerson, marie: WebPerson, tom: WebPerson) -> None:
    office.presses(sol, "Secretariat", "Invite a person")
    office.presses(sol, "Secretariat", "Plan a meeting")
    office.writes(sol, "Plan the meeting", title="First General Assembly", date="in 3 days")
    for person, place in ((ana, "In the room"), (marie, "In the room"), (tom, "Online")):
        office.presses(office.sees(person, "/chat"), place)
        assert "First General Assembly" in person.front.whole.text
    office.presses(sol, "Secretariat", "Give a role")
    office.writes(sol, "Give the role", group="training", person="ana@example.org", role="lead")
    office.writes(office.sees(ana, "/groups/training"), "Post", text="We tested the module in Dakar.")
    assert "We tested the module in Dakar." in tom.opens("/groups/training").whole.text


def _decided(office: Week, ana: WebPerson, marie: WebPerson, tom: WebPerson) -> None:
    office.presses(office.sees(ana, "/chat"), "Start a vote", "Decide formally")
    question = "Adopt the common vocabulary?"
    office.writes(ana, "Preview", group="training", question=question, closes="in 2 days")
    office.presses(ana, "Open the vote")
    _vote(office, (ana, "Yes"), (marie, "Yes"), (tom, "No"))


def _asked(office: Week, sol: WebPerson, ana: WebPerson) -> None:
    office.presses(office.sees(ana, "/groups/training"), "Publish an output")
    output = {"title": "Common vocabulary", "link": "https://example.org/vocabulary"}
    office.writes(ana, "Publish the output", **output)
    office.presses(ana, "Ask for endorsement")
    office.presses(ana, "Put it on the agenda")
    office.presses(sol, "Secretariat", "See the vote", "Open the vote")
    assert "with the meeting" in sol.front.whole.text


def _endorsed(office: Week, sol: WebPerson, ana: WebPerson, marie: WebPerson, tom: WebPerson) -> None:
    _result(office, sol, 1, "Passed. 2 for, 1 against")
    until(lambda: "Endorse “Common vocabulary”?" in tom.opens("/chat").whole.text)
    _vote(office, (ana, "Yes"), (marie, "Yes"), (tom, "Abstain"))
    office.later(5)
    _result(office, sol, 2, "Passed. 2 for, 0 against, 1 abstained.")
    office.later(5)
    until(lambda: "1 result to make final" in office.sees(sol, "/desk").front.whole.text)
    office.presses(sol, "Make vote 2 final", "Make it final")
    assert "Endorsed by the General Assembly: vote 2" in tom.says("outputs")
    office.sees(tom)


def _comes(office: Week) -> list[WebPerson]:
    """The delegates open the links in their mails and choose their group."""
    until(lambda: len(office.host.received) == len(PEOPLE))
    letters = dict(zip(office.host.recipients, office.host.received, strict=True))
    people = []
    for short, name in PEOPLE.items():
        mail = f"{short}@example.org"
        person = office.person(name, mail, read_text(letters[mail]))
        form = next(form for form in person.front.forms if form.action.startswith("/welcome"))
        person.sends(form, **{"group-training": "yes"})
        people.append(person)
    return people


def _vote(office: Week, *ballots: tuple[WebPerson, str]) -> None:
    for person, choice in ballots:
        office.presses(office.sees(person, "/chat"), choice)


def _result(office: Week, reader: WebPerson, number: int, words: str) -> None:
    until(lambda: words in office.types(reader, f"result {number}"))

"""A new installation as `setup` makes it, with its mail server, its clock and its first people."""

import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from pathlib import Path

from tests.rigs.finding import find_in
from tests.rigs.forker import ForkedServer, Forker
from tests.scenarios.pages import Page
from tests.scenarios.town import CLOCKED, until_first_day
from tests.scenarios.waiting import list_deadlines, until_done
from tests.scenarios.web_person import WebPerson
from tests.standins.mail import MailHost, MailServerHere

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
        offset = self.days + days
        end = datetime.now(UTC) + timedelta(days=offset)
        for deadline in list_deadlines(self.server.database_url, end):
            self._move_clock((deadline - datetime.now(UTC)) / timedelta(days=1))
        self._move_clock(offset)

    def _move_clock(self, days: float) -> None:
        until_done(self.server.database_url, lambda: datetime.now(UTC) + timedelta(days=self.days))
        self.days = days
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
        answer = person.writes(command)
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
        self.done.add("*Preview import*")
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

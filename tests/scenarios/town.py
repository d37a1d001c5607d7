"""The world of all scenarios: a running bot, stand-ins for the platforms, and people on all of them."""

import itertools
import sys
import urllib.request
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from store.rosters import LEASE_DURATION as ROSTER_LEASE
from tests.rigs.canaries import CANARIES, assert_no_canary
from tests.rigs.digest import digests
from tests.rigs.finding import find_in
from tests.rigs.server import ROOT, Server
from tests.rigs.waiting import PATIENCE, until
from tests.scenarios.names import FAMILIES, MINISTRIES, ORGANISATIONS, PEOPLE
from tests.scenarios.people import Person, await_result, invite_with_code, tidy
from tests.scenarios.slack_person import SlackPerson
from tests.scenarios.teams_person import TeamsPerson
from tests.scenarios.waiting import list_deadlines, list_timers, until_done
from tests.scenarios.web_person import WebPerson
from tests.standins.slack import FakeSlack
from tests.standins.teams import FakeTeams

CLOCKED = (sys.executable, str(ROOT / "tests" / "rigs" / "serve_without_rate_limits.py"))
"""The command of a bot whose clock the test moves."""
SEEN = {"requests", "conversations", "identities"}
"""Tables that every answer changes, because requests and visits are stored."""
TEAM = "T0HOME001"
OTHER_TEAM = "T0OTHER02"
CHANNEL = "C0GENERAL"
OTHER_CHANNEL = "C0SECOND1"
SECRETARIES = tuple(f"U0SECRET{number}" for number in range(1, 9))
"""Several, for the scenarios that keep the limit of two requests per second and person."""
PLATFORMS = ("slack", "teams", "web")
FIRST_DAY = datetime(2027, 1, 4, 9, tzinfo=UTC)
"""When every town starts: on a Monday morning, because prompts wait for decent hours."""
FOUNDING_DAYS = 14
LAST_ROUND = "plenary_last_round_timestamp_seconds"
QUICK = 100
"""Calls per second that the platforms allow, because months pass within seconds."""
METHODS = (
    "chat.postMessage",
    "chat.update",
    "conversations.history",
    "conversations.info",
    "conversations.members",
    "conversations.open",
    "users.info",
)


@dataclass
class Town:
    """A bot and the people around it. New people always get another name."""

    server: Server
    slack: FakeSlack
    teams: FakeTeams
    clock: Path
    organisations: Iterator[str] = field(default_factory=lambda: iter(ORGANISATIONS))
    families: Iterator[tuple[str, str, str]] = field(default_factory=lambda: iter(FAMILIES))
    names: Iterator[str] = field(default_factory=lambda: iter(PEOPLE))
    days: float = 0
    """offset of the bot's clock in days"""

    def __post_init__(self) -> None:
        self.days = float(self.clock.read_text()) / 86400
        self._users = itertools.count(1)
        self.secretary, *self.clerks = map(self._secretary, SECRETARIES)
        self._clerks = itertools.cycle(self.clerks)

    @property
    def now(self) -> datetime:
        """The time of the bot's clock, unless it stands still."""
        return datetime.now(UTC) + timedelta(days=self.days)

    @property
    def age(self) -> float:
        """Days since the town has started."""
        return (self.now - FIRST_DAY) / timedelta(days=1)

    def rests(self) -> None:
        """Waits until the bot has done everything that is due."""
        until_done(self.server.database_url, lambda: self.now)

    def later(self, *, days: float = 0, hours: float = 0, seconds: float = 0) -> None:
        """Moves the bot's clock forward after everything due is done.

        Otherwise a prompt could be recorded with the later time, which would delay the next one.
        """
        until_done(self.server.database_url, lambda: self.now, is_drawn=False)
        span = timedelta(days=days, hours=hours, seconds=seconds)
        offset = self.days + span / timedelta(days=1)
        for deadline in list_deadlines(self.server.database_url, self.now + span):
            self._goes_on((deadline - datetime.now(UTC)) / timedelta(days=1))
            until_done(self.server.database_url, lambda: self.now, is_drawn=False)
        self._goes_on(offset)

    def outlives_leases(self) -> None:
        """Moves the clock past every lease that a killed bot may have held. A roster's is the longest."""
        self._goes_on(self.days + ROSTER_LEASE / timedelta(days=1))

    def awaits_consensus(self) -> None:
        """Moves the clock to the end of the open consensus calls."""
        next_year = self.now + timedelta(days=365)
        deadline = list_deadlines(self.server.database_url, next_year, kind='"consensus"')[-1]
        self.later(seconds=(deadline - self.now).total_seconds() + 1)

    @contextmanager
    def standing_still(self, at: datetime) -> Iterator[None]:
        """Stops the bot's clock at this time while the block runs."""
        if at > self.now:
            self.rests()
        self._set_clock(at.isoformat())
        yield
        self._goes_on((at - datetime.now(UTC)) / timedelta(days=1))

    def _goes_on(self, days: float) -> None:
        """Lets the bot's clock run with this offset in days."""
        self.days = days
        self._set_clock(str(days * 86400))

    def _set_clock(self, said: str) -> None:
        """Replaces the file atomically, because the bot may read it at any moment."""
        new = self.clock.with_suffix(".new")
        new.write_text(said)
        new.replace(self.clock)

    def newcomer(
        self,
        platform: str,
        *,
        team: str = TEAM,
        locale: str = "en-GB",
        zone: str = "Europe/Rome",
        name: str = "",
    ) -> Person:
        """Somebody who is not confirmed yet. On the web they can only come with a private link."""
        name = name or next(self.names)
        match platform:
            case "slack":
                return self._on_slack(name, team, locale, zone)
            case "teams":
                return self._on_teams(name, locale, zone)
            case _:
                slack = self._on_slack(name, team, locale, zone)
                slack.says("web")
                link = find_in(repr(slack.private()[-1].content), r"sign-in\?code=([\w-]+)")
                web = WebPerson(self.server.url, name, slack.mail, locale[:2])
                web.signs_in(link)
                return web

    def member(self, platform: str, organisation: str, rank: str = "", **how: str) -> Person:
        """Somebody invited by an organisation. With `rank` they are its delegate or alternate."""
        if platform == "web":
            name = next(self.names)
            language = how.get("locale", "en")[:2]
            person: Person = WebPerson(self.server.url, name, f"{_address(name)}@web.example", language)
        else:
            person = self.newcomer(platform, **how)
        code = invite_with_code(next(self._clerks), f"“{organisation}” {person.name} {person.mail}")
        if isinstance(person, WebPerson):
            person.signs_in(code)
        else:
            person.says(f"link {code}")
        if rank:
            alternate = "alternate" if rank == "alternate" else ""
            named = next(self._clerks).says(f"delegate “{organisation}” {person.mail} {alternate}")
            assert person.name in named, named
            _gets_handover(person)
        return person

    def makes_lead(self, person: Person, group: str) -> None:
        """Lets the secretary appoint a lead, who gets the hand-over sheet."""
        before = _handovers(person)
        self.secretary.says(f"role {group} {person.mail} as lead")
        _gets_handover(person, before)

    def delegate(self, platform: str, organisation: str = "", **how: str) -> Person:
        """The delegate of an organisation. The default is a new one."""
        return self.member(platform, organisation or next(self.organisations), "delegate", **how)

    def opens(
        self, group: str, question: str, *voters: Person, closes: str = "in 5d", among: str = ""
    ) -> int:
        """Adds these voters to the group, lets the secretary open a vote, and returns its number.

        `among` contains options and rules: “Oak” “Elm” as choice.
        """
        for voter in voters:
            assert "Welcome to" in voter.says(f"join {group}")
        if voters:
            self.settle()
        clerk = next(self._clerks)
        clerk.says(f"motion {group} “{question}” {among} closes {closes}")
        opened = clerk.presses("Open voting", question)
        return int(opened.partition("Vote ")[2].partition(" is open")[0])

    def await_closing(self, number: int, *, days: float = 0) -> str:
        """Lets these days and an hour pass, and returns the vote's result."""
        self.later(days=days, hours=1)
        return await_result(self.secretary, number, "Closed")

    def read_channel(self, channel: str = CHANNEL) -> list[str]:
        """The texts in a channel of Slack, oldest first."""
        return [tidy(self.slack.text_of(message)) for message in self.slack.messages(TEAM, channel)]

    def await_in_channel(self, words: str, channel: str = CHANNEL) -> str:
        """Waits for a message with these words in a channel of Slack."""
        return until(lambda: next((text for text in self.read_channel(channel) if words in text), ""))

    def settle(self) -> None:
        """Lets enough time pass after people have joined a group, unless they have founded it."""
        if self.age > FOUNDING_DAYS - 2:
            self.later(days=FOUNDING_DAYS + 1)

    def _secretary(self, user: str) -> SlackPerson:
        name = f"Secretary {user[-1]}"
        mail = f"{user.lower()}@lead.example"
        self.slack.add_user(TEAM, user, name, email=mail, locale="en-GB")
        return self._slack(TEAM, user, name, mail)

    def _on_slack(self, name: str, team: str, locale: str, zone: str) -> SlackPerson:
        user = f"U{next(self._users):08d}"
        mail = f"{_address(name)}@{team.lower()}.example"
        self.slack.add_user(team, user, name, email=mail, tz=zone, locale=locale)
        return self._slack(team, user, name, mail)

    def _slack(self, team: str, user: str, name: str, mail: str) -> SlackPerson:
        channel = CHANNEL if team == TEAM else OTHER_CHANNEL
        self.slack.world.workspaces[team].channels[channel].members.add(user)
        return SlackPerson(self.slack, self.slack.client(team, self.server.url), team, user, name, mail)

    def _on_teams(self, name: str, locale: str, zone: str) -> TeamsPerson:
        user = self.teams.add_user(self.teams.tenant, name, locale=locale, timezone=zone)
        person = TeamsPerson(self.teams, self.teams.client(self.server.url), user)
        person.installs()
        return person

    @contextmanager
    def unchanged(self, but: Collection[str] = ()) -> Iterator[None]:
        """Checks that the block changes no table, except those named and the last question.

        It starts after the bot has finished all scheduled jobs.
        """

        def quiet() -> dict[str, str]:
            before = self._tables()
            self.lets_bot_look()
            return before if self._tables() == before else {}

        before = until(quiet)  # earlier messages are still being sent, within the platform's limit
        yield
        after = self._tables()
        changed = {name for name, content in after.items() if content != before[name]} - {*but, "questions"}
        assert not changed, f"changed: {sorted(changed)}"

    def lets_bot_look(self) -> None:
        """Waits for two rounds of the scheduled jobs, because an edit may only be sent in the second."""
        for _ in range(3):  # the first round may have started earlier
            last = self._last_round()
            until(lambda last=last: self._last_round() != last)
        self.rests()

    def _last_round(self) -> str:
        with urllib.request.urlopen(
            f"http://127.0.0.1:{self.server.metrics_port}/metrics?name[]={LAST_ROUND}"
        ) as page:
            return find_in(page.read().decode(), rf"\n{LAST_ROUND} (.+)")

    def _tables(self) -> dict[str, str]:
        url = self.server.database_url
        tables = digests(url, {"codes"})  # this table contains answers for their readers
        return tables | {"timers": repr(list_timers(url))}

    def admit(self) -> None:
        """Lets people write from the other workspace and the tenant, and the secretary admit these."""
        self.secretary.says("help")
        assert "not connected" in self.newcomer("slack", team=OTHER_TEAM).says("")
        self.newcomer("teams")
        for tenant in (OTHER_TEAM, self.teams.tenant):
            assert "take part" in self.secretary.says(f"admit {tenant}")

    def assert_nothing_went_wrong(self) -> None:
        """No secret was revealed, the log has no errors, and no platform complained."""
        log = self.server.log.read_bytes()
        assert_no_canary(log)
        errors = [line for line in log.decode(errors="replace").splitlines() if '"level": "error"' in line]
        assert errors == [], "\n".join(errors)
        assert b"Traceback" not in log, log.decode(errors="replace")
        assert self.slack.violations == []
        assert self.teams.violations == []


def until_first_day() -> float:
    """The offset in days that makes a clock show `FIRST_DAY` now."""
    return (FIRST_DAY - datetime.now(UTC)) / timedelta(days=1)


def _address(name: str) -> str:
    return name.lower().replace(" ", ".")


def csv(community: str) -> str:
    """A list of organisations to load, with a class of this community."""
    kind, public = ("ngo", "governmental") if community == "logistics" else ("member", "member")
    related = [
        (name, "" if name == parent else parent) for parent, *kin in FAMILIES for name in (parent, *kin)
    ]
    alone = ((name, "") for name in ORGANISATIONS)
    rows = [f"{name},{kind},{parent},,,,,\n" for name, parent in (*alone, *related)]
    rows += [f"{name},{public},,,,,,\n" for name in MINISTRIES]
    return "name,class,parent,votes,delegate,alternate,mail,language\n" + "".join(rows)


@contextmanager
def stand_ins() -> Iterator[tuple[FakeSlack, FakeTeams]]:
    """Two Slack workspaces and a Teams tenant with the bot."""
    with (
        pytest.MonkeyPatch.context() as patch,
        FakeSlack() as slack,
        FakeTeams(app_password=CANARIES["MICROSOFT_APP_PASSWORD"]) as teams,
    ):
        # Slack allows three seconds to open a form, which may be too short on a busy machine.
        patch.setattr("tests.standins.slack.views.TRIGGER_SECONDS", PATIENCE)
        for team, token in tokens().items():
            slack.add_workspace(team, token)
        teams.throttle.reads = teams.throttle.writes = teams.throttle.tenant = {1.0: QUICK}
        for method in METHODS:
            slack.limit(method, 60 * QUICK, QUICK)
        slack.add_channel(TEAM, CHANNEL, "general", [])
        slack.add_channel(OTHER_TEAM, OTHER_CHANNEL, "second", [])
        yield slack, teams


def tokens() -> dict[str, str]:
    return {TEAM: CANARIES["SLACK_BOT_TOKEN"], OTHER_TEAM: CANARIES["SLACK_BOT_TOKEN"] + "2"}


def settings(folder: Path, slack: FakeSlack, teams: FakeTeams, community: str) -> dict[str, str]:
    """Writes the bot's settings to a file, because variables only allow one connection per platform."""
    connections = (
        f'[[slack]]\nsigning_secret = "{slack.signing_secret}"\nbot_token = "{token}"\nteam = "{team}"\n'
        f'api_url = "{slack.api_url}"\n'
        for team, token in tokens().items()
    )
    (folder / "plenary.toml").write_text("\n".join(connections))
    (folder / "clock").write_text(str(until_first_day() * 86400))
    return {
        **teams.environment(),
        "CLOCK_OFFSET": str(folder / "clock"),
        "PLENARY_COMMUNITY": community,
        "PLENARY_SECRETARIES": " ".join(f"slack:{TEAM}/{user}" for user in SECRETARIES),
        "PLENARY_SETTINGS": str(folder / "plenary.toml"),
    }


def _handovers(person: Person) -> int:
    """The number of notices in Teams. A notice could be mistaken for the next answer."""
    read = person.reads() if isinstance(person, TeamsPerson) else ()
    begins = ("Getting started", "Pour commencer", "Para empezar")
    return sum(any(words in text for words in begins) for text in read)


def _gets_handover(person: Person, before: int = 0) -> None:
    if isinstance(person, TeamsPerson):
        until(lambda: _handovers(person) > before)


@contextmanager
def found_town(server: Server, slack: FakeSlack, teams: FakeTeams) -> Iterator[Town]:
    """Runs the bot with everybody admitted, and checks afterwards that nothing went wrong."""
    with server:
        town = Town(server, slack, teams, server.folder / "clock")
        town.admit()
        yield town
    town.assert_nothing_went_wrong()

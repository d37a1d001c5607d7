"""The first day of a community, as docs/first-week.md tells it, and the people who come later."""

from typing import Any
from unittest.mock import patch

from adapters.formats import community
from adapters.program.settings import Settings
from adapters.program.setup_community import NewCommunity
from bot.domain.people.people import Platform
from bot.people.start_codes import issue_start_code
from tests.crowd import editing
from tests.crowd.crowd import Act, Crowd
from tests.crowd.dice import Dice, NoChoice
from tests.crowd.moves import sign_in
from tests.crowd.screens import CHANNELS, Person
from tests.crowd.sitting import Sitting
from tests.crowd.writing import ZONES
from tests.rigs.mail_office import SERVER

NAMES = (
    "Sol Quintero", "Ana Reyes", "Bruno Okafor", "Chloé Vasseur", "Dev Raghavan", "Elif Demirci",
    "Farid Haddad", "Greta Lindqvist", "Hugo Tanaka", "Inès Moussa", "Jon Bergström", "Kim Achebe",
    "Lena Kowalski", "Mateo Ibarra", "Nora Fitzgerald", "Omar Zahedi", "Priya Nambiar", "Rosa Whitlock",
    "Sami Virtanen", "Tara Oyelaran", "Uma Castellano", "Viktor Dragomir", "Wen Takeuchi", "Yara Mansouri",
)  # fmt: skip
FOUNDERS = 12
ORGANISATIONS = {
    "Blue Ridge Relief": "ngo",
    "Harbour Aid": "ngo",
    "Ministry of Roads": "governmental",
    "Niger Solidarité": "ngo",
    "Open Hands": "ngo",
    "World Freight Agency": "un",
    "River Clinics": "ngo",
}
PLATFORMS = ("slack", "slack", "teams", "slack", "mail", "teams")
OFFICE_MAILBOX = "web:office@example.org"
"""Some operators name it as a second secretary, although nobody reads it."""


def add_person(crowd: Crowd, dice: Dice, tenant: str = "", **traits: Any) -> Person:
    """The next of `NAMES`, unless `traits` say otherwise. Plenary does not know them yet."""
    number = len(crowd.people)
    if number == len(NAMES):
        raise NoChoice
    platform = "slack" if tenant else PLATFORMS[number % len(PLATFORMS)]
    organisation = [*ORGANISATIONS][number % len(ORGANISATIONS)]
    usual = {"name": NAMES[number], "platform": platform, "organisation": organisation, "tenant": tenant}
    person = Person(**usual | traits)
    if number > 2:
        person.language = dice.choice(("en", "en", "en", "fr", "es"))
        person.zone = dice.choice(ZONES)
        person.only_channel = number % 4 == 1 and person.platform != "mail"
    crowd.people.append(person)
    if person.platform != "mail":
        crowd.chat.add(person)
        for channel in CHANNELS:
            if channel == CHANNELS[0] or number < 3 or dice.random() < 0.5:
                crowd.chat.enter(person, channel)
    return person


def add_lookalike(crowd: Crowd, dice: Dice, kind: str, known: Person) -> Person:
    """Adds somebody's “twin” (their own second account), “namesake” or “partner”, on another platform."""
    other_address = f"{known.mail.partition('@')[0]}{len(crowd.people)}@example.net"
    if kind == "namesake":
        traits = {
            "name": known.name,
            "mail": other_address,
            "human": f"namesake {len(crowd.people)} of {known.name}",
        }
    elif kind == "partner":
        traits = {"mail": known.mail}
    else:
        short_name = f"{known.name[0]}. {known.name.split()[-1]}"
        name, mail = dice.pick([
            ("the same name and address", 2, (known.name, known.mail)),
            ("the same name", 1, (known.name, other_address)),
            ("the same address", 1, (short_name, known.mail)),
        ])  # fmt: skip
        traits = {"name": name, "mail": mail, "human": known.human, "organisation": known.organisation}
    return add_person(crowd, dice, platform="slack" if known.platform == "teams" else "teams", **traits)


def _say(sitting: Sitting, line: str, channel: str = "") -> Act:
    """Types a command that must work."""
    act = sitting.agree(sitting.type(line, channel or (CHANNELS[0] if sitting.person.only_channel else "")))
    assert not act.is_refused, f"{sitting.person.name}: {line}\n{act.screen.text}"
    return act


def found(crowd: Crowd, dice: Dice, *, is_club: bool) -> None:
    sittings = [Sitting(crowd, add_person(crowd, dice), dice) for _ in range(FOUNDERS)]
    secretary, deputy, in_teams, *_ = sittings
    groups = _start_club(secretary) if is_club else _start_cluster(secretary)
    in_teams.type("")
    _say(secretary, f"admit {in_teams.person.tenant}")
    _load_people(secretary, is_club=is_club)
    for sitting in sittings[1:]:
        if sitting.person.platform == "mail":
            sign_in(sitting)
        _say(sitting, "home")
    _say(secretary, f"office {deputy.person.mail} as chair")
    _say(secretary, f"office {sittings[3].person.mail} as secretary")
    for group, channel, lead in zip(groups, CHANNELS[1:], (deputy, in_teams), strict=True):
        if is_club:
            _say(secretary, f"new group {group.title()} with {lead.person.mail}")
        else:
            _say(secretary, f"role {group} {lead.person.mail} as lead")
        for sitting in sittings:
            if dice.random() < 0.65 and sitting is not lead:
                _say(sitting, f"join {group}")
        _say(secretary, f"follow {group}", channel)
    _say(in_teams, f"follow {groups[1]}", CHANNELS[2])
    _say(secretary, f"follow {crowd.world.read(lambda tx: tx.groups.plenary.slug)}", CHANNELS[0])


def _start_club(secretary: Sitting) -> tuple[str, str]:
    world, person = secretary.crowd.world, secretary.person
    source = NewCommunity("Riverside Makers", "people", "monthly", "Europe/Dublin").format_file(
        world.now.date()
    )
    world.start(editing.vary(source, secretary.dice, world.now))
    code = world.do(lambda tx: issue_start_code(tx, [(Platform.SLACK, person.tenant)]))
    _say(secretary, f"start {code}")
    return "woodwork", "garden"


def _start_cluster(secretary: Sitting) -> tuple[str, str]:
    world, person = secretary.crowd.world, secretary.person
    source = editing.vary(community.load_community_text("logistics")[0], secretary.dice, world.now)
    account = f"slack:{person.tenant}/{person.user}"
    if secretary.dice.random() < 0.4:
        with patch.object(Settings, "mail_server", SERVER):
            world.start(source, account, OFFICE_MAILBOX)
    else:
        world.start(source, account)
    return "training", "procurement"


def _load_people(secretary: Sitting, *, is_club: bool) -> None:
    people = secretary.crowd.people
    if is_club:
        rows = ["name,mail", *(f"{one.name},{one.mail}" for one in people if one.platform == "mail")]
    else:
        rows = ["name,class,delegate,mail"]
        rows += [
            f"{one.organisation},{ORGANISATIONS[one.organisation]},{one.name},{one.mail}" for one in people
        ]
        del rows[len(ORGANISATIONS) + 1 :]
    act = secretary.type("load")
    (box,) = (form := act.screen.offers[0]).boxes
    act = secretary.take(act, form, {box.name: "\n".join(rows)})
    act = secretary.take(act, act.screen.offers[0])
    assert act.facts, act.screen.text
    for person in [] if is_club else people[len(ORGANISATIONS) :]:
        _say(secretary, f"invite “{person.organisation}” {person.name} {person.mail}")
    _say(secretary, "invitations")
    secretary.crowd.world.rest()

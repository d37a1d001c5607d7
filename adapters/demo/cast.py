"""The cast of the demonstration: invented people on different platforms, in several zones and languages."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime
from zoneinfo import ZoneInfo

from adapters.web.session import Session
from bot.domain.people.people import IdentityKey, Platform, Rank
from bot.phrases import Speeches, marked
from bot.requests import ConversationKey

FOUNDED = datetime(2026, 3, 2, 9, tzinfo=UTC)
"""When the story begins: the groups are new, and a global meeting is seven weeks away."""
PRESENT = datetime(2026, 9, 15, 13, 20, tzinfo=UTC)
"""When the visitor arrives: a vote is open, and the next global meeting is five weeks away."""


@dataclass(frozen=True, slots=True)
class Persona:
    """An invented member with an account on one platform."""

    name: str
    organisation: str
    platform: Platform
    place: str
    zone: str
    language: str
    rank: Rank | None = None
    """their role in their organisation's votes"""
    groups: tuple[str, ...] = ()
    """groups in which they represent it"""
    leads: str = ""
    office: str = ""
    """secretary or chair"""

    @property
    def session(self) -> Session:
        """Their account and their private conversation with the bot."""
        user = self.name.split()[0].upper()
        identity = IdentityKey(self.platform, self.tenant, f"U-{user}")
        return Session(identity, ConversationKey(self.platform, self.tenant, f"D-{user}", personal=True))

    @property
    def clock(self) -> ZoneInfo:
        """The time zone of their place."""
        return ZoneInfo(self.zone)

    @property
    def tenant(self) -> str:
        """Their organisation's workspace or tenant. The web has only one."""
        if self.platform is Platform.WEB:
            return "web"
        return "T-" + "".join(word[0] for word in self.organisation.split())


ORGANISATIONS = (
    # name, class
    ("Cordillera Relief", "ngo"),
    ("Secours Horizon", "ngo"),
    ("Sahel Supply Union", "ngo"),
    ("Lakeshore Medical Aid", "ngo"),
    ("Mekong Bridge", "ngo"),
    ("Civil Protection of Valdoria", "governmental"),
    ("Nations Air Bridge", "un"),
    ("Open Corridor Programme", "lead-agency"),
    ("Institute of Field Logistics", "academia"),
    ("Tamarind Freight", "private"),
)

CAST = (
    Persona("Ana Reyes", "Cordillera Relief", Platform.SLACK, "Panama", "America/Panama", "en",
            Rank.DELEGATE, ("training", "preparedness"), "preparedness"),
    Persona("Mamadou Sarr", "Secours Horizon", Platform.TEAMS, "Dakar", "Africa/Dakar", "fr",
            Rank.DELEGATE, ("training", "partnerships"), "partnerships"),
    Persona("Aïssa Moussa", "Sahel Supply Union", Platform.TEAMS, "Niamey", "Africa/Niamey", "fr",
            Rank.DELEGATE, ("training",), "training"),
    Persona("Grace Wanjiru", "Lakeshore Medical Aid", Platform.SLACK, "Nairobi", "Africa/Nairobi", "en",
            Rank.DELEGATE, ("training", "service-provision")),
    Persona("Peter Otieno", "Lakeshore Medical Aid", Platform.SLACK, "Nairobi", "Africa/Nairobi", "en",
            Rank.ALTERNATE),
    Persona("Somchai Boonmee", "Mekong Bridge", Platform.WEB, "Bangkok", "Asia/Bangkok", "en",
            Rank.DELEGATE, ("training", "preparedness")),
    Persona("Lucia Ferrante", "Civil Protection of Valdoria", Platform.TEAMS, "Rome", "Europe/Rome", "en",
            Rank.DELEGATE, ("training", "procurement"), "procurement"),
    Persona("Omar Haddad", "Nations Air Bridge", Platform.TEAMS, "Amman", "Asia/Amman", "en",
            Rank.DELEGATE, ("training", "service-provision"), "service-provision"),
    Persona("Chloé Bernard", "Institute of Field Logistics", Platform.WEB, "Lyon", "Europe/Paris", "fr",
            Rank.DELEGATE, ("training",)),
    Persona("Wei Lin Tan", "Tamarind Freight", Platform.WEB, "Singapore", "Asia/Singapore", "en",
            Rank.DELEGATE, ("training", "procurement")),
    Persona("Ingrid Solberg", "Open Corridor Programme", Platform.SLACK, "Oslo", "Europe/Oslo", "en",
            Rank.DELEGATE, ("partnerships",), office="secretary"),
    Persona("Helena Brandt", "Open Corridor Programme", Platform.SLACK, "Rome", "Europe/Rome", "en",
            office="chair"),
)  # fmt: skip

CHANNELS = (
    # group, who connects the conversation to it, conversation, language
    ("training", "Ingrid Solberg", "#training-group", "en"),
    ("training", "Aïssa Moussa", "Formation", "fr"),
    ("global-meeting", "Ingrid Solberg", "#global-meeting", "en"),
)


@dataclass(frozen=True, slots=True)
class Part:
    """A role that visitors can take, the people who have it, and three things to try.

    People are (number, persona) pairs. The pages use the numbers.
    """

    title: str
    first: tuple[int, Persona]
    others: tuple[tuple[int, Persona], ...]
    tries: tuple[str, str, str]


def _part(title: str, first: str, among: dict[int, Persona], *tries: str) -> Part:
    number = next(number for number, persona in among.items() if persona.name == first)
    others = tuple(pair for pair in among.items() if pair[0] != number)
    one, two, three = tries
    return Part(title, (number, among[number]), others, (one, two, three))


_ALL = dict(enumerate(CAST, 1))
_OFFICES = {number: persona for number, persona in _ALL.items() if persona.office}
_LEADS = {number: persona for number, persona in _ALL.items() if persona.leads}


PARTS = (
    _part(
        marked("Delegate: votes for an organisation"),
        "Wei Lin Tan",
        {number: persona for number, persona in _ALL.items() if not persona.office and not persona.leads},
        marked("Answer the two votes that wait for you."),
        marked("Say if you come to the meeting."),
        marked("Step the clock to the next close, and see the result."),
    ),
    _part(
        marked("Lead: runs a working group"),
        "Lucia Ferrante",
        _LEADS,
        marked("Write the update that your group still owes."),
        marked("Start a vote in your group."),
        marked("Open a vote, and see what Slack and Teams receive."),
    ),
    _part(
        marked("Secretary: runs the community"),
        "Ingrid Solberg",
        _OFFICES,
        marked("Open “Secretariat”, and remind who has not signed up."),
        marked("Accept what is proposed for the agenda."),
        marked("Step the clock to the next message, and see whom I write to."),
    ),
)


ANSWER, FORM = 0, -1
"""Numbers for the private answer and for the form in front, among those of messages."""


@dataclass(frozen=True, slots=True)
class ChatPerson:
    """One of the cast in a conversation of a chat program; `personal` if it is private."""

    persona: Persona
    speeches: Speeches
    now: Callable[[], datetime]
    personal: bool

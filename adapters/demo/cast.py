"""The demo's fictional members (the cast), with their organisations and channels.

They use different platforms, time zones and languages. The demo's visitor acts as one of them at a time.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime
from zoneinfo import ZoneInfo

from adapters.web.session import Session
from bot.domain.people.delegations import Rank
from bot.domain.people.people import IdentityKey, Platform
from bot.phrases import Localizers
from bot.requests import ConversationKey


@dataclass(frozen=True, slots=True)
class Persona:
    """A fictional member with an account on one platform."""

    name: str
    organisation: str
    platform: Platform
    zone: str
    language: str = "en"
    rank: Rank | None = Rank.DELEGATE
    """Their role in their organisation's votes; None if they have none."""
    office: str = ""
    """Their office in the community: "secretary", "chair" or empty."""

    @property
    def session(self) -> Session:
        """Their account (`identity`) and their private conversation with the bot.

        The demo uses the web adapter's `Session` for this pair on every platform. The ids come from their
        first name, such as "U-ANA" and "D-ANA".
        """
        user = self.name.split()[0].upper()
        identity = IdentityKey(self.platform, self.tenant, f"U-{user}")
        return Session(identity, ConversationKey(self.platform, self.tenant, f"D-{user}", personal=True))

    @property
    def zone_info(self) -> ZoneInfo:
        return ZoneInfo(self.zone)

    @property
    def tenant(self) -> str:
        """The id of their organisation's Slack workspace or Teams tenant.

        It is made of the organisation's initials, such as "T-CR".

        All web users share one tenant.
        """
        if self.platform is Platform.WEB:
            return "web"
        return "T-" + "".join(word[0] for word in self.organisation.split())


ORGANISATIONS = {
    "Cordillera Relief": "ngo",
    "Secours Horizon": "ngo",
    "Sahel Supply Union": "ngo",
    "Lakeshore Medical Aid": "ngo",
    "Mekong Bridge": "ngo",
    "Civil Protection of Valdoria": "governmental",
    "Nations Air Bridge": "un",
    "Open Corridor Programme": "lead-agency",
    "Institute of Field Logistics": "academia",
    "Tamarind Freight": "ngo",
}
"""The kind of each organisation, by its name."""

CAST = (
    Persona("Ana Reyes", "Cordillera Relief", Platform.SLACK, "America/Panama"),
    Persona("Mamadou Sarr", "Secours Horizon", Platform.TEAMS, "Africa/Dakar", "fr"),
    LEAD := Persona("Aïssa Moussa", "Sahel Supply Union", Platform.SLACK, "Africa/Niamey"),
    Persona("Grace Wanjiru", "Lakeshore Medical Aid", Platform.SLACK, "Africa/Nairobi"),
    Persona("Peter Otieno", "Lakeshore Medical Aid", Platform.SLACK, "Africa/Nairobi", rank=Rank.ALTERNATE),
    Persona("Somchai Boonmee", "Mekong Bridge", Platform.WEB, "Asia/Bangkok"),
    Persona("Lucia Ferrante", "Civil Protection of Valdoria", Platform.TEAMS, "Europe/Rome"),
    Persona("Omar Haddad", "Nations Air Bridge", Platform.TEAMS, "Asia/Amman"),
    Persona("Chloé Bernard", "Institute of Field Logistics", Platform.WEB, "Europe/Paris", "fr"),
    NEWCOMER := Persona("Wei Lin Tan", "Tamarind Freight", Platform.TEAMS, "Asia/Singapore"),
    Persona("Ingrid Solberg", "Open Corridor Programme", Platform.SLACK, "Europe/Oslo", office="secretary"),
    Persona("Helena Brandt", "Open Corridor Programme", Platform.SLACK, "Europe/Rome", "en", None, "chair"),
)
"""URLs and forms identify a persona by their position in this list, counted from 1.

The guided tour follows two of them: `LEAD`, who leads the Training group, and `NEWCOMER`, who joins it.
"""

CHANNELS = (
    ConversationKey(Platform.SLACK, LEAD.tenant, "#training", personal=False),
    ConversationKey(Platform.TEAMS, NEWCOMER.tenant, "Training", personal=False),
    ConversationKey(Platform.SLACK, "T-OCP", "#global-meeting", personal=False),
)
"""The Training group's channels in Slack and in Teams, and the global meeting's channel in Slack."""


@dataclass(frozen=True, slots=True)
class ChatPerson:
    """A persona in one Slack or Teams conversation.

    It is the base class of `SlackPerson` and `TeamsPerson`, which simulate pressing buttons and typing there.
    """

    persona: Persona
    localizers: Localizers
    now: Callable[[], datetime]
    personal: bool
    """Whether the conversation is their private one with the bot."""
    is_ephemeral: bool
    """Whether only they can see the message whose button they press."""

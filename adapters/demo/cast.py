"""The cast of the demonstration: invented people on different platforms, in several zones and languages."""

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
    """An invented member with an account on one platform."""

    name: str
    organisation: str
    platform: Platform
    zone: str
    language: str = "en"
    rank: Rank | None = Rank.DELEGATE
    """their role in their organisation's votes"""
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
        return ZoneInfo(self.zone)

    @property
    def tenant(self) -> str:
        """Their organisation's workspace or tenant. The web has only one."""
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
"""Their classes by their names."""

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
"""Addresses name them by their place in this list, from 1."""

CHANNELS = (
    ConversationKey(Platform.SLACK, LEAD.tenant, "#training", personal=False),
    ConversationKey(Platform.TEAMS, NEWCOMER.tenant, "Training", personal=False),
    ConversationKey(Platform.SLACK, "T-OCP", "#global-meeting", personal=False),
)


@dataclass(frozen=True, slots=True)
class ChatPerson:
    """One of the cast in a conversation of a chat program; `personal` if it is private."""

    persona: Persona
    localizers: Localizers
    now: Callable[[], datetime]
    personal: bool
    is_ephemeral: bool
    """whether only they can see the message that they press"""

"""Mail addresses, and how far the invitations by mail have come. A code must first prove an address."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from bot.domain.people.codes import BETWEEN_CODES, INVITATION
from bot.domain.people.people import Member
from bot.domain.refusal import Refusal
from bot.domain.spelling import clean_text

_LETTER = r"[^@\s,;:.<>\"“”„«»‹›()\[\]\\|?!/*]"
_ADDRESS = re.compile(rf"(?:{_LETTER}|\.){{1,64}}@(?:{_LETTER}{{1,63}}\.){{1,9}}{_LETTER}{{2,63}}")


def is_address(text: str) -> bool:
    return text.isprintable() and _ADDRESS.fullmatch(text) is not None


_WRITTEN = re.compile(rf"(?:mailto:)?({_ADDRESS.pattern})(?:\?\S*)?", re.IGNORECASE)
_SET_OFF = re.compile(r"[<(\[:]\s*[^\s@]+@|^\s*[^\s@]+@\S+\s*[(\[<][^@]*[)\]>]\W*$")
"""An address after a name, or before a name in brackets, as mail programs write it."""
_AROUND = re.compile(r"[<>()\[\]\"“”„«»‹›;*|!/]+")


def split_address(words: str) -> tuple[str, str]:
    """Name and address in “Ana Reyes <ana@example.org>”, "" for what is missing. Several are no address."""
    text = "".join(filter(str.isprintable, clean_text(unicodedata.normalize("NFKC", words))))
    matches = _WRITTEN.findall(text) if "@" in text else ()
    addresses = {(address := written.strip("'‘’")).casefold(): address for written in matches}
    if len(addresses) != 1:
        return text, ""
    name = " ".join(_AROUND.sub(" ", _WRITTEN.sub(" ", text)).split())
    return name.strip(" ,.:'‘’-–—"), addresses.popitem()[1]


def read_address(words: str) -> str:
    """The address that somebody typed or copied with the name next to it; "" for anything else."""
    name, address = split_address(words)
    return "" if name and not _SET_OFF.search(unicodedata.normalize("NFKC", words)) else address


def check_address(words: str) -> str:
    """The address that somebody typed. Refuses anything else."""
    address = read_address(words)
    if not address:
        raise Refusal(
            "“{address}” is not a valid email address.",
            address=words,
            remedy="Enter an email address in the format name@example.org.",
        )
    return address


@dataclass(frozen=True, slots=True)
class Mailbox:
    """The mail address of a member, and the one they want to use."""

    address: str = ""
    """proven; empty if there is none"""
    asked: str = ""
    """an address whose code has not come back yet"""
    asked_at: datetime | None = None

    def find_next_code_time(self, now: datetime) -> datetime | None:
        """When another code can be sent; None for now."""
        at = self.asked_at + BETWEEN_CODES if self.asked_at else None
        return at if at and at > now else None


@dataclass(frozen=True, slots=True)
class InvitationProgress:
    ready: Sequence[Member]
    """can get an invitation now"""
    unaddressed: Sequence[Member]
    on_the_way: Sequence[Member]
    """their invitation waits to be sent"""
    failed: Sequence[Member]
    """their invitation was not delivered; they are `ready` too, in case the address was corrected"""
    sent: Sequence[Member]
    """invited, and have not come yet"""
    come: Collection[int]
    """invited, and have come"""


def sort_invitations(
    listed: Sequence[Member], written: Mapping[int, tuple[datetime, str]], now: datetime
) -> InvitationProgress:
    """Sorts people without an account. `written` has due time and state of the last invitation by member."""
    fresh = {member: state for member, (at, state) in written.items() if now < at + INVITATION}
    known = [m for m in listed if m.mail]
    return InvitationProgress(
        ready=[m for m in known if fresh.get(m.id) not in ("new", "sent")],
        unaddressed=[m for m in listed if not m.mail],
        on_the_way=[m for m in known if fresh.get(m.id) == "new"],
        failed=[m for m in known if fresh.get(m.id) in ("parked", "skipped")],
        sent=[m for m in known if fresh.get(m.id) == "sent"],
        come=written.keys() - {m.id for m in listed},
    )

"""Decides for each person whether a kind of message goes to them, and how.

Commands and reminders only say whom a message concerns. Planning, sending and all previews ask here.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime
from enum import Enum
from typing import TYPE_CHECKING

from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.prompts.prompts import BEGINNING_OF_TIME
from bot.facts.addresses import reads_in_chat
from bot.facts.channels import list_members_outside_channels
from bot.notifications.options import IfAway, Timing
from bot.ports import Transaction
from bot.ports.outgoing import PromptState

if TYPE_CHECKING:
    from bot.notifications.notification import Notification

INVITATION_KIND = "mail-invitation"
"""The name of the mails that invite somebody."""


@dataclass(frozen=True, slots=True)
class Recipient:
    """Somebody whom a message concerns. `choose_audience` decides whether they get it."""

    member: Member
    notification: Notification | None = None
    """their reminder, if it has more fields than the deadline's subject"""
    since: datetime = BEGINNING_OF_TIME
    """they only get the reminders that are due from this time on"""
    despite_channel: bool = False
    """whether they need their own message although a channel shows it to them"""

    @property
    def stored_data(self) -> str:
        """The fields of their reminder as the outbox stores them."""
        return self.notification.dump()[1] if self.notification else ""


class Way(Enum):
    """How a message gets to somebody who should have it."""

    DIRECT = "direct"
    INVITATION = "invitation"
    """by mail with a fresh invitation, because they were invited and have not come"""
    BLOCKED = "blocked"
    """none of their accounts accepts messages. It is planned, so that the secretariat sees it fail"""
    NOT_HERE = "not here"
    """they have no account. It is not planned, so that they get a current reminder once they come"""

    @property
    def arrives(self) -> bool:
        return self in (Way.DIRECT, Way.INVITATION)

    @property
    def is_planned(self) -> bool:
        return self is not Way.NOT_HERE


def choose_audience(
    tx: Transaction,
    kind: type[Notification],
    concerned: Iterable[Recipient],
    subject_id: int | None = None,
    *,
    at: datetime | None = None,
    mails: bool = True,
) -> list[tuple[Recipient, Way]]:
    """Those of the people concerned who should have a message, each with the way to them.

    Channels count only if `subject_id` is given. Absences are those `at` an instant, by default now.
    `mails` says whether there is a mail server.
    """
    readers = [one for one in concerned if _is_meant_for(kind, one.member, at or tx.now)]
    if subject_id is not None:
        readers = _drop_channel_readers(tx, kind.list_channel_groups(tx, subject_id), readers)
    ways = dict(_find_ways(tx, kind, [one.member for one in readers], mails=mails)) if readers else {}
    return [(one, ways[one.member.id]) for one in readers if one.member.id in ways]


def find_way(tx: Transaction, kind: type[Notification], member: Member, *, mails: bool) -> Way | None:
    """The way of a planned message to its reader now; None if it is no longer for them."""
    return next((way for _, way in choose_audience(tx, kind, [Recipient(member)], mails=mails)), None)


def list_reached(
    tx: Transaction,
    kind: type[Notification],
    concerned: Iterable[Recipient],
    subject_id: int | None = None,
    *,
    at: datetime | None = None,
    mails: bool = True,
) -> set[int]:
    """The ids of the people who would really get a message, for previews."""
    audience = choose_audience(tx, kind, concerned, subject_id, at=at, mails=mails)
    return {one.member.id for one, way in audience if way.arrives}


def find_return(kind: type[Notification], member: Member, at: datetime) -> datetime | None:
    """The end of the absence that holds a message back at an instant, if any."""
    return member.find_absence_end(at) if kind.audience.if_away is not IfAway.SEND else None


def _is_meant_for(kind: type[Notification], member: Member, at: datetime) -> bool:
    if not (member.is_in_community or kind.audience.right is Action.HELP):
        return False
    if kind.audience.is_optional and member.wants_fewer:
        return False
    return not (kind.audience.if_away is IfAway.SKIP and member.find_absence_end(at))


def _drop_channel_readers(
    tx: Transaction, group_ids: Iterable[int], readers: list[Recipient]
) -> list[Recipient]:
    outside = {one.member.id for one in readers}
    for group_id in group_ids:
        outside = list_members_outside_channels(tx, group_id, outside)
    return [one for one in readers if one.despite_channel or one.member.id in outside]


def _find_ways(
    tx: Transaction, kind: type[Notification], members: Collection[Member], *, mails: bool
) -> Iterator[tuple[int, Way]]:
    if kind.has_secret:  # it goes to the address that it proves, not to an account
        for member in members:
            is_wanted = kind.timing is Timing.URGENT or not member.has_stopped_mail
            yield member.id, Way.DIRECT if mails and is_wanted else Way.BLOCKED
        return
    works = tx.accounts.map_reachability({member.id for member in members})
    needs_mail = mails and (kind.audience.skips_browser or any(member.id not in works for member in members))
    mailed = {*tx.mailboxes.list_email_readers()} if needs_mail else set()
    invited = _list_invited(tx) if needs_mail and kind.overrides("render_for_invited") else set()
    in_chat = tx.accounts.list_members_in_chat(works) if kind.audience.skips_browser else set()
    for member in members:
        if kind.audience.skips_browser and member.id not in mailed and member.id not in in_chat:
            continue
        if member.has_stopped_mail and not reads_in_chat(tx, member):
            yield member.id, Way.BLOCKED if member.id in works else Way.NOT_HERE
        elif member.id in works:
            yield member.id, Way.DIRECT if works[member.id] else Way.BLOCKED
        elif member.id in mailed:
            yield member.id, Way.DIRECT
        else:
            yield member.id, Way.INVITATION if member.mail and member.id in invited else Way.NOT_HERE


def _list_invited(tx: Transaction) -> set[int]:
    """The people whose last invitation has arrived or is on its way."""
    latest = tx.deliveries.map_latest_by_member(INVITATION_KIND)
    return {member for member, (_, state) in latest.items() if state in (PromptState.NEW, PromptState.SENT)}


def list_recipients(
    tx: Transaction, member_ids: Collection[int], notification: Notification | None = None
) -> list[Recipient]:
    """These members as the people whom a message concerns, by id."""
    return [Recipient(member, notification) for member in tx.people.list_by_ids(member_ids)]


def list_secretaries(tx: Transaction) -> list[Recipient]:
    return [Recipient(member) for member in tx.people.list_with_role("secretary")]


def list_everybody(tx: Transaction) -> set[int]:
    """The ids of everybody in the community: confirmed people, and those with an office or a seat."""
    return {*tx.people.list_ids_in_community()}


def list_people_in(tx: Transaction, group_id: int) -> set[int]:
    """The ids of a group's people. Everybody belongs to the global meeting."""
    if group_id == tx.groups.plenary.id:
        return list_everybody(tx)
    return {held.member_id for held in tx.memberships.of_group(group_id)}

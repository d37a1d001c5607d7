"""Decides for each person whether a kind of message goes to them, and whether it can reach them.

A command or reminder only lists the people whom a message concerns. `choose_audience` then leaves out those
who should not get it: for example because they are away, want fewer messages, or see the same in a channel.
Planning, sending and all previews use it.

A `kind` is a subclass of `Notification`, and `kind.audience` has its settings for who is left out. A
message's subject is the thing that it is about, such as a vote.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime
from enum import Enum
from typing import TYPE_CHECKING

from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.prompts.prompts import BEGINNING_OF_TIME
from bot.facts.addresses import reads_in_chat
from bot.facts.channels import list_members_outside_channels
from bot.facts.groups import list_member_ids
from bot.notifications.options import IfAway, Timing
from bot.ports import Transaction
from bot.ports.outgoing import PromptState

if TYPE_CHECKING:
    from bot.notifications.notification import Notification

INVITATION_KIND = "mail-invitation"
"""The `Notification.name` of the emails that invite somebody to Plenary."""


@dataclass(frozen=True, slots=True)
class Recipient:
    """A member whom a message concerns. `choose_audience` decides whether they get it."""

    member: Member
    notification: Notification | None = None
    """The reminder for this member, if it needs fields besides the id of its subject.

    With None, the planner builds the reminder from that id alone.
    """
    since: datetime = BEGINNING_OF_TIME
    """They only get the reminders that are due from this time on."""
    despite_channel: bool = False
    """Whether they need a private message even if they see the same in a channel."""

    @property
    def stored_data(self) -> str:
        """The fields of `notification` other than the subject's id, as one string; "" if it is None."""
        if not self.notification:
            return ""
        _subject_id, data = self.notification.dump()
        return data


class Reachability(Enum):
    """Whether and how a message can reach a member who should get it."""

    DIRECT = "direct"
    INVITATION = "invitation"
    """By email with a fresh invitation link, because they were invited and have never signed in."""
    BLOCKED = "blocked"
    """None of their accounts accepts messages.

    The message is queued anyway, so that the secretariat sees it fail.
    """
    NO_ACCOUNT = "not here"
    """Nothing is queued, so that they get a current reminder once they have an account."""

    @property
    def is_reachable(self) -> bool:
        return self in (Reachability.DIRECT, Reachability.INVITATION)

    @property
    def is_planned(self) -> bool:
        """Whether the message is put into the outbox."""
        return self is not Reachability.NO_ACCOUNT


def choose_audience(
    tx: Transaction,
    kind: type[Notification],
    candidates: Iterable[Recipient],
    subject_id: int | None = None,
    *,
    at: datetime | None = None,
    can_send_email: bool = True,
) -> list[tuple[Recipient, Reachability]]:
    """Returns those of the `candidates` who should get a message, each with their reachability.

    `subject_id` is the id of the vote, meeting or other thing that the message is about. If it is given, and
    a group's channels show the same about that subject, the people in these channels are left out. `at` is
    the time for which absences are checked, by default now.
    """
    readers = [recipient for recipient in candidates if _is_meant_for(kind, recipient.member, at or tx.now)]
    if subject_id is not None:
        readers = _drop_channel_readers(tx, kind.list_channel_groups(tx, subject_id), readers)
    if not readers:
        return []
    members = [recipient.member for recipient in readers]
    reachabilities = dict(_list_reachabilities(tx, kind, members, can_send_email=can_send_email))
    return [
        (recipient, reachabilities[recipient.member.id])
        for recipient in readers
        if recipient.member.id in reachabilities
    ]


def find_reachability(
    tx: Transaction, kind: type[Notification], member: Member, *, can_send_email: bool
) -> Reachability | None:
    """Returns how a queued message can reach its reader now; None if they should no longer get it."""
    audience = choose_audience(tx, kind, [Recipient(member)], can_send_email=can_send_email)
    return next((reachability for _, reachability in audience), None)


def list_reached_ids(
    tx: Transaction,
    kind: type[Notification],
    candidates: Iterable[Recipient],
    subject_id: int | None = None,
    *,
    at: datetime | None = None,
    can_send_email: bool = True,
) -> set[int]:
    """Returns the ids of the members who would really get a message. Previews use this."""
    audience = choose_audience(tx, kind, candidates, subject_id, at=at, can_send_email=can_send_email)
    return {recipient.member.id for recipient, reachability in audience if reachability.is_reachable}


def find_return_from_absence(kind: type[Notification], member: Member, at: datetime) -> datetime | None:
    """Returns the end of the member's absence; None if they are not away `at` that time.

    The result is also None for a kind of message that is sent despite an absence.
    """
    return member.find_absence_end(at) if kind.audience.if_away is not IfAway.SEND else None


def _is_meant_for(kind: type[Notification], member: Member, at: datetime) -> bool:
    # `right` is the permission that a reader needs. Anybody has `Action.HELP`, so only a kind that needs no
    # more than that goes to people outside the community.
    if not (member.is_in_community or kind.audience.right is Action.HELP):
        return False
    if kind.audience.is_optional and member.wants_fewer:
        return False
    return not (kind.audience.if_away is IfAway.SKIP and member.find_absence_end(at))


def _drop_channel_readers(
    tx: Transaction, group_ids: Iterable[int], readers: list[Recipient]
) -> list[Recipient]:
    """Leaves out the readers who are in a channel of these groups, unless they have `despite_channel`."""
    outside_ids = {recipient.member.id for recipient in readers}
    for group_id in group_ids:
        outside_ids = list_members_outside_channels(tx, group_id, outside_ids)
    return [
        recipient for recipient in readers if recipient.despite_channel or recipient.member.id in outside_ids
    ]


def _list_reachabilities(
    tx: Transaction, kind: type[Notification], members: Collection[Member], *, can_send_email: bool
) -> Iterator[tuple[int, Reachability]]:
    """Yields (member id, reachability).

    If the kind has `skips_web_only`, members with neither chat nor email are left out, because the web pages
    show them the same.
    """
    # An email with a secret, such as a sign-in link or the code that verifies an address, goes straight to an
    # email address. So the member's accounts do not matter.
    if kind.has_secret:
        for member in members:
            # An urgent message is one that the reader has just asked for. They get it even if they have
            # stopped all other emails.
            is_wanted = kind.timing is Timing.URGENT or not member.has_stopped_mail
            yield member.id, Reachability.DIRECT if can_send_email and is_wanted else Reachability.BLOCKED
        return

    skips_web_only = kind.audience.skips_web_only
    # By member id, whether one of their accounts accepts messages. A member without an account has no entry.
    accepts_messages_by_id = tx.accounts.map_reachability({member.id for member in members})
    # These three sets are only loaded if they can make a difference.
    email_reader_ids: set[int] = set()
    invited_ids: set[int] = set()
    chat_reader_ids: Collection[int] = set()
    if can_send_email and (
        skips_web_only or any(member.id not in accepts_messages_by_id for member in members)
    ):
        email_reader_ids = {*tx.mailboxes.list_email_readers()}
        # Only a kind that has this method goes to people who were invited and have never signed in.
        if kind.overrides("render_for_invited"):
            invited_ids = _list_invited(tx)
    if skips_web_only:
        chat_reader_ids = tx.accounts.list_members_in_chat(accepts_messages_by_id)

    for member in members:
        if skips_web_only and member.id not in email_reader_ids and member.id not in chat_reader_ids:
            continue
        yield (
            member.id,
            _decide_reachability(tx, member, accepts_messages_by_id, email_reader_ids, invited_ids),
        )


def _decide_reachability(
    tx: Transaction,
    member: Member,
    accepts_messages_by_id: Mapping[int, bool],
    email_reader_ids: Collection[int],
    invited_ids: Collection[int],
) -> Reachability:
    """Returns how a message can reach one member.

    `accepts_messages_by_id` says whether one of a member's accounts accepts messages. Members without an
    account are missing from it. `email_reader_ids` has the members with a verified address and no open chat
    account.
    """
    has_account = member.id in accepts_messages_by_id
    if member.has_stopped_mail and not reads_in_chat(tx, member):
        return Reachability.BLOCKED if has_account else Reachability.NO_ACCOUNT
    if has_account:
        return Reachability.DIRECT if accepts_messages_by_id[member.id] else Reachability.BLOCKED
    if member.id in email_reader_ids:
        return Reachability.DIRECT
    if member.mail and member.id in invited_ids:
        return Reachability.INVITATION
    return Reachability.NO_ACCOUNT


def _list_invited(tx: Transaction) -> set[int]:
    """Returns the ids of the members whose latest invitation is sent or pending."""
    latest = tx.deliveries.map_latest_by_member(INVITATION_KIND)
    return {
        member_id for member_id, (_, state) in latest.items() if state in (PromptState.NEW, PromptState.SENT)
    }


def list_recipients(
    tx: Transaction, member_ids: Collection[int], notification: Notification | None = None
) -> list[Recipient]:
    """Loads these members, and wraps each in a `Recipient`."""
    return [Recipient(member, notification) for member in tx.people.list_by_ids(member_ids)]


def list_secretaries(tx: Transaction) -> list[Recipient]:
    return [Recipient(member) for member in tx.people.list_with_role("secretary")]


def list_community_member_ids(tx: Transaction) -> set[int]:
    """Returns the ids of everybody in the community: confirmed people, and those with an office or a seat."""
    return {*tx.people.list_ids_in_community()}


def list_group_member_ids(tx: Transaction, group_id: int) -> set[int]:
    """Returns the ids of a group's members. Everybody belongs to the group of the global meeting."""
    if group_id == tx.groups.plenary.id:
        return list_community_member_ids(tx)
    return list_member_ids(tx, group_id)

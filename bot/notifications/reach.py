"""Whom a vote, a poll or an announcement would reach, and the sentence that says so in its preview."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.domain.instants import to_local
from bot.domain.people.people import Member
from bot.domain.prompts.daytime import choose_send_time
from bot.domain.prompts.prompts import find_time_after_pause
from bot.facts.channels import list_members_outside_channels
from bot.notifications.audience import Way, choose_audience, list_recipients
from bot.notifications.notification import Notification
from bot.notifications.reminder import Reminder
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Spans, Style, Text, join_sentences

MOST_NAMED = 8


@dataclass(frozen=True, slots=True)
class Reach:
    """How a message would get to the people whom it concerns. Each person is in at most one part."""

    at: datetime
    """when it is sent"""
    channel_names: Sequence[str]
    """empty for a channel whose name we do not know, or must not show"""
    in_channels: Collection[int]
    """the members who only see it in a channel"""
    arrivals: Mapping[int, datetime]
    """the members who get a message, each with its time"""
    unreached: Sequence[Member]
    has_newcomers: bool
    """whether some of the unreached lack only an account or an invitation"""
    always_names_channels: bool = False
    """whether the preview names the channels even if nobody depends on them"""

    @property
    def delays(self) -> list[datetime]:
        """The times of the messages that wait for their readers' hours."""
        return [arrival for arrival in self.arrivals.values() if arrival > self.at]


def find_reach(
    tx: Transaction,
    kind: type[Notification],
    people: Collection[int],
    group_id: int | None,
    *,
    deadline: datetime,
    mails: bool,
    sender_id: int | None = None,
    awake: Collection[int] = (),
) -> Reach:
    """`group_id` names the group whose channels show it, if any.

    The sender gets no message. People who are `awake` get theirs at any hour.
    """
    outside = {*people} if group_id is None else list_members_outside_channels(tx, group_id, people)
    addressed = (outside if kind.overrides("list_channel_groups") else {*people}) - {sender_id}
    audience = choose_audience(tx, kind, list_recipients(tx, addressed), mails=mails)

    def find_arrival(member: Member) -> datetime:
        if not kind.timing.waits_for_working_hours:
            return tx.now
        paused_until = member.snoozed_until if issubclass(kind, Reminder) else None
        wanted = find_time_after_pause(paused_until, deadline, tx.now)
        return wanted if member.id in awake else choose_send_time(wanted, deadline, member.zone, member.hours)

    arrivals = {one.member.id: find_arrival(one.member) for one, way in audience if way.arrives}
    missed = [(one.member, way) for one, way in audience if not way.arrives and one.member.id in outside]
    return Reach(
        at=tx.now,
        channel_names=[] if group_id is None else name_channels(tx, group_id, sender_id),
        in_channels={*people} - outside - arrivals.keys(),
        arrivals=arrivals,
        unreached=[member for member, _ in missed],
        has_newcomers=any(way is Way.NOT_HERE and not member.has_stopped_mail for member, way in missed),
    )


def name_channels(tx: Transaction, group_id: int, reader_id: int | None) -> list[str]:
    """The names of a group's channels. Only the people in a private channel learn its name."""
    readers = () if reader_id is None else (reader_id,)
    names = []
    for channel in tx.rosters.list_channels(group_id):
        is_hidden = channel.entrance.is_private and not tx.rosters.list_members_in([channel], readers)
        names.append("" if is_hidden else channel.entrance.name or "")
    return names


def render_reach(reach: Reach, l10n: Localizer, zone: str, *, has_names: bool = True) -> Text | None:
    """Such as “18 see it in #general. 6 get a message, tomorrow from 08:00 UTC”, and whom it misses."""
    sentences = join_sentences(
        _say_channels(reach, l10n),
        *_say_messages(reach, l10n, zone),
        _name_unreached(reach, l10n) if has_names else _count_unreached(reach, l10n),
    )
    return l10n.paragraph(*sentences, style=Style.MUTED) if sentences else None


def _say_channels(reach: Reach, l10n: Localizer) -> Spans:
    names = ", ".join(dict.fromkeys(name or l10n.words("a channel") for name in reach.channel_names))
    if count := len(reach.in_channels):
        return l10n.count(
            "{count} person will see it in {channels}.",
            "{count} people will see it in {channels}.",
            count,
            channels=names,
        )
    if names and reach.always_names_channels:
        return l10n.say("This will be posted in {channels}.", channels=names)
    return ()


def _say_messages(reach: Reach, l10n: Localizer, zone: str) -> Iterator[Spans]:
    delays = reach.delays
    if at_once := len(reach.arrivals) - len(delays):
        yield l10n.count(
            "{count} person will be notified now.", "{count} people will be notified now.", at_once
        )
    if delays:
        start = _write_start(min(delays), reach.at, l10n, zone)
        yield l10n.count(
            "{count} person will be notified {start}.",
            "{count} people will be notified {start}.",
            len(delays),
            start=start,
        )


def _write_start(start: datetime, now: datetime, l10n: Localizer, zone: str) -> str:
    local = to_local(start, zone)
    today = to_local(now, zone).date()
    hour = l10n.hour(local, zone)
    if local.date() == today:
        return l10n.words("today from {hour}", hour=hour)
    if local.date() == today + timedelta(days=1):
        return l10n.words("tomorrow from {hour}", hour=hour)
    return l10n.words("on {day} from {hour}", day=l10n.weekday(local.date()), hour=hour)


def _name_unreached(reach: Reach, l10n: Localizer) -> Spans:
    if not reach.unreached:
        return ()
    named = [member.name for member in reach.unreached[:MOST_NAMED]]
    return l10n.say("{names} cannot be reached.", names=l10n.join_some(named, len(reach.unreached)))


def _count_unreached(reach: Reach, l10n: Localizer) -> Spans:
    if not reach.unreached:
        return ()
    return l10n.count(
        "{count} person cannot be reached.", "{count} people cannot be reached.", len(reach.unreached)
    )

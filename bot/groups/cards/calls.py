"""A group's call in its channels and in private messages."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from urllib.parse import urlsplit

from bot.domain.calendar_events import Event
from bot.domain.groups.call_series import Series
from bot.domain.groups.calls import EARLY_JOIN_WINDOW, START_NOTICE_WINDOW, Call
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.people.people import Member
from bot.facts.calendar_buttons import add_to_calendar_button
from bot.facts.calls import is_for_everybody, list_call_group_ids
from bot.facts.groups import list_lead_ids
from bot.groups.cards import call_names
from bot.groups.cards.call_names import write_title
from bot.notifications.audience import list_group_member_ids
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.overtaken import mark_outdated
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.requests import IN_PLACE_FIELD, Args
from bot.views import (
    Actions,
    Button,
    Card,
    Link,
    Spans,
    Strong,
    Style,
    Text,
    join_facts,
    join_sentences,
    link_button,
)


def name_call(tx: Transaction, call: Call, l10n: Localizer) -> str:
    return write_title(tx, call, call_names.NAME, l10n)


def name_dated_call(tx: Transaction, call: Call, zone: str, l10n: Localizer) -> str:
    return f"{name_call(tx, call, l10n)}, {l10n.day_and_hour(call.starts_at, zone)}"


def _list_zones(tx: Transaction, group_id: int, reader: Member | None) -> set[str]:
    """The zone of one reader, or those of a group's people for its channels."""
    readers = [reader] if reader else tx.people.list_by_ids(list_group_member_ids(tx, group_id))
    return {member.zone for member in readers}


def announce_start(
    tx: Transaction, call: Call, reader: Member | None, sent_at: datetime, l10n: Localizer
) -> str:
    """A title that says when the next call begins, for one reader or for a channel."""
    zones = _list_zones(tx, call.group_id, reader)
    zone = min(zones) if len(zones) == 1 else call.zone
    start = to_local(call.starts_at, zone)
    hour = l10n.hour(start, zone)
    if call.starts_at <= sent_at:
        return write_title(tx, call, call_names.BEGAN, l10n, hour=hour)
    if call.starts_at - EARLY_JOIN_WINDOW <= sent_at:
        return write_title(tx, call, call_names.BEGINS, l10n, hour=hour)
    day = l10n.weekday(start.date())
    return write_title(tx, call, call_names.NEXT, l10n, day=day, hour=hour)


def describe_call(call: Call, l10n: Localizer) -> Text:
    """Its time, topic, length and place."""
    time = l10n.say("{at}", at=call.starts_at)
    return l10n.paragraph(*join_facts(time, describe_topic(call, l10n).spans))


def omit_title(tx: Transaction, call: Call) -> Call:
    """The call as it is described below its name. The name of a call for all members is its topic."""
    return replace(call, topic="") if is_for_everybody(tx, call.group_id) else call


def list_topic_and_place(call: Call) -> tuple[Spans, Spans]:
    return (Strong(call.topic),) if call.topic else (), (call.place,) if call.place else ()


def name_length(length: timedelta, l10n: Localizer) -> Spans:
    hours, minutes = divmod(length // timedelta(minutes=1), 60)
    return join_sentences(
        l10n.count("{count} hour", "{count} hours", hours) if hours else (),
        l10n.count("{count} minute", "{count} minutes", minutes) if minutes else (),
    )


def describe_topic(call: Call, l10n: Localizer) -> Text:
    """Its topic, length and place."""
    topic, place = list_topic_and_place(call)
    return l10n.paragraph(*join_facts(topic, name_length(call.length, l10n), place))


def _name_link(call: Call) -> Spans:
    return (Link(urlsplit(call.link).netloc, call.link),) if call.link else ()


def describe_with_link(call: Call, l10n: Localizer) -> Text:
    return l10n.paragraph(*join_facts(describe_call(call, l10n).spans, _name_link(call)))


def describe_proposed(call: Call, zone: str, reader: Member, l10n: Localizer) -> list[Text]:
    """Its hours in the `zone` that was typed, and when it begins for the reader."""
    start = to_local(call.starts_at, zone)
    own = to_local(call.starts_at, reader.zone)
    hours = l10n.say(
        "{day}, {start} to {end} ({place} time)",
        day=l10n.weekday(start.date()),
        start=f"{start:%H:%M}",
        end=f"{to_local(call.ends_at, zone):%H:%M}",
        place=l10n.place(zone),
    )
    time = l10n.paragraph(*join_facts(hours, *list_topic_and_place(call), _name_link(call)))
    day = "" if own.date() == start.date() else f"{l10n.weekday(own.date())}, "
    for_reader = l10n.text(
        "The call starts at {hour} in your time zone.", Style.MUTED, hour=f"{day}{own:%H:%M}"
    )
    return [time] if zone == reader.zone else [time, for_reader]


def render_channels(tx: Transaction, call: Call, l10n: Localizer) -> Text | None:
    """Says how many channels would show a call."""
    count = len(tx.conversations.list_followers(call.group_id))
    shown = l10n.count_text(
        "The call will appear in {count} channel.",
        "The call will appear in {count} channels.",
        count,
        Style.MUTED,
    )
    return shown if count else None


def offer_joining(call: Call | Series, l10n: Localizer, style: Style = Style.PRIMARY) -> Button | None:
    return link_button(l10n.words("Join the call"), call.link, style) if call.link else None


def offer_excuse(call: Call, l10n: Localizer, *, is_absent: bool = False) -> Button:
    if is_absent:
        return l10n.button("I can come after all", "rejoin call", str(call.id))
    return l10n.button("I can’t come", "miss call", str(call.id))


def offer_reminders(tx: Transaction, group_id: int, reader: Member, l10n: Localizer) -> Button | None:
    """The button that stops the reminders of a group's calls, or brings them back."""
    if reader.wants_fewer or group_id not in list_call_group_ids(tx, reader):
        return None
    slug = tx.groups.get(group_id).slug
    if tx.calls.is_muted(group_id, reader.id):
        return l10n.button("Turn on reminders", "call-reminders-on", slug)
    return l10n.button("Turn off call reminders", "call-reminders-off", slug)


def put_in_place(button: Button) -> Button:
    """Lets the answer to a call's button replace its private message."""
    return replace(button, args=Args.from_names({"call": button.args[0], IN_PLACE_FIELD: "yes"}).to_button())


def list_buttons(call: Call, now: datetime, l10n: Localizer, excuse: Button | None = None) -> list[Button]:
    if not call.is_ahead(now):
        return []
    if call.is_live(now):
        buttons = [offer_joining(call, l10n), l10n.button("I am here", "in call", str(call.id))]
    else:
        buttons = [add_to_calendar_button(call, now, l10n), excuse, offer_joining(call, l10n, Style.NORMAL)]
    return [button for button in buttons if button]


def list_hosts(tx: Transaction, call: Call, member_id: int) -> set[int]:
    """Who hears that a member cannot come: the other leads or, without a lead, the call's planner."""
    return (list_lead_ids(tx, call.group_id) or {call.member_id}) - {member_id}


def choose_excuse(tx: Transaction, call: Call, reader: Member | None, l10n: Localizer) -> Button | None:
    """The button that tells the leads, for one reader or for a channel."""
    if reader is None:
        return offer_excuse(call, l10n)
    is_expected = call.group_id in list_call_group_ids(tx, reader)
    if not (is_expected and list_hosts(tx, call, reader.id)):
        return None
    return offer_excuse(call, l10n, is_absent=reader.id in tx.calls.list_absent(call))


def render_call(
    tx: Transaction, call: Call, l10n: Localizer, *more: Text | None, reader: Member | None = None
) -> Card:
    lines = [describe_call(omit_title(tx, call), l10n), *more]
    if call.cancelled_at:
        return l10n.card(write_title(tx, call, call_names.CANCELLED, l10n), *lines)
    if call.ends_at <= tx.now:
        return l10n.card(write_title(tx, call, call_names.OVER, l10n), *lines)
    title = name_call(tx, call, l10n)
    if call.is_live(tx.now):
        title = write_title(tx, call, call_names.NOW, l10n)
    buttons = list_buttons(call, tx.now, l10n, choose_excuse(tx, call, reader, l10n))
    return l10n.card(title, *lines, *buttons)


def build_start_key(call: Call) -> str:
    """The key of a channel's message that a call begins. A moved call gets another one."""
    return Key.CALL_START.of(call.id, int(call.starts_at.timestamp()))


def render_start(
    tx: Transaction, call: Call, reader: Member | None, sent_at: datetime, l10n: Localizer
) -> Card:
    """A call that begins or is under way, for one reader or for a channel. Later it adds its fate."""
    title = announce_start(tx, call, reader, sent_at, l10n)
    about = " · ".join(filter(None, (omit_title(tx, call).topic, call.place)))
    topic = l10n.paragraph(about) if about else None
    if not call.is_live(tx.now):
        return mark_outdated(l10n.card(title, topic), say_fate(call, tx.now, l10n, has_moved=True))
    is_there = reader is not None and tx.calls.is_present(call.id, reader.id)
    here = l10n.button("I am here", "in call", str(call.id))
    offered = [offer_joining(call, l10n)]
    if reader is None:
        offered.append(here)
    elif not is_there:
        offered += [put_in_place(here), offer_reminders(tx, call.group_id, reader, l10n)]
    buttons = tuple(button for button in offered if button)
    return l10n.card(
        title,
        topic,
        Actions(buttons),
        l10n.text("You have been marked as present.", Style.MUTED) if is_there else None,
    )


def render_start_notice(tx: Transaction, call: Call, key: str, l10n: Localizer) -> Card:
    """What the channel's message with this key says now."""
    if key != build_start_key(call):
        return l10n.card(write_title(tx, call, call_names.MOVED, l10n))
    return render_start(tx, call, None, call.starts_at - START_NOTICE_WINDOW, l10n)


def say_fate(call: Call, now: datetime, l10n: Localizer, *, has_moved: bool) -> Spans:
    """What has become of the call of an old reminder. Empty if the reminder is still right."""
    if call.cancelled_at:
        return l10n.say("This call has been cancelled.")
    if call.ends_at <= now:
        return l10n.say("This call has ended.")
    return l10n.say("This call has been rescheduled.") if has_moved else ()


def build_event(tx: Transaction, call: Call, l10n: Localizer, url: str) -> Event:
    name = name_call(tx, call, l10n)
    return Event(
        call.uid,
        call.revision,
        call.changed_at,
        l10n.words(": ").join(filter(None, (name, omit_title(tx, call).topic))),
        call.starts_at,
        call.ends_at,
        call.place or call.link,
        l10n.words("Join online: {link}", link=call.link) if call.link else "",
        f"{url}/calls/{call.id}",
        call.cancelled_at is not None,
    )


def list_events(ctx: RenderContext, call_id: int) -> list[Event]:
    call = ctx.tx.calls.get(call_id)
    return [build_event(ctx.tx, call, ctx.l10n, ctx.url)] if call else []


def render_outcome(ctx: RenderContext, call_id: int) -> Card | None:
    """What an old message about a call says."""
    call = ctx.tx.calls.get(call_id)
    return render_call(ctx.tx, call, ctx.l10n, reader=ctx.reader) if call else None


def name_call_topic(ctx: RenderContext, call_id: int) -> str:
    call = ctx.tx.calls.get(call_id)
    return name_call(ctx.tx, call, ctx.l10n) if call else ctx.l10n.words("Notification")


def explain_message(ctx: RenderContext, call_id: int) -> Text:
    """Why the reader gets a message about a call."""
    call = ctx.tx.calls.get(call_id)
    if call and is_for_everybody(ctx.tx, call.group_id):
        return ctx.l10n.text("You are receiving this because the call is for all members.")
    group = ctx.tx.groups.get(call.group_id) if call else ctx.tx.groups.plenary
    return ctx.l10n.text("You are receiving this because you are part of {community}.", community=group)


def list_group_ids(tx: Transaction, call_id: int) -> list[int]:
    """The call's group; empty if there is no such call."""
    call = tx.calls.get(call_id)
    return [call.group_id] if call else []


class CallNotification(Notification):
    """The base class of private messages about one call."""

    call_id: int

    def name_topic(self, ctx: RenderContext) -> str:
        return name_call_topic(ctx, self.call_id)

    def explain(self, ctx: RenderContext) -> Text:
        return explain_message(ctx, self.call_id)

"""Renders a call, its buttons and its calendar event, for channels and for private messages.

A call is an appointment of a group or of all members, with a link or a location. It is live from shortly
before its start until its end, which is when people can join it.

Where a function takes `reader: Member | None`, None means that the card is for a channel.
"""

from dataclasses import replace
from datetime import datetime, timedelta
from urllib.parse import urlsplit

from bot.args import IN_PLACE_FIELD, Args
from bot.domain.calendar_events import Event
from bot.domain.groups.call_series import Series
from bot.domain.groups.calls import EARLY_JOIN_WINDOW, START_NOTICE_WINDOW, Call
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.people.people import Member
from bot.facts.calendar_buttons import add_to_calendar_button
from bot.facts.calls import is_for_everybody, list_call_group_ids
from bot.facts.groups import list_lead_ids
from bot.groups.cards import call_titles
from bot.groups.cards.call_papers import call_details_button, quote_agenda
from bot.groups.cards.call_titles import format_call_title
from bot.notifications.audience import list_group_member_ids
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.overtaken import mark_outdated
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import (
    Actions,
    Button,
    Card,
    Element,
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
    """Returns a name such as “Training call”, or the topic of a call for all members."""
    return format_call_title(tx, call, call_titles.PLAIN_TITLE, l10n)


def name_call_with_time(tx: Transaction, call: Call, zone: str, l10n: Localizer) -> str:
    return f"{name_call(tx, call, l10n)}, {l10n.day_and_hour(call.starts_at, zone)}"


def _list_zones(tx: Transaction, group_id: int, reader: Member | None) -> set[str]:
    """Returns the reader's time zone or, for a channel, the time zones of all the group's people."""
    readers = [reader] if reader else tx.people.list_by_ids(list_group_member_ids(tx, group_id))
    return {member.zone for member in readers}


def format_start_title(
    tx: Transaction, call: Call, reader: Member | None, sent_at: datetime, l10n: Localizer
) -> str:
    """Returns a title that says when the call starts or has started, as seen from `sent_at`.

    It uses the readers' time zone if they all share one, and otherwise the call's.
    """
    zones = _list_zones(tx, call.group_id, reader)
    zone = zones.pop() if len(zones) == 1 else call.zone
    start = to_local(call.starts_at, zone)
    hour = l10n.hour(start, zone)
    if call.starts_at <= sent_at:
        return format_call_title(tx, call, call_titles.STARTED_TITLE, l10n, hour=hour)
    # If the call was already live, the title needs no day.
    if call.starts_at - EARLY_JOIN_WINDOW <= sent_at:
        return format_call_title(tx, call, call_titles.STARTS_TITLE, l10n, hour=hour)
    day = l10n.weekday(start.date())
    return format_call_title(tx, call, call_titles.NEXT_CALL_TITLE, l10n, day=day, hour=hour)


def describe_call(call: Call, l10n: Localizer) -> Text:
    """Returns one line with the call's start time, topic, duration and location."""
    time = l10n.say("{at}", at=call.starts_at)
    return l10n.paragraph(*join_facts(time, describe_call_without_time(call, l10n).spans))


def drop_topic_if_in_title(tx: Transaction, call: Call) -> Call:
    """Returns the call without its topic if it is for all members, because its title is then the topic."""
    return replace(call, topic="") if is_for_everybody(tx, call.group_id) else call


def format_topic_and_place(call: Call) -> tuple[Spans, Spans]:
    """Returns the topic in bold, and the location. Each is empty if the call has none."""
    topic = (Strong(call.topic),) if call.topic else ()
    place = (call.place,) if call.place else ()
    return topic, place


def format_duration(length: timedelta, l10n: Localizer) -> Spans:
    hours, minutes = divmod(length // timedelta(minutes=1), 60)
    return join_sentences(
        l10n.count("{count} hour", "{count} hours", hours) if hours else (),
        l10n.count("{count} minute", "{count} minutes", minutes) if minutes else (),
    )


def describe_call_without_time(call: Call, l10n: Localizer) -> Text:
    """Returns one line with the call's topic, duration and location."""
    topic, place = format_topic_and_place(call)
    return l10n.paragraph(*join_facts(topic, format_duration(call.length, l10n), place))


def _format_link(call: Call) -> Spans:
    """Returns the link for joining, labelled with its host name. Empty if the call has no link."""
    return (Link(urlsplit(call.link).netloc, call.link),) if call.link else ()


def describe_call_with_link(call: Call, l10n: Localizer) -> Text:
    return l10n.paragraph(*join_facts(describe_call(call, l10n).spans, _format_link(call)))


def describe_proposed_call(call: Call, zone: str, reader: Member, l10n: Localizer) -> list[Text]:
    """Describes a call that the reader is about to schedule, with its hours in the `zone` that they typed.

    If the reader is in another time zone, a second line says when the call starts there.
    """
    start = to_local(call.starts_at, zone)
    reader_start = to_local(call.starts_at, reader.zone)
    hours = l10n.say(
        "{day}, {start} to {end} ({place} time)",
        day=l10n.weekday(start.date()),
        start=f"{start:%H:%M}",
        end=f"{to_local(call.ends_at, zone):%H:%M}",
        place=l10n.place(zone),
    )
    summary = l10n.paragraph(*join_facts(hours, *format_topic_and_place(call), _format_link(call)))
    if zone == reader.zone:
        return [summary]
    reader_hour = f"{reader_start:%H:%M}"
    if reader_start.date() != start.date():
        reader_hour = f"{l10n.weekday(reader_start.date())}, {reader_hour}"
    return [summary, l10n.text("The call starts at {hour} in your time zone.", Style.MUTED, hour=reader_hour)]


def render_channel_count(tx: Transaction, call: Call, l10n: Localizer) -> Text | None:
    """Says in how many channels the call will appear. None if no channel follows its group."""
    count = len(tx.conversations.list_followers(call.group_id))
    note = l10n.count_text(
        "The call will appear in {count} channel.",
        "The call will appear in {count} channels.",
        count,
        Style.MUTED,
    )
    return note if count else None


def join_call_button(call: Call | Series, l10n: Localizer, style: Style = Style.PRIMARY) -> Button | None:
    """Returns the button that opens the call's link, or None if it has no link."""
    return link_button(l10n.words("Join the call"), call.link, style) if call.link else None


def absence_button(call: Call, l10n: Localizer, *, is_absent: bool = False) -> Button:
    """Returns the button “I can’t come”, or its opposite for a member who has already pressed it."""
    if is_absent:
        return l10n.button("I can come after all", "rejoin call", str(call.id))
    return l10n.button("I can’t come", "miss call", str(call.id))


def toggle_reminders_button(tx: Transaction, group_id: int, reader: Member, l10n: Localizer) -> Button | None:
    """Returns the button that turns the reminders of a group's calls off, or on again.

    Returns None if the reader has asked for fewer messages, or is not invited to these calls.
    """
    if reader.wants_fewer or group_id not in list_call_group_ids(tx, reader):
        return None
    slug = tx.groups.get(group_id).slug
    if tx.calls.is_muted(group_id, reader.id):
        return l10n.button("Turn on reminders", "call-reminders-on", slug)
    return l10n.button("Turn off call reminders", "call-reminders-off", slug)


def with_reply_in_place(button: Button) -> Button:
    """Returns a copy of a call's button whose reply replaces the private message that has the button.

    The button's first argument must be the call's id.
    """
    call_id = button.args[0]
    args = Args.from_names({"call": call_id, IN_PLACE_FIELD: "yes"})
    return replace(button, args=args.to_button())


def list_call_buttons(
    call: Call, now: datetime, l10n: Localizer, absence: Button | None = None
) -> list[Button]:
    """Returns the buttons of a call's card, or none if the call is over or cancelled.

    `absence` is the button from `choose_absence_button`. It is shown only until the call is live.
    """
    # A call `is_ahead` until it is over or cancelled, so also while it is live.
    if not call.is_ahead(now):
        return []
    if call.is_live(now):
        buttons = [join_call_button(call, l10n), l10n.button("I am here", "in call", str(call.id))]
    else:
        buttons = [
            add_to_calendar_button(call, now, l10n),
            absence,
            join_call_button(call, l10n, Style.NORMAL),
        ]
    return [button for button in buttons if button]


def list_host_ids(tx: Transaction, call: Call, member_id: int) -> set[int]:
    """Returns who is notified when a member cannot come.

    These are the group's leads or, if it has none, the person who scheduled the call, but never that member.
    """
    return (list_lead_ids(tx, call.group_id) or {call.member_id}) - {member_id}


def choose_absence_button(
    tx: Transaction, call: Call, reader: Member | None, l10n: Localizer
) -> Button | None:
    """Returns the button with which the reader tells the leads whether they are coming.

    Returns None if the reader is not invited, or if there is nobody to notify.
    """
    if reader is None:
        return absence_button(call, l10n)
    is_invited = call.group_id in list_call_group_ids(tx, reader)
    if not is_invited or not list_host_ids(tx, call, reader.id):
        return None
    return absence_button(call, l10n, is_absent=reader.id in tx.calls.list_absent(call))


def render_call(
    tx: Transaction, call: Call, l10n: Localizer, *extra_lines: Element | None, reader: Member | None = None
) -> Card:
    """Renders a call as it is now: upcoming, live, ended or cancelled."""
    lines = [describe_call(drop_topic_if_in_title(tx, call), l10n), *extra_lines]
    if call.cancelled_at:
        return l10n.card(format_call_title(tx, call, call_titles.CANCELLED_TITLE, l10n), *lines)
    if call.ends_at <= tx.now:
        return l10n.card(format_call_title(tx, call, call_titles.ENDED_TITLE, l10n), *lines)
    title = name_call(tx, call, l10n)
    if call.is_live(tx.now):
        title = format_call_title(tx, call, call_titles.LIVE_TITLE, l10n)
    buttons = list_call_buttons(call, tx.now, l10n, choose_absence_button(tx, call, reader, l10n))
    return l10n.card(title, *lines, *buttons)


def build_start_key(call: Call) -> str:
    """Returns the key of the channel message that announces the call's start.

    The key contains the start time, so a rescheduled call gets a new message.
    """
    return Key.CALL_START.of(call.id, int(call.starts_at.timestamp()))


def render_call_start(
    tx: Transaction, call: Call, reader: Member | None, sent_at: datetime, l10n: Localizer
) -> Card:
    """Renders the message that a call is starting or under way.

    Once the call is no longer live, `mark_outdated` adds a line which says that it has ended, or was
    cancelled or rescheduled. The card then has no buttons.
    """
    title = format_start_title(tx, call, reader, sent_at, l10n)
    topic = drop_topic_if_in_title(tx, call).topic
    topic_and_place = " · ".join(filter(None, (topic, call.place)))
    details = l10n.paragraph(topic_and_place) if topic_and_place else None
    if not call.is_live(tx.now):
        # The call was live when this message was sent. If it is neither over nor cancelled, it has moved.
        outcome = describe_call_outcome(call, tx.now, l10n, has_moved=True)
        return mark_outdated(l10n.card(title, details), outcome)
    is_present = reader is not None and tx.calls.is_present(call.id, reader.id)
    check_in_button = l10n.button("I am here", "in call", str(call.id))
    candidates = [join_call_button(call, l10n)]
    if reader is None:
        candidates.append(check_in_button)
    elif not is_present:
        candidates += [
            with_reply_in_place(check_in_button),
            toggle_reminders_button(tx, call.group_id, reader, l10n),
        ]
    buttons = tuple(button for button in candidates if button)
    agenda = quote_agenda(tx, call, l10n)
    agenda_buttons = [call_details_button(call.id, l10n)] if agenda else []
    return l10n.card(
        title,
        details,
        *agenda,
        Actions((*buttons, *agenda_buttons)),
        l10n.text("You have been marked as present.", Style.MUTED) if is_present else None,
    )


def render_start_in_channel(tx: Transaction, call: Call, key: str, l10n: Localizer) -> Card:
    """Renders the channel message with this `key`, which announced the call's start.

    If the call has been rescheduled since, the card says only that.
    """
    if key != build_start_key(call):
        return l10n.card(format_call_title(tx, call, call_titles.RESCHEDULED_TITLE, l10n))
    # The message is due `START_NOTICE_WINDOW` before the start, so its title is worded for that moment.
    return render_call_start(tx, call, reader=None, sent_at=call.starts_at - START_NOTICE_WINDOW, l10n=l10n)


def describe_call_outcome(call: Call, now: datetime, l10n: Localizer, *, has_moved: bool) -> Spans:
    """Says that the call of an old reminder has ended, or was cancelled or rescheduled.

    The result is empty if the reminder is still correct.
    """
    if call.cancelled_at:
        return l10n.say("This call has been cancelled.")
    if call.ends_at <= now:
        return l10n.say("This call has ended.")
    return l10n.say("This call has been rescheduled.") if has_moved else ()


def build_calendar_event(tx: Transaction, call: Call, l10n: Localizer, url: str) -> Event:
    name = name_call(tx, call, l10n)
    topic = drop_topic_if_in_title(tx, call).topic
    return Event(
        uid=call.uid,
        revision=call.revision,
        changed_at=call.changed_at,
        title=l10n.words(": ").join(filter(None, (name, topic))),
        starts_at=call.starts_at,
        ends_at=call.ends_at,
        place=call.place or call.link,
        description=l10n.words("Join online: {link}", link=call.link) if call.link else "",
        url=f"{url}/calls/{call.id}",
        cancelled=call.cancelled_at is not None,
    )


def list_call_events(ctx: RenderContext, call_id: int) -> list[Event]:
    """Returns a list with the call's calendar event, or an empty one if there is no such call."""
    call = ctx.tx.calls.get(call_id)
    return [build_calendar_event(ctx.tx, call, ctx.l10n, ctx.url)] if call else []


def render_expired_call(ctx: RenderContext, call_id: int) -> Card | None:
    """Renders the call's current state for an expired message. None if there is no such call."""
    call = ctx.tx.calls.get(call_id)
    return render_call(ctx.tx, call, ctx.l10n, reader=ctx.reader) if call else None


def name_call_topic(ctx: RenderContext, call_id: int) -> str:
    """Returns the call's name, as the title of a private message that has nothing else left to show.

    This is the “topic” of a notification, and not the field `Call.topic`.
    """
    call = ctx.tx.calls.get(call_id)
    return name_call(ctx.tx, call, ctx.l10n) if call else ctx.l10n.words("Notification")


def explain_call_message(ctx: RenderContext, call_id: int) -> Text:
    """Explains why the reader gets a message about a call."""
    call = ctx.tx.calls.get(call_id)
    if call and is_for_everybody(ctx.tx, call.group_id):
        return ctx.l10n.text("You are receiving this because the call is for all members.")
    group = ctx.tx.groups.get(call.group_id) if call else ctx.tx.groups.plenary
    return ctx.l10n.text("You are receiving this because you are part of {community}.", community=group)


def list_group_ids(tx: Transaction, call_id: int) -> list[int]:
    """Returns a list with the id of the call's group, or an empty one if there is no such call."""
    call = tx.calls.get(call_id)
    return [call.group_id] if call else []


class CallNotification(Notification):
    """The base class of private messages about one call."""

    call_id: int

    def is_subject_hidden(self, tx: Transaction) -> bool:
        return tx.calls.get(self.call_id) is None

    def name_topic(self, ctx: RenderContext) -> str:
        return name_call_topic(ctx, self.call_id)

    def explain(self, ctx: RenderContext) -> Text:
        return explain_call_message(ctx, self.call_id)

"""A group's call in its channels and in private messages."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from urllib.parse import urlsplit

from bot.domain.calendar_events import Event
from bot.domain.groups.call_series import Series
from bot.domain.groups.calls import Call
from bot.domain.groups.groups import ENDED_STATES
from bot.domain.instants import to_local
from bot.domain.keys import Key
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.facts.calendar_buttons import offer_calendar
from bot.facts.groups import list_lead_ids, list_member_ids
from bot.facts.people import describe_member
from bot.groups import apologies
from bot.groups.cards.news_requests import ask_for_two_lines
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.requests import IN_PLACE, Args
from bot.views import (
    Actions,
    Asks,
    Button,
    Card,
    Link,
    Spans,
    Strong,
    Style,
    Text,
    TextAnswer,
    join_facts,
    join_sentences,
    link_button,
)


def name_call(tx: Transaction, call: Call, l10n: Localizer) -> str:
    return l10n.words("{group} call", group=tx.groups.get(call.group_id))


def name_dated_call(tx: Transaction, call: Call, zone: str, l10n: Localizer) -> str:
    return f"{name_call(tx, call, l10n)}, {l10n.day_and_hour(call.starts_at, zone)}"


def _list_zones(tx: Transaction, group_id: int, reader: Member | None) -> set[str]:
    """The zone of one reader, or those of a group's people for its channels."""
    readers = [reader] if reader else tx.people.list_by_ids(list_member_ids(tx, group_id))
    return {member.zone for member in readers}


def announce_start(tx: Transaction, call: Call, reader: Member | None, l10n: Localizer) -> str:
    """A title that says when the next call begins, for one reader or for a channel."""
    group = tx.groups.get(call.group_id)
    zones = _list_zones(tx, group.id, reader)
    zone = min(zones) if len(zones) == 1 else call.zone
    start = to_local(call.starts_at, zone)
    hour = l10n.hour(start, zone)
    if call.starts_at <= tx.now:
        return l10n.words("{group}’s call began at {hour}", group=group, hour=hour)
    if call.is_live(tx.now):
        return l10n.words("{group}’s call begins at {hour}", group=group, hour=hour)
    day = l10n.weekday(start.date())
    return l10n.words("{group}’s next call is on {day}, {hour}", group=group, day=day, hour=hour)


def describe_call(call: Call, l10n: Localizer) -> Text:
    """Its time, topic and length."""
    time = l10n.say("{at}", at=call.starts_at)
    return l10n.paragraph(*join_facts(time, describe_topic(call, l10n).spans))


def name_length(length: timedelta, l10n: Localizer) -> Spans:
    hours, minutes = divmod(length // timedelta(minutes=1), 60)
    return join_sentences(
        l10n.count("{count} hour", "{count} hours", hours) if hours else (),
        l10n.count("{count} minute", "{count} minutes", minutes) if minutes else (),
    )


def describe_topic(call: Call, l10n: Localizer) -> Text:
    """Its topic and length."""
    topic = (Strong(call.topic),) if call.topic else ()
    return l10n.paragraph(*join_facts(topic, name_length(call.length, l10n)))


def _name_link(call: Call) -> Spans:
    return (Link(urlsplit(call.link).netloc, call.link),) if call.link else ()


def describe_with_link(call: Call, l10n: Localizer) -> Text:
    return l10n.paragraph(*join_facts(describe_call(call, l10n).spans, _name_link(call)))


def describe_proposed(call: Call, zone: str, reader: Member, l10n: Localizer) -> list[Text]:
    """Its hours in the `zone` that was typed, and when it begins for the reader."""
    start = to_local(call.starts_at, zone)
    own = to_local(call.starts_at, reader.zone)
    hours = l10n.say(
        "{day}, {start} to {end} in {place}",
        day=l10n.weekday(start.date()),
        start=f"{start:%H:%M}",
        end=f"{to_local(call.ends_at, zone):%H:%M}",
        place=l10n.place(zone),
    )
    topic = (Strong(call.topic),) if call.topic else ()
    time = l10n.paragraph(*join_facts(hours, topic, _name_link(call)))
    day = "" if own.date() == start.date() else f"{l10n.weekday(own.date())}, "
    for_reader = l10n.text("That is {hour} for you.", Style.MUTED, hour=f"{day}{own:%H:%M}")
    return [time] if zone == reader.zone else [time, for_reader]


def render_channels(tx: Transaction, call: Call, l10n: Localizer) -> Text | None:
    """Says how many channels would show a call."""
    count = len(tx.conversations.followers(call.group_id))
    shown = l10n.count_text(
        "It appears in {count} channel.", "It appears in {count} channels.", count, Style.MUTED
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
    if reader.wants_fewer or group_id not in tx.memberships.list_group_ids(reader.id):
        return None
    slug = tx.groups.get(group_id).slug
    if tx.calls.is_muted(group_id, reader.id):
        return l10n.button("Turn reminders on", "call-reminders-on", slug)
    return l10n.button("No reminders of these calls", "call-reminders-off", slug)


def put_in_place(button: Button) -> Button:
    """Lets the answer to a call's button replace its private message."""
    return replace(button, args=Args.from_names({"call": button.args[0], IN_PLACE: "yes"}).to_button())


def list_buttons(call: Call, now: datetime, l10n: Localizer, excuse: Button | None = None) -> list[Button]:
    if not call.is_ahead(now):
        return []
    if call.is_live(now):
        buttons = [offer_joining(call, l10n), l10n.button("I am here", "in call", str(call.id))]
    else:
        buttons = [offer_calendar(call, now, l10n), excuse, offer_joining(call, l10n, Style.NORMAL)]
    return [button for button in buttons if button]


def choose_excuse(tx: Transaction, call: Call, reader: Member | None, l10n: Localizer) -> Button | None:
    """The button that tells the leads, for one reader or for a channel."""
    if reader is None:
        return offer_excuse(call, l10n)
    is_expected = call.group_id in tx.memberships.list_group_ids(reader.id)
    if not (is_expected and apologies.list_hosts(tx, call, reader.id)):
        return None
    return offer_excuse(call, l10n, is_absent=reader.id in tx.calls.list_absent(call))


def render_call(
    tx: Transaction, call: Call, l10n: Localizer, *more: Text | None, reader: Member | None = None
) -> Card:
    group = tx.groups.get(call.group_id)
    lines = [describe_call(call, l10n), *more]
    if call.cancelled_at:
        return l10n.card(l10n.words("Cancelled: {group} call", group=group), *lines)
    if call.ends_at <= tx.now:
        return l10n.card(l10n.words("Over: {group} call", group=group), *lines)
    title = name_call(tx, call, l10n)
    if call.is_live(tx.now):
        title = l10n.words("Now: {group} call", group=group)
    buttons = list_buttons(call, tx.now, l10n, choose_excuse(tx, call, reader, l10n))
    return l10n.card(title, *lines, *buttons)


def render_reminder(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    call = tx.calls.get(prompt.subject_id)
    if call is None or call.starts_at != prompt.deadline or not call.is_ahead(tx.now):
        return None
    if member.id in tx.calls.list_absent(call) or tx.calls.is_muted(call.group_id, member.id):
        return None
    card = render_call(tx, call, l10n, reader=member)
    if stop := offer_reminders(tx, call.group_id, member, l10n):
        card = replace(card, body=(*card.body, Actions((stop,))))
    title = l10n.words("Reminder: {group} call", group=tx.groups.get(call.group_id))
    return card if call.is_live(tx.now) else replace(card, title=title)


def build_start_key(call: Call) -> str:
    """The key of a channel's message that a call begins. A moved call gets another one."""
    return Key.CALL_START.of(call.id, int(call.starts_at.timestamp()))


def render_start(tx: Transaction, call: Call, reader: Member | None, l10n: Localizer) -> Card:
    """A call that begins or is under way, for one reader or for a channel."""
    is_there = reader is not None and tx.calls.is_present(call.id, reader.id)
    here = l10n.button("I am here", "in call", str(call.id))
    offered = [offer_joining(call, l10n)]
    if reader is None:
        offered.append(here)
    elif not is_there:
        offered += [put_in_place(here), offer_reminders(tx, call.group_id, reader, l10n)]
    buttons = tuple(button for button in offered if button)
    return l10n.card(
        announce_start(tx, call, reader, l10n),
        l10n.paragraph(call.topic) if call.topic else None,
        Actions(buttons),
        l10n.text("You are marked as there.", Style.MUTED) if is_there else None,
    )


def render_start_notice(tx: Transaction, call: Call, key: str, l10n: Localizer) -> Card:
    """What the channel's message with this key says now."""
    if key != build_start_key(call):
        return l10n.card(l10n.words("Moved: {group} call", group=tx.groups.get(call.group_id)))
    return render_start(tx, call, None, l10n) if call.is_live(tx.now) else render_call(tx, call, l10n)


def render_beginning(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    call = tx.calls.get(prompt.subject_id)
    return render_start(tx, call, member, l10n) if call and call.is_beginning(tx.now) else None


def render_begun(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str) -> Card | None:
    call = tx.calls.get(prompt.subject_id)
    if call and call.is_live(tx.now):
        return render_start(tx, call, member, l10n)
    return render_outcome(tx, prompt, member, l10n, url)


def render_apology(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    """Tells a lead that somebody cannot come, or can after all. The prompt's `unit` is that member's id."""
    call = tx.calls.get(prompt.subject_id)
    if call is None or call.starts_at != prompt.deadline or not call.is_ahead(tx.now):
        return None
    if not apologies.is_news(tx, call, prompt, member.id):
        return None
    person = describe_member(tx, tx.people.member(int(prompt.data)))
    group = tx.groups.get(call.group_id)
    if prompt.kind == apologies.MISSED:
        title = l10n.words("{person} cannot come to the {group} call", person=person, group=group)
    else:
        title = l10n.words("{person} can come to the {group} call after all", person=person, group=group)
    return l10n.card(title, describe_call(call, l10n))


def render_outcome(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    """What an old message about a call says."""
    call = tx.calls.get(prompt.subject_id)
    return render_call(tx, call, l10n, reader=member) if call else None


def render_follow_up(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    """Asks a lead for two lines about a call, and offers the next one, until both are settled."""
    call = tx.calls.get(prompt.subject_id)
    if call is None or call.cancelled_at or call.ends_at > tx.now:
        return None
    group = tx.groups.get(call.group_id)
    leads = list_lead_ids(tx, group.id)
    if member.id not in leads or group.state in ENDED_STATES:
        return None
    can_repeat = tx.calls.get_next(group.id) is None and call.repeated_at > tx.now
    if not (can_repeat or leads.isdisjoint(tx.updates.list_writers(group.id, call.starts_at))):
        return None
    card = l10n.card(
        l10n.words("What came of the {group} call?", group=group),
        l10n.paragraph(*ask_for_two_lines(tx, member, l10n)),
        l10n.text("The next one could be {at}.", at=call.repeated_at) if can_repeat else None,
        l10n.button("Write an update", "update", group.slug, style=Style.PRIMARY, form=True),
        l10n.button("Again in 4 weeks", "repeat call", str(call.id)) if can_repeat else None,
        l10n.button("Give an action", "action", form=True),
    )
    answer = TextAnswer("preview-update", "text", (("group", group.slug),))
    return replace(card, asks=Asks(text=answer))


def build_event(tx: Transaction, call: Call, l10n: Localizer, url: str) -> Event:
    name = name_call(tx, call, l10n)
    return Event(
        call.uid,
        call.revision,
        call.changed_at,
        l10n.words(": ").join(filter(None, (name, call.topic))),
        call.starts_at,
        call.ends_at,
        call.link,
        l10n.words("Join online: {link}", link=call.link) if call.link else "",
        f"{url}/calls/{call.id}",
        call.cancelled_at is not None,
    )


def list_events(tx: Transaction, prompt: Prompt, l10n: Localizer, url: str) -> list[Event]:
    call = tx.calls.get(prompt.subject_id)
    return [build_event(tx, call, l10n, url)] if call else []

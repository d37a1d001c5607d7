"""A group's call in its channels and in private messages."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta

from bot.domain.calendar_events import Event
from bot.domain.groups.calls import Call
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Asks, Button, Card, Span, Strong, Style, Text, TextAnswer, link_button


def name_call(tx: Transaction, call: Call, speech: Speech) -> str:
    return speech.words("{group} call", group=tx.groups.get(call.group_id))


def describe_call(call: Call, speech: Speech) -> Text:
    """Its time, topic and length."""
    spans: list[Span] = [*speech.say("{at}", at=call.starts_at)]
    spans += [" · ", Strong(call.topic)] if call.topic else []
    minutes = call.length // timedelta(minutes=1)
    if minutes % 60:
        return speech.paragraph(*spans, " · ", *speech.count("{count} minute", "{count} minutes", minutes))
    return speech.paragraph(*spans, " · ", *speech.count("{count} hour", "{count} hours", minutes // 60))


def list_buttons(call: Call, now: datetime, speech: Speech) -> list[Button]:
    if not call.is_ahead(now):
        return []
    if call.is_live(now):
        join = link_button(speech.words("Join the call"), call.link, Style.PRIMARY)
        return [*([join] if call.link else []), speech.button("I am here", "in call", str(call.id))]
    calendar = speech.button("Add to calendar", "web", f"calendar/calls/{call.id}.ics")
    return [calendar, *([link_button(speech.words("Link to join"), call.link)] if call.link else [])]


def render_call(tx: Transaction, call: Call, speech: Speech, *more: Text | None) -> Card:
    group = tx.groups.get(call.group_id)
    lines = [describe_call(call, speech), *more]
    if call.cancelled_at:
        return speech.card(speech.words("Cancelled: {group} call", group=group), *lines)
    if call.ends_at <= tx.now:
        return speech.card(speech.words("Over: {group} call", group=group), *lines)
    title = name_call(tx, call, speech)
    if call.is_live(tx.now):
        title = speech.words("Now: {group} call", group=group)
    return speech.card(title, *lines, *list_buttons(call, tx.now, speech))


def render_reminder(
    tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str
) -> Card | None:
    call = tx.calls.get(prompt.subject_id)
    if call is None or call.starts_at != prompt.deadline or not call.is_ahead(tx.now):
        return None
    card = render_call(tx, call, speech)
    title = speech.words("Reminder: {group} call", group=tx.groups.get(call.group_id))
    return card if call.is_live(tx.now) else replace(card, title=title)


def render_news(tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str) -> Card | None:
    """A new, changed or cancelled call. After a change, the prompt's `unit` is its earlier start."""
    call = tx.calls.get(prompt.subject_id)
    if call is None or call.ends_at <= tx.now or (call.revision and not prompt.unit):
        return None
    if not prompt.unit or call.cancelled_at:
        return render_call(tx, call, speech)
    was = datetime.fromisoformat(prompt.unit)
    moved = speech.text("Before, it was {was}.", Style.MUTED, was=was) if was != call.starts_at else None
    card = render_call(tx, call, speech, moved)
    return speech.card(speech.words("Changed: {group} call", group=tx.groups.get(call.group_id)), *card.body)


def render_outcome(
    tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str
) -> Card | None:
    """What an old message about a call says."""
    call = tx.calls.get(prompt.subject_id)
    return render_call(tx, call, speech) if call else None


def render_follow_up(
    tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str
) -> Card | None:
    """Asks a lead for two lines about a call, and offers the next one."""
    call = tx.calls.get(prompt.subject_id)
    if call is None or call.cancelled_at or call.ends_at > tx.now:
        return None
    group = tx.groups.get(call.group_id)
    can_repeat = tx.calls.get_next(group.id) is None and call.repeated_at > tx.now
    card = speech.card(
        speech.words("What came of the {group} call?", group=group),
        speech.text("Just answer here; two lines are enough."),
        speech.text("The next one could be {at}.", at=call.repeated_at) if can_repeat else None,
        speech.button("Write an update", "update", group.slug, style=Style.PRIMARY, form=True),
        speech.button("Again in 4 weeks", "repeat call", str(call.id)) if can_repeat else None,
        speech.button("Give an action", "action", form=True),
    )
    answer = TextAnswer("preview-update", "text", (("group", group.slug),))
    return replace(card, asks=Asks(text=answer))


def build_event(tx: Transaction, call: Call, speech: Speech, url: str) -> Event:
    name = name_call(tx, call, speech)
    return Event(
        f"call-{call.id}-{call.planned_at:%Y%m%dT%H%M%SZ}",
        call.revision,
        call.changed_at,
        speech.words(": ").join(filter(None, (name, call.topic))),
        call.starts_at,
        call.ends_at,
        call.link,
        speech.words("Join online: {link}", link=call.link) if call.link else "",
        f"{url}/calls/{call.id}",
        call.cancelled_at is not None,
    )


def list_events(tx: Transaction, prompt: Prompt, speech: Speech, url: str) -> list[Event]:
    call = tx.calls.get(prompt.subject_id)
    return [build_event(tx, call, speech, url)] if call else []

"""Adds and changes calls, shows them in channels, and tells of them as time passes."""

from __future__ import annotations

from bot.domain.groups.calls import EARLY_JOIN_WINDOW, START_NOTICE_WINDOW, Call
from bot.domain.keys import Key, join_key, split_key
from bot.facts.changes import CORRECTION_WINDOW
from bot.facts.channels import show_in_channels
from bot.facts.prompts import replan_prompts
from bot.groups.calls import CallBegins, list_expected, list_listening
from bot.groups.cards.call_news import CallChanged, CallPlanned, CallSeriesChanged, list_call_facts
from bot.groups.cards.calls import build_start_key
from bot.notifications.audience import list_group_member_ids
from bot.ports import Transaction
from bot.ports.outgoing import PromptState
from bot.ports.timers import TimerKind


def record_call(tx: Transaction, call: Call, actor_id: int | None) -> None:
    """Logs a new call and sets its timers."""
    payload = {"group": tx.groups.get(call.group_id).slug, "at": call.starts_at.isoformat()}
    tx.log.append("call-planned", Key.CALL.of(call.id), payload, actor_id)
    _set_timers(tx, call)


def announce_call(tx: Transaction, call: Call, actor_id: int) -> None:
    """Shows a new call in the group's channels, and tells its people."""
    _release_cancellations(tx, call.group_id)
    key = Key.CALL.of(call.id)
    show_in_channels(tx, key, call.group_id)
    readers = list_group_member_ids(tx, call.group_id) - {actor_id}
    CallPlanned(call.id).send(tx, readers, key=join_key(key, call.revision), deadline=call.starts_at)


def _release_cancellations(tx: Transaction, group_id: int) -> None:
    """Ends their wait for corrections, so that they do not arrive after the news of a replacement."""
    for call in tx.calls.list_ending_after([group_id], tx.now):
        if call.cancelled_at and call.cancelled_at > tx.now - CORRECTION_WINDOW:
            tx.deliveries.reschedule_untried(CallChanged.name, call.id, tx.now)
            tx.deliveries.make_due_by_data(call.uid, tx.now + CORRECTION_WINDOW)  # its mails for calendars
            series = tx.calls.get_series(call.series_id)
            if series and series.ended_at:
                tx.deliveries.reschedule_untried(CallSeriesChanged.name, series.id, tx.now)


def store_change(tx: Transaction, before: Call, wanted: Call, actor_id: int | None) -> Call:
    """Changes a call without sending a message about it."""
    if wanted == before:
        return before
    call = tx.calls.change(wanted)
    kind = "call-cancelled" if call.cancelled_at else "call-changed"
    tx.log.append(kind, Key.CALL.of(call.id), {"at": call.starts_at.isoformat()}, actor_id)
    if not call.cancelled_at:
        show_in_channels(tx, Key.CALL.of(call.series_id or call.id), call.group_id)
    _set_timers(tx, call)
    return call


def tell_of_change(tx: Transaction, before: Call, call: Call, actor_id: int | None) -> None:
    unaware = list_unaware(tx, call.series_id or call.id)
    readers = (one for one in list_group_member_ids(tx, call.group_id) - unaware if one != actor_id)
    starts_at = min(before.starts_at, call.starts_at)
    CallChanged.send_change(tx, call.id, list_call_facts(before), list_call_facts(call), readers, starts_at)


def list_unaware(tx: Transaction, call_id: int) -> set[int | None]:
    """Who still awaits the first message about a call or series. It will show what is true then."""
    news = tx.deliveries.list_about(CallPlanned.list_names(), call_id)
    return {one.prompt.member_id for one in news if one.state is PromptState.NEW}


def _set_timers(tx: Transaction, call: Call) -> None:
    for step, at in (("live", call.starts_at - EARLY_JOIN_WINDOW), ("over", call.ends_at)):
        tx.timers.set(Key.CALL.of(call.id, call.revision, step), TimerKind.CALL_STEP, call.id, at)


def advance_call(tx: Transaction, call: Call) -> None:
    """Does what is due when people can join a call, when it begins, and when it is over."""
    replan_prompts(tx)  # only the time has changed
    if call.is_in_person:
        return
    if call.is_beginning(tx.now):
        _announce_beginning(tx, call)
    elif call.is_live(tx.now) and tx.now < call.starts_at:
        key = Key.CALL.of(call.id, call.revision, "begins")
        tx.timers.set(key, TimerKind.CALL_STEP, call.id, call.starts_at - START_NOTICE_WINDOW)


def _announce_beginning(tx: Transaction, call: Call) -> None:
    key = build_start_key(call)
    show_in_channels(tx, key, call.group_id)
    listening = list_listening(tx, call, list_expected(tx, call))
    readers = (one.id for one in listening if one.snoozed_until is None or one.snoozed_until <= tx.now)
    CallBegins(call.id).send(tx, readers, key=key, deadline=call.starts_at)


def has_missed_start(tx: Transaction, key: str) -> bool:
    """Whether a channel's message would say too late that a call begins."""
    kind, number = split_key(key)
    call = tx.calls.get(int(number)) if kind == Key.CALL_START else None
    return call is not None and not (key == build_start_key(call) and call.is_beginning(tx.now))

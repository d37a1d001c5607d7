"""Private messages that a call or a series is new, has changed or is cancelled."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta

from bot.domain.calendar_events import Event
from bot.domain.groups.call_series import Pattern, Series
from bot.domain.groups.calls import Call
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.domain.spelling import hash_text
from bot.facts.changes import Facts, find_outdated
from bot.groups.cards import call_series, calls
from bot.notifications.legacy import read_heard
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Card, Style, Text

CHANGED = "call-changed"
SERIES_CHANGED = "series-changed"
_LOOKED_AT = 50
"""How many of a reader's latest messages about changes are compared."""


def _list_shared_facts(subject: Call | Series) -> Facts:
    link = hash_text(subject.link) if subject.link else ""
    return {"minutes": str(subject.length // timedelta(minutes=1)), "link": link}


def list_call_facts(call: Call) -> Facts:
    cancelled = "yes" if call.cancelled_at else ""
    return {**_list_shared_facts(call), "start": call.starts_at.isoformat(), "cancelled": cancelled}


def list_series_facts(series: Series) -> Facts:
    ended = series.ended_at.isoformat() if series.ended_at else ""
    return {**_list_shared_facts(series), "pattern": series.pattern.write(), "ended": ended}


def describe_changes(outdated: Facts, subject: Call | Series, l10n: Localizer) -> list[Text]:
    """Says whether the length or the link is new."""
    lines = []
    if "minutes" in outdated:
        was = calls.name_length(timedelta(minutes=int(outdated["minutes"])), l10n)
        now = calls.name_length(subject.length, l10n)
        lines.append(l10n.text("It lasts {length} instead of {was}.", length=now, was=was))
    if "link" in outdated:
        has_link = l10n.text("The link to join is new.")
        lines.append(has_link if subject.link else l10n.text("The link to join has been removed."))
    return lines


def render_news(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str) -> Card | None:
    """A new call or series. Earlier versions also sent changes so, with the earlier start as the `unit`."""
    call = tx.calls.get(prompt.subject_id)
    if call is None or call.ends_at <= tx.now:
        return None
    if series := tx.calls.get_series(call.id):
        has_calls = call_series.list_coming(tx, series)
        return call_series.render_series(tx, series, member, l10n) if has_calls else None
    if prompt.data:
        outdated = find_outdated({"start": prompt.data}, list_call_facts(call))
        return _render_changed(tx, call, outdated, member, l10n)
    return None if call.cancelled_at else calls.render_call(tx, call, l10n, reader=member)


def render_old_news(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str
) -> Card | None:
    """After its first call, the message of a series names no date, so that it needs no further edit."""
    series = tx.calls.get_series(prompt.subject_id)
    if series is None:
        return calls.render_outcome(tx, prompt, member, l10n, url)
    if series.ended_at:
        return call_series.render_ended(tx, series, l10n)
    title = call_series.name_series(tx, series, l10n)
    return l10n.card(title, call_series.offer_dates(tx, series, l10n))


def _is_overtaken(tx: Transaction, prompt: Prompt, member: Member, series_id: int | None) -> bool:
    """Whether a change was sent and another has followed. The first message must not mix the two."""
    subjects = {(prompt.kind, prompt.subject_id), (SERIES_CHANGED, series_id)}
    latest = tx.messages.list_sent_to(member.id, _LOOKED_AT, (CHANGED, SERIES_CHANGED))
    sent = {one.key: at for one, at in latest if (one.kind, one.subject_id) in subjects}
    if prompt.key not in sent:
        return False
    waiting = (one.prompt for one in tx.deliveries.list_waiting_for(member.id))
    is_followed = any((one.kind, one.subject_id) in subjects for one in waiting)
    return is_followed or sent[prompt.key] < max(sent.values())


def _find_replacement(tx: Transaction, cancelled: Call) -> Call | None:
    """The first call or series that a lead has planned since this call was cancelled."""
    if cancelled.cancelled_at is None:
        return None
    coming = tx.calls.list_coming([cancelled.group_id])
    announced = (call for call in coming if call.id > cancelled.id and call.series_id in (None, call.id))
    return next((call for call in announced if call.planned_at >= cancelled.cancelled_at), None)


def _describe_replacement(tx: Transaction, call: Call | None, l10n: Localizer) -> Text | None:
    if call is None:
        return None
    if series := tx.calls.get_series(call.series_id):
        times = call_series.name_pattern(series.pattern, l10n)
        return l10n.text("New calls are planned: {times}", times=times)
    return l10n.text("A new call is planned: {at}", at=call.starts_at)


def render_change(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str) -> Card | None:
    call = tx.calls.get(prompt.subject_id)
    if call is None or call.ends_at <= tx.now or _is_overtaken(tx, prompt, member, call.series_id):
        return None
    outdated = find_outdated(read_heard(prompt), list_call_facts(call))
    return _render_changed(tx, call, outdated, member, l10n) if outdated else None


def _render_changed(
    tx: Transaction, call: Call, outdated: Facts, member: Member, l10n: Localizer
) -> Card | None:
    """None if it was cancelled and planned again for the same time."""
    new = _find_replacement(tx, call)
    if new and new.starts_at.isoformat() == outdated.get("start", call.starts_at.isoformat()):
        return None
    lines = [] if call.cancelled_at else describe_changes(outdated, call, l10n)
    if was := outdated.get("start"):
        lines.insert(0, l10n.text("Before, it was {was}.", Style.MUTED, was=datetime.fromisoformat(was)))
    card = calls.render_call(tx, call, l10n, *lines, _describe_replacement(tx, new, l10n), reader=member)
    title = l10n.words("Changed: {group} call", group=tx.groups.get(call.group_id))
    return card if call.cancelled_at else replace(card, title=title)


def render_series_change(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    series = tx.calls.get_series(prompt.subject_id)
    outdated = find_outdated(read_heard(prompt), list_series_facts(series)) if series else {}
    if series is None or not outdated or _is_overtaken(tx, prompt, member, series.id):
        return None
    if series.ended_at and ("ended" in outdated or not call_series.list_coming(tx, series)):
        return _render_end(tx, series, outdated, l10n)
    is_retimed = "pattern" in outdated
    return l10n.card(
        l10n.words("Changed: {name}", name=call_series.name_series(tx, series, l10n)),
        l10n.text("The new times begin {at}.", at=series.starts_at) if is_retimed else None,
        _describe_earlier_times(outdated.get("pattern", ""), series, l10n),
        *describe_changes(outdated, series, l10n),
        call_series.offer_dates(tx, series, l10n),
        calls.offer_joining(series, l10n, Style.NORMAL),
    )


def _render_end(tx: Transaction, series: Series, outdated: Facts, l10n: Localizer) -> Card | None:
    """None if it was planned again for the same times."""
    cancelled = [call for call in tx.calls.list_rest(series.id) if call.cancelled_at == series.ended_at]
    new = _find_replacement(tx, cancelled[0]) if cancelled else None
    again = tx.calls.get_series(new.series_id) if new else None
    heard = outdated.get("pattern", series.pattern.write())
    if again and again.pattern.write() == heard and again.starts_at <= cancelled[0].starts_at:
        return None
    earlier = _describe_earlier_times(heard, series, l10n)
    replacement = _describe_replacement(tx, new, l10n)
    return call_series.render_ended(tx, series, l10n, earlier, replacement)


def _describe_earlier_times(written: str, series: Series, l10n: Localizer) -> Text | None:
    was = call_series.name_pattern(Pattern.read(written), l10n) if written else ""
    if was in ("", call_series.name_pattern(series.pattern, l10n)):
        return None
    return l10n.text("Before: {times}", Style.MUTED, times=was)


def list_events(tx: Transaction, prompt: Prompt, l10n: Localizer, url: str) -> list[Event]:
    """The events of a new call, or of the coming calls of a series."""
    if rest := tx.calls.list_rest(prompt.subject_id):
        return [calls.build_event(tx, call, l10n, url) for call in rest]
    return calls.list_events(tx, prompt, l10n, url)

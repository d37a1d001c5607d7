"""Private messages that a call or a series is new, has changed or is cancelled."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta

from bot.domain.calendar_events import Event
from bot.domain.groups.call_series import Series, SeriesPattern
from bot.domain.groups.calls import Call
from bot.domain.spelling import hash_text
from bot.facts.calls import is_for_everybody
from bot.facts.changes import Facts, find_outdated_facts
from bot.groups.cards import call_names, call_series, calls
from bot.groups.cards.call_names import write_title
from bot.notifications.changes import ChangeNotice
from bot.notifications.notification import RenderContext
from bot.notifications.options import Position, Timing
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Card, Style, Text

_LOOKED_AT = 50
"""How many of a reader's latest messages about changes are compared."""


class CallPlanned(calls.CallNotification):
    """Tells a group's people outside its channels of a new call or series."""

    name = "call-news"
    timing = Timing.IN_WORKING_HOURS

    earlier_start: str = ""
    """in ISO format. Only earlier versions set it, because they also sent this kind when a call was moved"""

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        reader = ctx.reader
        l10n = ctx.l10n
        call = tx.calls.get(self.call_id)
        if call is None or call.ends_at <= tx.now:
            return None
        if series := tx.calls.get_series(call.id):
            has_calls = call_series.list_coming(tx, series)
            return call_series.render_series(tx, series, reader, l10n) if has_calls else None
        if self.earlier_start:
            outdated = find_outdated_facts({"start": self.earlier_start}, list_call_facts(call))
            return _render_changed(ctx, call, outdated)
        return None if call.cancelled_at else calls.render_call(tx, call, l10n, reader=reader)

    def render_expired(self, ctx: RenderContext) -> Card | None:
        return _render_old_news(ctx, self.call_id)

    def list_calendar_events(self, ctx: RenderContext) -> list[Event]:
        return _list_coming_events(ctx, self.call_id)

    @classmethod
    def list_channel_groups(cls, tx: Transaction, subject_id: int) -> list[int]:
        return calls.list_group_ids(tx, subject_id)


class CallChangeNotice(ChangeNotice):
    """The base class of messages about a change to a call or a series.

    People in a channel get them too, because an edited message there notifies nobody.
    """

    position = Position.FIRST

    def name_topic(self, ctx: RenderContext) -> str:
        return calls.name_call_topic(ctx, self.subject_id)

    def explain(self, ctx: RenderContext) -> Text:
        return calls.explain_message(ctx, self.subject_id)

    def _is_overtaken(self, ctx: RenderContext, series_id: int | None) -> bool:
        """Whether this change was sent and another has followed. The first message must not mix the two."""
        subjects = {(self.name, self.subject_id), (CallSeriesChanged.name, series_id)}
        kinds = (CallChanged.name, CallSeriesChanged.name)
        latest = ctx.tx.messages.list_sent_to(ctx.reader.id, _LOOKED_AT, kinds)
        sent = {one.key: at for one, at in latest if (one.kind, one.subject_id) in subjects}
        if ctx.key not in sent:
            return False
        waiting = (one.prompt for one in ctx.tx.deliveries.list_pending_for(ctx.reader.id))
        is_followed = any((one.kind, one.subject_id) in subjects for one in waiting)
        return is_followed or sent[ctx.key] < max(sent.values())


class CallChanged(CallChangeNotice):
    """Tells a group's people that a call is cancelled, or has a new time, length, link or place."""

    name = "call-changed"

    def render(self, ctx: RenderContext) -> Card | None:
        call = ctx.tx.calls.get(self.subject_id)
        if call is None or call.ends_at <= ctx.tx.now or self._is_overtaken(ctx, call.series_id):
            return None
        outdated = find_outdated_facts(self.previous_facts, list_call_facts(call))
        return _render_changed(ctx, call, outdated) if outdated else None

    def render_expired(self, ctx: RenderContext) -> Card | None:
        return calls.render_outcome(ctx, self.subject_id)

    def list_calendar_events(self, ctx: RenderContext) -> list[Event]:
        return calls.list_events(ctx, self.subject_id)


class CallSeriesChanged(CallChangeNotice):
    """Tells a group's people that a series has ended, or has new times or a new length, link or place."""

    name = "series-changed"

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        series = tx.calls.get_series(self.subject_id)
        outdated = find_outdated_facts(self.previous_facts, list_series_facts(series)) if series else {}
        if series is None or not outdated or self._is_overtaken(ctx, series.id):
            return None
        if series.ended_at and ("ended" in outdated or not call_series.list_coming(tx, series)):
            return _render_end(tx, series, outdated, l10n)
        is_retimed = "pattern" in outdated
        return l10n.card(
            l10n.words("Changed: {name}", name=call_series.name_series(tx, series, l10n)),
            l10n.text("The new schedule starts on {at}.", at=series.starts_at) if is_retimed else None,
            l10n.paragraph(series.place) if series.place and "place" not in outdated else None,
            _describe_earlier_times(outdated.get("pattern", ""), series, l10n),
            *describe_changes(outdated, series, l10n),
            _describe_first_at_place(tx, series, l10n) if "place" in outdated else None,
            call_series.offer_dates(tx, series, l10n),
            calls.offer_joining(series, l10n, Style.NORMAL),
        )

    def render_expired(self, ctx: RenderContext) -> Card | None:
        return _render_old_news(ctx, self.subject_id)

    def list_calendar_events(self, ctx: RenderContext) -> list[Event]:
        return _list_coming_events(ctx, self.subject_id)


def _list_shared_facts(subject: Call | Series) -> Facts:
    link = hash_text(subject.link) if subject.link else ""
    place = hash_text(subject.place) if subject.place else ""
    return {"minutes": str(subject.length // timedelta(minutes=1)), "link": link, "place": place}


def list_call_facts(call: Call) -> Facts:
    cancelled = "yes" if call.cancelled_at else ""
    return {**_list_shared_facts(call), "start": call.starts_at.isoformat(), "cancelled": cancelled}


def list_series_facts(series: Series) -> Facts:
    ended = series.ended_at.isoformat() if series.ended_at else ""
    return {**_list_shared_facts(series), "pattern": series.pattern.to_text(), "ended": ended}


def describe_changes(outdated: Facts, subject: Call | Series, l10n: Localizer) -> list[Text]:
    """Says whether the length, the link or the place is new."""
    lines = []
    if "minutes" in outdated:
        was = calls.name_length(timedelta(minutes=int(outdated["minutes"])), l10n)
        now = calls.name_length(subject.length, l10n)
        lines.append(l10n.text("The duration is now {length} instead of {was}.", length=now, was=was))
    if "link" in outdated:
        has_link = l10n.text("The link to join has changed.")
        lines.append(has_link if subject.link else l10n.text("The link to join has been removed."))
    if "place" in outdated:
        has_place = l10n.text("The location is now {place}.", place=subject.place)
        lines.append(has_place if subject.place else l10n.text("The location has been removed."))
    return lines


def _find_replacement(tx: Transaction, cancelled: Call) -> Call | None:
    """The first call or series that a lead has planned since this call was cancelled."""
    if cancelled.cancelled_at is None:
        return None
    coming = tx.calls.list_upcoming([cancelled.group_id])
    announced = (call for call in coming if call.id > cancelled.id and call.series_id in (None, call.id))
    if is_for_everybody(tx, cancelled.group_id):  # a concert does not replace a rehearsal
        announced = (call for call in announced if call.topic == cancelled.topic)
    return next((call for call in announced if call.planned_at >= cancelled.cancelled_at), None)


def _describe_replacement(tx: Transaction, call: Call | None, l10n: Localizer) -> Text | None:
    if call is None:
        return None
    if series := tx.calls.get_series(call.series_id):
        times = call_series.name_pattern(series.pattern, l10n)
        return l10n.text("New calls have been scheduled: {times}", times=times)
    return l10n.text("A new call has been scheduled for {at}", at=call.starts_at)


def _render_changed(ctx: RenderContext, call: Call, outdated: Facts) -> Card | None:
    """None if it was cancelled and planned again for the same time."""
    tx = ctx.tx
    l10n = ctx.l10n
    new = _find_replacement(tx, call)
    if new and new.starts_at.isoformat() == outdated.get("start", call.starts_at.isoformat()):
        return None
    lines = [] if call.cancelled_at else describe_changes(outdated, call, l10n)
    if was := outdated.get("start"):
        lines.insert(
            0, l10n.text("Previously scheduled for {was}.", Style.MUTED, was=datetime.fromisoformat(was))
        )
    card = calls.render_call(tx, call, l10n, *lines, _describe_replacement(tx, new, l10n), reader=ctx.reader)
    title = write_title(tx, call, call_names.CHANGED, l10n)
    return card if call.cancelled_at else replace(card, title=title)


def _render_end(tx: Transaction, series: Series, outdated: Facts, l10n: Localizer) -> Card | None:
    """None if it was planned again for the same times."""
    cancelled = [
        call for call in tx.calls.list_remaining_in_series(series.id) if call.cancelled_at == series.ended_at
    ]
    new = _find_replacement(tx, cancelled[0]) if cancelled else None
    again = tx.calls.get_series(new.series_id) if new else None
    heard = outdated.get("pattern", series.pattern.to_text())
    if again and again.pattern.to_text() == heard and again.starts_at <= cancelled[0].starts_at:
        return None
    earlier = _describe_earlier_times(heard, series, l10n)
    replacement = _describe_replacement(tx, new, l10n)
    return call_series.render_ended(tx, series, l10n, earlier, replacement)


def _describe_first_at_place(tx: Transaction, series: Series, l10n: Localizer) -> Text | None:
    """Says when a new place begins, if the next call still has another."""
    coming = call_series.list_coming(tx, series)
    first = next((call for call in coming if call.place == series.place), None)
    if first is None or first == coming[0]:
        return None
    return l10n.text("This change applies from {at}.", at=first.starts_at)


def _describe_earlier_times(written: str, series: Series, l10n: Localizer) -> Text | None:
    was = call_series.name_pattern(SeriesPattern.from_text(written), l10n) if written else ""
    if was in ("", call_series.name_pattern(series.pattern, l10n)):
        return None
    return l10n.text("Previously: {times}", Style.MUTED, times=was)


def _render_old_news(ctx: RenderContext, call_id: int) -> Card | None:
    """After its first call, the message of a series names no date, so that it needs no further edit."""
    tx = ctx.tx
    l10n = ctx.l10n
    series = tx.calls.get_series(call_id)
    if series is None:
        return calls.render_outcome(ctx, call_id)
    if series.ended_at:
        return call_series.render_ended(tx, series, l10n)
    title = call_series.name_series(tx, series, l10n)
    place = l10n.paragraph(series.place) if series.place else None
    return l10n.card(title, place, call_series.offer_dates(tx, series, l10n))


def _list_coming_events(ctx: RenderContext, call_id: int) -> list[Event]:
    """The events of a new call, or of the coming calls of a series."""
    if rest := ctx.tx.calls.list_remaining_in_series(call_id):
        return [calls.build_event(ctx.tx, call, ctx.l10n, ctx.url) for call in rest]
    return calls.list_events(ctx, call_id)

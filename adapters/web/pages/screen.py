"""The screen in the room: the current item, the time left, a vote or its result, and a QR code."""

from __future__ import annotations

from dataclasses import replace
from functools import lru_cache

from starlette.routing import Route

from adapters.text.times import format_relative_time
from adapters.web.parts.hall import (
    build_hall,
    build_topic,
    describe_gathering,
    describe_time_left,
    list_fresh_results,
)
from adapters.web.site import Site
from adapters.web.visits import Content, Visit
from bot.domain.expecting import expect
from bot.domain.instants import to_local
from bot.domain.meetings.time_spent import has_night_passed
from bot.domain.profiles import Kind
from bot.domain.prose import escape_plain_text
from bot.domain.votes.votes import Result, Vote
from bot.facts.hall import is_show_of_hands
from bot.facts.votes import find_shown_figures, read_vote
from bot.ports import Transaction
from bot.views import plain
from bot.votes.cards.questions import describe_question
from bot.votes.cards.results import describe_outcome, name_outcome, render_chart

MOST_BARS = 6
MOST_EARLIER = 2
"""Fresh results that fit under the item or the vote."""
REQUEST = 200
"""Characters of a report's request that fit on the screen."""
_TONES = {Result.PASSED: "good", Result.AGREED: "good", Result.DECIDED: "good", Result.NOT_PASSED: "wrong"}
_KINDS = {"no": "against", "abstain": "none"}


def routes(site: Site) -> list[Route]:
    return [site.route("/meetings/{number:int}/screen", "screen.html", build_page, confirmed=True)]


def build_page(tx: Transaction, number: int, visit: Visit) -> Content | None:
    """Times are in the meeting's own zone."""
    meeting = tx.meetings.get(number)
    if meeting is None:
        return None
    visit = replace(visit, zone=meeting.zone)
    hall = build_hall(tx, meeting, visit)
    item, vote, counted = (hall["item"], hall["vote"], hall["counted"]) if hall else (None, None, None)
    held = read_vote(tx, vote["number"]) if vote else None
    if held and not item and has_night_passed(expect(held.opened_at), tx.now, tx.sessions.of_meeting(number)):
        vote = held = None
    address = visit.url + (f"/votes/{vote['number']}" if vote else f"/meetings/{meeting.id}")
    is_coming = meeting.starts_at > tx.now and meeting.dropped_at is None
    topic = build_topic(tx, meeting, item, visit) if item else None
    in_full = counted if not vote else None
    fresh = [other for other in list_fresh_results(tx, meeting) if other != in_full]
    return {
        "number": meeting.id,
        "title": visit.l10n.title(meeting),
        "away": format_relative_time(meeting.starts_at, tx.now, visit.l10n.language) if is_coming else "",
        "hall": hall,
        "panel": vote,
        "is_welcome": hall and not (item or counted or (held and is_show_of_hands(tx, held))),
        "room": describe_gathering(tx, meeting, visit.l10n) if hall else None,
        "clock": f"{to_local(tx.now, meeting.zone):%H:%M}",
        "left": describe_time_left(tx, item, visit) if item else "",
        "topic": topic,
        "request": visit.l10n.prose(escape_plain_text(topic.request)).excerpt(REQUEST) if topic else "",
        "result": _build_result(tx, in_full, visit) if in_full else None,
        "earlier": [_build_result(tx, other, visit) for other in fresh[:MOST_EARLIER]],
        "has_ended": hall is None and meeting.dropped_at is None and not is_coming,
        "address": address.partition("://")[2],
        "code": draw_qr_code(address),
    }


def _build_result(tx: Transaction, vote: Vote, visit: Visit) -> Content:
    """A result with the figures that the vote's secrecy allows."""
    l10n = visit.l10n
    outcome = expect(vote.result)
    figures = find_shown_figures(tx, vote)
    is_motion = vote.rule.kind is Kind.MOTION
    result: Content = {
        "question": describe_question(vote.rule, l10n),
        "outcome": plain(name_outcome(outcome, l10n) if figures else describe_outcome(tx, vote, l10n)),
        "tone": _TONES.get(outcome, ""),
        "winners": describe_outcome(tx, vote, l10n) if figures and not is_motion else (),
        "caption": "",
        "bars": (),
        "turnout": "",
    }
    if figures is None:
        return result
    chart = render_chart(vote.rule, figures, l10n)
    most = max(1, *(count for _, count in chart.bars))
    kinds = [_KINDS.get(option.key, "bar") if is_motion else "bar" for option in vote.rule.options]
    bars = [
        (label, count, 100 * count // most, kind)
        for (label, count), kind in zip(chart.bars, kinds, strict=False)
    ]
    return result | {
        "caption": "" if is_motion else chart.title,
        "bars": bars if len(bars) <= MOST_BARS else sorted(bars, key=lambda bar: -bar[1])[:MOST_BARS],
        "turnout": l10n.words(
            "{cast} of {eligible} have voted", cast=figures.cast, eligible=figures.eligible
        ),
    }


@lru_cache(maxsize=8)
def draw_qr_code(address: str) -> str:
    """A QR code as SVG."""
    import segno  # noqa: PLC0415 - most processes never need it

    return segno.make_qr(address, error="m").svg_inline(omitsize=True, border=3)

"""The screen in the meeting room: the current item, the time left, a vote or its result, and a QR code.

`build_hall` supplies the state of the running meeting, and returns None before and after it. A show of hands
is a short vote among those who are present. Live updates call `build_page` too, to refresh the screen.
"""

from dataclasses import replace
from functools import lru_cache

from starlette.routing import Route

from adapters.text.times import format_relative_time
from adapters.web.parts.hall import (
    HOUR,
    build_hall,
    build_topic,
    describe_attendance,
    describe_time_left,
    list_recent_results,
)
from adapters.web.site import Site
from adapters.web.visits import Content, Visit
from bot.domain.counting.motion import ABSTAIN, NO, YES
from bot.domain.expecting import expect
from bot.domain.instants import to_local
from bot.domain.markdown_writing import escape_plain_text
from bot.domain.meetings.agenda import Item
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.time_spent import has_night_passed
from bot.domain.profiles import Kind
from bot.domain.votes.votes import Result, Vote
from bot.facts.decisions import list_decisions
from bot.facts.hall import is_show_of_hands
from bot.facts.vote_figures import find_shown_figures
from bot.facts.votes import read_vote
from bot.minutes.cards.decisions import build_decision_badge
from bot.ports import Transaction
from bot.views import plain
from bot.votes.cards.questions import describe_question
from bot.votes.cards.results import describe_outcome, name_outcome, render_chart

MAX_BARS = 6
MAX_EARLIER_RESULTS = 2
"""How many other recent results fit below the item or the vote."""
REQUEST_EXCERPT_LENGTH = 200
"""How many characters of a report's request to the meeting fit on the screen."""
_RESULT_TONES = {
    Result.PASSED: "good",
    Result.AGREED: "good",
    Result.DECIDED: "good",
    Result.NOT_PASSED: "wrong",
}
_BAR_STYLES = {"no": "against", "abstain": "none"}
"""The styles of a motion's bars, by the key of their option."""


def routes(site: Site) -> list[Route]:
    return [site.route("/meetings/{number:int}/screen", "screen.html", build_page, confirmed=True)]


def build_page(tx: Transaction, number: int, visit: Visit) -> Content | None:
    """Builds the screen, with times in the meeting's own zone. Returns None if there is no such meeting."""
    meeting = tx.meetings.get(number)
    if meeting is None:
        return None
    visit = replace(visit, zone=meeting.zone)
    hall = build_hall(tx, meeting, visit)
    item = hall["item"] if hall else None
    panel = hall["vote"] if hall else None  # the dict for the open vote that the room is dealing with
    counted_vote = hall["counted"] if hall else None  # the vote that has just ended under this item
    open_vote = read_vote(tx, panel["number"]) if panel else None
    # Before the day's first item, do not show a vote that has been open since an earlier day.
    if (
        open_vote
        and not item
        and has_night_passed(expect(open_vote.opened_at), tx.now, tx.sessions.of_meeting(number))
    ):
        panel = open_vote = None
    decision = _find_latest_decision(tx, meeting, item, open_vote, counted_vote) if hall else None
    recent_results = list_recent_results(tx, meeting)
    if decision:
        if counted_vote and counted_vote.result is Result.NO_QUORUM:  # the decision has taken its place
            recent_results = [other for other in recent_results if other != counted_vote]
        panel = open_vote = counted_vote = None
    path = f"/votes/{panel['number']}" if panel else f"/meetings/{meeting.id}"
    url = visit.url + path
    is_coming = meeting.starts_at > tx.now and meeting.cancelled_at is None
    # The group's report if the item is about one, and otherwise the item's background.
    topic = build_topic(tx, meeting, item, visit) if item else None
    # An open vote takes the place of the latest result.
    main_result = None if panel else counted_vote
    result = _build_result(tx, main_result, visit) if main_result else None
    other_results = [other for other in recent_results if other != main_result]
    return {
        "number": meeting.id,
        "title": visit.l10n.title(meeting),
        "away": format_relative_time(meeting.starts_at, tx.now, visit.l10n.language) if is_coming else "",
        "hall": hall,
        "panel": panel,
        # The screen says welcome until an item begins, a result is in, or a show of hands opens.
        "is_welcome": hall
        and not (item or counted_vote or decision or (open_vote and is_show_of_hands(tx, open_vote))),
        "room": describe_attendance(tx, meeting, visit.l10n) if hall else None,
        "clock": f"{to_local(tx.now, meeting.zone):%H:%M}",
        "left": describe_time_left(tx, item, visit) if item else "",
        "topic": topic,
        "request": (
            visit.l10n.prose(escape_plain_text(topic.request)).excerpt(REQUEST_EXCERPT_LENGTH)
            if topic
            else ""
        ),
        "result": result or (_build_decision(decision, visit) if decision else None),
        "earlier": [_build_result(tx, other, visit) for other in other_results[:MAX_EARLIER_RESULTS]],
        "has_ended": hall is None and meeting.cancelled_at is None and not is_coming,
        "address": url.partition("://")[2],  # without "https://"
        "code": render_qr_code(url),
    }


def _find_latest_decision(
    tx: Transaction, meeting: Meeting, item: Item | None, open_vote: Vote | None, counted_vote: Vote | None
) -> Entry | None:
    """Returns the item's decision that was recorded last, unless a vote has opened or ended since.

    An open vote gives way only to counted hands.
    """
    decisions = (d for d in list_decisions(tx, meeting) if d.item_id == (item.id if item else None))
    latest = max(decisions, key=lambda decision: (decision.at, decision.id), default=None)
    if latest is None or latest.at <= tx.now - HOUR or (counted_vote and counted_vote.ended_at > latest.at):
        return None
    if open_vote and (latest.count is None or expect(open_vote.opened_at) >= latest.at):
        return None
    return latest


def _build_decision(decision: Entry, visit: Visit) -> Content:
    """Describes a decision without ballots like a result. Counted hands are its bars."""
    outcome, tone = build_decision_badge(decision, visit.l10n)
    hands = decision.count.hands if decision.count else None
    counts = {YES: hands.yes, NO: hands.no, ABSTAIN: hands.abstain} if hands else {}
    highest_count = max(1, max(counts.values(), default=0))
    return {
        "question": (decision.text,),
        "outcome": outcome,
        "tone": _RESULT_TONES.get(decision.result, tone) if decision.result else tone,
        "winners": (),
        "caption": "",
        "bars": [
            (
                visit.l10n.name("choice", key).capitalize(),
                count,
                100 * count // highest_count,
                _BAR_STYLES.get(key, "bar"),
            )
            for key, count in counts.items()
        ],
        "turnout": visit.l10n.words("Show of hands") if hands else "",
    }


def _build_result(tx: Transaction, vote: Vote, visit: Visit) -> Content:
    """Describes a result, with the figures that the vote's secrecy allows.

    Each bar is a label, a count, a percentage of the longest bar, and a style.
    """
    l10n = visit.l10n
    outcome = expect(vote.result)
    # None if the counts may not be shown, or if the vote is a consensus call.
    figures = find_shown_figures(tx, vote)
    is_motion = vote.rule.kind is Kind.MOTION  # a yes/no question
    result: Content = {
        "question": describe_question(vote.rule, l10n),
        "outcome": plain(name_outcome(outcome, l10n) if figures else describe_outcome(tx, vote, l10n)),
        "tone": _RESULT_TONES.get(outcome, ""),
        "winners": describe_outcome(tx, vote, l10n) if figures and not is_motion else (),
        "caption": "",
        "bars": (),
        "turnout": "",
    }
    if figures is None:
        return result
    chart = render_chart(vote.rule, figures, l10n)
    highest_count = max(1, *(count for _, count in chart.bars))
    styles = [_BAR_STYLES.get(option.key, "bar") if is_motion else "bar" for option in vote.rule.options]
    bars = [
        (label, count, 100 * count // highest_count, style)
        for (label, count), style in zip(chart.bars, styles, strict=False)
    ]
    if len(bars) > MAX_BARS:  # keep those with the highest counts
        bars = sorted(bars, key=lambda bar: -bar[1])[:MAX_BARS]
    return result | {
        "caption": "" if is_motion else chart.title,
        "bars": bars,
        "turnout": l10n.words(
            "{cast} of {eligible} have voted", cast=figures.cast, eligible=figures.eligible
        ),
    }


@lru_cache(maxsize=8)
def render_qr_code(url: str) -> str:
    """Returns a QR code as inline SVG."""
    import segno  # noqa: PLC0415 - most processes never need it

    return segno.make_qr(url, error="m").svg_inline(omitsize=True, border=3)

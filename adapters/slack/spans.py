"""Renders spans as Slack's rich text.

Rich text is literal: members cannot add mentions or styles, and only complete addresses become links.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from itertools import groupby
from typing import Any, assert_never
from zoneinfo import ZoneInfo

from adapters.slack import COMMAND
from adapters.slack.shortening import MOST_PARTS, MOST_SECTIONS
from adapters.text.card_text import prepare_paragraph, shorten_text
from adapters.text.directions import isolate_rtl_names
from adapters.text.prose import MAX_URL_LENGTH
from bot.domain.people.people import Platform
from bot.domain.prose import Run
from bot.domain.zones import describe_zone
from bot.phrases import Localizers
from bot.views import Code, Language, Link, Moment, Person, Span, Spans, Strong, Typed

Json = dict[str, Any]

NOTHING = "–"
QUOTE = "> "
"""Begins each line of a quotation in members' text."""
LONGEST_CONTEXT = 2000
LONGEST_PART = 3000
LAST_TIMESTAMP = 10**11
DATE = "{date_short_pretty}, {time}"
BOLD, CODE = {"bold": True}, {"code": True}

_ADDRESS = re.compile(r"(?:https?://|mailto:)[^\s<>]+")
_CHANNEL = re.compile(r"https://slack\.com/app_redirect\?team=(?P<team>\w+)&channel=(?P<channel>\w+)")
_PART = re.compile(rf".{{1,{LONGEST_PART}}}(?:(?<=\s)|\Z)|.{{{LONGEST_PART}}}", re.DOTALL)


@dataclass(frozen=True, slots=True)
class Place:
    """The workspace in which a card appears, and the time zone for plain text."""

    team: str
    localizers: Localizers
    zone: str = "UTC"
    command: str = COMMAND

    def typed(self, words: str) -> str:
        """What people type for the command `words`."""
        return f"{self.command} {words}"

    def colon(self, language: Language) -> str:
        """The separator between a label and its value."""
        return self.localizers(language).words(": ")


def format_instant(at: datetime, zone: str) -> str:
    """Formats a time with the place of an IANA zone, or in UTC if the zone is unknown."""
    try:
        local = at.astimezone(ZoneInfo(zone))
    except (KeyError, ValueError, OSError, OverflowError):
        local = at.astimezone(UTC)
        zone = "UTC"
    return f"{local:%Y-%m-%d %H:%M} {describe_zone(zone)}"


def write_channel_link(team: str, channel: str) -> str:
    """The address that opens a channel. In its own workspace, a link to it appears as “#name”."""
    return f"https://slack.com/app_redirect?team={team}&channel={channel}"


def render_plain(text: str, most: int) -> Json:
    """A text object that shows its text literally, including emoji names."""
    return {
        "type": "plain_text",
        "text": shorten_text(isolate_rtl_names(text), most) if text.strip() else NOTHING,
        "emoji": False,
    }


def render_context(text: str) -> Json:
    """A note in small type."""
    return {"type": "context", "elements": [render_plain(text, LONGEST_CONTEXT)]}


def render_section(parts: list[Json]) -> Json:
    """A rich text with one section."""
    return {"type": "rich_text", "elements": [{"type": "rich_text_section", "elements": parts}]}


def render_label(words: str) -> Json:
    """A line that labels what follows."""
    return render_section(_render_literal(words if words.strip() else NOTHING, BOLD))


def write_runs(runs: Iterable[Run]) -> list[Json]:
    """Members' words. Neighbours that look alike become one part, because Slack counts the parts."""
    alike = groupby((run for run in runs if run.text), lambda run: replace(run, text=""))
    joined = (replace(look, text="".join(run.text for run in same)) for look, same in alike)
    return [part for run in joined for part in _write_run(run)]


def _write_run(run: Run) -> list[Json]:
    style = {name: True for name, is_set in (("bold", run.bold), ("italic", run.italic)) if is_set}
    link = {"type": "link", "url": run.url} if run.url else {}
    return [part | link for part in _render_literal(run.text, style)]


def render_lines(lines: list[Spans], place: Place, kind: str = "rich_text_section") -> list[Json]:
    """Renders a rich text with a section for each line."""
    sections = [{"type": kind, "elements": parts} for line in lines if (parts := render_spans(line, place))]
    return [{"type": "rich_text", "elements": sections[:MOST_SECTIONS]}] if sections else []


def render_spans(spans: Spans, place: Place) -> list[Json]:
    parts: list[Json] = []
    for span in prepare_paragraph(spans):
        parts += _render_span(span, place)
    return parts[:MOST_PARTS]


def _render_span(span: Span, place: Place) -> list[Json]:
    match span:
        case str():
            return _render_literal(span)
        case Strong():
            return _render_literal(span.text, BOLD)
        case Code():
            return _render_literal(span.text, CODE)
        case Typed():
            return _render_literal(place.typed(span.text), CODE)
        case Link():
            return _render_link(span, place)
        case Person(name=name, references=references):
            here = (
                user
                for platform, team, user in references
                if (platform, team) == (Platform.SLACK, place.team)
            )
            user = next(here, None)
            return [{"type": "user", "user_id": user}] if user else _render_literal(name)
        case Moment():
            return [_render_date(span.at, place)]
        case _:
            assert_never(span)


def _render_link(link: Link, place: Place) -> list[Json]:
    if len(link.url) > MAX_URL_LENGTH or not _ADDRESS.fullmatch(link.url):
        return _render_literal(link.text)
    if (named := _CHANNEL.fullmatch(link.url)) and named["team"] == place.team:
        return [{"type": "channel", "channel_id": named["channel"]}]
    return [{"type": "link", "url": link.url, "text": shorten_text(link.text or link.url, LONGEST_PART)}]


def _render_literal(text: str, style: Json | None = None) -> list[Json]:
    part: Json = {"type": "text", "text": text}
    if style:
        part["style"] = style
    if 0 < len(text) <= LONGEST_PART:
        return [part]
    return [part | {"text": words} for words in _PART.findall(text)]


def render_date_text(at: datetime, place: Place, pattern: str = DATE) -> Json:
    """The same as `_render_date` for a section or a context, where only mrkdwn can show it."""
    date = _render_date(at, place)
    if date["type"] != "date":
        return render_plain(date["text"], LONGEST_CONTEXT)
    return {"type": "mrkdwn", "text": f"<!date^{date['timestamp']}^{pattern}|{date['fallback']}>"}


def _render_date(at: datetime, place: Place) -> Json:
    """A time that Slack shows in each reader's zone, unless its year is out of Slack's range."""
    timestamp, words = int(at.timestamp()), format_instant(at, place.zone)
    if not 0 <= timestamp < LAST_TIMESTAMP:
        return {"type": "text", "text": words}
    return {"type": "date", "timestamp": timestamp, "format": DATE, "fallback": words}

"""Whole parts of the minutes as one text, which the command `correct` replaces. Results and tables stay."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from bot.domain.groups.updates import Update
from bot.domain.meetings.minutes import MinutesPart
from bot.domain.prose import Lines, ProseLine, Run, normalise_lines, split_into_lines, write_markdown
from bot.domain.titled_links import spell_out_lines
from bot.minutes.cards.parts import render_remark
from bot.minutes.cards.persons import hide_persons
from bot.minutes.texts import Kind, Original, Texts
from bot.phrases import Localizer
from bot.views import Card, Element, Link, Prose, Span, Strong, Style, Text, plain

WITH_REPORTS = (MinutesPart.AGENDA, MinutesPart.UPDATES)
_SHOWN_BY_LINE = (MinutesPart.MEETING, MinutesPart.DECISIONS)
"""The sheet makes sentences and rows of these, so they cannot have lists."""


def list_fixed(part: MinutesPart, drafted: Card) -> list[Element]:
    """What no text replaces: tables and results. A vote keeps an empty place for its question."""
    if part is MinutesPart.ELECTIONS:
        return [*drafted.body]
    if part is MinutesPart.VOTES:
        pairs = zip((None, *drafted.body), drafted.body, strict=False)
        return [Text((), drafted.language) if _is_heading(before) else one for before, one in pairs]
    return [element for element in drafted.body if not isinstance(element, Text | Prose)]


def write_part(part: MinutesPart, drafted: Card, l10n: Localizer, shown: Card | None = None) -> str:
    """The Markdown of a part, without results, tables and names. `shown` is the part after a correction."""
    left_out = (*list_fixed(part, drafted), render_remark(l10n))
    elements = hide_persons(element for element in (shown or drafted).body if element not in left_out)
    return "\n\n".join(filter(None, (write_markdown(_list_lines(element)) for element in elements)))


def _is_heading(element: Element | None) -> bool:
    return isinstance(element, Text) and element.style is Style.SUBHEADING


def _list_lines(element: Element) -> Lines:
    match element:
        case Prose(lines=lines):
            return lines
        case Text(spans=spans) if _is_heading(element):
            return (ProseLine((Run(plain(spans)),), is_heading=True),)
        case Text(spans=spans):
            return normalise_lines(split_into_lines(map(_make_run, spans)))
        case _:
            return ()


def _make_run(span: Span) -> Run:
    return Run(plain((span,)), bold=isinstance(span, Strong), url=span.url if isinstance(span, Link) else "")


def find_part_text(texts: Texts, part: MinutesPart, drafted: Card, l10n: Localizer) -> Original:
    """The original of a part: the secretariat's text, or else the drafted one."""
    return texts.find_part(part) or Original(Kind.PART, part, write_part(part, drafted, l10n), "")


def find_replacement(texts: Texts, part: MinutesPart, drafted: Card, l10n: Localizer) -> Card | None:
    """The part in the secretariat's words; None if this language reads the drafted one."""
    if not texts.list_rows(Kind.PART.of(part)):
        return None
    original = find_part_text(texts, part, drafted, l10n)
    if not (original.language or texts.is_translated(original, l10n.language)):
        return None
    prose = l10n.prose(texts.read(original, l10n.language))
    words: list[Element] = [prose] if prose.lines else []
    if part in _SHOWN_BY_LINE:
        words = [l10n.paragraph(line) for line in spell_out_lines(prose.lines).splitlines()]
    if texts.lacks_translation(original, l10n.language):
        words.append(render_remark(l10n))
    return replace(drafted, body=(*words, *list_fixed(part, drafted)))


def drop_reports(texts: Texts, replaced: Card, reports: Sequence[Update], l10n: Localizer) -> Card:
    """A replaced part without the lines that it has copied from these reports."""
    wordings = (wording for report in reports for wording in _list_wordings(texts, report))
    copied = {line.plain_text for wording in wordings for line in l10n.prose(wording).lines}

    def drop(lines: Iterable[ProseLine]) -> Lines:  # a request follows its label
        return tuple(
            line for line in lines if copied.isdisjoint((line.plain_text, line.plain_text.partition(": ")[2]))
        )

    body = (replace(one, lines=drop(one.lines)) if isinstance(one, Prose) else one for one in replaced.body)
    return replace(replaced, body=tuple(body))


def _list_wordings(texts: Texts, report: Update) -> Iterator[str]:
    for original in (texts.find_report(report), texts.find_request(report)):
        yield original.recorded
        yield from (row.text or "" for row in texts.list_rows(original.key))

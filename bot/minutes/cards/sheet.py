"""Lays out the parts of the minutes as one sheet, with each outcome under its item.

The lists at the top are made from the same words as the items, so the two never disagree.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from unicodedata import bidirectional

from bot.domain.meetings.minutes import Edition, MinutesPart
from bot.domain.prose import ProseLine, Run
from bot.minutes.cards.attendance import render_participants
from bot.minutes.cards.course import Day
from bot.minutes.cards.parts import NO_ITEM
from bot.minutes.cards.persons import list_names, show_persons
from bot.minutes.cards.summary import Outcome, Summary
from bot.minutes.references import read_decisions, read_item_number
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import (
    Card,
    Divider,
    Element,
    Fields,
    Link,
    Prose,
    Spans,
    Strong,
    Style,
    Table,
    Text,
    join_facts,
    join_sentences,
    plain,
)


@dataclass(slots=True)
class _Passage:
    """A heading with everything up to the next one. The first passage of a part may have no heading."""

    heading: Spans
    body: list[Element] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class _Matter:
    """A vote, an election, a decision or an action."""

    item: str
    body: Sequence[Element]
    """what is printed under its item"""
    question: Spans = ()
    result: Spans = ()
    """without it, the matter is not in the list of decisions"""
    name: str = ""
    """of a vote, whose question is printed unless it is the title of its item"""
    statement: Spans = ()
    title: str = ""
    """of an election, which is printed unless it is the title of its item"""


@dataclass(frozen=True, slots=True)
class Sheet:
    tx: Transaction
    parts: Mapping[MinutesPart, Card]
    summary: Summary
    edition: Edition
    l10n: Localizer
    url: str | None
    """the address of Plenary's pages; None if the reader cannot reach them"""
    has_replaced_agenda: bool = False
    """whether one text replaces all items. The outcomes then come before it"""

    def render_head(self, state: Spans) -> list[Element]:
        stored = self.parts[MinutesPart.MEETING].body
        sentences = [element.spans for element in stored if isinstance(element, Text)]
        if self.edition is Edition.MEMBERS:
            offices = (pair for element in stored if isinstance(element, Fields) for pair in element.pairs)
            named = ((office, list_names(self.tx, people)) for office, people in offices)
            sentences += [(*self._say_labelled(office, names), ".") for office, names in named if names]
        lines = (join_sentences(*sentences), join_sentences(self.summary.participation, state))
        return [*show_persons(self.tx, (self.l10n.paragraph(*line) for line in lines), self.edition)]

    def render_body(self) -> list[Element]:
        decided = [*self._list_votes(), *self._list_elections(), *self._list_decisions()]
        body = (
            *self._render_decisions(decided),
            *self._render_part(self.parts[MinutesPart.ACTIONS]),
            *(self._render_one_text(decided) if self.has_replaced_agenda else self._render_items(decided)),
            *self._render_unreached(),
            *self._render_part(self.parts[MinutesPart.UPDATES]),
        )
        counts = show_persons(self.tx, self._render_counts(), self.edition)
        return [*show_persons(self.tx, body, self.edition), *self._render_participants(), *counts]

    def say_numbering(self) -> Spans:
        """Explains a gap between the numbers of the items."""
        headings = (passage.heading for passage in _split_passages(self.parts[MinutesPart.AGENDA].body))
        numbers = {*filter(None, map(read_item_number, headings)), *self.summary.course.unreached}
        if all(str(place + 1) in numbers for place in range(len(numbers))):
            return ()
        return self.l10n.minutes.say("Items keep their numbers from the agenda; empty ones are left out.")

    def _render_decisions(self, matters: Sequence[_Matter]) -> list[Element]:
        ordered = sorted(matters, key=lambda matter: (matter.item == NO_ITEM, matter.item.zfill(9)))
        rows = [
            (one.item, one.statement or one.question or one.name, one.result) for one in ordered if one.result
        ]
        header = (
            self.l10n.minutes.words("Item"),
            self.l10n.minutes.words("Decision"),
            self.l10n.minutes.words("Result"),
        )
        if not rows:
            return []
        return [self.l10n.minutes.text("Decisions", Style.HEADING), self.l10n.table(header, rows)]

    def _render_part(self, card: Card) -> list[Element]:
        return [self._render_heading((card.title,)), *card.body] if card.body else []

    def _render_heading(self, spans: Spans) -> Text:
        return self.l10n.paragraph(*spans, style=Style.HEADING)

    def _render_one_text(self, decided: Sequence[_Matter]) -> list[Element]:
        outcomes = (element for matter in decided for element in self._render_matter(matter, ""))
        first = self.l10n.card(self.l10n.minutes.words("Votes and decisions"), *outcomes)
        return [*self._render_part(first), *self._render_part(self.parts[MinutesPart.AGENDA])]

    def _render_items(self, decided: Sequence[_Matter]) -> Iterator[Element]:
        agenda = self.parts[MinutesPart.AGENDA]
        waiting = [*decided, *self._list_actions()]
        for beginning, passage in self._order_by_day(_split_passages(agenda.body)):
            yield from beginning
            number = read_item_number(passage.heading)
            own = [matter for matter in waiting if matter.item == number]
            waiting = [matter for matter in waiting if matter.item != number]
            yield self._render_heading(passage.heading or (agenda.title,))
            if number in self.summary.course.unreached:
                yield self.l10n.minutes.text("This item was not reached.")
            yield from _run_in_leads(passage.body)
            for matter in own:
                yield from self._render_matter(matter, plain(passage.heading))
        if others := [matter for matter in waiting if matter in decided]:
            yield self.l10n.minutes.text("Other votes and decisions", Style.HEADING)
            for matter in others:
                yield from self._render_matter(matter, "")

    def _order_by_day(self, passages: Sequence[_Passage]) -> Iterator[tuple[list[Element], _Passage]]:
        """Each passage with the line that begins its day, if there are several days.

        A passage without a day stays after the one before it.
        """
        days: dict[date, tuple[Day, list[_Passage]]] = {}
        day = Day(date.min, "")
        for passage in passages:
            day = self.summary.course.days.get(read_item_number(passage.heading), day)
            days.setdefault(day.date, (day, []))[1].append(passage)
        has_several = len(days.keys() - {date.min}) > 1
        for _, (day, (first, *others)) in sorted(days.items()):
            line: list[Element] = [Divider(), self.l10n.paragraph(Strong(day.title))]
            yield line if has_several and day.title else [], first
            yield from (([], passage) for passage in others)

    def _render_unreached(self) -> Iterator[Element]:
        if headings := self.summary.course.unreached.values():
            yield self.l10n.minutes.text("Items that were not reached", Style.HEADING)
            yield from (self.l10n.paragraph(*heading) for heading in headings)

    def _render_matter(self, matter: _Matter, heading: str) -> Iterator[Element]:
        if matter.name and not heading.endswith(f". {plain(matter.question)}"):
            yield self.l10n.paragraph(*self._say_labelled(Strong(matter.name), matter.question))
        if matter.title and not heading.endswith(f". {matter.title}"):
            yield self.l10n.paragraph(Strong(matter.title))
        yield from matter.body

    def _say_labelled(self, label: str | Strong, text: Spans) -> Spans:
        return self.l10n.minutes.say("{label}: {text}", label=label, text=text) if text else (label,)

    def _list_votes(self) -> Iterator[_Matter]:
        for passage, outcome in _pair_passages(self.parts[MinutesPart.VOTES], self.summary.votes):
            name = plain(passage.heading)
            match passage.body:
                case _ if outcome is None:
                    yield _Matter(NO_ITEM, passage.body, name=name)
                case [Text(spans=question), Text() as result, *rest]:
                    body = (*self._add_proof(result, outcome), *rest)
                    yield _Matter(outcome.item, body, question, outcome.result, name, outcome.statement)
                case _:
                    counted = self._add_proof(self.l10n.paragraph(*outcome.result), outcome)
                    yield _Matter(outcome.item, (*passage.body, *counted), (), outcome.result, name)

    def _list_elections(self) -> Iterator[_Matter]:
        for passage, outcome in _pair_passages(self.parts[MinutesPart.ELECTIONS], self.summary.elections):
            title = plain(passage.heading)
            if outcome:
                body = (*passage.body, *self._add_proof(self.l10n.paragraph(), outcome))
                yield _Matter(outcome.item, body, passage.heading, outcome.result, title=title)
            elif title != self._name_counts():
                yield _Matter(NO_ITEM, passage.body, title=title)

    def _name_counts(self) -> str:
        return self.l10n.minutes.words("How the elections were counted")

    def _render_counts(self) -> Iterator[Element]:
        """Versions up to release 0.3.0 end with the arithmetic of their elections."""
        for passage in _split_passages(self.parts[MinutesPart.ELECTIONS].body):
            if plain(passage.heading) == self._name_counts():
                yield self._render_heading(passage.heading)
                yield from passage.body

    def _add_proof(self, result: Text, outcome: Outcome) -> list[Text]:
        """The result with a link to its arithmetic, if the reader can follow one."""
        links = [
            Link(one.text, self.url + one.url) for one in outcome.link if self.url and isinstance(one, Link)
        ]
        spans = join_sentences(result.spans, join_facts(*((link,) for link in links)))
        return [replace(result, spans=spans)] if spans else []

    def _list_decisions(self) -> Iterator[_Matter]:
        added = Outcome(NO_ITEM, self.l10n.minutes.say("Agreed in the room"))
        for reference, text in read_decisions(self.parts[MinutesPart.DECISIONS]):
            outcome = self.summary.decisions.get(reference, added)
            label = Strong(outcome.label or self.l10n.minutes.words("Decision"))
            lines = filter(None, (self._say_labelled(label, (text,)), outcome.numbers))
            body = [self.l10n.paragraph(*line) for line in lines]
            yield _Matter(outcome.item, body, (text,), outcome.result)

    def _list_actions(self) -> Iterator[_Matter]:
        label = Strong(self.l10n.minutes.words("Action"))
        for table in (
            element for element in self.parts[MinutesPart.ACTIONS].body if isinstance(element, Table)
        ):
            for item, text, owner in table.rows:
                line = self.l10n.paragraph(*self._say_labelled(label, (*text, " — ", *owner)))
                yield _Matter(plain(item), (line,))

    def _render_participants(self) -> Iterator[Element]:
        stored = self.parts[MinutesPart.ATTENDANCE].body
        if stored:
            yield self.l10n.minutes.text("Who took part", Style.HEADING)
        for element in stored:
            if isinstance(element, Table):
                yield from render_participants(self.tx, element, self.edition, self.l10n)
            else:
                yield element


def _split_passages(body: Sequence[Element]) -> list[_Passage]:
    passages = [_Passage(())]
    for element in body:
        if isinstance(element, Text) and element.style is Style.SUBHEADING:
            passages.append(_Passage(element.spans))
        else:
            passages[-1].body.append(element)
    return [passage for passage in passages if passage.heading or passage.body]


def _pair_passages(card: Card, outcomes: Mapping[str, Outcome]) -> Iterator[tuple[_Passage, Outcome | None]]:
    """Each passage with its outcome. A result stays in the minutes if a correction removes its passage."""
    missing = dict(outcomes)
    for passage in _split_passages(card.body):
        yield passage, missing.pop(plain(passage.heading), None)
    for name, outcome in missing.items():
        yield _Passage((name,)), outcome


def _run_in_leads(body: Sequence[Element]) -> list[Element]:
    """Puts a bold line such as “Discussion.” at the beginning of the paragraph below it."""
    joined: list[Element] = []
    for element in body:
        match joined[-1:], element:
            case [Text(spans=(Strong(text=lead),))], Prose(lines=(first, *rest)) if _is_plain(first):
                line = replace(first, runs=(Run(lead, bold=True), Run(" "), *first.runs))
                joined[-1] = replace(element, lines=(line, *rest))
            case _:
                joined.append(element)
    return joined


def _is_plain(line: ProseLine) -> bool:
    """A bold line would also give its direction to a paragraph that runs from right to left."""
    is_leftwards = bidirectional((line.plain_text or " ")[0]) in ("R", "AL")
    return not (line.marker or line.is_heading or line.is_row or is_leftwards)

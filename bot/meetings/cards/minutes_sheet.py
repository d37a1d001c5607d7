"""Lays out the corrected parts of the minutes as one sheet, with each outcome under its item.

The lists at the top are made from the same corrected words as the items, so the two never disagree.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from bot.domain.meetings.minutes import Edition, Part
from bot.domain.prose import ProseLine, Run
from bot.meetings.cards.minutes_attendance import list_participants
from bot.meetings.cards.minutes_corrections import read_item_number
from bot.meetings.cards.minutes_decisions import read_decisions
from bot.meetings.cards.minutes_parts import NO_ITEM
from bot.meetings.cards.minutes_persons import list_names, show_persons
from bot.meetings.cards.minutes_summary import Outcome, Summary
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import (
    Card,
    Element,
    Fields,
    Link,
    Prose,
    Spans,
    Strong,
    Style,
    Table,
    Text,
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


@dataclass(frozen=True, slots=True)
class Sheet:
    tx: Transaction
    parts: Mapping[Part, Card]
    summary: Summary
    edition: Edition
    speech: Speech
    url: str | None
    """the address of Plenary's pages; None if the reader cannot reach them"""

    def render_head(self, state: Spans) -> list[Element]:
        stored = self.parts[Part.MEETING].body
        sentences = [element.spans for element in stored if isinstance(element, Text)]
        if self.edition is Edition.MEMBERS:
            offices = (pair for element in stored if isinstance(element, Fields) for pair in element.pairs)
            named = ((office, list_names(self.tx, people)) for office, people in offices)
            sentences += [(*self._say_labelled(office, names), ".") for office, names in named if names]
        lines = (join_sentences(*sentences), join_sentences(self.summary.participation, state))
        return [*show_persons(self.tx, (self.speech.paragraph(*line) for line in lines), self.edition)]

    def render_body(self) -> list[Element]:
        decided = [*self._list_votes(), *self._list_elections(), *self._list_decisions()]
        body = (
            *self._render_decisions(decided),
            *self._render_part(self.parts[Part.ACTIONS]),
            *self._render_items(decided),
            *self._render_part(self.parts[Part.UPDATES]),
        )
        return [*show_persons(self.tx, body, self.edition), *self._render_participants()]

    def say_numbering(self) -> Spans:
        """Explains a gap between the numbers of the items."""
        headings = (passage.heading for passage in _split_passages(self.parts[Part.AGENDA].body))
        numbers = list(filter(None, map(read_item_number, headings)))
        if all(number == str(place) for place, number in enumerate(numbers, 1)):
            return ()
        return self.speech.say("Items keep their numbers from the agenda; empty ones are left out.")

    def _render_decisions(self, matters: Sequence[_Matter]) -> list[Element]:
        ordered = sorted(matters, key=lambda matter: (matter.item == NO_ITEM, matter.item.zfill(9)))
        rows = [(one.item, one.question or one.name, one.result) for one in ordered if one.result]
        header = (self.speech.words("Item"), self.speech.words("Decision"), self.speech.words("Result"))
        if not rows:
            return []
        return [self.speech.text("Decisions", Style.HEADING), self.speech.table(header, rows)]

    def _render_part(self, card: Card) -> list[Element]:
        return [self._render_heading((card.title,)), *card.body] if card.body else []

    def _render_heading(self, spans: Spans) -> Text:
        return self.speech.paragraph(*spans, style=Style.HEADING)

    def _render_items(self, decided: Sequence[_Matter]) -> Iterator[Element]:
        agenda = self.parts[Part.AGENDA]
        waiting = [*decided, *self._list_actions()]
        for passage in _split_passages(agenda.body):
            number = read_item_number(passage.heading)
            own = [matter for matter in waiting if matter.item == number]
            waiting = [matter for matter in waiting if matter.item != number]
            yield self._render_heading(passage.heading or (agenda.title,))
            yield from _run_in_leads(passage.body)
            for matter in own:
                yield from self._render_matter(matter, plain(passage.heading))
        if others := [matter for matter in waiting if matter in decided]:
            yield self.speech.text("Other votes and decisions", Style.HEADING)
            for matter in others:
                yield from self._render_matter(matter, "")

    def _render_matter(self, matter: _Matter, heading: str) -> Iterator[Element]:
        if matter.name and not heading.endswith(f". {plain(matter.question)}"):
            yield self.speech.paragraph(*self._say_labelled(Strong(matter.name), matter.question))
        yield from matter.body

    def _say_labelled(self, label: str | Strong, text: Spans) -> Spans:
        return self.speech.say("{label}: {text}", label=label, text=text) if text else (label,)

    def _list_votes(self) -> Iterator[_Matter]:
        for passage, outcome in _pair_passages(self.parts[Part.VOTES], self.summary.votes):
            name = plain(passage.heading)
            match passage.body:
                case _ if outcome is None:
                    yield _Matter(NO_ITEM, passage.body, name=name)
                case [Text(spans=question), Text() as result, *rest]:
                    body = (*self._add_proof(result, outcome), *rest)
                    yield _Matter(outcome.item, body, question, outcome.result, name)
                case _:
                    counted = self._add_proof(self.speech.paragraph(*outcome.result), outcome)
                    yield _Matter(outcome.item, (*passage.body, *counted), (), outcome.result, name)

    def _list_elections(self) -> Iterator[_Matter]:
        for passage, outcome in _pair_passages(self.parts[Part.ELECTIONS], self.summary.elections):
            title = [self.speech.paragraph(Strong(plain(passage.heading)))] if passage.heading else []
            if outcome is None:
                yield _Matter(NO_ITEM, (*title, *passage.body))
                continue
            proof = self._add_proof(self.speech.paragraph(), outcome)
            yield _Matter(outcome.item, (*title, *passage.body, *proof), passage.heading, outcome.result)

    def _add_proof(self, result: Text, outcome: Outcome) -> list[Text]:
        """The result with a link to its arithmetic, or with the arithmetic itself below it."""
        if self.url is None:
            lines = [result, self.speech.paragraph(*outcome.check, style=Style.MUTED)]
        else:
            links = tuple(Link(one.text, self.url + one.url) for one in outcome.link if isinstance(one, Link))
            lines = [replace(result, spans=join_sentences(result.spans, links))]
        return [line for line in lines if line.spans]

    def _list_decisions(self) -> Iterator[_Matter]:
        added = Outcome(NO_ITEM, self.speech.say("Agreed in the room"))
        for reference, text in read_decisions(self.parts[Part.DECISIONS]):
            outcome = self.summary.decisions.get(reference, added)
            line = self.speech.paragraph(*self._say_labelled(Strong(self.speech.words("Decision")), (text,)))
            yield _Matter(outcome.item, (line,), (text,), outcome.result)

    def _list_actions(self) -> Iterator[_Matter]:
        label = Strong(self.speech.words("Action"))
        for table in (element for element in self.parts[Part.ACTIONS].body if isinstance(element, Table)):
            for item, text, owner in table.rows:
                line = self.speech.paragraph(*self._say_labelled(label, (*text, " — ", *owner)))
                yield _Matter(plain(item), (line,))

    def _render_participants(self) -> Iterator[Element]:
        stored = self.parts[Part.ATTENDANCE].body
        if stored:
            yield self.speech.text("Who took part", Style.HEADING)
        for element in stored:
            if isinstance(element, Table):
                yield from list_participants(self.tx, element, self.edition, self.speech)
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
    return not (line.marker or line.is_heading or line.is_row)

"""People in the minutes: they are stored by id, and only the members' edition shows their names."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace
from typing import assert_never

from bot.domain.meetings.minutes import Edition
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import (
    Actions,
    Card,
    Chart,
    Divider,
    Element,
    Fields,
    Person,
    Prose,
    Span,
    Spans,
    Strong,
    Table,
    Text,
)

Change = Callable[[Span], Spans]


def keep_person(tx: Transaction, member_id: int, organisation_id: int | None, speech: Speech) -> Person:
    """A person in a stored text. Readers who may not see names read the organisation or “the secretariat”."""
    if organisation_id is None:
        return Person(speech.words("the secretariat"), member_id=member_id)
    return Person(tx.organisations.get(organisation_id).name, member_id=member_id)


def hide_persons(elements: Iterable[Element]) -> tuple[Element, ...]:
    """The elements with organisations instead of people."""

    def show(span: Span) -> Spans:
        return (span.name,) if isinstance(span, Person) else (span,)

    return tuple(_change_spans(element, show) for element in elements)


def name_persons(tx: Transaction, elements: Iterable[Element]) -> tuple[Element, ...]:
    """The elements with the current names of people. Somebody who is no longer registered stays unnamed."""

    def show(span: Span) -> Spans:
        if not isinstance(span, Person) or span.member_id is None:
            return (span,)
        try:
            name = tx.people.member(span.member_id).name
        except LookupError:  # merged with another member since
            name = ""
        return (Person(name), f" ({span.name})") if name else (span.name,)

    return tuple(_change_spans(element, show) for element in elements)


def mark_persons(elements: Iterable[Element], labels: Mapping[str, Person]) -> tuple[Element, ...]:
    """The elements with people wherever one of the labels appears, such as "Ana Reyes (Cordillera)"."""

    def show(span: Span) -> Spans:
        match span:
            case str():
                return tuple(_split_at_labels(span, labels))
            case Strong(text=text):
                return tuple(Strong(p) if isinstance(p, str) else p for p in _split_at_labels(text, labels))
            case _:
                return (span,)

    return tuple(_change_spans(_as_table(element), show) for element in elements)


def _split_at_labels(text: str, labels: Mapping[str, Person]) -> Iterator[str | Person]:
    """Splits a text at the labels, the longest first."""
    longest = max((label for label in labels if label in text), key=len, default="")
    if not longest:
        if text:
            yield text
        return
    before, _, after = text.partition(longest)
    yield from _split_at_labels(before, labels)
    yield labels[longest]
    yield from _split_at_labels(after, labels)


def _as_table(element: Element) -> Element:
    """Turns charts into tables, because labels of charts cannot contain people."""
    if not isinstance(element, Chart):
        return element
    rows = tuple(((label,), (str(number),)) for label, number in element.bars)
    return Table((element.title, "#"), rows, element.language)


def _change_spans(element: Element, change: Change) -> Element:
    def change_all(spans: Spans) -> Spans:
        return tuple(new for span in spans for new in change(span))

    match element:
        case Text(spans=spans):
            return replace(element, spans=change_all(spans))
        case Fields(pairs=pairs):
            return replace(element, pairs=tuple((label, change_all(spans)) for label, spans in pairs))
        case Table(rows=rows):
            return replace(element, rows=tuple(tuple(map(change_all, row)) for row in rows))
        case Prose() | Chart() | Divider() | Actions():
            return element
        case _:
            assert_never(element)


def show_persons(tx: Transaction, card: Card, which: Edition) -> tuple[Element, ...]:
    return name_persons(tx, card.body) if which is Edition.MEMBERS else hide_persons(card.body)

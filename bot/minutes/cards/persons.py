"""People in the minutes: they are stored by id, and only the members' edition shows their names."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace
from functools import partial
from typing import assert_never

from bot.domain.meetings.minutes import Edition
from bot.facts.people import name_organisation
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import (
    Actions,
    Chart,
    Divider,
    Element,
    Fields,
    OptionRows,
    Person,
    Prose,
    Span,
    Spans,
    Strong,
    Table,
    Text,
    join_list,
)

Change = Callable[[Span], Spans]


def keep_person(
    tx: Transaction,
    member_id: int,
    organisation_id: int | None,
    l10n: Localizer,
    meeting_id: int | None = None,
) -> Person:
    """A person in a stored text, with what readers see who may not see names: usually the organisation."""
    if organisation_id is None:
        return Person(l10n.minutes.words("the secretariat"), member_id=member_id)
    name = tx.days.list_organisations(meeting_id).get(organisation_id)
    return Person(
        name or name_organisation(tx, organisation_id) or l10n.minutes.words("a member"), member_id=member_id
    )


def keep_for_members(member_id: int) -> Person:
    """A person in a stored list of names. Readers who may not see names do not get that list."""
    return Person("", member_id=member_id)


def keep_voters(elements: Iterable[Element], l10n: Localizer) -> tuple[Element, ...]:
    """The elements of a vote without the names of people who have objected or vetoed."""

    def keep(span: Span) -> Spans:
        if isinstance(span, Person) and span.member_id is not None:
            return (replace(span, name=l10n.minutes.words("a member")),)
        return (span,)

    return tuple(_change_spans(element, keep) for element in elements)


def hide_persons(elements: Iterable[Element]) -> tuple[Element, ...]:
    """The elements with organisations instead of people, and without lists of people."""

    def show(span: Span) -> Spans:
        return (span.name,) if isinstance(span, Person) else (span,)

    return tuple(_change_spans(element, show) for element in elements if not _is_for_members(element))


def _is_for_members(element: Element) -> bool:
    rows = element.rows if isinstance(element, Table) else ()
    return any(isinstance(span, Person) and not span.name for row in rows for cell in row for span in cell)


def name_persons(tx: Transaction, elements: Iterable[Element]) -> tuple[Element, ...]:
    """The elements with the current names of people. Somebody who is no longer registered stays unnamed."""
    return tuple(_change_spans(element, partial(_name_person, tx)) for element in elements)


def list_names(tx: Transaction, people: Spans) -> Spans:
    """The names with commas between them. People without a name are left out."""
    named = (new for person in people for new in _name_person(tx, person))
    return join_list((span,) for span in named if isinstance(span, Person))


def _name_person(tx: Transaction, span: Span) -> Spans:
    if isinstance(span, Person) and span.guest_id is not None:
        name = tx.guests.list_names().get(span.guest_id, "")
        return (Person(name) if name else "—",)
    if not isinstance(span, Person) or span.member_id is None:
        return (span,)
    try:
        member = tx.people.member(span.member_id)
        name = member.name if member.has_name else ""
    except LookupError:  # merged with another member since
        name = ""
    if not name:
        return (span.name or "—",)
    if tx.community.is_club or not span.name:
        return (Person(name),)
    return Person(name), f" ({span.name})"


def mark_spans(spans: Spans, labels: Mapping[str, Person]) -> Spans:
    """The spans with people wherever one of the labels appears, such as "Ana Reyes (Cordillera)"."""
    return tuple(new for span in spans for new in _mark_span(labels, span))


def _mark_span(labels: Mapping[str, Person], span: Span) -> Spans:
    match span:
        case str():
            return tuple(_split_at_labels(span, labels))
        case Strong(text=text):
            return tuple(
                Strong(p) if isinstance(p, str) and p != ", " else p for p in _split_at_labels(text, labels)
            )
        case _:
            return (span,)


def _split_at_labels(text: str, labels: Mapping[str, Person]) -> Iterator[str | Person]:
    """Splits a text at the labels, the longest first. A short name inside another word is none."""
    for label in sorted((label for label in labels if label in text), key=len, reverse=True):
        if found := re.search(rf"(?<!\w){re.escape(label)}(?!\w)", text):
            yield from _split_at_labels(text[: found.start()], labels)
            yield labels[label]
            yield from _split_at_labels(text[found.end() :], labels)
            return
    if text:
        yield text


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
        case Prose() | Chart() | Divider() | Actions() | OptionRows():
            return element
        case _:
            assert_never(element)


def show_persons(tx: Transaction, elements: Iterable[Element], which: Edition) -> tuple[Element, ...]:
    return name_persons(tx, elements) if which is Edition.MEMBERS else hide_persons(elements)

"""Stores the people in the minutes by id, and fills in their names for the members' edition only.

In a stored version, the `name` of a member's `Person` span is not their name. It is the label that the public
reads, usually their organisation, or "" if only members may see the person at all. So members read “Ana Reyes
(Cordillera)” where the public reads “Cordillera”.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import assert_never

from bot.domain.meetings.minutes import Edition
from bot.domain.people.people import Member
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

SpanTransform = Callable[[Span], Spans]


def build_person_span(
    tx: Transaction,
    member_id: int,
    organisation_id: int | None,
    l10n: Localizer,
    meeting_id: int | None = None,
) -> Person:
    """Returns the span that stores a member by id, with their public label: usually their organisation."""
    if organisation_id is None:
        return Person(l10n.minutes.words("the secretariat"), member_id=member_id)
    name_on_meeting_day = tx.days.list_organisations(meeting_id).get(organisation_id)
    label = name_on_meeting_day or name_organisation(tx, organisation_id) or l10n.minutes.words("a member")
    return Person(label, member_id=member_id)


def build_members_only_span(member_id: int) -> Person:
    """Returns the span that stores a member in a list of names. The public does not get that list."""
    return Person("", member_id=member_id)


def anonymise_voters(elements: Iterable[Element], l10n: Localizer) -> tuple[Element, ...]:
    """Returns the elements of a vote with “a member” in place of the names of those who objected or vetoed.

    Their ids stay, so the members' edition can still name them.
    """

    def anonymise(span: Span) -> Spans:
        if isinstance(span, Person) and span.member_id is not None:
            return (replace(span, name=l10n.minutes.words("a member")),)
        return (span,)

    return tuple(_transform_spans(element, anonymise) for element in elements)


def hide_persons(elements: Iterable[Element]) -> tuple[Element, ...]:
    """Returns the elements with people's public labels, and without the tables that are for members only."""

    def replace_with_label(span: Span) -> Spans:
        return (span.name,) if isinstance(span, Person) else (span,)

    return tuple(
        _transform_spans(element, replace_with_label) for element in elements if not _is_for_members(element)
    )


def _is_for_members(element: Element) -> bool:
    """Whether it is a table with a person who has no public label, such as the table of attendance."""
    rows = element.rows if isinstance(element, Table) else ()
    return any(isinstance(span, Person) and not span.name for row in rows for cell in row for span in cell)


def fill_in_names(tx: Transaction, elements: Iterable[Element]) -> tuple[Element, ...]:
    """Returns the elements with people's current names.

    A person who is no longer registered stays unnamed.
    """
    return tuple(_transform_spans(element, partial(_fill_in_name, tx)) for element in elements)


def fill_in_spans(tx: Transaction, spans: Spans) -> Spans:
    return tuple(new for span in spans for new in _fill_in_name(tx, span))


def join_current_names(tx: Transaction, people: Spans) -> Spans:
    """Returns people's current names with commas between them. People without a name are left out."""
    return join_list((span,) for span in fill_in_spans(tx, people) if isinstance(span, Person))


def _fill_in_name(tx: Transaction, span: Span) -> Spans:
    """Returns a stored person's current name, followed by their label in a community of organisations.

    If the name is unknown, it returns the label or a dash as plain text. Other spans stay as they are.
    """
    if isinstance(span, Person) and span.guest_id is not None:
        name = tx.guests.list_names().get(span.guest_id, "")
        return (Person(name) if name else "—",)
    if not isinstance(span, Person) or span.member_id is None:
        return (span,)
    member = find_named_member(tx, span.member_id)
    if member is None or not (member.name and member.has_name):
        return (span.name or "—",)
    if tx.community.is_club or not span.name:
        return (Person(member.name),)
    return Person(member.name), f" ({span.name})"


def find_named_member(tx: Transaction, member_id: int) -> Member | None:
    """Returns the member whom stored minutes name by this id, even if their profile was merged since."""
    with suppress(LookupError):
        return tx.people.member(member_id)
    with suppress(LookupError):
        return tx.people.member(tx.log.map_merged_members()[member_id])
    return None


def replace_labels_with_persons(spans: Spans, labels: Mapping[str, Person]) -> Spans:
    """Replaces each of the `labels` in the spans, such as “Ana Reyes (Cordillera)”, with its `Person`."""
    return tuple(new for span in spans for new in _replace_labels_in_span(labels, span))


def _replace_labels_in_span(labels: Mapping[str, Person], span: Span) -> Spans:
    match span:
        case str():
            return tuple(_split_at_labels(span, labels))
        case Strong(text=text):  # the rest stays bold, except for the commas between people
            return tuple(
                Strong(piece) if isinstance(piece, str) and piece != ", " else piece
                for piece in _split_at_labels(text, labels)
            )
        case _:
            return (span,)


def _split_at_labels(text: str, labels: Mapping[str, Person]) -> Iterator[str | Person]:
    """Yields the pieces of a text, with a `Person` for each label.

    Longer labels are tried first, and a label inside another word does not count.
    """
    for label in sorted((label for label in labels if label in text), key=len, reverse=True):
        if match := re.search(rf"(?<!\w){re.escape(label)}(?!\w)", text):
            yield from _split_at_labels(text[: match.start()], labels)
            yield labels[label]
            yield from _split_at_labels(text[match.end() :], labels)
            return
    if text:
        yield text


def _transform_spans(element: Element, transform: SpanTransform) -> Element:
    def change_all(spans: Spans) -> Spans:
        return tuple(new for span in spans for new in transform(span))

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


def resolve_persons(tx: Transaction, elements: Iterable[Element], edition: Edition) -> tuple[Element, ...]:
    """Returns the elements with people's names for members, or with their labels for the public."""
    return fill_in_names(tx, elements) if edition is Edition.MEMBERS else hide_persons(elements)

"""Texts in each language, from gettext catalogues whose message ids are the English sentences.

`Localizer` is bound to one language. Placeholders may be spans, so that a translation can put a `Moment` or a
`Person` where it belongs.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from functools import cache, lru_cache
from typing import Protocol

from bot import views
from bot.domain.community import Community, choose_name
from bot.domain.groups.groups import Group
from bot.domain.instants import to_local
from bot.domain.links import LONGEST_LINK
from bot.domain.meetings.meetings import Meeting
from bot.domain.prose import Lines, quote_plain, read_plain
from bot.domain.refusal import Phrase, Refusal, ToType
from bot.domain.spelling import replace_ids
from bot.domain.vocabulary import NO_WORDS, Vocabulary
from bot.domain.zones import ZonesOf, name_zone

Value = views.Span | views.Spans | Phrase | ToType | Group | Meeting | int | datetime | date | timedelta
"""What can fill a placeholder. Groups and meetings are named in the reader's language. An instant becomes a
`Moment`, which each reader sees in their own time zone.
"""

Cell = views.Span | views.Spans | datetime
"""What a field or a cell of a table can show."""

_PLACEHOLDER = re.compile(r"\{(\w+)\}")
_SENTENCE_END = re.compile(r"(?<=[.?!])\s+")
_KEPT = 4096  # parsed sentences to keep, in all languages


class Catalogue(Protocol):
    """The texts of one language, with the interface of gettext."""

    def __hash__(self) -> int: ...
    def gettext(self, message: str) -> str: ...
    def ngettext(self, one: str, many: str, count: int) -> str: ...
    def pgettext(self, context: str, message: str) -> str: ...


@dataclass(frozen=True, slots=True)
class Label:
    """The text of a button, with its command and the values that it always has."""

    text: str
    """English for today's buttons. The label of a released version is in any language."""
    command: str
    values: Mapping[str, str]


@dataclass(frozen=True, slots=True)
class Rewording:
    """Today's English label of a button, and one that it had in a released version, in any language."""

    label: str
    former: str


@dataclass(frozen=True, slots=True)
class Localizer:
    language: views.Language
    catalogue: Catalogue
    vocabulary: Vocabulary = NO_WORDS
    """words that members type in this language"""
    day: Callable[[date], str] = date.isoformat
    """writes a date in words: “31 Dec 2026”"""
    month: Callable[[date], str] = "{:%B}".format
    """names the month of a date"""
    zones_of: ZonesOf = lambda _: ()
    length: Callable[[timedelta], str] = str
    """a length of time in words: “48 hours”"""
    weekday: Callable[[date], str] = date.isoformat
    """writes a near date with its day of the week: “Tue, 6 Oct”"""
    read_markdown: Callable[[str], Lines] = read_plain
    place: Callable[[str], str] = name_zone
    """names the place of an IANA zone: “Rome”"""
    list_labels: Callable[[], Sequence[Label]] = tuple
    list_released_labels: Callable[[], Sequence[Label]] = tuple
    """the labels of released versions in all languages, which people may still type"""
    list_rewordings: Callable[[], Sequence[Rewording]] = tuple
    for_people: Localizer | None = None
    """the same language for a community of people, in which no sentence speaks of organisations"""
    for_minutes: Localizer | None = None

    @property
    def minutes(self) -> Localizer:
        """This language with the texts that are printed in minutes. Their words never change."""
        return self.for_minutes or self

    def fit(self, community: Community) -> Localizer:
        """This language with the sentences for the community's kind of members."""
        return self.for_people if self.for_people and community.is_of_people else self

    def words(self, message: str, **values: str | int | Group | Meeting) -> str:
        """A label or title, as plain text."""
        return views.plain(self.say(message, **values))

    def title(self, meeting: Meeting, *, is_dated: bool = False) -> str:
        """The name of a meeting: as the secretary typed it, or from the calendar rule.

        The latter ends with the month, unless the meeting `is_dated` by other words.
        """
        if not meeting.names:
            return meeting.title
        name, begins = choose_name(meeting.names, self.language), to_local(meeting.starts_at, meeting.zone)
        if is_dated:
            return name
        message = minutes_noop("{meeting} {month} {year}")
        title = self.minutes.words(message, meeting=name, month=self.month(begins), year=begins.year)
        return title[:1].upper() + title[1:]

    def hour(self, local: datetime | time, zone: str) -> str:
        """An hour in a zone with its place, for titles and labels, which cannot hold a `Moment`.

        Even one reader needs the place, because they may have travelled since we learnt their zone.
        """
        hour, place = f"{local:%H:%M}", self.place(zone)
        if place.startswith("UTC"):
            return f"{hour} {place}"
        return self.minutes.words(minutes_noop("{hour} ({place} time)"), hour=hour, place=place)

    def day_and_hour(self, at: datetime, zone: str) -> str:
        """The same for an instant, with its day: “Tue, 6 Oct, 14:00 (Rome time)”."""
        local = to_local(at, zone)
        return f"{self.weekday(local.date())}, {self.hour(local, zone)}"

    def join_some(self, names: Sequence[str], of: int) -> str:
        """The first names of a longer list, and how many more there are."""
        joined, more = ", ".join(names), of - len(names)
        both = gettext_noop("{names} and {count} more")
        return self.words(both, names=joined, count=more) if more > 0 else joined

    def say(self, message: str, **values: Value) -> views.Spans:
        """A sentence with its placeholders filled."""
        return self._fill(_sentence(self.catalogue, message), values)

    def count(self, one: str, many: str, count: int, **values: Value) -> views.Spans:
        """A sentence that depends on a number, which is available as {count}."""
        pieces = _pieces(self.catalogue.ngettext(one, many, count))
        return self._fill(pieces, {**values, "count": count})

    def count_words(self, one: str, many: str, count: int, **values: Value) -> str:
        """The same as plain text."""
        return views.plain(self.count(one, many, count, **values))

    def count_text(
        self, one: str, many: str, count: int, style: views.Style = views.Style.NORMAL, **values: Value
    ) -> views.Text:
        """The same as a paragraph."""
        return views.Text(self.count(one, many, count, **values), self.language, style)

    def count_more(self, count: int) -> list[views.Text]:
        """The line after a list that is cut: how many more there are. Nothing if there are none."""
        line = self.count_text("and {count} more", "and {count} more", count, views.Style.MUTED)
        return [line] if count > 0 else []

    def name(self, context: str, message: str) -> str:
        """The name of something whose translation depends on its context, such as a role or a choice."""
        return self.names(context, message)[0]

    def names(self, context: str, message: str) -> tuple[str, ...]:
        """Every name that members may type. Translators separate them by "|"; the first one is shown."""
        return _alternatives(self.catalogue.pgettext(context, message))

    def list_wordings(self, label: str) -> tuple[str, ...]:
        """A button's translated label, and the labels that it had before. People may type any of them."""
        return (label, *_index_rewordings(self.catalogue, self.list_rewordings).get(label, ()))

    def phrase(self, phrase: Phrase) -> views.Spans:
        """A sentence that the domain chose."""
        return self.say(phrase.message, **phrase.values)

    def split_phrase(self, phrase: Phrase) -> tuple[views.Spans, views.Spans]:
        """The first sentence without its full stop, and the rest."""
        first, *others = _SENTENCE_END.split(self.catalogue.gettext(phrase.message), 1)
        return (
            self._fill(_pieces(first.removesuffix(".")), phrase.values),
            self._fill(_pieces(others[0]), phrase.values) if others else (),
        )

    def write_command(self, verb: str, *rest: str | int | Phrase) -> views.Typed:
        words = (views.plain(self.phrase(part)) if isinstance(part, Phrase) else str(part) for part in rest)
        return views.Typed(" ".join((self.name("verb", verb), *words)))

    def text(self, message: str, style: views.Style = views.Style.NORMAL, **values: Value) -> views.Text:
        return views.Text(self.say(message, **values), self.language, style)

    def paragraph(self, *spans: views.Span, style: views.Style = views.Style.NORMAL) -> views.Text:
        """A paragraph of spans that are already translated or need no translation."""
        return views.Text(spans, self.language, style)

    def prose(self, markdown: str) -> views.Prose:
        """A member's text in its shape. Pass plain text through `quote_plain` first."""
        return views.Prose(self.read_markdown(markdown), self.language)

    def excerpt(self, text: str, characters: int) -> str:
        """How a plain text begins, in one line and with no address cut."""
        beginning = replace_ids(text)[: characters + LONGEST_LINK]
        return self.prose(quote_plain(" ".join(beginning.split()))).excerpt(characters)

    def fields(self, pairs: Iterable[tuple[str, Cell]]) -> views.Fields:
        return views.Fields(tuple((label, _fill_cell(cell)) for label, cell in pairs), self.language)

    def table(self, header: Iterable[str], rows: Iterable[Sequence[Cell]]) -> views.Table:
        return views.Table(tuple(header), tuple(tuple(map(_fill_cell, row)) for row in rows), self.language)

    def explain(self, refusal: Refusal) -> views.Text:
        """A refusal as a notice, in place of the button that would get it."""
        remedy = self.phrase(refusal.remedy) if refusal.remedy else ()
        return self.paragraph(
            *views.join_sentences(self.phrase(refusal.phrase), remedy), style=views.Style.NOTICE
        )

    def button(
        self,
        label: str,
        command: str,
        /,
        *args: str,
        style: views.Style = views.Style.NORMAL,
        form: bool = False,
        **values: str | int | Group,
    ) -> views.Button:
        """A button with an English label, which is translated. `values` fill its placeholders."""
        return views.Button(self.words(label, **values), command, args, style, form)

    def card(self, title: str, *body: views.Element | views.Button | None) -> views.Card:
        """A card whose title is already translated. Buttons are put at the end, and None is left out."""
        elements = (part for part in body if part is not None and not isinstance(part, views.Button))
        row = views.Actions(tuple(part for part in body if isinstance(part, views.Button)))
        return views.Card(title, (*elements, row), self.language)

    def _fill(self, pieces: tuple[str, ...], values: Mapping[str, Value]) -> views.Spans:
        if len(pieces) == 1:
            return pieces
        spans: list[views.Span] = []
        for index, piece in enumerate(pieces):
            if index % 2 == 0:
                spans.append(_shorten_possessive(spans, piece))
            elif index == 1 and _is_sentence(pieces) and isinstance(group := values[piece], Group):
                spans.append(group.title_in(self.language))
            else:
                spans.extend(self._spans(values[piece]))
        return tuple(filter(None, spans))  # only a text can be empty

    def _spans(self, value: Value) -> views.Spans:
        match value:
            case str():  # shows the name instead of the id of somebody who was mentioned
                return (replace_ids(value),)
            case tuple():
                return value
            case Phrase():
                return self.phrase(value)
            case ToType():
                return (self.write_command(value.verb, *value.rest),)
            case Group():
                return (value.name_in(self.language),)
            case Meeting():
                return (self.title(value),)
            case int():
                return (str(value),)
            case datetime():
                return (views.Moment(value),)
            case date():
                return (self.day(value),)
            case timedelta():
                return (self.length(value),)
            case _:
                return (value,)


def _is_sentence(pieces: tuple[str, ...]) -> bool:
    """Whether a text begins with a placeholder and ends like a sentence."""
    return not pieces[0] and pieces[-1].endswith((".", "?"))


def _shorten_possessive(before: list[views.Span], piece: str) -> str:
    """“Events’ report”, not “Events’s report”."""
    follows_s = piece.startswith("’s ") and views.plain(tuple(before)).endswith("s")
    return piece.replace("s", "", 1) if follows_s else piece


def _fill_cell(cell: Cell) -> views.Spans:
    if isinstance(cell, tuple):
        return cell
    return (views.Moment(cell) if isinstance(cell, datetime) else cell,)


@lru_cache(_KEPT)
def _sentence(catalogue: Catalogue, message: str) -> tuple[str, ...]:
    return _pieces(catalogue.gettext(message))


@lru_cache(_KEPT)
def _pieces(template: str) -> tuple[str, ...]:
    """Literal text and names of placeholders in turns, with text first and last."""
    return tuple(_PLACEHOLDER.split(template))


@lru_cache(_KEPT)
def _alternatives(words: str) -> tuple[str, ...]:
    return tuple([word.strip() for word in words.split("|")])


@cache
def _index_rewordings(
    catalogue: Catalogue, list_rewordings: Callable[[], Sequence[Rewording]]
) -> Mapping[str, Sequence[str]]:
    """The former labels by today's translated label."""
    index: dict[str, list[str]] = {}
    for rewording in list_rewordings():
        index.setdefault(catalogue.gettext(rewording.label), []).append(rewording.former)
    return index


Localizers = Callable[[views.Language], Localizer]
"""Returns the localizer of a language, or of the most similar one that has a catalogue."""


def fit_localizers(localizers: Localizers, community: Community) -> Localizers:
    return lambda language: localizers(language).fit(community)


def gettext_noop(message: str) -> str:
    """Returns `message` unchanged. It marks a text for translation that is shown elsewhere."""
    return message


def minutes_noop(message: str) -> str:
    """The same for a text that `Localizer.minutes` shows."""
    return message

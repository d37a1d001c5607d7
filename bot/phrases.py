"""Translates Plenary's texts into one language, and builds views from them.

The texts come from gettext catalogues whose message ids are the English sentences. A `Localizer`, called
`l10n` everywhere, is bound to one language. Its main methods differ in what they return:

    l10n.words("Join {group}", group=group)  # a plain `str`, for a label or a title
    l10n.say("Closes {at}.", at=deadline)    # `Spans`, to be combined with other spans
    l10n.text("Closes {at}.", at=deadline)   # a `Text`, which is a paragraph of a card

A span is a piece of a sentence, such as a string, a `Moment` or a `Person`. A placeholder can be filled with
spans, so that each translation can put them where its grammar needs them.

People may type a button's label instead of pressing it, so a `Localizer` also lists the labels.
"""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from functools import lru_cache
from typing import Protocol

from bot import views
from bot.domain.community import Community, choose_name
from bot.domain.groups.groups import Group
from bot.domain.instants import to_local
from bot.domain.links import MAX_LINK_LENGTH
from bot.domain.markdown_writing import escape_plain_text
from bot.domain.meetings.meetings import Meeting
from bot.domain.prose import Lines, parse_plain_text
from bot.domain.refusal import CommandHint, Phrase, Refusal
from bot.domain.spelling import spell_out_markup
from bot.domain.vocabulary import EMPTY_VOCABULARY, Vocabulary
from bot.domain.zones import ZoneLookup, describe_zone

PlaceholderValue = (
    views.Span | views.Spans | Phrase | CommandHint | Group | Meeting | int | datetime | date | timedelta
)
"""What can fill a placeholder. Groups and meetings are named in the reader's language. An instant becomes a
`Moment`, which each reader sees in their own time zone.
"""

Cell = views.Span | views.Spans | datetime
"""What a field or a cell of a table can show."""

_PLACEHOLDER = re.compile(r"\{(\w+)\}")
_SENTENCE_END = re.compile(r"(?<=[.?!])\s+")
_CACHE_SIZE = 4096  # parsed sentences to keep, in all languages


class Catalogue(Protocol):
    """The texts of one language, with the interface of gettext."""

    def __hash__(self) -> int: ...
    def gettext(self, message: str) -> str: ...
    def ngettext(self, one: str, many: str, count: int) -> str: ...
    def pgettext(self, context: str, message: str) -> str: ...


@dataclass(frozen=True, slots=True)
class ButtonLabel:
    """A button's label with its command, so that people can type the label instead of pressing."""

    text: str
    """In English."""
    command: str
    values: Mapping[str, str]
    """The arguments that every button with this label has, by parameter name."""


@dataclass(frozen=True, slots=True)
class Localizer:
    """The texts and formats of one language.

    `adapters.text.catalogues` creates one for each language. It passes in the functions that format dates and
    read Markdown, because the core may not import their libraries.
    """

    language: views.Language
    catalogue: Catalogue
    vocabulary: Vocabulary = EMPTY_VOCABULARY
    """The words that the parser knows, such as the names of weekdays."""
    day: Callable[[date], str] = date.isoformat
    """Formats a date: “31 Dec 2026”."""
    month: Callable[[date], str] = "{:%B}".format
    """Returns the name of a date's month."""
    zones_of: ZoneLookup = lambda _: ()
    """Returns the IANA time zones of a country or a city, such as “Londres”."""
    list_languages: Callable[[], Mapping[str, str]] = dict
    """Returns the names of the world's languages, by codes such as "sw"."""
    day_and_month: Callable[[date], str] = date.isoformat
    """Formats a date of this year: “12 Jan”."""
    length: Callable[[timedelta], str] = str
    """Formats a duration: “48 hours”."""
    weekday: Callable[[date], str] = date.isoformat
    """Formats a near date with its day of the week: “Tue, 6 Oct”."""
    read_markdown: Callable[[str], Lines] = parse_plain_text
    """Parses Markdown into formatted lines."""
    place: Callable[[str], str] = describe_zone
    """Returns the place name of an IANA time zone: “Rome”."""
    list_labels: Callable[[], Sequence[ButtonLabel]] = tuple
    """Returns the labels of all buttons, which people may type."""
    for_people: Localizer | None = None
    """The variant for a club, whose members are people. None of its sentences mentions organisations.

    `fit` chooses it.
    """
    for_minutes: Localizer | None = None
    """The variant for the minutes of meetings. See `minutes`."""

    @property
    def minutes(self) -> Localizer:
        """The localizer for texts that are printed in minutes, whose wording never changes."""
        return self.for_minutes or self

    def fit(self, community: Community) -> Localizer:
        """Returns the variant that suits the community's members: people or organisations."""
        return self.for_people if self.for_people and community.is_club else self

    def words(self, message: str, **values: str | int | Group | Meeting) -> str:
        """Translates `message`, fills its placeholders, and returns plain text for a label or a title."""
        return views.plain(self.say(message, **values))

    def title(self, meeting: Meeting, *, is_dated: bool = False) -> str:
        """Returns a meeting's name, as the secretary typed it or as its calendar rule gives it.

        A calendar rule plans recurring meetings, and gives them `names` by language. Such a name ends with
        the month and the year. Pass `is_dated` to leave them out if the text around the name already gives
        the date.
        """
        if not meeting.names:
            return meeting.title
        title = choose_name(meeting.names, self.language)
        if not is_dated:
            month = meeting.named_month
            message = minutes_noop("{meeting} {month} {year}")
            title = self.minutes.words(message, meeting=title, month=self.month(month), year=month.year)
        return title[:1].upper() + title[1:]

    def hour(self, local: datetime | time, zone: str) -> str:
        """Formats a time of day with its time zone: “14:00 (Rome time)”.

        It is for titles and labels, which cannot contain a `Moment`. Even a single reader needs the zone,
        because they may have travelled since we learnt theirs.
        """
        hour = f"{local:%H:%M}"
        place = self.place(zone)
        if place.startswith("UTC"):
            return f"{hour} {place}"
        return self.minutes.words(minutes_noop("{hour} ({place} time)"), hour=hour, place=place)

    def day_and_hour(self, at: datetime, zone: str) -> str:
        """Formats an instant in a time zone: “Tue, 6 Oct, 14:00 (Rome time)”."""
        local = to_local(at, zone)
        return f"{self.weekday(local.date())}, {self.hour(local, zone)}"

    def join_some(self, names: Sequence[str], total: int) -> str:
        """Joins the first names of a list that has `total` entries: “Ana, Ben and 3 more”."""
        joined = ", ".join(names)
        more = total - len(names)
        message = gettext_noop("{names} and {count} more")
        return self.words(message, names=joined, count=more) if more > 0 else joined

    def say(self, message: str, **values: PlaceholderValue) -> views.Spans:
        """Translates `message`, fills its placeholders, and returns the spans."""
        return self._fill(_translate_and_split(self.catalogue, message), values)

    def count(self, one: str, many: str, count: int, **values: PlaceholderValue) -> views.Spans:
        """Like `say`, but chooses the singular or the plural for `count`, which also fills `{count}`."""
        pieces = _split_template(self.catalogue.ngettext(one, many, count))
        return self._fill(pieces, {**values, "count": count})

    def count_words(self, one: str, many: str, count: int, **values: PlaceholderValue) -> str:
        """Like `count`, but returns plain text."""
        return views.plain(self.count(one, many, count, **values))

    def count_text(
        self,
        one: str,
        many: str,
        count: int,
        style: views.Style = views.Style.NORMAL,
        **values: PlaceholderValue,
    ) -> views.Text:
        """Like `count`, but returns a paragraph."""
        return views.Text(self.count(one, many, count, **values), self.language, style)

    def count_more(self, count: int) -> list[views.Text]:
        """Returns the line “and 3 more” for a shortened list, or no line if `count` is not positive."""
        line = self.count_text("and {count} more", "and {count} more", count, views.Style.MUTED)
        return [line] if count > 0 else []

    def name(self, context: str, message: str) -> str:
        """Translates a key within a gettext context (`msgctxt`), such as "role" or "choice"."""
        return self.names(context, message)[0]

    def names(self, context: str, message: str) -> tuple[str, ...]:
        """Returns every translation of a key that members may type.

        Translators separate them with "|". The first is the one that Plenary shows.
        """
        return _split_alternatives(self.catalogue.pgettext(context, message))

    def phrase(self, phrase: Phrase) -> views.Spans:
        """Translates a `Phrase`, which is an English message together with its placeholders' values."""
        return self.say(phrase.message, **phrase.values)

    def split_phrase(self, phrase: Phrase) -> tuple[views.Spans, views.Spans]:
        """Translates a `Phrase`, and returns its first sentence (without the full stop) and the rest."""
        first, *others = _SENTENCE_END.split(self.catalogue.gettext(phrase.message), maxsplit=1)
        first_sentence = self._fill(_split_template(first.removesuffix(".")), phrase.values)
        rest = self._fill(_split_template(others[0]), phrase.values) if others else ()
        return first_sentence, rest

    def write_command(self, verb: str, *rest: str | int | Phrase) -> views.Typed:
        """Returns a command for the reader to type, with its name translated and `rest` as arguments."""
        words = (views.plain(self.phrase(part)) if isinstance(part, Phrase) else str(part) for part in rest)
        return views.Typed(" ".join((self.name("verb", verb), *words)))

    def text(
        self, message: str, style: views.Style = views.Style.NORMAL, **values: PlaceholderValue
    ) -> views.Text:
        """Like `say`, but returns a paragraph."""
        return views.Text(self.say(message, **values), self.language, style)

    def paragraph(self, *spans: views.Span, style: views.Style = views.Style.NORMAL) -> views.Text:
        """Returns a paragraph of spans that are already translated or need no translation."""
        return views.Text(spans, self.language, style)

    def prose(self, markdown: str) -> views.Prose:
        """Parses a member's Markdown text for display. Pass plain text through `escape_plain_text` first."""
        return views.Prose(self.read_markdown(markdown), self.language)

    def excerpt(self, text: str, characters: int) -> str:
        """Returns the beginning of a plain text as one line, without cutting through a URL."""
        beginning = spell_out_markup(text)[: characters + MAX_LINK_LENGTH]
        return self.prose(escape_plain_text(" ".join(beginning.split()))).excerpt(characters)

    def fields(self, pairs: Iterable[tuple[str, Cell]]) -> views.Fields:
        return views.Fields(tuple((label, _cell_to_spans(cell)) for label, cell in pairs), self.language)

    def table(self, header: Iterable[str], rows: Iterable[Sequence[Cell]]) -> views.Table:
        return views.Table(
            tuple(header), tuple(tuple(map(_cell_to_spans, row)) for row in rows), self.language
        )

    def explain(self, refusal: Refusal) -> views.Text:
        """Renders a refusal as a notice, to show in place of a button that would be refused."""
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
        """Returns a button. It translates the English label and fills its placeholders with `values`."""
        return views.Button(self.words(label, **values), command, args, style, form)

    def card(self, title: str, *body: views.Element | views.Button | None) -> views.Card:
        """Returns a card. `title` is already translated. Buttons move to the end, and None is skipped."""
        elements = (part for part in body if part is not None and not isinstance(part, views.Button))
        row = views.Actions(tuple(part for part in body if isinstance(part, views.Button)))
        return views.Card(title, (*elements, row), self.language)

    def _fill(self, pieces: tuple[str, ...], values: Mapping[str, PlaceholderValue]) -> views.Spans:
        """Fills the placeholders of a template that `_split_template` has split."""
        if len(pieces) == 1:
            return pieces
        spans: list[views.Span] = []
        for index, piece in enumerate(pieces):
            if index % 2 == 0:  # literal text
                # Minutes keep a second full stop, because their wording must never change.
                literal = piece if self.minutes is self else _drop_second_full_stop(spans, piece)
                spans.append(_shorten_possessive(spans, literal))
                continue
            value = values[piece]
            begins_sentence = index == 1 and _is_sentence_with_leading_placeholder(pieces)
            if begins_sentence and isinstance(value, Group):
                spans.append(value.title_in(self.language))  # its name with a capital letter
            else:
                spans.extend(self._to_spans(value))
        return tuple(filter(None, spans))  # drops empty strings; other spans are always true

    def _to_spans(self, value: PlaceholderValue) -> views.Spans:
        match value:
            case str():  # a mention becomes “@Ana Reyes”, and an encoded link “title (URL)”
                return (spell_out_markup(value),)
            case tuple():
                return value
            case Phrase():
                return self.phrase(value)
            # A command that the text tells the reader to type.
            case CommandHint():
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


def _is_sentence_with_leading_placeholder(pieces: tuple[str, ...]) -> bool:
    """Whether a text begins with a placeholder and ends like a sentence."""
    return not pieces[0] and pieces[-1].endswith((".", "?"))


def _shorten_possessive(before: list[views.Span], piece: str) -> str:
    """Drops the possessive “s” after a name that ends in “s”: “Events’ report”, not “Events’s report”."""
    follows_s = piece.startswith("’s ") and views.plain(tuple(before)).endswith("s")
    return piece.replace("s", "", 1) if follows_s else piece


def _drop_second_full_stop(before: list[views.Span], piece: str) -> str:
    """Drops a sentence's full stop after a name that ends in one, such as “Relief Inc.”."""
    is_doubled = piece.startswith(".") and views.plain(tuple(before[-1:])).endswith(".")
    return piece[1:] if is_doubled else piece


def _cell_to_spans(cell: Cell) -> views.Spans:
    if isinstance(cell, tuple):
        return cell
    return (views.Moment(cell) if isinstance(cell, datetime) else cell,)


@lru_cache(_CACHE_SIZE)
def _translate_and_split(catalogue: Catalogue, message: str) -> tuple[str, ...]:
    return _split_template(catalogue.gettext(message))


@lru_cache(_CACHE_SIZE)
def _split_template(template: str) -> tuple[str, ...]:
    """Splits a template into literal text (even indexes) and placeholder names (odd indexes)."""
    return tuple(_PLACEHOLDER.split(template))


@lru_cache(_CACHE_SIZE)
def _split_alternatives(translation: str) -> tuple[str, ...]:
    return tuple([word.strip() for word in translation.split("|")])


Localizers = Callable[[views.Language], Localizer]
"""Returns the localizer of a language, or of the most similar one that has a catalogue."""


def fit_localizers(localizers: Localizers, community: Community) -> Localizers:
    """Wraps `localizers` so that each result suits the community's members; see `Localizer.fit`."""
    return lambda language: localizers(language).fit(community)


def gettext_noop(message: str) -> str:
    """Returns `message` unchanged. It marks a text for the catalogues that other code translates later."""
    return message


def minutes_noop(message: str) -> str:
    """Like `gettext_noop`, for a text that `Localizer.minutes` translates."""
    return message

"""Keeps the names and mail addresses that people have typed out of the public edition of the minutes.

Visitors read a label in place of a name: “a representative of Cedar Shelter”, “the chair” or the like. A
version stores its names with their labels, so that published minutes read the same when members change.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import assert_never

from bot.domain.meetings.minutes import Minutes
from bot.domain.people.name_spellings import RUN_SEPARATOR, NameListMatcher, fold_name
from bot.domain.prose import ProseLine
from bot.facts.meetings import find_named_chair, read_meeting
from bot.minutes.content import Content
from bot.minutes.name_grammar import (
    CHAIR_WORDS,
    drop_organisation,
    drop_repetitions,
    drop_titles,
    insert_label,
    insert_representatives,
)
from bot.phrases import Localizer, minutes_noop
from bot.ports import Transaction
from bot.views import (
    Actions,
    Chart,
    Divider,
    Element,
    Fields,
    Link,
    OptionRows,
    Prose,
    Span,
    Spans,
    Strong,
    Table,
    Text,
)

Change = Callable[[str], str]

_MAIL = re.compile(r"(?<![\w.+%\0-])(?:[\w.+%\0-]|\b['’]\b){1,200}(?:@|%40)(?:[\w\0-]+\.)+[^\W\d_][\w\0]+")
_WORD = re.compile(r"[^\W\d_]{3,}")
_CHAIR = "the chair"
_SECRETARIAT = "the secretariat"
_MEMBER = "a member"
_GUEST = "a guest"
_PHRASES = {
    _CHAIR: minutes_noop("The chair"),
    _SECRETARIAT: minutes_noop("The secretariat"),
    _MEMBER: minutes_noop("A member"),
    _GUEST: minutes_noop("A guest"),
}
"""The words for the labels that are no organisation. Versions store the keys."""
_FIRST_MARK = 0x100000
"""Unicode leaves the characters from here on to private use."""


def note_typed_names(tx: Transaction, meeting_id: int, content: Content) -> Content:
    """The content with the full names that it contains. A name stays noted after a member has changed it."""
    cards = (*content.outcomes, *(card for part in content.parts.values() for card in part))
    texts = {*content.corrections.values(), *(text for card in cards for text in _list_texts(card.body))}
    labels = _read_labels(content.typed_names or {}) | _label_people(tx, meeting_id)
    names = NameListMatcher(labels, _list_other_names(tx, meeting_id))
    found: dict[str, list[str]] = {}
    for name in sorted({name for text in texts for name in names.find(text)}):
        found.setdefault(labels[name], []).append(name)
    return replace(content, typed_names=found if found or any(map(_MAIL.search, texts)) else None)


def hide_typed_names(
    tx: Transaction, minutes: Minutes, content: Content, elements: Iterable[Element], l10n: Localizer
) -> list[Element]:
    """The elements with labels in place of names, and with “[mail address]” in place of these."""
    if minutes.number is None:
        content = note_typed_names(tx, minutes.meeting_id, content)
    if content.typed_names is None:
        return [*elements]
    labels = _read_labels(content.typed_names)
    reader = _Visitor(tx, minutes.meeting_id, labels, l10n, says_representative=minutes.says_representative)
    is_released = not isinstance(content.typed_names, Mapping)  # published minutes read as they did
    return [
        _change_element(one, reader.blank_names if is_released else reader.label_names) for one in elements
    ]


def render_for_visitors(
    tx: Transaction, meeting_id: int, texts: Iterable[str], l10n: Localizer
) -> list[Element]:
    """Markdown texts as the public edition would show them."""
    reader = _Visitor(tx, meeting_id, _label_people(tx, meeting_id), l10n)
    return [_change_element(l10n.prose(markdown), reader.label_names) for markdown in texts]


class _Visitor:
    """Writes texts as a visitor reads them."""

    def __init__(
        self,
        tx: Transaction,
        meeting_id: int,
        labels: Mapping[str, str],
        l10n: Localizer,
        *,
        says_representative: bool = True,
    ) -> None:
        self._says_representative = says_representative
        self._labels = labels
        self._others = _list_other_names(tx, meeting_id)
        self._names = NameListMatcher(labels, self._others)
        self._l10n = l10n

    def blank_names(self, text: str) -> str:
        return self._names.replace(self._blank_addresses(text), self._l10n.minutes.words("[name]"))

    def label_names(self, text: str) -> str:
        """Each label first gets a character as its mark, so that its places differ from typed words."""
        text = self._blank_addresses(text)
        marks: dict[str, str] = {}
        for name in self._names.find(text):
            mark = marks.setdefault(self._labels[name], chr(_FIRST_MARK + len(marks)))
            text = self._names.get_matcher(name).replace(text, mark)
            text = drop_titles(text, mark, with_article=self._says_representative)
        for label, mark in marks.items():
            text = self._fit_label(text, mark, label)
        return text

    def _fit_label(self, text: str, mark: str, label: str) -> str:
        if label not in _PHRASES and self._says_representative:
            one = self._l10n.minutes.words("a representative of {organisation}", organisation=label)
            several = self._l10n.minutes.words("representatives of {organisation}", organisation=label)
            return insert_representatives(text, mark, label, one, several)
        if label not in _PHRASES:
            text = drop_repetitions(drop_organisation(text, mark, label), mark, re.escape(label))
            return insert_label(text, mark, label, label)
        if label == _CHAIR:  # “the chair of Cordillera” would be somebody else
            for name in (name for name in self._others if name.split()[0] in text):
                text = drop_organisation(text, mark, name)
            text = drop_repetitions(text, mark, CHAIR_WORDS)
        words = self._l10n.minutes.words(_PHRASES[label])
        return insert_label(text, mark, words, words.lower())

    def _blank_addresses(self, text: str) -> str:
        blank = self._l10n.minutes.words("[mail address]")
        return _MAIL.sub(lambda found: blank + RUN_SEPARATOR * found[0].count(RUN_SEPARATOR), text)


def _label_people(tx: Transaction, meeting_id: int) -> dict[str, str]:
    """What visitors read for each name, by the facts of the meeting's day."""
    meeting = read_meeting(tx, meeting_id)
    named = find_named_chair(tx, meeting)
    organisations = tx.days.list_organisations(meeting_id)
    choices: dict[int, list[str]] = defaultdict(list)
    for member_id, organisation_id, role in tx.days.list_people(meeting_id):
        if (named and named.id == member_id) or (role == "chair" and not meeting.chair):
            choices[member_id].append(_CHAIR)
        elif role == "secretary" and organisation_id is None:
            choices[member_id].append(_SECRETARIAT)
        else:
            choices[member_id].append(organisations.get(organisation_id or 0) or _MEMBER)
    pairs = [(name, max(choices[member_id], key=_rank_label)) for member_id, name in tx.erasures.list_names()]
    guests = (guest.name.partition(" (")[0] for guest in tx.guests.of_meeting(meeting_id))
    pairs += [(name, _GUEST) for name in guests if name and name != meeting.chair]
    return _settle_namesakes(pair for pair in (*pairs, (meeting.chair, _CHAIR)) if "@" not in pair[0])


def _rank_label(label: str) -> tuple[bool, bool]:
    return label == _CHAIR, label != _MEMBER


def _read_labels(typed_names: Mapping[str, Sequence[str]] | Sequence[str]) -> dict[str, str]:
    """The label of each name in a version. An erasure can have given two people the same name."""
    by_label = typed_names if isinstance(typed_names, Mapping) else {_MEMBER: typed_names}
    return _settle_namesakes((name, label) for label, names in by_label.items() for name in names)


def _settle_namesakes(pairs: Iterable[tuple[str, str]]) -> dict[str, str]:
    """The label of each name. If people with one name have different ones, the name means “a member”."""
    keys: dict[str, tuple[str, ...]] = {}
    labels: dict[tuple[str, ...], str] = {}
    for name, label in pairs:
        key = keys[name] = fold_name(name)
        labels[key] = label if labels.get(key, label) == label else _MEMBER
    return {name: labels[key] for name, key in keys.items()}


def list_possible_names(tx: Transaction, meeting_id: int, elements: Iterable[Element]) -> list[str]:
    """The words that are part of somebody's name, as “May” is. Only a reader can tell what they mean."""
    text = "\n".join(_list_texts(elements)).replace(RUN_SEPARATOR, "")
    parts = {word.casefold() for name in _label_people(tx, meeting_id) for word in _WORD.findall(name)}
    words = (word for word in _WORD.finditer(text) if not word[0].islower() and word[0].casefold() in parts)
    return sorted(set(_drop_words_of_names(text, words, set(_list_other_names(tx, meeting_id)))))


def _drop_words_of_names(text: str, words: Iterable[re.Match[str]], names: set[str]) -> Iterator[str]:
    """The words of a text that are not inside one of these names."""
    surroundings: dict[str, set[tuple[int, int]]] = defaultdict(set)
    for name in names:
        for word in _WORD.finditer(name):
            surroundings[word[0]].add((word.start(), len(name) - word.end()))
    for word in words:
        around = (text[word.start() - before : word.end() + after] for before, after in surroundings[word[0]])
        if names.isdisjoint(around):
            yield word[0]


def _list_other_names(tx: Transaction, meeting_id: int) -> list[str]:
    """These stay, also if a person's name is in them: “Ana Reyes Foundation”."""
    return [
        *filter(None, tx.days.list_organisations(meeting_id).values()),
        *(name for _, name in tx.community.names),
    ]


def _list_texts(elements: Iterable[Element]) -> list[str]:
    texts: list[str] = []

    def note(text: str) -> str:
        texts.append(text)
        return text

    for element in elements:
        _change_element(element, note)
    return texts


def _change_element(element: Element, change: Change) -> Element:
    def change_all(spans: Spans) -> Spans:
        return tuple(_change_span(span, change) for span in spans)

    match element:
        case Text(spans=spans):
            return replace(element, spans=change_all(spans))
        case Prose(lines=lines):
            return replace(element, lines=tuple(_change_line(line, change) for line in lines))
        case Fields(pairs=pairs):
            return replace(element, pairs=tuple((change(label), change_all(spans)) for label, spans in pairs))
        case Table(header=header, rows=rows):
            cells = tuple(tuple(map(change_all, row)) for row in rows)
            return replace(element, header=tuple(map(change, header)), rows=cells)
        case Chart(title=title, bars=bars):
            return replace(element, title=change(title), bars=tuple((change(bar), n) for bar, n in bars))
        case Divider() | Actions() | OptionRows():
            return element
        case _:
            assert_never(element)


def _change_span(span: Span, change: Change) -> Span:
    match span:
        case str():
            return change(span)
        case Strong(text=text):
            return Strong(change(text))
        case Link(text=text, url=url):
            return replace(span, text=change(text)) if change(url) == url else change(text or url)
        case _:
            return span


def _change_line(line: ProseLine, change: Change) -> ProseLine:
    """A name may be bold only in part. A link is dropped if its address would change."""
    texts = change(RUN_SEPARATOR.join(run.text.replace(RUN_SEPARATOR, "") for run in line.runs)).split(
        RUN_SEPARATOR
    )
    runs = (
        replace(run, text=text, url=run.url if change(run.url) == run.url else "")
        for run, text in zip(line.runs, texts, strict=False)
        if text
    )
    return replace(line, runs=tuple(runs))

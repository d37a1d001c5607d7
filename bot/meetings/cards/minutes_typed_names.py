"""Keeps the names and mail addresses that people have typed out of the public edition of the minutes.

A version stores which names it contains, so that published minutes read the same when members change.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from typing import assert_never

from bot.domain.meetings.minutes import Minutes
from bot.domain.people.name_spellings import SEAM, NameList
from bot.domain.prose import ProseLine
from bot.facts.meetings import read_meeting
from bot.meetings.cards.minutes_versions import Content
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Actions, Chart, Divider, Element, Fields, Link, Prose, Span, Spans, Strong, Table, Text

Change = Callable[[str], str]

_MAIL = re.compile(r"(?<![\w.+%\0-])(?:[\w.+%\0-]|\b['’]\b){1,200}(?:@|%40)(?:[\w\0-]+\.)+[^\W\d_][\w\0]+")
_WORD = re.compile(r"[^\W\d_]{3,}")


def note_typed_names(tx: Transaction, meeting_id: int, content: Content) -> Content:
    """The content with the full names that it contains. A name stays noted after a member has changed it."""
    cards = (*content.outcomes, *(card for part in content.parts.values() for card in part))
    texts = {*content.corrections.values(), *(text for card in cards for text in _list_texts(card.body))}
    names = NameList({*_list_people(tx, meeting_id), *(content.typed_names or ())}, _list_other_names(tx))
    found = sorted({name for text in texts for name in names.find(text)})
    return replace(content, typed_names=found if found or any(map(_MAIL.search, texts)) else None)


def hide_typed_names(
    tx: Transaction, minutes: Minutes, content: Content, elements: Iterable[Element], speech: Speech
) -> list[Element]:
    """The elements with “[name]” and “[mail address]” in place of these."""
    if minutes.number is None:
        content = note_typed_names(tx, minutes.meeting_id, content)
    if content.typed_names is None:
        return [*elements]
    names = NameList(content.typed_names, _list_other_names(tx))
    no_name = speech.words("[name]")
    no_address = speech.words("[mail address]")

    def hide(text: str) -> str:
        without_addresses = _MAIL.sub(lambda found: no_address + SEAM * found[0].count(SEAM), text)
        return names.replace(without_addresses, no_name)

    return [_change_element(element, hide) for element in elements]


def list_possible_names(tx: Transaction, meeting_id: int, elements: Iterable[Element]) -> list[str]:
    """The words that are part of somebody's name, as “May” is. Only a reader can tell what they mean."""
    text = "\n".join(_list_texts(elements)).replace(SEAM, "")
    parts = {word.casefold() for name in _list_people(tx, meeting_id) for word in _WORD.findall(name)}
    words = (word for word in _WORD.finditer(text) if not word[0].islower() and word[0].casefold() in parts)
    return sorted(set(_drop_words_of_names(text, words, set(_list_other_names(tx)))))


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


def _list_people(tx: Transaction, meeting_id: int) -> set[str]:
    names = {*tx.erasures.list_names(), read_meeting(tx, meeting_id).chair or ""}
    return {name for name in names if "@" not in name}


def _list_other_names(tx: Transaction) -> list[str]:
    """These stay, also if a person's name is in them: “Ana Reyes Foundation”."""
    organisations = (one.name for one in tx.organisations.all() if not one.is_person)
    return [*organisations, *(name for _, name in tx.community.names)]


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
        case Divider() | Actions():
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
    texts = change(SEAM.join(run.text.replace(SEAM, "") for run in line.runs)).split(SEAM)
    runs = (
        replace(run, text=text, url=run.url if change(run.url) == run.url else "")
        for run, text in zip(line.runs, texts, strict=False)
        if text
    )
    return replace(line, runs=tuple(runs))

"""Repeats a correction in a similar text: a newer draft, or another language."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from difflib import SequenceMatcher
from itertools import pairwise

Lines = Sequence[str]
Pairs = dict[int, int]
"""The place of a line in one text, and its place in another."""

_SIMILAR = 0.6
"""A line is a rewording of another if they share this part of the shorter one's words."""
_TOKEN = re.compile(r"\s*(?:\w+|[^\w\s])")
_WORD = re.compile(r"\w+")


@dataclass(frozen=True, slots=True)
class Change:
    """A line that the secretariat has reworded; `own` is empty if they have struck it."""

    drafted: str
    own: str


def _match(first: Lines, second: Lines) -> SequenceMatcher[str]:
    return SequenceMatcher(None, first, second, autojunk=False)


def _count_words(line: str) -> Counter[str]:
    return Counter(_WORD.findall(line.casefold()))


def _find_similar(line: str, candidates: Mapping[int, Counter[str]]) -> int | None:
    words = _count_words(line)
    scores = {}
    for place, others in candidates.items():
        common = (words & others).total()
        if common and common >= _SIMILAR * min(words.total(), others.total()):
            scores[place] = common / max(words.total(), others.total())
    return max(scores, key=scores.__getitem__, default=None)


def pair_lines(before: Lines, after: Lines) -> Pairs:
    """The lines that are the same or reworded, in their order."""
    pairs: Pairs = {}
    for kind, start, end, first, last in _match(before, after).get_opcodes():
        if kind == "equal":
            pairs.update(zip(range(start, end), range(first, last), strict=True))
            continue
        free = {place: _count_words(after[place]) for place in range(first, last)}
        old = {place: _count_words(before[place]) for place in range(start, end)}
        for at in old:
            place = _find_similar(before[at], free)
            rest = {later: words for later, words in old.items() if later >= at}
            if place is not None and _find_similar(after[place], rest) == at:
                pairs[at] = place
                free = {later: words for later, words in free.items() if later > place}
    return pairs


def _split_tokens(line: str) -> list[str]:
    return _TOKEN.findall(f" {line}")


def strikes_words(change: Change) -> bool:
    return bool(_count_words(change.drafted) - _count_words(change.own))


def _adds_ordinary_words(change: Change) -> bool:
    """Numbers and names read the same in every language, and other words need a translation."""
    added = set(_WORD.findall(change.own)) - set(_WORD.findall(change.drafted))
    return any(word.islower() for word in added)


def _merge_words(change: Change, other: str) -> tuple[str, bool]:
    """`other` with the same change, and whether all of it had a place. Struck words go in any case."""
    base, own, tokens = map(_split_tokens, (change.drafted, change.own, other))
    blocks = _match(base, tokens).get_matching_blocks()
    places = {start + step: place + step for start, place, size in blocks for step in range(size)}
    places |= {-1: -1, len(base): len(tokens)}
    is_whole = True
    for kind, start, end, first, last in reversed(_match(base, own).get_opcodes()):
        if kind == "equal":
            continue
        struck = [places[at] for at in range(start, end) if at in places]
        has_left = _is_run(places, start - 1, max(start, end - 1))
        has_right = _is_run(places, min(start, end - 1), end)
        if has_left or has_right:
            place = places[start]
            tokens[place : place + end - start] = own[first:last]
            continue
        is_whole = False
        for place in reversed(struck):
            del tokens[place]
    return "".join(tokens).strip(), is_whole


def _is_run(places: Pairs, first: int, last: int) -> bool:
    """Whether the tokens from `first` to `last` also follow each other in the other line."""
    return all(at in places for at in range(first, last + 1)) and places[last] - places[first] == last - first


def list_displaced(own: Lines, was: Lines, now: Lines) -> list[Change]:
    """The changes to lines that the new draft no longer has in their place."""
    kept = pair_lines(was, own)
    followed = pair_lines(was, now)
    gone = (at for at in range(len(was)) if at not in followed)
    changes = (Change(was[at], own[kept[at]] if at in kept else "") for at in gone)
    return [change for change in changes if change.own != change.drafted]


def follow_facts(own: Lines, was: Lines, now: Lines, displaced: Sequence[Change] = ()) -> list[str]:
    """Makes the same changes in a corrected text as the facts have made in the drafted one.

    Struck words stay struck, also in a line that has moved. A reworded line goes when its fact goes.
    """
    kept = pair_lines(was, own)
    followed = pair_lines(was, now)
    lines = list(own)
    for at, place in kept.items():
        if at not in followed:
            lines[place] = ""
        elif now[followed[at]] != was[at]:
            lines[place] = _merge_words(Change(was[at], own[place]), now[followed[at]])[0]
    anchors = {followed[at]: kept[at] for at in followed if at in kept}
    moved = {number: _count_words(change.drafted) for number, change in enumerate(displaced)}
    known = set(followed.values())
    added: dict[int, list[str]] = defaultdict(list)
    place = len(own)
    for at in reversed(range(len(now))):
        place = anchors.get(at, place)
        if at not in known:
            number = _find_similar(now[at], moved)
            added[place].insert(0, now[at] if number is None else _repeat(displaced[number], now[at]))
    return _join(lines, added)


def _repeat(change: Change, line: str) -> str:
    return _merge_words(change, line)[0] if change.own else ""


def _join(lines: Lines, added: Mapping[int, Lines]) -> list[str]:
    """The lines that are not empty, each after those that are added in front of it."""
    joined = (new for place, line in enumerate([*lines, ""]) for new in (*added.get(place, ()), line))
    return [line for line in joined if line]


@dataclass(frozen=True, slots=True)
class Wording:
    """A text in one language, as it was drafted and as it reads now."""

    drafted: Lines
    present: Lines


@dataclass(frozen=True, slots=True)
class Carried:
    lines: Lines
    untranslated: Lines
    """the lines that are now in the language of the correction"""
    is_whole: bool
    """False if something was only added or changed in the language of the correction"""


def carry_correction(
    source: Wording, after: Lines, target: Wording, untranslated: Collection[str]
) -> Carried:
    """Repeats in `target` what has turned `source` into `after`.

    If the struck words cannot be found in a translated line, the corrected line takes its place.
    Replacing one of the `untranslated` lines of `source` is a translation, and changes nothing in `target`.
    """
    before = source.present
    edits = pair_lines(before, after)
    touched = {at for at, line in enumerate(before) if at not in edits or after[edits[at]] != line}
    other, twins = _find_twins(source, target, touched)
    translations = {before[at]: other[place] for at, place in twins.items()} | _translate_draft(
        source, target
    )
    foreign = [line for line in other if line not in target.present]
    has_common_text = not set(before).isdisjoint(other)
    carrier = _Carrier(other, twins, translations, has_common_text, foreign)
    for at in touched & edits.keys():
        carrier.reword(at, Change(before[at], after[edits[at]]))
    for struck, written in _list_gaps(edits, len(before), len(after)):
        if written and struck and all(before[at] in untranslated for at in struck):
            carrier.is_whole = False
        else:
            carrier.exchange(struck, [after[at] for at in written])
    lines = _join(carrier.lines, carrier.added)
    return Carried(lines, [line for line in lines if line in carrier.foreign], carrier.is_whole)


@dataclass(slots=True)
class _Carrier:
    """The other language's text while a correction is repeated in it."""

    lines: list[str]
    twins: Pairs
    translations: Mapping[str, str]
    has_common_text: bool
    """A text that has no line in common with the corrected one gets no additions."""
    foreign: list[str]
    """the lines that are in the language of the correction"""
    added: dict[int, list[str]] = field(default_factory=lambda: defaultdict(list))
    is_whole: bool = True

    def reword(self, at: int, change: Change) -> None:
        place = self.twins.get(at)
        if place is None:
            self.is_whole = False
            return
        merged, fits = _merge_words(change, self.lines[place])
        is_translated = self.lines[place] not in self.foreign
        if change.own in self.translations:
            self.lines[place] = self.translations[change.own]
        elif fits and is_translated:
            if merged != change.own and _adds_ordinary_words(change):
                self.is_whole = False
            self.lines[place] = merged
        elif strikes_words(change) or not is_translated:
            self.lines[place] = change.own
            self.foreign.append(change.own)
        else:
            self.is_whole = False

    def exchange(self, struck: range, written: Lines) -> None:
        places = [self.twins[at] for at in struck if at in self.twins]
        for place in places:
            self.lines[place] = ""
        spot = max((place + 1 for at, place in self.twins.items() if at < struck.stop), default=0)
        for line in written:
            if line in self.translations:
                self.added[spot].append(self.translations[line])
            elif places or self.has_common_text:
                self.added[spot].append(line)
                self.foreign.append(line)
            else:
                self.is_whole = False


def _translate_draft(source: Wording, target: Wording) -> dict[str, str]:
    twins = _pair_translations(source.drafted, target.drafted)
    return {source.drafted[at]: target.drafted[place] for at, place in twins.items()}


def _list_gaps(pairs: Pairs, length: int, other_length: int) -> Iterator[tuple[range, range]]:
    """The lines of both texts between two pairs."""
    ends = [(-1, -1), *sorted(pairs.items()), (length, other_length)]
    for (start, first), (end, last) in pairwise(ends):
        if end - start > 1 or last - first > 1:
            yield range(start + 1, end), range(first + 1, last)


def _pair_translations(lines: Lines, others: Lines) -> Pairs:
    """Drafts have the same lines in every language, unless a translated text has more or fewer."""
    if len(lines) == len(others):
        return {at: at for at in range(len(lines))}
    blocks = _match(lines, others).get_matching_blocks()
    pairs = {start + step: place + step for start, place, size in blocks for step in range(size)}
    for own, other in list(_list_gaps(pairs, len(lines), len(others))):
        if len(own) == len(other):
            pairs.update(zip(own, other, strict=True))
    return pairs


def _find_twins(source: Wording, target: Wording, touched: Collection[int]) -> tuple[list[str], Pairs]:
    """The lines of `target`, and which of them says the same as a line of `source`.

    Where that is unknown for a touched line, the passage of `source` replaces that of `target`.
    """
    here = pair_lines(source.drafted, source.present)
    there = pair_lines(target.drafted, target.present)
    across = _pair_translations(source.drafted, target.drafted)
    twins = {here[at]: there[place] for at, place in across.items() if at in here and place in there}
    for own, other in list(_list_gaps(twins, len(source.present), len(target.present))):
        found = _pair_translations([source.present[at] for at in own], [target.present[at] for at in other])
        twins |= {own[at]: other[place] for at, place in found.items()}
    lines = list(target.present)
    for own, other in reversed(list(_list_gaps(twins, len(source.present), len(lines)))):
        if other and any(at in touched for at in own):
            lines[other.start : other.stop] = [source.present[at] for at in own]
            twins = {at: place + (len(own) - len(other)) * (at >= own.stop) for at, place in twins.items()}
            twins |= {at: other.start + step for step, at in enumerate(own)}
    return lines, twins

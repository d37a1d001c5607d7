"""The notes on an item of the agenda, which several people may type at the same time."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from difflib import SequenceMatcher
from itertools import takewhile

from bot.domain.meetings.sentences import (
    Sentence,
    join_sentences,
    list_new_words,
    merge_words,
    pair_versions,
    split_sentences,
)

LONGEST_NOTES = 10_000
"""Of one item, in code points."""


def merge_notes(stored: str, base: str, written: str) -> str:
    """The stored notes with the changes of a writer who has turned `base` into `written`.

    The changes of others stay, also in the same sentence. If two people replace the same words, both
    versions of that sentence stay. Merging the same change again adds nothing.
    """
    if stored == base:
        return written
    theirs = split_sentences(stored)
    before = split_sentences(base)
    own = split_sentences(written)
    merged = _merge_versions(theirs, before, own)
    return join_sentences(_merge_sentences(*(_reword(one, merged) for one in (theirs, before, own))))


def list_additions(stored: str, written: str) -> list[str]:
    """The sentences and words of the stored notes that a writer does not have."""
    theirs = split_sentences(stored)
    own = split_sentences(written)
    known = set(own)
    older = {new: old for old, new in pair_versions(own, theirs).items()}
    additions = []
    for sentence in theirs:
        if sentence in older:
            additions += list_new_words(older[sentence].text, sentence.text)
        elif sentence.text and sentence not in known:
            additions.append(sentence.text)
    return additions


def _merge_versions(
    theirs: Sequence[Sentence], before: Sequence[Sentence], own: Sequence[Sentence]
) -> dict[Sentence, str]:
    """For each version of a sentence that others have changed, its text with the changes of both sides."""
    own_versions = {sentence: sentence for sentence in own} | pair_versions(before, own)
    stored = set(theirs)
    merged: dict[Sentence, str] = {}
    for old, their_version in pair_versions(before, theirs).items():
        own_version = own_versions.get(old)
        if own_version is None or own_version in stored:
            continue
        if text := merge_words(their_version.text, old.text, own_version.text):
            merged |= dict.fromkeys((old, their_version, own_version), text)
    return merged


def _reword(sentences: Sequence[Sentence], texts: Mapping[Sentence, str]) -> list[Sentence]:
    return [replace(sentence, text=texts.get(sentence, sentence.text)) for sentence in sentences]


def _merge_sentences(theirs: list[Sentence], before: list[Sentence], own: list[Sentence]) -> list[Sentence]:
    surplus = (Counter(before) - Counter(own)) & (Counter(theirs) - Counter(own))
    new = Counter(own) - Counter(before)
    missing = Counter({one: count for one, count in (Counter(own) - Counter(theirs)).items() if new[one]})
    old_gaps = {(one.text, one.gap) for one in before}
    merged: list[Sentence] = []
    for change, start, end, own_start, own_end in SequenceMatcher(None, theirs, own, False).get_opcodes():
        stored = theirs[start:end]
        typed = own[own_start:own_end]
        if change == "equal":
            pairs = zip(stored, typed, strict=True)
            merged += (other if (one.text, one.gap) in old_gaps else one for other, one in pairs)
            continue
        place = next((at for at, one in enumerate(stored) if surplus[one]), None)
        added = [one for one in typed if _take(missing, one)]
        kept = [one for one in stored if not _take(surplus, one)]
        if place is not None:
            merged += (*kept[:place], *added, *kept[place:])
        else:
            merged += _combine(added, kept) if own_start else (*kept, *added)
    return merged


def _combine(own: list[Sentence], theirs: list[Sentence]) -> list[Sentence]:
    """Two additions at one place: first what continues the line, then the new lines."""
    own_rest = list(takewhile(lambda one: not one.begins_line, own))
    their_rest = list(takewhile(lambda one: not one.begins_line, theirs))
    return [*own_rest, *their_rest, *own[len(own_rest) :], *theirs[len(their_rest) :]]


def _take(counts: Counter[Sentence], sentence: Sentence) -> bool:
    """Counts a sentence down; False if none was left."""
    if not counts[sentence]:
        return False
    counts[sentence] -= 1
    return True

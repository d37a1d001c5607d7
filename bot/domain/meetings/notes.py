"""Merges the notes on an agenda item, which several people may type at the same time.

This is a three-way merge by sentence. The writer, who is saving now, has edited the text `base` into their
own version. In the meantime others may have changed the stored notes, which the code calls `theirs`. A
sentence that others have reworded is merged word by word first, and then the lists of sentences are merged.
"""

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

MAX_NOTES_LENGTH = 10_000
"""The limit for each agenda item, in code points."""


def merge_notes(stored: str, base: str, written: str) -> str:
    """Returns the stored notes with the changes of a writer who has edited `base` into `written`.

    Other people's changes stay, even in the same sentence. If two people replace the same words, both
    versions of that sentence stay. Merging the same change again adds nothing.
    """
    if stored == base:
        return written
    theirs = split_sentences(stored)
    base_sentences = split_sentences(base)
    own = split_sentences(written)
    merged_texts = _merge_reworded(theirs, base_sentences, own)
    return join_sentences(
        _merge_sentences(*(_reword(sentences, merged_texts) for sentences in (theirs, base_sentences, own)))
    )


def list_additions(stored: str, written: str) -> list[str]:
    """Returns the sentences and words of the stored notes that are missing from the writer's text."""
    theirs = split_sentences(stored)
    own = split_sentences(written)
    own_sentences = set(own)
    own_version_of = {new: old for old, new in pair_versions(own, theirs).items()}
    additions = []
    for sentence in theirs:
        if sentence in own_version_of:
            additions += list_new_words(own_version_of[sentence].text, sentence.text)
        elif sentence.text and sentence not in own_sentences:
            additions.append(sentence.text)
    return additions


def _merge_reworded(
    theirs: Sequence[Sentence], base: Sequence[Sentence], own: Sequence[Sentence]
) -> dict[Sentence, str]:
    """Merges, word by word, each sentence that others have reworded and that the writer still has.

    Returns a mapping from all three versions of such a sentence to its merged text. Conflicts are left out.
    """
    own_versions = {sentence: sentence for sentence in own} | pair_versions(base, own)
    stored = set(theirs)
    merged: dict[Sentence, str] = {}
    for old, their_version in pair_versions(base, theirs).items():
        own_version = own_versions.get(old)
        if own_version is None or own_version in stored:
            continue
        if text := merge_words(their_version.text, old.text, own_version.text):
            merged |= dict.fromkeys((old, their_version, own_version), text)
    return merged


def _reword(sentences: Sequence[Sentence], texts: Mapping[Sentence, str]) -> list[Sentence]:
    return [replace(sentence, text=texts.get(sentence, sentence.text)) for sentence in sentences]


def _merge_sentences(theirs: list[Sentence], base: list[Sentence], own: list[Sentence]) -> list[Sentence]:
    """Returns `theirs` without the sentences that the writer has deleted, and with those they have added."""
    # Sentences are counted, because one can occur several times. Changes that `theirs` already has are
    # skipped.
    to_delete = (Counter(base) - Counter(own)) & (Counter(theirs) - Counter(own))
    own_additions = Counter(own) - Counter(base)
    to_add = Counter(
        {
            sentence: count
            for sentence, count in (Counter(own) - Counter(theirs)).items()
            if own_additions[sentence]
        }
    )
    old_gaps = {(sentence.text, sentence.gap) for sentence in base}
    merged: list[Sentence] = []
    for opcode, start, end, own_start, own_end in SequenceMatcher(None, theirs, own, False).get_opcodes():
        stored = theirs[start:end]
        typed = own[own_start:own_end]
        if opcode == "equal":
            # The stored white space before a sentence stays, unless the writer has changed it.
            pairs = zip(stored, typed, strict=True)
            merged += (
                stored_sentence if (sentence.text, sentence.gap) in old_gaps else sentence
                for stored_sentence, sentence in pairs
            )
            continue
        # The writer's new sentences take the position of the first one that they have deleted, if there is
        # one.
        first_deleted = next((index for index, sentence in enumerate(stored) if to_delete[sentence]), None)
        added = [sentence for sentence in typed if _decrement(to_add, sentence)]
        kept = [sentence for sentence in stored if not _decrement(to_delete, sentence)]
        if first_deleted is not None:
            merged += (*kept[:first_deleted], *added, *kept[first_deleted:])
        else:
            merged += _combine_additions(added, kept) if own_start else (*kept, *added)
    return merged


def _combine_additions(own: list[Sentence], theirs: list[Sentence]) -> list[Sentence]:
    """Orders two additions at the same position: first what continues the line, then the new lines."""
    own_continuation = list(takewhile(lambda sentence: not sentence.begins_line, own))
    their_continuation = list(takewhile(lambda sentence: not sentence.begins_line, theirs))
    return [
        *own_continuation,
        *their_continuation,
        *own[len(own_continuation) :],
        *theirs[len(their_continuation) :],
    ]


def _decrement(counts: Counter[Sentence], sentence: Sentence) -> bool:
    """Lowers the sentence's count by one. Returns False if it was already 0."""
    if not counts[sentence]:
        return False
    counts[sentence] -= 1
    return True

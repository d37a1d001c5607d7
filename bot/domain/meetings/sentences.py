"""Splits notes into sentences, and merges two versions of one sentence word by word."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from difflib import SequenceMatcher

_END_MARKS = ".!?…。！？"
_BREAK = re.compile(r"(?<=[.!?…])(?= +\S)|(?<=[。！？])(?=\w)")
_SHORT_FORM = re.compile(r"\W*\w{1,4}\.")
"""Such as “Dr.”, or the number of a list's entry."""
_TOKEN = re.compile(r"\s*(?:\w+|\S)")
_WORD = re.compile(r"\w+")


@dataclass(frozen=True, slots=True)
class Sentence:
    """A sentence, a line without an end mark, or an empty line. `gap` is the white space before it."""

    text: str
    gap: str = field(default="\n", compare=False)

    @property
    def begins_line(self) -> bool:
        return self.gap == "\n"

    @property
    def is_complete(self) -> bool:
        return self.text.endswith(tuple(_END_MARKS)) and not _SHORT_FORM.fullmatch(self.text)


def split_sentences(text: str) -> list[Sentence]:
    sentences: list[Sentence] = []
    for line in text.splitlines():
        first, *others = _BREAK.split(line.rstrip())
        sentences.append(Sentence(first))
        for other in others:
            last = sentences[-1]
            words = other.lstrip(" ")
            if last.is_complete:
                sentences.append(Sentence(words, other.removesuffix(words)))
            else:
                sentences[-1] = replace(last, text=last.text + other)
    return sentences


def join_sentences(sentences: Iterable[Sentence]) -> str:
    """A sentence that somebody is still typing ends its line, so that it can be found again."""
    text = ""
    is_complete = False
    for sentence in sentences:
        text += (sentence.gap if is_complete else "\n") + sentence.text
        is_complete = sentence.is_complete
    return text.strip()


def pair_versions(old: Sequence[Sentence], new: Sequence[Sentence]) -> dict[Sentence, Sentence]:
    """For each old sentence that is gone, the new one that has most of its words, and at least half."""
    known = set(old)
    kept = set(new)
    candidates = {one: set(_WORD.findall(one.text)) for one in new if one not in known}
    versions = {}
    for sentence in old:
        words = set(_WORD.findall(sentence.text))
        if sentence in kept or sentence in versions or len(words) <= 1 or not candidates:
            continue
        shared = {one: len(words & its_words) for one, its_words in candidates.items()}
        best = max(shared, key=shared.__getitem__)
        if 2 * shared[best] >= len(words):
            versions[sentence] = best
            del candidates[best]
    return versions


@dataclass(frozen=True, slots=True)
class _Edit:
    """`tokens` replace those of the old sentence from `start` up to `end`."""

    start: int
    end: int
    tokens: Sequence[str]

    def includes(self, other: _Edit) -> bool:
        size = len(other.tokens)
        ends = (self.tokens[:size], self.tokens[-size:])
        return self.start <= other.start and other.end <= self.end and other.tokens in ends

    def overlaps(self, other: _Edit) -> bool:
        return self.start < other.end and other.start < self.end


def merge_words(theirs: str, base: str, own: str) -> str | None:
    """A sentence with both changes; None if they replace the same words differently."""
    their_edits = _list_edits(base, theirs)
    own_edits = [e for e in _list_edits(base, own) if not any(other.includes(e) for other in their_edits)]
    their_edits = [e for e in their_edits if not any(other.includes(e) for other in own_edits)]
    if any(edit.overlaps(other) for edit in own_edits for other in their_edits):
        return None
    tokens = _list_tokens(base)
    # At the same place the writer's words come first, because they continue what the writer has saved.
    edits = sorted((*own_edits, *their_edits), key=lambda edit: (edit.start, edit.end))
    for edit in reversed(edits):
        tokens[edit.start : edit.end] = edit.tokens
    mark = _read_end_mark(theirs if _read_end_mark(own) == _read_end_mark(base) else own)
    return "".join(tokens).removeprefix(" ") + mark


def list_new_words(old: str, new: str) -> list[str]:
    """The passages of a sentence that its old version does not have."""
    passages = ("".join(edit.tokens).lstrip(_END_MARKS).strip() for edit in _list_edits(old, new))
    return [passage for passage in passages if passage]


def _list_edits(old: str, new: str) -> list[_Edit]:
    tokens = _list_tokens(new)
    changes = SequenceMatcher(None, _list_tokens(old), tokens).get_opcodes()
    return [_Edit(start, end, tokens[a:b]) for change, start, end, a, b in changes if change != "equal"]


def _list_tokens(text: str) -> list[str]:
    """Words and punctuation without the end mark. Each has the space before it, also the first."""
    return _TOKEN.findall(" " + text.removesuffix(_read_end_mark(text)))


def _read_end_mark(text: str) -> str:
    return text[len(text.rstrip(_END_MARKS).rstrip()) :]

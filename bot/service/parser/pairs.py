"""Finds the noun and the verb with which a line begins: “poll close 3”, “new poll”, “poll 3 close”."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import cache

from bot.commands.registry import Registry
from bot.domain.spelling import fold_text
from bot.home.grammar import NOUNS, Verb
from bot.reading.forms import FLAG
from bot.requests import Args

_LONGEST_NOUN = 3
"""In words: « ordre du jour »."""


@dataclass(frozen=True, slots=True)
class Pair:
    noun: str
    verb: Verb
    rest: Args
    """the words after both"""
    is_noun_first: bool


def find_pair(text: str, registry: Registry) -> Pair | None:
    words = Args.from_text(text)
    return _find_noun_first(words, registry) or _find_verb_first(words, registry)


def find_verb(word: str, registry: Registry) -> Verb | None:
    """A verb may also be written as a flag: `--help`, `--list`."""
    if word == "?":
        return Verb.HELP
    verb = _collect_words(registry, "noun verb", tuple(Verb)).get(fold_text(FLAG.sub("", word)))
    return Verb(verb) if verb else None


def _find_noun_first(words: Args, registry: Registry) -> Pair | None:
    noun, at = _find_noun(words, 0, registry)
    if not noun or at == len(words.tokens) or words.tokens[at - 1].endswith(":"):
        return None
    word, *others = words.tokens[at:]
    if len(others) == 1 and word.lstrip("#").isdecimal() and noun != "vote":  # “vote 3 list” is a ballot
        verb = None if words.is_quoted(at + 1) else find_verb(others[0], registry)
        return verb and Pair(noun, verb, Args.from_text(word, words.source), is_noun_first=True)
    begins_text = words.is_quoted(at) or (others and not word.islower())  # “update New trucks are here”
    verb = None if begins_text else find_verb(word, registry)
    return verb and Pair(noun, verb, _cut(words, at + 1), is_noun_first=True)


def _find_verb_first(words: Args, registry: Registry) -> Pair | None:
    if not words.tokens or words.is_quoted(0) or words.tokens[0].endswith(":"):
        return None
    verb = find_verb(words.tokens[0], registry)
    noun, end = _find_noun(words, 1, registry)
    return Pair(noun, verb, _cut(words, end), is_noun_first=False) if verb and noun else None


def _find_noun(words: Args, start: int, registry: Registry) -> tuple[str, int]:
    """The noun at `start` and the place after it; an empty noun if there is none."""
    nouns = _collect_words(registry, "noun", tuple(NOUNS))
    for end in range(start + 1, min(start + _LONGEST_NOUN, len(words.tokens)) + 1):
        if noun := nouns.get(fold_text(words.join(range(start, end)))):
            return noun, end
    return "", start


def _cut(words: Args, start: int) -> Args:
    rest = words.join(range(start, len(words.tokens)))
    return Args.from_text(rest.lstrip(": \u00a0\u202f"), words.source)


@cache
def _collect_words(registry: Registry, context: str, keys: Iterable[str]) -> Mapping[str, str]:
    """The key for each of its words in any language."""
    speeches = registry.speeches
    return {
        fold_text(word): key for key in keys for speech in speeches for word in speech.names(context, key)
    }

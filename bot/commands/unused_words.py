"""Finds typed words that a value would leave out, so that no command drops them silently."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import TypeVar

from bot.commands.command import Command, Takes
from bot.commands.context import Context
from bot.domain.groups.groups import find_group
from bot.domain.people.mail import split_address
from bot.domain.spelling import fold_text
from bot.domain.typed_words import split_texts
from bot.domain.zones import find_zones

T = TypeVar("T")
Split = tuple[str, str]
"""The words of a value, and those that are no part of it."""


class Watched(Mapping[str, T]):
    """Values that note which of them a handler looks at."""

    def __init__(self, values: Mapping[str, T], used: set[str]) -> None:
        self._values, self.used = values, used

    def __getitem__(self, name: str) -> T:
        self.used.add(name)
        return self._values[name]

    def __iter__(self) -> Iterator[str]:
        return iter(self._values)

    def __len__(self) -> int:
        return len(self._values)


def split_leftovers(
    ctx: Context, command: Command, values: Mapping[str, str], unplaced: Sequence[str]
) -> tuple[dict[str, str], str]:
    """The values without words that mean nothing to them, and all such words except polite ones."""
    kept, rests = dict(values), [" ".join(unplaced)]
    for param in command.params:
        if param.takes in _SPLITTERS and values.get(param.name):
            kept[param.name], rest = _SPLITTERS[param.takes](ctx, values[param.name])
            rests.append(rest)
    blank = ctx.l10n.vocabulary.blank_phrases
    return kept, " ".join(rest for rest in rests if any(blank("courtesy", split_texts(rest))))


def place_office(ctx: Context, values: Mapping[str, str], left: str) -> tuple[Mapping[str, str], str]:
    """For a form, takes an office or role without its “as” out of the person's words: “Ana Reyes chair”."""
    param = next((param for param in ctx.command.required if param.after == "as"), None)
    if param is None or param.options is None or param.name in values or "person" not in values:
        return values, left
    words = f"{values['person']} {left}".split()
    keys = {fold_text(name): key for key, label in param.options(ctx) for name in (key, label)}
    for name, key in keys.items():
        size = len(name.split())
        for office, person in ((words[-size:], words[:-size]), (words[:size], words[size:])):
            if person and fold_text(" ".join(office)) == name:
                return {**values, "person": " ".join(person), param.name: key}, ""
    return values, left


def _split_group(ctx: Context, words: str) -> Split:
    tokens = words.split()
    match = find_group(tokens, ctx.tx.groups.all())
    rest = " ".join(tokens[match.taken :])
    if match.group is None:
        return words, ""
    names = (word for name in match.group.entry.list_names() for word in split_texts(name))
    known = ctx.l10n.vocabulary.words("group", "small").union(names)
    return (words, "") if known.issuperset(split_texts(rest)) else (" ".join(tokens[: match.taken]), rest)


_BEFORE_BRACKET = re.compile(r"^[^<(\[@]*[<(\[](?=[^\s@]+@)")
"""A name in the way of mail programs: “Ana R. <ana@example.org>”."""


def _split_person(ctx: Context, words: str) -> Split:
    """Next to an address there may only be the person's name."""
    rest, address = split_address(_BEFORE_BRACKET.sub("", words))
    people = ctx.tx.people.find_by_address(address) if address and rest else ()
    names = {word for person in people for word in split_texts(person.name)}
    others = [word for word in rest.split() if not names.issuperset(split_texts(word))]
    return (address, " ".join(others)) if people and others else (words, "")


def _split_zone(ctx: Context, words: str) -> Split:
    """After a city there may only be its country: “Nairobi, Kenya”."""
    tokens = words.split()
    zones_of = ctx.l10n.zones_of
    meant = find_zones(words, ctx.now, zones_of)
    for length in range(1, len(tokens) if len(meant) == 1 else 0):
        city, rest = " ".join(tokens[:length]).rstrip(","), " ".join(tokens[length:]).strip("(). ")
        if find_zones(city, ctx.now, zones_of) == meant:
            around = ctx.l10n.vocabulary.words("clock").issuperset(split_texts(rest))
            is_part = around or zones_of(rest) or rest.casefold() in meant[0].casefold()
            return (words, "") if is_part else (city, rest)
    return words, ""


_SPLITTERS: Mapping[Takes, Callable[[Context, str], Split]] = {
    Takes.GROUP: _split_group,
    Takes.PERSON: _split_person,
    Takes.ZONE: _split_zone,
}

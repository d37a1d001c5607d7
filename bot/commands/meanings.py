"""Words after a command's name that mean another command: “item 3 accept” proposes no item."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bot.commands.command import Command
from bot.commands.parsing import place_words
from bot.domain.spelling import fold_text
from bot.phrases import Localizer
from bot.requests import Args


@dataclass(frozen=True, slots=True)
class OneOf:
    """Words in any language. `context` is their `msgctxt`."""

    context: str
    keys: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Meaning:
    """Says when the arguments of the command `word` are those of `command`.

    They are if every word belongs to a parameter of `command`, and the values have these `shapes`. The store
    is not asked, so the name of a group or meeting can only follow a keyword.
    """

    word: str
    command: str
    shapes: Mapping[str, str | OneOf]
    """by parameter: a regular expression for its whole value, or its possible words"""
    field: str = ""
    """the field in which a form of `word` sends these words; without it, no form has this meaning"""
    if_field: str = ""
    """a field that such a form must have"""
    unless_field: str = ""
    """a field that only other forms have"""


def match_meaning(
    meaning: Meaning,
    command: Command,
    args: Args,
    keywords: Mapping[str, str],
    localizers: Sequence[Localizer],
) -> Args | None:
    """The arguments for `command`, or None if they do not mean it. They match again if they are resent."""
    words = _find_words(meaning, args)
    if not words.tokens:
        return None
    values, left = place_words(command, words, keywords, {})
    shapes = meaning.shapes.items()
    if left or not all(_has_shape(values.get(name, ""), shape, localizers) for name, shape in shapes):
        return None
    return Args.from_form({**args.fields, **values}) if args.fields else args


def _find_words(meaning: Meaning, args: Args) -> Args:
    fields = args.fields
    if not fields:
        return args
    if meaning.unless_field in fields or (meaning.if_field and meaning.if_field not in fields):
        return Args()
    return Args.from_button(*fields.get(meaning.field, "").split()) if meaning.field else Args()


def _has_shape(value: str, shape: str | OneOf, localizers: Sequence[Localizer]) -> bool:
    if isinstance(shape, str):
        return re.fullmatch(shape, value) is not None
    names = (name for l10n in localizers for key in shape.keys for name in l10n.names(shape.context, key))
    return fold_text(value) in map(fold_text, (*shape.keys, *names))

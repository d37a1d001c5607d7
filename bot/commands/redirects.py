"""Redirects a command to another one if its arguments match a pattern.

For example, `item` proposes an agenda item. But “item 3 accept” does not propose one called “3 accept”; it
runs `item-step`. A module adds such rules to its router, next to its commands, and `Registry.resolve` applies
them.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bot.args import Args
from bot.commands.command import Command
from bot.commands.parsing import assign_words
from bot.domain.spelling import fold_text
from bot.phrases import Localizer


@dataclass(frozen=True, slots=True)
class OneOf:
    """A pattern that matches any of the `keys` in any language. `context` is their gettext `msgctxt`."""

    context: str
    keys: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Redirect:
    """A rule that says when the arguments of the command `typed_command` are meant for `command`.

    The rule applies if every word belongs to a parameter of `command`, and the values match the `patterns`.
    Matching does not read the database, and so knows no names. The name of a group or meeting can therefore
    only follow a keyword.
    """

    typed_command: str
    command: str
    patterns: Mapping[str, str | OneOf]
    """By parameter name, a regular expression for the whole value, or the words that it can be."""
    field: str = ""
    """For a submitted form of `typed_command`, the input whose words are matched like typed arguments.

    If it is empty, a form is never redirected.
    """
    unless_field: str = ""
    """A form that has this field is not redirected."""


def match_redirect(
    redirect: Redirect,
    command: Command,
    args: Args,
    keywords: Mapping[str, str],
    localizers: Sequence[Localizer],
) -> Args | None:
    """Returns the arguments for `command`, or None if the rule does not apply.

    The returned arguments still match the rule if they are sent again.
    """
    args_to_match = _extract_args(redirect, args)
    if not args_to_match.tokens:
        return None
    values, leftover_words = assign_words(command, args_to_match, keywords, names={})
    if leftover_words:
        return None
    for name, pattern in redirect.patterns.items():
        if not _matches_pattern(values.get(name, ""), pattern, localizers):
            return None
    return Args.from_form({**args.fields, **values}) if args.fields else args


def _extract_args(redirect: Redirect, args: Args) -> Args:
    """Returns the tokens to match: the typed ones, or those of a form's input. Empty for any other form."""
    fields = args.fields
    if not fields:
        return args
    if not redirect.field or redirect.unless_field in fields:
        return Args()
    words = fields.get(redirect.field, "").split()
    # `from_button` makes exactly one token of each word.
    return Args.from_button(*words)


def _matches_pattern(value: str, pattern: str | OneOf, localizers: Sequence[Localizer]) -> bool:
    if isinstance(pattern, str):
        return re.fullmatch(pattern, value) is not None
    names = (name for l10n in localizers for key in pattern.keys for name in l10n.names(pattern.context, key))
    return fold_text(value) in map(fold_text, (*pattern.keys, *names))

"""Reads and checks the names and the purpose that people give a group."""

from __future__ import annotations

import re
from collections.abc import Mapping
from itertools import chain, count

from bot.commands.context import Context
from bot.domain.community import Names
from bot.domain.groups.groups import Group
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.spelling import fold_text
from bot.domain.text_limits import check_length
from bot.phrases import gettext_noop
from bot.ports import Transaction
from bot.views import Line

LONGEST_NAME = 60
LONGEST_SLUG = 40
LONGEST_PURPOSE = 200
"""In code points."""
MOST_WORDS = 8
"""Longer names would not be found when they are typed."""
_LABELS = {"name": gettext_noop("Name ({language})"), "purpose": gettext_noop("Purpose ({language})")}


def list_fields(ctx: Context, name: str) -> dict[str, str]:
    """The input of a form for each language of a text: “name”, “name-fr”."""
    first, *others = ctx.tx.community.languages
    return {first: name, **{code: f"{name}-{code}" for code in others}}


def build_translations(ctx: Context, name: str, values: Mapping[str, str]) -> tuple[Line, ...]:
    """The inputs for the name or the purpose in all languages but the first."""
    _, *others = list_fields(ctx, name).items()
    return tuple(
        Line(
            field,
            ctx.l10n.words(_LABELS[name], language=ctx.l10n.name("language", code)),
            values.get(field, ""),
            optional=True,
        )
        for code, field in others
    )


def read_translated(ctx: Context, name: str, values: Mapping[str, str]) -> Names:
    """A text in each language that was given, in the community's order."""
    fields = list_fields(ctx, name)
    texts = ((code, " ".join(values.get(field, "").split())) for code, field in fields.items())
    return tuple((code, text) for code, text in texts if text)


def find_namesake(tx: Transaction, name: str) -> Group | None:
    """The group that has this name or alias, in any language. People type names with or without blanks."""
    squeezed = _squeeze(name)
    return next((g for g in tx.groups.all() if squeezed in map(_squeeze, g.entry.list_names())), None)


def _squeeze(name: str) -> str:
    return fold_text(name).replace(" ", "")


@blame_parameter("name")
def check_names(tx: Transaction, names: Names, own: Group | None = None) -> Names:
    """Refuses a name that cannot be typed or belongs to another group. `own` may keep those that it has."""
    if not names:
        raise Refusal("Enter a name for the group.")
    for _, name in (pair for pair in names if own is None or pair not in own.names):
        _check_name(name)
        other = find_namesake(tx, name)
        if other and other != own:
            raise Refusal(
                "The name “{name}” is already used by another group ({group}).",
                name=name,
                group=other,
                remedy="Give the group a unique name in every language.",
            ).offer("View group", "show", other.slug)
    return names


def _check_name(name: str) -> None:
    if not fold_text(name) or not name.isprintable():
        raise Refusal(
            "The name “{name}” cannot be used because people would not be able to type it.",
            name=name[:LONGEST_NAME],
        )
    if len(name) > LONGEST_NAME or len(name.split()) > MOST_WORDS:
        raise Refusal(
            "A name can have up to {words} words and {limit} characters.",
            words=MOST_WORDS,
            limit=LONGEST_NAME,
        )


@blame_parameter("purpose")
def check_purpose(purpose: Names) -> Names:
    for _, text in purpose:
        check_length(
            text,
            LONGEST_PURPOSE,
            phrase("The text is too long ({length} characters, and the limit is {limit})."),
        )
    return purpose


def make_slug(tx: Transaction, names: Names) -> str:
    """A unique short name made from the letters of the name, with a number if necessary."""
    letters = "-".join(re.findall("[a-z0-9]+", fold_text(names[0][1])))[:LONGEST_SLUG].strip("-0123456789")
    stem = letters or "group"
    slugs = chain([stem], (f"{stem}-{number}" for number in count(2)))
    return next(slug for slug in slugs if find_namesake(tx, slug) is None)

"""Reads and validates a group's name and purpose, in each of the community's languages.

`Names` holds one text in several languages, as (language, text) pairs. It is used for the purpose too.
"""

import re
from collections.abc import Mapping
from itertools import chain, count

from bot.commands.context import Context
from bot.domain.community import GroupKind, Names
from bot.domain.groups.groups import Group
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.spelling import fold_text
from bot.domain.text_limits import check_length
from bot.phrases import Localizers, gettext_noop
from bot.ports import Transaction
from bot.views import Line

MAX_GROUP_NAME_LENGTH = 60
MAX_SLUG_LENGTH = 40
MAX_PURPOSE_LENGTH = 200
"""In code points."""
MAX_GROUP_NAME_WORDS = 8
"""Longer names would not be found when they are typed."""
_LABELS = {"name": gettext_noop("Name ({language})"), "purpose": gettext_noop("Purpose ({language})")}


def list_language_fields(ctx: Context, name: str) -> dict[str, str]:
    """Returns the form's field name for each language, such as `{"en": "name", "fr": "name-fr"}`.

    `name` is "name" or "purpose".
    """
    first, *others = ctx.tx.community.languages
    return {first: name, **{code: f"{name}-{code}" for code in others}}


def build_translation_inputs(ctx: Context, name: str, values: Mapping[str, str]) -> tuple[Line, ...]:
    """Returns the form's inputs for the name or the purpose, in all languages but the first."""
    _, *others = list_language_fields(ctx, name).items()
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
    """Returns the name or the purpose in each language that was filled in, in the community's order."""
    fields = list_language_fields(ctx, name)
    texts = ((code, " ".join(values.get(field, "").split())) for code, field in fields.items())
    return tuple((code, text) for code, text in texts if text)


def find_group_with_name(tx: Transaction, name: str) -> Group | None:
    """Returns the group that has this name or alias in any language, or None.

    Spaces are ignored, because people type names with or without them.
    """
    normalised_name = _normalise_name(name)
    for group in tx.groups.all():
        if normalised_name in map(_normalise_name, group.entry.list_names()):
            return group
    return None


def _normalise_name(name: str) -> str:
    return fold_text(name).replace(" ", "")


@blame_parameter("name")
def check_names(
    tx: Transaction, localizers: Localizers, names: Names, renamed_group: Group | None = None
) -> Names:
    """Returns the names. Refuses a name that cannot be typed, is too long or already means something else.

    `renamed_group` is the group that is being renamed, if any. The names that it already has are not checked.
    """
    if not names:
        raise Refusal("Enter a name for the group.")
    for language, name in names:
        if renamed_group and (language, name) in renamed_group.names:
            continue
        _check_name(name)
        is_plenary = renamed_group is not None and renamed_group.kind is GroupKind.PLENARY
        if _means_everybody(tx, localizers, name) and not is_plenary:
            raise Refusal("The name “{name}” cannot be used because it means all members.", name=name)
        other = find_group_with_name(tx, name)
        if other and other != renamed_group:
            raise Refusal(
                "The name “{name}” is already used by another group ({group}).",
                name=name,
                group=other,
                remedy="Give the group a unique name in every language.",
            ).offer("View group", "show", other.slug)
    return names


def _means_everybody(tx: Transaction, localizers: Localizers, name: str) -> bool:
    """Whether people type this name to address all members, as in “announce everybody: …”."""
    translations = (localizers(code).names("audience", "everybody") for code in tx.community.languages)
    return fold_text(name) in map(fold_text, chain(["everybody"], *translations))


def _check_name(name: str) -> None:
    if not fold_text(name) or not name.isprintable():
        raise Refusal(
            "The name “{name}” cannot be used because people would not be able to type it.",
            name=name[:MAX_GROUP_NAME_LENGTH],
        )
    if len(name) > MAX_GROUP_NAME_LENGTH or len(name.split()) > MAX_GROUP_NAME_WORDS:
        raise Refusal(
            "A name can have up to {words} words and {limit} characters.",
            words=MAX_GROUP_NAME_WORDS,
            limit=MAX_GROUP_NAME_LENGTH,
        )


@blame_parameter("purpose")
def check_purpose(purpose: Names) -> Names:
    for _, text in purpose:
        check_length(
            text,
            MAX_PURPOSE_LENGTH,
            phrase("The text is too long ({length} characters, and the limit is {limit})."),
        )
    return purpose


def make_slug(tx: Transaction, names: Names) -> str:
    """Returns a unique slug made from the name in the first language, with a number added if necessary."""
    _language, name = names[0]
    words = re.findall("[a-z0-9]+", fold_text(name))
    # “Water & Sanitation 2030” becomes "water-sanitation".
    stem = "-".join(words)[:MAX_SLUG_LENGTH].strip("-0123456789") or "group"
    slugs = chain([stem], (f"{stem}-{number}" for number in count(2)))
    return next(slug for slug in slugs if find_group_with_name(tx, slug) is None)

"""Selects the translations that Plenary uses from a gettext `.po` file."""

import sys
from importlib.resources.abc import Traversable
from typing import NamedTuple

from babel.messages.pofile import read_po


class Translation(NamedTuple):
    context: str | None
    message: str
    forms: tuple[str, ...]
    """The translated text, or one text for each plural form."""
    has_plural: bool


class PoFile(NamedTuple):
    plural_rule: str
    """The C expression that chooses the plural form for a number `n`."""
    translations: list[Translation]


def read_po_file(file: Traversable) -> PoFile:
    """Reads a catalogue, and leaves out the translations that are incomplete or marked as fuzzy."""
    with file.open("r", encoding="utf-8") as lines:
        catalogue = read_po(lines, abort_invalid=True)
    translations = []
    for entry in catalogue:
        # All languages have the same messages, so they share the strings.
        message = sys.intern(entry.id if isinstance(entry.id, str) else entry.id[0])
        forms = tuple(entry.string) if isinstance(entry.string, list | tuple) else (entry.string or "",)
        if message and all(forms) and not entry.fuzzy:
            translations.append(Translation(entry.context, message, forms, entry.pluralizable))
    return PoFile(catalogue.plural_expr, translations)

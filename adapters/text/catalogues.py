"""Loads the translations and vocabulary of every language in `bot/locales/`, and builds its `Localizer`.

A catalogue has the translations from one `.po` file. A vocabulary has the words that the parser for typed
text knows, such as the names of weekdays.

Each localizer has two variants, which can be combined. `for_people` serves clubs, whose members are people,
and rewords the sentences about organisations. `for_minutes` has the texts that are printed in the minutes of
meetings. Their wording must never change, because published minutes are rendered again each time they are
read.
"""

import tomllib
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cache, partial
from gettext import c2py
from importlib.resources import files
from importlib.resources.abc import Traversable
from urllib.parse import parse_qsl

from adapters.text import times
from adapters.text.po_files import Translation, read_po_file
from adapters.text.prose import read_markdown
from adapters.text.times import format_day, format_duration
from bot.domain.vocabulary import Vocabulary, join_vocabularies, read_vocabulary
from bot.phrases import ButtonLabel, Localizer, Localizers
from bot.views import Language

SOURCE_LANGUAGE = "en"
"""The language of the messages in the code.

Its catalogue contains only names, such as those of commands and choices, and the minutes' wording of texts
that are also shown elsewhere.
"""
MINUTES_CONTEXT = "minutes"
"""The `msgctxt` of the texts that are printed in minutes."""


def list_shipped_languages() -> tuple[Language, ...]:
    """Returns the shipped languages, English first."""
    others = sorted(language for language in _find_po_files() if language != SOURCE_LANGUAGE)
    return (SOURCE_LANGUAGE, *others)


@cache
def load_localizers() -> Localizers:
    """Returns a function that finds the localizer for a language tag.

    If no language matches exactly, it ignores the region, and then falls back to English.
    """
    files = _find_po_files()
    vocabularies = {language: _read_vocabulary(language) for language in files}
    localizers = {}
    for language, file in files.items():
        plural_rule, translations = read_po_file(file)
        l10n = Localizer(
            language,
            PoCatalogue(plural_rule, translations),
            # A member may type words of any language, so every localizer gets all vocabularies.
            join_vocabularies(
                vocabularies[language], *(vocabularies[other] for other in vocabularies if other != language)
            ),
            # The core may not import Babel or markdown-it, so it gets these functions from here.
            day=partial(format_day, language=language),
            month=partial(times.format_month, language=language),
            zones_of=partial(times.list_zones, languages=tuple(files)),
            list_languages=partial(times.list_languages, language),
            day_and_month=partial(times.format_day_and_month, language=language),
            length=partial(format_duration, language=language),
            weekday=partial(times.format_short_day, language=language),
            read_markdown=read_markdown,
            place=partial(times.format_zone_city, language=language),
            list_labels=_read_labels,
        )
        localizers[language] = _add_variants(l10n, plural_rule, translations)

    def find_l10n(language: Language) -> Localizer:
        if language in localizers:
            return localizers[language]
        primary = language.replace("_", "-").partition("-")[0].casefold()
        return localizers.get(primary) or localizers[SOURCE_LANGUAGE]

    return find_l10n


def _add_variants(l10n: Localizer, plural_rule: str, translations: list[Translation]) -> Localizer:
    """Returns the localizer with its variants `for_people` and `for_minutes`.

    Both lead to the same third variant, for a club's minutes: `l10n.for_people.for_minutes` is
    `l10n.for_minutes.for_people`.
    """

    def build_variant(texts: Iterable[Translation]) -> Localizer:
        return replace(l10n, catalogue=PoCatalogue(plural_rule, texts))

    people_translations = translations + _read_people_wording(l10n.language)
    for_club_minutes = build_variant(_select_minutes(people_translations))
    for_people = replace(build_variant(people_translations), for_minutes=for_club_minutes)
    for_minutes = replace(build_variant(_select_minutes(translations)), for_people=for_club_minutes)
    return replace(l10n, for_people=for_people, for_minutes=for_minutes)


def _find_po_files() -> dict[Language, Traversable]:
    folder = files("bot") / "locales"
    return {file.name.removesuffix(".po"): file for file in folder.iterdir() if file.name.endswith(".po")}


def _read_vocabulary(language: Language) -> Vocabulary:
    """Returns the vocabulary of a language. Without one, the bot only understands exact commands."""
    folder = files("bot") / "locales"
    both = (folder / f"{language}.toml", folder / "examples" / f"{language}.toml")
    words, examples = (tomllib.loads(file.read_text("utf-8")) if file.is_file() else {} for file in both)
    return read_vocabulary(words, examples)


@cache
def _read_labels() -> list[ButtonLabel]:
    """Reads button labels, which people may type instead of pressing the button.

    A row of `labels.tsv` has the label, its command and URL-encoded values.
    """
    table = (files("bot") / "locales" / "labels.tsv").read_text("utf-8")
    rows = (row.split("\t") for row in table.splitlines())
    return [
        ButtonLabel(text, command, dict(parse_qsl("".join(values), keep_blank_values=True)))
        for text, command, *values in rows
    ]


def _read_people_wording(language: Language) -> list[Translation]:
    """Returns the sentences that a community of people reads instead of those about organisations."""
    file = files("bot") / "locales" / "people" / f"{language}.po"
    return read_po_file(file).translations if file.is_file() else []


def _select_minutes(translations: Iterable[Translation]) -> Iterator[Translation]:
    """Yields the translations that minutes use.

    Entries with `MINUTES_CONTEXT` lose their context, and so replace the ordinary texts, which have none and
    are left out. Entries with another context are the names of things such as roles and choices, and are
    kept.
    """
    for translation in translations:
        if translation.context == MINUTES_CONTEXT:
            yield translation._replace(context=None)
        elif translation.context:
            yield translation


class PoCatalogue:
    """Implements `bot.phrases.Catalogue`. Messages without a translation stay English.

    The standard library's class reads only compiled catalogues, and compiling takes as long as reading the
    source.
    """

    def __init__(self, plural_rule: str, translations: Iterable[Translation]) -> None:
        self._plural_index = c2py(plural_rule)
        self._texts: dict[str, str] = {}
        self._in_context: dict[tuple[str, str], str] = {}
        self._singulars: dict[str, str] = {}
        self._plurals: dict[str, Sequence[str]] = {}
        for context, message, forms, has_plural in translations:
            if context is not None:
                self._in_context[context, message] = forms[0]
            elif has_plural:
                self._plurals[message] = forms
                self._singulars[message] = forms[self._plural_index(1)]
            else:
                self._texts[message] = forms[0]

    def gettext(self, message: str) -> str:
        return self._texts.get(message) or self._singulars.get(message, message)

    def ngettext(self, one: str, many: str, count: int) -> str:
        if texts := self._plurals.get(one):
            return texts[self._plural_index(count)]
        return one if count == 1 else many

    def pgettext(self, context: str, message: str) -> str:
        return self._in_context.get((context, message), message)

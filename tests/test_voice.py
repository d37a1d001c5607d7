"""The style of texts: commands appear as people must type them, and words are those of their readers."""

import re
from collections.abc import Sequence
from pathlib import Path

import pytest
from babel.messages.catalog import Catalog

from adapters.text.catalogues import list_shipped_languages
from bot.domain.expecting import expect
from bot.service.all_commands import all_commands
from tests import texts

AVOIDED = {
    "en": r"please|kindly|herewith|thereof|whoever|lest|void\w*|motions?|roll|certif\w+"
    r"|cast a ballot|prompt(s|ed)?|nudge\w*|snooze\w*|desk|standing|stands for|due since|takes no ballots"
    r"|there is no [\w ]+ {\w+}|\w+\(s\)",
    "fr": r"veuillez|scrutins?|consultations?|motions?|nul(le)?s?|certifi\w+|plénière"
    r"|relances?|sourdine|mises? à jour|agendas?|assiduité|bureau|délégué\w*|\w+\(\w{1,4}\)|\w+·\w+",
    "es": r"por favor|escrutinios?|censos?|padr[oó]n|plenari[ao]s?|pleno|líder(es)?|escaños?"
    r"|actualizaci(ón|ones)|agendas?|escritorio|registrarse|loguear\w*|recus\w+|certific\w+|anónim\w+|nul[ao]s?|anulad[ao]s?"
    r"|mociones|moción|avalad[ao]s?|validad[ao]s?|\w+\(\w{1,4}\)|\w+[oa]/[oa]s?|\w*@s?",
}
"""Words for which there are better ones for people who do not know our procedures."""
COUNTS = frozenset({"count_stages", "result_sheet", "results", "rule_words"})
"""Cards of `bot/votes/cards/` with rules, counts and the record. Only these may use the words above."""
FORMAL = frozenset({("Motion",), ("Motion (needs two thirds)",)})
"""The labels of a meeting's formal notice, which uses the word that bylaws have."""
REPLACED = {
    "en": r"mails?|news|quick polls?|stand-ins?|tak(e|es|en) (it )?back|sen[dt] (it )?round|stay(s|ed)? out"
    r"|forgotten|wakes?",
    "fr": r"(e-)?mails?",
    "es": r"sondeos?(?! indicativo)",
}
"""Words that have a more usual term. Minutes keep them."""
ELIDED = re.compile(
    r"\b(?:de|que|ne) {(?:body|candidate|group|holder|meeting|names?|options?|organisation|people|person"
    r"|tenant|unit|workspace)}"
)


def test_no_text_prints_a_command_in_quotation_marks() -> None:
    """It would lack the prefix for Slack or a Teams channel, which `command_hint` and `Typed` add."""
    commands = all_commands(()).commands
    examples = {command.example for command in commands.values()}
    quoted = {
        text
        for _, message, _ in texts.found().list_entries()
        for text in message
        for words in re.findall(r"“([^”{]*)”", text)
        if text not in examples and words.partition(" ")[0] in commands
    }

    assert quoted == set()


@pytest.mark.parametrize("language", list_shipped_languages())
def test_texts_use_the_words_of_their_readers(language: str) -> None:
    """Examples are excluded, because people type them."""
    avoided = re.compile(rf"(?<![\w{{])({AVOIDED[language]})(?![\w}}])", re.IGNORECASE)
    examples = {command.example for command in all_commands(()).commands.values()}
    catalogue = texts.read(language)
    said = {
        form
        for context, message, files in texts.found().list_entries()
        if not examples.issuperset(message) and not COUNTS & {Path(file).stem for file in files}
        if message not in FORMAL
        for form in (message if language == texts.SOURCE_LANGUAGE else _forms(catalogue, context, message))
    }

    assert {text for text in said if avoided.search(text)} == set()


@pytest.mark.parametrize("language", list_shipped_languages())
def test_texts_use_the_usual_terms(language: str) -> None:
    replaced = re.compile(rf"(?<![\w{{-])({REPLACED[language]})(?![\w}}-])", re.IGNORECASE)
    examples = {command.example for command in all_commands(()).commands.values()}
    catalogue = texts.read(language)
    said = (
        form
        for message in texts.found().texts
        if not examples.issuperset(message)
        for form in (message if language == texts.SOURCE_LANGUAGE else _forms(catalogue, None, message))
    )

    assert [text for text in said if replaced.search(text)] == []


def test_french_names_follow_no_word_that_would_lose_its_e() -> None:
    """“de {group}” would have to become “d’Approvisionnement”."""
    examples = {command.example for command in all_commands(()).commands.values()}
    catalogue = texts.read("fr")
    said = (
        form
        for context, message, _ in texts.found().list_entries()
        if not examples.issuperset(message)
        for form in _forms(catalogue, context, message)
    )

    assert [text for text in said if ELIDED.search(text)] == []


def _forms(catalogue: Catalog, context: str | None, message: tuple[str, ...]) -> Sequence[str]:
    found = expect(catalogue.get(message[0], context)).string
    return (found,) if isinstance(found, str) else found


INSTANTS = frozenset({"at", "begins", "closes", "end", "ended", "ends", "now", "until", "was"})


def test_a_refusal_begins_with_its_cause_in_words_that_a_title_can_show() -> None:
    """A title has no instants, because each reader sees another hour. The second sentence can have them."""
    causes = {cause.partition(". ")[0] for cause in texts.list_refusals()}

    assert causes
    assert {cause for cause in causes if INSTANTS & set(re.findall(r"{(\w+)}", cause))} == set()

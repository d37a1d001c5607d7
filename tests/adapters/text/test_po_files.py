"""Plenary uses only the translations that are complete and certain."""

from pathlib import Path

from adapters.text.po_files import Translation, read_po_file

CATALOGUE = r"""
msgid ""
msgstr "Plural-Forms: nplurals=2; plural=(n > 1);\n"

#, fuzzy
msgid "Unsure"
msgstr "Incertain"

msgid "Missing"
msgstr ""

msgid "Half"
msgid_plural "Halves"
msgstr[0] "Moitié"
msgstr[1] ""

msgid "Day"
msgid_plural "Days"
msgstr[0] "Jour"
msgstr[1] "Jours"

msgctxt "role"
msgid "Lead"
msgstr "Responsable"
"""


def test_fuzzy_and_incomplete_translations_are_left_out(tmp_path: Path) -> None:
    file = tmp_path / "fr.po"
    file.write_text(CATALOGUE, "utf-8")

    plural_rule, translations = read_po_file(file)

    assert plural_rule == "(n > 1)"
    assert translations == [
        Translation(None, "Day", ("Jour", "Jours"), has_plural=True),
        Translation("role", "Lead", ("Responsable",), has_plural=False),
    ]

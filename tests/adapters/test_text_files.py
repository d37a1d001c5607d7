"""A text file is read as it was written, or a note says that its encoding was guessed."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from adapters.text_files import DecodedFile, decode_text, read_table_text
from bot.domain.tables import ListRefused

NAMES = {
    "cp1252": ("Zoë Müller", "François Lefèvre", "João Conceição"),
    "cp1251": ("Зинаида Петрова", "Иван Смирнов", "Ольга Кузнецова"),
    "cp1253": ("Γιώργος Παπαδόπουλος", "Μαρία Νικολάου", "Ελένη Δήμου"),
    "cp1256": ("محمد علي", "فاطمة حسن", "أحمد يوسف"),
    "mac-roman": ("Zoë Müller", "François Lefèvre", "João Conceição"),
    "cp1250": ("Łąka Pomoc", "Čeněk Dvořák", "Erzsébet Szőke"),
    "cp1254": ("Doğan Yardım", "Ayşe Şahin", "İpek Çelik"),
    "koi8-r": ("Зинаида Петрова", "Иван Смирнов", "Ольга Кузнецова"),
    "gbk": ("王小明", "李华", "张伟"),
    "cp850": ("Zoë Müller", "François Lefèvre", "João Conceição"),
}
GUESSED = {
    "cp1252": "Windows-1252",
    "cp1251": "Windows-1251",
    "cp1253": "Windows-1253",
    "cp1256": "Windows-1256",
    "mac-roman": "Mac-Roman",
}


def write_list(*names: str) -> str:
    return "name;mail\r\n" + "".join(f"{name};m{n}@example.org\r\n" for n, name in enumerate(names))


@pytest.mark.parametrize("others", [0, 2000])
@pytest.mark.parametrize(("encoding", "code_page"), GUESSED.items())
def test_a_code_page_is_found_even_if_few_names_have_accents(
    encoding: str, code_page: str, others: int
) -> None:
    names = NAMES[encoding]
    text = write_list(*["Ann Lee"] * (others // 7), *names, *["Tom Weber"] * others)

    found = read_table_text(text.encode(encoding))

    assert (found.text, found.code_page) == (text, code_page)
    assert f"read as {code_page}, which gives " in found.note
    assert any(f"`{name}`" in found.note for name in names)


@pytest.mark.parametrize("name", ["Étoile", "Zoë", "Señor García"])
def test_a_western_list_is_assumed_if_other_code_pages_fit_as_well(name: str) -> None:
    text = f"name\n{name}\n"

    assert read_table_text(text.encode("cp1252")).text == text


@given(st.sampled_from(sorted(NAMES)), st.data())
def test_no_code_page_is_read_in_silence(encoding: str, data: st.DataObject) -> None:
    names = data.draw(st.lists(st.sampled_from(NAMES[encoding]), min_size=1, max_size=4))
    try:
        said = read_table_text(write_list(*names).encode(encoding)).note
    except ListRefused as refusal:
        said = refusal.problems[0].remedy.message

    assert "save the file as UTF-8" in said


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32"])
@pytest.mark.parametrize("name", ["Ann Lee", "Relief™ ©", *(names[0] for names in NAMES.values())])
def test_unicode_is_read_without_a_note(encoding: str, name: str) -> None:
    text = write_list(name)

    assert read_table_text(text.encode(encoding)) == DecodedFile(text)


@given(st.text(st.characters(codec="utf-8", exclude_characters="\0\ufeff")))
def test_utf_8_is_never_taken_for_another_encoding(text: str) -> None:
    assert decode_text(text.encode()) == text


@pytest.mark.parametrize("encoding", ["utf-8", "cp1252"])
def test_letters_that_a_spreadsheet_has_replaced_are_named(encoding: str) -> None:
    saved = write_list("Ayşe Yılmaz", "Zoë Müller", "Иван Орлов").encode("cp1252", "replace").decode("cp1252")

    note = read_table_text(saved.encode(encoding)).note

    assert "lost when the file was saved: `Ay?e Y?lmaz`, `???? ?????`; use the original" in note
    assert ("read as Windows-1252" in note) is (encoding == "cp1252")

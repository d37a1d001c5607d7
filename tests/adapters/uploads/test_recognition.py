"""Files are recognised by their content, and their names must not say something else."""

import struct
import tracemalloc
from contextlib import suppress
from io import BytesIO
from random import Random
from zipfile import ZIP_BZIP2, ZipFile

import docx
import pytest
from hypothesis import given
from hypothesis import strategies as st

from adapters.uploads.file_types import correct_extension
from adapters.uploads.recognition import HEAD_BYTES, recognise
from bot.domain.files import MAX_FILE_NAME_LENGTH, MEGABYTE, FileProblem
from bot.ports.files import FileNotKept
from tests.adapters.uploads.compound_files import (
    SIZE,
    TABLE,
    find_entry,
    make_compound_file,
    make_looping_table_list,
    make_nested_folders,
    make_overlapping_workbooks,
    set_number,
    unlist_second_entry,
)
from tests.rigs.sample_files import (
    OFFICE,
    make_docx,
    make_office_file,
    make_pdf,
    make_png,
    make_xlsx,
    make_zip,
)

WORD = f"{OFFICE}.wordprocessingml.document"
ODT = "application/vnd.oasis.opendocument.text"
TEXT = "Pays;Tentes\r\nCôte d’Ivoire;40\r\n"
PROGRAM = b"MZ\x90\0\x03\0\0\0"
HEIC = b"\0\0\0\x18ftypheic\0\0\0\0mif1heic"


def write_with_word_library() -> bytes:
    content = BytesIO()
    docx.Document().save(content)
    return content.getvalue()


def make_workbook(*records: tuple[int, bytes], padding: int = 0) -> bytes:
    framed = ((0x0809, bytes(16)), *records, (0x000A, b""))
    stream = b"".join(struct.pack("<HH", kind, len(content)) + content for kind, content in framed)
    return make_compound_file({"Workbook": stream + bytes(padding)})


def make_presentation(*, has_macros: bool) -> bytes:
    atom = struct.pack("<HHIIII", 2, 0x0400, 12, 7, has_macros, 2)
    return make_compound_file({"Current User": bytes(40), "PowerPoint Document": bytes(5000) + atom})


def name_stored(name: str, content: bytes) -> str:
    return correct_extension(name, recognise(name, BytesIO(content)))


def find_problem(name: str, content: bytes) -> FileProblem:
    with pytest.raises(FileNotKept) as refused:
        recognise(name, BytesIO(content))
    return refused.value.problem


KEPT = {
    "pdf": make_pdf(),
    "png": make_png(),
    "docx": write_with_word_library(),
    "xlsx": make_xlsx(),
    "pptx": make_office_file(f"{OFFICE}.presentationml.presentation", {"ppt/presentation.xml": "<p/>"}),
    "odt": make_zip({"mimetype": ODT, "Basic/": "", "Basic/Standard/script-lb.xml": "<library/>"}),
    "ods": make_zip({"mimetype": "application/vnd.oasis.opendocument.spreadsheet"}),
    "odp": make_zip({"mimetype": "application/vnd.oasis.opendocument.presentation"}),
    "doc": make_compound_file({"1Table": bytes(100), "WordDocument": bytes(5000)}),
    "xls": make_workbook((0x0085, bytes(12))),
    "ppt": make_presentation(has_macros=False),
    "txt": TEXT.encode(),
}


@pytest.mark.parametrize("extension", KEPT)
def test_a_file_keeps_its_extension_or_gets_one(extension: str) -> None:
    content = KEPT[extension]

    assert name_stored(f"Plan.{extension.upper()}", content) == f"Plan.{extension.upper()}"
    assert name_stored("Plan v1.2", content) == f"Plan v1.2.{extension}"
    assert name_stored("", content) in (f"file.{extension}", "image.png")


def test_a_long_name_makes_room_for_its_extension() -> None:
    name = name_stored("a" * MAX_FILE_NAME_LENGTH, make_pdf())

    assert (len(name), name[-5:]) == (MAX_FILE_NAME_LENGTH, "….pdf")


@pytest.mark.parametrize("name", ["tents.jpg", "tents.heic", "tents.webp"])
def test_a_picture_may_have_the_extension_of_another_picture(name: str) -> None:
    assert name_stored(name, make_png()) == "tents.png"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
def test_text_is_accepted_as_people_save_it(encoding: str) -> None:
    content = (TEXT * 5000).encode(encoding)

    assert recognise("stock.csv", BytesIO(content)).media_type == "text/csv"
    assert recognise("notes.md", BytesIO(content)).media_type == "text/plain"


REFUSED = {
    FileProblem.EMPTY: {"plan.pdf": b""},
    FileProblem.HEIC: {"tents.heic": HEIC, "tents.jpg": HEIC},
    FileProblem.VIDEO: {"drone": b"\0\0\0\x20ftypisom\0\0\2\0", "drone.pdf": b"\x1aE\xdf\xa3\x01\0"},
    FileProblem.OTHER_TYPE: {
        "logo.svg": b'<svg xmlns="http://www.w3.org/2000/svg"/>',
        "page": "\n<!-- saved -->\n<!DOCTYPE html><p>Hello".encode("utf-16"),
        "page.html": b"Hello",
        "run.bat": b"del *.*",
        "setup.exe": PROGRAM,
        "funny.gif": b"GIF89a\x01\0\x01\0",
        "photos.zip": make_zip({"tents.png": make_png()}),
        "photos": make_zip({"tents.png": make_png()}),
        "mail.msg": make_compound_file({"__properties_version1.0": bytes(32)}),
    },
    FileProblem.MISLABELLED: {
        "program.pdf": PROGRAM,
        "sign-in.pdf": b"<!DOCTYPE html><title>Sign in</title>",
        "text.pdf": b"Hello",
        "guide.docx": make_pdf(),
        "guide.exe": make_pdf(),
        "picture.pdf": make_png(),
        "sheet.docx": make_xlsx(),
        "archive.docx": make_zip({"run.bat": "del *.*"}),
        "page.txt": b"<html><script>alert(1)</script>",
        "program.txt": b"a" * HEAD_BYTES + PROGRAM,
    },
    FileProblem.MACROS: {
        "form.docm": make_docx(),
        "renamed.docx": make_office_file("application/vnd.ms-word.document.macroEnabled", {"a.xml": ""}),
        "added.docx": make_office_file(WORD, {"word/document.xml": "", "word/vbaProject.bin": ""}),
        "form.odt": make_zip({"mimetype": ODT, "Basic/Standard/Module1.xml": "<module/>"}),
        "form.doc": make_compound_file({"WordDocument": bytes(5000), "VBA": b""}),
        "unlisted.doc": unlist_second_entry(make_compound_file({"WordDocument": bytes(5000), "VBA": b""})),
        "small.xls": make_workbook((0x0085, b"\0\0\0\0\0\1\0\0")),
        "large.xls": make_workbook((0x00FC, bytes(600)), (0x0085, b"\0\0\0\0\0\1\0\0"), padding=5000),
        "slides.ppt": make_presentation(has_macros=True),
    },
    FileProblem.DAMAGED: {
        "half.docx": make_docx()[:200],
        "half.doc": KEPT["doc"][:2000],
        "circle.xls": KEPT["xls"][:TABLE] + struct.pack("<128I", *range(128)) + KEPT["xls"][TABLE + 512 :],
        "byte order.doc": KEPT["doc"][:28] + b"\xff\xfe" + KEPT["doc"][30:],
        "password.docx": make_compound_file({"EncryptedPackage": bytes(100)}),
        "password.xls": make_workbook((0x002F, bytes(6))),
        "password.ppt": make_compound_file({"Current User": bytes(12) + b"\xdf\xc4\xd1\xf3"}),
    },
}


@pytest.mark.parametrize(
    ("problem", "name"), [(problem, name) for problem, files in REFUSED.items() for name in files]
)
def test_a_file_is_refused_with_its_reason(problem: FileProblem, name: str) -> None:
    assert find_problem(name, REFUSED[problem][name]) is problem


def make_bzip2_archive() -> bytes:
    content = BytesIO()
    with ZipFile(content, "w", ZIP_BZIP2) as archive:
        archive.writestr("mimetype", bytes(12 * MEGABYTE))
    return content.getvalue()


def test_an_archive_takes_little_memory_however_much_it_holds() -> None:
    archives = (
        make_zip({"[Content_Types].xml": b"<Types>" + b" " * 30 * MEGABYTE}),
        make_zip(dict.fromkeys(map(str, range(25_000)), "")),
        make_bzip2_archive(),
    )
    large = make_docx(" " * 30 * MEGABYTE)

    tracemalloc.start()
    try:
        problems = {find_problem("plan.docx", archive) for archive in archives}
        name = name_stored("plan", large)
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()

    assert (problems, name) == ({FileProblem.DAMAGED}, "plan.docx")
    assert peak < 8 * MEGABYTE


COSTLY = {
    "a list of table sectors that loops": make_looping_table_list(),
    "a stream of 4 GB": set_number(KEPT["xls"], find_entry(KEPT["xls"], "Workbook") + SIZE, 0xFFFFFFF0),
    "streams that share their sectors": make_overlapping_workbooks(),
    "deep folders": make_nested_folders(2000),
}


@pytest.mark.parametrize("damage", COSTLY)
def test_a_damaged_old_document_takes_little_memory_and_logs_nothing(
    damage: str, caplog: pytest.LogCaptureFixture
) -> None:
    tracemalloc.start()
    try:
        problem = find_problem("plan.xls", COSTLY[damage])
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()

    assert (problem, caplog.records) == (FileProblem.DAMAGED, [])
    assert peak < 2 * MEGABYTE


def test_an_old_document_with_too_many_entries_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    content = make_compound_file({"WordDocument": bytes(5000)} | dict.fromkeys("abcdefgh", b""))
    assert name_stored("plan", content) == "plan.doc"

    monkeypatch.setattr("adapters.uploads.old_office.MAX_ENTRIES", 8)

    assert find_problem("plan", content) is FileProblem.DAMAGED


@given(st.sampled_from(["xlsx", "odt", "doc", "xls", "ppt"]), st.randoms(use_true_random=False))
def test_a_damaged_document_is_kept_or_refused_without_another_error(extension: str, random: Random) -> None:
    content = bytearray(KEPT[extension])
    for _ in range(20):
        content[random.randrange(8, len(content))] = random.randrange(256)
        with suppress(FileNotKept):
            recognise("", BytesIO(content))

"""An import only adds, and names everything in the list that differs and is not applied."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.crowd.screens import read_view
from tests.people.loading import list_people, load, load_list, read, send, show
from tests.rigs.club import Club
from tests.rigs.office import Office, as_form

KIM = "name,mail,language\nKim Lee,kim@example.org,en"
CORRECTED = "name,mail\nKim Lee,kim@new.example.org"
KEPT = "`kim@new.example.org` – this is not applied, so it stays `kim@example.org`"
ORGANISATIONS = """\
name,class,parent,votes,delegate,alternate,mail,language
Heron,ngo,,no,Ana Reyes,,ana@example.org,en
Otter,ngo,Heron,,,,,
"""


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Club]:
    with Club(tmp_path) as office:
        office.member("clerk", "secretary")
        yield office


def test_a_new_address_of_the_same_person_is_named(club: Club) -> None:
    load(club, KIM)
    asked = show(club, CORRECTED)

    preview = as_form(send(club, asked, {asked.inputs[0].label: "Kim Lee"}).view)
    result = send(club, preview).view

    assert f"Line 2: the email address of `Kim Lee` is listed as {KEPT}" in read(preview)
    assert result.title == "List imported"
    assert "kim@new.example.org" in read_view(result)
    assert list_people(club) == {"Kim Lee": "kim@example.org"}


def test_the_command_line_names_both_addresses(tmp_path: Path) -> None:
    file = tmp_path / "list.csv"
    file.write_text(KIM, "utf-8")
    load_list(file)
    file.write_text(CORRECTED, "utf-8")

    asked = load_list(file, "--dry-run").output

    assert "`Kim Lee (kim@new.example.org)` is similar to `Kim Lee (kim@example.org)`" in asked
    assert "`kim@new.example.org`; this is not applied" in load_list(file, "--same", "Kim Lee=Kim Lee").output


@pytest.mark.parametrize(
    ("line", "note"),
    [
        ("Kim Lée,kim@example.org,", "the name of `Kim Lee` is listed as `Kim Lée`"),
        ("Lee Kim,kim@example.org,", "the name of `Kim Lee` is listed as `Lee Kim`"),
        ("Kim Park,kim@example.org,", "the name of `Kim Lee` is listed as `Kim Park`"),
        (
            "Kim Lee,,fr",
            "the language of `Kim Lee` is listed as `fr` – this is not applied, so it stays `en`",
        ),
        ("Bo Marsh,,fr\nBo Marsh,,es", "Line 3: the language of `Bo Marsh` is listed as `es`"),
    ],
)
def test_other_details_of_a_person_are_named(club: Club, line: str, note: str) -> None:
    load(club, KIM)

    assert note in load(club, f"name,mail,language\n{line}")


@pytest.mark.parametrize("line", ["Kim Lee,KIM@example.org,en-GB", "Kim Lee,,", ",kim@example.org,"])
def test_a_line_that_says_less_or_the_same_is_not_named(club: Club, line: str) -> None:
    load(club, KIM)

    assert "Line" not in load(club, f"name,mail,language\n{line}")


def test_an_address_for_somebody_with_an_account_is_named(club: Club) -> None:
    club.member("Kim Lee")

    preview = load(club, "name,mail\nKim Lee,kim@example.org")

    assert "is listed as `kim@example.org` – this is not applied" in preview
    assert list_people(club) == {"Kim Lee": ""}


@pytest.mark.parametrize(
    ("text", "note"),
    [
        ("name,class\nHERON,ngo", "the name of `Heron` is listed as `HERON`"),
        ("name,class\nHeron,academia", "the category of `Heron` is listed as `academia`"),
        ("name,class,votes\nHeron,ngo,yes", "`Heron` is listed with a vote"),
        ("name,class,votes\nOtter,ngo,no", "`Otter` is listed without a vote"),
        (
            "name,class,parent\nIbis,ngo,\nOtter,ngo,Ibis",
            "the parent organisation of `Otter` is listed as `Ibis`",
        ),
        ("name,class,delegate\nHeron,ngo,Tom Weber", "the delegate of `Heron` is listed as `Tom Weber`"),
        ("name,class,alternate\nHeron,ngo,Tom Weber", "the alternate of `Heron` is listed as `Tom Weber`"),
        ("name,class,delegate,mail\nHeron,ngo,Ana Reyes,a@example.org", "of `Ana Reyes` is listed as `a@"),
        ("name,class,alternate\nIbis,ngo,Tom <tom@example.org>", "of `Tom` is listed as `tom@example.org`"),
        ("person,organisation,class\nAna Reyes,Heron,academia", "the category of `Heron` is listed as"),
    ],
)
def test_the_details_of_an_organisation_are_named(staffed: Office, text: str, note: str) -> None:
    load(staffed, ORGANISATIONS)

    (line,) = (line for line in load(staffed, text).splitlines() if line.startswith("Line"))

    assert note in line
    assert "this is not applied" in line


def test_an_unchanged_or_shorter_list_of_organisations_has_no_differences(staffed: Office) -> None:
    load(staffed, ORGANISATIONS)

    for text in (ORGANISATIONS, "name,class\nHeron,ngo\nOtter,ngo", "person,organisation\nBo Marsh,Otter"):
        assert "Line" not in load(staffed, text)

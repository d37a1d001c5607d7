"""Secretaries download the members and a meeting's participants as spreadsheets."""

import re
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest

from adapters.formats.spreadsheets.writer import write_xlsx
from adapters.web.pages.spreadsheets import write_members
from tests.adapters.web.desk_uploads import uploads
from tests.adapters.web.rig import NUMBER, PAGE, Browser, Website, begins
from tests.meetings.planning import HOUR
from tests.rigs.club import Club
from tests.rigs.office import WORDS
from tests.rigs.spreadsheets import read_rows

PARTICIPANTS = f"{PAGE}/participants.xlsx"


@pytest.mark.parametrize(
    "name", ["=1+1", "{=1}", "+49 30", "-2", "@SUM(A1)", "007", "A & <b>", "<r>&</r>", "_x0041_", "李娜"]
)
def test_a_name_stays_the_same_text(name: str) -> None:
    content = write_xlsx(("name", "mail"), [(name, "a\0b")])

    sheet = ZipFile(BytesIO(content)).read("xl/worksheets/sheet1.xml").decode()
    assert read_rows(content) == [{"name": name, "mail": "ab"}]
    assert sheet.count("<c ") == sheet.count('t="s"') == 4


def test_the_participants_have_their_answers_and_attendance(site: Website, secretary: Browser) -> None:
    begins(site)
    ana = site.member("Ana Reyes")
    ana.says(f"attend {NUMBER} online")
    ana.says(f"attend {NUMBER} no")
    site.run(lambda tx: tx.guests.add(NUMBER, "=Jane"))

    rows = {row["Name"]: row for row in read_rows(secretary.get(PARTICIPANTS).body)}

    assert (rows["Ana Reyes"]["Attendance"], rows["Ana Reyes"]["Left early"]) == ("online", "Yes")
    assert rows["Ana Reyes"]["Organisation"] == "Cordillera Relief"
    assert (rows["=Jane"]["Guest"], rows["=Jane"]["Attendance"]) == ("Yes", "")
    assert secretary.get("/meetings/999/participants.xlsx").status == 404


def test_the_import_reads_the_members_and_finds_nothing_new(site: Website, secretary: Browser) -> None:
    site.run(lambda tx: tx.organisations.add("Empty Aid", "ngo", votes=True))

    content = secretary.get("/people.xlsx").body

    rows = {row["name"] or row["organisation"]: row for row in read_rows(content)}
    assert (rows["Ana Reyes"]["organisation"], rows["Ana Reyes"]["role"]) == ("Cordillera Relief", "delegate")
    assert "Training" in rows["Ana Reyes"]["group"]
    assert rows["Empty Aid"]["class"] == "ngo"
    assert "0 people will be added. 0 organisations will be added." in uploads(secretary, content).text


def test_a_club_gets_its_members_without_organisations(tmp_path: Path) -> None:
    with Club(tmp_path) as club:
        club.member("Ana")

        (row,) = read_rows(club.do(lambda tx: write_members(tx, WORDS("en"))))

    assert list(row) == ["name", "mail", "group", "language", "votes"]
    assert row["name"] == "Ana"


@pytest.mark.parametrize(("page", "path"), [("/people", "/people.xlsx"), (PAGE, PARTICIPANTS)])
def test_only_a_secretary_gets_the_link_and_the_file(
    site: Website, secretary: Browser, page: str, path: str
) -> None:
    member = site.member("Omar Haddad")

    assert f'href="{path}"' in secretary.get(page).html
    assert path not in member.get(page).html
    assert member.get(path).status == 403
    assert site.visitor().get(path).form("code")


@pytest.mark.parametrize(
    ("line", "path"), [("people", "/people.xlsx"), ("participants 1", "/meetings/1/participants.xlsx")]
)
def test_a_button_in_the_chat_leads_to_the_file(tmp_path: Path, line: str, path: str) -> None:
    with Club(tmp_path) as club:
        club.member("Sam", "secretary")
        club.member("Ana")
        club.do(lambda tx: tx.meetings.add("Spring", tx.now + HOUR, tx.now + 2 * HOUR, "UTC", "key"))

        link = club.presses("Sam", club.chats("Sam", line), "Download list")

        assert f"&to={path}" in repr(link)
        assert "Download list" not in repr(club.chats("Ana", line))


@pytest.mark.parametrize("mail", ["nobody", "o`brien"])
def test_the_preview_shows_a_wrong_value_as_code(secretary: Browser, mail: str) -> None:
    page = uploads(secretary, f"name,organisation,class,mail\nEva Moor,Moor Aid,ngo,{mail}\n".encode())

    assert re.search(f"<code[^>]*>{mail}</code> is not a valid email address", page.html)

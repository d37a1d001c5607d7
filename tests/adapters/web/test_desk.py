"""The secretariat's desk, and organisations loaded from a spreadsheet."""

import re
from io import BytesIO
from zipfile import ZipFile

import pytest

from bot.domain.people.list_choices import build_choice_name
from bot.domain.people.organisation_columns import build_field_choice_name
from bot.people.commands.organisation_import import MAX_LIST_LENGTH_ON_PAGE
from bot.ports import Transaction
from tests.adapters.spreadsheets.writers import xlsx
from tests.adapters.web.desk_uploads import EDGE, uploads
from tests.adapters.web.rig import Browser, Website

LIST = "name,class,parent\nÉtoile Relief,ngo,\nOtter,academia,Étoile Relief\n"


def names(site: Website) -> set[str]:
    return site.run(lambda tx: {organisation.name for organisation in tx.organisations.all_listed()})


def test_the_desk_is_one_press_away_for_the_secretariat_and_for_nobody_else(
    site: Website, secretary: Browser
) -> None:
    assert {"href": "/desk"} in secretary.get("/chat").elements.of("a")
    assert "Secretariat to-do list" in secretary.get("/desk").text

    assert site.visitor().get("/desk").form("code")
    other = site.member("Wei Lin Tan")
    assert {"href": "/desk"} not in other.get("/chat").elements.of("a")
    assert other.get("/desk").status == 403


@pytest.mark.parametrize(
    "content",
    [
        LIST.encode(),
        LIST.encode("utf-8-sig"),
        LIST.encode("utf-16"),
        LIST.encode("cp1252"),
        LIST.replace(",", "\t").encode(),
        xlsx(
            "".join(
                "<row>" + "".join(f'<c t="str"><v>{cell}</v></c>' for cell in line.split(",")) + "</row>"
                for line in LIST.splitlines()
            )
        ),
    ],
    ids=["utf-8", "marked", "utf-16", "windows", "tabs", "xlsx"],
)
def test_a_file_is_shown_then_loaded(site: Website, secretary: Browser, content: bytes) -> None:
    shown = uploads(secretary, content)

    assert shown.status == 200
    assert "2 organisations will be added" in shown.text
    assert "Étoile Relief" in shown.text
    assert "Otter" not in names(site)

    loaded = secretary.press(shown, "Import now")

    assert "2 organisations have been added" in loaded.text
    assert {"Étoile Relief", "Otter"} <= names(site)


@pytest.mark.parametrize(
    ("name", "encoding", "shown"),
    [("Étoile Relief", "cp1252", "Étoile Relief"), ("Łąka Pomoc", "cp1250", "£¹ka Pomoc")],
)
@pytest.mark.parametrize("category", ["ngo", "ngoo"], ids=["preview", "problem"])
def test_every_preview_says_that_the_encoding_was_guessed(
    secretary: Browser, name: str, encoding: str, shown: str, category: str
) -> None:
    first = uploads(secretary, f"name;class\r\nOtter;ngo\r\n{name};{category}\r\n".encode(encoding))
    form = first.form("field-list")
    longer_list = form.fields["field-list"] + "\nHeron;ngo"
    second = secretary.post(form.action, {**form.fields, "field-list": longer_list})

    for page in (first, second):
        assert f"it was read as Windows-1252. Check the spelling: {shown}" in page.text
        assert "If it is wrong, do not import this list. Save the file as UTF-8" in page.text


@pytest.mark.parametrize("name", ["Do?an Yard?m", "???? ??????"])
def test_the_preview_names_letters_that_were_lost_in_saving(secretary: Browser, name: str) -> None:
    page = uploads(secretary, f"name;class\r\n{name};ngo\r\n".encode())

    assert f"lost when the list was saved: {name}" in page.text


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_a_unicode_file_gets_no_warning(secretary: Browser, encoding: str) -> None:
    assert "UTF-8" not in uploads(secretary, LIST.encode(encoding)).text


def test_the_page_asks_which_statuses_to_import(site: Website, secretary: Browser) -> None:
    asked = uploads(secretary, b"name,class,Status\nHeron,ngo,Active\nOtter,ngo,Resigned\n")
    active, resigned = (box for box in asked.elements.of("input") if box.get("type") == "checkbox")
    form = asked.form("field-list")

    assert "Which statuses do you want to import?" in asked.text
    assert "checked" not in {*active, *resigned}
    preview = secretary.post(form.action, {**form.fields, active["name"]: active["value"]})
    secretary.press(preview, "Import now")
    assert names(site) & {"Heron", "Otter"} == {"Heron"}


def test_what_is_wrong_with_a_file_is_said_and_can_be_mended_there(site: Website, secretary: Browser) -> None:
    shown = uploads(secretary, b"name,class\nHeron,ngoo\n")

    assert "Line 2" in shown.text
    form = shown.form("field-list")
    mended = secretary.post(form.action, {**form.fields, "field-list": "name,class\nHeron,ngo"})
    assert "1 organisation will be added" in mended.text
    assert "Heron" not in names(site)


@pytest.mark.parametrize("content", [b"", b"\x00\xff\x81\x8d", b"PK\x03\x04" + bytes(range(256))])
def test_a_file_that_is_no_list_is_refused_in_words(
    site: Website, secretary: Browser, content: bytes
) -> None:
    before = names(site)

    page = uploads(secretary, content)

    assert page.status == 200
    assert re.search("The list could not be imported|One organisation per line", page.text)
    assert names(site) == before


@pytest.mark.slow
def test_the_longest_list_that_is_shown_can_be_loaded(site: Website, secretary: Browser) -> None:
    lines = [f"Étoile №{n} à l’œuvre,ngo" for n in range(MAX_LIST_LENGTH_ON_PAGE // 20)]
    content = "\n".join(["name,class", *lines])[:MAX_LIST_LENGTH_ON_PAGE]

    loaded = secretary.press(uploads(secretary, content.rpartition("\n")[0].encode()), "Import now")

    assert "organisations have been added" in loaded.text
    assert "Étoile №15000 à l’œuvre" in names(site)


def test_a_large_community_is_loaded_with_its_roles_in_four_presses(
    site: Website, secretary: Browser
) -> None:
    """The presses: open the lists, choose the file, *Look at it*, and *Load them*."""
    wanted = {
        (f"Person {n}", f"Circle {n % 35}", ("lead", "co-lead", "focal-point", "representative")[n // 35])
        for n in range(130)
    }
    lines = [f"Person {n},Agency {n % 40},NGO,p{n}@example.org,,delegate" for n in range(40)]
    for name, group, role in sorted(wanted):
        n = int(name.split()[1])
        lines.append(f"{name},Agency {n % 40},NGO,p{n}@example.org,{group},{role}")
    before = names(site)

    shown = uploads(
        secretary, "\n".join(["Name,Organisation,Type,E-mail,Working group,Role", *lines]).encode()
    )
    loaded = secretary.press(shown, "Import now")

    assert "130 people will be added. 40 organisations will be added. 35 groups will be created" in shown.text
    assert "130 people have been added" in loaded.text
    assert len(names(site) - before) == 40
    assert wanted <= site.run(list_roles)
    unrepresented = site.run(
        lambda tx: {
            o.name for o in tx.organisations.all_listed() if o.id not in tx.delegations.list_represented()
        }
    )
    assert unrepresented <= before


def list_roles(tx: Transaction) -> set[tuple[str, str, str]]:
    return {
        (tx.people.member(held.member_id).name, group.name_in("en"), held.role.value)
        for group in tx.groups.all()
        for held in tx.memberships.of_group(group.id)
    }


def test_an_old_spreadsheet_is_refused_with_what_helps(secretary: Browser) -> None:
    page = uploads(secretary, b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + bytes(500))

    assert (
        "Problem with the file: this is an old Excel file (.xls) – in your spreadsheet app, "
        "choose File > Save As > "
    ) in page.text


@pytest.mark.parametrize(("heading", "sheets", "count"), [("class", "Notes, List", 2), ("fee", "Notes", 1)])
def test_sheets_with_the_same_headings_are_read_and_named(
    secretary: Browser, heading: str, sheets: str, count: int
) -> None:
    row = '<row><c t="str"><v>{}</v></c><c t="str"><v>{}</v></c></row>'.format
    content = xlsx(
        row("name", heading) + row("Ibis", "ngo"), before=row("name", "class") + row("Otter", "ngo")
    )

    shown = uploads(secretary, content)

    assert f"These sheets were read: {sheets} {count} organisation" in shown.text
    assert f"{count} organisation" in secretary.press(shown, "Import now").text


def test_a_page_asks_for_the_columns_once(site: Website, secretary: Browser) -> None:
    asked = uploads(secretary, b"Who,At,Contact\nAda Alder,Otter,ada@example.org")
    form = asked.form("field-list")
    answers = {
        f"field-{build_field_choice_name('Who, At, Contact', field)}": number
        for field, number in (("person", "1"), ("name", "2"))
    }
    answers[f"field-{build_choice_name('class', '')}"] = "ngo"

    shown = secretary.post(form.action, {**form.fields, **answers})
    loaded = secretary.post(form.action, {**shown.form("field-list").fields, **answers})

    assert "Which column contains the names?" in asked.text
    assert "ada@example.org" in shown.text
    assert "1 person has been added" in loaded.text
    assert "Otter" in names(site)


def test_a_spreadsheet_may_hold_pictures(secretary: Browser) -> None:
    row = '<row><c t="str"><v>name</v></c><c t="str"><v>class</v></c></row>'
    content = xlsx(f"{row}{row.replace('name', 'Otter').replace('class', 'ngo')}")
    with ZipFile(whole := BytesIO(content), "a") as file:
        file.writestr("xl/media/logo.png", bytes(1_000_000))

    assert "1 organisation will be added" in uploads(secretary, whole.getvalue()).text


def test_a_file_larger_than_a_list_is_refused_with_what_helps(secretary: Browser) -> None:
    assert "Import the list in smaller parts" in uploads(secretary, b"x" * 600_000).text
    assert "larger than 5 MB – split the list into smaller parts" in uploads(secretary, b"x" * 5_000_000).text


def test_a_forged_form_uploads_nothing(site: Website, secretary: Browser) -> None:
    assert uploads(secretary, LIST.encode(), token="0" * 43).status == 403
    assert "Otter" not in names(site)


def test_what_is_no_form_with_a_file_is_refused(secretary: Browser) -> None:
    for kind, body in (
        ("application/x-www-form-urlencoded", b"list=x"),
        (f"multipart/form-data; boundary={EDGE}", b"nonsense"),
        ("multipart/form-data", b""),
        (f"multipart/form-data; boundary={EDGE}", f"--{EDGE}--\r\n".encode()),
    ):
        assert secretary.request("POST", "/desk", body, {"content_type": kind}).status == 400

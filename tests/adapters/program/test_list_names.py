"""The command line finds a club's names without a known heading, and nothing else becomes a name."""

from collections.abc import Iterator, Sequence
from pathlib import Path

import pytest

from adapters.program.organisation_lists import ListOptions, describe_plan, plan_list_import, suggest_options
from bot.domain.people.organisation_import import ListUnclear
from tests.people.loading import load_list
from tests.rigs.club import Club
from tests.rigs.office import Office

FULL = ["Ada Quill", "Bo Marsh"]
FIRST = ["Ada", "Bo"]


@pytest.fixture(scope="module")
def club(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Office]:
    with Club(tmp_path_factory.mktemp("club")) as made:
        yield made


def write_list(lines: str) -> str:
    """The lists of this file have | between their lines, and no domain in their addresses."""
    return lines.replace("|", "\n").replace("@", "@example.org")


def read_names(club: Office, lines: str) -> list[str]:
    _, plan = club.do(lambda tx: plan_list_import(tx, write_list(lines), club.seals, ListOptions()))
    return [entry.name for entry in plan.people]


def describe(club: Office, lines: str, roles: Sequence[str] = ()) -> str:
    listed, plan = club.do(
        lambda tx: plan_list_import(tx, write_list(lines), club.seals, ListOptions(roles=roles))
    )
    return "\n".join(describe_plan("list.csv", listed, plan, is_done=True))


@pytest.mark.parametrize(
    "lines",
    [
        "Member,Email|Ada Quill,m1@|Bo Marsh,m2@",
        "Courriel;Adhérent|m1@;Ada Quill|m2@;Bo Marsh",
        "Socio;Contacto|Ada Quill;sunny@|Bo Marsh;",
        "Team member,Email|Ada Quill,sunny@|Bo Marsh,rocket@",
        "Teacher,Email|Ada Quill,ada@|Bo Marsh,bo@",
        "Oarsman,Email|Ada Quill,m1@|Bo Marsh,m2@",
        "Email,Oarsman|aquill@,Ada Quill|bmarsh@,Bo Marsh",
        "Ort,Mitglied,E-Mail|Bad Ems,Ada Quill,ada@|Truro,Bo Marsh,bo@",
        "Child,Parent,Email|Ada Quill,Tom Quill,tom@|Bo Marsh,Eva Marsh,eva@",
        "Member,Email,Role|Ada Quill,ada@,Treasurer|Bo Marsh,bo@,Chair",
        "Member,Email,Group|Ada Quill,ada@,Boats|Ada Quill,ada@,Drones|Bo Marsh,bo@,Boats",
        "Choir 2026|Member,Email|Ada Quill,ada@|Bo Marsh,bo@|Total: 2",
        "username,email,fullname|ada,ada@,Ada Quill|bo,bo@,Bo Marsh",
        "Member,Voice|Ada Quill,Alto|Bo Marsh,Bass",
        "Oarsman,Shell|Ada Quill,Swan|Bo Marsh,Heron",
        "Ada Quill,ada@,Tenor|Bo Marsh,bo@,Tenor",
        "Ada Quill,ada@,Tom Weber|Bo Marsh,bo@,Eva Lind",
        "Ada Quill,Member|Bo Marsh,Guest",
        "Nachname;Vorname|Quill;Ada|Marsh;Bo",
        "Name;Vorname;E-Mail|Quill;Ada;ada@|Marsh;Bo;bo@",
        "Name;Vorname|Ada Quill;Ada|Bo Marsh;Bo",
        "Name,Family,Email|Ada Quill,The Quills,ada@|Bo Marsh,The Marshes,bo@",
        "Nom;Prénom;Courriel|Quill;Ada;ada@|Marsh;Bo;bo@",
        "Ada,Quill,Truro,aquill@|Bo,Marsh,Hexham,bmarsh@",
        "Truro,Ada,Quill,ada.quill@|Hexham,Bo,Marsh,marsh_bo7@",
        "adaquill@,Ada,Quill|bomarsh@,Bo,Marsh",
        "Etunimi,Sukunimi,Email|Ada,Quill,ada.quill@|Bo,Marsh,bo.marsh@",
        "Ada Quill,Quill,ada.quill@|Bo Marsh,Marsh,bo.marsh@",
        "Our club|Board|Ada Quill|Members|Bo Marsh",
        "Our club|Board|Ada Quill,m1@|Members|Bo Marsh,m2@",
    ],
)
def test_evident_names_are_read_without_options(club: Office, lines: str) -> None:
    assert read_names(club, lines) == FULL


@pytest.mark.parametrize(
    ("lines", "names"),
    [
        ("Member,Email|Ada,m1@|Bo,m2@", FIRST),
        ("Ada|Bo", FIRST),
        ("Cher,Active|Ada Quill,Active|Bo Marsh,Lapsed", ["Cher", *FULL]),
        ("Ada,ada@|Bo,bo@", FIRST),
        ("Ada Quill,ada@,Tenor", ["Ada Quill"]),
        ("Eva Green,m1@", ["Eva Green"]),
        ("Viola,viola@", ["Viola"]),
        ("Vorname,Nachname|Tom,Bass|Eva,Green", ["Tom Bass", "Eva Green"]),
        ('"Quill, Ada",ada@,Alto|"Marsh, Bo",bo@,Bass', ["Quill, Ada", "Marsh, Bo"]),
        ("Lucía,Gómez Ruiz,lgomez@|Juan,Pérez Soto,jperez@", ["Lucía Gómez Ruiz", "Juan Pérez Soto"]),
        ("Μέλος,Email|Νίκος Παππάς,nikos@|Ελένη Δήμου,eleni@", ["Νίκος Παππάς", "Ελένη Δήμου"]),
        ("王伟,wang@,男高音|李娜,li@,女高音", ["王伟", "李娜"]),
    ],
)
def test_names_of_other_shapes_are_read(club: Office, lines: str, names: list[str]) -> None:
    assert read_names(club, lines) == names


@pytest.mark.parametrize(
    "lines",
    [
        "Email,Status|ada@,Active|bo@,Lapsed",
        "Email,Member|m1@,Life Member|m2@,Full Member",
        "Email,Member|ada@,Ordinary|bo@,Concession",
        "Email,Emergency contact|ada.quill@,Tom Quill|bo.marsh@,Eva Marsh",
        "Email,Parent|ada.quill@,Tom Quill|bo.marsh@,Eva Marsh",
        "Email,Horse name|m1@,Black Beauty|m2@,Sea Biscuit",
        "Shell,Email|Sea Breeze,ada@|Black Pearl,bo@",
        "Branch,Email|Truro,truro@|Hexham,hexham@",
        "Sparte,Email|Kanu,m1@|Judo,m2@",
        "ada@,Boats|bo@,Training",
        "ada@,Sea Breeze|bo@,Black Pearl",
        "m1@,Kanu|m2@,Judo",
        "m1@,New York|m2@,Milton Keynes",
        "Ada,Truro,ada@",
        "Ada,Quill,ada@",
        "Ada,Alto,ada@|Bo,Tenor,bo@",
        "Ada,Truro,adataylor@",
        "Truro,ada@|Hexham,bo@",
        "Active,m1@|Lapsed,m2@",
        "Milton Keynes,Ada,ada@|Port Isaac,Bo,bo@",
        "Email,Member|m1@,Yes|m2@,No",
        "Ada Quill,sunny@,New York|Bo Marsh,rocket@,San Diego",
        "Active,Ada Quill,ada@|Lapsed,Bo Marsh,bo@",
        "m1@,Ada Quill,French Horn|m2@,Bo Marsh,Double Bass",
        "Etunimi,Sukunimi,Puhelin|Ada,Quill,555|Bo,Marsh,556",
        "1,Ada,Quill,a@|2,Bo,Marsh,b@",
        "ada@,Ada,Quill|bo@,Bo,Marsh",
        "Ada,Quill|Bo,Marsh",
        "Ada Quill,Tom Quill,tom@|Bo Marsh,Eva Marsh,eva@",
        "Ada,Kanu,ada@|Bo,Kanu,bo@",
        "Ada,Mary,Quill,ada.quill@|Bo,Jon,Marsh,bo.marsh@",
        "Lucía,Gómez Ruiz,gomez@|Juan,Pérez Soto,perez@",
        "王伟,北京,wang@|李娜,上海,li@",
    ],
)
def test_a_list_without_evident_names_needs_the_option(club: Office, lines: str) -> None:
    with pytest.raises(ListUnclear) as refused:
        read_names(club, lines)

    assert '--column "HEADING=person"' in suggest_options(refused.value)


def test_a_group_column_is_not_read_as_names(club: Office) -> None:
    assert read_names(club, "Email,Group|ada@,Boats|bo@,Drones") == ["ada@example.org", "bo@example.org"]


@pytest.mark.parametrize(
    ("lines", "said"),
    [
        ("Member,Email|Ada Quill,ada@", "The names were taken from the column `Member`."),
        ("Vorname,Nachname|Ada,Quill", "The names were taken from the columns `Vorname` and `Nachname`."),
        ("Ada Quill,ada@,Tenor", "Its columns are read as 1=person, 2=mail."),
    ],
)
def test_the_columns_of_the_names_are_printed(club: Office, lines: str, said: str) -> None:
    assert said in describe(club, lines)


def test_a_column_of_offices_is_read_once_an_option_explains_them(club: Office) -> None:
    lines = "Member,Email,Group,Role|Ada Quill,ada@,Boats,Skipper"

    assert "Ignored columns: `Role`" in describe(club, lines)
    assert "Ignored columns" not in describe(club, lines, ["Skipper=lead"])


def test_a_wrong_address_under_a_known_heading_stops_the_list(club: Office) -> None:
    with pytest.raises(ListUnclear):
        read_names(club, "Member,Email|Ada Quill,ada@|Bo Marsh,bo at example.org")


def load(file: Path, *options: str) -> str:
    return load_list(file, *options).output


def test_the_command_loads_a_list_with_an_unknown_heading(tmp_path: Path) -> None:
    file = tmp_path / "list.csv"
    file.write_text(write_list("Member,Email|Ada Quill,ada@|Bo Marsh,bo@"), "utf-8")

    assert "The names were taken from the column `Member`." in load(file, "--dry-run")
    assert "Added 2 people" in load(file)
    assert "Added 0 people; 2 were already known" in load(file)


@pytest.mark.parametrize("name", ["Ada Truro", "Ada"])
def test_the_command_prints_the_options_for_each_reading(tmp_path: Path, name: str) -> None:
    file = tmp_path / "list.csv"
    file.write_text(write_list("Ada,Truro,ada@"), "utf-8")

    refused = load_list(file)
    (advice,) = (line for line in refused.output.splitlines() if f"`{name}`" in line)
    options = advice.partition(": ")[2].split()

    assert refused.exit_code == 2
    assert "Added 1 person" in load(file, *options)
    file.write_text(f"Name\n{name}", "utf-8")
    assert "1 was already known" in load(file)


@pytest.mark.parametrize(("address", "outcome"), [("l@", "1 person"), ("l at home", "list.csv:2:")])
def test_the_command_names_a_guessed_encoding_even_if_it_refuses_the_list(
    tmp_path: Path, address: str, outcome: str
) -> None:
    file = tmp_path / "list.csv"
    file.write_text(write_list(f"Name,Email|Łucja Bąk,{address}"), "cp1250")

    said = load(file, "--dry-run")

    assert outcome in said
    assert "read as Windows-1252, which gives `£ucja B¹k`; if that is wrong, save the file as UTF-8" in said


def test_leaving_out_the_statuses_does_not_change_the_names(club: Office) -> None:
    text = "Name;Vorname;Status\nQuill;Ada;Aktiv\nMarsh;Bo;Passiv"

    _, plan = club.do(lambda tx: plan_list_import(tx, text, club.seals, ListOptions(columns=["Status=none"])))

    assert [entry.name for entry in plan.people] == FULL

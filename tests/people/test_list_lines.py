"""Every line of a list is loaded or named as left out, however people keep their lists."""

import random
from collections.abc import Iterator
from pathlib import Path

import pytest

from adapters.program.organisation_lists import ListOptions, OptionsRefused, plan_list_import
from adapters.text.catalogues import load_localizers
from bot.domain.people.list_plans import ImportPlan
from bot.people.list_planning import plan_import
from bot.people.organisation_import import parse_import_list
from bot.views import Form
from tests.people.loading import list_people, load, read, send, show
from tests.rigs.club import Club
from tests.rigs.office import Office, as_form

pytestmark = pytest.mark.slow

PRIYA, JON = ("Priya Nair", "p@example.org"), ("Jon Berg", "j@example.org")
COUPLE = "Name,Email\nPriya Nair,nairs@example.org\nRaj Nair,nairs@example.org"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Club]:
    with Club(tmp_path) as made:
        made.member("clerk", "secretary")
        yield made


def plan(office: Office, text: str) -> ImportPlan:
    localizers = load_localizers()
    return office.do(
        lambda tx: plan_import(tx, parse_import_list(tx, text, localizers), localizers, office.seals, ())
    )


def list_noted(planned: ImportPlan) -> set[int]:
    return {line for note in planned.notes.collect() for line in (note.line, *note.also)}


def test_people_are_read_from_every_form_of_list(club: Club) -> None:
    for text in (
        "Priya Nair\tp@example.org\nJon Berg\tj@example.org",
        "p@example.org;Priya Nair\nj@example.org;Jon Berg",
        "1. Priya Nair - p@example.org\n2. Jon Berg - j@example.org",
        "• Priya Nair <p@example.org>\n• Jon Berg <j@example.org>",
        "Nombre;Apellidos;Correo\nPriya;Nair;p@example.org\nJon;Berg;j@example.org",
        "Nombre;Primer apellido;Segundo apellido;Correo\nPriya;Nair;;p@example.org\nJon;;Berg;j@example.org",
        "Name,Surname,Email\nPriya,Nair,p@example.org\nJon,Berg,j@example.org",
        "Nom;Prénom;Courriel\nNair;Priya;p@example.org\nBerg;Jon;j@example.org",
        "Surname, First name, Email\nNair, Priya, p@example.org\nBerg, Jon, j@example.org",
        "Priya Nair <p@example.org>; Jon Berg <j@example.org>;",
        "Priya Nair (p@example.org), Jon Berg (j@example.org)",
        "Priya Nair <p@example.org>,\r\nJon Berg <j@example.org>",
        "To:\t'Priya Nair' <p@example.org>\nCc: Jon Berg <j@example.org<mailto:j@example.org>>",
        'À : "Priya Nair" <p@example.org>, Jon\n Berg\n <j@example.org>',
        '"Priya Nair <p@example.org>; Jon Berg <j@example.org>"',
        "Priya Nair <p@example.org>,0123\nJon Berg <j@example.org>,0124",
    ):
        assert [(entry.name, entry.mail) for entry in plan(club, text).people] == [PRIYA, JON], text


def test_names_stay_whole_and_an_address_alone_is_a_person(club: Club) -> None:
    mixed = ["Nair, Priya", "e@example.org", "Berg, Jon"]
    for text, names in (
        ("Priya Nair\nJon Berg", ["Priya Nair", "Jon Berg"]),
        ("p@example.org\nj@example.org", ["p@example.org", "j@example.org"]),
        ("p@example.org, j@example.org", ["p@example.org", "j@example.org"]),
        ("Email\np@example.org", ["p@example.org"]),
        ('"Nair, Priya" <p@example.org>, e@example.org, "Berg, Jon" <j@example.org>', mixed),
        ("Nair, Priya <p@example.org>; e@example.org; Berg, Jon <j@example.org>", mixed),
        ("Nair, Priya <p@example.org>, e@example.org, Berg, Jon <j@example.org>", mixed),
        ("Jon Berg <j@example.org>; Eva Ruiz", ["Jon Berg", "Eva Ruiz"]),
        ('"Surname, First name"\n"Nair, Priya"', ["Nair, Priya"]),
        ("Nombre;Apellido 1;Apellido 2\nLucía;Gómez;Ruiz", ["Lucía Gómez Ruiz"]),
    ):
        assert [entry.name for entry in plan(club, text).people] == names, text


def test_recipients_can_be_typed_and_a_wrong_address_is_reported(club: Club) -> None:
    assert "Berg, Jon" in club.says("clerk", "load Priya Nair <p@example.org>; Berg, Jon <j@example.org>")
    assert "is not a valid email address" in read(
        show(club, "Priya Nair <p@example.org>; Jon Berg <j@example>")
    )


STRAYS = (
    *("Total: 2", "TOTAL", "Total 12 members", "Sous-total", "Page 1 of 2", "Printed 03/05/2026", "-----"),
    *("Juniors", "Board Members", "Pottery:", "Nouveaux inscrits", "Junta Directiva", "OLD FRIENDS"),
)
FIRST_NAMES = ("Priya", "Jon", "Eva", "Lucía", "Jean-Luc", "Mel", "Ana María")
SURNAMES = ("Nair", "Page", "de la Cruz", "O'Neill", "Gómez Ruiz")
HEADINGS = (None, ("Name", "Email"), ("Nom", "Courriel"), ("Nombre", "Correo electrónico"))


def test_every_line_is_loaded_or_named(club: Club) -> None:
    for seed in range(300):
        dice = random.Random(seed)
        names = [f"{first} {dice.choice(SURNAMES)}" for first in dice.sample(FIRST_NAMES, 5)]
        rows = [(name, f"{at}@example.org" if at < 2 else "") for at, name in enumerate(names)]
        rows += [(stray, "") for stray in dice.sample(STRAYS, dice.randrange(4))]
        dice.shuffle(rows)
        headings = dice.choice(HEADINGS)
        if headings:
            rows.insert(dice.randrange(len(rows)), headings)
            rows.insert(0, headings)
        titles = [("Riverside Rowing Club", "")] * dice.randrange(2)
        rows = titles + rows
        text = "\n".join(map(dice.choice(",;\t").join, rows))

        planned = plan(club, text)

        others = {line for line, (name, _) in enumerate(rows, 1) if name not in names}
        assert {entry.name for entry in planned.people} == set(names), text
        assert list_noted(planned) == others - ({len(titles) + 1} if headings else set()), text


def test_a_line_that_is_left_out_can_be_loaded_and_the_other_way_round(club: Club) -> None:
    preview = show(club, "Name,Email\nPriya Nair,p@example.org\nCher,\nName,Email\nOld Friends,")
    assert "Line 3: `Cher` does not look like a name – skipped" in read(preview)

    again = send(club, preview, {"Line containing “Cher”": "load", "Line containing “Old Friends”": "none"})
    send(club, as_form(again.view))

    assert list_people(club) == {"Priya Nair": "p@example.org", "Cher": ""}


@pytest.mark.parametrize("headings", ["Name,Email", "Name,Contact"])
def test_a_preview_with_lines_left_out_is_loaded_with_one_press(club: Club, headings: str) -> None:
    load(club, f"Our club\n{headings}\nPriya Nair,p@example.org\n{headings}\nTotal: 1")

    assert list_people(club) == dict([PRIYA])


def test_the_secretary_can_say_that_the_first_line_names_the_columns(club: Club) -> None:
    again = send(club, show(club, "Our People\nPriya Nair"), {"Line containing “Our People”": "headings"})
    send(club, as_form(again.view))

    assert list_people(club) == {"Priya Nair": ""}


def test_namesakes_without_addresses_are_named(club: Club) -> None:
    assert "Line 2: `Jon Berg` already appears on line 1 –" in load(club, "Jon Berg\nJon Berg")


def test_a_shared_email_address_stays_with_the_first_person_in_later_imports(club: Club) -> None:
    assert "only `Priya Nair` will receive emails at this address and be able to sign in with it" in load(
        club, COUPLE
    )

    for text in (
        COUPLE,
        "Raj Nair,nairs@example.org\nPriya Nair,nairs@example.org",
        "Raj Nair,nairs@example.org",
    ):
        load(club, text)
        assert list_people(club) == {"Priya Nair": "nairs@example.org", "Raj Nair": ""}
    club.does("clerk", "person “Raj Nair” mail raj@example.org")
    assert "0 people will be added" in load(club, COUPLE)


@pytest.mark.parametrize(("answer", "count"), [("Priya Nair", 1), ("+", 2)])
def test_another_name_for_a_known_address_is_asked_about(club: Club, answer: str, count: int) -> None:
    load(club, "Priya Nair,nairs@example.org")
    preview = show(club, "Raj Nair,nairs@example.org")
    assert "`Raj Nair` has the same email address as `Priya Nair` – counted as one person" in read(preview)

    view = send(club, preview, {preview.inputs[0].label: answer}).view
    if isinstance(view, Form):
        send(club, view)

    assert len(list_people(club)) == count


def test_an_organisation_list_keeps_line_one_and_skips_headings_totals_and_repeats(staffed: Office) -> None:
    planned = plan(staffed, "Heron,ngo\nNew members,\nTotal,private\n3M,private\nTotal,3\nHeron,ngo\nNGOs,")

    assert [row.name for row in planned.new_organisations] == ["Heron", "Total", "3M"]
    assert list_noted(planned) == {2, 5, 6, 7}


def test_a_first_name_next_to_a_surname_is_no_organisation(staffed: Office) -> None:
    planned = plan(staffed, "Name,Surname\nPriya,Nair")

    assert (planned.new_organisations, list_noted(planned)) == ([], {2})


def test_a_similar_name_stops_the_operator_at_a_terminal(staffed: Office) -> None:
    with pytest.raises(OptionsRefused, match="is similar to"):
        staffed.do(
            lambda tx: plan_list_import(
                tx, "Blue Ridge Releif,ngo", staffed.seals, ListOptions(has_terminal=True)
            )
        )

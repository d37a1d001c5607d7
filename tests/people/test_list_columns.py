"""Known headings win, the addresses are found, and one form asks for the other fields."""

from collections.abc import Iterator, Mapping
from pathlib import Path

import pytest

from adapters.slack.modals import render_modal
from adapters.slack.spans import RenderTarget
from adapters.teams.render import render_view
from adapters.teams.spans import Audience
from adapters.text.catalogues import load_localizers
from adapters.text_files import read_all_sheets
from bot.views import Choice, Form, Several
from tests.people.loading import list_people, load, read, send, show
from tests.rigs.club import Club
from tests.rigs.office import Office, as_form

pytestmark = pytest.mark.slow

BOTH = {"Priya Nair": "p@example.org", "Jon Berg": "j@example.org"}
LAYOUTS = sorted(Path(__file__).with_name("layouts").iterdir())
"""Exports of common programs, with `c` for a club and `o` for a coalition."""
EXPORTED = {
    "lucía gómez": "lucia@example.org",
    "seán o'neill": "sean@example.org",
    "hana van dijk": "hana@example.org",
}
NGOS = {"Default category": "ngo"}
ANSWERS = {
    "01c": {"Full name": "fullname", "Statuses to import": "Member (3)"},
    "05o": NGOS,
    "09o": NGOS,
    "11c": {"Full name": "Nickname"},
    "14c": {"First name": "Prénom adhérent", "Last name": "Nom adhérent"},
    "17c": {"Statuses to import": "Active (3)"},
    "18o": {"Delegate": "Focal point", "Meaning of “INGO”": "ngo"},
    "23o": {"Full name": "Your name", "Organisation": "Your organisation", **NGOS},
    "25o": NGOS,
}


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Club]:
    with Club(tmp_path) as made:
        made.member("clerk", "secretary")
        yield made


def choose(office: Office, form: Form, answers: Mapping[str, str]) -> Form:
    """Chooses options by their labels or values, and returns the next form."""
    menus = {field.label: field.options for field in form.inputs if isinstance(field, Choice | Several)}
    values = {
        label: next(option[0] for option in menus[label] if word in option) for label, word in answers.items()
    }
    return as_form(send(office, form, values).view)


@pytest.mark.parametrize("file", LAYOUTS, ids=lambda file: file.stem)
def test_an_export_loads_after_at_most_one_form(request: pytest.FixtureRequest, file: Path) -> None:
    office = request.getfixturevalue("club" if file.name[2] == "c" else "staffed")
    form = show(office, read_all_sheets(file.read_bytes()).text)
    if answers := ANSWERS.get(file.name[:3]):
        form = choose(office, form, answers)

    send(office, form)

    loaded = {mail: sorted(name.lower().split()) for name, mail in list_people(office).items()}
    for name, mail in EXPORTED.items():
        assert loaded.get(mail) == sorted(name.split()), read(form)


@pytest.mark.parametrize(
    "text",
    [
        "Name,A,B,C\nPriya Nair,a@a.test,p@example.org,c@c.test\nJon Berg,,j@example.org,d@c.test",
        "Name,Payer,Email\nPriya Nair,a@example.org,p@example.org\nJon Berg,b@example.org,j@example.org",
        "Name,Payer\nPriya Nair <p@example.org>,a@example.org\nJon Berg <j@example.org>,b@example.org",
        "Contact,Boat\nPriya Nair <p@example.org>,Swan\nJon Berg <j@example.org>,Swan",
        "Nombre;Apellido 1;Apellido 2;Usuario\nPriya;Nair;;p@example.org\nJon;;Berg;j@example.org",
    ],
)
def test_the_addresses_are_found_without_a_question(club: Club, text: str) -> None:
    load(club, text)

    assert list_people(club) == BOTH


def test_other_words_in_an_unknown_column_of_addresses_stop_nothing(club: Club) -> None:
    preview = load(club, "Name,Contact\nPriya Nair,p@example.org\nJon Berg,+353 1 555")

    assert "Email addresses are taken from the “Contact” column" in preview
    assert "Line 3: `+353 1 555` is not a valid email address" in preview
    assert list_people(club) == BOTH | {"Jon Berg": ""}


@pytest.mark.parametrize(
    ("text", "answers"),
    [
        (
            "1,Priya,Nair,p@example.org\n2,Jon,Berg,j@example.org",
            {"First name": "Priya", "Last name": "Nair"},
        ),
        ("Socio;Contacto\nPriya Nair;p@example.org\nJon Berg;j@example.org", {"Full name": "Socio"}),
        (
            "Updated,May\nNo,Who,Boat,At\n1,Priya Nair,,p@example.org\n2,Jon Berg,,j@example.org",
            {"Full name": "Who"},
        ),
        (
            "Who,Email,Role\nPriya Nair,p@example.org,Boss\nJon Berg,j@example.org,",
            {"Full name": "Who", "Meaning of “Boss”": "lead"},
        ),
        (
            "Name,Email,Email\nPriya Nair,,p@example.org\nJon Berg,,j@example.org",
            {"Email address": "Email (3)"},
        ),
    ],
)
def test_nothing_is_loaded_until_the_question_is_answered(
    club: Club, text: str, answers: dict[str, str]
) -> None:
    unanswered = choose(club, show(club, text), {})

    send(club, choose(club, unanswered, answers))

    assert list_people(club) == BOTH


def test_a_chosen_full_name_replaces_the_first_name(club: Club) -> None:
    send(club, choose(club, show(club, "First name,Shown as\nJon,Jon Berg"), {"Full name": "Shown as"}))

    assert list_people(club) == {"Jon Berg": ""}


def test_a_group_is_nobodys_name(club: Club) -> None:
    lines = "p@example.org,Boats\nj@example.org,Boats"
    answered = choose(club, show(club, lines), {"Full name": "Do not import", "Groups": "Boats"})

    assert "1 group will be created: Boats" in read(answered)
    assert "1 group will be created: Boats" in load(club, f"Email,Group\n{lines}")
    assert set(list_people(club)) == set(BOTH.values())


def test_answers_do_not_apply_to_other_headings(club: Club) -> None:
    preview = choose(club, show(club, "Who,Email\nJon Berg,j@example.org"), {"Full name": "Who"})

    edited = send(club, preview, {"List": "Boat,Name,Email\nSwan,Jon Berg,j@example.org"})
    send(club, as_form(edited.view))

    assert list_people(club) == {"Jon Berg": "j@example.org"}


def test_a_wide_list_has_all_its_menus_in_slack_and_teams(staffed: Office) -> None:
    others = ",".join(f"Other field {number}" for number in range(87))
    header = f"First Name,Last Name,Company,{others},Categories,E-mail Address"
    line = f"Priya,Nair,Blue Ridge Relief,{'word,' * 35}{',' * 52}Red,p@example.org"
    form = show(staffed, f"{header}\n{line}")
    menus = sum(isinstance(field, Choice) for field in form.inputs)

    modal = render_modal(form, RenderTarget("T1", load_localizers()), "")
    card = render_view(form, Audience("UTC", "T1"), load_localizers())

    for shown in (repr(modal), repr(card)):
        assert shown.count("'Categories'") == menus
        assert "Priya Nair" in shown
    send(staffed, form)
    assert list_people(staffed) == {"Priya Nair": "p@example.org"}

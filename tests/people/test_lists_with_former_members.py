"""If a list has several statuses, the secretary or the operator says which to import."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from bot.views import Form, Several
from tests.people.loading import list_people, load, load_list, read, send, show
from tests.rigs.club import Club
from tests.rigs.office import Office, as_form

QUESTION = "Statuses to import"
LIST = """\
Name,Email,Status
Ada Quill,ada@example.org,Active
Ben Oro,ben@example.org,Resigned
Cleo Vega,unknown,Deceased
Dan Reed,dan@example.org,
Eve Lind,eve@example.org,ACTIVE
"""


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Club]:
    with Club(tmp_path) as office:
        office.member("clerk", "secretary")
        yield office


def find_question(form: Form) -> Several:
    (question,) = (field for field in form.inputs if isinstance(field, Several) and field.label == QUESTION)
    return question


def tick(office: Office, form: Form, *labels: str) -> Form:
    values = {label: value for value, label in find_question(form).options}
    return as_form(send(office, form, {QUESTION: ",".join(values[label] for label in labels)}).view)


@pytest.mark.parametrize("heading", ["Membership status", "Status", "STATUT", "État", "Estado"])
def test_resigned_and_deceased_people_do_not_become_voters(club: Club, heading: str) -> None:
    form = as_form(send(club, show(club, LIST.replace("Status", heading))).view)

    question = find_question(form)
    labels = [label for _, label in question.options]
    assert labels == ["Active (2)", "Resigned (1)", "Deceased (1)", "No status (1)"]
    assert question.values == ()
    assert not list_people(club)


def test_the_chosen_statuses_are_imported_and_the_other_lines_are_named(club: Club) -> None:
    preview = tick(club, show(club, LIST), "Active (2)", "No status (1)")

    assert "Line 3: the status is `Resigned` – skipped" in read(preview)
    assert "Skipped columns" not in read(preview)
    send(club, preview)
    assert set(list_people(club)) == {"Ada Quill", "Dan Reed", "Eve Lind"}


@pytest.mark.parametrize("labels", [(), ("Resigned (1)",)])
def test_another_answer_imports_nothing_unseen(club: Club, labels: tuple[str, ...]) -> None:
    tick(club, tick(club, show(club, LIST), "Active (2)"), *labels)

    assert not list_people(club)


def test_a_single_status_needs_no_question_but_an_empty_cell_is_a_second(club: Club) -> None:
    assert "Skipped columns: Status" in load(club, "Name,Status\nAda Quill,Active\nBen Oro,Active\nTotal: 2,")
    assert len(find_question(show(club, "Name,Status\nAda Quill,\nBen Oro,Resigned")).options) == 2


def test_an_answer_does_not_cover_a_status_that_is_typed_later(club: Club) -> None:
    preview = tick(club, show(club, LIST), "Active (2)")

    edited = as_form(send(club, preview, {"List": "Name,Status\nBen Oro,Resigned"}).view)

    assert find_question(edited).values == ()


def test_a_column_with_many_values_can_be_imported_whole(club: Club) -> None:
    lines = (f"Ada {letter * 4},Region {letter}" for letter in "ABCDEFGHIJKLMNOPQRSTUVWXYZ")

    send(club, tick(club, show(club, "\n".join(("Name,Estado", *lines))), "All lines"))

    assert len(list_people(club)) == 26


def test_a_member_with_a_skipped_status_is_named_and_stays(club: Club) -> None:
    load(club, "Name,Email\nBen Oro,ben@example.org")

    preview = tick(club, show(club, LIST), "Active (2)")

    assert "Line 3: `Ben Oro` is already in Plenary – an import removes nobody" in read(preview)


def test_a_list_of_organisations_is_asked_about_too(staffed: Office) -> None:
    form = show(staffed, "name,class,status\nHeron,ngo,Member\nOtter,ngo,Left")

    assert "1 organisation will be added" in read(tick(staffed, form, "Member (1)"))


@pytest.mark.parametrize(
    ("options", "exit_code", "said"),
    [
        ((), 2, "`Active` (2), `Resigned` (1), `Deceased` (1), empty (1)"),
        ((), 2, '--status "VALUE"'),
        ((), 2, '--column "Status=none"'),
        (("--status", "active"), 0, "Added 2 people"),
        (("--status", "Active", "--status", ""), 0, "Added 3 people"),
        (("--status", "Active", "--status", "Resignd"), 2, "did you mean `Resigned`?"),
        (("--status", "Activ"), 2, "did you mean `Active`?"),
        (("--column", "Status=none"), 0, "Added 5 people"),
        (("--column", "Status=none", "--status", "Active"), 2, "no column of statuses is read"),
    ],
)
def test_the_command_line_needs_an_option(
    tmp_path: Path, options: tuple[str, ...], exit_code: int, said: str
) -> None:
    file = tmp_path / "list.csv"
    file.write_text(LIST.replace("unknown", ""), "utf-8")

    result = load_list(file, *options)

    assert (result.exit_code, said in result.output) == (exit_code, True), result.output

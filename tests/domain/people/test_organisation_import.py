"""Lists of organisations from any spreadsheet program. Every error is reported with its line."""

from collections.abc import Iterable, Sequence

import pytest
from hypothesis import given
from hypothesis import strategies as st

from adapters.formats.community import load_community_text, read_community
from adapters.text.catalogues import load_localizers
from adapters.text_files import read_table_text
from bot.domain import spelling
from bot.domain.community import OrganisationRow
from bot.domain.people import organisation_import
from bot.domain.people.list_choices import build_choice_name
from bot.domain.people.list_samples import ORGANISATIONS_HEADER, build_organisations_sample
from bot.domain.people.list_tables import MAX_LIST_LENGTH
from bot.domain.refusal import Phrase, phrase
from bot.domain.tables import ListRefused, Problem
from bot.people.organisation_import import list_column_names
from bot.views import plain
from tests.domain.refusals import assert_can_be_said

COMMUNITY = read_community(
    """
community: harbour
name: {en: Harbour Network, fr: Réseau du port}
languages: [en, fr]
organisations:
  ngo: {name: {en: Charity, fr: Œuvre caritative}}
  red-cross: {name: {en: Red Cross, fr: Croix-Rouge}}
  private: {name: {en: Private sector, fr: Secteur privé}, votes: no}
groups: {all: {kind: plenary, name: {en: everybody, fr: tout le monde}}}
""",
    "harbour.yaml",
)

ENGLISH, FRENCH = load_localizers()("en"), load_localizers()("fr")
NAMES = list_column_names([ENGLISH, FRENCH])
LANGUAGES = tuple(
    (name, code)
    for code in ("en", "fr")
    for l10n in (ENGLISH, FRENCH)
    for name in l10n.names("language", code)
)
HEADER = "name,class,parent,votes,delegate,alternate,mail,language"


def said(words: Phrase) -> str:
    return plain(ENGLISH.phrase(words))


def read(source: bytes, known: Sequence[str] = ()) -> tuple[OrganisationRow, ...]:
    """Reads a list from a file, like the page and the command line."""
    return organisation_import.read_list(
        read_table_text(source).text, COMMUNITY.kinds, NAMES, tuple(known), languages=LANGUAGES
    ).rows


def rows(*lines: str, header: str = HEADER) -> tuple[OrganisationRow, ...]:
    return read("\n".join([header, *lines]).encode())


def problems(*lines: str, header: str = HEADER) -> tuple[Problem, ...]:
    with pytest.raises(ListRefused) as caught:
        rows(*lines, header=header)
    for problem in caught.value.problems:
        assert_can_be_said(problem.what)
        assert_can_be_said(problem.remedy)
    return caught.value.problems


def test_every_column_is_read() -> None:
    heron, otter = rows("Heron Relief,ngo,Otter,no,Ana Lima,Bo Tran,ana@heron.example,fr", "Otter,ngo")

    assert otter == OrganisationRow("Otter", "ngo", votes=True)
    assert heron == OrganisationRow(
        name="Heron Relief",
        kind="ngo",
        votes=False,
        parent="Otter",
        delegate="Ana Lima",
        alternate="Bo Tran",
        mail="ana@heron.example",
        language="fr",
    )


@pytest.mark.parametrize(
    "source",
    [
        "name,class\nÉtoile,ngo\n",
        "\ufeffname,class\nÉtoile,ngo\n",
        "name;class\r\nÉtoile;ngo\r\n",
        "name\tclass\nÉtoile\tngo\n",
        "Class , NAME\nngo,Étoile\n",
        "class;parent;name;\nngo;;Étoile;\n",
        'name,class\n"Étoile","ngo"\n\n,,\n',
        "name,class\n  E\u0301toile  ,ngo\n",
        "name,class\n\u202eÉto\u200file,ngo\n",
    ],
    ids=[
        "plain",
        "marked",
        "semicolons",
        "copied cells",
        "any order",
        "empty column",
        "quotes",
        "decomposed",
        "reversed",
    ],
)
def test_what_spreadsheets_write_is_read_alike(source: str) -> None:
    assert read(source.encode()) == (OrganisationRow("Étoile", "ngo", votes=True),)


@pytest.mark.parametrize(
    "source",
    [
        "name,class\nÉtoile,ngo\n".encode("utf-16"),
        "name,class\nÉtoile,ngo\n".encode("utf-16-le"),
        "name,class\r\nÉtoile,ngo\r\n".encode("cp1252"),
        "name,class\rÉtoile,ngo\r".encode(),
        b"sep=;\r\nname;class\r\n\xc3\x89toile;ngo\r\n",
        "Our members 2026\n\nname,class\nÉtoile,ngo\n,,\n,,\n".encode(),
        "Values,\nNAME,Class\nÉtoile,ngo\n".encode(),
        "Nom;Catégorie;Droit de vote\nÉtoile;Œuvre caritative;VRAI\n".encode(),
        "Organisation,Type,Phone,Votes?\nÉtoile,Charity,0123,TRUE\n".encode(),
    ],
    ids=[
        "utf-16", "utf-16 without a mark", "windows", "mac", "sep", "title", "two headers", "French",
        "more columns",
    ],
)  # fmt: skip
def test_encodings_title_rows_and_translated_headers_give_the_same_rows(source: bytes) -> None:
    assert read(source) == (OrganisationRow("Étoile", "ngo", votes=True),)


def test_a_no_break_space_that_a_page_had_between_words_is_a_space() -> None:
    assert rows("Heron\u00a0Relief,ngo")[0].name == "Heron Relief"


def test_the_columns_that_are_not_read_are_named() -> None:
    text = "name,class,Phone,,City\nOtter,ngo,0123,,Dakar"

    assert organisation_import.read_list(text, COMMUNITY.kinds, NAMES).ignored_columns == ("Phone", "City")


def test_the_only_class_needs_no_column() -> None:
    only = COMMUNITY.kinds[:1]

    (otter,) = organisation_import.read_list("name\nOtter", only, NAMES).rows

    assert (otter.kind, otter.votes) == ("ngo", True)


@pytest.mark.parametrize("word", ["FALSE", "FAUX", "NON", "no", "N", "0"])
def test_a_no_is_understood_in_the_words_of_every_spreadsheet(word: str) -> None:
    assert not rows(f"Heron,ngo,,{word}")[0].votes


def test_a_language_may_be_written_in_capitals() -> None:
    assert rows("Heron,ngo,,,,,,FR")[0].language == "fr"


@pytest.mark.parametrize("word", ["French", "français", "French (France)", "fr", "FR"])
def test_a_language_may_be_given_by_its_name(word: str) -> None:
    assert rows(f"Heron,ngo,,,,,,{word}")[0].language == "fr"


@pytest.mark.parametrize(
    "word", ["Ana Lima <ana@heron.example>", "mailto:ana@heron.example", "ana@heron.example;"]
)
def test_an_address_may_be_copied_from_a_mail_program(word: str) -> None:
    assert rows(f'Heron,ngo,,,Ana Lima,,"{word}"')[0].mail == "ana@heron.example"


def test_a_line_break_in_a_cell_is_a_space() -> None:
    (heron,) = rows(
        '"Heron\r\nRelief","red\ncross",,,"Ana\nLima"', header='name,"class\n",parent,votes,delegate'
    )

    assert (heron.name, heron.kind, heron.delegate) == ("Heron Relief", "red-cross", "Ana Lima")


def test_the_same_line_twice_is_one_organisation() -> None:
    assert [row.name for row in rows("Heron,ngo", "Otter,ngo", "Heron ,ngo", "Heron,ngo")] == [
        "Heron",
        "Otter",
    ]


def test_an_address_next_to_a_delegate_is_no_part_of_the_name() -> None:
    (heron,) = rows("Heron,ngo,,,Ana Lima <ana@heron.example>,Bo Tran (bo@heron.example)")

    assert (heron.delegate, heron.alternate, heron.mail) == ("Ana Lima", "Bo Tran", "ana@heron.example")


def test_a_dash_stands_for_nothing() -> None:
    assert rows("Heron,ngo,-,,—,–,n/a")[0] == OrganisationRow("Heron", "ngo", votes=True)


def test_a_wrong_value_is_reported_once_and_can_be_replaced() -> None:
    lines = ("Heron,Charities", "Otter,ngo", "Ibis,charities", "Crane,Charities")
    (problem,) = [problem for problem in problems(*lines) if problem.value == "Charities"]

    assert (problem.line, problem.also) == (2, (5,))
    chosen = ((build_choice_name(problem.column, problem.value), "ngo"),)
    text = "\n".join(["name,class", *lines])
    found = organisation_import.read_list(text, COMMUNITY.kinds, NAMES, choices=chosen)
    assert {row.kind for row in found.rows} == {"ngo"}


@pytest.mark.parametrize(
    ("word", "kind"),
    [
        ("Red Cross", "red-cross"),
        ("red crescent", "red-cross"),
        ("Croix-Rouge", "red-cross"),
        ("Private", "private"),
        ("United Nations", "un"),
        ("Agency", ""),
        ("Organisme", ""),
        ("and", ""),
    ],
)
def test_a_class_is_known_by_a_part_of_its_name_that_no_other_has(word: str, kind: str) -> None:
    kinds = read_community(*load_community_text("logistics")).kinds
    try:
        (heron,) = organisation_import.read_list(f"name,class\nHeron,{word}", kinds, NAMES).rows
    except ListRefused:
        assert not kind
    else:
        assert heron.kind == kind


def test_a_cell_under_no_header_is_not_lost() -> None:
    (problem,) = problems("Heron,ngo,lost", header="name,class,")

    assert said(problem.what) == "there are 3 cells but only 2 columns"


@pytest.mark.parametrize("word", ["red-cross", "RED CROSS", "Croix-Rouge", "croix-rouge"])
def test_a_class_is_known_by_its_short_name_and_by_its_name_in_every_language(word: str) -> None:
    assert rows(f"Heron,{word}")[0].kind == "red-cross"


@pytest.mark.parametrize(
    ("kind", "votes", "expected"),
    [("ngo", "", True), ("ngo", "No", False), ("private", "", False), ("private", "oui", True)],
)
def test_votes_follow_the_class_unless_the_list_says_otherwise(kind: str, votes: str, expected: bool) -> None:
    assert rows(f"Heron,{kind},,{votes}")[0].votes is expected


def test_the_first_line_that_holds_something_tells_the_delimiter() -> None:
    below = b"name,class\nHeron; Otter; Ibis,ngo\n"
    after_blank_lines = b"\n\nname;class\nHeron, Otter, Ibis;ngo\n"

    assert [row.name for row in read(below)] == ["Heron; Otter; Ibis"]
    assert [row.name for row in read(after_blank_lines)] == ["Heron, Otter, Ibis"]


def test_a_parent_is_spelt_as_its_own_line_or_as_it_is_known() -> None:
    source = b"name,class,parent\nHeron,ngo,OTTER\nOtter,ngo,the union\n"

    found = read(source, known=["The Union"])

    assert [row.parent for row in found] == ["Otter", "The Union"]


def test_a_wrong_parent_is_compared_with_few_names_however_long_the_list(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    compared: list[int] = []

    def nearest(word: str, among: Iterable[str]) -> str | None:
        compared.append(len(list(among)))
        return spelling.find_nearest(word, [])

    monkeypatch.setattr(organisation_import, "find_nearest", nearest)
    found = problems(*(f"Heron {n},ngo,Hereon {n}" for n in range(500)))

    assert len(found) == len(compared) == 500
    assert max(compared) <= 16


@pytest.mark.parametrize(
    ("line", "what", "remedy"),
    [
        ("Heron,", "the category is missing", "use one of these values: ngo, red-cross, private"),
        ("Heron,ngoo", "`ngoo` is not an organisation category", "did you mean `ngo`?"),
        (",ngo", "the name is missing", "enter the organisation’s name"),
        ("...,ngo", "the name is missing", "enter the organisation’s name"),
        ("OTTER,ngo", "`OTTER` already appears on line 2", "one line for each"),
        ("Heron,ngo,Ottre", "no organisation called `Ottre` was found", "did you mean `Otter`?"),
        ("Heron,ngo,Albatross", "no organisation called `Albatross` was found", "add a separate line"),
        ("Heron,ngo,Heron", "`Heron` is listed as its own parent organisation", "top-level"),
        (
            "Heron,ngo,,maybe",
            "`maybe` is not a valid value in the votes column",
            "enter yes or no, or leave the cell empty",
        ),
        (
            "Heron,ngo,,,Ana,ana",
            "`Ana` is listed as both delegate and alternate",
            "enter two different people",
        ),
        (
            "Heron,ngo,,,Ana,,ana@heron",
            "`ana@heron` is not a valid email address",
            "such as `name@example.org`",
        ),
        (
            "Heron,ngo,,,Ana,,ana@heron.example; bo@heron.example",
            "not a valid email address",
            "`name@example.org`",
        ),
        (
            "Heron,ngo,,,,,,Klingon",
            "`Klingon` is not a recognised language",
            "a language code such as `en`, `fr`",
        ),
        (
            "Heron,ngo,,,,,,French and English",
            "is not a recognised language",
            "a language code such as `en`, `fr`",
        ),
        ('=HYPERLINK("x"),ngo', '`=HYPERLINK("x")` in column name', "remove the `=` at the start"),
        ("+Heron,ngo", "`+Heron` in column name looks like a formula", "`+`"),
        ("Heron,ngo,,,@SUM(A1)", "`@SUM(A1)` in column delegate looks like a formula", "`@`"),
        ("Heron,ngo,,,  -2+3", "`  -2+3` in column delegate looks like a formula", "`-`"),
        (
            "Heron,ngo,,,#N/A",
            "`#N/A` in column delegate is a formula error",
            "enter the correct value",
        ),
        ("#¿NOMBRE?,ngo", "`#¿NOMBRE?` in column name is a formula error", "enter the correct value"),
        ("＝Heron,ngo", "looks like a formula", "`＝`"),
        ("Her\x07on,ngo", "column name contains a line break or control character", "on one line"),
        ("H" * 300 + ",ngo", "longer than 200 characters", "shorten"),
        ("Heron,ngo,,,,,,,x", "there are 9 cells but only 8 columns", "put quotation marks around"),
    ],
)
def test_what_is_wrong_with_a_line_is_said_with_its_remedy(line: str, what: str, remedy: str) -> None:
    (problem,) = problems("Otter,ngo", line)

    assert problem.line == 3
    assert what in said(problem.what)
    assert remedy in said(problem.remedy)


def test_a_class_that_is_missing_is_not_called_unknown() -> None:
    (problem,) = problems("Heron,")

    assert said(problem.what) == "the category is missing"


def test_a_cell_may_be_as_long_as_the_limit() -> None:
    assert rows("H" * 200 + ",ngo")[0].name == "H" * 200


def test_all_problems_are_told_at_once_in_the_order_of_the_list() -> None:
    found = problems("Heron,ngoo,,perhaps", "", "heron,ngo,Nobody", "Otter,ngo")

    assert [problem.line for problem in found] == [2, 2, 4, 4]


def test_a_circle_of_parents_is_told_once() -> None:
    (problem,) = problems("Heron,ngo,Otter", "Otter,ngo,Ibis", "Ibis,ngo,Heron", "Crane,ngo,Ibis")

    assert problem.line == 2
    assert said(problem.what) == "`Heron` is listed as its own parent organisation, via `Otter`, `Ibis`"


@pytest.mark.parametrize(
    ("header", "what", "remedy"),
    [
        ("name,klass", "the `class` column is missing", "add the column"),
        (
            "name,parent",
            "the `class` column is missing",
            "add the column and use these values: ngo, red-cross, private",
        ),
        (
            "name,class,name",
            "the `name` column and another column would both be imported as name",
            "keep only one",
        ),
        (
            "Organization,class,Organisation",
            "the `Organisation` column and another column would both be imported as name",
            "keep only one",
        ),
        ("Who,class", "the `name` column is missing", f"the first line should be `{HEADER}`"),
    ],
)
def test_a_wrong_header_is_said_with_its_remedy(header: str, what: str, remedy: str) -> None:
    found = problems("Otter,ngo", header=header)

    assert any(what in said(problem.what) and remedy in said(problem.remedy) for problem in found)
    assert {problem.line for problem in found} == {1}


@pytest.mark.parametrize(
    ("source", "line", "what"),
    [
        (b"", 1, "the list is empty"),
        (b"\n , \n", 1, "the list is empty"),
        (b"name,class\nOtter,ngo\n" + bytes(range(0x80, 0xC0)), 3, "the encoding is not UTF-8"),
        ("name,class\nÉtoile,ngo\n".encode() + b"Zo\xeb,ngo\n", 3, "the encoding is not UTF-8"),
        (b"name,class\nOtter\0,ngo", 2, "this is not a text file"),
        (b"\xd0\xcf\x11\xe0\xa1\xb1", 0, "this is an old Excel file (.xls)"),
        (b"PK\x03\x04 and no more", 0, "the spreadsheet could not be read"),
        (b'name,class\nOtter,ngo\n"Heron,ngo\n', 3, "the text is not valid CSV"),
        (b'name,class\n"Her"on,ngo\n', 2, "the text is not valid CSV"),
        (b"x" * (MAX_LIST_LENGTH + 1), 0, "the list is larger than 5 MB"),
        pytest.param(
            b"name,parent\n" + b"Otter,Nobody\n" * 50_000, 0, "the list has more than 50", id="long"
        ),
        pytest.param(b"name,class\nOtter" + b"," * 1_000 + b"ngo", 2, "the list has more than 1", id="wide"),
    ],
)
def test_what_is_no_table_is_refused_at_once(source: bytes, line: int, what: str) -> None:
    with pytest.raises(ListRefused) as caught:
        read(source)

    (problem,) = caught.value.problems
    assert_can_be_said(problem.what)
    assert_can_be_said(problem.remedy)
    assert problem.line == line
    assert said(problem.what).startswith(what)
    is_encoded_wrongly = what not in {
        "the list is empty",
        "the text is not valid CSV",
        "the list is larger than 5 MB",
        "the list has more than 50",
        "the list has more than 1",
    }
    assert is_encoded_wrongly == ("File > Save As > `CSV UTF-8`" in said(problem.remedy))


def test_the_columns_are_those_of_the_command_line() -> None:
    assert ORGANISATIONS_HEADER == HEADER


@given(st.binary(max_size=200) | st.text(max_size=200).map(lambda text: f"name,class\n{text}".encode()))
def test_no_bytes_break_the_reader(source: bytes) -> None:
    found: tuple[OrganisationRow, ...] = ()
    refused: tuple[Problem, ...] = (Problem(0, phrase("nothing"), phrase("nothing")),)
    try:
        found = read(source)
    except ListRefused as errors:
        refused = errors.problems

    assert all(row.name and row.kind in {"ngo", "red-cross", "private"} for row in found)
    assert refused
    assert all(said(problem.what) and said(problem.remedy) for problem in refused)


LETTERS = st.sampled_from("ABCDEF")


@given(st.dictionaries(LETTERS, LETTERS, max_size=6))
def test_a_list_in_which_every_organisation_has_a_parent_is_refused(parents: dict[str, str]) -> None:
    try:
        lines = [f"{name},ngo,{parent}" for name, parent in parents.items()]
        found = rows(*lines, header="name,class,parent")
    except ListRefused:
        return

    assert found == (), "with as many parents as organisations, one is missing or goes in a circle"


@given(st.permutations("ABCDEF"), st.data())
def test_a_forest_of_parents_is_accepted_in_any_order(names: list[str], data: st.DataObject) -> None:
    above = [data.draw(st.sampled_from(["", *sorted(names)[:index]])) for index in range(len(names))]
    parents = dict(zip(sorted(names), above, strict=True))

    found = rows(*(f"{name},ngo,{parents[name]}" for name in names), header="name,class,parent")

    assert {row.name: row.parent for row in found} == parents


def test_the_list_to_fill_in_can_be_loaded_as_it_is() -> None:
    rows = read(build_organisations_sample(COMMUNITY.kinds).encode())

    assert [row.kind for row in rows] == [kind.slug for kind in COMMUNITY.kinds]
    assert rows[0].delegate == "Ana Reyes"


@pytest.mark.parametrize(
    "column",
    ["Region", "Notes", "Address", "Adresse", "Date", "Partner", "Status", "Mailing address", "Languages",
     "Phone", "Website", "Contact", "Alternative", "Country", "Title", "Category", "Acronym", "Main office",
     "Categories", "supléance"],
)  # fmt: skip
def test_an_ordinary_column_is_left_out_and_named(column: str) -> None:
    listed = organisation_import.read_list(f"name,class,{column}\nHeron,ngo,Sahel", COMMUNITY.kinds, NAMES)

    assert (listed.rows, listed.ignored_columns) == (
        (OrganisationRow("Heron", "ngo", votes=True),),
        (column,),
    )


@pytest.mark.parametrize(
    "column", ["Organization Type", "Type of organisation", "Type d'organisation", "org_type"]
)
def test_the_type_of_an_organisation_is_its_class(column: str) -> None:
    assert rows("Heron,private", header=f"Organization,{column}")[0].kind == "private"


@pytest.mark.parametrize(
    "text",
    [
        "Name,Organisation,class\nAna Reyes,Heron,ngo",
        "Organization name,class,name\nHeron,ngo,Ana Reyes",
        "Nom,Nom de l’organisation,class\nAna Reyes,Heron,ngo",
        "Prénom,Nom,Employeur,Catégorie\nAna,Reyes,Heron,ngo",
        "Surname,First name,Company,Type\nReyes,Ana,Heron,ngo",
        "Full name,First name,Last name,Org,class\nAna Reyes,Ana,Reyes,Heron,ngo",
        "#contact+name,#org+acronym,#org +name,#org+type\nAna Reyes,H,Heron,ngo",
    ],
)
def test_a_name_next_to_an_organisation_is_a_person(text: str) -> None:
    listed = organisation_import.read_list(text, COMMUNITY.kinds, NAMES)

    assert listed.rows == (OrganisationRow("Heron", "ngo", votes=True),)
    assert [(person.name, person.organisation) for person in listed.people] == [("Ana Reyes", "Heron")]


@pytest.mark.parametrize(
    ("text", "unread"),
    [
        ("Name,Organisation,class,Delegate\nTom Weber,Heron,ngo,Ana", ("Name",)),
        (
            "name,class,delegate,Company,Contact name\nHeron,ngo,Ana,Ltd,Tom Weber",
            ("Company", "Contact name"),
        ),
        ("name,class,delegate,Group,Role\nHeron,ngo,Ana,Training,lead", ("Group", "Role")),
        ("name,,class,delegate\nHeron,Sahel,ngo,Ana", ("2",)),
    ],
)
def test_a_list_that_names_delegates_is_one_of_organisations(text: str, unread: tuple[str, ...]) -> None:
    listed = organisation_import.read_list(text, COMMUNITY.kinds, NAMES)

    assert listed.rows == (OrganisationRow("Heron", "ngo", votes=True, delegate="Ana"),)
    assert (listed.people, listed.ignored_columns) == ((), unread)


def test_a_persons_name_keeps_zero_width_joiners_and_its_email_is_split_off() -> None:
    persian = "علی\u200cرضا"
    text = f"Name,Organisation,class\n{persian},Heron,ngo\nAna Reyes <ana@example.org>,Heron,ngo"

    people = organisation_import.read_list(text, COMMUNITY.kinds, NAMES).people

    assert [(one.name, one.mail) for one in people] == [(persian, ""), ("Ana Reyes", "ana@example.org")]


def test_a_row_of_tags_explains_unknown_headings_and_is_no_organisation() -> None:
    text = "Partners\nShort,Long,Code,Sort\n#org+acronym,#org+name,#org+type+code,#org+type\nH,Heron,441,ngo"

    listed = organisation_import.read_list(text, COMMUNITY.kinds, NAMES)

    assert (listed.rows, listed.ignored_columns) == (
        (OrganisationRow("Heron", "ngo", votes=True),),
        ("Short", "Code"),
    )
    assert [(note.line, said(note.what)) for note in listed.notes] == [
        (1, "this text is above the column headings")
    ]


def test_one_wrong_class_on_many_lines_hides_no_other() -> None:
    found = problems(*(f"Heron {number},Trust" for number in range(600)), "Otter,Club")

    assert [problem.value for problem in found] == ["Trust", "Club"]


def test_a_long_list_of_wrong_lines_is_not_read_to_its_end() -> None:
    assert len(problems(*(f"Heron {number},class {number}" for number in range(5000)))) == 500
    assert said(problems(*["x"] * 200_001)[0].what) == "the list has more than 50000 lines"


@pytest.mark.parametrize(
    "text",
    [
        "Name,First name,Last name\nAda Quill,Ada,Quill",
        'Name,First name,Last name,Class\n"Quill, Dr Ada",Ada,Quill,ngo',
        "Name,Person\nAda Quill,Ada Quill",
        "Name,Last name\nAda Quill,Quill",
    ],
)
def test_a_name_that_repeats_the_persons_name_is_no_organisation(text: str) -> None:
    listed = organisation_import.read_list(text, COMMUNITY.kinds, NAMES)

    assert listed.rows == ()
    assert [person.name for person in listed.people] == ["Ada Quill"]


@pytest.mark.parametrize(
    ("heading", "name"), [("Name", "Ada Quill Consulting"), ("Organisation", "Ada Quill")]
)
def test_an_organisation_may_be_named_after_its_owner(heading: str, name: str) -> None:
    text = f"{heading},First name,Last name,Class\n{name},Ada,Quill,private"

    (row,) = organisation_import.read_list(text, COMMUNITY.kinds, NAMES).rows

    assert row.name == name

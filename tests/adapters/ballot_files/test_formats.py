"""Files of ballots from other programs and from people, and the errors for invalid ones."""

from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from adapters.formats.ballot_files import BallotErrors, BallotFile, read_ballots
from bot.domain.counting.count import Ranking

BLT = """\
4 2 # four candidates, two seats
-2
# Bob has withdrawn
3 1 3=4 0
4 1 2 3 0 # four people
(b17) 2 - 4 0
1 0
0
"Ada"
"Bob"
"Čeněk"
"Dee \\"D\\" Doe"
"Our election" # the title
"""


def written(folder: Path, name: str, source: str | bytes) -> Path:
    file = folder / name
    file.write_bytes(source if isinstance(source, bytes) else source.encode())
    return file


def places(found: BallotFile) -> dict[str, int]:
    """Writes ballots as `A>B=C/no opinion`, with the number of each."""

    def said(ranking: Ranking) -> str:
        unopined = "/" + " ".join(sorted(ranking.no_opinion)) if ranking.no_opinion else ""
        return ">".join("=".join(place) for place in ranking.places) + unopined

    return {said(ranking): number for ranking, number in found.ballots.rankings}


def problems(file: Path) -> list[tuple[int, str]]:
    with pytest.raises(BallotErrors) as refused:
        read_ballots(file)
    assert all(problem.file == str(file) for problem in refused.value.problems)
    return [(p.line, f"{p.what}; {p.remedy}") for p in refused.value.problems]


def test_a_blt_file_is_read_with_all_it_may_hold(tmp_path: Path) -> None:
    found = read_ballots(written(tmp_path, "x.blt", BLT))

    assert (found.title, found.seats, found.note) == ("Our election", 2, "")
    assert found.ballots.candidates == ("Ada", "Čeněk", 'Dee "D" Doe')
    assert places(found) == {'Ada>Dee "D" Doe=Čeněk': 3, "Ada>Čeněk": 4, 'Dee "D" Doe': 2, "": 1}


@pytest.mark.parametrize("end", ["\n", "\r\n", "\r"])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_line_ends_and_byte_order_marks_make_no_difference(tmp_path: Path, end: str, encoding: str) -> None:
    found = read_ballots(written(tmp_path, "x.BLT", BLT.replace("\n", end).encode(encoding)))

    assert found == read_ballots(written(tmp_path, "y.blt", BLT))


def test_a_guessed_encoding_is_reported_with_a_candidates_name(tmp_path: Path) -> None:
    source = '1 1\n2 1 0\n0\n"Zoë d’Œuvre"\n'.encode("cp1252")

    found = read_ballots(written(tmp_path, "x.blt", source))

    assert found.ballots.candidates == ("Zoë d’Œuvre",)
    assert found.note.startswith(
        "not UTF-8: read as Windows-1252, which gives `Zoë d’Œuvre`; if that is wrong"
    )


@pytest.mark.parametrize("encoding", ["utf-16-le", "utf-16-be"])
@pytest.mark.parametrize("name", ["Čeněk", "Зинаида"])
def test_utf_16_is_known_without_its_mark(tmp_path: Path, encoding: str, name: str) -> None:
    found = read_ballots(written(tmp_path, "x.csv", f"Ada,{name}\r\n1,2\r\n".encode(encoding)))

    assert (places(found), found.note) == ({f"Ada>{name}": 1}, "")


@pytest.mark.parametrize(
    ("lines", "names", "title"),
    [
        (["Ada Bee (Ind)", "Cy Dee", "A Ward"], ("Ada Bee (Ind)", "Cy Dee"), "A Ward"),
        (["Ada # one", "Cy// two", "A Ward % title"], ("Ada", "Cy"), "A Ward"),
        (
            ["List #2 # one", "C# for 5 %", "https://a.example"],
            ("List #2", "C# for 5 %"),
            "https://a.example",
        ),
        (['"Ada" "Cy"', '"A Ward"'], ("Ada", "Cy"), "A Ward"),
        (['"Ada" "The Party"', '"Cy" "The Party"', '"A Ward"'], ("Ada", "Cy"), "A Ward"),
        (['"""Ada"" ""The Party"""', '"""Cy"" ""P"""', '"""A Ward"""'], ("Ada", "Cy"), "A Ward"),
        (['"Ada ""The Party"""', '"Cy"'], ('Ada "The Party"', "Cy"), ""),
        (["", "# two", '"Ada"  # one', "", '"Cy"', '"T"', '"the source"'], ("Ada", "Cy"), "T"),
    ],
)
def test_names_are_read_in_every_style_in_use(
    tmp_path: Path, lines: list[str], names: tuple[str, ...], title: str
) -> None:
    found = read_ballots(written(tmp_path, "x.blt", "2 1\n3 2 1 0\n0\n" + "\n".join(lines)))

    assert (found.ballots.candidates, found.title) == (names, title)


def test_a_name_cannot_command_a_terminal(tmp_path: Path) -> None:
    found = read_ballots(written(tmp_path, "x.blt", '1 1\n1 1 0\n0\n"A\x1b[2J"\n"T\x07"\n'))

    assert (found.ballots.candidates, found.title) == (("A?[2J",), "T?")


@pytest.mark.parametrize(
    ("source", "line", "said"),
    [
        (
            "",
            1,
            (
                "this is not the first line of a BLT file; start with the number of candidates "
                "and the number of seats"
            ),
        ),
        (
            "Ada,Bob\n1,2\n",
            1,
            (
                "this is not the first line of a BLT file; start with the number of candidates "
                "and the number of seats"
            ),
        ),
        (
            "1 1\n1 1 0\n",
            3,
            "the end of the ballots is not marked; add a line with 0 between the ballots and the names",
        ),
        ("1 1\n0\nA", 0, "no ballots; add one line per ballot, ending in 0"),
        (
            "2 1\n1 1\n0\nA\nB",
            2,
            "this ballot does not end in 0; put each ballot on its own line, with 0 at the end",
        ),
        ("2 1\n1 3 0\n0\nA\nB", 2, "there is no candidate 3; use a number from 1 to 2"),
        ("2 1\n1 1 2 1 0\n0\nA\nB", 2, "candidate 1 appears twice on this ballot; keep only the first"),
        (
            "2 1\n1 1 x 0\n0\nA\nB",
            2,
            "`x` is not a candidate number; use numbers, with `=` between candidates of equal rank",
        ),
        (
            "2 1\n0.5 1 0\n0\nA\nB",
            2,
            "`0.5` is not a valid number of ballots; start the line with a whole number of 1 or more",
        ),
        (
            "2 1\n0 1 0\n0\nA\nB",
            2,
            "`0` is not a valid number of ballots; start the line with a whole number of 1 or more",
        ),
        ("2 1\n-3\n1 1 0\n0\nA\nB", 2, "there is no candidate 3 to withdraw; use a number from 1 to 2"),
        (
            "1 1\n-1\n1 1 0\n0\nA",
            2,
            "every candidate has withdrawn; remove the candidates who are still standing from this line",
        ),
        (
            "3 1\n1 1 0\n0\nA\nB",
            5,
            (
                "2 names for 3 candidates; list every candidate, including those who withdrew, "
                "followed by the title"
            ),
        ),
        (
            "2 1\n1 1 0\n0\nA\nA",
            5,
            "`A` is already a candidate on line 4; change one name to tell them apart",
        ),
        ('1 1\n1 1 0\n0\n""', 4, "a candidate has no name; add the name"),
        (
            '1 1\n1 1 0\n0\n"A',
            4,
            '`"A` is only partly in quotation marks; put the whole name in quotation marks',
        ),
    ],
)
def test_what_is_wrong_in_a_blt_file_is_said_with_its_line_and_remedy(
    tmp_path: Path, source: str, line: int, said: str
) -> None:
    assert problems(written(tmp_path, "x.blt", source)) == [(line, said)]


def test_every_problem_of_a_file_is_said_at_once_but_not_thousands(tmp_path: Path) -> None:
    few = problems(written(tmp_path, "x.blt", "2 1\n1 3 0\n1 1 1 0\n1 2\n0\nA\nB"))
    many = problems(written(tmp_path, "x.blt", "2 1\n" + "1 3 0\n" * 1000 + "0\nA\nB"))

    table = problems(written(tmp_path, "x.csv", "A,B\n" + "1,x\n" * 1000))

    assert [line for line, _ in few] == [2, 3, 4]
    assert (len(many), len(table)) == (20, 20)


@pytest.mark.parametrize("source", ["501 1\n1 1 0\n0\n{lines}", "{cells}\n{cells}\n"])
def test_more_candidates_than_every_method_can_take_are_refused(tmp_path: Path, source: str) -> None:
    names = [f"{n}" for n in range(1, 502)]
    text = source.format(lines="\n".join(names), cells=",".join(names))
    file = written(tmp_path, "x.blt" if "lines" in source else "x.csv", text)

    assert [said for _, said in problems(file)] == ["501 candidates; the maximum is 500"]


def test_a_csv_file_has_candidates_as_header_and_ranks_as_cells(tmp_path: Path) -> None:
    found = read_ballots(
        written(tmp_path, "x.csv", "Ada,Bob,Čeněk\n1,2,3\n2,no opinion,2\n2,No opinion,2\n,7,20\n")
    )

    assert (found.title, found.seats) == ("", None)
    assert found.ballots.candidates == ("Ada", "Bob", "Čeněk")
    assert places(found) == {"Ada>Bob>Čeněk": 1, "Ada=Čeněk/Bob": 2, "Bob>Čeněk/Ada": 1}


@pytest.mark.parametrize("delimiter", [",", ";", "\t"])
def test_the_delimiter_is_found_even_if_names_hold_others(tmp_path: Path, delimiter: str) -> None:
    rows = [['"Doe, Jane; PhD"', '"Roe, R"', "Poe"], ["1", "2.0", '"3"'], ["", "", ""]]
    source = "\r\n".join(delimiter.join(row) for row in rows)

    found = read_ballots(written(tmp_path, "x.csv", b"\xef\xbb\xbf" + source.encode()))

    assert found.ballots.candidates == ("Doe, Jane; PhD", "Roe, R", "Poe")
    assert places(found) == {"Doe, Jane; PhD>Roe, R>Poe": 1}


def test_a_ballot_without_any_opinion_is_a_ballot_and_an_empty_line_is_none(tmp_path: Path) -> None:
    found = read_ballots(written(tmp_path, "x.csv", "A,B\nNo opinion,No opinion\n,\n\n1,2\n"))

    assert places(found) == {"/A B": 1, "A>B": 1}


@pytest.mark.parametrize(
    ("source", "line", "said"),
    [
        ("", 1, "the file is empty; start with a row of candidates' names"),
        ("A,B\n", 1, "no ballots; add one row of ranks per ballot below the names"),
        (
            "A,B\n1\n",
            2,
            "found 1 cells for 2 candidates; use one cell per candidate, and leave it empty for no opinion",
        ),
        (
            "A,B\n1,2,3\n",
            2,
            "found 3 cells for 2 candidates; use one cell per candidate, and leave it empty for no opinion",
        ),
        (
            "A,B\n1,0\n",
            2,
            (
                "`0` is not a valid rank for `B`; use 1 for the first preference, then 2, 3 and "
                "so on, or `No opinion`"
            ),
        ),
        (
            "A,B\n1,x\n",
            2,
            (
                "`x` is not a valid rank for `B`; use 1 for the first preference, then 2, 3 and "
                "so on, or `No opinion`"
            ),
        ),
        ("A,,B\n1,2,3\n", 1, "a candidate has no name; add the name"),
        ("A,A\n1,2\n", 1, "`A` is already a candidate on line 1; change one name to tell them apart"),
        (
            'A,B\n"1,2\n',
            2,
            (
                "the text is not valid CSV; check for a missing closing quotation mark, "
                "or for a quotation mark inside a cell that is not doubled"
            ),
        ),
    ],
)
def test_what_is_wrong_in_a_csv_file_is_said_with_its_line_and_remedy(
    tmp_path: Path, source: str, line: int, said: str
) -> None:
    assert problems(written(tmp_path, "x.csv", source)) == [(line, said)]


def test_a_missing_file_is_refused(tmp_path: Path) -> None:
    assert problems(tmp_path / "none.blt") == [
        (0, "cannot be read (No such file or directory); check the file name and its permissions")
    ]


@pytest.mark.parametrize("name", ["x.blt", "x.blt.txt", "x.csv", "x"])
def test_the_format_is_detected_from_the_content_and_not_the_file_name(tmp_path: Path, name: str) -> None:
    assert places(read_ballots(written(tmp_path, name, f"# round 1\n{BLT}"))) == places(
        read_ballots(written(tmp_path, "y.blt", BLT))
    )


@pytest.mark.parametrize(
    "source",
    [
        ",Ana,Ben\n,1,2\n,2,1\n",
        "Ana,,Ben\n1,,2\n2,,1\n",
        "Election,2 May,\nRoom 3\n\nweight,Ana,Ben\n1,1,2\n1,2,1\n",
        "Timestamp,Ana,Ben\n2026/05/02 10:00,1,2\n2026/05/02 10:03,2,1\n",
        "Marca temporal,Ana,Ben\n2/5/2026 10:00,1,2\n2/5/2026 10:03,2,1\n",
    ],
    ids=["empty column before", "empty column between", "title of two cells", "Google Forms", "in Spanish"],
)
def test_empty_columns_titles_and_timestamps_are_not_read_as_candidates(tmp_path: Path, source: str) -> None:
    assert places(read_ballots(written(tmp_path, "x.csv", source))) == {"Ana>Ben": 1, "Ben>Ana": 1}


@pytest.mark.parametrize(
    "names",
    ['"Ada"\n"Bob"\n"Cy"\n', '"Ada" "The Party"\n"Bob"\n"Cy"\n', '"Ada"\n"Bob" "The Party"\n"Cy"'],
)
def test_one_candidate_alone_may_have_a_party_and_the_title_may_be_missing(
    tmp_path: Path, names: str
) -> None:
    found = read_ballots(written(tmp_path, "x.blt", "3 1\n2 3 1 0\n0\n" + names))

    assert (places(found), found.title, found.note) == ({"Cy>Ada": 2}, "", "")


def test_a_note_warns_if_the_title_of_a_blt_file_may_be_a_candidate(tmp_path: Path) -> None:
    found = read_ballots(written(tmp_path, "x.blt", '2 1\n1 2 0\n0\n"Ada" "Bob"\n"Cy"\n'))

    assert (found.ballots.candidates, found.title) == (("Ada", "Bob"), "Cy")
    assert found.note == "`Cy` is read as the title; if it is a candidate, add a title at the end"


def test_short_names_and_the_other_options_of_a_blt_file_are_read(tmp_path: Path) -> None:
    source = "4 2\n[nick ada bob cy dee]\n# who left\n[withdrawn bob]\n[tie dee cy bob ada]\n"
    ballots = "3 ada cy=dee 0\n2 bob 4 0\n0\n"

    found = read_ballots(written(tmp_path, "x.blt", source + ballots + "Ada\nBob\nCy\nDee\nOurs"))

    assert places(found) == {"Ada>Cy=Dee": 3, "Dee": 2}
    assert (found.title, found.note) == ("Ours", "`[tie …]` is ignored")


@pytest.mark.parametrize(
    ("option", "said"),
    [
        ("[nick a b]", "found 2 short names; list 3 different short names"),
        ("[nick a b b]", "found 3 short names; list 3 different short names"),
        ("[withdrawn x]", "there is no candidate x to withdraw; use a number from 1 to 3"),
        ("[undeclared 3]", "`undeclared` is not a known option; use `nick` or `withdrawn`, or remove it"),
    ],
)
def test_an_option_that_cannot_be_followed_is_refused(tmp_path: Path, option: str, said: str) -> None:
    file = written(tmp_path, "x.blt", f"3 1\n{option}\n1 1 0\n0\nA\nB\nC")

    assert problems(file) == [(2, said)]


def test_the_0_between_ballots_and_names_in_quotation_marks_may_be_missing(tmp_path: Path) -> None:
    whole = read_ballots(written(tmp_path, "x.blt", BLT))

    assert read_ballots(written(tmp_path, "y.blt", BLT.replace("\n0\n", "\n"))) == whole


CSV = "Ana,Ben,Chloé\n1,2,3\n2,1,No opinion\n2,1,No opinion\n3,2,1\n1,,\n"


@pytest.mark.parametrize(
    "saved",
    [
        "sep=;\n" + CSV.replace(",", ";"),
        '"sep=;"\r\n' + CSV.replace(",", ";").replace("\n", "\r\n"),
        "sep=\t\n" + CSV.replace(",", "\t"),
        "Steering election 2026\n\n" + CSV,
        "Election, first round;;\n" + CSV.replace(",", ";"),
        "# Exported: 2026-12-01\n# Source: forms\n" + CSV,
        CSV.replace("No opinion", "No\u00a0opinion"),
        CSV.replace("No opinion", "sans avis"),
        CSV.replace("No opinion", "–"),
        CSV.translate(str.maketrans("123", "１２３")),
        CSV.translate(str.maketrans("123", "١٢٣")),
        CSV.replace("Ana,Ben", '"Ana\n",Ben'),
        CSV.replace(",", ";").replace("1", "1,0"),
        CSV.replace("3", "3.0E+00"),
        f"```csv\n{CSV}```\n",
        "\n".join(",".join(f'"{cell}"' for cell in line.split(",")) for line in CSV.splitlines()),
    ],
    ids=[
        "sep", "sep in quotes", "sep tab", "title", "title with commas", "details", "no-break space",
        "French", "dash", "Japanese digits", "Arabic digits", "line break", "decimal commas", "exponents",
        "fenced", "quotes",
    ],
)  # fmt: skip
def test_a_table_is_read_alike_however_a_spreadsheet_saved_it(tmp_path: Path, saved: str) -> None:
    assert read_ballots(written(tmp_path, "x.csv", saved)) == read_ballots(written(tmp_path, "y.csv", CSV))


@pytest.mark.parametrize(
    ("head", "cells", "note"),
    [
        ("", "01234", "the first column numbers the ballots and is not counted as a candidate"),
        ("#", "12345", "`#` numbers the ballots and is not counted as a candidate"),
        (
            "Ballot ID",
            ["a1", "b7", "c2", "d1", "x"],
            "`Ballot ID` numbers the ballots and is not counted as a candidate",
        ),
        ("N°", "12345", "`N°` numbers the ballots and is not counted as a candidate"),
        ("Bulletin n°", "12345", "`Bulletin n°` numbers the ballots and is not counted as a candidate"),
        ("Paper", "12345", "`Paper` numbers the ballots and is not counted as a candidate"),
    ],
)
def test_a_first_column_that_numbers_the_ballots_is_no_candidate(
    tmp_path: Path, head: str, cells: list[str], note: str
) -> None:
    lines = zip([head, *cells], CSV.splitlines(), strict=True)

    found = read_ballots(written(tmp_path, "x.csv", "\n".join(",".join(line) for line in lines)))

    assert (found.ballots, found.note) == (read_ballots(written(tmp_path, "y.csv", CSV)).ballots, note)


@pytest.mark.parametrize("head", ["Weight", "votes", "Poids", "Nombre de voix", "Number of ballots"])
def test_a_first_column_may_say_how_many_ballots_are_alike(tmp_path: Path, head: str) -> None:
    found = read_ballots(written(tmp_path, "x.csv", f"{head};Ana;Ben\n40;1;2\n3;2;1\n"))

    assert (places(found), found.note) == (
        {"Ana>Ben": 40, "Ben>Ana": 3}, f"`{head}` is read as the number of identical ballots",
    )  # fmt: skip


@pytest.mark.parametrize("text", ["Ana,Ben,Votes\n1,2,40\n2,1,3\n", "#,Ana,Ben,Votes\n1,1,2,40\n2,2,1,3\n"])
def test_the_last_column_may_hold_the_number_of_identical_ballots(tmp_path: Path, text: str) -> None:
    assert places(read_ballots(written(tmp_path, "x.csv", text))) == {"Ana>Ben": 40, "Ben>Ana": 3}


@pytest.mark.parametrize(("head", "candidates"), [("No.", 2), ("No", 3), ("Papers", 3)])
def test_a_first_column_of_1_2_3_is_row_numbers_or_a_candidate_by_its_heading(
    tmp_path: Path, head: str, candidates: int
) -> None:
    found = read_ballots(written(tmp_path, "x.csv", f"{head},Ana,Ben\n1,2,3\n2,1,3\n3,1,2\n"))

    assert (len(found.ballots.candidates), bool(found.note)) == (candidates, True)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("No,Ana,Ben\n1,1,2\n2,2,1\n", {"Ana>Ben": 1, "Ben>Ana": 1}),
        ("No,Ana,Ben,Weight\n1,1,2,40\n2,2,1,3\n", {"Ana>Ben": 40, "Ben>Ana": 3}),
        ("No,weight,Ana,Ben\n1,40,1,2\n2,3,2,1\n", {"Ana>Ben": 40, "Ben>Ana": 3}),
        ("#,weight,Ana,Ben\n1,40,1,2\n2,3,2,1\n", {"Ana>Ben": 40, "Ben>Ana": 3}),
        ("Ballot ID,Ana,Ben\n104,1,2\n207,2,1\n", {"Ana>Ben": 1, "Ben>Ana": 1}),
        ("S/N,Ana,Ben\n1,1,2\n2,2,1\n", {"Ana>Ben": 1, "Ben>Ana": 1}),
        ("Nº de papeleta,Ana,Ben\n1,1,2\n2,2,1\n", {"Ana>Ben": 1, "Ben>Ana": 1}),
        ("Ana,Ben,Response ID\n1,2,71\n2,1,64\n", {"Ana>Ben": 1, "Ben>Ana": 1}),
        ("From,Ana,Ben\n1,1,2\n2,2,1\n3,1,2\n", {"Ana>Ben": 2, "Ben>Ana": 1}),
        ("Passport,ID\n1,2\n2,1\n", {"Passport>ID": 1, "ID>Passport": 1}),
        ("K,L,N\n1,2,2\n2,1,3\n", {"K>L=N": 1, "L>K>N": 1}),
        ("No,Yes\n1,2\n2,1\n", {"No>Yes": 1, "Yes>No": 1}),
        ("No,Yes,Later\n101,2,1\n102,1,2\n", {"Later>Yes": 1, "Yes>Later": 1}),
        ("ID,No,Ana\n7,1,2\n9,2,1\n", {"No>Ana": 1, "Ana>No": 1}),
        (",Date,Ana,Ben,Notes\n1,2026-05-02,1,2,ok\nTotal,,1,2,\n", {"Ana>Ben": 1}),
        ("No,Yes,Later\n1,1,2\n2,1,2\n", {"No=Yes>Later": 1, "Yes>Later=No": 1}),
    ],
)
def test_row_numbers_called_no_are_no_candidate_unless_yes_is_one(
    tmp_path: Path, text: str, expected: dict[str, int]
) -> None:
    assert places(read_ballots(written(tmp_path, "x.csv", text))) == expected


@pytest.mark.parametrize(
    "text",
    [
        "Ballot,Ana,Ben,Cy\n1,1,2,3\n2,2,1,3\nTotal,3,3,6\n",
        "Ana,Ben,Cy\n1,2,3\n2,1,3\nTotal,,\n",
        "Ana,Ben,Cy\n1,2,3\n2,1,3\n,,\n3,3,6\nMoyenne :,,\n",
    ],
)
def test_sums_below_the_ballots_are_no_ballot(tmp_path: Path, text: str) -> None:
    found = read_ballots(written(tmp_path, "x.csv", text))

    assert places(found) == {"Ana>Ben>Cy": 1, "Ben>Ana>Cy": 1}
    assert "has totals and is not counted as a ballot" in found.note


@pytest.mark.parametrize(
    "text",
    [
        "Organisation,Ana,Ben\nNorth,,\nNile Aid,1,2\nSouth,,\nSahel Aid,2,1\n",
        "#,Ana,Ben\nRegion 1,,\n1,1,2\nRegion 2,,\n2,2,1\n",
        "Organisation,Weight,Ana,Ben\nNorth,,,\nNile Aid,1,1,2\nSahel Aid,1,2,1\n",
        "Organisation,Ana,Ben\nNile Aid,1,2\nSahel Aid,2,1\nSigned by the secretary,,\n",
    ],
)
def test_a_text_in_an_otherwise_empty_line_is_no_ballot(tmp_path: Path, text: str) -> None:
    found = read_ballots(written(tmp_path, "x.csv", text))

    assert places(found) == {"Ana>Ben": 1, "Ben>Ana": 1}
    assert "has only one cell of text and is not counted as a ballot" in found.note


def test_an_invalid_rank_in_an_otherwise_empty_row_is_an_error(tmp_path: Path) -> None:
    assert problems(written(tmp_path, "x.csv", "Organisation,Ana,Ben\nNile Aid,1,2\n,x,\n")) == [
        (
            3,
            (
                "`x` is not a valid rank for `Ana`; use 1 for the first preference, then 2, 3 and "
                "so on, or `No opinion`"
            ),
        )
    ]


def test_an_answer_to_a_form_without_ranks_is_a_blank_ballot(tmp_path: Path) -> None:
    text = "Timestamp,Ana,Ben\n2026/05/02 10:00,,\n2026/05/02 10:03,2,1\n"

    assert places(read_ballots(written(tmp_path, "x.csv", text))) == {"/Ana Ben": 1, "Ben>Ana": 1}


@pytest.mark.parametrize(
    "text",
    [
        "Organisation,Ana,Ben\nNile Aid,1,2\nSahel Aid,2,1\nSubtotal,3,3\nAndes,1,2\nTotal,4,5\n",
        "City,Ana,Ben\nRome,1,2\nRome,2,1\nRome Total,3,3\nLima,1,2\nLima Total,1,2\nGrand Total,4,5\n",
        "Region,Ana,Ben\nNorth,1,2\nNorth,2,1\nNorth Count,2,2\nRegion,Ana,Ben\nSouth,1,2\n",
    ],
)
def test_sums_and_headers_between_the_ballots_are_no_ballots(tmp_path: Path, text: str) -> None:
    assert places(read_ballots(written(tmp_path, "x.csv", text))) == {"Ana>Ben": 2, "Ben>Ana": 1}


@pytest.mark.parametrize(
    ("weight", "said"),
    [
        ("", "the weight is missing"),
        ("0", "`0` is not a valid number of ballots"),
        ("1.5", "`1.5` is not a valid number of ballots"),
    ],
)
def test_a_line_without_its_number_of_ballots_is_refused(tmp_path: Path, weight: str, said: str) -> None:
    file = written(tmp_path, "x.csv", f"Weight,Ana,Ben\n{weight},1,2\n3,2,1\n")

    assert problems(file) == [(2, f"{said}; use a whole number of 1 or more")]


@pytest.mark.parametrize(
    ("text", "doubt"),
    [
        ("Organisation,Ana,Ben\nNile,1,2\nNile,2,1\n", "lines 2, 3 are all from `Nile` and are all counted"),
        ("Organisation,Ana,Ben\n,1,2\nNile,2,1\n", "line 2 has no `Organisation` but is still counted"),
        (
            "Share,Ana,Ben\n1,1,2\n3,2,1\n",
            "`Share` is counted as a candidate; if it is not one, rename it to `number`",
        ),
    ],
)
def test_duplicate_voters_missing_voters_and_doubtful_columns_get_a_warning(
    tmp_path: Path, text: str, doubt: str
) -> None:
    assert doubt in read_ballots(written(tmp_path, "x.csv", text)).note


@pytest.mark.parametrize("head", ["Seats", "Sièges", "Shares"])
def test_seats_of_an_organisation_are_its_votes(tmp_path: Path, head: str) -> None:
    found = read_ballots(
        written(tmp_path, "x.csv", f"Organisation,{head},Ana,Ben\nNile,2,1,2\nAndes,1,2,1\n")
    )

    assert places(found) == {"Ana>Ben": 2, "Ben>Ana": 1}


def test_a_line_below_the_header_is_no_ballot(tmp_path: Path) -> None:
    found = read_ballots(written(tmp_path, "x.csv", "Organisation,Ana,Ben\n,-,-\nNile,1,2\n"))

    assert places(found) == {"Ana>Ben": 1}


def test_the_sum_of_equal_ballots_is_no_ballot(tmp_path: Path) -> None:
    found = read_ballots(written(tmp_path, "x.csv", "Ana,Ben,Votes\n1,2,10\n2,1,5\n,,15\n"))

    assert places(found) == {"Ana>Ben": 10, "Ben>Ana": 5}


def test_an_organisation_called_like_a_sum_keeps_its_ballot(tmp_path: Path) -> None:
    found = read_ballots(written(tmp_path, "x.csv", "Organisation,Ana,Ben\nNile Aid,1,2\nTotal,2,1\n"))

    assert places(found) == {"Ana>Ben": 1, "Ben>Ana": 1}


@pytest.mark.parametrize(
    "ranks",
    [
        ("1st", "2nd"),
        ("1er choix", "2e choix"),
        ("Choice 1", "Choice 2"),
        ("1.º", "2.º"),
        ("First choice", "Second choice"),
        ("Premier", "Deuxième"),
        ("Primera opción", "Segunda opción"),
    ],
)
def test_the_answers_of_a_form_are_ranks(tmp_path: Path, ranks: tuple[str, str]) -> None:
    text = f"Timestamp,Who? [Ana],Who? [Ben]\n1/2/2026 9:00,{ranks[0]},{ranks[1]}\n"

    assert places(read_ballots(written(tmp_path, "x.csv", text))) == {"Ana>Ben": 1}


@pytest.mark.parametrize(
    ("head", "cells"),
    [("Remarks", ("", "")), ("Comentarios", ("Late", "")), ("From", ("Blue Ridge Relief", "Nile Aid"))],
)
def test_a_column_of_words_is_no_candidate(tmp_path: Path, head: str, cells: tuple[str, str]) -> None:
    for text in (
        f"Ana,{head},Ben\n1,{cells[0]},2\n2,{cells[1]},1\n",
        f"{head},Ana,Ben\n{cells[0]},1,2\n{cells[1]},2,1\n",
    ):
        found = read_ballots(written(tmp_path, "x.csv", text))
        assert places(found) == {"Ana>Ben": 1, "Ben>Ana": 1}
        assert found.note == f"`{head}` contains no ranks and is not counted as a candidate"


@pytest.mark.parametrize(
    "text",
    [
        "1st choice,2nd choice\nAna,Ben\nBen,\nben ,ANA\n",
        "First preference;Second preference\nAna;Ben\nBen;No opinion\nBen;Ana\n",
        "Horodateur,1er choix,2e choix\n2/5/2026 9:00,Ana,Ben\n2/5/2026 9:01,Ben,\n2/5/2026 9:02,Ben,Ana\n",
        "Premier choix,Deuxième choix\nAna,Ben\nBen,Aucun\nBen,Ana\n",
        "Organización,1.ª opción,2.ª opción\nNile,Ana,Ben\nAndes,Ben,\nSahel,Ben,Ana\n",
        "Chair\n\nFrom,Rank 1,Rank 2\nNile,Ana,Ben\nAndes,Ben,\nSahel,Ben,Ana\nTotal,3,2\n",
        "id,Who? [2],Who? [1]\n7,Ben,Ana\n9,,Ben\n12,Ana,Ben\n",
    ],
    ids=["English", "semicolons", "French form", "French words", "Spanish", "title and sums", "LimeSurvey"],
)
def test_columns_headed_1st_and_2nd_choice_hold_candidate_names(tmp_path: Path, text: str) -> None:
    found = read_ballots(written(tmp_path, "x.csv", text))

    assert places(found) == {"Ana>Ben": 1, "Ben": 1, "Ben>Ana": 1}
    assert "the candidates are the names on the ballots: `" in found.note


def test_equal_ballots_can_have_places_as_headings(tmp_path: Path) -> None:
    text = "Votes,1st choice,2nd choice\n1 200,Ana,Ben\n3,Ben,Ana\n"

    assert places(read_ballots(written(tmp_path, "x.csv", text))) == {"Ana>Ben": 1200, "Ben>Ana": 3}


@pytest.mark.parametrize("weight", ["Voting weight", "Frequency", "Pondération", "Peso del voto"])
def test_headings_of_weights_and_remarks_may_have_more_words(tmp_path: Path, weight: str) -> None:
    text = f"Ana,Ben,{weight},Other comments (optional)\n1,2,1,\n2,1,2,thanks\n"

    assert places(read_ballots(written(tmp_path, "x.csv", text))) == {"Ana>Ben": 1, "Ben>Ana": 2}


@pytest.mark.parametrize(
    "text",
    [
        'Q1_1,Q1_2\nRank - Ana,Rank - Ben\n"{""ImportId"":""QID1_1""}","{""ImportId"":""QID1_2""}"\n1,2\n',
        "Status,ResponseId,Q1_1,Q1_2\nResponse Type,Response ID,Rank - Ana,Rank - Ben\n1,R_7k,1,2\n",
    ],
)
def test_an_export_of_qualtrics_is_refused_with_the_cause(tmp_path: Path, text: str) -> None:
    ((line, said),) = problems(written(tmp_path, "x.csv", text))

    assert line == 1
    assert said.startswith("this is a Qualtrics export")


@pytest.mark.parametrize(
    "text",
    [
        "Timestamp,Staff?,Rank [Ana],Rank [Ben],Other?\n2/5/2026 9:00,12,1,2,\n2/5/2026 9:01,7,2,1,Thanks\n",
        "ID,Name,Rank them\n1,anonymous,Ana;Ben;\n2,anonymous,Ben;Ana;\n",
        "Respondent ID,Collector ID,Rank them,\n,,Ana,Ben\n118,44,1,2\n119,44,2,1\n",
        "start;Ana;Ben;_uuid;_status;_index\n2/5/2026 9:00;1;2;ab;;1\n2/5/2026 9:01;2;1;cd;;2\n",
        "Organisation,Present,Ana,Ben,Total\nNile,1,1,2,3\nAndes,1,2,1,3\n",
    ],
    ids=["Google Forms", "Microsoft Forms", "SurveyMonkey", "KoBo", "a secretary"],
)
def test_answers_to_other_questions_are_no_candidates(tmp_path: Path, text: str) -> None:
    assert places(read_ballots(written(tmp_path, "x.csv", text))) == {"Ana>Ben": 1, "Ben>Ana": 1}


@pytest.mark.parametrize(
    ("text", "line", "said"),
    [
        (
            "Chair [Ana],Chair [Ben],Clerk [Cy],Clerk [Dee]\n1,2,1,2\n",
            1,
            (
                "the file contains answers to several questions: `Chair`, `Clerk`; keep only the "
                "columns for one question"
            ),
        ),
        (
            "1st choice,2nd choice,1st choice (2)\nAna,Ben,Cy\n",
            1,
            (
                "the file contains answers to several questions: `1st choice`, `1st choice (2)`; keep only "
                "the columns for one question"
            ),
        ),
        (
            "1st choice,2nd choise,3rd choice\nAna,Ben,Cy\n",
            1,
            "there is no column for choice 2; use the heading `Choice 2`",
        ),
        ("1st choice,2nd choice\nAna,ana\n", 2, "`ana` appears twice on this ballot; keep only the first"),
        (
            "1st choice,2nd choice\n2,1\n",
            2,
            "`2` is not a candidate's name; enter names in the column `1st choice`",
        ),
        *(
            (
                text,
                1,
                (
                    "no ranks were found; put ranks below the candidates' names, or use the headings "
                    "`1st choice`, `2nd choice` for columns of names"
                ),
            )
            for text in ("ID,Chair?\n1,Ana\n", "ID,Chairs?\n1,Ana;Ben;\n2,Ana;\n", "Ana,Ben\nx,\n,x\n")
        ),
        (
            "Candidate,Nile,Andes\nAna,1,2\nBen,2,1\n",
            1,
            "the file has one row per candidate; swap rows and columns, so that each row is one ballot",
        ),
        (
            'Votes,Ana,Ben\n"1,500",1,2\n',
            2,
            "`1,500` is not a valid number of ballots; use a whole number of 1 or more",
        ),
    ],
)
def test_a_table_that_can_be_read_in_two_ways_is_refused(
    tmp_path: Path, text: str, line: int, said: str
) -> None:
    assert problems(written(tmp_path, "x.csv", text)) == [(line, said)]


@pytest.mark.parametrize("mark", ["#", "//", ";", "%"])
def test_remarks_in_a_blt_file_are_skipped(tmp_path: Path, mark: str) -> None:
    lines = [f"{line} {mark} a remark" if line[0] != '"' else line for line in BLT.splitlines() if line]
    text = f"{mark} exported\n" + f"\n{mark} next\n".join(lines)

    assert places(read_ballots(written(tmp_path, "x.blt", text))) == places(
        read_ballots(written(tmp_path, "y.blt", BLT))
    )


@pytest.mark.parametrize("cell", ["-2", "100%", "+1", "1/2", "1.5", "2 May", "€2", "1st 2nd", "2x"])
def test_what_only_looks_like_a_rank_is_refused(tmp_path: Path, cell: str) -> None:
    ((line, said),) = problems(written(tmp_path, "x.csv", f"Ana,Ben\n1,2\n1,{cell}\n"))

    assert (line, said.split(";")[0]) == (3, f"`{cell}` is not a valid rank for `Ben`")


def test_names_of_one_word_left_of_the_ranks_are_no_candidate(tmp_path: Path) -> None:
    found = read_ballots(written(tmp_path, "x.csv", "#,From,Ana,Ben\n1,CARE,1,2\n2,Oxfam,2,1\n"))

    assert places(found) == {"Ana>Ben": 1, "Ben>Ana": 1}


def test_a_first_column_that_may_be_weights_or_a_candidate_is_told(tmp_path: Path) -> None:
    found = read_ballots(written(tmp_path, "x.csv", "Papers,Ana,Ben\n40,1,2\n30,2,1\n"))

    assert found.ballots.candidates == ("Papers", "Ana", "Ben")
    assert found.note == "`Papers` is counted as a candidate; if it is not one, rename it to `weight`"


def test_a_note_warns_if_the_header_row_looks_like_a_ballot(tmp_path: Path) -> None:
    found = read_ballots(written(tmp_path, "x.csv", "2,1,3\n1,2,3\n"))

    assert found.ballots.candidates == ("2", "1", "3")
    assert found.note == "the first line is read as the candidates' names, not as a ballot"


def test_a_line_with_more_cells_than_the_header_is_never_taken_for_the_header(tmp_path: Path) -> None:
    late = "use one cell per candidate, and leave it empty for no opinion"

    assert problems(written(tmp_path, "x.csv", "A,B\n1,2,late\n2,1\n")) == [
        (2, f"found 3 cells for 2 candidates; {late}")
    ]


@given(
    st.binary() | st.text('0123456789 -=#()"\\\n,;Ax.').map(str.encode), st.sampled_from(["x.blt", "x.csv"])
)
def test_arbitrary_bytes_are_parsed_or_refused_without_a_crash(
    tmp_path_factory: pytest.TempPathFactory, source: bytes, name: str
) -> None:
    try:
        found = read_ballots(written(tmp_path_factory.getbasetemp(), name, source))
    except BallotErrors:
        return
    assert found.ballots.candidates


@pytest.mark.parametrize(
    ("header", "row", "is_counted"),
    [
        ("Delegation,Chair 2027: choice 1,Chair 2027: choice 2", "{n},{first},{second}", True),
        ("Table,Q7 rank 1,Q7 rank 2", "{n},{first},{second}", True),
        ("Delegation,Favourite,Runner-up", "{n},{first},{second}", False),
        ("Delegation,Chair", "{n},{first}", False),
        ("Round,Chair", "1,{first}", False),
        ("Delegation,Name", "{n}0,{first}", False),
        ("Ward,Box,Q1_1,Q1_2", "1,1,{first},{second}", False),
        ("Precinct,Tabulator,Who should chair?", "10{n},7,{first}", False),
    ],
)
def test_numbers_are_no_candidates_if_other_columns_hold_the_names(
    tmp_path: Path, header: str, row: str, is_counted: bool
) -> None:
    orders = [("Ana Reyes", "Ben Okoro")] * 3 + [("Ben Okoro", "Ana Reyes")] * 2
    rows = (row.format(n=n, first=first, second=second) for n, (first, second) in enumerate(orders, 1))
    file = written(tmp_path, "ballots.csv", "\n".join((header, *rows)))

    if is_counted:
        assert places(read_ballots(file)) == {"Ana Reyes>Ben Okoro": 3, "Ben Okoro>Ana Reyes": 2}
    else:
        with pytest.raises(BallotErrors, match="1st choice"):
            read_ballots(file)

"""Members' text keeps its shape when it is stored as Markdown, shortened and shown."""

from __future__ import annotations

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from adapters.slack import rich_text
from adapters.text.prose import nest_blocks, read_markdown, write_html, write_plain
from bot.domain.prose import ProseLine, Run, join_lines, make_table, mend_paste, quote_plain, write_markdown
from bot.views import Prose

AWKWARD = (
    "https://example.org/files/Report%20(final).pdf",
    "https://example.org/stock?year=2027&region=west&copy=1",
    "https://example.org/_drafts_/a*b*c~1",
)
PIECES = st.sampled_from([*"*_\\[]()<>!&#`~-+.:|é1 ", "**", "word", "&amp;", "<b>", *AWKWARD, "<https:"])


def as_html(markdown: str) -> str:
    html = write_html(nest_blocks(read_markdown(mend_paste(markdown))))
    return html.replace(' dir="auto"', "").replace(' rel="noopener noreferrer"', "")


@pytest.mark.parametrize(
    ("typed", "shown"),
    [
        ("One\ntwo\n\n**Three** _four_", "<p>One<br>two</p><p><strong>Three</strong> <em>four</em></p>"),
        ("Done:\n- A\nOpen:\n* B", "<p>Done:</p><ul><li>A</li></ul><p>Open:</p><ul><li>B</li></ul>"),
        ("•\tA\r\no\tB\r\n·      C\n\uf0b7\tD", "<ul><li>A<ul><li>B</li></ul></li><li>C</li><li>D</li></ul>"),
        ("3)\tA\n7. B", '<ol><li value="3">A</li><li value="7">B</li></ol>'),
        ("1. Mai is a holiday", "<p>1. Mai is a holiday</p>"),
        ("3*4 m, 2*3*4, Leiter*innen, *5*6*", "<p>3*4 m, 2*3*4, Leiter*innen, <em>5*6</em></p>"),
        ("o bien mañana\n-5 degrees", "<p>o bien mañana<br>-5 degrees</p>"),
        ("# <b>A</b> `b` &amp; report.md", "<p># &lt;b&gt;A&lt;/b&gt; `b` &amp;amp; report.md</p>"),
        ("## This year\nA course", "<p><strong>This year</strong></p><p>A course</p>"),
        ("# of trucks\n# Tents: 5\n#1", "<p># of trucks<br># Tents: 5<br>#1</p>"),
        ("- [x] A\n- [ ] B", "<ul><li>☑ A</li><li>☐ B</li></ul>"),
        ("[a](javascript:x) [b](/chat)", "<p>[a](javascript:x) [b](/chat)</p>"),
        (
            "![A](https://example.org/a.png)",
            '<p>!<a href="https://example.org/a.png">A</a> (example.org)</p>',
        ),
        ("[](https://example.org)", '<p><a href="https://example.org">https://example.org</a></p>'),
        (
            "[https://a.example](https://www.b.example)",
            '<p><a href="https://www.b.example">https://a.example</a> (b.example)</p>',
        ),
    ],
)
def test_only_the_subset_has_a_meaning(typed: str, shown: str) -> None:
    assert as_html(typed) == shown


def read_cells(markdown: str) -> list[list[str] | str]:
    lines = read_markdown(markdown)
    return [line.words.split("\t") if line.is_row else line.words for line in lines]


@pytest.mark.parametrize(
    ("typed", "read"),
    [
        ("Stock:\n| A | B |\n|:-|-:|\n| 1 | |\nx | y", ["Stock:", ["A", "B"], ["1", ""], "x | y"]),
        ("A | B\n--- | ---\n1 \\| 2 | 3 | 4", [["A", "B", ""], ["1 | 2", "3", "4"]]),
        ("Depot\tTents\nGoma\t7\nThanks", [["Depot", "Tents"], ["Goma", "7"], "Thanks"]),
        ("May\tJune\nGoma\t1\t2", [["", "May", "June"], ["Goma", "1", "2"]]),
        ("No.\tDepot\tTents\n1.\tGoma\t7", [["No.", "Depot", "Tents"], ["1.", "Goma", "7"]]),
        ("1.\tGoma\n2.\tDakar", ["Goma", "Dakar"]),
        ("Goma\t7\nyes | no\n---", ["Goma\t7", "yes | no", "---"]),
    ],
)
def test_a_table_has_pipes_or_tabs(typed: str, read: list[list[str] | str]) -> None:
    assert read_cells(typed) == read


@pytest.mark.parametrize("url", AWKWARD)
@pytest.mark.parametrize("sentence", ["See {}.", "(see {})", "“{}”", "**{}**", "[It]({})", "<{}>"])
def test_an_address_is_linked_whole(sentence: str, url: str) -> None:
    (line,) = read_markdown(sentence.format(url))

    assert [run.url for run in line.runs if run.url] == [url]


@settings(derandomize=True, max_examples=400, deadline=None)
@given(st.lists(PIECES | st.just("\n"), max_size=12).map("".join))
def test_plain_text_of_earlier_versions_shows_every_character(text: str) -> None:
    lines = read_markdown(quote_plain(text))

    assert [line.words for line in lines] == [line.strip() for line in text.split("\n") if line.strip()]
    assert not any(line.is_heading or line.is_row for line in lines)
    assert not any(line.marker or run.bold or run.italic for line in lines for run in line.runs)


WORDS = st.lists(PIECES, min_size=1, max_size=3).map("".join)
RUNS = st.builds(Run, WORDS, st.booleans(), st.booleans(), st.sampled_from(["", "", *AWKWARD]))


@settings(derandomize=True, max_examples=400, deadline=None)
@given(st.lists(RUNS, max_size=4))
@example([Run("https://a.example/1*https://b.example/2", italic=True)])
@example([Run("https://a.example/1,https://b.example/2", bold=True)])
def test_storing_changes_no_word_and_loses_no_link(runs: list[Run]) -> None:
    (line,) = join_lines([ProseLine((Run("A "), *runs, Run(" Z")))])

    (again,) = read_markdown(write_markdown((line,)))

    assert again.words == line.words
    assert {run.url for run in again.runs} >= {run.url for run in line.runs if run.text.strip()}


@settings(derandomize=True, max_examples=200, deadline=None)
@given(st.lists(st.lists(st.lists(RUNS, max_size=1), min_size=1, max_size=3), max_size=3))
def test_a_stored_table_keeps_each_word_in_its_cell(rows: list[list[list[Run]]]) -> None:
    table = make_table(rows)

    assert read_cells(write_markdown(table)) == [line.words.split("\t") for line in table]


@pytest.mark.parametrize(
    ("markdown", "excerpt"),
    [
        ("Stock:\nGoma\t120\nDakar\t7", "Stock: · Goma | 120 · …"),
        ("**Done**\n- A\n- [x] B", "Done · A · ☑ B"),
        (f"Read\n{AWKWARD[0]}", "Read …"),
        ("仓库" * 20, f"{'仓库' * 12} …"),
    ],
)
def test_an_excerpt_in_one_line_keeps_items_and_cells_apart(markdown: str, excerpt: str) -> None:
    assert Prose(read_markdown(markdown), "en").excerpt(24) == excerpt


@pytest.mark.parametrize(
    ("markdown", "excerpt"),
    [
        ("One\n- two", "One\n• two"),
        ("A\tB\n1\t2\n3\t4\n5\t6", "A | B\n1 | 2\n3 | 4\n…"),
        ("One\n- two\n- three\n- four", "One\n• two\n• three …"),
        ("One\nand a line that does not fit any more", "One …"),
        ("A first line that is much too long for it", "A first line that is …"),
        (f"Read {AWKWARD[0]} now", "Read …"),
        (f"{AWKWARD[0]} is it", f"{AWKWARD[0]} …"),
    ],
)
def test_an_excerpt_ends_after_a_line_and_never_inside_a_link(markdown: str, excerpt: str) -> None:
    assert write_plain(Prose(read_markdown(markdown), "en").cut(lines=3, characters=24).lines) == excerpt


def test_a_text_comes_back_from_slacks_input_as_it_went_in() -> None:
    markdown = f"One\n\n**Two**\n\n- a\n    - _b_\n3. [c](<{AWKWARD[0]}>)\n4. d\n\nEnd"

    assert write_markdown(rich_text.read_input(rich_text.write_input(read_markdown(markdown)))) == markdown

"""Members' text keeps its shape when it is stored as Markdown, shortened and shown."""

from __future__ import annotations

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from adapters.slack import rich_text
from adapters.text.prose import nest_blocks, read_markdown, write_html, write_plain
from bot.domain.prose import ProseLine, Run, join_lines, mend_paste, quote_plain, write_markdown
from bot.views import Prose

AWKWARD = (
    "https://example.org/files/Report%20(final).pdf",
    "https://example.org/stock?year=2027&region=west&copy=1",
    "https://example.org/_drafts_/a*b*c~1",
)
PIECES = st.sampled_from([*"*_\\[]()<>!&#`~-+.:é1 ", "**", "word", "&amp;", "<b>", *AWKWARD, "<https:"])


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


@pytest.mark.parametrize(
    ("markdown", "excerpt"),
    [
        ("One\n- two", "One\n• two"),
        ("One\n- two\n- three\n- four", "One\n• two\n• three …"),
        ("One\nand a line that does not fit any more", "One …"),
        ("A first line that is much too long for it", "A first line that is …"),
        (f"Read {AWKWARD[0]} now", "Read …"),
        (f"{AWKWARD[0]} is it", f"{AWKWARD[0]} …"),
    ],
)
def test_an_excerpt_ends_after_a_line_and_never_inside_a_link(markdown: str, excerpt: str) -> None:
    assert write_plain(Prose(read_markdown(markdown), "en").cut(lines=3, characters=24).lines) == excerpt


@pytest.mark.parametrize(
    ("markdown", "headline"), [("**Done**\n- A", "Done"), ("Done:\n- A", ""), ("- A", ""), (AWKWARD[0], "")]
)
def test_only_a_plain_first_line_is_a_headline(markdown: str, headline: str) -> None:
    assert Prose(read_markdown(markdown), "en").split_headline(80)[0] == headline


def test_a_text_comes_back_from_slacks_input_as_it_went_in() -> None:
    markdown = f"One\n\n**Two**\n\n- a\n    - _b_\n3. [c](<{AWKWARD[0]}>)\n4. d\n\nEnd"

    assert write_markdown(rich_text.read_input(rich_text.write_input(read_markdown(markdown)))) == markdown

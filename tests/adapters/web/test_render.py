"""Pages show all values literally."""

import json
import re

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from adapters.text.directions import ISOLATE_END, ISOLATE_START
from adapters.text.times import format_local_time
from adapters.web.render import HiddenFields, Reader, Renderer
from bot.views import (
    Actions,
    Button,
    Card,
    Chart,
    Code,
    Divider,
    Element,
    Fields,
    Form,
    Input,
    Line,
    Link,
    Moment,
    OptionRows,
    Person,
    Picture,
    Ranking,
    Several,
    Span,
    Strong,
    Table,
    Text,
    Typed,
    ranking_field,
)
from tests.adapters.random_views import RandomViews
from tests.adapters.web.rendered import CLOSES, ENGLISH, ENVIRONMENT, of, written
from tests.adapters.web.rig import Elements

TAGS = """
article h1 h2 h3 h4 p strong code bdi time a dl div dt dd table thead tbody tr th td figure figcaption ul li
span b svg rect hr form input button label small textarea select option
fieldset legend output details summary
"""
ATTRIBUTES = """
class lang dir datetime href rel scope role tabindex aria-label aria-labelledby aria-hidden aria-describedby
viewbox preserveaspectratio focusable width height method action type name value id for required maxlength
rows selected min max inputmode checked hidden aria-label formnovalidate
"""

nasty = st.sampled_from(
    [
        "<script>alert(1)</script>",
        "</textarea><img src=x onerror=alert(1)>",
        '" autofocus onfocus="alert(1)',
        "'",
        "&lt;",
        "{{ 7 * 7 }}",
        "{% raw %}",
        "</p>",
        "<!--",
        "]]>",
        "javascript:alert(1)",
        "//evil.example",
        "/\\evil.example",
        "\u202egnirts",
        "two\nlines",
        "&amp;",
        "",
    ]
)
# Browsers turn CR and CRLF into a line feed and drop NUL. Views contain none of them.
letters = st.text(st.characters(exclude_categories=["Cs", "Cc"]), max_size=30)
text = st.one_of(letters, nasty)
ANY = RandomViews(text, text)


OURS = r"/(?![/\\])\S*"
OURS_OR_NAMED = rf"https?://[^/@\\]+\S*|{OURS}"
r"""Valid addresses of links. Browsers read “//” and “/\” as the start of another host."""


@settings(suppress_health_check=[HealthCheck.too_slow])
@given(ANY.cards | ANY.forms)
def test_a_view_brings_no_markup_of_its_own(view: Card | Form) -> None:
    page = written(view)

    others = [(tag, given) for tag, given in page.tags if tag != "img"]
    assert {tag for tag, _ in others} <= set(TAGS.split())
    assert {attribute for _, given in others for attribute in given} <= set(ATTRIBUTES.split())
    assert [given["alt"] for given in page.of("img")] == name_pictures(view)
    assert all(given.keys() == {"src", "alt", "loading"} for given in page.of("img"))
    assert all(re.fullmatch(OURS, given["src"]) for given in page.of("img"))
    assert {given["action"] for given in page.of("form")} <= {"/chat"}
    assert all(re.fullmatch(OURS_OR_NAMED, given["href"]) for given in page.of("a"))


@settings(suppress_health_check=[HealthCheck.too_slow])
@given(ANY.cards)
def test_every_word_of_a_card_is_shown_as_it_is(card: Card) -> None:
    page = written(card)
    isolates = dict.fromkeys(map(ord, (ISOLATE_START, ISOLATE_END)))  # around right-to-left names
    shown = "".join(page.words).translate(isolates)

    for words in (word for part in card.body for word in said(part)):
        assert words.translate(isolates) in shown
    assert [given["alt"] for given in page.of("img")] == name_pictures(card)
    pressed = [json.loads(given["value"]) for given in page.of("button")]
    assert pressed == [[button.command, *button.args] for button in card.buttons]


def name_pictures(view: Card | Form) -> list[str]:
    parts = view.body if isinstance(view, Card) else view.intro
    return [part.picture.link.text for part in parts if isinstance(part, Text) and part.picture]


def said(element: Element) -> list[str]:
    """The texts of an element. A page shows a picture instead of its line."""
    match element:
        case Text(picture=Picture()) | Divider():
            return []
        case Text(spans=spans):
            return [word(span) for span in spans]
        case Fields(pairs=pairs):
            return [w for label, value in pairs for w in (label, *map(word, value))]
        case Table(header=header, rows=rows):
            return [*header, *(word(span) for row in rows for cell in row for span in cell)]
        case Chart(title=title, bars=bars):
            return [title, *(w for label, number in bars for w in (label, str(number)))]
        case OptionRows(rows=options):
            return [word(span) for row in options for span in (row.label, *row.figures)]
        case Actions(buttons=buttons):
            return [button.label for button in buttons]


def word(span: Span) -> str:
    match span:
        case str():
            return span
        case Person(name=name):
            return name
        case Moment(at=at):
            return format_local_time(at, "America/Panama", "en", CLOSES)
        case Strong(text=text) | Link(text=text) | Code(text=text) | Typed(text=text):
            return text


@given(ANY.forms)
def test_every_input_of_a_form_has_its_label_and_keeps_its_value(form: Form) -> None:
    page = written(form)
    labelled = [given["for"] for given in page.of("label") if "for" in given]
    entries = [given for tag in ("input", "textarea", "select") for given in page.of(tag) if "id" in given]

    assert sorted(labelled) == sorted(given["id"] for given in entries)
    named = {
        given["name"] for tag in ("input", "textarea", "select") for given in page.of(tag) if "name" in given
    }
    assert {name for name in named if name.startswith("field-")} == {
        f"field-{name}" for field in form.inputs for name in names(field)
    }
    carried = {given["name"]: given["value"] for given in page.of("input") if given.get("type") == "hidden"}
    assert carried["form"] == "update"
    assert carried["token"] == "the-token"
    for field in form.inputs:
        if isinstance(field, Several | Ranking):
            continue
        entry = next(given for given in entries if given["name"] == f"field-{field.name}")
        assert ("required" in entry) is not field.optional
        if isinstance(field, Line):
            assert entry["value"] == field.value


@pytest.mark.parametrize(
    ("folded", "wrong", "folds"),
    [((), {}, []), (("a",), {}, []), (("b1",), {}, [{}]), (("b1",), {"b1": "?"}, [{"open": ""}])],
)
def test_rare_inputs_are_folded_until_one_is_wrong(
    folded: tuple[str, ...], wrong: dict[str, str], folds: list[dict[str, str]]
) -> None:
    inputs = (Line("a", "Title"), *(Line(f"b{n}", f"Detail {n}", optional=True) for n in range(3)))
    renderer = Renderer(ENVIRONMENT, Reader(ENGLISH, "UTC"), HiddenFields("the-token", "once"), "")
    page = Elements(
        renderer.form(Form("Plan", "meeting", inputs, "Send", "en", folded=folded), input_errors=wrong)
    )

    assert page.of("details") == folds


def names(field: Input) -> list[str]:
    """The names with which a field is sent."""
    match field:
        case Ranking():
            return [ranking_field(field.name, value) for value, _ in field.options]
        case _:
            return [field.name]


@pytest.mark.parametrize(
    "url",
    [
        "javascript:alert(1)",
        "//evil.example",
        "/\\evil.example",
        "data:text/html,x",
        "https://a@evil.example/",
        "ftp://x",
        " https://x.example",
        "https://x.example/\nx",
        "HTTPS:evil",
        "/a b",
    ],
)
def test_an_address_that_is_neither_http_nor_ours_is_no_link(url: str) -> None:
    page = of(Text((Link("words", url),), "en"))

    assert page.of("a") == []
    assert "words" in page.text


def test_our_own_paths_are_below_our_root() -> None:
    page = written(Card("Title", (Text((Link("sheet", "/votes/3"),), "en"),), "en"), root="/plenary")

    assert page.of("a")[0]["href"] == "/plenary/votes/3"


def test_a_time_shows_in_the_readers_zone_with_a_utc_datetime_attribute() -> None:
    page = of(Text((Moment(CLOSES), " ", Moment(CLOSES.replace(year=2026))), "en"))

    assert "Fri, 14 May, 10:00 Thu, 14 May 2026, 10:00" in page.text
    assert page.of("time")[0] == {"datetime": "2027-05-14T15:00:00Z"}


def test_an_unknown_zone_is_utc() -> None:
    page = written(Card("Title", (Text((Moment(CLOSES),), "en"),), "en"), zone="Mars/Olympus")

    assert "Fri, 14 May, 15:00" in page.text


def test_a_part_in_another_language_says_so() -> None:
    page = written(Card("Title", (Text(("Bonjour",), "fr"), Text(("Hello",), "en")), "en"))

    assert [given.get("lang") for given in page.of("p")] == ["fr", None]


def test_a_table_says_what_its_headers_are_for() -> None:
    page = of(Table(("Organisation", "Ballot"), (((("Harbour",)), ("Yes",)),), "en"))

    assert [given["scope"] for given in page.of("th")] == ["col", "col", "row"]
    assert page.of("div")[0]["role"] == "group"


def test_a_chart_has_its_numbers_in_words_and_its_bars_for_eyes_only() -> None:
    page = of(Chart("Ballots", (("Yes", 6), ("No", 3), ("Abstain", 0)), "en"))

    assert "Yes 6 No 3 Abstain 0" in page.text
    assert [given["width"] for given in page.of("rect") if given["class"] == "bar"] == ["100", "50", "0"]
    assert all(given["aria-hidden"] == "true" for given in page.of("svg"))


def test_a_page_without_a_session_has_no_buttons() -> None:
    renderer = Renderer(ENVIRONMENT, Reader(ENGLISH, "UTC"), None, "")
    view = Card("Title", (Actions((Button("Yes", "vote", ("1", "1")),)),), "en")

    assert Elements(renderer.view(view)).of("button") == []


@pytest.mark.parametrize(("label", "headings"), [("Secret", 0), ("Ballots", 1)])
def test_a_single_checkbox_has_no_heading_that_repeats_its_label(label: str, headings: int) -> None:
    box = Several("secret", label, (("secret", "Secret"),))

    page = written(Form("New vote", "motion", (box,), "Start", "en"))

    assert page.text.count("Secret") == len(page.of("label")) == 1
    assert len(page.of("legend")) == headings


@pytest.mark.parametrize("url", ["/files/7", "https://plenary.example.org/groups/files/7"])
def test_every_picture_is_loaded_lazily_from_the_members_url_on_the_pages_own_host(url: str) -> None:
    link = Link('"><b>tents.jpg', url)
    line = Text((link,), "en", picture=Picture("https://plenary.example.org/pictures/secret", link))

    page = written(Card("Title", (line, line), "en"), root="/groups")

    assert page.of("img") == [{"src": "/groups/files/7/thumbnail", "alt": link.text, "loading": "lazy"}] * 2
    assert [given["href"] for given in page.of("a")] == ["/groups/files/7"] * 2

"""The values of a completed form are the same in every browser."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from adapters.chat.asgi import RequestRejected
from adapters.text.catalogues import load_localizers
from adapters.web.forms import parse_form
from adapters.web.render import HiddenFields, Reader, Renderer
from adapters.web.templating import make_environment
from bot.args import Args
from bot.views import Form, Ranking, Several
from tests.scenarios.pages import Page

PAGE = Renderer(
    make_environment(), Reader(load_localizers()("en"), "UTC"), HiddenFields("token", "0123456789abcdef"), ""
)
VALUES = st.lists(
    st.text(st.characters(exclude_categories=["C"], exclude_characters=","), min_size=1, max_size=6),
    min_size=1, max_size=6, unique=True,
)  # fmt: skip


@given(VALUES, st.data(), st.booleans())
def test_an_untouched_ballot_form_submits_its_prefilled_values(
    values: list[str], data: st.DataObject, no_opinion: bool
) -> None:
    chosen = tuple(value for value in values if data.draw(st.booleans()))
    known = ["", *map(str, range(1, len(values) + 1)), *(["?"] if no_opinion else [])]
    places = {value: data.draw(st.sampled_from(known)) for value in values}
    options = tuple((value, f"Label of {value}") for value in values)
    order = Ranking("order", "Order", options, tuple(places.items()), no_opinion=no_opinion)
    form = Form("Ballot", "vote", (Several("any", "Any", options, chosen), order), "Cast", "en")

    (shown,) = Page(PAGE.view(form)).forms

    said = {f"order#{value}": place for value, place in places.items()}
    assert parse_form(shown.fields)[1] == Args.from_form({"any": ",".join(chosen), **said})


def test_boxes_of_one_field_are_joined_in_their_order() -> None:
    form = {"form": "vote", "arg-vote": "12", "field-any": "", "tick-1-any": "a", "tick-12-any": "m"}

    command, args = parse_form(form)

    assert command == "vote"
    assert args.fields == {"vote": "12", "any": "a,m"}


def test_names_of_emoji_are_read_as_pictures_as_in_slack() -> None:
    assert parse_form({"text": "update Training More :truck:"})[1].source == "Training More 🚚"
    assert parse_form({"form": "update", "field-text": "At 10:30: a :truck:"})[1].fields == {
        "text": "At 10:30: a 🚚"
    }


def test_a_field_without_a_box_ticked_is_empty() -> None:
    assert parse_form({"form": "vote", "field-any": ""})[1].fields == {"any": ""}


@pytest.mark.parametrize(
    ("number", "ticked", "order"),
    [("2", {}, "a"), ("", {"tick-1-o#a": "?"}, " ? a"), ("2", {"tick-1-o#a": "?"}, "#a")],
)
def test_no_opinion_beside_a_place_is_left_to_be_refused(
    number: str, ticked: dict[str, str], order: str
) -> None:
    assert parse_form({"form": "vote", "field-o#a": number, **ticked})[1].fields == {"o": order}


def test_malformed_checkbox_names_are_ignored() -> None:
    assert (
        parse_form({"form": "vote", "tick-any": "a", "tick-x-any": "b", "untick-1-any": "c"})[1].fields == {}
    )


def test_a_post_with_both_a_form_and_a_typed_line_is_refused() -> None:
    with pytest.raises(RequestRejected):
        parse_form({"form": "vote", "text": "vote 12 yes"})

"""Typed, pressed and submitted requests as text."""

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.args import Args, split_command
from bot.views import NO_OPINION, ranking_field

WORD = st.text(st.characters(categories=["L", "N"], include_characters="-@#.,'’/:?é"), min_size=1, max_size=8)
PASSAGE = st.lists(WORD, min_size=1, max_size=4).map(" ".join)
ANYTHING = st.text(st.characters(exclude_categories=["Cs"]), max_size=20)
QUOTES = ['"{}"', "“{}”", "«{}»", "«\u00a0{}\u00a0»", "« {} »", "„{}“", "„{}”"]


@given(
    st.lists(st.tuples(PASSAGE, st.sampled_from(QUOTES)), min_size=1, max_size=5),
    st.sampled_from([" ", "  ", "\n"]),
)
def test_a_quoted_passage_is_one_word_whatever_the_marks(
    passages: list[tuple[str, str]], between: str
) -> None:
    source = between.join(quotes.format(passage) for passage, quotes in passages)

    assert Args.from_text(source).tokens == tuple(passage for passage, _ in passages)


@given(st.lists(WORD, max_size=6))
def test_words_are_split_at_blanks_and_lines(words: list[str]) -> None:
    assert Args.from_text(" ".join(words)).tokens == tuple(words)
    assert Args.from_text("\n\t\u00a0".join(words)).tokens == tuple(words)
    assert bool(Args.from_text(" ".join(words))) is bool(words)


@given(ANYTHING)
def test_nothing_typed_is_lost(source: str) -> None:
    args = Args.from_text(source)

    if len(args.tokens) != 1:
        assert args.text_from(0) == source.strip()
    for index, start in enumerate(args.starts[:-1]):
        assert source[start:].strip() == args.text_from(index)


def test_the_search_for_a_closing_single_mark_ends_after_a_hundred_apostrophes() -> None:
    """Otherwise a long line of unclosed marks would take quadratic time."""
    assert len(Args.from_text("'a" + " l'eau" * 100 + "'").tokens) == 1
    assert len(Args.from_text("'a" + " l'eau" * 101 + "'").tokens) == 102


def test_the_rest_keeps_its_own_lines_and_spacing() -> None:
    args = Args.from_text("training First line.\n\n  • second   line “as it is”")

    assert args.tokens[0] == "training"
    assert args.text_from(1) == "First line.\n\n  • second   line “as it is”"
    assert args.text_from(0) == args.source
    assert args.text_from(99) == ""


def test_the_rest_loses_its_quotation_marks_only_if_all_of_it_is_quoted() -> None:
    assert Args.from_text("training “All of it”").text_from(1) == "All of it"
    assert Args.from_text("training “Some” of it").text_from(1) == "“Some” of it"


@pytest.mark.parametrize("source", ['"open', "“open", "it's", 'a"b"c', "«half”", '""', "12”", "„"])
def test_odd_marks_lose_no_letter(source: str) -> None:
    args = Args.from_text(source)

    assert "".join(args.tokens).strip('"“”«»„') in source
    assert [c for c in "".join(args.tokens) if c.isalnum()] == [c for c in source if c.isalnum()]


@given(st.lists(ANYTHING, max_size=5))
def test_the_words_of_a_button_stay_whole_whatever_they_contain(words: list[str]) -> None:
    args = Args.from_button(*words)

    assert args.tokens == tuple(words)
    for index in range(len(words)):
        wanted = words[index] if index == len(words) - 1 else " ".join(words[index:]).strip()
        assert args.text_from(index) == wanted
    assert args.text_from(len(words)) == ""


def test_the_inputs_of_a_form_come_by_name() -> None:
    inputs = {"group": "training", "text": "a b"}
    args = Args.from_form(inputs)
    inputs["group"] = "changed"

    assert args.fields == {"group": "training", "text": "a b"}
    assert args.tokens == ()
    assert args
    assert not Args.from_form({})


@pytest.mark.parametrize(
    ("text", "word", "tokens"),
    [
        ("vote 12 yes", "vote", ("12", "yes")),
        ("  VOTE   12", "vote", ("12",)),
        ("vote\n12 yes", "vote", ("12", "yes")),
        ("vote\u00a012", "vote", ("12",)),
        ("vote\t12", "vote", ("12",)),
        ("Déléguer « Blue Ridge » ana", "déléguer", ("Blue Ridge", "ana")),
        ("help", "help", ()),
        ("", "", ()),
        (" \n ", "", ()),
    ],
)
def test_the_first_word_typed_is_the_command(text: str, word: str, tokens: tuple[str, ...]) -> None:
    command, args = split_command(text)

    assert (command, args.tokens) == (word, tokens)


def test_a_text_on_the_commands_own_line_keeps_its_lines() -> None:
    _, args = split_command("update training\nFirst.\n\nSecond.")

    assert args.text_from(1) == "First.\n\nSecond."


PLACES = st.dictionaries(st.sampled_from("abcdef"), st.integers(1, 6), min_size=1)


@given(PLACES, st.randoms(use_true_random=False))
def test_the_rank_fields_of_a_form_are_combined_into_one_ranking(places: dict[str, int], random: Any) -> None:
    fields = [(ranking_field("vote12", value), f"{place:02}") for value, place in places.items()]
    random.shuffle(fields)

    order = Args.from_form(dict(fields)).fields["vote12"]

    tiers = [set(tier.split(" = ")) for tier in order.split(" > ")]
    assert tiers == [{v for v, p in places.items() if p == place} for place in sorted(set(places.values()))]


@pytest.mark.parametrize("place", ["0", "-1", "1.5", "x", "2,?", "٣", "9999999"])
def test_an_invalid_rank_marks_its_option_for_refusal(place: str) -> None:
    fields = Args.from_form({"o#a": "1", "o#b": place, "o#c": "", "o#d": NO_OPINION}).fields

    assert fields == {"o": "a > #b ? d"}

"""Two people who type the notes on one item both keep their lines."""

from __future__ import annotations

from collections import Counter

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.domain.meetings.notes import merge_notes

TEXTS = st.lists(st.sampled_from("abcde"), max_size=6).map("\n".join)


@pytest.mark.parametrize(
    ("stored", "base", "written", "merged"),
    [
        ("a b", "a b", "b a", "b a"),
        ("a", "a", "", ""),
        ("a", "", "b", "a b"),
        ("a x", "a", "a", "a x"),
        ("a b x", "a b", "a bc", "a bc x"),
        ("a b x", "a b", "a b c", "a b c x"),
        ("a b x", "a b", "b", "b x"),
        ("ax", "a", "ay", "ax ay"),
        ("b", "a b", "a b c", "b c"),
        ("a x", "a", "a a", "a a x"),
    ],
)
def test_a_change_is_merged_line_by_line(stored: str, base: str, written: str, merged: str) -> None:
    texts = (text.replace(" ", "\n") for text in (stored, base, written))

    assert merge_notes(*texts).split() == merged.split()


@given(TEXTS, TEXTS, TEXTS)
def test_no_new_line_is_lost_and_a_repeat_adds_nothing(stored: str, base: str, written: str) -> None:
    merged = merge_notes(stored, base, written)

    assert {*stored.split(), *written.split()} - {*base.split()} <= {*merged.split()}
    assert Counter(merge_notes(merged, base, written).split()) <= Counter(merged.split())

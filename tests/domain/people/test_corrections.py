"""Which source of personal data has priority."""

from dataclasses import replace

import pytest

from bot.domain.people.people import Member, check_name, find_profile_changes, merge_profiles
from bot.domain.refusal import Refusal

ANA = Member(1, "ana", "en", "Europe/Rome", mail="ana@old.example")
SAID = {"name": "ana", "zone": "Europe/Rome", "mail": "ana@old.example"}
NEWS = {"name": "Ana Reyes", "zone": "Asia/Manila", "mail": "ana@new.example"}


def test_changed_platform_profile_values_are_adopted_and_empty_ones_ignored() -> None:
    assert find_profile_changes(ANA, SAID, NEWS) == NEWS
    assert find_profile_changes(ANA, SAID, SAID) == {}
    assert find_profile_changes(ANA, SAID, dict.fromkeys(SAID, "")) == {}


def test_a_platform_change_does_not_overwrite_a_value_that_the_member_has_set() -> None:
    assert set(find_profile_changes(replace(ANA, own=frozenset({"zone"})), SAID, NEWS)) == {"name", "mail"}


def test_a_platform_change_does_not_overwrite_a_newer_value_from_another_account() -> None:
    assert set(find_profile_changes(replace(ANA, name="Ana R."), SAID, NEWS)) == {"zone", "mail"}


def test_merging_two_profiles_prefers_explicit_values_to_guessed_ones() -> None:
    listed = Member(2, "Ana Reyes", "fr", "Europe/Rome", mail="a@x.test", own=frozenset({"name", "mail"}))
    writing = Member(3, "ana", "en", "Asia/Manila")

    assert merge_profiles(writing, listed, survivor_is_listed=True) == {
        "language": "en",
        "zone": "Asia/Manila",
    }
    assert merge_profiles(listed, writing, survivor_is_listed=False) == {
        "name": "Ana Reyes",
        "mail": "a@x.test",
    }


def test_a_name_is_kept_on_one_line() -> None:
    assert check_name("  Ana   Reyes ") == "Ana Reyes"
    for odd in ("", "…", "A" * 101, "Ana\x07"):
        with pytest.raises(Refusal):
            check_name(odd)

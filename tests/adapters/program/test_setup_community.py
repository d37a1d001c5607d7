"""The first file of a community is valid for every answer."""

from __future__ import annotations

from datetime import date

import pytest

from adapters.community import read_community
from adapters.program.setup_community import IRREGULAR, RHYTHMS, NewCommunity, find_local_zone

TODAY = date(2026, 12, 27)


@pytest.mark.parametrize("members", ["people", "organisations"])
@pytest.mark.parametrize("rhythm", [*RHYTHMS, IRREGULAR])
def test_every_choice_gives_a_short_file_with_only_the_meeting_of_all(members: str, rhythm: str) -> None:
    text = NewCommunity("Riverside Makers", members, rhythm, "Europe/Dublin").write(TODAY)

    community = read_community(text, "community.yaml")

    assert (community.slug, community.zone) == ("riverside-makers", "Europe/Dublin")
    assert (community.is_of_people, len(community.groups)) == (members == "people", 1)
    assert (community.calendar is None) == (rhythm == IRREGULAR)
    assert len(text.splitlines()) < 25


@pytest.mark.parametrize(
    "name", ['M&E: "the #1" {club}', "no", "2027", "東京クラブ", "Café 🙂", "a\\b", "x " * 49 + "y"]
)
def test_any_name_stays_as_it_was_typed(name: str) -> None:
    assert dict(read_community(NewCommunity(name).write(TODAY), "community.yaml").names) == {"en": name}


def test_the_first_meeting_is_at_least_three_weeks_away() -> None:
    first = [NewCommunity("A", rhythm=rhythm).find_first_meeting(TODAY) for rhythm in RHYTHMS]

    assert first == [date(2027, 2, 11), date(2027, 3, 11), date(2027, 4, 8)]


@pytest.mark.parametrize(("variable", "zone"), [(":Africa/Nairobi", "Africa/Nairobi"), ("CET-1CEST", "UTC")])
def test_the_usual_zone_is_the_machines(monkeypatch: pytest.MonkeyPatch, variable: str, zone: str) -> None:
    monkeypatch.setenv("TZ", variable)

    assert find_local_zone() == zone

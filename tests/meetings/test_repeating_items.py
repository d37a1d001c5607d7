"""An agenda item that repeats at every meeting."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from adapters.clock import list_occurrences
from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.meetings.agenda import Item, SourceKind
from bot.facts.agenda import list_agenda_items, read_background
from bot.meetings.calendar import plan_calendar
from bot.views import Form
from tests.rigs.guessing import save
from tests.rigs.makers import FILE, Makers
from tests.rigs.office import as_form

REPORT = "Treasurer’s report"
REPEATS = "repeats at every meeting"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    """The first of its two planned meetings has the report, which does not repeat yet."""
    with Makers(tmp_path) as office:
        office.does("Sam", f"item “{REPORT}” lasts 10 for information")
        yield office


@pytest.fixture
def repeating(club: Makers) -> Makers:
    assert not save(club, "Sam", open_form(club, 1), repeat="--repeat").refused
    return club


def list_items(club: Makers, meeting_id: int) -> list[Item]:
    return club.do(lambda tx: list_agenda_items(tx, expect(tx.meetings.get(meeting_id))))


def find_report(club: Makers, meeting_id: int) -> Item:
    (item,) = (item for item in list_items(club, meeting_id) if item.title == REPORT)
    return item


def count_reports(club: Makers) -> list[int]:
    """How often each coming meeting has the report."""
    meetings = club.do(lambda tx: tx.meetings.upcoming())
    return [sum(item.title == REPORT for item in list_items(club, meeting.id)) for meeting in meetings]


def open_form(club: Makers, meeting_id: int, name: str = "Sam") -> Form:
    item = find_report(club, meeting_id)
    return as_form(club.asks(name, "time-item", Args.from_button(str(item.id))).view)


def find_place(club: Makers, meeting_id: int) -> int:
    return list_items(club, meeting_id).index(find_report(club, meeting_id)) + 1


def plan_extra_meeting(club: Makers) -> int:
    assert "Meeting scheduled" in club.does("Sam", "plan-meeting Extra date 2027-05-14 18:00")
    return club.do(lambda tx: tx.meetings.upcoming()[-1].id)


def test_planned_later_and_extra_meetings_get_the_item_once(repeating: Makers) -> None:
    repeating.does("Sam", f"time-item {find_place(repeating, 1)} --repeat")
    plan_extra_meeting(repeating)
    assert count_reports(repeating) == [1, 1, 1]

    repeating.go_to(repeating.meeting.ends_at + timedelta(days=1))

    assert count_reports(repeating) == [1, 1, 1]
    items = list_items(repeating, 4)
    assert [item.source_kind for item in items] == [SourceKind.OPENING, None, SourceKind.OTHER_BUSINESS]
    assert (items[1].minutes, items[1].kind, items[1].is_pending) == (10, "information", False)
    assert REPEATS in repeating.reads("Ana", "agenda 4")
    assert REPEATS in repr(repeating.chats("Ana", "agenda 4"))


def test_papers_and_later_changes_stay_with_their_meeting(club: Makers) -> None:
    club.does("Sam", f"background item {find_place(club, 1)} The accounts of September.")
    assert "September" in club.reads("Ana", f"item {find_place(club, 1)}")
    save(club, "Sam", open_form(club, 1), repeat="--repeat")

    club.does("Sam", f"time-item {find_place(club, 1)} titled Audit lasts 40")

    for meeting_id in (2, plan_extra_meeting(club)):
        item = find_report(club, meeting_id)
        assert item.minutes == 10
        assert not club.do(lambda tx, item=item: read_background(tx, item))  # type: ignore[misc]


def test_an_item_removed_from_one_meeting_still_repeats_at_the_others(repeating: Makers) -> None:
    answer = repeating.chats("Sam", f"item {find_place(repeating, 2)} drop at 2")
    repeating.do(lambda tx: plan_calendar(tx, list_occurrences))
    plan_extra_meeting(repeating)

    assert "This item will still repeat at other meetings." in repr(answer)
    assert count_reports(repeating) == [1, 0, 1]

    for _ in range(2):
        assert "does not repeat" in repeating.presses("Sam", answer, "Stop repeating").title
    assert count_reports(repeating) == [1, 0, 0]
    save(repeating, "Sam", open_form(repeating, 1), repeat="--repeat")
    assert count_reports(repeating) == [1, 0, 1]


def test_clearing_the_box_stops_the_item_after_that_meeting(repeating: Makers) -> None:
    save(repeating, "Sam", open_form(repeating, 1), repeat="")
    plan_extra_meeting(repeating)

    assert count_reports(repeating) == [1, 0, 0]
    assert REPEATS not in repeating.reads("Ana", "agenda 1")


@pytest.mark.parametrize("change", ["time-item {} lasts 30 at 2", "freeze 2", "background"])
def test_stopping_leaves_an_edited_item_and_a_closed_agenda_alone(repeating: Makers, change: str) -> None:
    if change == "background":
        form = repeating.asks(
            "Sam", "background", Args.from_button("item", str(find_report(repeating, 2).id))
        )
        save(repeating, "Sam", as_form(form.view), text="The audit is due.")
    else:
        repeating.does("Sam", change.format(find_place(repeating, 2)))

    save(repeating, "Sam", open_form(repeating, 1), repeat="")

    assert count_reports(repeating) == [1, 1]


def test_a_closed_agenda_gets_the_item_when_it_is_reopened(club: Makers) -> None:
    club.does("Sam", "freeze 2")
    save(club, "Sam", open_form(club, 1), repeat="--repeat")
    assert count_reports(club) == [1, 0]

    club.does("Sam", "freeze 2 lift")

    assert count_reports(club) == [1, 1]


def test_an_agenda_that_opens_again_because_its_meeting_moves_gets_the_item(club: Makers) -> None:
    club.go_to(club.meeting.starts_at - timedelta(days=1))
    club.does("Sam", "item Repairs --repeat at 2")
    assert "Repairs" not in club.reads("Ana", "agenda 1")

    club.does("Sam", "meeting 1 date 2026-10-22 18:00")

    assert "Repairs" in club.reads("Ana", "agenda 1")


def test_an_item_with_the_same_title_joins_the_series(club: Makers) -> None:
    club.does("Ana", f"item “{REPORT}” at 2")

    save(club, "Sam", open_form(club, 1), repeat="--repeat")

    assert count_reports(club) == [1, 1]
    assert not find_report(club, 2).is_pending
    assert "already exists" in club.does("Sam", f"item “{REPORT}” --repeat at 2")
    assert count_reports(club) == [1, 1]


def test_the_item_outlasts_its_first_meeting_and_another_calendar(repeating: Makers) -> None:
    repeating.does("Sam", "cancel-meeting 1 drop Storm")

    repeating.load(FILE.replace("FREQ=MONTHLY;BYDAY=2TH", "FREQ=WEEKLY;BYDAY=TH"))
    repeating.do(lambda tx: plan_calendar(tx, list_occurrences))

    assert count_reports(repeating) == [1, 1]


def test_only_those_who_lead_the_meeting_can_let_an_item_repeat(club: Makers) -> None:
    club.member("Fay", "chair")

    def has_box(name: str) -> bool:
        return "repeat" in [field.name for field in as_form(club.asks(name, "item", Args()).view).inputs]

    assert [has_box(name) for name in ("Sam", "Fay", "Ana")] == [True, False, False]
    assert club.asks("Ana", "item", Args.from_form({"title": "Me", "kind": "", "repeat": "--repeat"})).refused
    assert "Me" not in [item.title for item in list_items(club, 1)]

    club.go_to(club.meeting.starts_at)
    save(club, "Fay", open_form(club, 1, "Fay"), repeat="--repeat")
    assert count_reports(club) == [1, 1]


def test_an_election_a_proposal_and_a_usual_item_cannot_repeat(club: Makers) -> None:
    club.call("Treasurer", when=1)
    club.does("Ana", "item Weather")

    for place, item in enumerate(list_items(club, 1), 1):
        if item.title != REPORT:
            form = as_form(club.asks("Sam", "time-item", Args.from_button(str(item.id))).view)
            assert "repeat" not in [field.name for field in form.inputs]
            assert "cannot be set to repeat" in club.does("Sam", f"item {place} --repeat")

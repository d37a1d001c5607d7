"""What is missing before a meeting, until somebody has added it."""

from datetime import datetime

from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.domain.meetings.meetings import Phase
from bot.domain.profiles import Body
from bot.facts.meetings import find_phases
from bot.facts.missing import MeetingGaps, find_meeting_gaps
from bot.meetings.cards.tasks import list_preparation_gaps
from bot.views import Text, plain, to_plain_text
from tests.rigs.office import HOME, WORDS
from tests.rigs.room import Room


def missing(room: Room) -> MeetingGaps:
    return room.office.do(lambda tx: find_meeting_gaps(tx, room.first))


def test_sign_ups_reports_and_delegates_leave_the_missing_list_once_provided(room: Room) -> None:
    before = missing(room)
    room.says("ana", "attend 1 in")
    room.reports("lead", "Two modules are done.")
    room.says("clerk", f"delegate “{HOME}” ana")
    after = missing(room)

    assert [o.name for o in before.registrations] == [o.name for o in before.delegates] == [HOME]
    assert (before.organisations, before.units) == (1, 1)
    assert "training" in {group.slug for group in before.updates}
    assert not after.registrations
    assert not after.delegates
    assert {group.slug for group in before.updates} - {group.slug for group in after.updates} == {"training"}


def test_a_role_is_listed_as_vacant_until_somebody_holds_it(room: Room) -> None:
    def vacant(slug: str) -> list[Role]:
        return next((list(roles) for group, roles in missing(room).roles.items() if group.slug == slug), [])

    assert vacant("procurement") == [Role.LEAD, Role.FOCAL_POINT]
    assert vacant("training") == [Role.FOCAL_POINT]
    room.office.joins("bob", Role.FOCAL_POINT)
    assert vacant("training") == []


def test_items_nobody_has_accepted_and_motions_nobody_has_opened_wait_for_the_secretariat(room: Room) -> None:
    room.says("ana", "item “Sharing warehouses”")
    room.says("clerk", "motion plenary “Adopt the plan?”")
    assert not missing(room).motions  # only the clerk sees it
    room.says("clerk", "hand in 1")
    found = missing(room)

    assert [item.title for item in found.items if item.title] == ["Sharing warehouses"]
    assert [vote.rule.body for vote in found.motions] == [Body.PLENARY]

    room.office.asks("clerk", "item", Args.from_button(str(found.items[0].id), "accept"))
    room.office.does("clerk", f"void {found.motions[0].id} Too early")
    assert "Sharing warehouses" not in [item.title for item in missing(room).items]
    assert not missing(room).motions


def test_an_ordinary_motion_is_no_vote_to_open_until_the_meeting_begins(room: Room) -> None:
    room.says("clerk", "motion plenary “Adopt the plan?”")
    room.says("clerk", "hand in 1")
    assert "vote to open" not in room.says("clerk", "desk everything")

    room.begins(room.first)
    assert "1 vote to open" in room.says("clerk", "desk everything")


def test_each_missing_thing_has_its_own_deadline(room: Room) -> None:
    def read_deadlines() -> dict[str, datetime | None]:
        gaps = room.office.do(lambda tx: list_preparation_gaps(tx, room.first, WORDS("en")))
        return {" ".join((gap.buttons[0].command, *gap.buttons[0].args[-1:])): gap.until for gap in gaps}

    room.says("ana", "item “Sharing warehouses”")
    room.says("clerk", "motion plenary “Adopt the plan?”")
    room.says("clerk", "hand in 1")
    closes_at = room.office.do(lambda tx: find_phases(tx, room.first))[Phase.FREEZE]

    deadlines = read_deadlines()
    assert deadlines["item accept"] == closes_at
    assert {deadlines[command] for command in ("nudge registration", "delegate")} == {room.first.starts_at}
    assert deadlines["nudge update"] == room.office.do(lambda tx: find_phases(tx, room.first))[Phase.PAPERS]
    assert deadlines["role focal-point"] is None

    room.office.now = closes_at
    assert read_deadlines()["item accept"] == room.first.starts_at

    room.begins(room.first)
    assert read_deadlines()["drafts 1"] == room.first.ends_at


def test_the_secretarys_reminder_counts_what_is_missing(room: Room) -> None:
    card = expect(room.office.shows("clerk", "missing", room.first.id, room.first.starts_at))

    lines = [plain(element.spans) for element in card.body if isinstance(element, Text)]
    assert f"{len(missing(room).updates)} groups have no report yet" in lines


def test_each_of_two_meetings_with_the_same_start_has_its_own_reminder(room: Room) -> None:
    start = room.first.starts_at
    workshop = room.office.do(
        lambda tx: tx.meetings.add("Workshop", start, room.first.ends_at, "Europe/Rome", "workshop")
    )

    first, second = (room.office.shows("clerk", "missing", one.id, start) for one in (room.first, workshop))

    assert "Rome" in to_plain_text(expect(first).body)
    assert "Workshop" in to_plain_text(expect(second).body)

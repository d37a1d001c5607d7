"""A meeting has a place, a link and a chair. Planning asks for them, and one form changes them."""

from datetime import timedelta

import pytest

from bot.args import Args, split_command
from bot.domain.meetings.meetings import Meeting
from bot.facts.meetings import read_meeting
from bot.meetings.cards.calendar_feeds import list_session_events
from bot.meetings.cards.whereabouts import format_meeting_place
from bot.requests import Reply
from tests.rigs.office import WORDS, Office, add_person, as_form, read_untouched

LINK = "https://meet.example.org/autumn"
DETAILS = {"place": "Rome", "link": LINK, "chair": "Omar Haddad"}


def submit(office: Office, line: str, **changes: str) -> Reply:
    """Opens a form with this line, and sends it with these changes."""
    form = as_form(office.asks("clerk", *split_command(line)).view)
    return office.asks("clerk", form.command, Args.from_form({**read_untouched(form), **changes}))


def read(office: Office) -> Meeting:
    return office.do(lambda tx: read_meeting(tx, 1))


@pytest.fixture
def autumn(office: Office) -> Office:
    office.member("clerk", "secretary")
    submit(office, "meeting new", title="Autumn", date="2026-10-20 09:00-12:00", **DETAILS)
    return office


def test_the_details_form_is_prefilled_with_the_values_from_planning(autumn: Office) -> None:
    form = as_form(autumn.asks("clerk", *split_command("meeting 1 link")).view)

    assert read_untouched(form).items() >= DETAILS.items()


def test_an_emptied_input_removes_its_value_and_the_others_stay(autumn: Office) -> None:
    submit(autumn, "meeting 1 link", link="", chair="Ana Reyes")

    meeting = read(autumn)
    assert (meeting.place, meeting.link, meeting.chair) == ("Rome", "", "Ana Reyes")


def test_a_typed_link_leaves_place_and_chair_as_they_are(autumn: Office) -> None:
    autumn.does("clerk", f"meeting 1 link {LINK}2")

    meeting = read(autumn)
    assert (meeting.place, meeting.link, meeting.chair) == ("Rome", f"{LINK}2", "Omar Haddad")


@pytest.mark.parametrize("name", DETAILS)
def test_a_wrong_value_is_refused_at_its_input_and_nothing_is_saved(autumn: Office, name: str) -> None:
    before = read(autumn)

    reply = submit(autumn, "meeting 1 link", **{"place": "Bonn", name: "x" * 130})

    assert reply.refused
    assert reply.about == name
    assert read(autumn) == before


def test_the_chair_can_be_corrected_after_the_meeting_and_the_link_cannot(autumn: Office) -> None:
    autumn.now = read(autumn).ends_at + timedelta(days=1)

    assert submit(autumn, "meeting 1 link", link=f"{LINK}2").refused
    submit(autumn, "meeting 1 link", chair="Ana Reyes")

    assert (read(autumn).link, read(autumn).chair) == (LINK, "Ana Reyes")


def test_only_members_read_who_chairs(autumn: Office) -> None:
    autumn.do(lambda tx: add_person(tx, "stranger", None))

    for_member, for_stranger = autumn.says("clerk", "meeting 1"), autumn.says("stranger", "meeting 1")

    assert "Omar Haddad" in for_member
    assert "Rome" in for_stranger
    assert "Omar Haddad" not in for_stranger


def test_an_erasure_takes_the_name_of_the_chair(autumn: Office) -> None:
    chair = autumn.member("Omar Haddad")

    autumn.do(lambda tx: tx.erasures.schedule(chair.id, chair.id, tx.now))
    autumn.forget()

    assert "Haddad" not in read(autumn).chair


@pytest.mark.parametrize(
    ("place", "link", "sites", "name", "location"),
    [
        ("Rome", LINK, (), "Rome and online", "Rome"),
        ("Rome", "", (), "Rome", "Rome"),
        ("", LINK, (), "online", LINK),
        ("", "", (), "", ""),
        ("", "", ("Rome",), "Rome and online", "Rome"),
        ("FAO Rome", "", ("Rome", "Lima"), "FAO Rome, Lima and online", "FAO Rome, Lima"),
        ("Limassol", "", ("Lima",), "Limassol, Lima and online", "Limassol, Lima"),
    ],
)
def test_the_location_lists_the_place_first_and_then_the_other_venues(
    autumn: Office, place: str, link: str, sites: tuple[str, ...], name: str, location: str
) -> None:
    submit(autumn, "meeting 1 link", place=place, link=link)
    for site in sites:
        autumn.does("clerk", f"site 1 {site} zone Europe/Rome")
    meeting, l10n = read(autumn), WORDS("en")

    (event,) = autumn.do(lambda tx: list_session_events(tx, meeting, l10n, "", with_link=True))

    assert autumn.do(lambda tx: format_meeting_place(tx, meeting, l10n)) == name
    assert event.place == location

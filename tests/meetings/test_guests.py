"""A secretary adds guests, who never count, and erases their names, also from published minutes."""

from pathlib import Path

import pytest

from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Edition
from bot.domain.people.name_spellings import NameMatcher
from bot.facts.quorum import count_present
from bot.minutes.versions import publish_minutes
from store.mentions import find_mentions
from tests.meetings.noting import HeldMeeting, read, read_answer, read_edition
from tests.rigs.makers import Makers
from tests.rigs.office import WORDS, Office

ERASED = "A name was erased from these minutes"


def list_names(office: Office) -> list[str]:
    return [guest.name for guest in office.do(lambda tx: tx.guests.of_meeting(1))]


def publish(held: HeldMeeting) -> None:
    held.circulate()
    held.passes(days=11)
    held.office.do(lambda tx: publish_minutes(tx, held.first, WORDS, None))


def test_several_guests_are_added_at_once_and_only_once(office: Office, meeting: Meeting) -> None:
    office.member("Sue", "secretary")
    names = "- Jane Doe (Bank, Cork)\n\nOmar  Said\n*Li* Na; omar said"

    for _ in range(2):
        assert "3 guests" in office.fills("Sue", "add-guests", {"meeting": "1", "names": names})

    assert list_names(office) == ["Jane Doe (Bank, Cork)", "Omar Said", "*Li* Na"]
    assert "Expected guests (3): " in read(office.chats("delegate", "meeting 1"))


@pytest.mark.parametrize(
    ("words", "refusal"),
    [
        ("Jane Doe, Delegate", "Delegate is a member"),
        ("Jane Doe, 12", "“12” is not a valid name"),
        (f"Jane Doe, {'x' * 101}", "One of the names is too long"),
        ("Jane Doe as online", "once the meeting has started"),
        (",".join(f"G{number}" for number in range(301)), "up to 300"),
    ],
    ids=("member", "number", "long", "early", "many"),
)
def test_a_list_with_a_mistake_adds_no_guest(
    office: Office, meeting: Meeting, words: str, refusal: str
) -> None:
    office.member("Sue", "secretary")

    assert refusal in office.says("Sue", f"add-guests 1 {words}")
    assert list_names(office) == []


def test_guests_do_not_count_and_the_minutes_list_only_those_who_came(tmp_path: Path) -> None:
    with Makers(tmp_path) as club:
        meeting = club.meeting
        club.does("Sam", "add-guests 1 Jane Doe, Omar Said")
        club.now = meeting.starts_at
        club.does("Sam", "attendance 1 Sam in")
        club.does("Sam", "add-guests 1 Omar Said, Li Na")
        club.does("Sam", "add-guests 1 Jane Doe absent")
        club.does("Sam", "note 1 draft")

        assert club.do(lambda tx: count_present(tx, meeting)).present == 1
        minutes = read_edition(club)
        assert "Guests: Omar Said, Li Na\n" in minutes
        assert "Jane" not in minutes


def test_the_public_edition_counts_guests_and_hides_a_typed_name(minuted: HeldMeeting) -> None:
    minuted.says("clerk", "discussion 1 “Jane Doe explained the loan.”")
    minuted.does("clerk", "add-guests 1 Jane Doe (City Bank), Omar Said")

    public = read(minuted.edition(Edition.PUBLIC))

    assert "Guests: Jane Doe (City Bank), Omar Said\n" in read(minuted.edition())
    assert "Guests: 2\n" in public
    assert "A guest explained the loan." in public
    assert "Omar" not in minuted.note().latest.content


def test_an_erased_name_leaves_published_minutes_with_their_hash(held: HeldMeeting) -> None:
    held.does("clerk", "add-guests 1 Jane Doe, Omar Said")
    publish(held)
    published = held.note().latest.hash
    assert "Minutes" in held.says("Alba", "search Omar")
    assert "cannot be changed" in held.says("clerk", "add-guests 1 Li Na")

    question = held.office.chats("clerk", "erase-guests 1 omar said")
    assert "Erase and mark as absent" not in [button.label for button in question.buttons]
    assert "Omar Said" in list_names(held.office)
    held.office.presses("clerk", question, "Erase names")
    held.office.fire()

    assert list_names(held.office) == ["Jane Doe", ""]
    assert held.note().latest.hash == published
    assert "Guests: Jane Doe and 1 more\n" in read(held.edition())
    assert ERASED in read(held.edition())
    assert "Guests: 2\n" in read(held.edition(Edition.PUBLIC))
    assert "Minutes" not in held.says("Alba", "search Omar")
    assert "Minutes" in held.says("Alba", "search Jane")


def test_an_erased_name_also_leaves_the_notes_of_its_meeting(held: HeldMeeting) -> None:
    held.says("clerk", "discussion 1 “We thanked Jane Doe.”")
    held.says("clerk", "add-guests 1 Jane Doe (City Bank)")
    publish(held)

    held.office.confirms("clerk", "erase-guests 1 Jane Doe (City Bank)")

    assert "We thanked a guest." in read(held.edition())
    assert "Their hash has changed" in read(held.edition())
    assert not held.office.do(lambda tx: list(find_mentions(tx._sql, NameMatcher(["Jane Doe"], (), ()))))


def test_a_mistaken_guest_is_not_counted_after_the_erasure(minuted: HeldMeeting) -> None:
    minuted.says("clerk", "add-guests 1 Jnae Doe")
    assert "No guest called “Jane Doe”" in minuted.says("clerk", "erase-guests 1 Jane Doe")

    question = minuted.office.chats("clerk", "erase-guests 1 Jnae Doe")
    minuted.office.presses("clerk", question, "Erase and mark as absent")

    assert "Guests" not in read(minuted.edition())
    assert "guest" not in read(minuted.office.chats("Alba", "participants 1")).lower()


@pytest.mark.parametrize("is_sent", [True, False])
def test_a_guest_is_a_correction_of_minutes_that_were_sent_round(held: HeldMeeting, is_sent: bool) -> None:
    held.circulate()
    sent = held.note().latest

    assert "not been sent yet" in read_answer(held.office, "add-guests 1 Jane Doe")
    assert held.note().latest == sent
    held.office.does("clerk", "note 1 draft" if is_sent else "discard-corrections 1")

    assert ("Guests: Jane Doe" in read(held.edition())) is is_sent
    assert ("Guests (1)" in read_answer(held.office, "participants 1")) is is_sent


def test_the_data_of_a_member_has_no_guests(office: Office, meeting: Meeting) -> None:
    secretary = office.member("Sue", "secretary")
    office.does("Sue", "add-guests 1 Jane Doe")

    rows = office.do(lambda tx: list(tx.personal_data.list_rows(secretary.id)))

    assert rows
    assert "Jane" not in repr(rows)

"""Calendar invitations as they arrive by mail, read with another library than the one that writes them."""

import json
import re
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path
from urllib.parse import unquote

import pytest

from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.facts.calendar_buttons import add_to_calendar_button
from bot.facts.prompts import replan_prompts
from bot.ports import Transaction
from tests.rigs.mail_office import Letter, MailOffice
from tests.rigs.office import WORDS, Office, list_commands

pytestmark = pytest.mark.slow
LINK = "https://meet.example.org/a"
PLAN = f"call training 2026-09-17 15:00 {LINK} Budget"


@pytest.fixture
def post(tmp_path: Path) -> Iterator[MailOffice]:
    """Lea leads Training in Slack. Its members Mia and Sam use mail and Slack. A meeting has two sessions."""
    with MailOffice(tmp_path) as office:
        office.reader("mia")
        for name in ("lea", "sam"):
            office.chatter(name)
        office.do(lambda tx: tx.people.grant_role(tx.people.find_by_name("lea")[0].id, "secretary"))
        office.joins("lea", Role.LEAD)
        office.joins("mia", Role.REPRESENTATIVE)
        office.joins("sam", Role.REPRESENTATIVE)
        office.plans_meeting(sessions=2)
        office.do(replan_prompts)
        office.ticks()  # asks whether they come
        yield office


def summarise(letters: list[Letter]) -> list[tuple[str, int]]:
    return [(letter.method, int(letter.event.sequence.value)) for letter in letters if letter.method]


def press_add(office: Office, name: str) -> str:
    call = office.do(lambda tx: tx.calls.get(1))
    assert call
    return str(office.chats(name, expect(add_to_calendar_button(call, office.now, WORDS("en")))))


def test_the_notice_of_a_call_is_its_invitation(post: MailOffice) -> None:
    post.does("lea", PLAN)

    (letter,) = post.waits("mia")

    event = letter.event
    assert (letter.method, event.summary.value, event.location.value) == (
        "REQUEST", "Training call: Budget", LINK,
    )  # fmt: skip
    assert event.uid.value == "call-1-20260901T090000Z"
    assert event.organizer.value == "mailto:bot@example.org"
    assert (event.attendee.value, event.attendee.params["RSVP"]) == ("mailto:mia@example.org", ["FALSE"])
    assert "x-wr-calname" not in letter.calendar.contents
    assert [part.get_content_type() for part in letter.mail.walk()] == [
        "multipart/mixed", "multipart/alternative", "text/plain", "text/html", "text/calendar",
        "application/ics",
    ]  # fmt: skip
    assert letter.mail["Reply-To"] == "lea@example.org"
    later = post.waits("mia", days=17)
    assert not any("Training call" in one.text for one in later)
    assert summarise(later) == []
    assert [one for one in post.letters if one.mail["To"] != "mia@example.org"] == []


def test_a_change_and_a_cancellation_are_one_mail_each(post: MailOffice) -> None:
    post.does("lea", PLAN)
    post.waits("mia")
    post.does("lea", "move call 1 2026-09-18 15:00")
    (moved,) = post.waits("mia")
    post.does("lea", "cancel call 1")
    (cancelled,) = post.waits("mia")

    assert summarise([moved, cancelled]) == [("REQUEST", 1), ("CANCEL", 2)]
    assert moved.event.dtstart.value.day == 18
    assert (cancelled.event.uid.value, cancelled.event.status.value) == (moved.event.uid.value, "CANCELLED")


def test_a_series_costs_one_mail_for_each_call_and_only_three_weeks_ahead(post: MailOffice) -> None:
    post.does("lea", f"call training 2026-09-03 15:00 every two weeks {LINK}")

    assert [letter.event.dtstart.value.day for letter in post.waits("mia")] == [3, 17]
    later = [letter.event.dtstart.value.day for letter in post.waits("mia", days=14) if letter.method]
    assert later == [1]


def test_an_apology_takes_the_call_out_of_the_calendar(post: MailOffice) -> None:
    post.does("lea", PLAN)
    post.waits("mia")
    post.does("mia", "miss call 1")

    assert summarise(post.waits("mia")) == [("CANCEL", 1)]


def test_leaving_cancels_without_news_and_joining_invites_again(post: MailOffice) -> None:
    post.does("lea", PLAN)
    post.waits("mia")
    post.does("mia", "leave training")
    post.does("lea", "move call 1 2026-09-18 15:00")
    (left,) = post.waits("mia")
    post.does("mia", "join training")

    assert summarise([left, *post.waits("mia")]) == [("CANCEL", 1), ("REQUEST", 2)]
    assert left.event.dtstart.value.day == 17
    assert LINK not in left.text + left.calendar.serialize()


@pytest.mark.parametrize("way_out", ["attend 1 no", "left me"])
def test_signing_up_invites_to_each_session_until_one_stays_away(post: MailOffice, way_out: str) -> None:
    post.does("mia", "attend 1 online")
    invited = post.waits("mia", minutes=1)
    post.does("mia", way_out)

    assert summarise(invited) == [("REQUEST", 0)] * 2
    assert summarise(post.waits("mia")) == [("CANCEL", 1)] * 2
    assert summarise(post.waits("mia", days=2)) == []


def test_a_new_place_updates_each_session(post: MailOffice) -> None:
    post.does("mia", "attend 1 in")
    post.waits("mia")
    post.does("lea", "site 1 Nairobi")

    assert [letter.event.location.value for letter in post.waits("mia")] == ["Nairobi"] * 2


def test_every_invitation_has_the_title_of_its_event_as_its_subject(post: MailOffice) -> None:
    post.does("mia", "attend 1 in")
    post.does("lea", PLAN)
    post.waits("mia")
    post.does("lea", "site 1 Nairobi")
    post.does("lea", "move call 1 2026-09-18 15:00")
    post.waits("mia")

    invitations = [letter for letter in post.letters if letter.method == "REQUEST"]

    titles = ["Autumn: Session 1", "Autumn: Session 2", "Training call: Budget"]
    assert sorted(letter.mail["Subject"] for letter in invitations) == sorted(titles * 2)
    assert any(letter.text.startswith("A venue has been added to the meeting") for letter in invitations)


@pytest.mark.parametrize(("name", "line"), [("lea", PLAN), ("mia", "attend 1 in")])
def test_an_invitation_says_how_to_stay_away(post: MailOffice, name: str, line: str) -> None:
    post.does(name, line)
    letter = post.waits("mia")[0]
    assert "Choosing “Decline” in your calendar does not notify anyone." in letter.text
    assert ("response applies to the whole meeting" in letter.text) == (line != PLAN)

    (press,) = re.findall(r"I can’t come:\n\S+press=(\S+)", letter.text)
    command, *args = json.loads(unquote(press))
    post.asks("mia", command, Args.from_button(*args))

    cancelled = post.waits("mia")[0]
    assert (cancelled.method, cancelled.event.uid.value) == ("CANCEL", letter.event.uid.value)
    assert "Decline" not in cancelled.text


def test_somebody_whom_a_call_does_not_expect_is_not_offered_to_stay_away(post: MailOffice) -> None:
    post.does("lea", PLAN)
    post.chatter("noa")
    press_add(post, "noa")

    (letter,) = post.waits("noa", minutes=1)

    assert letter.method == "REQUEST"
    assert "I can’t come" not in letter.text


def test_one_press_in_a_chat_starts_invitations_and_another_stops_them(post: MailOffice) -> None:
    post.does("lea", PLAN)
    assert post.waits("sam") == []
    assert "The invitation is being sent to sam@example.org" in press_add(post, "sam")
    assert summarise(post.waits("sam", minutes=1)) == [("REQUEST", 0)]
    assert "The invitation has already been sent to sam@example.org" in press_add(post, "sam")
    post.does("lea", "call training 2026-10-20 15:00")
    assert summarise(post.waits("sam")) == [("REQUEST", 0)]

    post.chats("sam", "calendar-mails off")
    post.does("lea", "cancel call 1")

    assert post.waits("sam") == []


def test_corrections_make_one_update_and_a_restored_time_makes_none(post: MailOffice) -> None:
    post.does("lea", PLAN)
    press_add(post, "sam")
    post.waits("sam")
    for days, updates in (((18, 19), 1), ((20, 19), 0), ((20,), 1)):
        letters = []
        for day in days:
            post.does("lea", f"move call 1 2026-09-{day} 15:00")
            letters += post.waits("sam", minutes=4)
        letters += post.waits("sam", minutes=30)
        assert [letter.event.dtstart.value.day for letter in letters] == [days[-1]] * updates


def test_a_press_invites_somebody_who_has_not_signed_up(post: MailOffice) -> None:
    post.chats("sam", "add-to-calendar meetings/1")

    assert summarise(post.waits("sam")) == [("REQUEST", 0)] * 2


def test_without_an_address_the_press_gives_the_file(post: MailOffice) -> None:
    def forget(tx: Transaction) -> None:
        tx.mailboxes.delete(tx.people.find_by_name("sam")[0].id)

    post.does("lea", PLAN)
    post.do(forget)

    assert "&to=/calendar/calls/1.ics" in press_add(post, "sam")
    assert post.waits("sam") == []


@pytest.mark.parametrize("event", ["calls/9", "nonsense", "meetings/99999999999999999999999"])
def test_adding_an_unknown_event_to_the_calendar_is_refused(post: MailOffice, event: str) -> None:
    assert "ended or been cancelled" in post.says("sam", f"add-to-calendar {event}")


def test_an_invitation_waits_for_the_morning(post: MailOffice) -> None:
    post.chats("sam", "calendar-mails")
    post.now += timedelta(hours=14)
    post.does("lea", PLAN)

    assert post.waits("sam", hours=3) == []
    assert summarise(post.waits("sam", hours=10)) == [("REQUEST", 0)]


def test_an_upgrade_sends_nothing_and_still_cancels_what_was_mailed(post: MailOffice) -> None:
    post.does("lea", PLAN)
    post.does("mia", "attend 1 in")
    post.waits("mia")
    post.upgrades()

    assert post.waits("mia") == []
    post.does("lea", "cancel call 1")
    (cancelled,) = post.waits("mia")
    assert summarise([cancelled]) == [("CANCEL", 1)]
    assert cancelled.event.uid.value == "call-1-20260901T090000Z"
    assert summarise(post.waits("mia", days=20)) == []
    assert summarise(post.waits("mia", days=6)) == [("REQUEST", 1)] * 2


def test_a_cancellation_names_the_meeting(post: MailOffice) -> None:
    post.does("mia", "attend 1 in")
    post.waits("mia")

    post.does("lea", "meeting 1 drop Storm")

    cancelled = [letter for letter in post.waits("mia") if letter.method == "CANCEL"]
    assert [letter.event.summary.value for letter in cancelled] == ["Autumn"] * 2


def test_ending_the_meeting_early_cancels_only_the_later_sessions(post: MailOffice) -> None:
    for name in ("mia", "sam"):
        post.does(name, "attend 1 online")
    post.waits("mia", days=30, hours=1)
    post.confirms("lea", "end-meeting 1")

    letters = post.waits("mia", hours=2)

    (cancelled,) = (letter.event for letter in letters if letter.method)
    assert cancelled.dtstart.value > post.now
    assert cancelled.summary.value == "Autumn: Session"
    assert any("The meeting has ended" in letter.text + letter.mail["Subject"] for letter in letters)


def test_invitations_are_offered_only_to_somebody_whom_mail_reaches(post: MailOffice) -> None:
    assert "calendar-mails" in list_commands(post.chats("sam", "calendar"))
    post.member("noa")

    assert "calendar-mails" not in list_commands(post.chats("noa", "calendar"))

"""Corrections can settle an objection to the minutes, but only if its author was asked."""

from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import Args, split_command
from bot.domain.expecting import expect
from bot.domain.people.delegations import Rank
from bot.domain.people.people import IdentityKey, Platform, UnreachableReason
from bot.domain.votes.votes import Result
from bot.ports import Transaction
from bot.views import Card
from bot.votes.restoring import begin_epoch
from tests.crowd.screens import read_view
from tests.meetings.noting import HeldMeeting
from tests.meetings.objecting import QUESTION, ReviewingClub, find_boxes
from tests.rigs.office import add_person, as_form

STANDS = "Somebody still objects to the minutes"
DAY = timedelta(days=1)
MINUTE = timedelta(minutes=1)


@pytest.fixture
def club(tmp_path: Path) -> Iterator[ReviewingClub]:
    """Lee objects."""
    with ReviewingClub(tmp_path) as club:
        assert isinstance(club, ReviewingClub)
        club.settle()
        club.does("Lee", "object 1 I was there too")
        club.settle()
        yield club


def list_labels(card: Card) -> list[str]:
    return [button.label for button in card.buttons]


def test_a_suggestion_comes_before_an_objection_and_is_a_comment(club: ReviewingClub) -> None:
    (ready,) = club.list_sent("Kim", "minutes are ready")
    assert list_labels(ready.card) == ["Read the minutes", "Suggest a correction", "Object"]
    for line in ("minutes 1", "vote 1"):
        labels = list_labels(club.chats("Kim", line))
        assert labels[labels.index("Object") - 1] == "Suggest a correction"
        assert "Comment" not in labels

    form = as_form(club.presses("Kim", ready.card, "Suggest a correction"))
    assert "does not delay the minutes" in read_view(form)
    club.submits("Kim", form, text="My name has one m.")
    club.settle()

    assert club.list_sent("Sam", "My name has one m.")
    assert len(club.call.objections) == 1


def test_silence_settles_a_ticked_objection_after_one_reminder(club: ReviewingClub) -> None:
    form = club.open_question()
    assert "I was there too" in read_view(form)
    assert club.call.answers == ()
    assert "Lee will be asked whether the corrections resolve" in read_view(club.submits("Sam", form).view)
    club.settle()

    (asked,) = club.list_sent("Lee", QUESTION)
    assert "“I was there too”" in asked.text
    assert "Sam has corrected the minutes." in asked.text
    assert "your objection will be considered resolved" in asked.text
    assert list_labels(asked.card) == ["Read the minutes", "Mark as resolved", "I still object"]
    assert {one.user for one in club.find_sent("minutes have 1 correction")} == {"Jo", "Kim"}
    assert QUESTION in read_view(club.chats("Lee", "home"))

    club.wait_until(asked.at + 5 * DAY - MINUTE)
    _, reminder = club.list_sent("Lee", QUESTION)
    assert abs(reminder.at - asked.at - 4 * DAY) < MINUTE
    assert club.call.objections

    club.wait(minutes=2)
    assert not club.call.objections
    assert "No response was received" in club.read_now(asked).text
    (lapsed,) = club.list_sent("Lee", "An objection is considered resolved")
    assert "Object" in list_labels(lapsed.card)

    club.wait(days=11)
    assert club.result is Result.AGREED
    assert "Lee did not respond to the corrections" in read_view(club.chats("Kim", "result 1"))
    (ready,) = club.list_sent("Kim", "minutes are ready")
    assert "1 objection is considered resolved" in club.read_now(ready).text
    assert "objection from Lee considered resolved (no response)" in club.says("Sam", "result 1")
    assert not club.find_sent(STANDS)


def test_the_call_waits_past_its_own_end(club: ReviewingClub) -> None:
    first_end = club.call.ends_at
    club.wait(days=6, hours=2)
    club.answer_objections("Lee")
    (asked,) = club.list_sent("Lee", QUESTION)

    club.wait_until(first_end + DAY)
    assert club.result is None
    assert "objected has until" in read_view(club.chats("Kim", "vote 1"))
    assert "Someone has objected" not in club.says("Sam", "desk")
    club.wait_until(asked.at + 5 * DAY + MINUTE)
    assert (club.result, club.call.objections) == (None, ())
    club.wait(days=11)
    assert club.result is Result.AGREED


def test_only_ticked_objections_lapse(club: ReviewingClub) -> None:
    club.does("Kim", "object 1 The balance was 1,420")
    form = club.open_question()
    assert find_boxes(form).values == ()
    club.tick(form, "Kim")

    club.wait(days=8)

    assert not club.list_sent("Lee", QUESTION)
    assert [one.reason for one in club.call.objections] == ["I was there too"]
    assert club.result is Result.NOT_AGREED


def test_the_secretary_hears_a_day_before_the_minutes_fail(club: ReviewingClub) -> None:
    club.answer_objections()

    club.wait(days=8)

    assert not club.find_sent(QUESTION)
    (warning,) = club.find_sent(STANDS)
    assert warning.user == "Sam"
    assert abs(club.call.ends_at - warning.at - DAY) < MINUTE
    assert "I was there too" in warning.text
    assert "Put proposal to a vote" in list_labels(warning.card)
    assert club.result is Result.NOT_AGREED


def test_a_button_from_before_the_objection_ticks_nothing(club: ReviewingClub) -> None:
    club.correct()

    answer = club.asks("Sam", "note", Args.from_form({"meeting": "1", "step": "draft", "sure": "yes"}))

    assert "The corrections have been sent" in read_view(answer.view)
    assert club.call.answers == ()


def test_an_old_form_does_not_tick_a_newer_objection(club: ReviewingClub) -> None:
    form = club.open_question()
    club.does("Lee", "retract 1")
    club.does("Lee", "object 1 And the date is wrong")

    assert "will be asked" not in club.tick(form, "Lee")
    assert club.call.answers == ()


def test_a_form_that_is_sent_twice_asks_once(club: ReviewingClub) -> None:
    form = club.open_question()
    club.tick(form, "Lee")
    club.tick(form, "Lee")
    club.settle()

    assert len(club.list_sent("Lee", QUESTION)) == len(club.call.answers) == 1


def test_the_objector_says_that_it_is_settled(club: ReviewingClub) -> None:
    club.answer_objections("Lee")
    (asked,) = club.list_sent("Lee", QUESTION)

    assert club.presses("Lee", asked.card, "Mark as resolved").title == "Objection withdrawn"
    club.wait(days=11)

    assert club.list_sent("Lee", QUESTION) == [asked]
    assert club.result is Result.AGREED
    assert "considered resolved" not in read_view(club.chats("Kim", "result 1"))


def test_a_kept_objection_cannot_be_ticked_again(club: ReviewingClub) -> None:
    club.answer_objections("Lee")
    (asked,) = club.list_sent("Lee", QUESTION)

    assert club.presses("Lee", asked.card, "I still object").title == "Objection maintained"
    assert "still stands" in read_view(club.presses("Lee", asked.card, "I still object"))
    club.settle()
    assert len(club.list_sent("Sam", STANDS)) == 1
    assert "I still object" not in list_labels(club.read_now(asked).card)

    club.correct()
    assert "The corrections have been sent" in club.says("Sam", "note 1 draft")
    club.wait(days=8)
    assert club.list_sent("Lee", QUESTION) == [asked]
    assert len(club.list_sent("Sam", STANDS)) == 2
    assert club.result is Result.NOT_AGREED


def test_an_objection_that_is_kept_at_the_last_minute_leaves_time_for_a_vote(club: ReviewingClub) -> None:
    club.wait(days=6)
    club.wait_until(club.answer_objections("Lee") + 5 * DAY - 10 * MINUTE)

    club.does("Lee", "keep-objection 1")
    club.wait(hours=47)
    assert club.result is None
    club.wait(hours=2)
    assert club.result is Result.NOT_AGREED


def test_only_the_objector_can_keep_it_and_only_when_asked(club: ReviewingClub) -> None:
    assert "still stands" in read_view(club.chats("Lee", "keep-objection 1"))
    club.answer_objections("Lee")

    club.does("Kim", "keep-objection 1")
    assert club.call.answers_due_at
    assert "I still object" not in list_labels(club.chats("Kim", "vote 1"))
    assert "I still object" in list_labels(club.chats("Lee", "vote 1"))
    assert "I still object" in list_labels(club.chats("Lee", "object 1"))


def test_somebody_who_answers_too_late_can_object_again(club: ReviewingClub) -> None:
    club.answer_objections("Lee")
    club.wait(days=5, hours=1)

    assert list_labels(club.chats("Lee", "keep-objection 1")) == ["Object"]
    club.does("Lee", "object 1 It is still wrong")
    club.wait(days=8)
    assert club.result is Result.NOT_AGREED


def test_the_five_days_begin_after_the_quiet_hours(club: ReviewingClub) -> None:
    club.wait(hours=12)
    sent_at = club.answer_objections("Lee")
    assert not club.find_sent(QUESTION)

    club.wait(hours=11)

    (asked,) = club.list_sent("Lee", QUESTION)
    assert asked.at - sent_at > timedelta(hours=9)
    assert club.call.answers_due_at == asked.at + 5 * DAY


def test_a_pause_of_reminders_holds_back_neither_message(club: ReviewingClub) -> None:
    club.chats("Lee", "snooze 7d")
    club.answer_objections("Lee")
    club.wait(days=4, hours=1)

    assert len(club.list_sent("Lee", QUESTION)) == 2


def test_the_five_days_begin_after_a_short_absence(club: ReviewingClub) -> None:
    club.does("Lee", f"away until {club.now + 4 * DAY:%Y-%m-%d}")
    sent_at = club.answer_objections("Lee")

    club.wait(days=8)

    (asked,) = club.list_sent("Lee", QUESTION)
    assert asked.at - sent_at > 4 * DAY
    assert club.call.answers_due_at == asked.at + 5 * DAY
    assert club.result is None


@pytest.mark.parametrize("obstacle", ["away", "refused", "only a browser"])
def test_the_objection_of_somebody_who_was_never_asked_stands(club: ReviewingClub, obstacle: str) -> None:
    objector = "Jo" if obstacle == "only a browser" else "Lee"
    if obstacle == "away":
        club.does("Lee", f"away until {club.now + 30 * DAY:%Y-%m-%d}")
    elif obstacle == "only a browser":
        club.does("Lee", "retract 1")
        club.does("Jo", "object 1 I was late")
    else:
        account = IdentityKey(Platform.SLACK, "T1", "Lee")
        club.do(lambda tx: tx.accounts.mark_unreachable(account, UnreachableReason.REFUSED))
    club.wait(days=2)
    sent_at = club.answer_objections(objector)

    club.wait_until(sent_at + 7 * DAY - MINUTE)
    assert club.result is None
    assert not club.find_sent("If you do not respond")
    assert (
        f"{objector} has not yet received a chat message or email about the corrections, so their "
        "objection remains open"
    ) in club.list_sent("Sam", STANDS)[-1].text
    club.wait(minutes=2)
    assert club.result is Result.NOT_AGREED


def test_an_email_counts_as_a_delivery(club: ReviewingClub) -> None:
    club.connect_mail()
    club.do(lambda tx: tx.mailboxes.confirm(tx.people.find_by_name("Jo")[0].id, "jo@example.org"))
    club.does("Jo", "object 1 I was late")
    club.answer_objections("Jo")

    (asked,) = club.list_sent("Jo", QUESTION)
    assert "If you do not respond" in asked.text
    assert {"Mark as resolved", "I still object"} <= {*list_labels(asked.card)}
    club.wait(days=5, minutes=1)
    assert [one.reason for one in club.call.lapsed] == ["I was late"]


def test_later_corrections_repeat_a_question_that_was_never_delivered(club: ReviewingClub) -> None:
    club.does("Jo", "object 1 I was late")
    club.answer_objections("Jo")
    club.wait(days=1)
    club.connect_mail()
    club.do(lambda tx: tx.mailboxes.confirm(tx.people.find_by_name("Jo")[0].id, "jo@example.org"))

    club.does("Sam", "change-meeting 1 chair Kim")
    club.does("Sam", "note 1 draft")
    club.wait(days=6)

    assert "I was late" in [one.reason for one in club.call.lapsed]


def test_after_an_outage_the_objector_has_time_to_object_again(club: ReviewingClub) -> None:
    club.answer_objections("Lee")

    club.now += 20 * DAY
    club.settle()

    assert club.result is None
    assert club.call.ends_at - club.now > 2 * DAY
    assert club.list_sent("Lee", "An objection is considered resolved")


def test_a_call_that_goes_on_after_a_restore_still_waits_and_ends(club: ReviewingClub) -> None:
    club.answer_objections("Lee")
    club.do(lambda tx: tx.epochs.mark_as_backup(tx.now))
    club.do(begin_epoch)
    club.wait(days=6)
    assert club.call.objections

    club.does("Sam", "resume 1")
    club.wait(days=11)

    assert club.result is Result.AGREED


def test_an_objection_belongs_to_its_organisation(held: HeldMeeting) -> None:
    """The alternate has objected. The delegate is asked too, and answers for both."""
    office = held.office

    def add_alternate(tx: Transaction) -> None:
        (dede,) = tx.people.find_by_name("Dede")
        home = expect(dede.organisation_id)
        tx.delegations.appoint(home, add_person(tx, "Eno", home).id, Rank.ALTERNATE, None)

    office.do(add_alternate)
    call = held.circulate()
    office.does("Eno", f"object {call} We were online.")
    office.does("clerk", "correct 1 agenda en Dede Aid was online.")
    question = office.asks("clerk", *split_command("note 1 draft"))
    assert [label for _, label in find_boxes(as_form(question.view)).options] == ["Dede Aid"]
    office.agrees("clerk", question)

    asked = held.messages("objection-answered")
    assert set(asked) == {"Dede", "Eno"}
    assert "Dede Aid objects: “We were online.”" in read_view(asked["Dede"])
    office.does("Alba", f"keep-objection {call}")
    assert "Objection maintained" in office.does("Dede", f"keep-objection {call}")
    assert QUESTION not in office.says("Eno", "home")

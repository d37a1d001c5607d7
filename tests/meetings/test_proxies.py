"""A member of a club votes for others at a meeting."""

import json
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import Args, split_command
from bot.domain.meetings.hands import HandCount, Headcount, RaisedHands
from bot.domain.votes.votes import Disclosure, Result, Vote, VoteState
from bot.facts.vote_figures import count_choices, find_disclosure
from bot.facts.votes import read_vote
from bot.people.enrolment import enrol
from bot.views import Text, plain
from tests.meetings.noting import read_answer
from tests.rigs.makers import Makers
from tests.rigs.office import as_card, as_form

ROOM = "Sam, Ana, Ben, Cleo"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    with Makers(tmp_path) as makers:
        makers.confirms("Sam", "set-proxies 2")
        yield makers


def hold_vote(club: Makers, present: str = ROOM, options: str = "") -> Vote:
    """Puts a motion on the agenda, marks those present, and reaches its item."""
    club.does("Sam", f"motion plenary “Sell the tent?” {options}")
    club.does("Sam", "hand in 1")
    club.now = club.meeting.starts_at
    club.does("Sam", "item 1 now")
    club.does("Sam", f"attendance 1 {present} in")
    club.later(minutes=2)
    club.does("Sam", "item 2 now")
    return read(club)


def read(club: Makers) -> Vote:
    return club.do(lambda tx: read_vote(tx, 1))


def list_roll(club: Makers) -> list[str]:
    return [unit.name for unit in club.do(lambda tx: tx.rolls.of_vote(1))]


def fill_in(club: Makers, holder: str, **choices: str) -> tuple[str, Args]:
    form = as_form(club.asks(holder, *split_command("fill-proxies 1")).view)
    values = {field.name: choices.get(field.label.removeprefix("For "), "") for field in form.inputs}
    return form.command, Args.from_form(dict(form.args) | values)


def submit(club: Makers, holder: str, form: tuple[str, Args]) -> str:
    card = as_card(club.asks(holder, *form).view)
    return " ".join(plain(part.spans) for part in card.body if isinstance(part, Text))


def vote_for(club: Makers, holder: str, **choices: str) -> str:
    return submit(club, holder, fill_in(club, holder, **choices))


def count(club: Makers) -> dict[str, int]:
    return dict(club.do(lambda tx: count_choices(tx, read_vote(tx, 1))))


def test_they_are_off_until_the_settings_allow_them_and_members_are_told(tmp_path: Path) -> None:
    with Makers(tmp_path) as club:
        assert "no proxies" in club.reads("Eli", "proxy Ana")
        assert "proxy" not in club.reads("Eli", "attend 1 no")

        club.confirms("Sam", "set-proxies 2")

        club.later(hours=12)
        assert "a member can vote for up to 2 other members" in club.told("Eli")
        assert "[proxy at 1]" in club.reads("Dev", "attend 1 no")


def test_the_holder_votes_for_herself_and_then_for_the_others_in_one_form(club: Makers) -> None:
    club.does("Dev", "proxy Ana")
    club.does("Eli", "proxy Ana at 1")
    assert "You can vote for Eli" in " ".join(club.headlines("Ana"))
    hold_vote(club)

    assert "Vote for Dev and Eli" in repr(club.chats("Ana", "vote 1 yes"))
    assert "You have not voted for Eli yet" in vote_for(club, "Ana", Dev="no")
    vote_for(club, "Ana", Dev="yes", Eli="no")
    club.does("Ana", "vote 1 abstain")
    for name in ("Sam", "Ben", "Cleo"):
        club.does(name, "vote 1 yes")
    club.fire()

    assert (read(club).result, count(club)) == (Result.PASSED, {"abstain": 1, "no": 1, "yes": 4})
    assert "No (by proxy)" in club.reads("Ben", "result 1")
    assert "[vote 1" not in club.told("Eli")


def test_the_givers_own_ballot_wins_and_nothing_else_replaces_the_proxys(club: Makers) -> None:
    club.does("Eli", "proxy Ana")
    hold_vote(club)
    vote_for(club, "Ana", Eli="yes")
    assert "Ana voted Yes for you" in club.reads("Eli", "own 1")

    club.does("Sam", "attendance 1 Eli in")
    assert "A proxy has already voted" in club.reads("Sam", "ballot 1 Eli no")
    club.does("Eli", "end-proxy 1")
    assert count(club) == {"yes": 1}
    assert "cannot vote for anyone else" in club.reads("Ana", "fill-proxies 1")

    club.does("Eli", "vote 1 no")
    assert count(club) == {"no": 1}


def test_a_form_that_was_open_casts_nothing_for_a_revoked_proxy(club: Makers) -> None:
    club.does("Dev", "proxy Ana")
    club.does("Eli", "proxy Ana")
    hold_vote(club)
    form = fill_in(club, "Ana", Dev="yes", Eli="no")
    club.does("Eli", "end-proxy 2")

    assert "no longer vote for Eli" in submit(club, "Ana", form)
    assert club.asks("Ben", *form).refused
    assert count(club) == {"yes": 1}


@pytest.mark.parametrize(
    ("present", "roll"),
    [
        ("Sam, Ana, Ben", ["Ana", "Ben", "Eli", "Sam"]),
        ("Sam, Ben, Cleo, Dev", ["Ben", "Cleo", "Dev", "Sam"]),
        ("Sam, Ana, Ben, Eli", ["Ana", "Ben", "Eli", "Sam"]),
    ],
)
def test_it_applies_only_if_the_holder_is_present_and_the_giver_is_not(
    club: Makers, present: str, roll: list[str]
) -> None:
    club.does("Eli", "proxy Ana")

    hold_vote(club, present)

    assert list_roll(club) == roll
    is_represented = "Ana" in present and "Eli" not in present
    assert club.asks("Ana", *split_command("fill-proxies 1")).refused != is_represented


def test_it_does_not_apply_in_a_vote_of_all_members(club: Makers) -> None:
    club.does("Eli", "proxy Ana")
    club.open_motion("Sam", "Sell the tent?")

    assert "cannot vote for anyone else" in club.reads("Ana", "fill-proxies 1")


def test_proxies_can_be_left_out_of_the_quorum(club: Makers) -> None:
    club.confirms("Sam", "set-proxies 2 no")
    for giver, holder in (("Cleo", "Ben"), ("Dev", "Ana"), ("Eli", "Ana")):
        club.does(giver, f"proxy {holder}")

    assert hold_vote(club, "Sam, Ana, Ben").state is VoteState.DRAFT


@pytest.mark.parametrize(
    ("giver", "line", "answer"),
    [
        ("Cleo", "proxy Ana", "as many proxies as one member may (2)"),
        ("Cleo", "proxy Eli", "cannot be passed on"),
        ("Ana", "proxy Ben", "must decline it first"),
        ("Cleo", "proxy Cleo", "another member"),
        ("Cleo", "proxy Len", "has not signed in"),
        ("Cleo", "end-proxy 1", "Only the member who gave"),
        ("Sam", "end-proxy 1", "Only the member who gave"),
        ("Ana", "confirm-proxy 1", "Only the member who gave"),
        ("Sam", "enter-proxy Eli to Ben", "only they can change it"),
    ],
)
def test_what_is_refused(club: Makers, giver: str, line: str, answer: str) -> None:
    club.do(lambda tx: enrol(tx, tx.people.add("Len", "en", "UTC")))
    club.does("Dev", "proxy Ana")
    club.does("Eli", "proxy Ana")

    assert answer in repr(club.asks(giver, *split_command(line)))
    assert "Proxies (2)" in club.reads("Ben", "proxies")


def test_a_holder_can_decline_and_the_giver_is_told(club: Makers) -> None:
    club.does("Eli", "proxy Ana")

    club.does("Ana", "end-proxy 1")

    assert "[proxy at 1]" in club.told("Eli")


@pytest.mark.parametrize("options", ["", "secret"])
def test_entered_proxies_and_her_own_ballot_are_fewer_than_half_of_those_present(
    club: Makers, options: str
) -> None:
    club.member("Fay")
    club.does("Sam", "enter-proxy Eli to Ana")
    assert "at least 7 voters" in club.reads("Sam", "enter-proxy Dev to Ben")
    for name in ("Eli", "Ana"):
        assert "[end-proxy 1]" in club.told(name)

    hold_vote(club, f"{ROOM}, Fay", options)

    assert "Eli" in list_roll(club)
    assert "Dev" not in list_roll(club)
    assert "entered too many proxies: Dev" in club.reads("Ben", "own 1")
    assert "do not count at the moment: Dev" in club.reads("Sam", "proxies")
    assert club.asks("Sam", *split_command("ballot 1 Ben yes")).refused


def test_a_confirmed_proxy_is_no_longer_an_entered_one(club: Makers) -> None:
    club.does("Sam", "enter-proxy Eli to Ana")
    club.does("Eli", "confirm-proxy 1")

    hold_vote(club)

    assert "Eli" in list_roll(club)


@pytest.mark.parametrize(("options", "applies"), [("", False), ("secret", True)])
def test_a_present_member_without_an_account_has_a_proxy_in_secret_votes(
    club: Makers, options: str, applies: bool
) -> None:
    club.do(lambda tx: enrol(tx, tx.people.add("Len", "en", "UTC")))
    club.does("Sam", "enter-proxy Len to Ana")

    hold_vote(club, f"{ROOM}, Len", options)

    assert list_roll(club) == ["Ana", "Ben", "Cleo", "Len", "Sam"]
    assert club.asks("Ana", *split_command("fill-proxies 1")).refused != applies


def test_a_secret_vote_hides_the_choice_from_the_giver_and_counts_people(club: Makers) -> None:
    club.does("Dev", "proxy Ana")
    club.does("Eli", "proxy Ana")
    hold_vote(club, options="secret")

    assert "Yes" not in vote_for(club, "Ana", Dev="yes", Eli="yes")
    assert "Ana has voted for you" in club.reads("Eli", "own 1")
    for name in ("Sam", "Ana", "Ben", "Cleo"):
        club.does(name, "vote 1 yes")
    club.fire()

    assert (read(club).result, count(club)) == (Result.PASSED, {})
    assert club.do(lambda tx: find_disclosure(tx, read_vote(tx, 1))) is Disclosure.OUTCOME


def test_the_minutes_count_and_list_them_whatever_the_settings_say_later(club: Makers) -> None:
    club.does("Eli", "proxy Ana")
    club.does("Sam", "enter-proxy Dev to Ben")
    club.does("Dev", "confirm-proxy 2")
    ends_at = club.meeting.ends_at
    club.go_to(club.meeting.starts_at)
    club.does("Sam", "attendance 1 Sam, Ana, Ben in")
    club.go_to(ends_at + timedelta(hours=8))
    club.confirms("Sam", "set-proxies 0")

    minutes = read_answer(club, "read-minutes 1", "Sam")

    assert "It was met, with 3 present, 2 represented." in minutes
    assert "Ana for Eli, Ben for Dev (entered by Sam, confirmed)" in minutes
    assert "no longer be changed" in repr(club.asks("Eli", *split_command("end-proxy 1")))


def test_counted_hands_may_include_those_represented(club: Makers) -> None:
    club.does("Eli", "proxy Ana")
    club.go_to(club.meeting.starts_at)
    club.does("Sam", "attendance 1 Sam, Ana, Ben in")
    values = {"meeting": "1", "text": "Sell the tent", "hands_against": "0", "abstentions": "0"}

    assert club.asks("Sam", "decide", Args.from_form(values | {"hands_for": "5"})).refused
    answer = repr(club.asks("Sam", "decide", Args.from_form(values | {"hands_for": "4"})))

    assert "Passed" in answer


def test_stored_hands_keep_the_headcount_that_earlier_releases_read() -> None:
    hands = HandCount(RaisedHands(4, 0, 0), Result.PASSED, 0, Headcount(3, 4, represented=1))

    assert json.loads(hands.to_json())["headcount"].keys() == {"present", "quorum", "is_late"}
    assert HandCount.from_json(hands.to_json()) == hands


@pytest.mark.parametrize("line", ["I give my proxy to Ana", "can someone vote for me?", "who has my proxy?"])
def test_a_sentence_about_proxies_leads_to_them(club: Makers, line: str) -> None:
    card = club.chats("Eli", line)

    assert "not available" not in card.title
    assert {"proxy", "proxies"} & {button.command for button in card.buttons}


def test_a_giver_is_told_that_her_holder_cannot_come(club: Makers) -> None:
    club.does("Eli", "proxy Ana")

    assert "[proxy " not in club.reads("Ana", "attend 1 no")

    club.later(minutes=5)
    assert "applies only if its holder is present" in club.told("Eli")


def test_the_preview_does_not_count_a_giver_among_those_who_are_notified(club: Makers) -> None:
    club.does("Eli", "proxy Ana")
    club.now = club.meeting.starts_at
    club.does("Sam", "item 1 now")
    club.does("Sam", f"attendance 1 {ROOM} in")

    assert "sent to Ana, Ben, Cleo, Sam. Represented by proxy: 1." in club.reads(
        "Sam", "ask the room “Sell it?”"
    )
    assert "4 people will be notified" in club.reads("Sam", "motion plenary “Sell it?” as show-of-hands")


def test_the_minutes_count_no_proxy_together_with_somebody_who_came_after_its_end(club: Makers) -> None:
    club.does("Eli", "proxy Ana")
    hold_vote(club)
    club.later(minutes=1)
    club.does("Eli", "end-proxy 1")
    club.later(minutes=1)
    club.does("Dev", "attend 1 in")
    club.later(hours=9)

    minutes = read_answer(club, "read-minutes 1", "Sam")

    assert "It was met, with 5 present." in minutes
    assert "Ana for Eli (ended during the meeting)" in minutes


def test_the_warning_says_if_a_proxy_would_fail_only_in_a_secret_vote(club: Makers) -> None:
    club.does("Sam", "invite Len")
    club.does("Sam", "enter-proxy Len to Ana")
    club.does("Sam", "enter-proxy Eli to Ben")
    club.now = club.meeting.starts_at

    answer = club.reads("Sam", f"attendance 1 {ROOM}, Dev, Len in")

    assert "would not count in a secret vote: Eli." in answer
    assert "at the moment" not in answer

"""A club's secretary enters the ballots of present members, and cannot decide a vote alone."""

import asyncio
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from adapters.formats.community import read_stored_community, write_community
from bot.args import Args, split_command
from bot.domain.expecting import expect
from bot.domain.meetings.minutes import Edition
from bot.domain.votes.votes import Result, Vote, VoteState
from bot.facts.vote_figures import find_counted_ballots
from bot.facts.votes import list_open_votes, read_vote
from bot.minutes.cards.full_text import render_edition
from bot.minutes.content import parse_content
from bot.people.merging import merge_members
from bot.ports import Transaction
from bot.views import Card, Choice, Form
from bot.votes.cards.channel_message import render_announcement, render_channel_message
from tests.crowd.screens import read_view
from tests.rigs.makers import FILE, Makers
from tests.rigs.office import WORDS, read_untouched
from tests.rigs.outgoing import deliver

pytestmark = pytest.mark.slow

FIVE = "Sam, Ana, Ben, Cleo, Maud"
SEVEN = f"{FIVE}, Dev, Noor"
LIMIT = "You cannot enter any more ballots"
CLOSE = "close 1 “The room has voted”"
ENTER = "Enter a ballot"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    """Eight members. Maud and Noor have neither an account nor an email address."""
    with Makers(tmp_path) as makers:
        for name in ("Maud", "Noor"):
            makers.does("Sam", f"invite {name}")
        yield makers


def begin(club: Makers, present: str) -> None:
    club.now = club.meeting.starts_at
    club.does("Sam", "item 1 now")
    if present:
        club.does("Sam", f"attendance 1 {present} in")
    club.later(minutes=1)


def ask_room(club: Makers, present: str, words: str = "“Sell the tent?”") -> None:
    begin(club, present)
    club.does("Sam", f"ask the room {words}")
    club.later(minutes=1)


def open_at_item(club: Makers, present: str, rules: str = "plenary-motion") -> None:
    """Opens a vote of all members."""
    club.does("Sam", f"motion plenary “Sell the tent?” as {rules}")
    club.does("Sam", "hand in 1")
    club.does("Sam", "ask-all-members 1")
    begin(club, present)
    club.does("Sam", "item 2 now")
    club.later(minutes=1)


def read(club: Makers) -> Vote:
    return club.do(lambda tx: read_vote(tx, 1))


def list_ballots(club: Makers) -> list[tuple[str, bool]]:
    """The choice of each ballot that counts, and whether it was entered."""
    ballots = club.do(lambda tx: find_counted_ballots(tx, read_vote(tx, 1)))
    return sorted((ballot.choice, ballot.is_recorded) for ballot in ballots.values())


def refuse(club: Makers, line: str, name: str = "Sam") -> str:
    before = list_ballots(club)
    answer = club.reads(name, line)
    assert list_ballots(club) == before
    return answer


def read_minutes(club: Makers) -> str:
    club.does("Sam", "end the meeting")
    club.does("Sam", "note 1 draft")
    club.does("Sam", "note 1 circulate")

    def render(tx: Transaction) -> Card:
        minutes = expect(tx.minutes.get(1))
        content = parse_content(minutes.latest.content)
        return render_edition(tx, minutes, content, minutes.latest, Edition.MEMBERS, WORDS("en"))

    return read_view(club.do(render))


def list_labels(club: Makers, name: str, line: str) -> list[str]:
    return [button.label for button in club.chats(name, line).buttons]


def test_the_button_opens_a_form_with_those_who_still_have_to_vote(club: Makers) -> None:
    ask_room(club, SEVEN, "“Which wood?” Oak, Ash")
    club.does("Ana", "vote 1 oak")
    button = next(one for one in club.chats("Sam", "agenda").buttons if one.label == ENTER)

    form = club.asks("Sam", button.command, Args.from_button(*button.args)).view

    assert isinstance(form, Form)
    menus = [[label for _, label in one.options] for one in form.inputs if isinstance(one, Choice)]
    assert menus == [["Ben", "Cleo", "Dev", "Maud", "Noor"], ["Oak", "Ash", "Abstain"]]
    assert len(form.inputs) == 2
    fields = read_untouched(form) | {"organisation": "Maud", "choice": "b"}
    answer = club.asks("Sam", form.command, Args.from_form(fields)).view
    assert answer.title == "Ballot entered for Maud: Ash"
    assert "Maud cannot be notified" in read_view(answer)
    assert list_ballots(club) == [("a", False), ("b", True)]


@pytest.mark.parametrize("line", ["agenda", "vote 1"])
def test_only_a_secretary_gets_the_button(club: Makers, line: str) -> None:
    club.does("Sam", "office Ana as chair")
    ask_room(club, FIVE)

    assert ENTER in list_labels(club, "Sam", line)
    assert ENTER not in list_labels(club, "Ana", line)
    refuse(club, "ballot 1 Maud yes", "Ana")


@pytest.mark.parametrize("votes_first", [True, False])
def test_her_own_ballot_counts_for_the_limit_before_she_casts_it(club: Makers, votes_first: bool) -> None:
    ask_room(club, f"{FIVE}, Noor")
    if votes_first:
        club.does("Sam", "vote 1 yes")
    club.does("Sam", "ballot 1 Maud yes")

    assert LIMIT in refuse(club, "ballot 1 Noor yes")
    club.does("Sam", "vote 1 yes")
    club.later(minutes=10)
    assert read(club).result is Result.NO_QUORUM


def test_two_secretaries_share_one_limit(club: Makers) -> None:
    club.does("Sam", "office Ana as secretary")
    ask_room(club, SEVEN)
    club.does("Sam", "ballot 1 Maud yes")

    assert LIMIT in refuse(club, "ballot 1 Noor yes", "Ana")
    assert "must cast their own vote" in refuse(club, "ballot 1 Sam yes", "Ana")
    club.does("Sam", "ballot 1 Noor yes")


@pytest.mark.parametrize("proof", ["vote 1 no", "attend 1 in"])
def test_people_marked_after_the_opening_raise_the_limit_only_by_their_own_act(
    club: Makers, proof: str
) -> None:
    open_at_item(club, FIVE)
    club.does("Sam", "attendance 1 Dev, Eli, Noor in")
    club.does("Sam", "ballot 1 Noor yes")

    answer = refuse(club, "ballot 1 Maud yes")

    assert LIMIT in answer
    assert "Members counted as present: 5. Anyone you marked as present after the vote opened" in answer
    club.does("Dev", proof)
    club.does("Eli", proof)
    club.does("Sam", "ballot 1 Maud yes")


@pytest.mark.parametrize(("name", "line"), [("Sam", "attendance 1 Dev absent"), ("Dev", "stay out 1")])
def test_people_who_leave_or_recuse_themselves_lower_the_limit(club: Makers, name: str, line: str) -> None:
    ask_room(club, SEVEN)
    club.does("Sam", "ballot 1 Maud yes")
    club.does(name, line)

    assert LIMIT in refuse(club, "ballot 1 Noor yes")


def test_she_cannot_raise_the_limit_by_bringing_back_somebody_who_left_before(club: Makers) -> None:
    begin(club, SEVEN)
    club.does("Sam", "attendance 1 Dev absent")
    club.does("Sam", "motion plenary “Sell the tent?”")
    club.does("Sam", "open 1")
    club.later(minutes=1)
    club.does("Sam", "attendance 1 Dev in")
    club.does("Sam", "ballot 1 Maud yes")

    assert LIMIT in refuse(club, "ballot 1 Noor yes")


def test_she_cannot_change_entered_ballots_once_too_many_have_left(club: Makers) -> None:
    ask_room(club, FIVE)
    club.does("Sam", "ballot 1 Maud no")
    club.does("Sam", "ballot 1 Maud yes")
    club.does("Sam", "attendance 1 Ana absent")

    assert LIMIT in refuse(club, "ballot 1 Maud no")
    assert list_ballots(club) == [("yes", True)]
    assert ENTER not in list_labels(club, "Sam", "agenda")


@pytest.mark.parametrize(
    ("line", "answer"),
    [
        ("ballot 1 Eli yes", "Eli is not marked as present"),
        ("ballot 1 Sam yes", "must cast their own vote"),
        ("ballot 1 Ana no", "Ana has already voted"),
        ("ballot 1 Maud perhaps", "is not one of the options"),
    ],
)
def test_a_wrong_entry_is_refused(club: Makers, line: str, answer: str) -> None:
    open_at_item(club, SEVEN)
    club.does("Ana", "vote 1 yes")

    assert answer in refuse(club, line)


def test_the_buttons_under_a_mistyped_choice_do_not_cast_her_own_ballot(club: Makers) -> None:
    ask_room(club, FIVE)

    club.presses("Sam", club.chats("Sam", "ballot 1 Maud perhaps"), "No")

    assert list_ballots(club) == [("no", True)]


def test_it_needs_attendance_and_a_running_meeting(club: Makers) -> None:
    open_at_item(club, "")
    assert "no other members present" in refuse(club, "ballot 1 Maud yes")
    club.does("Sam", f"attendance 1 {SEVEN} in")
    club.does("Sam", "end the meeting")

    assert "only enter ballots for vote 1 during a meeting" in refuse(club, "ballot 1 Maud yes")


def test_the_vote_waits_for_its_notice_and_the_result_names_the_entered_ballots(club: Makers) -> None:
    ask_room(club, SEVEN)
    for name in ("Maud", "Noor"):
        club.does("Sam", f"ballot 1 {name} yes")
    for name in ("Sam", "Ana", "Ben", "Cleo", "Dev"):
        club.does(name, "vote 1 yes")
    club.later(minutes=1)
    assert read(club).state is VoteState.OPEN
    assert "until everyone has" not in read_view(
        club.do(lambda tx: render_channel_message(tx, read_vote(tx, 1), WORDS("en"), ""))
    )

    assert "closes in one minute" in club.does("Sam", CLOSE)
    assert "cannot be closed any earlier" in club.reads("Sam", CLOSE)
    club.later(minutes=1)

    vote = read(club)
    assert vote.result is Result.PASSED
    texts = [
        read_view(club.do(lambda tx: render_channel_message(tx, vote, WORDS("en"), ""))),
        read_view(club.do(lambda tx: render_announcement(tx, vote, WORDS("en"), ""))),
        club.reads("Eli", "result 1"),
    ]
    assert [text.count("The secretariat entered 2 ballots.") for text in texts] == [1, 1, 1]


def test_a_members_own_ballot_replaces_it_and_lets_the_vote_close(club: Makers) -> None:
    ask_room(club, "Sam, Ana, Ben, Cleo, Dev")
    club.does("Sam", "ballot 1 Dev yes")
    assert "The secretariat entered your ballot: Yes." in club.reads("Dev", "vote 1")

    for name in ("Sam", "Ana", "Ben", "Cleo", "Dev"):
        club.does(name, "vote 1 no")
    club.later(minutes=1)

    assert list_ballots(club) == [("no", False)] * 5
    assert read(club).result is Result.NOT_PASSED
    assert "entered 1" not in club.reads("Eli", "result 1")


def test_entering_the_same_ballot_again_changes_nothing(club: Makers) -> None:
    ask_room(club, FIVE)

    for _ in range(2):
        assert "Ballot entered for Maud: Yes" in club.does("Sam", "ballot 1 Maud yes")

    assert club.do(lambda tx: tx.ballots.count_including_superseded(1)) == 1


def test_a_secret_vote_points_to_the_manual(club: Makers) -> None:
    heading = "Hold a secret vote or an election on paper"
    ask_room(club, SEVEN, "“Sell the tent?” secret")

    assert heading in refuse(club, "ballot 1 Maud yes")
    assert f"## {heading}\n" in (Path(__file__).parents[2] / "docs/voting.md").read_text("utf-8")
    assert ENTER not in list_labels(club, "Sam", "agenda")


@pytest.mark.parametrize(
    ("profiles", "rules", "is_taken"),
    [
        ("more_profiles: {plenary-motion: {window: 3d}}", "plenary-motion", True),
        ("more_profiles: {plenary-motion: {secrecy: confidential}}", "plenary-motion", False),
        ("more_profiles: {plenary-motion: {entered_in_room: no}}", "plenary-motion", False),
        ("more_profiles: {own: {name: Own, body: plenary}}", "own", False),
        ("more_profiles: {own: {name: Own, body: plenary, entered_in_room: yes}}", "own", True),
        ("profiles: {plenary-motion: {name: Own, body: plenary, roll: everybody}}", "plenary-motion", False),
    ],
)
def test_a_files_own_profiles_keep_their_rules(
    club: Makers, profiles: str, rules: str, is_taken: bool
) -> None:
    text = f"{FILE}{profiles}\n"
    club.load(text)
    open_at_item(club, SEVEN, rules)

    answer = club.reads("Sam", "ballot 1 Maud yes")

    assert ("Ballot entered for Maud" if is_taken else "cannot record ballots") in answer
    assert (
        read_stored_community(write_community(read_stored_community(text))).profiles
        == read_stored_community(text).profiles
    )


def test_an_open_vote_keeps_its_rule_and_a_draft_gets_the_new_one(club: Makers) -> None:
    club.load(f"{FILE}more_profiles: {{plenary-motion: {{entered_in_room: no}}}}\n")
    open_at_item(club, SEVEN)
    club.does("Sam", "motion plenary “Buy a tent?”")
    club.load(FILE)
    club.does("Sam", "open 2")

    assert "entered_in_room" not in read(club).rule.canonical()
    assert "cannot record ballots" in refuse(club, "ballot 1 Maud yes")
    assert "Ballot entered for Maud" in club.does("Sam", "ballot 2 Maud yes")


def test_a_vote_by_mail_still_needs_the_letter(club: Makers) -> None:
    club.does("Sam", "motion plenary “Sell the tent?” as by-mail")
    club.does("Sam", "open 1")

    form = club.chats_form("Sam", "ballot 1 Maud yes")

    assert isinstance(form, Form)
    assert [(one.name, one.optional) for one in form.inputs][-1] == ("letter", False)
    assert list_ballots(club) == []


def test_the_minutes_say_how_many_were_entered(club: Makers) -> None:
    ask_room(club, FIVE)
    club.does("Sam", "ballot 1 Maud yes")
    for name in ("Sam", "Ana"):
        club.does(name, "vote 1 yes")
    club.later(minutes=10)

    assert "0 abstained. The secretariat entered 1 ballot." in read_minutes(club)


def test_the_member_gets_the_notice_despite_a_pause_and_after_the_close(club: Makers) -> None:
    for name in ("Dev", "Cleo"):
        club.does(name, "snooze 3d")
    ask_room(club, SEVEN)
    for name in ("Dev", "Cleo"):
        assert f"{name} will be notified" in club.reads("Sam", f"ballot 1 {name} no")

    assert "your ballot: No. If you vote by" in club.told("Dev")
    club.later(minutes=10)
    assert "your ballot: No. If this is a mistake" in club.told("Cleo")


@pytest.mark.parametrize("database_url", ["postgres"], indirect=True)
def test_two_entries_at_once_cannot_both_take_the_last_place(tmp_path: Path, database_url: str) -> None:
    with Makers(tmp_path, url=database_url) as club:
        ask_room(club, "Sam, Ana, Ben, Cleo, Dev")

        async def enter_all() -> None:
            lines = (split_command(f"ballot 1 {name} yes") for name in ("Ana", "Ben", "Cleo", "Dev"))
            await asyncio.gather(*(club.answer("Sam", *line) for line in lines))

        club.run(enter_all())

        assert list_ballots(club) == [("yes", True)]


@pytest.mark.parametrize("has_opened", [False, True])
def test_the_manuals_steps_for_an_election_on_paper(club: Makers, has_opened: bool) -> None:
    club.call("Treasurer", "Ana", "Ben", when=1)
    begin(club, SEVEN)
    if has_opened:
        club.does("Sam", "item 2 now")
        club.does("Sam", "void 1 We vote on paper.")
    club.does("Sam", "cancel-election 1 We vote on paper.")

    club.does("Sam", "decide “Ana is elected treasurer by secret ballot on paper, with 4 votes to 3.”")
    club.does("Sam", "seat treasurer Ana")
    club.later(minutes=5)

    assert "Ana" in club.holders().values()
    assert club.do(list_open_votes) == []
    assert "by secret ballot on paper" in read_minutes(club)


def test_a_member_whose_entered_ballot_counts_cannot_be_called_absent(club: Makers) -> None:
    ask_room(club, FIVE)
    club.does("Sam", "ballot 1 Maud yes")

    assert "Remove from attendance" not in club.does("Sam", "attendance 1 Maud absent")
    club.does("Sam", "meeting close")
    for line in ("attendance 1 Maud absent", "correct-attendance 1 Maud absent"):
        club.later(hours=2)
        assert "A ballot was entered for Maud in vote 1" in refuse(club, line)


def test_an_entered_ballot_keeps_a_member_present_after_a_merge(club: Makers) -> None:
    ask_room(club, FIVE)
    club.does("Sam", "ballot 1 Maud yes")
    maud, noor = (club.do(lambda tx, n=name: tx.people.find_by_name(n)[0]) for name in ("Maud", "Noor"))
    club.do(lambda tx: merge_members(tx, maud, noor, noor.id))
    club.does("Sam", "meeting close")
    club.later(hours=2)

    assert "A ballot was entered for" in refuse(club, f"attendance 1 #{noor.id} absent")


def test_a_mistaken_mark_can_go_once_the_vote_is_cancelled(club: Makers) -> None:
    ask_room(club, FIVE)
    club.does("Sam", "ballot 1 Maud yes")
    club.does("Sam", "void 1 Maud was not here")

    assert "Remove from attendance" in club.does("Sam", "attendance 1 Maud absent")


def test_members_learn_that_a_lost_key_has_cancelled_a_vote_of_the_meeting(
    club: Makers, tmp_path: Path
) -> None:
    open_at_item(club, FIVE, "plenary-secret-motion")
    club.chats("Ana", "vote 1 yes")
    shutil.rmtree(tmp_path / "keys")

    club.pass_time(read(club).closes_at - club.now)

    assert read(club).state is VoteState.VOID
    assert ("result", "Ana") in {(kind, name) for kind, name, _ in club.do(deliver)}


def test_voters_are_promised_no_early_close_once_a_ballot_was_entered(club: Makers) -> None:
    ask_room(club, FIVE)
    assert "until everyone has voted" in club.reads("Ana", "vote 1 yes")

    club.does("Sam", "ballot 1 Maud yes")

    assert ("yes", True) in list_ballots(club)
    for name, line in (("Ana", "own 1"), ("Ben", "own 1"), ("Ben", "vote 1 no")):
        assert "until everyone has voted" not in club.reads(name, line)

"""A club's room decides only with its quorum, and can then end the votes on its agenda."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from adapters.formats.community import read_stored_community, write_community
from adapters.web.parts.hall import describe_attendance
from bot.args import Args, split_command
from bot.domain.profiles import Roll, Secrecy
from bot.domain.votes.votes import Result, Vote, VoteState
from bot.facts.item_votes import choose_room_minutes
from bot.facts.votes import read_vote
from bot.people.enrolment import enrol
from bot.requests import Reply
from bot.views import Form
from bot.votes.cards.channel_message import render_channel_message
from tests.crowd.screens import read_view
from tests.rigs.makers import FILE, PEOPLE, Makers
from tests.rigs.office import WORDS, as_form, read_untouched

pytestmark = pytest.mark.slow

QUORUM = "Sam, Ana, Ben, Cleo"
CLOSE = "close 1 “The room has voted”"


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    with Makers(tmp_path) as makers:
        yield makers


def begin(club: Makers, present: str) -> None:
    club.now = club.meeting.starts_at
    club.does("Sam", "item 1 now")
    if present:
        club.does("Sam", f"attendance 1 {present} in")
    club.later(minutes=1)


def ask(club: Makers, words: str = "“Sell the tent?”", name: str = "Sam") -> Reply:
    return club.asks(name, *split_command(f"ask the room {words}"))


def press(club: Makers, reply: Reply, label: str) -> Reply:
    buttons = reply.view.others if isinstance(reply.view, Form) else reply.view.buttons
    button = next(button for button in buttons if button.label == label)
    return club.asks("Sam", button.command, Args.from_button(*button.args))


def send(club: Makers, reply: Reply, **fields: str) -> Reply:
    assert isinstance(reply.view, Form)
    return club.asks("Sam", reply.view.command, Args.from_form(read_untouched(reply.view) | fields))


def read(club: Makers) -> Vote:
    return club.do(lambda tx: read_vote(tx, 1))


def count_votes(club: Makers) -> int:
    return len(club.do(lambda tx: tx.votes.of_meeting(1)))


def read_ballot(club: Makers) -> str:
    return repr(club.do(lambda tx: render_channel_message(tx, read_vote(tx, 1), WORDS("en"), "")))


def prepare_vote(club: Makers, rules: str = "plenary-motion") -> None:
    club.does("Sam", f"motion plenary “Sell the tent?” as {rules}")
    club.does("Sam", "hand in 1")


@pytest.mark.parametrize(
    ("present", "title", "screen"),
    [
        ("", "No one is marked as present", "4 more are needed for a quorum."),
        ("Sam", "Only 1 of 6 members is marked as present", "3 more are needed for a quorum."),
        ("Sam, Ana, Ben", "Only 3 of 6 members are marked as present", "1 more is needed for a quorum."),
        (QUORUM, "Send the question to 4 voters?", "Quorum reached."),
    ],
)
def test_the_preview_agrees_with_the_screen(club: Makers, present: str, title: str, screen: str) -> None:
    begin(club, present)
    meeting = club.meeting

    preview = ask(club).view

    labels = [button.label for button in preview.buttons]
    assert preview.title == title
    assert "Take attendance" in labels
    assert ("Open voting" in labels) == (present == QUORUM)
    assert club.do(lambda tx: describe_attendance(tx, meeting, WORDS("en")))["enough"] == screen
    assert count_votes(club) == 0


def test_the_question_survives_the_roll_call_and_opens_once(club: Makers) -> None:
    for name in PEOPLE[:5]:
        club.does(name, "attend 1 in")
    begin(club, "Sam")
    fields = {"question": "Which wood?", "options": "Oak\nAsh", "secret": "secret", "closes": "in 2 min"}
    preview = send(club, ask(club, ""), **fields)

    preview = send(club, press(club, preview, "Take attendance"), called="Ana")
    assert preview.view.title == "Only 2 of 6 members are marked as present"
    form = press(club, press(club, preview, "Take attendance"), "Tick everyone who signed up")
    preview = send(club, form)
    club.later(minutes=3)
    for _ in range(2):
        assert press(club, preview, "Open voting").view.title == "The vote is open"

    vote = read(club)
    assert (len(vote.rule.units), len(vote.rule.options), vote.rule.secrecy) == (5, 2, Secrecy.SEALED)
    assert vote.item_id == club.timetable()[0][0].id
    assert vote.closes_at == club.now + timedelta(minutes=2)
    assert count_votes(club) == 1


def test_options_that_fit_no_button_are_asked_for_again(club: Makers) -> None:
    begin(club, "Sam")
    options = "\n".join(f"{number} {'oak ' * 15}wood" for number in range(20))
    preview = send(club, ask(club, ""), question="Which wood?", options=options)

    preview = send(club, press(club, preview, "Take attendance"), called=QUORUM)

    assert isinstance(press(club, preview, "Ask the room").view, Form)


@pytest.mark.parametrize(
    ("change", "title"), [("Cleo absent", "Only 3 of 6"), ("Dev in", "Send the question to 5 voters?")]
)
def test_an_old_preview_opens_nothing_if_the_room_has_changed(club: Makers, change: str, title: str) -> None:
    begin(club, QUORUM)
    preview = ask(club)
    club.does("Sam", f"attendance 1 {change}")

    assert title in press(club, preview, "Open voting").view.title
    assert count_votes(club) == 0


def test_without_a_quorum_all_members_can_be_asked(club: Makers) -> None:
    begin(club, "Sam")
    preview = send(club, ask(club, ""), question="Which wood?", options="Oak\nAsh", secret="secret")

    draft = press(club, preview, "Ask all members")
    press(club, draft, "Open voting")

    rule = read(club).rule
    assert (rule.roll, rule.secrecy, rule.room_minutes) == (Roll.EVERYBODY, Secrecy.SEALED, 0)
    assert (len(rule.units), len(rule.options)) == (6, 2)


def test_a_chair_who_cannot_mark_people_can_try_again(club: Makers) -> None:
    club.does("Sam", "office Ana as chair")
    begin(club, "Ana")

    buttons = ask(club, name="Ana").view.buttons

    assert [button.label for button in buttons] == ["Ask the room", "Ask all members"]


def test_a_prepared_show_of_hands_needs_the_quorum_too(club: Makers) -> None:
    prepare_vote(club, "show-of-hands")
    begin(club, "Sam")
    club.does("Sam", "item 2 now")

    assert "1 of the 4 needed" in club.reads("Sam", "open 1", is_sure=True)
    club.does("Sam", f"attendance 1 {QUORUM} in")
    club.does("Sam", "open 1")
    assert read(club).state is VoteState.OPEN


def test_the_room_learns_whom_it_has_elected(club: Makers) -> None:
    election = club.call("Treasurer", "Ana", "Ben", when=1)
    assert "Those at the meeting will vote on: Election: Treasurer" in club.reads("Eli", "briefing")
    club.confirms("Sam", f"elect-by-all {election}")
    assert "after 15 minutes: Election: Treasurer" in club.reads("Eli", "briefing")
    assert "15 minutes:" not in club.reads("Eli", "agenda")
    begin(club, QUORUM)
    club.does("Sam", "item 2 now")
    club.vote(election, Sam="Ana", Ana="Ana", Ben="Ben", Cleo="Ana")
    club.later(minutes=15)

    question = club.presses("Sam", club.chats("Sam", "agenda"), "Close vote 1 in 1 min")
    club.presses("Sam", question, "Close in one minute")
    club.later(minutes=1)

    assert "Ana" in club.holders().values()


@pytest.mark.parametrize(("own", "minutes"), [("window: 3d", 15), ("shortest: 30 min", 30)])
def test_a_vote_ends_after_its_minutes_and_a_notice(club: Makers, own: str, minutes: int) -> None:
    club.load(f"{FILE}more_profiles: {{plenary-motion: {{{own}}}}}\n")
    prepare_vote(club)
    club.confirms("Sam", "ask-all-members 1")
    assert f"after {minutes} minutes:" in club.reads("Eli", "briefing")
    begin(club, QUORUM)
    club.does("Sam", "item 2 now")
    assert "This vote can be closed during the meeting once it has been open for" in read_ballot(club)
    for name in PEOPLE[:3]:
        club.does(name, "vote 1 yes")
    club.later(minutes=minutes - 1)
    assert "cannot be closed yet" in club.reads("Sam", CLOSE)
    club.later(minutes=1)

    assert "There are not yet enough votes" in club.reads("Sam", CLOSE)
    club.does("Sam", CLOSE)

    assert "Voting closes in less than a minute" in read_ballot(club)
    assert "cannot be closed any earlier" in club.reads("Sam", CLOSE)
    club.does("Eli", "vote 1 no")
    club.later(minutes=1)
    assert read(club).result is Result.PASSED


@pytest.mark.parametrize(
    ("step", "answer"),
    [("attendance 1 Cleo absent", "3 of the 4 needed"), ("end the meeting", "cannot be closed early")],
)
def test_only_a_running_meeting_with_its_quorum_ends_a_vote(club: Makers, step: str, answer: str) -> None:
    prepare_vote(club)
    begin(club, QUORUM)
    club.does("Sam", "item 2 now")
    club.does("Cleo", "vote 1 yes")
    club.later(minutes=16)

    club.does("Sam", step)

    assert answer in club.reads("Sam", CLOSE)


def test_an_endorsement_and_a_vote_by_mail_keep_their_time(club: Makers) -> None:
    club.load(f"{FILE}more_profiles: {{endorsement: {{shortest: 15 min}}}}\n")
    prepare_vote(club)
    begin(club, QUORUM)
    club.does("Sam", "item 2 now")
    vote = read(club)
    slugs = ("plenary-choice", "endorsement", "by-mail")
    votes = [replace(vote, rule=replace(vote.rule, profile=slug)) for slug in slugs]

    assert club.do(lambda tx: [choose_room_minutes(tx, one) for one in votes]) == [15, 0, 0]


@pytest.mark.parametrize("own", ["shortest: 48h", "recorded: yes", "kind: consensus, quorum: {of: none}"])
def test_other_rules_keep_their_time(club: Makers, own: str) -> None:
    club.load(f"{FILE}more_profiles: {{own: {{name: Own, body: plenary, {own}}}}}\n")
    prepare_vote(club, "own")
    assert "can be closed" not in club.reads("Eli", "agenda")
    begin(club, QUORUM)
    club.does("Sam", "item 2 now")
    club.later(minutes=16)

    assert "cannot be closed early" in club.reads("Sam", CLOSE)


def test_a_vote_that_was_open_before_its_item_keeps_its_time(club: Makers) -> None:
    prepare_vote(club)
    begin(club, QUORUM)
    club.does("Sam", "open 1")
    club.does("Sam", "item 2 now")
    club.later(minutes=16)

    assert "cannot be closed early" in club.reads("Sam", CLOSE)
    assert "can be closed" not in read_ballot(club)


@pytest.mark.parametrize(
    ("rules", "present", "item", "warning"),
    [
        ("show-of-hands", QUORUM, 1, "Members who arrive after the vote opens will not be able to vote."),
        (
            "own",
            QUORUM,
            1,
            "People who sign up for the meeting after the vote opens will not be able to vote.",
        ),
        ("show-of-hands", QUORUM, 2, ""),
        ("show-of-hands", ", ".join(PEOPLE), 1, ""),
        ("plenary-motion", QUORUM, 1, "All members will be able to vote from now on"),
    ],
)
def test_opening_a_vote_before_its_item_warns_if_later_arrivals_cannot_vote(
    club: Makers, rules: str, present: str, item: int, warning: str
) -> None:
    by_hand = FILE.replace("runs_itself: yes", "runs_itself: no")
    club.load(f"{by_hand}more_profiles: {{own: {{name: Own, body: plenary, roll: signed-up}}}}\n")
    club.does("Ana", "attend 1 in")
    prepare_vote(club, rules)
    club.does("Sam", "item 2 accept")
    begin(club, present)
    club.does("Sam", f"item {item} now")

    answer = club.asks("Sam", "open", Args.from_button("1"))

    assert warning in read_view(answer.view)
    assert read(club).state is (VoteState.DRAFT if warning else VoteState.OPEN)
    club.agrees("Sam", answer)
    assert read(club).state is VoteState.OPEN


def test_vote_profiles_survive_an_export_and_reload_unchanged() -> None:
    community = read_stored_community(FILE)

    assert read_stored_community(write_community(community)).profiles == community.profiles


def test_the_preview_names_those_in_the_room_who_get_no_ballot(club: Makers) -> None:
    club.do(lambda tx: enrol(tx, tx.people.add("Maud", "en", "UTC")))
    begin(club, f"{QUORUM}, Maud")

    preview = ask(club)

    assert "4 people will be notified now. Maud cannot be reached." in read_view(preview.view)
    assert press(club, preview, "Open voting").view.title == "The vote is open"


def test_a_presence_without_names_opens_the_attendance_form(tmp_path: Path) -> None:
    with Makers(tmp_path) as makers:
        makers.now = makers.meeting.starts_at

        answer = makers.chats_form("Sam", "attendance 1 in")

    assert as_form(answer).command == "attendance"

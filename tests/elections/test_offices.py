"""A club elects people to offices that its file does not name."""

import re
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import Args
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import VoteState
from bot.meetings.cards.chairing import build_start_button
from bot.views import Form
from tests.people.foreign_words import OF_MANDATES, OF_ORGANISATIONS, OF_PROCEDURE, OF_UNUSED
from tests.rigs.makers import FILE, PEOPLE, Makers
from tests.rigs.office import WORDS, read_untouched

pytestmark = pytest.mark.slow

BOARD = """seats:
  treasurer: {body: board, name: Treasurer, chair: yes}
groups:
  board: {kind: advisory, name: Board}
"""
OF_COUNTING = re.compile(
    r"quota|quotient|cuota|transferable|transférable|transferible|surplus|scottish|écossais|escoces|RFC|[0-9a-f]{16}",
    re.IGNORECASE,
)


@pytest.fixture
def club(tmp_path: Path) -> Iterator[Makers]:
    with Makers(tmp_path) as office:
        yield office


def test_the_form_asks_for_the_office_how_many_and_when(club: Makers) -> None:
    form = club.asks("Sam", "call-election", Args()).view

    assert isinstance(form, Form)
    assert [field.label for field in form.inputs] == [
        "Which office is the election for?",
        "Number of people to elect",
        "When?",
    ]
    assert not any(field.optional for field in form.inputs)
    assert "'At the meeting on Thu, 8 Oct'" in repr(form)
    assert (
        form.inputs[-1].hint
        == "Anyone can stand or nominate someone until voting starts. The vote is secret."
    )
    assert (form.title, form.submit) == ("Call an election", "Call the election")


def test_an_election_held_now_ends_when_all_have_voted(club: Makers) -> None:
    election = club.call("Treasurer", "Ana", "Ben")
    read = [club.reads("Sam", f"election {election}")]
    read.append(club.reads("Sam", f"close-nominations {election}", is_sure=True))
    (vote,) = club.votes(election)
    read.append(club.reads("Cleo", f"fill {vote.id}"))
    club.vote(election, Sam="Ana", Ana="Ana", Ben="Ben", Cleo="Ana", Dev="Ana", Eli="Ben")
    read += [club.reads("Ana", line) for line in ("me", "home", "show assembly", f"election {election}")]

    assert vote.meeting_id is None
    assert club.holders() == {"treasurer": "Ana"}
    assert not re.search("(?i)seat|quota|transferable", " ".join(read))


@pytest.mark.parametrize("language", ["en", "fr", "es"])
def test_messages_about_a_clubs_election_use_no_coalition_terms(tmp_path: Path, language: str) -> None:
    read: list[str] = []
    with Makers(tmp_path, f"{FILE}languages: [{language}]\n") as club:

        def walk(*steps: str) -> None:
            for name, line in (step.split(": ") for step in steps):
                read.extend((club.reads(name, line), *map(club.told, PEOPLE)))
                club.fire()

        def confirm(name: str, line: str) -> None:
            read.extend((club.reads(name, line), club.reads(name, line, is_sure=True)))

        for name in PEOPLE:
            assert "is not available yet" not in club.does(name, f"language {language}")
        club.does("Sam", "elect Treasurer at now")
        walk("Ana: nominate 1 me", "Ben: nominate 1 me", "Ben: nominate 1 Dev", "Dev: accept 1")
        club.later(hours=1)
        walk("Eli: election 1", "Eli: vote 1", "Eli: fill 1")
        walk(
            *(
                f"{name}: vote 1 {choice}"
                for name, choice in zip(PEOPLE, ["A", "A", "B", "A", "C > B", "B"], strict=True)
            )
        )
        walk("Eli: vote 1", "Eli: result 1", "Eli: election 1", "Eli: people", "Eli: show assembly")
        confirm("Sam", "seat treasurer Cleo")
        walk("Cleo: me")
        confirm("Sam", "left Cleo")
        confirm("Sam", "offer treasurer")
        walk("Eli: election 1")
        for name in ("Ana", "Ben"):
            confirm(name, "accept 1")
        assert club.holders()
        confirm("Sam", "vacate treasurer Moved away")
        walk("Sam: election")

    text = re.sub(r"\[.*?\]", "", " ".join(read))  # a button appears as its command
    kinds = (OF_ORGANISATIONS, OF_MANDATES, OF_UNUSED, OF_PROCEDURE, OF_COUNTING)
    assert [text[max(m.start() - 40, 0) : m.end() + 20] for kind in kinds for m in kind.finditer(text)] == []


def test_one_press_chooses_between_two_candidates(club: Makers) -> None:
    club.call("Treasurer", "Ana", "Ben")
    club.later(hours=1)
    for line in ("vote 1", "election 1"):
        assert re.search(r"\[vote 1\S* 1\] \[vote 1\S* 2\]", club.reads("Cleo", line))
    assert "Choose one option. The option with more votes wins." in club.reads("Cleo", "vote 1")

    (vote,) = club.votes(1)
    for name in PEOPLE:
        club.asks(name, "vote", Args.from_button(format_stamped_number(vote), "2"))
    club.fire()

    assert club.holders() == {"treasurer": "Ben"}


def test_a_member_finds_who_holds_an_office(club: Makers) -> None:
    club.call("Treasurer", "Dev")
    club.later(hours=1)

    for line in ("people", "people treasurer", "who is the treasurer", "who is our treasurer?"):
        assert "Dev · Treasurer" in club.reads("Ana", line)
    assert "Offices: Treasurer" in club.reads("Dev", "me")
    assert "filled" not in club.reads("Ana", "show assembly")


def test_only_a_holder_who_is_replaced_hears_that_the_term_has_ended(club: Makers) -> None:
    for _ in range(2):
        club.call("Treasurer", "Ana")
        club.later(hours=1)
    assert "successor" not in club.told("Ana")

    club.call("Treasurer", "Ben")
    club.later(hours=1)

    assert "Ben is your successor." in club.told("Ana")


def test_the_vote_opens_after_an_hour_and_three_secret_votes_of_five_elect(club: Makers) -> None:
    club.does("Sam", "left Eli")
    election = club.call("Treasurer", "Ana", "Ben")
    club.later(hours=1)
    club.vote(election, Sam="Ben", Ana="Ana", Ben="Ben")
    assert club.holders() == {}

    club.later(days=5)

    assert club.holders() == {"treasurer": "Ben"}


def test_a_lot_settles_a_tie(club: Makers) -> None:
    election = club.call("Treasurer", "Ana", "Ben")
    club.later(hours=1)
    club.vote(election, Sam="Ana", Ana="Ana", Ben="Ben", Cleo="Ana", Dev="Ben", Eli="Ben")
    club.later(days=5)

    assert club.holders()["treasurer"] in ("Ana", "Ben")


def test_an_office_is_found_again_and_its_holder_stays_until_somebody_wins(club: Makers) -> None:
    club.call("Treasurer", "Ana")
    assert "is already in progress" in club.does("Sam", "elect treasurer at now")
    club.later(hours=1)
    club.load(FILE.replace("Riverside Makers", "Riverside Menders"))
    club.call("TREASURER")
    club.later(hours=1)
    assert club.holders() == {"treasurer": "Ana"}

    club.call("treasurer", "Ben")
    club.later(hours=1)

    assert club.holders() == {"treasurer": "Ben"}


def test_somebody_holds_several_offices_but_each_only_once(club: Makers) -> None:
    club.call("Treasurer", "Ben")
    club.call("Auditor", "Ana", "Ben", people=2)
    club.later(hours=1)
    assert "2 people currently hold the office of Auditor" in club.does("Sam", "elect Auditor at now")

    club.call("Auditor", "Ben", people=2)
    club.later(hours=1)

    assert club.holders() == {"treasurer": "Ben", "auditor": "Ben"}


def test_the_file_can_take_over_an_office(club: Makers) -> None:
    club.call("Treasurer", "Ana")
    club.later(hours=1)

    club.load(FILE.replace("groups:\n", BOARD))

    assert [entry.office for entry in club.do(lambda tx: tx.seats.list_entries())] == [""]
    assert club.holders() == {"treasurer": "Ana"}


def test_the_secretary_can_fill_the_office_of_somebody_who_has_left(club: Makers) -> None:
    club.member("Fay", "secretary")
    club.call("Treasurer", "Ana")
    club.later(hours=1)
    club.told("Sam")
    club.does("Fay", "left Ana")

    told = club.told("Sam")
    form = club.asks("Sam", "call-election", Args.from_button("assembly", "treasurer")).view

    assert "[call-election assembly treasurer]" in told
    assert "no one can vote" not in told
    assert "value='Treasurer'" in repr(form)


def test_the_vote_opens_when_the_room_reaches_its_item(club: Makers) -> None:
    election = club.call("Treasurer", "Ana", when=club.meeting.id)
    item, planned = club.find_item()
    club.go_to(club.meeting.starts_at)
    club.does("Sam", "item 1 now")
    club.go_to(planned + timedelta(minutes=5))
    assert "You are a candidate" in club.does("Ben", f"nominate {election} me")

    club.does("Sam", "item 2 now")

    assert [(vote.state, vote.item_id) for vote in club.votes(election)] == [(VoteState.OPEN, item.id)]


def test_the_room_has_its_result_when_the_meeting_ends_although_two_are_missing(club: Makers) -> None:
    meeting = club.meeting
    election = club.call("the treasurer", "Ana", "Ben", when=meeting.id)
    club.go_to(meeting.starts_at)
    club.does("Sam", "item 2 now")
    club.vote(election, Sam="Ana", Ana="Ana", Ben="Ben", Cleo="Ana")
    assert club.holders() == {}

    club.go_to(meeting.ends_at)

    assert club.holders() == {"treasurer": "Ana"}


def test_without_the_desk_it_opens_at_the_planned_time_of_a_moved_meeting(club: Makers) -> None:
    first = club.meeting
    election = club.call("Treasurer", "Ana", "Ben", when=first.id)
    assert "An election depends on" in club.does("Sam", f"cancel-meeting {first.id} drop Storm")
    club.does("Sam", f"move-meeting {first.id} date {first.starts_at + timedelta(days=2):%Y-%m-%d %H:%M}")
    _, planned = club.find_item()
    club.go_to(planned - timedelta(minutes=1))
    assert club.now > first.ends_at + timedelta(days=1)
    assert club.votes(election) == []

    club.go_to(planned)

    assert [vote.state for vote in club.votes(election)] == [VoteState.OPEN]


def test_a_club_that_does_not_run_itself_opens_the_vote_by_hand(club: Makers) -> None:
    club.load(FILE.replace("runs_itself: yes", "runs_itself: no"))
    election = club.call("Treasurer", "Ana", "Ben", when=club.meeting.id)
    club.go_to(club.meeting.starts_at)

    club.does("Sam", "item 2 now")

    assert [vote.state for vote in club.votes(election)] == [VoteState.DRAFT]
    assert "Review the draft, then open the vote" in club.told("Sam")


def test_a_cancelled_election_leaves_the_agenda(club: Makers) -> None:
    election = club.call("Treasurer", when=club.meeting.id)
    item, _ = club.find_item()

    club.does("Sam", f"cancel-election {election} Too early")

    assert item.id not in [other.id for other, _ in club.timetable()]


def test_the_long_form_creates_an_office_too(club: Makers) -> None:
    club.does("Sam", "call-election assembly Treasurer until “in 14d”")
    club.does("Ana", "nominate 1 me")
    club.later(days=14)

    assert club.holders() == {"treasurer": "Ana"}


@pytest.mark.parametrize(
    ("field", "value", "refusal"),
    [("people", "0", "between 1 and 20"), ("when", "99", "coming meeting"), ("office", "x" * 41, "too long")],
)
def test_a_wrong_value_creates_no_office(club: Makers, field: str, value: str, refusal: str) -> None:
    answer = club.fills("Sam", "elect", {"office": "Treasurer", "people": "1", "when": "now", field: value})

    assert refusal in answer
    assert club.do(lambda tx: tx.seats.all()) == []


def test_the_secretary_gets_no_second_message_about_who_is_elected(club: Makers) -> None:
    election = club.call("Treasurer", "Ana", "Ben")
    club.go_to(club.now + timedelta(hours=2))
    club.vote(election, Sam="Ana", Ana="Ana", Ben="Ana", Cleo="Ana", Dev="Ana", Eli="Ben")
    club.ticks()

    assert "Ana" in club.holders().values()
    assert not club.do(lambda tx: tx.deliveries.list_about(("election-settled",), election))


def test_an_unopposed_winner_is_announced_and_minuted_under_the_agenda_item(club: Makers) -> None:
    meeting = club.meeting
    club.call("Treasurer", "Ana", when=meeting.id)
    club.go_to(meeting.starts_at)
    assert "Next: hold the election “Election: Treasurer”" in club.does("Sam", "item 1 now")

    assert "Ana is elected Treasurer." in club.reads("Sam", "item 2 now", is_sure=True)

    club.go_to(meeting.ends_at + timedelta(days=1))
    minutes = club.reads("Sam", f"read-minutes {meeting.id}")
    assert "2. Election: Treasurer" in minutes
    assert "Other votes and decisions" not in minutes


def test_the_button_that_begins_an_election_promises_no_vote(club: Makers) -> None:
    club.call("Treasurer", "Ana", when=club.meeting.id)
    club.go_to(club.meeting.starts_at)
    item, _ = club.find_item()

    assert club.do(lambda tx: build_start_button(tx, item, WORDS("en"))).label == "Start this item"


def test_a_nomination_with_extra_words_after_the_name_suggests_that_person(club: Makers) -> None:
    club.call("Treasurer")

    asked = club.chats("Sam", "nominate Ana for treasurer")

    assert club.presses("Sam", asked, "Ana").title.startswith("Ana has been nominated")


def test_an_unknown_meeting_leads_to_the_form_with_the_office(club: Makers) -> None:
    refused = club.chats("Sam", "elect Auditor at the next meeting")

    form = club.presses("Sam", refused, "Elect somebody")

    assert [field.value for field in form.inputs] == ["Auditor", "1", str(club.meeting.id)]


def test_the_minutes_name_the_winner_and_the_turnout_and_the_vote_has_the_count(club: Makers) -> None:
    meeting = club.meeting
    election = club.call("Treasurer", "Ana", "Ben", when=meeting.id)
    club.go_to(meeting.starts_at)
    club.does("Sam", "item 2 now")
    club.vote(election, Sam="Ana", Ana="Ana", Ben="Ben", Cleo="Ana", Dev="Ana", Eli="Ben")

    club.go_to(meeting.ends_at + timedelta(days=1))

    minutes = club.reads("Sam", f"read-minutes {meeting.id}")
    (vote,) = club.votes(election)
    assert re.search(r"Elected\W+Ana", minutes)
    assert "6 of 6 voted" in minutes
    assert re.search(r"Ana\D*4\b.*Ben\D*2\b", club.reads("Sam", f"result {vote.id}"))


def test_the_call_for_candidates_does_not_ask_a_candidate_to_stand(club: Makers) -> None:
    election = club.call("Treasurer", "Ana")

    calls = {name: club.shows(name, "election-called", election, club.now) for name in ("Ana", "Ben")}

    assert "Stand for election" not in repr(calls["Ana"])
    assert "Stand for election" in repr(calls["Ben"])


def test_somebody_who_stays_out_gets_no_ballot_on_the_election(club: Makers) -> None:
    election = club.call("Treasurer", "Ana", "Ben")
    club.reads("Sam", f"close-nominations {election}", is_sure=True)
    (vote,) = club.votes(election)
    club.reads("Cleo", f"recuse {vote.id} Ana is my sister.", is_sure=True)

    offered = {name: club.chats(name, f"election {election}").buttons for name in ("Cleo", "Dev")}

    assert any(button.command in ("vote", "fill") for button in offered["Dev"])
    assert not any(button.command in ("vote", "fill") for button in offered["Cleo"])


def test_an_unopposed_winner_is_listed_in_the_meetings_decisions(club: Makers) -> None:
    meeting = club.meeting
    election = club.call("Treasurer", "Ana", when=meeting.id)
    club.go_to(meeting.starts_at + timedelta(minutes=5))
    club.reads("Sam", f"close-nominations {election}", is_sure=True)

    club.go_to(meeting.ends_at + timedelta(days=1))

    assert "Ana is elected Treasurer. [web decisions]" in club.told("Ben")
    assert "Ana is elected Treasurer." in club.reads("Ben", "decisions")
    club.reads("Sam", f"note {meeting.id} draft", is_sure=True)
    assert re.search(r"\d\W+Election 1: Treasurer\W+Elected", club.reads("Sam", f"read-minutes {meeting.id}"))


@pytest.mark.parametrize("words", ["Treasurer", "assembly Treasurer"])
def test_a_typed_office_is_in_the_form(club: Makers, words: str) -> None:
    form = club.chats_form("Sam", f"call-election {words}")

    assert read_untouched(form)["office"] == "Treasurer"


def test_the_secretary_who_removes_a_holder_hears_of_the_vacancy(club: Makers) -> None:
    club.call("Treasurer", "Ana")
    club.later(hours=1)

    club.does("Sam", "left Ana")

    assert "the office must be filled by an election" in club.told("Sam")


def test_ending_the_meeting_early_names_the_vote_that_stays_open(club: Makers) -> None:
    club.call("Treasurer", "Ana", "Ben", when=club.meeting.id)
    club.go_to(club.meeting.starts_at + timedelta(minutes=1))
    club.does("Sam", "item 2 now")

    assert "Vote 1 is open and will still close on" in club.reads("Sam", "end-meeting")


def test_a_first_name_in_the_roll_call_leads_to_the_whole_name(club: Makers) -> None:
    club.member("Sol Quintero")
    club.go_to(club.meeting.starts_at)

    assert "Did you mean: Sol Quintero?" in club.reads("Sam", "attendance 1 Sol, Ben in")

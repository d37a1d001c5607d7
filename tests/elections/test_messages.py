"""What nominees and members read in private about an election, and when it is edited."""

import pytest

from bot.args import split_command
from bot.domain.expecting import expect
from bot.ports import Transaction
from bot.views import plain
from bot.votes.cards.rule_descriptions import describe_rule
from tests.elections.electing import Founded, Harbour, read_edits, send_editable
from tests.meetings.noting import read
from tests.rigs.office import WORDS, add_person, as_card

pytestmark = pytest.mark.slow


@pytest.fixture
def harbour(founded: Founded) -> Harbour:
    """“b” is nominated, and “c” is in a chat but in no channel."""
    office = founded("abc")
    office.outside_channels = {"c"}
    office.chats("c", "home")
    office.call("pilot until “in 90d” as plain", "a")
    office.says("a", "nominate 1 b")
    return office


def test_the_private_announcement_says_nothing_that_an_answer_changes(harbour: Harbour) -> None:
    announcement = harbour.told("c")

    assert "[nominate 1]" in announcement
    assert "nominated, awaiting response" not in announcement


def test_an_answer_has_no_button_for_which_its_reader_has_no_right(harbour: Harbour) -> None:
    harbour.do(lambda tx: tx.people.grant_role(add_person(tx, "chair", None).id, "chair"))

    for name, commands in (("c", ["nominate"]), ("chair", [])):
        answer = as_card(harbour.asks(name, *split_command("election 1")).view)
        assert answer.title.startswith("Election 1")
        assert "your organisation" not in read(answer)
        assert [button.command for button in answer.buttons] == commands


@pytest.mark.parametrize("is_cancelled", [False, True])
def test_the_end_of_nominations_takes_their_buttons_away(harbour: Harbour, is_cancelled: bool) -> None:
    send_editable(harbour)
    if is_cancelled:
        harbour.does("clerk", "cancel-election 1 Wrong seat.")
    else:
        harbour.later(days=91)

    edits = read_edits(harbour)
    assert [button.command for button in edits["election-called"].buttons] == ["election"]
    assert ("has been cancelled" if is_cancelled else "are closed") in read(edits["election-called"])
    assert not edits["nominated"].buttons


@pytest.mark.parametrize("answer", ["accept", "decline"])
def test_a_late_answer_edits_its_request_and_no_announcement(harbour: Harbour, answer: str) -> None:
    send_editable(harbour)
    harbour.later(days=70)
    harbour.says("b", f"{answer} 1")

    edits = read_edits(harbour)
    assert f"You have {answer}" in read(edits["nominated"])
    assert "election-called" not in edits


@pytest.mark.parametrize(
    ("line", "question"),
    [("I accept", "Stand in election 1?"), ("I decline", "Decline to stand in election 1?")],
)
def test_a_typed_answer_is_proposed_in_plain_words(harbour: Harbour, line: str, question: str) -> None:
    send_editable(harbour)

    reply = harbour.asks("b", *split_command(line), is_addressed=False)

    assert as_card(reply.view).title == question


def test_a_statement_is_shown_before_accepting_and_confirmed_afterwards(harbour: Harbour) -> None:
    proposal = harbour.asks("b", *split_command("accept 1 happy to serve"), is_addressed=False)
    assert "Statement: happy to serve" in read(as_card(proposal.view))

    answer = read(as_card(harbour.agrees("b", proposal).view))
    assert "Your statement is shown" in answer
    assert "You can add a candidate statement of" not in answer


def test_the_rule_for_one_seat_is_in_the_singular(harbour: Harbour) -> None:
    harbour.says("b", "accept 1")
    harbour.later(days=91)
    (vote,) = harbour.votes(1)

    assert "1 candidate is elected by" in plain(describe_rule(vote.rule, 3, WORDS("en")))


@pytest.mark.parametrize(
    ("name", "line"),
    [("b", "accept 1"), ("b", "decline 1"), ("clerk", "offer pilot next"), ("clerk", "seat pilot d")],
)
def test_an_offer_of_a_seat_stops_asking_once_it_is_over(founded: Founded, name: str, line: str) -> None:
    harbour = founded("abcde")
    vote = harbour.opens(harbour.call("pilot until “in 2d” as plain", "a", "b", "c"))
    harbour.rank(vote, a="a", b="a", c="a", d="b>c", e="b>c")
    harbour.later(days=5)
    harbour.confirms("clerk", "seat pilot vacant gave up")
    harbour.says("clerk", "offer pilot")
    send_editable(harbour)

    harbour.does(name, line)

    assert not read_edits(harbour)["seat-offered"].buttons
    holders = harbour.seats()
    harbour.does("b", "accept 1")
    assert harbour.seats() == holders


def test_a_runner_up_who_is_offered_a_seat_is_not_called_elected(founded: Founded) -> None:
    harbour = founded("abcde")
    vote = harbour.opens(harbour.call("pilot until “in 2d” as plain", "a", "b", "c"))
    harbour.rank(vote, a="a", b="a", c="a", d="b>c", e="b>c")
    harbour.later(days=5)
    harbour.confirms("clerk", "seat pilot vacant gave up")
    runner_up, seat_id = harbour.candidates(1)["b"].id, harbour.do(_find_pilot)
    assert "runner-up no. 1" in read(expect(harbour.shows("b", "candidate-outcome", runner_up, harbour.now)))

    harbour.says("clerk", "offer pilot")

    assert harbour.shows("b", "candidate-outcome", runner_up, harbour.now) is None
    vacancy = expect(harbour.shows("clerk", "seat-vacant", seat_id, harbour.now))
    assert [button.args for button in vacancy.buttons] == [("pilot", "next")]


def test_a_vacancy_offers_no_second_election(harbour: Harbour) -> None:
    vacancy = expect(harbour.shows("clerk", "seat-vacant", harbour.do(_find_pilot), harbour.now))

    assert "An election to fill this vacancy is already in progress." in read(vacancy)
    assert not vacancy.buttons


def _find_pilot(tx: Transaction) -> int:
    return next(seat.id for seat in tx.seats.all() if seat.slug == "pilot")


def test_the_draft_of_a_vote_says_whom_it_reaches(harbour: Harbour) -> None:
    harbour.says("b", "accept 1")
    harbour.later(days=91)

    assert " will be notified" in read(as_card(harbour.asks("clerk", *split_command("election 1")).view))


def test_the_request_to_open_a_draft_ends_when_it_is_opened(harbour: Harbour) -> None:
    harbour.says("b", "accept 1")
    harbour.later(days=91)
    send_editable(harbour)

    harbour.does("clerk", "open 1")

    assert "open until" in (shown := read(read_edits(harbour)["election-drafted"]))
    assert "A vote has been drafted for this election" not in shown

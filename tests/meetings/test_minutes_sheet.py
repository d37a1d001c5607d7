"""Each vote, decision and action is under its item, and the lists at the top agree with the items."""

import pytest

from bot.domain.meetings.minutes import Edition, MinutesPart
from bot.minutes.cards.full_text import render_edition
from bot.minutes.content import parse_content
from tests.meetings.noting import HeldMeeting, read
from tests.rigs.finding import find_in
from tests.rigs.office import WORDS, Office

pytestmark = pytest.mark.slow


@pytest.fixture
def fuel(office: Office) -> HeldMeeting:
    """A vote, a decision and an action during the item “Fuel”. Nothing happens during “Roads”."""
    held = HeldMeeting(office)
    held.says("clerk", "item “Fuel” for discussion")
    held.says("clerk", "item “Roads” for discussion")
    held.begins(held.first)
    place = find_in(held.says("clerk", "agenda 1"), r"(\d+)\. \W*Fuel")
    held.says("clerk", f"item {place} now")
    held.office.open_motion("clerk", "plenary “Buy together?”")
    for name, choice in (("Alba", "yes"), ("Beni", "yes"), ("Cora", "no")):
        held.says(name, f"vote 1 {choice}")
    held.does("chair", "decide 1 “We ring Paul on 555 0100.”")
    held.says("clerk", "action “Send the list” Beni 2026-12-01")
    held.passes(days=12)
    held.says("clerk", "note 1 draft")
    return held


def correct(held: HeldMeeting, part: MinutesPart, old: str, new: str) -> None:
    text = held.open_box(part)
    held.says("clerk", f"correct 1 {part} en {text.replace(old, new)}")


def test_outcomes_are_under_their_item_and_at_the_top_with_its_number(fuel: HeldMeeting) -> None:
    minutes = read(fuel.edition())

    number = find_in(minutes, r"\n(\d+)\. Fuel\n")
    top, _, item = minutes.partition(f"\n{number}. Fuel\n")
    for row in (
        "Buy together? | Passed, with 2 for",
        "We ring Paul on 555 0100. | Agreed",
        "Send the list |",
    ):
        assert f"\n{number} | {row}" in top
    assert item.startswith("Vote 1: Buy together?\nPassed, with 2 for, 1 against and 0 abstained.")
    decision = "Decision: We ring Paul on 555 0100."
    action = "Action: Send the list — Beni (Beni Aid), by 1 Dec"
    assert f"{decision}\n3 organisations were present.\n{action}" in item
    assert "Roads" not in minutes.partition("Items that were not reached")[0]
    assert "Other votes" not in minutes


def test_the_list_of_decisions_follows_corrections(fuel: HeldMeeting) -> None:
    fuel.says("clerk", "decide 1.1 “We ring Paul.”")
    correct(fuel, MinutesPart.VOTES, "together", "fuel")

    minutes = read(fuel.edition())

    assert "555 0100" not in minutes
    assert "together" not in minutes
    assert minutes.count("We ring Paul.") == minutes.count("Passed, with 2 for") == 2
    assert "Buy fuel?" in minutes


def test_a_typed_number_moves_no_result(fuel: HeldMeeting) -> None:
    number = find_in(read(fuel.edition()), r"\n(\d+)\. Fuel\n")

    fuel.says("clerk", f"correct 1 agenda en ## {number}. Any other business\nDede asked for a key.")

    before, _, after = read(fuel.edition()).partition("Any other business")
    assert "Votes and decisions\nVote 1: Buy together?\nPassed" in before
    assert "Passed" not in after


def test_outcomes_stay_if_corrections_remove_their_item_and_their_text(fuel: HeldMeeting) -> None:
    fuel.says("clerk", "correct 1 votes en We voted.")
    fuel.says("clerk", "correct 1 agenda en We talked.\nThen we left.")

    minutes = read(fuel.edition())

    assert minutes.count("Passed, with 2 for") == 2
    assert "Decision: We ring Paul" in minutes
    assert "Send the list" in minutes


def test_links_lead_to_the_arithmetic_and_the_hash_if_there_is_an_address(fuel: HeldMeeting) -> None:
    note = fuel.note()
    content, l10n = parse_content(note.latest.content), WORDS("en")

    linked = fuel.office.do(
        lambda tx: render_edition(tx, note, content, note.latest, Edition.PUBLIC, l10n, url="https://x.test")
    )

    assert "Link(text='Check this result', url='https://x.test/votes/1'" in repr(linked)
    assert read(linked).endswith("Version 1; its fingerprint is at x.test/notes/1/1.")
    for proof in ("In favour: 2 of 3", note.latest.hash):
        assert proof not in read(fuel.edition()) + read(linked)
    assert f"begins with {note.latest.hash[:16]}. The secretariat has" in read(fuel.edition())


def test_an_organisation_that_was_marked_as_absent_is_listed(office: Office) -> None:
    held = HeldMeeting(office)
    held.begins(held.first)
    held.says("clerk", "attendance 1 Dede Aid absent")
    held.says("clerk", "note 1 draft")

    assert "\nDid not take part: Dede Aid\n" in read(held.edition())


def test_a_choice_has_the_numbers_of_all_its_options(office: Office) -> None:
    held = HeldMeeting(office)
    held.begins(held.first)
    office.open_motion("clerk", "plenary “Which logo?” “Heron” “Wave” as plenary-choice")
    for name, choice in (("Alba", "Wave"), ("Beni", "Wave"), ("Cora", "Heron")):
        held.says(name, f"vote 1 {choice}")
    held.passes(days=12)
    held.says("clerk", "note 1 draft")

    assert "B. Wave (2) · A. Heron (1)" in read(held.edition())

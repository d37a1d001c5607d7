"""After the minutes are sent round, corrections collect in a draft, and publishing adds nothing."""

import runpy
from pathlib import Path

import pytest
from alembic.migration import MigrationContext
from alembic.operations import Operations

from bot.domain.meetings.minutes import MinutesState
from bot.domain.votes.votes import Result
from bot.facts.agenda import list_agenda_items
from bot.facts.minutes import can_publish, read_minutes_state
from bot.facts.votes import read_vote
from bot.minutes.content import parse_content
from bot.minutes.drafts import draft_content
from bot.ports import Transaction
from tests.crowd.publishing import list_additions
from tests.meetings.noting import DELEGATES, HeldMeeting, objected_and_moved, open_motion, read
from tests.rigs.office import WORDS, Office
from tests.rigs.outgoing import deliver

pytestmark = pytest.mark.slow

SIDE_CHANGES = (
    "change-action 1 “Pay for the list” Cora",
    "minute-action 1 “Find two lawyers” Cora 2027-06-01",
    "change-meeting 1 chair Alba",
    "attendance 1 “Dede Aid” in",
    "correct 1 agenda en Diesel was discussed.",
)


def read_state(held: HeldMeeting) -> MinutesState:
    minutes = held.note()
    return held.office.do(lambda tx: read_minutes_state(tx, minutes))


def correct(held: HeldMeeting, *lines: str) -> None:
    for line in lines:
        assert '"refused":true' not in held.office.does("clerk", line), line


def test_voters_get_one_message_that_names_all_corrections(held: HeldMeeting) -> None:
    call = held.circulate()
    deadline = held.office.do(lambda tx: read_vote(tx, call).closes_at)
    items = held.office.do(lambda tx: list_agenda_items(tx, held.first))
    number = next(place for place, item in enumerate(items, 1) if item.title.startswith("Fuel"))
    correct(
        held,
        "correct-discussion 1.1 Diesel is dear.",
        "correct-discussion 1.1 Petrol is dear.",
        "item-action 1 “Find two lawyers” Cora 2027-06-01",
        "attendance 1 “Dede Aid” in",
        "action “Buy milk” Beni 2027-06-01",
    )
    assert not held.told("note-corrected")
    assert "Petrol" not in held.says("Alba", "read-minutes 1")
    assert "Petrol" in held.says("clerk", "read-minutes 1")

    correct(held, "note 1 draft", "note 1 draft")

    cards = [card for kind, _, card in held.office.do(deliver) if kind == "note-corrected"]
    assert len(cards) == len(DELEGATES)
    assert read(cards[0]).splitlines()[:2] == [
        "The October minutes have 3 corrections",
        f"Item 1: a new action item. Item {number}: the discussion. The list of participants.",
    ]
    minutes = read(held.edition())
    assert all(words in minutes for words in ("Petrol", "Action: Find two lawyers", "4 of 5"))
    assert not any(words in minutes for words in ("lower prices", "milk"))
    assert held.office.do(lambda tx: read_vote(tx, call).closes_at) == deadline


def test_discarding_restores_what_was_sent_round(held: HeldMeeting) -> None:
    held.circulate()
    sent = held.note()
    correct(held, *SIDE_CHANGES, "withdraw-action 1", "withdraw-decision 1.1", "decide 1 We buy fuel.")
    correct(held, "correct-discussion 1.1 Petrol is dear.")

    held.office.confirms("clerk", "discard-corrections 1")

    fresh = held.office.do(
        lambda tx: draft_content(tx, tx.meetings.get(1), sent, map(WORDS, tx.community.languages))
    )
    assert parse_content(fresh.to_json()).parts == parse_content(sent.latest.content).parts
    assert "no unsent corrections" in held.says("clerk", "discard-corrections 1")
    assert "Nothing has changed" in held.says("clerk", "note 1 draft")
    assert "lawyers" not in held.says("Cora", "actions")
    assert held.note() == sent


@pytest.mark.parametrize("line", [*SIDE_CHANGES, "withdraw-action 1"])
def test_an_unsent_correction_is_a_task_and_is_never_published(held: HeldMeeting, line: str) -> None:
    held.passes(days=6)
    correct(held, "certify 1")
    held.circulate()
    correct(held, line)
    held.passes(days=11)
    agreed = held.note()

    assert not held.office.do(lambda tx: can_publish(tx, agreed))
    assert "Send corrections" in held.says("clerk", "desk")
    assert "Unsent corrections will not be included" in held.says("clerk", "note 1 publish")
    held.office.confirms("clerk", "note 1 publish")

    assert held.note().number
    assert held.note().latest == agreed.latest


def test_everyday_work_is_no_correction(held: HeldMeeting) -> None:
    held.circulate()

    correct(
        held, "action “Buy milk” Beni 2027-06-01", "reassign 1 Cora", "done 1", "attendance 1 “Alba Aid” in"
    )

    assert "Nothing has changed" in held.says("clerk", "note 1 draft")


def test_corrections_after_the_agreement_start_a_new_round(held: HeldMeeting) -> None:
    held.circulate()
    held.passes(days=11)
    held.office.do(deliver)
    correct(held, "withdraw-action 1")

    held.office.confirms("clerk", "note 1 draft")

    (card,) = (card for _, name, card in held.office.do(deliver) if name == "Alba")
    assert read(card).splitlines()[:2] == [
        "The October minutes have 1 correction",
        "A withdrawn action item.",
    ]
    assert read_state(held) is MinutesState.CIRCULATED
    held.passes(days=11)
    held.office.confirms("clerk", "note 1 publish")
    assert "Send the list" not in read(held.edition())
    assert held.office.do(lambda tx: [*list_additions(tx)]) == []


def test_the_wording_of_an_earlier_release_outlasts_corrections_and_publishing(held: HeldMeeting) -> None:
    held.circulate()
    earlier = held.note().latest.content.replace("Reported by", "Told by").replace("Passed", "Carried")
    held.office.do(lambda tx: tx.minutes.add_version(1, earlier, None))
    assert "Nothing has changed" in held.says("clerk", "note 1 draft")

    correct(held, "correct-discussion 1.1 Petrol is dear.", "note 1 draft")
    held.passes(days=11)
    held.office.confirms("clerk", "note 1 publish")

    assert all(words in read(held.edition()) for words in ("Told by", "Carried", "Petrol"))
    assert "not final" not in read(held.edition()).lower()


def test_no_correction_is_sent_while_a_passed_motion_is_not_final(held: HeldMeeting) -> None:
    motion = objected_and_moved(held)
    correct(held, "withdraw-action 1")
    open_motion(held, motion)
    held.office.do(lambda tx: tx.votes.close(motion, tx.now, Result.PASSED))

    assert f"vote {motion}" in held.says("clerk", "note 1 draft")
    assert "Send the list" in read(held.edition())


def test_a_comment_reaches_the_secretary_until_it_is_withdrawn(held: HeldMeeting) -> None:
    call = held.circulate()

    held.office.does("Alba", f"comment {call} The price was twelve euros.")

    assert "twelve euros" in read(held.messages("note-comment")["clerk"])
    assert "Read comments" in held.says("Beni", "note 1")
    held.office.does("Alba", "unsay 1")
    assert held.office.shows("clerk", "note-comment", 1, held.office.now) is None


def test_the_migration_finds_the_facts_of_minutes_that_go_round(minuted: HeldMeeting) -> None:
    correct(minuted, "correct 1 meeting en In May.", "reassign 1 Cora", "decide 1.1 We meet in Lomé.")
    minuted.circulate()
    correct(minuted, "decide 1.1 We meet in Dakar.", "decide 1 We buy fuel.")
    facts = minuted.office.do(lambda tx: {*tx.minutes.list_facts(1)})
    (migration,) = Path(__file__).parents[2].glob("store/migrations/versions/*_minuted_facts.py")

    def upgrade(tx: Transaction) -> None:
        tx.minutes.set_facts(1, ())
        connection = tx.minutes._sql._connection
        connection.exec_driver_sql("DROP TABLE minuted_facts")
        connection.exec_driver_sql("DROP INDEX ix_actions_removed")
        connection.exec_driver_sql("ALTER TABLE actions DROP COLUMN withdrawn_at")
        with Operations.context(MigrationContext.configure(connection)):
            runpy.run_path(str(migration))["upgrade"]()
        # A later migration adds this column.
        connection.exec_driver_sql("ALTER TABLE minuted_facts ADD is_rejected INTEGER NOT NULL DEFAULT 0")

    minuted.office.do(upgrade)

    assert minuted.office.do(lambda tx: {*tx.minutes.list_facts(1)}) == facts


def test_publishing_says_that_a_final_vote_has_endorsed(office: Office) -> None:
    held = HeldMeeting(office)
    held.says("lead", "output training “Customs guide” https://x.test/guide")
    held.begins(held.first)
    office.open_motion("clerk", "plenary “Endorse it?” as endorsement on “Customs guide”")
    for name in DELEGATES:
        held.says(name, "vote 1 yes")
    held.passes(days=12)
    held.circulate()
    held.passes(days=11)

    office.confirms("clerk", "note 1 publish")

    assert "The meeting endorsed “Customs guide”, version 1. | 4 for" in read(held.edition())
    assert "Endorsed, with 4 for" in read(held.edition())
    assert office.do(lambda tx: [*list_additions(tx)]) == []


@pytest.mark.parametrize(
    ("step", "kinds"),
    [("note 1 draft", ["action-given", "action-given", "action-taken"]), ("discard-corrections 1", [])],
)
def test_owners_hear_of_corrected_actions_only_when_these_are_sent(
    held: HeldMeeting, step: str, kinds: list[str]
) -> None:
    def list_action_messages() -> list[str]:
        return sorted(kind for kind, *_ in held.office.do(deliver) if kind.startswith("action-"))

    held.circulate()
    list_action_messages()

    correct(held, *SIDE_CHANGES[:2])
    assert list_action_messages() == []

    correct(held, step)
    assert list_action_messages() == kinds


def test_a_corrected_attendance_is_listed_but_signs_nobody_up(held: HeldMeeting) -> None:
    held.circulate()
    before = held.office.do(lambda tx: tx.sign_ups.registrations(1))

    correct(held, "correct-attendance 1 clerk online", "note 1 draft")

    assert held.office.do(lambda tx: tx.sign_ups.registrations(1)) == before
    assert "Blue Ridge Relief (clerk)" in read(held.edition())


def test_the_question_before_discarding_names_a_reworded_list_of_votes(held: HeldMeeting) -> None:
    held.circulate()
    correct(held, "correct 1 votes en We voted twice.")

    assert "The votes and elections" in held.says("clerk", "discard-corrections 1")

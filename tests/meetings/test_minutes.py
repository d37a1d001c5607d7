"""The minutes: their content, who can see names, and how they are corrected, agreed and published."""

import json
import runpy
from dataclasses import replace
from datetime import timedelta

import pytest
from alembic.migration import MigrationContext
from alembic.operations import Operations

from bot.args import Args
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.expecting import expect
from bot.domain.meetings.minutes import Edition, ErasureScope, MinutesPart, MinutesState
from bot.domain.votes.votes import Result, VoteState
from bot.facts.minutes import read_minutes_state
from bot.minutes.content import parse_content
from bot.minutes.versions import draft_minutes, request_minutes_step_after_vote
from bot.ports import Transaction
from bot.views import Button, Form
from bot.votes.opening import open_vote
from tests.meetings.noting import HeldMeeting, objected_and_moved, open_motion, read
from tests.meetings.objecting import send_without_ticks
from tests.rigs.office import WORDS, as_form, read_untouched
from tests.rigs.server import ROOT


def open_correction(held: HeldMeeting) -> dict[str, str]:
    """The fields of the form for all parts in English, as they would be sent without a change."""
    return read_untouched(as_form(held.office.chats_form("clerk", "correct 1")))


pytestmark = pytest.mark.slow


def state(held: HeldMeeting) -> MinutesState:
    note = held.note()
    return held.office.do(lambda tx: read_minutes_state(tx, note))


def test_it_says_what_was_recorded_and_decided_in_every_language(held: HeldMeeting) -> None:
    assert "Version 1 has been drafted from the meeting records." in held.says("clerk", "note 1 draft")

    english, french = (read(held.edition(language=one)) for one in ("en", "fr"))

    for words in (
        "Minutes: Rome",
        "3 of 5 organisations took part.",
        "In the room: Alba Aid (Alba), Beni Aid (Beni)\nOnline: Cora Aid (Cora)\n",
        "Signed up, but not marked as present: Dede Aid",
        "Items keep their numbers from the agenda",
        "Fuel # and *prices*\nAlba Aid asked for lower prices.",
        "All well.",
        "The groups’ reports are shared for information.",
        "Decision: We meet in Nairobi.",
        "Adopt the plan?\nPassed, with 2 for, 1 against and 0 abstained.",
        "Item | Action | Owner\n– | Send the list | Beni (Beni Aid), by 1 Dec 2026",
        " | Adopt the plan? | Passed",
        "We meet in Nairobi. | Agreed in the room",
    ):
        assert words in english
    for words in ("Compte rendu\u00a0: Rome", "Dans la salle\u00a0: Alba Aid"):
        assert words in french
    assert "Elections" not in english
    assert "Ring the guard" not in english
    for minutes in (english, french):
        assert held.note().latest.hash[:16] in minutes
        assert held.note().latest.hash not in minutes
        assert "%" not in minutes
    assert "code for the rules" not in english


def test_only_members_read_names_and_both_editions_have_one_hash(minuted: HeldMeeting) -> None:
    members, public = (read(minuted.edition(edition)) for edition in Edition)
    names = ("ana", "Beni (", "(Alba)", "clerk")

    assert all(name in members for name in names)
    assert not any(name in public for name in names)
    assert "Reported by ana (Blue Ridge Relief)" in members
    assert "Reported by Blue Ridge Relief" in public
    assert "| Beni Aid, by" in public
    assert minuted.note().latest.hash[:16] in public
    content = minuted.note().latest.content
    assert '"ana"' not in content
    assert '"Beni"' not in content
    canonical = json.dumps(json.loads(content), sort_keys=True, separators=(",", ":"), ensure_ascii=False)
    assert content == canonical


def test_a_cleared_name_disappears_from_the_minutes_without_changing_the_hash(minuted: HeldMeeting) -> None:
    before = minuted.note()

    minuted.office.do(lambda tx: tx.people.set(tx.people.find_by_name("Beni")[0].id, name=""))

    assert "| Beni Aid, by" in read(minuted.edition())
    assert "Beni (" not in read(minuted.edition())
    assert minuted.note() == before


def test_it_keeps_its_words_whatever_is_recorded_later(minuted: HeldMeeting) -> None:
    before = read(minuted.edition())

    minuted.does("chair", "decide 1 “We meet in Dakar as well.”")
    assert read(minuted.edition()) == before
    assert "Nothing has changed since" not in minuted.says("clerk", "note 1 draft")
    assert "Decision: We meet in Dakar as well." in read(minuted.edition())
    assert "Nothing has changed since version 2." in minuted.says("clerk", "note 1 draft")
    assert [v.number for v in minuted.note().versions] == [1, 2]


def test_minutes_are_drafted_automatically_if_nobody_has_drafted_them(held: HeldMeeting) -> None:
    held.passes(days=5)

    (version,) = held.note().versions
    assert (version.member_id, version.at) == (None, held.office.now)
    assert held.told("note") == {"clerk"}


def test_the_secretariat_is_asked_to_read_the_note_then_to_correct_it_and_to_send_it_round(
    held: HeldMeeting,
) -> None:
    held.passes(days=5)

    card = held.messages("note")["clerk"]
    assert card.title == "Minutes to correct: Rome"
    assert [button.label for button in card.buttons][:3] == [
        "Read the minutes",
        "Correct minutes",
        "Send for review",
    ]
    assert held.note().latest.hash not in read(card)


def test_an_existing_draft_is_not_redrafted_automatically(minuted: HeldMeeting) -> None:
    minuted.does("chair", "decide 1 “We meet in Dakar as well.”")

    minuted.passes(days=5)

    assert len(minuted.note().versions) == 1
    assert minuted.told("note") == set()


def test_a_correction_takes_the_place_of_words_and_outlives_another_draft(minuted: HeldMeeting) -> None:
    answer = minuted.says("clerk", "correct 1 actions en One action was agreed.")
    assert "This is version 2." in answer
    assert "Translate: French" in answer
    assert "Actions\nOne action was agreed.\nItem | Action" in read(minuted.edition())
    assert "One action was agreed.\nVous lisez ici l’original" in read(minuted.edition(language="fr"))
    minuted.does("chair", "decide 1 “We meet in Dakar as well.”")
    minuted.says("clerk", "note 1 draft")
    assert "One action was agreed." in read(minuted.edition())
    minuted.says("clerk", "correct 1 actions en -")
    assert "One action was agreed." not in read(minuted.edition())
    clerk = minuted.office.do(lambda tx: tx.people.find_by_name("clerk")[0].id)
    assert [v.member_id for v in minuted.note().versions] == [clerk] * 4


def test_a_correction_of_minutes_from_before_the_summary_replaces_the_words_and_keeps_the_table(
    minuted: HeldMeeting,
) -> None:
    drafted = parse_content(minuted.note().latest.content)
    early = replace(drafted, outcomes=(), corrections={(MinutesPart.ATTENDANCE, "en"): "Everybody came."})

    attendance = read(early.render_part(MinutesPart.ATTENDANCE, "en"))

    assert "Everybody came." in attendance
    assert "In the room | Alba Aid" in attendance


def test_a_form_corrects_only_the_parts_that_were_changed_in_it(minuted: HeldMeeting) -> None:
    form = open_correction(minuted)
    assert "No changes were made" in minuted.office.fills("clerk", "correct-parts", form)
    minuted.says("clerk", "correct 1 updates en The module is late.")

    minuted.office.fills("clerk", "correct-parts", form | {"text-agenda": "Fuel was discussed."})

    texts = minuted.office.do(lambda tx: tx.minute_texts.of_meeting(1))
    assert [(one.key, one.language, one.text) for one in texts] == [
        ("part-agenda", "en", "Fuel was discussed."),
        ("part-updates", "en", "The module is late."),
    ]


def test_an_old_form_does_not_overwrite_a_newer_correction(minuted: HeldMeeting) -> None:
    form = open_correction(minuted)
    minuted.says("clerk", "correct 1 agenda en Fuel was discussed.")

    answer = minuted.office.fills("clerk", "correct-parts", form | {"text-agenda": "Prices were discussed."})

    assert "made changes since you opened this form" in answer
    assert "Fuel was discussed." in read(minuted.edition())


def test_an_emptied_box_restores_the_drafted_text(minuted: HeldMeeting) -> None:
    minuted.says("clerk", "correct 1 agenda en Fuel was discussed.")

    minuted.office.fills("clerk", "correct-parts", open_correction(minuted) | {"text-agenda": ""})

    assert "Alba Aid asked for lower prices." in read(minuted.edition())


def test_the_form_of_a_correction_offers_the_words_without_names(minuted: HeldMeeting) -> None:
    form = minuted.says("clerk", "correct 1 agenda en")

    assert "All well." in form
    assert "Reported by Blue Ridge Relief" in form
    assert "ana" not in form


@pytest.mark.parametrize(
    ("words", "refused"),
    [
        ("note 9 draft", "Meeting 9 was not found"),
        ("note 2 draft", "There is nothing to write up yet"),
        ("note 1 circulate", "No minutes have been drafted for Rome yet"),
        ("note", "No minutes have been written yet"),
        ("note 1 burn", "“burn” is not a valid command for the minutes"),
        ("correct 1 agenda en Text", "No minutes have been drafted for Rome yet"),
    ],
)
def test_what_cannot_be_noted_is_refused(held: HeldMeeting, words: str, refused: str) -> None:
    assert refused in held.says("clerk", words)
    assert held.office.do(lambda tx: tx.minutes.list_latest()) == []


@pytest.mark.parametrize(
    ("words", "refused"),
    [
        ("correct 1 weather en Text", "The minutes have no section called “weather”"),
        ("correct 1 agenda xx Text", "The minutes are not available in “xx”"),
        (f"correct 1 agenda en {'x' * 3001}", "characters, and the limit is 3000"),
        ("note 1 publish", "The minutes cannot be published until they have been agreed"),
    ],
)
def test_what_cannot_be_corrected_or_published_is_refused(
    minuted: HeldMeeting, words: str, refused: str
) -> None:
    assert refused in minuted.says("clerk", words)
    assert len(minuted.note().versions) == 1


def test_minutes_without_objections_are_agreed_and_published_with_a_fixed_number(
    minuted: HeldMeeting,
) -> None:
    assert "The minutes will be agreed unless someone objects by" in minuted.office.confirms(
        "clerk", "note 1 circulate"
    )
    assert state(minuted) is MinutesState.CIRCULATED
    assert minuted.told("called") == {"Alba", "Beni", "Cora", "Dede"}
    assert "The minutes have already been sent for review" in minuted.says("clerk", "note 1 circulate")

    minuted.passes(days=10)

    assert state(minuted) is MinutesState.AGREED
    assert minuted.told("note") == {"clerk"}
    assert "Version 1 of the minutes has already been agreed" in minuted.says("clerk", "note 1 draft")
    question = minuted.office.chats_form("clerk", Button("Publish", "note", ("1", "publish")))
    assert "Once published, the minutes will be given a reference number and cannot be changed" in str(
        question
    )
    assert state(minuted) is MinutesState.AGREED
    assert "Minutes NFR 2026/1: Rome" in minuted.office.confirms("clerk", "note 1 publish")
    assert "Minutes NFR 2026/1: Rome" in read(minuted.edition())
    assert "The minutes have been published as NFR 2026/1 and cannot be changed" in minuted.says(
        "clerk", "note 1 draft"
    )
    assert "The minutes have been published as NFR 2026/1 and cannot be changed" in minuted.says(
        "clerk", "note 1 publish"
    )
    assert "NFR 2026/1" in minuted.says("ana", "note")
    edit = Button("Edit", "save-notes", Args.from_names({"item": "1", OPEN_FORM_FIELD: "yes"}).to_button())
    assert "notes can no longer be edited" in minuted.office.chats("clerk", edit).title


def test_an_objection_stops_the_clock_until_a_correction_satisfies_whoever_objected(
    held: HeldMeeting,
) -> None:
    call = held.circulate()
    held.passes(days=9)
    held.says("Dede", f"object {call} We were online.")
    held.passes(days=2)
    assert state(held) is MinutesState.CIRCULATED

    held.says("clerk", "correct 1 attendance en Dede Aid was online on the second day.")
    send_without_ticks(held.office, "clerk")
    assert held.told("note-corrected") == {"Alba", "Beni", "Cora", "Dede"}
    held.says("Dede", f"retract {call}")
    held.passes(days=1)
    assert state(held) is MinutesState.CIRCULATED
    held.passes(days=1)

    assert state(held) is MinutesState.AGREED
    assert "Minutes NFR 2026/1: Rome" in held.office.confirms("clerk", "note 1 publish")
    assert "Dede Aid was online on the second day." in read(held.edition(Edition.PUBLIC))


def test_nobody_is_asked_to_read_a_correction_once_the_minutes_are_agreed(held: HeldMeeting) -> None:
    held.circulate()
    held.says("clerk", "correct 1 agenda en Fuel was discussed.")
    held.office.does("clerk", "note 1 draft")
    assert held.office.shows("Alba", "note-corrected", held.first.id, held.office.now)

    held.passes(days=10)

    assert held.office.shows("Alba", "note-corrected", held.first.id, held.office.now) is None


def test_whoever_objects_sees_no_second_button_to_object(held: HeldMeeting) -> None:
    call = held.circulate()
    held.says("Dede", f"object {call} We were online.")

    for name, is_offered in (("Dede", False), ("Alba", True)):
        commands = [button.command for button in held.office.chats(name, f"own {call}").buttons]
        assert ("object" in commands) is is_offered


def test_somebody_who_cannot_object_is_told_before_the_form(held: HeldMeeting) -> None:
    call = held.circulate()
    held.office.member("Hugo")

    assert isinstance(held.office.chats_form("Dede", f"object {call}"), Form)
    assert "Only the delegate" in held.says("Hugo", f"object {call}")
    assert '"command":"object"' not in held.says("Hugo", f"vote {call} yes")


def test_a_late_correction_leaves_two_days_to_object_to_it(held: HeldMeeting) -> None:
    held.circulate()
    held.passes(days=9, hours=23)

    held.says("clerk", "correct 1 agenda en Fuel was discussed.")
    held.office.does("clerk", "note 1 draft")
    held.passes(hours=47)
    assert state(held) is MinutesState.CIRCULATED
    held.passes(hours=1)

    assert state(held) is MinutesState.AGREED


def test_what_is_not_agreed_is_a_draft_again_and_can_be_circulated_once_more(held: HeldMeeting) -> None:
    held.circulate()
    held.says("Dede", f"object {held.note().calls[-1]} We were online.")
    held.passes(days=7)

    assert state(held) is MinutesState.DRAFT
    assert held.told("note") == {"clerk"}
    held.says("clerk", "correct 1 attendance en Dede Aid was online.")
    held.does("chair", "decide 1 “We meet in Dakar as well.”")
    held.says("clerk", "note 1 draft")
    assert "Dakar" in read(held.edition())
    assert "Consensus call" not in read(held.edition())
    assert "The minutes have been sent" in held.office.confirms("clerk", "note 1 circulate")
    assert len(held.note().calls) == 2
    held.passes(days=10)
    assert state(held) is MinutesState.AGREED


def test_the_minutes_do_not_link_to_a_motion_that_is_still_a_draft(held: HeldMeeting) -> None:
    motion = objected_and_moved(held)

    card = repr(held.office.chats("Alba", "note 1"))

    assert f"/votes/{held.note().calls[-1]}" in card
    assert f"/votes/{motion}" not in card


def test_minutes_cannot_be_changed_while_a_vote_on_them_is_open(held: HeldMeeting) -> None:
    motion = objected_and_moved(held)
    held.says("clerk", "correct 1 agenda en Fuel was discussed.")
    held.office.does("clerk", "note 1 draft")
    open_motion(held, motion)
    assert state(held) is MinutesState.CIRCULATED

    assert f"vote {motion}" in held.says("clerk", "correct 1 agenda en Prices were discussed.")
    assert f"vote {motion}" in held.says("clerk", "note 1 draft")
    for line in ("note 1", "decide 1.1 We buy fuel.", "desk"):
        labels = {button.label for button in held.office.chats("clerk", line).buttons}
        assert labels.isdisjoint({"Correct minutes", "Send corrections"}), line
    held.passes(days=5)
    assert state(held) is MinutesState.DRAFT
    assert "This is version 3." in held.says("clerk", "correct 1 agenda en Prices were discussed.")


def test_a_motion_that_passes_agrees_the_note_once_it_is_certified(held: HeldMeeting) -> None:
    motion = objected_and_moved(held)
    open_motion(held, motion)
    held.office.do(lambda tx: tx.votes.close(motion, tx.now, Result.PASSED))
    assert state(held) is MinutesState.CIRCULATED

    held.office.do(lambda tx: tx.votes.set_state(motion, VoteState.CERTIFIED))
    held.office.do(lambda tx: request_minutes_step_after_vote(tx, tx.votes.get(motion)))  # type: ignore[arg-type]

    assert state(held) is MinutesState.AGREED
    assert held.told("note") == {"clerk"}


def test_the_conversation_that_follows_the_global_meeting_shows_what_is_published(held: HeldMeeting) -> None:
    call = held.circulate()
    assert "http://x.test/notes/1" in repr(held.shown(f"vote:{call}"))
    held.passes(days=10)
    held.office.confirms("clerk", "note 1 publish")

    shown = held.shown("note:1", "fr")

    assert read(shown).splitlines()[1:] == ["Compte rendu NFR 2026/1", "Lire le compte rendu"]
    assert "Rome" in shown.title
    summary = held.office.says("Alba", "note 1")
    assert held.note().latest.hash in summary
    assert f"/votes/{call}" in summary
    assert "http://x.test/notes/1" in repr(shown)


def test_the_log_has_number_and_hash(held: HeldMeeting) -> None:
    logged: list[tuple[str, str, object]] = []

    def drafted(tx: Transaction) -> None:
        tx.log.append = lambda *entry, **_: logged.append(entry)  # type: ignore[method-assign]
        draft_minutes(tx, held.first, WORDS, None)

    held.office.do(drafted)

    hash_ = held.note().latest.hash
    assert [entry[:3] for entry in logged] == [("note-drafted", "note:1", {"version": 1, "hash": hash_})]


def opens_a_late_vote(held: HeldMeeting) -> int:
    def open_for_meeting(tx: Transaction) -> int:
        first = expect(tx.votes.get(1))
        closes_at = tx.now + timedelta(days=3)
        draft = tx.votes.add_draft(
            first.group_id,
            first.mover_id,
            first.rule.for_new_draft(),
            closes_at,
            None,
            1,
            is_deadline_chosen=True,
        )
        return open_vote(tx, draft, held.office.seals, first.mover_id).id

    return held.office.do(open_for_meeting)


def test_minutes_wait_for_an_open_vote_and_then_have_its_result_even_in_a_corrected_part(
    held: HeldMeeting,
) -> None:
    late = opens_a_late_vote(held)
    held.says("clerk", "note 1 draft")
    drafted = held.open_box(MinutesPart.VOTES)
    assert "Adopt the plan?" in drafted
    assert "It is open until" not in drafted
    held.says("clerk", f"correct 1 votes en Both votes were held online.\n{drafted}")

    assert f"Vote {late} from this meeting is still open" in held.says("clerk", "note 1 circulate")
    for name in ("Alba", "Beni", "Cora"):
        held.says(name, f"vote {late} no")
    held.passes(days=3)
    assert "The minutes have been sent" in held.office.confirms("clerk", "note 1 circulate")

    minutes = read(held.edition())
    assert "It is open until" not in minutes
    assert "Other votes and decisions\nBoth votes were held online." in minutes
    assert (
        minutes.count("0 for, 3 against and 0 abstained.") == 2
    )  # in the list of decisions, and in the part


def test_a_result_that_changes_after_the_agreement_needs_a_new_version_and_a_new_round(
    held: HeldMeeting,
) -> None:
    held.circulate()
    held.passes(days=10)
    late = opens_a_late_vote(held)
    assert f"Vote {late} from this meeting is still open" in held.says("clerk", "note 1 publish")
    held.passes(days=3)

    assert "The result of a vote has changed since version 1" in held.says("clerk", "note 1 publish")
    assert "The result of a vote in the minutes has changed" in held.says("clerk", "secretariat")
    assert "The corrections have been sent" in held.office.confirms("clerk", "note 1 draft")
    assert "until they have been agreed" in held.says("clerk", "note 1 publish")
    held.passes(days=10)
    assert "Publish the minutes" in held.says("clerk", "secretariat")
    assert "Minutes NFR 2026/1: Rome" in held.office.confirms("clerk", "note 1 publish")
    assert "Minutes: Rome" not in held.says("clerk", "secretariat")


@pytest.mark.parametrize("erased", [None, *ErasureScope])
def test_an_upgrade_finds_the_minutes_that_an_earlier_erasure_has_changed(
    held: HeldMeeting, erased: ErasureScope | None
) -> None:
    held.says("clerk", "note 1 draft")
    migration = next((ROOT / "store" / "migrations" / "versions").glob("*_erased_minutes.py"))

    def publish(tx: Transaction) -> None:
        published = tx.minutes.publish(1, 2026).latest
        tx.log.append(
            "note-published", "note:1", {"hash": "0" if erased is ErasureScope.TEXT else published.hash}
        )

    def upgrade(tx: Transaction) -> None:
        if erased:
            (beni,) = tx.people.find_by_name("Beni")
            tx.erasures.schedule(beni.id, beni.id, tx.now)
            tx.erasures.erase(beni.id, "Former member")
        connection = tx.minutes._sql._connection
        connection.exec_driver_sql("ALTER TABLE notes DROP COLUMN erased")
        with Operations.context(MigrationContext.configure(connection)):
            runpy.run_path(str(migration))["upgrade"]()

    held.office.do(publish)
    held.office.now += timedelta(days=1)
    held.office.do(upgrade)

    assert held.note().erased is erased


def test_the_minutes_name_the_organisation_of_somebody_who_has_only_an_address(minuted: HeldMeeting) -> None:
    assert "Beni (Beni Aid)" in read(minuted.edition())

    minuted.office.do(
        lambda tx: tx.people.override_profile(tx.people.find_by_name("Beni")[0].id, name="b@example.org")
    )

    text = read(minuted.edition())
    assert "b@example.org" not in text
    assert "Beni Aid" in text


def test_a_new_draft_still_hides_somebodys_former_name_from_the_public(held: HeldMeeting) -> None:
    held.office.member("Fay Byrne")
    held.does("chair", "decide 1 “We thank Fay Byrne.”")
    held.says("clerk", "note 1 draft")
    assert "Fay Okoro" in held.office.does("Fay Byrne", "name Fay Okoro")

    held.says("clerk", "note 1 draft")

    assert "We thank Fay Byrne." in read(held.edition())
    assert "We thank a representative of Blue Ridge Relief." in read(held.edition(Edition.PUBLIC))

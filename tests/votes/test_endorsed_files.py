"""A vote names its version, links to its file, and has the hashes of its files."""

from dataclasses import replace
from hashlib import sha256

import pytest

from bot.domain.expecting import expect
from bot.domain.files import FileProblem, StoredFile
from bot.facts.endorsements import find_version_file, is_endorsed_file
from bot.facts.meetings import read_meeting
from bot.meetings.cards.briefing import collect_briefing
from bot.minutes.cards.files import render_meeting_files
from bot.minutes.cards.votes import render_votes
from bot.views import plain
from bot.votes.cards.endorsements import render_output
from tests.rigs.office import NOW, WORDS
from tests.rigs.outgoing import deliver
from tests.rigs.reading import lines
from tests.rigs.timely import Timely
from tests.votes.endorsing import Endorsing
from tests.votes.versions import (
    TITLE,
    ask_for_endorsement,
    attach_file,
    get_vote,
    hand_in,
    open_at_meeting,
    publish,
)

pytestmark = pytest.mark.slow

FINAL = sha256(b"final").hexdigest()
COSTS = sha256(b"costs").hexdigest()
PUBLIC = "its file will become public"


def attach(office: Timely, subject: str, content: bytes | None, name: str = "guide.pdf") -> StoredFile:
    return office.do(lambda tx: attach_file(tx, subject, content, name))


@pytest.fixture
def planned(publishers: Timely) -> Timely:
    """Vote 1 is on the agenda, and its version has file 1."""
    receipt = publish(publishers, "https://example.org/guide")
    attach(publishers, "output:1:1", b"final")
    ask_for_endorsement(publishers, receipt)
    return publishers


def read_opening(office: Timely) -> dict[str, object]:
    (opened,) = office.do(lambda tx: tx.log.list_since(NOW, "vote-opened"))
    return dict(opened.payload)


def test_a_file_that_was_not_kept_is_not_the_file_of_its_version(world: Endorsing) -> None:
    refused = world.run(lambda tx: attach_file(tx, "output:1:1", b"first"))
    world.run(lambda tx: tx.files.refuse(refused.id, FileProblem.DAMAGED))
    assert world.run(lambda tx: find_version_file(tx, 1, 1)) is None

    kept = world.run(lambda tx: attach_file(tx, "output:1:1", b"second"))

    assert world.run(lambda tx: find_version_file(tx, 1, 1)) == kept


def test_only_the_file_of_the_endorsed_version_is_endorsed(world: Endorsing) -> None:
    first = world.run(lambda tx: attach_file(tx, "output:1:1", b"first"))
    other = world.run(lambda tx: attach_file(tx, "update:1", b"other"))
    assert not world.run(lambda tx: is_endorsed_file(tx, first))

    world.decides("on 1")
    world.confirms("lead", "output training “The first 72 hours”")
    second = world.run(lambda tx: attach_file(tx, "output:1:2", b"second"))

    endorsed = world.run(lambda tx: [file for file in (first, second, other) if is_endorsed_file(tx, file)])
    assert endorsed == [first]


@pytest.mark.parametrize(
    ("question", "shown"),
    [
        ("Endorse it?", "Endorse it? (version 1)"),
        ("Endorse version 1?", "Endorse version 1?"),
        ("Endorse version 12?", "Endorse version 12? (version 1)"),
    ],
)
def test_agenda_ballot_and_result_name_the_version(publishers: Timely, question: str, shown: str) -> None:
    publish(publishers)
    hand_in(publishers, publishers.chats("Ana", f"motion plenary “{question}” as endorsement on 1"))

    assert f". {shown}\n" in lines(publishers.chats("Cleo", "agenda"))
    open_at_meeting(publishers)
    assert f"\n{shown}\n" in lines(publishers.chats("Ana", "vote 1"))
    publishers.does("Ana", "vote 1 yes")
    publishers.later(days=6)
    assert f"\n{shown}\n" in lines(publishers.chats("Cleo", "result 1"))


def test_agenda_briefing_ballot_and_lists_link_to_the_file(planned: Timely) -> None:
    for command in ("agenda", "read-briefing 1", "outputs", "show training everything"):
        assert "http://x.test/files/1" in planned.says("Cleo", command), command
    assert "http://x.test/files/1" in repr(planned.chats("Cleo", "agenda"))
    open_at_meeting(planned)
    planned.later(hours=2)
    requests = [card for kind, _, card in planned.do(lambda tx: deliver(tx, only="Ana")) if kind == "opening"]
    assert "/files/1" in repr(requests)
    assert "guide.pdf" in planned.reads("Cleo", "vote 1")


def test_the_minutes_name_the_version_and_link_to_its_file(planned: Timely) -> None:
    open_at_meeting(planned)
    planned.does("Ana", "vote 1 yes")
    planned.later(days=6)
    meeting = planned.do(lambda tx: read_meeting(tx, 1))

    files = planned.do(lambda tx: render_meeting_files(tx, meeting, WORDS("en"), "http://x.test"))
    votes = planned.do(lambda tx: render_votes(tx, meeting, WORDS("en")))

    assert "http://x.test/files/1" in repr(files)
    assert "Only members" not in repr(files), "Visitors of a public board can open an endorsed file."
    assert f"Endorsement of “{TITLE}”, version 1" in repr(votes)
    assert "guide.pdf" not in repr(votes)


def test_the_agenda_says_that_a_newer_version_exists(planned: Timely) -> None:
    publish(planned)

    for agenda in (lines(planned.chats("Cleo", "agenda")), planned.reads("Cleo", "agenda")):
        assert f"Endorse “{TITLE}”, version 1?" in agenda
        assert "a newer version exists" in agenda


def test_the_opening_has_the_hashes_and_no_names(planned: Timely) -> None:
    attach(planned, "vote:1", b"costs", "costs.csv")
    gone = attach(planned, "vote:1", b"gone", "gone.csv")
    planned.do(lambda tx: tx.files.remove(gone.id, "It is outdated."))

    open_at_meeting(planned)

    opening = read_opening(planned)
    assert (opening["file"], opening["papers"]) == (FINAL, COSTS)
    assert ".pdf" not in repr(opening)
    assert ".csv" not in repr(opening)
    details = planned.reads("Cleo", "vote 1")
    assert f"SHA-256 of guide.pdf: {FINAL} SHA-256 of costs.csv: {COSTS}" in details
    assert gone.sha256 not in details


def test_the_hashes_stay_behind_details_after_the_files_are_removed(planned: Timely) -> None:
    attach(planned, "vote:1", b"costs", "costs.csv")
    open_at_meeting(planned)
    planned.later(hours=2)
    assert FINAL not in planned.told("Ana")

    for number in (1, 2):
        planned.confirms("Sam", f"remove file {number} It names a person.")

    assert "The file for this version has been removed." in planned.reads("Cleo", "vote 1")
    planned.later(days=6)
    result = planned.reads("Cleo", "vote 1")
    assert f"SHA-256 of the removed file: {FINAL} SHA-256 of the removed file: {COSTS}" in result


def test_a_vote_on_a_version_whose_file_was_removed_says_so(planned: Timely) -> None:
    planned.confirms("Sam", "remove file 1 It names a person.")

    assert "The file for this version has been removed." in lines(planned.chats("Sam", "drafts 1"))
    open_at_meeting(planned)
    planned.later(hours=2)
    assert "The file for this version has been removed." in planned.told("Ana")
    assert read_opening(planned)["file"] == FINAL


def test_nobody_asks_for_endorsement_while_the_file_is_downloaded(publishers: Timely) -> None:
    receipt = publish(publishers)
    attach(publishers, "output:1:1", None)

    answer = publishers.presses("Ana", receipt, "Request endorsement")

    assert answer.title == "The file for version 1 is still being downloaded"


def test_a_paper_that_is_still_downloaded_at_the_opening_has_no_hash(planned: Timely) -> None:
    attach(planned, "vote:1", None)

    open_at_meeting(planned)

    assert "papers" not in read_opening(planned)


def test_only_a_public_board_makes_the_preview_warn(planned: Timely) -> None:
    assert PUBLIC not in lines(planned.chats("Ana", "drafts 1"))

    planned._dispatch = replace(planned._dispatch, has_public_board=True)

    assert PUBLIC in lines(planned.chats("Ana", "drafts 1"))
    assert PUBLIC in planned.reads("Ana", "drafts 1")
    publish(planned)
    attach(planned, "output:1:2", b"newer")
    assert PUBLIC in planned.reads("Ana", "switch-version 1")


def test_only_the_latest_version_has_the_number_of_its_output(world: Endorsing) -> None:
    world.decides("on 1")
    world.confirms("lead", "output training “The first 72 hours”")

    listed = world.run(lambda tx: render_output(tx, expect(tx.outputs.get(1)), WORDS("en"), ""))

    assert [plain(line.spans).partition(" (")[0] for line in listed] == [
        "1. The first 72 hours, version 2",
        "The first 72 hours, version 1",
    ]


def test_a_stored_question_without_its_version_is_still_plenarys_own(publishers: Timely) -> None:
    publish(publishers)
    hand_in(publishers, publishers.chats("Ana", f'motion plenary "Endorse “{TITLE}”?" as endorsement on 1'))
    assert f"Endorse “{TITLE}”? (version 1)" in lines(publishers.chats("Cleo", "agenda"))
    assert len(get_vote(publishers).rule.question) > 1

    publish(publishers)
    publishers.says("Ana", "switch-version 1")

    assert dict(get_vote(publishers).rule.question)["en"] == f"Endorse “{TITLE}”, version 2?"


def test_the_briefing_lists_the_version_as_a_file_and_not_as_a_link(planned: Timely) -> None:
    briefing = planned.do(lambda tx: collect_briefing(tx, read_meeting(tx, 1), WORDS("en"), "http://x.test"))

    (topic,) = briefing.votes
    assert [file.name for file in topic.background.files] == ["guide.pdf"]
    assert not topic.background.papers

"""A group whose output waits for the meeting's endorsement."""

from datetime import timedelta
from hashlib import sha256

from bot.domain.expecting import expect
from bot.domain.files import FileState, StoredFile
from bot.domain.groups.groups import Role
from bot.domain.votes.votes import Vote
from bot.facts.votes import read_vote
from bot.ports import Transaction
from bot.views import Card
from store.schema.files import files
from tests.rigs.timely import Timely

TITLE = "Tender guide"


def found_group(office: Timely) -> None:
    """Ana leads Training with Ben, and votes at the meeting in four weeks. Sam is the secretary."""
    office.member("Sam", "secretary")
    office.add_voting_lead("Ana")
    office.members("Ben", "Cleo")
    office.joins("Ben", Role.COLEAD)
    office.joins("Cleo", Role.OBSERVER)
    starts_at = office.now + timedelta(weeks=4)
    office.do(lambda tx: tx.meetings.add("Meeting", starts_at, starts_at + timedelta(hours=8), "UTC", "key"))
    office.signs_up("Ana")


def publish(office: Timely, link: str = "", name: str = "Ana") -> Card:
    """Publishes the next version. From the second on, that takes a press in its preview."""
    card = office.chats(name, f"output training “{TITLE}” {link}")
    is_preview = card.title == "Publish a new version?"
    return office.presses(name, card, "Publish new version") if is_preview else card


def hand_in(office: Timely, preview: Card) -> None:
    """Ana proposes her draft for the agenda, and Sam accepts it."""
    office.presses("Ana", preview, "Add vote to agenda")
    office.presses("Sam", office.chats("Sam", "secretariat everything"), "Add to agenda")


def ask_for_endorsement(office: Timely, receipt: Card) -> None:
    hand_in(office, office.presses("Ana", receipt, "Request endorsement"))


def open_at_meeting(office: Timely, number: int = 1) -> None:
    office.now = office.do(lambda tx: expect(tx.meetings.get(1))).starts_at
    assert "is open until" in office.does("Sam", f"open {number}")


def get_vote(office: Timely, number: int = 1) -> Vote:
    return office.do(lambda tx: read_vote(tx, number))


def attach_file(tx: Transaction, subject: str, content: bytes | None, name: str = "guide.pdf") -> StoredFile:
    """Attaches a file that is kept, or without content one that still waits for it."""
    file = tx.files.add(expect(tx.outputs.get(1)).latest.member_id, name, 2000)
    if content is not None:
        tx._sql.update(files, file.id, state=FileState.KEPT, sha256=sha256(content).hexdigest())
    tx.files.attach(subject, file.id)
    return expect(tx.files.get(file.id))


def endorse_switched_version(office: Timely) -> None:
    """Vote 1 switches to version 2, and passes. The version and the background have files."""
    found_group(office)
    ask_for_endorsement(office, publish(office))
    publish(office)
    office.says("Ana", "keep-version 1")
    office.do(lambda tx: attach_file(tx, "output:1:2", b"final"))
    office.do(lambda tx: attach_file(tx, "vote:1", b"costs", "costs.csv"))
    office.says("Ana", "switch-version 1")
    open_at_meeting(office)
    office.does("Ana", "vote 1 yes")
    office.later(days=6)

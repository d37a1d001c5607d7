"""Creates a meeting that has just begun, with a long briefing, minutes and signed-in readers."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import cycle
from pathlib import Path

from sqlalchemy import create_engine

from adapters.encryption.key_folder import KeyFolder
from adapters.text.catalogues import load_localizers
from adapters.web import session
from bench.ballots import TEAM, name_voter
from bench.bulk import FIRST, grow
from bench.product import find_database
from bench.seeding import SECRETARY, OpenVote, opened, seed_slack
from bot.domain.expecting import expect
from bot.domain.groups.updates import ReportContent, ReportState, UpdateKind
from bot.domain.meetings.agenda import ItemKind
from bot.domain.meetings.decisions import EntryKind
from bot.domain.meetings.meetings import Attendance
from bot.domain.people.people import IdentityKey, Platform
from bot.minutes.versions import draft_minutes
from bot.ports import Transaction
from bot.requests import ConversationKey
from bot.service.after_vote import AFTER_VOTE_HOOKS
from bot.votes.closing import close_vote
from store.schema.meetings import meetings

MEETING = 1
LANGUAGES = ("en", "fr", "en", "es", "en")
ZONES = ("Europe/Rome", "Africa/Dakar", "America/Panama", "Asia/Bangkok")
TEXT = "**Corridor survey**\n" + "- The convoy has reached the depot, and the stock is counted again.\n" * 3


@dataclass(frozen=True, slots=True)
class Size:
    organisations: int
    updates: int
    items: int
    """each has notes, a decision and an action"""


@dataclass(frozen=True, slots=True)
class Reader:
    token: str
    language: str


@dataclass(frozen=True, slots=True)
class People:
    readers: Sequence[Reader]
    chair: str
    """the token of somebody who leads the meeting"""


async def prepare_meeting(folder: Path, people: int, size: Size) -> tuple[OpenVote, People]:
    """Returns a vote that is still open, and the `people` who can vote in it."""
    url, others = find_database(folder), max(size.organisations - people, 1)
    vote, counted = (await seed_slack(url, folder, people, 2)).votes
    await grow(url, others, counted.id)
    store = opened(url)
    try:
        seals = KeyFolder(folder / "keys")
        await store.run(lambda tx: close_vote(tx, counted.id, seals, AFTER_VOTE_HOOKS, FIRST))
        await store.run(lambda tx: _sign_up(tx, range(FIRST, FIRST + others)))
        await store.run(lambda tx: _add_texts(tx, size))
        engine = create_engine(url)
        with engine.begin() as connection:  # a report has the updates from before its meeting
            connection.execute(meetings.update().values(starts_at=await store.read(lambda tx: tx.now)))
        engine.dispose()
        await store.run(
            lambda tx: draft_minutes(tx, expect(tx.meetings.get(MEETING)), load_localizers(), None)
        )
        await store.run(lambda tx: _send_round(tx, vote.id))
        readers = await store.run(lambda tx: [_sign_in(tx, number) for number in range(people)])
        chair = await store.run(lambda tx: session.begin(tx, session.Session.for_web_account(SECRETARY)))
        return vote, People(readers, chair)
    finally:
        await store.close()


def _send_round(tx: Transaction, like: int) -> None:
    """The call is not opened, so that its messages do not disturb the measurement."""
    vote = expect(tx.votes.get(like))
    call = tx.votes.add_draft(
        vote.group_id, FIRST, vote.rule, vote.closes_at, None, None, is_deadline_chosen=False
    )
    tx.minutes.add_consensus_call(MEETING, call.id)


def _sign_up(tx: Transaction, numbers: range) -> None:
    for number in numbers:
        tx.sign_ups.register(MEETING, number, Attendance.IN, number)


def _add_texts(tx: Transaction, size: Size) -> None:
    groups = [group for group in tx.groups.all() if group != tx.groups.plenary]
    for number, group in zip(range(size.updates), cycle(groups)):
        tx.updates.add(group.id, FIRST, FIRST, f"{number} {TEXT}", None)
    for group in groups:
        content = ReportContent(f"{group.slug} reports.\n{TEXT * 5}", ReportState.ON_TRACK)
        report = tx.updates.add(group.id, FIRST, FIRST, content.text, MEETING)
        tx.updates.make_report(report.id, content, UpdateKind.REPORT, FIRST, FIRST)
    for number in range(size.items):
        item = tx.agenda.propose(MEETING, f"Corridor {number}", ItemKind.DISCUSSION, FIRST)
        tx.decisions.add(MEETING, EntryKind.DISCUSSION, f"{number} {TEXT * 3}", FIRST, item.id)
        tx.decisions.add(MEETING, EntryKind.DECISION, f"Corridor {number} stays open.", FIRST, item.id)
        tx.actions.add(f"Survey corridor {number}", FIRST, FIRST, tx.now, FIRST, MEETING)


def _sign_in(tx: Transaction, number: int) -> Reader:
    account = IdentityKey(Platform.SLACK, TEAM, name_voter(number))
    language, zone = LANGUAGES[number % len(LANGUAGES)], ZONES[number % len(ZONES)]
    tx.people.set(expect(tx.accounts.get(account)).member_id, language=language, zone=zone)
    private = ConversationKey(Platform.SLACK, TEAM, f"D{number}", personal=True)
    return Reader(session.begin(tx, session.Session(account, private)), language)

"""The files of an export, as described in docs/record.md."""

from __future__ import annotations

import hashlib
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass

from adapters.encryption.signer import Signer
from adapters.formats.record import votes
from adapters.formats.record.proofs import list_covering_subtrees
from adapters.formats.record.votes import VoteRecord
from bot.domain import tables
from bot.domain.keys import Key
from bot.domain.spelling import canonical_json
from bot.domain.votes.receipts import format_receipt
from bot.domain.votes.votes import COUNTED_STATES, LIVE_STATES, Vote, VoteState
from bot.ports import Transaction
from bot.ports.record import Entry

ALL = 1_000_000
"""More votes than any community has."""


@dataclass(frozen=True, slots=True)
class Scope:
    """The votes of an export, and other subjects whose entries belong to it."""

    name: str
    """for example community, meeting-3 or vote-12"""
    votes: tuple[Vote, ...]
    subjects: tuple[str, ...]


def find_scope(tx: Transaction, what: str, number: int = 0) -> Scope | None:
    """Finds a vote, a meeting with its votes, or the whole community; None if it does not exist.

    Drafts are left out, because only their movers may see them.
    """
    match what:
        case "community":
            all_votes = tx.votes.list_in_state(
                states=(*LIVE_STATES, *COUNTED_STATES, VoteState.VOID), limit=ALL
            )
            meetings = [meeting.id for meeting in tx.meetings.all()]
            return _build_scope("community", all_votes, meetings)
        case "meeting" if tx.meetings.get(number):
            return _build_scope(f"meeting-{number}", tx.votes.of_meeting(number), [number])
        case "vote":
            vote = tx.votes.get(number)
            return _build_scope(f"vote-{number}", [vote], []) if vote and vote.opened_at else None
        case _:
            return None


def _build_scope(name: str, votes: Iterable[Vote], meetings: Iterable[int]) -> Scope:
    opened = sorted((vote for vote in votes if vote.opened_at), key=lambda vote: vote.id)
    return Scope(name, tuple(opened), tuple(Key.MINUTES.of(meeting) for meeting in meetings))


VERSION = 1
MANIFEST, SIGNATURE = "record.json", "record.sig"

Files = Mapping[str, bytes]


def write_record(tx: Transaction, scope: Scope, key: str) -> Files:
    """Returns the files by name. `key` is the public key with which they will be signed."""
    entries = tx.record.entries((*(Key.VOTE.of(vote.id) for vote in scope.votes), *scope.subjects))
    by_subject: dict[str, list[Entry]] = defaultdict(list)
    for entry in entries:
        by_subject[entry.subject].append(entry)
    records = [votes.record_vote(tx, vote, by_subject[Key.VOTE.of(vote.id)]) for vote in scope.votes]
    files = {
        "log.jsonl": "".join(f"{line}\n" for line in _write_log(tx, entries, records)).encode(),
        "votes.jsonl": "".join(f"{canonical_json(record.line)}\n" for record in records).encode(),
        "votes.csv": tables.write_csv([votes.SUMMARY, *(record.summary() for record in records)]).encode(),
        "ballots.csv": tables.write_csv(
            [votes.BALLOTS, *(row for record in records for row in record.ballots())]
        ).encode(),
    }
    size, root = tx.log.read_size_and_root()
    manifest = {
        "community": tx.community.slug,
        "files": {name: hashlib.sha256(content).hexdigest() for name, content in files.items()},
        "key": key,
        "of": scope.name,
        "root": root,
        "size": size,
        "version": VERSION,
    }
    return {MANIFEST: f"{canonical_json(manifest)}\n".encode(), **files}


def sign_files(files: Files, signer: Signer) -> Files:
    """Adds the signature of the manifest, which contains the hashes of all other files."""
    return {**files, SIGNATURE: f"{signer.sign(files[MANIFEST])}\n".encode()}


def _write_log(tx: Transaction, entries: Iterable[Entry], records: Collection[VoteRecord]) -> Iterator[str]:
    """The record in order: public entries, the hashes of secret and erased ones, and hashes of the rest."""
    by_number = {entry.number: entry for entry in (*entries, *tx.record.erasures())}
    openly = {Key.VOTE.of(record.vote.id) for record in records if record.openly}
    lines = {number: _write_entry(entry, openly) for number, entry in by_number.items()}
    roots = (
        record.line.get(when, "").partition(":")[0] for record in records for when in ("opened", "closed")
    )
    for first, size in list_covering_subtrees(
        tx.record.size(), by_number.keys(), map(int, filter(None, roots))
    ):
        lines[first] = canonical_json(
            {"first": first, "node": tx.record.hash_range(first, size), "size": size}
        )
    return (lines[number] for number in sorted(lines))


def _write_entry(entry: Entry, openly: Collection[str]) -> str:
    """Writes an entry as it was hashed. Secret ballots are reduced to their hash and receipt."""
    if entry.canonical and (entry.kind not in votes.CASTING or entry.subject in openly):
        return f'{{"entry":{entry.canonical},"leaf":"{entry.leaf}"}}'
    summary = {"kind": entry.kind, "leaf": entry.leaf, "number": entry.number, "subject": entry.subject}
    return canonical_json(
        summary | ({"receipt": format_receipt(entry.nonce)} if entry.canonical else {"at": entry.at})
    )

"""Writes and signs the files of an export of the record, as described in docs/record.md.

The record is the tamper-evident log of votes. Its numbered entries are the leaves of a Merkle tree, and each
has a subject such as `vote:12`. An export contains the entries about its `ExportScope`, and only hashes for
the others. That is enough to calculate the tree's root again.
"""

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

MAX_VOTES = 1_000_000
"""More votes than any community has."""


@dataclass(frozen=True, slots=True)
class ExportScope:
    """What an export covers."""

    name: str
    """For example `community`, `meeting-3` or `vote-12`."""
    votes: tuple[Vote, ...]
    subjects: tuple[str, ...]
    """The keys of further subjects whose entries are exported: the minutes of the meetings."""


def find_export_scope(tx: Transaction, kind: str, number: int = 0) -> ExportScope | None:
    """Returns the scope for a vote, a meeting with its votes, or the whole community.

    `kind` is "vote", "meeting" or "community", and `number` is the id of the vote or meeting. Returns None if
    that does not exist. Drafts are left out, because only their movers may see them.
    """
    match kind:
        case "community":
            all_votes = tx.votes.list_in_state(
                states=(*LIVE_STATES, *COUNTED_STATES, VoteState.VOID), limit=MAX_VOTES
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


def _build_scope(name: str, votes: Iterable[Vote], meetings: Iterable[int]) -> ExportScope:
    opened_votes = sorted((vote for vote in votes if vote.opened_at), key=lambda vote: vote.id)
    return ExportScope(name, tuple(opened_votes), tuple(Key.MINUTES.of(meeting) for meeting in meetings))


FORMAT_VERSION = 1
MANIFEST_FILE, SIGNATURE_FILE = "record.json", "record.sig"

Files = Mapping[str, bytes]
"""The content of each file, by its name."""


def write_record(tx: Transaction, scope: ExportScope, key: str) -> Files:
    """Returns the files by name. `key` is the public key with which they will be signed."""
    entries = tx.record.entries((*(Key.VOTE.of(vote.id) for vote in scope.votes), *scope.subjects))
    by_subject: dict[str, list[Entry]] = defaultdict(list)
    for entry in entries:
        by_subject[entry.subject].append(entry)
    records = [votes.build_vote_record(tx, vote, by_subject[Key.VOTE.of(vote.id)]) for vote in scope.votes]
    files = {
        "log.jsonl": "".join(f"{line}\n" for line in _write_log(tx, entries, records)).encode(),
        "votes.jsonl": "".join(f"{canonical_json(record.line)}\n" for record in records).encode(),
        "votes.csv": tables.write_csv(
            [votes.VOTES_CSV_HEADER, *(record.build_summary_row() for record in records)]
        ).encode(),
        "ballots.csv": tables.write_csv(
            [votes.BALLOTS_CSV_HEADER, *(row for record in records for row in record.list_ballot_rows())]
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
        "version": FORMAT_VERSION,
    }
    return {MANIFEST_FILE: f"{canonical_json(manifest)}\n".encode(), **files}


def sign_files(files: Files, signer: Signer) -> Files:
    """Adds the signature of the manifest, which contains the hashes of all other files."""
    return {**files, SIGNATURE_FILE: f"{signer.sign(files[MANIFEST_FILE])}\n".encode()}


def _write_log(tx: Transaction, entries: Iterable[Entry], records: Collection[VoteRecord]) -> Iterator[str]:
    """Returns the lines of `log.jsonl`, in the record's order.

    Public entries are written in full, and secret or erased ones as their hashes. The hashes of subtrees
    replace all entries outside the export.
    """
    by_number = {entry.number: entry for entry in (*entries, *tx.record.erasures())}
    public_subjects = {Key.VOTE.of(record.vote.id) for record in records if record.has_public_ballots}
    lines = {number: _write_entry(entry, public_subjects) for number, entry in by_number.items()}
    # The sizes that the tree had when each vote opened and closed. Both values have the format "SIZE:ROOT".
    earlier_sizes = (
        record.line.get(event, "").partition(":")[0] for record in records for event in ("opened", "closed")
    )
    for first, size in list_covering_subtrees(
        tx.record.size(), by_number.keys(), map(int, filter(None, earlier_sizes))
    ):
        lines[first] = canonical_json(
            {"first": first, "node": tx.record.hash_range(first, size), "size": size}
        )
    return (lines[number] for number in sorted(lines))


def _write_entry(entry: Entry, public_subjects: Collection[str]) -> str:
    """Writes an entry exactly as it was hashed.

    A ballot whose vote is not in `public_subjects` is reduced to its hash and receipt. An erased entry, which
    has no `canonical` text, is reduced to its hash and time.
    """
    if entry.canonical and (entry.kind not in votes.BALLOT_ENTRY_KINDS or entry.subject in public_subjects):
        return f'{{"entry":{entry.canonical},"leaf":"{entry.leaf}"}}'
    summary = {"kind": entry.kind, "leaf": entry.leaf, "number": entry.number, "subject": entry.subject}
    return canonical_json(
        summary | ({"receipt": format_receipt(entry.nonce)} if entry.canonical else {"at": entry.at})
    )

"""Receipts, and where a ballot or a result is in the record."""

from __future__ import annotations

import json

from bot.domain.keys import split_key
from bot.domain.people.people import Member
from bot.domain.profiles import Secrecy
from bot.domain.votes.receipts import format_receipt, parse_receipt
from bot.domain.votes.votes import Ballot, Vote
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.record import Entry
from bot.views import Code, Element, Link, Style, Text
from bot.votes.cards.ballots import name_choice

KEY_SHOWN = 20
"""Number of characters of the key to show: 80 bits are enough to recognise it."""


def render_receipt(ballot: Ballot, l10n: Localizer) -> tuple[Text, ...]:
    if not ballot.nonce:
        return ()
    return (l10n.text("Receipt: {code}", Style.MUTED, code=Code(format_receipt(ballot.nonce))),)


def render_witness(tx: Transaction, vote_id: int, l10n: Localizer) -> tuple[Text, ...]:
    """The record's root hash at the close."""
    witness = tx.record.find_witness(vote_id)
    if witness is None:
        return ()
    root, key = Code(f"{witness.size}:{witness.root}"), Code(witness.key[:KEY_SHOWN])
    return (l10n.text("Root hash of the voting record: {root}. Key: {key}", Style.MUTED, root=root, key=key),)


def render_record_link(tx: Transaction, vote_id: int, l10n: Localizer, url: str) -> tuple[Text, ...]:
    """A link to check a result. It contains the record's root, so that chat platforms keep a copy."""
    witness = tx.record.find_witness(vote_id)
    if witness is None:
        return ()
    address = f"{url}/votes/{vote_id}#record={witness.size}:{witness.root}:{witness.key[:KEY_SHOWN]}"
    return (l10n.paragraph(Link(l10n.words("Verify result"), address), style=Style.MUTED),)


def find_by_receipt(tx: Transaction, code: str) -> tuple[Vote, Entry] | None:
    beginning = parse_receipt(code)
    entry = tx.record.find_by_nonce(beginning) if beginning else None
    vote = tx.votes.get(int(split_key(entry.subject)[1])) if entry else None
    return (vote, entry) if vote and entry else None


def render_entry(tx: Transaction, vote: Vote, entry: Entry, member: Member, l10n: Localizer) -> list[Element]:
    """Where a ballot is in the record. Only its voters see its content."""
    lines: list[Element] = [
        l10n.text(
            "This ballot was cast in vote {number} and is entry {entry} in the voting record.",
            entry=entry.number,
            number=vote.id,
        )
    ]
    if not is_own(tx, vote, entry, member):
        return lines
    payload = json.loads(entry.canonical or "{}")["payload"]
    unit = tx.rolls.get_unit(vote.id, payload["unit"])
    own = next((b for b in tx.ballots.of_unit(vote.id, payload["unit"]) if b.nonce == entry.nonce), None)
    if unit:
        lines.append(l10n.text("This ballot was cast on behalf of {organisation}.", organisation=unit.name))
    if own is None:
        lines.append(l10n.text("This ballot no longer counts."))
    elif vote.rule.secrecy is Secrecy.OPEN:
        choice = name_choice(vote.rule, own.choice, l10n)
        lines.append(l10n.text("Recorded choice: {choice}", choice=choice))
    return lines


def is_own(tx: Transaction, vote: Vote, entry: Entry, member: Member) -> bool:
    """Whether the member cast this ballot or now votes for its unit."""
    if entry.canonical is None:
        return False
    fields, acting = json.loads(entry.canonical), tx.voters.find_unit_of(vote, member.id)
    return fields.get("actor") == member.id or (
        acting is not None and acting[0].id == fields["payload"]["unit"]
    )

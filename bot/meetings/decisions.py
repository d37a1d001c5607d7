"""Records a meeting's decisions, and corrects its decisions and notes.

An `Entry` is one decision or note for the minutes. A decision can have the result of a show of hands
(`HandCount`) and the number of voters who were present (`Headcount`).
"""

from bot.domain.keys import Key
from bot.domain.meetings.decisions import Entry, EntryKind
from bot.domain.meetings.hands import HandCount, Headcount
from bot.domain.votes.votes import Result
from bot.facts.channels import show_to_community
from bot.minutes.versions import recheck_automatic_publishing
from bot.ports import Transaction


def add_decision(
    tx: Transaction,
    meeting_id: int,
    text: str,
    actor_id: int,
    item_id: int | None = None,
    count: HandCount | None = None,
    headcount: Headcount | None = None,
    *,
    is_rejected: bool = False,
) -> Entry:
    """Stores a decision, posts it in the channels, and logs it."""
    entry = tx.decisions.add(
        meeting_id, EntryKind.DECISION, text, actor_id, item_id, count, headcount, is_rejected=is_rejected
    )
    show_to_community(tx, Key.DECISION.of(entry.id))
    _log_entry_change(tx, entry, "room-decided", Key.DECISION.of(entry.id), actor_id)
    return entry


def correct_entry(tx: Transaction, corrected: Entry, actor_id: int) -> Entry:
    """Stores the text and the outcome of `corrected` as the entry's next version."""
    entry = tx.decisions.correct(
        corrected.id, corrected.text, actor_id, corrected.count, is_rejected=corrected.is_rejected
    )
    _log_entry_change(tx, entry, f"{entry.kind}-corrected", Key.DECISION.of(entry.id), actor_id)
    return entry


def _log_entry_change(tx: Transaction, entry: Entry, event: str, subject: str, actor_id: int) -> None:
    """Logs a new or corrected entry."""
    # If Plenary has announced that it will publish these minutes, it has to check again whether it still can.
    recheck_automatic_publishing(tx, entry.meeting_id)
    # The log gets only a digest. `store_quote` keeps the text elsewhere, where it can be erased later.
    facts = {"number": entry.reference, "text": tx.log.store_quote(entry.text, actor_id)}
    if entry.count and not entry.is_withdrawn:
        facts["hands"] = entry.count.to_json()
    if entry.is_rejected and not entry.is_withdrawn:
        facts["outcome"] = Result.NOT_PASSED.value
    tx.log.append(event, subject, facts, actor_id)

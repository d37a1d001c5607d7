"""Answers which business a meeting's notice has named, and which has come later."""

from bot.domain.meetings.agenda import Item, SourceKind
from bot.domain.meetings.meetings import Meeting
from bot.domain.spelling import hash_text
from bot.domain.votes.rule import Rule
from bot.facts.agenda import list_agenda_items
from bot.facts.votes import read_vote
from bot.ports import Transaction

NOTICE_KIND = "meeting-notice"
"""The name of the notification."""


def digest_business(tx: Transaction, item: Item) -> str:
    """Returns a hash of what a notice says about an item. For a motion, its wording and majority."""
    if item.source is None or item.source.kind is not SourceKind.VOTE:
        return hash_text(item.title)
    vote = read_vote(tx, item.source.id)
    return hash_text("" if tx.elections.of_vote(vote.id) else _describe_motion(vote.rule))


def _describe_motion(rule: Rule) -> str:
    """A translation changes nothing, so only the original of each text counts, which is its first."""
    texts = (rule.question, *(option.names for option in rule.options))
    return "\n".join((*(names[0][1] for names in texts), str(rule.threshold.share.of), rule.subject))


def is_as_notified(tx: Transaction, item: Item) -> bool:
    return item.notice_digest == digest_business(tx, item)


def list_later_business(tx: Transaction, meeting: Meeting) -> list[Item]:
    """Returns the motions, elections and typed items that were added or changed after the notice."""
    items = list_agenda_items(tx, meeting) if meeting.notice_sent_at else []
    business = (item for item in items if item.source_kind in (None, SourceKind.VOTE) and not item.is_pending)
    return [item for item in business if not is_as_notified(tx, item)]

"""Which versions of the minutes a member reads (RULES §3). Secretaries and the chair read everything."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from bot.domain.expecting import expect
from bot.domain.meetings.minutes import Minutes, MinutesPart, MinutesState, MinutesVersion
from bot.domain.meetings.search import split_for_index
from bot.domain.votes.history import StepKind
from bot.domain.votes.votes import Vote
from bot.facts.minutes import read_minutes_state
from bot.minutes.content import read_content
from bot.ports import Transaction
from bot.views import to_plain_text


def is_for_members(tx: Transaction, minutes: Minutes, version: MinutesVersion) -> bool:
    """Whether a version was sent round, and nobody has struck words from it since."""
    if version == minutes.latest and read_minutes_state(tx, minutes) is not MinutesState.DRAFT:
        return True
    was_sent = any(_is_about(tx, vote, minutes, version) for vote in list_rounds(tx, minutes))
    return was_sent and not _has_struck_words(tx, minutes, version)


def find_members_version(tx: Transaction, minutes: Minutes) -> MinutesVersion | None:
    """The latest version that members read."""
    return next((one for one in reversed(minutes.versions) if is_for_members(tx, minutes, one)), None)


def list_rounds(tx: Transaction, minutes: Minutes) -> Iterator[Vote]:
    """Every consensus call about the minutes, and the motions that have followed."""
    for call in minutes.calls:
        number: int | None = call
        while number is not None:
            yield expect(tx.votes.get(number))
            number = tx.vote_history.find_rerun_id(number)


def _is_about(tx: Transaction, vote: Vote, minutes: Minutes, version: MinutesVersion) -> bool:
    """Whether a version was the latest at some time while the vote was open."""
    cancelled = (step.at for step in tx.vote_history.steps(vote.id) if step.kind is StepKind.VOIDED)
    if vote.opened_at is None or min([vote.ended_at, *cancelled]) <= version.at:
        return False
    return all(vote.opened_at < later.at for later in minutes.versions[version.number :])


def _has_struck_words(tx: Transaction, minutes: Minutes, version: MinutesVersion) -> bool:
    """Plenary's own versions strike nothing. They only bring the facts up to date."""
    later = [one for one in minutes.versions[version.number :] if one.member_id is not None]
    return bool(later and _count_words(tx, version) - _count_words(tx, later[-1]))


def _count_words(tx: Transaction, version: MinutesVersion) -> Counter[str]:
    content = read_content(version.content)
    cards = (content.part(part, language) for part in MinutesPart for language in tx.community.languages)
    return Counter(word for card in cards for word in split_for_index(to_plain_text(card.body)))

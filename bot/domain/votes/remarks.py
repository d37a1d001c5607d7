"""Remarks: comments on a vote, reasons for a ballot, and questions about a vote's unclear wording.

A reply to a group's update is stored as a remark too: a comment with an `update_id` in place of a `vote_id`.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.markdown_writing import escape_plain_text
from bot.domain.people.delegations import Rank
from bot.domain.policy import Action, Target
from bot.domain.profiles import Kind, Secrecy
from bot.domain.text_limits import check_text
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import LIVE_STATES, UNOPENED_STATES, Ballot, Vote


class RemarkKind(StrEnum):
    REASON = "reason"
    COMMENT = "comment"
    UNCLEAR = "unclear"


MAX_REMARK_LENGTH: Mapping[RemarkKind, int] = {
    RemarkKind.REASON: 500,
    RemarkKind.COMMENT: 1500,
    RemarkKind.UNCLEAR: 500,
}

FILES_ONLY_TEXT = "📎"
"""The text of a reply that has only files. An empty text would mean that its author's data was erased."""


@dataclass(frozen=True, slots=True)
class RemarkOrigin:
    """The chat message in which a remark was written."""

    conversation_id: int
    message: str


@dataclass(frozen=True, slots=True)
class ReasonBallot:
    """The ballot that a reason belongs to.

    `unit` is the voter, such as an organisation, and `rank` says whether its delegate or its alternate voted.
    """

    unit: str
    rank: Rank
    choice: str


@dataclass(frozen=True, slots=True)
class Remark:
    """A comment, reason or reply, with its author's organisation at that time."""

    id: int
    vote_id: int | None
    """None for a reply to an update."""
    kind: RemarkKind
    member_id: int
    organisation_id: int | None
    text: str
    at: datetime
    edited_at: datetime | None = None
    withdrawn_at: datetime | None = None
    hidden: str = ""
    """The reason why it was hidden, or ""."""
    given: ReasonBallot | None = None
    """For a reason, the ballot that it explains."""
    place: RemarkOrigin | None = None
    update_id: int | None = None
    """Set only for a reply."""
    is_markdown: bool = True
    """False for the plain text that earlier releases stored."""
    is_deleted: bool = False
    """Whether it is withdrawn only because its chat message was deleted.

    Its author can undo that withdrawal.
    """

    @property
    def subject(self) -> str:
        """The key of its vote or update, such as "vote:12"."""
        return Key.VOTE.of(self.vote_id) if self.vote_id else Key.UPDATE.of(expect(self.update_id))

    @property
    def markdown(self) -> str:
        return self.text if self.is_markdown else escape_plain_text(self.text)

    @property
    def is_visible(self) -> bool:
        return self.withdrawn_at is None and not self.hidden


def takes_reasons(rule: Rule) -> bool:
    """Whether ballots may have a reason.

    In a secret vote a reason would reveal the choice. A consensus call has no ballots, and each objection has
    a reason of its own.
    """
    return rule.secrecy is Secrecy.OPEN and rule.kind is not Kind.CONSENSUS


def accepts_comments(vote: Vote) -> bool:
    """Whether new comments are possible. Existing ones stay readable."""
    return vote.state in (*UNOPENED_STATES, *LIVE_STATES)


def find_right_to_hide(group_id: int | None) -> tuple[Action, Target]:
    """Returns the permission that is needed to hide a remark. `group_id` is None for a remark on a vote.

    Those who run a group can hide the replies in it. Only the secretariat can hide remarks on a vote.
    """
    action = Action.RUN_GROUP if group_id else Action.ADMINISTER
    return action, Target(group_id=group_id)


def check_remark(text: str, kind: RemarkKind) -> str:
    """Returns a remark's text as it will be stored. Refuses one that is empty or too long."""
    return check_text(text, MAX_REMARK_LENGTH[kind])


def select_counting_reasons(remarks: Iterable[Remark], ballots: Mapping[str, Ballot]) -> list[Remark]:
    """Returns the visible reasons whose ballot counts. `ballots` has the ballot that counts for each unit."""
    return [remark for remark in remarks if remark.is_visible and _explains_counting_ballot(remark, ballots)]


def _explains_counting_ballot(remark: Remark, ballots: Mapping[str, Ballot]) -> bool:
    if remark.given is None:
        return False
    counting_ballot = ballots.get(remark.given.unit)
    return counting_ballot is not None and counting_ballot.rank is remark.given.rank

"""Detects that a vote would endorse an outdated version of an output or a mandate.

An endorsement vote is about one version of a group's output (document) or mandate, its `EndorsementSubject`.
The subject's `key` is the output's id, or the group's slug for a mandate. If a newer version appears before
the vote opens, somebody has to choose whether the vote switches to it.
"""

from bot.domain.expecting import expect
from bot.domain.groups.groups import Group
from bot.domain.meetings.meeting_progress import can_be_edited
from bot.domain.votes.endorsements import EndorsementSubject, SubjectKind
from bot.domain.votes.votes import UNOPENED_STATES, Vote, VoteState
from bot.facts.agenda import is_declined, was_on_agenda
from bot.ports import Transaction


def find_subject_group(tx: Transaction, subject: EndorsementSubject) -> Group:
    """Returns the group that owns the output or mandate."""
    if subject.kind is SubjectKind.MANDATE:
        return expect(tx.groups.find_by_slug(subject.key))
    return tx.groups.get(expect(tx.outputs.get(int(subject.key))).group_id)


def find_latest_version(tx: Transaction, subject: EndorsementSubject) -> EndorsementSubject:
    if subject.kind is SubjectKind.OUTPUT:
        return EndorsementSubject.of_output(expect(tx.outputs.get(int(subject.key))))
    group = find_subject_group(tx, subject)
    mandate = tx.mandates.get_current(group.id)
    return EndorsementSubject.of_mandate(group, mandate.version) if mandate else subject


def find_newer_version(tx: Transaction, vote: Vote) -> EndorsementSubject | None:
    """Returns the latest version if the vote would endorse an earlier one, and otherwise None."""
    if not vote.rule.subject or vote.rule.withdraws:  # `withdraws` means that it ends an endorsement
        return None
    subject = EndorsementSubject.parse(vote.rule.subject)
    latest = find_latest_version(tx, subject)
    return latest if latest.version > subject.version else None


def is_expected_to_open(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote has not opened yet, and is still expected to.

    A meeting's draft is no longer expected to open once its agenda item is dropped, or the meeting is over or
    cancelled.
    """
    if vote.state is not VoteState.DRAFT or vote.meeting_id is None:
        return vote.state in UNOPENED_STATES
    return not is_declined(tx, vote) and can_be_edited(expect(tx.meetings.get(vote.meeting_id)), tx.now)


def needs_version_choice(tx: Transaction, vote: Vote) -> bool:
    """Whether an unopened vote is about an outdated version, and nobody has chosen to keep that version."""
    newer = find_newer_version(tx, vote)
    if newer is None or not is_expected_to_open(tx, vote):
        return False
    # The declined version is the last one to which somebody chose not to switch, or 0.
    return tx.votes.get_declined_version(vote.id) < newer.version


def list_votes_awaiting_choice(tx: Transaction, newer: EndorsementSubject) -> list[Vote]:
    """Returns the votes on earlier versions of the same output or mandate that need that choice."""
    return [vote for vote in tx.votes.about_subject(newer.unversioned) if needs_version_choice(tx, vote)]


def is_on_closed_agenda(tx: Transaction, vote: Vote) -> bool:
    """Whether the vote's item is on an agenda that has closed (its "freeze").

    Only a secretary can then switch the vote to another version.
    """
    return was_on_agenda(tx, vote) and tx.agenda.get_freeze(expect(vote.meeting_id)) is not None

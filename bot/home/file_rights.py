"""Decides which members may download a file: those who may read something that it is attached to.

A file's *subjects* are the keys of those things, such as "update:12" or "vote:3".
"""

from bot.domain.files import StoredFile
from bot.domain.keys import Key, split_key
from bot.domain.policy import Action, Actor, is_allowed
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.agenda import was_discarded_unseen, was_on_agenda
from bot.ports import Transaction
from bot.votes.lookup import may_see_vote


def may_read_file(tx: Transaction, actor: Actor, file: StoredFile) -> bool:
    """Whether the actor may download the file. Until it is attached to something, only its sender may."""
    if not is_allowed(actor, Action.SEE):
        return False
    subjects = tx.files.list_subjects(file.id)
    if not subjects:
        return file.member_id == actor.member_id
    return any(may_read_subject(tx, actor, subject) for subject in subjects)


def may_all_members_read(tx: Transaction, file: StoredFile) -> bool:
    """Whether members without an office may download the file.

    This also decides for an API token that reads `as members`, which sees what an ordinary member sees.
    """
    return any(_is_for_all_members(tx, subject) for subject in tx.files.list_subjects(file.id))


def is_posted(tx: Transaction, file: StoredFile) -> bool:
    """Whether the file is attached to something that has not been withdrawn."""
    return any(not is_withdrawn(tx, subject) for subject in tx.files.list_subjects(file.id))


def may_read_subject(tx: Transaction, actor: Actor, subject: str) -> bool:
    draft = _find_draft(tx, subject)
    return _is_for_all_members(tx, subject) or (draft is not None and may_see_vote(tx, actor, draft))


def _is_for_all_members(tx: Transaction, subject: str) -> bool:
    """Whether every member may read the subject.

    They may read a vote's draft once it has been on an agenda, because the meeting's briefing then shows the
    draft's reading material. They may read anything else unless it was withdrawn.
    """
    draft = _find_draft(tx, subject)
    return was_on_agenda(tx, draft) if draft else not is_withdrawn(tx, subject)


def _find_draft(tx: Transaction, subject: str) -> Vote | None:
    kind, number = split_key(subject)
    vote = tx.votes.get(int(number)) if kind == Key.VOTE else None
    return vote if vote and vote.state is VoteState.DRAFT else None


def is_withdrawn(tx: Transaction, subject: str) -> bool:
    """Whether the subject is a withdrawn update or reply, or a vote that was discarded before others saw it.

    One that does not exist counts as withdrawn.
    """
    kind, number = split_key(subject)
    if kind == Key.UPDATE:
        update = tx.updates.get(int(number))
        return update is None or update.withdrawn_at is not None
    if kind == Key.REMARK:
        reply = tx.remarks.get(int(number))
        return not (reply and reply.is_visible and reply.text) or is_withdrawn(tx, reply.subject)
    if kind == Key.VOTE:
        vote = tx.votes.get(int(number))
        return vote is None or was_discarded_unseen(tx, vote)
    return False

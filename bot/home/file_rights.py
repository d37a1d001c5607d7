"""Decides which members may download a file: those who may read something that it is attached to."""

from __future__ import annotations

from bot.domain.files import StoredFile
from bot.domain.keys import Key, split_key
from bot.domain.policy import Action, Actor, is_allowed
from bot.facts.agenda import was_on_agenda
from bot.ports import Transaction
from bot.votes.lookup import may_see


def may_read_file(tx: Transaction, actor: Actor, file: StoredFile) -> bool:
    """Until a file is posted, only its sender may."""
    if not is_allowed(actor, Action.SEE):
        return False
    subjects = tx.files.list_subjects(file.id)
    if not subjects:
        return file.member_id == actor.member_id
    return any(_may_read_subject(tx, actor, subject) for subject in subjects)


def _may_read_subject(tx: Transaction, actor: Actor, subject: str) -> bool:
    kind, number = split_key(subject)
    if kind == Key.UPDATE:
        update = tx.updates.get(int(number))
        return update is not None and update.withdrawn_at is None
    if kind == Key.VOTE:
        vote = tx.votes.get(int(number))
        # The agenda and the briefing show everybody the background of a draft that was handed in.
        return vote is not None and (may_see(tx, actor, vote) or was_on_agenda(tx, vote))
    return True

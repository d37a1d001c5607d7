"""Finds the documents of a group: the stored files that were posted in it, as far as a reader may have them.

Nothing is stored for this list but the pins. The plenary's list is the community's: it also has the papers of
meetings.
"""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from datetime import datetime
from functools import cache

from bot.domain.expecting import expect
from bot.domain.files import Attachment, StoredFile
from bot.domain.keys import Key, split_key
from bot.domain.policy import Action, Actor, is_allowed
from bot.domain.votes.votes import VoteState
from bot.home.file_rights import may_read_subject
from bot.ports import Transaction
from bot.votes.lookup import may_see_vote


@dataclass(frozen=True, slots=True)
class Document:
    """A file in a group's list."""

    file: StoredFile
    subject: str
    group_id: int
    at: datetime
    is_pinned: bool
    discussion_path: str
    """The path of the page on which it was posted."""


def list_documents(
    tx: Transaction, reader: Actor, group_id: int | None = None, file_ids: Collection[int] | None = None
) -> list[Document]:
    """Returns the documents of one group or of all, newest first. `file_ids` limits them to these files.

    A file that is posted in two groups is a document of each.
    """
    if not is_allowed(reader, Action.SEE):
        return []
    documents: dict[tuple[int, int], Document] = {}
    attachments = tx.attachments.list_shown(group_id, file_ids)
    # If a group has a file twice, its pinned or else its earliest place counts.
    attachments.sort(key=lambda attachment: (not attachment.is_pinned, attachment.at, attachment.subject))
    for document in _locate(tx, reader, attachments):
        if group_id in (None, document.group_id):
            documents.setdefault((document.group_id, document.file.id), document)
    return sorted(documents.values(), key=lambda document: (document.at, document.file.id), reverse=True)


def _locate(tx: Transaction, reader: Actor, attachments: list[Attachment]) -> Iterator[Document]:
    """Yields a document for each attachment that the reader may download."""

    @cache
    def map_output_groups() -> dict[int, int]:
        return {output.id: output.group_id for output in tx.outputs.list_latest()}

    for attachment in attachments:
        kind, number = split_key(attachment.subject)
        group_id = attachment.group_id or tx.groups.plenary.id
        if attachment.update_id:
            path = f"/updates/{attachment.update_id}"
        elif kind in (Key.OUTPUT, Key.TRANSLATION):
            group_id = map_output_groups()[int(number)]
            path = f"/outputs/{number}"
        elif kind == Key.VOTE:
            if not may_read_subject(tx, reader, attachment.subject):
                continue
            path = _find_vote_path(tx, reader, int(number))
        else:
            path = f"/meetings/{number if kind == Key.MEETING else attachment.meeting_id}"
        yield Document(
            attachment.file, attachment.subject, group_id, attachment.at, attachment.is_pinned, path
        )


def _find_vote_path(tx: Transaction, reader: Actor, vote_id: int) -> str:
    """A draft has a page only for those who prepare it. The others read it on its meeting's agenda."""
    vote = expect(tx.votes.get(vote_id))
    if not may_see_vote(tx, reader, vote) and vote.meeting_id:
        return f"/meetings/{vote.meeting_id}"
    return f"/drafts/{vote.id}" if vote.state is VoteState.DRAFT else f"/votes/{vote.id}"

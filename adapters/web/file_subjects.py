"""Looks up the subjects to which files can be attached, with their titles and pages.

A subject is an update, a reply, a version of an output, an agenda item, a vote or a meeting. It is
identified by a key such as "update:12", or "output:3:2" for version 2 of output 3.
"""

import re
from dataclasses import dataclass, replace

from adapters.web.visits import Visit
from bot.domain.files import MAX_ATTACHED_FILES
from bot.domain.groups.outputs import Translation
from bot.domain.keys import Key, split_key
from bot.domain.votes.votes import VoteState
from bot.facts.agenda import locate_background, was_discarded_unseen
from bot.groups.cards.replies import name_reply
from bot.groups.cards.updates import name_update
from bot.groups.cards.versions import name_translated_version
from bot.minutes.cards.item_names import name_item
from bot.ports import Transaction
from bot.views import plain
from bot.votes.cards.questions import describe_question
from bot.votes.lookup import may_see_vote

_KEY = re.compile(r"([a-z]+):([0-9]{1,9})(?::([0-9]{1,9}))?")
"""Matches "update:12" or "output:3:2". The groups are the kind, the number and the version."""


@dataclass(frozen=True, slots=True)
class FileSubject:
    key: str
    """For example "update:12". An agenda item for a vote has the key of that vote."""
    title: str
    page_path: str
    max_files: int = MAX_ATTACHED_FILES

    @property
    def kind(self) -> str:
        """The first part of the key, such as "update"."""
        return split_key(self.key)[0]


def find_subject(tx: Transaction, key: str, visit: Visit) -> FileSubject | None:
    """Returns the subject with this key, or None if it does not exist or the reader may not see it.

    The caller must have checked that the reader is a confirmed member.
    """
    if translation := Translation.parse(key):
        return _find_translation(tx, translation, visit)
    match = _KEY.fullmatch(key)
    if match is None:
        return None
    kind, number, version = match.groups()
    if kind == Key.OUTPUT:
        return _find_version(tx, int(number), int(version or 0), visit)
    finders = {
        Key.UPDATE: _find_update,
        Key.REMARK: _find_reply,
        Key.ITEM: _find_item,
        Key.VOTE: _find_vote,
        Key.MEETING: _find_meeting,
    }
    if kind not in finders or version:  # only outputs have versions in their keys
        return None
    find = finders[Key(kind)]
    return find(tx, int(number), visit)


def _find_update(tx: Transaction, number: int, visit: Visit) -> FileSubject | None:
    update = tx.updates.get(number)
    if update is None:
        return None
    return FileSubject(Key.UPDATE.of(number), name_update(tx, update, visit.l10n), f"/updates/{number}")


def _find_reply(tx: Transaction, number: int, visit: Visit) -> FileSubject | None:
    reply = tx.remarks.get(number)
    if reply is None or reply.update_id is None:
        return None
    return FileSubject(
        Key.REMARK.of(number), name_reply(tx, reply, visit.l10n), f"/updates/{reply.update_id}"
    )


def _find_version(tx: Transaction, number: int, version: int, visit: Visit) -> FileSubject | None:
    output = tx.outputs.get(number)
    if output is None or not output.has_version(version):
        return None
    title = visit.l10n.words("{title}, version {version}", title=output.title, version=version)
    return FileSubject(Key.OUTPUT.of(number, version), title, f"/outputs/{number}", max_files=1)


def _find_translation(tx: Transaction, translation: Translation, visit: Visit) -> FileSubject | None:
    version = _find_version(tx, translation.output_id, translation.version, visit)
    if version is None:
        return None
    return replace(version, key=translation.key, title=name_translated_version(tx, translation, visit.l10n))


def _find_item(tx: Transaction, number: int, visit: Visit) -> FileSubject | None:
    item = tx.agenda.get(number)
    if item is None:
        return None
    # The files belong to the item's background, its reading material. An item for a vote shares the vote's
    # background, so the owner is either the item or that vote.
    owner_kind, owner_id = locate_background(item)
    page = f"/meetings/{item.meeting_id}"
    return FileSubject(Key(owner_kind).of(owner_id), name_item(tx, item, visit.l10n), page)


def _find_vote(tx: Transaction, number: int, visit: Visit) -> FileSubject | None:
    vote = tx.votes.get(number)
    # "Discarded unseen" is a draft that was discarded when only its proposer had seen it. `find_asker`
    # returns the reader with their permissions.
    if vote is None or was_discarded_unseen(tx, vote) or not may_see_vote(tx, visit.find_asker(tx), vote):
        return None
    page = f"/drafts/{number}" if vote.state is VoteState.DRAFT else f"/votes/{number}"
    return FileSubject(Key.VOTE.of(number), plain(describe_question(vote.rule, visit.l10n)), page)


def _find_meeting(tx: Transaction, number: int, visit: Visit) -> FileSubject | None:
    meeting = tx.meetings.get(number)
    if meeting is None:
        return None
    return FileSubject(Key.MEETING.of(number), visit.l10n.title(meeting), f"/meetings/{number}")

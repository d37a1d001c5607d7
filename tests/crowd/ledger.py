"""Who may read which text. It is worked out from the changed rows, without asking Plenary's rules."""

from collections.abc import Iterator

from bot.domain.people.people import Member
from tests.crowd.crowd import Act, Crowd
from tests.crowd.founding import NAMES
from tests.crowd.screens import Person
from tests.crowd.world import Change
from tests.crowd.writing import find_places

Reasons = Iterator[tuple[str, str]]
"""Words, each with the reason why it must not be read."""

PRIVATE = ("updates", "remarks", "minutes", "minute_texts", "backgrounds", "enquiries", "files")
"""The tables of texts that no outsider may read, unless published minutes have them."""
_STANDS = "withdrawn_at IS NULL AND coalesce(hidden, '') = ''"
_STANDING = f"""
    SELECT text || coalesce(request, '') AS words FROM updates WHERE {_STANDS}
    UNION ALL SELECT text FROM remarks
        WHERE {_STANDS} AND (update_id IS NULL OR update_id IN (SELECT id FROM updates WHERE {_STANDS}))
    UNION ALL SELECT question || options FROM quick_polls
    UNION ALL SELECT name FROM files
    UNION ALL SELECT name FROM members"""
_DELETED_POLL = "removed from quick_polls"
_VOTES = "SELECT rule AS words FROM votes"
"""One chat message can be put to a poll and to a vote. The vote is a text of its own."""
_STRUCK = "struck from the minutes"
_DRAFTED = "removed after a version of the minutes"
_VERSIONS = "SELECT content AS words FROM note_versions"
_PUBLISHED = f"{_VERSIONS} JOIN notes USING (meeting_id) WHERE published_at"
_SENT = """
    SELECT text AS words FROM minuted_facts JOIN note_calls USING (meeting_id)
    UNION ALL SELECT text FROM minutes JOIN note_calls USING (meeting_id)"""
"""Voters read struck words until the correction is sent, and for good if it is discarded."""


class Ledger:
    def __init__(self, crowd: Crowd) -> None:
        self._world = crowd.world
        self._read = 0
        self._authors: dict[str, Person] = {}
        self._homes: dict[str, Change] = {}
        """where each place was stored first"""
        self._gone: dict[str, str] = {}

    def note_act(self, act: Act) -> None:
        for place in find_places(act.what, *act.touched.values()):
            self._authors.setdefault(place, act.person)
        self.note_changes()
        for place in act.edit.struck & self._homes.keys() if act.edit else ():
            if self._homes[place].new.get("kind") == "discussion":
                self._gone[place] = _STRUCK

    def note_changes(self) -> None:
        for change in self._world.changes[self._read :]:
            for place in find_places(change.new) if change.table in PRIVATE else ():
                if place not in self._homes or self._homes[place].table == "enquiries":
                    self._homes[place] = change
            self._gone |= self._list_removed(change)
        self._read = len(self._world.changes)

    def _list_removed(self, change: Change) -> Reasons:
        old, new = change.old, change.new
        if change.table == "members" and old.get("name") in NAMES and self._is_erased(old["id"]):
            yield old["name"].split()[-1], "erased name"
        is_removed = any(new.get(column) and not old.get(column) for column in ("hidden", "withdrawn_at"))
        if is_removed and change.table != "actions":  # its owner must learn which action was withdrawn
            yield from ((place, self._name_removal(place, change.table)) for place in find_places(old))
        if change.table == "files" and not new.get("name"):
            yield from ((place, "deleted file") for place in find_places(old.get("name")))
        if change.table == "note_versions" and not old:
            again = (place for place in find_places(new) if self._gone.get(place) == _DRAFTED)
            yield from ((place, "removed, and drafted again") for place in again)
        if change.table == "updates" and (new.get("hidden") or new.get("withdrawn_at")):
            replies = self._world.query("SELECT text FROM remarks WHERE update_id = ?", new["id"])
            yield from (
                (place, "reply to a removed update") for place in find_places(replies) - self._gone.keys()
            )

    def _name_removal(self, place: str, table: str) -> str:
        if self._contains(_PUBLISHED, place):
            return "removed after publication"
        return _DRAFTED if self._contains(_VERSIONS, place) else f"removed from {table}"

    def _is_erased(self, member_id: int) -> bool:
        return bool(self._world.query("SELECT 1 FROM erasures WHERE member_id = ? AND done_at", member_id))

    def _reads_drafts(self, member_id: int) -> bool:
        return bool(member_id and self._world.read(lambda tx: tx.people.member(member_id)).community_roles)

    def _contains(self, texts: str, word: str) -> bool:
        return bool(self._world.query(f"SELECT 1 FROM ({texts}) WHERE instr(words, ?)", word))

    def has_written(self, word: str, person: Person | None, member_id: int) -> bool:
        author = self._authors.get(word)
        is_author = author and (author is person or self._world.find_member_id(author) == member_id)
        return bool((member_id or person) and (is_author or (person and word in person.name)))

    def list_taken_back(self) -> set[str]:
        return {*self._gone}

    def list_gone(self, text: str, person: Person | None, member_id: int) -> Reasons:
        """What nobody but its author may read any more, unless another text or person has the same word."""
        for word, reason in [*self._gone.items()]:
            if word not in text or self.has_written(word, person, member_id):
                continue
            if reason == _STRUCK and self._reads_drafts(member_id):
                continue
            if reason == _STRUCK and self._contains(_SENT, word):
                continue
            if reason == _DELETED_POLL and self._contains(_VOTES, word):
                continue
            if self._contains(_STANDING, word):
                del self._gone[word]
            else:
                yield word, reason

    def list_forbidden(self, text: str, person: Person | None, member_id: int) -> Reasons:
        """The same with what a person has no right to read. Without a person it is a channel."""
        yield from self.list_gone(text, person, member_id)
        places = sorted(find_places(text) & self._homes.keys()) if person else ()
        member = self._world.read(lambda tx: tx.people.member(member_id)) if places and member_id else None
        for place in places:
            reason = self._deny(self._homes[place], person, member)
            if reason and not (self.has_written(place, person, member_id) or self._is_public(place)):
                yield place, reason

    def _is_public(self, place: str) -> bool:
        """Anybody may see the name of a group (RULES §7), also if a private text repeats it."""
        names = self._world.read(lambda tx: [group.entry.names for group in tx.groups.all()])
        return place in find_places(names) or self._contains(_PUBLISHED, place)

    def _deny(self, home: Change, person: Person, member: Member | None) -> str:
        if person.is_gone and person.platform != "mail":  # no platform reports a closed mailbox
            return "closed account"
        if member and (member.community_roles or member.id == home.new["member_id"]):
            return ""
        if home.table == "enquiries":
            return "a message to the secretariat"
        if not (member and member.is_in_community):
            return f"{home.table} for an outsider"
        if home.new.get("kind") == "discussion":
            sent = self._world.query("SELECT 1 FROM note_calls WHERE meeting_id = ?", home.new["meeting_id"])
            return "" if sent else "notes that were not sent round"
        return ""

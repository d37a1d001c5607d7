"""Which words only a private group may read. It is worked out from the rows, without asking the gate."""

from collections.abc import Iterator

from tests.crowd.crowd import Act, Crowd, list_facts
from tests.crowd.tap import Message
from tests.crowd.world import Change
from tests.crowd.writing import find_places

_IS_COMMON_UPDATE = "(kind IN ('report', 'entered') OR output_id IS NOT NULL)"
_OWN_VOTES = "(SELECT id, rule, iif(is_common, NULL, group_id) AS group_id FROM votes)"
_TEXTS = f"""
    SELECT group_id, 0 AS vote_id, text AS words FROM updates WHERE NOT {_IS_COMMON_UPDATE}
    UNION ALL SELECT group_id, 0, remarks.text FROM remarks JOIN updates ON updates.id = update_id
    UNION ALL SELECT group_id, vote_id, text FROM remarks JOIN {_OWN_VOTES} AS own ON own.id = vote_id
    UNION ALL SELECT group_id, id, rule FROM {_OWN_VOTES}
    UNION ALL SELECT group_id, 0, question || options FROM quick_polls
    UNION ALL SELECT group_id, 0, topic || place FROM calls
    UNION ALL SELECT group_id, 0, text FROM actions
    UNION ALL SELECT group_id, 0, name FROM files JOIN attachments ON file_id = files.id
        JOIN updates ON subject = 'update:' || updates.id WHERE NOT {_IS_COMMON_UPDATE}"""
_HOMES = f"""
    SELECT DISTINCT group_id, vote_id, private_since FROM ({_TEXTS})
    LEFT JOIN groups ON groups.id = group_id WHERE instr(words, ?)"""
_IS_INSIDE = """
    SELECT 1 FROM memberships WHERE group_id = ?1 AND member_id = ?2 AND until IS NULL
    UNION ALL SELECT 1 FROM seats WHERE group_id = ?1 AND ?2 IN (holder_id, stand_in_id)"""
_WAS_INSIDE_DURING_OPEN_VOTE = """
    SELECT 1 FROM votes JOIN memberships USING (group_id)
    WHERE votes.id = ?1 AND member_id = ?2 AND state IN ('open', 'suspended') AND until >= opened_at"""
_OWNER_OF_CHAT = """
    SELECT member_id FROM identities JOIN conversations ON conversations.id = conversation_id
    WHERE conversations.external = ? AND conversations.tenant = ?"""
_COMMON_TEXTS = (
    "agenda_items", "backgrounds", "groups", "mandates", "mandate_drafts", "meetings", "members", "minutes",
    "minute_texts", "minuted_facts", "note_versions", "organisations", "outputs", "proposals", "enquiries",
)  # fmt: skip
"""The tables whose texts are not limited to one group."""


class PrivateWords:
    def __init__(self, crowd: Crowd) -> None:
        self._world = crowd.world
        self._read = 0
        self._released: set[str] = set()
        """the words that got into a common text while not private, or through a person who saw them"""

    def note_changes(self, act: Act | None = None) -> None:
        seen = find_places(act.what, act.touched, act.offer, act.source.text) if act else set()
        for change in filter(_is_common, list_facts(self._world.changes[self._read :])):
            places = find_places(change.new) - self._released
            self._released |= {place for place in places if place in seen or not self._list_homes(place)}
        self._read = len(self._world.changes)

    def _list_homes(self, place: str) -> list[tuple[int, int]]:
        """The group and the vote of each text with this word. Empty unless all of them are private."""
        homes = self._world.query(_HOMES, place)
        return [home[:2] for home in homes] if all(private_since for _, _, private_since in homes) else []

    def _list_private(self, text: str) -> Iterator[tuple[str, list[tuple[int, int]]]]:
        if self._world.query("SELECT 1 FROM groups WHERE private_since"):
            for place in sorted(find_places(text) - self._released):
                if homes := self._list_homes(place):
                    yield place, homes

    def list_hidden_from_member(self, text: str, member_id: int) -> Iterator[str]:
        query = self._world.query
        for place, homes in self._list_private(text):
            if not any(
                query(_IS_INSIDE, group_id, member_id)
                or query(_WAS_INSIDE_DURING_OPEN_VOTE, vote_id, member_id)
                for group_id, vote_id in homes
            ):
                yield place

    def find_owner_of_chat(self, message: Message) -> int:
        """The member in whose chat with Plenary a message stands, such as a poll that was asked there."""
        key = message.address.conversation
        owners = self._world.query(_OWNER_OF_CHAT, key.id, key.tenant)
        return owners[0][0] if owners else 0

    def list_hidden_from_channel(self, message: Message) -> Iterator[str]:
        key = message.address.conversation
        linked = self._world.query(
            "SELECT follows FROM conversations WHERE external = ? AND tenant = ?", key.id, key.tenant
        )
        for place, homes in self._list_private(message.text):
            if not any((group_id,) in linked for group_id, _ in homes):
                yield place


def _is_common(change: Change) -> bool:
    is_report = change.table == "updates" and change.new.get("kind") in ("report", "entered")
    return is_report or change.table in _COMMON_TEXTS

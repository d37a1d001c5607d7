"""Reads who is on the voter lists of open votes, and in each attendance."""

from collections import defaultdict
from dataclasses import dataclass

from tests.crowd.world import World

_ROLLS = """
    WITH units AS (
        SELECT vote_id, group_id, unit, substr(unit, 1, 1) AS kind, CAST(substr(unit, 2) AS INTEGER) AS number
        FROM rolls JOIN votes ON votes.id = vote_id
        WHERE state IN ('open', 'suspended') AND (
            (vote_id, unit) IN (SELECT vote_id, unit FROM ballots)
            OR (vote_id, unit) NOT IN (SELECT vote_id, unit FROM steps WHERE kind IN ('merged', 'recused'))
        )
    )
    SELECT vote_id, unit, number, TRUE FROM units WHERE kind = 'm'
    UNION SELECT vote_id, unit, holder_id, FALSE
        FROM units JOIN seats ON seats.id = number WHERE units.kind = 's'
    UNION SELECT vote_id, unit, coalesce(person_id, member_id), person_id NOT NULL
        FROM units JOIN organisations ON organisations.id = number
        LEFT JOIN delegations ON organisation_id = number AND rank = 'delegate' AND until IS NULL
            AND coalesce(delegations.group_id, units.group_id) = units.group_id
        WHERE units.kind = 'o'"""
_PERSON = (
    "iif(person_id, 'o' || organisation_id, 'm' || member_id) AS place, coalesce(person_id, member_id) AS who"
)
_ORGANISATION = "JOIN organisations ON organisations.id = organisation_id"
_QUERIES = {
    "the voter list of vote": _ROLLS,
    "the attendance of session": f"""
        SELECT session_id, place, who, TRUE FROM (
            SELECT session_id, {_PERSON}, presence, max(marks.id) FROM marks {_ORGANISATION} GROUP BY 1, 2
        ) WHERE presence != 'absent'""",
    "the sign-ups of meeting": f"SELECT meeting_id, {_PERSON}, TRUE FROM registrations {_ORGANISATION}",
    "the attendance of call": f"SELECT call_id, {_PERSON}, TRUE FROM call_presences {_ORGANISATION}",
}


@dataclass(frozen=True)
class Place:
    key: str
    profile: int
    is_personal: bool
    """A seat or an organisation's vote is not: one profile may hold several, and votes for one of them."""


def read_lists(world: World) -> dict[tuple[str, int], list[Place]]:
    """The places on each list, by the list's kind and number."""
    lists = defaultdict(list)
    for kind, query in _QUERIES.items():
        for number, key, profile, is_personal in world.query(query):
            if profile:
                lists[kind, number].append(Place(key, profile, bool(is_personal)))
    return lists

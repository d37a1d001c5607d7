"""Answers who has given a proxy for a meeting, and for whom it applies now or in a vote (RULES §3).

`bot.domain.meetings.proxies` has the rules and defines the terms.
"""

from collections.abc import Iterable, Mapping

from bot.domain.expecting import expect
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.proxies import Proxy, Representation, Room, select_proxies
from bot.domain.people.delegations import organisation_unit, read_unit_id
from bot.domain.profiles import Profile, Secrecy
from bot.domain.votes.rule import takes_proxies
from bot.domain.votes.votes import Vote
from bot.facts.closed_accounts import list_locked_out_units
from bot.facts.hall import list_present_now
from bot.facts.lookalikes import has_account
from bot.facts.meetings import find_current_meeting
from bot.facts.usage import allows_proxies
from bot.ports import Transaction


def list_current_proxies(tx: Transaction, meeting_id: int) -> list[Proxy]:
    return [proxy for proxy in tx.proxies.of_meeting(meeting_id) if proxy.ended_at is None]


def list_minuted_proxies(tx: Transaction, meeting_id: int) -> list[Proxy]:
    """Returns the current proxies, and those that have ended after they were used in a vote."""
    return [proxy for proxy in tx.proxies.of_meeting(meeting_id) if proxy.ended_at is None or proxy.was_used]


def find_given_proxy(tx: Transaction, meeting_id: int, giver_id: int) -> Proxy | None:
    given = [proxy for proxy in list_current_proxies(tx, meeting_id) if proxy.giver_id == giver_id]
    return given[-1] if given else None


def list_held_proxies(tx: Transaction, meeting_id: int, holder_id: int) -> list[Proxy]:
    return [proxy for proxy in list_current_proxies(tx, meeting_id) if proxy.holder_id == holder_id]


def list_voter_ids(tx: Transaction) -> frozenset[int]:
    """Returns the ids of a club's members who can vote now."""
    locked_out = list_locked_out_units(tx)
    return frozenset(
        membership.person_id
        for membership in tx.organisations.all_listed()
        if membership.person_id and membership.votes and organisation_unit(membership.id) not in locked_out
    )


def to_member_ids(tx: Transaction, membership_ids: Iterable[int]) -> frozenset[int]:
    """A club stores each membership as an organisation, and marks and rolls refer to that."""
    return frozenset(filter(None, (tx.organisations.get(number).person_id for number in membership_ids)))


def find_representation(tx: Transaction, meeting: Meeting, *, is_secret: bool = False) -> Representation:
    """Returns the proxies that would apply in a vote of those present that opened now."""
    proxies = list_current_proxies(tx, meeting.id) if allows_proxies(tx) else ()
    if not proxies:
        return Representation()
    voters = list_voter_ids(tx)
    present = voters & to_member_ids(tx, list_present_now(tx, meeting))
    # In an open vote, a secretary enters the ballot of somebody without an account instead.
    present_givers = tx.people.list_by_ids(present & {p.giver_id for p in proxies}) if is_secret else ()
    unable = frozenset(member.id for member in present_givers if not has_account(tx, member))
    return select_proxies(proxies, Room(voters, present, unable), tx.community.proxies)


def find_profile_representation(tx: Transaction, profile: Profile) -> Representation:
    """Returns the proxies that would apply in a vote with this profile that opened now."""
    meeting = find_current_meeting(tx) if takes_proxies(profile) else None
    if meeting is None:
        return Representation()
    return find_representation(tx, meeting, is_secret=profile.secrecy is not Secrecy.OPEN)


def find_member_unit(tx: Transaction, member_id: int) -> str:
    """Returns the id under which a club's member is on a roll."""
    return organisation_unit(expect(tx.people.member(member_id).organisation_id))


def map_holders(tx: Transaction, vote: Vote) -> Mapping[str, int]:
    """Returns the holder's member id for each unit that was represented when the vote opened."""
    return tx.vote_history.map_proxy_holders(vote.id) if takes_proxies(vote.rule) else {}


def map_lasting_proxies(tx: Transaction, vote: Vote) -> dict[str, Proxy]:
    """Returns, by the giver's unit, the proxies that applied when the vote opened and have not ended."""
    holders = map_holders(tx, vote)
    if not holders:
        return {}
    earlier = {
        (proxy.giver_id, proxy.holder_id): proxy
        for proxy in list_current_proxies(tx, expect(vote.meeting_id))
        if proxy.given_at <= expect(vote.opened_at)
    }
    pairs = {
        unit: (tx.organisations.get(read_unit_id(unit)).person_id or 0, holder_id)
        for unit, holder_id in holders.items()
    }
    return {unit: earlier[pair] for unit, pair in pairs.items() if pair in earlier and pair[0] != pair[1]}

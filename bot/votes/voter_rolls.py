"""Works out who may vote in a vote that opens now.

The roll depends on the vote's `Profile`. Previews show the roll, and opening the vote freezes it.

A profile's `body` says who votes: the whole community (`PLENARY`), a group's organisations (`GROUP`), their
representatives as individuals (`PERSONS`), or the holders of a board's seats (`SEATS`). In a group, a unit
must have been represented for at least `profile.joined_for`.
"""

from collections.abc import Mapping, Sequence

from bot.domain.elections.seats import is_in_constituency
from bot.domain.expecting import expect
from bot.domain.groups.memberships import Membership
from bot.domain.people.delegations import read_unit_id
from bot.domain.people.organisations import Organisation
from bot.domain.profiles import Body, Electorate, Profile
from bot.domain.votes import rolls
from bot.domain.votes.votes import Unit, Vote
from bot.facts.closed_accounts import list_locked_out_units
from bot.facts.elections import find_constituency
from bot.facts.proxies import find_profile_representation
from bot.facts.standing import list_inactive_organisations
from bot.facts.vote_lookalikes import SecondProfile, drop_second_profiles, find_second_profiles
from bot.facts.votes import find_voting_unit, list_plenary_units
from bot.ports import Transaction


def build_roll(tx: Transaction, vote: Vote, profile: Profile) -> tuple[Unit, ...]:
    """Returns the roll that the vote would have if it opened now."""
    return drop_second_profiles(tx, _list_units_of_vote(tx, vote, profile))


def list_second_profiles(tx: Transaction, vote: Vote, profile: Profile) -> list[SecondProfile]:
    """Returns the members whom `build_roll` leaves out, because they may be the same person as a voter."""
    return find_second_profiles(tx, _list_units_of_vote(tx, vote, profile))


def _list_units_of_vote(tx: Transaction, vote: Vote, profile: Profile) -> tuple[Unit, ...]:
    units = _list_units_with_lookalikes(tx, vote.group_id, vote.meeting_id, profile)
    if profile.people and tx.minutes.find_by_consensus_call(vote.id):  # members without a vote can object too
        units += tuple(rolls.as_unit(one) for one in tx.organisations.all_listed() if not one.votes)
    if profile.body in (Body.PERSONS, Body.SEATS):
        return units
    return _limit_to_electorate(tx, vote, units, tx.organisations.by_id())


def list_eligible_units(
    tx: Transaction, group_id: int, meeting_id: int | None, profile: Profile
) -> tuple[Unit, ...]:
    """Returns the units that could vote now under this profile."""
    return drop_second_profiles(tx, _list_units_with_lookalikes(tx, group_id, meeting_id, profile))


def _list_units_with_lookalikes(
    tx: Transaction, group_id: int, meeting_id: int | None, profile: Profile
) -> tuple[Unit, ...]:
    if profile.body is Body.PLENARY:
        units = list_plenary_units(tx, profile.roll, meeting_id)
        units += tuple(unit for unit in _list_represented_units(tx, profile) if unit not in units)
    elif profile.body is Body.SEATS:
        units = tuple(tx.seats.voting_units(group_id))
    else:
        units = _build_group_roll(tx, group_id, profile)
    # A club leaves out members who may have left and can no longer sign in.
    locked_out = list_locked_out_units(tx)
    return tuple(unit for unit in units if unit.id not in locked_out)


def _list_represented_units(tx: Transaction, profile: Profile) -> list[Unit]:
    proxies = find_profile_representation(tx, profile).applying
    givers = tx.people.list_by_ids([proxy.giver_id for proxy in proxies]) if proxies else ()
    return [find_voting_unit(tx, expect(giver.organisation_id)) for giver in givers]


def list_group_units(tx: Transaction, group_id: int) -> tuple[Unit, ...]:
    """Returns the roll that a group's vote would have under its usual rules, if it opened now."""
    profiles = (profile for profile in tx.community.profiles if profile.body in (Body.GROUP, Body.PERSONS))
    usual_profile = next(profiles, None)
    return drop_second_profiles(tx, _build_group_roll(tx, group_id, usual_profile)) if usual_profile else ()


def _build_group_roll(tx: Transaction, group_id: int, profile: Profile) -> tuple[Unit, ...]:
    memberships = _list_voting_members(tx, group_id)
    inactive = list_inactive_organisations(tx, group_id)
    if profile.body is Body.GROUP:
        return rolls.build_group_roll(
            memberships, tx.organisations.by_id(), tx.now, profile.joined_for, inactive
        )
    names = {m.member_id: tx.people.member(m.member_id).name for m in memberships}
    return rolls.build_persons_roll(memberships, names, tx.now, profile.joined_for, inactive)


def _list_voting_members(tx: Transaction, group_id: int) -> list[Membership]:
    """Returns the group's memberships, except those of organisations whose category has no vote in groups."""
    organisations = tx.organisations.by_id()
    memberships = tx.memberships.of_group(group_id)
    return [m for m in memberships if tx.community.has_group_vote(organisations[m.organisation_id])]


def _limit_to_electorate(
    tx: Transaction, vote: Vote, units: tuple[Unit, ...], organisations: Mapping[int, Organisation]
) -> tuple[Unit, ...]:
    """Keeps only the units in the seat's constituency, if the vote is for an election that requires it.

    The constituency is the set of organisations that the seat represents.
    """
    election = tx.elections.of_vote(vote.id)
    if election is None or election.rules.voters is Electorate.ALL:
        return units
    constituency = find_constituency(tx, election)
    return tuple(
        unit for unit in units if is_in_constituency(organisations[read_unit_id(unit.id)], constituency)
    )


def list_units_without_voter(tx: Transaction, vote: Vote, units: Sequence[Unit]) -> tuple[Unit, ...]:
    """Returns the units that have nobody who can cast their ballot."""
    return tuple(unit for unit in units if not tx.voters.of_unit(vote, unit.id))

"""Queries about votes: which are open, and who can still vote or object.

A vote's `rule.body` says who votes: the whole plenary, the organisations in a `GROUP`, the holders of seats,
or a group's representatives as `PERSONS`. A `Step` is one event in its history.

People vote for a unit with a rank: the delegate's ballot counts, and the alternate's only if the delegate
casts none. A unit can recuse itself because of a conflict of interest.

A consensus call is a vote without ballots, which is agreed unless a unit objects.
"""

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime, timedelta

from bot.domain.expecting import expect
from bot.domain.groups.groups import LEAD_ROLES, Role
from bot.domain.people.delegations import Rank, organisation_unit, read_unit_id
from bot.domain.people.people import Member
from bot.domain.policy import Target
from bot.domain.profiles import Body, Kind, Roll
from bot.domain.prompts.prompts import FINAL_DAY_WINDOW
from bot.domain.votes.ballots import select_counting_ballots
from bot.domain.votes.consensus import ConsensusCall, is_outage_extension, replay_call
from bot.domain.votes.history import (
    CertificationState,
    Step,
    StepKind,
    determine_certification_state,
    is_final,
    list_open_challenges,
)
from bot.domain.votes.quick_polls import QuickPoll
from bot.domain.votes.quorum import count_ballots_to_quorum
from bot.domain.votes.rolls import as_unit, build_members_roll, build_plenary_roll, find_top_organisation
from bot.domain.votes.votes import OUTAGE_THRESHOLD, Ballot, Unit, Vote, VoteState
from bot.facts.addresses import is_reachable
from bot.facts.closed_accounts import list_locked_out_units
from bot.facts.groups import list_groups_of
from bot.facts.hall import list_present_now
from bot.facts.meetings import find_current_meeting
from bot.facts.vote_lookalikes import drop_second_profiles
from bot.ports import Transaction
from bot.views import Person, Span, Strong

GROUP_NOTICE_KIND = "group-vote"
"""The name of the notification that tells a group's members about a vote.

It is for a vote in which they are not asked to vote.
"""


def read_vote(tx: Transaction, vote_id: int) -> Vote:
    """Returns the current state of a vote that is known to exist."""
    return expect(tx.votes.get(vote_id))


def lock_vote(tx: Transaction, vote_id: int) -> Vote:
    """Locks a vote that is known to exist, so that nobody else changes it, and returns it."""
    return expect(tx.votes.lock(vote_id))


def is_open(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote accepts ballots now, or a consensus call accepts objections."""
    return vote.state is VoteState.OPEN and tx.now < read_consensus_call(tx, vote).ends_at


def find_open_vote(tx: Transaction, vote_id: int) -> Vote | None:
    vote = tx.votes.get(vote_id)
    return vote if vote and is_open(tx, vote) else None


def is_ready_to_certify(tx: Transaction, vote: Vote) -> bool:
    """Whether a result can be made final now."""
    state = determine_certification_state(vote, tx.vote_history.steps(vote.id), tx.now)
    return state is CertificationState.READY


def list_open_votes(tx: Transaction) -> Sequence[Vote]:
    """Returns the open votes, in the order in which they close."""
    return [vote for vote in tx.votes.list_in_state(states=(VoteState.OPEN,)) if is_open(tx, vote)]


POLL_RESULT_LIFETIME = timedelta(days=7)
"""How long the result of a poll is shown on the web."""


def list_group_polls(tx: Transaction, member: Member) -> Sequence[QuickPoll]:
    """Returns the open and recently closed polls in a member's groups, the latest first."""
    group_ids = {group.id for group in list_groups_of(tx, member)}
    return tx.quick_polls.list_of_groups(group_ids, tx.now - POLL_RESULT_LIFETIME)


def find_voting_unit(tx: Transaction, organisation_id: int) -> Unit:
    """Returns the unit that votes for an organisation: itself or its topmost parent."""
    return as_unit(find_top_organisation(organisation_id, tx.organisations.by_id()))


def find_own_ballot(tx: Transaction, vote: Vote, unit: Unit, rank: Rank) -> Ballot | None:
    """Returns the unit's current ballot of this rank, if any."""
    return next((ballot for ballot in tx.ballots.of_unit(vote.id, unit.id) if ballot.rank is rank), None)


def find_counting_ballot(tx: Transaction, vote: Vote, unit: Unit) -> Ballot | None:
    """Returns the ballot that counts for a unit: the delegate's, otherwise the alternate's."""
    return select_counting_ballots(tx.ballots.of_unit(vote.id, unit.id)).get(unit.id)


def find_predecessor(tx: Transaction, vote: Vote, ballot: Ballot) -> Member | None:
    """Returns the member who cast a ballot, if they no longer vote for its unit.

    Their ballot counts until their successor replaces it.
    """
    voters = tx.voters.of_unit(vote, ballot.unit)
    is_still_voter = any(member_id == ballot.member_id and rank == ballot.rank for member_id, rank in voters)
    if ballot.is_recorded or is_still_voter:  # a recorded ballot was entered by a secretary
        return None
    return tx.people.member(ballot.member_id)


def count_voting_members(tx: Transaction) -> int:
    """Returns how many units could vote if all members were asked now.

    Club members who are locked out, because their account was closed, do not count. Lookalikes count once.
    """
    locked_out = list_locked_out_units(tx)
    units = list_plenary_units(tx, Roll.EVERYBODY, meeting_id=None)
    return len(drop_second_profiles(tx, [unit for unit in units if unit.id not in locked_out]))


def list_units_without_ballot(tx: Transaction, vote: Vote) -> list[Unit]:
    """Returns the units on the roll that have not voted and are not excluded."""
    answered = tx.ballots.list_units_that_voted(vote.id) | list_excluded_units(tx, vote)
    return [unit for unit in tx.rolls.of_vote(vote.id) if unit.id not in answered]


def list_excluded_units(tx: Transaction, vote: Vote) -> frozenset[str]:
    """Returns the units on the roll that do not count: they are recused, or a merge has removed them."""
    return tx.ballots.list_recused_units(vote.id) | tx.vote_history.read_merged_places(vote.id).removed


def map_organisation_units(tx: Transaction, vote: Vote, organisation_ids: Iterable[int]) -> dict[int, str]:
    """Returns the id of the unit that votes for each of these organisations in this vote.

    That is its topmost parent, or the place that a club's member has inherited in a merge of profiles.
    """
    organisations = tx.organisations.by_id()
    inherited = tx.vote_history.read_merged_places(vote.id).inherited
    return {
        organisation_id: inherited.get(organisations[organisation_id].person_id or 0)
        or organisation_unit(find_top_organisation(organisation_id, organisations).id)
        for organisation_id in organisation_ids
    }


def is_unit_recused(tx: Transaction, vote: Vote, unit: Unit) -> bool:
    return vote.rule.recusal and unit.id in tx.ballots.list_recused_units(vote.id)


def find_casting_unit(tx: Transaction, vote: Vote, member_id: int) -> tuple[Unit, Rank] | None:
    """Returns the unit and rank with which a member can vote, or None if they have none or it is recused."""
    unit_and_rank = tx.voters.find_unit_of(vote, member_id)
    if unit_and_rank is None:
        return None
    unit, _ = unit_and_rank
    return None if is_unit_recused(tx, vote, unit) else unit_and_rank


def find_silent_unit(tx: Transaction, vote: Vote, unit_id: str) -> Unit | None:
    """Returns the unit with this id if it is on the roll, has not voted and is not excluded."""
    if tx.ballots.of_unit(vote.id, unit_id) or unit_id in list_excluded_units(tx, vote):
        return None
    return tx.rolls.get_unit(vote.id, unit_id)


def list_voters(tx: Transaction, vote: Vote, unit_id: str) -> Iterator[tuple[Member, datetime]]:
    """Yields the voters of a unit, the delegate first, each with the time from which they are asked to vote.

    The alternate is asked on the last day, or from the beginning if no message can reach the delegate.
    """
    opened_at = vote.opened_at or tx.now
    earlier_voters: list[Member] = []
    for member_id, _ in tx.voters.of_unit(vote, unit_id):
        member = tx.people.member(member_id)
        # The first voter is always asked, and the others only if they are not away.
        if not earlier_voters or not member.find_absence_end(tx.now):
            is_earlier_voter_reachable = any(is_reachable(tx, voter) for voter in earlier_voters)
            asked_from = vote.closes_at - FINAL_DAY_WINDOW if is_earlier_voter_reachable else opened_at
            yield member, asked_from
        earlier_voters.append(member)


def is_asked_to_vote(tx: Transaction, vote: Vote, unit: Unit, member: Member) -> bool:
    """Whether the time has come from which this member is asked to vote for the unit."""
    return any(m.id == member.id and since <= tx.now for m, since in list_voters(tx, vote, unit.id))


def count_missing_ballots(tx: Transaction, vote: Vote) -> int:
    """Returns how many ballots an open vote lacks for its quorum, or 0 if that is only known at the close."""
    turnout = tx.ballots.count_turnout(vote.id)
    return count_ballots_to_quorum(vote.rule.quorum, turnout.eligible, turnout.cast)


def find_opener_id(tx: Transaction, vote: Vote) -> int:
    """Returns the id of the member who opened a vote, or of its mover if it opened automatically."""
    opener_ids = (s.member_id for s in tx.vote_history.steps(vote.id) if s.kind is StepKind.OPENED)
    return next((m for m in opener_ids if m is not None), vote.mover_id)


def has_missed_both_deadlines(tx: Transaction, vote: Vote) -> bool:
    """Whether a consensus call was extended after an outage, and Plenary was down at the new deadline too."""
    call = read_consensus_call(tx, vote)
    # `returned_at` is when Plenary came back from an outage in which it missed the first deadline.
    if not call.returned_at or not vote.closed_at:
        return False
    # A call that closed long after its new deadline shows that Plenary was down then too.
    closing_delay = vote.closed_at - call.ends_at
    return closing_delay > OUTAGE_THRESHOLD


def was_extended_after_outage(tx: Transaction, vote: Vote) -> bool:
    return any(map(is_outage_extension, tx.vote_history.steps(vote.id)))


def list_extensions(tx: Transaction, vote: Vote) -> list[Step]:
    """Returns the extensions of a vote's deadline, oldest first."""
    return [step for step in tx.vote_history.steps(vote.id) if step.kind is StepKind.EXTENDED]


def read_consensus_call(tx: Transaction, vote: Vote) -> ConsensusCall:
    """Returns the state of a consensus call: its objections and when it ends.

    It works for any vote. For other kinds there are no objections, and `ends_at` is the vote's deadline.
    """
    steps = tx.vote_history.steps(vote.id) if vote.rule.kind is Kind.CONSENSUS else ()
    return replay_call(vote.closes_at, steps)


def find_represented_unit(tx: Transaction, vote: Vote, member: Member) -> Unit | None:
    """Returns the unit for which a member may object, as its voter or as its representative in the group."""
    if unit_and_rank := tx.voters.find_unit_of(vote, member.id):
        own_unit, _ = unit_and_rank
        return own_unit
    if vote.rule.body != Body.GROUP:
        return None
    organisations = tx.organisations.by_id()
    represented = {
        organisation_unit(find_top_organisation(m.organisation_id, organisations).id)
        for m in tx.memberships.of_member(member.id)
        if m.group_id == vote.group_id and m.role is Role.REPRESENTATIVE
    }
    return next((unit for unit in tx.rolls.of_vote(vote.id) if unit.id in represented), None)


def list_people_on_roll(tx: Transaction, vote: Vote, units: Sequence[Unit] | None = None) -> list[Member]:
    """Returns the voters of all units on the roll, and the representatives who may object for them.

    A draft has no roll yet, so its `units` must be given.
    """
    units = tx.rolls.of_vote(vote.id) if units is None else units
    member_ids = [member_id for unit in units for member_id, _ in tx.voters.of_unit(vote, unit.id)]
    if vote.rule.body == Body.GROUP:
        unit_ids = {unit.id for unit in units}
        organisations = tx.organisations.by_id()
        for membership in tx.memberships.of_group(vote.group_id):
            top = find_top_organisation(membership.organisation_id, organisations)
            if membership.role is Role.REPRESENTATIVE and organisation_unit(top.id) in unit_ids:
                member_ids.append(membership.member_id)
    return [tx.people.member(member_id) for member_id in dict.fromkeys(member_ids)]


def list_asked_member_ids(tx: Transaction, vote: Vote, units: Sequence[Unit] | None = None) -> set[int]:
    """Returns the ids of the members who are asked by now to vote, or to object.

    A draft has no roll yet, so its `units` must be given.
    """
    units = tx.rolls.of_vote(vote.id) if units is None else units
    if vote.rule.kind is Kind.CONSENSUS:
        return {member.id for member in list_people_on_roll(tx, vote, units)}
    voters = (voter for unit in units for voter in list_voters(tx, vote, unit.id))
    return {member.id for member, since in voters if since <= tx.now}


def find_who_may_withdraw(tx: Transaction, vote: Vote, objection: Step) -> Target:
    """Returns the people who may withdraw an objection, as the `Target` of a permission check.

    These are the member who objected, while they still act for the unit, and the unit's delegate.
    """
    member_id = expect(objection.member_id)
    unit = find_represented_unit(tx, vote, tx.people.member(member_id))
    still_acts_for_unit = unit is not None and unit.id == objection.unit
    objector_id = member_id if still_acts_for_unit else None
    voters = tx.voters.of_unit(vote, objection.unit)
    delegate_ids = frozenset(voter_id for voter_id, rank in voters if rank is Rank.DELEGATE)
    return Target(member_id=objector_id, voters=delegate_ids)


def list_objectors(tx: Transaction, vote: Vote, objection: Step) -> set[int]:
    """Returns the ids of the members who may withdraw an objection."""
    target = find_who_may_withdraw(tx, vote, objection)
    return {member_id for member_id in (target.member_id, *target.voters) if member_id is not None}


def list_possible_movers(tx: Transaction, vote: Vote) -> list[int]:
    """Returns the ids of the members who can put a consensus call to a vote.

    These are the call's opener and the group's leads.
    """
    leads = (m.member_id for m in tx.memberships.of_group(vote.group_id) if m.role in LEAD_ROLES)
    return [find_opener_id(tx, vote), *leads]


def list_plenary_units(tx: Transaction, roll: Roll, meeting_id: int | None) -> tuple[Unit, ...]:
    """Returns the units that would be on the roll of a plenary vote that opened now.

    `roll` says who is eligible: those who signed up for the meeting, those who are present, or everybody. If
    nobody is known to be present, everybody is eligible.
    """
    organisations = tx.organisations.by_id()
    if roll is Roll.SIGNED_UP:
        return build_plenary_roll(tx.sign_ups.registrations(meeting_id or 0), organisations)
    meeting = find_current_meeting(tx) if roll is Roll.PRESENT else None
    in_room = list_present_now(tx, meeting) if meeting else ()
    return build_members_roll(in_room or organisations, organisations)


def name_unit(tx: Transaction, vote: Vote, unit_id: str) -> Span:
    """Returns the name of a unit on the roll.

    A person's name carries their member id, so that texts for visitors can leave it out.
    """
    name = expect(tx.rolls.get_unit(vote.id, unit_id)).name
    if not vote.rule.people:  # the community's members are organisations
        return Strong(name)
    # This is the id of a member, or of the organisation as which a club stores that member.
    number = read_unit_id(unit_id)
    member_id = number if vote.rule.body == Body.PERSONS else tx.organisations.get(number).person_id
    return Person(name, member_id=member_id)


def is_challenged(tx: Transaction, vote: Vote) -> bool:
    """Whether a challenge to the vote's result is pending."""
    may_change = vote.state is VoteState.CLOSED and not is_final(vote)
    return may_change and bool(list_open_challenges(tx.vote_history.steps(vote.id)))


def find_draft_command(tx: Transaction, draft: Vote) -> tuple[str, str]:
    """Returns the name and the argument of the command that shows a draft.

    An election shows its own drafts.
    """
    election = tx.elections.of_vote(draft.id)
    return ("election", str(election.id)) if election else ("drafts", str(draft.id))


def has_joined_during(tx: Transaction, vote: Vote, member: Member) -> bool:
    """Whether the member joined the vote's group after it opened, and so has no place on its roll."""
    memberships = [m for m in tx.memberships.of_member(member.id) if m.group_id == vote.group_id]
    if not any(m.role is Role.REPRESENTATIVE for m in memberships):  # an observer has no place anyway
        return False
    if vote.opened_at is None or min(m.since for m in memberships) <= vote.opened_at:
        return False
    if vote.rule.body not in (Body.GROUP, Body.PERSONS) or member.organisation_id is None:
        return False
    is_represented = find_voting_unit(tx, member.organisation_id).id in vote.rule.units
    return not is_represented and tx.voters.find_unit_of(vote, member.id) is None

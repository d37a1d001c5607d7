"""Decides whether a meeting has reached a vote's agenda item, who votes then, and for how long.

A club's meeting can end a vote or election that opened at its own agenda item (RULES §4). The vote's
`Rule.room_minutes` is the number of minutes that it must stay open first. 0 means that the meeting cannot end
it. Any other such vote is for those who are present, unless its item `asks_everybody`.

A show of hands is a vote of a "room profile", which is so short that it is held in the room anyway.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from math import ceil

from bot.domain.elections.elections import Election, ElectionState
from bot.domain.expecting import expect
from bot.domain.meetings.agenda import Item, SourceKind
from bot.domain.meetings.meeting_progress import can_be_edited, is_under_way
from bot.domain.meetings.meetings import Meeting
from bot.domain.profiles import Body, Kind, Profile, Roll
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.agenda import find_item_time, list_agenda_items
from bot.facts.elections import list_current_votes
from bot.facts.hall import MAX_SHOW_OF_HANDS_WINDOW, is_room_profile, list_present_now
from bot.facts.meetings import read_meeting
from bot.facts.routine import find_vote_item
from bot.facts.votes import read_vote
from bot.ports import Transaction

MIN_ITEM_VOTE_DURATION = timedelta(minutes=15)


def find_running_meeting(tx: Transaction, vote: Vote) -> Meeting | None:
    """Returns the vote's meeting if it is under way."""
    meeting = tx.meetings.get(vote.meeting_id) if vote.meeting_id else None
    return meeting if meeting and is_under_way(meeting, tx.now) else None


def choose_room_minutes(tx: Transaction, vote: Vote) -> int:
    """Returns `Rule.room_minutes` for a vote that opens now.

    It is 0 unless the meeting has reached the vote's own item.
    """
    minutes = _calculate_room_minutes(tx, vote.rule.profile)
    meeting = find_running_meeting(tx, vote) if minutes else None
    if meeting is None:
        return 0
    item = find_own_item(tx, vote)
    has_reached_item = item and find_item_time(tx, meeting, item.id) <= tx.now
    return minutes if has_reached_item else 0


def find_own_item(tx: Transaction, vote: Vote) -> Item | None:
    """Returns the agenda item of a vote or of its election, if it has one."""
    election = tx.elections.of_vote(vote.id)
    if election and election.item_id:
        return tx.agenda.get(election.item_id)
    meeting = tx.meetings.get(vote.meeting_id) if vote.meeting_id else None
    return find_vote_item(list_agenda_items(tx, meeting), vote) if meeting else None


def is_for_those_present(tx: Transaction, draft: Vote) -> bool:
    """Whether a club's draft is meant for those who are present at its agenda item."""
    if not _suits_room(tx, draft.rule.profile):
        return False
    item = find_own_item(tx, draft)
    if item is None or item.asks_everybody:
        return False
    return can_be_edited(read_meeting(tx, item.meeting_id), tx.now)


def is_item_for_those_present(tx: Transaction, item: Item) -> bool:
    """Whether the vote or election of an item is, or will be, for those who are present."""
    votes, election = _find_business(tx, item)
    if election:
        return _suits_room(tx, election.profile) and not item.asks_everybody
    return any(
        vote.rule.roll is Roll.PRESENT if vote.opened_at else is_for_those_present(tx, vote) for vote in votes
    )


def is_election_for_those_present(tx: Transaction, election: Election) -> bool:
    """Whether an election that still takes nominations is meant for those who are present at its item."""
    is_coming = election.state is ElectionState.NOMINATING and election.item_id
    item = tx.agenda.get(expect(election.item_id)) if is_coming else None
    return item is not None and is_item_for_those_present(tx, item)


def _suits_room(tx: Transaction, profile_slug: str) -> bool:
    profile = tx.community.find_profile(profile_slug)
    return bool(profile and profile.roll is Roll.EVERYBODY and _calculate_room_minutes(tx, profile_slug))


def fit_profile(tx: Transaction, draft: Vote, profile: Profile) -> Profile:
    """Returns the profile with the roll that applies if the draft opens now.

    If nobody is known to be present, a vote that is meant for those present asks all members.
    """
    if not (is_for_those_present(tx, draft) and choose_room_minutes(tx, draft)):
        return profile
    is_anybody_present = bool(list_present_now(tx, expect(find_running_meeting(tx, draft))))
    return replace(profile, roll=Roll.PRESENT) if is_anybody_present else profile


def find_room_deadline(tx: Transaction, draft: Vote, profile: Profile) -> datetime | None:
    """Returns when a draft closes if it opens now for those present at its item, and otherwise None."""
    if fit_profile(tx, draft, profile) == profile:
        return None
    meeting = expect(find_running_meeting(tx, draft))
    return max(meeting.ends_at, tx.now + timedelta(minutes=choose_room_minutes(tx, draft)))


def is_before_item(tx: Transaction, vote: Vote) -> bool:
    """Whether a vote has an item of its own that its meeting has not reached yet."""
    meeting = tx.meetings.get(vote.meeting_id) if vote.meeting_id else None
    if meeting is None or not (meeting.is_ahead(tx.now) or is_under_way(meeting, tx.now)):
        return False
    item = find_vote_item(list_agenda_items(tx, meeting), vote)
    return item is not None and tx.now < find_item_time(tx, meeting, item.id)


def predict_room_minutes(tx: Transaction, item: Item) -> int:
    """Returns `Rule.room_minutes` of an item's vote or election, even before it opens."""
    votes, election = _find_business(tx, item)
    if election:
        return _calculate_room_minutes(tx, election.profile)
    return max((_predict_for_vote(tx, vote) for vote in votes), default=0)


def list_item_drafts(tx: Transaction, item: Item) -> list[Vote]:
    """Returns the item's own vote, or the votes of its election, as long as they are drafts."""
    votes, _ = _find_business(tx, item)
    return [vote for vote in votes if vote.state is VoteState.DRAFT]


def _find_business(tx: Transaction, item: Item) -> tuple[Sequence[Vote], Election | None]:
    """Returns an item's votes, and its election if that still takes nominations and so has no votes yet."""
    if item.source and item.source.kind is SourceKind.VOTE:
        return [read_vote(tx, item.source.id)], None
    for election in tx.elections.list_in_state(ElectionState.NOMINATING, ElectionState.VOTING, limit=100):
        if election.item_id == item.id:
            is_nominating = election.state is ElectionState.NOMINATING
            return ([], election) if is_nominating else (list_current_votes(tx, election), None)
    return [], None


def _predict_for_vote(tx: Transaction, vote: Vote) -> int:
    if vote.state in (VoteState.DRAFT, VoteState.SCHEDULED):
        return _calculate_room_minutes(tx, vote.rule.profile)
    return vote.rule.room_minutes if vote.state is VoteState.OPEN else 0


def _calculate_room_minutes(tx: Transaction, profile_slug: str) -> int:
    """Returns `Rule.room_minutes` for a type of vote, or 0 if its votes always keep their deadline."""
    profile = tx.community.find_profile(profile_slug)
    if profile is None:
        return 0
    # `people` means that the community's members are people, as in a club.
    is_for_whole_club = profile.people and profile.body is Body.PLENARY
    if not is_for_whole_club or is_room_profile(profile):  # a show of hands has its own rules
        return 0
    # Consensus calls and endorsements keep their deadline. So do votes in which the secretariat can enter
    # ballots on behalf of others (`recorded`).
    if profile.kind is Kind.CONSENSUS or profile.endorses or profile.recorded:
        return 0
    shortest = MIN_ITEM_VOTE_DURATION
    if profile.binds_meeting:  # its minimum duration, `shortest`, applies during a meeting too
        shortest = max(MIN_ITEM_VOTE_DURATION, profile.shortest)
    if shortest > MAX_SHOW_OF_HANDS_WINDOW:
        return 0
    return ceil(shortest / timedelta(minutes=1))

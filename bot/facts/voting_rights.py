"""Answers which of a club's members have no vote, who has lost it lately, and when a removal takes effect.

Such a member takes part in everything else, and votes in their groups. A `membership` is the `Organisation`
as which a club stores one member.
"""

from datetime import datetime, timedelta

from bot.domain.meetings.meeting_progress import find_latest_end
from bot.domain.meetings.notices import find_notice_time
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import Member
from bot.facts.meetings import find_current_meeting
from bot.ports import Transaction

VOTE_LOST_EVENT = "vote-right-lost"
"""The log entry for a vote that has ended without its member's agreement."""
LOSS_MENTION_PERIOD = timedelta(days=60)
"""For how long votes and minutes name such a member."""


def find_club_membership(tx: Transaction, member: Member) -> Organisation | None:
    """Returns the membership of a club's confirmed member, and otherwise None."""
    is_club_member = tx.community.is_club and member.organisation_id is not None
    return tx.organisations.get(member.organisation_id or 0) if is_club_member else None


def lacks_vote(tx: Transaction, member: Member) -> bool:
    membership = find_club_membership(tx, member)
    return membership is not None and not membership.votes


def find_end_of_vote(tx: Transaction, membership: Organisation) -> datetime | None:
    """Returns when a member will lose their vote, as far as that is known now. None if they will not.

    That is never between a notice and the end of its meeting.
    """
    if membership.vote_ends_at is None:
        return None
    at = max(membership.vote_ends_at, tx.now)
    for meeting in filter(None, (find_current_meeting(tx), *tx.meetings.upcoming())):
        notice_at = find_notice_time(meeting)
        if notice_at and notice_at <= at:
            at = max(at, find_latest_end(meeting))
    return at


def list_recent_losses(tx: Transaction, until: datetime) -> list[Organisation]:
    """Returns the memberships that lost their vote without agreeing, shortly before `until`, by name.

    Some of them may have got it back since.
    """
    merged = tx.organisations.map_merged()
    events = tx.log.list_since(until - LOSS_MENTION_PERIOD, VOTE_LOST_EVENT)
    logged_ids = {
        int(event.payload["organisation"]) for event in events if event.payload and event.at <= until
    }
    memberships = map(tx.organisations.get, {merged.get(number, number) for number in logged_ids})
    return sorted(memberships, key=lambda membership: membership.name.casefold())

"""Finds what is still missing before a meeting, such as sign-ups, reports, delegates and leads.

The secretariat's tasks for the meeting are built from this.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bot.domain.groups.groups import Group, GroupState, Role
from bot.domain.groups.mandates import Mandate, find_mandate_end
from bot.domain.meetings.agenda import Item, ItemState
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.organisations import Organisation
from bot.domain.votes.rolls import find_top_organisation
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.agenda import is_declined, list_agenda_items, was_on_agenda
from bot.facts.groups import list_reporting_groups, list_vacant_roles
from bot.facts.meetings import list_unregistered
from bot.facts.reports import list_groups_without_report
from bot.ports import Transaction


@dataclass(frozen=True, slots=True)
class MeetingGaps:
    """What is still missing before a meeting."""

    registrations: Sequence[Organisation]
    """The organisations that have not answered whether they come."""
    organisations: int
    """The total number of organisations."""
    updates: Sequence[Group]
    """The groups that have no report yet, except dormant ones."""
    delegates: Sequence[Organisation]
    """The voting units that have no delegate.

    A unit is a topmost organisation, which votes for those below it.
    """
    units: int
    """The total number of voting units."""
    roles: Mapping[Group, Sequence[Role]]
    """The vacant roles of each group that has any."""
    items: Sequence[Item]
    """The agenda items that are proposed, and neither accepted nor dropped."""
    motions: Sequence[Vote]
    """The draft votes that were put on the agenda and have not opened yet."""
    mandates: Sequence[Group]
    """The groups whose mandate ends before the meeting."""


def find_meeting_gaps(tx: Transaction, meeting: Meeting) -> MeetingGaps:
    groups = list_reporting_groups(tx)
    organisations = tx.organisations.by_id()
    units = {find_top_organisation(o.id, organisations) for o in organisations.values() if o.votes}
    mandates = tx.mandates.map_current()
    ids_with_delegate = tx.delegations.list_represented()
    return MeetingGaps(
        registrations=list_unregistered(tx, meeting),
        organisations=len(organisations),
        updates=[g for g in list_groups_without_report(tx, meeting) if g.state is not GroupState.DORMANT],
        # A person who is a member in their own name (`is_person`) needs no delegate.
        delegates=[unit for unit in units if unit.id not in ids_with_delegate and not unit.is_person],
        units=len(units),
        roles={group: vacant for group in groups if (vacant := list_vacant_roles(tx, group))},
        items=[item for item in list_agenda_items(tx, meeting) if item.state is ItemState.PROPOSED],
        motions=[
            vote
            for vote in tx.votes.of_meeting(meeting.id)
            if vote.state is VoteState.DRAFT and was_on_agenda(tx, vote) and not is_declined(tx, vote)
        ],
        mandates=[g for g in groups if g.id in mandates and _ends_before(tx, mandates[g.id], meeting)],
    )


def _ends_before(tx: Transaction, mandate: Mandate, meeting: Meeting) -> bool:
    """Whether a mandate ends by the start of the meeting.

    A mandate that had already ended when it was stored (`since`) does not count.
    """
    ends_at = find_mandate_end(mandate.charter, tx.community.zone)
    return mandate.since < ends_at <= meeting.starts_at

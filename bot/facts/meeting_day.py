"""How things were when a meeting ended. The log tells what has changed since."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from bot.domain.keys import Key
from bot.domain.meetings.actions import ActionPoint
from bot.domain.meetings.agenda import OVERRUN
from bot.domain.meetings.meetings import Meeting
from bot.ports import Transaction
from bot.ports.record import Event

ACTION_REASSIGNED = "action-reassigned"
OWNER_CORRECTED = "action-owner-corrected"
_JOINED = ("organisation-added", "enrolled")
_ENDED = "organisation-ended"
_PERSON_LEFT = "left-organisation"


def list_organisations_then(tx: Transaction, meeting: Meeting) -> set[int]:
    """The members of the community at the end of a meeting."""
    listed = {organisation.id for organisation in tx.organisations.all()}
    for event in reversed(_list_events(tx, (*_JOINED, _ENDED, _PERSON_LEFT), _find_end(meeting))):
        organisation_id = int(event.payload["organisation"])
        if event.kind in _JOINED:
            listed.discard(organisation_id)
        elif event.kind == _ENDED or tx.organisations.get(organisation_id).is_person:
            listed.add(organisation_id)
    return listed


def list_agreed_actions(tx: Transaction, meeting: Meeting) -> list[ActionPoint]:
    """A meeting's actions with the owners that it chose. A correction counts, a later hand-over does not."""
    actions = tx.actions.of_meeting(meeting.id)
    if not actions:
        return []
    kinds = ("action-given", ACTION_REASSIGNED, OWNER_CORRECTED)
    events = _list_events(tx, kinds, actions[0].given_at)
    return [_restore_owner(tx, action, events, _find_end(meeting)) for action in actions]


def _restore_owner(
    tx: Transaction, action: ActionPoint, events: Sequence[Event], end: datetime
) -> ActionPoint:
    own = [event for event in events if event.subject == Key.ACTION.of(action.id)]
    agreed = [event for event in own if event.kind != ACTION_REASSIGNED or event.at <= end]
    if not agreed or agreed[-1] is own[-1]:
        return action
    facts = agreed[-1].payload
    member_id = int(facts["member"])
    home = facts["organisation"] if "organisation" in facts else _find_home(tx, member_id, agreed[-1].at)
    return replace(action, member_id=member_id, organisation_id=int(home) if home else None)


def _find_home(tx: Transaction, member_id: int, at: datetime) -> int | None:
    """The organisation that a member had at an instant, for an event that names none."""
    try:
        member = tx.people.member(member_id)
    except LookupError:  # merged with another member since
        return None
    departures = _list_events(tx, (_PERSON_LEFT,), at)
    left = (int(one.payload["organisation"]) for one in departures if one.subject == Key.MEMBER.of(member_id))
    return next(left, member.organisation_id)


def _find_end(meeting: Meeting) -> datetime:
    return meeting.adjourned_at or meeting.ends_at + OVERRUN


def _list_events(tx: Transaction, kinds: Sequence[str], since: datetime) -> list[Event]:
    """Leaves out the events that an erasure has emptied."""
    return [event for event in tx.log.list_since(since, *kinds) if event.payload]

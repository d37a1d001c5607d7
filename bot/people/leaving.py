"""Ends everything that depends on an organisation when somebody leaves it or is erased."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.commands.context import Steps
from bot.domain.groups.groups import IN_CHARGE
from bot.domain.keys import Key, join_key
from bot.domain.meetings.meetings import Attendance
from bot.domain.people.delegations import organisation_unit
from bot.domain.people.organisations import Organisation, Unlisted
from bot.domain.people.people import Member
from bot.domain.people.retention import COOLING, WARNING, Kept
from bot.domain.refusal import Refusal, phrase
from bot.elections.prompts import SEAT_VACANT
from bot.elections.stages import leave_elections
from bot.facts.organisations import list_people_of
from bot.facts.prompts import list_secretary_ids, tell
from bot.facts.to_do import list_own_actions
from bot.groups.joining import leave_group
from bot.people.absences import begin_absence
from bot.people.identities import end_claim
from bot.people.prompts import ACTION_OWNERLESS, LEFT, REFUSED_CLAIM, TO_BE_FORGOTTEN
from bot.people.workspaces import tell_about_cuts, warn_about_secrets
from bot.phrases import Speeches
from bot.ports import Transaction
from bot.ports.people import Mention
from bot.ports.timers import TimerKind


def is_last_secretary(tx: Transaction, member_id: int) -> bool:
    return list_secretary_ids(tx) == [member_id]


def refuse_last_secretary(tx: Transaction, person: Member) -> None:
    """Refuses if this is the only secretary, because a community needs one."""
    if is_last_secretary(tx, person.id):
        raise _build_last_refusal()


def _build_last_refusal() -> Refusal:
    return Refusal(
        "The last secretary cannot leave before another is named.",
        remedy="Ask the operator for a code that makes somebody else a secretary too.",
    )


def leave_organisation(
    tx: Transaction, person: Member, organisation: Organisation, speeches: Speeches, by: int | None
) -> None:
    """Ends everything that depended on the organisation, and tells the people concerned except `by`."""
    told = {person.id} if organisation.unlisted else _list_told(tx, person, organisation)
    actions = list_own_actions(tx, person)
    # First, because it may wait for an election, and everything else should end at one instant.
    leave_elections(tx, person.id, speeches)
    tx.people.set(person.id, organisation_id=None)  # from here on, their ballots wait for this transaction
    tx.delegations.end_all(person.id)
    groups = {m.group_id: tx.groups.get(m.group_id) for m in tx.memberships.of_member(person.id)}
    missed = any(m.role in IN_CHARGE for m in tx.memberships.of_member(person.id))
    for group in groups.values():
        leave_group(tx, group, person.id)
    vacated = [seat for seat in tx.seats.vacate(person.id) if seat.holder_id == person.id]
    if not tx.people.remove_roles(person.id):
        raise _build_last_refusal()
    secretaries = set(list_secretary_ids(tx)) - {person.id}
    told |= secretaries if missed else set()
    key = join_key("left", person.id, organisation.id, tx.now)
    tell(tx, key, LEFT, person.id, told - {by}, organisation_unit(organisation.id))
    for action in actions:
        tell(tx, join_key(key, Key.ACTION.of(action.id)), ACTION_OWNERLESS, action.id, secretaries)
    for seat in vacated:
        tell(tx, join_key(key, seat.slug), SEAT_VACANT, seat.id, secretaries - {by})
    tx.log.append("left-organisation", Key.MEMBER.of(person.id), {"organisation": organisation.id}, by)


def refuse_ending(tx: Transaction, organisation: Organisation) -> None:
    """Refuses to end a membership on which other organisations or the whole secretariat depend."""
    if parts := [other.name for other in tx.organisations.all() if other.parent_id == organisation.id]:
        raise Refusal(
            "Other organisations are part of {organisation}.",
            organisation=organisation.name,
            remedy=phrase("End their membership first: {names}.", names=", ".join(parts)),
        )
    if {other.organisation_id for other in tx.people.list_with_role("secretary")} == {organisation.id}:
        raise _build_last_refusal()


def end_organisation(tx: Transaction, organisation: Organisation, speeches: Speeches, by: int) -> None:
    """Takes an organisation off the list. Its people leave it, and its invitations no longer work."""
    tx.organisations.unlist(organisation.id, Unlisted.ENDED)
    tx.codes.revoke("invitation", lambda payload: payload.get("organisation") == organisation.id)
    for meeting in tx.meetings.upcoming():
        if meeting.starts_at > tx.now and tx.sign_ups.registration(meeting.id, organisation.id):
            tx.sign_ups.register(meeting.id, organisation.id, Attendance.NO, by)
    for claim in tx.claims.list_open(organisation.id):
        end_claim(tx, claim)
        tell(tx, join_key("refused", claim.id), REFUSED_CLAIM, claim.id, [claim.member_id])
    for person in tx.people.list_confirmed(organisation.id):
        leave_organisation(tx, person, tx.organisations.get(organisation.id), speeches, by)
    tx.log.append(
        "organisation-ended", Key.ORGANISATION.of(organisation.id), {"organisation": organisation.id}, by
    )


def _list_told(tx: Transaction, person: Member, organisation: Organisation) -> set[int]:
    """The members to tell: the people of the organisation and of all others for which the person voted."""
    mandated = {d.organisation_id for d in tx.delegations.of_member(person.id)}
    concerned = map(tx.organisations.get, sorted(mandated | {organisation.id}))
    return {member.id for organisation_id in concerned for member in list_people_of(tx, organisation_id)}


MANY = 1000
"""How many rows are erased in one transaction, so that ballots do not have to wait."""


@dataclass(frozen=True, slots=True)
class ErasureForecast:
    """The people who will be erased, each with the date, and how many entries of each kind will go."""

    people: tuple[tuple[datetime, Member], ...]
    entries: Mapping[Kept, int]


def schedule_erasure(tx: Transaction, person: Member, by: int | None, after: timedelta = COOLING) -> datetime:
    """Schedules an erasure and returns its date. Tells the person if they did not ask for it themselves."""
    refuse_last_secretary(tx, person)
    due_at = tx.now + after
    tx.erasures.request(person.id, by, due_at)
    tx.log.append("forgetting-asked", Key.MEMBER.of(person.id), {"due": due_at.isoformat()}, by)
    if by != person.id:
        tell(tx, join_key("forgetting", person.id), TO_BE_FORGOTTEN, person.id, [person.id], deadline=due_at)
    return due_at


def reschedule_erased(tx: Transaction, gone: Iterable[int]) -> bool:
    """Schedules the erasure of people who were erased after the backup. Returns whether there are any."""
    back = [erased_id for erased_id in sorted(gone) if tx.erasures.is_known(erased_id)]
    for member_id in back:
        tx.erasures.cancel(member_id)
        tx.erasures.request(member_id, member_id, tx.now)
    return bool(back)


def cancel_erasure(tx: Transaction, person: Member, by: int | None) -> bool:
    if not tx.erasures.cancel(person.id):
        return False
    tx.log.append("forgetting-ended", Key.MEMBER.of(person.id), {}, by)
    return True


def spare_if_needed(tx: Transaction, member_id: int) -> bool:
    """Cancels the erasure of the last secretary, or of somebody active since. Returns whether it did."""
    asked = tx.erasures.get(member_id)
    seen = asked and asked.asked_by is None and member_id not in tx.retention.list_inactive(asked.asked_at)
    return bool(seen or is_last_secretary(tx, member_id)) and cancel_erasure(
        tx, tx.people.member(member_id), None
    )


def list_due(tx: Transaction) -> list[int]:
    return [erasure.member_id for erasure in tx.erasures.list_pending() if erasure.due_at <= tx.now]


def list_mentions(tx: Transaction, member_id: int) -> Sequence[Mention]:
    return tx.erasures.find_mentions(member_id, MANY)


def remove_name(tx: Transaction, member_id: int, mentions: Sequence[Mention], words: Speeches) -> None:
    gone = tx.erasures.replace_name(member_id, mentions, _name_nobody(tx, words))
    if gone:
        tx.log.append("entries-erased", Key.MEMBER.of(member_id), {"entries": ",".join(map(str, gone))})


def erase_member(tx: Transaction, member_id: int, words: Speeches) -> None:
    """Ends everything that a member holds, as if they left, and erases their data."""
    person = tx.people.member(member_id)
    if person.organisation_id is not None:
        leave_organisation(tx, person, tx.organisations.get(person.organisation_id), words, person.id)
    tx.people.remove_roles(person.id)
    tx.erasures.forget(person.id, _name_nobody(tx, words))
    tx.log.append("forgotten", Key.MEMBER.of(person.id), {})


def _name_nobody(tx: Transaction, words: Speeches) -> str:
    """The text that replaces a name, in the community's first language."""
    return words(tx.community.languages[0]).words("Former member")


def erase_expired(tx: Transaction) -> None:
    """Deletes data that is too old, and warns people who have been inactive for too long."""
    more = tx.retention.prune(tx.community.keep, MANY)
    unseen = () if more else tx.retention.list_inactive(tx.now - tx.community.keep[Kept.PEOPLE])
    for member_id in (unseen_id for unseen_id in unseen if tx.erasures.get(unseen_id) is None):
        schedule_erasure(tx, tx.people.member(member_id), None, WARNING)
    again = tx.now if more else tx.now + timedelta(days=1)
    tx.timers.set(TimerKind.RETENTION, TimerKind.RETENTION, 0, again)


def forecast_erasures(tx: Transaction, until: datetime) -> ErasureForecast:
    people = ((erasure.due_at, tx.people.member(erasure.member_id)) for erasure in tx.erasures.list_pending())
    return ErasureForecast(
        tuple(person for person in people if person[0] <= until),
        tx.retention.count_expired(tx.community.keep, until),
    )


PEOPLE_TIMERS: Steps = {
    TimerKind.ABSENCE_BEGINS: begin_absence,
    TimerKind.CONNECTION_CUT: lambda due: tell_about_cuts(due.tx),
    TimerKind.RETENTION: lambda due: erase_expired(due.tx),
    TimerKind.SECRET_EXPIRES: lambda due: warn_about_secrets(due.tx),
}

"""Ends everything that depends on an organisation when somebody leaves it or its membership ends."""

from __future__ import annotations

from bot.domain.groups.groups import OFFICE_ROLES
from bot.domain.keys import Key, join_key
from bot.domain.meetings.meetings import Attendance
from bot.domain.people.organisations import Organisation, UnlistedReason
from bot.domain.people.people import Member
from bot.domain.policy import Action, Actor, Target, is_allowed
from bot.domain.refusal import Refusal, phrase
from bot.elections.cards.seats import SeatVacated
from bot.elections.stages import withdraw_from_elections
from bot.facts.organisations import list_people_of
from bot.facts.prompts import list_secretary_ids
from bot.facts.to_do import list_own_actions
from bot.groups.joining import leave_group
from bot.people.cards.claims import ClaimRefused
from bot.people.cards.leaving import ActionOwnerLeft, PersonLeft
from bot.people.claims import end_claim
from bot.phrases import Localizer, Localizers
from bot.ports import Transaction
from bot.views import Button


def is_last_secretary(tx: Transaction, member_id: int) -> bool:
    return list_secretary_ids(tx) == [member_id]


def can_report_leaving(tx: Transaction, actor: Actor, person: Member) -> bool:
    target = Target(organisation_id=person.organisation_id, member_id=person.id)
    may_say = person.organisation_id is not None and is_allowed(actor, Action.SAY_LEFT, target)
    return may_say and not is_last_secretary(tx, person.id)


def offer_forgetting(tx: Transaction, member: Member, l10n: Localizer) -> tuple[Button, ...]:
    return () if is_last_secretary(tx, member.id) else (l10n.button("Erase my data", "forget"),)


def refuse_last_secretary(tx: Transaction, person: Member) -> None:
    """Refuses if this is the only secretary, because a community needs one."""
    if is_last_secretary(tx, person.id):
        raise _build_last_refusal()


def _build_last_refusal() -> Refusal:
    refusal = Refusal("The only remaining secretary cannot leave until another secretary is appointed.")
    return refusal.offer("Appoint secretary", "office", "as", "secretary")


def leave_organisation(
    tx: Transaction, person: Member, organisation: Organisation, localizers: Localizers, by: int | None
) -> None:
    """Ends everything that depended on the organisation, and tells the people concerned except `by`."""
    readers = {person.id} if organisation.unlisted else _list_readers(tx, person, organisation)
    actions = list_own_actions(tx, person)
    # First, because it may wait for an election, and everything else should end at one instant.
    withdraw_from_elections(tx, person.id, localizers)
    tx.people.set(person.id, organisation_id=None)  # from here on, their ballots wait for this transaction
    tx.delegations.end_all(person.id)
    if organisation.is_person:
        _unlist(tx, organisation, person.id)
    groups = {m.group_id: tx.groups.get(m.group_id) for m in tx.memberships.of_member(person.id)}
    was_in_charge = any(m.role in OFFICE_ROLES for m in tx.memberships.of_member(person.id))
    for group in groups.values():
        leave_group(tx, group, person.id)
    vacated = [seat for seat in tx.seats.vacate(person.id) if seat.holder_id == person.id]
    if not tx.people.remove_roles(person.id):
        raise _build_last_refusal()
    secretaries = set(list_secretary_ids(tx)) - {person.id}
    is_last = not organisation.is_person and not list_people_of(tx, organisation)
    readers |= secretaries if was_in_charge or is_last else set()
    key = join_key("left", person.id, organisation.id, tx.now)
    PersonLeft(person.id, organisation.id).send(tx, readers - {by}, key=key)
    for action in actions:
        ActionOwnerLeft(action.id).send(tx, secretaries, key=join_key(key, Key.ACTION.of(action.id)))
    for seat in vacated:
        SeatVacated(seat.id).send(tx, secretaries, key=join_key(key, seat.slug))
    tx.log.append("left-organisation", Key.MEMBER.of(person.id), {"organisation": organisation.id}, by)


def refuse_ending(tx: Transaction, organisation: Organisation) -> None:
    """Refuses to end a membership on which other organisations or the whole secretariat depend."""
    if parts := [other.name for other in tx.organisations.all_listed() if other.parent_id == organisation.id]:
        raise Refusal(
            "The membership of {organisation} cannot be ended while it has sub-organisations.",
            organisation=organisation.name,
            remedy=phrase(
                "End the membership of these organisations first: {names}.", names=", ".join(parts)
            ),
        )
    if {other.organisation_id for other in tx.people.list_with_role("secretary")} == {organisation.id}:
        raise _build_last_refusal()


def end_organisation(tx: Transaction, organisation: Organisation, localizers: Localizers, by: int) -> None:
    """Takes an organisation off the list. Its people leave it, and its invitations no longer work."""
    _unlist(tx, organisation, by)
    for claim in tx.claims.list_open(organisation.id):
        end_claim(tx, claim)
        ClaimRefused(claim.id).send(tx, [claim.member_id], key=join_key("refused", claim.id))
    for person in tx.people.list_confirmed(organisation.id):
        leave_organisation(tx, person, tx.organisations.get(organisation.id), localizers, by)
    tx.log.append(
        "organisation-ended", Key.ORGANISATION.of(organisation.id), {"organisation": organisation.id}, by
    )


def _unlist(tx: Transaction, organisation: Organisation, by: int) -> None:
    tx.organisations.unlist(organisation.id, UnlistedReason.ENDED)
    tx.codes.revoke("invitation", lambda payload: payload.get("organisation") == organisation.id)
    for meeting in tx.meetings.upcoming():
        if meeting.starts_at > tx.now and tx.sign_ups.registration(meeting.id, organisation.id):
            tx.sign_ups.register(meeting.id, organisation.id, Attendance.NO, by)


def _list_readers(tx: Transaction, person: Member, organisation: Organisation) -> set[int]:
    """The members to tell: the people of the organisation and of all others for which the person voted."""
    mandated = {d.organisation_id for d in tx.delegations.of_member(person.id)}
    concerned = map(tx.organisations.get, sorted(mandated | {organisation.id}))
    return {member.id for represented in concerned for member in list_people_of(tx, represented)}

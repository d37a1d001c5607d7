"""Ends roles and voting rights when a person leaves their organisation, or its membership ends.

An organisation whose membership has ended is `unlisted`. In a club, a person's own membership is stored as an
organisation (`is_person`), so leaving ends that too. The last secretary can never leave, because a community
needs one.
"""

from bot.domain.groups.groups import OFFICE_ROLES
from bot.domain.keys import Key, join_key
from bot.domain.meetings.meetings import Attendance
from bot.domain.people.organisations import Organisation, UnlistedReason
from bot.domain.people.people import Member
from bot.domain.policy import Action, Actor, Target, is_allowed
from bot.domain.refusal import Refusal, phrase
from bot.elections.cards.seats import SeatVacated
from bot.elections.stages import withdraw_from_elections
from bot.facts.groups import list_lead_ids
from bot.facts.organisations import list_people_of
from bot.facts.prompts import list_secretary_ids
from bot.facts.to_do import list_own_actions
from bot.groups.joining import leave_group
from bot.people.cards.claims import ClaimRefused
from bot.people.cards.leaving import ActionOwnerLeft, PersonLeft
from bot.people.claims import end_claim
from bot.phrases import Localizer, Localizers
from bot.ports import Transaction
from bot.ports.viewed_store import sees_everything
from bot.privacy.access import record_access_changes
from bot.views import Button


def is_last_secretary(tx: Transaction, member_id: int) -> bool:
    return list_secretary_ids(tx) == [member_id]


def can_report_leaving(tx: Transaction, actor: Actor, person: Member) -> bool:
    """Whether `actor` may record that `person` has left their organisation."""
    target = Target(organisation_id=person.organisation_id, member_id=person.id)
    is_permitted = person.organisation_id is not None and is_allowed(actor, Action.SAY_LEFT, target)
    return is_permitted and not is_last_secretary(tx, person.id)


def erasure_buttons(tx: Transaction, member: Member, l10n: Localizer) -> tuple[Button, ...]:
    """Returns the button *Erase my data*, or nothing for the last secretary."""
    return () if is_last_secretary(tx, member.id) else (l10n.button("Erase my data", "forget"),)


def refuse_last_secretary(tx: Transaction, person: Member) -> None:
    """Refuses if this is the only secretary, because a community needs one."""
    if is_last_secretary(tx, person.id):
        raise _build_last_secretary_refusal()


def _build_last_secretary_refusal() -> Refusal:
    refusal = Refusal("The only remaining secretary cannot leave until another secretary is appointed.")
    return refusal.offer("Appoint secretary", "office", "as", "secretary")


@sees_everything
def leave_organisation(
    tx: Transaction, person: Member, organisation: Organisation, localizers: Localizers, actor_id: int | None
) -> None:
    """Ends the person's candidacies, voting rights, groups, seats and offices.

    It notifies the people concerned, except `actor_id`, who caused it. Raises `Refusal` for the last
    secretary.
    """
    has_organisation_ended = organisation.unlisted is not None
    readers = {person.id} if has_organisation_ended else _list_readers(tx, person, organisation)
    action_items = list_own_actions(tx, person)
    # Withdraw from elections first, because that may have to wait for a lock on an election. Everything else
    # should then end at the same instant.
    withdraw_from_elections(tx, person.id, localizers)
    tx.people.set(person.id, organisation_id=None)  # from here on, their ballots wait for this transaction
    tx.delegations.end_all(person.id)
    if organisation.is_person:
        _unlist(tx, organisation, person.id)
    groups = {m.group_id: tx.groups.get(m.group_id) for m in tx.memberships.of_member(person.id)}
    was_in_charge_of_group = any(m.role in OFFICE_ROLES for m in tx.memberships.of_member(person.id))
    for group in groups.values():
        leave_group(tx, group, person.id)
    # `vacate` returns the seats as they were before, including those where the person was only the alternate.
    former_seats = tx.seats.vacate(person.id)
    record_access_changes(tx, actor_id)
    vacated_seats = [seat for seat in former_seats if seat.holder_id == person.id]
    # These are the offices of chair and secretary. They are not removed if no secretary would be left.
    were_offices_removed = tx.people.remove_roles(person.id)
    if not were_offices_removed:
        raise _build_last_secretary_refusal()

    secretaries = set(list_secretary_ids(tx)) - {person.id}
    was_last_person = not organisation.is_person and not list_people_of(tx, organisation)
    if was_in_charge_of_group or was_last_person:
        readers |= secretaries
    key = join_key("left", person.id, organisation.id, tx.now)
    PersonLeft(person.id, organisation.id).send(tx, readers - {actor_id}, key=key)
    for action in action_items:
        private_id = action.group_id if action.group_id in tx.groups.list_private_ids() else None
        action_readers = list_lead_ids(tx, private_id) if private_id else secretaries
        ActionOwnerLeft(action.id).send(tx, action_readers, key=join_key(key, Key.ACTION.of(action.id)))
    for seat in vacated_seats:
        SeatVacated(seat.id).send(tx, secretaries, key=join_key(key, seat.slug))
    tx.log.append("left-organisation", Key.MEMBER.of(person.id), {"organisation": organisation.id}, actor_id)


def check_organisation_can_leave(tx: Transaction, organisation: Organisation) -> None:
    """Raises `Refusal` if the organisation has sub-organisations, or if all secretaries belong to it."""
    child_names = [
        other.name for other in tx.organisations.all_listed() if other.parent_id == organisation.id
    ]
    if child_names:
        raise Refusal(
            "The membership of {organisation} cannot be ended while it has sub-organisations.",
            organisation=organisation.name,
            remedy=phrase(
                "End the membership of these organisations first: {names}.", names=", ".join(child_names)
            ),
        )
    secretaries = tx.people.list_with_role("secretary")
    if {secretary.organisation_id for secretary in secretaries} == {organisation.id}:
        raise _build_last_secretary_refusal()


def end_organisation(
    tx: Transaction, organisation: Organisation, localizers: Localizers, actor_id: int
) -> None:
    """Ends an organisation's membership.

    Its people leave it, and pending claims to work for it are declined.
    """
    _unlist(tx, organisation, actor_id)
    for claim in tx.claims.list_open(organisation.id):
        end_claim(tx, claim)
        ClaimRefused(claim.id).send(tx, [claim.member_id], key=join_key("refused", claim.id))
    for person in tx.people.list_confirmed(organisation.id):
        ended_organisation = tx.organisations.get(organisation.id)  # read again, so that it is `unlisted`
        leave_organisation(tx, person, ended_organisation, localizers, actor_id)
    tx.log.append(
        "organisation-ended",
        Key.ORGANISATION.of(organisation.id),
        {"organisation": organisation.id},
        actor_id,
    )


def _unlist(tx: Transaction, organisation: Organisation, actor_id: int) -> None:
    """Takes an organisation off the list of members.

    It also revokes the organisation's invitations, and cancels its future sign-ups.
    """
    tx.organisations.unlist(organisation.id, UnlistedReason.ENDED)
    tx.codes.revoke("invitation", lambda payload: payload.get("organisation") == organisation.id)
    for meeting in tx.meetings.upcoming():
        if meeting.starts_at > tx.now and tx.sign_ups.registration(meeting.id, organisation.id):
            tx.sign_ups.register(meeting.id, organisation.id, Attendance.NO, actor_id)


def _list_readers(tx: Transaction, person: Member, organisation: Organisation) -> set[int]:
    """Returns the ids of the members to notify when the person leaves.

    These are the people of the organisation, and of all other organisations for which the person voted.
    """
    represented_ids = {d.organisation_id for d in tx.delegations.of_member(person.id)}
    organisations = map(tx.organisations.get, sorted(represented_ids | {organisation.id}))
    return {member.id for represented in organisations for member in list_people_of(tx, represented)}

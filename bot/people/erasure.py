"""Erases people who ask for it or have been inactive, and data that is too old (RULES §2)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.domain.keys import Key, join_key
from bot.domain.people.people import Member
from bot.domain.people.retention import ERASURE_DELAY, INACTIVITY_NOTICE, PersonalDataKind
from bot.facts.channel_people import leave_out_erased_member
from bot.facts.minutes import schedule_minutes_indexing
from bot.facts.own_data import list_stored_files
from bot.facts.prompts import list_secretary_ids
from bot.files.expiry import expire_files
from bot.people.cards.own_data import ErasurePlanned
from bot.people.cards.own_files import FilesLeftBehind
from bot.people.leaving import is_last_secretary, leave_organisation, refuse_last_secretary
from bot.phrases import Localizers
from bot.ports import Transaction
from bot.ports.people import Mention
from bot.ports.timers import TimerKind

MANY = 1000
"""How many rows are erased in one transaction, so that ballots do not have to wait."""


@dataclass(frozen=True, slots=True)
class ErasureForecast:
    """The people who will be erased, each with the date, and how many entries of each kind will go."""

    people: tuple[tuple[datetime, Member], ...]
    entries: Mapping[PersonalDataKind, int]


def schedule_erasure(
    tx: Transaction, person: Member, by: int | None, after: timedelta = ERASURE_DELAY
) -> datetime:
    """Schedules an erasure and returns its date. Tells the person if they did not ask for it themselves."""
    refuse_last_secretary(tx, person)
    due_at = tx.now + after
    tx.erasures.schedule(person.id, by, due_at)
    tx.log.append("forgetting-asked", Key.MEMBER.of(person.id), {"due": due_at.isoformat()}, by)
    if by != person.id:
        ErasurePlanned(person.id).send(
            tx, [person.id], key=join_key("forgetting", person.id), deadline=due_at
        )
    return due_at


def reschedule_erased(tx: Transaction, gone: Iterable[int]) -> bool:
    """Schedules the erasure of people who were erased after the backup. Returns whether there are any."""
    back = [erased_id for erased_id in sorted(gone) if tx.erasures.is_existing_member(erased_id)]
    for member_id in back:
        tx.erasures.cancel(member_id)
        tx.erasures.schedule(member_id, member_id, tx.now)
    return bool(back)


def cancel_erasure(tx: Transaction, person: Member, by: int | None) -> bool:
    if not tx.erasures.cancel(person.id):
        return False
    tx.log.append("forgetting-ended", Key.MEMBER.of(person.id), {}, by)
    return True


def spare_if_needed(tx: Transaction, member_id: int) -> bool:
    """Cancels the erasure of the last secretary, or of somebody active since. Returns whether it did."""
    erasure = tx.erasures.get(member_id)
    has_returned = (
        erasure and erasure.asked_by is None and member_id not in tx.retention.list_inactive(erasure.asked_at)
    )
    return bool(has_returned or is_last_secretary(tx, member_id)) and cancel_erasure(
        tx, tx.people.member(member_id), None
    )


def list_due(tx: Transaction) -> list[int]:
    return [erasure.member_id for erasure in tx.erasures.list_pending() if erasure.due_at <= tx.now]


def list_mentions(tx: Transaction, member_id: int) -> Sequence[Mention]:
    return tx.erasures.find_mentions(member_id, MANY)


def remove_name(tx: Transaction, member_id: int, mentions: Sequence[Mention], localizers: Localizers) -> None:
    entries = tx.erasures.replace_name(member_id, mentions, _name_former_member(tx, localizers))
    if entries:
        tx.log.append("entries-erased", Key.MEMBER.of(member_id), {"entries": ",".join(map(str, entries))})


def erase_member(tx: Transaction, member_id: int, localizers: Localizers) -> None:
    """Ends everything that a member holds, as if they left, and erases their data."""
    person = tx.people.member(member_id)
    if person.organisation_id is not None:
        leave_organisation(tx, person, tx.organisations.get(person.organisation_id), localizers, person.id)
    tx.people.remove_roles(person.id)
    leave_out_erased_member(tx, person)
    _delete_unposted_files(tx, person.id)
    tx.erasures.erase(person.id, _name_former_member(tx, localizers))
    schedule_minutes_indexing(tx)
    tx.log.append("forgotten", Key.MEMBER.of(person.id), {})
    if list_stored_files(tx, person.id):
        FilesLeftBehind(person.id).send(tx, list_secretary_ids(tx), key=join_key("files-left", person.id))


def _delete_unposted_files(tx: Transaction, member_id: int) -> None:
    """A removed file stays, because it is only a hash."""
    for file in tx.files.list_by_member(member_id):
        tx.files.lock(file.id)
        if file.removed_at is None and not tx.files.list_subjects(file.id):
            tx.files.delete(file.id)


def _name_former_member(tx: Transaction, localizers: Localizers) -> str:
    """The text that replaces a name, in the community's first language."""
    return localizers(tx.community.languages[0]).words("Former member")


def erase_expired(tx: Transaction) -> None:
    """Deletes data that is too old, and warns people who have been inactive for too long."""
    tx.channel_people.prune_left_out()
    has_more_files = expire_files(tx)
    more = tx.retention.prune(tx.community.keep, MANY) or has_more_files
    unseen = () if more else tx.retention.list_inactive(tx.now - tx.community.keep[PersonalDataKind.PEOPLE])
    for member_id in (unseen_id for unseen_id in unseen if tx.erasures.get(unseen_id) is None):
        schedule_erasure(tx, tx.people.member(member_id), None, INACTIVITY_NOTICE)
    again = tx.now if more else tx.now + timedelta(days=1)
    tx.timers.set(TimerKind.RETENTION, TimerKind.RETENTION, 0, again)


def forecast_erasures(tx: Transaction, until: datetime) -> ErasureForecast:
    people = ((erasure.due_at, tx.people.member(erasure.member_id)) for erasure in tx.erasures.list_pending())
    return ErasureForecast(
        tuple(person for person in people if person[0] <= until),
        tx.retention.count_expired(tx.community.keep, until),
    )

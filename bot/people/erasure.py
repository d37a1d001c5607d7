"""Erases people who ask for it or have been inactive, and data that is too old (RULES §2).

An erasure is scheduled first, and can be cancelled until it is due. Its `asked_by` is the member who
requested it, or None if the reason is inactivity. When it is due, `bot.service.scheduling.erasure` removes
the person's name from other people's texts in batches, and finally calls `erase_member`. In the log, erasure
is called "forgetting".

`tx.community.keep` has the retention period of each kind of data that expires.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from bot.domain.keys import Key, join_key, split_key
from bot.domain.people.people import Member
from bot.domain.people.retention import ERASURE_DELAY, INACTIVITY_NOTICE, PersonalDataKind
from bot.facts.channel_people import leave_out_erased_member
from bot.facts.minutes import schedule_minutes_indexing
from bot.facts.own_data import list_stored_files
from bot.facts.prompts import list_secretary_ids
from bot.files.expiry import expire_files
from bot.groups.expiry import expire_withdrawn_updates
from bot.people.cards.own_data import ErasurePlanned
from bot.people.cards.own_files import FilesLeftBehind
from bot.people.leaving import is_last_secretary, leave_organisation, refuse_last_secretary
from bot.phrases import Localizers
from bot.ports import Transaction
from bot.ports.people import Mention
from bot.ports.timers import TimerKind
from bot.ports.votes import Seals

BATCH_SIZE = 1000
"""How many rows are erased in one transaction, so that ballots do not have to wait."""


@dataclass(frozen=True, slots=True)
class ErasureForecast:
    """What will be erased by a given date."""

    people: tuple[tuple[datetime, Member], ...]
    """Each person, as (date of the erasure, member)."""
    entries: Mapping[PersonalDataKind, int]
    """The number of entries of each kind of data that will have expired."""


def schedule_erasure(
    tx: Transaction, person: Member, requester_id: int | None, delay: timedelta = ERASURE_DELAY
) -> datetime:
    """Schedules an erasure and returns its date. Notifies the person unless they requested it themselves.

    `requester_id` is None if the reason is inactivity. Raises `Refusal` for the last secretary.
    """
    refuse_last_secretary(tx, person)
    due_at = tx.now + delay
    tx.erasures.schedule(person.id, requester_id, due_at)
    tx.log.append("forgetting-asked", Key.MEMBER.of(person.id), {"due": due_at.isoformat()}, requester_id)
    if requester_id != person.id:
        ErasurePlanned(person.id).send(
            tx, [person.id], key=join_key("forgetting", person.id), deadline=due_at
        )
    return due_at


def reschedule_erased(tx: Transaction, erased_ids: Iterable[int]) -> bool:
    """Schedules the immediate erasure of erased people whom a restored backup has brought back.

    Returns whether there are any.
    """
    restored_ids = [
        erased_id for erased_id in sorted(erased_ids) if tx.erasures.is_existing_member(erased_id)
    ]
    for member_id in restored_ids:
        tx.erasures.cancel(member_id)
        tx.erasures.schedule(member_id, requester_id=member_id, due_at=tx.now)
    return bool(restored_ids)


def cancel_erasure(tx: Transaction, person: Member, actor_id: int | None) -> bool:
    """Cancels a person's scheduled erasure, and returns whether there was one."""
    if not tx.erasures.cancel(person.id):
        return False
    tx.log.append("forgetting-ended", Key.MEMBER.of(person.id), {}, actor_id)
    return True


def cancel_erasure_if_needed(tx: Transaction, member_id: int) -> bool:
    """Cancels the erasure of the last secretary, or of an inactive member who has come back.

    Returns whether it did.
    """
    if _has_returned(tx, member_id) or is_last_secretary(tx, member_id):
        return cancel_erasure(tx, tx.people.member(member_id), actor_id=None)
    return False


def _has_returned(tx: Transaction, member_id: int) -> bool:
    """Whether a member's erasure was scheduled for inactivity, and they no longer count as inactive."""
    erasure = tx.erasures.get(member_id)
    if erasure is None or erasure.asked_by is not None:
        return False
    return member_id not in _list_erasable(tx, since=erasure.asked_at)


def list_due_member_ids(tx: Transaction) -> list[int]:
    return [erasure.member_id for erasure in tx.erasures.list_pending() if erasure.due_at <= tx.now]


def list_mentions(tx: Transaction, member_id: int) -> Sequence[Mention]:
    """Returns the next batch of texts in which other people mention the member's name or email address."""
    return tx.erasures.find_mentions(member_id, BATCH_SIZE)


def remove_name(tx: Transaction, member_id: int, mentions: Sequence[Mention], localizers: Localizers) -> None:
    """Replaces the member's name in these texts with “Former member”.

    A numbered entry of the log cannot be changed, so one that contains the name is erased instead. The
    numbers of those entries are logged.
    """
    erased_numbers = tx.erasures.replace_name(member_id, mentions, _format_placeholder_name(tx, localizers))
    if erased_numbers:
        tx.log.append(
            "entries-erased", Key.MEMBER.of(member_id), {"entries": ",".join(map(str, erased_numbers))}
        )


def remember_addresses(tx: Transaction, member_id: int, seals: Seals) -> None:
    """Stores keyed hashes of a member's email addresses, so that no import brings the member back."""
    for address in tx.erasures.list_addresses_of(member_id):
        tx.erasures.remember_address(seals.hash_address(address))


def erase_member(tx: Transaction, member_id: int, localizers: Localizers) -> None:
    """Ends a member's roles and memberships as if they had left, and erases their data.

    Files that they posted are kept, and the secretaries get a list of them.
    """
    person = tx.people.member(member_id)
    if person.organisation_id is not None:
        organisation = tx.organisations.get(person.organisation_id)
        leave_organisation(tx, person, organisation, localizers, actor_id=person.id)
    tx.people.remove_roles(person.id)
    leave_out_erased_member(tx, person)  # so that they are not added again from a channel that they are in
    _delete_personal_files(tx, person.id)
    tx.erasures.erase(person.id, _format_placeholder_name(tx, localizers))
    # After an erasure, published minutes may be missing from the search index.
    schedule_minutes_indexing(tx)
    tx.log.append("forgotten", Key.MEMBER.of(person.id), {})
    if list_stored_files(tx, person.id):
        FilesLeftBehind(person.id).send(tx, list_secretary_ids(tx), key=join_key("files-left", person.id))


def _delete_personal_files(tx: Transaction, member_id: int) -> None:
    """Deletes the member's files that are not attached to anything, or only to replies, which are erased too.

    It skips a file that was already removed, because only a hash is left in that file's row.
    """
    for file in tx.files.list_by_member(member_id):
        tx.files.lock(file.id)
        for subject in tx.files.list_subjects(file.id):
            if split_key(subject)[0] == Key.REMARK:
                tx.files.detach(subject, file.id)
        if file.removed_at is None and not tx.files.list_subjects(file.id):
            tx.files.delete(file.id)


def _format_placeholder_name(tx: Transaction, localizers: Localizers) -> str:
    """Returns the text that replaces an erased name, in the community's first language."""
    return localizers(tx.community.languages[0]).words("Former member")


def erase_expired(tx: Transaction) -> None:
    """Deletes a batch of expired data, and sets the timer to run again: at once if more is left, or in a day.

    After the last batch, it schedules the erasure of people who have been inactive for too long, which warns
    them.
    """
    # A "left-out" account is in a club's channel, but must not be offered as a new member. It expires too.
    tx.channel_people.prune_left_out()
    has_more_rows = tx.retention.prune(tx.community.keep, BATCH_SIZE)
    has_more_files = expire_files(tx)
    has_more_updates = expire_withdrawn_updates(tx)
    if tx.name_reviews.delete_expired():
        tx.drawings.note_retraction()  # the secretaries' messages quote the name
    if has_more_rows or has_more_files or has_more_updates:
        next_run_at = tx.now
    else:
        _schedule_erasure_of_inactive(tx)
        next_run_at = tx.now + timedelta(days=1)
    tx.timers.set(key=TimerKind.RETENTION, kind=TimerKind.RETENTION, subject_id=0, due_at=next_run_at)


def _cancel_erasure_of_returned(tx: Transaction) -> None:
    for erasure in tx.erasures.list_pending():
        if _has_returned(tx, erasure.member_id):  # for example, a secretary has made them a member again
            cancel_erasure(tx, tx.people.member(erasure.member_id), actor_id=None)


def _schedule_erasure_of_inactive(tx: Transaction) -> None:
    if tx.community.is_club:
        _cancel_erasure_of_returned(tx)
    for member_id in _list_erasable(tx, since=tx.now - tx.community.keep[PersonalDataKind.PEOPLE]):
        if tx.erasures.get(member_id) is None:
            schedule_erasure(tx, tx.people.member(member_id), requester_id=None, delay=INACTIVITY_NOTICE)


def _list_erasable(tx: Transaction, since: datetime) -> Sequence[int]:
    """Returns the inactive people, except a club's members: only a secretary can say that one has left."""
    return tx.retention.list_inactive(since, is_confirmed=False if tx.community.is_club else None)


def forecast_erasures(tx: Transaction, until: datetime) -> ErasureForecast:
    people = ((erasure.due_at, tx.people.member(erasure.member_id)) for erasure in tx.erasures.list_pending())
    return ErasureForecast(
        people=tuple((due_at, member) for due_at, member in people if due_at <= until),
        entries=tx.retention.count_expired(tx.community.keep, until),
    )

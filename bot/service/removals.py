"""After a backup is restored, repeats the removals that it has undone.

Plenary keeps a second list of what was hidden, withdrawn or deleted. That list is outside the database, so it
survives a restore. It has no texts, and so no reasons either. A remark is a comment on a vote or a reply to
an update. Something that was both created and removed after the backup is not in the restored database.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace

from bot.domain.groups.roles import drop_role
from bot.domain.high_water import Removal, RemovalKind
from bot.domain.keys import Key, split_key
from bot.domain.votes.quick_polls import remove_options
from bot.facts.groups import list_held_roles
from bot.facts.minutes import schedule_minutes_indexing
from bot.files.removal import delete_thread_files
from bot.groups.joining import leave_group, settle_group
from bot.groups.publishing import name_removal_event, withdraw_announced_version
from bot.meetings.decisions import correct_entry
from bot.people.name_reviews import remove_name_part
from bot.phrases import Localizer, Localizers
from bot.ports import Transaction
from bot.privacy.access import record_access_changes
from bot.privacy.switching import make_private
from bot.votes.closing import withdraw_poll
from bot.votes.remarks import hide_remark, withdraw_remark


def reapply_removals(tx: Transaction, removed: frozenset[Removal], localizers: Localizers) -> None:
    """Repeats each removal that the database does not list. It skips the kinds of a newer version."""
    l10n = localizers(tx.community.languages[0])
    for removal in sorted(removed - tx.removals.list_all()):
        kind, _code = split_key(removal.kind)
        if repeat := REPEATERS.get(kind):
            repeat(tx, removal, l10n)
    record_access_changes(tx, actor_id=None)


def _find_hiding_reason(removal: Removal, l10n: Localizer) -> str | None:
    return l10n.words("the reason was lost when a backup was restored") if removal.is_hidden else None


def _remove_update(tx: Transaction, removal: Removal, l10n: Localizer) -> None:
    update = tx.updates.get(removal.number)
    hidden_reason = _find_hiding_reason(removal, l10n)
    if update and update.withdrawn_at is None:
        tx.updates.withdraw(update.id, hidden_reason)
        withdraw_announced_version(tx, update)
        delete_thread_files(tx, update.id)
        tx.log.append(name_removal_event(update, hidden_reason), Key.UPDATE.of(update.id), {})


def _remove_file(tx: Transaction, removal: Removal, l10n: Localizer) -> None:
    file = tx.files.get(removal.number)
    if file and file.removed_at is None:
        tx.files.remove(file.id, _find_hiding_reason(removal, l10n) or "")
        tx.log.append("file-removed", Key.FILE.of(file.id), {"sha256": file.sha256})


def _remove_remark(tx: Transaction, removal: Removal, l10n: Localizer) -> None:
    remark = tx.remarks.get(removal.number)
    hidden_reason = _find_hiding_reason(removal, l10n)
    if remark and hidden_reason:
        hide_remark(tx, remark, hidden_reason)
    elif remark:
        withdraw_remark(tx, remark)


def _remove_poll(tx: Transaction, removal: Removal, _l10n: Localizer) -> None:
    if tx.quick_polls.get(removal.number):
        withdraw_poll(tx, removal.number, actor_id=None)


def _remove_poll_option(tx: Transaction, removal: Removal, _l10n: Localizer) -> None:
    poll = tx.quick_polls.get(removal.number)
    if poll is None:
        return
    for number, option in poll.options_by_number.items():
        if Removal.of_part(RemovalKind.POLL_OPTION, poll.id, option) == removal:
            tx.quick_polls.change(remove_options(poll, [number]))
            tx.drawings.note_retraction()


def _stop_poll_schedule(tx: Transaction, removal: Removal, _l10n: Localizer) -> None:
    schedule = tx.poll_schedules.lock(removal.number)
    if schedule and removal.is_hidden:
        tx.poll_schedules.change(replace(schedule, stopped_at=tx.now))
    elif schedule:
        tx.poll_schedules.delete(schedule.id)


def _withdraw_action(tx: Transaction, removal: Removal, _l10n: Localizer) -> None:
    if action := tx.actions.get(removal.number):
        tx.actions.withdraw(action.id)
        tx.log.append("action-withdrawn", Key.ACTION.of(action.id), {})


def _withdraw_decision(tx: Transaction, removal: Removal, _l10n: Localizer) -> None:
    if decision := tx.decisions.get_by_id(removal.number):
        # Who withdrew it is unknown, so the correction is credited to the person who recorded it.
        correct_entry(tx, replace(decision, text=""), decision.member_id)


def _erase_guest(tx: Transaction, removal: Removal, l10n: Localizer) -> None:
    guest = tx.guests.get(removal.number)
    if guest and guest.name:
        tx.guests.erase_name(guest, l10n.words("a guest"))
        schedule_minutes_indexing(tx)
        tx.log.append("guests-erased", Key.MEETING.of(guest.meeting_id), {"count": 1})
        tx.drawings.note_retraction()


def _make_private(tx: Transaction, removal: Removal, _l10n: Localizer) -> None:
    for group in tx.groups.all():
        if group.id == removal.number:
            make_private(tx, group, actor_id=None)


def _leave_private_group(tx: Transaction, removal: Removal, _l10n: Localizer) -> None:
    for group in tx.groups.all():
        for membership in tx.memberships.of_group(group.id):
            if membership.id == removal.number:
                leave_group(tx, group, membership.member_id)
                return


def _end_role(tx: Transaction, removal: Removal, _l10n: Localizer) -> None:
    for group in tx.groups.all():
        for officer in tx.memberships.list_officers(group.id):
            if officer.id == removal.number:
                held_roles = frozenset(list_held_roles(tx, group.id, officer.member_id))
                tx.memberships.leave(group.id, officer.member_id, [officer.role])
                for role in drop_role(held_roles, officer.role) - held_roles:
                    tx.memberships.join(group.id, officer.member_id, officer.organisation_id, role)
                settle_group(tx, group)
                return


def _leave_seat(tx: Transaction, removal: Removal, _l10n: Localizer) -> None:
    _kind, seat_id = split_key(removal.kind)
    for seat in tx.seats.of_member(removal.number):
        if seat.id == int(seat_id):
            tx.seats.remove_person(seat, removal.number)
    tx.removals.note(removal)  # a later restore must not take a seat that was given back


def _leave_office(tx: Transaction, removal: Removal, _l10n: Localizer) -> None:
    """This may leave no secretary. The operator then invites the successor again."""
    tx.people.delete_roles(removal.number)
    tx.removals.note(removal)  # a later restore must not take an office that was given back


def _delete_webhook(tx: Transaction, removal: Removal, _l10n: Localizer) -> None:
    tx.webhooks.delete(removal.number)


def _revoke_feed(tx: Transaction, removal: Removal, _l10n: Localizer) -> None:
    if tx.feeds.identify_removal(removal.number) == removal:
        tx.feeds.delete(removal.number)


def _remove_name(tx: Transaction, removal: Removal, l10n: Localizer) -> None:
    hits = tx.name_reviews.iterate_hits(removal.number)
    if hit := next((hit for hit in hits if hit.removal == removal), None):
        remove_name_part(tx, hit, l10n, actor_id=None)


REPEATERS: Mapping[str, Callable[[Transaction, Removal, Localizer], None]] = {
    RemovalKind.UPDATE: _remove_update,
    RemovalKind.REMARK: _remove_remark,
    RemovalKind.FILE: _remove_file,
    RemovalKind.POLL: _remove_poll,
    RemovalKind.POLL_OPTION: _remove_poll_option,
    RemovalKind.POLL_SCHEDULE: _stop_poll_schedule,
    RemovalKind.ACTION: _withdraw_action,
    RemovalKind.DECISION: _withdraw_decision,
    RemovalKind.GUEST: _erase_guest,
    RemovalKind.GROUP: _make_private,
    RemovalKind.MEMBERSHIP: _leave_private_group,
    RemovalKind.ROLE: _end_role,
    RemovalKind.SEAT: _leave_seat,
    RemovalKind.OFFICE: _leave_office,
    RemovalKind.WEBHOOK: _delete_webhook,
    RemovalKind.FEED: _revoke_feed,
    RemovalKind.NAME: _remove_name,
}

"""Changes a group's state, such as from approved to active, and makes the automatic changes when due.

A step (`GroupStep`) is one change of state. Its `member_id` is the member who took it, or None for an
automatic step. `read_group_lifecycle` returns an object that calculates which step is due and when to check
again; this module stores the step and handles its effects. Only working and information groups
(`JOINABLE_KINDS`) have such a lifecycle. A dormant group is paused.

`GROUP_TIMERS` has the handlers of all timers about groups.
"""

from collections.abc import Iterable

from bot.commands.due_timers import TimerHandlers
from bot.domain.groups.groups import JOINABLE_KINDS, Group, GroupState, GroupStep
from bot.domain.groups.lifecycle import FINAL_STATE_AFTER
from bot.domain.keys import Key, join_key
from bot.facts.automatic_items import fill_upcoming_agendas
from bot.facts.groups import list_focal_point_ids, list_member_ids, read_group_lifecycle
from bot.facts.prompts import list_secretary_ids
from bot.files.removal import delete_withdrawn_files
from bot.groups.call_series import handle_call_timer, sync_series_with_group
from bot.groups.cards.lifecycle import NOTICE_BY_STATE, GroupDormancyProposed
from bot.groups.notices import MAX_NOTICE_DELAY, GroupNotice
from bot.groups.standing import settle_standings, warn_organisations
from bot.groups.unrepresented import remove_unrepresented
from bot.ports import Transaction
from bot.ports.timers import TimerKind
from bot.ports.viewed_store import sees_everything


@sees_everything
def change_group_state(
    tx: Transaction, group_id: int, step: GroupStep, notice: GroupNotice | None = None
) -> None:
    """Changes the group's state and notifies its members. `notice` replaces the usual message."""
    before = tx.groups.get(group_id)
    tx.groups.add_step(group_id, step)
    # `step.decision` is free text that names the decision behind the step. That text is stored where it can
    # be erased, and the log gets only its digest.
    decision = tx.log.store_quote(step.decision, step.member_id) if step.member_id else ""
    tx.log.append(f"group-{step.state.value}", Key.GROUP.of(group_id), {"decision": decision}, step.member_id)
    recipient_ids = list_member_ids(tx, group_id)
    if before.state is GroupState.PROPOSED:
        # The member who proposed the group is notified too.
        first_step = next(iter(tx.groups.list_steps(group_id)), None)
        if first_step and first_step.member_id:
            recipient_ids |= {first_step.member_id}
    if notice is None:
        notice_class = NOTICE_BY_STATE[step.state]
        notice = notice_class(group_id)
    send_group_notice(tx, notice, recipient_ids - {step.member_id})
    plan_next_step(tx, tx.groups.get(group_id))
    # The state also affects the group's recurring calls, and whether it gets an item on the agendas.
    sync_series_with_group(tx, group_id)
    fill_upcoming_agendas(tx)


def send_group_notice(tx: Transaction, notice: GroupNotice, members: Iterable[int | None]) -> None:
    """Sends a notice about a group to these members, but not at night. It skips any None in `members`."""
    key = join_key(notice.name, notice.group_id, tx.now)
    notice.send(tx, filter(None, members), key=key, deadline=tx.now + MAX_NOTICE_DELAY)


@sees_everything
def has_live_vote(tx: Transaction, group_id: int) -> bool:
    return bool(tx.votes.list_live_in_group(group_id))


def end_group_if_ready(tx: Transaction, group_id: int) -> None:
    """Ends a closing or completing group if it has no open vote left.

    It locks the group first. If two votes close together, the second then sees that the first is closed.
    """
    group = tx.groups.lock(group_id)
    final_state = FINAL_STATE_AFTER.get(group.state)
    if final_state and not has_live_vote(tx, group_id):
        change_group_state(tx, group_id, GroupStep(final_state, tx.now))


def activate_if_ready(tx: Transaction, group: Group) -> None:
    """Activates an approved group once it has enough organisations."""
    if group.state is not GroupState.APPROVED:
        return
    mandate = tx.mandates.get_current(group.id)
    min_organisations = mandate.charter.minimum_units if mandate else 1
    if tx.memberships.count_organisations(group.id) >= min_organisations:
        change_group_state(tx, group.id, GroupStep(GroupState.ACTIVE, tx.now))


def reactivate_group(tx: Transaction, group_id: int) -> None:
    """Reactivates the group if it is dormant."""
    group = tx.groups.lock(group_id)
    if group.state is GroupState.DORMANT:
        state = read_group_lifecycle(tx, group).state_when_reactivated(tx.now)
        change_group_state(tx, group_id, GroupStep(state, tx.now))


def advance_group(tx: Transaction, group_id: int) -> None:
    """Takes all automatic steps that are due, proposes dormancy if needed, and plans the next check."""
    group = tx.groups.lock(group_id)
    while state := read_group_lifecycle(tx, group).next_state(tx.now):
        change_group_state(tx, group_id, GroupStep(state, tx.now))
        group = tx.groups.get(group_id)
    if dormancy := read_group_lifecycle(tx, group).find_dormancy_proposal(tx.now):
        recipient_ids = list_focal_point_ids(tx, group_id) | set(list_secretary_ids(tx))
        _reason, proposed_since = dormancy
        key = join_key("group-rest", group_id, proposed_since)  # so that each proposal is sent once
        GroupDormancyProposed(group_id).send(tx, recipient_ids, key=key)
    plan_next_step(tx, group)


def plan_next_step(tx: Transaction, group: Group) -> None:
    """Sets the timer for the next automatic step. Call it again whenever something has changed."""
    due = read_group_lifecycle(tx, group).next_check_at(tx.now) if group.kind in JOINABLE_KINDS else None
    if due:
        tx.timers.set(join_key("group-life", group.id, due), TimerKind.GROUP_LIFE, group.id, due)


def advance_all_groups(tx: Transaction) -> None:
    for group in tx.groups.all():
        if group.kind in JOINABLE_KINDS:
            advance_group(tx, group.id)


GROUP_TIMERS: TimerHandlers = {
    TimerKind.CALL_STEP: lambda due: handle_call_timer(due.tx, due.subject_id),
    TimerKind.DELETED_UPDATE: lambda due: delete_withdrawn_files(due.tx, due.subject_id),
    TimerKind.GROUP_LIFE: lambda due: advance_group(due.tx, due.subject_id),
    TimerKind.STANDING_WARN: lambda due: warn_organisations(due.tx, due.subject_id),
    TimerKind.STANDING_SETTLE: lambda due: settle_standings(due.tx, due.subject_id),
    TimerKind.UNREPRESENTED: lambda due: remove_unrepresented(due.tx, due.subject_id, due.at),
}
"""The handler for each kind of timer about groups."""

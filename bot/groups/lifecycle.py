"""Steps in a group's life, with their effects, and steps that happen automatically."""

from __future__ import annotations

from collections.abc import Iterable

from bot.commands.due_timers import TimerHandlers
from bot.domain.groups.groups import JOINABLE_KINDS, Group, GroupState, GroupStep
from bot.domain.groups.lifecycle import FINAL_STATE_AFTER
from bot.domain.keys import Key, join_key
from bot.facts.agenda import fill_upcoming_agendas
from bot.facts.groups import list_focal_point_ids, list_member_ids, read_group_lifecycle
from bot.facts.prompts import list_secretary_ids
from bot.groups.call_series import follow_group, take_call_step
from bot.groups.cards.lifecycle import COME_TO, GroupRestProposed
from bot.groups.chat_updates import delete_files_of_deleted
from bot.groups.notices import TOLD_WITHIN, GroupNotice
from bot.groups.standing import settle_standings, warn_organisations
from bot.groups.unrepresented import remove_unrepresented
from bot.ports import Transaction
from bot.ports.timers import TimerKind


def take_step(tx: Transaction, group_id: int, step: GroupStep, notice: GroupNotice | None = None) -> None:
    """Takes a step and tells the group. `notice` replaces the usual message."""
    before = tx.groups.get(group_id)
    tx.groups.add_step(group_id, step)
    decision = tx.log.store_quote(step.decision, step.member_id) if step.member_id else ""
    tx.log.append(f"group-{step.state.value}", Key.GROUP.of(group_id), {"decision": decision}, step.member_id)
    concerned = list_member_ids(tx, group_id)
    if before.state is GroupState.PROPOSED:
        concerned |= {s.member_id for s in tx.groups.list_steps(group_id)[:1] if s.member_id}
    tell_members(tx, notice or COME_TO[step.state](group_id), concerned - {step.member_id})
    plan_next_step(tx, tx.groups.get(group_id))
    follow_group(tx, group_id)
    fill_upcoming_agendas(tx)


def tell_members(tx: Transaction, notice: GroupNotice, members: Iterable[int | None]) -> None:
    """Tells members about a step, but not at night."""
    key = join_key(notice.name, notice.group_id, tx.now)
    notice.send(tx, filter(None, members), key=key, deadline=tx.now + TOLD_WITHIN)


def close_if_over(tx: Transaction, group_id: int) -> None:
    """Ends a group that waits for its last open vote.

    It locks the group first. If two votes close together, the second then sees that the first is closed.
    """
    end = FINAL_STATE_AFTER.get(tx.groups.lock(group_id).state)
    if end and not tx.votes.list_live_in_group(group_id):
        take_step(tx, group_id, GroupStep(end, tx.now))


def activate_if_ready(tx: Transaction, group: Group) -> None:
    """Activates an approved group once it has enough organisations."""
    if group.state is not GroupState.APPROVED:
        return
    mandate = tx.mandates.get_current(group.id)
    if tx.memberships.count_organisations(group.id) >= (mandate.charter.minimum_units if mandate else 1):
        take_step(tx, group.id, GroupStep(GroupState.ACTIVE, tx.now))


def wake_group(tx: Transaction, group_id: int) -> None:
    group = tx.groups.lock(group_id)
    if group.state is GroupState.DORMANT:
        take_step(
            tx, group_id, GroupStep(read_group_lifecycle(tx, group).state_when_reactivated(tx.now), tx.now)
        )


def advance_group(tx: Transaction, group_id: int) -> None:
    """Takes all automatic steps that are due, proposes dormancy if needed, and plans the next check."""
    group = tx.groups.lock(group_id)
    while state := read_group_lifecycle(tx, group).next_state(tx.now):
        take_step(tx, group_id, GroupStep(state, tx.now))
        group = tx.groups.get(group_id)
    if proposed := read_group_lifecycle(tx, group).find_dormancy_proposal(tx.now):
        asked = list_focal_point_ids(tx, group_id) | set(list_secretary_ids(tx))
        GroupRestProposed(group_id).send(tx, asked, key=join_key("group-rest", group_id, proposed[1]))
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
    TimerKind.CALL_STEP: lambda due: take_call_step(due.tx, due.subject_id),
    TimerKind.DELETED_UPDATE: lambda due: delete_files_of_deleted(due.tx, due.subject_id),
    TimerKind.GROUP_LIFE: lambda due: advance_group(due.tx, due.subject_id),
    TimerKind.STANDING_WARN: lambda due: warn_organisations(due.tx, due.subject_id),
    TimerKind.STANDING_SETTLE: lambda due: settle_standings(due.tx, due.subject_id),
    TimerKind.UNREPRESENTED: lambda due: remove_unrepresented(due.tx, due.subject_id, due.at),
}

"""Finds out whether reminders and invitations have arrived."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from bot.domain.expecting import expect
from bot.domain.people.people import UnreachableReason
from bot.domain.prompts.arrivals import DeliveryStage, DeliveryStatus, SendingProgress, summarise_deliveries
from bot.people.cards.code_mails import InvitationMail
from bot.people.unreachable import LatestInvitations, find_unreachable_reason
from bot.ports import Transaction
from bot.ports.messenger import EMAIL_CONNECTION
from bot.ports.outgoing import PlannedPrompt, PromptState
from bot.prompts.kinds import KINDS
from bot.prompts.planning import DAY, find_delivery_time, list_schedules


def find_arrivals(tx: Transaction, sent: Mapping[int, PlannedPrompt]) -> dict[int, DeliveryStatus]:
    tx.preload_people(sent)
    invited = tx.deliveries.map_latest_by_member(InvitationMail.name)
    return {reader: find_arrival(tx, posted, invited) for reader, posted in sent.items()}


def find_arrival(
    tx: Transaction, posted: PlannedPrompt, invited: LatestInvitations | None = None
) -> DeliveryStatus:
    if posted.sent_at:
        return DeliveryStatus(DeliveryStage.DELIVERED, posted.sent_at)
    prompt = posted.prompt
    member = tx.people.member(expect(prompt.member_id))
    why = find_unreachable_reason(tx, member, invited)
    if why is UnreachableReason.INVITED and KINDS[prompt.kind].overrides("render_for_invited"):
        why = None
    if why or posted.state is PromptState.PARKED:
        return DeliveryStatus(DeliveryStage.UNREACHED, prompt.due_at, why)
    at = max(prompt.due_at, find_delivery_time(tx, prompt, member, tx.now))
    return DeliveryStatus(DeliveryStage.POSTPONED if at > tx.now else DeliveryStage.UNDER_WAY, at)


def _find_recent_arrivals(tx: Transaction) -> Mapping[int, DeliveryStatus]:
    """How far the latest reminder of each member has come, among those of the last day."""
    newest: dict[int, tuple[datetime, PlannedPrompt]] = {}
    for schedule in list_schedules(tx):
        if schedule.kind.can_nudge(tx, schedule.deadline):
            for posted in tx.deliveries.list_recent(
                schedule.kind.list_names(), schedule.deadline, tx.now - DAY
            ):
                reader = posted.prompt.member_id
                at = posted.sent_at or posted.prompt.due_at
                if reader is not None and (reader not in newest or newest[reader][0] <= at):
                    newest[reader] = at, posted
    return find_arrivals(tx, {reader: posted for reader, (_, posted) in newest.items()})


_INVITED: Mapping[str, DeliveryStage] = {
    PromptState.NEW: DeliveryStage.UNDER_WAY,
    PromptState.SENT: DeliveryStage.DELIVERED,
    PromptState.PARKED: DeliveryStage.UNREACHED,
}


def count_recent_sendings(tx: Transaction) -> tuple[SendingProgress, SendingProgress]:
    invited = tx.deliveries.map_latest_by_member(InvitationMail.name).values()
    stages = dict(_INVITED)
    if EMAIL_CONNECTION in tx.senders.list_broken():
        stages[PromptState.NEW] = DeliveryStage.UNREACHED
    fresh = [DeliveryStatus(stages[fate], at) for at, fate in invited if fate in stages and at > tx.now - DAY]
    return summarise_deliveries(_find_recent_arrivals(tx).values()), summarise_deliveries(fresh)

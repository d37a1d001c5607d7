"""Who comes to a group's calls. Everybody in the group is expected unless they have said otherwise."""

from __future__ import annotations

from collections.abc import Collection

from bot.domain.groups.calls import Call
from bot.facts.calls import is_for_everybody
from bot.groups.cards.calls import name_call
from bot.notifications.audience import list_group_member_ids
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Element, Style


def count_expected(tx: Transaction, call: Call, l10n: Localizer) -> str:
    people = list_group_member_ids(tx, call.group_id)
    expected = len(people - tx.calls.list_absent(call))
    if is_for_everybody(tx, call.group_id):
        return l10n.count_words(
            "{count} of {all} people is expected at “{name}”",
            "{count} of {all} people are expected at “{name}”",
            expected,
            all=len(people),
            name=name_call(tx, call, l10n),
        )
    return l10n.count_words(
        "{count} of {all} people is expected at the {group} call",
        "{count} of {all} people are expected at the {group} call",
        expected,
        all=len(people),
        group=tx.groups.get(call.group_id),
    )


def render_expected(tx: Transaction, call: Call, l10n: Localizer, *, is_host: bool) -> Element:
    """Apologies go to those who run the group, so only they see the names."""
    if not is_host:
        return l10n.text("Only the leads and the secretariat can see who cannot attend.", Style.MUTED)
    people = list_group_member_ids(tx, call.group_id)
    absent = people & tx.calls.list_absent(call)
    return l10n.fields(
        (
            (l10n.words("Expected to attend"), (_join_names(tx, people - absent),)),
            (l10n.words("Cannot attend"), (_join_names(tx, absent),)),
        )
    )


def _join_names(tx: Transaction, member_ids: Collection[int]) -> str:
    return ", ".join(sorted(member.name for member in tx.people.list_by_ids(member_ids))) or "—"

"""The week's news of a group, for the people whom its channels do not reach."""

from __future__ import annotations

from collections.abc import Iterator

from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Deadline, Prompt
from bot.facts.groups import list_lead_ids
from bot.facts.news import WEEKLY, add_weeks, collect_week, find_week_start, list_updates_of_week
from bot.groups.cards.update_lists import ROOM
from bot.notifications.audience import Recipient, list_recipients
from bot.notifications.legacy import OldReminder
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.prompts.cards.news import render_week
from bot.prompts.cards.reminders import MOST_PARTS
from bot.views import Card, Text


def _list_weeks(tx: Transaction) -> Iterator[Deadline]:
    """The news of a week can be sent until the next one ends."""
    ended = find_week_start(tx, tx.now)
    for group in tx.groups.all():
        if group.id != tx.groups.plenary.id:
            yield from (
                Deadline(group.id, add_weeks(tx, ended, n), add_weeks(tx, ended, n + 1)) for n in (0, 1)
            )


def _list_readers(tx: Transaction, deadline: Deadline, *_: object) -> Iterator[Recipient]:
    people = tx.memberships.list_joined_before(deadline.subject_id, deadline.runs_from)
    if not people:
        return
    week = collect_week(tx, deadline.subject_id, deadline.at)
    if week.updates or week.outputs or week.closed:
        yield from list_recipients(tx, people)


def _render_news(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str) -> Card | None:
    """The weeks of a reader's groups come in one message, so they share its room."""
    updates = list_updates_of_week(tx, tx.memberships.list_group_ids(member.id), prompt.deadline)
    busy = {update.group_id for update in updates if update.member_id != member.id} | {prompt.subject_id}
    week = collect_week(tx, prompt.subject_id, prompt.deadline)
    return render_week(tx, week, member, l10n, ROOM // min(len(busy), MOST_PARTS))


def _render_emptied(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str) -> Card:
    return l10n.card(_name_week(tx, prompt, l10n), l10n.text("There is nothing to show here any more."))


def _explain(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer) -> Text:
    group = tx.groups.get(prompt.subject_id)
    if member.id in list_lead_ids(tx, group.id):
        return l10n.text("You get this because you lead {group}.", group=group)
    return l10n.text("You get this because you take part in {community}.", community=group)


def _name_week(tx: Transaction, prompt: Prompt, l10n: Localizer) -> str:
    return l10n.words("{group} this week", group=tx.groups.get(prompt.subject_id))


WEEKLY_NEWS = OldReminder(
    WEEKLY,
    _render_news,
    afterwards=_render_emptied,
    looks_back=True,
    topic=_name_week,
    deadlines=_list_weeks,
    readers=_list_readers,
    whom="members",
    why=_explain,
    has_start=True,
    asks_nothing=True,
    optional=True,
    avoids_full_week=True,
    skips_absent=True,
    channels=lambda _tx, group_id: (group_id,),
    comes_last=True,
)

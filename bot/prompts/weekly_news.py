"""The week's news of a group, for its leads and for people whom its channels do not reach."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, time, timedelta

from bot.domain.instants import add_by_clock, from_local, to_local
from bot.domain.people.people import Member
from bot.domain.prompts.daytime import FRIDAY
from bot.domain.prompts.prompts import Deadline, Prompt
from bot.facts.groups import list_lead_ids, list_without_channel
from bot.facts.news import Week, collect_week
from bot.facts.prompt_kinds import Recipient, Reminder
from bot.facts.prompts import list_available
from bot.phrases import Speech
from bot.ports import Transaction
from bot.prompts.cards.news import render_week
from bot.views import Card, Text

WEEK = timedelta(weeks=1)


def _add_weeks(tx: Transaction, at: datetime, weeks: int) -> datetime:
    return add_by_clock(at, weeks * WEEK, tx.community.zone)


def _list_weeks(tx: Transaction) -> Iterator[Deadline]:
    """A week ends when Friday begins, and its news can be sent until the next one ends."""
    today = to_local(tx.now, tx.community.zone).date()
    friday = today - timedelta(days=(today.weekday() - FRIDAY) % 7)
    ended = from_local(datetime.combine(friday, time()), tx.community.zone)
    for group in tx.groups.all():
        if group.id != tx.groups.plenary.id:
            yield from (
                Deadline(group.id, _add_weeks(tx, ended, n), _add_weeks(tx, ended, n + 1)) for n in (0, 1)
            )


def _collect_week(tx: Transaction, group_id: int, deadline: datetime) -> Week:
    return collect_week(tx, group_id, _add_weeks(tx, deadline, -2), _add_weeks(tx, deadline, -1))


def _list_readers(tx: Transaction, deadline: Deadline, *_: object) -> Iterator[Recipient]:
    people = {
        m.member_id for m in tx.memberships.of_group(deadline.subject_id) if m.since < deadline.runs_from
    }
    if not people:
        return
    week = _collect_week(tx, deadline.subject_id, deadline.at)
    if week.updates or week.closed or week.joined:
        leads = people & list_lead_ids(tx, deadline.subject_id)
        yield from list_available(tx, leads | list_without_channel(tx, deadline.subject_id, people))


def _render_news(tx: Transaction, prompt: Prompt, member: Member, speech: Speech, _url: str) -> Card | None:
    week = _collect_week(tx, prompt.subject_id, prompt.deadline)
    leads = list_lead_ids(tx, prompt.subject_id)
    return render_week(tx, week, member, speech, is_lead=member.id in leads)


def _explain(tx: Transaction, prompt: Prompt, member: Member, speech: Speech) -> Text:
    group = tx.groups.get(prompt.subject_id)
    if member.id in list_lead_ids(tx, group.id):
        return speech.text("You get this because you lead {group}.", group=group)
    return speech.text("You get this because you take part in {community}.", community=group)


def _name_week(tx: Transaction, prompt: Prompt, speech: Speech) -> str:
    return speech.words("{group} this week", group=tx.groups.get(prompt.subject_id))


WEEKLY_NEWS = Reminder(
    "news",
    _render_news,
    topic=_name_week,
    deadlines=_list_weeks,
    readers=_list_readers,
    whom="members",
    why=_explain,
    has_start=True,
    asks_nothing=True,
    optional=True,
    comes_last=True,
)

"""Prompts and notices about groups."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

from bot.domain.community import PromptRule
from bot.domain.expecting import expect
from bot.domain.groups.groups import ACTIVE_STATES, Group, GroupState, Role
from bot.domain.groups.lifecycle import find_review_date
from bot.domain.groups.mandates import find_mandate_end
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.prompts.prompts import (
    AHEAD,
    BEGINNING_OF_TIME,
    CLOSE,
    MOST_UNANSWERED,
    Deadline,
    Prompt,
    list_send_times,
)
from bot.facts import meetings as meeting_facts
from bot.facts import reports
from bot.facts.groups import list_reporting_groups, list_vacant_roles
from bot.groups.cards import (
    joining,
    lifecycle,
    mandates,
    news_requests,
    report_messages,
    reviews,
    role_changes,
    standing,
    updates,
)
from bot.groups.cards.roles import (
    render_new_role,
    render_represented,
    render_role_sheet,
    render_unrepresented,
    render_vacancy,
    render_vacancy_over,
)
from bot.groups.news_requests import REQUEST_KIND
from bot.notifications.audience import Recipient, list_recipients, list_secretaries
from bot.notifications.legacy import OldReminder, PromptKind
from bot.notifications.notification import Notification
from bot.notifications.reminder import AS_SECRETARY, History
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Text

SECRETARY = "secretary"
TOLD_WITHIN = timedelta(days=2)
"""News about a group may be delayed this long, to avoid the night."""

REVIEWED_WITHIN = timedelta(weeks=8)
"""Time for a review after its due date."""


def _ask_in_turn(
    tx: Transaction, deadline: Deadline, rule: PromptRule, history: History
) -> Iterator[Recipient]:
    """Asks the leads first. After two unanswered prompts, each occasion adds the next role that is held."""
    roles = (Role.LEAD.value, *rule.then)
    rungs = ((role, held) for role in roles if (held := _list_holders(tx, deadline.subject_id, role)))
    first, leads = next(rungs, (SECRETARY, []))
    if first == SECRETARY:
        return
    yield from map(Recipient, leads)
    unanswered = max((history.get(member.id, ()) for member in leads), key=len)
    if len(unanswered) < MOST_UNANSWERED:
        return
    sent = unanswered[MOST_UNANSWERED - 1]
    times = [occasion.at for occasion in list_send_times(rule, deadline)]
    covered = max((at for at in times if at <= sent + CLOSE), default=sent)
    turns = (covered, *(at for at in times if at > covered))
    for turn, (_, rung) in zip(turns, rungs, strict=False):
        yield from (Recipient(member, since=turn + timedelta(minutes=1)) for member in rung)


def _list_holders(tx: Transaction, group_id: int, role: str) -> list[Member]:
    """Who holds a role in a group, or the secretariat, without those who are away."""
    if role == SECRETARY:
        return [member for member in tx.people.list_with_role(role) if not member.find_absence_end(tx.now)]
    among = tx.memberships.of_group if role == Role.REPRESENTATIVE else tx.memberships.list_officers
    held = (tx.people.member(m.member_id) for m in among(group_id) if m.role == role)
    return [member for member in held if not member.find_absence_end(tx.now)]


def _list_due_reports(tx: Transaction) -> Iterator[Deadline]:
    for meeting in meeting_facts.list_coming_meetings(tx):
        deadline = meeting_facts.build_deadline(tx, meeting, REPORT_DUE.name)
        yield from (replace(deadline, subject_id=group.id) for group in list_reporting_groups(tx))


def _list_late(
    tx: Transaction, deadline: Deadline, rule: PromptRule, history: History
) -> Iterable[Recipient]:
    meeting = meeting_facts.find_meeting_at(tx, deadline.at)
    if meeting is None or tx.updates.find_report(deadline.subject_id, meeting.id):
        return ()
    return _ask_in_turn(tx, deadline, rule, history)


def _find_report_deadline(tx: Transaction, prompt: Prompt) -> datetime:
    meeting = meeting_facts.find_meeting_at(tx, prompt.deadline)
    return meeting_facts.find_report_deadline(tx, meeting) if meeting else prompt.deadline


def _name_report(tx: Transaction, prompt: Prompt, l10n: Localizer) -> str:
    return l10n.words("{group}’s report", group=tx.groups.get(prompt.subject_id))


def _explain_report(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer) -> Text:
    return l10n.text(
        "{group} had no report yet. I ask its leads first, and others after two reminders.",
        group=tx.groups.get(prompt.subject_id),
    )


REPORT_DUE = OldReminder(
    "update",
    report_messages.render_report_request,
    afterwards=report_messages.render_report_over,
    topic=_name_report,
    deadlines=_list_due_reports,
    due=_find_report_deadline,
    readers=_list_late,
    skips_absent=True,
    whom="leads",
    why=_explain_report,
    can_nudge=meeting_facts.is_for_next_meeting,
    label=gettext_noop("Reports due"),
)


def _list_next_meeting(tx: Transaction) -> list[Deadline]:
    meeting = meeting_facts.find_coming_meeting(tx)
    return [meeting_facts.build_deadline(tx, meeting, NEWS_DUE.name)] if meeting else []


def _list_silent(
    tx: Transaction, deadline: Deadline, rule: PromptRule, _history: History
) -> Iterable[Recipient]:
    """Everybody whose organisation has not written in one of their groups. Late requests are left out."""
    if tx.now > list_send_times(rule, deadline)[-1].at + AHEAD:
        return ()
    meeting = meeting_facts.read_meeting(tx, deadline.subject_id)
    silent = {
        held.member_id
        for group in reports.list_collecting_groups(tx, meeting)
        for held in reports.list_silent(tx, group, reports.find_period_start(tx, group, meeting))
    }
    return list_recipients(tx, silent)


NEWS_DUE = OldReminder(
    "any-news",
    news_requests.render_planned_request,
    afterwards=news_requests.render_request_over,
    topic=gettext_noop("Request for news"),
    deadlines=_list_next_meeting,
    due=_find_report_deadline,
    readers=_list_silent,
    waits_for_return=True,
    whom="members",
    why=gettext_noop("Your organisation had not written in your group since the last meeting."),
    label=gettext_noop("Request for news"),
)
NEWS_ASKED = PromptKind(
    REQUEST_KIND,
    news_requests.render_lead_request,
    afterwards=news_requests.render_request_over,
    topic=NEWS_DUE.topic,
    waits=True,
    waits_for_return=True,
)


def _name_reporting_group(tx: Transaction, prompt: Prompt, l10n: Localizer) -> str:
    report = expect(tx.updates.get(prompt.subject_id))
    return l10n.words("{group}’s report", group=tx.groups.get(report.group_id))


REPORT_TROUBLE = PromptKind(
    "report-trouble",
    report_messages.render_trouble,
    afterwards=report_messages.render_report,
    topic=_name_reporting_group,
    waits=True,
    waits_for_return=True,
)
UPDATE_COPIED = PromptKind(
    "update-copied",
    report_messages.render_copied,
    afterwards=report_messages.render_copy_gone,
    waits_for_return=True,
)
UPDATE_HIDDEN = PromptKind(
    "update-hidden", updates.render_hidden, topic=updates.name_update_topic, waits=True
)


def _list_active_groups(tx: Transaction) -> list[Group]:
    return [group for group in list_reporting_groups(tx) if group.state in ACTIVE_STATES]


def _list_reviews(tx: Transaction) -> Iterator[Deadline]:
    in_force = tx.mandates.all_current()
    for group in _list_active_groups(tx):
        mandate = in_force.get(group.id)
        if mandate and group.state is not GroupState.UNDER_REVIEW:
            due = find_review_date(mandate.since, tx.groups.steps(group.id), mandate.charter.review)
            yield Deadline(group.id, due, due + REVIEWED_WITHIN, unchanged_since=due)


def _list_renewals(tx: Transaction) -> Iterator[Deadline]:
    in_force = tx.mandates.all_current()
    for group in _list_active_groups(tx):
        mandate = in_force.get(group.id)
        over_at = find_mandate_end(mandate.charter, tx.community.zone) if mandate else tx.now
        if over_at > tx.now:
            yield Deadline(group.id, BEGINNING_OF_TIME, over_at)


def _explain_mandate(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer) -> Text:
    return l10n.text(
        "The mandate of {group} is to be reviewed or renewed. I ask its leads; after two "
        "unanswered reminders, others too.",
        group=tx.groups.get(prompt.subject_id),
    )


REVIEW_DUE = OldReminder(
    "review-due",
    reviews.render_review_request,
    afterwards=reviews.render_mandate_over,
    deadlines=_list_reviews,
    readers=_ask_in_turn,
    skips_absent=True,
    whom="leads",
    why=_explain_mandate,
)
MANDATE_EXPIRING = OldReminder(
    "mandate-expiring",
    reviews.render_renewal_request,
    afterwards=reviews.render_mandate_over,
    deadlines=_list_renewals,
    readers=_ask_in_turn,
    skips_absent=True,
    whom="leads",
    why=_explain_mandate,
)


def _list_vacancies(tx: Transaction) -> Iterator[Deadline]:
    """Groups without a lead or focal point, before the next meeting."""
    lacking = [group for group in _list_active_groups(tx) if list_vacant_roles(tx, group)]
    if meeting := meeting_facts.find_coming_meeting(tx):
        deadline = meeting_facts.build_deadline(tx, meeting)
        for group in lacking:
            changed_at = tx.memberships.find_last_change(group.id, (Role.LEAD, Role.FOCAL_POINT))
            yield replace(deadline, subject_id=group.id, unchanged_since=changed_at or BEGINNING_OF_TIME)


ROLE_VACANT = OldReminder(
    "role-vacant",
    render_vacancy,
    afterwards=render_vacancy_over,
    deadlines=_list_vacancies,
    readers=lambda tx, *_: list_secretaries(tx),
    skips_absent=True,
    whom="secretary",
    why=AS_SECRETARY,
    is_on_desk=True,
    right=Action.ADMINISTER,
)

COME_TO: Mapping[GroupState, type[Notification]] = {
    state: PromptKind(
        f"group-{state.value}",
        partial(lifecycle.render_new_state, state),
        afterwards=lifecycle.render_state,
        waits=True,
        right=Action.ADMINISTER if state is GroupState.PROPOSED else Action.SEE,
    )
    for state in GroupState
}
"""the notice to a group's people for each new state"""
REST = PromptKind(
    "group-rest",
    lifecycle.render_rest_proposal,
    afterwards=lifecycle.render_state,
    waits=True,
    waits_for_return=True,
    right=Action.REST_GROUP,
)


def _name_group(tx: Transaction, prompt: Prompt, l10n: Localizer) -> str:
    return tx.groups.get(prompt.subject_id).title_in(l10n.language)


MANDATE_ADOPTED = PromptKind(
    "mandate-adopted", mandates.render_adopted, is_moment=True, topic=_name_group, waits=True
)

STANDING_RISK = PromptKind(
    "standing-risk",
    standing.render_warning,
    afterwards=standing.render_current,
    topic=_name_group,
    waits=True,
)
STANDING_INACTIVE = PromptKind(
    "standing-inactive",
    standing.render_inactive,
    afterwards=standing.render_current,
    topic=_name_group,
    waits=True,
)
STANDING_SAID = PromptKind(
    "standing-said", standing.render_said, afterwards=standing.render_current, topic=_name_group
)
JOINED = PromptKind("joined", joining.render_joined, afterwards=role_changes.render_own_role)
ROLE_CHANGED = PromptKind(
    "role-changed", role_changes.render_own_change, afterwards=role_changes.render_own_role
)
NOT_REPRESENTED = PromptKind("unrepresented", render_unrepresented, afterwards=render_represented)
HANDOVER_GROUP = PromptKind("handover-group", render_new_role, afterwards=render_role_sheet)

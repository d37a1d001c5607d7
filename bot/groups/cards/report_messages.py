"""Messages about a group's report: it is due, it is sent, it asks for help, or it repeats a hidden update."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import datetime

from bot.domain.expecting import expect
from bot.domain.groups.groups import FINAL_GROUP_STATES, Group, Role
from bot.domain.groups.reports import TROUBLED_STATES
from bot.domain.groups.updates import UpdateDraft
from bot.domain.instants import to_local
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import MAX_ADVANCE, MAX_UNANSWERED_REMINDERS, Deadline
from bot.facts import reports
from bot.facts.groups import list_acting_roles, list_reporting_groups
from bot.facts.meetings import (
    build_deadline,
    find_coming_meeting,
    find_meeting_at,
    find_report_deadline,
    is_for_next_meeting,
    list_coming_meetings,
)
from bot.groups.cards.news_requests import offer_asking
from bot.groups.cards.reports import count_work, name_period, offer_nothing, render_report_notice
from bot.groups.news_requests import find_audience
from bot.groups.reminders import GroupLeadReminder, find_report_due_time
from bot.groups.report_drafts import has_copying_draft, list_copying_reports
from bot.notifications.audience import Recipient
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience, IfAway, Timing
from bot.notifications.overtaken import mark_outdated
from bot.notifications.reminder import PlanningContext
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Asks, Button, Card, Style, Text, TextAnswer, join_facts
from bot.votes.cards import endorsements


class ReportReminder(GroupLeadReminder):
    """Asks a group's leads for the report that is missing before a meeting."""

    name = "update"
    label = gettext_noop("Reports due")

    @classmethod
    def deadlines(cls, tx: Transaction) -> Iterator[Deadline]:
        for meeting in list_coming_meetings(tx):
            deadline = build_deadline(tx, meeting, cls.name)
            yield from (replace(deadline, subject_id=group.id) for group in list_reporting_groups(tx))

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> Iterable[Recipient]:
        meeting = find_meeting_at(ctx.tx, ctx.deadline.at)
        if meeting is None or ctx.tx.updates.find_report(ctx.deadline.subject_id, meeting.id):
            return ()
        return super().recipients(ctx)

    @classmethod
    def can_nudge(cls, tx: Transaction, deadline: Deadline) -> bool:
        return is_for_next_meeting(tx, deadline)

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        meeting = find_meeting_at(tx, ctx.deadline)
        group = tx.groups.get(self.group_id)
        held = list_acting_roles(tx, group, ctx.reader)
        if meeting is None or not held or group not in reports.list_groups_without_report(tx, meeting):
            return None
        nothing = offer_nothing(group, l10n)
        can_ask = bool(find_audience(tx, group, ctx.reader.id).askable)
        card = l10n.card(
            _name_deadline(ctx, group, meeting),
            _describe_draft(tx, group, meeting, ctx.sent_at, l10n),
            *endorsements.render_endorsed_mandates(tx, [group], l10n, ctx.url),
            *self._explain_escalation(ctx, held),
            _note_lateness(ctx, meeting),
            l10n.button("Finish report", "report", group.slug, style=Style.PRIMARY, form=True),
            replace(offer_asking(group, l10n), label=l10n.words("Request updates")) if can_ask else None,
            nothing,
        )
        answer = TextAnswer("preview-report", "text", (("group", group.slug),))
        return replace(card, asks=Asks(text=answer))

    def render_expired(self, ctx: RenderContext) -> Card:
        """Shows the report in place of the request, or says why it is no longer needed."""
        tx = ctx.tx
        l10n = ctx.l10n
        meeting = _find_asked_meeting(ctx)
        report = tx.updates.find_report(self.group_id, meeting.id) if meeting else None
        if report:
            return render_report_notice(tx, report, l10n, ctx.url)
        group = tx.groups.get(self.group_id)
        changed = l10n.say(
            "You no longer need to send this report, because the meeting or the group has changed."
        )
        if meeting is None:
            return mark_outdated(l10n.card(self.name_topic(ctx)), changed)
        card = l10n.card(
            _name_deadline(ctx, group, meeting), _describe_draft(tx, group, meeting, ctx.sent_at, l10n)
        )
        if meeting.dropped_at:
            return mark_outdated(
                card, l10n.say("{meeting} has been cancelled, so no report is needed.", meeting=meeting)
            )
        if meeting.starts_at <= tx.now:
            return mark_outdated(card, l10n.say("This report was not submitted before the meeting started."))
        if list_acting_roles(tx, group, ctx.reader) and group in reports.list_groups_without_report(
            tx, meeting
        ):
            moved = l10n.say(
                "{meeting} has been rescheduled and now starts on {at}.",
                meeting=meeting,
                at=meeting.starts_at,
            )
            finish = l10n.button("Finish report", "report", group.slug, style=Style.PRIMARY, form=True)
            return mark_outdated(card, moved, finish)
        return mark_outdated(card, changed)

    def name_topic(self, ctx: RenderContext) -> str:
        return ctx.l10n.words("{group}’s report", group=ctx.tx.groups.get(self.group_id))

    def explain(self, ctx: RenderContext) -> Text:
        return ctx.l10n.text(
            "You were reminded because {group} had not sent its report yet. "
            "The group’s leads are reminded first. After two reminders, other people are asked to help.",
            group=ctx.tx.groups.get(self.group_id),
        )

    def find_due_time(self, tx: Transaction, deadline: datetime) -> datetime:
        return find_report_due_time(tx, deadline)

    def _explain_escalation(self, ctx: RenderContext, held: frozenset[str]) -> tuple[Text, ...]:
        """Explains why somebody is asked who does not lead the group."""
        if Role.LEAD in held:
            return ()
        asked = ctx.tx.messages.map_times_for_deadline((self.name,), self.group_id, ctx.deadline)
        others = (len(sent) for reader, sent in asked.items() if reader != ctx.reader.id)
        if max(others, default=0) < MAX_UNANSWERED_REMINDERS:
            return ()
        return (ctx.l10n.text("You are being asked because nobody else has responded yet.", Style.NOTICE),)


def _name_deadline(ctx: RenderContext, group: Group, meeting: Meeting) -> str:
    """Says when a group's report is due, or that it was already late when the message was sent."""
    l10n = ctx.l10n
    due = find_report_deadline(ctx.tx, meeting)
    day = l10n.weekday(to_local(due, ctx.reader.zone).date())
    if due < ctx.sent_at:
        return l10n.words("{group}’s report was due on {day}", group=group, day=day)
    return l10n.words("{group}’s report is due on {day}", group=group, day=day)


def _note_lateness(ctx: RenderContext, meeting: Meeting) -> Text | None:
    if not ctx.sent_at <= find_report_deadline(ctx.tx, meeting) < ctx.tx.now:
        return None
    return ctx.l10n.text(
        "The deadline has passed. Late reports are accepted until the meeting begins.", Style.MUTED
    )


def render_deadline(tx: Transaction, meeting: Meeting, member: Member, l10n: Localizer) -> Card:
    """When a meeting's reports are due, with a button for each group of the reader that still owes one."""
    due = find_report_deadline(tx, meeting)
    day = l10n.weekday(to_local(due, member.zone).date())
    own = tx.memberships.list_group_ids(member.id)
    owing = [group for group in reports.list_groups_without_report(tx, meeting) if group.id in own]
    if due < tx.now:
        title = l10n.words("Reports were due on {day}", day=day)
    else:
        title = l10n.words("Reports are due on {day}", day=day)
    return l10n.card(
        title,
        l10n.text("Deadline: {at}. Late reports are accepted until the meeting begins.", at=due),
        *(l10n.button("Report from {group}", "report", group.slug, group=group) for group in owing),
        l10n.button("Reports", "digest", str(meeting.id)),
    )


def _describe_draft(
    tx: Transaction, group: Group, meeting: Meeting, sent_at: datetime, l10n: Localizer
) -> Text:
    if tx.report_drafts.get(group.id, meeting.id):
        return l10n.text("Your draft has not been sent yet.")
    facts = reports.collect_group_activity(tx, group, meeting)
    month = name_period(tx, facts, l10n)
    news = reports.list_attachable_updates(tx, group, meeting)
    if not news and month == l10n.month(to_local(sent_at, tx.community.zone)):
        return l10n.text("There are no updates for this report yet. The report only needs a couple of lines.")
    if not news:
        return l10n.text(
            "Nobody has posted an update since {month}. Your report only needs to be a couple of lines.",
            month=month,
        )
    figures = join_facts(*count_work(len(news), facts, l10n))
    return l10n.text(
        "Activity since {month}: {figures}. You only need to say how the group is doing.",
        month=month,
        figures=figures,
    )


def offer_as_report(draft: UpdateDraft, group: Group, l10n: Localizer, *, can_post: bool) -> Card:
    """Shows what a lead has answered to the request for the report."""
    number = str(draft.id)
    card = l10n.card(
        l10n.words("Use this text for {group}’s report?", group=group),
        l10n.prose(draft.text),
        l10n.button("Finish report", "report-from", group.slug, number, style=Style.PRIMARY, form=True),
        l10n.button("Post as update", "post-update", number, group.slug) if can_post else None,
    )
    return replace(card, asks=Asks(no=Button("", "drop-preview", (number,))), is_step=True)


def _find_asked_meeting(ctx: RenderContext) -> Meeting | None:
    """The meeting that a request was for, even if it has moved or is cancelled."""
    moves = ctx.tx.meetings.list_moves_since(ctx.due_at - MAX_ADVANCE)
    moved = {move.meeting_id for move in moves if move.was == ctx.deadline}
    found = (one for one in ctx.tx.meetings.all() if one.starts_at == ctx.deadline or one.id in moved)
    return min(found, key=lambda one: one.dropped_at is not None, default=None)


class TroubleReported(Notification):
    """Tells the focal point that a group needs help or has stalled."""

    name = "report-trouble"
    timing = Timing.IN_WORKING_HOURS
    audience = Audience(if_away=IfAway.HOLD)

    report_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        report = ctx.tx.updates.get(self.report_id)
        return self.render_expired(ctx) if report and report.state in TROUBLED_STATES else None

    def render_expired(self, ctx: RenderContext) -> Card | None:
        report = ctx.tx.updates.get(self.report_id)
        return (
            render_report_notice(ctx.tx, report, ctx.l10n, ctx.url)
            if report and report.withdrawn_at is None
            else None
        )

    def name_topic(self, ctx: RenderContext) -> str:
        report = expect(ctx.tx.updates.get(self.report_id))
        return ctx.l10n.words("{group}’s report", group=ctx.tx.groups.get(report.group_id))


class UpdateCopied(Notification):
    """Tells the leads that a report or its draft repeats an update that is hidden or withdrawn."""

    name = "update-copied"
    audience = Audience(if_away=IfAway.HOLD)

    update_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        """The card does not repeat the words itself."""
        tx = ctx.tx
        l10n = ctx.l10n
        update = tx.updates.get(self.update_id)
        if update is None or update.withdrawn_at is None:
            return None
        sent = list_copying_reports(tx, update)
        coming = find_coming_meeting(tx)
        past = [report for report in sent if coming is None or report.meeting_id != coming.id]
        can_change = len(past) < len(sent) or has_copying_draft(tx, update)
        if not (can_change or past):
            return None
        group = tx.groups.get(update.group_id)
        title = l10n.words(
            "{group}’s report contains text from update {number}", group=group, number=update.id
        )
        why = (
            l10n.text(
                "That update has been hidden, but its text still appears in the report or the draft report."
            )
            if update.hidden
            else l10n.text(
                "The update has been withdrawn, but its text still appears in the report or the draft report."
            )
        )
        if can_change:
            change = l10n.button("Edit report", "report", group.slug, style=Style.PRIMARY, form=True)
            may_change = list_acting_roles(tx, group, ctx.reader) and group.state not in FINAL_GROUP_STATES
            return l10n.card(title, why, change if may_change else None)
        too_late = l10n.text(
            "The meeting has started, so the report can only be withdrawn, not edited. "
            "Its text is not shown to the public."
        )
        return l10n.card(title, why, too_late, l10n.button("Read more", "read-update", str(past[0].id)))

    def render_expired(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        update = expect(ctx.tx.updates.get(self.update_id))
        title = l10n.words("{group}’s report", group=ctx.tx.groups.get(update.group_id))
        if update.withdrawn_at is None:
            return l10n.card(title, l10n.text("Update {number} has been restored.", number=update.id))
        return l10n.card(
            title, l10n.text("The report no longer contains text from update {number}.", number=update.id)
        )

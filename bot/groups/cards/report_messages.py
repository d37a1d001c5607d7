"""The private messages about a group's report: it is due, asks for help, or repeats a hidden update.

A group sends one report for each meeting, which is stored as an `Update`. It is due some time before the
meeting, but late reports are accepted until the meeting starts. The reminder's `ctx.deadline` is therefore
the start of the meeting, and `find_report_deadline` returns the earlier due date.

A sent message expires once `render` returns None, and then shows `render_expired`. `mark_outdated` adds a
line to a card that says what has happened since, and replaces its buttons. A person's acting roles are those
in which they act for the group: lead, co-lead, focal point or secretary.
"""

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
from bot.facts.groups import list_acting_roles, list_groups_owing_reports
from bot.facts.meetings import (
    build_deadline,
    find_coming_meeting,
    find_meeting_at,
    find_report_deadline,
    is_for_next_meeting,
    list_coming_meetings,
)
from bot.groups.cards.news_requests import request_updates_button
from bot.groups.cards.privacy import render_common_note
from bot.groups.cards.reports import (
    describe_activity_counts,
    name_start_month,
    nothing_to_report_button,
    render_report_card,
)
from bot.groups.news_requests import find_request_audience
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
    """Asks a group's leads for the report that is missing before a meeting.

    After two unanswered reminders, the base class also asks people in other roles.
    """

    name = "update"
    label = gettext_noop("Reports due")

    @classmethod
    def deadlines(cls, tx: Transaction) -> Iterator[Deadline]:
        """Yields one deadline for each coming meeting and reporting group.

        Its `subject_id` is the group's id.
        """
        for meeting in list_coming_meetings(tx):
            deadline = build_deadline(tx, meeting, cls.name)
            yield from (replace(deadline, subject_id=group.id) for group in list_groups_owing_reports(tx))

    @classmethod
    def recipients(cls, ctx: PlanningContext) -> Iterable[Recipient]:
        meeting = find_meeting_at(ctx.tx, ctx.deadline.at)
        group_id = ctx.deadline.subject_id
        if meeting is None or ctx.tx.updates.find_report(group_id, meeting.id):
            return ()
        return super().recipients(ctx)

    @classmethod
    def can_nudge(cls, tx: Transaction, deadline: Deadline) -> bool:
        """The secretariat can send an extra reminder only for the next meeting."""
        return is_for_next_meeting(tx, deadline)

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        l10n = ctx.l10n
        meeting = find_meeting_at(tx, ctx.deadline)
        group = tx.groups.get(self.group_id)
        reader_roles = list_acting_roles(tx, group, ctx.reader)
        if meeting is None or not reader_roles or not _owes_report(tx, group, meeting):
            return None
        # `askable` are the group's other members, except those who have recently been asked for an update.
        has_people_to_ask = bool(find_request_audience(tx, group, ctx.reader.id).askable)
        request_button = replace(request_updates_button(group, l10n), label=l10n.words("Request updates"))
        card = l10n.card(
            _format_due_title(ctx, group, meeting),
            _describe_report_progress(tx, group, meeting, ctx.sent_at, l10n),
            *endorsements.render_endorsed_mandates(tx, [group], l10n, ctx.url),
            *self._explain_escalation(ctx, reader_roles),
            _render_late_note(ctx, meeting),
            l10n.button("Finish report", "report", group.slug, style=Style.PRIMARY, form=True),
            request_button if has_people_to_ask else None,
            nothing_to_report_button(group, l10n),
        )
        # Text that the reader types in reply becomes the preview of a report.
        typed_answer = TextAnswer("preview-report", field="text", args=(("group", group.slug),))
        return replace(card, asks=Asks(text=typed_answer))

    def render_expired(self, ctx: RenderContext) -> Card:
        """Shows the report in place of the request, or says why it is no longer needed."""
        tx = ctx.tx
        l10n = ctx.l10n
        meeting = _find_reminder_meeting(ctx)
        report = tx.updates.find_report(self.group_id, meeting.id) if meeting else None
        if report:
            return render_report_card(tx, report, l10n, ctx.url)
        group = tx.groups.get(self.group_id)
        not_needed_note = l10n.say(
            "You no longer need to send this report, because the meeting or the group has changed."
        )
        if meeting is None:
            return mark_outdated(l10n.card(self.name_topic(ctx)), not_needed_note)
        card = l10n.card(
            _format_due_title(ctx, group, meeting),
            _describe_report_progress(tx, group, meeting, ctx.sent_at, l10n),
        )
        if meeting.cancelled_at:
            return mark_outdated(
                card, l10n.say("{meeting} has been cancelled, so no report is needed.", meeting=meeting)
            )
        if meeting.starts_at <= tx.now:
            return mark_outdated(card, l10n.say("This report was not submitted before the meeting started."))
        if list_acting_roles(tx, group, ctx.reader) and _owes_report(tx, group, meeting):
            # The report is still needed, so the reminder has expired only because the meeting has moved.
            rescheduled_note = l10n.say(
                "{meeting} has been rescheduled and now starts on {at}.",
                meeting=meeting,
                at=meeting.starts_at,
            )
            finish_button = l10n.button("Finish report", "report", group.slug, style=Style.PRIMARY, form=True)
            return mark_outdated(card, rescheduled_note, finish_button)
        return mark_outdated(card, not_needed_note)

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

    def _explain_escalation(self, ctx: RenderContext, reader_roles: frozenset[str]) -> tuple[Text, ...]:
        """Tells a reader who is not the lead that they are asked because others have not answered."""
        if Role.LEAD in reader_roles:
            return ()
        send_times_by_member = ctx.tx.messages.map_times_for_deadline(
            (self.name,), self.group_id, ctx.deadline
        )
        reminder_counts = (
            len(send_times)
            for member_id, send_times in send_times_by_member.items()
            if member_id != ctx.reader.id
        )
        if max(reminder_counts, default=0) < MAX_UNANSWERED_REMINDERS:
            return ()
        return (ctx.l10n.text("You are being asked because nobody else has responded yet.", Style.NOTICE),)


def _owes_report(tx: Transaction, group: Group, meeting: Meeting) -> bool:
    return group in reports.list_groups_without_report(tx, meeting)


def _format_due_title(ctx: RenderContext, group: Group, meeting: Meeting) -> str:
    """Returns a title that says when the report is due, or that it was late when the message was sent."""
    l10n = ctx.l10n
    due = find_report_deadline(ctx.tx, meeting)
    day = l10n.weekday(to_local(due, ctx.reader.zone).date())
    if due < ctx.sent_at:
        return l10n.words("{group}’s report was due on {day}", group=group, day=day)
    return l10n.words("{group}’s report is due on {day}", group=group, day=day)


def _render_late_note(ctx: RenderContext, meeting: Meeting) -> Text | None:
    """Says that the report's due date has passed since the message was sent. Otherwise returns None."""
    due = find_report_deadline(ctx.tx, meeting)
    has_passed_since_sending = ctx.sent_at <= due < ctx.tx.now
    if not has_passed_since_sending:
        return None
    return ctx.l10n.text(
        "The deadline has passed. Late reports are accepted until the meeting begins.", Style.MUTED
    )


def render_report_deadline(tx: Transaction, meeting: Meeting, member: Member, l10n: Localizer) -> Card:
    """Says when a meeting's reports are due, with a button for each of the member's groups that owes one."""
    due = find_report_deadline(tx, meeting)
    day = l10n.weekday(to_local(due, member.zone).date())
    own_group_ids = tx.memberships.list_group_ids(member.id)
    groups_without_report = [
        group for group in reports.list_groups_without_report(tx, meeting) if group.id in own_group_ids
    ]
    if due < tx.now:
        title = l10n.words("Reports were due on {day}", day=day)
    else:
        title = l10n.words("Reports are due on {day}", day=day)
    return l10n.card(
        title,
        l10n.text("Deadline: {at}. Late reports are accepted until the meeting begins.", at=due),
        *(
            l10n.button("Report from {group}", "report", group.slug, group=group)
            for group in groups_without_report
        ),
        l10n.button("Reports", "digest", str(meeting.id)),
    )


def _describe_report_progress(
    tx: Transaction, group: Group, meeting: Meeting, sent_at: datetime, l10n: Localizer
) -> Text:
    """Names the material for the report: a saved draft, the group's activity, or nothing yet."""
    if tx.report_drafts.get(group.id, meeting.id):
        return l10n.text("Your draft has not been sent yet.")
    facts = reports.collect_group_activity(tx, group, meeting)
    start_month = name_start_month(tx, facts, l10n)
    sending_month = l10n.month(to_local(sent_at, tx.community.zone))
    updates = reports.list_attachable_updates(tx, group, meeting)
    if not updates and start_month == sending_month:
        return l10n.text("There are no updates for this report yet. The report only needs a couple of lines.")
    if not updates:
        return l10n.text(
            "Nobody has posted an update since {month}. Your report only needs to be a couple of lines.",
            month=start_month,
        )
    figures = join_facts(*describe_activity_counts(len(updates), facts, l10n))
    return l10n.text(
        "Activity since {month}: {figures}. You only need to say how the group is doing.",
        month=start_month,
        figures=figures,
    )


def render_report_preview(draft: UpdateDraft, group: Group, l10n: Localizer, *, can_post: bool) -> Card:
    """Previews the text that a lead has typed in reply to the reminder, and offers it as the report."""
    draft_id = str(draft.id)
    card = l10n.card(
        l10n.words("Use this text for {group}’s report?", group=group),
        l10n.prose(draft.text),
        render_common_note(group, l10n),
        l10n.button("Finish report", "report-from", group.slug, draft_id, style=Style.PRIMARY, form=True),
        l10n.button("Post as update", "post-update", draft_id, group.slug) if can_post else None,
    )
    # Typing “no” presses this unlabelled button, which discards the draft. With `is_step`, the reply to any
    # of the card's buttons replaces the card.
    discard_button = Button("", "drop-preview", (draft_id,))
    return replace(card, asks=Asks(no=discard_button), is_step=True)


def _find_reminder_meeting(ctx: RenderContext) -> Meeting | None:
    """Returns the meeting that a reminder was sent for, even if it has been moved or cancelled since.

    The reminder stores only the meeting's start. If several meetings match, one that is not cancelled wins.
    """
    # A move is a change of a meeting's start. The search begins some days before the reminder was due.
    moves = ctx.tx.meetings.list_moves_since(ctx.due_at - MAX_ADVANCE)
    # `move.was` is the meeting's start before that move.
    moved_ids = {move.meeting_id for move in moves if move.was == ctx.deadline}
    candidates = (
        meeting
        for meeting in ctx.tx.meetings.all()
        if meeting.starts_at == ctx.deadline or meeting.id in moved_ids
    )
    return min(candidates, key=lambda meeting: meeting.cancelled_at is not None, default=None)


class TroubleReported(Notification):
    """Tells the focal point that a group needs help or has stalled."""

    name = "report-trouble"
    timing = Timing.IN_WORKING_HOURS
    audience = Audience(if_away=IfAway.HOLD)

    report_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        report = ctx.tx.updates.get(self.report_id)
        if report is None or report.state not in TROUBLED_STATES:
            return None
        return self.render_expired(ctx)  # the card is the same before and after the message expires

    def render_expired(self, ctx: RenderContext) -> Card | None:
        report = ctx.tx.updates.get(self.report_id)
        if report is None or report.withdrawn_at is not None:
            return None
        return render_report_card(ctx.tx, report, ctx.l10n, ctx.url)

    def name_topic(self, ctx: RenderContext) -> str:
        report = expect(ctx.tx.updates.get(self.report_id))
        return ctx.l10n.words("{group}’s report", group=ctx.tx.groups.get(report.group_id))


class UpdateCopied(Notification):
    """Tells the leads that a report or its draft repeats an update that is hidden or withdrawn.

    The copy keeps the removed text readable.
    """

    name = "update-copied"
    audience = Audience(if_away=IfAway.HOLD)

    update_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        """The card does not repeat the update's text itself."""
        tx = ctx.tx
        l10n = ctx.l10n
        update = tx.updates.get(self.update_id)
        if update is None or update.withdrawn_at is None:  # a hidden update counts as withdrawn
            return None
        copying_reports = list_copying_reports(tx, update)
        next_meeting = find_coming_meeting(tx)
        past_reports = [
            report
            for report in copying_reports
            if next_meeting is None or report.meeting_id != next_meeting.id
        ]
        is_in_next_report = len(past_reports) < len(copying_reports)
        # Only a draft, or the report for the next meeting, can still be edited.
        is_editable = is_in_next_report or has_copying_draft(tx, update)
        if not is_editable and not past_reports:
            return None
        group = tx.groups.get(update.group_id)
        title = l10n.words(
            "{group}’s report contains text from update {number}", group=group, number=update.id
        )
        if update.hidden:
            explanation = l10n.text(
                "That update has been hidden, but its text still appears in the report or the draft report."
            )
        else:
            explanation = l10n.text(
                "The update has been withdrawn, but its text still appears in the report or the draft report."
            )
        if is_editable:
            edit_button = l10n.button("Edit report", "report", group.slug, style=Style.PRIMARY, form=True)
            may_edit = list_acting_roles(tx, group, ctx.reader) and group.state not in FINAL_GROUP_STATES
            return l10n.card(title, explanation, edit_button if may_edit else None)
        too_late_note = l10n.text(
            "The meeting has started, so the report can only be withdrawn, not edited. "
            "Its text is not shown to the public."
        )
        return l10n.card(
            title,
            explanation,
            too_late_note,
            l10n.button("Read more", "read-update", str(past_reports[0].id)),
        )

    def render_expired(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        update = expect(ctx.tx.updates.get(self.update_id))
        title = l10n.words("{group}’s report", group=ctx.tx.groups.get(update.group_id))
        if update.withdrawn_at is None:
            return l10n.card(title, l10n.text("Update {number} has been restored.", number=update.id))
        return l10n.card(
            title, l10n.text("The report no longer contains text from update {number}.", number=update.id)
        )

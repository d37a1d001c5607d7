"""Saves and sends a group's report, and asks before that discards an earlier text.

A report is a group's one summary for a meeting. Once sent, it is stored as a special kind of `Update`; until
then it can be saved as a draft. The commands that call these functions check the sender's rights.
"""

from collections.abc import Collection, Sequence

from bot.commands.context import Context
from bot.domain.groups.groups import OFFICE_ROLES, Group
from bot.domain.groups.reports import TROUBLED_STATES, SavedReport, discards_content
from bot.domain.groups.updates import ReportContent, Update, UpdateKind
from bot.domain.keys import Key, join_key
from bot.domain.meetings.meetings import Meeting
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.spelling import hash_text
from bot.facts.automatic_items import add_automatic_items
from bot.facts.groups import find_lead, list_acting_roles, list_focal_point_ids
from bot.facts.meetings import find_coming_meeting, have_reminders_begun
from bot.facts.reports import list_groups_without_report
from bot.files.attaching import list_offered_ids
from bot.files.corrected_files import attach_as_correction
from bot.groups.cards.privacy import render_common_note
from bot.groups.cards.report_messages import ReportReminder, TroubleReported
from bot.groups.cards.reports import render_report_content, render_saved_report
from bot.groups.publishing import announce_update
from bot.groups.report_drafts import list_copied_updates, list_saved_reports

_REPLACED_DIGEST_FIELD = "replaces"
"""The name of the button argument with a digest of the texts that the sender has agreed to discard."""


def save_report_draft(
    ctx: Context, group: Group, meeting: Meeting, content: ReportContent, known: Collection[ReportContent]
) -> None:
    """Saves the draft of a report, and asks before it discards another draft.

    `known` lists the versions that the sender has seen, which are replaced without a question.
    """
    ctx.tx.groups.lock(group.id)
    lost_reports = _list_lost_reports(ctx, group, meeting, content, known)
    lost_drafts = [saved for saved in lost_reports if saved.is_draft]
    if lost_drafts:
        title = ctx.l10n.words("Replace the draft of {group}’s report?", group=group)
        _confirm_loss(ctx, group, lost_drafts, content, title, ctx.l10n.words("Replace draft"))
    ctx.tx.report_drafts.save(group.id, meeting.id, content, ctx.member.id)
    ctx.tx.report_drafts.add_files(group.id, meeting.id, list_offered_ids(ctx))


def _list_lost_reports(
    ctx: Context, group: Group, meeting: Meeting, content: ReportContent, known: Collection[ReportContent]
) -> list[SavedReport]:
    """Returns the saved draft or sent report from which `content` drops something, unless it is `known`."""
    saved_reports = list_saved_reports(ctx.tx, group, meeting)
    return [
        saved
        for saved in saved_reports
        if saved.content not in known and discards_content(saved.content, content)
    ]


def _confirm_sending(
    ctx: Context, group: Group, lost_reports: Sequence[SavedReport], content: ReportContent
) -> None:
    l10n = ctx.l10n
    replaces_sent_report = any(not saved.is_draft for saved in lost_reports)
    if replaces_sent_report:
        title = l10n.words("Replace {group}’s report?", group=group)
        confirm_label = l10n.words("Replace report")
    elif not content.is_nothing_to_report:
        title = l10n.words("Send this report instead of {group}’s saved draft?", group=group)
        confirm_label = l10n.words("Send report")
    else:
        title = l10n.words("Delete {group}’s draft and send “Nothing to report”?", group=group)
        confirm_label = l10n.words("Delete draft")
    _confirm_loss(ctx, group, lost_reports, content, title, confirm_label)


def _confirm_loss(
    ctx: Context,
    group: Group,
    lost_reports: Sequence[SavedReport],
    content: ReportContent,
    title: str,
    confirm_label: str,
) -> None:
    """Asks the sender to confirm the replacement, and shows the old texts and the new one.

    The question stops the command, and its button runs the command again. On that second run, this function
    returns normally. A confirmation counts only for the old texts that the question showed, so it refuses if
    they have changed since.
    """
    digest = hash_text(repr([saved.content for saved in lost_reports]))[:8]
    confirmed_digest = ctx.request.args.by_name.get(_REPLACED_DIGEST_FIELD, digest)
    if ctx.has_confirmed and confirmed_digest != digest:
        refusal = Refusal(
            "Someone has changed the report in the meantime.", remedy="Nothing has been sent yet."
        )
        raise refusal.offer("Finish report", "report", group.slug)
    ctx.pinned_values[_REPLACED_DIGEST_FIELD] = digest  # the question's button sends it back
    ctx.confirm(
        title,
        *(part for saved in lost_reports for part in render_saved_report(ctx.tx, saved, ctx.l10n)),
        ctx.l10n.text("After this change:"),
        *render_report_content(content, ctx.l10n),
        render_common_note(group, ctx.l10n),
        ctx.button("Finish report", "report", group.slug, form=True),
        yes=confirm_label,
        erases=True,
    )


def send_report(
    ctx: Context,
    group: Group,
    meeting: Meeting,
    content: ReportContent,
    known: Collection[ReportContent] = (),
) -> Update:
    """Stores a group's report for a meeting, or changes the existing one, and returns it.

    It asks before it discards a draft or a report, unless that is among the versions `known` to the sender.
    “Nothing to report” asks even then.
    """
    tx = ctx.tx
    tx.groups.lock(group.id)  # two leads may send at the same time
    _refuse_hidden_text(ctx, group, content)
    replaceable_unasked = () if content.is_nothing_to_report else known
    if lost_reports := _list_lost_reports(ctx, group, meeting, content, replaceable_unasked):
        _confirm_sending(ctx, group, lost_reports, content)
    # This question is asked only if the command was guessed or would notify many people. The writes below
    # are then rolled back. In a private group, a typed report always gets it, because all members read it.
    is_unwarned = group.is_private and not ctx.request.args.fields and not content.is_nothing_to_report
    ask = ctx.confirm if is_unwarned else ctx.propose
    ask(
        ctx.l10n.words("Send {group}’s report?", group=group),
        *render_report_content(content, ctx.l10n),
        render_common_note(group, ctx.l10n),
        yes=ctx.l10n.words("Send report"),
    )
    draft_file_ids = (
        () if content.is_nothing_to_report else tx.report_drafts.list_file_ids(group.id, meeting.id)
    )
    file_ids = (*draft_file_ids, *list_offered_ids(ctx))
    tx.report_drafts.delete(group.id, meeting.id)
    existing_report = tx.updates.find_report(group.id, meeting.id)
    if existing_report and existing_report.content == content:
        attach_as_correction(ctx, Key.UPDATE.of(existing_report.id), file_ids)
        return existing_report
    report = _store_report(ctx, group, meeting, content, existing_report)
    attach_as_correction(ctx, Key.UPDATE.of(report.id), file_ids)
    announce_update(ctx, report)
    # The report may give the group an item on the meeting's agenda.
    add_automatic_items(tx, meeting.id)
    # The report says that the group needs help or has stalled.
    if report.state in TROUBLED_STATES:
        focal_point_ids = list_focal_point_ids(tx, group.id)
        key = join_key("report", report.id, report.state)
        TroubleReported(report.id).send(tx, focal_point_ids - {ctx.member.id}, key=key)
    ctx.log("report-edited" if existing_report else "report-sent", Key.UPDATE.of(report.id), group=group.slug)
    return report


def _store_report(
    ctx: Context, group: Group, meeting: Meeting, content: ReportContent, existing_report: Update | None
) -> Update:
    """Stores the text in a new update or in `existing_report`, and then makes that update the report."""
    tx = ctx.tx
    is_lead_or_focal_point = not OFFICE_ROLES.isdisjoint(list_acting_roles(tx, group, ctx.member))
    if is_lead_or_focal_point:
        kind = UpdateKind.REPORT
        organisation_id = ctx.own_organisation().id
    else:  # a secretary enters it on the group's behalf
        kind = UpdateKind.ENTERED
        organisation_id = _find_reporting_organisation(ctx, group)
    update = existing_report
    if update is None:
        update = tx.updates.add(group.id, ctx.member.id, organisation_id, content.text, meeting.id)
    if update.markdown != content.text:
        tx.updates.edit(update.id, content.text, update.objective, ctx.member.id)
    return tx.updates.make_report(update.id, content, kind, ctx.member.id, organisation_id)


def _refuse_hidden_text(ctx: Context, group: Group, content: ReportContent) -> None:
    """Refuses a report that repeats the text of a hidden update."""
    report = SavedReport(content, ctx.member.id, ctx.now, is_draft=False)
    copied_updates = list_copied_updates(ctx.tx, group.id, report)
    if any(update.hidden for update in copied_updates):
        with blame_parameter("text"):
            raise Refusal("The summary contains text from a hidden or withdrawn update. Remove that text.")


def _find_reporting_organisation(ctx: Context, group: Group) -> int:
    """Returns the id of the organisation in whose name a secretary enters a report.

    That is the lead's, or else the secretary's own, or else that of any member of the group.
    """
    lead = find_lead(ctx.tx, group)
    member_organisation_ids = (
        membership.organisation_id for membership in ctx.tx.memberships.of_group(group.id)
    )
    lead_organisation_id = lead.organisation_id if lead else None
    organisation_id = (
        lead_organisation_id or ctx.member.organisation_id or next(member_organisation_ids, None)
    )
    if organisation_id is None:
        raise Refusal("{group} has no members yet.", group=group)
    return organisation_id


def find_meeting_awaiting_report(ctx: Context, group: Group) -> Meeting | None:
    """Returns the meeting for which the sender has been asked for the group's report.

    It is None if they have not been asked, or if the report has been sent. Leads and focal points count as
    asked once the reminders have begun; a secretary only if they got a reminder.
    """
    roles = list_acting_roles(ctx.tx, group, ctx.member)
    meeting = find_coming_meeting(ctx.tx)
    if not roles or meeting is None or group not in list_groups_without_report(ctx.tx, meeting):
        return None
    is_lead_or_focal_point = bool(roles & OFFICE_ROLES)
    if is_lead_or_focal_point and have_reminders_begun(ctx.tx, meeting, ReportReminder.name):
        return meeting
    reminder_times = ctx.tx.messages.map_times_for_deadline(
        ReportReminder.list_names(), group.id, meeting.starts_at
    )
    return meeting if ctx.member.id in reminder_times else None

"""Posts, edits and withdraws updates, and saves and sends a group's report.

A report is a group's one summary for a meeting. Once sent, it is stored as a special kind of `Update`; until
then it can be saved as a draft. An update is withdrawn either plainly or by being "hidden" for a stated
reason. The commands that call these functions check the sender's rights.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence

from bot.commands.context import DUPLICATE_WINDOW, Context
from bot.domain.expecting import expect
from bot.domain.groups.groups import OFFICE_ROLES, Group
from bot.domain.groups.outputs import Output
from bot.domain.groups.reports import TROUBLED_STATES, SavedReport, discards_content
from bot.domain.groups.updates import ReportContent, Update, UpdateContent, UpdateKind
from bot.domain.keys import Key, join_key
from bot.domain.meetings.meetings import Meeting
from bot.domain.prose import escape_plain_text
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.spelling import hash_text
from bot.facts.agenda import add_automatic_items
from bot.facts.channels import show_in_channels
from bot.facts.groups import find_lead, list_acting_roles, list_focal_point_ids, list_lead_ids
from bot.facts.meetings import find_coming_meeting, have_reminders_begun
from bot.facts.prompts import list_secretary_ids
from bot.facts.reports import list_groups_without_report
from bot.files.attaching import attach_files, list_attached_ids, list_offered_ids
from bot.groups.cards.report_messages import ReportReminder, TroubleReported, UpdateCopied
from bot.groups.cards.reports import render_report_content, render_saved_report
from bot.groups.cards.versions import name_publication
from bot.groups.chat_updates import UpdateDeleted, plan_file_deletion
from bot.groups.lifecycle import reactivate_group
from bot.groups.report_drafts import (
    has_copying_draft,
    list_copied_updates,
    list_copying_reports,
    list_saved_reports,
)
from bot.ports import Transaction

_REPLACED_DIGEST_FIELD = "replaces"
"""The name of the button argument with a digest of the texts that the sender has agreed to discard."""


def post_update(ctx: Context, group: Group, content: UpdateContent, origin: str | None = None) -> Update:
    """Posts an update and returns it. If the sender has just posted the same, it returns that one.

    `origin` identifies the chat message in which the text was typed.
    """
    if latest := next(iter(ctx.tx.updates.list_latest(group.id, 1)), None):
        is_own = latest.member_id == ctx.member.id and ctx.can_be_duplicate(latest.via)
        is_same = is_own and _has_same_content(latest, content)
        has_all_files = set(content.file_ids) <= set(list_attached_ids(ctx.tx, Key.UPDATE.of(latest.id)))
        if (
            is_same
            and has_all_files
            and latest.posted_at > ctx.now - DUPLICATE_WINDOW
            and latest.withdrawn_at is None
        ):
            return latest
    update = add_update(ctx, group, content, origin)
    _announce_update(ctx, update)
    return update


def _has_same_content(update: Update, content: UpdateContent) -> bool:
    return (update.markdown, update.objective) == (content.text, content.objective)


def add_update(ctx: Context, group: Group, content: UpdateContent, origin: str | None = None) -> Update:
    """Stores and logs an update with its files, but does not show it in any channel."""
    meeting = ctx.tx.meetings.current_or_next()
    meeting_id = meeting.id if meeting else None
    organisation_id = ctx.own_organisation().id
    update = ctx.tx.updates.add(
        group.id,
        ctx.member.id,
        organisation_id,
        content.text,
        meeting_id,
        content.objective,
        origin=origin,
        via=ctx.token_name,
    )
    attach_files(ctx.tx, Key.UPDATE.of(update.id), content.file_ids)
    ctx.log("update-posted", Key.UPDATE.of(update.id), group=group.slug)
    return update


def post_publication(ctx: Context, output: Output) -> None:
    """Posts an update that announces the latest version of an output.

    The update also stores a text, because earlier releases of Plenary show that.
    """
    tx = ctx.tx
    headline = name_publication(tx, output, output.latest.number, ctx.localizers(tx.community.languages[0]))
    text = escape_plain_text(f"{headline}\n{output.latest.url}".strip())
    # Each row needs an organisation, but a secretary may have none. Any will do, because it is never shown or
    # counted.
    organisation_id = ctx.member.organisation_id or next(
        (organisation.id for organisation in tx.organisations.all_listed()), None
    )
    if organisation_id is not None:  # without any organisation, the group has no members to inform
        update = tx.updates.add_publication(output, organisation_id, text)
        show_in_channels(tx, Key.UPDATE.of(update.id), update.group_id)


def edit_update(ctx: Context, update: Update, content: UpdateContent) -> Update:
    """Changes an update's text and objective, adds the files to those that it has, and returns it."""
    attach_files(ctx.tx, Key.UPDATE.of(update.id), content.file_ids)
    if _has_same_content(update, content):
        return update
    edited = ctx.tx.updates.edit(update.id, content.text, content.objective, ctx.member.id)
    ctx.log("update-edited", Key.UPDATE.of(update.id), version=edited.version)
    return edited


def withdraw_update(ctx: Context, update: Update, hidden_reason: str | None = None) -> None:
    """Withdraws an update, or hides it if `hidden_reason` is given.

    If it was the group's report, the group will be asked for one again. If the cause is the deletion of its
    chat message, which the author can undo, its files are deleted only after a delay.
    """
    ctx.tx.updates.withdraw(update.id, hidden_reason, is_deleted=ctx.request.is_deleted)
    ctx.log(name_removal_event(update, hidden_reason), Key.UPDATE.of(update.id))
    if ctx.request.is_deleted:
        key = join_key(UpdateDeleted.name, update.id, ctx.now)
        UpdateDeleted(update.id).send(ctx.tx, [update.member_id], key=key)
        plan_file_deletion(ctx.tx, update.id)
    else:
        ctx.tx.files.delete_attached(Key.UPDATE.of(update.id))
    if not update.is_report:
        _notify_of_copies(ctx.tx, expect(ctx.tx.updates.get(update.id)))


def make_withdrawal_final(ctx: Context, update: Update, hidden_reason: str | None = None) -> None:
    """Makes the withdrawal final for an update whose chat message was deleted, and deletes its files."""
    ctx.tx.updates.make_withdrawal_final(update.id, hidden_reason)
    ctx.tx.files.delete_attached(Key.UPDATE.of(update.id))


def name_removal_event(update: Update, hidden_reason: str | None) -> str:
    """Returns the kind of log entry for a removal, such as "update-hidden" or "report-withdrawn"."""
    noun = "report" if update.is_report else "update"
    return f"{noun}-{'hidden' if hidden_reason else 'withdrawn'}"


def restore_update(ctx: Context, update: Update) -> None:
    """Shows an update again, after the deletion of its chat message was undone."""
    ctx.tx.updates.restore(update.id)
    ctx.log("update-posted", Key.UPDATE.of(update.id), group=ctx.tx.groups.get(update.group_id).slug)


def _notify_of_copies(tx: Transaction, withdrawn_update: Update) -> None:
    """Notifies the leads if a report or its draft repeats the text of a withdrawn update.

    Only they can take that text out. If the group has no leads, the secretariat is notified.
    """
    if has_copying_draft(tx, withdrawn_update) or list_copying_reports(tx, withdrawn_update):
        readers = list_lead_ids(tx, withdrawn_update.group_id) or list_secretary_ids(tx)
        UpdateCopied(withdrawn_update.id).send(
            tx, readers, key=join_key("update-copied", withdrawn_update.id)
        )


def save_report_draft(
    ctx: Context, group: Group, meeting: Meeting, content: ReportContent, known: Collection[ReportContent]
) -> None:
    """Saves the draft of a report, and asks before it discards another draft.

    `known` lists the versions that the sender has seen, which are replaced without a question.
    """
    ctx.tx.groups.lock(group.id)
    if lost_reports := [
        saved for saved in _list_lost_reports(ctx, group, meeting, content, known) if saved.is_draft
    ]:
        title = ctx.l10n.words("Replace the draft of {group}’s report?", group=group)
        _confirm_loss(ctx, group, lost_reports, content, title, ctx.l10n.words("Replace draft"))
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
    if not all(saved.is_draft for saved in lost_reports):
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

    A confirmation counts only for the texts that the question showed. If they have changed since, it refuses.
    """
    digest = hash_text(repr([saved.content for saved in lost_reports]))[:8]
    if ctx.has_confirmed and ctx.request.args.by_name.get(_REPLACED_DIGEST_FIELD, digest) != digest:
        refusal = Refusal(
            "Someone has changed the report in the meantime.", remedy="Nothing has been sent yet."
        )
        raise refusal.offer("Finish report", "report", group.slug)
    ctx.pinned_values[_REPLACED_DIGEST_FIELD] = digest
    ctx.confirm(
        title,
        *(part for saved in lost_reports for part in render_saved_report(ctx.tx, saved, ctx.l10n)),
        ctx.l10n.text("After this change:"),
        *render_report_content(content, ctx.l10n),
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
    if lost_reports := _list_lost_reports(
        ctx, group, meeting, content, () if content.is_nothing_to_report else known
    ):
        _confirm_sending(ctx, group, lost_reports, content)
    ctx.propose(
        ctx.l10n.words("Send {group}’s report?", group=group),
        *render_report_content(content, ctx.l10n),
        yes=ctx.l10n.words("Send report"),
    )
    draft_file_ids = (
        () if content.is_nothing_to_report else tx.report_drafts.list_file_ids(group.id, meeting.id)
    )
    file_ids = (*draft_file_ids, *list_offered_ids(ctx))
    tx.report_drafts.delete(group.id, meeting.id)
    existing_report = tx.updates.find_report(group.id, meeting.id)
    if existing_report and existing_report.content == content:
        attach_files(tx, Key.UPDATE.of(existing_report.id), file_ids)
        return existing_report
    # A sender who is neither a lead nor a focal point is a secretary, who enters it on the group's behalf.
    is_in_charge = not OFFICE_ROLES.isdisjoint(list_acting_roles(tx, group, ctx.member))
    organisation_id = ctx.own_organisation().id if is_in_charge else _find_reporting_organisation(ctx, group)
    update = existing_report or tx.updates.add(
        group.id, ctx.member.id, organisation_id, content.text, meeting.id
    )
    if update.markdown != content.text:
        tx.updates.edit(update.id, content.text, update.objective, ctx.member.id)
    kind = UpdateKind.REPORT if is_in_charge else UpdateKind.ENTERED
    report = tx.updates.make_report(update.id, content, kind, ctx.member.id, organisation_id)
    attach_files(tx, Key.UPDATE.of(report.id), file_ids)
    _announce_update(ctx, report)
    add_automatic_items(tx, meeting.id)
    if report.state in TROUBLED_STATES:
        focal_point_ids = list_focal_point_ids(tx, group.id)
        key = join_key("report", report.id, report.state)
        TroubleReported(report.id).send(tx, focal_point_ids - {ctx.member.id}, key=key)
    ctx.log("report-edited" if existing_report else "report-sent", Key.UPDATE.of(report.id), group=group.slug)
    return report


def _refuse_hidden_text(ctx: Context, group: Group, content: ReportContent) -> None:
    """Refuses a report that repeats the text of a hidden update."""
    copied_updates = list_copied_updates(
        ctx.tx, group.id, SavedReport(content, ctx.member.id, ctx.now, is_draft=False)
    )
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
    organisation_id = (
        (lead.organisation_id if lead else None)
        or ctx.member.organisation_id
        or next(member_organisation_ids, None)
    )
    if organisation_id is None:
        raise Refusal("{group} has no members yet.", group=group)
    return organisation_id


def _announce_update(ctx: Context, update: Update) -> None:
    """Shows the update in the group's channels, and reactivates the group if it is dormant."""
    show_in_channels(ctx.tx, Key.UPDATE.of(update.id), update.group_id)
    reactivate_group(ctx.tx, update.group_id)


def find_meeting_awaiting_report(ctx: Context, group: Group) -> Meeting | None:
    """Returns the meeting for which the sender has been asked for the group's report.

    It is None if they have not been asked, or if the report has been sent. Leads and focal points count as
    asked once the reminders have begun; a secretary only if they got a reminder.
    """
    roles = list_acting_roles(ctx.tx, group, ctx.member)
    meeting = find_coming_meeting(ctx.tx)
    if not roles or meeting is None or group not in list_groups_without_report(ctx.tx, meeting):
        return None
    if roles & OFFICE_ROLES and have_reminders_begun(ctx.tx, meeting, ReportReminder.name):
        return meeting
    reminder_times = ctx.tx.messages.map_times_for_deadline(
        ReportReminder.list_names(), group.id, meeting.starts_at
    )
    return meeting if ctx.member.id in reminder_times else None

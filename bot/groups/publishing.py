"""Steps that publish an update or a report: they store it, show it in channels and end the requests."""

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
from bot.groups.cards.reports import render_content, render_saved
from bot.groups.cards.versions import name_publication
from bot.groups.chat_updates import UpdateDeleted, plan_file_deletion
from bot.groups.lifecycle import wake_group
from bot.groups.report_drafts import has_copying_draft, list_copied, list_copying_reports, list_saved
from bot.ports import Transaction

_REPLACED = "replaces"
"""The value with which a question's button says which texts the reader has agreed to lose."""


def post_update(ctx: Context, group: Group, content: UpdateContent, origin: str | None = None) -> Update:
    """Posts an update, unless the reader has just posted the same."""
    if latest := next(iter(ctx.tx.updates.list_latest(group.id, 1)), None):
        is_own = latest.member_id == ctx.member.id and ctx.can_be_duplicate(latest.via)
        is_same = is_own and _says_the_same(latest, content)
        has_files = set(content.file_ids) <= set(list_attached_ids(ctx.tx, Key.UPDATE.of(latest.id)))
        if (
            is_same
            and has_files
            and latest.posted_at > ctx.now - DUPLICATE_WINDOW
            and latest.withdrawn_at is None
        ):
            return latest
    update = add_update(ctx, group, content, origin)
    _announce_update(ctx, update)
    return update


def _says_the_same(update: Update, content: UpdateContent) -> bool:
    return (update.markdown, update.objective) == (content.text, content.objective)


def add_update(ctx: Context, group: Group, content: UpdateContent, origin: str | None = None) -> Update:
    meeting = ctx.tx.meetings.current_or_next()
    meeting_id = meeting.id if meeting else None
    home = ctx.own_organisation().id
    update = ctx.tx.updates.add(
        group.id,
        ctx.member.id,
        home,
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
    """Tells the group about the latest version. Earlier releases show the stored text."""
    tx = ctx.tx
    news = name_publication(tx, output, output.latest.number, ctx.localizers(tx.community.languages[0]))
    text = escape_plain_text(f"{news}\n{output.latest.url}".strip())
    # Each row needs an organisation, but a secretary may have none. Nothing shows or counts it.
    home = ctx.member.organisation_id or next((one.id for one in tx.organisations.all_listed()), None)
    if home is not None:  # without any organisation, the group has nobody to tell
        update = tx.updates.add_publication(output, home, text)
        show_in_channels(tx, Key.UPDATE.of(update.id), update.group_id)


def edit_update(ctx: Context, update: Update, content: UpdateContent) -> Update:
    """Changes the text and the objective. The files are added to those that it has."""
    attach_files(ctx.tx, Key.UPDATE.of(update.id), content.file_ids)
    if _says_the_same(update, content):
        return update
    edited = ctx.tx.updates.edit(update.id, content.text, content.objective, ctx.member.id)
    ctx.log("update-edited", Key.UPDATE.of(update.id), version=edited.version)
    return edited


def withdraw_update(ctx: Context, update: Update, hidden: str | None = None) -> None:
    """Withdraws an update, or hides it for a reason. Without its report, a group is asked for one again."""
    ctx.tx.updates.withdraw(update.id, hidden, is_deleted=ctx.request.is_deleted)
    ctx.log(name_removal(update, hidden), Key.UPDATE.of(update.id))
    if ctx.request.is_deleted:
        key = join_key(UpdateDeleted.name, update.id, ctx.now)
        UpdateDeleted(update.id).send(ctx.tx, [update.member_id], key=key)
        plan_file_deletion(ctx.tx, update.id)
    else:
        ctx.tx.files.delete_attached(Key.UPDATE.of(update.id))
    if not update.is_report:
        _tell_of_copies(ctx.tx, expect(ctx.tx.updates.get(update.id)))


def keep_withdrawn(ctx: Context, update: Update, hidden: str | None = None) -> None:
    """Makes the withdrawal of an update final whose chat message was deleted."""
    ctx.tx.updates.make_withdrawal_final(update.id, hidden)
    ctx.tx.files.delete_attached(Key.UPDATE.of(update.id))


def name_removal(update: Update, hidden: str | None) -> str:
    """The kind of the log's event, such as "update-hidden"."""
    noun = "report" if update.is_report else "update"
    return f"{noun}-{'hidden' if hidden else 'withdrawn'}"


def restore_update(ctx: Context, update: Update) -> None:
    """Shows an update again, after the deletion of its chat message was undone."""
    ctx.tx.updates.restore(update.id)
    ctx.log("update-posted", Key.UPDATE.of(update.id), group=ctx.tx.groups.get(update.group_id).slug)


def _tell_of_copies(tx: Transaction, gone: Update) -> None:
    """Only the leads can take an update's words out of a stored text. Without leads, the secretariat can."""
    if has_copying_draft(tx, gone) or list_copying_reports(tx, gone):
        readers = list_lead_ids(tx, gone.group_id) or list_secretary_ids(tx)
        UpdateCopied(gone.id).send(tx, readers, key=join_key("update-copied", gone.id))


def keep_draft(
    ctx: Context, group: Group, meeting: Meeting, content: ReportContent, known: Collection[ReportContent]
) -> None:
    """Stores the draft of a report. It asks before it discards a draft that is not `known` to the sender."""
    ctx.tx.groups.lock(group.id)
    if lost := [saved for saved in _list_lost(ctx, group, meeting, content, known) if saved.is_draft]:
        title = ctx.l10n.words("Replace the draft of {group}’s report?", group=group)
        _confirm_loss(ctx, group, lost, content, title, ctx.l10n.words("Replace draft"))
    ctx.tx.report_drafts.save(group.id, meeting.id, content, ctx.member.id)
    ctx.tx.report_drafts.add_files(group.id, meeting.id, list_offered_ids(ctx))


def _list_lost(
    ctx: Context, group: Group, meeting: Meeting, content: ReportContent, known: Collection[ReportContent]
) -> list[SavedReport]:
    stored = list_saved(ctx.tx, group, meeting)
    return [
        saved for saved in stored if saved.content not in known and discards_content(saved.content, content)
    ]


def _confirm_sending(ctx: Context, group: Group, lost: Sequence[SavedReport], content: ReportContent) -> None:
    l10n = ctx.l10n
    if not all(saved.is_draft for saved in lost):
        title = l10n.words("Replace {group}’s report?", group=group)
        yes = l10n.words("Replace report")
    elif not content.is_nothing_to_report:
        title = l10n.words("Send this report instead of {group}’s saved draft?", group=group)
        yes = l10n.words("Send report")
    else:
        title = l10n.words("Delete {group}’s draft and send “Nothing to report”?", group=group)
        yes = l10n.words("Delete draft")
    _confirm_loss(ctx, group, lost, content, title, yes)


def _confirm_loss(
    ctx: Context, group: Group, lost: Sequence[SavedReport], content: ReportContent, title: str, yes: str
) -> None:
    """Shows the old texts and the new one. A yes only counts for the texts that the question has shown."""
    digest = hash_text(repr([saved.content for saved in lost]))[:8]
    if ctx.has_confirmed and ctx.request.args.by_name.get(_REPLACED, digest) != digest:
        refusal = Refusal(
            "Someone has changed the report in the meantime.", remedy="Nothing has been sent yet."
        )
        raise refusal.offer("Finish report", "report", group.slug)
    ctx.pinned_values[_REPLACED] = digest
    ctx.confirm(
        title,
        *(part for saved in lost for part in render_saved(ctx.tx, saved, ctx.l10n)),
        ctx.l10n.text("After this change:"),
        *render_content(content, ctx.l10n),
        ctx.button("Finish report", "report", group.slug, form=True),
        yes=yes,
        erases=True,
    )


def send_report(
    ctx: Context,
    group: Group,
    meeting: Meeting,
    content: ReportContent,
    known: Collection[ReportContent] = (),
) -> Update:
    """Stores a group's report, or changes the one that it has.

    It asks before it discards a draft or a report that is not `known` to the sender. “Nothing to report” asks
    in any case.
    """
    tx = ctx.tx
    tx.groups.lock(group.id)  # two leads may send at the same time
    _refuse_hidden_words(ctx, group, content)
    if lost := _list_lost(ctx, group, meeting, content, () if content.is_nothing_to_report else known):
        _confirm_sending(ctx, group, lost, content)
    ctx.propose(
        ctx.l10n.words("Send {group}’s report?", group=group),
        *render_content(content, ctx.l10n),
        yes=ctx.l10n.words("Send report"),
    )
    drafted = () if content.is_nothing_to_report else tx.report_drafts.list_file_ids(group.id, meeting.id)
    file_ids = (*drafted, *list_offered_ids(ctx))
    tx.report_drafts.delete(group.id, meeting.id)
    before = tx.updates.find_report(group.id, meeting.id)
    if before and before.content == content:
        attach_files(tx, Key.UPDATE.of(before.id), file_ids)
        return before
    is_own = not OFFICE_ROLES.isdisjoint(list_acting_roles(tx, group, ctx.member))
    home = ctx.own_organisation().id if is_own else _find_reporting_organisation(ctx, group)
    update = before or tx.updates.add(group.id, ctx.member.id, home, content.text, meeting.id)
    if update.markdown != content.text:
        tx.updates.edit(update.id, content.text, update.objective, ctx.member.id)
    kind = UpdateKind.REPORT if is_own else UpdateKind.ENTERED
    report = tx.updates.make_report(update.id, content, kind, ctx.member.id, home)
    attach_files(tx, Key.UPDATE.of(report.id), file_ids)
    _announce_update(ctx, report)
    add_automatic_items(tx, meeting.id)
    if report.state in TROUBLED_STATES:
        focal = list_focal_point_ids(tx, group.id)
        key = join_key("report", report.id, report.state)
        TroubleReported(report.id).send(tx, focal - {ctx.member.id}, key=key)
    ctx.log("report-edited" if before else "report-sent", Key.UPDATE.of(report.id), group=group.slug)
    return report


def _refuse_hidden_words(ctx: Context, group: Group, content: ReportContent) -> None:
    copied = list_copied(ctx.tx, group.id, SavedReport(content, ctx.member.id, ctx.now, is_draft=False))
    if any(update.hidden for update in copied):
        with blame_parameter("text"):
            raise Refusal("The summary contains text from a hidden or withdrawn update. Remove that text.")


def _find_reporting_organisation(ctx: Context, group: Group) -> int:
    """The organisation for which a secretary enters a report: the lead's, if the group has one."""
    lead = find_lead(ctx.tx, group)
    members = (held.organisation_id for held in ctx.tx.memberships.of_group(group.id))
    home = (lead.organisation_id if lead else None) or ctx.member.organisation_id or next(members, None)
    if home is None:
        raise Refusal("{group} has no members yet.", group=group)
    return home


def _announce_update(ctx: Context, update: Update) -> None:
    show_in_channels(ctx.tx, Key.UPDATE.of(update.id), update.group_id)
    wake_group(ctx.tx, update.group_id)


def find_awaiting_meeting(ctx: Context, group: Group) -> Meeting | None:
    """The meeting for which the reader has been asked for a group's report, until that is sent."""
    roles = list_acting_roles(ctx.tx, group, ctx.member)
    meeting = find_coming_meeting(ctx.tx)
    if not roles or meeting is None or group not in list_groups_without_report(ctx.tx, meeting):
        return None
    if roles & OFFICE_ROLES and have_reminders_begun(ctx.tx, meeting, ReportReminder.name):
        return meeting
    reminded = ctx.tx.messages.map_times_for_deadline(
        ReportReminder.list_names(), group.id, meeting.starts_at
    )
    return meeting if ctx.member.id in reminded else None

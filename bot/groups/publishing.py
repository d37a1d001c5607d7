"""Posts, edits and withdraws updates.

An update is withdrawn either plainly or by being "hidden" for a stated reason. A group's report for a meeting
is a special kind of update, which `reporting.py` sends. The commands that call these functions check the
sender's rights.
"""

from collections.abc import Iterable

from bot.commands.context import DUPLICATE_WINDOW, Context
from bot.domain.expecting import expect
from bot.domain.groups.groups import Group
from bot.domain.groups.outputs import Output, list_translations
from bot.domain.groups.updates import Update, UpdateContent, UpdateOrigin
from bot.domain.keys import Key, join_key
from bot.domain.markdown_writing import escape_plain_text
from bot.facts.channels import show_in_channels
from bot.facts.groups import list_lead_ids
from bot.facts.prompts import list_secretary_ids
from bot.files.attaching import attach_files, list_attached_ids
from bot.files.corrected_files import attach_as_correction
from bot.files.removal import delete_thread_files, plan_file_deletion
from bot.groups.cards.report_messages import UpdateCopied
from bot.groups.cards.versions import name_publication, read_published_version
from bot.groups.chat_updates import UpdateDeleted
from bot.groups.lifecycle import reactivate_group
from bot.groups.report_drafts import has_copying_draft, list_copying_reports
from bot.ports import Transaction
from bot.sources import Deleted


def find_origin(ctx: Context) -> UpdateOrigin | None:
    """Returns the chat message that the request's text comes from, if any."""
    request = ctx.request
    # A request has an `author` if the message was chosen with *Post as update* in its menu.
    return UpdateOrigin(request.origin, is_copy=request.author is not None) if request.origin else None


def post_update(
    ctx: Context, group: Group, content: UpdateContent, origin: UpdateOrigin | None = None
) -> Update:
    """Posts an update and returns it. If the sender has just posted the same, it returns that one."""
    latest = ctx.tx.updates.find_latest(group.id)
    if latest and _is_duplicate(ctx, content, latest):
        return latest
    update = add_update(ctx, group, content, origin)
    announce_update(ctx, update)
    return update


def _is_duplicate(ctx: Context, content: UpdateContent, latest: Update) -> bool:
    """Whether `content` only repeats `latest`, which the sender has just posted and not withdrawn."""
    # `via` names the API token that made a post. Posts by a token never count as duplicates.
    is_own = latest.member_id == ctx.member.id and ctx.can_be_duplicate(earlier_token_name=latest.via)
    if not (is_own and _has_same_content(latest, content)):
        return False
    has_all_files = set(content.file_ids) <= set(list_attached_ids(ctx.tx, Key.UPDATE.of(latest.id)))
    is_recent = latest.posted_at > ctx.now - DUPLICATE_WINDOW
    return has_all_files and is_recent and latest.withdrawn_at is None


def _has_same_content(update: Update, content: UpdateContent) -> bool:
    return (update.markdown, update.objective) == (content.text, content.objective)


def add_update(
    ctx: Context, group: Group, content: UpdateContent, origin: UpdateOrigin | None = None
) -> Update:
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
    """Posts an update that announces the latest version of an output, which is a group's published work.

    The update also stores a text, because the lists of news leave out an update that has none.
    """
    tx = ctx.tx
    main_l10n = ctx.localizers(tx.community.languages[0])
    headline = name_publication(tx, output, output.latest.number, main_l10n)
    text = escape_plain_text(f"{headline}\n{output.latest.url}".strip())
    # Every stored update needs an organisation, but a secretary may have none. Any will do, because the
    # organisation of this kind of update is never shown or counted.
    organisation_id = ctx.member.organisation_id
    if not organisation_id:
        organisation_id = next((organisation.id for organisation in tx.organisations.all_listed()), None)
    if organisation_id is not None:  # without any organisation, the group has no members to inform
        update = tx.updates.add_publication(output, organisation_id, text)
        show_in_channels(tx, Key.UPDATE.of(update.id), update.group_id)


def edit_update(ctx: Context, update: Update, content: UpdateContent) -> Update:
    """Changes an update's text and objective, adds the files to those that it has, and returns it."""
    add_files(ctx, update, content.file_ids)
    if _has_same_content(update, content):
        return update
    edited = ctx.tx.updates.edit(update.id, content.text, content.objective, ctx.member.id)
    ctx.log("update-edited", Key.UPDATE.of(update.id), version=edited.version)
    return edited


def add_files(ctx: Context, update: Update, file_ids: Iterable[int]) -> None:
    if update.is_report:
        attach_as_correction(ctx, Key.UPDATE.of(update.id), file_ids)
    else:
        attach_files(ctx.tx, Key.UPDATE.of(update.id), file_ids)


def withdraw_update(ctx: Context, update: Update, hidden_reason: str | None = None) -> None:
    """Withdraws an update, or hides it if `hidden_reason` is given.

    If the update was the group's report, the group will be asked for one again. If the author has deleted the
    update's chat message, they can undo that, so the files are deleted only after a delay.
    """
    is_message_deleted = isinstance(ctx.request.source, Deleted)
    ctx.tx.updates.withdraw(update.id, hidden_reason, is_deleted=is_message_deleted)
    withdraw_announced_version(ctx.tx, update)
    ctx.log(name_removal_event(update, hidden_reason), Key.UPDATE.of(update.id))
    if is_message_deleted:
        key = join_key(UpdateDeleted.name, update.id, ctx.now)
        UpdateDeleted(update.id).send(ctx.tx, [update.member_id], key=key)
        plan_file_deletion(ctx.tx, update.id)
    else:
        delete_thread_files(ctx.tx, update.id)
    if not update.is_report:
        withdrawn_update = expect(ctx.tx.updates.get(update.id))  # `update` still has the state from before
        _notify_of_copies(ctx.tx, withdrawn_update)


def withdraw_announced_version(tx: Transaction, update: Update) -> None:
    """If the update announces a version of an output, withdraws that version and deletes its files."""
    if not update.is_publication:
        return
    output, subject = read_published_version(tx, update)
    tx.outputs.withdraw_version(output.id, subject.version)
    for key in (str(subject), *(one.key for one in list_translations(output, subject.version))):
        tx.files.delete_attached(key)


def make_withdrawal_final(ctx: Context, update: Update, hidden_reason: str | None = None) -> None:
    """Makes the withdrawal final for an update whose chat message was deleted, and deletes its files."""
    ctx.tx.updates.make_withdrawal_final(update.id, hidden_reason)
    delete_thread_files(ctx.tx, update.id)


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
        key = join_key("update-copied", withdrawn_update.id)
        UpdateCopied(withdrawn_update.id).send(tx, readers, key=key)


def announce_update(ctx: Context, update: Update) -> None:
    """Shows the update in the group's channels, and reactivates the group if it is dormant."""
    show_in_channels(ctx.tx, Key.UPDATE.of(update.id), update.group_id)
    reactivate_group(ctx.tx, update.group_id)

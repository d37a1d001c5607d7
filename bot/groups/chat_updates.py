"""Handles two events for updates that come from chat messages: a suggestion, and a deletion.

A member can suggest another member's chat message as an update, and its author is then asked to post it. If
an author deletes the chat message of a posted update, the update is withdrawn and its files are deleted a day
later.
"""

from datetime import timedelta
from typing import Self

from bot.domain.groups.groups import Group
from bot.domain.groups.updates import UpdateDraft
from bot.domain.keys import Key, join_key
from bot.domain.people.people import Member
from bot.facts.groups import list_postable_groups
from bot.facts.update_buttons import write_update_button
from bot.files.cards import render_file_receipt
from bot.groups.cards.update_previews import render_preview
from bot.groups.cards.updates import name_update_topic, render_content
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Timing
from bot.phrases import gettext_noop
from bot.ports import Transaction
from bot.views import Card, Style

SUGGESTION_LIFETIME = timedelta(weeks=2)


def suggest_draft(tx: Transaction, draft: UpdateDraft, group: Group | None, asker: Member) -> None:
    """Asks the author of a chat message to post it as an update. If `group` is None, they choose one."""
    key = join_key(UpdateSuggested.name, draft.id)
    suggestion = UpdateSuggested(draft.id, asker.id, group.id if group else None)
    suggestion.send(tx, [draft.member_id], key=key, deadline=tx.now + SUGGESTION_LIFETIME)


class UpdateSuggested(Notification):
    """Tells the author of a chat message that somebody suggests it as an update."""

    name = "update-suggested"
    topic = gettext_noop("Update request")
    timing = Timing.IN_WORKING_HOURS

    draft_id: int
    asker_id: int
    """The member who made the suggestion."""
    group_id: int | None
    """The suggested group, or None if the author is to choose."""

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        reader = ctx.reader
        l10n = ctx.l10n
        draft = tx.update_drafts.get(self.draft_id)
        own_groups = list_postable_groups(tx, reader)
        if not (draft and draft.text and own_groups):
            return None
        # Offer only the suggested group if the author can post there, and otherwise all of their groups.
        groups = [group for group in own_groups if group.id == self.group_id] or own_groups
        person = tx.people.member(self.asker_id).name
        note = l10n.text("{person} suggests posting your message as an update.", Style.MUTED, person=person)
        decline_button = l10n.button("Do not post", "drop-preview", str(draft.id))
        copy_note = l10n.text(
            "A copy will be posted. Editing the original message will not change the copy.", Style.MUTED
        )
        files = render_file_receipt(tx.files.list_by_ids(draft.content.file_ids), l10n, is_posted=False)
        return render_preview(draft, groups, l10n, *files, note, copy_note, decline_button)

    def render_expired(self, ctx: RenderContext) -> Card:
        tx = ctx.tx
        l10n = ctx.l10n
        draft = tx.update_drafts.get(self.draft_id)
        update = tx.updates.get(draft.update_id) if draft and draft.update_id else None
        if update is None:
            return l10n.card(l10n.words("Not posted"))
        if update.withdrawn_at is not None:
            return l10n.card(
                l10n.words("This post is no longer available"), *render_content(tx, update, l10n, ctx.url)
            )
        return l10n.card(l10n.words("Posted to {group}", group=tx.groups.get(update.group_id)))

    def dump(self) -> tuple[int, str]:
        return self.draft_id, f"{self.asker_id} {self.group_id or ''}"

    @classmethod
    def load(cls, subject_id: int, data: str) -> Self:
        asker, _, group = data.partition(" ")
        return cls(subject_id, int(asker), int(group) if group else None)


class UpdateDeleted(Notification):
    """Tells an author that their update is withdrawn, because they have deleted its chat message."""

    name = "update-deleted"

    update_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        tx = ctx.tx
        reader = ctx.reader
        l10n = ctx.l10n
        update = tx.updates.get(self.update_id)
        if update is None:
            return None
        group = tx.groups.get(update.group_id)
        if update.withdrawn_at is None:
            return l10n.card(l10n.words("Your update in {group} has been restored", group=group))
        files_note = None
        if tx.files.list_attached(Key.UPDATE.of(update.id)):
            files_note = l10n.text("The update’s attachments will be deleted after one day.", Style.MUTED)
        return l10n.card(
            l10n.words("Your update in {group} has been withdrawn", group=group),
            l10n.text("You deleted the original message."),
            files_note,
            write_update_button(tx, reader, group, l10n),
        )

    def name_topic(self, ctx: RenderContext) -> str:
        return name_update_topic(ctx, self.update_id)

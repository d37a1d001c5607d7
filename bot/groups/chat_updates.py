"""Private messages about an update that is a chat message: somebody suggests it, or it was deleted."""

from __future__ import annotations

from datetime import timedelta

from bot.domain.groups.groups import Group
from bot.domain.groups.updates import UpdateDraft
from bot.domain.keys import join_key
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.facts.groups import list_postable_groups
from bot.facts.update_buttons import offer_update
from bot.groups.cards.updates import name_update_topic, render_content, render_preview
from bot.notifications.legacy import PromptKind, tell
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Card, Style

SUGGESTED_FOR = timedelta(weeks=2)


def suggest_draft(tx: Transaction, draft: UpdateDraft, group: Group | None, asker: Member) -> None:
    """Asks the author of a message to post it; without a group, they choose one."""
    about = f"{asker.id} {group.id if group else ''}"
    key = join_key(SUGGESTED.name, draft.id)
    tell(tx, key, SUGGESTED, draft.id, [draft.member_id], about, tx.now + SUGGESTED_FOR)


def _render_suggestion(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    draft = tx.update_drafts.get(prompt.subject_id)
    own = list_postable_groups(tx, member)
    if not (draft and draft.text and own):
        return None
    asker, _, suggested = prompt.data.partition(" ")
    groups = [group for group in own if str(group.id) == suggested] or own
    person = tx.people.member(int(asker)).name
    note = l10n.text("{person} suggests your message as an update.", Style.MUTED, person=person)
    decline = l10n.button("Do not post", "drop-preview", str(draft.id))
    is_copy = l10n.text("I post a copy. Editing the message will not change it.", Style.MUTED)
    return render_preview(draft, groups, l10n, note, is_copy, decline)


def _render_answered(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str) -> Card:
    draft = tx.update_drafts.get(prompt.subject_id)
    update = tx.updates.get(draft.update_id) if draft and draft.update_id else None
    if update is None:
        return l10n.card(l10n.words("Not posted"))
    if update.withdrawn_at is not None:
        return l10n.card(l10n.words("No longer posted"), *render_content(tx, update, l10n))
    return l10n.card(l10n.words("Posted to {group}", group=tx.groups.get(update.group_id)))


SUGGESTED = PromptKind(
    "update-suggested",
    _render_suggestion,
    afterwards=_render_answered,
    topic=gettext_noop("Request for news"),
    waits=True,
)


def _render_deleted(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    update = tx.updates.get(prompt.subject_id)
    if update is None:
        return None
    group = tx.groups.get(update.group_id)
    if update.withdrawn_at is None:
        return l10n.card(l10n.words("Your update in {group} is back", group=group))
    return l10n.card(
        l10n.words("Your update in {group} is withdrawn", group=group),
        l10n.text("You have deleted the message that it came from."),
        offer_update(tx, member, group, l10n),
    )


DELETED = PromptKind("update-deleted", _render_deleted, topic=name_update_topic)

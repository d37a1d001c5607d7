"""Asks once more about a text that is not posted: after “Any news?”, or once its writer is confirmed."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import datetime, timedelta
from typing import Self

from bot.domain.groups.groups import Group, can_be_joined
from bot.domain.groups.updates import UpdateContent, UpdateDraft
from bot.domain.keys import join_key
from bot.domain.people.people import Member
from bot.domain.text_limits import MAX_TEXT_LENGTH
from bot.facts.groups import list_postable_groups
from bot.facts.meetings import find_meeting_at
from bot.facts.reports import has_not_posted_since, list_groups_awaiting_update
from bot.facts.update_buttons import write_update_button
from bot.files.cards import render_file_receipt
from bot.groups.cards import updates as cards
from bot.groups.cards.news_requests import NewsReminder, NewsRequested
from bot.groups.cards.news_schedules import ScheduledNewsRequest
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Timing
from bot.phrases import gettext_noop
from bot.ports import Transaction
from bot.views import Card, Style

ANSWERED_WITHIN = timedelta(weeks=2)
"""For this long, an update without a group answers the latest request for news."""
NEXT_DAY = timedelta(days=1)
_JUST_NOW = timedelta(minutes=10)
_CONFIRMED = "confirmed"
"""How `UpdateUnposted.has_awaited_confirmation` is stored."""
ATTENDING = frozenset({"attend", "miss call", "away"})
"""Commands that say whether somebody comes. Words that have led to one of them are no news."""
OTHER_USES = "other-uses"
"""The argument of a preview that lists those of them that are offered next to it, separated by commas."""


def list_awaiting_news(tx: Transaction, member: Member) -> Sequence[Group]:
    """The groups for which the latest request for news still waits for a member's answer."""
    kinds = (NewsReminder.name, NewsRequested.name, ScheduledNewsRequest.name)
    prompt, sent_at = next(iter(tx.messages.list_sent_to(member.id, 1, kinds)), (None, tx.now))
    if prompt is None or sent_at < tx.now - ANSWERED_WITHIN:
        return ()
    if prompt.kind == NewsReminder.name:
        meeting = find_meeting_at(tx, prompt.deadline)
        return list_groups_awaiting_update(tx, member, meeting) if meeting else ()
    group = tx.groups.get(prompt.subject_id)
    return (group,) if has_not_posted_since(tx, group, member, prompt.due_at) else ()


def continue_answer(tx: Transaction, member: Member, content: UpdateContent) -> UpdateDraft | None:
    """A new draft with a member's unposted answer of the last day and this text; None if there is none.

    The earlier draft stays, because its button must post what its message shows.
    """
    earlier = tx.update_drafts.find_latest(member.id)
    if earlier is None or not earlier.text or earlier.text in content.text:
        return None
    reminders = tx.deliveries.list_about(UpdateUnposted.list_names(), earlier.id)
    whole = f"{earlier.text}\n\n{content.text}"
    if len(whole) > MAX_TEXT_LENGTH or not any(one.prompt.due_at > tx.now for one in reminders):
        return None
    objective = content.objective or earlier.content.objective
    file_ids = (*earlier.content.file_ids, *content.file_ids)
    return tx.update_drafts.add(member.id, UpdateContent(whole, objective, file_ids), None)


def ask_again_tomorrow(tx: Transaction, draft: UpdateDraft, other_uses: str = "") -> None:
    commands = tuple(sorted(ATTENDING.intersection(other_uses.split(","))))
    _plan_question(tx, UpdateUnposted(draft.id, other_uses=commands), draft.member_id, tx.now + NEXT_DAY)


def settle_unposted(tx: Transaction, member: Member, command: str) -> None:
    """Cancels tomorrow's question about a text if its writer has run a command that was offered for it."""
    draft = tx.update_drafts.find_latest(member.id) if command in ATTENDING else None
    if draft is None:
        return
    reminders = tx.deliveries.list_about(UpdateUnposted.list_names(), draft.id)
    if any(command in UpdateUnposted.from_prompt(one.prompt).other_uses for one in reminders):
        tx.deliveries.delete_untried(UpdateUnposted.name, draft.id)


def offer_waiting_text(tx: Transaction, member: Member) -> None:
    """Proposes the text that somebody has written before they were confirmed."""
    draft = tx.update_drafts.find_latest(member.id)
    if draft and draft.text and member.organisation_id is not None:
        _plan_question(tx, UpdateUnposted(draft.id, has_awaited_confirmation=True), draft.member_id, tx.now)


def _plan_question(tx: Transaction, question: UpdateUnposted, writer_id: int, due_at: datetime) -> None:
    key = join_key(question.name, question.draft_id)
    tx.deliveries.plan([question.to_prompt(key, writer_id, due_at, due_at + ANSWERED_WITHIN)])


class UpdateUnposted(Notification):
    """Asks the writer of a draft again whether to post it: the next day, or once they are confirmed."""

    name = "unposted"
    topic = gettext_noop("Update request")
    timing = Timing.IN_WORKING_HOURS

    draft_id: int
    has_awaited_confirmation: bool = False
    """whether the text has waited until its writer was confirmed"""
    other_uses: tuple[str, ...] = ()
    """the commands of `ATTENDING` that were offered for the text"""

    def render(self, ctx: RenderContext) -> Card | None:
        """The proposal again, unless the reader has answered, dropped the text or written another."""
        tx = ctx.tx
        reader = ctx.reader
        l10n = ctx.l10n
        draft = tx.update_drafts.find_latest(reader.id)
        if not (draft and draft.id == self.draft_id and draft.text and reader.organisation_id):
            return None
        own = list_postable_groups(tx, reader)
        if self.has_awaited_confirmation:
            groups: Sequence[Group] = own or [*filter(can_be_joined, tx.groups.all())]
            decline = l10n.button("Do not post", "drop-preview", str(draft.id))
        else:
            groups = list_awaiting_news(tx, reader) if tx.now < ctx.deadline else ()
            decline = cards.offer_no_news(groups, l10n)
        note = l10n.text("This update has not been posted yet.", Style.MUTED)
        if not groups:
            return None
        files = render_file_receipt(tx.files.list_by_ids(draft.content.file_ids), l10n, is_posted=False)
        return cards.render_preview(draft, groups, l10n, *files, note, decline, is_joining=not own)

    def render_expired(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        return l10n.card(
            l10n.words("No further action is needed"), write_update_button(ctx.tx, ctx.reader, None, l10n)
        )

    @classmethod
    def list_awake(cls, tx: Transaction, subject_id: int) -> Collection[int]:
        """The writer, if they have just linked their accounts and are waiting for their text."""
        draft = tx.update_drafts.get(subject_id)
        links = tx.log.list_since(tx.now - _JUST_NOW, "accounts-linked")
        return [draft.member_id] if draft and any(link.actor_id == draft.member_id for link in links) else ()

    def dump(self) -> tuple[int, str]:
        return self.draft_id, _CONFIRMED if self.has_awaited_confirmation else ",".join(self.other_uses)

    @classmethod
    def load(cls, subject_id: int, data: str) -> Self:
        if data == _CONFIRMED:
            return cls(subject_id, has_awaited_confirmation=True)
        return cls(subject_id, other_uses=tuple(data.split(",")) if data else ())

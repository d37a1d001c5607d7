"""Asks once more about a text that is not posted: after “Any news?”, or once its writer is confirmed."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta

from bot.domain.groups.groups import Group, can_be_joined
from bot.domain.groups.updates import UpdateDraft
from bot.domain.keys import join_key
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.domain.text_limits import LIMIT
from bot.facts.groups import list_postable_groups
from bot.facts.meetings import find_meeting_at
from bot.facts.reports import is_silent, list_groups_without_news
from bot.facts.update_buttons import offer_update
from bot.groups import prompts
from bot.groups.cards import updates as cards
from bot.groups.news_schedules import NEWS_SCHEDULED
from bot.notifications.legacy import PromptKind
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Card, Style

ANSWERED_WITHIN = timedelta(weeks=2)
"""For this long, an update without a group answers the latest request for news."""
NEXT_DAY = timedelta(days=1)
_CONFIRMED = "confirmed"
"""Marks the prompt about a text that has waited until its writer was confirmed."""
ATTENDING = frozenset({"attend", "miss call", "away"})
"""Commands that say whether somebody comes. Words that have led to one of them are no news."""
OTHER_USES = "other-uses"
"""The argument of a preview that lists those of them that are offered next to it, separated by commas."""


def list_awaiting_news(tx: Transaction, member: Member) -> Sequence[Group]:
    """The groups for which the latest request for news still waits for a member's answer."""
    kinds = (prompts.NEWS_DUE.name, prompts.NEWS_ASKED.name, NEWS_SCHEDULED.name)
    prompt, sent_at = next(iter(tx.messages.list_sent_to(member.id, 1, kinds)), (None, tx.now))
    if prompt is None or sent_at < tx.now - ANSWERED_WITHIN:
        return ()
    if prompt.kind == prompts.NEWS_DUE.name:
        meeting = find_meeting_at(tx, prompt.deadline)
        return list_groups_without_news(tx, member, meeting) if meeting else ()
    group = tx.groups.get(prompt.subject_id)
    return (group,) if is_silent(tx, group, member, prompt.due_at) else ()


def continue_answer(tx: Transaction, member: Member, text: str) -> UpdateDraft | None:
    """A new draft with a member's unposted answer of the last day and this text; None if there is none.

    The earlier draft stays, because its button must post what its message shows.
    """
    earlier = tx.update_drafts.find_latest(member.id)
    if earlier is None or not earlier.text or earlier.text in text:
        return None
    reminders = tx.deliveries.list_about(UNPOSTED.list_names(), earlier.id)
    whole = f"{earlier.text}\n\n{text}"
    if len(whole) > LIMIT or not any(one.prompt.due_at > tx.now for one in reminders):
        return None
    return tx.update_drafts.add(member.id, whole, None)


def ask_again_tomorrow(tx: Transaction, draft: UpdateDraft, other_uses: str = "") -> None:
    commands = sorted(ATTENDING.intersection(other_uses.split(",")))
    _plan_question(tx, draft, tx.now + NEXT_DAY, ",".join(commands))


def settle_unposted(tx: Transaction, member: Member, command: str) -> None:
    """Cancels tomorrow's question about a text if its writer has run a command that was offered for it."""
    draft = tx.update_drafts.find_latest(member.id) if command in ATTENDING else None
    if draft is None:
        return
    reminders = tx.deliveries.list_about(UNPOSTED.list_names(), draft.id)
    if any(command in one.prompt.data.split(",") for one in reminders):
        tx.deliveries.take_back(UNPOSTED.name, draft.id)


def offer_waiting_text(tx: Transaction, member: Member) -> None:
    """Proposes the text that somebody has written before they were confirmed."""
    draft = tx.update_drafts.find_latest(member.id)
    if draft and draft.text and member.organisation_id is not None:
        _plan_question(tx, draft, tx.now, _CONFIRMED)


def _plan_question(tx: Transaction, draft: UpdateDraft, due_at: datetime, about: str) -> None:
    key = join_key(UNPOSTED.name, draft.id)
    tx.deliveries.plan(
        [Prompt(key, UNPOSTED.name, draft.id, due_at, due_at + ANSWERED_WITHIN, about, draft.member_id)]
    )


def _render_unposted(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    """The proposal again, unless the member has answered, dropped the text or written another."""
    draft = tx.update_drafts.find_latest(member.id)
    if not (draft and draft.id == prompt.subject_id and draft.text and member.organisation_id):
        return None
    own = list_postable_groups(tx, member)
    if prompt.data == _CONFIRMED:
        groups: Sequence[Group] = own or [*filter(can_be_joined, tx.groups.all())]
        decline = l10n.button("Do not post", "drop-preview", str(draft.id))
    else:
        groups = list_awaiting_news(tx, member) if tx.now < prompt.deadline else ()
        decline = cards.offer_no_news(groups, l10n)
    note = l10n.text("This is not posted yet.", Style.MUTED)
    return cards.render_preview(draft, groups, l10n, note, decline, is_joining=not own) if groups else None


def _render_over(tx: Transaction, _prompt: Prompt, member: Member, l10n: Localizer, _url: str) -> Card:
    return l10n.card(l10n.words("This question is settled"), offer_update(tx, member, None, l10n))


UNPOSTED = PromptKind(
    "unposted", _render_unposted, afterwards=_render_over, topic=gettext_noop("Request for news"), waits=True
)

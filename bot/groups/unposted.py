"""Asks once more about a text that somebody has written after “Any news?” and has not posted."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta

from bot.domain.groups.groups import Group
from bot.domain.groups.updates import UpdateDraft
from bot.domain.keys import join_key
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.facts.meetings import find_meeting_at
from bot.facts.prompt_kinds import PromptKind
from bot.facts.reports import is_silent, list_groups_without_news
from bot.facts.update_buttons import offer_update
from bot.groups import prompts
from bot.groups.cards import updates as cards
from bot.phrases import Speech, marked
from bot.ports import Transaction
from bot.views import Card, Style

ANSWERED_WITHIN = timedelta(weeks=2)
"""For this long, an update without a group answers the latest request for news."""
NEXT_DAY = timedelta(days=1)


def list_awaiting_news(tx: Transaction, member: Member) -> Sequence[Group]:
    """The groups for which the latest request for news still waits for a member's answer."""
    kinds = (prompts.NEWS_DUE.name, prompts.NEWS_ASKED.name)
    prompt, sent_at = next(iter(tx.messages.list_sent_to(member.id, 1, kinds)), (None, tx.now))
    if prompt is None or sent_at < tx.now - ANSWERED_WITHIN:
        return ()
    if prompt.kind == prompts.NEWS_DUE.name:
        meeting = find_meeting_at(tx, prompt.deadline)
        return list_groups_without_news(tx, member, meeting) if meeting else ()
    group = tx.groups.get(prompt.subject_id)
    return (group,) if is_silent(tx, group, member, prompt.due_at) else ()


def ask_again_tomorrow(tx: Transaction, draft: UpdateDraft) -> None:
    due_at = tx.now + NEXT_DAY
    key = join_key(UNPOSTED.name, draft.id)
    tx.deliveries.plan(
        [Prompt(key, UNPOSTED.name, draft.id, due_at, due_at + ANSWERED_WITHIN, "", draft.member_id)]
    )


def _render_unposted(
    tx: Transaction, prompt: Prompt, member: Member, speech: Speech, _url: str
) -> Card | None:
    """The proposal again, unless the member has answered, dropped the text or written another."""
    draft = tx.update_drafts.find_latest(member.id)
    groups = list_awaiting_news(tx, member)
    if not (draft and draft.id == prompt.subject_id and draft.text and groups):
        return None
    note = speech.text("This is not posted yet.", Style.MUTED)
    return cards.render_preview(draft, groups, speech, note, cards.offer_no_news(groups, speech))


def _render_over(tx: Transaction, _prompt: Prompt, member: Member, speech: Speech, _url: str) -> Card:
    return speech.card(speech.words("This question is settled"), offer_update(tx, member, None, speech))


UNPOSTED = PromptKind(
    "unposted", _render_unposted, afterwards=_render_over, topic=marked("Request for news"), waits=True
)

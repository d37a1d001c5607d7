"""Erases people who are due, in short steps, so that ballots and closing votes do not have to wait."""

from __future__ import annotations

import json
from collections.abc import Iterable, Sequence
from functools import partial

from bot.domain.people.retention import Kept
from bot.domain.refusal import Refusal
from bot.facts.prompts import build_rewriting
from bot.people import erasure
from bot.phrases import Speeches
from bot.ports import Store, Transaction
from bot.ports.outgoing import Message
from bot.ports.people import Mention
from bot.prompts import kinds
from bot.requests import Reply, encode_reply
from bot.service.live_cards import render_notice
from bot.views import Card

Shown = str | Message
"""The key of a notice in channels, or a private message."""


def find_messages_naming(
    tx: Transaction, among: Iterable[Shown], member_id: int, words: Speeches, url: str
) -> list[Shown]:
    """The messages in which other people read a member's name."""
    name = tx.people.member(member_id).name
    return [
        message
        for message in among
        if (
            _is_in_notice(tx, message, name, words, url)
            if isinstance(message, str)
            else message.reader_id != member_id and _is_in_message(tx, message, name, words, url)
        )
    ]


def _is_in_notice(tx: Transaction, key: str, name: str, speeches: Speeches, url: str) -> bool:
    try:
        return _is_in_card(render_notice(tx, key, (), speeches, url), name)
    except Refusal:
        return False


def _is_in_message(tx: Transaction, message: Message, name: str, speeches: Speeches, url: str) -> bool:
    """Whether the message names them now, or may have done so: a notice can have nothing left to say."""
    reader = tx.people.member(message.reader_id)
    for prompt in message.prompts:
        card = kinds.render_prompt(tx, prompt, reader, speeches(reader.language), url)
        if _is_in_card(card, name) if card else prompt.kind not in kinds.ASKING:
            return True
    return False


def _is_in_card(card: Card, name: str) -> bool:
    """Searches the card's JSON, in which quotation marks are escaped."""
    return json.dumps(name, ensure_ascii=False)[1:-1] in encode_reply(Reply(card))


def renew_messages(tx: Transaction, shown: Iterable[Shown]) -> None:
    """Has messages rewritten, after everything that is more urgent."""
    for message in shown:
        if isinstance(message, str):
            tx.slots.touch(message, urgency=2)
        else:
            tx.deliveries.plan([build_rewriting(message, tx.now.isoformat(), tx.now)])


AT_ONCE = 100
"""How many messages to search in one snapshot."""


async def erase_due_people(store: Store, words: Speeches, url: str) -> None:
    """First their name goes from texts of others, because afterwards nobody knows it."""
    for who in await store.read(erasure.list_due):
        if await store.run(partial(erasure.spare_if_needed, member_id=who)):
            continue
        messages = await store.read(_list_messages)
        shown: list[Shown] = []
        for start in range(0, len(messages), AT_ONCE):
            some = messages[start : start + AT_ONCE]
            shown += await store.read(
                partial(find_messages_naming, among=some, member_id=who, words=words, url=url)
            )
        before: Sequence[Mention] = ()
        while mentions := await store.read(partial(erasure.list_mentions, member_id=who)):
            if mentions == before:
                break
            before = mentions
            await store.run(partial(erasure.remove_name, member_id=who, mentions=mentions, speeches=words))
        await store.run(partial(_forget_member, who=who, shown=shown, words=words))


def _list_messages(tx: Transaction) -> list[Shown]:
    """The messages in channels, and the private ones that are still kept."""
    return [*tx.slots.list_keys(), *tx.messages.list_since(tx.now - tx.community.keep[Kept.MESSAGES])]


def _forget_member(tx: Transaction, who: int, shown: Sequence[Shown], words: Speeches) -> None:
    erasure.erase_member(tx, who, words)
    renew_messages(tx, shown)

"""Erases people who are due, in short steps, so that ballots and closing votes do not have to wait."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import partial

from bot.domain.people.name_spellings import Spellings
from bot.domain.people.retention import Kept
from bot.domain.refusal import Refusal
from bot.facts.prompts import REWRITTEN, build_rewriting
from bot.people import erasure
from bot.phrases import Speeches
from bot.ports import Store, Transaction
from bot.ports.outgoing import Message
from bot.ports.people import Mention
from bot.prompts import kinds
from bot.reply_json import encode_reply
from bot.requests import Reply
from bot.sending.sender import LEASE
from bot.service.live_cards import render_notice
from bot.service.numbering import number_record
from bot.views import Card

SentMessage = str | Message
"""The key of a notice in channels, or a private message."""


def find_messages_naming(
    tx: Transaction, among: Iterable[SentMessage], member_id: int, speeches: Speeches, url: str
) -> list[SentMessage]:
    """The messages in which other people read a member's name."""
    name = tx.erasures.read_spellings(member_id)
    return [
        message
        for message in among
        if (
            _is_in_notice(tx, message, name, speeches, url)
            if isinstance(message, str)
            else message.reader_id != member_id and _is_in_message(tx, message, name, speeches, url)
        )
    ]


def _is_in_notice(tx: Transaction, key: str, name: Spellings, speeches: Speeches, url: str) -> bool:
    try:
        return _is_in_card(render_notice(tx, key, (), speeches, url), name)
    except Refusal:
        return False


def _is_in_message(tx: Transaction, message: Message, name: Spellings, speeches: Speeches, url: str) -> bool:
    """Whether the message names them now, or may have done so: a notice can have nothing left to say."""
    reader = tx.people.member(message.reader_id)
    for prompt in message.prompts:
        speech = speeches(reader.language)
        card = kinds.render_prompt(tx, prompt, reader, speech, url)
        if card is None and prompt.kind not in kinds.ASKING:
            return True
        card = card or kinds.render_afterwards(tx, prompt, reader, speech, url)
        if card and _is_in_card(card, name):
            return True
    return False


def _is_in_card(card: Card, name: Spellings) -> bool:
    return name.is_in(encode_reply(Reply(card)))


def _renew_messages(tx: Transaction, naming: Iterable[SentMessage], at: datetime) -> None:
    """Queues edits of these messages, behind everything that is more urgent."""
    for message in naming:
        if isinstance(message, str):
            tx.slots.touch(message, urgency=2)
        else:
            tx.deliveries.plan([build_rewriting(message, at.isoformat(), at)])


AT_ONCE = 100
"""How many messages to search in one snapshot."""


async def erase_due_people(store: Store, speeches: Speeches, url: str) -> None:
    """Removes each name from other people's texts first, because nobody knows it after the erasure."""
    for member_id in await store.read(erasure.list_due):
        if await store.run(partial(erasure.spare_if_needed, member_id=member_id)):
            continue
        search = await _search_messages(store, member_id, speeches, url)
        while await store.run(number_record):  # only a numbered entry can be erased with a proof
            pass
        before: Sequence[Mention] = ()
        while mentions := await store.read(partial(erasure.list_mentions, member_id=member_id)):
            if mentions == before:
                break
            before = mentions
            await store.run(
                partial(erasure.remove_name, member_id=member_id, mentions=mentions, speeches=speeches)
            )
        await store.run(partial(_erase_member, member_id=member_id, search=search, speeches=speeches))


def _list_messages(tx: Transaction, since: datetime | None = None) -> list[SentMessage]:
    """The messages in channels, and the private ones that are still kept. An edit is no message."""
    since = since or tx.now - tx.community.keep[Kept.MESSAGES]
    return [*tx.slots.list_keys(), *tx.messages.list_since(since, kinds.KINDS.keys() - {REWRITTEN.name})]


@dataclass(frozen=True, slots=True)
class _Search:
    began_at: datetime
    searched: frozenset[SentMessage]
    naming: Sequence[SentMessage]


async def _search_messages(store: Store, member_id: int, speeches: Speeches, url: str) -> _Search:
    began_at = await store.read(lambda tx: tx.now)
    messages = await store.read(_list_messages)
    naming: list[SentMessage] = []
    for start in range(0, len(messages), AT_ONCE):
        batch = messages[start : start + AT_ONCE]
        naming += await store.read(
            partial(find_messages_naming, among=batch, member_id=member_id, speeches=speeches, url=url)
        )
    return _Search(began_at, frozenset(messages), naming)


def _erase_member(tx: Transaction, member_id: int, search: _Search, speeches: Speeches) -> None:
    """Messages that were written during the search may have the name too, so all of them are edited."""
    erasure.erase_member(tx, member_id, speeches)
    missed = [one for one in _list_messages(tx, search.began_at - LEASE) if one not in search.searched]
    under_way = [one for one in tx.messages.list_under_way() if one.prompts[0].kind != REWRITTEN.name]
    _renew_messages(tx, [*search.naming, *missed, *tx.slots.list_keys_under_way()], tx.now)
    _renew_messages(tx, under_way, tx.now + LEASE)

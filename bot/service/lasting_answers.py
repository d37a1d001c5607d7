"""Answers that stay in a private conversation and repeat a member's text. Each is a slot, and follows it.

Such an answer keeps its own words until the card that is built here would change. Then that card replaces it.
"""

from __future__ import annotations

from dataclasses import replace

from bot.commands.access import find_actor
from bot.commands.context import Context
from bot.domain.community import choose_name
from bot.domain.keys import Key, join_key, split_key
from bot.domain.policy import Action, is_allowed
from bot.domain.refusal import Refusal
from bot.groups.cards import replies, updates
from bot.phrases import Speeches
from bot.ports import Transaction
from bot.reply_json import decode_reply, encode_reply
from bot.requests import AnswerSlot, Reply
from bot.service.sent_cards import digest_card
from bot.views import Card


def add_slot(ctx: Context, reply: Reply) -> Reply:
    """Adds the slot of a reply that quotes a text.

    Its digest is taken together with the answer, because the text may be hidden before the answer arrives.
    """
    if not (reply.quotes and ctx.in_chat and isinstance(reply.view, Card)):
        return reply
    kind, number = split_key(reply.quotes)
    key = Key.ANSWER.of(number, kind, "to", ctx.identity.id)
    card = render_answer(ctx.tx, key, ctx.speeches, ctx.url)
    return replace(reply, slot=AnswerSlot(key, digest_card(card)))


def render_answer(tx: Transaction, key: str, speeches: Speeches, url: str) -> Card:
    """The card of a key such as "answer:12:posted:to:7", which shows update 12 to account 7."""
    _, number, kind, _, account_id, *_ = key.split(":")
    account = tx.accounts.get_by_id(int(account_id))
    reader = tx.people.member(account.member_id)
    speech = speeches(reader.language).fit(tx.community)
    actor = find_actor(tx, account.key, reader)
    if not is_allowed(actor, Action.SEE):
        community = choose_name(tx.community.names, speech.language)
        title = speech.words("You are no longer in {community}", community=community)
        return speech.card(title, speech.text("This message was only for members."))
    if kind == Key.REMARK and (remark := tx.remarks.get(int(number))):
        return replies.render_own_remark(tx, remark, actor, speech)
    if kind == Key.POSTED and (update := tx.updates.get(int(number))):
        return updates.render_posted(tx, update, speech, *updates.offer_changes(tx, update, actor, speech))
    if kind == Key.OPENED and (update := tx.updates.get(int(number))):
        return updates.render_opened(tx, update, actor, speech, url)
    raise Refusal("There is nothing to show here any more.")


def store_reply(tx: Transaction, request_key: str, reply: Reply) -> None:
    """The slot gets a row of its own, so that the previous version can read the reply."""
    tx.requests.store_answer(request_key, encode_reply(reply))
    if reply.slot:
        tx.requests.store_answer(join_key(request_key, "slot"), f"{reply.slot.key} {reply.slot.digest}")


def load_reply(tx: Transaction, request_key: str) -> Reply | None:
    """The reply that a request has already got."""
    answer = tx.requests.get_answer(request_key)
    if not answer:
        return None
    slot = tx.requests.get_answer(join_key(request_key, "slot"))
    return replace(decode_reply(answer), slot=AnswerSlot(*slot.split()) if slot else None)

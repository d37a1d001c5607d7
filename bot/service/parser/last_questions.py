"""Stores what Plenary's last private reply asks, so that a typed “yes” never answers an older question.

A `Question` holds the buttons of a message, and the text or confirmation that it awaits. One is stored for
each account. A command that writes calls `store_question` in its own transaction. Other replies go through
`LastQuestions`.
"""

from __future__ import annotations

import asyncio
import logging

from bot.commands.context import Context
from bot.domain.people.people import IdentityKey, Platform
from bot.facts.questions import PROPOSAL_LIFETIME, Question, find_question, load_question
from bot.groups.reading import limit_awaited_reply
from bot.ports import Store, Transaction
from bot.prompts.kinds import join_cards, render_prompt
from bot.requests import Reply, Request
from bot.views import Card

MAX_SAVE_WAIT_SECONDS = 1.0
"""How long a reply waits for its question to be stored."""

log = logging.getLogger("plenary.dispatch")


def is_private_message(request: Request) -> bool:
    """Whether the request continues a private conversation. Viewing a web page does not."""
    args = request.args
    is_page = request.identity.platform is Platform.WEB and not (args.line or args.pressed or args.by_name)
    return request.conversation.personal and not (request.unasked or is_page or request.in_chat is False)


def store_question(ctx: Context, reply: Reply) -> None:
    """Stores what the reply asks, in the command's own transaction."""
    if is_private_message(ctx.request):
        question = Question() if ctx.has_secret_reply else find_question(reply)
        ctx.tx.last_questions.put(ctx.identity, question.dump())


def find_replied_card(ctx: Context) -> Card | None:
    """Renders again the notification that the typed text replies to.

    Returns None if the text replies to no notification, and an empty card if nothing in it is still open.
    """
    request = ctx.request
    message = ctx.tx.messages.find_by_reference(request.answers, ctx.member.id) if request.answers else None
    if message is None:
        return None
    cards = (
        (
            prompt,
            render_prompt(ctx.tx, prompt, ctx.member, ctx.l10n, ctx.url, can_send_email=ctx.can_send_email),
        )
        for prompt in message.prompts
    )
    open_cards = [(prompt, card) for prompt, card in cards if card]
    return join_cards(open_cards, ctx.l10n) if open_cards else ctx.l10n.card("")


class LastQuestions:
    """Stores the questions of replies that have written nothing else.

    Such replies do not wait for a busy store, so a question stays in memory until it is saved.
    """

    def __init__(self, store: Store) -> None:
        self._store = store
        self._unsaved: dict[IdentityKey, dict[str, str]] = {}
        """For each account, `{stored question: the newer one that is not stored yet}`."""

    async def save_question(self, request: Request, reply: Reply) -> None:
        """Stores the question of a reply. It is kept in memory until that has succeeded."""
        if not is_private_message(request):
            return
        key = request.identity
        parsed_question = find_question(reply)
        question = parsed_question.dump()
        stored_question = await self._store.read(lambda tx: _read_question(tx, key))
        # An unchanged question needs no write, unless it is a proposal: that expires, so its time matters.
        if stored_question is None or (stored_question == question and parsed_question.no is None):
            self.discard_unsaved(request)
            return
        self._unsaved[key] = unsaved = {stored_question: question}

        def write(tx: Transaction) -> None:
            identity = tx.accounts.get(key)
            is_latest = self._unsaved.get(key) is unsaved and _read_question(tx, key) == stored_question
            if identity and is_latest:  # another answer or a reminder may have come since
                tx.last_questions.put(identity, question)

        async def save() -> None:
            await self._store.run(write)
            if self._unsaved.get(key) is unsaved:
                del self._unsaved[key]

        try:
            await asyncio.wait_for(asyncio.shield(save()), MAX_SAVE_WAIT_SECONDS)
        except TimeoutError:
            log.warning("the last question is not stored yet, because the store is busy")
        except Exception:  # the reader gets the answer anyway
            log.warning("the last question was not stored", exc_info=True)

    def load_for_request(self, ctx: Context) -> Question:
        """Returns the question that the typed text may answer.

        If the text replies to a notification, that notification counts instead of the last question.
        """
        if not ctx.request.conversation.personal:
            return Question()
        if card := find_replied_card(ctx):
            return find_question(Reply(card))
        stored = ctx.tx.last_questions.get(ctx.identity)
        if unsaved := self._unsaved.get(ctx.request.identity, {}).get(stored):
            return load_question(unsaved)
        latest = limit_awaited_reply(load_question(stored), ctx)
        asked_at = ctx.tx.last_questions.get_time(ctx.identity) if latest.no else None
        # An old proposal can no longer be confirmed by typing “yes”.
        return latest if asked_at and ctx.now - asked_at <= PROPOSAL_LIFETIME else latest.expire()

    def discard_unsaved(self, request: Request) -> None:
        """Discards the unsaved question, because the question of this request's reply is already stored."""
        if self._unsaved and is_private_message(request):
            self._unsaved.pop(request.identity, None)


def _read_question(tx: Transaction, key: IdentityKey) -> str | None:
    """Returns the account's stored question as JSON, or None if there is no such account."""
    identity = tx.accounts.get(key)
    return tx.last_questions.get(identity) if identity else None

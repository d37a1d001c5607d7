"""Stores what the last private answer asks, so that a typed “yes” never answers an older question."""

from __future__ import annotations

import asyncio
import logging

from bot.commands.context import Context
from bot.domain.people.people import IdentityKey, Platform
from bot.facts.questions import FRESH, Question, find_question, load_question
from bot.groups.reading import limit_awaited_reply
from bot.ports import Store, Transaction
from bot.prompts.kinds import join_cards, render_prompt
from bot.requests import Reply, Request
from bot.views import Card

LONGEST_DELAY = 1.0
"""Seconds that an answer waits until its question is stored."""

log = logging.getLogger("plenary.dispatch")


def is_private_message(request: Request) -> bool:
    """Whether the answer continues a private conversation. Looking at a page does not."""
    args = request.args
    is_page = request.identity.platform is Platform.WEB and not (args.line or args.pressed or args.by_name)
    return request.conversation.personal and not (request.unasked or is_page or request.in_chat is False)


def store_question(ctx: Context, reply: Reply) -> None:
    """Stores what the reply asks, in the command's own transaction."""
    if is_private_message(ctx.request):
        question = Question() if ctx.has_secret_reply else find_question(reply)
        ctx.tx.last_questions.put(ctx.identity, question.dump())


def find_replied_card(ctx: Context) -> Card | None:
    """The message that typed words reply to, as it reads now, if Plenary has sent it by itself."""
    request = ctx.request
    message = ctx.tx.messages.find(request.answers, ctx.member.id) if request.answers else None
    if message is None:
        return None
    cards = (
        (prompt, render_prompt(ctx.tx, prompt, ctx.member, ctx.l10n, ctx.url, mails=ctx.can_send_email))
        for prompt in message.prompts
    )
    open_cards = [(prompt, card) for prompt, card in cards if card]
    return join_cards(open_cards, ctx.l10n) if open_cards else ctx.l10n.card("")


class LastQuestions:
    """The questions of answers that have written nothing else. Such answers do not wait for a busy store."""

    def __init__(self, store: Store) -> None:
        self._store = store
        self._unsaved: dict[IdentityKey, dict[str, str]] = {}
        """by person, the question that is not stored yet, by the stored one that it replaces"""

    async def note(self, request: Request, reply: Reply) -> None:
        """Stores the question of a reply. It is kept in memory until that has succeeded."""
        if not is_private_message(request):
            return
        key = request.identity
        asked = find_question(reply)
        question = asked.dump()
        outdated = await self._store.read(lambda tx: _read_question(tx, key))
        if outdated is None or (outdated == question and asked.no is None):  # a proposal has its time
            self.drop(request)
            return
        self._unsaved[key] = unsaved = {outdated: question}

        def write(tx: Transaction) -> None:
            identity = tx.accounts.get(key)
            is_latest = self._unsaved.get(key) is unsaved and _read_question(tx, key) == outdated
            if identity and is_latest:  # another answer or a reminder may have come since
                tx.last_questions.put(identity, question)

        async def save() -> None:
            await self._store.run(write)
            if self._unsaved.get(key) is unsaved:
                del self._unsaved[key]

        try:
            await asyncio.wait_for(asyncio.shield(save()), LONGEST_DELAY)
        except TimeoutError:
            log.warning("the last question is not stored yet, because the store is busy")
        except Exception:  # the reader gets the answer anyway
            log.warning("the last question was not stored", exc_info=True)

    def recall(self, ctx: Context) -> Question:
        """What typed words may answer. If they reply to a message that Plenary has sent, that one counts."""
        if not ctx.request.conversation.personal:
            return Question()
        if card := find_replied_card(ctx):
            return find_question(Reply(card))
        stored = ctx.tx.last_questions.get(ctx.identity)
        if unsaved := self._unsaved.get(ctx.request.identity, {}).get(stored):
            return load_question(unsaved)
        latest = limit_awaited_reply(load_question(stored), ctx)
        asked_at = ctx.tx.last_questions.get_time(ctx.identity) if latest.no else None
        return latest if asked_at and ctx.now - asked_at <= FRESH else latest.expire()

    def drop(self, request: Request) -> None:
        """Forgets an unsaved question, because the one of this request's answer is stored."""
        if self._unsaved and is_private_message(request):
            self._unsaved.pop(request.identity, None)


def _read_question(tx: Transaction, key: IdentityKey) -> str | None:
    identity = tx.accounts.get(key)
    return tx.last_questions.get(identity) if identity else None

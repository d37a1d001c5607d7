"""Stores what Plenary's last private reply asks, so that a typed “yes” never answers an older question.

A `Question` holds the buttons of a message, and the text or confirmation that it awaits. One is stored for
each account. A command that writes calls `store_question` in its own transaction. Other replies go through
`LastQuestions`.
"""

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
    has_input = args.line or args.pressed or args.by_name  # typed text, a button or a form
    is_page = request.identity.platform is Platform.WEB and not has_input
    is_outside_chat = request.in_chat is False  # such as Slack's Home tab; None is the platform's default
    return request.conversation.personal and request.awaits_answer and not (is_page or is_outside_chat)


def store_question(ctx: Context, reply: Reply) -> None:
    """Stores what the reply asks, in the command's own transaction."""
    if is_private_message(ctx.request):
        # A reply with a code or a token must not be stored. An empty question replaces the previous one.
        question = Question() if ctx.has_secret_reply else find_question(reply)
        ctx.tx.last_questions.put(ctx.identity, question.dump())


def find_replied_card(ctx: Context) -> Card | None:
    """Renders again the notification that the typed text replies to.

    Returns None if the text replies to no notification, and an empty card if nothing in it is still open.
    """
    replied_to = ctx.request.answers
    message = ctx.tx.messages.find_by_reference(replied_to, ctx.member.id) if replied_to else None
    if message is None:
        return None
    open_cards = []
    for prompt in message.prompts:
        card = render_prompt(ctx.tx, prompt, ctx.member, ctx.l10n, ctx.url, can_send_email=ctx.can_send_email)
        if card:
            open_cards.append((prompt, card))
    return join_cards(open_cards, ctx.l10n) if open_cards else ctx.l10n.card("")


class LastQuestions:
    """Stores the questions of replies that have written nothing else.

    Such replies do not wait for a busy store, so a question stays in memory until it is saved. It is kept
    under the stored question that it will replace. If anything else replaces that one in the meantime, the
    unsaved question is out of date, and is neither found nor written.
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
        question = find_question(reply)
        new_json = question.dump()
        stored_json = await self._store.read(lambda tx: _read_question(tx, key))
        # An unchanged question needs no write. A proposal does, because it expires some time after it was
        # stored.
        needs_no_write = stored_json == new_json and not question.awaits_confirmation
        # None means that the sender has no account.
        if stored_json is None or needs_no_write:
            self.discard_unsaved(request)
            return
        unsaved = {stored_json: new_json}
        self._unsaved[key] = unsaved

        def write(tx: Transaction) -> None:
            identity = tx.accounts.get(key)
            is_latest = self._unsaved.get(key) is unsaved and _read_question(tx, key) == stored_json
            if identity and is_latest:  # another answer or a reminder may have come since
                tx.last_questions.put(identity, new_json)

        async def save() -> None:
            await self._store.run(write)
            if self._unsaved.get(key) is unsaved:
                del self._unsaved[key]

        try:
            # The shield lets the write go on after the timeout.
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
        stored_json = ctx.tx.last_questions.get(ctx.identity)
        if unsaved_json := self._unsaved.get(ctx.request.identity, {}).get(stored_json):
            return load_question(unsaved_json)
        # An announcement stops awaiting a reply once it is old or withdrawn, or if the text follows `/wg`.
        latest = limit_awaited_reply(load_question(stored_json), ctx)
        if not latest.awaits_confirmation:
            return latest
        # An old proposal can no longer be confirmed by typing “yes”.
        asked_at = ctx.tx.last_questions.get_time(ctx.identity)
        is_recent = asked_at is not None and ctx.now - asked_at <= PROPOSAL_LIFETIME
        return latest if is_recent else latest.expire()

    def discard_unsaved(self, request: Request) -> None:
        """Discards the unsaved question, because the question of this request's reply is already stored."""
        if self._unsaved and is_private_message(request):
            self._unsaved.pop(request.identity, None)


def _read_question(tx: Transaction, key: IdentityKey) -> str | None:
    """Returns the account's stored question as JSON, or None if there is no such account."""
    identity = tx.accounts.get(key)
    return tx.last_questions.get(identity) if identity else None

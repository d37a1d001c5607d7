"""Handles a POST to the API: turns its JSON into a command, and the reply into a result or an error.

The command runs in the name of the token's owner, as if they had sent its form.
"""

import secrets

import orjson
from pydantic import ValidationError
from starlette.requests import Request as HttpRequest

from adapters.chat.asgi import Disconnected, RequestRejected, parse_json_object, read_body
from adapters.web.api.posts import JSON_FIELD_BY_PARAMETER, PLENARY_ALIAS, Post
from adapters.web.api.resources import InvalidParameter
from adapters.web.api.schemas import Created
from adapters.web.site import Site
from bot.args import Args
from bot.commands.access import find_actor
from bot.domain.keys import Key, split_key
from bot.domain.people.people import Platform
from bot.domain.spelling import hash_text
from bot.domain.tools.tokens import MAX_POSTS_PER_DAY, DailyLimitReached, KeyReused, Token, TokenUse
from bot.ports import CommitUnknown, Transaction
from bot.ports.viewers import COMMON
from bot.requests import ConversationKey, Reply, Request
from bot.views import Card, to_plain_text

MAX_BODY_BYTES = 64 * 1024
"""The longest text fits, even if each character is escaped."""
MAX_IDEMPOTENCY_KEY_LENGTH = 255
IDEMPOTENCY_KEY_HEADER = "Idempotency-Key"
FALLBACK_CONVERSATION = ConversationKey(Platform.WEB, "web", "api", personal=True)
"""The conversation of the request if the token's owner has no private chat with Plenary yet.

A poll cannot be started without a conversation.
"""


class Unprocessable(Exception):
    """A request that is well formed, but cannot be carried out (status 422)."""

    def __init__(self, reason: str, parameter: str = "") -> None:
        super().__init__(reason)
        self.parameter = parameter


async def submit_post(site: Site, post_type: type[Post], token: Token, http_request: HttpRequest) -> Created:
    """Validates the body, runs its command, and returns the id and URL of the new update or poll."""
    key_hash = _hash_idempotency_key(http_request)
    post = await _read_post(post_type, http_request)
    content = orjson.dumps((post_type.route, post.model_dump(exclude_defaults=True)))
    # `token_use` tells the command handler that a token made the request. The handler recognises a retry by
    # the key, and by the digest it notices a key that is reused for other content.
    token_use = TokenUse(token.id, token.name, key_hash, digest=hash_text(content.decode()))
    request = await site.read(COMMON, lambda tx: _build_request(tx, token, token_use, post))

    reply = await _dispatch(site, request)
    if reply.refused:
        # A refusal is a card, or a form with the reason in its introduction.
        explanation = reply.view.body if isinstance(reply.view, Card) else reply.view.intro
        # `reply.about` is the command's parameter that caused the refusal, or "".
        refused_field = JSON_FIELD_BY_PARAMETER.get(reply.about, reply.about)
        raise Unprocessable(to_plain_text(explanation), refused_field)
    created_kind, number = split_key(reply.created)  # such as "poll:3"
    folder = "polls" if created_kind == Key.POLL else "updates"
    return Created(id=int(number), url=f"{site.url}/{folder}/{number}")


def _hash_idempotency_key(request: HttpRequest) -> str:
    """Returns the hash of the request's idempotency key. A request without one gets a random key."""
    keys = request.headers.getlist(IDEMPOTENCY_KEY_HEADER)
    if len(keys) > 1:
        raise InvalidParameter(IDEMPOTENCY_KEY_HEADER, "it was sent more than once")
    key = keys[0] if keys else secrets.token_hex(16)
    if not 1 <= len(key) <= MAX_IDEMPOTENCY_KEY_LENGTH:
        raise InvalidParameter(IDEMPOTENCY_KEY_HEADER, f"use 1 to {MAX_IDEMPOTENCY_KEY_LENGTH} characters")
    return hash_text(key)


async def _read_post(post_type: type[Post], request: HttpRequest) -> Post:
    if parameter := next(iter(request.query_params), None):
        raise InvalidParameter(parameter, "send all fields in the body")
    media_type = request.headers.get("content-type", "").partition(";")[0]
    if media_type.strip().lower() != "application/json":
        raise RequestRejected(415, "send JSON, with “Content-Type: application/json”")
    try:
        body = await read_body(request.scope, request.receive, MAX_BODY_BYTES)
    except Disconnected:
        raise RequestRejected(400, "the body is incomplete") from None
    # Only called to refuse, with status 400, a body that is not a JSON object.
    parse_json_object(body)
    try:
        return post_type.model_validate_json(body)
    except ValidationError as error:
        first_error = error.errors()[0]
        field = ".".join(map(str, first_error["loc"]))
        reason = first_error["msg"].removeprefix("Value error, ")
        raise Unprocessable(f"{field or 'body'}: {reason}", field) from None


def _build_request(tx: Transaction, token: Token, token_use: TokenUse, post: Post) -> Request:
    """Returns the request as the token's owner would send it with a form, from their private conversation."""
    group = next((candidate for candidate in tx.groups.all() if candidate.slug == post.group), None)
    if group is None and post.group != PLENARY_ALIAS:
        raise Unprocessable("group: there is no group with this id; see /api/v1/groups", "group")
    args = Args.from_form({"group": (group or tx.groups.plenary).slug, **post.to_fields()})

    owner = tx.people.member(token.member_id)
    open_accounts = (candidate for candidate in tx.accounts.of_member(owner.id) if not candidate.is_closed)
    # An account is admitted if it may use Plenary: its workspace is admitted, or its owner was admitted
    # individually.
    accounts = [candidate for candidate in open_accounts if find_actor(tx, candidate.key, owner).admitted]
    if not accounts:
        raise RequestRejected(403, "the owner of this token has no active account in a connected workspace")
    private_chats = (tx.conversations.get_private(account) for account in accounts)
    chat = next((candidate.key for candidate in private_chats if candidate), FALLBACK_CONVERSATION)
    return Request(token_use.key, accounts[0].key, chat, post.command, args, in_chat=False, token=token_use)


async def _dispatch(site: Site, request: Request) -> Reply:
    try:
        return await site.dispatch(request)
    except KeyReused:
        raise Unprocessable(
            f"{IDEMPOTENCY_KEY_HEADER}: this key was already used for another request", IDEMPOTENCY_KEY_HEADER
        ) from None
    except DailyLimitReached as limit:
        raise RequestRejected(
            429, f"a token can create at most {MAX_POSTS_PER_DAY} posts in 24 hours", limit.wait
        ) from None
    except CommitUnknown:
        reason = f"the post may or may not have been created; retry with the same {IDEMPOTENCY_KEY_HEADER}"
        raise RequestRejected(503, reason, retry_after=2) from None

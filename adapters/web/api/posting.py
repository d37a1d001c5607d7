"""Turns a POST into a request for the dispatcher, and its reply into a status."""

from __future__ import annotations

import secrets

import orjson
from pydantic import ValidationError
from starlette.requests import Request as HttpRequest

from adapters.chat.asgi import Disconnected, RequestRejected, parse_json_object, read_body
from adapters.web.api.posts import EVERYBODY, FIELD_NAMES, Post
from adapters.web.api.resources import Wrong
from adapters.web.api.schemas import Created
from adapters.web.site import Site
from bot.commands.access import find_actor
from bot.domain.keys import Key, split_key
from bot.domain.people.people import Platform
from bot.domain.spelling import hash_text
from bot.domain.tools.tokens import MAX_POSTS_PER_DAY, DailyLimitReached, KeyReused, Token, TokenUse
from bot.ports import CommitUnknown, Transaction
from bot.requests import Args, ConversationKey, Reply, Request
from bot.views import Card, to_plain_text

LARGEST_BODY = 64 * 1024
"""In bytes. The longest text fits, even if each character is escaped."""
LONGEST_KEY = 255
KEY_HEADER = "Idempotency-Key"
NO_CHAT = ConversationKey(Platform.WEB, "web", "api", personal=True)
"""A poll needs a conversation. This one is for owners who have no private conversation yet."""


class Unprocessable(Exception):
    """A request that is well formed, but cannot be carried out."""

    def __init__(self, reason: str, parameter: str = "") -> None:
        super().__init__(reason)
        self.parameter = parameter


async def submit_post(site: Site, kind: type[Post], token: Token, received: HttpRequest) -> Created:
    key = _read_key(received)
    post = await _read_post(kind, received)
    content = orjson.dumps((kind.route, post.model_dump(exclude_defaults=True)))
    use = TokenUse(token.id, token.name, key, digest=hash_text(content.decode()))
    request = await site.store.read(lambda tx: _build_request(tx, token, use, post))

    reply = await _dispatch(site, request)
    if reply.refused:
        reason = to_plain_text(reply.view.body if isinstance(reply.view, Card) else reply.view.intro)
        raise Unprocessable(reason, FIELD_NAMES.get(reply.about, reply.about))
    thing, number = split_key(reply.created)
    folder = "polls" if thing == Key.POLL else "updates"
    return Created(id=int(number), url=f"{site.url}/{folder}/{number}")


def _read_key(request: HttpRequest) -> str:
    """The hash of the idempotency key. A request without one gets a key that never comes again."""
    keys = request.headers.getlist(KEY_HEADER)
    if len(keys) > 1:
        raise Wrong(KEY_HEADER, "it was sent more than once")
    key = keys[0] if keys else secrets.token_hex(16)
    if not 1 <= len(key) <= LONGEST_KEY:
        raise Wrong(KEY_HEADER, f"use 1 to {LONGEST_KEY} characters")
    return hash_text(key)


async def _read_post(kind: type[Post], request: HttpRequest) -> Post:
    if unknown := next(iter(request.query_params), None):
        raise Wrong(unknown, "send all fields in the body")
    media_type = request.headers.get("content-type", "").partition(";")[0]
    if media_type.strip().lower() != "application/json":
        raise RequestRejected(415, "send JSON, with “Content-Type: application/json”")
    try:
        body = await read_body(request.scope, request.receive, LARGEST_BODY)
    except Disconnected:
        raise RequestRejected(400, "the body is incomplete") from None
    parse_json_object(body)
    try:
        return kind.model_validate_json(body)
    except ValidationError as error:
        first = error.errors()[0]
        field = ".".join(map(str, first["loc"]))
        why = first["msg"].removeprefix("Value error, ")
        raise Unprocessable(f"{field or 'body'}: {why}", field) from None


def _build_request(tx: Transaction, token: Token, use: TokenUse, post: Post) -> Request:
    """The request as the token's owner would send it with a form, from their private conversation."""
    group = next((one for one in tx.groups.all() if one.slug == post.group), None)
    if group is None and post.group != EVERYBODY:
        raise Unprocessable("group: there is no group with this id; see /api/v1/groups", "group")
    args = Args.from_form({"group": (group or tx.groups.plenary).slug, **post.to_fields()})

    owner = tx.people.member(token.member_id)
    open_accounts = (one for one in tx.accounts.of_member(owner.id) if not one.is_closed)
    accounts = [one for one in open_accounts if find_actor(tx, one.key, owner).admitted]
    if not accounts:
        raise RequestRejected(403, "the owner of this token has no active account in a connected workspace")
    chats = filter(None, map(tx.conversations.get_private, accounts))
    chat = next((one.key for one in chats), NO_CHAT)
    return Request(use.key, accounts[0].key, chat, post.command, args, in_chat=False, token=use)


async def _dispatch(site: Site, request: Request) -> Reply:
    try:
        return await site.dispatch(request)
    except KeyReused:
        raise Unprocessable(
            f"{KEY_HEADER}: this key was already used for another request", KEY_HEADER
        ) from None
    except DailyLimitReached as limit:
        raise RequestRejected(
            429, f"a token can create at most {MAX_POSTS_PER_DAY} posts in 24 hours", limit.wait
        ) from None
    except CommitUnknown:
        why = f"the post may or may not have been created; retry with the same {KEY_HEADER}"
        raise RequestRejected(503, why, retry_after=2) from None

"""Serves the API: checks tokens, limits and parameters, and supports ETags."""

from __future__ import annotations

import hashlib
import logging
import math
import secrets
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cache, partial
from http import HTTPStatus
from typing import Any, TypeVar

import orjson
from pydantic import BaseModel, ValidationError
from starlette.applications import Starlette
from starlette.background import BackgroundTask
from starlette.exceptions import HTTPException
from starlette.middleware import Middleware
from starlette.middleware.gzip import GZipMiddleware
from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Mount, Route

from adapters.chat.asgi import RequestRejected
from adapters.chat.rate_limits import RateLimits
from adapters.web.api.converters import Reader
from adapters.web.api.openapi import HIDDEN, describe_api
from adapters.web.api.posting import Unprocessable, submit_post
from adapters.web.api.posts import POSTS, Post
from adapters.web.api.resources import RESOURCES, Resource, Wrong
from adapters.web.api.schemas import Problem
from adapters.web.file_responses import STATUSES, send_file
from adapters.web.site import Site
from bot.domain.files import FileState, StoredFile
from bot.domain.tools.tokens import Token, TokenEnded
from bot.ports import CommitUnknown, Overloaded, Transaction
from bot.sending.buckets import Rate

log = logging.getLogger("plenary.api")

TOKEN, ADDRESS = Rate(burst=60, per_second=1), Rate(burst=240, per_second=5)
"""Limits for one token, and for one address with any tokens."""

_ENDED = "this token is unknown, expired or revoked"
_ONLY_READS = "this token is read-only; a secretary can create one that can post with “token NAME as posting”"
_WITHOUT_CONTENT = {
    FileState.WAITING: "this file is still being downloaded; try again in a minute",
    FileState.NOT_KEPT: "this file was not stored",
    FileState.REMOVED: "this file has been removed",
}

T = TypeVar("T")
Serve = Callable[[HttpRequest], Awaitable[Response]]
Read = Callable[[HttpRequest, Reader], BaseModel]


def mount_api(api: Api) -> Mount:
    # Compression is safe here: other sites cannot make a browser send the token.
    compressed = partial(Route, middleware=[Middleware(GZipMiddleware)])
    paths = [
        compressed("/openapi.json", _serve_description(api.site.url)),
        Route("/files/{number:int}", api.serve_file),
    ]
    for resource in RESOURCES:
        paths += [
            compressed(f"/{resource.name}", api.serve_list(resource)),
            compressed(f"/{resource.name}/{{id}}", api.serve_item(resource)),
        ]
    paths += [Route(f"/{kind.route}", partial(api.serve_post, kind), methods=["POST"]) for kind in POSTS]
    errors = (RequestRejected, Wrong, Unprocessable, HTTPException, Overloaded, Exception)
    return Mount("/api/v1", Starlette(routes=paths, exception_handlers=dict.fromkeys(errors, _answer_error)))


@dataclass(frozen=True, slots=True)
class Api:
    site: Site
    limits: RateLimits = field(default_factory=lambda: RateLimits(TOKEN, ADDRESS))

    def serve_list(self, resource: Resource[Any, Any]) -> Serve:
        def read_part(request: HttpRequest, reader: Reader) -> BaseModel:
            page = resource.list_items(reader, _read_params(request, resource))
            here = request.url.include_query_params(cursor=page.cursor)
            more = f"{reader.url}/api/v1/{resource.name}?{here.query}" if page.cursor else None
            return resource.part(items=page.items, next=more)

        return partial(self._serve_json, read_part)

    def serve_item(self, resource: Resource[Any, Any]) -> Serve:
        """Serves one item. A public token does not reveal whether a hidden item exists."""

        def read_item(request: HttpRequest, reader: Reader) -> BaseModel:
            item: BaseModel | None = resource.get_item(reader, request.path_params["id"])
            if item is None:
                raise _refuse_missing(reader)
            return item

        return partial(self._serve_json, read_item)

    async def serve_file(self, request: HttpRequest) -> Response:
        def find_file(reader: Reader) -> StoredFile:
            file = reader.tx.files.get(request.path_params["number"])
            if file is None or not reader.may_read(file):
                raise _refuse_missing(reader)
            if not file.is_kept:
                raise RequestRejected(STATUSES[file.state], _WITHOUT_CONTENT[file.state])
            return file

        return await self._serve(request, find_file, partial(send_file, request, self.site.files))

    async def serve_post(self, kind: type[Post], request: HttpRequest) -> Response:
        secret = self._read_secret(request)
        token = await self.site.store.read(lambda tx: _find_token(tx, secret))
        if not token.can_post:
            raise RequestRejected(403, _ONLY_READS)
        try:
            created = await submit_post(self.site, kind, token, request)
        except TokenEnded:
            raise _refuse_token(_ENDED) from None
        headers = {"location": created.url, "cache-control": "no-store"}
        return Response(created.model_dump_json(), 201, headers, "application/json")

    def _read_secret(self, request: HttpRequest) -> str:
        """Counts the request towards the rate limits."""
        scheme, _, secret = request.headers.get("authorization", "").partition(" ")
        if wait := self.limits.count_request(secret, request.client.host if request.client else ""):
            raise RequestRejected(429, "too many requests", wait)
        if scheme.lower() != "bearer" or not secret:
            raise _refuse_token("send a token: “Authorization: Bearer plenary_…”")
        return secret.strip()

    async def _serve_json(self, read: Read, request: HttpRequest) -> Response:
        def write(reader: Reader) -> bytes:
            return read(request, reader).model_dump_json().encode()

        return await self._serve(request, write, partial(_send_content, request))

    async def _serve(
        self, request: HttpRequest, read: Callable[[Reader], T], send: Callable[[T], Response]
    ) -> Response:
        secret = self._read_secret(request)

        def find(tx: Transaction) -> tuple[T, Token, bool]:
            token = _find_token(tx, secret)
            site = self.site
            content = read(Reader(tx, site.localizers, site.url, token.sees, site.board == "public"))
            used_today = token.used_at is not None and token.used_at.date() == tx.now.date()
            return content, token, used_today

        content, token, used_today = await self.site.store.read(find)
        response = send(content)
        if not used_today:  # once a day and after the answer, so that no client waits for a write
            response.background = BackgroundTask(self._note_use, token)
        return response

    async def _note_use(self, token: Token) -> None:
        with suppress(Overloaded, CommitUnknown):
            await self.site.store.run(lambda tx: tx.tokens.mark_used(token.id))


def _find_token(tx: Transaction, secret: str) -> Token:
    token = tx.tokens.find_by_secret(secret)
    if token is None:
        raise _refuse_token(_ENDED)
    owner = tx.people.member(token.member_id)
    if token.can_post and not token.can_post_for(
        owner
    ):  # a replica with an older version has ended the office
        raise _refuse_token(_ENDED)
    if not owner.is_in_community:
        raise _refuse_token("the person responsible for this token has left; ask the secretariat")
    return token


def _read_params(request: HttpRequest, resource: Resource[Any, Any]) -> Any:  # noqa: ANN401 - the resource's own type
    """Parses the query; refuses unknown and repeated parameters."""
    query = request.query_params
    if twice := next((name for name in query if len(query.getlist(name)) > 1), None):
        raise Wrong(twice, "it was sent more than once")
    try:
        return resource.params.model_validate(dict(query))
    except ValidationError as error:
        first = error.errors()[0]
        raise Wrong(str(first["loc"][0]), first["msg"]) from None


def _serve_description(url: str) -> Serve:
    """Everybody may read the description, because it contains no data."""
    write = cache(lambda: orjson.dumps(describe_api(url)))

    async def serve(request: HttpRequest) -> Response:
        return _send_content(request, write())

    return serve


def _send_content(request: HttpRequest, content: bytes) -> Response:
    """Returns the content, or status 304 if the client already has it.

    The ETag is weak, because compressed and uncompressed answers share it.
    """
    tag = f'W/"{hashlib.sha256(content).hexdigest()[:32]}"'
    headers = {"etag": tag, "cache-control": "private, no-cache", "vary": "Authorization"}
    known = {sent_tag.strip() for sent_tag in request.headers.get("if-none-match", "").split(",")}
    if known & {tag, tag.removeprefix("W/"), "*"}:
        return Response(status_code=304, headers=headers)
    return Response(content, headers=headers, media_type="application/json")


def _refuse_missing(reader: Reader) -> RequestRejected:
    return RequestRejected(404, "no item has this id") if reader.is_member else RequestRejected(403, HIDDEN)


def _refuse_token(why: str) -> RequestRejected:
    return RequestRejected(401, why, headers=((b"www-authenticate", b"Bearer"),))


def _send_problem(
    status: int, detail: str, parameter: str | None = None, headers: Mapping[str, str] | None = None
) -> Response:
    problem = Problem(title=HTTPStatus(status).phrase, status=status, detail=detail, parameter=parameter)
    return Response(problem.model_dump_json(exclude_none=True), status, headers, "application/problem+json")


async def _answer_error(_: HttpRequest, error: Exception) -> Response:
    match error:
        case RequestRejected():
            headers = {name.decode(): value.decode() for name, value in error.headers}
            if error.retry_after:
                headers["retry-after"] = str(math.ceil(error.retry_after))
            return _send_problem(error.status, error.reason, headers=headers)
        case Wrong():
            return _send_problem(400, f"{error.parameter}: {error}", error.parameter)
        case Unprocessable():
            return _send_problem(422, str(error), error.parameter or None)
        case HTTPException():
            what = "see /api/v1/openapi.json for the available endpoints"
            return _send_problem(error.status_code, what, headers=error.headers)
        case Overloaded():
            return _send_problem(503, "the server is busy; try again shortly", headers={"retry-after": "2"})
        case _:
            reference = secrets.token_hex(4)
            log.error("an answer failed", extra={"reference": reference}, exc_info=error)
            return _send_problem(500, f"internal server error; reference {reference}")

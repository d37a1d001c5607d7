"""Serves the API under /api/v1: checks tokens, rate limits and parameters, and supports ETags.

A token reads either what confirmed members see (the members' scope) or only what is public. An `ApiReader`
has that scope and the request's transaction.

Handlers raise exceptions for all errors, and `_handle_error` turns them into JSON (RFC 9457).
"""

import hashlib
import logging
import math
import secrets
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cache, partial
from http import HTTPStatus
from typing import Any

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
from adapters.web.api.converters import ApiReader
from adapters.web.api.openapi import HIDDEN_ITEM_MESSAGE, build_openapi_document
from adapters.web.api.posting import Unprocessable, submit_post
from adapters.web.api.posts import POST_TYPES, Post
from adapters.web.api.resources import RESOURCES, InvalidParameter, Resource
from adapters.web.api.schemas import Problem
from adapters.web.file_responses import HTTP_STATUS_BY_FILE_STATE, send_file
from adapters.web.site import Site
from bot.domain.files import FileState, StoredFile
from bot.domain.tools.tokens import Token, TokenEnded
from bot.ports import CommitUnknown, Overloaded, Transaction
from bot.ports.viewers import COMMON
from bot.sending.buckets import Rate

log = logging.getLogger("plenary.api")

TOKEN_RATE_LIMIT = Rate(burst=60, per_second=1)
IP_RATE_LIMIT = Rate(burst=240, per_second=5)
"""The limit for one IP address with any number of tokens."""

_UNAUTHORISED_MESSAGE = "this token is unknown, expired or revoked"
_READ_ONLY_MESSAGE = (
    "this token is read-only; a secretary can create one that can post with “token NAME as posting”"
)
_MISSING_FILE_MESSAGES = {
    FileState.WAITING: "this file is still being downloaded; try again in a minute",
    FileState.NOT_KEPT: "this file was not stored",
    FileState.REMOVED: "this file has been removed",
}

Handler = Callable[[HttpRequest], Awaitable[Response]]
ReadModel = Callable[[HttpRequest, ApiReader], BaseModel]


def mount_api(api: Api) -> Mount:
    # Compression is safe here: other sites cannot make a browser send the token.
    compressed_route = partial(Route, middleware=[Middleware(GZipMiddleware)])
    routes = [
        compressed_route("/openapi.json", _make_openapi_handler(api.site.url)),
        Route("/files/{number:int}", api.serve_file),
    ]
    for resource in RESOURCES:
        routes += [
            compressed_route(f"/{resource.name}", api.make_list_handler(resource)),
            compressed_route(f"/{resource.name}/{{id}}", api.make_item_handler(resource)),
        ]
    routes += [
        Route(f"/{post_type.route}", partial(api.serve_post, post_type), methods=["POST"])
        for post_type in POST_TYPES
    ]
    errors = (RequestRejected, InvalidParameter, Unprocessable, HTTPException, Overloaded, Exception)
    return Mount("/api/v1", Starlette(routes=routes, exception_handlers=dict.fromkeys(errors, _handle_error)))


@dataclass(frozen=True, slots=True)
class Api:
    """The request handlers of the API."""

    site: Site
    limits: RateLimits = field(default_factory=lambda: RateLimits(TOKEN_RATE_LIMIT, IP_RATE_LIMIT))

    def make_list_handler(self, resource: Resource[Any, Any]) -> Handler:
        def read_page(request: HttpRequest, reader: ApiReader) -> BaseModel:
            page = resource.list_items(reader, _read_params(request, resource))
            url_with_cursor = request.url.include_query_params(cursor=page.cursor)
            next_url = f"{reader.url}/api/v1/{resource.name}?{url_with_cursor.query}" if page.cursor else None
            return resource.page_schema(items=page.items, next=next_url)

        return partial(self._serve_json, read_page)

    def make_item_handler(self, resource: Resource[Any, Any]) -> Handler:
        """Returns the handler for one item. A public token cannot find out whether a hidden item exists."""

        def read_item(request: HttpRequest, reader: ApiReader) -> BaseModel:
            item: BaseModel | None = resource.get_item(reader, request.path_params["id"])
            if item is None:
                raise _build_missing_error(reader)
            return item

        return partial(self._serve_json, read_item)

    async def serve_file(self, request: HttpRequest) -> Response:
        def find_file(reader: ApiReader) -> StoredFile:
            file = reader.tx.files.get(request.path_params["number"])
            if file is None or not reader.may_read_file(file):
                raise _build_missing_error(reader)
            if not file.is_kept:
                raise RequestRejected(
                    HTTP_STATUS_BY_FILE_STATE[file.state], _MISSING_FILE_MESSAGES[file.state]
                )
            return file

        return await self._serve(request, find_file, partial(send_file, request, self.site.file_storage))

    async def serve_post(self, post_type: type[Post], request: HttpRequest) -> Response:
        secret = self._read_secret(request)
        token = await self.site.store.read(lambda tx: _require_token(tx, secret))
        if not token.can_post:
            raise RequestRejected(403, _READ_ONLY_MESSAGE)
        try:
            created = await submit_post(self.site, post_type, token, request)
        except TokenEnded:  # the token has stopped being valid since the check above
            raise _build_token_error(_UNAUTHORISED_MESSAGE) from None
        headers = {"location": created.url, "cache-control": "no-store"}
        return Response(created.model_dump_json(), 201, headers, "application/json")

    def _read_secret(self, request: HttpRequest) -> str:
        """Returns the bearer token, and counts the request towards the rate limits."""
        scheme, _, secret = request.headers.get("authorization", "").partition(" ")
        host = request.client.host if request.client else ""
        if wait := self.limits.count_request(secret, host):
            raise RequestRejected(429, "too many requests", retry_after=wait)
        if scheme.lower() != "bearer" or not secret:
            raise _build_token_error("send a token: “Authorization: Bearer plenary_…”")
        return secret.strip()

    async def _serve_json(self, read: ReadModel, request: HttpRequest) -> Response:
        def serialise(reader: ApiReader) -> bytes:
            return read(request, reader).model_dump_json().encode()

        return await self._serve(request, serialise, partial(_send_content, request))

    async def _serve[T](
        self, request: HttpRequest, read: Callable[[ApiReader], T], send: Callable[[T], Response]
    ) -> Response:
        """Checks the token, calls `read` in the same transaction, and passes its result to `send`."""
        secret = self._read_secret(request)

        def find(tx: Transaction) -> tuple[T, Token, bool]:
            token = _require_token(tx, secret)
            site = self.site
            has_public_board = site.board_visibility == "public"
            reader = ApiReader(
                tx, site.localizers, site.url, scope=token.sees, has_public_board=has_public_board
            )
            content = read(reader)
            used_today = token.used_at is not None and token.used_at.date() == tx.now.date()
            return content, token, used_today

        content, token, used_today = await self.site.read(COMMON, find)
        response = send(content)
        if not used_today:  # once a day and after the response, so that no client waits for a write
            response.background = BackgroundTask(self._record_token_use, token)
        return response

    async def _record_token_use(self, token: Token) -> None:
        with suppress(Overloaded, CommitUnknown):
            await self.site.store.run(lambda tx: tx.tokens.mark_used(token.id))


def _require_token(tx: Transaction, secret: str) -> Token:
    """Returns the token with this secret. Refuses with status 401 if it is not valid."""
    token = tx.tokens.find_by_secret(secret)
    if token is None:
        raise _build_token_error(_UNAUTHORISED_MESSAGE)
    owner = tx.people.member(token.member_id)
    # A token that posts is deleted when its owner stops being a secretary, but a database from an earlier
    # release can still hold one.
    if token.can_post and not token.can_post_for(owner):
        raise _build_token_error(_UNAUTHORISED_MESSAGE)
    if not owner.is_in_community:
        raise _build_token_error("the person responsible for this token has left; ask the secretariat")
    return token


def _read_params(request: HttpRequest, resource: Resource[Any, Any]) -> Any:  # noqa: ANN401 - the resource's own type
    """Parses the query; refuses unknown and repeated parameters."""
    query = request.query_params
    if repeated_name := next((name for name in query if len(query.getlist(name)) > 1), None):
        raise InvalidParameter(repeated_name, "it was sent more than once")
    try:
        return resource.params_schema.model_validate(dict(query))
    except ValidationError as error:
        first_error = error.errors()[0]
        raise InvalidParameter(str(first_error["loc"][0]), first_error["msg"]) from None


def _make_openapi_handler(url: str) -> Handler:
    """Returns the handler for the OpenAPI document. It needs no token, because it contains no data."""
    serialise = cache(lambda: orjson.dumps(build_openapi_document(url)))

    async def serve(request: HttpRequest) -> Response:
        return _send_content(request, serialise())

    return serve


def _send_content(request: HttpRequest, content: bytes) -> Response:
    """Returns the content, or status 304 if the client already has it.

    The ETag is weak, because compressed and uncompressed responses share it.
    """
    etag = f'W/"{hashlib.sha256(content).hexdigest()[:32]}"'
    headers = {"etag": etag, "cache-control": "private, no-cache", "vary": "Authorization"}
    client_etags = {sent_tag.strip() for sent_tag in request.headers.get("if-none-match", "").split(",")}
    if client_etags & {etag, etag.removeprefix("W/"), "*"}:
        return Response(status_code=304, headers=headers)
    return Response(content, headers=headers, media_type="application/json")


def _build_missing_error(reader: ApiReader) -> RequestRejected:
    """Returns the error for an item that is missing or hidden. A public token always gets status 403."""
    if reader.has_member_scope:
        return RequestRejected(404, "no item has this id")
    return RequestRejected(403, HIDDEN_ITEM_MESSAGE)


def _build_token_error(reason: str) -> RequestRejected:
    return RequestRejected(401, reason, headers=((b"www-authenticate", b"Bearer"),))


def _send_problem(
    status: int, detail: str, parameter: str | None = None, headers: Mapping[str, str] | None = None
) -> Response:
    problem = Problem(title=HTTPStatus(status).phrase, status=status, detail=detail, parameter=parameter)
    return Response(problem.model_dump_json(exclude_none=True), status, headers, "application/problem+json")


async def _handle_error(_: HttpRequest, error: Exception) -> Response:
    match error:
        case RequestRejected():
            headers = {name.decode(): value.decode() for name, value in error.headers}
            if error.retry_after:
                headers["retry-after"] = str(math.ceil(error.retry_after))
            return _send_problem(error.status, error.reason, headers=headers)
        case InvalidParameter():
            return _send_problem(400, f"{error.parameter}: {error}", error.parameter)
        case Unprocessable():
            return _send_problem(422, str(error), error.parameter or None)
        case HTTPException():
            detail = "see /api/v1/openapi.json for the available endpoints"
            return _send_problem(error.status_code, detail, headers=error.headers)
        case Overloaded():
            return _send_problem(503, "the server is busy; try again shortly", headers={"retry-after": "2"})
        case _:
            reference = secrets.token_hex(4)
            log.error("an answer failed", extra={"reference": reference}, exc_info=error)
            return _send_problem(500, f"internal server error; reference {reference}")

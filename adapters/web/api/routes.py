"""Serves the interface: checks tokens, limits and parameters, and supports ETags."""

from __future__ import annotations

import hashlib
import logging
import math
import secrets
from collections.abc import Awaitable, Callable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from http import HTTPStatus
from typing import Any

import orjson
from pydantic import BaseModel, ValidationError
from pydantic.json_schema import models_json_schema
from starlette.applications import Starlette
from starlette.background import BackgroundTask
from starlette.exceptions import HTTPException
from starlette.middleware import Middleware
from starlette.middleware.gzip import GZipMiddleware
from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Mount, Route

from adapters.chat.asgi import Refused
from adapters.chat.rate_limits import Limits
from adapters.web.api.converters import Reader
from adapters.web.api.resources import RESOURCES, Resource, Wrong
from adapters.web.api.schemas import Problem
from adapters.web.site import Site
from bot.domain.tools.webhooks import Token
from bot.ports import CommitUnknown, Overloaded, Transaction
from bot.sending.buckets import Rate

Json = dict[str, Any]


ABOUT = """\
What the community decides, as its members read it on the pages. Every text comes in all its languages.
`worth` and `notice` say what a decision is worth, and belong wherever its text is shown. Instants are in UTC.

Send the token as `Authorization: Bearer plenary_…`, from a server: other sites' pages may not read here.
Answers have an `ETag`; send it back as `If-None-Match`, and nothing comes twice."""
REFUSALS = {
    "400": "A parameter cannot be understood; `parameter` names it.",
    "401": "The token is missing, unknown or has ended.",
    "429": "Too many requests; `Retry-After` says for how many seconds to wait.",
    "503": "Too busy; `Retry-After` says when to ask again.",
}
HIDDEN = "The token does not see this. Whether it exists is not said."


def describe_api(url: str) -> Json:
    """Returns the whole document. `url` is our address."""
    shapes = [shape for resource in RESOURCES for shape in (resource.shape, resource.part)]
    every: list[tuple[type[BaseModel], Any]] = [(shape, "serialization") for shape in (*shapes, Problem)]
    _, schemas = models_json_schema(every, ref_template="#/components/schemas/{model}")
    return {
        "openapi": "3.1.0",
        "info": {"title": "Plenary", "version": "1", "description": ABOUT},
        "servers": [{"url": f"{url}/api/v1"}],
        "security": [{"token": []}],
        "paths": dict(_describe_paths()),
        "components": {
            "schemas": schemas["$defs"],
            "securitySchemes": {"token": {"type": "http", "scheme": "bearer"}},
        },
    }


def _describe_paths() -> Iterator[tuple[str, Json]]:
    for resource in RESOURCES:
        item = resource.shape.__name__
        key = {"name": "id", "in": "path", "required": True, "schema": {"type": "string"}}
        yield (
            f"/{resource.name}",
            _describe_operation(
                resource.name, resource.about, resource.part.__name__, [*_describe_parameters(resource)], {}
            ),
        )
        known = {"403": HIDDEN, "404": "There is none with this `id`."}
        yield (
            f"/{resource.name}/{{id}}",
            _describe_operation(f"{resource.name}_one", f"One of them: {item}.", item, [key], known),
        )


def _describe_operation(
    name: str, about: str, shape: str, parameters: list[Json], refusals: dict[str, str]
) -> Json:
    answers: Json = {
        "200": {"description": "Here it is.", "content": _refer_to("application/json", shape)},
        "304": {"description": "Nothing has changed since the answer with this `ETag`."},
    }
    for status, why in sorted((REFUSALS | refusals).items()):
        answers[status] = {"description": why, "content": _refer_to("application/problem+json", "Problem")}
    return {"get": {"operationId": name, "summary": about, "parameters": parameters, "responses": answers}}


def _refer_to(kind: str, shape: str) -> Json:
    return {kind: {"schema": {"$ref": f"#/components/schemas/{shape}"}}}


def _describe_parameters(resource: Resource[Any, Any]) -> Iterator[Json]:
    for name, schema in resource.params.model_json_schema()["properties"].items():
        about = schema.pop("description", "")
        yield {"name": name, "in": "query", "description": about, "schema": schema}


log = logging.getLogger("plenary.api")

TOKEN, ADDRESS = Rate(burst=60, per_second=1), Rate(burst=240, per_second=5)
"""Limits for one token, and for one address with any tokens."""

Serve = Callable[[HttpRequest], Awaitable[Response]]
Read = Callable[[HttpRequest, Reader], BaseModel]


def routes(site: Site) -> list[Mount]:
    api = Api(site)
    paths = [Route("/openapi.json", _serve_description(site.url))]
    for resource in RESOURCES:
        paths += [
            Route(f"/{resource.name}", api.serve_list(resource)),
            Route(f"/{resource.name}/{{id}}", api.serve_item(resource)),
        ]
    errors = (Refused, Wrong, HTTPException, Overloaded, Exception)
    # Compression is safe here: other sites cannot make a browser send the token.
    shrunk, handlers = Middleware(GZipMiddleware), dict.fromkeys(errors, _answer_error)
    return [Mount("/api/v1", Starlette(routes=paths, exception_handlers=handlers, middleware=[shrunk]))]


@dataclass(frozen=True, slots=True)
class Api:
    site: Site
    limits: Limits = field(default_factory=lambda: Limits(TOKEN, ADDRESS))

    def serve_list(self, resource: Resource[Any, Any]) -> Serve:

        def read_part(request: HttpRequest, reader: Reader) -> BaseModel:
            page = resource.list_items(reader, _read_params(request, resource))
            here = request.url.include_query_params(cursor=page.cursor)
            more = f"{reader.url}/api/v1/{resource.name}?{here.query}" if page.cursor else None
            return resource.part(items=page.items, next=more)

        return partial(self._serve, read_part)

    def serve_item(self, resource: Resource[Any, Any]) -> Serve:
        """Serves one item. A public token does not reveal whether a hidden item exists."""

        def read_item(request: HttpRequest, reader: Reader) -> BaseModel:
            item: BaseModel | None = resource.get_item(reader, request.path_params["id"])
            if item is None:
                raise Refused(404, "there is none with this id") if reader.is_member else Refused(403, HIDDEN)
            return item

        return partial(self._serve, read_item)

    async def _serve(self, read: Read, request: HttpRequest) -> Response:
        scheme, _, secret = request.headers.get("authorization", "").partition(" ")
        if wait := self.limits.take(secret, request.client.host if request.client else ""):
            raise Refused(429, "too many requests", wait)
        if scheme.lower() != "bearer" or not secret:
            raise _refuse_token("send a token: “Authorization: Bearer plenary_…”")

        def find(tx: Transaction) -> tuple[bytes, Token, bool]:
            token = tx.tokens.find_by_secret(secret.strip())
            if token is None:
                raise _refuse_token("this token is unknown or has ended")
            answer = read(request, Reader(tx, self.site.speeches, self.site.url, token.sees))
            used_today = token.used_at is not None and token.used_at.date() == tx.now.date()
            return answer.model_dump_json().encode(), token, used_today

        content, token, used_today = await self.site.store.read(find)
        response = _send_content(request, content)
        if not used_today:  # once a day and after the answer, so that no client waits for a write
            response.background = BackgroundTask(self._note_use, token)
        return response

    async def _note_use(self, token: Token) -> None:
        with suppress(Overloaded, CommitUnknown):
            await self.site.store.run(lambda tx: tx.tokens.mark_used(token.id))


def _read_params(request: HttpRequest, resource: Resource[Any, Any]) -> Any:  # noqa: ANN401 - the resource's own type
    """Parses the query; refuses unknown and repeated parameters."""
    given = request.query_params
    if twice := next((name for name in given if len(given.getlist(name)) > 1), None):
        raise Wrong(twice, "it came twice")
    try:
        return resource.params.model_validate(dict(given))
    except ValidationError as error:
        first = error.errors()[0]
        raise Wrong(str(first["loc"][0]), first["msg"]) from None


def _serve_description(url: str) -> Serve:
    """Everybody may read the description, because it contains no data."""
    made: list[bytes] = []

    async def serve(request: HttpRequest) -> Response:
        if not made:
            made.append(orjson.dumps(describe_api(url)))
        return _send_content(request, made[0])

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


def _refuse_token(why: str) -> Refused:
    return Refused(401, why, headers=((b"www-authenticate", b"Bearer"),))


def _send_problem(
    status: int, detail: str, parameter: str | None = None, headers: Mapping[str, str] | None = None
) -> Response:
    problem = Problem(title=HTTPStatus(status).phrase, status=status, detail=detail, parameter=parameter)
    return Response(problem.model_dump_json(exclude_none=True), status, headers, "application/problem+json")


async def _answer_error(_: HttpRequest, error: Exception) -> Response:
    match error:
        case Refused():
            headers = {name.decode(): value.decode() for name, value in error.headers}
            if error.wait:
                headers["retry-after"] = str(math.ceil(error.wait))
            return _send_problem(error.status, error.reason, headers=headers)
        case Wrong():
            return _send_problem(400, f"{error.parameter}: {error}", error.parameter)
        case HTTPException():
            what = "/api/v1/openapi.json says what can be read"
            return _send_problem(error.status_code, what, headers=error.headers)
        case Overloaded():
            return _send_problem(503, "too busy just now", headers={"retry-after": "2"})
        case _:
            reference = secrets.token_hex(4)
            log.error("an answer failed", extra={"reference": reference}, exc_info=error)
            return _send_problem(500, f"something went wrong here; reference {reference}")

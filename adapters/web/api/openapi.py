"""The OpenAPI description of the API, generated from its resources and schemas."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from pydantic import BaseModel
from pydantic.json_schema import models_json_schema

from adapters.web.api.posting import KEY_HEADER, LARGEST_BODY, LONGEST_KEY
from adapters.web.api.posts import POSTS, Post
from adapters.web.api.resources import RESOURCES, Resource
from adapters.web.api.schemas import Created, Problem
from bot.domain.tools.tokens import MAX_POSTS_PER_DAY

Json = dict[str, Any]
ABOUT = """\
Read the community's decisions as its members see them on the website. Texts come in all their languages.
`worth` and `notice` give the status of a decision. Show them wherever you show its text. Times are in UTC.

Send the token as `Authorization: Bearer plenary_…`, from a server. Pages on other sites cannot call this API.
Responses have an `ETag`. Send it back as `If-None-Match` to get 304 if nothing has changed.

A token created `as posting` can also post updates, announcements and polls, on behalf of the secretary
who created it and with their current permissions. Each post shows “via” and the token's name."""
REFUSALS = {
    "400": "A parameter is invalid. `parameter` says which one.",
    "401": "The token is missing, unknown, expired or revoked.",
    "429": "Too many requests. `Retry-After` says how many seconds to wait.",
    "503": "The server is busy. `Retry-After` says when to retry.",
}
HIDDEN = "This token cannot access the item, or the item does not exist."


def describe_api(url: str) -> Json:
    """Returns the whole document. `url` is our address."""
    shapes = [shape for resource in RESOURCES for shape in (resource.shape, resource.part)]
    shapes += [Created, Problem]
    every: list[tuple[type[BaseModel], Any]] = [(shape, "serialization") for shape in shapes]
    every += [(kind, "validation") for kind in POSTS]
    _, schemas = models_json_schema(every, ref_template="#/components/schemas/{model}")
    paths = dict(_describe_paths())
    for kind in POSTS:
        paths.setdefault(f"/{kind.route}", {})["post"] = _describe_post(kind)
    return {
        "openapi": "3.1.0",
        "info": {"title": "Plenary", "version": "1", "description": ABOUT},
        "servers": [{"url": f"{url}/api/v1"}],
        "security": [{"token": []}],
        "paths": paths,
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
        refusals = {"403": HIDDEN, "404": "No item has this `id`."}
        yield (
            f"/{resource.name}/{{id}}",
            _describe_operation(
                f"{resource.name}_one", f"Get one {item} by its `id`.", item, [key], refusals
            ),
        )
    yield "/files/{id}", _describe_download()


def _describe_post(kind: type[Post]) -> Json:
    key = {
        "name": KEY_HEADER,
        "in": "header",
        "description": (
            "Repeating a request with the same key within 24 hours returns the same response "
            "and posts nothing new."
        ),
        "schema": {"type": "string", "minLength": 1, "maxLength": LONGEST_KEY},
    }
    created = {
        "description": "Posted, either by this request or by an earlier one with the same key.",
        "headers": {"Location": {"description": "The same as `url`.", "schema": {"type": "string"}}},
        "content": _refer_to("application/json", "Created"),
    }
    refusals = {
        "400": (
            "The body is not a JSON object in UTF-8, the URL has a query string, or "
            f"`{KEY_HEADER}` is malformed."
        ),
        "403": "The token is read-only, or its owner has no active account in a connected workspace.",
        "408": "The request body took too long to arrive.",
        "413": f"The body is larger than {LARGEST_BODY} bytes.",
        "415": "The content type is not `application/json`.",
        "422": (
            "Nothing was posted. `detail` gives the reason: a field is invalid, the command was refused or "
            "needs more information, or the key was used for another request."
        ),
        "429": (
            f"Too many requests, or the limit of {MAX_POSTS_PER_DAY} posts in 24 hours was reached. "
            "`Retry-After` says how long to wait."
        ),
        "503": "The server is busy. Retry with the same key after `Retry-After`.",
    }
    return {
        "operationId": f"{kind.route}_post",
        "summary": kind.__doc__,
        "parameters": [key],
        "requestBody": {"required": True, "content": _refer_to("application/json", kind.__name__)},
        "responses": {"201": created, **_describe_refusals(refusals)},
    }


def _describe_download() -> Json:
    parameters = [
        {"name": "id", "in": "path", "required": True, "schema": {"type": "integer"}},
        {
            "name": "Range",
            "in": "header",
            "description": "A single byte range.",
            "schema": {"type": "string"},
        },
    ]
    content: Json = {"*/*": {}}
    answers = {
        "200": {"description": "The file. Its `ETag` is its SHA-256.", "content": content},
        "206": {"description": "The bytes requested in `Range`.", "content": content},
        "304": {"description": "The client already has the file with this `ETag`."},
        "416": {"description": "`Range` begins after the end of the file."},
    }
    refusals = {
        "403": HIDDEN,
        "404": "No file has this `id`, or the file was not stored.",
        "409": "The file is still being downloaded from the chat platform.",
        "410": "The file has been removed.",
    }
    about = (
        "The content of a file. A public token can get only files of endorsed versions, and only if "
        "the board is public."
    )
    responses = answers | _describe_refusals(refusals)
    return {
        "get": {
            "operationId": "files_one",
            "summary": about,
            "parameters": parameters,
            "responses": responses,
        }
    }


def _describe_operation(
    name: str, about: str, shape: str, parameters: list[Json], refusals: dict[str, str]
) -> Json:
    answers: Json = {
        "200": {"description": "Success.", "content": _refer_to("application/json", shape)},
        "304": {"description": "Nothing has changed since the response with this `ETag`."},
    }
    answers |= _describe_refusals(refusals)
    return {"get": {"operationId": name, "summary": about, "parameters": parameters, "responses": answers}}


def _describe_refusals(refusals: dict[str, str]) -> Json:
    return {
        status: {"description": why, "content": _refer_to("application/problem+json", "Problem")}
        for status, why in sorted((REFUSALS | refusals).items())
    }


def _refer_to(kind: str, shape: str) -> Json:
    return {kind: {"schema": {"$ref": f"#/components/schemas/{shape}"}}}


def _describe_parameters(resource: Resource[Any, Any]) -> Iterator[Json]:
    for name, schema in resource.params.model_json_schema()["properties"].items():
        about = schema.pop("description", "")
        yield {"name": name, "in": "query", "description": about, "schema": schema}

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
from bot.domain.tools.tokens import MOST_POSTS

Json = dict[str, Any]
ABOUT = """\
What the community decides, as its members read it on the pages. Every text comes in all its languages.
`worth` and `notice` say what a decision is worth, and belong wherever its text is shown. Instants are in UTC.

Send the token as `Authorization: Bearer plenary_…`, from a server: pages of other sites cannot call this API.
Answers have an `ETag`; send it back as `If-None-Match` to get 304 if nothing has changed.

A token that was created `as posting` also posts updates, announcements and polls, in the name of the
secretary who created it and with their current rights. Each post says “via” and the token's name."""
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
        refusals = {"403": HIDDEN, "404": "There is none with this `id`."}
        yield (
            f"/{resource.name}/{{id}}",
            _describe_operation(f"{resource.name}_one", f"One of them: {item}.", item, [key], refusals),
        )
    yield "/files/{id}", _describe_download()


def _describe_post(kind: type[Post]) -> Json:
    key = {
        "name": KEY_HEADER,
        "in": "header",
        "description": "For 24 hours, the same request with this key gets the same answer and posts nothing.",
        "schema": {"type": "string", "minLength": 1, "maxLength": LONGEST_KEY},
    }
    created = {
        "description": "It is posted, now or by an earlier request with this key.",
        "headers": {"Location": {"description": "The same as `url`.", "schema": {"type": "string"}}},
        "content": _refer_to("application/json", "Created"),
    }
    refusals = {
        "400": f"The body is not a JSON object in UTF-8, there is a query, or `{KEY_HEADER}` is malformed.",
        "403": "The token only reads, or its owner has no open account in an admitted workspace.",
        "408": "The body arrived too slowly.",
        "413": f"The body has more than {LARGEST_BODY} bytes.",
        "415": "The content type is not `application/json`.",
        "422": "Nothing is posted, and `detail` says why: a field is wrong, the command has refused or has a "
        "question, or the key was used for another request.",
        "429": f"Too many requests, or {MOST_POSTS} posts in 24 hours; `Retry-After` says how long to wait.",
        "503": "Too busy. After `Retry-After`, send it again with the same key.",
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
        {"name": "Range", "in": "header", "description": "One range of bytes.", "schema": {"type": "string"}},
    ]
    content: Json = {"*/*": {}}
    answers = {
        "200": {"description": "The file. Its `ETag` is its SHA-256.", "content": content},
        "206": {"description": "The bytes that `Range` names.", "content": content},
        "304": {"description": "The client already has the file with this `ETag`."},
        "416": {"description": "`Range` begins after the end of the file."},
    }
    refusals = {
        "403": HIDDEN,
        "404": "There is none with this `id`, or it was not kept.",
        "409": "The file is still arriving from a chat.",
        "410": "The file has been removed.",
    }
    about = "The content of a file. A public token only gets an endorsed version's, if the board is public."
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
        "200": {"description": "Here it is.", "content": _refer_to("application/json", shape)},
        "304": {"description": "Nothing has changed since the answer with this `ETag`."},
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

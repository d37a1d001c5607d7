"""Explains pydantic's errors to operators, with line and remedy."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from pydantic import BaseModel, ValidationError
from pydantic_core import ErrorDetails

from adapters.file_problems import Problem, suggest_word
from adapters.formats.community.document import Document, Path
from adapters.formats.community.schema import CommunityShape
from bot.domain.spelling import quote_text

_QUOTED_WORD = re.compile(r"'([^']*)'")
_TEXTS = frozenset({"name", "operator", "strategy", "purpose", "title"})
_MEANT = {
    "bool": ("expected yes or no", "write `yes` or `no`"),
    "int": ("expected a whole number", "use a number such as `3`"),
    "dict": ("expected `key: value` lines", "indent them under this key"),
    "model": ("expected `key: value` lines", "indent them under this key"),
    "tuple": ("expected a list", "write it as `[one, another]`"),
    "too": ("the list is empty", "add at least one item"),
}
"""Explanations and remedies by the first word of pydantic's error type."""


def explain_errors(error: ValidationError, document: Document) -> Iterator[Problem]:
    """Converts every error. A validator may have found several faults at once."""
    for detail in error.errors(include_url=False):
        path = tuple(part for part in detail["loc"] if part != "[key]")
        match detail["type"]:
            case "faults":
                for fault in detail["ctx"]["faults"]:
                    yield document.problem((*path, *fault.at), fault.what, fault.remedy)
            case "missing" if path not in document.lines:
                what = f"{quote_text(str(path[-1]))} is missing"
                yield document.problem(path[:-1], what, f"add `{path[-1]}: …`")
            case "missing":
                pass  # the line is empty, which is already reported
            case "too_short" if detail["input"]:
                pass  # its items are wrong, and each is already reported
            case "extra_forbidden":
                yield document.problem(
                    path, "unknown key", suggest_word(str(path[-1]), list_known_keys(path[:-1]))
                )
            case "enum" | "literal_error":
                among = _QUOTED_WORD.findall(detail["ctx"]["expected"])
                word = str(detail["input"])
                what = f"{quote_text(word)} is not allowed here"
                yield document.problem(path, what, suggest_word(word, among))
            case _:
                yield document.problem(path, *_describe_error(detail, document, path))


def _describe_error(detail: ErrorDetails, document: Document, path: Path) -> tuple[str, str]:
    if detail["type"] == "string_type":
        if path in document.written:
            word = document.written[path]
            return f"YAML reads {quote_text(word)} as true or false", f'put it in quotes: "{word}"'
        return "expected text", "write a single word or sentence"
    if detail["type"] == "dict_type" and isinstance(detail["input"], str | bool):
        if path[-1] in _TEXTS or "objectives" in path:
            return "expected a translation for each language", "write `{en: …, fr: …}`"
        return _MEANT["dict"]
    known = _MEANT.get(detail["type"].split("_")[0])
    return known or (detail["msg"], "see docs/community-file.md")


def list_known_keys(path: Path) -> tuple[str, ...]:
    model: type[BaseModel] = CommunityShape
    parts = iter(path)
    for part in parts:
        field = next((f for n, f in model.model_fields.items() if part == (f.alias or n)), None)
        inner = next(_list_models(field.annotation), None) if field else None
        if field is None or inner is None:
            break
        model = inner
        if getattr(field.annotation, "__origin__", None) is dict:
            next(parts, None)
    return tuple(field.alias or name for name, field in model.model_fields.items())


def _list_models(annotation: Any) -> Iterator[type[BaseModel]]:  # noqa: ANN401 - an annotation can be anything
    if isinstance(annotation, type) and issubclass(annotation, BaseModel):
        yield annotation
    for argument in getattr(annotation, "__args__", ()):
        yield from _list_models(argument)

"""Finds, reads and writes the file that describes a community."""

from __future__ import annotations

from dataclasses import replace
from importlib import resources
from pathlib import Path

from pydantic import ValidationError

from adapters.file_problems import Problem
from adapters.formats.community.build import build_community
from adapters.formats.community.checks import check_clear_voters, check_entries
from adapters.formats.community.defaults import fill_in_defaults, find_languages, list_omitted_prompts
from adapters.formats.community.document import LARGEST, CommunityErrors, Document, parse_document
from adapters.formats.community.errors import explain_errors
from adapters.formats.community.logo import embed_logo
from adapters.formats.community.schema import CommunityShape
from adapters.formats.community.short_keys import add_settings, apply_short_keys, check_short_keys
from adapters.formats.community.writing import write_community
from adapters.text import catalogues
from adapters.text_files import decode_text, get_error_line
from bot.domain.community import Community, CommunityFileRefused, Setting
from bot.domain.settings import Settings
from bot.domain.spelling import find_nearest, quote_text
from manifest import list_communities

__all__ = [
    "CommunityErrors",
    "find",
    "list_warnings",
    "read_community",
    "read_stored",
    "require_spoken",
    "write_community",
]


def read_community(source: str, name: str, *, may_be_unclear: bool = False) -> Community:
    """Reads a community from the text of file `name`; raises CommunityErrors with all errors.

    A file that `may_be_unclear` need not say `who_votes`, because a club of an earlier version may run on it.
    """
    return _read_document(parse_document(source, name), {}, may_be_unclear=may_be_unclear)


def _read_document(file: Document, settings: Settings, *, may_be_unclear: bool) -> Community:
    document = add_settings(file, settings)
    tree, lacking = fill_in_defaults(document)
    problems = [*document.problems, *lacking, *check_entries(document, replace(document, tree=tree))]
    if not may_be_unclear:
        problems += check_clear_voters(document)
    try:
        shape = CommunityShape.model_validate(tree, context=find_languages(tree))
    except ValidationError as error:
        raise CommunityErrors([*problems, *explain_errors(error, document)]) from None
    if problems:
        raise CommunityErrors(problems)
    community = apply_short_keys(build_community(shape), shape, document.tree)
    if conflicts := list(check_short_keys(community, document, settings)):
        raise CommunityErrors(conflicts)
    return replace(community, calendar=None) if settings.get(Setting.RULE) == "" else community


def read_stored(source: str, settings: Settings | None = None) -> Community:
    """Reads the text that the database keeps. Raises FileRefused if the values from chat do not fit it."""
    if not settings:
        return read_community(source, "stored", may_be_unclear=True)
    try:
        return _read_document(parse_document(source, "stored"), settings, may_be_unclear=True)
    except CommunityErrors as errors:
        raise CommunityFileRefused([problem.what for problem in errors.problems]) from None


def list_warnings(source: str, name: str) -> list[str]:
    """What a valid file may do by mistake."""
    document = parse_document(source, name)
    omitted = list_omitted_prompts(document.tree)
    if not omitted:
        return []
    what = f"these reminders are not listed, so they are turned off: {', '.join(omitted)}"
    remedy = (
        "add their rules, with `sent: no` if you want them off. "
        "To reschedule only the invitation, use `reminders`"
    )
    return [f"Warning: {document.problem(('prompts',), what, remedy)}"]


def require_spoken(source: str, name: str) -> None:
    """Raises CommunityErrors if the file lists a language that the bot does not speak."""
    document, spoken = parse_document(source, name), catalogues.list_shipped_languages()
    if foreign := [language for language in find_languages(document.tree) if language not in spoken]:
        what = f"Plenary is not available in {', '.join(foreign)}"
        raise CommunityErrors([document.problem(("languages",), what, f"choose from {', '.join(spoken)}")])


def find(name: str) -> tuple[str, str]:
    """Returns text and name of a file, or of a shipped community. The text contains the logo.

    Raises CommunityErrors if there is none, or it cannot be read.
    """
    if name in list_communities():
        built_in = resources.files("manifest") / "communities" / f"{name}.yaml"
        return built_in.read_text("utf-8"), built_in.name
    try:
        with Path(name).open("rb") as file:
            content = file.read(LARGEST + 1)
        return embed_logo(decode_text(content), name), name
    except UnicodeDecodeError as error:
        line = get_error_line(error)
        raise CommunityErrors([Problem(name, line, "not UTF-8", "save the file as UTF-8")]) from None
    except (OSError, ValueError) as error:
        why = getattr(error, "strerror", None) or "invalid path"
        raise CommunityErrors([Problem(name, 0, f"cannot be read ({why})", _suggest_name(name))]) from None


def _suggest_name(name: str) -> str:
    near = find_nearest(name, list_communities())
    if near:
        return f"did you mean {quote_text(near)}?"
    return f"use the path of a file, or the name of a built-in community: {', '.join(list_communities())}"

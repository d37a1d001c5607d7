"""Adds the defaults from `manifest/community-defaults.yaml` to a community's file."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from importlib.resources import files
from itertools import chain, count
from typing import Any

from adapters.community.document import Document, list_mappings, parse_document
from adapters.file_problems import Problem
from bot.domain.community import GroupKind
from bot.domain.profiles import Body
from bot.domain.spelling import LANGUAGE

_DEFAULTS = "community-defaults.yaml"
_FIRST_PROMPTS = frozenset({
    "vote", "update", "registration", "missing", "forecast", "action-due", "review-due", "mandate-expiring",
    "role-vacant",
})  # fmt: skip
"""The kinds that a file switches off by leaving them out. A file may be older than all the others."""


def find_languages(tree: dict[str, Any]) -> tuple[str, ...]:
    """The languages of a file, as far as they are written correctly."""
    entries = tree.get("languages", ["en"])
    words = (word for word in entries if isinstance(word, str)) if isinstance(entries, list) else ()
    return tuple(word for word in words if LANGUAGE.fullmatch(word))


def fill_in_defaults(document: Document) -> tuple[dict[str, Any], list[Problem]]:
    """Adds defaults for missing sections. Also returns errors for those that lack the file's languages."""
    tree = dict(document.tree)
    problems = []
    defaults = _read_defaults()
    languages = find_languages(tree)
    spoken = frozenset(defaults["organisations"]["member"]["name"])
    foreign = [language for language in languages if language not in spoken]
    for key, default in defaults.items():
        if key in tree:
            continue
        if foreign and _has_names(default):
            what = f"nothing built in for `{key}` in {', '.join(foreign)}"
            problems.append(document.problem(("languages",), what, f"write `{key}:` into the file"))
            continue
        tree[key] = _pick_languages(languages, default, spoken)
    if "profiles" not in document.tree and "profiles" in tree:
        bodies = set(_list_bodies(tree))
        tree["profiles"] = {
            slug: profile
            for slug, profile in tree["profiles"].items()
            if profile["body"] in bodies and ("election" not in profile or tree.get("seats"))
        }
    return tree, problems


def list_later_prompts(known: Mapping[str, str]) -> Iterator[tuple[str, dict[str, Any]]]:
    """The default rules that a file gets without naming them. `known` has the `about` of its own rules."""
    for slug, rule in _read_defaults()["prompts"].items():
        if rule["about"] not in {*_FIRST_PROMPTS, *known.values()}:
            names = chain([slug], (f"{slug}-{number}" for number in count(2)))
            yield next(name for name in names if name not in known), rule


@cache
def _read_defaults() -> dict[str, Any]:
    return parse_document((files("manifest") / _DEFAULTS).read_text("utf-8"), _DEFAULTS).tree


def _has_names(section: object) -> bool:
    """Whether a section of the defaults or one of its entries has a `name`, which needs a translation."""
    return isinstance(section, dict) and ("name" in section or any(map(_has_names, section.values())))


def _pick_languages(languages: Iterable[str], value: Any, spoken: frozenset[str]) -> Any:  # noqa: ANN401 - a tree of YAML values
    """Keeps only these `languages` in texts, which exist in all languages `spoken`."""
    if isinstance(value, list):
        return [_pick_languages(languages, item, spoken) for item in value]
    if not isinstance(value, dict):
        return value
    if value.keys() == spoken:
        return {language: value[language] for language in languages if language in value}
    return {key: _pick_languages(languages, item, spoken) for key, item in value.items()}


def _list_bodies(tree: dict[str, Any]) -> Iterator[str]:
    seated = {str(seat.get("body")) for seat in list_mappings(tree.get("seats")).values()}
    groups = list_mappings(tree.get("groups"))
    kinds = {slug: group.get("kind", GroupKind.WORKING) for slug, group in groups.items()}
    for slug, kind in kinds.items():
        if slug in seated:
            yield Body.SEATS
        elif kind == GroupKind.PLENARY:
            yield Body.PLENARY
        elif kind != GroupKind.INFORMATION:
            yield Body.GROUP
    # A secretary can add a working group at any time. But its profiles would also apply to one with seats.
    if GroupKind.WORKING not in kinds.values():
        yield Body.GROUP

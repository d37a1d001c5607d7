"""Adds the defaults in `manifest/` to a community's file."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Mapping
from functools import cache
from importlib.resources import files
from itertools import chain, count
from typing import Any

from adapters.file_problems import Problem
from adapters.formats.community.document import Document, list_mappings, parse_document
from adapters.formats.community.profile_schema import Voters
from bot.domain.community import GroupKind, MemberKind
from bot.domain.profiles import Body
from bot.domain.spelling import LANGUAGE_TAG

_VOTING_KINDS = frozenset(GroupKind) - {GroupKind.INFORMATION}
_PHASES = "phases"
"""A file has them in its `calendar`, but the defaults also apply without one."""
_OFF_IF_OMITTED = frozenset({
    "vote", "update", "registration", "missing", "forecast", "action-due", "review-due", "mandate-expiring",
    "role-vacant",
})  # fmt: skip
"""The kinds that are off if a file's `prompts` omits them. Every other default rule is added."""
_OFF_IN_CLUBS_IF_OMITTED = frozenset({"eve"})
"""Clubs have written their `prompts` without it, and such a file keeps its meaning without a warning."""
_NOT_INHERITED = frozenset({"name", "entered_in_room"})
"""A file's own profile takes entered ballots only if it says so."""


def find_languages(tree: dict[str, Any]) -> tuple[str, ...]:
    """The languages of a file, as far as they are written correctly."""
    entries = tree.get("languages", ["en"])
    words = (word for word in entries if isinstance(word, str)) if isinstance(entries, list) else ()
    return tuple(word for word in words if LANGUAGE_TAG.fullmatch(word))


def fill_in_defaults(document: Document) -> tuple[dict[str, Any], list[Problem]]:
    """Adds defaults for missing sections. Also returns errors for those that lack the file's languages."""
    tree = dict(document.tree)
    problems = []
    is_club = tree.get("members") == MemberKind.PEOPLE
    defaults = _read_defaults(is_club=is_club)
    languages = find_languages(tree)
    spoken = frozenset(defaults["organisations"]["member"]["name"])
    foreign = [language for language in languages if language not in spoken]
    for key, default in defaults.items():
        if key == _PHASES:
            continue
        if key not in tree and foreign and _has_names(default):
            what = f"`{key}` has no built-in names in {', '.join(foreign)}"
            problems.append(document.problem(("languages",), what, f"add `{key}:` to the file"))
            continue
        # A file may have copied texts from the defaults, in more languages than its own.
        tree[key] = _pick_languages(languages, tree.get(key, default), spoken)
    if "profiles" not in document.tree and "profiles" in tree:
        tree["profiles"] = dict(_select_profiles(tree, is_club=is_club))
    if isinstance(more := tree.get("more_profiles"), dict):
        more = more | dict(_complete_profiles(tree, defaults["profiles"]))
        tree["more_profiles"] = _pick_languages(languages, more, spoken)
    return tree, problems


def _select_profiles(tree: dict[str, Any], *, is_club: bool) -> Iterator[tuple[str, dict[str, Any]]]:
    """The default profiles for the bodies that a community has."""
    groups = list_mappings(tree.get("groups"))
    kinds = {slug: str(group.get("kind", GroupKind.WORKING)) for slug, group in groups.items()}
    seated = [str(seat.get("body")) for seat in list_mappings(tree.get("seats")).values()]
    if find_voters(tree) is Voters.MEMBERS:
        seated = [slug for slug in seated if kinds.get(slug) != GroupKind.PLENARY]
    bodies = set(_list_bodies(kinds, seated))
    with_seats = list(dict.fromkeys(kinds[slug] for slug in seated if kinds.get(slug) in _VOTING_KINDS))
    for slug, profile in tree["profiles"].items():
        if profile["body"] in bodies and ("election" not in profile or is_club or tree.get("seats")):
            yield slug, profile | {"for": with_seats} if profile["body"] == Body.SEATS else profile


def _complete_profiles(
    tree: dict[str, Any], defaults: dict[str, Any]
) -> Iterator[tuple[str, dict[str, Any]]]:
    """Each of `more_profiles` over the profile that it changes, or else over the usual rules of its body."""
    known = list_mappings(tree.get("profiles"))
    for slug, entry in list_mappings(tree["more_profiles"]).items():
        usual: dict[str, Any] = next(
            (one for one in defaults.values() if one["body"] == entry.get("body")), {}
        )
        rules = {key: value for key, value in usual.items() if key not in _NOT_INHERITED}
        yield slug, known.get(slug, rules) | entry


def list_plenary_seats(tree: dict[str, Any]) -> list[dict[str, Any]]:
    groups = list_mappings(tree.get("groups"))
    plenaries = [slug for slug, group in groups.items() if group.get("kind") == GroupKind.PLENARY]
    return [seat for seat in list_mappings(tree.get("seats")).values() if seat.get("body") in plenaries]


def find_voters(tree: dict[str, Any]) -> Voters | None:
    """Who votes in the plenary by default. None if a club's seats could be offices or a council.

    Offices are a chair alone, or single seats without one. A council is a chair and rows of equal seats.
    """
    seats = list_plenary_seats(tree)
    if tree.get("who_votes") in list(Voters):
        return Voters(tree["who_votes"])
    if tree.get("members") != MemberKind.PEOPLE:
        return Voters.SEATS
    rows = [str(seat.get("count", "1")) != "1" for seat in seats if seat.get("chair") is not True]
    has_chair = len(rows) < len(seats)
    if not any(rows) and not (has_chair and rows):
        return Voters.MEMBERS
    return Voters.SEATS if has_chair and all(rows) else None


def list_implicit_rules(
    known: Mapping[str, str], members: MemberKind
) -> Iterator[tuple[str, dict[str, Any]]]:
    """The default rules that a file gets without naming them. `known` has the `about` of its own rules."""
    is_club = members is MemberKind.PEOPLE
    off = _OFF_IF_OMITTED | _OFF_IN_CLUBS_IF_OMITTED if is_club else _OFF_IF_OMITTED
    for slug, rule in _read_defaults(is_club=is_club)["prompts"].items():
        if rule["about"] not in {*off, *known.values()}:
            yield find_free_slug(slug, known), rule


def find_free_slug(slug: str, taken: Container[str]) -> str:
    names = chain([slug], (f"{slug}-{number}" for number in count(2)))
    return next(name for name in names if name not in taken)


def list_omitted_prompts(tree: dict[str, Any]) -> list[str]:
    """The default reminders that a valid file turns off without naming them."""
    usual = _read_defaults(is_club=tree.get("members") == MemberKind.PEOPLE)["prompts"]
    named = {rule["about"] for rule in tree.get("prompts", usual).values()}
    if "meeting" in named:  # its name in older files
        named.add("update")
    return [rule["about"] for rule in usual.values() if rule["about"] in _OFF_IF_OMITTED - named]


def read_usual_phases(members: MemberKind) -> dict[str, Any]:
    return dict(_read_defaults(is_club=members is MemberKind.PEOPLE).get(_PHASES, {}))


def _read_defaults(*, is_club: bool = False) -> dict[str, Any]:
    usual = _read_file("community-defaults.yaml")
    return usual | _read_file("club-defaults.yaml") if is_club else usual


@cache
def _read_file(name: str) -> dict[str, Any]:
    return parse_document((files("manifest") / name).read_text("utf-8"), name).tree


def _has_names(section: object) -> bool:
    """Whether a section of the defaults or one of its entries has a `name`, which needs a translation."""
    return isinstance(section, dict) and ("name" in section or any(map(_has_names, section.values())))


def _pick_languages(languages: Iterable[str], value: Any, spoken: frozenset[str]) -> Any:  # noqa: ANN401 - a tree of YAML values
    """Keeps only these `languages` in texts, which exist in all languages `spoken`."""
    if isinstance(value, list):
        return [_pick_languages(languages, item, spoken) for item in value]
    if not isinstance(value, dict):
        return value
    if value.keys() == spoken and not list_mappings(value):  # three seats may be called en, fr and es
        return {language: value[language] for language in languages if language in value}
    return {key: _pick_languages(languages, item, spoken) for key, item in value.items()}


def _list_bodies(kinds: Mapping[str, str], seated: Container[str]) -> Iterator[str]:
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

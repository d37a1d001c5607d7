"""Adds the defaults from `manifest/` to a community file, before it is validated.

The defaults are in `community-defaults.yaml`. For a club, which is a community with `members: people`,
`club-defaults.yaml` replaces some sections. `tree` is always the file's raw YAML, which may still be invalid;
`list_mappings` returns a section's well-formed entries by slug.

A `Profile`'s `body` says who votes: the plenary, a group, or the holders of seats. A seat's `body` is
something else: the slug of the seat's group. A file's `profiles` replace all default profiles, while
`more_profiles` adds or changes single ones. `prompts` are the reminder rules, whose `about` is the kind of
reminder.
"""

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
_PHASES_KEY = "phases"
"""The key of the deadlines around a meeting, which `read_default_phases` returns separately.

A file has it inside `calendar`. The defaults have it at the top level, because it also applies to a file
without a `calendar`.
"""
_OFF_IF_OMITTED = frozenset({
    "vote", "update", "registration", "missing", "forecast", "action-due", "review-due", "mandate-expiring",
    "role-vacant",
})  # fmt: skip
"""The kinds of reminder that are off if a file's `prompts` omits them. Every other default rule is added."""
_OFF_IN_CLUBS_IF_OMITTED = frozenset({"eve"})
"""In a club, the reminder on the day before a meeting (`eve`) is also off if `prompts` omits it.

There is no warning about this. Club files that were written without this reminder keep their meaning.
"""
_NOT_INHERITED = frozenset({"name", "entered_in_room"})
"""The keys that a new profile does not copy from a default profile.

In particular, a secretary can enter ballots in the room only if the new profile says so itself.
"""


def find_languages(tree: dict[str, Any]) -> tuple[str, ...]:
    """Returns the file's language codes, skipping any that are invalid."""
    entries = tree.get("languages", ["en"])
    if not isinstance(entries, list):
        return ()
    return tuple(word for word in entries if isinstance(word, str) and LANGUAGE_TAG.fullmatch(word))


def fill_in_defaults(document: Document) -> tuple[dict[str, Any], list[Problem]]:
    """Returns the file's tree with defaults for its missing sections, and a list of problems.

    A problem is a missing section whose default names are not translated into all of the file's languages.
    """
    tree = dict(document.tree)
    problems = []
    is_club = tree.get("members") == MemberKind.PEOPLE
    defaults = _read_defaults(is_club=is_club)
    languages = find_languages(tree)
    # Any name in the defaults shows which languages they are translated into.
    default_languages = frozenset(defaults["organisations"]["member"]["name"])
    untranslated = [language for language in languages if language not in default_languages]
    for key, default in defaults.items():
        if key == _PHASES_KEY:
            continue
        if key not in tree and untranslated and _has_names(default):
            what = f"`{key}` has no built-in names in {', '.join(untranslated)}"
            problems.append(document.problem(("languages",), what, f"add `{key}:` to the file"))
            continue
        # A file may have copied texts from the defaults, in more languages than its own.
        tree[key] = _pick_languages(languages, tree.get(key, default), default_languages)
    has_default_profiles = "profiles" in tree and "profiles" not in document.tree
    if has_default_profiles:
        tree["profiles"] = dict(_select_profiles(tree, is_club=is_club))
    more_profiles = tree.get("more_profiles")
    if isinstance(more_profiles, dict):
        more_profiles = more_profiles | dict(_complete_profiles(tree, defaults["profiles"]))
        tree["more_profiles"] = _pick_languages(languages, more_profiles, default_languages)
    return tree, problems


def _select_profiles(tree: dict[str, Any], *, is_club: bool) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yields those default profiles whose voters exist in this community, as (slug, profile).

    A profile for seats gets a `for`, which limits it to the kinds of group that have seats.
    """
    groups = list_mappings(tree.get("groups"))
    kinds_by_group = {slug: str(group.get("kind", GroupKind.WORKING)) for slug, group in groups.items()}
    groups_with_seats = [str(seat.get("body")) for seat in list_mappings(tree.get("seats")).values()]
    if find_voters(tree) is Voters.MEMBERS:  # the plenary's seats are then offices, such as treasurer
        groups_with_seats = [
            slug for slug in groups_with_seats if kinds_by_group.get(slug) != GroupKind.PLENARY
        ]
    bodies = set(_list_bodies(kinds_by_group, groups_with_seats))
    kinds_with_seats = list(
        dict.fromkeys(
            kinds_by_group[slug] for slug in groups_with_seats if kinds_by_group.get(slug) in _VOTING_KINDS
        )
    )
    has_elections = is_club or bool(tree.get("seats"))
    for slug, profile in tree["profiles"].items():
        if profile["body"] not in bodies or ("election" in profile and not has_elections):
            continue
        if profile["body"] == Body.SEATS:
            yield slug, profile | {"for": kinds_with_seats}
        else:
            yield slug, profile


def _complete_profiles(
    tree: dict[str, Any], defaults: dict[str, Any]
) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yields each entry of `more_profiles`, with its missing keys filled in.

    They come from the profile with the same slug. For a new slug, they come from the first default profile
    with the same body.
    """
    profiles = list_mappings(tree.get("profiles"))
    for slug, entry in list_mappings(tree["more_profiles"]).items():
        template: dict[str, Any] = next(
            (profile for profile in defaults.values() if profile["body"] == entry.get("body")), {}
        )
        rules = {key: value for key, value in template.items() if key not in _NOT_INHERITED}
        yield slug, profiles.get(slug, rules) | entry


def list_plenary_seats(tree: dict[str, Any]) -> list[dict[str, Any]]:
    groups = list_mappings(tree.get("groups"))
    plenaries = [slug for slug, group in groups.items() if group.get("kind") == GroupKind.PLENARY]
    return [seat for seat in list_mappings(tree.get("seats")).values() if seat.get("body") in plenaries]


def find_voters(tree: dict[str, Any]) -> Voters | None:
    """Returns who votes in the plenary under the default profiles: all members, or the holders of its seats.

    `who_votes` decides if it is set. Otherwise it is the seats, except in a club, where it depends on what
    they look like:

    - Offices leave the vote with the members. They are a chair alone, or single seats without a chair.
    - A council votes by itself. It is a chair, plus entries that each have a `count` of several seats.
    - For any other mixture the result is None.
    """
    seats = list_plenary_seats(tree)
    if tree.get("who_votes") in list(Voters):
        return Voters(tree["who_votes"])
    if tree.get("members") != MemberKind.PEOPLE:
        return Voters.SEATS
    other_entries = [seat for seat in seats if seat.get("chair") is not True]
    has_chair = len(other_entries) < len(seats)
    single_seats = [seat for seat in other_entries if str(seat.get("count", "1")) == "1"]
    is_chair_alone = has_chair and not other_entries
    are_single_seats_without_chair = not has_chair and len(single_seats) == len(other_entries)
    if is_chair_alone or are_single_seats_without_chair:
        return Voters.MEMBERS
    is_council = has_chair and not single_seats
    return Voters.SEATS if is_council else None


def list_implicit_rules(
    file_rules: Mapping[str, str], members: MemberKind
) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yields the default reminder rules that apply without being listed, each with a free slug.

    `file_rules` maps the slug of each of the file's own rules to its `about`.
    """
    is_club = members is MemberKind.PEOPLE
    off_if_omitted = (_OFF_IF_OMITTED | _OFF_IN_CLUBS_IF_OMITTED) if is_club else _OFF_IF_OMITTED
    for slug, rule in _read_defaults(is_club=is_club)["prompts"].items():
        if rule["about"] not in {*off_if_omitted, *file_rules.values()}:
            yield find_free_slug(slug, file_rules), rule


def find_free_slug(slug: str, taken: Container[str]) -> str:
    """Returns `slug`, or the first of `slug-2`, `slug-3` and so on that is not taken."""
    names = chain([slug], (f"{slug}-{number}" for number in count(2)))
    return next(name for name in names if name not in taken)


def list_omitted_prompts(tree: dict[str, Any]) -> list[str]:
    """Returns the kinds of reminder that a valid file turns off by leaving them out of its `prompts`."""
    default_rules = _read_defaults(is_club=tree.get("members") == MemberKind.PEOPLE)["prompts"]
    listed_kinds = {rule["about"] for rule in tree.get("prompts", default_rules).values()}
    if "meeting" in listed_kinds:  # older files call the `update` reminder `meeting`
        listed_kinds.add("update")
    omitted_kinds = _OFF_IF_OMITTED - listed_kinds
    return [rule["about"] for rule in default_rules.values() if rule["about"] in omitted_kinds]


def read_default_phases(members: MemberKind) -> dict[str, Any]:
    return dict(_read_defaults(is_club=members is MemberKind.PEOPLE).get(_PHASES_KEY, {}))


def _read_defaults(*, is_club: bool = False) -> dict[str, Any]:
    defaults = _read_file("community-defaults.yaml")
    if is_club:
        return defaults | _read_file("club-defaults.yaml")
    return defaults


@cache
def _read_file(name: str) -> dict[str, Any]:
    return parse_document((files("manifest") / name).read_text("utf-8"), name).tree


def _has_names(section: object) -> bool:
    """Whether a section of the defaults or one of its entries has a `name`, which needs a translation."""
    return isinstance(section, dict) and ("name" in section or any(map(_has_names, section.values())))


def _pick_languages(languages: Iterable[str], value: Any, default_languages: frozenset[str]) -> Any:  # noqa: ANN401 - a tree of YAML values
    """Returns a copy of the tree `value` in which translated texts have only the given `languages`.

    A mapping counts as a translated text if its keys are exactly the `default_languages`.
    """
    if isinstance(value, list):
        return [_pick_languages(languages, item, default_languages) for item in value]
    if not isinstance(value, dict):
        return value
    # Three seats may also be called en, fr and es, but their values are mappings.
    if value.keys() == default_languages and not list_mappings(value):
        return {language: value[language] for language in languages if language in value}
    return {key: _pick_languages(languages, item, default_languages) for key, item in value.items()}


def _list_bodies(kinds: Mapping[str, str], groups_with_seats: Container[str]) -> Iterator[str]:
    """Yields who votes in each group, as a profile's `body`. `kinds` maps each group's slug to its kind."""
    for slug, kind in kinds.items():
        if slug in groups_with_seats:
            yield Body.SEATS
        elif kind == GroupKind.PLENARY:
            yield Body.PLENARY
        elif kind != GroupKind.INFORMATION:
            yield Body.GROUP
    # A secretary can add a working group at any time, so the profiles with `body: group` are needed even if
    # there is none yet. If there are working groups and all have seats, nothing is added here, because these
    # profiles would also apply to those groups.
    if GroupKind.WORKING not in kinds.values():
        yield Body.GROUP

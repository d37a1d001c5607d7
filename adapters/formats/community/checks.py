"""Checks between entries, such as duplicate names and seats in missing groups.

The checks read the file as it was written, so that they also work if other entries are wrong. Checks within
one entry, such as the dates of a mandate, are in its `list_faults` in `schema.py` and `profile_schema.py`.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from itertools import chain

from adapters.file_problems import Problem, suggest_word
from adapters.formats.community.defaults import find_voters, list_plenary_seats
from adapters.formats.community.document import Document, Path, list_mappings
from adapters.formats.community.profile_schema import Voters
from adapters.formats.community.schema import number_seats
from bot.domain.community import GroupKind, Members
from bot.domain.profiles import Body
from bot.domain.spelling import clean_text, fold_text, quote_text


def check_entries(document: Document, filled_in: Document) -> Iterator[Problem]:
    """`filled_in` is the same file with its defaults."""
    for sections in (("groups",), ("profiles", "more_profiles"), ("organisations",)):
        yield from _check_names(filled_in, sections)
    yield from _check_members(document)
    yield from _check_plenary(document)
    yield from _check_seats(document)
    yield from _check_who_votes(document)
    for section in ("profiles", "more_profiles"):
        yield from _check_profiles(document, section)


def check_clear_voters(document: Document) -> Iterator[Problem]:
    """An office must not take the vote from the members, so a doubtful file has to say who votes."""
    tree = document.tree
    if "profiles" not in tree and find_voters(tree) is None:
        what = "it is not clear whether all members vote in the plenary, or only these seats"
        remedy = "add the line `who_votes: members` if they are offices, or `who_votes: seats` for a council"
        yield document.problem(("seats",), what, remedy)


def _check_who_votes(document: Document) -> Iterator[Problem]:
    tree = document.tree
    if "who_votes" in tree and "profiles" in tree:
        yield document.problem(("who_votes",), "the file's own `profiles` say who votes", "remove it")
    if tree.get("who_votes") == Voters.SEATS and not list_plenary_seats(tree):
        yield document.problem(("who_votes",), "the plenary has no seats", "add `seats:`, or remove it")


def _check_names(document: Document, sections: tuple[str, ...]) -> Iterator[Problem]:
    """Commands accept every name in any spelling, so two entries must not share one."""
    taken: dict[str, tuple[str, Path]] = {}
    for slug, path, name in chain.from_iterable(_list_names(document, one) for one in sections):
        if not fold_text(name):
            if clean_text(name):  # otherwise it is refused as empty
                yield document.problem(
                    path, f"{quote_text(name)} has no letter to type", "write a name in words"
                )
            continue
        owner, place = taken.setdefault(fold_text(name), (slug, path))
        if owner != slug:
            where = f"on line {document.line(place)}" if place[:2] in document.lines else "in the defaults"
            what = f"{quote_text(name)} is {quote_text(owner)} already, {where}"
            yield document.problem(path, what, "give each names of its own")


def _list_names(document: Document, section: str) -> Iterator[tuple[str, Path, str]]:
    """Yields all names of the entries in a section, as (short name, path, name)."""
    for slug, entry in list_mappings(document.tree.get(section)).items():
        here: Path = (section, slug)
        yield slug, here, slug
        name, aliases = entry.get("name"), entry.get("aliases")
        if isinstance(name, str):
            yield slug, (*here, "name"), name
        for language, text in name.items() if isinstance(name, dict) else ():
            if isinstance(text, str):
                yield slug, (*here, "name", language), text
        for index, alias in enumerate(aliases if isinstance(aliases, list) else ()):
            if isinstance(alias, str):
                yield slug, (*here, "aliases", index), alias


def _check_members(document: Document) -> Iterator[Problem]:
    if document.tree.get("members") != Members.PEOPLE:
        return
    for key in ("organisations", "standing"):
        if key in document.tree:
            what = f"`{key}` has no meaning if the members are people"
            yield document.problem((key,), what, "remove it, or write `members: organisations`")


def _check_plenary(document: Document) -> Iterator[Problem]:
    if not isinstance(document.tree.get("groups"), dict):
        return
    groups = list_mappings(document.tree["groups"])
    plenaries = [slug for slug, group in groups.items() if group.get("kind") == GroupKind.PLENARY]
    if not plenaries:
        remedy = "add a group with `kind: plenary`: the body of all who vote"
        yield document.problem(("groups",), "there is no plenary", remedy)
    for slug in plenaries[1:]:
        first = plenaries[0]
        what = f"a second plenary; {quote_text(first)} on line {document.line(('groups', first))} is one"
        yield document.problem(("groups", slug, "kind"), what, "write `kind: working` or `advisory`")


def _check_seats(document: Document) -> Iterator[Problem]:
    groups = list_mappings(document.tree.get("groups"))
    seats = list_mappings(document.tree.get("seats"))
    chairs: dict[str, str] = {}
    for slug, seat in seats.items():
        here, body = ("seats", slug), seat.get("body")
        if not isinstance(body, str):
            continue
        if body not in groups:
            what = f"no group is called {quote_text(body)}"
            yield document.problem((*here, "body"), what, suggest_word(body, groups))
        elif groups[body].get("kind") == GroupKind.INFORMATION:
            what = f"{quote_text(body)} only shares information"
            yield document.problem((*here, "body"), what, "seats need a group with votes")
        if seat.get("chair") is True and chairs.setdefault(body, slug) != slug:
            what = f"a second chair; the first is on line {document.line(('seats', chairs[body]))}"
            yield document.problem((*here, "chair"), what, "keep one")
    every = Counter(name for slug, seat in seats.items() for name in number_seats(slug, seat.get("count")))
    for slug in seats:
        if every[slug] > 1:
            yield document.problem(
                ("seats", slug), f"a counted row has a {quote_text(slug)} too", "rename it"
            )


def _check_profiles(document: Document, section: str) -> Iterator[Problem]:
    groups = list_mappings(document.tree.get("groups"))
    seats = list_mappings(document.tree.get("seats"))
    seated = {str(seat.get("body")): seat for seat in seats.values()}
    kinds = [groups[body].get("kind", GroupKind.WORKING) for body in seated if body in groups]
    chaired = any(seat.get("chair") is True for seat in seats.values())
    for slug, profile in list_mappings(document.tree.get(section)).items():
        here = (section, slug)
        named = profile.get("for", [])
        if profile.get("body") != Body.SEATS:
            continue
        if not seated:
            remedy = "add `seats:`, or write another body"
            yield document.problem((*here, "body"), "there are no seats", remedy)
        for index, kind in enumerate(named if isinstance(named, list) else ()):
            if seated and kind in list(GroupKind) and kind not in kinds:
                what = f"no {kind} group has seats"
                yield document.problem((*here, "for", index), what, "add seats, or remove it")
        if seated and not chaired:
            what = "no seat is the chair, who opens these votes"
            yield document.problem((*here, "body"), what, "add `chair: yes` to a seat")

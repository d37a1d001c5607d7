"""Builds a community from its checked file, and fills in defaults."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from datetime import timedelta
from functools import cache
from importlib.resources import files
from itertools import chain, count
from typing import Any

from adapters.community import values as words
from adapters.community.document import Document, parse_document
from adapters.community.profile_schema import CALLED_FOR, ProfileShape, QuorumShape
from adapters.community.schema import (
    CalendarShape,
    CommunityShape,
    GroupShape,
    MandateShape,
    PromptShape,
    SeatShape,
    SourceShape,
    number_seats,
)
from adapters.file_problems import Problem
from bot.domain.community import (
    CalendarRule,
    Charter,
    Community,
    Deliverable,
    GroupEntry,
    GroupKind,
    Names,
    Objective,
    OrganisationKind,
    PhasePlan,
    PromptRule,
    RecordRule,
    SeatEntry,
    Source,
    StandingRule,
)
from bot.domain.people.retention import PERIODS
from bot.domain.profiles import Body, ElectionRules, Kind, Profile, Quorum, QuorumOf, Threshold
from bot.domain.spelling import LANGUAGE
from bot.prompts.kinds import PLANNED

_CHALLENGE = timedelta(days=5)
_SHORTEST = timedelta(hours=48)
_TERM = timedelta(days=2 * 365)
_FIRST_PROMPTS = frozenset({
    "vote", "update", "registration", "missing", "forecast", "action-due", "review-due", "mandate-expiring",
    "role-vacant",
})  # fmt: skip
"""The kinds that a file switches off by leaving them out. A file may be older than all the others."""


def build_community(shape: CommunityShape) -> Community:
    name = _build_names(shape.name)
    groups = tuple(_build_group(slug, group) for slug, group in shape.groups.items())
    meeting = next(group.names for group in groups if group.kind is GroupKind.PLENARY)
    return Community(
        slug=shape.community,
        names=name,
        languages=shape.languages,
        zone=shape.zone,
        operator=_build_names(shape.operator) or name,
        kinds=tuple(
            OrganisationKind(slug, _build_names(kind.name), kind.votes is True, kind.votes != "nowhere")
            for slug, kind in shape.organisations.items()
        ),
        groups=groups,
        seats=tuple(seat for slug, entry in shape.seats.items() for seat in _build_seats(slug, entry)),
        profiles=tuple(_build_profile(slug, entry, shape) for slug, entry in shape.profiles.items()),
        calendar=_build_calendar(shape.calendar, shape.zone, meeting) if shape.calendar else None,
        prompts=tuple(
            _build_prompts(slug, entry) for slug, entry in _add_later_prompts(shape.prompts) if entry.sent
        ),
        pillar=_build_names(shape.strategy),
        standing=StandingRule(**dict(shape.standing)),
        record=RecordRule(_build_names(shape.record.name), shape.record.series) if shape.record else None,
        keep={kept: getattr(shape.keep, kept.value) for kept in PERIODS},
    )


def _build_names(texts: dict[str, str] | None) -> Names:
    return tuple((texts or {}).items())


def _build_group(slug: str, group: GroupShape) -> GroupEntry:
    charter = _build_charter(group.mandate) if group.mandate else None
    return GroupEntry(slug, group.kind, _build_names(group.name), group.aliases, charter, group.contact)


def _build_charter(mandate: MandateShape) -> Charter:
    return Charter(
        purpose=_build_names(mandate.purpose),
        objectives=tuple(Objective(n, _build_names(text)) for n, text in enumerate(mandate.objectives, 1)),
        start=mandate.start,
        end=mandate.end,
        review=mandate.review,
        minimum_units=mandate.minimum_units,
        deliverables=tuple(
            Deliverable(n, _build_names(promised.title), promised.due)
            for n, promised in enumerate(mandate.deliverables, 1)
        ),
        pillar=_build_source(mandate.pillar),
        plan=_build_source(mandate.plan),
    )


def _build_source(shape: SourceShape | None) -> Source | None:
    return Source(_build_names(shape.title), shape.link) if shape else None


def _build_seats(slug: str, seat: SeatShape) -> Iterator[SeatEntry]:
    term = seat.term if seat.term is not None else _TERM if seat.kind == "elected" else timedelta(0)
    for number, name in enumerate(number_seats(slug, seat.count), 1):
        mark = f" {number}" if seat.count > 1 else ""
        called = tuple((language, text + mark) for language, text in seat.name.items())
        yield SeatEntry(
            slug=name,
            body=seat.body,
            names=called,
            kind=seat.kind,
            constituency=seat.constituency,
            term=term,
            chair=seat.chair,
            term_limit=seat.term_limit,
        )


def _build_calendar(calendar: CalendarShape, zone: str, meeting: Names) -> CalendarRule:
    return CalendarRule(
        rule=calendar.rule,
        first=calendar.first,
        at=calendar.at,
        zone=calendar.zone or zone,
        days=calendar.days,
        names=_build_names(calendar.name) or meeting,
        lasts=calendar.lasts,
        phases=PhasePlan(**dict(calendar.phases)),
    )


def list_later_prompts(known: Mapping[str, str]) -> Iterator[tuple[str, dict[str, Any]]]:
    """The default rules that a file gets without naming them. `known` has the `about` of its own rules."""
    for slug, rule in _read_defaults()["prompts"].items():
        if rule["about"] not in {*_FIRST_PROMPTS, *known.values()}:
            names = chain([slug], (f"{slug}-{number}" for number in count(2)))
            yield next(name for name in names if name not in known), rule


def _add_later_prompts(own: Mapping[str, PromptShape]) -> Iterator[tuple[str, PromptShape]]:
    yield from own.items()
    for slug, rule in list_later_prompts({slug: entry.about for slug, entry in own.items()}):
        yield slug, PromptShape.model_validate(rule)


def _build_prompts(slug: str, entry: PromptShape) -> PromptRule:
    whom = PLANNED[entry.about].whom
    return PromptRule(slug, entry.about, entry.before, whom, entry.at, entry.apart, entry.afterwards)


def _build_profile(slug: str, entry: ProfileShape, shape: CommunityShape) -> Profile:
    challenge = entry.challenge if entry.challenge is not None else _CHALLENGE * entry.is_certified
    least = CALLED_FOR if entry.kind is Kind.CONSENSUS else _SHORTEST
    breaks = entry.body is Body.SEATS and entry.is_simple and any(s.chair for s in shape.seats.values())
    return Profile(
        slug=slug,
        names=_build_names(entry.name),
        body=entry.body,
        group_kinds=tuple(kind.value for kind in entry.kinds or _list_kinds(entry.body, shape)),
        kind=entry.kind,
        quorum=_build_quorum(entry.quorum),
        threshold=Threshold(**dict(entry.threshold)),
        secrecy=entry.secrecy,
        window=entry.window,
        shortest=entry.shortest if entry.shortest is not None else min(least, entry.window),
        from_meeting=entry.from_meeting,
        challenge=challenge,
        certified=entry.is_certified,
        tie_break=breaks if entry.tie_break is None else entry.tie_break,
        early_close=entry.early_close,
        recorded=entry.recorded,
        endorses=entry.endorses,
        joined_for=entry.joined_for,
        seats=entry.seats,
        straw=entry.straw,
        recusal=entry.recusal,
        election=ElectionRules(**dict(entry.election)) if entry.election else None,
    )


def _list_kinds(body: Body, shape: CommunityShape) -> tuple[GroupKind, ...]:
    """The kinds of groups that can use a profile without `for:`."""
    if body is Body.PLENARY:
        return (GroupKind.PLENARY,)
    if body in (Body.GROUP, Body.PERSONS):
        return (GroupKind.WORKING,)
    return tuple(dict.fromkeys(shape.groups[seat.body].kind for seat in shape.seats.values()))


def _build_quorum(quorum: QuorumShape) -> Quorum:
    counts = quorum.of in {QuorumOf.NONE, QuorumOf.NUMBER} or quorum.number
    return Quorum(quorum.of, None if counts else quorum.share or words.HALF, quorum.number)


_DEFAULTS = "community-defaults.yaml"


def find_languages(tree: dict[str, Any]) -> tuple[str, ...]:
    """The languages of a file, as far as they are written correctly."""
    asked = tree.get("languages", ["en"])
    words = (word for word in asked if isinstance(word, str)) if isinstance(asked, list) else ()
    return tuple(word for word in words if LANGUAGE.fullmatch(word))


def fill_in_defaults(document: Document) -> tuple[dict[str, Any], list[Problem]]:
    """Adds defaults for missing sections. Also returns errors for those that lack the file's languages."""
    tree, problems = dict(document.tree), []
    defaults = _read_defaults()
    asked, spoken = find_languages(tree), frozenset(defaults["organisations"]["member"]["name"])
    foreign = [language for language in asked if language not in spoken]
    for key, default in defaults.items():
        if key in tree:
            continue
        if foreign and "name" in str(default):
            what = f"nothing built in for `{key}` in {', '.join(foreign)}"
            problems.append(document.problem(("languages",), what, f"write `{key}:` into the file"))
            continue
        tree[key] = _pick_languages(asked, default, spoken)
    if "profiles" not in document.tree and "profiles" in tree:
        bodies = set(_list_bodies(tree))
        tree["profiles"] = {
            slug: profile
            for slug, profile in tree["profiles"].items()
            if profile["body"] in bodies and ("election" not in profile or tree.get("seats"))
        }
    return tree, problems


@cache
def _read_defaults() -> dict[str, Any]:
    return parse_document((files("manifest") / _DEFAULTS).read_text("utf-8"), _DEFAULTS).tree


def _pick_languages(asked: Iterable[str], value: Any, spoken: frozenset[str]) -> Any:  # noqa: ANN401 - a tree of YAML values
    """Keeps only the languages that were `asked` for in texts, which exist in all languages `spoken`."""
    if isinstance(value, list):
        return [_pick_languages(asked, item, spoken) for item in value]
    if not isinstance(value, dict):
        return value
    if value.keys() == spoken:
        return {language: value[language] for language in asked if language in value}
    return {key: _pick_languages(asked, item, spoken) for key, item in value.items()}


def _list_bodies(tree: dict[str, Any]) -> Iterator[str]:
    seated = {str(seat.get("body")) for seat in list_mappings(tree.get("seats")).values()}
    for slug, group in list_mappings(tree.get("groups")).items():
        kind = group.get("kind", GroupKind.WORKING)
        if slug in seated:
            yield Body.SEATS
        elif kind == GroupKind.PLENARY:
            yield Body.PLENARY
        elif kind != GroupKind.INFORMATION:
            yield Body.GROUP


def list_mappings(value: Any) -> dict[str, dict[str, Any]]:  # noqa: ANN401 - a tree of YAML values
    """The entries of a section that are mappings. Other mistakes in it must not stop the checks."""
    entries = value.items() if isinstance(value, dict) else ()
    return {key: entry for key, entry in entries if isinstance(entry, dict)}

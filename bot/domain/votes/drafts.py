"""What somebody wants from a new vote, and which rules fit."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from enum import StrEnum
from string import ascii_lowercase

from bot.domain.policy import Action
from bot.domain.profiles import BallotForm, Body, Kind, Profile
from bot.domain.votes.rule import Option, Rule
from bot.domain.votes.votes import Vote

LONGEST_QUESTION = 500
"""A question must fit a button's message on every platform, in code points."""


class Door(StrEnum):
    """The purpose with which somebody starts a vote."""

    ASK = "ask"
    """hear what people think: a straw poll"""
    DECIDE = "decide"
    CHOOSE = "choose"


def door_of(rules: Profile | Rule) -> Door:
    """The purpose that these rules serve."""
    if rules.straw:
        return Door.ASK
    named = rules.kind is not Kind.MOTION and rules.kind.ballot_form is not BallotForm.NOTHING
    return Door.CHOOSE if named else Door.DECIDE


def usual_profile(possible: Sequence[Profile], door: Door) -> Profile | None:
    """The default rules for a purpose. Yes or no comes before consensus."""
    fit = [profile for profile in possible if door_of(profile) is door and profile.election is None]
    return min(fit, key=lambda profile: profile.kind is Kind.CONSENSUS, default=None)


def has_chosen_close(vote: Vote, profile: Profile) -> bool:
    """Whether the mover of a vote chose when it closes, and did not leave that to its rules."""
    if vote.chose_close is not None:
        return vote.chose_close
    taken = vote.closes_at - (vote.opened_at or vote.opens_at or vote.drafted_at)
    # 0.1.0 moved `drafted_at` by a microsecond for each name it took out of a rule.
    return abs(taken - profile.window) > timedelta(seconds=1)


def close_from(vote: Vote, profile: Profile, now: datetime) -> datetime:
    """When a draft closes if it opens at `now`, or at its own later instant."""
    waits = vote.opens_at is not None and vote.opens_at > now
    return vote.closes_at if waits or has_chosen_close(vote, profile) else now + profile.window


def keep_translations(before: Rule, rule: Rule) -> Rule:
    """The rule of a changed draft. Texts that have not changed keep their language and translations."""
    known = {names[0][1]: names for names in (before.question, *(option.names for option in before.options))}
    options = (Option(option.key, known.get(option.names[0][1], option.names)) for option in rule.options)
    return replace(rule, question=known.get(rule.question[0][1], rule.question), options=tuple(options))


_LINK_AT_END = re.compile(r"(.*\S)\s+(https?://\S+)", re.DOTALL)


def split_link(question: str) -> tuple[str, str]:
    """A question without the link at its end, and that link. Titles have no room for a link."""
    match = _LINK_AT_END.fullmatch(question.strip()) if "://" in question else None
    return (match[1], match[2]) if match else (question, "")


_MARK = re.compile(r".*?\?(?=\s+\S)|[^:]*?:(?=\s+\S)", re.DOTALL)
_NUMBER = re.compile(r"(?:^|\s)\(?(\d{1,2}|[a-z])[).]\s+", re.IGNORECASE)
"""“1) pizza 2) salad”, “a. pizza b. salad”"""
_POINT = re.compile(r"([-–—*•·▪])\s+")
"""“• pizza • salad”"""
_ENDS = " .,;:!?¡¿\u00a0\u202f"


def split_poll(line: str, ors: Iterable[str]) -> tuple[str, tuple[str, ...]]:
    """Splits a line into question and choices: “Lunch? pizza, salad”, “Tea or coffee?”.

    `ors` are the words for “or”. Without at least two choices, the second value is empty.
    """
    text = line.strip()
    between = rf"\s+(?:{'|'.join(map(re.escape, ors))})\s+"
    marked = _MARK.match(text)
    if marked:
        choices = _split_choices(text[marked.end() :], between)
        return (marked.group().rstrip(": "), choices) if len(choices) > 1 else (text, ())
    choices = _split_choices(text, between)
    if len(choices) < 2:
        return text, ()
    # In “shall we meet in May or June” the first choice is as long as the last.
    first, length = choices[0].split(), len(choices[-1].split())
    return text, (" ".join(first[-length:]), *choices[1:])


def _split_choices(text: str, between: str) -> tuple[str, ...]:
    """Splits choices at their numbers, or at commas and similar marks, but not within a number or brackets.

    Between semicolons a choice may have commas: “Dakar, Senegal; Lima, Peru”.
    """
    numbers = [number.casefold() for number in _NUMBER.findall(text)]
    if len(numbers) > 1 and numbers in ([*"123456789"][: len(numbers)], [*ascii_lowercase][: len(numbers)]):
        before, *choices = _NUMBER.split(text)[::2]
        names = tuple(choice.strip(_ENDS) for choice in choices)
        if before.strip() or len({*names}) == len(names):  # in “1. Mai, 2. Mai” the numbers are days
            return () if before.strip() else names
    if point := _POINT.match(text.strip()):
        points = re.split(rf"(?:^|\s+){re.escape(point[1])}\s+", text)
        return tuple(choice.strip(_ENDS) for choice in points if choice.strip(_ENDS))
    marks = r";\s+|\n" if re.search(r";\s+\S", text) else r",\s+|\s+/\s+|\n"
    parts = re.split(rf"(?:[,;]?{between}|{marks})(?![^()]*\))", text, flags=re.IGNORECASE)
    return tuple(part.strip(_ENDS) for part in parts if part.strip(_ENDS))


MAY_DRAFT: Mapping[Body, Action] = {
    Body.GROUP: Action.DRAFT_GROUP_VOTE,
    Body.PLENARY: Action.DRAFT_PLENARY_MOTION,
    Body.SEATS: Action.DRAFT_BODY_VOTE,
    Body.PERSONS: Action.DRAFT_GROUP_VOTE,
}
"""The action to authorise, by the body that votes."""


MAY_OPEN: Mapping[Body, Action] = {
    Body.GROUP: Action.OPEN_GROUP_VOTE,
    Body.PLENARY: Action.OPEN_PLENARY_VOTE,
    Body.SEATS: Action.OPEN_BODY_VOTE,
    Body.PERSONS: Action.OPEN_GROUP_VOTE,
}


MAY_CLOSE = MAY_OPEN
"""If you may open a vote, you may also extend it, close it early, cancel it and run it again."""


OPEN_AT_LEAST = timedelta(hours=72)
"""Minimum time before a vote may close early."""


def may_close_early(vote: Vote, delegated: Collection[str], voted: Collection[str], now: datetime) -> bool:
    """Whether a vote may close early: all `delegated` units, which have a delegate, must have `voted`."""
    if not vote.rule.early_close or vote.opened_at is None or now < vote.opened_at + OPEN_AT_LEAST:
        return False
    return bool(delegated) and set(delegated) <= set(voted)

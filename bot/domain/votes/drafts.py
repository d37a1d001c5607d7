"""The draft of a vote: its limits, the rules that fit its purpose, and when it closes."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from enum import StrEnum

from bot.domain.profiles import BallotForm, Kind, Profile
from bot.domain.votes.rule import Option, Rule
from bot.domain.votes.votes import Vote

LONGEST_QUESTION = 500
"""A question must fit a button's message on every platform, in code points."""
MOST_OPTIONS = 50
LONGEST_OPTION = 75
"""In code points, so that an option fits a button on every platform."""


class Door(StrEnum):
    """The purpose with which somebody starts a vote."""

    ASK = "ask"
    """hear what people think: a straw poll"""
    DECIDE = "decide"
    CHOOSE = "choose"


def find_door(rules: Profile | Rule) -> Door:
    """The purpose that these rules serve."""
    if rules.straw:
        return Door.ASK
    has_options = rules.kind is not Kind.MOTION and rules.kind.ballot_form is not BallotForm.NOTHING
    return Door.CHOOSE if has_options else Door.DECIDE


def find_usual_profile(possible: Sequence[Profile], door: Door) -> Profile | None:
    """The default rules for a purpose. Yes or no comes before consensus."""
    fit = [profile for profile in possible if find_door(profile) is door and profile.election is None]
    return min(fit, key=lambda profile: profile.kind is Kind.CONSENSUS, default=None)


def has_chosen_close(vote: Vote, profile: Profile) -> bool:
    """Whether the mover chose the close, instead of leaving it to the rules."""
    if vote.chose_close is not None:
        return vote.chose_close
    window = vote.closes_at - (vote.opened_at or vote.opens_at or vote.drafted_at)
    # 0.1.0 moved `drafted_at` by a microsecond for each name it took out of a rule.
    return abs(window - profile.window) > timedelta(seconds=1)


def calculate_close(vote: Vote, profile: Profile, now: datetime) -> datetime:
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

"""The draft of a vote: its limits, the rules that fit its purpose, and when it closes."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime, timedelta

from bot.domain.profiles import BallotForm, Kind, Profile, Secrecy
from bot.domain.votes.rule import Option, Rule
from bot.domain.votes.votes import Vote

LONGEST_QUESTION = 500
"""A question must fit a button's message on every platform, in code points."""
MOST_OPTIONS = 50
LONGEST_OPTION = 75
"""In code points, so that an option fits a button on every platform."""


def takes_options(rules: Profile | Rule) -> bool:
    """Whether the mover names the options."""
    return rules.kind is not Kind.MOTION and rules.kind.ballot_form is not BallotForm.NOTHING


def is_secret(rules: Profile | Rule) -> bool:
    return rules.secrecy is not Secrecy.OPEN


def choose_profile(possible: Iterable[Profile], *, options: bool, secret: bool) -> Profile | None:
    """The first rules that fit the answers of the form. A secret vote never gets open rules.

    Yes or no comes before consensus. Straw polls, endorsements and elections must be asked for by name.
    """
    plain = (one for one in possible if not (one.straw or one.endorses or one.election))
    fit = (one for one in plain if takes_options(one) == options and (is_secret(one) or not secret))
    return min(fit, key=lambda one: (one.kind is Kind.CONSENSUS, is_secret(one) != secret), default=None)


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

"""Rules for the draft of a vote: its limits, which profile fits it, and when it will close.

A `Profile` is a named set of voting rules from the community file. A `Rule` is one vote's copy of them, with
its question and options. The mover is the member who proposes the vote.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime, timedelta

from bot.domain.profiles import BallotForm, Kind, Profile, Secrecy
from bot.domain.votes.rule import Option, Rule
from bot.domain.votes.votes import Vote

MAX_QUESTION_LENGTH = 500
"""In code points, so that a question fits a message with buttons on every platform."""
MAX_VOTE_OPTIONS = 50
MAX_OPTION_LENGTH = 75
"""In code points, so that an option fits a button on every platform."""


def takes_options(rules: Profile | Rule) -> bool:
    """Whether the mover names the options."""
    return rules.kind is not Kind.MOTION and rules.kind.ballot_form is not BallotForm.NOTHING


def is_secret(rules: Profile | Rule) -> bool:
    return rules.secrecy is not Secrecy.OPEN


def choose_profile(profiles: Iterable[Profile], *, has_options: bool, wants_secrecy: bool) -> Profile | None:
    """Returns the profile that best fits the answers in the vote form, or None if none fits.

    A secret vote never gets an open profile. A yes-or-no motion is preferred to a consensus call. Straw
    polls, endorsements and elections are never chosen, because they must be requested by name.
    """
    ordinary = (
        profile for profile in profiles if not (profile.straw or profile.endorses or profile.election)
    )
    fitting = (
        profile
        for profile in ordinary
        if takes_options(profile) == has_options and (is_secret(profile) or not wants_secrecy)
    )
    return min(
        fitting,
        key=lambda profile: (profile.kind is Kind.CONSENSUS, is_secret(profile) != wants_secrecy),
        default=None,
    )


def has_chosen_deadline(vote: Vote, profile: Profile) -> bool:
    """Whether the mover chose the deadline, instead of leaving it to the profile."""
    if vote.chose_close is not None:
        return vote.chose_close
    # Drafts of release 0.1.0 did not store this, so compare their voting period with the profile's.
    window = vote.closes_at - (vote.opened_at or vote.opens_at or vote.drafted_at)
    # The tolerance is needed because 0.1.0 moved `drafted_at` by a microsecond for each name that it removed
    # from a rule.
    return abs(window - profile.window) > timedelta(seconds=1)


def calculate_deadline(vote: Vote, profile: Profile, now: datetime) -> datetime:
    """Returns when a draft will close if it opens now, or at its scheduled time if that is later."""
    opens_later = vote.opens_at is not None and vote.opens_at > now
    return vote.closes_at if opens_later or has_chosen_deadline(vote, profile) else now + profile.window


def keep_translations(before: Rule, rule: Rule) -> Rule:
    """Returns the edited `rule`, in which unchanged texts have the language and translations of `before`."""
    # Each text is a tuple of (language, text) pairs, and `[0][1]` is its original wording.
    names_by_original = {
        names[0][1]: names for names in (before.question, *(option.names for option in before.options))
    }
    options = (
        Option(option.key, names_by_original.get(option.names[0][1], option.names)) for option in rule.options
    )
    return replace(
        rule, question=names_by_original.get(rule.question[0][1], rule.question), options=tuple(options)
    )


_LINK_AT_END = re.compile(r"(.*\S)\s+(https?://\S+)", re.DOTALL)


def split_link(question: str) -> tuple[str, str]:
    """Splits a question into its text and the URL at its end, or "". Titles have no room for a URL."""
    match = _LINK_AT_END.fullmatch(question.strip()) if "://" in question else None
    return (match[1], match[2]) if match else (question, "")

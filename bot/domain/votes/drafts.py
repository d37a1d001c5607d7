"""Rules for the draft of a vote: its limits, which profile fits it, and when it will close.

The mover is the member who proposes the vote.
"""

import re
from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime, timedelta

from bot.domain.community import Names
from bot.domain.profiles import BallotForm, Kind, Profile, Secrecy
from bot.domain.votes.rule import Option, Rule
from bot.domain.votes.votes import Vote

MAX_QUESTION_LENGTH = 500
"""In code points, so that a question fits a message with buttons on every platform."""
MAX_VOTE_OPTIONS = 50
MAX_OPTION_LENGTH = 75
"""In code points, so that an option fits a button on every platform."""


def takes_options(rules: Profile | Rule) -> bool:
    """Whether the mover names the options.

    A motion has only yes, no and abstain, and a consensus call has no ballots.
    """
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

    def list_drawbacks(profile: Profile) -> tuple[bool, bool]:
        is_consensus_call = profile.kind is Kind.CONSENSUS
        is_needlessly_secret = is_secret(profile) != wants_secrecy
        return is_consensus_call, is_needlessly_secret

    return min(fitting, key=list_drawbacks, default=None)


def has_chosen_deadline(vote: Vote, profile: Profile) -> bool:
    """Whether the mover chose the deadline, instead of leaving it to the profile."""
    if vote.is_deadline_chosen is not None:
        return vote.is_deadline_chosen
    # Drafts of release 0.1.0 did not store this, so compare their voting period with the profile's.
    window = vote.closes_at - (vote.opened_at or vote.opens_at or vote.drafted_at)
    # The tolerance is needed because 0.1.0 moved `drafted_at` by a microsecond for each name that it removed
    # from a rule.
    return abs(window - profile.window) > timedelta(seconds=1)


def calculate_deadline(vote: Vote, profile: Profile, now: datetime) -> datetime:
    """Returns when a draft will close if it opens now, or at its scheduled time if that is later.

    The stored deadline applies if the mover chose it or the opening is still to come. Otherwise the profile's
    `window` counts from now.
    """
    opens_later = vote.opens_at is not None and vote.opens_at > now
    if opens_later or has_chosen_deadline(vote, profile):
        return vote.closes_at
    return now + profile.window


def keep_translations(before: Rule, rule: Rule) -> Rule:
    """Returns the edited `rule`, in which unchanged texts have the language and translations of `before`."""
    old_texts = (before.question, *(option.names for option in before.options))
    old_text_by_original = {_read_original(names): names for names in old_texts}

    def restore(names: Names) -> Names:
        return old_text_by_original.get(_read_original(names), names)

    options = tuple(Option(option.key, restore(option.names)) for option in rule.options)
    return replace(rule, question=restore(rule.question), options=options)


def _read_original(names: Names) -> str:
    """Returns the original wording of a text, which is the first of its (language, text) pairs."""
    _language, text = names[0]
    return text


_LINK_AT_END = re.compile(r"(.*\S)\s+(https?://\S+)", re.DOTALL)
"""Matches a text and the URL that ends it: “Adopt the plan? https://example.org/plan”."""


def split_link(question: str) -> tuple[str, str]:
    """Splits a question into its text and the URL at its end, or "". Titles have no room for a URL."""
    match = _LINK_AT_END.fullmatch(question.strip()) if "://" in question else None
    return (match[1], match[2]) if match else (question, "")

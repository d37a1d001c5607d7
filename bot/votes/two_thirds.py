"""The box with which a club's vote on yes or no needs two thirds."""

from __future__ import annotations

from dataclasses import replace
from fractions import Fraction

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.domain.profiles import Kind, Profile, Share
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import Vote
from bot.ports import Transaction

TWO_THIRDS = Param(
    "two_thirds",
    Takes.FLAG,
    "Two-thirds majority required",
    optional=True,
    keyword="--two-thirds",
    is_rare=True,
)
_SHARE = Share(Fraction(2, 3), at_least=True)


@blame_parameter(TWO_THIRDS.name)
def raise_threshold(ctx: Context, rule: Rule) -> Rule:
    """Rules that need more than two thirds stay as they are."""
    if not ctx.text(TWO_THIRDS.name):
        return rule
    if not ctx.tx.community.is_club:
        raise Refusal("This feature is not available in this community.")
    if rule.kind is not Kind.MOTION:
        raise Refusal("A two-thirds majority can only be required for a yes/no vote.")
    if rule.threshold.share.of >= _SHARE.of:
        return rule
    return replace(rule, threshold=replace(rule.threshold, share=_SHARE), tie_break=False)


def write_box(rule: Rule, profile: Profile | None) -> str:
    """The value of the box for a vote with this rule."""
    is_raised = profile is not None and rule.threshold.share == _SHARE != profile.threshold.share
    return TWO_THIRDS.name if is_raised else ""


def needs_two_thirds(tx: Transaction, vote: Vote) -> bool:
    """Whether a club's vote must say so, because its members expect a simple majority."""
    return vote.rule.threshold.share == _SHARE and tx.community.is_club

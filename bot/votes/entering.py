"""Refuses the ballots that a club's secretary cannot enter in the room."""

from __future__ import annotations

from bot.commands.context import Context
from bot.domain.profiles import Secrecy
from bot.domain.refusal import Refusal, name_parameter, phrase
from bot.domain.votes.votes import Unit, Vote
from bot.facts.entered_ballots import EntryLimit, read_entry_limit
from bot.facts.meetings import find_current_meeting


def build_rule_refusal(vote: Vote) -> Refusal:
    """For a vote whose rule lets no secretary record or enter a ballot."""
    refusal = Refusal("In vote {number}, the secretariat cannot record votes.", number=vote.id)
    if vote.rule.people and vote.rule.secrecy is not Secrecy.OPEN:
        refusal.remedy = phrase(
            "It is secret. If somebody cannot vote online, let everybody vote on paper. "
            "The manual has the steps under “Hold a secret vote or an election on paper”."
        )
    return refusal


def require_entry_limit(ctx: Context, vote: Vote) -> EntryLimit:
    """Returns the limit if the sender can enter at least one ballot in this vote now."""
    meeting = find_current_meeting(ctx.tx)
    if meeting is None:
        raise Refusal("In vote {number}, you can only enter ballots during a meeting.", number=vote.id)
    limit = read_entry_limit(ctx.tx, vote, meeting, ctx.member.id)
    if not limit.candidates:
        refusal = Refusal(
            "No other member who is present still has to vote in vote {number}.", number=vote.id
        )
        raise refusal.offer("Mark who is there", "attendance", str(meeting.id))
    if not limit.list_enterable():
        raise _build_limit_refusal(vote, limit)
    return limit


@name_parameter("organisation")
def check_entry(ctx: Context, vote: Vote, unit: Unit) -> None:
    """The caller holds the vote's lock, so that two entries cannot both take the last place."""
    limit = require_entry_limit(ctx, vote)
    if unit.id in limit.secretaries:
        raise Refusal("A secretary who enters ballots must submit their own.")
    if unit.id not in limit.present:
        raise Refusal(
            "{person} is not marked as present.",
            person=unit.name,
            remedy="You can only enter the ballot of a member who is present.",
        )
    if not limit.allows(unit.id):
        raise _build_limit_refusal(vote, limit)


def _build_limit_refusal(vote: Vote, limit: EntryLimit) -> Refusal:
    if limit.headcount < len(limit.present):
        counted = phrase(
            "Counted as present: {count}. Members whom you marked after the vote opened count once they "
            "check in or vote.",
            count=limit.headcount,
        )
    else:
        counted = phrase("Counted as present: {count}.", count=limit.headcount)
    return Refusal(
        "You have reached the limit in vote {number}. Together, the entered ballots and those of the "
        "secretaries who enter them must be fewer than half of those present.",
        number=vote.id,
        remedy=counted,
    )

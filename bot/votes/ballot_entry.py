"""Checks whether a club's secretary may enter a ballot for a member who is present at a meeting.

So that secretaries cannot decide a vote alone, the entered ballots and their own must be fewer than half of
the members present. `EntryLimit` calculates the limit from these fields:

- `present`: the voters who are marked as present now.
- `headcount`: how many of them count for the limit. A member counts if they were present when the vote
  opened, or have checked in or voted themselves.
- `secretaries`: the sender, and everybody else who has entered a ballot in this vote.
- `candidates`: the present voters who have not voted themselves, except `secretaries`.
"""

from bot.commands.context import Context
from bot.domain.profiles import Secrecy
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.votes.votes import Unit, Vote
from bot.facts.entered_ballots import EntryLimit, read_entry_limit
from bot.facts.meetings import find_current_meeting


def build_entry_forbidden_refusal(vote: Vote) -> Refusal:
    """Returns the refusal for a vote whose rule does not let a secretary record or enter ballots."""
    refusal = Refusal(
        "The secretariat cannot record ballots for other people in vote {number}.", number=vote.id
    )
    # `rule.people` is true in a club, whose members are people.
    if vote.rule.people and vote.rule.secrecy is not Secrecy.OPEN:
        refusal.remedy = phrase(
            "This vote is secret. If someone cannot vote online, ask everyone to vote on paper. "
            "For instructions, see “Hold a secret vote or an election on paper” in the manual."
        )
    return refusal


def require_entry_limit(ctx: Context, vote: Vote) -> EntryLimit:
    """Returns the limit if the sender can enter at least one ballot in this vote now."""
    meeting = find_current_meeting(ctx.tx)
    if meeting is None:
        raise Refusal("You can only enter ballots for vote {number} during a meeting.", number=vote.id)
    limit = read_entry_limit(ctx.tx, vote, meeting, ctx.member.id)
    if not limit.candidates:
        refusal = Refusal(
            "There are no other members present who still need a ballot entered in vote {number}.",
            number=vote.id,
        )
        raise refusal.offer("Take attendance", "attendance", str(meeting.id))
    if not limit.list_enterable():
        raise _build_limit_refusal(vote, limit)
    return limit


@blame_parameter("organisation")
def check_ballot_entry(ctx: Context, vote: Vote, unit: Unit) -> None:
    """Refuses unless the sender can enter a ballot for this member now.

    The caller holds the vote's lock, so that two entries cannot exceed the limit together.
    """
    limit = require_entry_limit(ctx, vote)
    if unit.id in limit.secretaries:
        raise Refusal("A secretary who enters ballots for others must cast their own vote in the usual way.")
    if unit.id not in limit.present:
        raise Refusal(
            "{person} is not marked as present.",
            person=unit.name,
            remedy="You can only enter ballots for members who are present.",
        )
    if not limit.allows(unit.id):
        raise _build_limit_refusal(vote, limit)


def _build_limit_refusal(vote: Vote, limit: EntryLimit) -> Refusal:
    if limit.headcount < len(limit.present):
        remedy = phrase(
            "Members counted as present: {count}. "
            "Anyone you marked as present after the vote opened will be counted once they check in or vote.",
            count=limit.headcount,
        )
    elif limit.entered_proxy_count:
        remedy = phrase(
            "Members counted as present: {count}. "
            "Entered proxies count towards this limit too, until their givers confirm them.",
            count=limit.headcount,
        )
    else:
        remedy = phrase("Members counted as present: {count}.", count=limit.headcount)
    return Refusal(
        "You cannot enter any more ballots in vote {number}. Ballots entered for others must total less "
        "than half the number of members present. "
        "If a secretary enters ballots, their own ballot also counts towards this limit.",
        number=vote.id,
        remedy=remedy,
    )

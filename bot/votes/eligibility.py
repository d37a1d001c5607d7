"""Checks that the sender may cast a ballot, and explains why if they may not.

An organisation votes through its delegate or its alternate.

A rule's `body` says who votes: the whole community (`PLENARY`), a group's organisations (`GROUP`), their
representatives as individuals (`PERSONS`), or the holders of a board's seats (`SEATS`). For the plenary,
`rule.roll` says whether that means all members, those present, or those who signed up for the meeting.
"""

from bot.commands.access import build_lookalike_refusal, build_unconfirmed_refusal
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import Identity
from bot.domain.policy import Action, Target
from bot.domain.profiles import Body, Kind, Roll
from bot.domain.refusal import NotAllowed, Refusal, phrase
from bot.domain.votes.votes import UNOPENED_STATES, Unit, Vote
from bot.facts.lookalikes import is_waiting
from bot.facts.people import find_claim
from bot.facts.votes import find_voting_unit, has_joined_during
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.votes import CastingFacts
from bot.requests import Reply
from bot.views import Text, join_sentences
from bot.votes.lookup import refuse_outdated_stamp
from bot.votes.second_profiles import find_second_profile_refusal


def read_casting_facts(ctx: Context, vote_id: int) -> CastingFacts | None:
    """Authorises the sender as a voter, and returns the facts for casting. None if there is no such vote."""
    facts = ctx.tx.casting.read_facts(vote_id, ctx.member.id, ctx.identity.id)
    if facts is None:
        return None
    # Refuses a button or form of an earlier vote that had the same number before a backup was restored.
    refuse_outdated_stamp(ctx, facts.vote)
    # Reveal that this is a consensus call only if the sender may see votes.
    if ctx.is_allowed(Action.SEE):
        refuse_consensus_call(facts.vote)
    # The policy allows `CAST` only to the members in `voters`. The sender is one of them if they may vote for
    # a unit on the roll.
    voters = frozenset({ctx.member.id}) if facts.unit else frozenset()
    try:
        ctx.authorise(Action.CAST, Target(voters=voters))
    except NotAllowed as refusal:
        if not ctx.actor.admitted:  # an outsider gets no details of the vote
            raise refusal from None
        raise build_not_voter_refusal(ctx, facts.vote) from None
    if facts.has_account_limit:
        refuse_late_account(ctx, facts.vote)
    return facts


def refuse_late_account(ctx: Context, vote: Vote) -> None:
    """Refuses an account that came during the vote in a way that a secretary could have used (RULES §2)."""
    if refusal := _find_late_account_refusal(ctx.tx, vote, ctx.identity):
        raise refusal


def explain_late_account(tx: Transaction, vote: Vote, account: Identity, l10n: Localizer) -> Text | None:
    """Returns the text that such an account sees instead of a ballot, or None for any other account."""
    refusal = _find_late_account_refusal(tx, vote, account)
    if refusal is None:
        return None
    sentences = (l10n.phrase(part) for part in (refusal.phrase, refusal.remedy) if part)
    return l10n.paragraph(*join_sentences(*sentences))


def _find_late_account_refusal(tx: Transaction, vote: Vote, account: Identity) -> Refusal | None:
    if not tx.account_changes.is_shut_out(account.member_id, account.id, vote.id):
        return None
    return NotAllowed(
        "This account cannot take part in vote {number}, because it was added to your profile "
        "after the vote had opened.",
        number=vote.id,
        remedy="Use an account that you had before, if you have one. Later votes are not affected.",
    )


def refuse_consensus_call(vote: Vote) -> None:
    """Refuses a ballot in a consensus call, in which people can only object."""
    if vote.rule.kind is Kind.CONSENSUS:
        raise Refusal(
            "You do not need to vote on consensus call {number}. It will be agreed unless someone objects.",
            number=vote.id,
            remedy="If you agree, you do not need to do anything.",
        ).offer("Object", "object", str(vote.id))


def ask_for_organisation(ctx: Context) -> Reply:
    """Asks a sender without an organisation to choose one before they vote.

    It refuses instead if their choice still has to be confirmed, or if the community is a club of people.
    """
    # The runner fails if a handler has checked no permission. This function casts no ballot, so it only marks
    # the permission as checked.
    ctx.checked_actions.add(Action.CAST)
    if is_waiting(ctx.tx, ctx.member):
        raise build_lookalike_refusal(Refusal("Your vote was not counted because you are not a member yet."))
    if find_claim(ctx.tx, ctx.member):
        raise Refusal(
            "Your vote was not counted because your organisation has not been confirmed yet.",
            remedy=(
                "You can do this once you have been confirmed. You will receive a message when that happens."
            ),
        ).offer("Contact the secretariat", "contact")
    if ctx.tx.community.is_club:
        raise Refusal("Your vote was not counted because you are not a member yet.").offer(
            "Ask to join", "organisation"
        )
    intro = (
        ctx.l10n.text(
            "Your vote was not counted because you have not chosen your organisation yet. "
            "Choose your organisation first."
        ),
    )
    return Reply(build_form(ctx, ctx.commands["organisation"], {}, intro), refused=True)


def build_not_voter_refusal(ctx: Context, vote: Vote) -> Refusal:
    """Returns the most specific explanation of why the sender cannot vote in this vote."""
    if refusal := find_second_profile_refusal(ctx.tx, vote, ctx.member.id):
        return refusal
    if ctx.member.has_only_seat:  # they hold a seat, but belong to no organisation
        return _build_roll_refusal(ctx, vote)
    if ctx.member.organisation_id is None:
        return build_unconfirmed_refusal(ctx.tx, ctx.member.id)
    if ctx.tx.voters.is_barred(vote, ctx.member.id):
        return NotAllowed(
            "Your vote was not counted because observers and guests cannot vote in {group}.",
            group=ctx.tx.groups.get(vote.group_id),
            remedy="If you voted while you were still a member, that vote still counts.",
        )
    organisation = ctx.own_organisation()
    if vote.rule.personal:  # people vote for themselves
        return find_category_refusal(ctx.tx, vote, organisation) or _build_roll_refusal(ctx, vote)
    # An organisation that is a part of another votes through its topmost parent.
    unit = find_voting_unit(ctx.tx, organisation.id)
    if unit.id in vote.rule.units:
        return _build_not_delegate_refusal(ctx.tx, vote, unit)
    return find_category_refusal(ctx.tx, vote, organisation) or _build_roll_refusal(ctx, vote, unit)


def _build_not_delegate_refusal(tx: Transaction, vote: Vote, unit: Unit) -> Refusal:
    """Returns the refusal for a sender whose organisation is on the roll, but who does not vote for it."""
    voter_names = [tx.people.member(voter_id).name for voter_id, _ in tx.voters.of_unit(vote, unit.id)]
    if voter_names:
        return NotAllowed(
            "Your vote was not counted. Only {people} can vote on behalf of {organisation}.",
            people=", ".join(voter_names),
            organisation=unit.name,
            remedy=(
                "Share your view with your organisation’s voters, or ask to be appointed as the alternate."
            ),
        )
    return NotAllowed(
        "Your vote was not counted because {organisation} has not yet appointed anyone "
        "to vote on its behalf.",
        organisation=unit.name,
        remedy=phrase("The secretariat has until {at} to appoint a delegate.", at=vote.closes_at),
    )


def find_category_refusal(tx: Transaction, vote: Vote, organisation: Organisation) -> Refusal | None:
    """Returns a refusal if the organisation's membership category never votes in such a vote, or None."""
    remedy = phrase("Voting rights depend on the membership category, which is set by the secretariat.")
    if vote.rule.body != Body.SEATS and not tx.community.has_group_vote(organisation):
        return NotAllowed(
            "{organisation} has no voting rights.", organisation=organisation.name, remedy=remedy
        )
    # `organisation.votes` is whether it has a vote in the plenary.
    if vote.rule.body == Body.PLENARY and not organisation.votes:
        if organisation.is_person:
            refusal = NotAllowed(
                "You are a member without a vote.", remedy="You can still vote in your groups."
            )
            return refusal.offer("Contact the secretariat", "contact")
        return NotAllowed(
            "{organisation} can only take part in group votes.", organisation=organisation.name, remedy=remedy
        )
    return None


def _build_roll_refusal(ctx: Context, vote: Vote, unit: Unit | None = None) -> Refusal:
    """Returns the refusal for a unit that is not on the roll. Without `unit`, it is about the sender."""
    if vote.state in UNOPENED_STATES:
        return NotAllowed("Vote {number} is not open yet.", number=vote.id)
    at = vote.opened_at or vote.drafted_at
    remedy = _WHO_VOTES_BY_ROLL.get(vote.rule.roll) or _WHO_VOTES_BY_BODY[Body(vote.rule.body)]
    if has_joined_during(ctx.tx, vote, ctx.member):
        remedy = phrase("This vote opened before you joined {group}.", group=ctx.tx.groups.get(vote.group_id))
    elif vote.rule.roll is Roll.EVERYBODY and not ctx.member.has_only_seat:
        remedy = phrase("This vote opened before you joined as a voting member.")
    if unit is None:
        return NotAllowed(
            "You are not eligible to take part in this vote. The voter list was finalised {at}.",
            at=at,
            remedy=remedy,
        )
    return NotAllowed(
        "{organisation} is not eligible to take part in this vote. The voter list was finalised {at}.",
        organisation=unit.name,
        at=at,
        remedy=remedy,
    )


_WHO_VOTES_BY_ROLL = {
    Roll.EVERYBODY: phrase("Everyone who was a member when the vote opened can vote."),
    Roll.PRESENT: phrase(
        "Only people who were marked as present when the vote opened can vote. "
        "Check in now to take part in the next vote."
    ),
}
"""Explains who can vote, for the rolls that do not depend on signing up for a meeting."""
_WHO_VOTES_BY_BODY = {
    Body.PLENARY: phrase("Only people who signed up for the meeting before the vote opened can vote."),
    Body.GROUP: phrase(
        "When the vote opened, the organisation had not been in the group long enough or was not "
        "active in the group."
    ),
    Body.SEATS: phrase("Only people who hold a seat with voting rights can vote."),
    Body.PERSONS: phrase(
        "When the vote opened, you had not been in the group long enough or your organisation was not "
        "active in the group."
    ),
}
"""Explains who can vote in all other cases."""

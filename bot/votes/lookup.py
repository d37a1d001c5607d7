"""Finds the vote that a command, button or form is about, and says who may see or change it.

After a restored backup, an old button can carry the number of a different vote.
"""

from __future__ import annotations

from collections.abc import Mapping

from bot.commands.access import MemberActor
from bot.commands.context import Context
from bot.domain.counting.motion import NO
from bot.domain.policy import Action, Actor, Target, is_allowed
from bot.domain.profiles import Body, Secrecy
from bot.domain.refusal import Refusal, phrase
from bot.domain.votes import stamps
from bot.domain.votes.rights import DRAFT_ACTION_BY_BODY, OPEN_ACTION_BY_BODY
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.agenda import was_discarded_unseen, was_on_agenda
from bot.facts.votes import lock_vote
from bot.phrases import gettext_noop
from bot.ports import Transaction
from bot.votes.cards.questions import say_question


def is_private(tx: Transaction, vote: Vote) -> bool:
    """Whether only its mover sees a draft, because they can open it or hand it in themselves."""
    is_draft = vote.state is VoteState.DRAFT and tx.elections.of_vote(vote.id) is None
    is_unseen = (is_draft and not was_on_agenda(tx, vote)) or was_discarded_unseen(tx, vote)
    if not is_unseen:
        return False
    mover = MemberActor(tx, tx.people.member(vote.mover_id), admitted=True)
    hands_in = can_be_handed_in(tx, vote) and has_right(mover, DRAFT_ACTION_BY_BODY, vote)
    return hands_in or may_open(mover, vote)


def can_be_handed_in(tx: Transaction, vote: Vote) -> bool:
    """Whether a draft can be put on the agenda of its meeting now."""
    if vote.meeting_id is None or vote.rule.body != Body.PLENARY or was_on_agenda(tx, vote):
        return False
    return tx.agenda.get_freeze(vote.meeting_id) is None


def has_right(actor: Actor, rights: Mapping[Body, Action], vote: Vote) -> bool:
    """Whether somebody has the right that a table such as `OPEN_ACTION_BY_BODY` names for the vote's body."""
    return is_allowed(actor, rights[Body(vote.rule.body)], Target(group_id=vote.group_id))


def authorise_vote(ctx: Context, rights: Mapping[Body, Action], vote: Vote) -> None:
    ctx.authorise(rights[Body(vote.rule.body)], Target(group_id=vote.group_id))


def may_open(actor: Actor, vote: Vote) -> bool:
    return has_right(actor, OPEN_ACTION_BY_BODY, vote)


def may_change(tx: Transaction, actor: Actor, vote: Vote) -> bool:
    """Whether somebody may change or discard a draft: its mover, then also those who may open it."""
    if vote.mover_id != actor.member_id:
        return may_open(actor, vote) and not is_private(tx, vote)
    return has_right(actor, DRAFT_ACTION_BY_BODY, vote)


def may_see(tx: Transaction, actor: Actor, vote: Vote) -> bool:
    """Whether somebody may see a vote. Only those who may change a draft can see it."""
    return vote.state is not VoteState.DRAFT or may_change(tx, actor, vote)


def find_vote(ctx: Context) -> Vote:
    """The vote with the given number. Refuses an unknown one, and a private draft of somebody else.

    People who may open a meeting's votes can also use the number of a draft that its mover gave them.
    """
    vote = ctx.tx.votes.get(stamps.parse_vote_number(ctx.text("vote")))
    if vote is None or (
        vote.mover_id != ctx.member.id
        and may_open(ctx.actor, vote)
        and not can_be_handed_in(ctx.tx, vote)
        and is_private(ctx.tx, vote)
    ):
        raise _build_unknown_refusal(ctx)
    refuse_other_vote(ctx, vote)
    ctx.pinned_values["vote"] = stamps.format_stamped_number(vote)
    return vote


def find_visible_vote(ctx: Context, kind: type[Refusal] = Refusal) -> Vote:
    """The vote that a member wants to read. Refuses drafts of others with this `kind` of refusal."""
    vote = find_vote(ctx)
    if not is_visible(ctx, vote):
        raise _build_unknown_refusal(ctx, kind)
    return vote


def is_visible(ctx: Context, vote: Vote) -> bool:
    unseen = was_discarded_unseen(ctx.tx, vote) and not may_change(ctx.tx, ctx.actor, vote)
    return not unseen and may_see(ctx.tx, ctx.actor, vote)


def offer_vote(ctx: Context, refusal: Refusal, vote: Vote) -> Refusal:
    """Adds the button to a vote, or to all votes if it is a draft that the reader cannot see."""
    if is_visible(ctx, vote):
        return refusal.offer("Details", "vote", str(vote.id))
    return refusal.offer("See votes", "votes")


def _build_unknown_refusal(ctx: Context, kind: type[Refusal] = Refusal) -> Refusal:
    """A hidden draft gets the same words as a number that does not exist."""
    word = stamps.drop_stamp(ctx.text("vote"))
    return kind(gettext_noop("Vote {word} was not found."), word=word).offer("See votes", "votes")


def _match_vote(ctx: Context, vote: Vote) -> stamps.StampMatch:
    args = ctx.request.args
    if args.pressed:
        return stamps.match_stamp(vote, args.tokens[:1])
    named = args.by_name.get("vote", "")
    stamped = [] if named == stamps.drop_stamp(named) else [named]
    if args.fields:
        return stamps.match_stamp(vote, [*args.fields.get(stamps.STAMP_FIELD, "").split(), *stamped])
    return stamps.match_stamp(vote, stamped) if stamped else stamps.StampMatch.THIS_VOTE


def refuse_other_vote(ctx: Context, vote: Vote) -> None:
    """Refuses a button or form that belongs to an earlier vote with the same number."""
    if _match_vote(ctx, vote) is stamps.StampMatch.OTHER_VOTE:
        raise Refusal(
            "This button or form belongs to an earlier vote (number {number}) that no longer exists. "
            "Your vote was not counted.",
            number=vote.id,
        ).offer("See votes", "votes")


def confirm_vote(ctx: Context, vote: Vote, words: str, choice: str, reason: str) -> None:
    """Asks for confirmation if a ballot without a stamp may belong to an earlier vote."""
    if _match_vote(ctx, vote) is not stamps.StampMatch.NO_STAMP or _is_numbered_by_hand(ctx, vote, choice):
        return
    refusal = Refusal(
        "Your ballot has not been counted yet. "
        "An earlier vote was also numbered {number}, so check that this is the vote you mean.",
        number=vote.id,
        remedy=phrase(
            "The question in vote {number} is: {question}",
            number=vote.id,
            question=say_question(vote.rule, ctx.l10n),
        ),
    )
    # A message must not repeat the words of a secret ballot from a form.
    if ctx.request.args.pressed or vote.rule.secrecy is Secrecy.OPEN:
        because = ("because", reason) if reason else ()
        refusal.offer("Yes, count my vote", "vote", stamps.format_stamped_number(vote), words, *because)
    raise refusal.offer("Details", "vote", stamps.format_stamped_number(vote))


def _is_numbered_by_hand(ctx: Context, vote: Vote, choice: str) -> bool:
    """Whether somebody typed the number into a form. The form for a veto's reason has it already."""
    veto = vote.rule.threshold.veto and choice == NO
    return ctx.command.name == "vote" and not ctx.request.args.pressed and not veto


def lock_as_opener(ctx: Context) -> Vote:
    """The named vote, locked, if the member may open and close it."""
    vote = find_vote(ctx)
    authorise_vote(ctx, OPEN_ACTION_BY_BODY, vote)
    return lock_vote(ctx.tx, vote.id)

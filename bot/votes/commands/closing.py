"""Commands to close, cancel or extend a vote, and to run one again."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime

from bot.commands.context import AfterVote, Context, Param, Takes
from bot.commands.params import VOTE
from bot.commands.registry import Router
from bot.commands.values import read_move
from bot.domain.backgrounds import About
from bot.domain.expecting import expect
from bot.domain.instants import end_of, put_off, write_moment
from bot.domain.keys import Key, join_key
from bot.domain.people.delegations import Rank
from bot.domain.profiles import Secrecy
from bot.domain.refusal import Refusal, phrase
from bot.domain.votes.ballots import parse_vote_number
from bot.domain.votes.drafts import MAY_CLOSE, OPEN_AT_LEAST, may_close_early
from bot.domain.votes.history import StepKind, checked_reason, is_final, may_run_again
from bot.domain.votes.votes import LIVE_STATES, Result, Vote, VoteState
from bot.facts import votes as facts
from bot.facts.agenda import suggest_items
from bot.facts.hall import count_silent, is_complete, is_show_of_hands
from bot.facts.prompts import renew_requests, replan_prompts, tell
from bot.facts.votes import lock_vote, read_vote
from bot.ports import Transaction
from bot.ports.timers import TimerKind
from bot.requests import Reply
from bot.views import plain
from bot.votes.cards import channel_message
from bot.votes.cards import votes as cards
from bot.votes.cards.votes import question_words
from bot.votes.closing import announce, close_vote
from bot.votes.drafting import preview_draft
from bot.votes.endorsements import refuse_moot
from bot.votes.lookup import authorise_vote, find_vote, has_right, is_private, may_see
from bot.votes.opening import profile_of
from bot.votes.prompts import EXTENDED, NO_RESULT, SUGGESTED, VOIDED, inform_members

router = Router()

REASON = Param("reason", Takes.TEXT, "Reason", hint="Everybody who can vote can read it.")
OPENERS = tuple(dict.fromkeys(MAY_CLOSE.values()))


def lock_as_opener(ctx: Context) -> Vote:
    """The named vote, locked, if the member may open and close it."""
    named = find_vote(ctx)
    authorise_vote(ctx, MAY_CLOSE, named)
    return lock_vote(ctx.tx, named.id)


@router.command(
    "close",
    *OPENERS,
    summary="Close a vote early, where its rules allow it",
    example="close 12 Everybody has voted.",
    params=(VOTE, REASON),
    title="Close a vote early",
)
def close(ctx: Context) -> Reply:
    """Closes a vote early. This needs all ballots and, except for a show of hands, 72 hours."""
    vote, reason = lock_as_opener(ctx), checked_reason(ctx.text("reason"))
    if vote.state is not VoteState.OPEN or ctx.now >= vote.closes_at:
        raise Refusal("Vote {number} is not open.", number=vote.id)
    delegated, voted = _delegates(ctx.tx, vote)
    if is_show_of_hands(ctx.tx, vote):
        if not is_complete(ctx.tx, vote):
            raise Refusal(
                "Vote {number} can close once everybody has voted. Missing: {count}.",
                number=vote.id,
                count=count_silent(ctx.tx, vote),
            )
    elif not may_close_early(vote, delegated, voted, ctx.now):
        raise _too_early_refusal(vote, len(delegated - voted))
    closed = expect(close_vote(ctx.tx, vote.id, ctx.seals, ctx.after, ctx.member.id, reason))
    return Reply(channel_message.render_result(ctx.tx, closed, ctx.speech, ctx.url))


def _delegates(tx: Transaction, vote: Vote) -> tuple[set[str], set[str]]:
    """The units with a delegate, and the units whose delegate has voted."""
    recused = tx.ballots.recused_units(vote.id)
    units = {
        unit.id
        for unit in tx.rolls.of_vote(vote.id)
        if unit.id not in recused and any(r is Rank.DELEGATE for _, r in tx.voters.of_unit(vote, unit.id))
    }
    return units, {
        ballot.unit for ballot in tx.ballots.current_ballots(vote.id) if ballot.rank is Rank.DELEGATE
    }


def _too_early_refusal(vote: Vote, missing: int) -> Refusal:
    """Says how many have not voted but not who, which only the secretariat may see."""
    if not vote.rule.early_close:
        return Refusal(
            "The rules of vote {number} know no early close.",
            number=vote.id,
            remedy=phrase("It closes {at}. To stop it, cancel it with a reason.", at=vote.closes_at),
        )
    return Refusal(
        "Vote {number} cannot close yet. It can from {at} on, once every delegate has voted. "
        "Missing: {count}.",
        number=vote.id,
        at=expect(vote.opened_at) + OPEN_AT_LEAST,
        count=missing,
    )


@router.command(
    "void",
    *OPENERS,
    summary="Stop a vote, or set its result aside before it is final",
    example="void 12 The question names the wrong version.",
    tells=True,
    params=(VOTE, REASON),
    title="Cancel a vote",
)
def void(ctx: Context) -> Reply:
    """Cancels a vote. Its record stays, and it can be run again."""
    vote, reason = lock_as_opener(ctx), checked_reason(ctx.text("reason"))
    if vote.state is VoteState.VOID:
        raise Refusal("Vote {number} is already cancelled.", number=vote.id)
    if is_final(vote):
        raise Refusal(
            "The result of vote {number} is final.", number=vote.id, remedy="A new vote can decide otherwise."
        )
    ctx.final = True
    if ctx.tx.ballots.current_ballots(vote.id):
        ctx.loses = ctx.speech.text("What people have voted will be lost. You cannot undo this.")
    void_vote(ctx.tx, vote, ctx.after, ctx.member.id, reason)
    if vote.mover_id != ctx.member.id and is_private(ctx.tx, vote):
        return ctx.show(ctx.speech.words("Draft discarded"), ctx.button("See votes", "votes"))
    shown = cards.render_vote(ctx.tx, read_vote(ctx.tx, vote.id), ctx.speech, ctx.url)
    again = (ctx.button("Run it again", "rerun", str(vote.id)),) if vote.opened_at else ()
    return ctx.show(shown.title, *shown.body, *again)


def void_vote(
    tx: Transaction, vote: Vote, after: AfterVote, by: int, reason: str, step: StepKind = StepKind.VOIDED
) -> None:
    """Voids a vote that the caller has locked, deletes sealed ballots and tells the voters."""
    cast = {b.member_id for b in tx.ballots.current_ballots(vote.id) if not b.is_recorded}
    if vote.rule.secrecy is Secrecy.SEALED and vote.state in LIVE_STATES:
        tx.ballots.unseal(vote.id, {})
    for timer in ("open", "close", "tie", "lot", "certify"):
        tx.timers.cancel(Key.VOTE.of(vote.id, timer))
    tx.votes.set_state(vote.id, VoteState.VOID, Result.VOID)
    tx.vote_history.add_step(vote.id, step, by, reason=reason)
    tx.log.append("vote-voided", Key.VOTE.of(vote.id), {"reason": tx.log.quote(reason, by)}, by)
    renew_requests(tx, SUGGESTED, vote.id)
    if vote.opened_at is not None:
        announce(tx, vote, after)
        inform_members(tx, vote, VOIDED, (tx.people.member(m) for m in {vote.mover_id, *cast} - {by}))


@router.command(
    "rerun",
    *OPENERS,
    summary="Run a cancelled vote, or one with too few votes, again",
    example="rerun 12 Too few had voted.",
    params=(VOTE, REASON),
    title="Run a vote again",
)
def rerun(ctx: Context) -> Reply:
    """Drafts the same vote again with a new number. It gets a new roll at its opening."""
    vote, reason = lock_as_opener(ctx), checked_reason(ctx.text("reason"))
    before = ctx.tx.vote_history.rerun_as(vote.id)
    if before is not None:
        raise Refusal(
            "Vote {number} is run again as vote {other} already.", number=vote.id, other=before
        ).offer("See the vote", "vote", str(before))
    if not may_run_again(vote, is_rerun=ctx.tx.vote_history.rerun_of(vote.id) is not None):
        raise Refusal(
            "This vote cannot be run again. Only a cancelled vote can, or one with too few votes, once.",
            remedy="Prepare a new vote for anything else.",
        )
    refuse_moot(ctx.tx, vote.rule, but=vote.id)
    drafted = _run_again(ctx, vote, reason)
    renew_requests(ctx.tx, NO_RESULT, vote.id)
    return preview_draft(ctx, drafted, profile_of(ctx.tx, drafted))


def _run_again(ctx: Context, vote: Vote, reason: str) -> Vote:
    """A linked draft with the same rule. If the vote opens with a coming meeting, so does the new one."""
    tx, by, profile = ctx.tx, ctx.member.id, profile_of(ctx.tx, vote)
    meeting = tx.meetings.get(vote.meeting_id) if profile.from_meeting and vote.meeting_id else None
    opens_at = meeting.starts_at if meeting and meeting.starts_at > tx.now else None
    closes_at = (opens_at or tx.now) + profile.window
    drafted = tx.votes.add_draft(
        vote.group_id, by, vote.rule.for_new_draft(), closes_at, opens_at, vote.meeting_id, chose_close=False
    )
    tx.vote_history.run_again(vote.id, drafted.id)
    if background := tx.backgrounds.get(About.VOTE, vote.id):
        tx.backgrounds.set(About.VOTE, drafted.id, background, by)
    tx.vote_history.add_step(vote.id, StepKind.RUN_AGAIN, by, reason=reason)
    tx.vote_history.add_step(drafted.id, StepKind.DRAFTED, by)
    if vote.meeting_id is not None:
        suggest_items(tx, vote.meeting_id)
    details = {"as": drafted.id, "reason": tx.log.quote(reason, by)}
    tx.log.append("vote-run-again", Key.VOTE.of(vote.id), details, by)
    return drafted


def _list_extendable(ctx: Context) -> list[tuple[str, str]]:
    return [
        (str(vote.id), f"{vote.id}: {plain(question_words(vote.rule, ctx.speech))}")
        for vote in ctx.tx.votes.list_in_state(states=(VoteState.OPEN,))
        if has_right(ctx.actor, MAY_CLOSE, vote)
    ]


def _write_close(ctx: Context) -> str:
    vote = ctx.tx.votes.get(parse_vote_number(ctx.said.get("vote", "")))
    if vote is None or not may_see(ctx.tx, ctx.actor, vote):
        return ""
    _refuse_stopped(ctx, vote)  # otherwise the form would show this question and offer only other votes
    return write_moment(vote.closes_at, ctx.member.zone)


@router.command(
    "extend",
    *OPENERS,
    summary="Give an open vote more time",
    example="extend 12 by 2 days because Two delegates are travelling.",
    tells=True,
    params=(
        replace(VOTE, options=_list_extendable),
        Param(
            "until",
            Takes.MOMENT,
            "By how long, or to when",
            hint="“2 days” or 2027-05-14 17:00 Europe/Rome",
            stored=_write_close,
            moves=True,
        ),
        Param("reason", Takes.TEXT, "Reason", after="because", hint=REASON.hint),
    ),
    title="Extend a vote",
)
def extend(ctx: Context) -> Reply:
    vote, reason = lock_as_opener(ctx), checked_reason(ctx.text("reason"))
    _refuse_stopped(ctx, vote)
    zone = ctx.member.zone
    closes_at = put_off(read_move(ctx, "until", vote.closes_at, zone), vote.closes_at, ctx.now, zone)
    _refuse_close(ctx, vote, closes_at)
    _postpone_close(ctx, vote, closes_at, reason)
    ctx.ask_first(
        ctx.speech.text(
            "Vote {number} closes {was}. It would close {at}.",
            number=vote.id,
            was=vote.closes_at,
            at=closes_at,
        )
    )
    return ctx.show(
        ctx.speech.words("Vote {number} closes later", number=vote.id),
        ctx.speech.text(
            "It now closes {at} instead of {was}. Everybody who can vote gets a message.",
            was=vote.closes_at,
            at=closes_at,
        ),
        ctx.button("See the vote", "vote", str(vote.id)),
    )


def _refuse_stopped(ctx: Context, vote: Vote) -> None:
    if not facts.is_open(ctx.tx, vote):
        raise Refusal(
            "Vote {number} is not open.", number=vote.id, remedy="Only an open vote gets more time."
        ).offer("See the vote", "vote", str(vote.id))
    if facts.find_call(ctx.tx, vote).objections:
        raise Refusal(
            "An objection has stopped the clock of consensus call {number}.",
            number=vote.id,
            remedy="It goes on once the objection is withdrawn.",
        )


def _refuse_close(ctx: Context, vote: Vote, closes_at: datetime) -> None:
    if closes_at <= vote.closes_at:
        raise Refusal(
            "Vote {number} is already open for that long. It closes {at}.",
            number=vote.id,
            at=vote.closes_at,
            remedy="Choose a later time.",
        )
    last = vote.rule.last_day
    if last and end_of(last, ctx.tx.community.zone) <= closes_at:
        raise Refusal(
            "An endorsement until {day} would end before the vote closes.",
            day=last,
            remedy="Choose an earlier time.",
        )


def _postpone_close(ctx: Context, vote: Vote, closes_at: datetime, reason: str) -> None:
    tx, by, key = ctx.tx, ctx.member.id, Key.VOTE.of(vote.id)
    tx.votes.extend(vote.id, closes_at)
    tx.timers.set(join_key(key, "close"), TimerKind.VOTE_CLOSE, vote.id, closes_at)
    tx.vote_history.add_step(vote.id, StepKind.EXTENDED, by, reason=reason)
    details = {"closes": closes_at.isoformat(), "reason": tx.log.quote(reason, by)}
    tx.log.append("vote-extended", key, details, by)
    if election := tx.elections.of_vote(vote.id):
        tx.slots.touch(Key.ELECTION.of(election.id))
    told = {member.id for member in facts.list_people_on_roll(tx, vote)} - {by}
    occurrence = join_key(EXTENDED.name, vote.id, closes_at)
    tell(tx, occurrence, EXTENDED, vote.id, told, deadline=closes_at)
    replan_prompts(tx)

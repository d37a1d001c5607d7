"""Commands for a club's vote of those present: to ask people to check in, or to ask all members instead."""

from dataclasses import replace

from bot.commands.context import Context
from bot.commands.params import VOTE_PARAM
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.keys import Key, join_key
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.votes.rights import (
    DRAFT_ACTION_BY_BODY,
    DRAFT_VOTE_ACTIONS,
    OPEN_ACTION_BY_BODY,
    OPEN_VOTE_ACTIONS,
)
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.hall import list_current_marks
from bot.facts.item_votes import find_own_item, is_for_those_present, list_item_drafts
from bot.facts.votes import lock_vote, read_vote
from bot.meetings.cards.check_ins import CheckInAsked
from bot.meetings.commands.meeting_end import require_under_way
from bot.meetings.meeting_choice import ANY_MEETING_PARAM, require_named_meeting
from bot.requests import Reply
from bot.votes.automatic_opening import open_waiting_vote
from bot.votes.cards.questions import build_details_button, name_question, name_vote, quote_question
from bot.votes.drafting import preview_draft
from bot.votes.lookup import authorise_vote, require_visible_vote, require_vote
from bot.votes.opening import read_profile
from bot.votes.room import ASK_ALL_COMMAND, ASK_CHECK_INS_COMMAND, is_waiting_for_room

router = Router()

MINUTES_BETWEEN_REQUESTS = 10
"""Several presses within one such period lead to one message."""


def _require_running_meeting(ctx: Context) -> Meeting:
    meeting = require_named_meeting(ctx)
    require_under_way(ctx, meeting)
    return meeting


@router.command(
    ASK_CHECK_INS_COMMAND,
    Action.DECIDE,
    hidden=True,
    summary="Ask the members who are not marked yet to check in",
    example="ask-check-ins 1",
    title="Ask for check-ins",
    params=(replace(ANY_MEETING_PARAM, key=True),),
    requires=_require_running_meeting,
)
def ask_for_check_ins(ctx: Context) -> Reply:
    """Asks everybody who has neither a mark nor sent an apology."""
    tx = ctx.tx
    meeting = _require_running_meeting(ctx)
    marked_ids = {mark.organisation_id for mark in list_current_marks(tx, meeting)}
    answers = tx.sign_ups.answers(meeting.id)
    member_ids = [
        member.id
        for member in tx.people.list_all_confirmed()
        if member.organisation_id not in marked_ids and answers.get(member.id) is not Attendance.NO
    ]
    if not member_ids:
        return ctx.show(ctx.l10n.words("Everyone is already marked or has sent apologies"))
    period = int(ctx.now.timestamp()) // (60 * MINUTES_BETWEEN_REQUESTS)
    CheckInAsked(meeting.id).send(tx, member_ids, key=join_key(CheckInAsked.name, meeting.id, period))
    ctx.propose(
        ctx.l10n.words("Ask everyone who is not marked yet to check in?"),
        yes=ctx.l10n.words("Ask for check-ins"),
    )
    return ctx.show(ctx.l10n.words("Everyone who is not marked yet has been asked to check in"))


def _require_vote_of_those_present(ctx: Context) -> Vote:
    vote = require_vote(ctx)
    # The mover needs the right to draft the vote, and anybody else needs the right to open it.
    authorise_vote(ctx, DRAFT_ACTION_BY_BODY if vote.mover_id == ctx.member.id else OPEN_ACTION_BY_BODY, vote)
    require_visible_vote(ctx)
    vote = lock_vote(ctx.tx, vote.id)
    if vote.state is not VoteState.DRAFT:
        raise Refusal("Vote {number} is no longer a draft.", number=vote.id).offer(
            "Details", "vote", str(vote.id)
        )
    if not is_for_those_present(ctx.tx, vote):
        raise Refusal("Vote {number} is not limited to those present.", number=vote.id)
    return vote


@router.command(
    ASK_ALL_COMMAND,
    *DRAFT_VOTE_ACTIONS,
    *OPEN_VOTE_ACTIONS,
    hidden=True,
    summary="Let all members take part in a vote on the agenda, not only those present",
    example="ask-all-members 12",
    title="Ask all members",
    params=(VOTE_PARAM,),
    requires=_require_vote_of_those_present,
)
def ask_all_members(ctx: Context) -> Reply:
    """Changes the item of a vote for good. Its votes that wait for the quorum open at once."""
    tx = ctx.tx
    vote = _require_vote_of_those_present(ctx)
    item = tx.agenda.change(expect(find_own_item(tx, vote)).id, asks_all_members=True)
    ctx.log("voters-widened", Key.MEETING.of(item.meeting_id), vote=vote.id)
    for draft in list_item_drafts(tx, item):
        if is_waiting_for_room(tx, draft):
            open_waiting_vote(tx, draft.id, ctx.seals)
    ctx.confirm(
        ctx.l10n.words("Let all members vote?"),
        quote_question(vote, ctx.l10n),
        ctx.l10n.text("Members who are not at the meeting will be able to vote too. You cannot undo this."),
        yes=ctx.l10n.words("Ask all members instead"),
    )
    vote = read_vote(tx, vote.id)
    if vote.state is VoteState.DRAFT:
        return preview_draft(ctx, vote, read_profile(tx, vote))
    return ctx.show(
        name_question(vote.rule, ctx.l10n),
        ctx.l10n.text("{vote} is open until {at}.", vote=name_vote(vote, ctx.l10n), at=vote.closes_at),
        build_details_button(vote, ctx.l10n),
    )

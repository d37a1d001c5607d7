"""Commands for a club's vote of those present: to ask people to check in, or to ask all members instead."""

from dataclasses import replace

from bot.commands.context import Context
from bot.commands.params import VOTE_PARAM
from bot.commands.registry import Router
from bot.domain.elections.elections import Election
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
from bot.elections.cards.elections import name_election, view_election_button
from bot.elections.commands.elections import ELECTION_KEY_PARAM, require_election
from bot.facts.hall import list_current_marks
from bot.facts.item_votes import (
    find_own_item,
    is_election_for_those_present,
    is_for_those_present,
    list_item_drafts,
)
from bot.facts.votes import lock_vote, read_vote
from bot.meetings.cards.check_ins import CheckInAsked
from bot.meetings.commands.meeting_end import require_under_way
from bot.meetings.meeting_choice import ANY_MEETING_PARAM, require_named_meeting
from bot.requests import Reply
from bot.views import Element
from bot.votes.automatic_opening import open_waiting_vote
from bot.votes.cards.questions import build_details_button, name_question, name_vote, quote_question
from bot.votes.drafting import preview_draft
from bot.votes.lookup import authorise_vote, require_visible_vote, require_vote
from bot.votes.opening import read_profile
from bot.votes.room import ASK_ALL_COMMAND, ASK_CHECK_INS_COMMAND, ELECT_BY_ALL_COMMAND, is_waiting_for_room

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


def _open_item_to_all(ctx: Context, item_id: int, subject: Element) -> None:
    """Changes an item for good, after a confirmation. Its votes that wait for the quorum open at once."""
    tx = ctx.tx
    item = tx.agenda.change(item_id, asks_everybody=True)
    ctx.log("voters-widened", Key.MEETING.of(item.meeting_id), item=item.id)
    for draft in list_item_drafts(tx, item):
        if is_waiting_for_room(tx, draft):
            open_waiting_vote(tx, draft.id, ctx.seals)
    ctx.confirm(
        ctx.l10n.words("Let all members vote?"),
        subject,
        ctx.l10n.text("Members who are not at the meeting will be able to vote too. You cannot undo this."),
        yes=ctx.l10n.words("Ask all members instead"),
    )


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
    tx = ctx.tx
    vote = _require_vote_of_those_present(ctx)
    _open_item_to_all(ctx, expect(find_own_item(tx, vote)).id, quote_question(vote, ctx.l10n))
    vote = read_vote(tx, vote.id)
    if vote.state is VoteState.DRAFT:
        return preview_draft(ctx, vote, read_profile(tx, vote))
    return ctx.show(
        name_question(vote.rule, ctx.l10n),
        ctx.l10n.text("{vote} is open until {at}.", vote=name_vote(vote, ctx.l10n), at=vote.closes_at),
        build_details_button(vote, ctx.l10n),
    )


def _require_election_of_those_present(ctx: Context) -> Election:
    ctx.authorise_command()
    election = require_election(ctx)
    if not is_election_for_those_present(ctx.tx, election):
        raise Refusal("Election {number} is not limited to those present.", number=election.id)
    return election


@router.command(
    ELECT_BY_ALL_COMMAND,
    Action.OPEN_PLENARY_VOTE,
    hidden=True,
    summary="Let all members take part in an election, not only those present",
    example="elect-by-all 3",
    params=(ELECTION_KEY_PARAM,),
    title="Ask all members",
    requires=_require_election_of_those_present,
)
def elect_by_all_members(ctx: Context) -> Reply:
    """An election has no draft until its item is reached, and then it opens at once."""
    election = _require_election_of_those_present(ctx)
    name = ctx.l10n.paragraph(name_election(ctx.tx, election, ctx.l10n))
    _open_item_to_all(ctx, expect(election.item_id), name)
    return ctx.done(
        "Saved",
        name,
        ctx.l10n.text("All members will be able to vote."),
        view_election_button(election, ctx.l10n),
    )

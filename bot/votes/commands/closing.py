"""Commands to close a vote early, to cancel it, and to rerun it.

A vote can close early in two ways:

- At once, if everybody has voted. It must be a show of hands (a short vote in the meeting room), or its rule
  must allow an `early_close`.
- With notice, which moves the deadline to one minute from now. A show of hands must by then have been open
  for its minimum time. Any other vote must have been open for the time that its rule sets, and its meeting
  must be under way and have a quorum.

A cancelled vote has the state `VOID`. A rerun is a new draft with the same question and rules. A vote's mover
is the member who proposed it. All three commands need the right to open the vote, which `lock_vote_as_opener`
checks.
"""

from dataclasses import replace
from typing import NoReturn

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.backgrounds import BackgroundSubject
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.meetings.meetings import Meeting
from bot.domain.refusal import Refusal, phrase
from bot.domain.votes.history import StepKind, check_reason, is_final, may_run_again
from bot.domain.votes.rights import OPEN_ACTION_BY_BODY, OPEN_VOTE_ACTIONS
from bot.domain.votes.votes import LIVE_STATES, MIN_TIME_BEFORE_EARLY_CLOSE, Vote, VoteState, may_close_early
from bot.facts.agenda import list_agenda_items
from bot.facts.automatic_items import add_automatic_items
from bot.facts.early_close import (
    CLOSING_NOTICE_PERIOD,
    can_give_closing_notice,
    count_awaited_units,
    find_earliest_notice_time,
    find_ending_meeting,
    is_show_of_hands_complete,
    list_delegated_units,
)
from bot.facts.entered_ballots import count_entered_ballots
from bot.facts.hall import is_show_of_hands
from bot.facts.quorum import count_present
from bot.facts.routine import find_vote_item
from bot.facts.votes import count_missing_ballots, read_vote
from bot.ports import Transaction
from bot.ports.timers import TimerKind
from bot.requests import Reply
from bot.views import Style
from bot.votes.cards import channel_message
from bot.votes.cards.backgrounds import render_lost_files_warning
from bot.votes.cards.questions import quote_question
from bot.votes.cards.votes import render_vote
from bot.votes.closing import close_vote, void_vote
from bot.votes.drafting import preview_draft
from bot.votes.endorsements import check_endorsement_vote
from bot.votes.lookup import (
    add_vote_button,
    is_private_draft,
    is_vote_visible,
    lock_vote_as_opener,
    require_vote,
)
from bot.votes.opening import read_profile
from bot.votes.room import build_quorum_refusal
from bot.votes.vote_parameter import build_vote_param

router = Router()

REASON_PARAM = Param(
    "reason", Takes.TEXT, "Reason", hint="All eligible voters will be able to read your reason."
)


def _require_closable(ctx: Context) -> None:
    """Refuses unless the sender can close the vote, either at once or with a minute's notice."""
    vote = lock_vote_as_opener(ctx)
    if vote.state is not VoteState.OPEN or ctx.now >= vote.closes_at:
        raise Refusal("Vote {number} is not open.", number=vote.id)
    if _can_close_now(ctx.tx, vote) or can_give_closing_notice(ctx.tx, vote):
        return
    _refuse_closing(ctx, vote)


def _refuse_closing(ctx: Context, vote: Vote) -> NoReturn:
    """Raises the refusal that explains why an open vote cannot be closed now."""
    # Once a secretary has entered a ballot for somebody else, a show of hands cannot close at once even if
    # everybody has voted. So the refusal must not advise waiting for that.
    if is_show_of_hands(ctx.tx, vote) and count_entered_ballots(ctx.tx, vote):
        raise _build_no_sooner_refusal(vote)
    if is_show_of_hands(ctx.tx, vote):
        raise Refusal(
            "Vote {number} can be closed once everyone has voted. Votes outstanding: {count}.",
            number=vote.id,
            count=count_awaited_units(ctx.tx, vote),
            remedy=phrase("Voting closes {at}.", at=vote.closes_at),
        )
    # This finds the vote's meeting if that is under way, and the rule lets it close the vote with notice.
    if meeting := find_ending_meeting(ctx.tx, vote):
        raise _build_notice_refusal(ctx.tx, vote, meeting)
    units_with_delegate, voted_units = list_delegated_units(ctx.tx, vote)
    raise _build_too_early_refusal(vote, len(units_with_delegate - voted_units))


def _can_close_now(tx: Transaction, vote: Vote) -> bool:
    """Whether the vote can close at once, without a minute's notice."""
    if is_show_of_hands(tx, vote):
        return is_show_of_hands_complete(tx, vote)
    units_with_delegate, voted_units = list_delegated_units(tx, vote)
    return may_close_early(vote, units_with_delegate, voted_units, tx.now)


def _build_no_sooner_refusal(vote: Vote) -> Refusal:
    remedy = phrase("Voting closes {at}.", at=vote.closes_at)
    return Refusal("Vote {number} cannot be closed any earlier.", number=vote.id, remedy=remedy)


def _build_notice_refusal(tx: Transaction, vote: Vote, meeting: Meeting) -> Refusal:
    """Explains why the meeting cannot give a minute's notice: too late, too early, or no quorum."""
    earliest = find_earliest_notice_time(vote)
    earliest_close = max(tx.now, earliest) + CLOSING_NOTICE_PERIOD
    if earliest_close >= vote.closes_at:
        return _build_no_sooner_refusal(vote)
    if tx.now < earliest:
        remedy = phrase("You will be able to close the vote from {at}.", at=earliest)
        return Refusal("Vote {number} cannot be closed yet.", number=vote.id, remedy=remedy)
    return build_quorum_refusal(meeting, count_present(tx, meeting))


@router.command(
    "close",
    *OPEN_VOTE_ACTIONS,
    summary="Close a vote early, if its rules allow it",
    example="close 12 Everybody has voted.",
    params=(build_vote_param(VoteState.OPEN, rights=OPEN_ACTION_BY_BODY), REASON_PARAM),
    title="Close a vote early",
    submit="Close voting",
    requires=_require_closable,
)
def close(ctx: Context) -> Reply:
    """Closes a vote early. During a meeting, people who have not voted yet get a minute's notice."""
    vote = require_vote(ctx)
    reason = check_reason(ctx.text("reason"))
    if not _can_close_now(ctx.tx, vote):
        return _give_notice(ctx, vote, reason)
    # Ask before counting. The confirmation lists the messages to be sent, which would reveal the result.
    ctx.confirm(
        ctx.l10n.words("Close vote {number} now?", number=vote.id),
        quote_question(vote, ctx.l10n),
        ctx.l10n.text(
            "Once voting is closed, no one will be able to change their vote. You cannot undo this."
        ),
        yes=ctx.l10n.words("Close voting"),
    )
    closed_vote = expect(close_vote(ctx.tx, vote.id, ctx.seals, ctx.after_vote, ctx.member.id, reason))
    return Reply(channel_message.render_result(ctx.tx, closed_vote, ctx.l10n, ctx.url))


def _give_notice(ctx: Context, vote: Vote, reason: str) -> Reply:
    """Moves the vote's deadline to one minute from now, once the sender has confirmed."""
    tx = ctx.tx
    l10n = ctx.l10n
    member_id = ctx.member.id
    non_voter_count = count_awaited_units(tx, vote)
    quorum_warning = None
    # This counts the ballots that the quorum still needs, not everybody who has yet to vote.
    if count_missing_ballots(tx, vote) > 0:
        quorum_warning = l10n.text("There are not yet enough votes for a valid result.", Style.NOTICE)
    ctx.confirm(
        l10n.words("Close vote {number} in one minute?", number=vote.id),
        quote_question(vote, l10n),
        l10n.text(
            "The room display will show that there is one minute left to vote. Votes outstanding: {count}.",
            count=non_voter_count,
        ),
        quorum_warning,
        yes=l10n.words("Close in one minute"),
    )
    closes_at = ctx.now + CLOSING_NOTICE_PERIOD
    tx.votes.set_deadline(vote.id, closes_at)
    tx.timers.set(Key.VOTE.of(vote.id, "close"), TimerKind.VOTE_CLOSE, vote.id, closes_at)
    tx.vote_history.add_step(vote.id, StepKind.SHORTENED, member_id, reason=reason)
    details = {"closes": closes_at.isoformat(), "reason": tx.log.store_quote(reason, member_id)}
    tx.log.append("vote-shortened", Key.VOTE.of(vote.id), details, member_id)
    title = l10n.words("Vote {number} closes in one minute", number=vote.id)
    return ctx.show(title, ctx.button("Details", "vote", str(vote.id)))


def _build_too_early_refusal(vote: Vote, missing_count: int) -> Refusal:
    """Says how many have not voted. It does not say who, because only the secretariat may see that."""
    if not vote.rule.early_close:
        return Refusal(
            "Vote {number} cannot be closed early.",
            number=vote.id,
            remedy=phrase(
                "Voting closes {at}. To stop the vote before then, cancel it and give a reason.",
                at=vote.closes_at,
            ),
        )
    return Refusal(
        "Vote {number} cannot be closed yet. You can close it from {at}, once every delegate has voted. "
        "Votes outstanding: {count}.",
        number=vote.id,
        at=expect(vote.opened_at) + MIN_TIME_BEFORE_EARLY_CLOSE,
        count=missing_count,
    )


def _require_cancellable(ctx: Context) -> None:
    vote = lock_vote_as_opener(ctx)
    if vote.state is VoteState.VOID:
        raise Refusal("Vote {number} has already been cancelled.", number=vote.id)
    if is_final(vote):
        raise Refusal(
            "The result of vote {number} is final.",
            number=vote.id,
            remedy="To change the decision, start a new vote.",
        )


@router.command(
    "void",
    *OPEN_VOTE_ACTIONS,
    summary="Cancel a vote that is still open or whose result is not yet final",
    example="void 12 The question names the wrong version.",
    params=(
        build_vote_param(VoteState.SCHEDULED, *LIVE_STATES, VoteState.CLOSED, rights=OPEN_ACTION_BY_BODY),
        REASON_PARAM,
    ),
    title="Cancel a vote",
    submit="Cancel vote",
    requires=_require_cancellable,
)
def void(ctx: Context) -> Reply:
    """Cancels a vote. Its record stays, and it can be run again."""
    vote = require_vote(ctx)
    reason = check_reason(ctx.text("reason"))
    has_ballots = bool(ctx.tx.ballots.list_current(vote.id))
    is_visible_draft = vote.state is VoteState.DRAFT and is_vote_visible(ctx, vote)
    file_warning = render_lost_files_warning(ctx.tx, vote, ctx.l10n) if is_visible_draft else []
    # Until the sender has confirmed, `ctx.confirm` raises, and this change is rolled back.
    void_vote(ctx.tx, vote, ctx.after_vote, ctx.member.id, reason)
    ctx.confirm(
        ctx.l10n.words("Cancel vote {number}?", number=vote.id),
        quote_question(vote, ctx.l10n) if vote.opened_at else None,
        ctx.l10n.text("All votes cast will be discarded. You cannot undo this.") if has_ballots else None,
        *file_warning,
        yes=ctx.l10n.words("Cancel vote"),
        erases=True,
    )
    # The reply must not show somebody else's private draft.
    if vote.mover_id != ctx.member.id and is_private_draft(ctx.tx, vote):
        return ctx.show(ctx.l10n.words("Draft discarded"), ctx.button("See votes", "votes"))
    card = render_vote(ctx.tx, read_vote(ctx.tx, vote.id), ctx.l10n, ctx.url)
    rerun_buttons = (ctx.button("Rerun vote", "rerun", str(vote.id)),) if vote.opened_at else ()
    return ctx.show(card.title, *card.body, *rerun_buttons)


def _require_rerunnable(ctx: Context) -> None:
    vote = lock_vote_as_opener(ctx)
    rerun_id = ctx.tx.vote_history.find_rerun_id(vote.id)
    if rerun_id is not None:
        refusal = Refusal(
            "Vote {number} has already been rerun as vote {other}.", number=vote.id, other=rerun_id
        )
        raise add_vote_button(ctx, refusal, read_vote(ctx.tx, rerun_id))
    is_rerun = ctx.tx.vote_history.find_original_id(vote.id) is not None
    if not may_run_again(vote, is_rerun=is_rerun):
        raise Refusal(
            "This vote cannot be rerun. You can only rerun a vote that was cancelled or had too few votes. "
            "A vote with too few votes can only be rerun once.",
            remedy="Prepare a new vote instead.",
        )
    # If the vote was to endorse a document, this refuses unless such a vote is still possible.
    check_endorsement_vote(ctx.tx, vote.rule, ignored_vote_id=vote.id)


@router.command(
    "rerun",
    *OPEN_VOTE_ACTIONS,
    summary="Rerun a vote that was cancelled or had too few votes",
    example="rerun 12 Too few had voted.",
    params=(build_vote_param(VoteState.VOID, VoteState.CLOSED, rights=OPEN_ACTION_BY_BODY), REASON_PARAM),
    title="Rerun a vote",
    submit="Rerun vote",
    requires=_require_rerunnable,
)
def rerun(ctx: Context) -> Reply:
    """Drafts the same vote again with a new number. Its roll of voters is drawn up again when it opens."""
    vote = require_vote(ctx)
    reason = check_reason(ctx.text("reason"))
    draft = _draft_rerun(ctx, vote, reason)
    return preview_draft(ctx, draft, read_profile(ctx.tx, draft))


def _draft_rerun(ctx: Context, vote: Vote, reason: str) -> Vote:
    """Creates a draft with the same rule and background, and links it to the vote.

    If the vote was to open with a meeting that has not started yet, the draft opens with that meeting too.
    """
    tx = ctx.tx
    member_id = ctx.member.id
    profile = read_profile(tx, vote)  # the community's named set of voting rules
    opens_with_meeting = profile.from_meeting
    meeting = tx.meetings.get(vote.meeting_id) if opens_with_meeting and vote.meeting_id else None
    opens_at = meeting.starts_at if meeting and meeting.starts_at > tx.now else None
    # `window` is how long a vote is open by default.
    closes_at = (opens_at or tx.now) + profile.window
    draft = tx.votes.add_draft(
        vote.group_id,
        member_id,
        replace(vote.rule.for_new_draft(), roll=profile.roll),
        closes_at,
        opens_at,
        vote.meeting_id,
        is_deadline_chosen=False,
    )
    tx.vote_history.add_rerun(vote.id, draft.id)
    draft = _keep_agenda_item(tx, vote, draft)
    if background := tx.backgrounds.get(BackgroundSubject.VOTE, vote.id):
        tx.backgrounds.set(BackgroundSubject.VOTE, draft.id, background, member_id)
    tx.vote_history.add_step(vote.id, StepKind.RUN_AGAIN, member_id, reason=reason)
    tx.vote_history.add_step(draft.id, StepKind.DRAFTED, member_id)
    if vote.meeting_id is not None:
        add_automatic_items(tx, vote.meeting_id)
    details = {"as": draft.id, "reason": tx.log.store_quote(reason, member_id)}
    tx.log.append("vote-run-again", Key.VOTE.of(vote.id), details, member_id)
    return draft


def _keep_agenda_item(tx: Transaction, vote: Vote, draft: Vote) -> Vote:
    """Puts a rerun under the original vote's agenda item if the meeting is over, and returns the rerun.

    The original vote either has an item of its own, or was opened during another item, its `item_id`.
    """
    meeting = tx.meetings.get(vote.meeting_id) if vote.meeting_id else None
    if meeting is None or tx.now < meeting.ends_at:
        return draft
    own_item = find_vote_item(list_agenda_items(tx, meeting), vote)
    item_id = own_item.id if own_item else vote.item_id
    if item_id is None:
        return draft
    tx.votes.set_agenda_item(draft.id, item_id)
    return replace(draft, item_id=item_id)

"""Lets a poll's author, or the lead of a group that is voting, send one reminder to non-responders.

Both commands always ask the sender first, with `_confirm`. Their option `never_asks` does not prevent that:
it only turns off the runner's general question about many recipients. `hidden` leaves them out of the help.

A `Reach` says who would get the reminder and when, and who cannot be reached.
"""

from collections.abc import Collection
from dataclasses import replace

from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.keys import Key, join_key
from bot.domain.policy import Action, Target
from bot.domain.profiles import Secrecy
from bot.domain.votes.quick_polls import QuickPoll
from bot.domain.votes.rights import OPEN_ACTION_BY_BODY
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.groups import list_polled_ids
from bot.facts.votes import lock_vote
from bot.notifications.reach import Reach, find_reach, render_reach
from bot.ports.outgoing import PromptState
from bot.prompts.planning import list_extra_reminders
from bot.requests import Reply
from bot.views import Strong, Text
from bot.votes.cards.questions import name_question
from bot.votes.commands.poll_lookup import (
    POLL_PARAM,
    build_poll_menu_entry,
    find_open_poll,
    list_latest_polls,
)
from bot.votes.commands.quick_polls import check_may_poll_group
from bot.votes.group_notices import list_notified_ids
from bot.votes.lead_reminders import LEAD_REMINDER_KEY_PREFIX, check_lead_can_remind
from bot.votes.lookup import require_vote
from bot.votes.poll_notices import PollOpened, PollReminder, PollRound
from bot.votes.poll_posting import check_daily_limit
from bot.votes.poll_rights import check_may_remind, may_remind_of_poll
from bot.votes.reminders import VoteReminder, list_awake_voters
from bot.votes.vote_parameter import build_vote_param

router = Router()


def _list_remindable(ctx: Context) -> list[tuple[str, str]]:
    """Returns the form's choices: the open polls for which the sender may send a reminder."""
    polls = (poll for poll in list_latest_polls(ctx) if poll.is_open(ctx.now))
    return [build_poll_menu_entry(poll) for poll in polls if may_remind_of_poll(ctx.tx, poll, ctx.member)]


def _require_remindable_poll(ctx: Context) -> QuickPoll:
    """Locks and returns the poll. Raises a `Refusal` if the sender may not send a reminder for it.

    They must be its author, must still be allowed to poll its group, and must not have sent a reminder yet.
    """
    ctx.tx.quick_polls.lock(ctx.number("poll"))
    poll = find_open_poll(ctx)
    check_may_remind(ctx.tx, poll, ctx.member)
    check_may_poll_group(ctx, ctx.tx.groups.get(expect(poll.group_id)))
    return poll


@router.command(
    "remindpoll",
    Action.BASICS,
    summary="Remind people who have not answered your poll",
    example="remindpoll 3",
    params=(replace(POLL_PARAM, options=_list_remindable),),
    title="Send reminders",
    hidden=True,
    never_asks=True,
    requires=_require_remindable_poll,
)
def remind_of_poll(ctx: Context) -> Reply:
    poll = _require_remindable_poll(ctx)
    member_ids = _list_non_responders(ctx, poll)
    view_button = ctx.button("View poll", "answers", str(poll.id), "own")  # "own": only the reader's answer
    reach = find_reach(
        ctx.tx,
        PollReminder,
        member_ids,
        group_id=None,
        deadline=poll.closes_at,
        can_send_email=ctx.can_send_email,
    )
    if not _has_anyone_to_remind(member_ids, reach, is_secret=poll.anonymous):
        reason = ctx.l10n.text(
            "Everyone who can be reached has already answered, has paused reminders or will "
            "receive the poll soon."
        )
        return ctx.show(ctx.l10n.words("There is no one to remind right now"), reason, view_button)
    # An ordinary member may send only one poll per day by private message. If this poll has sent none yet,
    # the reminder counts towards that limit.
    if ctx.tx.deliveries.find_first_planned([PollOpened.name], poll.id) is None:
        check_daily_limit(ctx)
    reach_text = _describe_recipients(ctx, reach, is_secret=poll.anonymous)
    key = Key.POLL.of(poll.id)
    _confirm(ctx, ctx.l10n.paragraph(Strong(poll.question)), reach_text, quotes=key)
    PollReminder(poll.id).send(ctx.tx, member_ids, key=join_key(key, "reminded"), deadline=poll.closes_at)
    return ctx.show(ctx.l10n.words("Reminders sent"), reach_text, view_button)


def _list_non_responders(ctx: Context, poll: QuickPoll) -> set[int]:
    """Returns the ids of the people who have not answered the poll.

    People are left out if they have paused reminders or turned off a recurring poll, or if the poll's first
    message to them is still pending.
    """
    tx = ctx.tx
    first_messages = tx.deliveries.list_about([PollOpened.name, PollRound.name], poll.id)
    pending_ids = {planned.prompt.member_id for planned in first_messages if planned.state is PromptState.NEW}
    polled_ids = list_polled_ids(tx, tx.groups.get(expect(poll.group_id))) - {poll.asker_id}
    if poll.schedule_id:
        polled_ids -= tx.poll_schedules.list_muted_member_ids(poll.schedule_id)
    responder_ids = tx.quick_polls.answers(poll.id).keys()
    non_responders = tx.people.list_by_ids(polled_ids - responder_ids - pending_ids)
    return {
        member.id
        for member in non_responders
        if member.snoozed_until is None or member.snoozed_until <= ctx.now
    }


def _require_remindable_vote(ctx: Context) -> Vote:
    """Locks and returns the vote. Raises a `Refusal` if the sender may not send a reminder for it."""
    vote = require_vote(ctx)
    ctx.authorise(Action.RUN_GROUP, Target(group_id=vote.group_id))
    locked = lock_vote(ctx.tx, vote.id)
    check_lead_can_remind(ctx.tx, locked)
    return locked


@router.command(
    "remindvote",
    Action.RUN_GROUP,
    Action.OPEN_GROUP_VOTE,
    summary="Remind people who have not voted yet in your group’s vote",
    example="remindvote 12",
    # The form offers the open votes of the kinds that the sender has the right to open.
    params=(build_vote_param(VoteState.OPEN, rights=OPEN_ACTION_BY_BODY),),
    title="Send reminders",
    hidden=True,
    never_asks=True,
    requires=_require_remindable_vote,
)
def remind_of_vote(ctx: Context) -> Reply:
    """Sends the same reminders as the secretariat's `nudge`.

    Their keys in the outbox get a prefix, by which `check_lead_can_remind` refuses a second reminder.
    """
    vote = _require_remindable_vote(ctx)
    # Only people who have already had a message about the vote are reminded.
    notified_ids = list_notified_ids(ctx.tx, vote.id) - {ctx.member.id}
    reminders = [
        prompt
        for prompt in list_extra_reminders(ctx.tx, VoteReminder, vote.id)
        if prompt.member_id in notified_ids
    ]
    member_ids = {expect(reminder.member_id) for reminder in reminders}
    in_session_ids = list_awake_voters(ctx.tx, vote)
    reach = find_reach(
        ctx.tx,
        VoteReminder,
        member_ids,
        group_id=None,
        deadline=vote.closes_at,
        can_send_email=ctx.can_send_email,
        awake=in_session_ids,  # their working hours do not apply
    )
    is_secret = vote.rule.secrecy is not Secrecy.OPEN
    details = ctx.button("Details", "vote", str(vote.id))
    if not _has_anyone_to_remind(member_ids, reach, is_secret=is_secret):
        reason = ctx.l10n.text(
            "Everyone who can be reached has already voted, was notified in the last 24 hours or "
            "will be notified soon."
        )
        return ctx.show(ctx.l10n.words("There is no one to remind right now"), reason, details)
    reach_text = _describe_recipients(ctx, reach, is_secret=is_secret)
    _confirm(ctx, ctx.l10n.paragraph(Strong(name_question(vote.rule, ctx.l10n))), reach_text)
    ctx.tx.deliveries.plan(
        [replace(prompt, key=join_key(LEAD_REMINDER_KEY_PREFIX, prompt.key)) for prompt in reminders]
    )
    return ctx.show(ctx.l10n.words("Reminders sent"), reach_text, details)


def _has_anyone_to_remind(member_ids: Collection[int], reach: Reach, *, is_secret: bool) -> bool:
    """Whether the reminder would reach anybody.

    For a secret question every non-responder counts, because the reply must not show whether they can be
    reached.
    """
    if is_secret:
        return bool(member_ids)
    reachable_ids = reach.arrival_times.keys()
    return bool(reachable_ids)


def _describe_recipients(ctx: Context, reach: Reach, *, is_secret: bool) -> Text | None:
    """Returns the text that says how many people get the reminder, and when.

    For a secret question it has no numbers, because a time zone or an unreachable person would reveal who has
    not answered.
    """
    if is_secret:
        return ctx.muted(
            "Everyone who can be reached will receive one reminder, outside their quiet hours. "
            "You will not see their names."
        )
    return render_reach(reach, ctx.l10n, ctx.member.zone, shows_names=False)


def _confirm(ctx: Context, question: Text, reach_text: Text | None, quotes: str = "") -> None:
    """Returns if the sender has confirmed, and otherwise stops the command and asks them.

    Call it before the reminders are queued. Otherwise the runner would add their readers to the confirmation.

    `question` is the question of the poll or vote. For a poll, `quotes` is its key, such as "poll:3", so that
    the confirmation message is edited if the poll's text changes.
    """
    ctx.confirm(
        ctx.l10n.words("Remind those who have not responded?"),
        question,
        reach_text,
        ctx.muted("You can only send this reminder once."),
        yes=ctx.l10n.words("Send reminders"),
        quotes=quotes,
    )

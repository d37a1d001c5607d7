"""A poll's author, or the lead of a group that votes, can once remind those who have not answered."""

from __future__ import annotations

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
from bot.prompts.planning import list_reminders
from bot.requests import Reply
from bot.views import Strong, Text
from bot.votes.cards.questions import name_question
from bot.votes.commands.poll_answers import (
    POLL_PARAM,
    build_poll_menu_entry,
    find_open_poll,
    list_latest_polls,
)
from bot.votes.commands.quick_polls import check_may_poll_group
from bot.votes.group_notices import list_notified_ids
from bot.votes.lead_reminders import LEAD_REMINDER_KEY_PREFIX, check_lead_can_remind
from bot.votes.lookup import require_vote
from bot.votes.poll_notices import PollOpened, PollReminder
from bot.votes.poll_posting import check_daily_limit
from bot.votes.poll_rights import check_may_remind, may_remind_of_poll
from bot.votes.reminders import VoteReminder, list_vote_session_attendees
from bot.votes.vote_parameter import build_vote_param

router = Router()


def _list_remindable(ctx: Context) -> list[tuple[str, str]]:
    polls = (poll for poll in list_latest_polls(ctx) if poll.is_open(ctx.now))
    return [build_poll_menu_entry(poll) for poll in polls if may_remind_of_poll(ctx.tx, poll, ctx.member)]


def _find_poll(ctx: Context) -> QuickPoll:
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
    requires=_find_poll,
)
def remind_of_poll(ctx: Context) -> Reply:
    poll = _find_poll(ctx)
    people = _list_silent(ctx, poll)
    show = ctx.button("View poll", "answers", str(poll.id), "own")
    reach = find_reach(
        ctx.tx, PollReminder, people, None, deadline=poll.closes_at, can_send_email=ctx.can_send_email
    )
    if not (people if poll.anonymous else reach.arrival_times):
        reason = ctx.l10n.text(
            "Everyone who can be reached has already answered, has paused reminders or will "
            "receive the poll soon."
        )
        return ctx.show(ctx.l10n.words("There is no one to remind right now"), reason, show)
    if ctx.tx.deliveries.find_first_planned([PollOpened.name], poll.id) is None:
        check_daily_limit(ctx)  # these are the poll's first private messages
    readers = _say_readers(ctx, reach, is_secret=poll.anonymous)
    key = Key.POLL.of(poll.id)
    _confirm(ctx, ctx.l10n.paragraph(Strong(poll.question)), readers, quotes=key)
    PollReminder(poll.id).send(ctx.tx, people, key=join_key(key, "reminded"), deadline=poll.closes_at)
    return ctx.show(ctx.l10n.words("Reminders sent"), readers, show)


def _list_silent(ctx: Context, poll: QuickPoll) -> set[int]:
    """The people who have not answered, unless they have paused reminders or the poll is on its way."""
    tx = ctx.tx
    first_messages = tx.deliveries.list_about([PollOpened.name], poll.id)
    awaiting = {planned.prompt.member_id for planned in first_messages if planned.state is PromptState.NEW}
    asked = list_polled_ids(tx, tx.groups.get(expect(poll.group_id))) - {poll.asker_id}
    silent = tx.people.list_by_ids(asked - tx.quick_polls.answers(poll.id).keys() - awaiting)
    return {member.id for member in silent if (member.snoozed_until or ctx.now) <= ctx.now}


def _find_vote(ctx: Context) -> Vote:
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
    params=(build_vote_param(VoteState.OPEN, rights=OPEN_ACTION_BY_BODY),),
    title="Send reminders",
    hidden=True,
    never_asks=True,
    requires=_find_vote,
)
def remind_of_vote(ctx: Context) -> Reply:
    """These are the reminders of the secretariat's `nudge`, under keys that show who has sent them."""
    vote = _find_vote(ctx)
    asked = list_notified_ids(ctx.tx, vote.id) - {ctx.member.id}
    reminders = [one for one in list_reminders(ctx.tx, VoteReminder, vote.id) if one.member_id in asked]
    people = {expect(reminder.member_id) for reminder in reminders}
    awake = list_vote_session_attendees(ctx.tx, vote.id)
    reach = find_reach(
        ctx.tx,
        VoteReminder,
        people,
        None,
        deadline=vote.closes_at,
        can_send_email=ctx.can_send_email,
        awake=awake,
    )
    is_secret = vote.rule.secrecy is not Secrecy.OPEN
    details = ctx.button("Details", "vote", str(vote.id))
    if not (people if is_secret else reach.arrival_times):
        reason = ctx.l10n.text(
            "Everyone who can be reached has already voted, was notified in the last 24 hours or "
            "will be notified soon."
        )
        return ctx.show(ctx.l10n.words("There is no one to remind right now"), reason, details)
    readers = _say_readers(ctx, reach, is_secret=is_secret)
    _confirm(ctx, ctx.l10n.paragraph(Strong(name_question(vote.rule, ctx.l10n))), readers)
    ctx.tx.deliveries.plan(
        [replace(one, key=join_key(LEAD_REMINDER_KEY_PREFIX, one.key)) for one in reminders]
    )
    return ctx.show(ctx.l10n.words("Reminders sent"), readers, details)


def _say_readers(ctx: Context, reach: Reach, *, is_secret: bool) -> Text | None:
    """A secret question gets no numbers: a time zone or an unreachable person would show who is left."""
    if is_secret:
        return ctx.muted(
            "Everyone who can be reached will receive one reminder, outside their quiet hours. "
            "You will not see their names."
        )
    return render_reach(reach, ctx.l10n, ctx.member.zone, shows_names=False)


def _confirm(ctx: Context, question: Text, readers: Text | None, quotes: str = "") -> None:
    """Call it before the reminders are planned, or the preview would list their readers."""
    ctx.confirm(
        ctx.l10n.words("Remind those who have not responded?"),
        question,
        readers,
        ctx.muted("You can only send this reminder once."),
        yes=ctx.l10n.words("Send reminders"),
        quotes=quotes,
    )

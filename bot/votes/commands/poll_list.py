"""The command that lists the open polls.

The list has four kinds of entry: informal polls of people (`QuickPoll`), straw polls, recurring polls, and
formal votes. A straw poll is a `Vote` that decides nothing.
"""

from bot.commands.command import Effect
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.policy import Action
from bot.domain.votes.poll_schedules import PollSchedule
from bot.domain.votes.quick_polls import QuickPoll
from bot.domain.votes.votes import Vote
from bot.facts.votes import list_open_votes
from bot.requests import Reply
from bot.views import Actions, Element, Style
from bot.votes.cards.poll_schedules import change_schedule_button, render_schedule_line, stop_schedule_button
from bot.votes.cards.questions import render_vote_line
from bot.votes.cards.votes import describe_closing
from bot.votes.commands.poll_lookup import list_open_polls, list_schedules

router = Router()

MAX_POLLS_LISTED = 20


@router.command("polls", Action.BASICS, effect=Effect.READS, summary="See open polls", example="polls")
def polls(ctx: Context) -> Reply:
    """Lists the polls. Open votes follow them, because many people call those polls too."""
    can_see_votes = ctx.is_allowed(Action.SEE)
    votes = list_open_votes(ctx.tx) if can_see_votes else ()
    open_polls = list_open_polls(ctx)
    body = [part for poll in open_polls[:MAX_POLLS_LISTED] for part in _render_poll(ctx, poll)]
    body += ctx.l10n.count_more(len(open_polls) - MAX_POLLS_LISTED)  # “and 3 more”, if any are left out
    body += [part for vote in votes if vote.rule.straw for part in _render_straw_poll(ctx, vote)]
    title = ctx.l10n.words("Open polls") if body else ctx.l10n.words("There are no open polls.")
    # The sender's own come first, so that none of those is left out.
    if schedules := sorted(list_schedules(ctx), key=lambda schedule: schedule.asker_id != ctx.member.id):
        body.append(ctx.l10n.text("Recurring polls", Style.HEADING))
        body += [
            part for schedule in schedules[:MAX_POLLS_LISTED] for part in _render_schedule(ctx, schedule)
        ]
        body += ctx.l10n.count_more(len(schedules) - MAX_POLLS_LISTED)
    if formal_votes := [vote for vote in votes if not vote.rule.straw]:
        body.append(ctx.l10n.text("Votes", Style.HEADING))
        body += [
            render_vote_line(vote, describe_closing(ctx.tx, vote, ctx.l10n), ctx.l10n)
            for vote in formal_votes
        ]
    new_poll_button = ctx.button("New poll", "poll", form=True)
    votes_button = ctx.button("See votes", "votes") if can_see_votes else None
    return ctx.show(title, *body, new_poll_button, votes_button)


def _render_poll(ctx: Context, poll: QuickPoll) -> tuple[Element, ...]:
    line = ctx.l10n.text(
        "Poll {number}. {question} — closes {at}", number=poll.id, question=poll.question, at=poll.closes_at
    )
    return line, Actions((ctx.button("View poll {number}", "answers", str(poll.id), "own", number=poll.id),))


def _render_schedule(ctx: Context, schedule: PollSchedule) -> tuple[Element, ...]:
    is_own = schedule.asker_id == ctx.member.id
    buttons = [change_schedule_button(schedule, ctx.l10n)] if is_own else []
    if is_own or ctx.is_allowed(Action.ADMINISTER):
        buttons.append(stop_schedule_button(schedule, ctx.l10n))
    if ctx.member.id in ctx.tx.poll_schedules.list_muted_member_ids(schedule.id):
        buttons.append(ctx.button("Resume messages", "unmute-poll", str(schedule.id)))
    return render_schedule_line(ctx.tx, schedule, ctx.l10n), Actions(tuple(buttons))


def _render_straw_poll(ctx: Context, vote: Vote) -> tuple[Element, ...]:
    line = render_vote_line(vote, describe_closing(ctx.tx, vote, ctx.l10n), ctx.l10n)
    return line, Actions((ctx.button("View straw poll {number}", "vote", str(vote.id), number=vote.id),))

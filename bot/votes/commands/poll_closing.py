"""Commands to close, reopen or delete a quick poll."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Effect
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.registry import Router
from bot.domain.instants import format_local_time
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.domain.votes.quick_polls import QuickPoll, choose_poll_deadline
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form, Text
from bot.votes.cards import quick_polls as cards
from bot.votes.closing import close_poll, withdraw_poll
from bot.votes.commands.motions import CLOSES
from bot.votes.commands.poll_answers import (
    POLL,
    describe_poll,
    list_latest_polls,
    may_see_poll,
    show_poll_again,
)
from bot.votes.commands.quick_polls import read_close
from bot.votes.poll_posting import plan_close
from bot.votes.poll_rights import check_may_reopen, may_end_poll

router = Router()


def _list_shown(ctx: Context) -> list[tuple[str, str]]:
    polls = list_latest_polls(ctx)
    return [describe_poll(poll) for poll in polls if may_end_poll(ctx.tx, poll, ctx.member)]


def _list_open(ctx: Context) -> list[tuple[str, str]]:
    polls = (poll for poll in list_latest_polls(ctx) if poll.is_open(ctx.now))
    return [describe_poll(poll) for poll in polls if may_end_poll(ctx.tx, poll, ctx.member)]


def _list_closed(ctx: Context) -> list[tuple[str, str]]:
    polls = (poll for poll in list_latest_polls(ctx) if not poll.is_open(ctx.now))
    return [describe_poll(poll) for poll in polls if may_end_poll(ctx.tx, poll, ctx.member)]


def _find_any(ctx: Context) -> QuickPoll:
    """A secretary also finds a poll of a conversation that she cannot read."""
    poll = ctx.tx.quick_polls.get(ctx.number("poll"))
    if poll is None or not (may_see_poll(ctx, poll) or ctx.is_allowed(Action.ADMINISTER)):
        raise Refusal("This poll was not found.")
    return poll


def _find_endable(ctx: Context) -> QuickPoll:
    poll = _find_any(ctx)
    if not may_end_poll(ctx.tx, poll, ctx.member):
        author = ctx.tx.people.member(poll.asker_id).name
        raise Refusal("Only {person} or the secretariat can close or delete this poll.", person=author)
    return poll


def _name_poll(ctx: Context, poll: QuickPoll) -> Text:
    if may_see_poll(ctx, poll):
        return ctx.l10n.paragraph(poll.question)
    author = ctx.tx.people.member(poll.asker_id).name
    return ctx.l10n.text(
        "{person} posted this poll in another conversation ({at}).", person=author, at=poll.opened_at
    )


@router.command(
    "endpoll",
    Action.BASICS,
    summary="Close one of your polls",
    example="endpoll 3",
    params=(replace(POLL, options=_list_open),),
    title="Close poll",
    effect=Effect.REPEATS,
    hidden=True,
    submit="Close poll",
    never_asks=True,
    requires=_find_endable,
)
def end_poll(ctx: Context) -> Reply:
    ctx.tx.quick_polls.lock(ctx.number("poll"))
    before = _find_endable(ctx)
    is_by_secretary = before.is_open(ctx.now) and before.asker_id != ctx.member.id
    close_poll(ctx.tx, before.id, is_by_secretary=is_by_secretary)
    poll = _find_endable(ctx)
    ctx.propose(ctx.l10n.words("Close this poll?"), _name_poll(ctx, poll), yes=ctx.l10n.words("Close poll"))
    if may_see_poll(ctx, poll):
        return show_poll_again(ctx, poll)
    return ctx.done("Poll", ctx.l10n.text("This poll is closed."))


def _find_reopenable(ctx: Context) -> QuickPoll:
    ctx.tx.quick_polls.lock(ctx.number("poll"))
    poll = _find_any(ctx)
    if poll.withdrawn_at:
        raise Refusal("This poll was deleted")
    if poll.is_open(ctx.now):
        refusal = Refusal("This poll is still open.", remedy=phrase("Voting closes {at}.", at=poll.closes_at))
        raise refusal.offer("Edit", "editpoll", str(poll.id)) if poll.asker_id == ctx.member.id else refusal
    check_may_reopen(ctx.tx, poll, ctx.member, ctx.language)
    return poll


def _build_reopening_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if "poll" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    poll = _find_reopenable(ctx)
    suggested = format_local_time(
        choose_poll_deadline(ctx.now, poll.times_by_number.values()), ctx.member.zone
    )
    intro = (_name_poll(ctx, poll), ctx.muted("Existing answers will be kept."))
    return build_form(ctx, ctx.command, {**values, "closes": values.get("closes") or suggested}, intro)


@router.command(
    "reopenpoll",
    Action.BASICS,
    summary="Reopen a closed poll",
    example="reopenpoll 3 closes in 2d",
    params=(
        replace(POLL, options=_list_closed, key=True),
        replace(CLOSES, label=gettext_noop("New deadline"), optional=False, hint=""),
    ),
    title="Reopen poll",
    hidden=True,
    submit="Reopen",
    form=_build_reopening_form,
    never_asks=True,
    requires=_find_reopenable,
)
def reopen_poll(ctx: Context) -> Reply:
    poll = replace(_find_reopenable(ctx), closes_at=read_close(ctx, ()))
    ctx.tx.quick_polls.reopen(poll)
    plan_close(ctx, poll)
    ctx.log("poll-reopened", Key.POLL.of(poll.id))
    body = (_name_poll(ctx, poll), ctx.muted("Voting closes {at}.", at=poll.closes_at))
    ctx.propose(ctx.l10n.words("Reopen this poll?"), *body, yes=ctx.l10n.words("Reopen"))
    quotes = Key.POLL.of(poll.id) if may_see_poll(ctx, poll) else ""
    return ctx.show(ctx.l10n.words("Poll reopened"), *body, quotes=quotes)


@router.command(
    "deletepoll",
    Action.BASICS,
    summary="Delete a poll and its answers",
    example="deletepoll 3",
    params=(replace(POLL, options=_list_shown),),
    title="Delete poll",
    effect=Effect.REPEATS,
    hidden=True,
    submit="Delete poll",
    requires=_find_endable,
)
def delete_poll(ctx: Context) -> Reply:
    ctx.tx.quick_polls.lock(ctx.number("poll"))
    poll = _find_endable(ctx)
    if poll.withdrawn_at is None:
        ctx.confirm(
            ctx.l10n.words("Delete this poll?"),
            _name_poll(ctx, poll),
            ctx.muted("The question and all answers will be deleted. You cannot undo this."),
            yes=ctx.l10n.words("Delete poll"),
            erases=True,
            quotes=Key.POLL.of(poll.id) if may_see_poll(ctx, poll) else "",
        )
        withdraw_poll(ctx.tx, poll.id, ctx.member.id)
    return Reply(cards.render_deleted(ctx.l10n))

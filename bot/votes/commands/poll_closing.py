"""Commands to close, reopen or delete a poll.

The poll's author (its `asker_id`) and the secretaries can close or delete it. In names, to “end” a poll
covers both, except in the command `endpoll`, which only closes it. A “withdrawn” poll is a deleted one.

A secretary can close or delete a poll even if it is in a conversation that they cannot read. The replies then
leave out its question.
"""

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
from bot.views import Button, Form, Text
from bot.votes.cards import quick_polls as cards
from bot.votes.closing import close_poll, withdraw_poll
from bot.votes.commands.poll_answers import show_poll_again
from bot.votes.commands.poll_lookup import POLL_PARAM, build_poll_menu_entry, list_latest_polls, may_see_poll
from bot.votes.commands.quick_polls import read_poll_deadline
from bot.votes.poll_posting import schedule_poll_close
from bot.votes.poll_rights import check_may_reopen, may_end_poll
from bot.votes.question_params import DEADLINE_PARAM

router = Router()


def _list_deletable(ctx: Context) -> list[tuple[str, str]]:
    polls = list_latest_polls(ctx)
    return [build_poll_menu_entry(poll) for poll in polls if may_end_poll(ctx.tx, poll, ctx.member)]


def _list_closable(ctx: Context) -> list[tuple[str, str]]:
    polls = (poll for poll in list_latest_polls(ctx) if poll.is_open(ctx.now))
    return [build_poll_menu_entry(poll) for poll in polls if may_end_poll(ctx.tx, poll, ctx.member)]


def _list_reopenable(ctx: Context) -> list[tuple[str, str]]:
    polls = (poll for poll in list_latest_polls(ctx) if not poll.is_open(ctx.now))
    return [build_poll_menu_entry(poll) for poll in polls if may_end_poll(ctx.tx, poll, ctx.member)]


def _find_poll_to_manage(ctx: Context) -> QuickPoll:
    """Returns the poll that the request names, even a deleted one.

    A secretary also finds a poll in a conversation that they cannot read.
    """
    poll = ctx.tx.quick_polls.get(ctx.number("poll"))
    if poll is None or not (may_see_poll(ctx, poll) or ctx.is_allowed(Action.ADMINISTER)):
        raise Refusal("This poll was not found.")
    return poll


def _find_endable(ctx: Context) -> QuickPoll:
    poll = _find_poll_to_manage(ctx)
    if not may_end_poll(ctx.tx, poll, ctx.member):
        author = ctx.tx.people.member(poll.asker_id).name
        raise Refusal("Only {person} or the secretariat can close or delete this poll.", person=author)
    return poll


def _render_poll_reference(ctx: Context, poll: QuickPoll) -> Text:
    """Renders the poll's question, or only its author and time if the sender may not see the poll."""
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
    params=(replace(POLL_PARAM, options=_list_closable),),
    title="Close poll",
    effect=Effect.REPEATS,
    hidden=True,
    submit="Close poll",
    never_asks=True,
    requires=_find_endable,
)
def end_poll(ctx: Context) -> Reply:
    ctx.tx.quick_polls.lock(ctx.number("poll"))
    old_poll = _find_endable(ctx)
    is_by_secretary = old_poll.is_open(ctx.now) and old_poll.asker_id != ctx.member.id
    close_poll(ctx.tx, old_poll.id, is_by_secretary=is_by_secretary)
    poll = _find_endable(ctx)  # read again, now that it is closed
    # Plenary asks this only if the command was guessed, and then rolls back the change above.
    ctx.propose(
        ctx.l10n.words("Close this poll?"),
        _render_poll_reference(ctx, poll),
        yes=ctx.l10n.words("Close poll"),
    )
    if may_see_poll(ctx, poll):
        return show_poll_again(ctx, poll)
    return ctx.done("Poll", ctx.l10n.text("This poll is closed."))


def _find_reopenable(ctx: Context) -> QuickPoll:
    ctx.tx.quick_polls.lock(ctx.number("poll"))
    poll = _find_poll_to_manage(ctx)
    if poll.withdrawn_at:
        raise Refusal("This poll was deleted")
    if poll.is_open(ctx.now):
        refusal = Refusal("This poll is still open.", remedy=phrase("Voting closes {at}.", at=poll.closes_at))
        if poll.asker_id == ctx.member.id:
            refusal.offer("Edit", "editpoll", str(poll.id))
        raise refusal
    check_may_reopen(ctx.tx, poll, ctx.member, ctx.language)
    return poll


def _build_reopening_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if "poll" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    poll = _find_reopenable(ctx)
    proposed_dates = poll.times_by_number.values()  # only a date poll has any
    suggested_deadline = format_local_time(choose_poll_deadline(ctx.now, proposed_dates), ctx.member.zone)
    form_values = {**values, "closes": values.get("closes") or suggested_deadline}
    intro = (_render_poll_reference(ctx, poll), ctx.muted("Existing answers will be kept."))
    return build_form(ctx, ctx.command, form_values, intro)


@router.command(
    "reopenpoll",
    Action.BASICS,
    summary="Reopen a closed poll",
    example="reopenpoll 3 closes in 2d",
    params=(
        replace(POLL_PARAM, options=_list_reopenable, key=True),  # the form carries a `key` as a hidden field
        replace(DEADLINE_PARAM, label=gettext_noop("New deadline"), optional=False, hint=""),
    ),
    title="Reopen poll",
    hidden=True,
    submit="Reopen",
    form=_build_reopening_form,
    never_asks=True,
    requires=_find_reopenable,
)
def reopen_poll(ctx: Context) -> Reply:
    poll = replace(_find_reopenable(ctx), closes_at=read_poll_deadline(ctx, options=()))
    ctx.tx.quick_polls.reopen(poll)
    schedule_poll_close(ctx.tx, poll)
    ctx.log("poll-reopened", Key.POLL.of(poll.id))
    body = (_render_poll_reference(ctx, poll), ctx.muted("Voting closes {at}.", at=poll.closes_at))
    ctx.propose(ctx.l10n.words("Reopen this poll?"), *body, yes=ctx.l10n.words("Reopen"))
    # A reply that `quotes` the poll is edited when the poll's text changes.
    quoted_key = Key.POLL.of(poll.id) if may_see_poll(ctx, poll) else ""
    return ctx.show(ctx.l10n.words("Poll reopened"), *body, quotes=quoted_key)


@router.command(
    "deletepoll",
    Action.BASICS,
    summary="Delete a poll and its answers",
    example="deletepoll 3",
    params=(replace(POLL_PARAM, options=_list_deletable),),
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
            _render_poll_reference(ctx, poll),
            ctx.muted("The question and all answers will be deleted. You cannot undo this."),
            *_offer_to_stop_schedule(ctx, poll),
            yes=ctx.l10n.words("Delete poll"),
            erases=True,
            quotes=Key.POLL.of(poll.id) if may_see_poll(ctx, poll) else "",
        )
        withdraw_poll(ctx.tx, poll.id, ctx.member.id)
    return Reply(cards.render_deleted_poll(ctx.l10n))


def _offer_to_stop_schedule(ctx: Context, poll: QuickPoll) -> tuple[Text | Button, ...]:
    schedule = ctx.tx.poll_schedules.get(poll.schedule_id) if poll.schedule_id else None
    if schedule is None or schedule.stopped_at:
        return ()
    note = ctx.muted("This poll repeats. Deleting this round does not stop the next one.")
    return note, ctx.button("Stop repeating", "stop-recurring-poll", str(schedule.id))

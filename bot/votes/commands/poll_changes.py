"""Commands to edit, close or delete a quick poll."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Effect, Param, Saved, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.registry import Router
from bot.domain.instants import write_moment
from bot.domain.item_lists import split_items
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, name_parameter
from bot.domain.votes.quick_polls import QuickPoll, check_options
from bot.facts.addresses import reads_in_chat
from bot.requests import Reply
from bot.views import Element, Form, Strong, Text
from bot.votes.cards import quick_polls as cards
from bot.votes.closing import close_poll, withdraw_poll
from bot.votes.commands.motions import CLOSES, OPTIONS, QUESTION, read_question
from bot.votes.commands.poll_answers import (
    POLL,
    describe_poll,
    find_open_poll,
    list_latest_polls,
    may_see_poll,
    show_poll_again,
)
from bot.votes.commands.quick_polls import check_may_ask, plan_close, read_close
from bot.votes.date_options import write_instants
from bot.votes.date_polls import DatePollOpened

router = Router()


def _list_shown(ctx: Context) -> list[tuple[str, str]]:
    polls = list_latest_polls(ctx)
    return [describe_poll(poll) for poll in polls if cards.may_end_poll(ctx.tx, poll, ctx.member)]


def _list_open(ctx: Context) -> list[tuple[str, str]]:
    polls = (poll for poll in list_latest_polls(ctx) if poll.is_open(ctx.now))
    return [describe_poll(poll) for poll in polls if cards.may_end_poll(ctx.tx, poll, ctx.member)]


def _list_editable(ctx: Context) -> list[tuple[str, str]]:
    own = (poll for poll in list_latest_polls(ctx) if poll.asker_id == ctx.member.id)
    return [describe_poll(poll) for poll in own if poll.is_open(ctx.now)]


EDITED = replace(POLL, options=_list_editable, key=True)
ADDED = Param("added", Takes.LINES, "More options", optional=True, hint="One per line.")
NEW_CLOSE = replace(CLOSES, hint="")


def _find_editable(ctx: Context) -> QuickPoll:
    ctx.authorise(Action.BASICS)
    ctx.tx.quick_polls.lock(ctx.number("poll"))
    poll = find_open_poll(ctx)
    if poll.asker_id != ctx.member.id:
        raise Refusal("Only {person} can edit this poll.", person=ctx.tx.people.member(poll.asker_id).name)
    if poll.group_id is not None:
        check_may_ask(ctx, ctx.tx.groups.get(poll.group_id))
    return poll


def _has_other_answers(ctx: Context, poll: QuickPoll) -> bool:
    return bool(ctx.tx.quick_polls.answers(poll.id).keys() - {poll.asker_id})


def _was_mailed(ctx: Context, poll: QuickPoll) -> bool:
    """The links in a mail name the options by their numbers, and cannot be changed."""
    readers = ctx.tx.messages.list_readers(DatePollOpened.list_names(), poll.id)
    return not all(reads_in_chat(ctx.tx, reader) for reader in ctx.tx.people.list_by_ids(readers))


def _write_options(ctx: Context, poll: QuickPoll) -> tuple[str, ...]:
    """The options as the author would type them."""
    dates = {number: write_moment(at, ctx.member.zone) for number, at in poll.instants.items()}
    return tuple(dates.get(number, option) for number, option in enumerate(poll.options, 1))


def _read_saved(ctx: Context) -> Saved:
    poll = _find_editable(ctx)
    options = "\n".join(_write_options(ctx, poll))
    closes = write_moment(poll.closes_at, ctx.member.zone)
    return Saved({"question": poll.question, "options": options, "closes": closes})


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if "poll" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    poll = _find_editable(ctx)
    question = replace(QUESTION, hint="")
    options = cards.render_options(poll, ctx.l10n)
    inputs = [question, replace(OPTIONS, optional=False, hint=ADDED.hint)]
    intro: tuple[Element, ...] = ()
    if _has_other_answers(ctx, poll):
        inputs = [ADDED]
        why = ctx.muted("Others have answered, so the question and its options stay as they are.")
        intro = (ctx.l10n.paragraph(Strong(poll.question)), options, why)
    elif _was_mailed(ctx, poll):
        inputs = [question, ADDED]
        intro = (options, ctx.muted("These options went out by mail, so you can only add more."))
    return build_form(ctx, replace(ctx.command, params=(EDITED, *inputs, NEW_CLOSE)), values, intro)


@router.command(
    "editpoll",
    Action.BASICS,
    summary="Correct a quick poll of yours",
    example="editpoll 3 closes in 5d",
    params=(EDITED, replace(QUESTION, optional=True), OPTIONS, ADDED, NEW_CLOSE),
    title="Edit the poll",
    hidden=True,
    submit="Save the poll",
    stored=_read_saved,
    form=_build_form,
    never_asks=True,
    requires=_find_editable,
)
def edit_poll(ctx: Context) -> Reply:
    before = _find_editable(ctx)
    if ctx.values.keys() == {"poll"}:
        return Reply(open_form(ctx, ctx.words))
    question, options = read_question(ctx)
    poll = replace(before, question=question or before.question)
    poll = _replace_options(ctx, poll, options)
    _refuse_late_rewording(ctx, before, poll)
    if _is_reworded(before, poll) and not _was_mailed(ctx, before):
        poll = replace(poll, rewordings=before.rewordings + 1)
    poll = _add_options(ctx, poll)
    if ctx.text("closes") not in ("", write_moment(before.closes_at, ctx.member.zone)):
        poll = replace(poll, closes_at=read_close(ctx, ()))
    has_lost_answer = _move_own_answer(ctx, before, poll)
    ctx.tx.quick_polls.change(poll)
    plan_close(ctx, poll)
    ctx.log("poll-edited", Key.POLL.of(poll.id))
    body = (
        ctx.l10n.paragraph(Strong(poll.question)),
        cards.render_options(poll, ctx.l10n),
        ctx.muted("It closes {at}.", at=poll.closes_at),
        ctx.l10n.text("An option that you chose has changed. Answer again.") if has_lost_answer else None,
    )
    ctx.propose(ctx.l10n.words("Change this poll?"), *body, yes=ctx.l10n.words("Save the poll"))
    return ctx.show(ctx.l10n.words("Poll changed"), *body, quotes=Key.POLL.of(poll.id))


@name_parameter("options")
def _replace_options(ctx: Context, poll: QuickPoll, options: tuple[str, ...]) -> QuickPoll:
    if not options or ctx.text("options") == "\n".join(_write_options(ctx, poll)):
        return poll
    dates = write_instants(ctx, options)
    return replace(poll, options=check_options(dates or options), dates=bool(dates))


@name_parameter("added")
def _add_options(ctx: Context, poll: QuickPoll) -> QuickPoll:
    added = split_items(ctx.text("added"))
    if added and poll.dates:
        added = write_instants(ctx, added)
        if not added:
            raise Refusal("This poll looks for a date, so each option needs a day and an hour.")
    new = check_options((*poll.options, *added))[len(poll.options) :]
    if added and not new:
        raise Refusal("The poll already has these options.")
    return replace(poll, options=(*poll.options, *new))


def _keeps_options(before: QuickPoll, poll: QuickPoll) -> bool:
    return poll.options[: len(before.options)] == before.options


def _is_reworded(before: QuickPoll, poll: QuickPoll) -> bool:
    return poll.question != before.question or not _keeps_options(before, poll)


@name_parameter("options")
def _refuse_late_rewording(ctx: Context, before: QuickPoll, poll: QuickPoll) -> None:
    if _has_other_answers(ctx, before) and _is_reworded(before, poll):
        raise Refusal(
            "Others have answered, so the question and its options stay as they are.",
            remedy="You can add options, or delete the poll and ask again.",
        )
    if not _keeps_options(before, poll) and _was_mailed(ctx, before):
        raise Refusal("These options went out by mail, so you can only add more.")


def _move_own_answer(ctx: Context, before: QuickPoll, poll: QuickPoll) -> bool:
    """Keeps the author's answer with the same words. Returns whether a part of it is lost."""
    answer = ctx.tx.quick_polls.get_answer(poll.id, ctx.member.id)
    chosen = {before.options[number - 1] for number in answer}
    moved = tuple(number for number, option in enumerate(poll.options, 1) if option in chosen)
    if moved != answer:
        ctx.tx.quick_polls.answer(poll.id, ctx.member.id, moved)
    return len(moved) < len(answer)


def _find_endable(ctx: Context) -> QuickPoll:
    """A secretary can also end a poll of a conversation that she cannot read."""
    poll = ctx.tx.quick_polls.get(ctx.number("poll"))
    if poll is None or not (may_see_poll(ctx, poll) or ctx.is_allowed(Action.ADMINISTER)):
        raise Refusal("There is no such poll.")
    if not cards.may_end_poll(ctx.tx, poll, ctx.member):
        author = ctx.tx.people.member(poll.asker_id).name
        raise Refusal("Only {person} or the secretariat can close or delete this poll.", person=author)
    return poll


def _name_poll(ctx: Context, poll: QuickPoll) -> Text:
    if may_see_poll(ctx, poll):
        return ctx.l10n.paragraph(poll.question)
    author = ctx.tx.people.member(poll.asker_id).name
    return ctx.l10n.text("{person} asked it in another conversation, {at}.", person=author, at=poll.opened_at)


@router.command(
    "endpoll",
    Action.BASICS,
    summary="Close a quick poll of yours",
    example="endpoll 3",
    params=(replace(POLL, options=_list_open),),
    title="Close the poll",
    effect=Effect.REPEATS,
    hidden=True,
    submit="Close the poll",
    never_asks=True,
    requires=_find_endable,
)
def end_poll(ctx: Context) -> Reply:
    close_poll(ctx.tx, ctx.number("poll"))
    poll = _find_endable(ctx)
    ctx.propose(
        ctx.l10n.words("Close this poll?"), _name_poll(ctx, poll), yes=ctx.l10n.words("Close the poll")
    )
    if may_see_poll(ctx, poll):
        return show_poll_again(ctx, poll)
    return ctx.done("Poll", ctx.l10n.text("This poll is closed."))


@router.command(
    "deletepoll",
    Action.BASICS,
    summary="Delete a quick poll with its answers",
    example="deletepoll 3",
    params=(replace(POLL, options=_list_shown),),
    title="Delete the poll",
    effect=Effect.REPEATS,
    hidden=True,
    submit="Delete the poll",
    requires=_find_endable,
)
def delete_poll(ctx: Context) -> Reply:
    ctx.tx.quick_polls.lock(ctx.number("poll"))
    poll = _find_endable(ctx)
    if poll.withdrawn_at is None:
        ctx.confirm(
            ctx.l10n.words("Delete this poll?"),
            _name_poll(ctx, poll),
            ctx.muted("Its question and all answers will be gone. You cannot undo this."),
            yes=ctx.l10n.words("Delete the poll"),
            erases=True,
            quotes=Key.POLL.of(poll.id) if may_see_poll(ctx, poll) else "",
        )
        withdraw_poll(ctx.tx, poll.id, ctx.member.id)
    return Reply(cards.render_deleted(ctx.l10n))

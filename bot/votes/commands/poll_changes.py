"""The command to edit a quick poll."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.registry import Router
from bot.domain.instants import format_local_time
from bot.domain.item_lists import split_items
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.spelling import read_number
from bot.domain.votes.quick_polls import QuickPoll, check_options, remove_options
from bot.requests import Reply
from bot.views import Element, Form, Strong, Style
from bot.votes.cards import quick_polls as cards
from bot.votes.cards.poll_options import name_addition, name_options
from bot.votes.commands.motions import CLOSES, OPTIONS, QUESTION, read_question
from bot.votes.commands.poll_additions import add_typed_options
from bot.votes.commands.poll_answers import POLL, describe_poll, find_editable_poll, list_latest_polls
from bot.votes.commands.poll_corrections import EDITED_EVENT, offer_correction
from bot.votes.commands.quick_polls import ADDITIONS, read_close
from bot.votes.date_options import write_instants
from bot.votes.poll_notices import find_mail_times
from bot.votes.poll_posting import plan_close

router = Router()


def _list_editable(ctx: Context) -> list[tuple[str, str]]:
    own = (poll for poll in list_latest_polls(ctx) if poll.asker_id == ctx.member.id)
    return [describe_poll(poll) for poll in own if poll.is_open(ctx.now)]


def _list_additions(ctx: Context) -> list[tuple[str, str]]:
    poll = find_editable_poll(ctx) if "poll" in ctx.values else None
    if poll is None:
        return []
    names = name_options(poll, ctx.l10n, ctx.member.zone)
    return [
        (str(number), name_addition(ctx.tx, names[number], member_id, ctx.l10n))
        for number, member_id in ctx.tx.quick_polls.list_additions(poll.id).items()
    ]


EDITED = replace(POLL, options=_list_editable, key=True)
ADDED = Param("added", Takes.LINES, "More options", optional=True, hint="One per line.")
REMOVALS = Param(
    "removals",
    Takes.WORD,
    "Remove options",
    optional=True,
    hint="The answers for these options will be deleted.",
    options=_list_additions,
    allows_several=True,
)
NEW_CLOSE = replace(CLOSES, hint="")


def _explain_fixed_wording(ctx: Context, poll: QuickPoll) -> Refusal | None:
    """Why the question and the options can no longer be rewritten; None if they can."""
    remedy = phrase("You can add options, or delete the poll and create a new one.")
    if ctx.tx.quick_polls.answers(poll.id).keys() - {poll.asker_id}:
        return Refusal(
            "Other people have already answered, so you can no longer reword the poll.", remedy=remedy
        )
    if ctx.tx.quick_polls.list_additions(poll.id):
        return Refusal(
            "Other people have added options, so you can no longer reword the poll.", remedy=remedy
        )
    return None


def _was_mailed(ctx: Context, poll: QuickPoll) -> bool:
    """The links in a mail name the options by their numbers, and cannot be changed."""
    return bool(find_mail_times(ctx.tx, poll.id))


def _write_options(ctx: Context, poll: QuickPoll) -> tuple[str, ...]:
    """The options as the author would type them."""
    dates = {number: format_local_time(at, ctx.member.zone) for number, at in poll.times_by_number.items()}
    return tuple(dates.get(number, option) for number, option in poll.options_by_number.items())


def _read_saved(ctx: Context) -> StoredValues:
    poll = find_editable_poll(ctx)
    options = "\n".join(_write_options(ctx, poll))
    closes = format_local_time(poll.closes_at, ctx.member.zone)
    additions = ADDITIONS.keyword if poll.allows_additions else ""
    return StoredValues(
        {"question": poll.question, "options": options, "closes": closes, "additions": additions}
    )


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if "poll" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    poll = find_editable_poll(ctx)
    question = replace(QUESTION, hint="")
    options = cards.render_options(poll, ctx.l10n)
    inputs = [question, replace(OPTIONS, optional=False, hint=ADDED.hint)]
    intro: tuple[Element, ...] = ()
    if refusal := _explain_fixed_wording(ctx, poll):
        why = ctx.l10n.paragraph(*ctx.l10n.phrase(refusal.phrase), style=Style.MUTED)
        inputs = [ADDED, REMOVALS] if _list_additions(ctx) else [ADDED]
        intro = (ctx.l10n.paragraph(Strong(poll.question)), options, why)
    elif _was_mailed(ctx, poll):
        inputs = [question, ADDED]
        intro = (
            options,
            ctx.muted("These options have already been sent by email, so you can only add new ones."),
        )
    params = (EDITED, *inputs, NEW_CLOSE, replace(ADDITIONS, is_rare=False))
    return build_form(ctx, replace(ctx.command, params=params), values, intro)


@router.command(
    "editpoll",
    Action.BASICS,
    summary="Edit one of your polls",
    example="editpoll 3 closes in 5d",
    params=(EDITED, replace(QUESTION, optional=True), OPTIONS, ADDED, REMOVALS, NEW_CLOSE, ADDITIONS),
    title="Edit poll",
    hidden=True,
    submit="Save poll",
    stored=_read_saved,
    form=_build_form,
    never_asks=True,
    requires=find_editable_poll,
)
def edit_poll(ctx: Context) -> Reply:
    before = find_editable_poll(ctx)
    if ctx.values.keys() == {"poll"}:
        return Reply(open_form(ctx, ctx.raw_values))
    question, options = read_question(ctx)
    poll = replace(before, question=question or before.question)
    poll = _replace_options(ctx, poll, options)
    _refuse_late_rewording(ctx, before, poll)
    if _is_reworded(before, poll) and not _was_mailed(ctx, before):
        poll = replace(poll, rewordings=before.rewordings + 1)
    poll = _remove_options(ctx, poll)
    poll = _add_options(ctx, poll)
    if ctx.text("additions") or ctx.request.args.fields:  # only a form can switch it off
        poll = replace(poll, allows_additions=bool(ctx.text("additions")))
    if ctx.text("closes") not in ("", format_local_time(before.closes_at, ctx.member.zone)):
        poll = replace(poll, closes_at=read_close(ctx, ()))
    has_lost_answer = _move_own_answer(ctx, before, poll)
    ctx.tx.quick_polls.change(poll)
    plan_close(ctx, poll)
    ctx.log(EDITED_EVENT, Key.POLL.of(poll.id))
    body = (
        ctx.l10n.paragraph(Strong(poll.question)),
        cards.render_options(poll, ctx.l10n),
        ctx.muted("Voting closes {at}.", at=poll.closes_at),
        ctx.l10n.text("An option that you chose has changed. You will need to answer again.")
        if has_lost_answer
        else None,
    )
    ctx.propose(ctx.l10n.words("Save changes to this poll?"), *body, yes=ctx.l10n.words("Save poll"))
    is_different = replace(poll, allows_additions=before.allows_additions) != before
    correction = offer_correction(ctx, poll) if is_different else ()
    return ctx.show(ctx.l10n.words("Poll updated"), *body, *correction, quotes=Key.POLL.of(poll.id))


@blame_parameter("options")
def _replace_options(ctx: Context, poll: QuickPoll, options: tuple[str, ...]) -> QuickPoll:
    if not options or ctx.text("options") == "\n".join(_write_options(ctx, poll)):
        return poll
    dates = write_instants(ctx, options)
    return replace(poll, options=check_options(dates or options), dates=bool(dates))


@blame_parameter("removals")
def _remove_options(ctx: Context, poll: QuickPoll) -> QuickPoll:
    numbers = {read_number(word) for word in ctx.text("removals").split(",") if word}
    removable = ctx.tx.quick_polls.list_additions(poll.id)
    if any(number not in removable for number in numbers & poll.options_by_number.keys()):
        raise Refusal("You can only remove options that other people have added.")
    return remove_options(poll, numbers)


@blame_parameter("added")
def _add_options(ctx: Context, poll: QuickPoll) -> QuickPoll:
    added = split_items(ctx.text("added"))
    if not added:
        return poll
    extended = add_typed_options(ctx, poll, added)
    if extended == poll:
        raise Refusal("The poll already has these options.")
    return extended


def _keeps_options(before: QuickPoll, poll: QuickPoll) -> bool:
    return poll.options[: len(before.options)] == before.options


def _is_reworded(before: QuickPoll, poll: QuickPoll) -> bool:
    return poll.question != before.question or not _keeps_options(before, poll)


@blame_parameter("options")
def _refuse_late_rewording(ctx: Context, before: QuickPoll, poll: QuickPoll) -> None:
    if _is_reworded(before, poll) and (refusal := _explain_fixed_wording(ctx, before)):
        raise refusal
    if not _keeps_options(before, poll) and _was_mailed(ctx, before):
        raise Refusal("These options have already been sent by email, so you can only add new ones.")


def _move_own_answer(ctx: Context, before: QuickPoll, poll: QuickPoll) -> bool:
    """Keeps the author's answer with the same words. Returns whether a part of it is lost."""
    answer = ctx.tx.quick_polls.get_answer(poll.id, ctx.member.id)
    chosen = {before.options[number - 1] for number in answer}
    moved = tuple(number for number, option in poll.options_by_number.items() if option in chosen)
    if moved != answer:
        ctx.tx.quick_polls.set_answer(poll.id, ctx.member.id, moved)
    return len(moved) < len(answer)

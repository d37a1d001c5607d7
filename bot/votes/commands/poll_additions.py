"""The command with which anybody adds an option to a quick poll, if its author allows that."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.registry import Router
from bot.domain.groups.groups import require_active
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.votes.quick_polls import QuickPoll, add_options
from bot.requests import Reply
from bot.views import Form, Strong
from bot.votes.cards import quick_polls as cards
from bot.votes.cards.poll_options import name_options
from bot.votes.commands.poll_answers import POLL, describe_poll, find_open_poll, list_latest_polls
from bot.votes.commands.poll_corrections import EDITED_EVENT, offer_correction
from bot.votes.date_options import write_instants

router = Router()


def add_typed_options(ctx: Context, poll: QuickPoll, options: Sequence[str]) -> QuickPoll:
    """The poll with these options. In a poll for a date, they must be dates."""
    if not poll.dates:
        return add_options(poll, options)
    dates = write_instants(ctx, options)
    if not dates:
        raise Refusal("This is a date poll, so each option needs a date and a time.")
    return add_options(poll, dates)


def _may_add(ctx: Context, poll: QuickPoll) -> bool:
    return poll.allows_additions or poll.asker_id == ctx.member.id


def _list_extendable(ctx: Context) -> list[tuple[str, str]]:
    polls = (poll for poll in list_latest_polls(ctx) if poll.is_open(ctx.now))
    return [describe_poll(poll) for poll in polls if _may_add(ctx, poll)]


def _find_extendable(ctx: Context) -> QuickPoll:
    ctx.tx.quick_polls.lock(ctx.number("poll"))
    poll = find_open_poll(ctx)
    if not _may_add(ctx, poll):
        author = ctx.tx.people.member(poll.asker_id).name
        raise Refusal("Only {person} can add options to this poll.", person=author)
    if poll.group_id is not None:
        require_active(ctx.tx.groups.get(poll.group_id), ctx.language)
    return poll


EXTENDED = replace(POLL, options=_list_extendable, key=True)
OPTION = Param("option", Takes.LINE, "New option")


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if "poll" not in ctx.values:
        return build_form(ctx, ctx.command, values)
    poll = _find_extendable(ctx)
    option = replace(OPTION, takes=Takes.MOMENT) if poll.dates else OPTION
    intro = (ctx.l10n.paragraph(Strong(poll.question)), cards.render_options(poll, ctx.l10n))
    return build_form(ctx, replace(ctx.command, params=(EXTENDED, option)), values, intro)


@router.command(
    "addoption",
    Action.BASICS,
    summary="Add an option to a poll",
    example="addoption 3 Wednesday",
    params=(EXTENDED, OPTION),
    title="Add an option",
    hidden=True,
    submit="Add option",
    form=_build_form,
    never_asks=True,
    requires=_find_extendable,
)
def add_option(ctx: Context) -> Reply:
    before = _find_extendable(ctx)
    with blame_parameter("option"):
        poll = add_typed_options(ctx, before, [ctx.text("option")])
        if poll == before:
            raise Refusal("The poll already has this option.")
    number = len(poll.options)
    ctx.tx.quick_polls.change(poll)
    is_by_author = ctx.member.id == poll.asker_id
    if is_by_author:
        ctx.log(EDITED_EVENT, Key.POLL.of(poll.id))
    else:
        ctx.tx.quick_polls.record_addition(poll.id, number, None if poll.anonymous else ctx.member.id)
    option = name_options(poll, ctx.l10n, ctx.member.zone)[number]
    body = (ctx.l10n.paragraph(Strong(poll.question)), ctx.l10n.paragraph(option))
    ctx.propose(ctx.l10n.words("Add this option?"), *body, yes=ctx.l10n.words("Add option"))
    correction = offer_correction(ctx, poll) if is_by_author else ()
    return ctx.show(ctx.l10n.words("Option added"), *body, *correction, quotes=Key.POLL.of(poll.id))

"""Fills the values of a command from a request, or answers with the form that asks for them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.params import list_own_groups
from bot.commands.parsing import place_words
from bot.commands.rich_text import shape_values
from bot.commands.unused_words import Watched, split_leftovers
from bot.commands.values import measure_names, resolve_values
from bot.domain.policy import can_be_allowed
from bot.domain.prose import LONGEST_SHAPE
from bot.domain.refusal import Refusal
from bot.domain.votes import stamps
from bot.requests import Reply
from bot.views import Element, Style
from bot.votes.cards.ballots import render_options
from bot.votes.cards.questions import say_question
from bot.votes.lookup import may_see

LONGEST_QUOTE = 90
"""Characters of the words that were not understood."""


def fill_values(ctx: Context, keywords: Mapping[str, str]) -> Reply | None:
    """Fills the context's values. Returns a form if one is missing, or if typed words have no place."""
    names = measure_names(ctx, ctx.command.params)
    here = ctx.followed_group() if Takes.GROUP in names else None
    raw, unplaced = place_words(ctx.command, ctx.request.args, keywords, names, here=here is not None)
    left = ""
    if ctx.request.args.line:
        raw, left = split_leftovers(ctx, ctx.command, raw, unplaced)
    if here and any(p.name == "group" and not p.optional for p in ctx.command.params):
        raw.setdefault("group", here.slug)
    missing = [p for p in ctx.command.required if not raw.get(p.name, "").strip()]
    if raw and [p.takes for p in missing] == [Takes.GROUP] and (only := _find_only_group(ctx, missing[0])):
        raw[missing.pop().name] = only
    try:
        ctx.words = raw = shape_values(ctx, raw)
    except Refusal as refusal:
        return _ask_to_shorten(ctx, raw, refusal)
    if not missing and not left:
        ctx.values = resolve_values(ctx, raw)
        if ctx.request.args.line and not ctx.command.casts:
            used: set[str] = set()
            ctx.values, ctx.words = Watched(ctx.values, used), Watched(raw, used)
        return None
    _refuse_form(ctx)
    return _show_form(ctx, raw, left)


def ask_about_unused(ctx: Context) -> Reply | None:
    """The form, if a handler has changed something without a look at one of the typed values."""
    if not isinstance(ctx.words, Watched):
        return None
    unused = {p.name for p in ctx.command.params if p.takes is not Takes.FLAG} & {*ctx.words} - ctx.words.used
    left = " ".join(words for name, words in ctx.words.items() if name in unused)
    kept = {name: words for name, words in ctx.words.items() if name not in unused}
    return _show_form(ctx, kept, left) if left else None


def _show_form(ctx: Context, raw: Mapping[str, str], left: str) -> Reply:
    intro = _describe_vote(ctx, raw.get("vote", ""))
    if left:
        notice = ctx.speech.text(
            "I do not understand “{words}” here.", Style.NOTICE, words=left[:LONGEST_QUOTE]
        )
        intro = (notice, *intro)
    return Reply(build_form(ctx, ctx.command, raw, intro), refused=bool(left))


def _ask_to_shorten(ctx: Context, raw: Mapping[str, str], too_long: Refusal) -> Reply:
    """The form again with everything in it, because an answer in a chat may take its place."""
    fields = ctx.request.args.fields
    if not (ctx.in_chat and fields) or len(raw[too_long.about]) > LONGEST_SHAPE:
        raise too_long
    _refuse_form(ctx)
    ctx.words = raw
    form = build_form(
        ctx,
        ctx.command,
        raw,
        (ctx.speech.paragraph(*ctx.speech.phrase(too_long.phrase), style=Style.NOTICE),),
    )
    asked_for = {field.name for field in form.inputs}
    return Reply(replace(form, args=tuple(pair for pair in fields.items() if pair[0] not in asked_for)))


def _describe_vote(ctx: Context, named: str) -> tuple[Element, ...]:
    """The question and options of the vote that a form is about."""
    vote = ctx.tx.votes.get(stamps.parse_vote_number(named))
    if vote is None or not may_see(ctx.tx, ctx.actor, vote):
        return ()
    return (ctx.speech.paragraph(*say_question(vote.rule, ctx.speech)), *render_options(vote, ctx.speech))


def _refuse_form(ctx: Context) -> None:
    """Refuses instead of showing a form that the reader could only send in vain."""
    if not any(can_be_allowed(ctx.actor, action) for action in ctx.command.actions):
        ctx.authorise(ctx.command.actions[0])


def _find_only_group(ctx: Context, param: Param) -> str | None:
    """The group to use without asking, if there is only one choice for the reader."""
    groups = [ctx.tx.groups.get(g).slug for g in list_own_groups(ctx)] if param.options else []
    offered = {slug for slug, _ in param.options(ctx)} if param.options else set()
    mine = [slug for slug in groups if slug in offered] or list(offered)
    return mine[0] if len(mine) == 1 else None

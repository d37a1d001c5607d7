"""Forms for commands, shown when a required value is missing."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace

from bot.commands.command import Command, Param, Takes
from bot.commands.context import Context
from bot.commands.parsing import write_tokens
from bot.commands.values import replace_mentions
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import fold_text
from bot.domain.votes import stamps
from bot.phrases import Speech
from bot.requests import Reply
from bot.views import Choice, Element, Form, Holds, Input, Line, Paragraph, Several

ASK = "ask"
"""A form with this field first shows who would get which message."""


def name_form(command: Command, speech: Speech) -> str:
    return speech.words(command.title or command.summary)


def show_form(
    ctx: Context,
    values: Mapping[str, str],
    params: Iterable[Param] = (),
    intro: Iterable[Element] = (),
    args: tuple[tuple[str, str], ...] = (),
    title: str = "",
) -> Reply:
    """The running command's form, for all its parameters or these. `args` are values without an input."""
    command = replace(
        ctx.command, params=tuple(params) or ctx.command.params, title=title or ctx.command.title
    )
    form = build_form(ctx, command, values, tuple(intro))
    return Reply(replace(form, args=(*form.args, *args)))


def build_form(
    ctx: Context, command: Command, values: Mapping[str, str], intro: tuple[Element, ...] = ()
) -> Form:
    """A form with an input for each parameter. Known values are filled in."""
    vote = values.get("vote", "")
    prefilled = {name: replace_mentions(ctx, value) for name, value in values.items()} | {
        "vote": stamps.drop_stamp(vote)
    }
    asks = ((ASK, "first"),) if command.tells else ()
    is_short = ctx.is_brief and not any(param.after and param.name in values for param in command.params)
    params = [param for param in command.params if not (param.rare and is_short)]
    params = [param for param in params if not param.typed_only or param.name in values]
    return Form(
        name_form(command, ctx.speech),
        command.name,
        tuple(_build_input(ctx, param, _fill(ctx, param, prefilled)) for param in params),
        ctx.speech.words("Send"),
        ctx.language,
        args=(*asks, *(((stamps.FIELD, vote),) if vote != prefilled["vote"] else ())),
        intro=intro,
    )


def _fill(ctx: Context, param: Param, given: Mapping[str, str]) -> str:
    return given.get(param.name) or (param.stored(ctx) if param.stored else "")


def _build_input(ctx: Context, param: Param, value: str) -> Input:
    label = ctx.speech.words(param.label)
    hint = ctx.speech.words(param.hint) if param.hint else ""
    options = _list_options(ctx, param)
    if options and (param.several or param.takes is Takes.FLAG):  # a box can be emptied again
        return Several(param.name, label, options, tuple(value.split(",")), hint, param.optional)
    if options:
        only = options[0][0] if len(options) == 1 and not (value or param.optional) else ""
        keys = {fold_text(word): key for key, name in options for word in (name, key) if value}
        known = value if value in dict(options) else keys.get(fold_text(value), only)
        if not known and value and param.optional and ctx.words.get(param.name):
            known, options = value, ((value, value), *options)  # the command reads or refuses these words
        return Choice(param.name, label, options, known, hint, param.optional)
    if param.takes in (Takes.TEXT, Takes.LINES):
        return Paragraph(param.name, label, value, hint, param.optional, param.limit, param.shaped)
    return Line(param.name, label, value, hint, param.optional, _find_format(param))


def _find_format(param: Param) -> Holds:
    match param.takes:
        case Takes.PERSON:
            return "person"
        case Takes.MOMENT | Takes.WHEN:
            return "day" if param.day else "moment"
        case Takes.HOURS:
            return "hours"
        case _:
            return ""


def _list_options(ctx: Context, param: Param) -> tuple[tuple[str, str], ...]:
    if param.options:
        return tuple(param.options(ctx))
    if param.takes is Takes.GROUP:
        return tuple((g.slug, g.name_in(ctx.language)) for g in ctx.tx.groups.all())
    if param.takes is Takes.FLAG:
        return ((param.after, ctx.speech.words("yes")),)
    return ()


def ask_for_one_group(ctx: Context, command: Command, slugs: Collection[str]) -> Refusal:
    refusal, speech = Refusal("I can do this for one at a time.", remedy="Which do you mean?"), ctx.speech
    for group in (group for group in ctx.tx.groups.all() if group.slug in slugs):
        label = f"{speech.name('verb', command.name).capitalize()} {group.name_in(speech.language)}"
        args = write_tokens(command, {"group": group.slug})
        refusal.offer(phrase("{name}", name=label), command.name, *args)
    return refusal

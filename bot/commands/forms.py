"""The form of a command, which all platforms show, and its values in words."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import date

from bot.commands.command import Command, Param, Saved, Takes
from bot.commands.context import Context, Value
from bot.commands.preconditions import filter_pickers, predict_refusal
from bot.commands.proposals import EDIT
from bot.commands.seen_values import SEEN, write_seen
from bot.commands.values import replace_mentions, resolve_values
from bot.domain.groups.groups import Group
from bot.domain.refusal import Refusal, name_parameter, phrase
from bot.domain.spelling import fold_text
from bot.domain.votes import stamps
from bot.phrases import Localizer
from bot.requests import Args
from bot.views import Choice, Element, Form, Holds, Input, Line, Paragraph, Several

_DAY = re.compile(r"(\d{4}-\d\d-\d\d)(.*)")
_ENDS_WITH_HOUR = re.compile(r"\d:\d\d$")


def name_form(command: Command, l10n: Localizer) -> str:
    return l10n.words(command.title or command.summary)


def name_act(command: Command, l10n: Localizer) -> str:
    return l10n.words(command.submit or command.title or command.summary)


def read_saved(ctx: Context) -> Saved | None:
    """What the running command changes; None if it makes something new, or the thing is not chosen yet."""
    command = ctx.command
    has_keys = all(param.name in ctx.values for param in command.params if param.key and not param.optional)
    return command.stored(ctx) if command.stored and has_keys else None


def read_option(ctx: Context, menu: Param) -> str:
    """The value of a menu. Refuses one that is not among its options."""
    options = dict(_list_options(ctx, menu))
    if ctx.text(menu.name) not in options:
        with name_parameter(menu.name):
            raise Refusal("Choose one of: {names}.", names=" · ".join(options.values()))
    return ctx.text(menu.name)


def open_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """The running command's one form. It begins with what is stored, and with `values` on top of that."""
    command = ctx.command
    saved = read_saved(ctx)
    shown = {**saved.values, **values} if saved else values
    form = command.form(ctx, shown) if command.form else build_form(ctx, command, shown)
    form = filter_pickers(ctx, form, shown)
    form = replace(form, inputs=tuple(_name_clock(ctx, field) for field in form.inputs))
    if saved is None:
        return form
    # A question in between must not hide what somebody else has saved since the form was first opened.
    seen = ctx.request.args.by_name.get(SEEN) or write_seen(saved.values)
    return replace(form, args=(*form.args, (SEEN, seen)))


def _name_clock(ctx: Context, field: Input) -> Input:
    """Adds the place to an input that shows an hour."""
    param = next((param for param in ctx.command.params if param.name == field.name), None)
    if param is None or not isinstance(field, Line) or not _is_own_hour(param, field.value):
        return field
    clock = ctx.l10n.words("Your time zone: {zone}.", zone=ctx.l10n.place(ctx.member.zone))
    return replace(field, hint=f"{clock} {field.hint}".strip())


def open_other_form(ctx: Context, name: str, values: Mapping[str, str]) -> Form:
    """The form of the command `name`, as if a button had opened it with these values."""
    other = replace(ctx, command=ctx.commands[name], request=replace(ctx.request, args=Args()))
    if refusal := predict_refusal(other, values):
        raise refusal
    keys = {p.name: values[p.name] for p in other.command.params if p.key and p.name in values}
    return open_form(replace(other, values=resolve_values(other, keys), words=values), values)


def build_form(
    ctx: Context, command: Command, values: Mapping[str, str], intro: tuple[Element, ...] = ()
) -> Form:
    """A form with an input for each parameter, and known values filled in.

    If it is not known which thing the command changes, the form asks for that, and keeps what was typed.
    """
    vote = values.get("vote", "")
    prefilled = {name: replace_mentions(ctx, value) for name, value in values.items()}
    prefilled["vote"] = stamps.drop_stamp(vote)
    keys = tuple((p.name, values[p.name]) for p in command.params if p.key and values.get(p.name))
    unknown = [p for p in command.params if p.key and not (p.optional or values.get(p.name))]
    inputs = [p for p in command.params if _has_input(p, values)]
    params = [*unknown, *(p for p in inputs if values.get(p.name))] if unknown else inputs
    goes_on = bool(unknown and (inputs or command.form or command.stored))
    hidden = (*keys, *([(EDIT, "yes")] if goes_on else ()))
    return Form(
        name_form(command, ctx.l10n),
        command.name,
        tuple(_build_input(ctx, param, prefilled.get(param.name, "")) for param in params),
        ctx.l10n.words("Continue") if goes_on else name_act(command, ctx.l10n),
        ctx.language,
        args=(*hidden, *([(stamps.FIELD, vote)] if vote != prefilled["vote"] else ())),
        intro=intro,
        folded=tuple(param.name for param in params if param.rare and not values.get(param.name)),
    )


def _has_input(param: Param, values: Mapping[str, str]) -> bool:
    return not (param.key or param.name == "yes") and (param.name in values or not param.typed_only)


def _has_lines(param: Param) -> bool:
    return param.shaped or param.takes in (Takes.TEXT, Takes.LINES)


def describe_values(ctx: Context, values: Mapping[str, Value]) -> Iterator[Element]:
    """The values of the running command in words: short ones with their labels, and then its texts."""
    given = [param for param in ctx.command.params if values.get(param.name) and param.name != "yes"]
    short = [param for param in given if not _has_lines(param)]
    if short:
        yield ctx.l10n.fields((ctx.l10n.words(p.label), _name_value(ctx, p, values[p.name])) for p in short)
    for param in given:
        if param not in short:
            text = str(values[param.name])
            yield ctx.l10n.prose(text) if param.shaped else ctx.l10n.paragraph(text)


def _name_value(ctx: Context, param: Param, value: Value) -> str:
    if not isinstance(value, str):
        return value.title_in(ctx.language) if isinstance(value, Group) else value.name
    if param.takes is Takes.FLAG:
        return ctx.l10n.words("yes")
    if param.takes in (Takes.MOMENT, Takes.PERIOD, Takes.WHEN) and (
        day := _DAY.fullmatch(ctx.exact.get(param.name, value))
    ):
        with suppress(ValueError):
            named = date.fromisoformat(day[1])
            write = ctx.l10n.weekday if named.year == ctx.now.year else ctx.l10n.day
            place = f" ({ctx.l10n.place(ctx.member.zone)})" if _is_own_hour(param, day[2]) else ""
            return f"{write(named)}{day[2]}{place}"
    return dict(param.options(ctx) if param.options else ()).get(value, stamps.drop_stamp(value))


def _is_own_hour(param: Param, value: str) -> bool:
    """Whether a value has an hour in the member's zone. Meetings and actions have their own zones."""
    is_time = param.takes in (Takes.MOMENT, Takes.PERIOD, Takes.HOURS) and not param.day
    return is_time and _ENDS_WITH_HOUR.search(value) is not None


def _build_input(ctx: Context, param: Param, value: str) -> Input:
    label = ctx.l10n.words(param.label)
    hint = ctx.l10n.words(param.hint) if param.hint else ""
    options = _list_options(ctx, param)
    if options and (param.several or param.takes is Takes.FLAG):  # a box can be emptied again
        return Several(param.name, label, options, tuple(value.split(",")), hint, param.optional)
    if options:
        only = options[0][0] if len(options) == 1 and not (value or param.optional) else ""
        keys = {fold_text(word): key for key, name in options for word in (name, key) if value}
        known = value if value in dict(options) else keys.get(fold_text(value), only)
        if not known and value and ctx.words.get(param.name):
            known, options = value, ((value, value), *options)  # the command reads or refuses these words
        return Choice(param.name, label, options, known, hint, param.optional)
    if _has_lines(param):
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
        case Takes.PERIOD:
            return "period"
        case _:
            return ""


def _list_options(ctx: Context, param: Param) -> tuple[tuple[str, str], ...]:
    if param.options:
        return tuple(param.options(ctx))
    if param.takes is Takes.GROUP:
        return tuple((g.slug, g.name_in(ctx.language)) for g in ctx.tx.groups.all())
    if param.takes is Takes.FLAG:
        return ((param.after, ctx.l10n.words(param.label)),)
    return ()


def ask_for_one_group(ctx: Context, command: Command, slugs: Collection[str]) -> Refusal:
    refusal = Refusal("You can only do this for one group at a time.", remedy="Which one do you mean?")
    l10n = ctx.l10n
    for group in (group for group in ctx.tx.groups.all() if group.slug in slugs):
        label = f"{l10n.name('verb', command.name).capitalize()} {group.name_in(l10n.language)}"
        args = Args.from_names({"group": group.slug}).to_button()
        refusal.offer(phrase("{name}", name=label), command.name, *args)
    return refusal

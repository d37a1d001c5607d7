"""Builds the form of a command from its parameters, and describes its values for a confirmation.

`open_form` is the entry point. For a command that edits something, it loads that thing's current values with
`command.stored`. It then calls the command's own `form` or the default, `build_form`.

A `key` parameter identifies the thing that is edited, and is carried as a hidden field. `param.takes` is a
parameter's type; `MOMENT`, `PERIOD` and `WHEN` are kinds of dates, and `HOURS` is a range such as
“20:00-07:00”.
"""

import re
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import date

from bot.args import Args
from bot.commands.command import Command, Param, StoredValues, Takes
from bot.commands.context import ArgumentValue, Context
from bot.commands.preconditions import filter_pickers, predict_refusal
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.commands.seen_values import SEEN_DIGESTS_FIELD, format_seen_digests
from bot.commands.values import replace_mentions, resolve_values
from bot.domain.groups.groups import Group
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.spelling import fold_text
from bot.domain.votes import stamps
from bot.phrases import Localizer
from bot.views import Choice, Element, Form, Holds, Input, Line, Paragraph, Several

_DATE_AND_REST = re.compile(r"(\d{4}-\d\d-\d\d)(.*)")
"""Splits “2027-05-14 15:00” after its date."""
_ENDS_WITH_HOUR = re.compile(r"\d:\d\d$")


def format_form_title(command: Command, l10n: Localizer) -> str:
    return l10n.words(command.title or command.summary)


def format_submit_label(command: Command, l10n: Localizer) -> str:
    return l10n.words(command.submit or command.title or command.summary)


def read_stored_values(ctx: Context) -> StoredValues | None:
    """Returns the stored state of the thing that the running command edits.

    Returns None if the command creates something new, or if the thing is not chosen yet.
    """
    command = ctx.command
    has_keys = all(param.name in ctx.values for param in command.params if param.key and not param.optional)
    return command.stored(ctx) if command.stored and has_keys else None


def read_option(ctx: Context, menu: Param) -> str:
    """Returns the value of a menu. Refuses one that is not among its options."""
    options = dict(_list_options(ctx, menu))
    if ctx.text(menu.name) not in options:
        with blame_parameter(menu.name):
            raise Refusal("Choose one of: {names}.", names=" · ".join(options.values()))
    return ctx.text(menu.name)


def open_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Returns the running command's form, filled with the stored values and with `values` on top of them."""
    command = ctx.command
    saved = read_stored_values(ctx)
    initial_values = {**saved.values, **values} if saved else values
    form = command.form(ctx, initial_values) if command.form else build_form(ctx, command, initial_values)
    # Remove the options that would be refused from the menus.
    form = filter_pickers(ctx, form, initial_values)
    form = replace(form, inputs=tuple(_add_time_zone_hint(ctx, field) for field in form.inputs))
    if saved is None:
        return form
    # The form carries a digest of each stored value, to detect later that somebody else has changed it. If
    # the form is shown again, for example after a question, it keeps its first digests. New ones would hide
    # what others have saved in the meantime.
    seen_digests = ctx.request.args.by_name.get(SEEN_DIGESTS_FIELD) or format_seen_digests(saved.values)
    return replace(form, args=(*form.args, (SEEN_DIGESTS_FIELD, seen_digests)))


def _add_time_zone_hint(ctx: Context, field: Input) -> Input:
    """Adds the sender's time zone to the hint of an input that shows a time of day."""
    param = next((param for param in ctx.command.params if param.name == field.name), None)
    if param is None or not isinstance(field, Line) or not _is_time_in_member_zone(param, field.value):
        return field
    zone_hint = ctx.l10n.words("Your time zone: {zone}.", zone=ctx.l10n.place(ctx.member.zone))
    return replace(field, hint=f"{zone_hint} {field.hint}".strip())


def open_other_form(ctx: Context, name: str, values: Mapping[str, str]) -> Form:
    """Returns the form of the command `name`, as if a button had opened it with these values.

    Raises a refusal if that command's preconditions do not hold.
    """
    other = replace(ctx, command=ctx.commands[name], request=replace(ctx.request, args=Args()))
    if refusal := predict_refusal(other, values):
        raise refusal
    keys = {p.name: values[p.name] for p in other.command.params if p.key and p.name in values}
    return open_form(replace(other, values=resolve_values(other, keys), raw_values=values), values)


def build_form(
    ctx: Context, command: Command, values: Mapping[str, str], intro: tuple[Element, ...] = ()
) -> Form:
    """Returns a form with an input for each parameter, and with `values` filled in.

    If a required `key` is missing, the form asks only for that and keeps what was typed. Its *Continue*
    button then opens the full form.
    """
    # A vote's number may carry a stamp, which tells it from an earlier vote with the same number. The input
    # shows only the number, and a hidden field keeps the stamp.
    vote = values.get("vote", "")
    vote_number = stamps.drop_stamp(vote)
    prefilled = {name: replace_mentions(ctx, value) for name, value in values.items()}
    prefilled["vote"] = vote_number

    missing_keys = [p for p in command.params if p.key and not (p.optional or values.get(p.name))]
    input_params = [p for p in command.params if _has_input(p, values)]
    if missing_keys:
        params = [*missing_keys, *(p for p in input_params if values.get(p.name))]
    else:
        params = input_params
    has_second_form = bool(missing_keys and (input_params or command.form or command.stored))

    hidden_fields = [(p.name, values[p.name]) for p in command.params if p.key and values.get(p.name)]
    if has_second_form:
        hidden_fields.append((OPEN_FORM_FIELD, "yes"))
    if vote != vote_number:
        hidden_fields.append((stamps.STAMP_FIELD, vote))
    return Form(
        title=format_form_title(command, ctx.l10n),
        command=command.name,
        inputs=tuple(_build_input(ctx, param, prefilled.get(param.name, "")) for param in params),
        submit=ctx.l10n.words("Continue") if has_second_form else format_submit_label(command, ctx.l10n),
        language=ctx.language,
        args=tuple(hidden_fields),
        intro=intro,
        folded=tuple(param.name for param in params if param.is_rare and not values.get(param.name)),
    )


def _has_input(param: Param, values: Mapping[str, str]) -> bool:
    """Whether the full form has an input for the parameter.

    One that is `typed_only` has one only if it already has a value.
    """
    if param.key or param.name == "yes":  # the flag “yes” only answers a confirmation in advance
        return False
    return param.name in values or not param.typed_only


def _is_multiline(param: Param) -> bool:
    return param.is_rich_text or param.takes in (Takes.TEXT, Takes.LINES)


def describe_values(ctx: Context, values: Mapping[str, ArgumentValue]) -> Iterator[Element]:
    """Renders the running command's values: first the short ones with their labels, then the texts."""
    given = [param for param in ctx.command.params if values.get(param.name) and param.name != "yes"]
    short = [param for param in given if not _is_multiline(param)]
    if short:
        yield ctx.l10n.fields((ctx.l10n.words(p.label), _format_value(ctx, p, values[p.name])) for p in short)
    for param in given:
        if param not in short:
            text = str(values[param.name])
            yield ctx.l10n.prose(text) if param.is_rich_text else ctx.l10n.paragraph(text)


def _format_value(ctx: Context, param: Param, value: ArgumentValue) -> str:
    if not isinstance(value, str):
        return value.title_in(ctx.language) if isinstance(value, Group) else value.name
    if param.takes is Takes.FLAG:
        return ctx.l10n.words("yes")
    if param.takes in (Takes.MOMENT, Takes.PERIOD, Takes.WHEN):
        exact_value = ctx.pinned_values.get(param.name, value)  # such as the date that “tomorrow” means
        if match := _DATE_AND_REST.fullmatch(exact_value):
            iso_date, time_text = match.groups()
            with suppress(ValueError):  # there is no such day
                return _format_date(ctx, param, date.fromisoformat(iso_date), time_text)
    labels = dict(param.options(ctx)) if param.options else {}
    return labels.get(value, stamps.drop_stamp(value))


def _format_date(ctx: Context, param: Param, day: date, time_text: str) -> str:
    """Returns “Tue, 6 Oct 14:00 (Rome)”. A day in another year has that year instead of its weekday."""
    day_text = ctx.l10n.weekday(day) if day.year == ctx.now.year else ctx.l10n.day(day)
    if _is_time_in_member_zone(param, time_text):
        return f"{day_text}{time_text} ({ctx.l10n.place(ctx.member.zone)})"
    return f"{day_text}{time_text}"


def _is_time_in_member_zone(param: Param, value: str) -> bool:
    """Whether a value has a time of day that is meant in the sender's time zone.

    The dates of meetings and action items are in other zones. Their parameters have `is_time_optional`.
    """
    is_time = param.takes in (Takes.MOMENT, Takes.PERIOD, Takes.HOURS) and not param.is_time_optional
    return is_time and _ENDS_WITH_HOUR.search(value) is not None


def _build_input(ctx: Context, param: Param, value: str) -> Input:
    label = ctx.l10n.words(param.label)
    hint = ctx.l10n.words(param.hint) if param.hint else ""
    options = _list_options(ctx, param)
    if options and (param.allows_several or param.takes is Takes.FLAG):  # a checkbox can be cleared again
        return Several(param.name, label, options, tuple(value.split(",")), hint, param.optional)
    if options:
        selected = _choose_option(param, options, value)
        if not selected and value and ctx.raw_values.get(param.name):
            # The sender's text is not an option. It becomes one, and the handler reads or refuses it.
            options = ((value, value), *options)
            selected = value
        return Choice(param.name, label, options, selected, hint, param.optional)
    if _is_multiline(param):
        return Paragraph(param.name, label, value, hint, param.optional, param.limit, param.is_rich_text)
    return Line(param.name, label, value, hint, param.optional, _choose_picker(param))


def _choose_option(param: Param, options: tuple[tuple[str, str], ...], value: str) -> str:
    """Returns the key of the option that `value` names by its key or its label; empty if there is none.

    Without a value, a required parameter gets its only option.
    """
    keys = [key for key, _ in options]
    if value in keys:
        return value
    if not value:
        return keys[0] if len(keys) == 1 and not param.optional else ""
    keys_by_word = {fold_text(word): key for key, label in options for word in (label, key)}
    return keys_by_word.get(fold_text(value), "")


def _choose_picker(param: Param) -> Holds:
    """Returns the kind of picker that a platform may offer for a text input; empty for none."""
    match param.takes:
        case Takes.PERSON:
            return "person"
        case Takes.MOMENT | Takes.WHEN:
            return "day" if param.is_time_optional else "moment"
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
        return ((param.keyword, ctx.l10n.words(param.label)),)
    return ()


def build_one_group_refusal(ctx: Context, command: Command, slugs: Collection[str]) -> Refusal:
    """Returns the refusal for a request that names several groups, with a button for each of them."""
    refusal = Refusal("You can only do this for one group at a time.", remedy="Which one do you mean?")
    l10n = ctx.l10n
    named_groups = (group for group in ctx.tx.groups.all() if group.slug in slugs)
    for group in named_groups:
        label = f"{l10n.name('verb', command.name).capitalize()} {group.name_in(l10n.language)}"
        args = Args.from_names({"group": group.slug}).to_button()
        refusal.offer(phrase("{name}", name=label), command.name, *args)
    return refusal

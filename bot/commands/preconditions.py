"""Checks a command's permissions and `requires` in advance.

This way, nobody is offered something that would be refused.

The checks are about the command's *subject*: the vote, group or meeting that it acts on, usually its first
parameter. A `key` parameter identifies the thing that the command changes. A *picker* is a form's menu for
choosing the subject or a `key` parameter. `NotAllowed` is the kind of `Refusal` for a missing permission.
"""

from collections.abc import Collection, Mapping
from dataclasses import replace

from bot.args import Args
from bot.commands.command import Command, Takes
from bot.commands.context import ArgumentValue, Context
from bot.commands.values import resolve_values
from bot.domain.refusal import NotAllowed, Refusal
from bot.facts.privacy import OutsiderRefused
from bot.phrases import gettext_noop
from bot.views import Choice, Form, Input

MAX_CHECKED_OPTIONS = 200
"""A picker with more options keeps them all, because checking them would delay other requests."""
_PICKER_TYPES = frozenset({Takes.NUMBER, Takes.MEETING, Takes.PERSON})


def predict_refusal(ctx: Context, raw_values: Mapping[str, str]) -> Refusal | None:
    """Returns the refusal that the command's preconditions would raise. It changes and locks nothing.

    `raw_values` are the arguments so far. Returns None if the preconditions hold, or if the arguments do not
    name the command's subject yet.
    """
    if not ctx.command.has_preconditions:
        return None
    try:
        values = _resolve_subject(ctx, raw_values)
    except OutsiderRefused as refusal:
        return refusal
    if values is None:
        return None
    # The copy has its own collections, so that the checks leave no trace in `ctx`.
    trial = replace(ctx, values=values, raw_values=raw_values, checked_actions=set(), pinned_values={})
    try:
        with ctx.tx.read_only():
            trial.check_preconditions()
    except Refusal as refusal:
        return refusal
    return None


def _list_checked_names(command: Command) -> list[str]:
    return [param.name for param in command.params if param is command.subject or param.key]


def _resolve_subject(ctx: Context, raw_values: Mapping[str, str]) -> dict[str, ArgumentValue] | None:
    """Returns the values of the subject and the `key` parameters; None if the subject is still unclear."""
    subject = ctx.command.subject
    if subject is None:
        return {}
    names = _list_checked_names(ctx.command)
    try:
        values = resolve_values(ctx, {name: raw_values[name] for name in names if raw_values.get(name)})
    except OutsiderRefused:
        raise
    except Refusal:  # a misspelt name, which the sender can correct in the form
        return None
    if subject.name not in values:
        return values if subject.optional else None
    # `resolve_values` turns a meeting's name into its number, and leaves an unknown name as text.
    is_misspelt_meeting = subject.takes is Takes.MEETING and not str(values[subject.name]).isdecimal()
    return None if is_misspelt_meeting else values


def require_something_to_pick(ctx: Context, raw_values: Mapping[str, str]) -> None:
    """Refuses if the form would ask for its subject from an empty list, and offers the way to create one."""
    subject = ctx.command.subject
    if subject is None or subject.optional or raw_values.get(subject.name):
        return
    if subject.takes not in _PICKER_TYPES or subject.options is None or subject.options(ctx):
        return
    refusal = _build_empty_refusal(ctx, Refusal)
    # `comes_from` names the command that creates or lists such things, such as `motion` for a vote.
    suggested_command = ctx.commands.get(subject.comes_from)
    if suggested_command and suggested_command.is_open_to(ctx.actor):
        refusal.offer(suggested_command.title or suggested_command.summary, suggested_command.name)
    raise refusal


def filter_pickers(ctx: Context, form: Form, raw_values: Mapping[str, str]) -> Form:
    """Removes the options that would be refused from the pickers of the subject and the `key` parameters.

    An optional picker is left out if none of its options remains.
    """
    command = ctx.commands[form.command]
    if not command.has_preconditions:
        return form
    names = _list_checked_names(command)
    inputs: list[Input] = []
    for field in form.inputs:
        if (
            not isinstance(field, Choice)
            or field.name not in names
            or len(field.options) > MAX_CHECKED_OPTIONS
        ):
            inputs.append(field)
        elif options := _list_accepted_options(replace(ctx, command=command), field, raw_values):
            inputs.append(_replace_options(field, options))
    return replace(form, inputs=tuple(inputs))


def _list_accepted_options(
    ctx: Context, picker: Choice, raw_values: Mapping[str, str]
) -> tuple[tuple[str, str], ...]:
    """Returns the options that would not be refused. Refuses if a required picker has none left."""
    # The sender's own choice stays, because the form may be explaining why it was refused.
    chosen = picker.value if raw_values.get(picker.name) else ""
    accepted = []
    refusals = []
    for value, label in picker.options:
        refusal = None if value == chosen else _try_option(ctx, {**raw_values, picker.name: value})
        if refusal:
            refusals.append(refusal)
        else:
            accepted.append((value, label))
    if refusals and not (accepted or picker.optional):
        raise _explain_empty_picker(ctx, refusals)
    return tuple(accepted)


def _try_option(ctx: Context, raw_values: Mapping[str, str]) -> Refusal | None:
    """Returns the refusal that the command would raise for these values, or None."""
    request = replace(ctx.request, args=Args.from_names(raw_values))
    return predict_refusal(replace(ctx, request=request), raw_values)


def _replace_options(picker: Choice, options: tuple[tuple[str, str], ...]) -> Choice:
    """Returns the picker with these options. If it is required and only one is left, that is selected."""
    values = [value for value, _ in options]
    selected = picker.value if picker.value in values else ""
    if len(values) == 1 and not picker.optional:
        selected = values[0]
    return replace(picker, options=options, value=selected)


def _explain_empty_picker(ctx: Context, refusals: Collection[Refusal]) -> Refusal:
    """Returns the refusal for a picker whose options were all refused.

    Missing permissions are ignored, unless there is no other kind of refusal. If the remaining refusals all
    give the same reason, the sender gets that reason. Otherwise they only learn that there are no options.
    """
    despite_permission = [refusal for refusal in refusals if not isinstance(refusal, NotAllowed)]
    first, *others = despite_permission or refusals
    if all(other.phrase == first.phrase for other in others):
        return first
    return _build_empty_refusal(ctx, Refusal if despite_permission else NotAllowed)


def _build_empty_refusal(ctx: Context, kind: type[Refusal]) -> Refusal:
    title = ctx.l10n.words(ctx.command.title or ctx.command.summary)
    return kind(gettext_noop("No options are available for “{label}” right now"), label=title)

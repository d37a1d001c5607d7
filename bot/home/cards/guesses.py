"""Builds the buttons for what a sentence may mean, filled with the values that it contains.

For each guess, `bot/home/reading/guesses.py` passes an `Offer`, which is the template of a button, such as
“Join {group}”. `values` has what was found in the sentence, by *kind*: "group", "person", "date" and so on.
Its "text" is the whole sentence, and `labels` has the values as a button shows them. A value either fills a
placeholder of the offer, or a matching parameter in the form of the offer's command.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from bot.commands.command import Command, Param, Takes
from bot.commands.context import Context
from bot.commands.fitting import CHOICE_TYPES, FREE_TEXT_TYPES
from bot.commands.proposals import OPEN_FORM_FIELD, SENTENCE_FIELD
from bot.commands.rich_text import convert_to_markdown
from bot.domain.policy import Action, Target, can_be_allowed, depends_on_group, depends_on_people
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.home.cards.offers import Offer
from bot.home.listed_commands import is_in_use
from bot.phrases import Localizer
from bot.requests import Args, Reply
from bot.views import Button

_ESSENTIAL_KINDS: Mapping[str, tuple[Takes, ...]] = {
    "group": (Takes.GROUP,),
    "person": (Takes.PERSON,),
    "colleague": (Takes.PERSON,),
    "organisation": (Takes.ORGANISATION,),
    "date": (Takes.PERIOD, Takes.MOMENT, Takes.WHEN),
    "link": (),
    "repeat": (),
}
"""The kinds of values that a proposal or a form must keep, each with the parameter types that can take it.

A parameter with the kind's name can always take it.
"""
_FILLABLE_KINDS: Mapping[str, tuple[Takes, ...]] = {**_ESSENTIAL_KINDS, "vote": ()}
"""All kinds that are filled into parameters. That includes the vote, which a command may do without."""
_KINDS_BY_PLACEHOLDER = {
    "own": ("group",),
    "other": ("group",),
    "address": ("person",),
    "since": ("date",),
    "until": ("date",),
    "day": ("date",),
    "call": ("group", "date", "repeat"),
    "dated": ("group", "date", "repeat"),
}
"""The essential kinds that each of these placeholders covers. For example, `{own}` is a group."""


def can_use_offer(offer: Offer, ctx: Context, group_id: int | None = None) -> bool:
    """Whether the community uses the offer's command, and the reader may run it.

    With a `group_id`, they must be allowed to in that group. Otherwise any group will do.
    """
    command = ctx.commands[offer.command]
    # An offer that opens the help on a command depends on that command.
    target_command = ctx.commands.get(offer.args, command) if offer.command == "help" else command
    is_club_member = ctx.tx.community.is_club and ctx.member.organisation_id is not None
    # In a club, the command `organisation` asks to join, which is of no use to a member.
    if not is_in_use(ctx.tx, target_command) or (is_club_member and target_command.name == "organisation"):
        return False
    actions = (offer.action,) if offer.action else command.actions
    return any(_may_do(action, ctx, group_id) for action in actions)


def _may_do(action: Action, ctx: Context, group_id: int | None) -> bool:
    if group_id and depends_on_group(action) and not depends_on_people(action):
        return ctx.is_allowed(action, Target(group_id=group_id))
    return can_be_allowed(ctx.actor, action)


def _takes_values(offer: Offer, command: Command) -> bool:
    """Whether the sentence's values may be filled into the command's parameters.

    They are not if the command only shows something, or if the offer has more arguments than a single group,
    date or vote.
    """
    return not command.answers_questions and offer.args in ("", "{group}", "{date}", "{vote}")


def _list_kinds(values: Mapping[str, str]) -> set[str]:
    """Returns the kinds of the values. "deadline" and "new date" count as "date", although only some commands
    take them.
    """
    return {"date" if kind in ("deadline", "new date") else kind for kind in values}


def _match_params(offer: Offer, command: Command, values: Mapping[str, str]) -> dict[str, Param]:
    """Returns the command's parameter for each kind of value in the sentence that it can take."""
    if not _takes_values(offer, command):
        return {}
    params_by_kind = {}
    kinds = _FILLABLE_KINDS.keys() & _list_kinds(values)
    if "number" not in values and "vote" not in offer.placeholders:
        kinds -= {"vote"}  # guessed among the open votes, but the command may need a closed one
    for kind in kinds:
        fitting = (
            param
            for param in command.params
            if param.name in (kind, f"{kind}s") or param.takes in _FILLABLE_KINDS[kind]
            # “move the weekly call” sets no recurrence.
            if not (param.typed_only and param.takes is Takes.RHYTHM)
        )
        if param := next(fitting, None):
            params_by_kind[kind] = param
    since_param = next((param for param in command.params if param.name == "since"), None)
    if (
        since_param and "date" in params_by_kind and "until" not in values
    ):  # “away from Friday” has no last day
        params_by_kind["date"] = since_param
    call_param = next((param for param in command.params if param.name == "call"), None)
    if call_param and command.stored and "dated" in values:  # edit the call on the day that was named
        params_by_kind["dated"] = call_param
    return params_by_kind


def list_lost_kinds(offer: Offer, command: Command, values: Mapping[str, str]) -> set[str]:
    """Returns the essential kinds of values in the sentence that fit neither a placeholder nor a
    parameter.
    """
    covered = {kind for name in offer.placeholders for kind in _KINDS_BY_PLACEHOLDER.get(name, (name,))}
    return (
        _ESSENTIAL_KINDS.keys() & _list_kinds(values) - covered - _match_params(offer, command, values).keys()
    )


def build_offer_button(
    offer: Offer,
    values: Mapping[str, str],
    labels: Mapping[str, str],
    ctx: Context,
    *,
    opens_form: bool = True,
) -> Button:
    """Builds the offer's button with the sentence's values.

    If the command takes more values than the offer has placeholders for, the button opens its form with them
    filled in. With `opens_form=False`, it runs the command with them instead, and fills in no free text.
    """
    label = ctx.l10n.words(offer.label, meeting=ctx.tx.groups.plenary, **labels)
    if offer.command == "miss call" and "call" in labels:  # a call for all members has its own name
        label = ctx.l10n.words("Not attending: {name}", name=labels["call"])
    command = ctx.commands[offer.command]
    params = _match_params(offer, command, values)
    named_args = {
        param.name: _choose_value(kind, param, command, values) for kind, param in sorted(params.items())
    }
    text_args = _build_text_args(command, values, ctx) if _takes_values(offer, command) and opens_form else {}
    has_typed_param = any(param.takes not in CHOICE_TYPES for param in command.params)
    has_form = _takes_values(offer, command) and has_typed_param and not command.lists
    # A form shows the original sentence above its inputs.
    sentence_arg = {SENTENCE_FIELD: values["text"]} if has_form and "text" in values else {}
    # The offer's own placeholders cover all values, and none is a date, so there is no form to fill in.
    if params.keys() <= offer.placeholders - {"date"} and not text_args:
        if sentence_arg:
            return Button(label, offer.command, Args.from_names({**named_args, **sentence_arg}).to_button())
        return Button(label, offer.command, tuple(word.format_map(values) for word in offer.args.split()))
    args = {**named_args, **text_args, **({OPEN_FORM_FIELD: "yes"} if opens_form else {})}
    is_sentence_in_input = values.get("text") in args.values()
    size = sum(map(len, (*args.values(), *sentence_arg.values())))
    if not is_sentence_in_input and size <= MAX_BUTTON_ARGUMENT_LENGTH:
        args |= sentence_arg
    return Button(label, offer.command, Args.from_names(args).to_button(), form=opens_form)


def _choose_value(kind: str, param: Param, command: Command, values: Mapping[str, str]) -> str:
    """Returns the sentence's value for a parameter.

    A date has several variants, depending on the parameter.
    """
    if kind != "date":
        return values[kind]
    if command.stored and param.is_new_time:  # “to 3pm” keeps the stored day
        return values.get("new date", "")
    if param.takes is Takes.WHEN:  # the deadline in “book the bus for 14 March by 1 February”
        return values.get("deadline") or values.get(kind, "")
    return values.get(kind, "")


def _build_text_args(command: Command, values: Mapping[str, str], ctx: Context) -> dict[str, str]:
    """Returns the argument for the command's free text, as a dictionary with at most one entry.

    A long text or a reason gets the sentence, without the command's name if it begins with that. A short
    field only gets what is quoted or follows a colon (`values["marked"]`). The stored text of something that
    is being edited is never replaced.
    """
    free_params = (p for p in command.params if p.takes in FREE_TEXT_TYPES and not p.options)
    param = next((p for p in free_params if p.name == "reason" or not (p.optional or p.keyword)), None)
    if param is None or (command.stored and param.name != "reason"):
        return {}
    if param.takes is not Takes.TEXT and param.name not in ("text", "reason"):
        return {param.name: values["marked"]} if "marked" in values else {}
    text = values.get(f"after {command.name}") or values.get("content")
    return {param.name: convert_to_markdown(ctx, text) if param.is_rich_text else text} if text else {}


def contact_secretariat_button(typed_text: str, l10n: Localizer) -> Button:
    """Returns the button that sends the typed text to the secretariat.

    If the text is too long, it opens a form.
    """
    return l10n.button(
        "Contact the secretariat",
        "contact",
        *([typed_text] if len(typed_text) <= MAX_BUTTON_ARGUMENT_LENGTH else ()),
    )


def ask_what_is_meant(buttons: Sequence[Button], typed_text: str, l10n: Localizer) -> Reply:
    """Returns the reply with a button for each guess, and one to contact the secretariat."""
    title = l10n.words("What would you like to do?")
    return Reply(l10n.card(title, *buttons, contact_secretariat_button(typed_text, l10n)), refused=True)

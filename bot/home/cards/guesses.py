"""Builds the buttons for what a sentence may mean, filled with the values that it contains.

For each guess, `bot/home/reading/guesses.py` passes an `Offer`, which is the template of a button. It has a
`label` such as “Join {group}”, a `command`, and `args` that may contain *placeholders* such as “{group}”.
`values` has what was found in the sentence, by *kind*, and `labels` has the values as a button shows them. A
value either fills the placeholder with its kind's name, or a matching parameter of the offer's command.

These kinds are not obvious:

- "own" and "other" are a group that is, or is not, one of the sender's. "colleague" is a member's full name,
  and "address" an email address.
- "vote" is the vote that is probably meant. "number" is only set if the sentence contains a number.
- "date" is any single date, "new date" the date to which something is moved, and "deadline" a second date
  after a word such as “closes”. "since" and "until" are the ends of a period, and "repeat" is a recurrence
  such as “every Tuesday”.
- "call" is the call that is meant. "dated" is the same call, but is only set if the sentence names its day or
  says “next call”.
- "text" is the whole sentence, and so is "content" if the sentence says more than a bare request. "marked" is
  the part in quotation marks or after a colon, and "after NAME" is what follows the name of the command with
  which the sentence begins.

A command has `stored` values if it edits something that exists. A parameter's `takes` is its type.
"""

from collections.abc import Mapping, Sequence

from bot.args import Args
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
from bot.requests import Reply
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
"""The kinds of values that must not get lost: Plenary only proposes to run a command that keeps them all.

Each has the parameter types that can take it. A parameter with the kind's name can always take it.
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
"""The essential kinds that each of these placeholders keeps.

For example, `{own}` is a group, and `{call}` is the call that the sentence's group, date and recurrence
describe.
"""


def can_use_offer(offer: Offer, ctx: Context, group_id: int | None = None) -> bool:
    """Whether the community uses the offer's command, and the reader may run it.

    With a `group_id`, the reader needs the permission in that group. Otherwise any group will do. An offer's
    own `action`, if it has one, replaces the permissions of its command.
    """
    command = ctx.commands[offer.command]
    # An offer that opens the help on a command depends on that command.
    target_command = ctx.commands.get(offer.args, command) if offer.command == "help" else command
    is_club_member = ctx.tx.community.is_club and ctx.member.organisation_id is not None
    if not is_in_use(ctx.tx, target_command):
        return False
    # In a club, the command `organisation` asks to join, which is of no use to a member.
    if is_club_member and target_command.name == "organisation":
        return False
    actions = (offer.action,) if offer.action else command.actions
    return any(_may_do(action, ctx, group_id) for action in actions)


def _may_do(action: Action, ctx: Context, group_id: int | None) -> bool:
    """Whether the reader has the permission in this group, if the group alone decides that.

    Otherwise it is enough that they could have it somewhere. That includes a permission that depends on
    people, such as being the author, because they are not known yet.
    """
    if group_id and depends_on_group(action) and not depends_on_people(action):
        return ctx.is_allowed(action, Target(group_id=group_id))
    return can_be_allowed(ctx.actor, action)


def _takes_values(offer: Offer, command: Command) -> bool:
    """Whether the sentence's values may be filled into the command's parameters.

    That needs a command that does more than show something (`answers_questions`), and an offer whose
    arguments are at most one group, date or vote.
    """
    return not command.answers_questions and offer.args in ("", "{group}", "{date}", "{vote}")


def _list_kinds(values: Mapping[str, str]) -> set[str]:
    """Returns the kinds of the values, with "deadline" and "new date" counted as "date".

    Only some parameters take those two, so `_choose_value` picks the right one later.
    """
    return {"date" if kind in ("deadline", "new date") else kind for kind in values}


def _match_params(offer: Offer, command: Command, values: Mapping[str, str]) -> dict[str, Param]:
    """Returns the command's parameter for each kind of value in the sentence that it can take."""
    if not _takes_values(offer, command):
        return {}
    params_by_kind = {}
    kinds = _FILLABLE_KINDS.keys() & _list_kinds(values)
    if "number" not in values and "vote" not in offer.placeholders:
        # Without a number, the vote was guessed among the open ones, but the command may need a closed one.
        kinds -= {"vote"}
    for kind in kinds:
        if param := _find_param_for_kind(command, kind):
            params_by_kind[kind] = param
    since_param = _find_named_param(command, "since")
    # “away from Friday” has no last day, so its date is the first day.
    if since_param and "date" in params_by_kind and "until" not in values:
        params_by_kind["date"] = since_param
    call_param = _find_named_param(command, "call")
    # "dated" is the call on the day that the sentence names, which is the one to edit.
    if call_param and command.stored and "dated" in values:
        params_by_kind["dated"] = call_param
    return params_by_kind


def _find_param_for_kind(command: Command, kind: str) -> Param | None:
    """Returns the command's first parameter that can take this kind of value."""
    for param in command.params:
        # In “move the weekly call”, “weekly” describes the call and is not a new recurrence.
        if param.typed_only and param.takes is Takes.RHYTHM:
            continue
        if param.name in (kind, f"{kind}s") or param.takes in _FILLABLE_KINDS[kind]:
            return param
    return None


def _find_named_param(command: Command, name: str) -> Param | None:
    return next((param for param in command.params if param.name == name), None)


def list_lost_kinds(offer: Offer, command: Command, values: Mapping[str, str]) -> set[str]:
    """Returns the essential kinds of values in the sentence that would be lost.

    A value is lost if it fits neither a placeholder nor a parameter.
    """
    essential = _ESSENTIAL_KINDS.keys() & _list_kinds(values)
    in_placeholders = {
        kind for name in offer.placeholders for kind in _KINDS_BY_PLACEHOLDER.get(name, (name,))
    }
    in_params = _match_params(offer, command, values).keys()
    return essential - in_placeholders - in_params


def build_offer_button(
    offer: Offer,
    values: Mapping[str, str],
    labels: Mapping[str, str],
    ctx: Context,
    *,
    opens_form: bool = True,
) -> Button:
    """Builds the offer's button with the sentence's values.

    - If the offer's placeholders cover all values that the command can take, the button sends just those, and
      the original sentence if the command has a form to show it in.
    - Otherwise the button opens the command's form, with the values and any free text filled in.
    - With `opens_form=False`, it runs the command with these values instead, and fills in no free text.
    """
    # In a label, `{meeting}` is the name of the plenary group.
    label = ctx.l10n.words(offer.label, meeting=ctx.tx.groups.plenary, **labels)
    if offer.command == "miss call" and "call" in labels:  # a call for all members has its own name
        label = ctx.l10n.words("Not attending: {name}", name=labels["call"])
    command = ctx.commands[offer.command]
    params = _match_params(offer, command, values)
    named_args = {
        param.name: _choose_value(kind, param, command, values) for kind, param in sorted(params.items())
    }
    text_args = _build_text_args(command, values, ctx) if _takes_values(offer, command) and opens_form else {}
    sentence_arg = _build_sentence_arg(offer, command, values)
    # A date always goes into the form, even if the offer has a placeholder for it.
    placeholders_cover_all = params.keys() <= offer.placeholders - {"date"}
    if placeholders_cover_all and not text_args:  # there is nothing to fill into a form
        if sentence_arg:
            return Button(label, offer.command, Args.from_names({**named_args, **sentence_arg}).to_button())
        return Button(label, offer.command, tuple(word.format_map(values) for word in offer.args.split()))
    args = {**named_args, **text_args}
    if opens_form:
        args[OPEN_FORM_FIELD] = "yes"
    is_sentence_in_input = values.get("text") in args.values()
    length_with_sentence = sum(len(value) for value in (*args.values(), *sentence_arg.values()))
    if not is_sentence_in_input and length_with_sentence <= MAX_BUTTON_ARGUMENT_LENGTH:
        args |= sentence_arg
    return Button(label, offer.command, Args.from_names(args).to_button(), form=opens_form)


def _build_sentence_arg(offer: Offer, command: Command, values: Mapping[str, str]) -> dict[str, str]:
    """Returns the argument with which a form shows the original sentence above its inputs.

    It is empty unless the command's form has something to type, and not only menus (`CHOICE_TYPES`). It is
    also empty for a command with `lists`, which opens no form if it gets no arguments: `vote` alone runs
    `votes`.
    """
    has_typed_param = any(param.takes not in CHOICE_TYPES for param in command.params)
    has_form = _takes_values(offer, command) and has_typed_param and not command.lists
    return {SENTENCE_FIELD: values["text"]} if has_form and "text" in values else {}


def _choose_value(kind: str, param: Param, command: Command, values: Mapping[str, str]) -> str:
    """Returns the sentence's value for a parameter.

    For a date, that is "new date" if the parameter moves something, "deadline" if it is a date at the end of
    a text (`Takes.WHEN`), and otherwise "date".
    """
    if kind != "date":
        return values[kind]
    if command.stored and param.is_new_time:  # it stays as typed, so “to 3pm” keeps the stored day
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
    param = _find_free_text_param(command)
    if param is None or (command.stored and param.name != "reason"):
        return {}
    is_short_field = param.takes is not Takes.TEXT and param.name not in ("text", "reason")
    if is_short_field:
        return {param.name: values["marked"]} if "marked" in values else {}
    text = values.get(f"after {command.name}") or values.get("content")
    if not text:
        return {}
    if param.is_rich_text:
        text = convert_to_markdown(ctx, text)
    return {param.name: text}


def _find_free_text_param(command: Command) -> Param | None:
    """Returns the first parameter for free text that is a reason, or is required and has no keyword."""
    for param in command.params:
        is_free_text = param.takes in FREE_TEXT_TYPES and not param.options
        is_main_text = not param.optional and not param.keyword
        if is_free_text and (param.name == "reason" or is_main_text):
            return param
    return None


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

"""The buttons for what a sentence may mean, filled with its values."""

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

_KEPT: Mapping[str, tuple[Takes, ...]] = {
    "group": (Takes.GROUP,),
    "person": (Takes.PERSON,),
    "colleague": (Takes.PERSON,),
    "organisation": (Takes.ORGANISATION,),
    "date": (Takes.PERIOD, Takes.MOMENT, Takes.WHEN),
    "link": (),
    "repeat": (),
}
"""What a proposal or a form keeps of a sentence, with the kinds of parameters that can take it."""
_FILLED: Mapping[str, tuple[Takes, ...]] = {**_KEPT, "vote": ()}
"""The same with what a command may do without."""
_SAME = {
    "own": ("group",),
    "other": ("group",),
    "address": ("person",),
    "since": ("date",),
    "until": ("date",),
    "day": ("date",),
    "call": ("group", "date", "repeat"),
    "dated": ("group", "date", "repeat"),
}
"""Placeholders that stand for one of these."""


def can_use(offer: Offer, ctx: Context, group_id: int | None = None) -> bool:
    """Whether the community has a use for it, and the reader may do it in this group or else anywhere."""
    command = ctx.commands[offer.command]
    meant = ctx.commands.get(offer.args, command) if offer.command == "help" else command
    is_in_club = ctx.tx.community.is_club and ctx.member.organisation_id is not None
    if not is_in_use(ctx.tx, meant) or (is_in_club and meant.name == "organisation"):  # there it asks to join
        return False
    actions = (offer.action,) if offer.action else command.actions
    return any(_may_do(action, ctx, group_id) for action in actions)


def _may_do(action: Action, ctx: Context, group_id: int | None) -> bool:
    if group_id and depends_on_group(action) and not depends_on_people(action):
        return ctx.is_allowed(action, Target(group_id=group_id))
    return can_be_allowed(ctx.actor, action)


def _takes_values(offer: Offer, command: Command) -> bool:
    """An offer with words of its own takes no further ones."""
    return not command.answers_questions and offer.args in ("", "{group}", "{date}", "{vote}")


def _list_kinds(values: Mapping[str, str]) -> set[str]:
    """A deadline and a new date are dates too, although only some commands can take them."""
    return {"date" if kind in ("deadline", "new date") else kind for kind in values}


def _find_params(offer: Offer, command: Command, values: Mapping[str, str]) -> dict[str, Param]:
    """The parameter for each value of the sentence."""
    if not _takes_values(offer, command):
        return {}
    found = {}
    kinds = _FILLED.keys() & _list_kinds(values)
    if "number" not in values and "vote" not in offer.placeholders:
        kinds -= {"vote"}  # it was guessed among the open votes, and the command may need a closed one
    for kind in kinds:
        fitting = (
            param
            for param in command.params
            if param.name in (kind, f"{kind}s") or param.takes in _FILLED[kind]
            if not (param.typed_only and param.takes is Takes.RHYTHM)  # “move the weekly call” sets no rhythm
        )
        if param := next(fitting, None):
            found[kind] = param
    since = next((param for param in command.params if param.name == "since"), None)
    if since and "date" in found and "until" not in values:  # “away from Friday” has no last day
        found["date"] = since
    call = next((param for param in command.params if param.name == "call"), None)
    if call and command.stored and "dated" in values:  # the form of the call on the named day
        found["dated"] = call
    return found


def list_lost(offer: Offer, command: Command, values: Mapping[str, str]) -> set[str]:
    """What the sentence names and the offer has no place for."""
    kept = {kind for name in offer.placeholders for kind in _SAME.get(name, (name,))}
    return _KEPT.keys() & _list_kinds(values) - kept - _find_params(offer, command, values).keys()


def build_button(
    offer: Offer,
    values: Mapping[str, str],
    labels: Mapping[str, str],
    ctx: Context,
    *,
    opens_form: bool = True,
) -> Button:
    """The offer with the sentence's values. If its command takes more of them, they fill in its form."""
    label = ctx.l10n.words(offer.label, meeting=ctx.tx.groups.plenary, **labels)
    if offer.command == "miss call" and "call" in labels:  # a call for all members has its own name
        label = ctx.l10n.words("Not attending: {name}", name=labels["call"])
    command = ctx.commands[offer.command]
    params = _find_params(offer, command, values)
    named = {
        param.name: _choose_value(kind, param, command, values) for kind, param in sorted(params.items())
    }
    texts = _fill_text(command, values, ctx) if _takes_values(offer, command) and opens_form else {}
    is_written = any(param.takes not in CHOICE_TYPES for param in command.params)
    has_form = _takes_values(offer, command) and is_written and not command.lists
    said = {SENTENCE_FIELD: values["text"]} if has_form and "text" in values else {}
    if params.keys() <= offer.placeholders - {"date"} and not texts:
        if said:
            return Button(label, offer.command, Args.from_names({**named, **said}).to_button())
        return Button(label, offer.command, tuple(word.format_map(values) for word in offer.args.split()))
    args = {**named, **texts, **({OPEN_FORM_FIELD: "yes"} if opens_form else {})}
    is_in_field = values.get("text") in args.values()
    size = sum(map(len, (*args.values(), *said.values())))
    if not is_in_field and size <= MAX_BUTTON_ARGUMENT_LENGTH:
        args |= said
    return Button(label, offer.command, Args.from_names(args).to_button(), form=opens_form)


def _choose_value(kind: str, param: Param, command: Command, values: Mapping[str, str]) -> str:
    if kind != "date":
        return values[kind]
    if command.stored and param.is_new_time:  # “to 3pm” keeps the stored day
        return values.get("new date", "")
    if param.takes is Takes.WHEN:  # “book the bus for 14 March by 1 February”
        return values.get("deadline") or values.get(kind, "")
    return values.get(kind, "")


def _fill_text(command: Command, values: Mapping[str, str], ctx: Context) -> dict[str, str]:
    """A text or a reason gets the whole sentence, and a short field what is quoted or follows a colon."""
    free = (p for p in command.params if p.takes in FREE_TEXT_TYPES and not p.options)
    param = next((p for p in free if p.name == "reason" or not (p.optional or p.keyword)), None)
    if param is None or (command.stored and param.name != "reason"):
        return {}
    if param.takes is not Takes.TEXT and param.name not in ("text", "reason"):
        return {param.name: values["marked"]} if "marked" in values else {}
    text = values.get(f"after {command.name}") or values.get("content")
    return {param.name: convert_to_markdown(ctx, text) if param.is_rich_text else text} if text else {}


def offer_secretariat(typed: str, l10n: Localizer) -> Button:
    """The button that passes the words on. With too many, it opens a form."""
    return l10n.button(
        "Contact the secretariat", "contact", *([typed] if len(typed) <= MAX_BUTTON_ARGUMENT_LENGTH else ())
    )


def ask_what_is_meant(buttons: Sequence[Button], typed: str, l10n: Localizer) -> Reply:
    """The guesses, and a way to reach a person."""
    title = l10n.words("What would you like to do?")
    return Reply(l10n.card(title, *buttons, offer_secretariat(typed, l10n)), refused=True)

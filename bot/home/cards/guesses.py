"""The buttons for what a sentence may mean, filled with its values."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from bot.commands.command import Command, Param, Takes
from bot.commands.context import Context
from bot.commands.proposals import EDIT
from bot.commands.rich_text import shape_words
from bot.domain.text_limits import LONGEST_ARGUMENT
from bot.home.cards.offers import Offer
from bot.phrases import Speech
from bot.requests import Args, Reply
from bot.views import Button

_MOST_GUESSES = 3
_KEPT: Mapping[str, tuple[Takes, ...]] = {
    "group": (Takes.GROUP,),
    "person": (Takes.PERSON,),
    "colleague": (Takes.PERSON,),
    "organisation": (Takes.ORGANISATION,),
    "date": (Takes.PERIOD, Takes.MOMENT, Takes.WHEN),
    "link": (),
    "repeat": (),
    "told": (Takes.TEXT, Takes.LINE),
}
"""What a proposal or a form keeps of a sentence, with the kinds of parameters that can take it."""
_FILLED: Mapping[str, tuple[Takes, ...]] = {**_KEPT, "vote": (), "reason": ()}
"""The same with what a command may do without: “I am away until Friday because of a mission”."""
_SAME = {
    "own": ("group",),
    "other": ("group",),
    "address": ("person",),
    "since": ("date",),
    "until": ("date",),
    "call": ("group", "date", "repeat"),
    "dated": ("group", "date", "repeat"),
}
"""Placeholders that stand for one of these."""


def _find_params(offer: Offer, command: Command, values: Mapping[str, str]) -> dict[str, Param]:
    """The parameter for each value of the sentence. An offer with words of its own takes no further ones."""
    if command.answers_questions or offer.args not in ("", "{group}", "{date}", "{vote}"):
        return {}
    found = {}
    kinds = _FILLED.keys() & values.keys()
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
    call = next((param for param in command.params if param.name == "call"), None)
    if call and command.stored and "dated" in values:  # the form of the call on the named day
        found["dated"] = call
    return found


def list_lost(offer: Offer, command: Command, values: Mapping[str, str]) -> set[str]:
    """What the sentence names and the offer has no place for."""
    kept = {kind for name in offer.placeholders for kind in _SAME.get(name, (name,))}
    return _KEPT.keys() & values.keys() - kept - _find_params(offer, command, values).keys()


def build_button(
    offer: Offer,
    values: Mapping[str, str],
    labels: Mapping[str, str],
    ctx: Context,
    *,
    opens_form: bool = True,
) -> Button:
    """The offer with the sentence's values. If its command takes more of them, they fill in its form."""
    label = ctx.speech.words(offer.label, meeting=ctx.tx.groups.plenary, **labels)
    command = ctx.commands[offer.command]
    if any(param.shaped for param in command.params):
        values = {**values, **{kind: shape_words(ctx, values[kind]) for kind in {"text", "told"} & {*values}}}
    params = _find_params(offer, command, values)
    named = {
        param.name: _choose_value(kind, param, command, values) for kind, param in sorted(params.items())
    }
    has_text = "told" in params or "reason" in params
    words = _fill_text(offer, command, values) if opens_form and not has_text else {}
    if params.keys() <= offer.placeholders - {"date"} and not words:
        return Button(label, offer.command, tuple(word.format_map(values) for word in offer.args.split()))
    args = Args.from_names({**named, **words, EDIT: "yes"} if opens_form else named)
    return Button(label, offer.command, args.to_button(), form=opens_form)


def _choose_value(kind: str, param: Param, command: Command, values: Mapping[str, str]) -> str:
    if kind != "date":
        return values[kind]
    if command.stored and param.moves:  # “to 3pm” keeps the stored day
        return values.get("new date", values[kind])
    if param.takes is Takes.WHEN:  # “book the bus for 14 March by 1 February”
        return values.get("deadline", values[kind])
    return values["period"] if param.takes is Takes.PERIOD else values[kind]


def _fill_text(offer: Offer, command: Command, values: Mapping[str, str]) -> dict[str, str]:
    """A long sentence as the text of something new, so that its writer need only shorten it."""
    words = values.get(f"after {command.name}") or values.get("words", "")
    is_new = not (command.answers_questions or command.stored) and offer.args in ("", "{group}")
    texts = [p for p in command.required if p.takes in _KEPT["told"] and not (p.options or p.after)]
    return {texts[0].name: words} if is_new and texts and words else {}


def offer_secretariat(typed: str, speech: Speech) -> Button:
    """The button that passes the words on. With too many, it opens a form."""
    return speech.button(
        "Write to the secretariat", "contact", *([typed] if len(typed) <= LONGEST_ARGUMENT else ())
    )


def ask_what_is_meant(buttons: Sequence[Button], typed: str, speech: Speech) -> Reply:
    """The first guesses, and a way to reach a person."""
    title = speech.words("What would you like to do?")
    return Reply(speech.card(title, *buttons[:_MOST_GUESSES], offer_secretariat(typed, speech)), refused=True)

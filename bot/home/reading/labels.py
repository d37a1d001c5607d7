"""Reads a line that is only the label of a button, in any language. It shows, opens a form or proposes.

`make texts` finds the command behind each label, and writes it to `bot/locales/labels.tsv`.
A label that has been reworded still works, because `released_labels.tsv` keeps it.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import lru_cache

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.fitting import FREE_TEXT_TYPES
from bot.commands.forms import format_form_title
from bot.commands.proposals import AGREEMENT_FIELD, OPEN_FORM_FIELD
from bot.commands.registry import Registry
from bot.domain.expecting import expect
from bot.domain.typed_words import split_normalised
from bot.facts.meetings import find_current_meeting
from bot.phrases import ButtonLabel
from bot.reading import commands, wishes
from bot.reading.intents import Intent, ParseResult, read_as_press
from bot.reading.line import Line
from bot.requests import Args, Reply
from bot.views import Button

_Words = tuple[str, ...]

_LONGEST = 12
"""In words."""
_LONGEST_QUOTE = 60
_ANY = (*FREE_TEXT_TYPES, Takes.WORD, Takes.PERSON)
_PLACEHOLDER = re.compile(r"(\{\w+\})")
_FILLED = {"{group}": (Takes.GROUP,), "{number}": (Takes.NUMBER, Takes.MEETING)}
"""The placeholders that people can fill, with the kinds of parameters that take their values."""


def read_label(line: Line) -> ParseResult | None:
    """None for a certain command or a plain wish, which keep their meaning, and for a reply in a thread."""
    ctx = line.ctx
    labels = _find_labels(line)
    if not labels or (ctx.request.answers and not ctx.request.conversation.personal):
        return None
    if _is_command(line) or _is_wish(line, labels):
        return None
    if button := _find_latest(ctx, labels):
        return read_as_press(button)
    allowed = [label for label in labels if ctx.commands[label.command].is_open_to(ctx.actor)]
    if not allowed:
        return Intent(labels[0].command, Args())  # its refusal says who may do it
    asks = line.is_question and not all(ctx.commands[label.command].hidden for label in allowed)
    if len(allowed) > 1 and (line.has_word_class("personal") or asks):
        return None  # “I can’t come” is a sentence, and the guesses know which event is next
    ready = [label for label in allowed if not _find_missing(ctx, label)]
    if not ready and line.has_word_class("personal") and find_current_meeting(ctx.tx):
        return None  # “I am here” is also the button of a call
    if not ready:
        return _explain_missing(line, expect(_find_missing(ctx, _prefer_listed(ctx, allowed)[0])))
    return _choose(line, _prefer_listed(ctx, ready))


def _prefer_listed(ctx: Context, labels: Sequence[ButtonLabel]) -> Sequence[ButtonLabel]:
    return [label for label in labels if not ctx.commands[label.command].hidden] or labels


def _is_command(line: Line) -> bool:
    """“Pause 3 days” is one. “Name a lead” only fits because its command takes any words."""
    exact = commands.read_command(line)
    if exact is None:
        return False
    loose = (exact.values[param.name] for param in exact.given_params if param.takes in _ANY)
    has_values = (
        line.has_quotes
        or bool(line.own_organisation_spans)
        or (len(line.words) == 1 and bool(exact.args.tokens))
    )
    return has_values or all(line.ctx.is_word_for("choice", "me", words) for words in loose)


def _is_wish(line: Line, labels: Sequence[ButtonLabel]) -> bool:
    """A wish has its words in any order, so that it may misread a longer label: “Record a vote”."""
    wish = wishes.read_wish(line)
    if not isinstance(wish, Intent) or line.ctx.commands[wish.command].searches:
        return False
    return len(line.words) == 1 or any(wish.command == label.command for label in labels)


@lru_cache(1)
def _index_labels(registry: Registry) -> Mapping[_Words, Sequence[ButtonLabel]]:
    """The labels by their words, in every language and for both kinds of members. Today's come first."""
    index: dict[_Words, list[ButtonLabel]] = defaultdict(list)
    for l10n in registry.localizers:
        catalogues = (l10n.catalogue, (l10n.for_people or l10n).catalogue)
        for label in l10n.list_labels():
            for text in {catalogue.gettext(label.text) for catalogue in catalogues}:
                index[_split_label(text)].append(label)
    for label in registry.localizers[0].list_released_labels():
        index[_split_label(label.text)].append(label)
    return dict(index)


def _split_label(text: str) -> _Words:
    words: list[str] = []
    for piece in _PLACEHOLDER.split(text):
        words += [piece] if piece.startswith("{") else split_normalised(piece)
    return tuple(words)


def _find_labels(line: Line) -> list[ButtonLabel]:
    """The labels with these words, one for each command. A group or a number in the line is a value."""
    if len(line.words) > _LONGEST:
        return []
    index = _index_labels(line.fitter.registry)
    found = index.get(split_normalised(line.text)) or index.get(tuple(filter(None, line.plain_words)))
    first: dict[str, ButtonLabel] = {}
    for label in found or _fill_labels(line, index):
        first.setdefault(label.command, label)
    return [*first.values()]


def _fill_labels(line: Line, index: Mapping[_Words, Sequence[ButtonLabel]]) -> Iterator[ButtonLabel]:
    for placeholder, names in (("{group}", line.groups), ("{number}", line.numbers)):
        for named in names:
            words = (
                *line.folded_words[: named.indexes.start],
                placeholder,
                *line.folded_words[named.indexes.stop :],
            )
            for label in index.get(words, ()):
                params = line.ctx.commands[label.command].params
                if param := next((p for p in params if p.takes in _FILLED[placeholder]), None):
                    yield replace(label, values={**label.values, param.name: named.value})


def _find_latest(ctx: Context, labels: Sequence[ButtonLabel]) -> Button | None:
    """The one button of the latest message with this label, unless it says “yes” to a question."""
    names = {name for label in labels for name in (label.text, ctx.l10n.catalogue.gettext(label.text))}
    named = (b for b in ctx.last_question.buttons if not names.isdisjoint(ctx.l10n.list_wordings(b.label)))
    buttons = {b for b in named if {AGREEMENT_FIELD, "yes"}.isdisjoint(b.args)}
    return buttons.pop() if len(buttons) == 1 else None


def _choose(line: Line, labels: Sequence[ButtonLabel]) -> ParseResult:
    """The only command, or a button for each."""
    ctx = line.ctx
    buttons = {button.label: button for button in (_build_button(ctx, label) for label in reversed(labels))}
    first, *others = reversed(buttons.values())
    if others:
        return Reply(ctx.l10n.card(ctx.l10n.words("Which one do you mean?"), first, *others), refused=True)
    if ctx.commands[first.command].only_shows and labels[0].values:  # it would run without a proposal
        act = line.text.strip(" ?")
        return Reply(ctx.l10n.card(ctx.l10n.words("{act}?", act=act), replace(first, label=act)))
    return read_as_press(first) if first.args else Intent(first.command, Args())


def _build_button(ctx: Context, label: ButtonLabel) -> Button:
    """If the label's values are about a thing, it takes the only one, or opens the form to choose it."""
    command = ctx.commands[label.command]
    values = dict(label.values)
    for param in command.params:
        if values.get(param.name) == "" and param.takes is not Takes.GROUP:  # a command finds its group
            options = _list_options(ctx, label, param)
            values |= {param.name: options[0]} if len(options) == 1 else {OPEN_FORM_FIELD: "yes"}
    args = Args.from_names(values).to_button()
    return Button(format_form_title(command, ctx.l10n), command.name, args, form=OPEN_FORM_FIELD in values)


def _list_options(ctx: Context, label: ButtonLabel, param: Param) -> list[str]:
    options = param.options(replace(ctx, command=ctx.commands[label.command])) if param.options else ()
    return [value for value, _ in options]


def _find_missing(ctx: Context, label: ButtonLabel) -> Param | None:
    """The thing that the command needs, if its form would not let the reader choose one.

    People do not know the numbers and codes that only buttons carry.
    """
    command = ctx.commands[label.command]
    for param in command.params:
        value = label.values.get(param.name)
        if value or (value is None and param.optional):
            continue
        is_unknown = (command.hidden or param.optional) and param.takes in (Takes.NUMBER, Takes.WORD)
        if not _list_options(ctx, label, param) and (param.options or is_unknown):
            return param
    return None


def _explain_missing(line: Line, thing: Param) -> Reply:
    """Says that there is no such thing or that only a press can name it, and offers the way to one."""
    ctx = line.ctx
    l10n = ctx.l10n
    label = l10n.excerpt(line.text, _LONGEST_QUOTE)
    source = ctx.commands.get(thing.comes_from)
    step = l10n.button("My to-do list", "home")
    if source and source.is_open_to(ctx.actor):
        step = Button(format_form_title(source, l10n), source.name, form=not source.reads)
    if not thing.options:
        title = l10n.words(
            "To use “{label}”, press the button with that name in the message where it appears", label=label
        )
        return Reply(l10n.card(title, step), refused=True)
    title = l10n.words("No options are available for “{label}” right now", label=label)
    advice = l10n.text("Select “{step}” first.", step=step.label) if step.form else None
    return Reply(l10n.card(title, advice, step), refused=True)

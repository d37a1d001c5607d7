"""Parses a line that is only the label of a button, in any language, such as “See groups”.

Such a line shows something, opens a form or asks for confirmation. `make texts` finds the command behind each
label, and writes it to `bot/locales/labels.tsv`.

A `ButtonLabel` has the text, the command, and the values that the button always carries. A *wish* is a
request that the keyword rules in `bot/reading/wishes.py` understand.

A `hidden` command is left out of the help. `line.is_question` means that the line asks something, and the
word class "personal" has “you”, “me”, “my” and “I”. The resulting `Intent` is never certain, so a command
that changes something asks first.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import lru_cache

from bot.args import Args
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
from bot.requests import Reply
from bot.views import Button

_Words = tuple[str, ...]

_MAX_LABEL_WORDS = 12
_MAX_QUOTE_LENGTH = 60
_KINDS_TAKING_ANY_WORD = (*FREE_TEXT_TYPES, Takes.WORD, Takes.PERSON)
_PLACEHOLDER = re.compile(r"(\{\w+\})")
_KINDS_BY_PLACEHOLDER = {"{group}": (Takes.GROUP,), "{number}": (Takes.NUMBER, Takes.MEETING)}
"""The placeholders that people can fill, with the kinds of parameters that take their values."""


def read_button_label(line: Line) -> ParseResult | None:
    """Returns what the button with this label does, or None if the line is no label.

    It also returns None for a clear command or wish, which keep their meaning, and for a reply in a thread.
    """
    ctx = line.ctx
    labels = _find_labels(line)
    is_in_thread = ctx.request.answers and not ctx.request.conversation.personal
    if not labels or is_in_thread:
        return None
    if _is_command(line) or _is_wish(line, labels):
        return None
    if button := _find_button_in_last_message(ctx, labels):
        return read_as_press(button)
    allowed_labels = [label for label in labels if ctx.commands[label.command].is_open_to(ctx.actor)]
    if not allowed_labels:
        return Intent(labels[0].command, Args())  # its refusal says who may do it
    return _read_allowed_labels(line, allowed_labels)


def _read_allowed_labels(line: Line, allowed_labels: Sequence[ButtonLabel]) -> ParseResult | None:
    """Chooses among the labels, or explains why none can be used now. Returns None for a sentence."""
    ctx = line.ctx
    has_listed_command = not all(ctx.commands[label.command].hidden for label in allowed_labels)
    may_be_sentence = line.has_word_class("personal") or line.is_question
    if len(allowed_labels) > 1 and has_listed_command and may_be_sentence:
        return None  # “I can’t come” is a sentence, and the guesses know which event is next
    usable_labels = [label for label in allowed_labels if not _find_unfillable_param(ctx, label)]
    if usable_labels:
        return _choose(line, _prefer_listed(ctx, usable_labels))
    if line.has_word_class("personal") and find_current_meeting(ctx.tx):
        return None  # “I am here” is the button of a call, but may be said about the meeting
    best_label = _prefer_listed(ctx, allowed_labels)[0]
    return _explain_missing(line, expect(_find_unfillable_param(ctx, best_label)))


def _prefer_listed(ctx: Context, labels: Sequence[ButtonLabel]) -> Sequence[ButtonLabel]:
    """Returns the labels whose commands are not hidden, or all of them if there are none."""
    return [label for label in labels if not ctx.commands[label.command].hidden] or labels


def _is_command(line: Line) -> bool:
    """Whether the line is really a command, as “Pause 3 days” is.

    “Name a lead” is not: it only fits because its command takes any words. Such free values only count if the
    line has quotation marks, names the sender's organisation, or is one word with an argument, or if they are
    just “me”.
    """
    attempt = commands.read_command(line)
    if attempt is None:
        return False
    free_values = (
        attempt.values[param.name] for param in attempt.given_params if param.takes in _KINDS_TAKING_ANY_WORD
    )
    has_values = (
        line.has_quotes
        or bool(line.own_organisation_spans)
        or (len(line.words) == 1 and bool(attempt.args.tokens))
    )
    return has_values or all(line.ctx.is_word_for("choice", "me", words) for words in free_values)


def _is_wish(line: Line, labels: Sequence[ButtonLabel]) -> bool:
    """Whether the line should be left to the keyword rules.

    They ignore the order of words, and so may misread a longer label such as “Record a vote”. They win only
    if the line is one word, or if they agree with a label.
    """
    wish = wishes.read_wish(line)
    if not isinstance(wish, Intent) or line.ctx.commands[wish.command].searches:
        return False
    return len(line.words) == 1 or any(wish.command == label.command for label in labels)


@lru_cache(1)
def _index_labels(registry: Registry) -> Mapping[_Words, Sequence[ButtonLabel]]:
    """Returns the labels by their words.

    It covers every language, both for communities of organisations and for those of people.
    """
    index: dict[_Words, list[ButtonLabel]] = defaultdict(list)
    for l10n in registry.localizers:
        # `for_people` is the wording for clubs, if the language has one.
        catalogues = (l10n.catalogue, (l10n.for_people or l10n).catalogue)
        for label in l10n.list_labels():
            for text in {catalogue.gettext(label.text) for catalogue in catalogues}:
                index[_split_label(text)].append(label)
    return dict(index)


def _split_label(text: str) -> _Words:
    """Splits a label into normalised words. A placeholder such as `{group}` stays one word."""
    words: list[str] = []
    for piece in _PLACEHOLDER.split(text):
        if piece.startswith("{"):
            words.append(piece)
        else:
            words += split_normalised(piece)
    return tuple(words)


def _find_labels(line: Line) -> list[ButtonLabel]:
    """Returns the labels with the line's words, one for each command."""
    if len(line.words) > _MAX_LABEL_WORDS:
        return []
    index = _index_labels(line.fitter.registry)
    exact_matches = index.get(split_normalised(line.text)) or index.get(tuple(line.content_words))
    label_by_command: dict[str, ButtonLabel] = {}
    for label in exact_matches or _fill_labels(line, index):
        label_by_command.setdefault(label.command, label)
    return [*label_by_command.values()]


def _fill_labels(line: Line, index: Mapping[_Words, Sequence[ButtonLabel]]) -> Iterator[ButtonLabel]:
    """Yields the labels that match if a group or a number in the line fills their placeholder."""
    for placeholder, names in (("{group}", line.groups), ("{number}", line.numbers)):
        for named in names:
            words = (
                *line.folded_words[: named.indexes.start],
                placeholder,
                *line.folded_words[named.indexes.stop :],
            )
            for label in index.get(words, ()):
                params = line.ctx.commands[label.command].params
                param = next((p for p in params if p.takes in _KINDS_BY_PLACEHOLDER[placeholder]), None)
                if param:
                    yield replace(label, values={**label.values, param.name: named.value})


def _find_button_in_last_message(ctx: Context, labels: Sequence[ButtonLabel]) -> Button | None:
    """Returns the button of the last private message that has one of these labels, if there is exactly one.

    Buttons that confirm a question are left out.
    """
    names = {name for label in labels for name in (label.text, ctx.l10n.catalogue.gettext(label.text))}
    matching_buttons = (b for b in ctx.last_question.buttons if b.label in names)
    confirming_args = {AGREEMENT_FIELD, "yes"}
    buttons = {b for b in matching_buttons if confirming_args.isdisjoint(b.args)}
    return buttons.pop() if len(buttons) == 1 else None


def _choose(line: Line, labels: Sequence[ButtonLabel]) -> ParseResult:
    """Returns the intent if the labels lead to one command, or else asks with a button for each."""
    ctx = line.ctx
    # Reversed twice, so that the earlier of two buttons with the same label is kept.
    buttons = {button.label: button for button in (_build_button(ctx, label) for label in reversed(labels))}
    first, *others = reversed(buttons.values())
    if others:
        return Reply(ctx.l10n.card(ctx.l10n.words("Which one do you mean?"), first, *others), refused=True)
    if ctx.commands[first.command].only_shows and labels[0].values:
        # A command that `only_shows` stores no more than a preview or a link, so the runner would not ask
        # before it runs. The question is therefore asked here.
        act = line.text.strip(" ?")
        return Reply(ctx.l10n.card(ctx.l10n.words("{act}?", act=act), replace(first, label=act)))
    return read_as_press(first) if first.args else Intent(first.command, Args())


def _build_button(ctx: Context, label: ButtonLabel) -> Button:
    """Builds the button for a label.

    An empty value in the label means that a thing must be chosen. The button takes the only option, or opens
    the form.
    """
    command = ctx.commands[label.command]
    values = dict(label.values)
    for param in command.params:
        if values.get(param.name) == "" and param.takes is not Takes.GROUP:  # a command finds its group
            options = _list_options(ctx, label, param)
            if len(options) == 1:
                values[param.name] = options[0]
            else:
                values[OPEN_FORM_FIELD] = "yes"
    args = Args.from_names(values).to_button()
    return Button(format_form_title(command, ctx.l10n), command.name, args, form=OPEN_FORM_FIELD in values)


def _list_options(ctx: Context, label: ButtonLabel, param: Param) -> list[str]:
    options = param.options(replace(ctx, command=ctx.commands[label.command])) if param.options else ()
    return [value for value, _ in options]


def _find_unfillable_param(ctx: Context, label: ButtonLabel) -> Param | None:
    """Returns a parameter that the command needs, but for which its form would offer no choice.

    People do not know the numbers and codes that only buttons carry.
    """
    command = ctx.commands[label.command]
    for param in command.params:
        value = label.values.get(param.name)  # "" if it must be chosen, None if the button has no such value
        if value or (value is None and param.optional):
            continue
        # If such a number or code has no menu, only a button can supply it.
        is_button_only = (command.hidden or param.optional) and param.takes in (Takes.NUMBER, Takes.WORD)
        if not _list_options(ctx, label, param) and (param.options or is_button_only):
            return param
    return None


def _explain_missing(line: Line, param: Param) -> Reply:
    """Explains that `param` has no options or can only come from a button, and offers a next step."""
    ctx = line.ctx
    l10n = ctx.l10n
    label = l10n.excerpt(line.text, _MAX_QUOTE_LENGTH)
    source_command = ctx.commands.get(param.comes_from)  # it creates or lists the missing things
    next_button = l10n.button("My to-do list", "home")
    if source_command and source_command.is_open_to(ctx.actor):
        next_button = Button(
            format_form_title(source_command, l10n), source_command.name, form=not source_command.reads
        )
    if not param.options:
        title = l10n.words(
            "To use “{label}”, press the button with that name in the message where it appears", label=label
        )
        return Reply(l10n.card(title, next_button), refused=True)
    title = l10n.words("No options are available for “{label}” right now", label=label)
    advice = l10n.text("Select “{step}” first.", step=next_button.label) if next_button.form else None
    return Reply(l10n.card(title, advice, next_button), refused=True)

"""Asks the questions of a form, one by one."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Protocol, assert_never

from adapters.chat.form_values import is_folded
from adapters.terminal.directives import Directive
from adapters.terminal.entries import Fragment, Look, Row
from adapters.terminal.render import flow_choices, render_number
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import fold_text, read_number
from bot.phrases import Localizer
from bot.views import Button, Choice, Form, Input, Line, Paragraph, Ranking, Several, ranking_field

NOTHING = "-"
"""The answer that empties an input."""
GAP = "."
"""Stands for an empty line within a text, because a real one ends it."""
_HOW_TO_LEAVE = phrase("To exit the form, type {line}", line=Directive.CANCEL)
Answers = dict[str, str]


class Dialogue(Protocol):
    """The person who fills in the form."""

    def show_question(self, rows: Sequence[Row], labels: Sequence[str]) -> None:
        """`labels` are the numbered choices in the rows."""

    def show_refusal(self, refusal: Refusal) -> None: ...

    async def read_answer(self) -> str: ...


@dataclass(slots=True)
class FormFiller:
    form: Form
    dialogue: Dialogue
    l10n: Localizer
    answers: Answers = field(init=False)

    def __post_init__(self) -> None:
        self.answers = {name: text for one in self.form.inputs for name, text in _list_defaults(one).items()}

    async def fill_in(self, refused: str = "") -> Answers | Button | None:
        """Returns the answers, or another button that was pressed, or None after *Cancel*.

        If the form comes back because of one input, only this `refused` one is asked again.
        """
        folded = [one for one in self.form.inputs if is_folded(self.form, one)]
        usual = [one for one in self.form.inputs if one not in folded]
        questions = [one for one in self.form.inputs if one.name == refused] or usual
        while True:
            for question in questions:
                await self._ask(question)
            more = {self.l10n.words("More options"): folded, self.l10n.words("Edit answers"): usual}
            choices: dict[str, Answers | Button | list[Input] | None] = {
                self.form.submit: self.answers,
                **{button.label: button for button in self.form.others},
                **{label: inputs for label, inputs in more.items() if inputs},
                self.l10n.words("Cancel"): None,
            }
            choice = choices[await self._choose(list(choices))]
            if not isinstance(choice, list):
                return choice
            questions = choice

    async def _choose(self, labels: Sequence[str]) -> str:
        self.dialogue.show_question(_render_choices(labels), labels)
        while True:
            try:
                return labels[_find_choice(await self.dialogue.read_answer(), labels)]
            except Refusal as refusal:
                self.dialogue.show_refusal(refusal)

    async def _ask(self, question: Input) -> None:
        if isinstance(question, Choice) and len(question.options) == 1 and not question.optional:
            self._choose_only_option(question)
            return
        labels = [] if isinstance(question, Line | Paragraph) else [label for _, label in question.options]
        optional = f" ({self.l10n.words('optional')})" if question.optional else ""
        title = (Fragment(Look.STRONG, question.label), Fragment(Look.MUTED, optional))
        hints = [(Fragment(Look.MUTED, hint),) for hint in self._list_hints(question) if hint]
        self.dialogue.show_question([title, *_render_choices(labels), *hints], labels)
        while True:
            try:
                self.answers |= await self._read_answer(question)
                return
            except Refusal as refusal:
                self.dialogue.show_refusal(refusal)

    def _choose_only_option(self, question: Choice) -> None:
        value, label = question.options[0]
        self.answers[question.name] = value
        title = (Fragment(Look.STRONG, question.label), Fragment(Look.PLAIN, f" · {label}"))
        self.dialogue.show_question([title], [])

    def _list_hints(self, question: Input) -> list[str]:
        l10n = self.l10n
        hints = [question.hint]
        match question:
            case Paragraph():
                hints.append(
                    l10n.words(
                        "Enter an empty line to finish. "
                        "To start a new paragraph, enter a line with only a full stop (.)."
                    )
                )
            case Several():
                hints.append(l10n.words("Type one or more numbers, for example: 1 3"))
            case Ranking():
                hints.append(
                    l10n.words(
                        "Type the numbers in order of preference, with = for a tie. For example: 2 1=3"
                    )
                )
        if current := self._describe_answer(question):
            hints.append(l10n.words("Press Enter to keep the current answer: {answer}", answer=current))
        if current and question.optional:
            hints.append(l10n.words("Type - to clear the answer."))
        return hints

    def _describe_answer(self, question: Input) -> str:
        match question:
            case Line() | Paragraph():
                return self.answers[question.name]
            case Choice():
                return dict(question.options).get(self.answers[question.name], "")
            case Several():
                chosen = self.answers[question.name].split(",")
                return ", ".join(label for value, label in question.options if value in chosen)
            case Ranking():
                places = (
                    (self.answers[ranking_field(question.name, v)], label) for v, label in question.options
                )
                return ", ".join(f"{label} ({place})" for place, label in places if place)

    async def _read_answer(self, question: Input) -> Answers:
        """The fields that the answer changes."""
        typed = await self.dialogue.read_answer()
        is_kept = not typed.strip()
        is_removed = typed.strip() == NOTHING
        if not question.optional and (is_removed or (is_kept and not self._describe_answer(question))):
            raise Refusal("An answer is required.", remedy=_HOW_TO_LEAVE)
        if is_kept:
            return {}
        if is_removed:
            return dict.fromkeys(_list_defaults(question), "")
        if isinstance(question, Paragraph):
            lines = [typed]
            while (line := await self.dialogue.read_answer()).strip():
                lines.append("" if line.strip() == GAP else line)
            typed = "\n".join(lines)
        return _read_fields(question, typed)


def _list_defaults(question: Input) -> Answers:
    match question:
        case Line() | Paragraph():
            return {question.name: question.value}
        case Choice():
            return {question.name: question.value if question.value in dict(question.options) else ""}
        case Several():
            return {
                question.name: ",".join(value for value, _ in question.options if value in question.values)
            }
        case Ranking():
            places = dict(question.places)
            return {
                ranking_field(question.name, value): places.get(value, "") for value, _ in question.options
            }
        case _:
            assert_never(question)


def _read_fields(question: Input, typed: str) -> Answers:
    if isinstance(question, Line | Paragraph):
        return {question.name: typed}
    values = [value for value, _ in question.options]
    labels = [label for _, label in question.options]
    match question:
        case Choice():
            return {question.name: values[_find_choice(typed, labels)]}
        case Several():
            chosen = {_find_numbered(word, labels) for word in _split_numbers(typed)}
            return {question.name: ",".join(values[index] for index in sorted(chosen))}
        case Ranking():
            places = _read_places(typed, labels)
            return {
                ranking_field(question.name, value): places.get(at, "") for at, value in enumerate(values)
            }


def _read_places(typed: str, labels: Sequence[str]) -> dict[int, str]:
    """The place of each option that an order such as “2 1=3” names, by the option's index."""
    places: dict[int, str] = {}
    joined = "=".join(part.strip() for part in typed.split("="))
    for place, equals in enumerate(_split_numbers(joined), 1):
        for word in equals.split("="):
            index = _find_numbered(word, labels)
            if index in places:
                raise Refusal("Number {number} appears twice.", number=word)
            places[index] = str(place)
    return places


def _split_numbers(typed: str) -> list[str]:
    return re.findall(r"[^\s,>]+", typed) or [typed]


def _find_choice(typed: str, labels: Sequence[str]) -> int:
    """The index of the choice with this number or this label. A number is never read as a label."""
    named = [at for at, label in enumerate(labels) if fold_text(label) == fold_text(typed.strip())]
    is_named = len(named) == 1 and not typed.strip().isdecimal()
    return named[0] if is_named else _find_numbered(typed.strip(), labels)


def _find_numbered(word: str, labels: Sequence[str]) -> int:
    number = read_number(word)
    if not number or number > len(labels):
        raise Refusal("Type a number from 1 to {last}.", last=len(labels), remedy=_HOW_TO_LEAVE)
    return number - 1


def _render_choices(labels: Sequence[str]) -> list[Row]:
    return flow_choices(render_number(number, label) for number, label in enumerate(labels, 1))

"""Renders the inputs of a form."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import assert_never

from adapters.chat import ranking
from adapters.chat.form_values import is_folded
from adapters.chat.pickers import PERSON_PICKER_SUFFIX, build_text_box, describe_requirement, list_pickers
from adapters.teams.button_data import INPUT
from adapters.teams.lines import Block, render_heading
from adapters.teams.markdown import can_escape, write_line
from adapters.teams.spans import SpanWriter
from bot.domain.prose import Run
from bot.phrases import Localizer
from bot.views import NO_OPINION, Choice, Form, Input, Line, Paragraph, Ranking, Several, ranking_field

FEW_CHOICES = 3
MANY_CHOICES = 12  # with more choices, people can search by typing
MOST_PLACES = 200  # in all ranking lists of a form; each takes 30 bytes of the card
FOLDED = "folded"
"""The id of the container with the inputs that few people need."""
_DIRECTORY = {"type": "Data.Query", "dataset": "graph.microsoft.com/users"}


def render_inputs(form: Form, writer: SpanWriter, l10n: Localizer) -> list[Block]:
    ranked = [field for field in form.inputs if isinstance(field, Ranking) and field.no_opinion]
    lists = sum(len(field.options) ** 2 for field in ranked) <= MOST_PLACES
    inputs = _Inputs(writer, l10n, lists=lists)
    rare = [field for field in form.inputs if is_folded(form, field)]
    blocks = [block for field in form.inputs if field not in rare for block in inputs.render(field)]
    if not rare:
        return blocks
    toggle = {
        "type": "Action.ToggleVisibility",
        "title": l10n.words("More"),
        "targetElements": [FOLDED],
    }
    items = [block for field in rare for block in inputs.render(field)]
    folded = {"type": "Container", "id": FOLDED, "isVisible": False, "items": items}
    return [*blocks, {"type": "ActionSet", "actions": [toggle]}, folded]


def list_defaults(form: Form, l10n: Localizer) -> dict[str, str]:
    """Default values for a submitted form, because some clients leave out empty inputs."""
    fields: dict[str, str] = {}
    for field in form.inputs:
        if isinstance(field, Ranking):
            fields |= {ranking_field(field.name, value): "" for value, _ in field.options}
        else:
            fields[field.name] = ""
        if isinstance(field, Line):
            fields |= {picker.name: "" for picker in list_pickers(field, l10n)}
    return fields


class _Inputs:
    """Renders the inputs of a form. `lists` says whether there is space for lists of places."""

    def __init__(self, writer: SpanWriter, l10n: Localizer, *, lists: bool) -> None:
        self._writer = writer
        self._l10n = l10n
        self._lists = lists

    def render(self, field: Input) -> list[Block]:
        match field:
            case Line() if field.holds:
                words = self.render(build_text_box(field, self._l10n))
                hint = self._render_hint(describe_requirement(field, self._l10n))
                return [self._render_pickers(field), *words, *hint]
            case Line():
                # An input of one line would lose the line breaks of a stored text.
                shape = {"isMultiline": True} if "\n" in field.value else {}
                return [{"type": "Input.Text", **self._describe(field), **shape, "value": field.value}]
            case Paragraph():
                shape = {"isMultiline": True}  # with `maxLength`, Teams would silently cut a pasted text
                return [{"type": "Input.Text", **self._describe(field), **shape, "value": field.value}]
            case Choice(options=options):
                chosen = field.value if any(field.value == value for value, _ in options) else ""
                style = "filtered" if len(options) > MANY_CHOICES else "compact"
                if len(options) <= FEW_CHOICES and not (chosen or field.optional or field.hint):
                    style = "expanded"  # one press instead of two
                return [render_choices(self._describe(field), options, chosen, style=style)]
            case Several(options=options):
                chosen = ",".join(value for value, _ in options if value in field.values)
                boxes = {
                    "style": "compact" if field.menu else "expanded",
                    "isMultiSelect": True,
                    "wrap": True,
                }
                described = self._describe(replace(field, label=field.heading, hint=field.menu))
                return [render_choices(described, options, chosen, **boxes), *self._render_hint(field.hint)]
            case Ranking():
                return self._render_ranking(field)
            case _:
                assert_never(field)

    def _render_pickers(self, field: Line) -> Block:
        """The pickers of a value, next to each other. They may stay empty, because people can use words."""
        columns = []
        for picker in list_pickers(field, self._l10n):
            item = {
                "type": f"Input.{picker.kind.title()}",
                "id": f"{INPUT}{picker.name}",
                "label": picker.label,
            }
            if picker.value:
                item["value"] = picker.value
            columns.append({"type": "Column", "width": 3 if picker.kind == "date" else 2, "items": [item]})
        if columns:
            return {"type": "ColumnSet", "columns": columns}
        people = {
            "id": f"{INPUT}{field.name}{PERSON_PICKER_SUFFIX}",
            "label": field.label,
            "choices.data": _DIRECTORY,
        }
        return {"type": "Input.ChoiceSet", **people, "choices": []}

    def _describe(self, field: Input) -> Block:
        block: Block = {"id": f"{INPUT}{field.name}", "label": field.label or " "}
        if field.hint:
            block["placeholder"] = field.hint
        if not field.optional:
            block |= {"isRequired": True, "errorMessage": self._l10n.words("This field is required.")}
        return block

    def _render_hint(self, words: str) -> list[Block]:
        return (
            self._writer.render_paragraphs((words,), self._l10n.language, {"isSubtle": True}) if words else []
        )

    def _render_ranking(self, field: Ranking) -> list[Block]:
        """Renders a heading and an optional input for each option.

        Number fields are small and easy to use on phones. Lists can name “no opinion” in words, but need more
        space.
        """
        lists, places = self._lists and field.no_opinion, ranking.get_initial_ranks(field)
        blocks = [
            *render_heading(self._writer.list_runs((field.label,), self._l10n.language), "Medium"),
            *self._render_hint(field.hint if lists else ranking.format_number_fields_hint(field, self._l10n)),
        ]
        offered = ranking.list_rank_choices(field, self._l10n) if lists else ()
        for value, label in field.options:
            block = {"id": f"{INPUT}{ranking_field(field.name, value)}", "label": label or value or " "}
            place = places.get(value, ranking.UNRANKED_VALUE)
            blocks.append(
                render_choices(block, offered, place, style="compact")
                if lists
                else _render_number(field, block, place)
            )
        return blocks


def _render_number(field: Ranking, block: Block, place: str) -> Block:
    """Zero means “no opinion”, if that is allowed."""
    least = int(ranking.NO_OPINION_NUMBER) if field.no_opinion else 1
    number: Block = {"type": "Input.Number", **block, "min": least, "max": len(field.options)}
    if place != ranking.UNRANKED_VALUE:
        number["value"] = least if place == NO_OPINION else int(place)
    return number


def render_choices(block: Block, options: Iterable[tuple[str, str]], chosen: str, **more: object) -> Block:
    """Radio buttons and checkboxes read Markdown on some clients. Titles with markup get a menu instead."""
    titles = [(value, label or value) for value, label in options]
    if more["style"] == "expanded":
        if all(_is_plain(title) for _, title in titles):
            titles = [(value, write_line([Run(title)]) or " ") for value, title in titles]
        else:
            more["style"] = "compact"
    choices = [{"title": title, "value": value} for value, title in titles]
    return {"type": "Input.ChoiceSet", **block, **more, "choices": choices, "value": chosen}


def _is_plain(title: str) -> bool:
    return can_escape([Run(title)]) and "\\" not in write_line([Run(title)])

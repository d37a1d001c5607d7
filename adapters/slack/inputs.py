"""Renders the inputs of a form as the blocks of a Slack modal, and checks them against Slack's limits.

A `Paragraph` that is `shaped` contains Markdown, and gets Slack's rich text editor. A `Line` that `holds` a
person, a date or a time gets pickers, with a text box below them. Rarely used (“folded”) inputs are hidden
behind a *More* button.
"""

from __future__ import annotations

import json
from collections.abc import Iterable
from dataclasses import replace
from typing import assert_never

from adapters.chat import form_values, ranking
from adapters.chat.pickers import build_text_box, describe_requirement
from adapters.slack.buttons import MAX_OPTION_VALUE_LENGTH
from adapters.slack.editable_text import render_editable_text
from adapters.slack.folding import fold_blocks
from adapters.slack.pickers import render_pickers
from adapters.slack.rich_text import read_rich_text
from adapters.slack.shortening import MAX_LABEL_LENGTH, MAX_RICH_TEXT_PARTS, MAX_SECTIONS, MESSAGE_CAPACITY
from adapters.slack.spans import EMPTY_PLACEHOLDER, Json, render_context, render_label, render_plain_text
from adapters.text.card_text import shorten_text
from bot.domain.markdown_writing import write_markdown
from bot.phrases import Localizer
from bot.views import NO_OPINION, Choice, Form, Input, Line, Paragraph, Ranking, Several, ranking_field

MAX_INPUT_LABEL_LENGTH = 2000
MAX_PLAIN_INPUT_LENGTH = 3000
MAX_RICH_INPUT_LENGTH = MESSAGE_CAPACITY.characters
"""Slack documents no limit, but uses the same editor as for messages."""
MAX_RICH_INPUT_JSON_LENGTH = 150_000  # a whole modal may have 250 KB
MAX_BLOCK_ID_LENGTH = 255
MAX_VISIBLE_OPTIONS = 10  # radio buttons or checkboxes; more options become a menu
MAX_OPTIONS_PER_GROUP = 100
MAX_OPTION_GROUPS = 10
MAX_PRESELECTED_OPTIONS = 100
MAX_RANKING_MENUS = 20
"""A ranking with more options gets number fields, because each option's menu contains every rank."""


def would_lose_text(field: Input, l10n: Localizer) -> bool:
    """Whether the input cannot hold the text to edit, so that saving it could lose a part."""
    if isinstance(field, Paragraph) and field.shaped:
        lines = l10n.prose(field.value).lines
        # A text above `field.limit` has just been typed into this input, and is shown again so that the
        # writer can shorten it.
        return MAX_RICH_INPUT_LENGTH < len(field.value) <= field.limit or _has_too_many_parts(
            render_editable_text(lines)
        )
    return isinstance(field, Line | Paragraph) and len(field.value) > MAX_PLAIN_INPUT_LENGTH


def _has_too_many_parts(rich_text: Json) -> bool:
    """Whether a rich text block exceeds one of Slack's limits on its elements or its size."""
    parts = rich_text["elements"]
    sections = [*parts, *(item for part in parts for item in part["elements"] if "elements" in item)]
    is_crowded = any(len(section["elements"]) > MAX_RICH_TEXT_PARTS for section in sections)
    return is_crowded or len(parts) > MAX_SECTIONS or len(json.dumps(rich_text)) > MAX_RICH_INPUT_JSON_LENGTH


def can_show_all_options(field: Input) -> bool:
    """Whether Slack accepts every option of the input, and all that are already selected."""
    match field:
        case Several(options=options, values=values):
            return len(_render_options(options)) == len(options) and len(values) <= MAX_PRESELECTED_OPTIONS
        case Ranking(name=name, options=options):
            return all(len(ranking_field(name, value)) <= MAX_BLOCK_ID_LENGTH for value, _ in options)
        case Line() | Paragraph() | Choice():
            return True
        case _:
            assert_never(field)


def predict_untouched(field: Input, l10n: Localizer) -> str:
    """Returns the value that we will read from an input if nobody touches it.

    Rich text may come back as different Markdown, for example in its lists.
    """
    if isinstance(field, Paragraph) and field.shaped:
        return write_markdown(read_rich_text(render_editable_text(l10n.prose(field.value).lines)))
    return form_values.predict_untouched_value(field)


def list_hidden_inputs(form: Form, l10n: Localizer) -> list[Input]:
    """Returns the inputs behind *More*.

    Only empty ones qualify, because Slack sends no value for a hidden input.
    """
    folded_inputs = (field for field in form.inputs if form_values.is_folded(form, field))
    return [field for field in folded_inputs if not predict_untouched(field, l10n)]


def render_inputs(form: Form, l10n: Localizer) -> list[Json]:
    """Returns the blocks of all inputs, with the rarely used ones last, behind *More* if they fit into it."""
    hidden_inputs = list_hidden_inputs(form, l10n)
    ordered_inputs = sorted(form.inputs, key=lambda field: form_values.is_folded(form, field))
    visible_blocks = [
        block for field in ordered_inputs if field not in hidden_inputs for block in render_input(field, l10n)
    ]
    hidden_blocks = [block for field in hidden_inputs for block in render_input(field, l10n)]
    more_button = fold_blocks(hidden_blocks, l10n.words("More")) if hidden_blocks else None
    return [*visible_blocks, more_button] if more_button else [*visible_blocks, *hidden_blocks]


def render_input(field: Input, l10n: Localizer) -> list[Json]:
    """Returns the blocks of one input; none for a choice without options."""
    match field:
        case Line() if field.holds:
            picker_blocks = [_render_block(*picker) for picker in render_pickers(field, l10n)]
            hint = f"{describe_requirement(field, l10n)} {field.hint}".strip()
            return [*picker_blocks, *render_input(replace(build_text_box(field, l10n), hint=hint), l10n)]
        case Line():
            element: Json = {"type": "plain_text_input"}
            value = field.value
        case Paragraph(shaped=True):  # a plain input takes 3,000 characters, and has no lists
            lines = l10n.prose(field.value).lines
            element = {
                "type": "rich_text_input",
                **({"initial_value": render_editable_text(lines)} if lines else {}),
            }
            return [_render_block(field, element)]
        case Paragraph():
            max_length = min(max(field.limit, len(field.value), 1), MAX_PLAIN_INPUT_LENGTH)
            element = {"type": "plain_text_input", "multiline": True, "max_length": max_length}
            value = field.value
        case Choice() | Several():
            options = _render_options(field.options)
            return [_render_block(field, _render_choice(field, options))] if options else []
        case Ranking():
            return _render_ranking(field, l10n)
        case _:
            assert_never(field)
    if value:
        element["initial_value"] = value
    return [_render_block(field, element)]


def _render_block(field: Input, element: Json) -> Json:
    block: Json = {
        "type": "input",
        "block_id": field.name,
        "label": render_plain_text(field.label, MAX_INPUT_LABEL_LENGTH),
        "element": {**element, "action_id": field.name},
        "optional": field.optional,
    }
    if field.hint.strip():
        block["hint"] = render_plain_text(field.hint, MAX_INPUT_LABEL_LENGTH)
    return block


def _render_options(options: Iterable[tuple[str, str]]) -> list[Json]:
    """Renders (value, label) pairs, without duplicates and without those that exceed Slack's limits."""
    labels_by_value = {value: label for value, label in options if 0 < len(value) <= MAX_OPTION_VALUE_LENGTH}
    return [_render_option(*option) for option in labels_by_value.items()][
        : MAX_OPTION_GROUPS * MAX_OPTIONS_PER_GROUP
    ]


def _render_option(value: str, label: str) -> Json:
    """Renders one option. A long label continues in the description below it."""
    option: Json = {"text": render_plain_text(label, MAX_LABEL_LENGTH), "value": value}
    if len(label) > MAX_LABEL_LENGTH:
        # The shortened label ends with an ellipsis, which the - 1 leaves out.
        rest = label[len(option["text"]["text"]) - 1 :].strip()
        option["description"] = render_plain_text(f"…{rest}", MAX_LABEL_LENGTH)
    return option


def _render_choice(field: Choice | Several, options: list[Json]) -> Json:
    """Renders a few options as radio buttons or checkboxes, and many as a menu, if necessary in groups.

    A single choice that already has a value is a menu too, because most people keep that value.
    """
    is_single = isinstance(field, Choice)
    prefers_menu = field.value if isinstance(field, Choice) else field.menu
    if len(options) <= MAX_VISIBLE_OPTIONS and not prefers_menu:
        element: Json = {"type": "radio_buttons" if is_single else "checkboxes", "options": options}
    else:
        element = {"type": "static_select" if is_single else "multi_static_select", **_group_options(options)}
    if isinstance(field, Several) and field.menu:
        element["placeholder"] = render_plain_text(field.menu, MAX_LABEL_LENGTH)
    values = (field.value,) if isinstance(field, Choice) else field.values
    if selected_options := [option for option in options if option["value"] in values]:
        element |= (
            {"initial_option": selected_options[0]} if is_single else {"initial_options": selected_options}
        )
    return element


def _group_options(options: list[Json]) -> Json:
    if len(options) <= MAX_OPTIONS_PER_GROUP:
        return {"options": options}
    groups = [
        options[start : start + MAX_OPTIONS_PER_GROUP]
        for start in range(0, len(options), MAX_OPTIONS_PER_GROUP)
    ]
    return {"option_groups": [_render_group(group) for group in groups]}


def _render_ranking(field: Ranking, l10n: Localizer) -> list[Json]:
    """Renders a menu of ranks for each option, or number fields if there are many options."""
    uses_menus, ranks = len(field.options) <= MAX_RANKING_MENUS, ranking.get_initial_ranks(field)
    hint = field.hint if uses_menus else ranking.format_number_fields_hint(field, l10n)
    options = _render_options(ranking.list_rank_choices(field, l10n)) if uses_menus else []
    blocks = [render_label(field.label), *([render_context(hint)] if hint.strip() else [])]
    for value, label in field.options:
        rank = ranks.get(value, ranking.UNRANKED_VALUE)
        element = _render_rank_menu(options, rank) if uses_menus else _render_rank_number(field, rank)
        # A menu has an entry for “not ranked”, so only a number field needs to be optional.
        blocks.append(
            _render_block(Line(ranking_field(field.name, value), label, optional=not uses_menus), element)
        )
    return blocks


def _render_rank_menu(options: list[Json], rank: str) -> Json:
    selected_option = next(option for option in options if option["value"] == rank)
    return {"type": "static_select", "options": options, "initial_option": selected_option}


def _render_rank_number(field: Ranking, rank: str) -> Json:
    min_value = ranking.NO_OPINION_NUMBER if field.no_opinion else "1"
    element: Json = {
        "type": "number_input",
        "is_decimal_allowed": False,
        "min_value": min_value,
        "max_value": str(len(field.options)),
    }
    if rank != ranking.UNRANKED_VALUE:
        element["initial_value"] = ranking.NO_OPINION_NUMBER if rank == NO_OPINION else rank
    return element


def _render_group(options: list[Json]) -> Json:
    """Labels a group of options with its first and last label."""
    max_length = MAX_LABEL_LENGTH // 2 - 2
    first, last = (shorten_text(options[index]["text"]["text"], max_length) for index in (0, -1))
    return {
        "label": render_plain_text(f"{first} {EMPTY_PLACEHOLDER} {last}", MAX_LABEL_LENGTH),
        "options": options,
    }

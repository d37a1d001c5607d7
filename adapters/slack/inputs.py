"""Renders the inputs of a form as the blocks of a Slack modal, and checks them against Slack's limits.

There are five kinds of input:

- A `Line` is one line of text. If it `holds` a person, a date or a time, it gets pickers, with a text box
  below them.
- A `Paragraph` has several lines. If it is `shaped`, it contains Markdown, and gets Slack's rich text editor.
  `l10n.prose` parses that Markdown.
- A `Choice` takes one of its options, and `Several` takes any number.
- A `Ranking` takes a rank for each option. `ranking_field` returns the name under which that rank is
  submitted.

Rarely used (“folded”) inputs come last, and the empty ones among them are hidden behind a *More* button.
"""

import json
from collections.abc import Iterable
from dataclasses import replace
from typing import assert_never

from adapters.chat import form_values, ranking
from adapters.chat.pickers import build_text_box, describe_requirement
from adapters.slack.buttons import MAX_OPTION_VALUE_LENGTH
from adapters.slack.editable_text import render_editable_text
from adapters.slack.folding import fold_blocks
from adapters.slack.menus import MAX_OPTIONS_PER_GROUP, render_multiple_menu, render_single_menu
from adapters.slack.pickers import render_pickers
from adapters.slack.rich_text import read_rich_text
from adapters.slack.shortening import MAX_LABEL_LENGTH, MAX_RICH_TEXT_PARTS, MAX_SECTIONS, MESSAGE_CAPACITY
from adapters.slack.spans import Json, render_context, render_label, render_plain_text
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
        was_just_typed = len(field.value) > field.limit
        is_too_long = len(field.value) > MAX_RICH_INPUT_LENGTH and not was_just_typed
        return is_too_long or _has_too_many_parts(render_editable_text(lines))
    return isinstance(field, Line | Paragraph) and len(field.value) > MAX_PLAIN_INPUT_LENGTH


def _has_too_many_parts(rich_text: Json) -> bool:
    """Whether a rich text block exceeds one of Slack's limits on its elements or its size."""
    parts = rich_text["elements"]
    list_items = [item for part in parts for item in part["elements"] if "elements" in item]
    sections = [*parts, *list_items]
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
    """Returns the folded inputs that are hidden behind *More*.

    Only empty ones qualify, because Slack sends no value for a hidden input.
    """
    folded_inputs = (field for field in form.inputs if form_values.is_folded(form, field))
    return [field for field in folded_inputs if not predict_untouched(field, l10n)]


def render_inputs(form: Form, l10n: Localizer) -> list[Json]:
    """Returns the blocks of all inputs, with the folded ones last.

    The *More* button stores the hidden blocks in its value. If they are too long for that, they are shown
    too.
    """
    hidden_inputs = list_hidden_inputs(form, l10n)
    ordered_inputs = sorted(form.inputs, key=lambda field: form_values.is_folded(form, field))
    visible_blocks = [
        block for field in ordered_inputs if field not in hidden_inputs for block in render_input(field, l10n)
    ]
    hidden_blocks = [block for field in hidden_inputs for block in render_input(field, l10n)]
    if not hidden_blocks:
        return visible_blocks
    if more_button := fold_blocks(hidden_blocks, l10n.words("More")):
        return [*visible_blocks, more_button]
    return [*visible_blocks, *hidden_blocks]


def render_input(field: Input, l10n: Localizer) -> list[Json]:
    """Returns the blocks of one input; none for a choice without options."""
    match field:
        case Line() if field.holds:
            picker_blocks = [_render_block(line, picker) for line, picker in render_pickers(field, l10n)]
            hint = f"{describe_requirement(field, l10n)} {field.hint}".strip()
            text_box = replace(build_text_box(field, l10n), hint=hint)
            return [*picker_blocks, *render_input(text_box, l10n)]
        case Paragraph(shaped=True):  # a plain input takes 3,000 characters, and has no lists
            return [_render_block(field, _render_rich_input(field, l10n))]
        case Line() | Paragraph():
            return [_render_block(field, _render_plain_input(field))]
        case Choice() | Several():
            options = _render_options(field.options)
            if not options:
                return []
            if isinstance(field, Choice):
                return [_render_block(field, _render_single_choice(field, options))]
            return [_render_block(field, _render_multiple_choice(field, options))]
        case Ranking():
            return _render_ranking(field, l10n)
        case _:
            assert_never(field)


def _render_rich_input(field: Paragraph, l10n: Localizer) -> Json:
    element: Json = {"type": "rich_text_input"}
    if lines := l10n.prose(field.value).lines:
        element["initial_value"] = render_editable_text(lines)
    return element


def _render_plain_input(field: Line | Paragraph) -> Json:
    element: Json = {"type": "plain_text_input"}
    if isinstance(field, Paragraph):
        # The initial value must fit, even if it is above the limit.
        max_length = min(max(field.limit, len(field.value), 1), MAX_PLAIN_INPUT_LENGTH)
        element |= {"multiline": True, "max_length": max_length}
    if field.value:
        element["initial_value"] = field.value
    return element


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
    rendered_options = [_render_option(value, label) for value, label in labels_by_value.items()]
    return rendered_options[: MAX_OPTION_GROUPS * MAX_OPTIONS_PER_GROUP]


def _render_option(value: str, label: str) -> Json:
    """Renders one option. A long label continues in the description below it."""
    option: Json = {"text": render_plain_text(label, MAX_LABEL_LENGTH), "value": value}
    if len(label) > MAX_LABEL_LENGTH:
        shown_length = len(option["text"]["text"]) - 1  # without the ellipsis at its end
        rest = label[shown_length:].strip()
        option["description"] = render_plain_text(f"…{rest}", MAX_LABEL_LENGTH)
    return option


def _render_single_choice(field: Choice, options: list[Json]) -> Json:
    """Renders a few options as radio buttons, and many as a menu.

    A choice that already has a value is a menu too, because most people keep that value.
    """
    if len(options) <= MAX_VISIBLE_OPTIONS and not field.value:
        element: Json = {"type": "radio_buttons", "options": options}
    else:
        element = render_single_menu(options)
    if selected_options := [option for option in options if option["value"] == field.value]:
        element["initial_option"] = selected_options[0]
    return element


def _render_multiple_choice(field: Several, options: list[Json]) -> Json:
    """Renders a few options as checkboxes, and many as a menu.

    `field.menu` is the text on the closed menu. If it is set, even a few options become a menu.
    """
    if len(options) <= MAX_VISIBLE_OPTIONS and not field.menu:
        element: Json = {"type": "checkboxes", "options": options}
    else:
        element = render_multiple_menu(options)
    if field.menu:
        element["placeholder"] = render_plain_text(field.menu, MAX_LABEL_LENGTH)
    if selected_options := [option for option in options if option["value"] in field.values]:
        element["initial_options"] = selected_options
    return element


def _render_ranking(field: Ranking, l10n: Localizer) -> list[Json]:
    """Renders a menu of ranks for each option, or number fields if there are many options."""
    uses_menus = len(field.options) <= MAX_RANKING_MENUS
    ranks = ranking.get_initial_ranks(field)
    if uses_menus:
        hint = field.hint
        menu_options = _render_options(ranking.list_rank_choices(field, l10n))
    else:
        hint = ranking.format_number_fields_hint(field, l10n)
        menu_options = []
    blocks = [render_label(field.label)]
    if hint.strip():
        blocks.append(render_context(hint))
    for value, label in field.options:
        rank = ranks.get(value, ranking.UNRANKED_VALUE)
        element = _render_rank_menu(menu_options, rank) if uses_menus else _render_rank_number(field, rank)
        # A menu has an entry for “not ranked”, so only a number field needs to be optional.
        rank_input = Line(ranking_field(field.name, value), label, optional=not uses_menus)
        blocks.append(_render_block(rank_input, element))
    return blocks


def _render_rank_menu(options: list[Json], rank: str) -> Json:
    selected_option = next(option for option in options if option["value"] == rank)
    return {**render_single_menu(options), "initial_option": selected_option}


def _render_rank_number(field: Ranking, rank: str) -> Json:
    # If the ranking allows “no opinion” (`no_opinion`), people enter 0 for it.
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

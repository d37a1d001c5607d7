"""Renders the inputs of a form."""

from __future__ import annotations

import json
from collections.abc import Iterable
from dataclasses import replace
from typing import assert_never

from adapters.chat import form_values, ranking
from adapters.chat.pickers import build_text_box, describe_requirement
from adapters.slack.buttons import LONGEST_OPTION_VALUE
from adapters.slack.folding import fold_blocks
from adapters.slack.pickers import render_pickers
from adapters.slack.rich_text import read_input, write_input
from adapters.slack.shortening import LONGEST_LABEL, MESSAGE, MOST_PARTS, MOST_SECTIONS
from adapters.slack.spans import NOTHING, Json, render_context, render_label, render_plain
from adapters.text.card_text import shorten_text
from bot.domain.prose import write_markdown
from bot.phrases import Localizer
from bot.views import NO_OPINION, Choice, Form, Input, Line, Paragraph, Ranking, Several, ranking_field

LONGEST_INPUT_LABEL = 2000
LONGEST_INPUT = 3000
LONGEST_RICH_INPUT = MESSAGE.characters  # Slack documents no limit, and its editor is that of messages
MOST_RICH_JSON = 150_000  # of the 250 KB of a view
LONGEST_ID = 255
MOST_SHOWN = 10  # radio buttons or checkboxes
MOST_IN_GROUP = 100
MOST_GROUPS = 10
MOST_CHOSEN = 100  # selected options in a list when it is shown
MOST_LISTED = 20  # options of a ranking with lists; each list contains every place


def is_cut(field: Input, l10n: Localizer) -> bool:
    """Whether the input cannot hold the text to edit, so that saving it could lose a part."""
    if isinstance(field, Paragraph) and field.shaped:
        lines = l10n.prose(field.value).lines
        # A text over its limit has just come from this input, and goes back to be shortened.
        return LONGEST_RICH_INPUT < len(field.value) <= field.limit or _has_too_many_parts(write_input(lines))
    return isinstance(field, Line | Paragraph) and len(field.value) > LONGEST_INPUT


def _has_too_many_parts(text: Json) -> bool:
    parts = text["elements"]
    sections = [*parts, *(item for part in parts for item in part["elements"] if "elements" in item)]
    is_crowded = any(len(section["elements"]) > MOST_PARTS for section in sections)
    return is_crowded or len(parts) > MOST_SECTIONS or len(json.dumps(text)) > MOST_RICH_JSON


def is_offered(field: Input) -> bool:
    """Whether Slack accepts every option of the input, and all that are already selected."""
    match field:
        case Several(options=options, values=values):
            return len(_render_options(options)) == len(options) and len(values) <= MOST_CHOSEN
        case Ranking(name=name, options=options):
            return all(len(ranking_field(name, value)) <= LONGEST_ID for value, _ in options)
        case Line() | Paragraph() | Choice():
            return True
        case _:
            assert_never(field)


def predict_untouched(field: Input, l10n: Localizer) -> str:
    """What Slack sends for an input that nobody touches. Rich text has its own way to write a list."""
    if isinstance(field, Paragraph) and field.shaped:
        return write_markdown(read_input(write_input(l10n.prose(field.value).lines)))
    return form_values.predict_untouched_value(field)


def list_rare(form: Form, l10n: Localizer) -> list[Input]:
    """The inputs behind *More*. They are empty, because Slack sends no value of a hidden input."""
    folded = (field for field in form.inputs if form_values.is_folded(form, field))
    return [field for field in folded if not predict_untouched(field, l10n)]


def render_inputs(form: Form, l10n: Localizer) -> list[Json]:
    """The blocks of all inputs, the rare ones last."""
    rare = list_rare(form, l10n)
    ordered = sorted(form.inputs, key=lambda field: form_values.is_folded(form, field))
    first = [block for field in ordered if field not in rare for block in render_input(field, l10n)]
    last = [block for field in rare for block in render_input(field, l10n)]
    more = fold_blocks(last, l10n.words("More")) if last else None
    return [*first, more] if more else [*first, *last]


def render_input(field: Input, l10n: Localizer) -> list[Json]:
    """The blocks of an input; none for a choice without options."""
    match field:
        case Line() if field.holds:
            chosen = [_render_block(*picker) for picker in render_pickers(field, l10n)]
            hint = f"{describe_requirement(field, l10n)} {field.hint}".strip()
            return [*chosen, *render_input(replace(build_text_box(field, l10n), hint=hint), l10n)]
        case Line():
            element: Json = {"type": "plain_text_input"}
            value = field.value
        case Paragraph(shaped=True):  # a plain input takes 3,000 characters, and has no lists
            lines = l10n.prose(field.value).lines
            element = {"type": "rich_text_input", **({"initial_value": write_input(lines)} if lines else {})}
            return [_render_block(field, element)]
        case Paragraph():
            most = min(max(field.limit, len(field.value), 1), LONGEST_INPUT)
            element = {"type": "plain_text_input", "multiline": True, "max_length": most}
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
        "label": render_plain(field.label, LONGEST_INPUT_LABEL),
        "element": {**element, "action_id": field.name},
        "optional": field.optional,
    }
    if field.hint.strip():
        block["hint"] = render_plain(field.hint, LONGEST_INPUT_LABEL)
    return block


def _render_options(options: Iterable[tuple[str, str]]) -> list[Json]:
    """Removes duplicate values and those that are too long for Slack."""
    offered = {value: label for value, label in options if 0 < len(value) <= LONGEST_OPTION_VALUE}
    return [_render_option(*option) for option in offered.items()][: MOST_GROUPS * MOST_IN_GROUP]


def _render_option(value: str, label: str) -> Json:
    """Continues a long label in the description below it."""
    option: Json = {"text": render_plain(label, LONGEST_LABEL), "value": value}
    if len(label) > LONGEST_LABEL:
        rest = label[len(option["text"]["text"]) - 1 :].strip()
        option["description"] = render_plain(f"…{rest}", LONGEST_LABEL)
    return option


def _render_choice(field: Choice | Several, options: list[Json]) -> Json:
    """Shows a few options as buttons or boxes, and many as a list, if necessary in groups.

    A choice that is already made is a list too, because most people keep it.
    """
    is_single = isinstance(field, Choice)
    is_closed = field.value if isinstance(field, Choice) else field.menu
    if len(options) <= MOST_SHOWN and not is_closed:
        element: Json = {"type": "radio_buttons" if is_single else "checkboxes", "options": options}
    else:
        element = {"type": "static_select" if is_single else "multi_static_select", **_group_options(options)}
    if isinstance(field, Several) and field.menu:
        element["placeholder"] = render_plain(field.menu, LONGEST_LABEL)
    values = (field.value,) if isinstance(field, Choice) else field.values
    if chosen := [option for option in options if option["value"] in values]:
        element |= {"initial_option": chosen[0]} if is_single else {"initial_options": chosen}
    return element


def _group_options(options: list[Json]) -> Json:
    if len(options) <= MOST_IN_GROUP:
        return {"options": options}
    groups = [options[at : at + MOST_IN_GROUP] for at in range(0, len(options), MOST_IN_GROUP)]
    return {"option_groups": [_render_group(group) for group in groups]}


def _render_ranking(field: Ranking, l10n: Localizer) -> list[Json]:
    """Shows a list of places for each option, or number fields if there are many options."""
    lists, places = len(field.options) <= MOST_LISTED, ranking.get_initial_ranks(field)
    hint = field.hint if lists else ranking.format_number_fields_hint(field, l10n)
    options = _render_options(ranking.list_rank_choices(field, l10n)) if lists else []
    blocks = [render_label(field.label), *([render_context(hint)] if hint.strip() else [])]
    for value, label in field.options:
        place = places.get(value, ranking.UNRANKED_VALUE)
        element = _render_list(options, place) if lists else _render_number(field, place)
        # A list has a value for “no place”; a number field can stay empty.
        blocks.append(
            _render_block(Line(ranking_field(field.name, value), label, optional=not lists), element)
        )
    return blocks


def _render_list(options: list[Json], place: str) -> Json:
    chosen = next(option for option in options if option["value"] == place)
    return {"type": "static_select", "options": options, "initial_option": chosen}


def _render_number(field: Ranking, place: str) -> Json:
    least = ranking.NO_OPINION_NUMBER if field.no_opinion else "1"
    element: Json = {
        "type": "number_input",
        "is_decimal_allowed": False,
        "min_value": least,
        "max_value": str(len(field.options)),
    }
    if place != ranking.UNRANKED_VALUE:
        element["initial_value"] = ranking.NO_OPINION_NUMBER if place == NO_OPINION else place
    return element


def _render_group(options: list[Json]) -> Json:
    """Labels a group of options with its first and last label."""
    half = LONGEST_LABEL // 2 - 2
    first, last = (shorten_text(options[at]["text"]["text"], half) for at in (0, -1))
    return {"label": render_plain(f"{first} {NOTHING} {last}", LONGEST_LABEL), "options": options}

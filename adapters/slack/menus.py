"""Renders drop-down menus as Block Kit. Their options are already rendered."""

from adapters.slack.shortening import MAX_LABEL_LENGTH
from adapters.slack.spans import EMPTY_PLACEHOLDER, Json, render_plain_text
from adapters.text.card_text import shorten_text

MAX_OPTIONS_PER_GROUP = 100
MAX_OPTIONS_WITHOUT_SEARCH = 10


def render_single_menu(options: list[Json]) -> Json:
    """Renders a menu that takes one option. A long one has a search box."""
    menu = {"type": "static_select", **_group_options(options)}
    if len(options) > MAX_OPTIONS_WITHOUT_SEARCH:
        menu["show_search_input"] = True
    return menu


def render_multiple_menu(options: list[Json]) -> Json:
    """Renders a menu that takes several options. Slack has no `show_search_input` for this type."""
    return {"type": "multi_static_select", **_group_options(options)}


def _group_options(options: list[Json]) -> Json:
    """Returns a menu's `options`, or its `option_groups` if there are too many for one list."""
    if len(options) <= MAX_OPTIONS_PER_GROUP:
        return {"options": options}
    groups = [
        options[start : start + MAX_OPTIONS_PER_GROUP]
        for start in range(0, len(options), MAX_OPTIONS_PER_GROUP)
    ]
    return {"option_groups": [_render_group(group) for group in groups]}


def _render_group(options: list[Json]) -> Json:
    """Labels a group of options with its first and last label."""
    max_length = MAX_LABEL_LENGTH // 2 - 2  # leaves room for the dash between them
    first = shorten_text(options[0]["text"]["text"], max_length)
    last = shorten_text(options[-1]["text"]["text"], max_length)
    return {
        "label": render_plain_text(f"{first} {EMPTY_PLACEHOLDER} {last}", MAX_LABEL_LENGTH),
        "options": options,
    }

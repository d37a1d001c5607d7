"""Renders buttons as Block Kit, in rows that fit on a phone or as a drop-down menu.

A row shows its first few buttons, and moves the others to an overflow menu (“…”). Each element gets an action
id of its own, which is its parent's id with a suffix.
"""

import itertools
from collections.abc import Iterable

from adapters.slack.button_data import encode_button_value
from adapters.slack.menus import render_single_menu
from adapters.slack.shortening import BUTTONS_PER_BLOCK, MAX_LABEL_LENGTH
from adapters.slack.spans import EMPTY_PLACEHOLDER, Json, RenderTarget, render_lines, render_plain_text
from adapters.text.card_text import shorten_text
from bot.views import Actions, Button, Style

MAX_OPTION_VALUE_LENGTH = 150
MAX_MENU_OPTIONS = 100
MAX_OVERFLOW_OPTIONS = 5
VISIBLE_BUTTONS = 3  # as many as a phone shows side by side
_STYLES = {Style.PRIMARY: "primary", Style.DANGER: "danger"}


def render_actions(actions: Actions, target: RenderTarget, id_prefix: str) -> list[Json]:
    """Returns the blocks for a group of buttons: rows, or one drop-down menu if `actions.menu` is set.

    `actions.menu` is the text on the closed menu, and `actions.above` is an optional line above it.
    """
    buttons = actions.buttons
    if actions.menu:
        menu_block = {
            "type": "actions",
            "elements": [_render_menu(buttons, actions.menu, f"{id_prefix}:menu")],
        }
        return [*render_lines([(actions.above,)], target), menu_block] if actions.above else [menu_block]
    return [
        {
            "type": "actions",
            "elements": _render_row(buttons[start : start + BUTTONS_PER_BLOCK], f"{id_prefix}:{n}"),
        }
        for n, start in enumerate(range(0, len(buttons), BUTTONS_PER_BLOCK))
    ]


def _render_row(buttons: tuple[Button, ...], id_prefix: str) -> list[Json]:
    """Renders the first buttons, and an overflow menu with the others.

    Links, and buttons whose values are too long for a menu, always stay in the row.
    """
    visible_count = _count_visible(buttons)
    candidates = (button for button in buttons[visible_count:] if not button.url)
    overflow_buttons = [
        button
        for button in candidates
        if len(encode_button_value(button.command, button.args)) <= MAX_OPTION_VALUE_LENGTH
    ]
    # If there are too many for the menu, the earlier ones stay in the row.
    overflow_buttons = overflow_buttons[-MAX_OVERFLOW_OPTIONS:]
    elements = [
        _render_button(button, f"{id_prefix}:{n}")
        for n, button in enumerate(buttons)
        if button not in overflow_buttons
    ]
    if overflow_buttons:
        elements.append(
            {
                "type": "overflow",
                "action_id": f"{id_prefix}:more",
                "options": _render_options(overflow_buttons),
            }
        )
    return elements


def _render_menu(buttons: tuple[Button, ...], placeholder: str, action_id: str) -> Json:
    """Renders all buttons as the options of one drop-down menu."""
    return {
        **render_single_menu(_render_options(buttons[:MAX_MENU_OPTIONS])),
        "action_id": action_id,
        "placeholder": render_plain_text(placeholder, MAX_OPTION_VALUE_LENGTH),
    }


def _render_options(buttons: Iterable[Button]) -> list[Json]:
    return [
        {
            "text": render_plain_text(button.label, MAX_LABEL_LENGTH),
            "value": encode_button_value(button.command, button.args),
        }
        for button in buttons
    ]


def _count_visible(buttons: tuple[Button, ...]) -> int:
    """Returns how many buttons stay outside the overflow menu.

    That is normally three. All answers to a question must be equally easy to choose, so with three or more
    answers it is their number plus one. From the first muted button on, all may go into the menu, because few
    people need muted buttons.
    """
    prominent_buttons = tuple(itertools.takewhile(lambda button: button.style is not Style.MUTED, buttons))
    if not prominent_buttons:
        return 0
    wanted_count = max(VISIBLE_BUTTONS, _count_answers(prominent_buttons) + 1)
    return min(wanted_count, len(prominent_buttons))


def _count_answers(buttons: tuple[Button, ...]) -> int:
    """Counts the buttons that answer the same question as the first, such as *Yes* and *No* in a vote.

    They differ only in their last argument. The arguments before it name the question.
    """
    command = buttons[0].command
    question_args = buttons[0].args[:-1]
    if not question_args:
        return 0
    return sum(button.command == command and button.args[:-1] == question_args for button in buttons)


def render_option_button(button: Button, text: str, action_id: str) -> Json:
    """Renders the button next to an option of a poll or vote.

    It shows `text`; screen readers say its label.
    """
    return {
        "type": "button",
        "action_id": action_id,
        "text": render_plain_text(text, MAX_LABEL_LENGTH),
        "value": encode_button_value(button.command, button.args),
        "accessibility_label": shorten_text(button.label, MAX_LABEL_LENGTH) or EMPTY_PLACEHOLDER,
    }


def _render_button(button: Button, action_id: str) -> Json:
    element: Json = {
        "type": "button",
        "action_id": action_id,
        "text": render_plain_text(button.label, MAX_LABEL_LENGTH),
        "value": encode_button_value(button.command, () if button.url else button.args),
    }
    if button.url:
        element["url"] = button.url
    if button.style in _STYLES:
        element["style"] = _STYLES[button.style]
    return element

"""Renders buttons, in rows that fit on a phone or as a menu."""

from __future__ import annotations

import itertools
from collections.abc import Iterable

from adapters.slack.button_data import write_button
from adapters.slack.shortening import BUTTONS_A_BLOCK, LONGEST_LABEL
from adapters.slack.spans import NOTHING, Json, Place, render_lines, render_plain
from adapters.text.card_text import shorten_text
from bot.views import Actions, Button, Style

LONGEST_OPTION_VALUE = 150
MOST_IN_MENU = 100
MOST_IN_OVERFLOW = 5
AT_ONCE = 3  # buttons, on a phone
_STYLES = {Style.PRIMARY: "primary", Style.DANGER: "danger"}


def render_actions(actions: Actions, place: Place, name: str) -> list[Json]:
    buttons = actions.buttons
    if actions.menu:
        select = {"type": "actions", "elements": [_render_menu(buttons, actions.menu, f"{name}:menu")]}
        return [*render_lines([(actions.above,)], place), select] if actions.above else [select]
    return [
        {"type": "actions", "elements": _render_row(buttons[start : start + BUTTONS_A_BLOCK], f"{name}:{n}")}
        for n, start in enumerate(range(0, len(buttons), BUTTONS_A_BLOCK))
    ]


def _render_row(buttons: tuple[Button, ...], action: str) -> list[Json]:
    """Renders the first buttons and a menu with the others, unless their values are too long for a menu."""
    first = _count_visible(buttons)
    pressed = (button for button in buttons[first:] if not button.url)
    behind = [
        button for button in pressed if len(write_button(button.command, button.args)) <= LONGEST_OPTION_VALUE
    ]
    behind = behind[-MOST_IN_OVERFLOW:]
    elements = [
        _render_button(button, f"{action}:{n}") for n, button in enumerate(buttons) if button not in behind
    ]
    if behind:
        elements.append(
            {"type": "overflow", "action_id": f"{action}:more", "options": _render_options(behind)}
        )
    return elements


def _render_menu(buttons: tuple[Button, ...], name: str, action: str) -> Json:
    """One menu of all buttons."""
    return {
        "type": "static_select",
        "action_id": action,
        "placeholder": render_plain(name, LONGEST_OPTION_VALUE),
        "options": _render_options(buttons)[:MOST_IN_MENU],
    }


def _render_options(buttons: Iterable[Button]) -> list[Json]:
    return [
        {
            "text": render_plain(button.label, LONGEST_LABEL),
            "value": write_button(button.command, button.args),
        }
        for button in buttons
    ]


def _count_visible(buttons: tuple[Button, ...]) -> int:
    """The number of buttons next to each other: three, or all answers to a question and one more.

    Answers only differ in their last argument. All of them must be equally easy to choose. Buttons that few
    people need are always in the menu.
    """
    buttons = tuple(itertools.takewhile(lambda button: button.style is not Style.MUTED, buttons))
    if not buttons:
        return 0
    question = (buttons[0].command, buttons[0].args[:-1])
    answers = sum((button.command, button.args[:-1]) == question for button in buttons) if question[1] else 0
    return min(max(AT_ONCE, answers + 1), len(buttons))


def render_choice(button: Button, words: str, action: str) -> Json:
    """The button next to an option. It shows `words`, and screen readers say its label."""
    return {
        "type": "button",
        "action_id": action,
        "text": render_plain(words, LONGEST_LABEL),
        "value": write_button(button.command, button.args),
        "accessibility_label": shorten_text(button.label, LONGEST_LABEL) or NOTHING,
    }


def _render_button(button: Button, action: str) -> Json:
    element: Json = {
        "type": "button",
        "action_id": action,
        "text": render_plain(button.label, LONGEST_LABEL),
        "value": write_button(button.command, () if button.url else button.args),
    }
    if button.url:
        element["url"] = button.url
    if button.style in _STYLES:
        element["style"] = _STYLES[button.style]
    return element

"""Renders buttons, with labels and rows that fit on a phone."""

from __future__ import annotations

import secrets
from collections.abc import Iterable, Mapping, Sequence
from functools import lru_cache
from os.path import commonprefix

from adapters.chat.form_values import build_hidden_fields
from adapters.teams.button_data import CHOICES, MENU, ONCE, OWN_VIEW, REFRESHED, VERB, mark_person
from adapters.teams.inputs import list_defaults, render_choices
from adapters.teams.lines import Block
from adapters.teams.spans import Reader
from adapters.text.card_text import shorten_text
from adapters.text.directions import isolate_rtl_names
from bot.phrases import Localizer
from bot.views import Actions, Button, Element, Fields, Form, Own, Style, plain

MOST_ACTIONS = 6  # in a row; Teams hides further ones
WIDEST_ROW = 36  # characters; phones cut the labels in wider rows
EDGES = 4  # of a button, in characters
LONGEST_LABEL = WIDEST_ROW - EDGES
SHORT_LABEL = 20  # characters of a label that is written out above its button
CACHE_SIZE = 32
"""Titles and rows of buttons to keep, because all voters get the same. Nobody may change these blocks."""

_STYLES = {Style.PRIMARY: "positive", Style.DANGER: "destructive"}


def fit_labels(buttons: Sequence[Button], among: Sequence[Element]) -> tuple[list[str], list[str]]:
    """Returns a label for each button, and lines with the full names of those that it has shortened.

    Labels are shortened if one of them is too long, or if two differ only where a narrow screen may cut them.
    """
    whole = [button.label.strip() or "…" for button in buttons]
    are_distinct = len({label[:SHORT_LABEL] for label in whole}) == len({*whole})
    if are_distinct and max(map(len, whole), default=0) <= LONGEST_LABEL:
        return whole, []
    short = []
    lines = []
    letters = _find_letters(among)
    for number, label in enumerate(whole, 1):
        if len(label) <= SHORT_LABEL:
            short.append(label)
            continue
        if label not in letters:
            lines.append(f"{number}. {label}")
        short.append(shorten_text(f"{letters.get(label, number)}. {_skip_shared(label, whole)}", SHORT_LABEL))
    return short, lines


def _skip_shared(label: str, labels: Sequence[str]) -> str:
    """The label from the word in which it differs from the most similar one."""
    beginnings = (commonprefix([label, other]) for other in labels if other != label)  # noqa: RUF071 - no paths
    shared = max(map(len, beginnings), default=0)
    word = label.rfind(" ", 0, shared) + 1
    start = word if shared - word < SHORT_LABEL // 2 else shared - 3  # some languages have no spaces
    is_verb = start == label.find(" ") + 1
    return label[start:] if is_verb or not start else f"…{label[start:]}"


def _find_letters(elements: Sequence[Element]) -> Mapping[str, str]:
    """The letters under which texts are already on the card, such as the options of a vote."""
    pairs = (pair for element in elements if isinstance(element, Fields) for pair in element.pairs)
    return {plain(value): label for label, value in pairs if 0 < len(label) <= 2}


@lru_cache(CACHE_SIZE)
def render_rows(buttons: tuple[Button, ...], titles: tuple[str, ...], *, dialog: bool) -> tuple[Block, ...]:
    """Renders the buttons in rows that fit on a phone.

    Teams shows a menu in each row that has secondary buttons, so all of these are in the last row.
    """
    rows: list[list[Block]] = [[]]
    width = 0
    folded = []
    for button, title in zip(buttons, titles, strict=True):
        action = _render_button(button, title, dialog=dialog)
        if button.style is Style.MUTED:
            folded.append(action)
            continue
        width += len(title) + EDGES
        if rows[-1] and (width > WIDEST_ROW or len(rows[-1]) == MOST_ACTIONS):
            rows.append([])
            width = len(title) + EDGES
        rows[-1].append(action)
    rows[-1] += folded
    return tuple(_render_row(*row) for row in rows if row)


def render_menu(actions: Actions, number: int, l10n: Localizer, *, dialog: bool) -> Block:
    """One menu of buttons, and a button that sends the choice."""
    name = f"{MENU}{number}"
    values, data = _describe_menu(actions.buttons)
    choices = [(value, button.label) for value, button in zip(values, actions.buttons, strict=True)]
    needed = {"isRequired": True, "errorMessage": l10n.words("This field is required.")}
    menu = render_choices({"id": name, "label": actions.menu, **needed}, choices, "", style="compact")
    send = _render_sending({"title": l10n.words("Send")}, {**data, MENU: name}, dialog=dialog)
    columns = [
        {"type": "Column", "width": "stretch", "items": [menu]},
        {
            "type": "Column",
            "width": "auto",
            "verticalContentAlignment": "Bottom",
            "items": [_render_row(send)],
        },
    ]
    return {"type": "ColumnSet", "columns": columns}


def _describe_menu(buttons: Sequence[Button]) -> tuple[list[str], Block]:
    """The value of each choice, and the data that they share. Most differ only in their last argument."""
    first = buttons[0]
    if all((one.command, one.args[:-1]) == (first.command, first.args[:-1]) for one in buttons):
        return [one.args[-1] for one in buttons], {"command": first.command, "args": list(first.args[:-1])}
    whole = {str(at): {"command": one.command, "args": list(one.args)} for at, one in enumerate(buttons)}
    return list(whole), {"command": first.command, CHOICES: whole}


def render_choice(button: Button, words: str, name: str, *, dialog: bool) -> Block:
    """The button next to an option. It shows `words`, and screen readers also say `name`."""
    action = _render_button(button, shorten_text(words, LONGEST_LABEL) or "…", dialog=dialog)
    return _render_row(action | {"tooltip": name})


def render_submit(form: Form, l10n: Localizer, *, dialog: bool) -> Block:
    """The row with the button that sends a form, and the form's other buttons."""
    fields = {**build_hidden_fields(form), **list_defaults(form, l10n)}
    data = {"command": form.command, "fields": fields, ONCE: secrets.token_urlsafe(12)}
    action = {
        "title": shorten_text(form.submit.strip(), LONGEST_LABEL) or "…",
        "style": _STYLES[Style.PRIMARY],
    }
    others = (_render_button(b, shorten_text(b.label, LONGEST_LABEL), dialog=dialog) for b in form.others)
    return _render_row(_render_sending(action, data, dialog=dialog), *others)


def render_link(title: str, url: str) -> Block:
    """A row with one button that opens an address."""
    return _render_row({"type": "Action.OpenUrl", "title": title, "url": url})


def render_refresh(own: Own, reader: Reader) -> Block:
    """Lets voters see their own view. Others can request it in the message's menu.

    Without ids, Teams refreshes the card for everybody in a conversation of up to sixty people.
    """
    data = {"command": own.command, "args": list(own.args), OWN_VIEW: True, **_name_refreshed(reader)}
    action = {"type": "Action.Execute", "title": "Refresh", "verb": VERB, "data": data}
    return {"action": action} if own.is_for_all else {"action": action, "userIds": list(reader.voters or ())}


def mark_refreshed(body: Iterable[Block], reader: Reader) -> list[Block]:
    """Notes in each button for whom the message is refreshed: the others get their answer in private too."""
    marks = _name_refreshed(reader)

    def mark(action: Block) -> Block:
        return action | {"data": action["data"] | marks} if action["type"] == "Action.Execute" else action

    return [
        block | {"actions": [*map(mark, block["actions"])]} if "actions" in block else block for block in body
    ]


def add_data(body: Iterable[Block], data: Block) -> list[Block]:
    """Adds this data to each button that sends something."""

    def mark(action: Block) -> Block:
        marked = action | {"data": action["data"] | data} if "data" in action else action
        return marked | {"fallback": mark(action["fallback"])} if "fallback" in action else marked

    return [
        block | {"actions": [*map(mark, block["actions"])]} if "actions" in block else block for block in body
    ]


def _name_refreshed(reader: Reader) -> Block:
    return {REFRESHED: "".join(map(mark_person, reader.voters or ()))} if reader.crowded else {}


def _render_row(*actions: Block) -> Block:
    return {"type": "ActionSet", "actions": list(actions)}


def _render_button(button: Button, title: str, *, dialog: bool) -> Block:
    """Renders a button. Dialogs do not support Action.Execute, but answer a submit in the same way."""
    action = {"title": isolate_rtl_names(title)}
    if button.style in _STYLES:
        action["style"] = _STYLES[button.style]
    if button.style is Style.MUTED:
        action["mode"] = "secondary"
    if button.url:
        return {"type": "Action.OpenUrl", **action, "url": button.url}
    action["associatedInputs"] = "none"  # pressing it must not require the form's inputs
    data = {"command": button.command, "args": list(button.args)}
    if dialog:
        return _render_submit_action(action, data)
    fetch = {"msteams": {"type": "task/fetch"}, **data}
    return (
        _render_submit_action(action, fetch)
        if button.form
        else _render_execute_action(action, data, fallback=fetch)
    )


def _render_sending(action: Block, data: Block, *, dialog: bool) -> Block:
    """Its fallback is a plain submit, because a dialog would open without the input."""
    return (
        _render_submit_action(action, data) if dialog else _render_execute_action(action, data, fallback=data)
    )


def _render_submit_action(action: Block, data: Block) -> Block:
    return {"type": "Action.Submit", **action, "data": data}


def _render_execute_action(action: Block, data: Block, *, fallback: Block) -> Block:
    return {
        "type": "Action.Execute",
        **action,
        "verb": VERB,
        "data": data,
        "fallback": _render_submit_action(action, fallback),
    }

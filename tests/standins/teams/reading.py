"""The text and buttons that people see in a message or card, and the data that their client sends."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from .markdown import read_on_desktop
from .messages import Message, cards_of
from .people import Json
from .vocabulary import PICKED


def text_of(shown: Message | Json) -> str:
    """The text of a message, an activity or a card, with one line per element and without buttons."""
    if isinstance(shown, Message):
        shown = shown.activity
    if shown.get("type") == "AdaptiveCard":
        return "\n".join(line for line in _lines(shown) if line)
    own = shown.get("text") or ""
    text = own if shown.get("textFormat") == "plain" else read_on_desktop(own)
    return "\n".join(part for part in (text, *map(text_of, cards_of(shown))) if part)


def list_pictures(activity: Json) -> list[Json]:
    return [item for card in cards_of(activity) for item in _parts(card) if item.get("type") == "Image"]


def buttons(shown: Message | Json) -> list[str]:
    """The names of the buttons."""
    return [button.name for button in pressable(shown)]


@dataclass(frozen=True, slots=True)
class Button:
    """An action, and the inputs whose values it sends."""

    action: Json
    inputs: tuple[Json, ...]

    @property
    def name(self) -> str:
        """Its title. If it has a tooltip, screen readers tell it from others by that."""
        return str(self.action.get("tooltip") or self.action.get("title"))


def pressable(shown: Message | Json) -> list[Button]:
    """All actions that send or open something, in reading order."""
    if isinstance(shown, Message):
        shown = shown.activity
    cards = [shown] if shown.get("type") == "AdaptiveCard" else cards_of(shown)
    return [button for card in cards for button in _buttons(card)]


def button(shown: Message | Json, which: str | int) -> Button:
    """The only button with this name, or the one at this position."""
    found = pressable(shown)
    if isinstance(which, int):
        return found[which]
    named = [one for one in found if one.name == which]
    if len(named) != 1:
        raise LookupError(f"{len(named)} buttons {which!r} among {buttons(shown)}")
    return named[0]


def filled(pressed: Button, inputs: Mapping[str, object] | None) -> Json:
    """The action's data with the inputs, given by id or label; ValueError if Teams would not send them."""
    answers = dict(inputs or {})
    data = pressed.action.get("data") or {}
    if pressed.action.get("associatedInputs") != "none":
        data = data | {
            name: value
            for one in pressed.inputs
            for name, value in [_answered(one, answers)]
            if value is not None
        }
    if answers:
        raise ValueError(f"no inputs {sorted(answers)}")
    return dict(data)


def _answered(item: Json, answers: dict[str, object]) -> tuple[str, object]:
    name = str(item["id"])
    key = next((k for k in (name, item.get("label"), item.get("title")) if k in answers), None)
    value: object = item.get("value") if key is None else answers.pop(str(key))
    if isinstance(value, list):
        value = ",".join(str(one) for one in value)
    if item.get("isRequired") and value in (None, ""):
        raise ValueError(f"{item.get('label')!r} is required: {item.get('errorMessage')}")
    _within(item, value)
    if (
        isinstance(value, str)
        and key is None
        and item["type"] == "Input.Text"
        and not item.get("isMultiline")
    ):
        value = value.replace("\n", "")  # as every input of one line in a browser
    if value is None and item["type"] == "Input.Text":
        value = ""
    return name, value


def _within(item: Json, value: object) -> None:
    """Refuses values that a client would not accept."""
    if value in (None, ""):
        return
    text, name = str(value), item.get("label")
    if item["type"] in PICKED and not PICKED[item["type"]].fullmatch(text):
        raise ValueError(f"nobody can pick {text!r} in {name!r}")
    if item["type"] == "Input.ChoiceSet" and "choices.data" not in item:
        chosen = text.split(",") if item.get("isMultiSelect") else [text]
        known = {choice["value"] for choice in item["choices"]}
        if not known.issuperset(chosen):
            raise ValueError(f"{name!r} offers {sorted(known)}, not {text!r}")
    if item["type"] == "Input.Number" and not _is_between(text, item.get("min"), item.get("max")):
        raise ValueError(f"{name!r} does not take {text}")
    if len(text) > item.get("maxLength", len(text)):
        raise ValueError(f"{name!r} takes {item['maxLength']} characters, not {len(text)}")


def _is_between(text: str, least: float | None, most: float | None) -> bool:
    try:
        number = float(text)
    except ValueError:
        return False
    return (least is None or least <= number) and (most is None or number <= most)


def _lines(item: Json) -> Iterator[str]:
    match item.get("type"):
        case "TextBlock":
            yield read_on_desktop(item["text"])
        case "RichTextBlock":
            yield "".join(run if isinstance(run, str) else run["text"] for run in item["inlines"])
        case "Image":
            yield f"(picture: {item['altText']})"
        case "FactSet":
            for fact in item["facts"]:
                yield f"{read_on_desktop(fact['title'])}: {read_on_desktop(fact['value'])}"
        case "TableRow":
            yield " | ".join(" ".join(_below(cell)) for cell in item["cells"])
        case str(name) if name.startswith("Input."):
            yield from (str(item.get(key) or "") for key in ("label", "title"))
            show = read_on_desktop if item.get("style") == "expanded" else str
            yield from (show(choice["title"]) for choice in item.get("choices", ()))
        case _:
            yield from _below(item)


def _below(item: Json) -> Iterator[str]:
    for key in ("body", "items", "columns", "rows"):
        for inner in item.get(key) or ():
            # The columns of a table only contain widths.
            yield from _lines(inner) if key != "columns" or item.get("type") == "ColumnSet" else ()


def _buttons(card: Json) -> Iterator[Button]:
    own = tuple(item for item in _parts(card) if str(item.get("type")).startswith("Input."))
    for item in _parts(card):
        for action in (*item.get("actions", ()), *filter(None, [item.get("selectAction")])):
            if action.get("type") != "Action.ToggleVisibility":
                yield Button(action, own)


def _parts(item: Json) -> Iterator[Json]:
    """The elements of a card from top to bottom, and then the card for its own actions."""
    for key in ("body", "items", "columns", "rows", "cells"):
        for inner in item.get(key) or ():
            if isinstance(inner, dict):
                yield from _parts(inner)
    yield item

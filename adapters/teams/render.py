"""Renders views as Adaptive Cards of version 1.5, the latest that Teams shows.

After a press, that person sees another card instead of the first. When the message is edited, Teams asks
again for the personal view of everybody whom the card names. A form would lose its input then, so forms open
in a dialog if several people see the message.
"""

from __future__ import annotations

import secrets
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from functools import lru_cache
from os.path import commonprefix
from typing import assert_never

import orjson

from adapters.chat import ranking
from adapters.teams import writing
from adapters.teams.activity import INPUT, MENU, ONCE, REFRESHED, VERB, mark_person
from adapters.teams.shortening import shorten_view
from adapters.teams.writing import Block, Reader, Writing, is_followable
from adapters.text.wording import add_limit, cut_text, isolate_names
from bot.phrases import Speech, Speeches
from bot.views import (
    NO_OPINION,
    Actions,
    Button,
    Card,
    Chart,
    Choice,
    Divider,
    Element,
    Fields,
    Form,
    Input,
    Language,
    Line,
    Link,
    Own,
    Paragraph,
    Prose,
    Ranking,
    Several,
    Strong,
    Style,
    Table,
    Text,
    View,
    plain,
    ranking_field,
)
from bot.votes.cards.filling import LOOK, name_look

SAME = 32
"""Titles and rows of buttons to keep, because all voters get the same. Nobody may change these blocks."""
FEW_CHOICES = 3
MANY_CHOICES = 12  # with more choices, people can search by typing
MOST_PLACES = 200  # in all ranking lists of a form; each takes 30 bytes of the card


def inputs(form: Form, writing: Writing, speech: Speech) -> list[Block]:
    ranked = [field for field in form.inputs if isinstance(field, Ranking) and field.no_opinion]
    lists = sum(len(field.options) ** 2 for field in ranked) <= MOST_PLACES
    write = _Inputs(writing, speech, lists=lists)
    return [block for field in form.inputs for block in write.input(field)]


def default_values(form: Form) -> dict[str, str]:
    """Default values for a submitted form, because some clients leave out empty inputs."""
    fields: dict[str, str] = {}
    for field in form.inputs:
        if isinstance(field, Several):
            fields[field.name] = ""
        elif isinstance(field, Ranking):
            fields |= {ranking_field(field.name, value): "" for value, _ in field.options}
    return fields


class _Inputs:
    """Renders the inputs of a form. `lists` says whether there is space for lists of places."""

    def __init__(self, writing: Writing, speech: Speech, *, lists: bool) -> None:
        self._writing = writing
        self._speech = speech
        self._lists = lists

    def input(self, field: Input) -> list[Block]:
        match field:
            case Line():
                return [{"type": "Input.Text", **self._block(field), "value": field.value}]
            case Paragraph():
                text = {"type": "Input.Text", **self._block(field), "isMultiline": True, "value": field.value}
                return [text, *self._note(add_limit(replace(field, hint=""), self._speech))]
            case Choice(options=options):
                chosen = field.value if any(field.value == value for value, _ in options) else ""
                style = "filtered" if len(options) > MANY_CHOICES else "compact"
                if len(options) <= FEW_CHOICES and not (chosen or field.optional or field.hint):
                    style = "expanded"  # one press instead of two
                return [_choices(self._block(field), options, chosen, style=style)]
            case Several(options=options):
                chosen = ",".join(value for value, _ in options if value in field.values)
                boxes = {"style": "expanded", "isMultiSelect": True, "wrap": True}
                # Checkboxes cannot show a placeholder.
                return [_choices(self._block(field), options, chosen, **boxes), *self._note(field.hint)]
            case Ranking():
                return self._ranking(field)
            case _:
                assert_never(field)

    def _block(self, field: Input) -> Block:
        block: Block = {"id": f"{INPUT}{field.name}", "label": field.label or " "}
        if field.hint:
            block["placeholder"] = field.hint
        if not field.optional:
            block |= {"isRequired": True, "errorMessage": self._speech.words("This is needed.")}
        return block

    def _note(self, words: str) -> list[Block]:
        return self._writing.paragraphs((words,), self._speech.language, {"isSubtle": True}) if words else []

    def _ranking(self, field: Ranking) -> list[Block]:
        """Renders a heading and an optional input for each option.

        Number fields are small and easy to use on phones. Lists can name “no opinion” in words, but need more
        space.
        """
        lists, places = self._lists and field.no_opinion, ranking.placed_options(field)
        heading = self._writing.heading((field.label,), self._speech.language, {"size": "Medium"})
        made = [heading, *self._note(field.hint if lists else ranking.numbers_hint(field, self._speech))]
        offered = ranking.list_places(field, self._speech) if lists else ()
        for value, label in field.options:
            block = {"id": f"{INPUT}{ranking_field(field.name, value)}", "label": label or value or " "}
            place = places.get(value, ranking.NO_PLACE)
            made.append(
                _choices(block, offered, place, style="compact") if lists else _number(field, block, place)
            )
        return made


def _number(field: Ranking, block: Block, place: str) -> Block:
    """Zero means “no opinion”, if that is allowed."""
    least = int(ranking.ZERO) if field.no_opinion else 1
    number: Block = {"type": "Input.Number", **block, "min": least, "max": len(field.options)}
    if place != ranking.NO_PLACE:
        number["value"] = least if place == NO_OPINION else int(place)
    return number


def _choices(block: Block, options: Iterable[tuple[str, str]], chosen: str, **more: object) -> Block:
    """Only radio buttons and checkboxes read Markdown in their titles."""
    write = writing.escape_line if more["style"] == "expanded" else str
    choices = [{"title": write(label or value), "value": value} for value, label in options]
    return {"type": "Input.ChoiceSet", **block, **more, "choices": choices, "value": chosen}


LONGEST_LABEL = 20  # characters of a button that phones show
MOST_ACTIONS = 6  # in a row; Teams hides further ones
WIDEST_ROW = 36  # characters, with four for a button’s edges; phones cut the labels in wider rows
EDGES = 4


_STYLES = {Style.PRIMARY: "positive", Style.DANGER: "destructive"}


def labels(buttons: Sequence[Button], among: Sequence[Element]) -> tuple[list[str], list[str]]:
    """Returns a label for each button, and lines with the full names of those that are too long.

    Short labels keep the difference between “Join Partnerships” and “Join Service Provision”.
    """
    whole = [button.label.strip() or "…" for button in buttons]
    if max(map(len, whole), default=0) <= LONGEST_LABEL:
        return whole, []
    short, lines, written = [], [], _marks(among)
    for number, label in enumerate(whole, 1):
        if len(label) <= LONGEST_LABEL:
            short.append(label)
            continue
        if label not in written:
            lines.append(f"{number}. {label}")
        short.append(cut_text(f"{written.get(label, number)}. {_skip_shared(label, whole)}", LONGEST_LABEL))
    return short, lines


def _skip_shared(label: str, labels: Sequence[str]) -> str:
    """The label from the word in which it differs from the most similar one."""
    beginnings = (commonprefix([label, other]) for other in labels if other != label)  # noqa: RUF071 - no paths
    shared = max(map(len, beginnings), default=0)
    word = label.rfind(" ", 0, shared) + 1
    start = word if shared - word < LONGEST_LABEL // 2 else shared - 3  # some languages have no spaces
    is_verb = start == label.find(" ") + 1
    return label[start:] if is_verb or not start else f"…{label[start:]}"


def _marks(elements: Sequence[Element]) -> Mapping[str, str]:
    """Short labels whose full text is already on the card, such as the letters of a vote's options."""
    pairs = (pair for element in elements if isinstance(element, Fields) for pair in element.pairs)
    return {plain(value): label for label, value in pairs if 0 < len(label) <= 2}


@lru_cache(SAME)
def rows(buttons: tuple[Button, ...], titles: tuple[str, ...], *, dialog: bool) -> tuple[Block, ...]:
    """Renders the buttons in rows that fit on a phone.

    Teams shows a menu in each row that has secondary buttons, so that all of these are in one row.
    """
    made: list[list[Block]] = [[]]
    width = 0
    folded = []
    for button, title in zip(buttons, titles, strict=True):
        action = _button(button, title, dialog=dialog)
        if button.style is Style.MUTED:
            folded.append(action)
            continue
        width += len(title) + EDGES
        if made[-1] and (width > WIDEST_ROW or len(made[-1]) == MOST_ACTIONS):
            made.append([])
            width = len(title) + EDGES
        made[-1].append(action)
    made[-1] += folded
    return tuple({"type": "ActionSet", "actions": row} for row in made if row)


def submit(form: Form, *, dialog: bool) -> Block:
    """The button that sends a form. Its fallback is a plain submit: a dialog would open without the input."""
    fields = {**dict(form.args), **default_values(form)}
    data = {"command": form.command, "fields": fields, ONCE: secrets.token_urlsafe(12)}
    action = {"title": cut_text(form.submit.strip(), LONGEST_LABEL) or "…", "style": _STYLES[Style.PRIMARY]}
    return _submit_action(action, data) if dialog else _execute_action(action, data, fallback=data)


def link_row(title: str, url: str) -> Block:
    """A row with one button that opens an address."""
    return {"type": "ActionSet", "actions": [{"type": "Action.OpenUrl", "title": title, "url": url}]}


def _button(button: Button, title: str, *, dialog: bool) -> Block:
    """Renders a button. Dialogs do not support Action.Execute, but answer a submit in the same way."""
    action = {
        "title": isolate_names(title),
        "associatedInputs": "none",
    }  # pressing it must not require the form's inputs
    if button.style in _STYLES:
        action["style"] = _STYLES[button.style]
    if button.style is Style.MUTED:
        action["mode"] = "secondary"
    if button.url:
        del action["associatedInputs"]
        return {"type": "Action.OpenUrl", **action, "url": button.url}
    data = {"command": button.command, "args": list(button.args)}
    if dialog:
        return _submit_action(action, data)
    fetch = {"msteams": {"type": "task/fetch"}, **data}
    return _submit_action(action, fetch) if button.form else _execute_action(action, data, fallback=fetch)


def _submit_action(action: Block, data: Block) -> Block:
    return {"type": "Action.Submit", **action, "data": data}


def _execute_action(action: Block, data: Block, *, fallback: Block) -> Block:
    return {
        "type": "Action.Execute",
        **action,
        "verb": VERB,
        "data": data,
        "fallback": _submit_action(action, fallback),
    }


CONTENT_TYPE = "application/vnd.microsoft.card.adaptive"
LARGEST_CARD = 28 * 1024  # bytes of JSON
LONGEST_TITLE = 400
LONGEST_SUMMARY = 60  # characters of a notification that phones show
LONGEST_NAME = 100
LONGEST_FALLBACK = 600
BAR = 10  # characters of the longest bar, which fits next to a short label on a phone

_LOOKS: dict[Style, Block] = {Style.MUTED: {"isSubtle": True}, Style.DANGER: {"weight": "Bolder"}}


def render_view(view: View, reader: Reader, speeches: Speeches, *, dialog: bool = False) -> Block:
    """Renders a view as an Adaptive Card. If it is too long for Teams, shortens it and says so."""
    card = _Page(reader, speeches, dialog).card(view)
    while len(orjson.dumps(card)) > LARGEST_CARD:
        left = shorten_view(view)
        if left is None and isinstance(view, Form):
            view = ranking.refer_elsewhere(view, speeches(view.language), "Teams")
            card = _Page(reader, speeches, dialog).card(view)
            continue
        card = _Page(reader, speeches, dialog).card(
            left or Card(view.title, (), view.language), shortened=True
        )
        if left is None:
            break
        view = left
    return card


def summarise_view(view: View) -> str:
    """One line for notifications and the list of chats."""
    return cut_text(isolate_names(" ".join(view.title.split())), LONGEST_SUMMARY)


@lru_cache(SAME)
def _title(text: str) -> Block:
    """A title is plain text, so it is the same for all readers."""
    return Writing(Reader("UTC", "")).heading((text,), "", {"size": "Large"})


class _Page:
    """Renders one card."""

    def __init__(self, reader: Reader, speeches: Speeches, dialog: bool) -> None:
        self._reader = reader
        self._writing = Writing(reader)
        self._speeches = speeches
        self._dialog = dialog
        self._menus = 0

    def card(self, view: View, *, shortened: bool = False) -> Block:
        title = _title(cut_text(view.title, LONGEST_TITLE))
        body = [title, *self._elements(view.body if isinstance(view, Card) else view.intro, view.language)]
        if isinstance(view, Form):
            body += inputs(view, self._writing, self._speeches(view.language))
            if look := name_look(view, self._speeches(view.language)):
                view = replace(view, submit=look, args=(*view.args, (LOOK, "1")))
            body.append({"type": "ActionSet", "actions": [submit(view, dialog=self._dialog)]})
        if shortened:
            speech = self._speeches(view.language)
            body += self._text(speech.text("Too long for Teams: the end is missing.", Style.MUTED))
        own = view.own if isinstance(view, Card) and self._reader.voters is not None else None
        if own and own.label:
            body += self._elements((Actions((Button(own.label, own.command, own.args),)),), view.language)
        if self._reader.crowded:
            body = _mark_refreshed(body, self._reader.voters or ())
        return {
            "$schema": "http://adaptivecards.io/schemas/adaptive-card.json",
            "type": "AdaptiveCard",
            "version": "1.5",
            "lang": view.language,
            "fallbackText": cut_text(_spoken_text(view), LONGEST_FALLBACK),
            "body": body,
            "msteams": {"width": "Full", "entities": self._writing.entities},
            **({"refresh": _refresh(own, self._reader)} if own else {}),
        }

    def _elements(self, elements: Sequence[Element], language: Language) -> list[Block]:
        blocks: list[Block] = []
        divided = False
        for element in elements:
            made = (
                self._actions(element, elements, language)
                if isinstance(element, Actions)
                else self._element(element)
            )
            if divided and made:
                made[0] = {**made[0], "separator": True, "spacing": "Medium"}
            divided = isinstance(element, Divider) or (divided and not made)
            blocks += made
        return blocks

    def _actions(self, actions: Actions, among: Sequence[Element], language: Language) -> list[Block]:
        """The buttons, and above them what is too long for one and not written out yet."""
        if actions.menu:
            return self._menu(actions, self._speeches(language))
        titles, lines = labels(actions.buttons, among)
        above = [block for line in lines for block in self._text(Text((line,), language))]
        return [*above, *rows(actions.buttons, tuple(titles), dialog=self._dialog)]

    def _menu(self, actions: Actions, speech: Speech) -> list[Block]:
        """One menu of buttons that differ in their last argument, and a button that sends the choice."""
        self._menus += 1
        name, (first, *_) = f"{MENU}{self._menus}", actions.buttons
        choices = [(button.args[-1], button.label) for button in actions.buttons]
        needed = {"isRequired": True, "errorMessage": speech.words("This is needed.")}
        data = {"command": first.command, "args": list(first.args[:-1]), MENU: name}
        title = {"title": cut_text(speech.words("Send"), LONGEST_LABEL)}
        send = _submit_action(title, data) if self._dialog else _execute_action(title, data, fallback=data)
        menu = _choices({"id": name, "label": actions.menu, **needed}, choices, "", style="compact")
        above = self._text(speech.paragraph(actions.above)) if actions.above else []
        beside = {"verticalContentAlignment": "Bottom", "items": [{"type": "ActionSet", "actions": [send]}]}
        columns = {"width": "stretch", "items": [menu]}, {"width": "auto", **beside}
        return [*above, {"type": "ColumnSet", "columns": [{"type": "Column", **one} for one in columns]}]

    def _element(self, element: Text | Prose | Fields | Table | Chart | Divider) -> list[Block]:
        match element:
            case Text():
                return self._text(element)
            case Prose():
                return writing.write_prose(element.lines)
            case Fields():
                return self._fields(element)
            case Table():
                return list(writing.table_blocks(element, self._writing))
            case Chart():
                return self._chart(element)
            case Divider():
                return []  # becomes a line above the next element
            case _:
                assert_never(element)

    def _text(self, text: Text) -> list[Block]:
        link = text.spans[0] if len(text.spans) == 1 else None
        if isinstance(link, Link) and is_followable(link) and 0 < len(link.text) <= LONGEST_LABEL:
            return [link_row(link.text, link.url)]
        if text.style is Style.HEADING:
            return [self._writing.heading(text.spans, text.language, {"size": "Medium"})]
        blocks = self._writing.paragraphs(text.spans, text.language, _LOOKS.get(text.style, {}))
        for block in blocks[1:]:
            block["spacing"] = "None"
        return [_container(blocks, "emphasis")] if text.style is Style.NOTICE else blocks

    def _fields(self, fields: Fields) -> list[Block]:
        blocks: list[Block] = []
        for label, value in fields.pairs:
            spans = (Strong(cut_text(label, LONGEST_NAME)), "  ", *value)
            blocks += self._writing.paragraphs(spans, fields.language, {})
        return [{**block, "spacing": "Small"} for block in blocks]

    def _chart(self, chart: Chart) -> list[Block]:
        most = max((count for _, count in chart.bars), default=0)
        blocks = self._writing.paragraphs((Strong(chart.title),), chart.language, {})
        for label, count in chart.bars:
            bar = "█" * round(BAR * max(count, 0) / most) if most > 0 else ""
            blocks += self._writing.paragraphs(
                (f"{cut_text(label, LONGEST_NAME)}  ", Strong(str(count)), f"  {bar}"), chart.language, {}
            )
        return [{**block, "spacing": "Small"} for block in blocks]


def _refresh(own: Own, reader: Reader) -> Block:
    """Lets voters see their own view. Others can request it in the message's menu.

    Without ids, Teams refreshes the card for everybody in a conversation of up to sixty people.
    """
    data: Block = {
        "command": own.command,
        "args": list(own.args),
    }
    if reader.crowded:
        data[REFRESHED] = "".join(map(mark_person, reader.voters or ()))
    action = {"type": "Action.Execute", "title": "Refresh", "verb": VERB, "data": data}
    return {"action": action} if own.label else {"action": action, "userIds": list(reader.voters or ())}


def _mark_refreshed(body: Iterable[Block], voters: Sequence[str]) -> list[Block]:
    """Notes in each button for whom the message is refreshed: the others get their answer in private too."""
    marks = "".join(map(mark_person, voters))

    def mark(action: Block) -> Block:
        is_ours = action["type"] == "Action.Execute"
        return action | {"data": action["data"] | {REFRESHED: marks}} if is_ours else action

    return [one | {"actions": [*map(mark, one["actions"])]} if "actions" in one else one for one in body]


def _container(blocks: list[Block], style: str) -> Block:
    return {"type": "Container", "style": style, "items": blocks}


def _spoken_text(view: View) -> str:
    """The text of a card, for clients that cannot show it."""
    elements = view.body if isinstance(view, Card) else view.intro
    texts = (each for each in elements if isinstance(each, Text | Prose))
    return "\n".join(
        [view.title, *[plain(text.spans) if isinstance(text, Text) else text.words for text in texts]]
    )

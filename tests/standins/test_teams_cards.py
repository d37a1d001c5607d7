"""The stand-in notices every broken rule for cards."""

from typing import Any

import pytest

from tests.standins.teams import card_violations

Json = dict[str, Any]

SUBMIT: Json = {"type": "Action.Submit", "title": "Yes", "data": {"o": "1"}}
EXECUTE: Json = {
    "type": "Action.Execute",
    "title": "Yes",
    "verb": "vote",
    "data": {"o": "1"},
    "fallback": SUBMIT,
}
TEXT: Json = {"type": "TextBlock", "text": "Shall we?", "wrap": True}
LINE: Json = {
    "type": "Input.Text",
    "id": "why",
    "label": "Reason",
    "isRequired": True,
    "errorMessage": "Say why",
}
CHOICE: Json = {
    "type": "Input.ChoiceSet",
    "id": "group",
    "label": "Group",
    "choices": [{"title": "Water", "value": "1"}, {"title": "Roads", "value": "2"}],
}

NUMBER: Json = {"type": "Input.Number", "id": "place", "label": "Place", "min": 1, "max": 5}


def card(*body: Json, actions: tuple[Json, ...] = (), **more: Any) -> Json:
    return {"type": "AdaptiveCard", "version": "1.5", "body": list(body), "actions": list(actions), **more}


def rich_card() -> Json:
    """A card with everything that Plenary sends."""
    mention = {"type": "mention", "text": "<at>Amina</at>", "mentioned": {"id": "29:1a", "name": "Amina"}}
    return card(
        {"type": "TextBlock", "text": "**Vote 12** by <at>Amina</at> \\*now\\*", "style": "heading"},
        {"type": "RichTextBlock", "inlines": ["see ", {"type": "TextRun", "text": "*this*", "italic": True}]},
        {"type": "FactSet", "facts": [{"title": "Closes", "value": "[at noon](https://a.example)"}]},
        {
            "type": "ColumnSet",
            "columns": [{"type": "Column", "width": "auto", "items": [TEXT]}, {"items": [CHOICE]}],
        },
        {
            "type": "Table",
            "columns": [{"width": 1}, {"width": 1}],
            "rows": [
                {
                    "type": "TableRow",
                    "cells": [
                        {"type": "TableCell", "items": [{"type": "TextBlock", "text": "Yes"}]},
                        {"type": "TableCell", "items": [{"type": "TextBlock", "text": "4"}]},
                    ],
                }
            ],
        },
        {"type": "Input.Number", "id": "count", "label": "How many", "min": 1, "max": 9},
        {"type": "ActionSet", "actions": [EXECUTE]},
        actions=({"type": "Action.OpenUrl", "title": "Read", "url": "https://a.example"},),
        msteams={"entities": [mention], "width": "Full"},
        refresh={"action": {"type": "Action.Execute", "verb": "show"}, "userIds": ["29:1a"]},
        lang="en",
    )


def test_a_card_of_everything_that_teams_shows_is_right() -> None:
    assert card_violations(rich_card()) == []


BROKEN = {
    "no AdaptiveCard": ({"type": "HeroCard"}, "not an AdaptiveCard"),
    "no object": ("card", "not an AdaptiveCard"),
    "version 1.6": (card(TEXT) | {"version": "1.6"}, "version '1.6'"),
    "no version": ({"type": "AdaptiveCard", "body": [TEXT]}, "version None"),
    "empty": (card(), "empty"),
    "media": (card({"type": "Media", "sources": []}), "'Media' cannot stand here"),
    "unknown element": (card({"type": "TextBlok", "text": "a"}), "'TextBlok' cannot stand here"),
    "element without type": (card({"text": "a"}), "None cannot stand here"),
    "a text for an element": (card("a"), "is no object"),  # type: ignore[arg-type]
    "body no list": (card(TEXT) | {"body": "a"}, "is no list"),
    "element of 1.6": (card({"type": "Carousel", "pages": []}), "'Carousel' cannot stand here"),
    "unknown action": (card(TEXT, actions=({"type": "Action.Http", "title": "a"},)), "'Action.Http'"),
    "action in the body": (card(EXECUTE), "'Action.Execute' cannot stand here"),
    "text missing": (card({"type": "TextBlock"}), "without text"),
    "text a number": (card({"type": "TextBlock", "text": 4}), "text is int"),
    "a bad word": (card({**TEXT, "size": "huge"}), "size 'huge'"),
    "a column in the body": (card({"type": "Column", "items": []}), "'Column' cannot stand here"),
    "a text in a ColumnSet": (
        card({"type": "ColumnSet", "columns": [TEXT]}),
        "'TextBlock' cannot stand here",
    ),
    "a fact without value": (card({"type": "FactSet", "facts": [{"title": "a"}]}), "without value"),
    "an input in a table": (
        card({"type": "Table", "columns": [{}], "rows": [{"cells": [{"items": [LINE]}]}]}),
        "'Input.Text' cannot stand here",
    ),
    "more cells than columns": (
        card({"type": "Table", "columns": [], "rows": [{"cells": [{"items": [TEXT]}]}]}),
        "more cells than columns",
    ),
    "input without id": (card({"type": "Input.Text", "label": "a"}), "without id"),
    "input without label": (card({"type": "Input.Text", "id": "a"}), "without label"),
    "required without words": (card(LINE | {"errorMessage": ""}), "without errorMessage"),
    "two inputs of one id": (card(LINE, LINE), "used twice"),
    "a number as a text": (card(NUMBER | {"value": "3"}), "value is str"),
    "a number below the least": (card(NUMBER | {"value": 0}), "not in this order"),
    "a number above the most": (card(NUMBER | {"value": 6}), "not in this order"),
    "least above most": (card(NUMBER | {"min": 6}), "not in this order"),
    "one of many not offered": (
        card(CHOICE | {"isMultiSelect": True, "value": "1,3"}),
        "none of the choices",
    ),
    "no choices": (card(CHOICE | {"choices": []}), "no choices"),
    "two choices of one value": (card(CHOICE | {"choices": CHOICE["choices"] * 2}), "two of one value"),
    "a value not offered": (card(CHOICE | {"value": "3"}), "none of the choices"),
    "a comma among many": (
        card(CHOICE | {"isMultiSelect": True, "choices": [{"title": "a", "value": "1,2"}]}),
        "a comma",
    ),
    "execute without fallback": (card(TEXT, actions=({**EXECUTE, "fallback": None},)), "without fallback"),
    "execute that drops": (card(TEXT, actions=({**EXECUTE, "fallback": "drop"},)), "fallback is str"),
    "execute falling back on a link": (
        card(TEXT, actions=({**EXECUTE, "fallback": {"type": "Action.OpenUrl"}},)),
        "'Action.OpenUrl' cannot stand here",
    ),
    "execute without verb": (card(TEXT, actions=({**EXECUTE, "verb": ""},)), "without verb"),
    "data a text": (card(TEXT, actions=({**SUBMIT, "data": "1"},)), "data is str"),
    "action without title": (card(TEXT, actions=({"type": "Action.Submit"},)), "without title"),
    "a script for a link": (
        card(TEXT, actions=({"type": "Action.OpenUrl", "title": "a", "url": "javascript:1"},)),
        "url 'javascript:1'",
    ),
    "seven actions": (card(TEXT, actions=(SUBMIT,) * 7), "7 primary actions"),
    "seven in a set": (card({"type": "ActionSet", "actions": [SUBMIT] * 7}), "7 primary actions"),
    "date function": (card({"type": "TextBlock", "text": "{{DATE(2027-05-14T15:00:00Z)}}"}), "date function"),
    "time function in a run": (
        card({"type": "RichTextBlock", "inlines": ["{{TIME(2027-05-14T15:00:00Z)}}"]}),
        "date function",
    ),
    "mention in a fact": (
        card({"type": "FactSet", "facts": [{"title": "Lead", "value": "<at>Amina</at>"}]}),
        "no mention entity",
    ),
    "mention of no object": (
        card(
            {"type": "TextBlock", "text": "<at>A</at>"},
            msteams={"entities": [{"type": "mention", "text": "<at>A</at>", "mentioned": "29:1a"}]},
        ),
        "mention of nobody",
    ),
    "mention without entity": (card({"type": "TextBlock", "text": "<at>Amina</at>"}), "no mention entity"),
    "entity without mention": (
        card(TEXT, msteams={"entities": [{"type": "mention", "text": "<at>A</at>", "mentioned": {}}]}),
        "is not in the text",
    ),
    "refreshed for 61": (
        card(TEXT, refresh={"action": {**EXECUTE}, "userIds": ["29:1a"] * 61}),
        "at most 60",
    ),
    "refreshed by a submit": (card(TEXT, refresh={"action": SUBMIT}), "an Action.Execute with a verb"),
    "backslash on phones": (card({"type": "TextBlock", "text": r"M\&E"}), "phones show"),
    "entity on phones": (card({"type": "TextBlock", "text": "&minus; 5"}), "phones show"),
    "list on phones": (card({"type": "TextBlock", "text": "(a)- b"}), "phones show"),
    "backslash in a fact": (
        card({"type": "FactSet", "facts": [{"title": "Site", "value": r"example\.org"}]}),
        "phones show",
    ),
    "29 KB": (card({"type": "TextBlock", "text": "é" * 14_500}), "more than 28672"),
}


@pytest.mark.parametrize(("broken", "said"), BROKEN.values(), ids=BROKEN.keys())
def test_a_card_that_teams_would_render_wrongly_is_reported(broken: object, said: str) -> None:
    problems = card_violations(broken)

    assert len([problem for problem in problems if said in problem]) == 1, problems


def test_a_mention_of_somebody_unknown_is_noted() -> None:
    problems = card_violations(rich_card(), lambda known_as: False)

    assert any("who is nobody here" in problem for problem in problems)
    assert any("knows people by" in problem for problem in problems)


def test_execute_is_noted_in_a_dialog() -> None:
    assert card_violations(card(TEXT, actions=(EXECUTE,)), in_dialog=True) == [
        "card: a dialog cannot carry Action.Execute"
    ]


def test_an_at_tag_in_a_rich_text_block_needs_no_mention_entity() -> None:
    assert card_violations(card({"type": "RichTextBlock", "inlines": ["<at>Everyone</at>"]})) == []


def test_secondary_and_unknown_properties_pass() -> None:
    many = tuple({**SUBMIT, "title": str(n), "mode": "secondary"} for n in range(9))

    assert card_violations(card({**TEXT, "x-later": 1}, actions=many)) == []

"""Joins the cards of two languages into one, for channels that read both."""

from __future__ import annotations

from dataclasses import replace
from itertools import takewhile

from bot.files.chat_lines import find_file_link
from bot.views import (
    Actions,
    Button,
    Card,
    Chart,
    Divider,
    Element,
    Fields,
    Link,
    OptionRow,
    OptionRows,
    Prose,
    Spans,
    Table,
    Text,
    plain,
)


def join_languages(first: Card, second: Card) -> Card:
    """Returns one card with the text of both languages.

    The same code builds both cards, so their bodies have the same structure. Titles and labels are joined, as
    in “Yes / Oui”. Other parts that differ are shown one after the other.
    """
    body: list[Element] = []
    for left, right in zip(first.body, second.body, strict=False):
        body.extend(_join_elements(left, right))
    longer = max(first.body, second.body, key=len)
    body.extend(longer[min(len(first.body), len(second.body)) :])
    return replace(first, title=_join_labels(first.title, second.title), body=tuple(body))


def _join_labels(left: str, right: str) -> str:
    return left if left == right else f"{left} / {right}"


def _join_elements(left: Element, right: Element) -> tuple[Element, ...]:
    match left, right:
        case Text(spans=(Link() as link,)), Text(spans=(Link() as other,)) if link.url == other.url:
            return (replace(left, spans=(replace(link, text=_join_labels(link.text, other.text)),)),)
        case Text(), Text() if find_file_link(left):
            return (left,)  # a line about a file: only the unit of its size differs
        case Text(), Text():
            return (left, *_find_addition(left, right))
        case Fields(), Fields() if len(left.pairs) == len(right.pairs):
            return (replace(left, pairs=tuple(map(_join_pair, left.pairs, right.pairs))),)
        case Table(), Table() if len(left.header) == len(right.header):
            header = tuple(map(_join_labels, left.header, right.header))
            return (replace(left, header=header),) if left.rows == right.rows else (left, right)
        case Chart(), Chart() if [n for _, n in left.bars] == [n for _, n in right.bars]:
            bars = tuple(
                (_join_labels(a, b), n) for (a, n), (b, _) in zip(left.bars, right.bars, strict=True)
            )
            return (replace(left, title=_join_labels(left.title, right.title), bars=bars),)
        case OptionRows(), OptionRows() if len(left.rows) == len(right.rows):
            rows = tuple(map(_join_rows, left.rows, right.rows))
            return (replace(left, rows=rows, choose=_join_labels(left.choose, right.choose)),)
        case Actions(), Actions() if list(map(_get_action, left.buttons)) == list(
            map(_get_action, right.buttons)
        ):
            pairs = zip(left.buttons, right.buttons, strict=True)
            buttons = tuple(replace(a, label=_join_labels(a.label, b.label)) for a, b in pairs)
            return (replace(left, buttons=buttons, menu=_join_labels(left.menu, right.menu)),)
        case (Divider(), Divider()) | (Prose(), Prose()):
            return (left,)
        case _:
            return (left, right)


def _find_addition(left: Text, right: Text) -> tuple[Text, ...]:
    """Returns what the second language's text adds to the first; nothing if they are equal.

    If it only appends a remark in brackets, as for a question without a translation, that is only the remark.
    Otherwise it is the whole second text.
    """
    pairs = zip(left.spans, right.spans, strict=False)
    common_length = len(list(takewhile(lambda pair: pair[0] == pair[1], pairs)))
    rest = right.spans[common_length:]
    if not rest:
        return ()
    addition = plain(rest).strip()
    return (replace(right, spans=(addition,)),) if common_length and addition.startswith("(") else (right,)


def _join_rows(left: OptionRow, right: OptionRow) -> OptionRow:
    if isinstance(left.label, str) and isinstance(right.label, str):
        return replace(left, label=_join_labels(left.label, right.label))
    return left


def _join_pair(left: tuple[str, Spans], right: tuple[str, Spans]) -> tuple[str, Spans]:
    value = left[1] if left[1] == right[1] else (*left[1], " / ", *right[1])
    return _join_labels(left[0], right[0]), value


def _get_action(button: Button) -> tuple[str, tuple[str, ...]]:
    return button.command, button.args

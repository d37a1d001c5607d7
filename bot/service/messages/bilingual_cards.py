"""Joins the cards of two languages into one, for channels that read both."""

from dataclasses import replace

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
    # If one body is longer after all, its remaining elements follow.
    body.extend(first.body[len(second.body) :])
    body.extend(second.body[len(first.body) :])
    return replace(first, title=_join_labels(first.title, second.title), body=tuple(body))


def _join_labels(left: str, right: str) -> str:
    return left if left == right else f"{left} / {right}"


def _join_elements(left: Element, right: Element) -> tuple[Element, ...]:
    match left, right:
        # Each paragraph is only a link, to the same URL.
        case Text(spans=(Link() as link,)), Text(spans=(Link() as other,)) if link.url == other.url:
            joined_link = replace(link, text=_join_labels(link.text, other.text))
            return (replace(left, spans=(joined_link,)),)
        case Text(), Text() if find_file_link(left):
            return (left,)  # a line about a file: only the unit of its size differs
        case Text(), Text():
            return (left, *_find_addition(left, right))
        case Fields(), Fields() if len(left.pairs) == len(right.pairs):
            return (replace(left, pairs=tuple(map(_join_pair, left.pairs, right.pairs, strict=True))),)
        case Table(), Table() if len(left.header) == len(right.header):
            header = tuple(map(_join_labels, left.header, right.header, strict=True))
            return (replace(left, header=header),) if left.rows == right.rows else (left, right)
        case Chart(), Chart() if _list_counts(left) == _list_counts(right):
            bars = tuple(map(_join_bars, left.bars, right.bars, strict=True))
            return (replace(left, title=_join_labels(left.title, right.title), bars=bars),)
        case OptionRows(), OptionRows() if len(left.rows) == len(right.rows):
            rows = tuple(map(_join_rows, left.rows, right.rows, strict=True))
            return (replace(left, rows=rows, choose=_join_labels(left.choose, right.choose)),)
        case Actions(), Actions() if _list_commands(left) == _list_commands(right):
            buttons = tuple(map(_join_buttons, left.buttons, right.buttons, strict=True))
            return (replace(left, buttons=buttons, menu=_join_labels(left.menu, right.menu)),)
        case (Divider(), Divider()) | (Prose(), Prose()):  # `Prose` is a member's own text
            return (left,)
        case _:
            return (left, right)


def _find_addition(left: Text, right: Text) -> tuple[Text, ...]:
    """Returns what the second language's text adds to the first; nothing if they are equal.

    The second text may only append a remark in brackets, as it does to a question that has no translation.
    The result is then that remark alone. Otherwise it is the whole second text.
    """
    common_length = 0
    for left_span, right_span in zip(left.spans, right.spans, strict=False):
        if left_span != right_span:
            break
        common_length += 1
    rest = right.spans[common_length:]
    if not rest:
        return ()
    addition = plain(rest).strip()
    if common_length and addition.startswith("("):
        return (replace(right, spans=(addition,)),)
    return (right,)


def _join_rows(left: OptionRow, right: OptionRow) -> OptionRow:
    """Joins the status of a poll's option, and its labels if both are plain text.

    The rest stays in the first language.
    """
    row = replace(left, status=_join_labels(left.status, right.status))
    if isinstance(left.label, str) and isinstance(right.label, str):
        return replace(row, label=_join_labels(left.label, right.label))
    return row


def _join_pair(left: tuple[str, Spans], right: tuple[str, Spans]) -> tuple[str, Spans]:
    left_label, left_value = left
    right_label, right_value = right
    value = left_value if left_value == right_value else (*left_value, " / ", *right_value)
    return _join_labels(left_label, right_label), value


def _join_bars(left: tuple[str, int], right: tuple[str, int]) -> tuple[str, int]:
    left_label, count = left
    right_label, _ = right
    return _join_labels(left_label, right_label), count


def _join_buttons(left: Button, right: Button) -> Button:
    return replace(left, label=_join_labels(left.label, right.label))


def _list_counts(chart: Chart) -> list[int]:
    return [count for _, count in chart.bars]


def _list_commands(row: Actions) -> list[tuple[str, tuple[str, ...]]]:
    return [(button.command, button.args) for button in row.buttons]

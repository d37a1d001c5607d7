"""Converts Slack's formatted text to Plenary's `ProseLine`s. `editable_text.py` converts them back.

Messages and modals have *rich text*: JSON blocks that contain sections, lists, quotations and code. A slash
command has only *mrkdwn*, Slack's own markup, with `*bold*`, `_italic_` and tags such as `<url|label>`.

A `ProseLine` consists of `Run`s, which are pieces of text with one style. Its `marker` is its bullet, number
or checkbox in a list. `ProseLine(())` is an empty line, which `normalise_lines` replaces with the flag `gap`
on the next line.

A `style` parameter is a `Run` of which only the formatting is used. `named_tags` has the mrkdwn tags of the
mentioned channels and user groups, and the names of the message's files, by id. Rich text lacks these names.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import UTC, datetime

from adapters.chat.json_fields import list_at, optional_text_at, value_at
from adapters.slack.spans import QUOTE_PREFIX
from adapters.slack.typed_text import decode_text
from adapters.text.blocks import render_plain_lines
from adapters.text.emoji_names import replace_emoji_names
from adapters.text.prose import is_safe_url
from bot.domain.prose import (
    BULLET,
    EMPTY_CHECKBOX,
    MAX_LIST_DEPTH,
    TICKED_CHECKBOX,
    Lines,
    ProseLine,
    Run,
    build_table,
    flatten_lines,
    normalise_lines,
    split_into_lines,
)

_MRKDWN = re.compile(
    r"`[^`\n]+`"  # `inline code`
    r"|https?://[^\s<]+"  # a bare URL
    r"|(?P<tag><[^<>\n]+>)"  # <@U123> or <url|label>
    # *bold* or _italic_, in three parts:
    r"|(?<![^\W_])(?P<mark>[*_])(?=\S)"  # the opening mark, not after a letter or digit, nor before a space
    r"(?P<inner>(?:<[^<>\n]*>|(?!(?P=mark))[^<\n])+)"  # whole tags, and characters other than that mark
    r"(?<=\S)(?P=mark)(?![^\W_])"  # the closing mark, not after a space, nor before a letter or digit
)
"""Matches a tag, or bold or italic text.

It also matches inline code and bare URLs, but without a group, so that a `*` or `_` inside them is not read
as markup.
"""
_CODE_BLOCK = re.compile(r"```(.+?)```", re.DOTALL)
_COLUMN_GAP = re.compile(" {2,}")
_HORIZONTAL_RULE = re.compile(r"[-=─ ]{3,}")
CHECKBOX_PREFIXES = {EMPTY_CHECKBOX: "[ ] ", TICKED_CHECKBOX: "[x] "}
"""How people type each kind of checkbox at the start of a list item."""
_APP_TEXT_BLOCK_TYPES = ("header", "section", "context")
"""The blocks in which apps write their text."""
TABLE_BLOCK_TYPES = ("table", "data_table")
_TEXT_KEYS = ("text", "label", "fallback", "value", "salesforce_field_label")
"""The keys under which inline elements have their text."""
_UNNAMED_ELEMENT = "[…]"
_MAX_TIMESTAMP = 10**11


def read_rich_text(block: object) -> Lines:
    """Returns the lines of a rich text block, such as the value of a modal's input."""
    return normalise_lines(_read_block(block, {}))


def read_mrkdwn(text: str) -> list[ProseLine]:
    lines: list[ProseLine] = []
    passages = _CODE_BLOCK.split(text)
    for index, passage in enumerate(passages):
        # `split` puts the content of the code blocks at the odd indexes.
        if index % 2:
            lines += _read_code([Run(decode_text(passage))])
        else:
            # The line break after a code block does not make an empty line.
            follows_code = index > 0
            markup = passage.removeprefix("\n") if follows_code else passage
            lines += _split_section(_read_inline_markup(markup, style=Run("")))
    return lines


def read_blocks(blocks: Iterable[object], named_tags: Mapping[str, str]) -> list[ProseLine]:
    """Returns the text and tables in a message's blocks."""
    lines: list[ProseLine] = []
    for block in blocks:
        kind = value_at(block, "type")
        if kind == "rich_text":
            lines += _read_block(block, named_tags)
        elif kind in TABLE_BLOCK_TYPES:
            lines += _read_table(block, named_tags)
        elif kind in _APP_TEXT_BLOCK_TYPES:
            texts = (value_at(block, "text"), *list_at(block, "fields"), *list_at(block, "elements"))
            lines += (line for text in texts for line in _read_app_text(text, is_heading=kind == "header"))
    return lines


def list_non_text_blocks(blocks: Iterable[object]) -> list[Run]:
    """Returns the titles of pictures, videos and other blocks that have no text to keep."""
    skipped_types = ("rich_text", *TABLE_BLOCK_TYPES, *_APP_TEXT_BLOCK_TYPES, "actions", "divider", "input")
    return [
        Run(optional_text_at(block, "title", "text") or optional_text_at(block, "alt_text"))
        for block in blocks
        if value_at(block, "type") not in skipped_types
    ]


def _read_app_text(text: object, *, is_heading: bool) -> list[ProseLine]:
    content = optional_text_at(text, "text")
    lines = read_mrkdwn(content) if value_at(text, "type") == "mrkdwn" else _split_section([Run(content)])
    return [replace(line, is_heading=is_heading) for line in lines]


def _read_table(block: object, named_tags: Mapping[str, str]) -> list[ProseLine]:
    """Returns a table's rows between two empty lines, so that it does not merge with another table."""
    rows = build_table(
        [_read_cell(cell, named_tags) for cell in list_at(row)] for row in list_at(block, "rows")
    )
    return [ProseLine(()), *rows, ProseLine(())]


def _read_cell(cell: object, named_tags: Mapping[str, str]) -> list[Run]:
    """Reads a cell, which is rich text, raw text or a number. An empty one may be null."""
    if value_at(cell, "type") == "rich_text":
        lines = flatten_lines(normalise_lines(_read_block(cell, named_tags)))
        return [run for line in lines for run in line.runs]
    number = value_at(cell, "value")
    number_text = str(number) if isinstance(number, int | float) else ""
    return [Run(optional_text_at(cell, "text") or number_text)]


def quote_lines(lines: Iterable[ProseLine]) -> Iterator[ProseLine]:
    """Yields the lines with “> ” in front, as in emails. Table rows and empty lines stay as they are."""
    for line in lines:
        if line.is_row or not line.plain_text.strip():
            yield line
        else:
            # This writes a list marker as ordinary text, so that “> ” can come before it.
            (runs,) = render_plain_lines((line,))
            yield ProseLine((Run(QUOTE_PREFIX), *runs), gap=line.gap)


def _read_inline_markup(text: str, style: Run) -> Iterator[Run]:
    """Yields the runs of mrkdwn without code blocks.

    It calls itself for the inside of bold and italic text.
    """
    position = 0
    for markup in _MRKDWN.finditer(text):
        if markup["tag"] or markup["mark"]:
            yield replace(style, text=decode_text(text[position : markup.start()]))
            position = markup.end()
        if markup["tag"]:
            yield _read_tag(markup["tag"], style)
        elif markup["mark"]:
            inner_style = replace(style, bold=True) if markup["mark"] == "*" else replace(style, italic=True)
            yield from _read_inline_markup(markup["inner"], inner_style)
    yield replace(style, text=decode_text(text[position:]))


def _read_tag(tag: str, style: Run) -> Run:
    """Reads a tag in angle brackets: a link, or a mention of a person (@), a channel (#) or a group (!)."""
    if tag[1] in "@#!":
        return replace(style, text=decode_text(tag))
    url, _, label = tag[1:-1].partition("|")
    return _make_link(decode_text(label), url.replace("&amp;", "&"), style)


def _make_link(label: str, url: str, style: Run) -> Run:
    """Returns a link, or plain text if the URL is not one that we link to.

    The URL then follows the label in brackets, unless the label only repeats it.
    """
    if is_safe_url(url):
        return replace(style, text=label.strip() or url, url=url)
    phone_number = re.sub(r"[^\d+]", "", label)  # “+1 555 0100” repeats “tel:+15550100”
    if label in url or phone_number == url.removeprefix("tel:"):
        return replace(style, text=label or url)
    return replace(style, text=f"{label} ({url})")


def _read_block(block: object, named_tags: Mapping[str, str]) -> Iterator[ProseLine]:
    for part in list_at(block, "elements"):
        match value_at(part, "type"):
            case "rich_text_list":
                items = _read_list(part, named_tags)
                if _number_at(part, "border"):  # the list is inside a quotation
                    yield from quote_lines(items)
                else:
                    yield from items
            case "rich_text_quote":
                yield from quote_lines(_split_section(_read_runs(part, named_tags)))
            case "rich_text_preformatted":
                yield from _read_code(_read_runs(part, named_tags))
            case _:
                yield from _split_section(_read_runs(part, named_tags))


def _split_section(runs: Iterable[Run]) -> list[ProseLine]:
    """Splits runs into lines. A final line break only ends the last line, and adds no empty one."""
    lines = split_into_lines(runs)
    return lines if lines[-1].plain_text else lines[:-1]


def _read_list(part: object, named_tags: Mapping[str, str]) -> Iterator[ProseLine]:
    """Yields a list's items. Further lines within an item become ordinary lines."""
    depth = min(_number_at(part, "indent"), MAX_LIST_DEPTH - 1)
    first_number = _number_at(part, "offset") + 1
    for number, item in enumerate(list_at(part, "elements"), first_number):
        first, *others = split_into_lines(_read_runs(item, named_tags))
        marker = f"{number}." if value_at(part, "style") == "ordered" else BULLET
        yield _read_checkbox(replace(first, marker=marker, depth=depth))
        yield from others


def _read_checkbox(item: ProseLine) -> ProseLine:
    """Turns a bullet that begins with “[ ]” or “[x]” into a checkbox."""
    for marker, prefix in CHECKBOX_PREFIXES.items():
        if item.marker == BULLET and item.runs and item.runs[0].text.startswith(prefix):
            first = replace(item.runs[0], text=item.runs[0].text.removeprefix(prefix))
            return replace(item, runs=(first, *item.runs[1:]), marker=marker)
    return item


def _read_code(runs: Iterable[Run]) -> list[ProseLine]:
    """Returns the lines of a code block, or a table if spaces arrange its text in columns."""
    lines = [*normalise_lines(split_into_lines(runs))]
    rows = [line for line in lines if not _HORIZONTAL_RULE.fullmatch(line.plain_text)]
    if not _has_columns(rows):
        return lines
    table = build_table(_split_at_gaps(row) for row in rows)
    return [ProseLine(()), *table, ProseLine(())]


def _has_columns(rows: list[ProseLine]) -> bool:
    """Whether there are several rows, all with the same number of gaps, and none with a “|” or a tab."""
    gap_counts = {len(_COLUMN_GAP.findall(row.plain_text.strip())) for row in rows}
    if len(rows) < 2 or len(gap_counts) > 1 or 0 in gap_counts:
        return False
    return not any("|" in row.plain_text or "\t" in row.plain_text for row in rows)


def _split_at_gaps(row: ProseLine) -> list[tuple[Run, ...]]:
    """Returns the cells between the gaps. Each gap becomes a tab, because `cells` splits a line at tabs."""
    tabbed_row = ProseLine(tuple(replace(run, text=_COLUMN_GAP.sub("\t", run.text)) for run in row.runs))
    return [cell for cell in tabbed_row.cells if cell]


def _read_runs(section: object, named_tags: Mapping[str, str]) -> Iterator[Run]:
    for element in list_at(section, "elements"):
        text = _read_element_text(element, named_tags)
        style = Run("", bold=_has_style(element, "bold"), italic=_has_style(element, "italic"))
        url = optional_text_at(element, "url")
        run = _make_link(text, url, style) if url else replace(style, text=text)
        if _has_style(element, "strike"):
            # A `Run` cannot be struck through. Without the tildes, such text would look valid.
            yield from (Run("~"), run, Run("~"))
        else:
            yield run


def _has_style(element: object, name: str) -> bool:
    return value_at(element, "style", name) is True


def _read_element_text(element: object, named_tags: Mapping[str, str]) -> str:
    """Returns the text of an inline element. A person becomes `<@U123|…>`; their name is filled in later."""
    match element:
        case {"type": "user" | "canvas_user_mention", "user_id": str(user)}:
            return f"<@{user}|…>"
        case {"type": "channel", "channel_id": str(channel)}:
            return decode_text(named_tags.get(channel) or f"#{optional_text_at(element, 'name') or '…'}")
        case {"type": "usergroup", "usergroup_id": str(group)}:
            return decode_text(named_tags.get(group, "@…"))
        case {"type": "broadcast"}:
            return f"@{optional_text_at(element, 'range')}"
        case {"type": "emoji"}:
            tone = _number_at(element, "skin_tone")
            modifier = f":skin-tone-{tone}:" if 2 <= tone <= 6 else ""
            return replace_emoji_names(f":{optional_text_at(element, 'name')}:{modifier}")
        case {"type": "text"}:
            return optional_text_at(element, "text")
        case _:
            text = next(filter(None, (optional_text_at(element, key) for key in _TEXT_KEYS)), "")
            return text if text or optional_text_at(element, "url") else _name_element(element, named_tags)


def _name_element(element: object, named_tags: Mapping[str, str]) -> str:
    """Returns a text for an inline element that has neither text nor URL, so that it does not vanish."""
    match element:
        case {"file_id": str(item_id)} | {"salesforce_record_id": str(item_id)}:
            return named_tags.get(item_id) or item_id
        case {"type": "date", "timestamp": int(seconds)} if 0 <= seconds < _MAX_TIMESTAMP:
            return f"{datetime.fromtimestamp(seconds, UTC):%Y-%m-%d %H:%M} UTC"
        case _:
            return _UNNAMED_ELEMENT


def _number_at(source: object, name: str) -> int:
    """Returns the positive integer under this key, or 0."""
    value = value_at(source, name)
    return value if isinstance(value, int) and value > 0 else 0

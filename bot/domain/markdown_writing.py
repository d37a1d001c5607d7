"""Writes the Markdown in which members' texts are stored, from rich text, plain text or pasted text.

Rich text is a tuple of `ProseLine`s, and each line consists of `Run`s, which are pieces with one style; see
`prose.py`. `Localizer.prose` parses the Markdown again.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import groupby

from bot.domain.prose import (
    BULLET,
    EMPTY_CHECKBOX,
    LINE_BREAK,
    TICKED_CHECKBOX,
    Lines,
    ProseLine,
    Run,
    merge_runs,
)

INDENT = "    "

_MARKUP = re.compile(r"[\\*\[\]]|(?<![^\W_])_|_(?![^\W_])|<(?=[a-zA-Z][\w+.-]+:)")
"""The characters that Markdown would read as inline markup. An underscore inside a word is harmless."""
_URLS = re.compile(r"https?://\S+", re.IGNORECASE)
"""A URL, and any others that follow it without a space."""
_SIMPLE_URL = re.compile(r"https?://(?:[a-z0-9]+[.-])+[a-z]{2,}(?:[/?#=&_.%+-][a-zA-Z0-9]+)*/?")
_AFTER_URL = re.compile(r"[.,;:!?]?(?:\s|$)")
_ITEM_MARK = re.compile(r"^([ \t]*\d*)([-+.)])(?=[ \t])", re.MULTILINE)
_HEADING_MARK = re.compile(r"^[ \t]*+(?=#+[ \t])", re.MULTILINE)
_TABLE_RULE = re.compile(r"^(?=.*[-–—])((?:[-–—:]|[^\S\n])*+)\|(?=(?:[-–—|:]|[^\S\n])*+$)", re.MULTILINE)
"""The beginning of a line such as “---|---”, which would make a table of the line above it."""
_QUOTED_CELL = re.compile(r'(?<![^\t\n])"((?:[^"\t]|"")*+)"(?![^\t\n])')
_MARKDOWN_MARKERS = {BULLET: "-", EMPTY_CHECKBOX: "- [ ]", TICKED_CHECKBOX: "- [x]"}
# Word writes the bullets of its second and third level as “o” and “§”, or as characters of a symbol font.
_PASTED_BULLET = re.compile(
    "^([ \t]*)(?:([◦▪■\uf0a7]|[o§](?=\t| {2}|\xa0{2}))|[•·●‣\uf0b7\uf0d8\uf0fc]|[–—](?=\t[^\t\n]*$))"
    "[ \t\xa0]*(?=\\S)",
    re.MULTILINE,
)


def escape_plain_text(text: str) -> str:
    """Returns Markdown that shows exactly this text, such as plain text that an earlier release stored."""
    escaped = _ITEM_MARK.sub(r"\1\\\2", _escape(LINE_BREAK.sub("\n", text)))
    return _TABLE_RULE.sub(r"\1\\|", _HEADING_MARK.sub(r"\\", escaped))


def _escape(text: str, *, is_followed: bool = False) -> str:
    """Escapes inline markup. `is_followed` says that more Markdown comes directly after the text.

    A bare URL would swallow a backslash, or the markup that follows it, so its colon is then escaped too.
    """
    escaped = _MARKUP.sub(r"\\\g<0>", text)
    end = len(escaped.rstrip()) if is_followed else None

    def escape_colons(match: re.Match[str]) -> str:
        is_at_risk = "\\" in match[0] or match.end() == end
        return match[0].replace("://", "\\://") if is_at_risk else match[0]

    return _URLS.sub(escape_colons, escaped)


def normalise_pasted_text(markdown: str) -> str:
    """Turns the line breaks, bullets and cells of other programs into those of Markdown."""

    def write_bullet(bullet: re.Match[str]) -> str:
        # Keep the line's own indentation. Without any, a bullet of a deeper level gets one indent.
        return f"{bullet[1] or (INDENT if bullet[2] else '')}- "

    joined = _QUOTED_CELL.sub(_join_quoted_cell, LINE_BREAK.sub("\n", markdown))
    return _PASTED_BULLET.sub(write_bullet, joined)


def _join_quoted_cell(quoted: re.Match[str]) -> str:
    """Unquotes a cell with several lines, which spreadsheets put in quotation marks, and joins its lines."""
    is_cell = quoted.string.endswith("\t", 0, quoted.start()) or quoted.string.startswith("\t", quoted.end())
    has_lines = "\n" in quoted[1].strip()
    return quoted[1].replace('""', '"').replace("\n", " ") if is_cell and has_lines else quoted[0]


def write_markdown(lines: Lines) -> str:
    """Returns the Markdown to store.

    List, heading and table syntax that people have typed as text is not escaped, so it becomes formatting.
    """
    markdown_lines: list[str] = []
    for previous, line in zip((None, *lines), lines, strict=False):
        if markdown_lines and line.gap:
            markdown_lines.append("")
        if not line.is_row:
            markdown_lines.append(
                _write_marker(line) + _write_line(_unlink_simple_urls(line.runs)).rstrip(" ")
            )
            continue
        markdown_lines.append(_write_row(_write_line(_unlink_simple_urls(cell)) for cell in line.cells))
        if line.gap or previous is None or not previous.is_row:
            markdown_lines.append(_write_row("---" for _ in line.cells))
    return "\n".join(markdown_lines)


def _write_marker(line: ProseLine) -> str:
    if line.marker:
        return f"{INDENT * line.depth}{_MARKDOWN_MARKERS.get(line.marker, line.marker)} "
    return "## " if line.is_heading else ""


def _write_row(cells: Iterable[str]) -> str:
    escaped = (cell.replace("|", "\\|") for cell in cells)
    return f"| {' | '.join(escaped)} |"


def _unlink_simple_urls(runs: Sequence[Run]) -> tuple[Run, ...]:
    """Turns links into bare URLs where every Markdown parser recognises them, because people edit
    the text.
    """
    new_runs = list(runs)
    for index, run in enumerate(runs):
        before = runs[index - 1].text[-1:] if index else ""
        after = "".join(r.text for r in runs[index + 1 : index + 3])
        stands_alone = not before.strip() and _AFTER_URL.match(after)
        if run == Run(run.url, url=run.url) and stands_alone and _SIMPLE_URL.fullmatch(run.url):
            new_runs[index] = Run(run.url)
    return merge_runs(new_runs)


def _write_line(runs: Sequence[Run]) -> str:
    def is_followed(run: Run) -> bool:
        return run.bold or run.italic or not (run is runs[-1] or run.text[-1].isspace())

    return write_runs(runs, lambda run: _write_link(run) or _escape(run.text, is_followed=is_followed(run)))


def _write_link(run: Run) -> str:
    """Returns the run as a Markdown link, or "" if it is not a link."""
    if not (run.url and run.text.strip()):
        return ""
    url = run.url.replace("<", "%3C").replace(">", "%3E").replace(" ", "%20").replace("\\", "%5C")
    if run.text == run.url:
        return f"<{url}>"
    return f"[{_escape(run.text)}]({f'<{url}>' if '(' in url or ')' in url else url})"


def write_runs(runs: Sequence[Run], write: Callable[[Run], str]) -> str:
    """Returns one line of Markdown with bold and italics.

    `write` escapes a run's text, or writes its link.
    """

    def write_italics(part: Sequence[Run], before: str, after: str) -> str:
        return "".join(
            _emphasise("_" * group[0].italic, "".join(map(write, group)), left or before, right or after)
            for group, left, right in _group_runs(part, lambda run: run.italic)
        )

    return "".join(
        _emphasise("**" * group[0].bold, write_italics(group, left, right), left, right)
        for group, left, right in _group_runs(runs, lambda run: run.bold)
    )


def _group_runs(runs: Sequence[Run], key: Callable[[Run], bool]) -> Iterator[tuple[list[Run], str, str]]:
    """Groups neighbouring runs by `key`, and yields each group with the character before and after it."""
    groups = [list(group) for _, group in groupby(runs, key)]
    for index, group in enumerate(groups):
        following = groups[index + 1][0].text[:1] if index + 1 < len(groups) else ""
        yield group, groups[index - 1][-1].text[-1:] if index else "", following


def _emphasise(mark: str, text: str, before: str, after: str) -> str:
    """Wraps `text` in `mark`, unless Markdown would show the marks literally at this position.

    `before` and `after` are the neighbouring characters.
    """
    core = text.strip()
    if not mark or not core:
        return text
    leading_space, _, trailing_space = text.partition(core)
    edges = ((leading_space or before)[-1:], core[0]), ((trailing_space or after)[:1], core[-1])
    is_recognised = all(_is_boundary(outer) or (mark == "**" and inner.isalnum()) for outer, inner in edges)
    return f"{leading_space}{mark}{core}{mark}{trailing_space}" if is_recognised else text


def _is_boundary(character: str) -> bool:
    """Whether the character is punctuation or a space, or is missing because the line ends there."""
    return not character or unicodedata.category(character)[0] in "PZ"

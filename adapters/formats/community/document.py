"""Reads YAML as strings, booleans, lists and mappings, and remembers the line of each value."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any

import yaml

from adapters.file_problems import InvalidFile, Problem
from bot.domain.spelling import quote_text

Path = tuple[str | int, ...]

LARGEST = 1_000_000
"""Bytes that a file may have."""
DEEPEST = 20
"""Levels of nesting that a file may have."""
MOST = 20_000
"""Values that a file may have. An alias counts again each time it is used."""

_TRUTH = {"yes": True, "on": True, "true": True, "no": False, "off": False, "false": False}
_CORE = frozenset(
    f"tag:yaml.org,2002:{tag}" for tag in ("str", "int", "float", "bool", "null", "timestamp", "map", "seq")
)
_BOOL, _NULL, _MERGE = (f"tag:yaml.org,2002:{tag}" for tag in ("bool", "null", "merge"))


_NO_BREAK = re.compile("[\u00a0\u2007\u202f]")
_BEFORE_VALUE = re.compile(r"^[^\S\n]*(?:-[^\S\n]+)*(?:[\w-]+:[^\S\n])?", re.MULTILINE)
"""What comes before a value. Copied from a web page, its blanks are no-break spaces, which YAML refuses."""
_CURLY = re.compile(r"[“”„]([^“”„]*[^“”„\s][^“”„]*)[“”]")


class CommunityErrors(InvalidFile):
    """A community's file was refused."""


@dataclass(frozen=True, slots=True)
class Document:
    """The content of a file. Numbers and dates are still text; each field parses its own."""

    file: str
    tree: dict[str, Any]
    lines: dict[Path, int]
    written: dict[Path, str]
    """how each boolean was written"""
    problems: tuple[Problem, ...]

    def line(self, path: Path) -> int:
        """The line of `path`, or of the nearest value around it."""
        while path and path not in self.lines:
            path = path[:-1]
        return self.lines.get(path, 1)

    def problem(self, path: Path, what: str, remedy: str) -> Problem:
        place = ".".join(str(part) for part in path)
        return Problem(self.file, self.line(path), f"{place}: {what}" if place else what, remedy)


def parse_document(source: str, file: str) -> Document:
    """Parses `source`; raises CommunityErrors if that is impossible."""
    if len(source.encode(errors="replace")) > LARGEST:
        remedy = "a community file should contain only names and rules"
        raise CommunityErrors([Problem(file, 0, "the file is larger than 1 MB", remedy)])
    source = _BEFORE_VALUE.sub(lambda start: _NO_BREAK.sub(" ", start[0]), source)
    try:
        root = _compose(source)
    except yaml.MarkedYAMLError as error:
        mark = error.problem_mark or error.context_mark
        line = mark.line + 1 if mark else 0
        raise CommunityErrors(
            [Problem(file, line, f"not valid YAML: {error.problem}", _find_remedy(error, source, line))]
        ) from None
    except yaml.reader.ReaderError as error:
        line = source.count("\n", 0, error.position) + 1
        raise CommunityErrors(
            [Problem(file, line, "this line contains a character that YAML does not allow", "remove it")]
        ) from None
    except (yaml.YAMLError, ValueError, OverflowError):
        # PyYAML lets some of Python's own errors through, for example for "\UFFFFFFFF".
        raise CommunityErrors(
            [Problem(file, 0, "not valid YAML", "check for invalid escape sequences")]
        ) from None
    if not isinstance(root, yaml.MappingNode) or root.tag not in _CORE:
        remedy = "start with `community: a-short-name`"
        raise CommunityErrors([Problem(file, 1, "expected `key: value` lines", remedy)])
    walk = _Walk(file)
    tree = walk.value(root, ())
    return Document(file, tree, walk.lines, walk.written, tuple(walk.problems))


def locate_value(source: str, key: str) -> yaml.ScalarNode | None:
    """The text of a key at the top level, with its place. `parse_document` explains a file that is broken."""
    try:
        root = _compose(source) if key in source and len(source) <= LARGEST else None
    except (yaml.YAMLError, ValueError, OverflowError):
        return None
    pairs = root.value if isinstance(root, yaml.MappingNode) else ()
    node = next((value for name, value in pairs if name.value == key), None)
    return node if isinstance(node, yaml.ScalarNode) and node.tag != _NULL else None


@lru_cache(4)
def _compose(source: str) -> yaml.Node | None:
    """A start reads the same text from the settings and from the database, and PyYAML is slow."""
    root: yaml.Node | None = yaml.compose(source, Loader=_Loader)
    return root


def _find_remedy(error: yaml.MarkedYAMLError, source: str, line: int) -> str:
    if _CURLY.search("".join(source.splitlines()[max(line - 1, 0) : line])):
        return 'use straight quotation marks, "like these"'
    return _explain_syntax(error)


def _explain_syntax(error: yaml.MarkedYAMLError) -> str:
    message = f"{error.context} {error.problem}"
    if "'\\t'" in message:
        return "indent with spaces, not tabs"
    if "more than" in message:
        return "a community file should contain only names and rules"
    if "mapping values" in message:
        return 'put quotes around text that contains ": "'
    if "alias" in message or "anchor" in message or "cannot start any token" in message:
        return "put quotes around text that starts with a special character"
    return "check the indentation, quotes and brackets on this line and the previous one"


class _Loader(yaml.SafeLoader):
    """Limits nesting and the number of values while it reads, so that no file exhausts stack or time."""

    depth = values = 0

    def compose_node(self, parent: yaml.Node | None, index: yaml.Node | int | None) -> yaml.Node:
        self.depth += 1
        self.values += 0 if index is None else 1  # a key has no index
        if self.depth > DEEPEST or self.values > MOST:
            what = "nested too deeply" if self.depth > DEEPEST else f"more than {MOST:,} values"
            raise yaml.composer.ComposerError(None, None, what, parent.start_mark if parent else None)
        node = super().compose_node(parent, index)
        self.depth -= 1
        return node


@dataclass
class _Walk:
    """Converts nodes to values and collects errors."""

    file: str
    lines: dict[Path, int] = field(default_factory=dict)
    written: dict[Path, str] = field(default_factory=dict)
    problems: list[Problem] = field(default_factory=list)
    seen: int = 0

    def note(self, node: yaml.Node, what: str, remedy: str) -> None:
        self.problems.append(Problem(self.file, node.start_mark.line + 1, what, remedy))

    def value(self, node: yaml.Node, path: Path) -> Any:  # noqa: ANN401 - pydantic gives it a type
        self.seen += 1
        # An alias may contain itself. These limits stop the recursion.
        if self.seen > MOST or len(path) > DEEPEST:
            line = node.start_mark.line + 1
            raise CommunityErrors([Problem(self.file, line, "too many values", "remove the YAML aliases")])
        if isinstance(node, yaml.MappingNode):
            return dict(self._read_entries(node, path))
        if isinstance(node, yaml.SequenceNode):
            return list(self._read_items(node, path))
        return self._read_scalar(node, path)

    def _read_scalar(self, node: yaml.Node, path: Path) -> str | bool:
        text = str(node.value)
        if node.tag == _BOOL and text.casefold() in _TRUTH:
            self.written[path] = text
            return _TRUTH[text.casefold()]
        # YAML treats curly quotation marks as part of the text.
        curly = _CURLY.fullmatch(text)
        return curly[1].strip() if curly else text

    def _read_items(self, node: yaml.SequenceNode, path: Path) -> Iterator[Any]:
        place = 0
        for item in node.value:
            if self._is_nothing(item, item, "a list item is empty"):
                continue
            self.lines[*path, place] = item.start_mark.line + 1
            yield self.value(item, (*path, place))
            place += 1

    def _read_entries(self, node: yaml.MappingNode, path: Path) -> Iterator[tuple[str, Any]]:
        for key, value in node.value:
            name = self._read_key(key, path)
            if name is None:
                continue
            self.lines[*path, name] = key.start_mark.line + 1
            if not self._is_nothing(value, key, f"{quote_text(name)} has no value"):
                yield name, self.value(value, (*path, name))

    def _is_nothing(self, node: yaml.Node, place: yaml.Node, empty: str) -> bool:
        """Reports a value that is empty or has an unsupported tag, so that it is left out."""
        if node.tag == _NULL:
            self.note(place, empty, "add a value, or remove the line")
        elif node.tag not in _CORE:
            self.note(
                node, f"the tag {quote_text(node.tag)} is not supported", "remove it, or quote the text"
            )
        return node.tag == _NULL or node.tag not in _CORE

    def _read_key(self, key: yaml.Node, path: Path) -> str | None:
        """The key's name; None if the entry must be left out."""
        if not isinstance(key, yaml.ScalarNode):
            self.note(key, "a key must be a single word", "close the brackets or quotes on the previous line")
            return None
        name = str(key.value)
        if key.tag == _MERGE:
            self.note(key, "`<<` merges are not supported", "write the lines out in full")
            return None
        if key.tag == _BOOL:
            self.note(key, f"YAML reads {quote_text(name)} as true or false", f'put it in quotes: "{name}"')
        if (*path, name) in self.lines:
            first = self.lines[*path, name]
            self.note(
                key, f"{quote_text(name)} is a duplicate of the key on line {first}", "remove one of the two"
            )
            return None
        return name


def list_mappings(value: Any) -> dict[str, dict[str, Any]]:  # noqa: ANN401 - a tree of YAML values
    """The entries of a section that are mappings. Other mistakes in it must not stop the checks."""
    entries = value.items() if isinstance(value, dict) else ()
    return {key: entry for key, entry in entries if isinstance(entry, dict)}

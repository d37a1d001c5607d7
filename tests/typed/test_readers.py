"""The table of readers in docs/architecture.md is the one in the code, and each decides its example."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import patch

import pytest

from bot.reading.intents import ParseResult
from bot.service.parser import typed_lines
from bot.service.parser.message import Message
from bot.service.parser.typed_lines import READERS, Reader, find_reader
from tests.typed.stage import Stage

PAGE = Path(__file__).parents[2] / "docs" / "architecture.md"
ROWS = re.findall(r"^\| \d+ \| \[(.+?)]\(.+?\) \| (.+?) \|", PAGE.read_text("utf-8"), re.MULTILINE)
EXAMPLES = {name: example.strip("`") for name, example in ROWS if re.fullmatch("`[^`]+`", example)}
"""The others need an earlier message, and have tests of their own."""


@contextmanager
def note_readers() -> Iterator[list[str]]:
    """Collects the name of the reader that decides each line."""
    names: list[str] = []

    def find_and_note(message: Message) -> tuple[Reader, ParseResult]:
        reader, meaning = find_reader(message)
        names.append(reader.name)
        return reader, meaning

    with patch.object(typed_lines, "find_reader", find_and_note):
        yield names


def test_the_docs_list_the_readers_in_their_order() -> None:
    assert [name for name, _ in ROWS] == [reader.name for reader in READERS]


@pytest.mark.parametrize(("name", "example"), EXAMPLES.items())
def test_each_example_is_decided_by_its_reader(stage: Stage, name: str, example: str) -> None:
    line = example.removeprefix("/wg ")

    with note_readers() as names:
        stage.types("secretary", line, is_addressed=line != example)

    assert names == [name]

"""An update that is typed as the help shows it skips the other parsers, and means what they would say."""

from unittest.mock import Mock

import pytest

from bot.reading.line import Line
from bot.service.parser import message, typed_lines
from tests.crowd.screens import read_view
from tests.typed.stage import Stage


@pytest.mark.parametrize(
    ("line", "is_addressed", "is_plain"),
    [
        ("update training: We met in Goma.", True, True),
        ("Update Training: We met: 12 came\n- Ana\n- Ben", True, True),
        ("actualiser formation : Nous avons fini", True, True),
        ("update training: Is the meeting on Friday?", True, True),
        ("update training: We said “yes” to it", True, True),
        ("update training: Nothing to report", True, True),
        ("update procurement: We are not in this group", True, True),
        ("update training: We met in Goma.", False, False),
        ("update training: Thank you", True, False),
        ("update training: We met --group procurement", True, False),
        ("update training: #2 We met", True, False),
        ("update training?: We met", True, False),
        ("update training in Goma: We met", True, False),
        ("update: We met", True, False),
        ("announce training: We meet in Goma", True, False),
    ],
)
def test_only_a_plain_update_skips_the_other_parsers_and_its_answer_is_the_same(
    stage: Stage, monkeypatch: pytest.MonkeyPatch, line: str, is_addressed: bool, is_plain: bool
) -> None:
    split_line = Mock(wraps=Line)
    monkeypatch.setattr(message, "Line", split_line)

    answer = stage.types("delegate", line, is_addressed=is_addressed)

    assert split_line.called is not is_plain
    monkeypatch.setattr(typed_lines, "read_plain_update", Mock(return_value=None))
    expected = stage.types("delegate", line, is_addressed=is_addressed)
    assert read_view(answer.reply.view) == read_view(expected.reply.view)
    assert answer.written == expected.written

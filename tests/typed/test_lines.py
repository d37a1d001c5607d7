"""Plain sentences have the same effect as the command next to them, and no line is misunderstood."""

import re
from collections.abc import Iterator
from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest

from bot.args import Args
from bot.reply_json import encode_reply
from bot.requests import Reply
from bot.views import Card, Element, Form, Text, plain
from tests.rigs.office import REGISTRY, read_untouched
from tests.typed.line_files import LINES, Line, lines
from tests.typed.stage import Stage

RELEASED = sorted(Path(__file__).parents[1].glob("released/*/lines*.txt"))
UNDERSTOOD = 0.95
"""The share of lines that must be understood. For others the bot asks or refuses."""


class Judge:
    """Compares answers. It asks for each only once, because released lines are often today's too."""

    def __init__(self, stage: Stage) -> None:
        self._stage = stage
        self._types = cache(stage.types)

    def verdict(self, line: Line, *, is_addressed: bool) -> str:
        """“understood”, “asked” if nothing has changed, or “misread”."""
        answer = self._types(line.who, line.typed, is_addressed=is_addressed)
        if line.command:
            meant = self._agree(line.who, self._types(line.who, line.command, is_addressed=True).reply)
            is_done = _told(answer.reply) >= meant
            pressed = self._press_buttons(line.who, answer.reply, None if line.is_offered else 1)
            understood = is_done or (not answer.changed and any(told >= meant for told in pressed))
        else:
            text = answer.text.casefold()
            understood = not answer.changed and all(name.casefold() in text for name in line.names)
        return "understood" if understood else "misread" if answer.changed else "asked"

    def _agree(self, who: str, reply: Reply) -> set[str]:
        """What a command does once its question, if it has one, is answered."""
        return _told(self._stage.office.agrees(who, reply))

    def _press_buttons(self, who: str, reply: Reply, most: int | None) -> Iterator[set[str]]:
        """The answers to the first buttons of an answer, and to the one that leaves out a group's name."""
        yield self._agree(who, reply)
        buttons = reply.view.buttons if isinstance(reply.view, Card) else []
        shortening = [button for button in buttons if button.command == "update" and reply.is_question]
        for button in (*buttons[:most], *shortening):
            yield self._agree(
                who, self._stage.office.asks(who, button.command, Args.from_button(*button.args))
            )


@cache
def find_judge(stage: Stage) -> Judge:
    return Judge(stage)


def _told(reply: Reply) -> set[str]:
    """An answer without repeated input, a ballot's receipt and other guesses.

    For a form it is the command and each filled input, because a sentence may fill more than its command.
    """
    view = reply.view
    if isinstance(view, Form):
        return {view.command, *(f"{name}={text}" for name, text in read_untouched(view).items() if text)}
    end = next((at for at, part in enumerate(view.body) if _offers_others(part)), None)
    text = encode_reply(Reply(replace(view, body=view.body[:end])))
    if view.title == "Data stored about you":  # it counts the previews of earlier lines
        text = re.sub(r"\d+", "0", text)
    return {re.sub(r"“[^”]*”|\?q=[^\"]*|\b\w{4}-\w{4}-\w{4}\b", "“”", text)}


def _offers_others(part: Element) -> bool:
    return isinstance(part, Text) and plain(part.spans) == "Did you mean something else?"


WAYS = pytest.mark.parametrize("is_addressed", [False, True], ids=["in private", "after the command word"])


@WAYS
@pytest.mark.parametrize("file", LINES, ids=lambda file: file.stem)
@pytest.mark.timeout(600)
def test_plain_words_are_understood_and_none_is_misread(stage: Stage, file: Path, is_addressed: bool) -> None:
    judge = find_judge(stage)
    found = {line: judge.verdict(line, is_addressed=is_addressed) for line in lines(file)}

    assert [line for line, what in found.items() if what == "misread"] == []
    asked = [line for line, what in found.items() if what == "asked"]
    assert len(asked) <= (1 - UNDERSTOOD) * len(found), "\n".join(
        f"{one.typed} (= {one.command})" for one in asked
    )


@WAYS
@pytest.mark.parametrize("file", RELEASED, ids=lambda file: f"{file.parent.name}-{file.stem}")
@pytest.mark.timeout(600)
def test_a_released_input_line_still_works_directly_or_by_the_first_button(
    stage: Stage, file: Path, is_addressed: bool
) -> None:
    """The words of answers to doubtful lines may change."""
    judge = find_judge(stage)
    verdicts = {
        line: judge.verdict(replace(line, names=()), is_addressed=is_addressed) for line in lines(file)
    }

    assert [line for line, what in verdicts.items() if what != "understood"] == []


@pytest.mark.parametrize(
    "said",
    ["1 “”", "training “”", *(pytest.param(s, marks=pytest.mark.lab) for s in ('""', "“ ” yes", "!!!"))],
)
def test_no_command_fails_on_words_that_say_nothing(stage: Stage, said: str) -> None:
    answers = {name: stage.types("secretary", f"{name} {said}").text for name in REGISTRY.commands}

    assert [name for name, text in answers.items() if "Something went wrong" in text] == []

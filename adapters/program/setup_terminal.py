"""Asks questions on a terminal, and asks again until the answer is right."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from pathlib import Path

import typer

from adapters.program.settings import strip_quotes


class WrongAnswer(Exception):
    """Says what is wrong with an answer, and what to do."""


def say(text: str) -> None:
    typer.echo(text)


def ask(
    question: str, read: Callable[[str], str], default: str | None = None, *, hidden: bool = False
) -> str:
    """Returns what `read` makes of the answer. Without a `default`, an answer is required."""
    indent = question.removesuffix(question.lstrip())
    suffix = " " if question.endswith("?") else ": "
    while True:
        typed = typer.prompt(question, default, hidden, prompt_suffix=suffix, show_default=bool(default))
        try:
            return read(strip_quotes(typed))
        except WrongAnswer as wrong:
            say(f"{indent}✗ {wrong}")


def choose(question: str, choices: Sequence[str], default: str) -> str:
    return ask(question, lambda typed: read_choice(typed, choices, default), "")


def read_choice(typed: str, choices: Sequence[str], default: str) -> str:
    """Returns the choice that the answer begins, or one word of which it begins: “org”, “email”."""
    words = typed.casefold().replace("organiz", "organis").strip("[]. ") or default
    words = re.sub(r"\b(e-)?mail", "email", words)
    meant = [choice for choice in choices if choice.startswith(words)]
    meant = meant or [choice for choice in choices if words in choice.split()]
    if len(meant) != 1:
        raise WrongAnswer(f"Enter one of: {', '.join(choices)}.")
    return meant[0]


def may_write(file: Path) -> bool:
    """Whether the file is new, or the operator agrees to overwrite it."""
    return not file.exists() or typer.confirm(f"{file.name} already exists. Overwrite it?")


def confirm_or_stop(question: str) -> None:
    typer.confirm(question, abort=True)

"""Writes the values of a command as words for a button."""

from __future__ import annotations

from collections.abc import Mapping

from bot.commands.command import Command, Takes
from bot.requests import Args

_RECOGNISED = (Takes.GROUP, Takes.ORGANISATION, Takes.NUMBERED)
"""The kinds of values that no other word is taken for."""


def write_tokens(command: Command, values: Mapping[str, str]) -> tuple[str, ...]:
    """The words that give `values` again: a button that completes the command carries them."""
    if has_gap(command, values):
        return Args.from_names(values).to_button()
    words: list[str] = []
    for param in command.params:
        value = values.get(param.name)
        if value is None:
            continue
        if param.takes is Takes.FLAG:
            words.append(param.after)
        elif param.takes is Takes.LINES:
            words += value.splitlines()
        elif param.takes is Takes.NUMBERED:
            words.append(f"#{value}")
        elif param.after:
            words += [param.after, value]
        else:
            words.append(value)
    return tuple(words)


def has_gap(command: Command, values: Mapping[str, str]) -> bool:
    """Whether a value is left out, so that a later one would be read in its place."""
    places = [param for param, _ in command.positional]
    while places and places[-1].name not in values:
        places.pop()
    return any(param.name not in values and param.takes not in _RECOGNISED for param in places)

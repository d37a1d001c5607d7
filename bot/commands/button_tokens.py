"""Writes the values of a command as words for a button."""

from __future__ import annotations

from collections.abc import Mapping

from bot.commands.command import Command, Takes


def write_tokens(command: Command, values: Mapping[str, str]) -> tuple[str, ...]:
    """The words that give `values` again: a button that completes the command carries them."""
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

"""Opens the form of one job for a typed command that has several, such as `session`."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.context import Context
from bot.commands.forms import open_form
from bot.views import Form


def open_job_form(ctx: Context, name: str, values: Mapping[str, str]) -> Form:
    """The form of the command `name`, with what it has stored and these values on top."""
    command = ctx.commands[name]
    given = {param.name: values[param.name] for param in command.params if values.get(param.name)}
    return open_form(replace(ctx, command=command, values=given, words=given), given)

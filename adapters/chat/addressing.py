"""Recognises a line that somebody begins with our slash command, although it arrives as plain words."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace

from bot.domain.prose import Lines, ProseLine, join_lines
from bot.requests import Request, split_command

COMMAND = "/wg"


def drop_slash_command(request: Request, configured: Iterable[str] = ()) -> Request:
    """If the line begins with `/wg` or a `configured` command, returns the rest as an addressed request."""
    names = "|".join(map(re.escape, (COMMAND, *configured)))
    prefix = re.compile(rf"\s*(?:{names})(?:\s+|$)", re.IGNORECASE)
    match = prefix.match(request.args.line)
    if match is None:
        return request
    line = request.args.line[match.end() :]
    command, args = split_command(line)
    written = request.written
    if written:
        written = replace(written, line=line, lines=_drop_prefix(written.lines, prefix))
    return replace(request, command=command, args=args, written=written, is_addressed=True)


def _drop_prefix(lines: Lines, prefix: re.Pattern[str]) -> Lines:
    match = prefix.match(lines[0].words) if lines else None
    if match is None:
        return lines
    runs = []
    length = match.end()
    for run in lines[0].runs:
        runs.append(replace(run, text=run.text[length:]))
        length = max(length - len(run.text), 0)
    return join_lines((ProseLine(tuple(runs)), *lines[1:]))

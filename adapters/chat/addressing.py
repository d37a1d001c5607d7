"""Reads how a message addresses Plenary: with a mention, or with a slash command that arrives as words."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace

from bot.domain.prose import Lines, ProseLine, Run, normalise_lines
from bot.requests import Request, Written, split_command

COMMAND = "/wg"
NAME = "Plenary"
US = "\ufdd0"
"""Takes the place of a mention of Plenary while a platform reads a message. No text has this character."""
_AROUND = f"{US}*_~"
"""With blanks, the characters that may come before a mention at the beginning, or after one at the end."""
_MENTION = re.compile(rf"([*_~]?){US}\1")


def begins_with_mention(line: str) -> bool:
    """Whether a mention marks the line as a command."""
    return US in line[: _measure_edge(line)]


def replace_mentions(written: Written) -> Written:
    """Takes off a mention at the beginning or the end. One elsewhere becomes our name."""
    line = written.line
    start = _measure_edge(line)
    end = len(line) - _measure_edge(line[::-1])
    words = [NAME if start <= mention.start() < end else "" for mention in re.finditer(US, line)]
    for_line = iter(words)
    for_runs = iter(words)
    lines = (replace(one, runs=tuple(_write_run(run, for_runs) for run in one.runs)) for one in written.lines)
    plain = _MENTION.sub(lambda _: next(for_line), line).strip()
    return replace(written, line=plain, lines=normalise_lines(lines))


def _measure_edge(line: str) -> int:
    """How many characters come before the first word."""
    return next((at for at, sign in enumerate(line) if not (sign.isspace() or sign in _AROUND)), len(line))


def _write_run(run: Run, words: Iterator[str]) -> Run:
    return replace(run, text=re.sub(US, lambda _: next(words, NAME), run.text))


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
    match = prefix.match(lines[0].plain_text) if lines else None
    if match is None:
        return lines
    runs = []
    length = match.end()
    for run in lines[0].runs:
        runs.append(replace(run, text=run.text[length:]))
        length = max(length - len(run.text), 0)
    return normalise_lines((ProseLine(tuple(runs)), *lines[1:]))

"""Removes the mention or the `/wg` with which a chat message addresses Plenary.

Each platform has its own markup for mentions, so its adapter first replaces every mention of Plenary with
`MENTION_PLACEHOLDER`. A slash command can also arrive as ordinary text.

A `Written` is a chat message in two versions: as plain text (`line`), and as formatted `lines` that consist
of runs, which are pieces of text with one style. Both versions are changed in the same way.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace

from bot.args import split_command
from bot.domain.prose import Lines, ProseLine, Run, normalise_lines
from bot.requests import Request, Written
from bot.sources import build_message_source

SLASH_COMMAND = "/wg"
BOT_NAME = "Plenary"
MENTION_PLACEHOLDER = "\ufdd0"
"""Replaces a mention of Plenary while an adapter parses a message. No real text has this character."""
_EDGE_CHARACTERS = f"{MENTION_PLACEHOLDER}*_~"
"""Only these characters and spaces may separate a mention from the beginning or the end of a message."""
_MENTION = re.compile(rf"([*_~]?){MENTION_PLACEHOLDER}\1")
"""A mention, with the emphasis marks around it if it has any."""


def begins_with_mention(line: str) -> bool:
    """Whether the line begins with a mention of Plenary, which marks it as a command."""
    return MENTION_PLACEHOLDER in line[: _find_first_word(line)]


def replace_mentions(message: Written) -> Written:
    """Removes mentions at the beginning and the end of a message, and replaces others with “Plenary”."""
    line = message.line
    start = _find_first_word(line)
    end = len(line) - _find_first_word(line[::-1])
    replacements = [
        BOT_NAME if start <= mention.start() < end else ""
        for mention in re.finditer(MENTION_PLACEHOLDER, line)
    ]
    line_replacements = iter(replacements)
    run_replacements = iter(replacements)
    lines = (
        replace(prose_line, runs=tuple(_replace_in_run(run, run_replacements) for run in prose_line.runs))
        for prose_line in message.lines
    )
    plain = _MENTION.sub(lambda _: next(line_replacements), line).strip()
    return replace(message, line=plain, lines=normalise_lines(lines))


def _find_first_word(line: str) -> int:
    """Returns the index of the first character that is not a space, a mention or an emphasis mark."""
    return next(
        (
            index
            for index, character in enumerate(line)
            if not (character.isspace() or character in _EDGE_CHARACTERS)
        ),
        len(line),
    )


def _replace_in_run(run: Run, replacements: Iterator[str]) -> Run:
    """Replaces each mention in the run with the next of the `replacements`."""
    return replace(run, text=re.sub(MENTION_PLACEHOLDER, lambda _: next(replacements, BOT_NAME), run.text))


def drop_slash_command(request: Request, configured: Iterable[str] = ()) -> Request:
    """Removes a leading `/wg`, and marks the request as addressed to Plenary.

    `configured` lists other names of the slash command, which are removed too. `request.args.line` is the
    whole typed text, from which the command and its arguments are read again. A request without such a prefix
    is returned unchanged.
    """
    names = "|".join(map(re.escape, (SLASH_COMMAND, *configured)))
    prefix = re.compile(rf"\s*(?:{names})(?:\s+|$)", re.IGNORECASE)
    match = prefix.match(request.args.line)
    if match is None:
        return request
    line = request.args.line[match.end() :]
    command, args = split_command(line)
    message = request.written
    if message:
        message = replace(message, line=line, lines=_drop_prefix(message.lines, prefix))
    source = build_message_source(is_edit=request.is_edit, is_addressed=True)
    return replace(request, command=command, args=args, written=message, source=source)


def _drop_prefix(lines: Lines, prefix: re.Pattern[str]) -> Lines:
    """Removes the prefix from the first line, even if it spans several runs."""
    match = prefix.match(lines[0].plain_text) if lines else None
    if match is None:
        return lines
    runs = []
    remaining = match.end()
    for run in lines[0].runs:
        runs.append(replace(run, text=run.text[remaining:]))
        remaining = max(remaining - len(run.text), 0)
    return normalise_lines((ProseLine(tuple(runs)), *lines[1:]))

"""Gives a parameter the shape that its words had in the chat message, and the message's files."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace

from bot.commands.context import Context
from bot.commands.values import replace_mentions
from bot.domain.prose import Lines, ProseLine, Run, join_lines, mend_paste, write_markdown
from bot.domain.refusal import Refusal, name_parameter
from bot.domain.spelling import replace_ids
from bot.domain.text_limits import check_text
from bot.requests import Args, Reply, Request, Written
from bot.views import Card

_WORD = re.compile(r"\s*\S+\s*")
_NO_LETTERS = re.compile(r"[\W_]+")
_UNNAMED = re.compile(r"<@\w+\|…>")
"""A mention for which the platform gave no name."""


def shape_values(ctx: Context, raw: Mapping[str, str]) -> dict[str, str]:
    """The words of each parameter; as Markdown within its limit for those that are `shaped`."""
    values = dict(raw)
    for param in ctx.command.params:
        if param.shaped and raw.get(param.name, "").strip():
            with name_parameter(param.name):
                values[param.name] = check_text(shape_words(ctx, raw[param.name]), param.limit)
    return values


def shape_words(ctx: Context, words: str) -> str:
    """The Markdown for the last words of a chat message. Words from a form or a button are Markdown."""
    if written := ctx.request.written:
        words = _find_shape(written, words) or words
        words = _add_files(words, written.files)
    named = _UNNAMED.sub(lambda mention: f"@{replace_mentions(ctx, mention[0])}", words)
    return replace_ids(mend_paste(named)).strip()


def _add_files(markdown: str, files: tuple[Run, ...]) -> str:
    links = (ProseLine((file,)) for file in files if file.url and file.url not in markdown)
    return f"{markdown}\n\n{write_markdown(tuple(links))}".strip()


def offer_as_update(request: Request, written: Written) -> Request:
    """The request to preview any message as an update."""
    text = _add_files(write_markdown(written.lines) or written.line, written.files)
    files_only = Written("", (), written.files)
    return replace(request, command="preview-update", args=Args.from_form({"text": text}), written=files_only)


def refuse_edit() -> Refusal:
    return Refusal(
        "Editing this message has changed nothing.", remedy="If you want a change, send a new message."
    )


def _find_shape(written: Written, words: str) -> str:
    """The Markdown of the message from these words on. They may be in quotation marks."""
    head, match, tail = written.line.rpartition(words)
    closing = tail.strip()
    if not match or len(closing) > 1:
        return ""
    opening = head.rstrip()[-1:] if closing else ""
    markdown = write_markdown(_drop_words(written.lines, head.rstrip().removesuffix(opening).split()))
    return markdown.strip().removeprefix(opening).removesuffix(closing)


def _drop_words(lines: Lines, words: list[str]) -> Lines:
    """The lines without their first words, such as a command and a group; none if they begin otherwise."""
    while lines and words:
        line, length = lines[0], 0
        while words and (word := _WORD.match(line.words, length)):
            if _NO_LETTERS.sub("", word[0]) != _NO_LETTERS.sub("", words.pop(0)):
                return ()
            length = word.end()
        runs = []
        for run in line.runs:
            runs.append(replace(run, text=run.text[length:]))
            length = max(length - len(run.text), 0)
        lines = join_lines((ProseLine(tuple(runs)), *lines[1:]))
    return lines


def note_files(ctx: Context, reply: Reply) -> Reply:
    """The reply, with what has become of each file of the message."""
    written, card = ctx.request.written, reply.view
    if not (written and written.files and isinstance(card, Card)) or ctx.request.unasked:
        return reply
    has_text = any(param.shaped and param.name in ctx.words for param in ctx.command.params)
    linked = [file.text for file in written.files if file.url and has_text]
    lost = [
        file.text or ctx.speech.words("an attachment")
        for file in written.files
        if not (file.url and has_text)
    ]
    notes = []
    if linked:
        notes.append(
            ctx.muted(
                "I keep only a link to {files}. Others may need access to open it.", files=", ".join(linked)
            )
        )
    if lost:
        notes.append(ctx.speech.text("I store no files, so I left out {files}.", files=", ".join(lost)))
    return replace(reply, view=card.add_notes(*notes))

"""Names the links, tables and files of a chat message that a command cannot keep."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace

from bot.commands.alignment import align, list_additions, split_at_links
from bot.commands.context import Context
from bot.commands.proposals import LEFT_OUT
from bot.commands.unused_words import Watched
from bot.domain.prose import Lines
from bot.domain.titled_links import has_title, spell_out
from bot.requests import Reply, Written
from bot.views import Card, Form, Line, Paragraph, Prose, Style, Text, join_sentences

LONGEST_QUOTE = 60
LONGEST_CARRIED = 150
"""Characters of the names that the button of a proposal carries to its answer."""
_WORD = re.compile(r"[^\W_]+")


@dataclass(frozen=True, slots=True)
class Remains:
    """What has become of the parts of a message, by their names."""

    linked_files: list[str]
    lost_files: list[str]
    lost_texts: list[str]


def note_left_out(ctx: Context, reply: Reply) -> Reply:
    """The reply with a line about everything that is not kept."""
    if ctx.request.written is None and LEFT_OUT not in ctx.request.args.by_name:
        return reply
    view = reply.view
    notes = tuple(_write_notes(ctx, _find_remains(ctx, _list_kept(ctx, reply)), is_refused=reply.refused))
    if _may_miss_file(ctx, reply):
        notes += (_say_files_are_hidden(ctx),)
    if not notes:
        return reply
    if isinstance(view, Card):
        return replace(reply, view=view.add_notes(*notes))
    return replace(reply, view=replace(view, intro=(*view.intro, *notes)))


def _may_miss_file(ctx: Context, reply: Reply) -> bool:
    """Whether this is the receipt or preview of a text that would have kept the link to a file."""
    is_receipt = isinstance(reply.view, Card) and not (reply.refused or reply.public)
    return ctx.request.hides_files and is_receipt and any(param.shaped for param in ctx.command.params)


def _say_files_are_hidden(ctx: Context) -> Text:
    if ctx.stores_files and ctx.command.takes_files:
        return ctx.muted(
            "Plenary cannot access documents attached in a channel or group chat. Add them after posting."
        )
    return ctx.muted(
        "Plenary cannot access files attached in a channel or group chat. To share a file, add a link to it."
    )


def carry_left_out(ctx: Context) -> dict[str, str]:
    """The value for the button of a proposal, whose answer takes the place of the proposal and its notes."""
    remains = _find_remains(ctx, ctx.words.values())
    names = ", ".join((*remains.lost_texts, *remains.lost_files))
    return {LEFT_OUT: ctx.l10n.excerpt(names, LONGEST_CARRIED)} if names else {}


def _list_kept(ctx: Context, reply: Reply) -> Iterable[str]:
    """The values in the form, or those that the handler has used. Without a command, buttons have them."""
    if isinstance(reply.view, Form):
        texts = (field.value for field in reply.view.inputs if isinstance(field, Line | Paragraph))
        return (*texts, *dict(reply.view.args).values())
    if not ctx.words:
        return (word for button in reply.view.buttons for word in button.args)
    if isinstance(ctx.words, Watched) and not reply.refused:
        return [ctx.words[name] for name in ctx.words.used & {*ctx.words}]
    return ctx.words.values()


def _write_notes(ctx: Context, remains: Remains, *, is_refused: bool) -> Iterator[Text]:
    if remains.linked_files and not is_refused:
        yield _say_linked(ctx, ", ".join(remains.linked_files))
    if remains.lost_files and ctx.stores_files:
        yield say_left_out(ctx, remains.lost_files)
    elif remains.lost_files:
        yield ctx.l10n.text(
            "Files are not stored here, so {files} could not be included.",
            files=", ".join(remains.lost_files),
        )
    if remains.lost_texts:
        yield say_left_out(ctx, remains.lost_texts)


def _say_linked(ctx: Context, files: str) -> Text:
    """If Plenary stores other files, it says why these stay links."""
    l10n = ctx.l10n
    linked = l10n.say(
        "Only a link to {files} is saved. Other people may need permission to open it.", files=files
    )
    if not ctx.stores_files:
        return l10n.paragraph(*linked, style=Style.MUTED)
    if not ctx.command.takes_files:
        reason = l10n.say("Files can only be attached to updates, reports, outputs and papers.")
    elif ctx.request.written and ctx.request.written.downloads and not ctx.request.file_ids:
        reason = l10n.say("Only confirmed members can share files.")
    else:
        reason = l10n.say("Plenary does not have permission to download the file.")
    return l10n.paragraph(*join_sentences(linked, reason), style=Style.MUTED)


def say_left_out(ctx: Context, parts: Iterable[str]) -> Text:
    return ctx.l10n.text(
        "Some content cannot be saved here and was left out: {parts}.", parts=", ".join(parts)
    )


def _find_remains(ctx: Context, values: Iterable[str]) -> Remains:
    written = ctx.request.written
    carried = [*filter(None, [ctx.request.args.by_name.get(LEFT_OUT)])]
    if written is None or ctx.request.unasked:
        return Remains([], [], carried)
    kept = "\n".join(values)
    linked = [file for file in written.files if file.url and file.url in kept]
    lost = [file.text or ctx.l10n.words("an attachment") for file in written.files if file not in linked]
    return Remains([file.text for file in linked], lost, [*carried, *_name_lost_texts(ctx, written, kept)])


def _name_lost_texts(ctx: Context, written: Written, kept: str) -> Iterator[str]:
    parts = (part for line in written.lines for _, part in split_at_links(line))
    for link in dict.fromkeys(filter(has_title, parts)):
        if link.url.removeprefix("mailto:") not in kept:
            yield ctx.l10n.words("the link {link}", link=spell_out(link))
    added = list_additions(written, align(written)) if len(written.lines) > 1 else ()
    rows = tuple(line for line in written.lines if line.is_row)
    others = tuple(line for line in added if not line.is_row)
    if not _has_words(kept, rows[1:] or rows):  # a typed command may be in the first row
        yield ctx.l10n.words("the table “{words}”", words=_quote(ctx, rows))
    if not _has_words(kept, others):
        yield ctx.l10n.words("the text “{words}”", words=_quote(ctx, others))


def _has_words(text: str, lines: Lines) -> bool:
    return not lines or set(_WORD.findall(text)).issuperset(
        w for line in lines for w in _WORD.findall(line.words)
    )


def _quote(ctx: Context, lines: Lines) -> str:
    return Prose(lines, ctx.language).excerpt(LONGEST_QUOTE)

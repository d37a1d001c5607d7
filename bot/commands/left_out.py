"""Tells the sender which links, tables and files of their chat message a command could not keep.

It compares the original message (`request.written`) with the values that the command has used, and adds a
note to the reply for anything that is missing, so that nothing is lost silently.

`written.files` has the names and URLs of the attached files that Plenary has not registered for download. A
*proposal* is the question that Plenary asks before it acts.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace

from bot.commands.alignment import align_message, list_trailing_lines, split_at_links
from bot.commands.context import Context
from bot.commands.proposals import LEFT_OUT_FIELD
from bot.commands.unused_words import ReadTracker
from bot.domain.prose import Lines
from bot.domain.titled_links import has_title, spell_out_run
from bot.requests import Reply, Written
from bot.views import Card, Form, Line, Paragraph, Prose, Style, Text, join_sentences

MAX_QUOTE_LENGTH = 60
MAX_CARRIED_LENGTH = 150
"""The maximum number of characters for the list of lost parts that a proposal's button carries."""
_WORD = re.compile(r"[^\W_]+")


@dataclass(frozen=True, slots=True)
class Omissions:
    """The names of the parts of a message that were not kept in full."""

    linked_files: list[str]
    """Files of which only a link is kept."""
    lost_files: list[str]
    lost_texts: list[str]
    """Descriptions of lost links, tables and paragraphs."""


def add_left_out_notes(ctx: Context, reply: Reply) -> Reply:
    """Returns the reply with a note about each kind of content that was not kept."""
    if ctx.request.written is None and LEFT_OUT_FIELD not in ctx.request.args.by_name:
        return reply
    view = reply.view
    omissions = _find_omissions(ctx, _list_kept_values(ctx, reply))
    notes = list(_render_notes(ctx, omissions, is_refused=reply.refused))
    if _may_miss_file(ctx, reply):
        notes.append(_render_hidden_files_note(ctx))
    if not notes:
        return reply
    if isinstance(view, Card):
        return replace(reply, view=view.add_notes(*notes))
    return replace(reply, view=replace(view, intro=(*view.intro, *notes)))


def _may_miss_file(ctx: Context, reply: Reply) -> bool:
    """Whether the sender may have attached a file that the platform did not report (`hides_files`).

    It matters only if the command takes a rich text, which would have linked to the file. Only a private card
    that is not a refusal, such as a receipt or a preview, gets a note about it.
    """
    is_receipt = isinstance(reply.view, Card) and not (reply.refused or reply.public)
    return ctx.request.hides_files and is_receipt and any(param.is_rich_text for param in ctx.command.params)


def _render_hidden_files_note(ctx: Context) -> Text:
    if ctx.stores_files and ctx.command.takes_files:
        return ctx.muted(
            "Plenary cannot access documents attached in a channel or group chat. Add them after posting."
        )
    return ctx.muted(
        "Plenary cannot access files attached in a channel or group chat. To share a file, add a link to it."
    )


def build_left_out_field(ctx: Context) -> dict[str, str]:
    """Returns the hidden field with which a proposal's button remembers what was left out.

    The button's reply replaces the proposal and its notes, so it has to repeat them.
    """
    omissions = _find_omissions(ctx, ctx.raw_values.values())
    names = ", ".join((*omissions.lost_texts, *omissions.lost_files))
    return {LEFT_OUT_FIELD: ctx.l10n.excerpt(names, MAX_CARRIED_LENGTH)} if names else {}


def _list_kept_values(ctx: Context, reply: Reply) -> Iterable[str]:
    """Returns the values in the reply's form, or those that the handler has used.

    If no command has run, the values are in the reply's buttons.
    """
    if isinstance(reply.view, Form):
        texts = (field.value for field in reply.view.inputs if isinstance(field, Line | Paragraph))
        hidden_fields = dict(reply.view.args)
        return (*texts, *hidden_fields.values())
    if not ctx.raw_values:
        return (word for button in reply.view.buttons for word in button.args)
    # A `ReadTracker` records in `used` which of its values the handler has read.
    if isinstance(ctx.raw_values, ReadTracker) and not reply.refused:
        names_read_by_handler = ctx.raw_values.used & set(ctx.raw_values)
        return [ctx.raw_values[name] for name in names_read_by_handler]
    return ctx.raw_values.values()


def _render_notes(ctx: Context, omissions: Omissions, *, is_refused: bool) -> Iterator[Text]:
    if omissions.linked_files and not is_refused:
        yield _render_link_only_note(ctx, ", ".join(omissions.linked_files))
    if omissions.lost_files and ctx.stores_files:
        yield render_left_out_note(ctx, omissions.lost_files)
    elif omissions.lost_files:
        yield ctx.l10n.text(
            "Files are not stored here, so {files} could not be included.",
            files=", ".join(omissions.lost_files),
        )
    if omissions.lost_texts:
        yield render_left_out_note(ctx, omissions.lost_texts)


def _render_link_only_note(ctx: Context, files: str) -> Text:
    """Says that only links to these files are saved.

    If Plenary can store files in general, it also says why not these.
    """
    l10n = ctx.l10n
    linked = l10n.say(
        "Only a link to {files} is saved. Other people may need permission to open it.", files=files
    )
    if not ctx.stores_files:
        return l10n.paragraph(*linked, style=Style.MUTED)
    if not ctx.command.takes_files:
        reason = l10n.say("Files can only be attached to updates, replies, reports, outputs and papers.")
    elif ctx.request.written and ctx.request.written.downloads and not ctx.request.file_ids:
        # The files could be downloaded but got no ids, which happens if the sender may not post.
        reason = l10n.say("Only confirmed members can share files.")
    else:
        reason = l10n.say("Plenary does not have permission to download the file.")
    return l10n.paragraph(*join_sentences(linked, reason), style=Style.MUTED)


def render_left_out_note(ctx: Context, parts: Iterable[str]) -> Text:
    return ctx.l10n.text(
        "Some content cannot be saved here and was left out: {parts}.", parts=", ".join(parts)
    )


def _find_omissions(ctx: Context, values: Iterable[str]) -> Omissions:
    """Returns the parts of the sender's message that do not appear in `values`."""
    written = ctx.request.written
    carried_text = ctx.request.args.by_name.get(LEFT_OUT_FIELD)  # from `build_left_out_field`
    carried = [carried_text] if carried_text else []
    if written is None or not ctx.request.awaits_answer:  # no chat message, or one that was only overheard
        return Omissions(linked_files=[], lost_files=[], lost_texts=carried)
    kept_text = "\n".join(values)
    linked = [file for file in written.files if file.url and file.url in kept_text]
    lost = [file.text or ctx.l10n.words("an attachment") for file in written.files if file not in linked]
    return Omissions(
        linked_files=[file.text for file in linked],
        lost_files=lost,
        lost_texts=[*carried, *_describe_lost_texts(ctx, written, kept_text)],
    )


def _describe_lost_texts(ctx: Context, written: Written, kept_text: str) -> Iterator[str]:
    """Describes the titled links, the table and the paragraphs of a message that `kept_text` lacks."""
    parts = (part for line in written.lines for _, part in split_at_links(line))
    titled_links = dict.fromkeys(filter(has_title, parts))  # each only once
    for link in titled_links:
        if link.url.removeprefix("mailto:") not in kept_text:
            yield ctx.l10n.words("the link {link}", link=spell_out_run(link))
    # These lines are only in the formatted version of the message, such as a forwarded text.
    trailing_lines = list_trailing_lines(written, align_message(written)) if len(written.lines) > 1 else ()
    table_rows = tuple(line for line in written.lines if line.is_row)
    paragraphs = tuple(line for line in trailing_lines if not line.is_row)
    checked_rows = table_rows[1:] or table_rows  # a typed command may be in the first row
    if not _contains_all_words(kept_text, checked_rows):
        yield ctx.l10n.words("the table “{words}”", words=_quote(ctx, table_rows))
    if not _contains_all_words(kept_text, paragraphs):
        yield ctx.l10n.words("the text “{words}”", words=_quote(ctx, paragraphs))


def _contains_all_words(text: str, lines: Lines) -> bool:
    if not lines:
        return True
    words = (word for line in lines for word in _WORD.findall(line.plain_text))
    return set(_WORD.findall(text)).issuperset(words)


def _quote(ctx: Context, lines: Lines) -> str:
    return Prose(lines, ctx.language).excerpt(MAX_QUOTE_LENGTH)

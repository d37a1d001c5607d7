"""Recognises a typed note for the minutes of the running meeting."""

from bot.args import Args
from bot.domain.typed_words import split_normalised
from bot.meetings.chairing import find_chaired_item
from bot.reading.intents import Intent
from bot.reading.line import Line


def read_note(typed: str, line: Line) -> Intent | None:
    """Proposes a private message from the person who runs a meeting as a note on the current item.

    After `/wg` or a mention of Plenary (`is_addressed`), the text must begin with “note:”. The command
    `discussion` stores the note.
    """
    ctx = line.ctx
    if not ctx.request.conversation.personal or find_chaired_item(ctx) is None:
        return None
    note_text = find_marked_note(typed, line)
    if line.is_addressed and not note_text:
        return None
    return Intent("discussion", Args.from_names({"text": note_text or typed}))


def find_marked_note(typed: str, line: Line) -> str:
    """Returns the text after “note:” or “add a note:”, or "" if the line begins with neither.

    In each language, the word for “note” is the last word in the label of the button *Add a note*.
    """
    opening, _, text = typed.partition(":")
    labels = (split_normalised(l10n.words("Add a note")) for l10n in line.fitter.registry.localizers)
    is_note = any(split_normalised(opening) in (label, label[-1:]) for label in labels)
    return text.strip() if is_note else ""

"""Recognises two requests in plain sentences: to move a meeting, and to add a note to its minutes.

The parser calls these functions. A `Line` is the typed text, split into words that are referred to by index.
An `Intent` is the command, with its arguments, that the text probably means.
"""

from __future__ import annotations

from bot.domain.instants import is_shift
from bot.domain.policy import Action
from bot.domain.typed_words import split_normalised
from bot.meetings.chairing import find_chaired_item
from bot.reading.intents import Intent
from bot.reading.line import Line
from bot.reading.wishes import match_wishes
from bot.requests import Args


def read_new_date(line: Line) -> Intent | None:
    """Recognises a secretary's request to move a meeting without the keyword: “meeting 1 by 2 weeks”.

    The line must name a meeting, have its number or a verb such as “postpone”, and end with a date. Without a
    number it means the next meeting. Returns None for any other line.
    """
    vocabulary = line.vocabulary
    if line.is_question_or_remark or not line.ctx.is_allowed(Action.ADMINISTER):
        return None
    wishes = [pair for pair in vocabulary.command_patterns if pair[0] == "meeting"]
    # The words that match the first keyword rule of the command `meeting`.
    meeting_indexes = match_wishes(line, wishes).get("meeting", [set()])[0]
    verb_indexes = {
        index for index, word in enumerate(line.folded_words) if word in vocabulary.words("postponing")
    }
    # A meeting's number directly follows one of those words.
    numbers = [number for number in line.numbers if number.indexes.start - 1 in meeting_indexes]
    if not (meeting_indexes and (verb_indexes or numbers)):
        return None
    used_indexes = {
        *meeting_indexes,
        *verb_indexes,
        *(index for number in numbers for index in number.indexes),
    }
    date_start = max(used_indexes) + 1
    # Any other word before the date must be a small word such as “the”, or part of the plenary's name. None
    # stands for a polite word or an emoji, which is allowed too.
    other_words = (
        {line.plain_words[index] for index in range(date_start) if index not in used_indexes}
        - vocabulary.words("small")
        - line.plenary_words
    )
    date_text = line.text_between(
        index for index in range(date_start, len(line.words)) if line.plain_words[index]
    )
    meeting = line.ctx.tx.meetings.current_or_next()
    number = numbers[0].value if numbers else str(meeting.id) if meeting else ""
    if not (number and other_words <= {None} and line.fitter.is_date(date_text, moves=True)):
        return None
    shifted_dates = line.fitter.find_dates(
        f"by {date_text}"
    )  # “postpone it a week” counts from the meeting's date
    needs_by = (
        shifted_dates and is_shift(shifted_dates[0]) and shifted_dates != line.fitter.find_dates(date_text)
    )
    return Intent("meeting", Args.from_button(number, "date", f"by {date_text}" if needs_by else date_text))


def read_note(typed: str, line: Line) -> Intent | None:
    """Proposes a private message from the person who runs a meeting as a note on the current item.

    A line that is addressed to Plenary like a command must begin with “note:”.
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

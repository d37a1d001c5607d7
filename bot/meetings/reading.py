"""Recognises two requests in plain sentences: to move a meeting, and to add a note to its minutes.

The parser calls these functions. An `Intent` is the command, with its arguments, that the text probably
means.

A `Line` is the typed text, split into words that are referred to by index. Its `folded_words` are in lower
case and without accents. Its `plain_words` are the same, with None in place of polite words, emoji and the
sender's organisation. `line.vocabulary.words` returns a class of words in the sender's language, and
`line.fitter` recognises dates.
"""

from bot.args import Args
from bot.domain.instants import is_shift
from bot.domain.policy import Action
from bot.domain.typed_words import split_normalised
from bot.meetings.chairing import find_chaired_item
from bot.reading.intents import Intent
from bot.reading.line import Line
from bot.reading.wishes import match_wishes


def read_new_date(line: Line) -> Intent | None:
    """Recognises a secretary's request to move a meeting: “meeting 1 by 2 weeks”.

    The command itself would need the keyword “date”. Instead, the line must have a word for “meeting”, have
    the meeting's number or a verb such as “postpone”, and end with a date. Without a number it means the next
    meeting. Returns None for any other line.
    """
    if line.is_question_or_remark or not line.ctx.is_allowed(Action.ADMINISTER):
        return None
    meeting_indexes = _find_meeting_words(line)
    verbs = line.vocabulary.words("postponing")
    verb_indexes = {index for index, word in enumerate(line.folded_words) if word in verbs}
    # A meeting's number directly follows the word for “meeting”.
    numbers = [number for number in line.numbers if number.indexes.start - 1 in meeting_indexes]
    if not (meeting_indexes and (verb_indexes or numbers)):
        return None

    # The date is everything after the last of these words: the word for “meeting”, the verb and the number.
    number_indexes = {index for number in numbers for index in number.indexes}
    used_indexes = meeting_indexes | verb_indexes | number_indexes
    date_start = max(used_indexes) + 1
    has_other_words = _has_other_words(line, used_indexes, date_start)
    date_indexes = (index for index in range(date_start, len(line.words)) if line.plain_words[index])
    date_text = line.text_between(date_indexes)

    next_meeting = line.ctx.tx.meetings.current_or_next()
    next_number = str(next_meeting.id) if next_meeting else ""
    meeting_number = numbers[0].value if numbers else next_number
    # With `moves`, a shift such as “a week earlier” also counts as a date.
    if not meeting_number or has_other_words or not line.fitter.is_date(date_text, moves=True):
        return None
    return Intent("meeting", Args.from_button(meeting_number, "date", _mark_shift(line, date_text)))


def _find_meeting_words(line: Line) -> set[int]:
    """Returns the indexes of the words that match a keyword pattern of the command `meeting`.

    If several patterns match, the first one counts.
    """
    patterns = [(name, keywords) for name, keywords in line.vocabulary.command_patterns if name == "meeting"]
    matches = match_wishes(line, patterns).get("meeting")
    return matches[0] if matches else set()


def _has_other_words(line: Line, used_indexes: set[int], date_start: int) -> bool:
    """Whether an unexplained word comes before the date.

    Small words such as “the”, the global meeting's name, polite words and emoji do not count.
    """
    words = {line.plain_words[index] for index in range(date_start) if index not in used_indexes}
    words.discard(None)  # a polite word or an emoji
    return bool(words - line.vocabulary.words("small") - line.plenary_words)


def _mark_shift(line: Line, date_text: str) -> str:
    """Puts “by” before a bare duration, because “postpone it a week” counts from the meeting's date.

    Without “by”, the command would count the duration from now. Any other date is returned unchanged.
    """
    with_by = f"by {date_text}"
    dates = line.fitter.find_dates(with_by)
    needs_by = dates and is_shift(dates[0]) and dates != line.fitter.find_dates(date_text)
    return with_by if needs_by else date_text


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

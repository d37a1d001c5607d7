"""Reads plain words about a meeting: the wish to move it, or a note for its minutes."""

from __future__ import annotations

from bot.domain.instants import is_shift
from bot.domain.policy import Action
from bot.domain.typed_words import split_normalised
from bot.meetings.course import find_led_item
from bot.reading.intents import Intent
from bot.reading.line import Line
from bot.reading.wishes import match_wishes
from bot.requests import Args


def read_new_date(line: Line) -> Intent | None:
    """A secretary gives a meeting another date without the keyword: “meeting 1 by 2 weeks”."""
    known = line.vocabulary
    if line.is_question_or_remark or not line.ctx.is_allowed(Action.ADMINISTER):
        return None
    wishes = [pair for pair in known.command_patterns if pair[0] == "meeting"]
    named = match_wishes(line, wishes).get("meeting", [set()])[0]
    moving = {at for at, word in enumerate(line.folded_words) if word in known.words("postponing")}
    numbers = [number for number in line.numbers if number.indexes.start - 1 in named]
    if not (named and (moving or numbers)):
        return None
    taken = {*named, *moving, *(at for number in numbers for at in number.indexes)}
    start = max(taken) + 1
    others = (
        {line.plain_words[at] for at in range(start) if at not in taken}
        - known.words("small")
        - line.plenary_words
    )
    when = line.text_between(at for at in range(start, len(line.words)) if line.plain_words[at])
    meeting = line.ctx.tx.meetings.current_or_next()
    number = numbers[0].value if numbers else str(meeting.id) if meeting else ""
    if not (number and others <= {None} and line.fitter.is_date(when, moves=True)):
        return None
    later = line.fitter.find_dates(f"by {when}")  # “postpone it a week” counts from its date
    needs_by = later and is_shift(later[0]) and later != line.fitter.find_dates(when)
    return Intent("meeting", Args.from_button(number, "date", f"by {when}" if needs_by else when))


def read_note(typed: str, line: Line) -> Intent | None:
    """Proposes the private words of the person who runs a meeting as a note on the current item."""
    ctx = line.ctx
    if not ctx.request.conversation.personal or find_led_item(ctx) is None:
        return None
    marked = find_marked_note(typed, line)
    if line.is_addressed and not marked:
        return None
    return Intent("discussion", Args.from_names({"text": marked or typed}))


def find_marked_note(typed: str, line: Line) -> str:
    """The text after “note:”, or "". In each language, that word ends the label of the button."""
    opening, _, text = typed.partition(":")
    labels = (split_normalised(l10n.words("Add a note")) for l10n in line.fitter.registry.localizers)
    is_note = any(split_normalised(opening) in (label, label[-1:]) for label in labels)
    return text.strip() if is_note else ""

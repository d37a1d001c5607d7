"""Reads the wish to move a meeting in plain words."""

from __future__ import annotations

from bot.domain.instants import is_by
from bot.domain.policy import Action
from bot.reading.line import Line
from bot.reading.readings import Reading
from bot.reading.wishes import find_wished
from bot.requests import Args


def read_new_date(line: Line) -> Reading | None:
    """A secretary gives a meeting another date without the keyword: “meeting 1 by 2 weeks”."""
    known = line.vocabulary
    if line.is_unclear or not line.ctx.is_allowed(Action.ADMINISTER):
        return None
    wishes = [pair for pair in known.wants if pair[0] == "meeting"]
    named = find_wished(line, wishes).get("meeting", [set()])[0]
    moving = {at for at, word in enumerate(line.texts) if word in known.words("postponing")}
    numbers = [number for number in line.numbers if number.places.start - 1 in named]
    if not (named and (moving or numbers)):
        return None
    taken = {*named, *moving, *(at for number in numbers for at in number.places)}
    start = max(taken) + 1
    others = (
        {line.plain[at] for at in range(start) if at not in taken} - known.words("small") - line.plenary_words
    )
    when = line.between(at for at in range(start, len(line.words)) if line.plain[at])
    meeting = line.ctx.tx.meetings.next()
    number = numbers[0].value if numbers else str(meeting.id) if meeting else ""
    if not (number and others <= {None} and line.fitter.is_date(when, moves=True)):
        return None
    later = line.fitter.find_dates(f"by {when}")  # “postpone it a week” counts from its date
    needs_by = later and is_by(later[0]) and later != line.fitter.find_dates(when)
    return Reading("meeting", Args.from_button(number, "date", f"by {when}" if needs_by else when))

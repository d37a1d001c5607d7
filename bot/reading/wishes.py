"""Finds the command that plain words ask for, with the names that they give."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NoReturn

from bot.commands.context import Command, Param, Takes
from bot.commands.fitting import Sense
from bot.commands.forms import ASK
from bot.commands.line import Line, Named
from bot.commands.parsing import place_words, write_tokens
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.domain.when import is_by
from bot.domain.words import cache_names
from bot.requests import Args, Meant, split_command

MOST_LEFT = 3
LONGEST_VALUE = 8
"""Most words in a date, in hours or in a time zone."""
_PARSED = (Takes.MOMENT, Takes.ZONE, Takes.HOURS)


@dataclass(frozen=True, slots=True)
class _Wish:
    """A command that may be meant: its values, the places of words without a meaning, and what it lacks."""

    command: Command
    values: dict[str, str]
    left: Sequence[int]
    lacks: Sequence[Param]
    explained: int
    """how many words ask for it"""

    @property
    def meant(self) -> Meant:
        asks = {ASK: "first"} if self.command.name == "delegate" else {}
        return self.command.name, Args.from_form({**self.values, **asks})


def read_wish(line: Line, sense: Sense) -> Meant | None:
    """The command in which every word has a meaning. A question changes nothing."""
    for one in _list_wishes(line, sense):
        shows = sense.only_shows(one.command) and one.command.name != "find"  # “where do I find …”
        if not one.left and not (one.lacks and shows) and (shows or not line.is_unclear):
            return one.meant
    return None


def read_likely_wish(line: Line, sense: Sense, guessed: str) -> Meant | None:
    """The command that the examples suggest too, if it only shows something and few words are left."""
    wish = next((one for one in _list_wishes(line, sense) if one.command.name == guessed), None)
    is_likely = wish and sense.only_shows(wish.command) and not wish.lacks and len(wish.left) <= MOST_LEFT
    return wish.meant if wish and is_likely else None


def ask_to_move(line: Line, sense: Sense) -> None:
    """Asks the secretary who gives a meeting another date without saying so: “meeting 1 by 2 weeks”."""
    known, ctx = line.vocabulary, sense.ctx
    named = next((places for name, places in line.wants if name == "meeting"), frozenset[int]())
    moving = {at for at, word in enumerate(line.said) if word in known.words("postponing")}
    numbers = [one for one in line.numbers if one.places.start - 1 in named]
    if not (named and (moving or numbers)) or line.is_unclear:
        return
    taken = {*named, *moving, *(at for one in numbers for at in one.places)}
    start, meeting = max(taken) + 1, ctx.tx.meetings.next()
    others = {line.plain[at] for at in range(start) if at not in taken} - known.words("small")
    when = line.between(at for at in range(start, len(line.words)) if line.plain[at])
    number = numbers[0].value if numbers else str(meeting.id) if meeting else ""
    if number and others <= {None} and sense.is_date(when, moves=True) and ctx.is_allowed(Action.ADMINISTER):
        later = sense.find_dates(f"by {when}")  # “postpone it a week” counts from its date
        needs_by = later and is_by(later[0]) and later != sense.find_dates(when)
        when, label = f"by {when}" if needs_by else when, phrase("Move it: {when}", when=when)
        asked = Refusal("Shall I move the meeting?").offer(label, "meeting", number, "date", when)
        raise asked.offer("See the meeting", "meeting", number)


def _list_wishes(line: Line, sense: Sense) -> list[_Wish]:
    """The commands that the line may ask for. Those that explain most of its words come first."""
    found = []
    for name, places in line.wants:
        command = sense.registry.commands[name]
        if not command.reads or any(map(sense.ctx.is_allowed, command.actions)):
            values, left = _fill_params(line, command, places, sense)
            lacks = [param for param in command.required if param.name not in values]
            found.append(_Wish(command, values, left, lacks, len(places)))
    return sorted(found, key=lambda one: (len(one.left), -one.explained))


def _fill_params(
    line: Line, command: Command, said: frozenset[int], sense: Sense
) -> tuple[dict[str, str], Sequence[int]]:
    """The values of a command, and the places of words that have no meaning for it."""
    values: dict[str, str] = {}
    taken = set(said)
    for param in command.params:
        found = _list_named(line, param)
        if len({one.value for one in found}) > 1:
            if param.takes is Takes.GROUP and not command.reads:
                _refuse_several(line, command, param, found)
        elif found:
            values[param.name] = found[0].value
            taken |= {at for one in found for at in one.places}
    if command.name == "left":  # “Ana has left Harbour Aid”, “I have left my organisation”
        taken |= {at for one in line.organisations for at in one.places}
        if not line.vocabulary.words("me").isdisjoint(line.said):
            values.setdefault("person", "me")
    plain = [at for at, word in enumerate(line.plain) if word]
    left = _find_parsed(line, command, values, [at for at in plain if at not in taken], sense)
    left = [at for at in left if not _is_small(line, at, command, sense)]
    return values, left


def _is_small(line: Line, at: int, command: Command, sense: Sense) -> bool:
    """Whether a word never changes what the command means."""
    known, word = line.vocabulary, line.said[at]
    if sense.only_shows(command) and (word in known.words("it") or at in line.asking):
        return True
    is_dated = any(param.takes is Takes.MOMENT and not param.after for param in command.params)
    if is_dated and word in known.words("beginning") and known.words("ending").isdisjoint(line.said):
        return False  # “away from Friday” has no last day
    return word in known.words("small", "us", *(param.name for param in command.params))


def _find_parsed(
    line: Line, command: Command, values: dict[str, str], left: Sequence[int], sense: Sense
) -> Sequence[int]:
    """Adds the date, hours, time zone or searched words at the end, and returns the places before them."""
    kinds = (*_PARSED, Takes.TEXT) if command.reads else _PARSED
    # Values after a keyword change something, but “is the meeting on Friday” only asks.
    param = next((param for param in command.params if param.takes in kinds and not param.after), None)
    if param is None:
        return left
    for at in range(max(len(left) - LONGEST_VALUE, 0), len(left)):
        words, first = line.between(left[at:]), line.said[left[at]]
        is_around = param.takes is not Takes.MOMENT and first in line.vocabulary.words("small", "it")
        if not is_around and sense.accepts(command, param, words):
            values[param.name] = words
            return left[:at]
    return left


def _list_named(line: Line, param: Param) -> Sequence[Named]:
    match param.takes, param.name:
        case Takes.GROUP, _:
            return line.groups
        case Takes.ORGANISATION, _:
            return line.organisations
        case Takes.NUMBER, "vote":
            return (line.vote,) if line.vote else ()
        case (Takes.NUMBER, _) | (_, "meeting"):
            return (line.meetings if param.takes is Takes.MEETING else ()) or line.numbers
        case Takes.PERSON, _:
            return line.people
        case _, "language":
            return line.languages
        case _, "role":
            return line.roles
        case _, "alternate":
            spellings = line.ctx.list_spellings("keyword", param.after)
            return line.find_named(cache_names({param.after: spellings}))
        case _:
            return ()


def _refuse_several(line: Line, command: Command, param: Param, found: Sequence[Named]) -> NoReturn:
    refusal = Refusal("I can do this for one at a time.", remedy=phrase("Which do you mean?"))
    speech, named = line.ctx.speech, {one.value for one in found}
    for group in line.ctx.tx.groups.all():
        if group.slug in named:
            label = f"{speech.name('verb', command.name).capitalize()} {group.name_in(speech.language)}"
            refusal.offer(
                phrase("{name}", name=label), command.name, *write_tokens(command, {param.name: group.slug})
            )
    raise refusal


def read_text(line: Line, sense: Sense) -> Meant | None:
    """A command with a text for others, which follows a colon, a dash, a quotation mark or “that”."""
    (at, told), known = line.split_text(), line.vocabulary
    opening = Line(line.text[: line.words[at].start], line.ctx)
    group = opening.groups[0] if opening.groups else None
    for name in dict.fromkeys(name for name, _ in opening.tells) if told else ():
        taken = {at for one, places in opening.tells if one == name for at in places}
        taken |= {*(group.places if group else ())}
        small = known.words("small", "group", "that")
        if any(word and at not in taken and word not in small for at, word in enumerate(opening.plain)):
            continue
        return name, Args.from_form({"group": group.value if group else "", **_place_text(name, told, sense)})
    return None


def read_question(line: Line, sense: Sense) -> Meant | None:
    """A question to a group that the line does not name: “motion Adopt the list?”."""
    command, _ = sense.registry.resolve(*split_command(line.text))
    if command is None or line.groups or len(line.words) < 2:
        return None
    values = _place_text(command.name, line.text[line.words[1].start :], sense)
    return (command.name, Args.from_form(values)) if "question" in values else None


def _place_text(name: str, told: str, sense: Sense) -> dict[str, str]:
    """The values in a text: a question with its options, or the text itself."""
    command = sense.registry.commands[name]
    if not any(param.name == "question" for param in command.params):
        return {"text": told}
    question, mark, rest = told.rpartition("?")  # “until” in “do we stay until Friday?” is no keyword
    names, keywords = sense.names, sense.registry.keywords
    values, _ = place_words(command, Args.from_text(told), keywords, names, here=True)
    if "question" in values and rest.strip():
        return values
    settings, _ = place_words(command, Args.from_text(rest if mark else ""), keywords, names, here=True)
    return {**settings, "question": f"{question}{mark}" or told}

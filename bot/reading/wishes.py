"""Finds the command that plain words ask for, with the names that they give."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

from bot.commands.command import Command, Param, Takes
from bot.commands.forms import ask_for_one_group
from bot.domain.instants import is_by
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.domain.vocabulary import Wish
from bot.reading.line import Line, Named
from bot.requests import Args, Meant

_LONGEST_VALUE, _MOST_LEFT = 8, 3
"""Most words in a date, in hours or in a time zone, and most words without a meaning."""
_PARSED = (Takes.MOMENT, Takes.ZONE, Takes.HOURS)
_SIGNS: Mapping[str, Callable[[Line], object]] = {
    "{group}": lambda line: line.groups,
    "{vote}": lambda line: line.numbers,
    "{person}": lambda line: line.people,
    "{me}": lambda line: line.own or line.has("us"),
    "{zone}": lambda line: line.zones,
    "{language}": lambda line: line.languages,
    "{organisation}": lambda line: line.ctx.member.organisation_id is None and line.organisations,
}
"""Whether a line has what a placeholder of the vocabulary stands for."""


def find_wished(line: Line, commands: Sequence[tuple[str, Sequence[Wish]]]) -> dict[str, list[set[int]]]:
    """The commands that the line may ask for, each with the places of the words that do."""
    forms, wished = [*map(line.vocabulary.list_forms, line.texts)], dict[str, list[set[int]]]()
    present = frozenset[str]().union(*forms)
    for name, wishes in commands:
        for wish in wishes:
            if all(
                present & part or any(_SIGNS[sign](line) for sign in _SIGNS.keys() & part) for part in wish
            ):
                places = {at for at, form in enumerate(forms) if any(form & part for part in wish)}
                wished.setdefault(name, []).append(places)
    return wished


def read_wish(line: Line, likely: str = "") -> Meant | None:
    """The command in which every word has a meaning. A question changes nothing.

    If the examples say that a command is `likely`, and it only shows something, a few words may be left.
    """
    wished = find_wished(line, [pair for pair in line.vocabulary.wants if likely in ("", pair[0])]).items()
    wishes = ((line.ctx.commands[name], places) for name, several in wished for places in several)
    for command, places in sorted(wishes, key=lambda wish: -len(wish[1])):
        values, left = _fill_params(line, command, places)
        shows = line.fitter.only_shows(command) and command.name != "find"  # “where do I find …”
        is_hidden = command.reads and not any(map(line.ctx.is_allowed, command.actions))
        if is_hidden or len(left) > (_MOST_LEFT if likely and shows else 0):
            continue
        if all(param.name in values for param in command.required) if shows else not line.is_unclear:
            return command.name, Args.from_form(values)
    return None


def ask_to_move(line: Line) -> None:
    """Asks the secretary who gives a meeting another date without saying so: “meeting 1 by 2 weeks”."""
    known, ctx = line.vocabulary, line.ctx
    if line.is_unclear or not ctx.is_allowed(Action.ADMINISTER):
        return
    wishes = [pair for pair in known.wants if pair[0] == "meeting"]
    named = find_wished(line, wishes).get("meeting", [set()])[0]
    moving = {at for at, word in enumerate(line.texts) if word in known.words("postponing")}
    numbers = [number for number in line.numbers if number.places.start - 1 in named]
    if not (named and (moving or numbers)):
        return
    taken = {*named, *moving, *(at for number in numbers for at in number.places)}
    start, meeting = max(taken) + 1, ctx.tx.meetings.next()
    others = {line.plain[at] for at in range(start) if at not in taken} - known.words("small")
    when = line.between(at for at in range(start, len(line.words)) if line.plain[at])
    number = numbers[0].value if numbers else str(meeting.id) if meeting else ""
    if number and others <= {None} and line.fitter.is_date(when, moves=True):
        later = line.fitter.find_dates(f"by {when}")  # “postpone it a week” counts from its date
        needs_by = later and is_by(later[0]) and later != line.fitter.find_dates(when)
        when, label = f"by {when}" if needs_by else when, phrase("Move it: {when}", when=when)
        asked = Refusal("Shall I move the meeting?").offer(label, "meeting", number, "date", when)
        raise asked.offer("See the meeting", "meeting", number)


def _fill_params(line: Line, command: Command, asking: set[int]) -> tuple[dict[str, str], Sequence[int]]:
    """The values of a command, and the places of words that have no meaning for it."""
    values: dict[str, str] = {}
    taken = set(asking)
    for param in command.params:
        names = _list_named(line, param)
        different = {named.value for named in names}
        if len(different) > 1 and param.takes is Takes.GROUP and not command.reads:
            raise ask_for_one_group(line.ctx, command, different)
        if len(different) == 1:
            values[param.name] = names[0].value
            taken |= {at for named in names for at in named.places}
    if command.name == "left":  # “Ana has left Harbour Aid”, “I have left my organisation”
        taken |= {at for named in line.organisations for at in named.places}
        if line.has("me"):
            values.setdefault("person", "me")
    left = _find_parsed(
        line, command, values, [at for at, w in enumerate(line.plain) if w and at not in taken]
    )
    return values, [at for at in left if not _is_small(line, at, command)]


def _is_small(line: Line, at: int, command: Command) -> bool:
    """Whether a word never changes what the command means."""
    known, word = line.vocabulary, line.texts[at]
    asks = word in known.words("it") or not known.blank_phrases("asking", line.texts)[at]
    is_dated = any(param.takes is Takes.MOMENT and not param.after for param in command.params)
    if is_dated and word in known.words("beginning") and not line.has("ending"):
        return False  # “away from Friday” has no last day
    is_filler = word in known.words("small", "us", *(param.name for param in command.params))
    return is_filler or (asks and line.fitter.only_shows(command))


def _find_parsed(line: Line, command: Command, values: dict[str, str], left: Sequence[int]) -> Sequence[int]:
    """Adds the date, hours, time zone or searched words at the end, and returns the places before them."""
    kinds = (*_PARSED, Takes.TEXT) if command.reads else _PARSED
    # Values after a keyword change something, but “is the meeting on Friday” only asks.
    param = next((param for param in command.params if param.takes in kinds and not param.after), None)
    for at in range(max(len(left) - _LONGEST_VALUE, 0), len(left)):
        words, first = line.between(left[at:]), line.texts[left[at]]
        is_small = first in line.vocabulary.words("small", "it")
        if (
            param
            and (param.takes is Takes.MOMENT or not is_small)
            and line.fitter.accepts(command, param, words)
        ):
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
            return line.find_spelled("keyword", [param.after])
        case _:
            return ()


def read_text(line: Line) -> Meant | None:
    """A command with a text for others, which follows a colon, a dash, a quotation mark or “that”."""
    at, text = line.split_text()
    opening, small = Line(line.before(at), line.fitter), line.vocabulary.words("small", "group", "that")
    group = opening.groups[0] if opening.groups else Named("", range(0))
    for name, several in find_wished(opening, line.vocabulary.tells).items() if text else ():
        taken = set(group.places).union(*several)
        if all(not word or at in taken or word in small for at, word in enumerate(opening.plain)):
            return name, Args.from_form({"group": group.value, **line.fitter.place_text(name, text)})
    return None


def read_question(line: Line) -> Meant | None:
    """A question to a group that the line does not name: “motion Adopt the list?”."""
    if not line.attempt or not line.attempt.command.takes_question or line.groups or len(line.words) < 2:
        return None
    name = line.attempt.command.name
    return name, Args.from_form(line.fitter.place_text(name, line.text[line.words[1].start :]))

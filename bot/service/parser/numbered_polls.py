"""Reads a line about a poll that exists: “poll 3”, “poll extend 3 by 2 days”, “reopen poll 3”."""

from __future__ import annotations

from bot.domain.dates import shorten_units
from bot.domain.instants import is_by, shift, spell_minutes, write_moment
from bot.domain.spelling import fold_text, read_number
from bot.domain.votes.quick_polls import QuickPoll
from bot.reading.forms import read_as_form
from bot.reading.intents import Intent
from bot.reading.line import Line
from bot.requests import Args
from bot.service.parser.pairs import collect_words
from bot.votes.commands.poll_answers import may_see_poll

POLL_VERBS = ("extend", "reopen", "remind", "add")
"""The catalogues have their words, under “poll verb”."""
_PICKERS = {"extend": "editpoll", "reopen": "reopenpoll", "remind": "polls"}
"""The commands for a verb without a number. `poll add` begins a new poll."""


def read_numbered_poll(line: Line) -> Intent | None:
    """None for other lines, and for a question such as “poll add 2 more days?”."""
    words = Args.from_text(line.text)
    verb, number, end = _read_opening(words, line)
    rest = words.text_from(end).lstrip(": \u00a0\u202f")
    if not number:
        return Intent(_PICKERS[verb], Args(line=line.text)) if verb in _PICKERS and not rest else None
    if rest == "?":
        rest = ""
    if "?" in rest or (rest and not verb):
        return None
    if verb == "add":
        return Intent("addoption", Args.from_names({"poll": str(number), "option": rest}))
    if verb in ("extend", "reopen"):
        return _read_new_deadline(verb, number, rest, line)
    if verb == "remind" and _is_own_group_poll(number, line):
        return Intent("remindpoll", Args.from_names({"poll": str(number)}))
    return Intent("answers", Args.from_names({"poll": str(number), "own": "own"}), is_certain=True)


def _is_own_group_poll(number: int, line: Line) -> bool:
    poll = line.ctx.tx.quick_polls.get(number)
    return poll is not None and poll.group_id is not None and poll.asker_id == line.ctx.member.id


def _read_opening(words: Args, line: Line) -> tuple[str, int, int]:
    """The verb, the number and the place after them. Both are empty unless the line also has the noun."""
    nouns = collect_words("noun", ("poll",), line.fitter.registry)
    verbs = collect_words("poll verb", POLL_VERBS, line.fitter.registry)
    has_noun = False
    verb = ""
    number = 0
    end = 0
    while end < len(words.tokens) and not words.is_quoted(end):
        word = words.tokens[end]
        folded = fold_text(word)
        if folded in nouns and not has_noun and not word.endswith(":"):
            has_noun = True
        elif folded in verbs and not verb:
            verb = verbs[folded]
        elif has_noun and not number and read_number(word.rstrip("?:,.")):
            number = read_number(word.rstrip("?:,."))
        elif not (verb and end == 1 and folded in line.vocabulary.words("small")):  # “extend the poll”
            break
        end += 1
    return (verb, number, end) if has_noun else ("", 0, 0)


def _read_new_deadline(verb: str, number: int, words: str, line: Line) -> Intent:
    """An open poll is edited, and a closed one is reopened. Their commands refuse those who may not."""
    ctx = line.ctx
    poll = ctx.tx.quick_polls.get(number)
    is_extended = verb == "extend" and poll is not None and poll.is_open(ctx.now) and may_see_poll(ctx, poll)
    command = "editpoll" if is_extended else "reopenpoll"
    values = {"poll": str(number)}
    if not words:
        return Intent(command, Args.from_names(values))
    if closes := _write_deadline(words, poll if is_extended else None, line):
        return Intent(command, Args.from_names({**values, "closes": closes}))
    return read_as_form(command, values, line.text)


def _write_deadline(words: str, extended: QuickPoll | None, line: Line) -> str:
    """A length counts from the deadline of an `extended` poll, otherwise from now. Empty if it is no time."""
    ctx = line.ctx
    first, _, others = words.partition(" ")
    is_keyword = line.fitter.registry.keywords.get(fold_text(first)) == "closes"
    when = spell_minutes(others if is_keyword else words)
    move = _read_move(when, line)
    if not move:
        return when if line.fitter.is_date(when) else ""
    if extended is None:
        return move.replace("by", "in", 1)
    return write_moment(shift(move, extended.closes_at, ctx.now, ctx.member.zone), ctx.member.zone)


def _read_move(when: str, line: Line) -> str:
    """Writes “2 days” or « de deux jours » as “by 2d”. Empty for a date, and for “in 2 days”."""
    short = shorten_units(when, line.vocabulary)
    readings = (short, f"by {short}", *line.fitter.find_dates(when, moves=True))
    return next(filter(is_by, readings), "").casefold()

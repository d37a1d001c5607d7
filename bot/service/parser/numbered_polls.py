"""Parses a line about an existing poll: “poll 3”, “poll extend 3 by 2 days”, “reopen poll 3”.

The result is an `Intent`: a command with its arguments, which must be confirmed unless it `is_certain`.
"""

from bot.args import Args
from bot.domain.dates import shorten_units
from bot.domain.instants import expand_minutes_unit, format_local_time, is_shift, parse_new_time
from bot.domain.spelling import fold_text, read_number
from bot.domain.votes.quick_polls import QuickPoll
from bot.reading.forms import read_as_form
from bot.reading.intents import Intent
from bot.reading.line import Line
from bot.service.parser.pairs import index_translations
from bot.votes.commands.poll_lookup import may_see_poll

POLL_VERBS = ("extend", "reopen", "remind", "add")
"""The translation catalogues have the words for these verbs, under “poll verb”."""
_PICKER_COMMANDS = {"extend": "editpoll", "reopen": "reopenpoll", "remind": "polls"}
"""For each verb, the command that lets the sender pick the poll if no number is given.

“add” has none, because `poll add` begins a new poll.
"""


def read_numbered_poll(line: Line) -> Intent | None:
    """Returns None for other lines, and for a question such as “poll add 2 more days?”."""
    words = Args.from_text(line.text)
    verb, number, end = _read_opening(words, line)
    rest = words.text_from(end).lstrip(": \u00a0\u202f")  # French has a no-break space before a colon
    if not number:
        if rest or verb not in _PICKER_COMMANDS:
            return None
        return Intent(_PICKER_COMMANDS[verb], Args(line=line.text))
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
    # Otherwise it shows the poll. The flag "own" means “Show only my answer”.
    return Intent("answers", Args.from_names({"poll": str(number), "own": "own"}), is_certain=True)


def _is_own_group_poll(number: int, line: Line) -> bool:
    """Whether the sender has asked this poll, and it belongs to a group."""
    poll = line.ctx.tx.quick_polls.get(number)
    return poll is not None and poll.group_id is not None and poll.asker_id == line.ctx.member.id


def _read_opening(words: Args, line: Line) -> tuple[str, int, int]:
    """Returns the verb, the poll's number and the index of the next word.

    A missing verb is "" and a missing number is 0. Without the noun “poll”, the result is `("", 0, 0)`.
    """
    # Both map the words of all languages, in lower case and without accents, to their English key.
    nouns = index_translations("noun", ("poll",), line.fitter.registry)
    verbs = index_translations("poll verb", POLL_VERBS, line.fitter.registry)
    has_noun = False
    verb = ""
    number = 0
    index = 0
    while index < len(words.tokens) and not words.is_quoted(index):
        word = words.tokens[index]
        folded = fold_text(word)
        is_article = verb and index == 1 and folded in line.vocabulary.words("small")  # “extend the poll”
        if folded in nouns and not has_noun and not word.endswith(":"):
            has_noun = True
        elif folded in verbs and not verb:
            verb = verbs[folded]
        elif has_noun and not number and read_number(word.rstrip("?:,.")):
            number = read_number(word.rstrip("?:,."))
        elif not is_article:
            break
        index += 1
    return (verb, number, index) if has_noun else ("", 0, 0)


def _read_new_deadline(verb: str, number: int, text: str, line: Line) -> Intent:
    """Parses “extend” or “reopen”: an open poll is edited, and a closed one is reopened.

    It opens the form if `text` is no deadline. The commands themselves refuse a sender who lacks the right.
    """
    ctx = line.ctx
    poll = ctx.tx.quick_polls.get(number)
    is_extended = verb == "extend" and poll is not None and poll.is_open(ctx.now) and may_see_poll(ctx, poll)
    command = "editpoll" if is_extended else "reopenpoll"
    values = {"poll": str(number)}
    if not text:
        return Intent(command, Args.from_names(values))
    extended_poll = poll if is_extended else None
    if deadline := _format_deadline(text, extended_poll, line):
        return Intent(command, Args.from_names({**values, "closes": deadline}))
    return read_as_form(command, values, line.text)


def _format_deadline(text: str, extended_poll: QuickPoll | None, line: Line) -> str:
    """Returns the typed deadline in a form that the commands accept, or "" if `text` is no time.

    A duration counts from the deadline of `extended_poll`, or from now if that is None.
    """
    ctx = line.ctx
    first, _, after_first = text.partition(" ")
    is_keyword = line.fitter.registry.keywords.get(fold_text(first)) == "closes"
    time_text = expand_minutes_unit(after_first if is_keyword else text)
    duration = _normalise_duration(time_text, line)
    if not duration:
        return time_text if line.fitter.is_date(time_text) else ""
    if extended_poll is None:
        return duration.replace("by", "in", 1)  # “in 2d” counts from now
    deadline = parse_new_time(duration, extended_poll.closes_at, ctx.now, ctx.member.zone)
    return format_local_time(deadline, ctx.member.zone)


def _normalise_duration(time_text: str, line: Line) -> str:
    """Turns “2 days” or « de deux jours » into “by 2d”. Returns "" for a date, and for “in 2 days”."""
    short = shorten_units(time_text, line.vocabulary)
    # `is_shift` accepts “by” and a duration. `moves` lets `find_dates` accept words that move a deadline.
    candidates = (short, f"by {short}", *line.fitter.find_dates(time_text, moves=True))
    return next(filter(is_shift, candidates), "").casefold()

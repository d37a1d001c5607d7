"""Reads a line that begins with a command: as in the help, or with a mistake that the command can explain."""

from __future__ import annotations

import re

from bot.commands.command import Takes
from bot.commands.fitting import FREE_TEXT_TYPES, NUMERIC_PARAM_NAMES, ParseAttempt
from bot.commands.unused_words import split_leftovers
from bot.domain.spelling import fold_text
from bot.domain.typed_words import split_normalised
from bot.reading.line import LONGEST_READ, OPENING, Line
from bot.requests import Args, split_command

_COLON = re.compile(r":(?![\d/])")
"""Not that of an hour or an address."""
_NAMED = (Takes.GROUP, Takes.ORGANISATION, Takes.MEETING)
_LONGEST_WORD = 20


def read_command(line: Line) -> ParseAttempt | None:
    """The command, if every word fits. Polite words around it and one wrong letter are ignored."""
    plain = strip_courtesy(line)
    for text in dict.fromkeys((line.text, plain)):
        attempt = line.fitter.try_command(text) or _try_mended(text, line)
        if attempt and attempt.fits:
            # “find pumps please”; the name of one's own organisation is no courtesy there
            is_search = attempt.command.reads and attempt.takes_text and not line.organisations
            if text == plain or not is_search:
                return attempt
    return None


def is_marked(line: Line, attempt: ParseAttempt) -> bool:
    """Whether the command's free text, if it has any, is marked as such.

    It is marked if it follows `/wg` or a mention of Plenary, follows a colon, or is in quotation marks.
    """
    if _may_begin_with_group(line, attempt) or _is_no_name(line, attempt) or _is_one_word(line, attempt):
        return False
    if line.is_addressed:  # a number alone more likely names something: “update 12”
        return not (attempt.is_only_text and "".join(attempt.free_texts).isdecimal())
    return has_marks(line, attempt)


def has_marks(line: Line, attempt: ParseAttempt) -> bool:
    """Whether the command's free text follows a colon or its group, or is in quotation marks."""
    if any(
        param.precedes_text for param in attempt.given_params
    ):  # only a colon or a capital letter sets it apart
        return True
    if all(_is_quoted(text, attempt.args) for text in attempt.free_texts):
        return True
    colon = _COLON.search(line.text)
    opening = read_command(Line(line.text[: colon.start()], line.fitter)) if colon else None
    if opening is None or opening.command is not attempt.command:
        return False
    return all(attempt.command.is_heading(line.ctx, text) for text in opening.free_texts)


def begins_with_command(line: Line, attempt: ParseAttempt) -> bool:
    """Whether its first word is no part of the sentence: “update We met”, but not “Update on the course”."""
    is_before_capital = line.text[:1].islower() and attempt.args.source.lstrip("¿¡")[:1].isupper()
    return is_before_capital or attempt.args.follows_colon


def is_one_sentence(line: Line, attempt: ParseAttempt) -> bool:
    """Whether the command's word belongs to its only text."""
    is_text = (
        attempt.is_only_text and attempt.given_params[0].takes is Takes.TEXT and not attempt.command.reads
    )
    is_before_group = line.text[:1].islower() and _may_begin_with_group(line, attempt)
    return is_text and not (line.is_addressed or is_before_group or begins_with_command(line, attempt))


def is_loose(line: Line, attempt: ParseAttempt) -> bool:
    """Whether its words may fit by chance, as they go on like a sentence: “action 2 is finished”."""
    is_formal = (
        line.has_quotes or attempt.command.takes_question or any(p.keyword for p in attempt.given_params)
    )
    if is_formal or len(attempt.args.tokens) < 3 or "-" in line.text.split()[0]:  # “cancel-election”
        return False
    texts = [attempt.values[param.name] for param in attempt.given_params if param.takes in FREE_TEXT_TYPES]
    is_unmarked = (
        attempt.command.casts_ballot
        or (attempt.command.reads and bool(texts))
        or not is_marked(line, attempt)
    )
    is_incomplete = not set(attempt.command.required_params) <= set(attempt.given_params)
    return is_incomplete or (is_unmarked and not any(text[:1].isupper() for text in texts))


def _is_quoted(text: str, args: Args) -> bool:
    """Whether a value consists of quoted passages. A mail address may follow a quoted name."""
    quoted = {token for at, token in enumerate(args.tokens) if args.is_quoted(at)}
    if text in quoted or quoted.issuperset(text.splitlines()):
        return True
    name, *others = Args.from_text(text).tokens
    return name in quoted and all("@" in word for word in others)


def _is_no_name(line: Line, attempt: ParseAttempt) -> bool:
    """Whether a name goes on like a sentence: “name of the meeting”, “name Ana our delegate”."""
    name = attempt.values.get("name", "") if attempt.is_only_text else ""
    if not name[:1].isalpha():
        return False
    return line.has("staff") or (name[0].islower() and line.vocabulary.is_known(split_normalised(name)[0]))


def _is_one_word(line: Line, attempt: ParseAttempt) -> bool:
    """Whether an update has only one word, which is more likely an instruction: “update latest”."""
    words = attempt.values.get("text", "").split()
    if len(words) != 1 or not any(param.precedes_text for param in attempt.command.params):
        return False
    if len(words[0]) > _LONGEST_WORD:  # a link, or a sentence in a script without spaces
        return False
    if line.ctx.is_word_for("update", "nothing to report", words[0]):  # « RAS »
        return False
    before = line.text.rpartition(words[0])[0]
    return ":" not in before and not attempt.args.is_quoted(len(attempt.args.tokens) - 1)


def _may_begin_with_group(line: Line, attempt: ParseAttempt) -> bool:
    """Whether the first word of the text could also be meant as its group."""
    lacks_group = any(
        param.precedes_text and param not in attempt.given_params for param in attempt.command.params
    )
    if not (lacks_group and attempt.free_texts) or attempt.args.is_quoted(0):
        return False
    words = attempt.args.tokens
    names = line.fitter.names[Takes.GROUP]
    is_slight = line.vocabulary.is_too_common(fold_text(words[0]), in_text=True)
    may_be_misspelt = names.resembles(words[0]) and not is_slight
    return bool(names.count_name_words(words)) or may_be_misspelt


def _try_mended(text: str, line: Line) -> ParseAttempt | None:
    """The command with one wrong letter, unless any words would fit it: “tomen nota …” makes no token."""
    (word, args), registry = split_command(text), line.fitter.registry
    near = (
        []
        if line.vocabulary.is_ordinary_word(word)
        else sorted(registry.verbs.list_corrections(word.strip(".,:;!?")))
    )
    is_clear = len({registry.resolve(verb, Args())[0] for verb in near}) == 1
    attempt = line.fitter.try_command(f"{near[0]} {args.source}") if is_clear else None
    if attempt and attempt.is_only_text and not attempt.command.reads:
        return attempt if _may_begin_with_group(line, attempt) else None
    is_unmarked = attempt and not (attempt.command.reads or line.is_addressed or has_marks(line, attempt))
    return None if is_unmarked else attempt  # “hive 2 is dead” hides nothing


def strip_courtesy(line: Line) -> str:
    """The line without polite words at its ends. A text for others keeps its end."""
    kept = [at for at, word in enumerate(line.plain) if word]
    if not kept:
        return line.text
    start, end = len(line.before(kept[0]).rstrip(f"{OPENING}#@<")), len(line.text)
    if kept[-1] + 1 < len(line.words) and end <= LONGEST_READ:
        attempt = line.fitter.try_command(line.text[start:])
        if not attempt or attempt.command.reads or not attempt.takes_text:
            end = line.words[kept[-1] + 1].start
    return line.text[start:end].strip(" ,;–-")


def read_wrong_value(line: Line) -> ParseAttempt | None:
    """The command, if only its date cannot be read, or only a name before a keyword, “#1” or quoted texts."""
    attempt = line.attempt
    if (
        attempt is None
        or attempt.leftover_words
        or not attempt.invalid_params
        or not all(attempt.values.values())
    ):
        return None
    rest = range(1, len(attempt.args.tokens))
    has_rest = any(p.keyword or p.precedes_text or p.takes is Takes.NUMBERED for p in attempt.given_params)
    is_formal = has_rest or (rest and all(map(attempt.args.is_quoted, rest)))
    is_named = is_formal and all(param.takes in _NAMED for param in attempt.invalid_params)
    is_dated = all(p.keyword not in ("", "from") and p.takes is Takes.MOMENT for p in attempt.invalid_params)
    return attempt if is_named or is_dated else None


def read_wrong_word(line: Line) -> ParseAttempt | None:
    """A command that changes something, with one wrong word next to a number or name: “tiebreak 2 abstain”.

    Its texts must be quoted or begin with a capital, because “cancel two of the sessions” is a sentence.
    """
    attempt = line.attempt
    if (
        attempt is None
        or attempt.leftover_words
        or attempt.command.reads
        or attempt.command.casts_ballot
        or not attempt.given_params
    ):
        return None
    has_number = "".join(line.vocabulary.convert_number_words(line.texts)[1:2]).isdecimal()
    is_numbered = has_number and attempt.given_params[0].takes in (Takes.NUMBER, Takes.MEETING, Takes.WORD)
    texts = (attempt.values[param.name] for param in attempt.given_params if param.takes in FREE_TEXT_TYPES)
    is_set_off = line.has_quotes or all(text[:1].isupper() for text in texts)
    is_wrong = [param.takes for param in attempt.invalid_params] in ([Takes.NUMBER], [Takes.WORD])
    is_step = len(attempt.args.tokens) == len(attempt.given_params) == 2
    return attempt if is_wrong and is_set_off and (is_numbered or is_step) else None


def read_refusable(line: Line) -> ParseAttempt | None:
    """A command as in the help with a wrong value or words too many, so that its answer can explain that."""
    attempt = line.attempt
    if (
        attempt is None
        or attempt.fits
        or any(param.name in NUMERIC_PARAM_NAMES for param in attempt.invalid_params)
    ):
        return None
    values, rest = split_leftovers(line.ctx, attempt.command, attempt.values, attempt.leftover_words)
    wrong = [p for p in attempt.invalid_params if not line.fitter.accepts(attempt.command, p, values[p.name])]
    is_long = len(line.words) > 3 and not line.has_quotes
    is_plain = attempt.command.reads and all(
        map(line.vocabulary.is_ordinary_word, line.texts)
    )  # “briefing pack”
    kinds = (*FREE_TEXT_TYPES, Takes.MOMENT, Takes.PERIOD, *([Takes.MEETING] if is_plain else ()))
    is_sentence = any(not param.keyword and (is_long or param.takes in kinds) for param in wrong)
    return None if is_sentence or (rest and (wrong or not attempt.given_params)) else attempt

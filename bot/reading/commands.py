"""Parses a line that begins with a command: as in the help, or with a mistake that it can explain.

An `ParseAttempt` is the line's words assigned to the command's parameters. It lists the parameters that have
a value (`given_params`), those whose value does not fit (`wrong`), and the words that are left over.

A free text fits any words, so “Update on the course” also fits `update`. The predicates here help to tell
such sentences from commands.
"""

from __future__ import annotations

import re

from bot.commands.command import Takes
from bot.commands.fitting import FREE_TEXT_TYPES, NUMERIC_PARAM_NAMES, ParseAttempt
from bot.commands.unused_words import split_leftovers
from bot.domain.spelling import fold_text
from bot.domain.typed_words import split_normalised
from bot.reading.line import MAX_PARSED_LENGTH, OPENING_QUOTES, Line
from bot.requests import Args, split_command

_TEXT_COLON = re.compile(r":(?![\d/])")
"""A colon that is not part of a time or a URL."""
_NAME_KINDS = (Takes.GROUP, Takes.ORGANISATION, Takes.MEETING)
_MAX_WORD_LENGTH = 20


def read_command(line: Line) -> ParseAttempt | None:
    """Returns the line as a command if every word fits, otherwise None.

    Polite words around the command and one wrong letter in its name are ignored.
    """
    stripped_text = strip_courtesy(line)
    for text in dict.fromkeys((line.text, stripped_text)):
        attempt = line.fitter.try_command(text) or _try_corrected_command(text, line)
        if attempt and attempt.fits:
            # A search must drop its polite words (“find pumps please”), unless it names an organisation:
            # `strip_courtesy` would remove the name of the sender's own.
            is_search = attempt.command.reads and attempt.takes_text and not line.organisations
            if text == stripped_text or not is_search:
                return attempt
    return None


def is_text_marked(line: Line, attempt: ParseAttempt) -> bool:
    """Whether the command's free text, if it has any, is marked as such.

    It is marked if it follows `/wg` or a mention of Plenary, follows a colon, or is in quotation marks.
    """
    if (
        _may_begin_with_group(line, attempt)
        or _is_sentence_instead_of_name(line, attempt)
        or _is_one_word_update(line, attempt)
    ):
        return False
    if line.is_addressed:  # a number alone more likely names something: “update 12”
        return not (attempt.is_only_text and "".join(attempt.free_texts).isdecimal())
    return is_text_delimited(line, attempt)


def is_text_delimited(line: Line, attempt: ParseAttempt) -> bool:
    """Whether the command's free text follows a colon or its group, or is in quotation marks."""
    if any(
        param.precedes_text for param in attempt.given_params
    ):  # only a colon or a capital letter sets it apart
        return True
    if all(_is_quoted(text, attempt.args) for text in attempt.free_texts):
        return True
    colon = _TEXT_COLON.search(line.text)
    opening = read_command(Line(line.text[: colon.start()], line.fitter)) if colon else None
    if opening is None or opening.command is not attempt.command:
        return False
    return all(attempt.command.is_heading(line.ctx, text) for text in opening.free_texts)


def begins_with_command(line: Line, attempt: ParseAttempt) -> bool:
    """Whether the first word is a command and no part of the sentence.

    That is true of “update We met”, but not of “Update on the course”.
    """
    is_before_capital = line.text[:1].islower() and attempt.args.source.lstrip("¿¡")[:1].isupper()
    return is_before_capital or attempt.args.follows_colon


def is_one_sentence(line: Line, attempt: ParseAttempt) -> bool:
    """Whether the command's name is the first word of its only text, as in “Update on the course”."""
    is_text = (
        attempt.is_only_text and attempt.given_params[0].takes is Takes.TEXT and not attempt.command.reads
    )
    is_before_group = line.text[:1].islower() and _may_begin_with_group(line, attempt)
    return is_text and not (line.is_addressed or is_before_group or begins_with_command(line, attempt))


def may_fit_by_chance(line: Line, attempt: ParseAttempt) -> bool:
    """Whether the words may fit by chance, because they go on like a sentence: “action 2 is finished”."""
    is_formal = (
        line.has_quotes or attempt.command.takes_question or any(p.keyword for p in attempt.given_params)
    )
    if is_formal or len(attempt.args.tokens) < 3 or "-" in line.text.split()[0]:  # “cancel-election”
        return False
    texts = [attempt.values[param.name] for param in attempt.given_params if param.takes in FREE_TEXT_TYPES]
    is_unmarked = (
        attempt.command.casts_ballot
        or (attempt.command.reads and bool(texts))
        or not is_text_marked(line, attempt)
    )
    is_incomplete = not set(attempt.command.required_params) <= set(attempt.given_params)
    return is_incomplete or (is_unmarked and not any(text[:1].isupper() for text in texts))


def _is_quoted(text: str, args: Args) -> bool:
    """Whether a value consists of quoted passages. An email address may follow a quoted name."""
    quoted = {token for index, token in enumerate(args.tokens) if args.is_quoted(index)}
    if text in quoted or quoted.issuperset(text.splitlines()):
        return True
    name, *others = Args.from_text(text).tokens
    return name in quoted and all("@" in word for word in others)


def _is_sentence_instead_of_name(line: Line, attempt: ParseAttempt) -> bool:
    """Whether the value for `name` reads like a sentence: “name of the meeting”, “name Ana our delegate”."""
    name = attempt.values.get("name", "") if attempt.is_only_text else ""
    if not name[:1].isalpha():
        return False
    return line.has_word_class("staff") or (
        name[0].islower() and line.vocabulary.is_known(split_normalised(name)[0])
    )


def _is_one_word_update(line: Line, attempt: ParseAttempt) -> bool:
    """Whether an update has only one word, which is more likely an instruction: “update latest”."""
    words = attempt.values.get("text", "").split()
    if len(words) != 1 or not any(param.precedes_text for param in attempt.command.params):
        return False
    if len(words[0]) > _MAX_WORD_LENGTH:  # a link, or a sentence in a script without spaces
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


def _try_corrected_command(text: str, line: Line) -> ParseAttempt | None:
    """Returns the command whose name differs from the first word by one letter, or None.

    A command that any words would fit is not accepted, so « tomen nota … » does not create a token.
    """
    (word, args), registry = split_command(text), line.fitter.registry
    similar_names = (
        []
        if line.vocabulary.is_ordinary_word(word)
        else sorted(registry.verbs.list_corrections(word.strip(".,:;!?")))
    )
    is_clear = len({registry.resolve(verb, Args())[0] for verb in similar_names}) == 1
    attempt = line.fitter.try_command(f"{similar_names[0]} {args.source}") if is_clear else None
    if attempt and attempt.is_only_text and not attempt.command.reads:
        return attempt if _may_begin_with_group(line, attempt) else None
    is_unmarked = attempt and not (
        attempt.command.reads or line.is_addressed or is_text_delimited(line, attempt)
    )
    return None if is_unmarked else attempt  # “hive 2 is dead” does not mean `hide`


def strip_courtesy(line: Line) -> str:
    """Returns the line without polite words at either end. A text for other people keeps its ending."""
    plain_indexes = [index for index, word in enumerate(line.plain_words) if word]
    if not plain_indexes:
        return line.text
    start, end = len(line.text_before(plain_indexes[0]).rstrip(f"{OPENING_QUOTES}#@<")), len(line.text)
    if plain_indexes[-1] + 1 < len(line.words) and end <= MAX_PARSED_LENGTH:
        attempt = line.fitter.try_command(line.text[start:])
        if not attempt or attempt.command.reads or not attempt.takes_text:
            end = line.words[plain_indexes[-1] + 1].start
    return line.text[start:end].strip(" ,;–-")


def read_wrong_value(line: Line) -> ParseAttempt | None:
    """Returns the attempt if the line is clearly a command, although a date or a name in it is wrong.

    A wrong date must follow its keyword. A wrong name must come before a keyword, “#1” or quoted texts.
    """
    attempt = line.attempt
    if (
        attempt is None
        or attempt.leftover_words
        or not attempt.invalid_params
        or not all(attempt.values.values())
    ):
        return None
    later_indexes = range(1, len(attempt.args.tokens))
    has_rest = any(p.keyword or p.precedes_text or p.takes is Takes.NUMBERED for p in attempt.given_params)
    is_formal = has_rest or (later_indexes and all(map(attempt.args.is_quoted, later_indexes)))
    has_wrong_name = is_formal and all(param.takes in _NAME_KINDS for param in attempt.invalid_params)
    has_wrong_date = all(
        p.keyword not in ("", "from") and p.takes is Takes.MOMENT for p in attempt.invalid_params
    )
    return attempt if has_wrong_name or has_wrong_date else None


def read_wrong_word(line: Line) -> ParseAttempt | None:
    """Returns the attempt if a command that writes has one wrong word next to a number or name.

    An example is “tiebreak 2 abstain”. The command's texts must be quoted or begin with a capital, because
    “cancel two of the sessions” is a sentence.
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
    has_number = "".join(line.vocabulary.convert_number_words(line.folded_words)[1:2]).isdecimal()
    is_numbered = has_number and attempt.given_params[0].takes in (Takes.NUMBER, Takes.MEETING, Takes.WORD)
    texts = (attempt.values[param.name] for param in attempt.given_params if param.takes in FREE_TEXT_TYPES)
    is_set_off = line.has_quotes or all(text[:1].isupper() for text in texts)
    has_one_wrong_word = [param.takes for param in attempt.invalid_params] in ([Takes.NUMBER], [Takes.WORD])
    has_two_single_words = len(attempt.args.tokens) == len(attempt.given_params) == 2
    return attempt if has_one_wrong_word and is_set_off and (is_numbered or has_two_single_words) else None


def read_faulty_attempt(line: Line) -> ParseAttempt | None:
    """Returns the attempt if it has a wrong value or too many words, so that its refusal can explain that.

    Returns None if the command fits, or if the line is more likely a sentence.
    """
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
        map(line.vocabulary.is_ordinary_word, line.folded_words)
    )  # “briefing pack”
    kinds = (*FREE_TEXT_TYPES, Takes.MOMENT, Takes.PERIOD, *([Takes.MEETING] if is_plain else ()))
    is_sentence = any(not param.keyword and (is_long or param.takes in kinds) for param in wrong)
    return None if is_sentence or (rest and (wrong or not attempt.given_params)) else attempt

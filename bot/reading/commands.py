"""Parses a line that begins with a command: as in the help, or with a mistake that it can explain.

A free text fits any words, so “Update on the course” also fits `update`. The predicates here help to tell
such sentences from commands. `read_wrong_value`, `read_wrong_word` and `read_faulty_attempt` pick out lines
that are meant as a command but do not fit it. The caller runs these, so that the refusal explains the
mistake.

- A `ParseAttempt` is the line's words assigned to the command's parameters. It lists the parameters that have
  a value (`given_params`), those whose value does not fit (`invalid_params`), and the words that are left
  over. It `is_only_text` if all its arguments make one unquoted text.
- `param.takes` is a parameter's type. `MOMENT` and `PERIOD` are dates, and `NUMBERED` is a number after “#”.
- A parameter that `precedes_text` is a group whose name could also be the first word of the text after it.
- A line `is_addressed` if it follows `/wg` or a mention of Plenary.
- A *known* word is in Plenary's vocabulary. An *ordinary* word is known, or is in an example sentence.
"""

import re
from collections.abc import Sequence

from bot.args import Args, split_command
from bot.commands.command import Param, Takes
from bot.commands.fitting import FREE_TEXT_TYPES, NUMERIC_PARAM_NAMES, ParseAttempt
from bot.commands.unused_words import split_leftovers
from bot.domain.spelling import fold_text
from bot.domain.typed_words import split_normalised
from bot.reading.line import MAX_PARSED_LENGTH, OPENING_QUOTES, Line

_TEXT_COLON = re.compile(r":(?![\d/])")
"""A colon that is not part of a time or a URL."""
_NAME_KINDS = (Takes.GROUP, Takes.ORGANISATION, Takes.MEETING)
_MAX_WORD_LENGTH = 20


def read_command(line: Line) -> ParseAttempt | None:
    """Returns the line as a command if every word fits, otherwise None.

    Polite words around the command are ignored. So is one wrong letter in its name, unless the command would
    then store a text that any sentence fits.
    """
    stripped_text = strip_courtesy(line)
    for text in dict.fromkeys((line.text, stripped_text)):
        as_typed = line.attempt if text == line.text else line.fitter.try_command(text)
        attempt = as_typed or _try_corrected_command(text, line)
        if attempt and attempt.fits:
            # A search skips the line as typed, so that “find pumps please” does not search for “please”. A
            # search that names an organisation does not, because `strip_courtesy` also removes the name of
            # the sender's own organisation.
            is_search = attempt.command.reads and attempt.takes_text and not line.organisations
            if text == stripped_text or not is_search:
                return attempt
    return None


def is_text_marked(line: Line, attempt: ParseAttempt) -> bool:
    """Whether the command's free text, if it has any, is marked as such.

    It is marked if it follows `/wg` or a mention of Plenary, follows a colon, or is in quotation marks. Three
    doubtful texts never count as marked: one that may begin with a group, a sentence in place of a name, and
    an update of one word.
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
    # Such a group only gets a value if a colon or a capital letter sets it apart from the text.
    if any(param.precedes_text for param in attempt.given_params):
        return True
    if all(_is_quoted(text, attempt.args) for text in attempt.free_texts):
        return True
    colon = _TEXT_COLON.search(line.text)
    if colon is None:
        return False
    opening = read_command(Line(line.text[: colon.start()], line.fitter))
    if opening is None or opening.command is not attempt.command:
        return False
    # Before the colon there must be no text, except for a heading: “on track: We met”.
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
    """Whether the words may fit by chance, because they go on like a sentence: “action 2 is finished”.

    That needs at least three arguments, without quotation marks or keywords. Then either a required value is
    missing, or the text is neither marked nor begins with a capital letter.
    """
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
    if line.has_word_class("staff"):  # “delegate”, “alternate”, “left”
        return True
    return name[0].islower() and line.vocabulary.is_known(split_normalised(name)[0])


def _is_one_word_update(line: Line, attempt: ParseAttempt) -> bool:
    """Whether an update has only one word, which is more likely an instruction: “update latest”."""
    words = attempt.values.get("text", "").split()
    if len(words) != 1 or not any(param.precedes_text for param in attempt.command.params):
        return False
    if len(words[0]) > _MAX_WORD_LENGTH:  # a link, or a sentence in a script without spaces
        return False
    if line.ctx.is_word_for("update", "nothing to report", words[0]):  # « RAS »
        return False
    before, _, _ = line.text.rpartition(words[0])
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
    is_common = line.vocabulary.is_too_common(fold_text(words[0]), in_text=True)
    may_be_misspelt = names.resembles(words[0]) and not is_common
    return bool(names.count_name_words(words)) or may_be_misspelt


def _try_corrected_command(text: str, line: Line) -> ParseAttempt | None:
    """Returns the line as the command whose name differs from its first word by one letter, or None.

    A command that writes needs a further sign that it is meant, because any words may fit it.
    """
    word, args = split_command(text)
    name = _correct_command_name(word, line)
    attempt = None if name is None else line.fitter.try_command(f"{name} {args.source}")
    if attempt is None or attempt.command.reads:
        return attempt
    if attempt.is_only_text:  # Spanish « tomen nota … » is no typo for `token`
        return attempt if _may_begin_with_group(line, attempt) else None
    is_marked = line.is_addressed or is_text_delimited(line, attempt)
    return attempt if is_marked else None  # “hive 2 is dead” does not mean `hide`


def _correct_command_name(word: str, line: Line) -> str | None:
    """Returns the name of the only command that an unknown word may be a typo for, or None."""
    if line.vocabulary.is_ordinary_word(word):
        return None
    registry = line.fitter.registry
    # This looks among the names of all commands. Several names may belong to the same command.
    similar_names = sorted(registry.verbs.list_corrections(word.strip(".,:;!?")))
    resolved = (registry.resolve(name, Args()) for name in similar_names)
    similar_commands = {command for command, _ in resolved}
    return similar_names[0] if len(similar_commands) == 1 else None


def strip_courtesy(line: Line) -> str:
    """Returns the line without polite words at either end. A text for other people keeps its ending."""
    # `plain_words` has None for polite words, emoji and the name of the sender's organisation.
    plain_indexes = [index for index, word in enumerate(line.plain_words) if word]
    if not plain_indexes:
        return line.text
    # A quotation mark or a sign directly before the first word belongs to that word.
    polite_opening = line.text_before(plain_indexes[0]).rstrip(f"{OPENING_QUOTES}#@<")
    start = len(polite_opening)
    end = len(line.text)
    ending_index = plain_indexes[-1] + 1
    has_polite_ending = ending_index < len(line.words) and len(line.text) <= MAX_PARSED_LENGTH
    if has_polite_ending:
        attempt = line.fitter.try_command(line.text[start:])
        ends_with_text = attempt and attempt.takes_text and not attempt.command.reads
        if not ends_with_text:
            end = line.words[ending_index].start
    return line.text[start:end].strip(" ,;–-")


def read_wrong_value(line: Line) -> ParseAttempt | None:
    """Returns the attempt if the line is clearly a command, although a date or a name in it is wrong."""
    attempt = line.attempt
    if attempt is None or attempt.leftover_words or not attempt.invalid_params:
        return None
    if not all(attempt.values.values()):  # a value is empty
        return None
    if _begins_with_question(line, attempt):
        return None
    return attempt if _has_wrong_name(attempt) or _has_wrong_date(attempt) else None


def _begins_with_question(line: Line, attempt: ParseAttempt) -> bool:
    """Whether the word in the group's place is the first of the question: “motion Buy clocks? closes …”.

    It is a wrong group only if it resembles one, or if a quoted question follows it.
    """
    lacks_group = any(param.takes is Takes.GROUP and not param.optional for param in attempt.invalid_params)
    question = attempt.values.get("question")
    if not (question and lacks_group):
        return False
    resembles_group = line.fitter.names[Takes.GROUP].resembles(attempt.args.tokens[0])
    return not (resembles_group or _is_quoted(question, attempt.args))


def _has_wrong_name(attempt: ParseAttempt) -> bool:
    """Whether only names are wrong, in a line with a keyword, a group before its text, “#1” or quotes."""
    if not all(param.takes in _NAME_KINDS for param in attempt.invalid_params):
        return False
    if any(p.keyword or p.precedes_text or p.takes is Takes.NUMBERED for p in attempt.given_params):
        return True
    later_indexes = range(1, len(attempt.args.tokens))
    return bool(later_indexes) and all(map(attempt.args.is_quoted, later_indexes))


def _has_wrong_date(attempt: ParseAttempt) -> bool:
    """Whether only dates are wrong, and each follows a keyword other than “from”."""
    return all(p.takes is Takes.MOMENT and p.keyword not in ("", "from") for p in attempt.invalid_params)


def read_wrong_word(line: Line) -> ParseAttempt | None:
    """Returns the attempt if a command that writes has one wrong word next to a number or name.

    An example is “tiebreak 2 abstain”. The command's texts must be quoted or begin with a capital, because
    “cancel two of the sessions” is a sentence.
    """
    attempt = line.attempt
    if attempt is None or attempt.leftover_words or not attempt.given_params:
        return None
    if attempt.command.reads or attempt.command.casts_ballot:
        return None
    words = line.vocabulary.convert_number_words(line.folded_words)
    has_number = len(words) > 1 and words[1].isdecimal()  # directly after the command's name
    is_numbered = has_number and attempt.given_params[0].takes in (Takes.NUMBER, Takes.MEETING, Takes.WORD)
    texts = (attempt.values[param.name] for param in attempt.given_params if param.takes in FREE_TEXT_TYPES)
    are_texts_set_apart = line.has_quotes or all(text[:1].isupper() for text in texts)
    wrong_params = attempt.invalid_params
    has_one_wrong_word = len(wrong_params) == 1 and wrong_params[0].takes in (Takes.NUMBER, Takes.WORD)
    has_two_single_words = len(attempt.args.tokens) == len(attempt.given_params) == 2
    return (
        attempt
        if has_one_wrong_word and are_texts_set_apart and (is_numbered or has_two_single_words)
        else None
    )


def read_faulty_attempt(line: Line) -> ParseAttempt | None:
    """Returns the attempt if it has a wrong value or too many words, so that its refusal can explain that.

    Returns None if the command fits, or if the line is more likely a sentence.
    """
    attempt = line.attempt
    if attempt is None or attempt.fits:
        return None
    # A parameter that needs a number, although its type takes any word, has got something else.
    if any(param.name in NUMERIC_PARAM_NAMES for param in attempt.invalid_params):
        return None
    # A value may be right once its surplus words are cut off.
    command = attempt.command
    values, surplus_words = split_leftovers(line.ctx, command, attempt.values, attempt.leftover_words)
    wrong_params = [p for p in attempt.invalid_params if not line.fitter.accepts(command, p, values[p.name])]
    if _suggest_sentence(wrong_params, line, attempt):
        return None
    # Surplus words are only explained if they come with values that are all right.
    if surplus_words and (wrong_params or not attempt.given_params):
        return None
    return attempt


def _suggest_sentence(wrong_params: Sequence[Param], line: Line, attempt: ParseAttempt) -> bool:
    """Whether these wrong values are more likely the words of a sentence than a mistake in a command.

    That is so for any value without a keyword in a long line, and for a text or a date in a short one.
    """
    is_long = len(line.words) > 3 and not line.has_quotes
    sentence_kinds = [*FREE_TEXT_TYPES, Takes.MOMENT, Takes.PERIOD]
    if attempt.command.reads and all(map(line.vocabulary.is_ordinary_word, line.folded_words)):
        sentence_kinds.append(Takes.MEETING)  # “briefing pack” names no meeting
    return any(not param.keyword and (is_long or param.takes in sentence_kinds) for param in wrong_params)

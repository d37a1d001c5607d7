"""Takes a schedule such as “every Monday 9:00” out of a typed poll.

The same words can be a part of the question (“Shall we meet every Monday?”) or an option (“Daily, weekly”).
"""

from bot.args import Args
from bot.commands.command import Takes
from bot.commands.rhythms import find_rhythm_phrases, list_free_from
from bot.commands.schedules import FREQUENCY_PARAM, WEEKDAY_PARAM, convert_typed_schedule, has_clear_days
from bot.domain.schedules import split_schedule
from bot.domain.spelling import fold_text
from bot.reading.line import Line

_LIST_SEPARATORS = (",", ";", "|", "/")


def extract_schedule(args: Args, line: Line) -> tuple[dict[str, str], Args]:
    """Returns the values of the schedule's parameters, and the arguments without its words.

    One value is "" if the days are unclear, so that the form opens. Without a schedule there are no values.
    """
    free = _list_free_indexes(args) | _list_opening_indexes(args, line)
    phrases = find_rhythm_phrases(args, free, line.vocabulary)
    if len(phrases) != 1 or _is_option(args, phrases[0], line):
        return {}, args
    indexes = list_free_from(phrases[0].start, free)
    typed = split_schedule(" ".join(args.tokens[index] for index in indexes), line.vocabulary)
    if typed is None:
        return {}, args
    used = indexes[: len(indexes) - len(typed.question.split())]  # `question` is whatever follows
    # The form offers an unsupported rhythm as it was typed, and refuses it.
    values = {FREQUENCY_PARAM.name: typed.rhythm} | convert_typed_schedule(line.ctx, typed)
    if not has_clear_days(line.ctx, typed):
        values[WEEKDAY_PARAM.name] = ""
    return values, args.select((index for index in range(len(args.tokens)) if index not in used), passages={})


def _list_free_indexes(args: Args) -> set[int]:
    """Returns the indexes of the words that are neither quoted nor known to belong to the question."""
    unquoted = [index for index in range(len(args.tokens)) if not args.is_quoted(index)]
    question_end = next((index for index in unquoted if "?" in args.tokens[index]), None)
    if question_end is not None:
        return {index for index in unquoted if index > question_end}
    has_quotes = len(unquoted) < len(args.tokens)
    return {*unquoted} if has_quotes else set()


def _list_opening_indexes(args: Args, line: Line) -> set[int]:
    """Returns the indexes of a schedule in lower case before an unquoted question: “weekly Who comes?”."""
    start = line.fitter.names[Takes.GROUP].count_name_words(args.tokens)
    text = " ".join(args.tokens[start:])
    if not text[:1].islower() or any(map(args.is_quoted, range(len(args.tokens)))):
        return set()
    typed = split_schedule(text, line.vocabulary)
    if typed is None or not typed.question.lstrip("¿")[:1].isupper():
        return set()
    return {*range(start, len(args.tokens) - len(typed.question.split()))}


def _is_option(args: Args, phrase: range, line: Line) -> bool:
    """Whether the rhythm looks like an item in a list of options without quotation marks."""
    follows_question = any(
        "?" in word or args.is_quoted(n) for n, word in enumerate(args.tokens[: phrase.start])
    )
    if not follows_question or args.is_quoted(phrase.start - 1):
        return False
    before = args.tokens[phrase.start - 1]
    neighbours = map(fold_text, (before, *args.tokens[phrase.stop : phrase.stop + 1]))
    is_in_list = (
        before.endswith(_LIST_SEPARATORS)
        or args.tokens[phrase.stop - 1].endswith(_LIST_SEPARATORS)
        or not line.vocabulary.words("or").isdisjoint(neighbours)
    )
    return is_in_list or not (args.tokens[phrase.start].islower() or before.endswith("?"))

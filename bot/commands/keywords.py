"""Finds the keywords in a typed command, and the items of a list that is typed one per line.

A keyword introduces the value of a parameter, as “closes” does in “poll Lunch? Pizza, Curry closes in 5d”. A
flag is a keyword without a value, such as “secret”. Next to a list, keywords and their values are called
*settings*.

The argument `keywords` maps each word that people may type, in any language, to its English keyword. A
*token* is a word, a quoted *passage* or, if `args.pressed`, an argument of a button. Positions are indexes
into `args.tokens`, and a *row* is the range of indexes of one typed line. `parsing.py` calls this code.
"""

import re
from collections import Counter
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import chain

from bot.args import Args
from bot.commands.command import Command, Param, Takes
from bot.commands.urls import find_url_index
from bot.domain.instants import find_instant_start
from bot.domain.item_lists import is_list_heading, strip_markers
from bot.domain.spelling import fold_text


@dataclass(frozen=True, slots=True)
class KeywordMatch:
    """A keyword that was found among the tokens."""

    index: int
    """The index of its first token."""
    value_index: int
    """The index of the token after it, where its value begins."""
    param: Param


def read_keywords(
    command: Command, args: Args, keywords: Mapping[str, str], start: int = 0, skipped: int | None = None
) -> tuple[dict[str, str], int, list[str]]:
    """Reads the keywords from the token `start` on.

    Returns their values by parameter name, the index of the first keyword (the number of tokens if there is
    none), and any stray words after a flag. The token at `skipped` belongs to another parameter.
    """
    matches = find_keywords(command, args, keywords, range(start, len(args.tokens)))
    starts = [*(keyword.index for keyword in matches), len(args.tokens)]
    values: dict[str, str] = {}
    stray_words: list[str] = []
    for keyword, end in zip(matches, starts[1:], strict=True):  # a value ends at the next keyword
        param = keyword.param
        words = [args.tokens[index] for index in range(keyword.value_index, end) if index != skipped]
        is_flag = param.takes is Takes.FLAG
        if param.is_rich_text and len(words) > 1:
            value = args.raw_text(range(keyword.value_index, end))
        elif is_flag:
            value = param.keyword
        else:
            value = " ".join(words)
        typed_keyword = args.tokens[keyword.value_index - 1]
        values[param.name] = drop_elision(typed_keyword, value)
        if is_flag:
            stray_words += words
    return values, starts[0], stray_words


def find_keywords(
    command: Command, args: Args, keywords: Mapping[str, str], indexes: range
) -> list[KeywordMatch]:
    """Returns the keywords among the tokens at these indexes.

    Each keyword counts only once. In “follow training in en fr”, “en” could be the French for the keyword
    “in”. But “in” came before it, so “en” is a value: the code for English.
    """
    unused_by_keyword = {p.keyword: p for p in command.params if p.keyword}
    title_words = _list_title_words(command, args)
    matches: list[KeywordMatch] = []
    for index in indexes:
        if not unused_by_keyword:
            break
        if args.pressed:  # a button has no quotation marks, and its keywords are in English
            if param := unused_by_keyword.pop(args.tokens[index], None):
                matches.append(KeywordMatch(index, index + 1, param))
            continue
        if not _can_begin_keyword(args, index, matches):
            continue
        next_words = args.tokens[index : min(index + 3, indexes.stop)]
        for word_count, phrase in list_keyword_candidates(next_words):
            english_keyword = keywords.get(phrase)
            if not matches and english_keyword in title_words:  # the title lasts until the first keyword
                break
            param = unused_by_keyword.get(english_keyword or "")
            # An `is_topic_word` keyword can be part of a call's topic, as “place” is in “Our meeting place”.
            if param is None or (param.is_topic_word and _continues_topic(args, index, matches)):
                continue
            del unused_by_keyword[param.keyword]
            matches.append(KeywordMatch(index, index + word_count, param))
            break
    # A keyword that is also a common word, such as “secret”, counts only if it is set apart.
    ends = {len(args.tokens), indexes.stop, *(keyword.index for keyword in matches)}
    return [found for found in matches if not found.param.is_common_word or _is_set_apart(args, found, ends)]


def _can_begin_keyword(args: Args, index: int, matches: Sequence[KeywordMatch]) -> bool:
    """Whether the token is an unquoted word that does not begin the value of the previous keyword."""
    # A keyword right after another belongs to its value: “closes on 2027-05-14”.
    if matches and matches[-1].value_index == index and matches[-1].param.takes is not Takes.FLAG:
        return False
    is_word = any(map(str.isalnum, args.tokens[index]))  # not the “?” in the French “pompe ? jusqu’à”
    return is_word and not args.is_quoted(index)


def _continues_topic(args: Args, index: int, matches: Sequence[KeywordMatch]) -> bool:
    """Whether the token follows unquoted words of a topic, which comes after a URL or its own keyword."""
    if index == 0 or args.is_quoted(index - 1):
        return False
    if matches:
        return matches[-1].param.name == "topic"
    return find_url_index(args, index - 1) is not None


def _list_title_words(command: Command, args: Args) -> set[str]:
    """Returns the keywords that are only ordinary words inside an unquoted title.

    An example is “of” in “Future of training”.

    If a colon follows the command's name, these are all the command's keywords.
    """
    prepositions = {param.keyword for param in command.params if param.is_preposition}
    if not prepositions or not args.tokens or args.is_quoted(0):
        return set()
    return {param.keyword for param in command.params} if args.follows_colon else prepositions


def _is_set_apart(args: Args, keyword: KeywordMatch, ends: Container[int]) -> bool:
    """Whether a common word is clearly meant as a keyword.

    That is the case if it comes from a button, begins with a dash, or is followed by a number. A flag needs
    no number. Instead it must follow a complete question, and come right before one of the `ends`, so that it
    is not part of an option. The `ends` are the indexes at which a keyword begins or the text ends.
    """
    if args.pressed or args.tokens[keyword.index].startswith(("-", "–", "—")):
        return True
    if keyword.param.takes is not Takes.FLAG:
        rest = "".join(args.tokens[keyword.value_index :])
        return rest[:1].isdigit()
    follows_question = any(
        args.is_quoted(index) or args.tokens[index].rstrip(",").endswith("?")
        for index in range(keyword.index)
    )
    return follows_question and keyword.value_index in ends


def drop_elision(keyword: str, value: str) -> str:
    """Removes “qu’” from the beginning of a value.

    In “parce qu’il”, it is the end of the French keyword “parce que”.
    """
    return re.sub(r"(?i)^qu['’]\s*", "", value) if keyword.casefold() == "parce" else value


def list_keyword_candidates(words: Sequence[str]) -> Iterator[tuple[int, str]]:
    """Yields the first two words and then the first word, each as (number of words, normalised text).

    A keyword can have two words, such as “parce que”.
    """
    # The “of” in “because of course” belongs to the reason.
    if len(words) > 1 and fold_text(" ".join(words[1:3])) != "of course":
        yield 2, fold_text(" ".join(words[:2]))
    yield 1, fold_text(words[0])


MAX_ITEM_LENGTH = 75
"""A line with more code points is text and not a list item, unless it has a bullet or a number."""
_MAX_LIST_LINES = 120
"""No command takes a longer list, and the search for its first item would be slow."""
_SENTENCE = re.compile(r"\S+(?:\s+\S+){3,}[.!]")
"""At least four words that end in a full stop or an exclamation mark."""
_QUESTION_ENDINGS = ("?", "？", ":")
_CLOSING_CHARACTERS = " \u00a0\u202f”»\"'’"
_NO_TOKENS = range(0)


def quote_items(
    command: Command, args: Args, keywords: Mapping[str, str], start: int, *, has_question: bool
) -> Args:
    """Rewrites a list that is typed one item per line, as if each item had been typed in quotation marks.

    So “New York” on a line of its own is one option. All keywords move after the list:

        Where?
        closes in 5d    ->    Where? “New York” “Rome” closes in 5d
        New York
        Rome

    The question, if the command `has_question`, or else the first item begins at `start`. Without a list, the
    arguments are returned unchanged.
    """
    rows = args.split_lines(start)
    if not 2 <= len(rows) <= _MAX_LIST_LINES:
        return args
    setting_rows = _find_settings(command, args, rows, keywords)
    text_rows = [row for row in rows if row not in setting_rows] or [_NO_TOKENS]
    if has_question:
        question_row, *later_rows = text_rows
    else:
        question_row = _NO_TOKENS
        later_rows = text_rows

    # Settings may also follow the question or the last item on the same line.
    question_keywords = find_keywords(command, args, keywords, question_row)
    question_end = question_keywords[0].index if question_keywords else question_row.stop
    question = range(question_row.start, question_end)
    last_item, trailing_settings = _split_last_row(command, args, later_rows, keywords)
    list_rows = [*later_rows[:-1], last_item]

    first_item_index = _find_first_item(args, question, list_rows) if has_question else 0
    if first_item_index is None or not any(list_rows):
        return args
    item_indexes, passages = _quote_rows(args, list_rows[first_item_index:])
    question_indexes = question
    if first_item_index > 0:
        # The rows before the first item continue the question, which becomes one passage.
        passages[question.start] = _join_question(args, [question, *list_rows[:first_item_index]])
        question_indexes = question[:1]

    question_settings = range(question_end, question_row.stop)
    setting_indexes = chain(question_settings, trailing_settings, *setting_rows)
    return args.select((*range(start), *question_indexes, *item_indexes, *setting_indexes), passages)


def _quote_rows(args: Args, rows: Sequence[range]) -> tuple[list[int], dict[int, str]]:
    """Turns each row into one quoted passage, which replaces the row's first token.

    A row with several quoted passages stays as it is. Returns the indexes of the tokens to keep, and the new
    passages by the index of the token that they replace.
    """
    indexes: list[int] = []
    passages: dict[int, str] = {}
    for row in rows:
        if _has_several_quotes(args, row):
            indexes += row
        else:
            indexes += row[:1]
            passages[row.start] = args.raw_text(row)
    return indexes, passages


def _join_question(args: Args, rows: Sequence[range]) -> str:
    """Joins the rows of a question, but leaves out a short heading of the list, such as “Options:”."""
    lines = [args.raw_text(row) for row in rows]
    # A line with three words or more may be the question itself, and so is not dropped as a heading.
    ends_with_heading = is_list_heading(lines[-1]) and len(lines[-1].split()) < 3
    if ends_with_heading and lines[0]:
        return " ".join(lines[:-1])
    return " ".join(lines)


def _has_several_quotes(args: Args, row: range) -> bool:
    """Whether a line has several quoted passages: “Dakar” “Rome”."""
    return sum(map(args.is_quoted, row)) > 1


def _find_first_item(args: Args, question: range, rows: Sequence[range]) -> int | None:
    """Returns the index in `rows` of the first list item; None if there is no list.

    The rows before it continue the question.
    """
    lines = [args.raw_text(row) for row in rows]
    if len(lines) < 2:
        return None
    if len(question) == 1 and args.is_quoted(question.start):  # a quoted question is complete
        return 0
    for index in range(len(lines) - 1):
        if strip_markers(lines[index:]):  # all lines from here on have bullets or numbers
            return index
    # Otherwise the items follow the first line that ends a question. The search includes the question's own
    # line, so that an index in it is the index of the next line in `lines`.
    bare = (line.rstrip(_CLOSING_CHARACTERS) for line in (args.raw_text(question), *lines))
    first = next((index for index, line in enumerate(bare) if line.endswith(_QUESTION_ENDINGS)), 0)
    items = lines[first:]
    is_text = any(len(line) > MAX_ITEM_LENGTH or _SENTENCE.fullmatch(line) for line in items)
    return None if is_text or len(items) < 2 else first


def _find_settings(
    command: Command, args: Args, rows: Sequence[range], keywords: Mapping[str, str]
) -> list[range]:
    """Returns the rows that are not items but begin with a keyword: “closes in 5d”.

    Two rows with the same keyword are items: “On Monday”, “On Tuesday”.
    """
    matches_by_row: dict[range, list[KeywordMatch]] = {}
    for row in rows:
        matches = find_keywords(command, args, keywords, row)
        if matches and matches[0].index == row.start:
            matches_by_row[row] = matches
    rows_per_keyword = Counter(matches[0].param.name for matches in matches_by_row.values())
    return [
        row
        for row, matches in matches_by_row.items()
        if rows_per_keyword[matches[0].param.name] == 1
        and _are_settings(args, row, matches, starts_in_lower_case=args.tokens[row.start].islower())
    ]


def _split_last_row(
    command: Command, args: Args, rows: Sequence[range], keywords: Mapping[str, str]
) -> tuple[range, range]:
    """Splits the last row into its item and the settings that follow it: “Rome closes in 5d”."""
    row = rows[-1] if rows else _NO_TOKENS
    matches = find_keywords(command, args, keywords, row)
    # A keyword at the start belongs to the item, because `_find_settings` has not taken this row.
    follows_item = bool(matches) and matches[0].index > row.start
    if not follows_item or not _are_settings(args, row, matches, starts_in_lower_case=False):
        return row, _NO_TOKENS
    return range(row.start, matches[0].index), range(matches[0].index, row.stop)


def _are_settings(
    args: Args, row: range, matches: Sequence[KeywordMatch], starts_in_lower_case: bool
) -> bool:
    """Whether each keyword in a row has a value that fits it."""
    ends = [*(keyword.index for keyword in matches[1:]), row.stop]
    return all(
        _looks_like_value(keyword.param, args.tokens[keyword.value_index : end], starts_in_lower_case)
        for keyword, end in zip(matches, ends, strict=True)
    )


def _looks_like_value(param: Param, words: Sequence[str], starts_in_lower_case: bool) -> bool:
    """Whether the words look like a value of the parameter.

    A line that `starts_in_lower_case` does not look like an item, so more is accepted there.
    """
    match param.takes:
        case Takes.FLAG:
            return not words
        case Takes.MOMENT | Takes.PERIOD | Takes.WHEN:
            date_index = find_instant_start(words)  # past the end if there is none
            return date_index < len(words)
        case Takes.WORD:
            return len(words) == 1 and (starts_in_lower_case or not words[0].isalpha())
        case _:
            return starts_in_lower_case and bool(words)

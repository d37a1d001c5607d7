"""Finds the keywords in a typed command, and the items of a list that is typed one per line.

A keyword introduces the value of a parameter, as “closes” does in “poll Lunch? Pizza, Curry closes in 5d”. A
flag is a keyword without a value, such as “secret”. The argument `keywords` maps each word that people may
type, in any language, to its English keyword. Positions are indexes into `args.tokens`, and a *row* is the
range of indexes of one typed line. `parsing.py` calls this code.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import dataclass

from bot.commands.command import Command, Param, Takes
from bot.commands.urls import find_url_index
from bot.domain.instants import find_instant_start
from bot.domain.item_lists import is_list_heading, strip_markers
from bot.domain.spelling import fold_text
from bot.requests import Args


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
    for keyword, end in zip(matches, starts[1:], strict=True):
        words = [args.tokens[index] for index in range(keyword.value_index, end) if index != skipped]
        is_flag = keyword.param.takes is Takes.FLAG
        value = keyword.param.keyword if is_flag else " ".join(words)
        if keyword.param.is_rich_text and len(words) > 1:
            value = args.raw_text(range(keyword.value_index, end))
        values[keyword.param.name] = drop_elision(args.tokens[keyword.value_index - 1], value)
        stray_words += words if is_flag else ()
    return values, starts[0], stray_words


def find_keywords(
    command: Command, args: Args, keywords: Mapping[str, str], indexes: range
) -> list[KeywordMatch]:
    """Returns the keywords among the tokens at these indexes.

    Each keyword counts only once: in “follow training in en fr”, the French keyword “en” is a language,
    because “in” came before it.
    """
    by_keyword = {p.keyword: p for p in command.params if p.keyword}
    in_title = _list_title_words(command, args)
    matches: list[KeywordMatch] = []
    for index in indexes:
        if not by_keyword:
            break
        token = args.tokens[index]
        if args.pressed:  # a button has no quotation marks, and its keywords are in English
            if param := by_keyword.pop(token, None):
                matches.append(KeywordMatch(index, index + 1, param))
            continue
        # A keyword right after another belongs to its value: “closes on 2027-05-14”.
        is_value = matches and matches[-1].value_index == index and matches[-1].param.takes is not Takes.FLAG
        if is_value or args.is_quoted(index) or not any(map(str.isalnum, token)):  # French “pompe ? jusqu’à”
            continue
        for size, phrase in list_keyword_candidates(args.tokens[index : min(index + 3, indexes.stop)]):
            if not matches and keywords.get(phrase) in in_title:
                break
            param = by_keyword.get(keywords.get(phrase, ""))
            if param and not (param.is_topic_word and _continues_topic(args, index, matches)):
                del by_keyword[param.keyword]
                matches.append(KeywordMatch(index, index + size, param))
                break
    ends = {len(args.tokens), indexes.stop, *(keyword.index for keyword in matches)}
    return [found for found in matches if not found.param.is_common_word or _is_set_apart(args, found, ends)]


def _continues_topic(args: Args, index: int, matches: Sequence[KeywordMatch]) -> bool:
    """Whether the token follows unquoted words of a topic, which comes after a URL or its own keyword."""
    if index == 0 or args.is_quoted(index - 1):
        return False
    if matches:
        return matches[-1].param.name == "topic"
    return find_url_index(args, index - 1) is not None


def _list_title_words(command: Command, args: Args) -> set[str]:
    """Returns the keywords that are ordinary words inside an unquoted title."""
    prepositions = {param.keyword for param in command.params if param.is_preposition}
    if not (prepositions and args.tokens) or args.is_quoted(0):
        return set()
    return {param.keyword for param in command.params} if args.follows_colon else prepositions


def _is_set_apart(args: Args, keyword: KeywordMatch, ends: Container[int]) -> bool:
    """Whether a common word is clearly meant as a keyword.

    It is if it comes from a button, begins with a dash, or is followed by a number. A flag needs no number:
    it must follow a complete question, and come right before one of the `ends`, so that it is not part of an
    option.
    """
    if args.pressed or args.tokens[keyword.index].startswith(("-", "–", "—")):
        return True
    if keyword.param.takes is not Takes.FLAG:
        return "".join(args.tokens[keyword.value_index :])[:1].isdigit()
    follows_question = any(
        args.is_quoted(index) or args.tokens[index].rstrip(",").endswith("?")
        for index in range(keyword.index)
    )
    return follows_question and keyword.value_index in ends


def drop_elision(keyword: str, value: str) -> str:
    """Removes the end of the keyword from its value, because French joins the two: “parce qu’il”."""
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


def quote_items(
    command: Command, args: Args, keywords: Mapping[str, str], start: int, *, has_question: bool
) -> Args:
    """Rewrites a list that is typed one item per line, as if each item had been typed in quotation marks.

    So “New York” on a line of its own is one option. All keywords move after the list. The question, if the
    command `has_question`, or else the first item begins at `start`. Without a list, the arguments are
    returned unchanged.
    """
    rows = args.split_lines(start)
    if not 2 <= len(rows) <= _MAX_LIST_LINES:
        return args
    settings = _find_settings(command, args, rows, keywords)
    question_row, *lines = [row for row in rows if row not in settings] or [range(0)]
    if not has_question:
        question_row, lines = range(0), [question_row, *lines]
    matches = find_keywords(command, args, keywords, question_row)
    question = range(question_row.start, matches[0].index if matches else question_row.stop)
    last, trailing_settings = _split_last_row(command, args, lines, keywords)
    lines = [*lines[:-1], last]
    first_item = _find_first_item(args, question, lines) if has_question else 0
    if first_item is None or not any(lines):
        return args
    passages = {
        row.start: args.raw_text(row) for row in lines[first_item:] if not _has_several_quotes(args, row)
    }
    # The lines before the first item belong to the question, except for a short heading of the list.
    if first_item:
        question_lines = [args.raw_text(row) for row in (question, *lines[:first_item])]
        # A longer line may be a question.
        is_heading = is_list_heading(question_lines[-1]) and len(question_lines[-1].split()) < 3
        passages[question.start] = " ".join(
            question_lines[:-1] if is_heading and question_lines[0] else question_lines
        )
        question = question[:1]
    items = (index for row in lines[first_item:] for index in (row[:1] if row.start in passages else row))
    keyword_indexes = (
        index
        for row in (range(question.stop, question_row.stop) if matches else (), trailing_settings, *settings)
        for index in row
    )
    return args.select((*range(start), *question, *items, *keyword_indexes), passages)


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
    if len(question) == 1 and args.is_quoted(question.start):
        return 0
    first_bulleted = next((index for index in range(len(lines) - 1) if strip_markers(lines[index:])), None)
    if first_bulleted is not None:
        return first_bulleted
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
    matches = {row: find_keywords(command, args, keywords, row) for row in rows}
    keyword_rows = {row: found for row, found in matches.items() if found and found[0].index == row.start}
    counts = Counter(found[0].param.name for found in keyword_rows.values())
    return [
        row
        for row, found in keyword_rows.items()
        if counts[found[0].param.name] == 1
        and _are_settings(args, row, found, args.tokens[row.start].islower())
    ]


def _split_last_row(
    command: Command, args: Args, rows: Sequence[range], keywords: Mapping[str, str]
) -> tuple[range, range]:
    """Splits the last row into its item and the settings that follow it: “Rome closes in 5d”."""
    row = rows[-1] if rows else range(0)
    matches = find_keywords(command, args, keywords, row)
    if not matches or not _are_settings(args, row, matches, starts_in_lower_case=False):
        return row, range(0)
    return range(row.start, matches[0].index), range(matches[0].index, row.stop)


def _are_settings(
    args: Args, row: range, matches: Sequence[KeywordMatch], starts_in_lower_case: bool
) -> bool:
    """Whether each keyword in a line has a value that fits it."""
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
            return find_instant_start([word for word in words if word]) < len(words)
        case Takes.WORD:
            return len(words) == 1 and (starts_in_lower_case or not words[0].isalpha())
        case _:
            return starts_in_lower_case and bool(words)

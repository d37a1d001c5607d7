"""Finds keywords such as “closes”, their values, and items that are typed one per line."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import dataclass

from bot.commands.addresses import find_address
from bot.commands.command import Command, Param, Takes
from bot.domain.instants import find_instant_start
from bot.domain.item_lists import announces_items, drop_marks
from bot.domain.spelling import fold_text
from bot.requests import Args


@dataclass(frozen=True, slots=True)
class Keyword:
    at: int
    value_at: int
    param: Param


def read_keywords(
    command: Command, args: Args, keywords: Mapping[str, str], start: int = 0, skipped: int | None = None
) -> tuple[dict[str, str], int, list[str]]:
    """The values after keywords from `start` on, the place of the first keyword, and words after a flag.

    The word at `skipped` belongs to another parameter.
    """
    placed = find_keywords(command, args, keywords, range(start, len(args.tokens)))
    starts = [*(keyword.at for keyword in placed), len(args.tokens)]
    values: dict[str, str] = {}
    left: list[str] = []
    for keyword, end in zip(placed, starts[1:], strict=True):
        words = [args.tokens[at] for at in range(keyword.value_at, end) if at != skipped]
        is_flag = keyword.param.takes is Takes.FLAG
        value = keyword.param.after if is_flag else " ".join(words)
        if keyword.param.shaped and len(words) > 1:
            value = args.raw_text(range(keyword.value_at, end))
        values[keyword.param.name] = drop_elision(args.tokens[keyword.value_at - 1], value)
        left += words if is_flag else ()
    return values, starts[0], left


def find_keywords(command: Command, args: Args, keywords: Mapping[str, str], places: range) -> list[Keyword]:
    """The keywords at these places, each once.

    In “follow training in en fr” the second “in” is a language.
    """
    by_keyword = {p.after: p for p in command.params if p.after}
    in_title = _list_title_words(command, args)
    placed: list[Keyword] = []
    for at in places:
        if not by_keyword:
            break
        token = args.tokens[at]
        if args.pressed:  # a button has no quotation marks, and its keywords are in English
            if param := by_keyword.pop(token, None):
                placed.append(Keyword(at, at + 1, param))
            continue
        # A keyword right after another belongs to its value: “closes on 2027-05-14”.
        is_value = placed and placed[-1].value_at == at and placed[-1].param.takes is not Takes.FLAG
        if is_value or args.is_quoted(at) or not any(map(str.isalnum, token)):  # French “pompe ? jusqu’à”
            continue
        for size, phrase in list_openings(args.tokens[at : min(at + 3, places.stop)]):
            if not placed and keywords.get(phrase) in in_title:
                break
            param = by_keyword.get(keywords.get(phrase, ""))
            if param and not (param.is_topic_word and _continues_topic(args, at, placed)):
                del by_keyword[param.after]
                placed.append(Keyword(at, at + size, param))
                break
    ends = {len(args.tokens), places.stop, *(keyword.at for keyword in placed)}
    return [one for one in placed if not one.param.is_common_word or _is_set_apart(args, one, ends)]


def _continues_topic(args: Args, at: int, placed: Sequence[Keyword]) -> bool:
    """Whether a word follows unquoted words of a topic."""
    if at == 0 or args.is_quoted(at - 1):
        return False
    if placed:
        return placed[-1].param.name == "topic"
    return find_address(args, at - 1) is not None


def _list_title_words(command: Command, args: Args) -> set[str]:
    """The keywords that do not end an unquoted title."""
    prepositions = {param.after for param in command.params if param.is_preposition}
    if not (prepositions and args.tokens) or args.is_quoted(0):
        return set()
    return {param.after for param in command.params} if args.follows_colon else prepositions


def _is_set_apart(args: Args, keyword: Keyword, ends: Container[int]) -> bool:
    """Whether it has dashes or its number, or is a flag after a whole question and no part of an option."""
    if args.pressed or args.tokens[keyword.at].startswith(("-", "–", "—")):
        return True
    if keyword.param.takes is not Takes.FLAG:
        return "".join(args.tokens[keyword.value_at :])[:1].isdigit()
    is_asked = any(
        args.is_quoted(at) or args.tokens[at].rstrip(",").endswith("?") for at in range(keyword.at)
    )
    return is_asked and keyword.value_at in ends


def drop_elision(keyword: str, value: str) -> str:
    """The value without the end of its keyword, which French joins to the next word: “parce qu’il”."""
    return re.sub(r"(?i)^qu['’]\s*", "", value) if keyword.casefold() == "parce" else value


def list_openings(words: Sequence[str]) -> Iterator[tuple[int, str]]:
    """The beginnings of some words that may be a keyword, with their sizes: “parce que”, then “parce”."""
    # The “of” in “because of course” belongs to the reason.
    if len(words) > 1 and fold_text(" ".join(words[1:3])) != "of course":
        yield 2, fold_text(" ".join(words[:2]))
    yield 1, fold_text(words[0])


LONGEST_ITEM = 75
"""A longer line without a bullet or number is text. In code points."""
_MOST_LINES = 120
"""No command takes a longer list, and the search for its first item would be slow."""
_SENTENCE = re.compile(r"\S+(?:\s+\S+){3,}[.!]")
_ASKS = ("?", "？", ":")
_AROUND = " \u00a0\u202f”»\"'’"


def quote_items(command: Command, args: Args, keywords: Mapping[str, str], start: int, *, asks: bool) -> Args:
    """The arguments with each line of a list as one quoted passage, and all keywords after the list.

    The question, if the command `asks` one, or the first item begins at `start`. So “New York” on a line of
    its own is one option. Without a list the arguments stay as they are.
    """
    rows = args.split_lines(start)
    if not 2 <= len(rows) <= _MOST_LINES:
        return args
    settings = _find_settings(command, args, rows, keywords)
    asked, *lines = [row for row in rows if row not in settings] or [range(0)]
    if not asks:
        asked, lines = range(0), [asked, *lines]
    placed = find_keywords(command, args, keywords, asked)
    question = range(asked.start, placed[0].at if placed else asked.stop)
    last, ending = _split_last(command, args, lines, keywords)
    lines = [*lines[:-1], last]
    first = _find_first_item(args, question, lines) if asks else 0
    if first is None or not any(lines):
        return args
    passages = {row.start: args.raw_text(row) for row in lines[first:] if not _has_passages(args, row)}
    if first:
        above = [args.raw_text(row) for row in (question, *lines[:first])]
        is_heading = announces_items(above[-1]) and len(above[-1].split()) < 3  # a longer one may ask
        passages[question.start] = " ".join(above[:-1] if is_heading and above[0] else above)
        question = question[:1]
    items = (at for row in lines[first:] for at in (row[:1] if row.start in passages else row))
    after = (
        at for row in (range(question.stop, asked.stop) if placed else (), ending, *settings) for at in row
    )
    return args.select((*range(start), *question, *items, *after), passages)


def _has_passages(args: Args, row: range) -> bool:
    """Whether a line has several quoted passages: “Dakar” “Rome”."""
    return sum(map(args.is_quoted, row)) > 1


def _find_first_item(args: Args, question: range, rows: Sequence[range]) -> int | None:
    """The first line that is an item and not part of the question. None if there is no list."""
    lines = [args.raw_text(row) for row in rows]
    if len(lines) < 2:
        return None
    if len(question) == 1 and args.is_quoted(question.start):
        return 0
    marked = next((at for at in range(len(lines) - 1) if drop_marks(lines[at:])), None)
    if marked is not None:
        return marked
    bare = (line.rstrip(_AROUND) for line in (args.raw_text(question), *lines))
    first = next((at for at, line in enumerate(bare) if line.endswith(_ASKS)), 0)
    items = lines[first:]
    is_text = any(len(line) > LONGEST_ITEM or _SENTENCE.fullmatch(line) for line in items)
    return None if is_text or len(items) < 2 else first


def _find_settings(
    command: Command, args: Args, rows: Sequence[range], keywords: Mapping[str, str]
) -> list[range]:
    """The lines that are no items but begin with a keyword: “closes in 5d”.

    Two lines with the same keyword are items: “On Monday”, “On Tuesday”.
    """
    placed = {row: find_keywords(command, args, keywords, row) for row in rows}
    begun = {row: words for row, words in placed.items() if words and words[0].at == row.start}
    times = Counter(words[0].param.name for words in begun.values())
    return [
        row
        for row, words in begun.items()
        if times[words[0].param.name] == 1
        and _are_settings(args, row, words, args.tokens[row.start].islower())
    ]


def _split_last(
    command: Command, args: Args, rows: Sequence[range], keywords: Mapping[str, str]
) -> tuple[range, range]:
    """The last item, and the settings that follow it on its line: “Rome closes in 5d”."""
    row = rows[-1] if rows else range(0)
    placed = find_keywords(command, args, keywords, row)
    if not placed or not _are_settings(args, row, placed, is_plain=False):
        return row, range(0)
    return range(row.start, placed[0].at), range(placed[0].at, row.stop)


def _are_settings(args: Args, row: range, placed: Sequence[Keyword], is_plain: bool) -> bool:
    """Whether each keyword in a line has a value that fits it."""
    ends = [*(keyword.at for keyword in placed[1:]), row.stop]
    return all(
        _fits(keyword.param, args.tokens[keyword.value_at : end], is_plain)
        for keyword, end in zip(placed, ends, strict=True)
    )


def _fits(param: Param, words: Sequence[str], is_plain: bool) -> bool:
    """Whether words look like a value. `is_plain` says that the line does not begin like an item."""
    match param.takes:
        case Takes.FLAG:
            return not words
        case Takes.MOMENT | Takes.PERIOD | Takes.WHEN:
            return find_instant_start([word for word in words if word]) < len(words)
        case Takes.WORD:
            return len(words) == 1 and (is_plain or not words[0].isalpha())
        case _:
            return is_plain and bool(words)

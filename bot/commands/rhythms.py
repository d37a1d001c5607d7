"""Extracts a rhythm (a recurrence such as “every week”) from anywhere in a typed command.

The command for calls takes a time, a link and a topic, and the rhythm can be among any of them. The hard part
is that a topic may contain the same words, as in “Weekly review”. Positions are indexes into `args.tokens`.
The *free* tokens are those that could belong to a rhythm: not the group's name, a quoted passage, the link or
another keyword.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from itertools import takewhile
from typing import TYPE_CHECKING

from bot.commands.command import Command, Takes
from bot.commands.keywords import find_keywords
from bot.commands.urls import find_url_index
from bot.domain.date_grammar import FROM_NOW_WORDS
from bot.domain.rhythm_grammar import find_rhythm_spans, starts_with_end_clause
from bot.domain.typed_words import split_normalised
from bot.domain.vocabulary import Vocabulary
from bot.requests import Args

if TYPE_CHECKING:
    from bot.commands.parsing import NameMatchers

REPEAT_PARAM_NAME = "repeat"
"""The name of the parameter that gets the rhythm."""
_FILLER_WORD = "nothing"
"""Replaces the tokens that are not free during the search for rhythms."""
_TIME_OF_DAY = re.compile(r"\d[:h]\d\d|\dh\b|[\d ][ap]m\b", re.IGNORECASE)


def extract_rhythm(
    command: Command, args: Args, keywords: Mapping[str, str], vocabulary: Vocabulary, names: NameMatchers
) -> tuple[str, Args]:
    """Returns the text of the rhythm (empty if there is none), and the arguments without it.

    After the link, a rhythm may be part of the topic, and then stays there: “Weekly review”. A start date
    that follows a rhythm there moves before the link, to join the rest of the time: “every week from 1
    October”.
    """
    if not any(param.takes is Takes.RHYTHM for param in command.params):
        return "", args
    groups = names.get(Takes.GROUP) if command.params[0].takes is Takes.GROUP else None
    start = groups.count_name_words(args.tokens) if groups else 1
    all_indexes = range(len(args.tokens))
    link_index = find_url_index(args, len(args.tokens))
    matches = find_keywords(command, args, keywords, all_indexes)
    keyword_indexes = {keyword.index for keyword in matches if keyword.param.name != REPEAT_PARAM_NAME}
    topic_index = min((k.index for k in matches if k.param.name == "topic"), default=len(args.tokens))
    free = {
        index
        for index in range(start, topic_index)
        if not (args.is_quoted(index) or index == link_index or index in keyword_indexes)
    }
    rhythm_indexes: list[int] = []
    start_date_indexes: list[int] = []
    for indexes in _find_phrases(args, free, vocabulary):
        following = [*takewhile(free.__contains__, all_indexes[indexes.stop :])]
        tail = " ".join(args.tokens[index] for index in following)
        is_in_topic = link_index is not None and link_index < indexes.start < min(
            keyword_indexes, default=len(args.tokens)
        )
        is_in_topic = is_in_topic or _begins_title(args, indexes, following, vocabulary)
        if starts_with_end_clause(tail, vocabulary):
            rhythm_indexes += [*indexes, *following]
        elif is_in_topic and vocabulary.words("rhythm since").intersection(split_normalised(tail)[:1]):
            rhythm_indexes += indexes
            start_date_indexes += following
        elif not (is_in_topic and _may_be_topic(args, indexes, free.difference(rhythm_indexes))):
            rhythm_indexes += indexes
    if not rhythm_indexes:
        return "", args
    rhythm_indexes += _find_separate_end_date(
        args, free.difference(rhythm_indexes, start_date_indexes), link_index, vocabulary
    )
    rest = [index for index in all_indexes if index not in rhythm_indexes]
    # Half a position before the link sorts the start date directly in front of it.
    order = sorted(rest, key=lambda index: (link_index or 0) - 0.5 if index in start_date_indexes else index)
    return " ".join(args.tokens[index] for index in sorted({*rhythm_indexes})), args.select(order, {})


def _begins_title(args: Args, indexes: range, following: Sequence[int], vocabulary: Vocabulary) -> bool:
    """Whether the rhythm is one capitalised word after the time, with more words: “12:00 Weekly sync”."""
    if len(indexes) > 1 or not following or not _TIME_OF_DAY.search(args.tokens[indexes.start - 1]):
        return False
    has_start_date = vocabulary.words("rhythm since").intersection(
        split_normalised(args.tokens[following[0]])
    )
    return args.tokens[indexes.start].istitle() and not has_start_date


def _find_separate_end_date(
    args: Args, free: set[int], link_index: int | None, vocabulary: Vocabulary
) -> list[int]:
    """Returns the indexes of an end date after the time or the link: “weekly Friday 11:00 until December”."""
    for start in sorted(free):
        indexes = [*takewhile(free.__contains__, range(start, len(args.tokens)))]
        words = " ".join(args.tokens[index] for index in indexes)
        first = split_normalised(words)[:1]
        is_until = words[0].islower() and not vocabulary.words("rhythm until").isdisjoint(first)
        follows = _TIME_OF_DAY.search(args.tokens[start - 1]) or (start - 1 == link_index and is_until)
        if (
            follows
            and starts_with_end_clause(words, vocabulary)
            and FROM_NOW_WORDS.isdisjoint(first)
            and not _TIME_OF_DAY.search(words)
        ):
            return indexes
    return []


def _find_phrases(args: Args, free: set[int], vocabulary: Vocabulary) -> Sequence[range]:
    """Returns the token indexes of each rhythm among the free tokens."""
    line = ""
    starts = []
    for position, token in enumerate(args.tokens):
        starts.append(len(line))
        line += f"{token if position in free else _FILLER_WORD} "
    return [
        # Converts character offsets in `line` to token indexes.
        range(
            sum(position <= found.start for position in starts) - 1,
            sum(position < found.stop for position in starts),
        )
        for found in find_rhythm_spans(line, vocabulary)
    ]


def _may_be_topic(args: Args, indexes: range, free: set[int]) -> bool:
    """Whether the rhythm's words run on into a topic, with no comma or capital letter to separate them."""
    tokens = args.tokens
    has_before = indexes.start - 1 in free and tokens[indexes.start - 1][-1:].isalnum()
    has_after = indexes.stop in free and tokens[indexes.stop - 1][-1:].isalnum()
    if len(indexes) > 1:
        return has_before and has_after
    begins_topic = has_after and tokens[indexes.start].islower() and not tokens[indexes.stop].islower()
    return has_before or (has_after and not begins_topic)

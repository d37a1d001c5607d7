"""Extracts a rhythm (a recurrence such as “every week”) from anywhere in a typed command.

The commands for a group's calls take a time, a link and a topic, and the rhythm can be among any of them:

    call training Friday 11:00 every week https://meet.example.org/abc Budget

The hard part is that a topic may contain the same words, as in “Weekly review”. A token is a word or a quoted
passage, and positions are indexes into `args.tokens`. The *free* tokens are those that could belong to a
rhythm. That excludes the first parameter, quoted passages, the link, other keywords, and everything after the
topic's own keyword.
"""

import re
from collections.abc import Mapping, Sequence
from itertools import count, takewhile
from typing import TYPE_CHECKING, NamedTuple

from bot.args import Args
from bot.commands.command import Command, Takes
from bot.commands.keywords import find_keywords
from bot.commands.urls import find_url_index
from bot.domain.date_grammar import FROM_NOW_WORDS
from bot.domain.rhythm_grammar import find_rhythm_spans, starts_with_end_clause
from bot.domain.typed_words import split_normalised
from bot.domain.vocabulary import Vocabulary

if TYPE_CHECKING:
    from bot.commands.parsing import NameMatchers

REPEAT_PARAM_NAME = "repeat"
"""The name of the parameter that gets the rhythm."""
_FILLER_WORD = "nothing"
"""Replaces the tokens that are not free during the search for rhythms."""
_TIME_OF_DAY = re.compile(r"\d[:h]\d\d|\dh\b|[\d ][ap]m\b", re.IGNORECASE)
"""Finds “15:00”, “15h30”, “15h” or “3pm”."""


def extract_rhythm(
    command: Command, args: Args, keywords: Mapping[str, str], vocabulary: Vocabulary, names: NameMatchers
) -> tuple[str, Args]:
    """Returns the text of the rhythm (empty if there is none), and the arguments without it.

    After the link, words such as “Weekly” may be part of the topic, and then stay there: “Weekly review”. If
    a rhythm after the link has a start date, as in “every week from 1 October”, that date moves before the
    link, to join the rest of the time.
    """
    if not any(param.takes is Takes.RHYTHM for param in command.params):
        return "", args
    layout = _find_layout(command, args, keywords, names)
    rhythm_indexes, start_date_indexes = _find_rhythm_and_start_date(args, layout, vocabulary)
    if not rhythm_indexes:
        return "", args
    still_free = layout.free - rhythm_indexes - start_date_indexes
    rhythm_indexes.update(_find_separate_end_date(args, still_free, layout.link_index, vocabulary))
    rhythm = " ".join(args.tokens[index] for index in sorted(rhythm_indexes))
    rest = [index for index in range(len(args.tokens)) if index not in rhythm_indexes]
    reordered = _move_before(rest, moved=start_date_indexes, target=layout.link_index or 0)
    return rhythm, args.select(reordered, passages={})


class _Layout(NamedTuple):
    """Where the parts of a typed command are."""

    free: set[int]
    link_index: int | None
    topic_after_link: range
    """The tokens between the link and the first keyword, which are a topic unless they are a rhythm."""


def _find_layout(command: Command, args: Args, keywords: Mapping[str, str], names: NameMatchers) -> _Layout:
    token_count = len(args.tokens)
    # The first parameter takes the words of a group's name, or else one token, such as a call's number.
    group_names = names.get(Takes.GROUP) if command.params[0].takes is Takes.GROUP else None
    first_param_end = group_names.count_name_words(args.tokens) if group_names else 1
    link_index = find_url_index(args, token_count)
    matches = find_keywords(command, args, keywords, range(token_count))
    keyword_indexes = {keyword.index for keyword in matches if keyword.param.name != REPEAT_PARAM_NAME}
    topic_keyword_index = min((k.index for k in matches if k.param.name == "topic"), default=token_count)
    free = {
        index
        for index in range(first_param_end, topic_keyword_index)
        if not (args.is_quoted(index) or index == link_index or index in keyword_indexes)
    }
    first_keyword_index = min(keyword_indexes, default=token_count)
    topic_after_link = range(0) if link_index is None else range(link_index + 1, first_keyword_index)
    return _Layout(free, link_index, topic_after_link)


def _find_rhythm_and_start_date(
    args: Args, layout: _Layout, vocabulary: Vocabulary
) -> tuple[set[int], set[int]]:
    """Returns the indexes of the rhythm, and those of a start date that follows it where a topic could be."""
    rhythm_indexes: set[int] = set()
    start_date_indexes: set[int] = set()
    for phrase in find_rhythm_phrases(args, layout.free, vocabulary):
        following = list_free_from(phrase.stop, layout.free)
        tail = " ".join(args.tokens[index] for index in following)
        follows_link = phrase.start in layout.topic_after_link
        is_in_topic = follows_link or _begins_title(args, phrase, following, vocabulary)
        if starts_with_end_clause(tail, vocabulary):  # “every week until June”
            rhythm_indexes.update(phrase, following)
        elif not is_in_topic:
            rhythm_indexes.update(phrase)
        elif _starts_with_start_word(tail, vocabulary):  # “every week from 1 October”
            rhythm_indexes.update(phrase)
            start_date_indexes.update(following)
        elif not _may_be_topic(args, phrase, layout.free - rhythm_indexes):
            rhythm_indexes.update(phrase)
    return rhythm_indexes, start_date_indexes


def list_free_from(start: int, free: set[int]) -> list[int]:
    """Returns the indexes from `start` up to the next token that is not free."""
    return list(takewhile(lambda index: index in free, count(start)))


def _starts_with_start_word(text: str, vocabulary: Vocabulary) -> bool:
    """Whether the first word is one such as “from” or “starting”."""
    words = split_normalised(text)
    return bool(words) and words[0] in vocabulary.words("rhythm since")


def _move_before(indexes: Sequence[int], *, moved: set[int], target: int) -> list[int]:
    """Returns the indexes with the `moved` ones directly before `target`."""
    before = [index for index in indexes if index not in moved and index < target]
    middle = [index for index in indexes if index in moved]
    after = [index for index in indexes if index not in moved and index >= target]
    return [*before, *middle, *after]


def _begins_title(args: Args, indexes: range, following: Sequence[int], vocabulary: Vocabulary) -> bool:
    """Whether the rhythm is one capitalised word after the time, with more words: “12:00 Weekly sync”."""
    if len(indexes) > 1 or not following or not _TIME_OF_DAY.search(args.tokens[indexes.start - 1]):
        return False
    next_token = args.tokens[following[0]]
    has_start_date = vocabulary.words("rhythm since").intersection(split_normalised(next_token))  # “from”
    return args.tokens[indexes.start].istitle() and not has_start_date


def _find_separate_end_date(
    args: Args, free: set[int], link_index: int | None, vocabulary: Vocabulary
) -> list[int]:
    """Returns the indexes of an end date after the time or the link: “weekly Friday 11:00 until December”."""
    for start in sorted(free):
        indexes = list_free_from(start, free)
        text = " ".join(args.tokens[index] for index in indexes)
        first_word = next(iter(split_normalised(text)), None)
        # A topic may follow the link too, so there only an “until” in lower case counts.
        begins_with_until = text[:1].islower() and first_word in vocabulary.words("rhythm until")
        follows_link = start - 1 == link_index
        follows_time = _TIME_OF_DAY.search(args.tokens[start - 1])
        if not (follows_time or (follows_link and begins_with_until)):
            continue
        # Words such as “in two weeks” or “until 12:00” belong to the time.
        is_part_of_time = first_word in FROM_NOW_WORDS or _TIME_OF_DAY.search(text)
        if starts_with_end_clause(text, vocabulary) and not is_part_of_time:
            return indexes
    return []


def find_rhythm_phrases(args: Args, free: set[int], vocabulary: Vocabulary) -> Sequence[range]:
    """Returns the token indexes of each rhythm among the free tokens."""
    line = ""
    starts = []
    for position, token in enumerate(args.tokens):
        starts.append(len(line))
        word = token if position in free else _FILLER_WORD
        line += f"{word} "
    phrases = []
    for span in find_rhythm_spans(line, vocabulary):  # character offsets in `line`
        first_index = sum(start <= span.start for start in starts) - 1
        stop_index = sum(start < span.stop for start in starts)
        phrases.append(range(first_index, stop_index))
    return phrases


def _may_be_topic(args: Args, indexes: range, free: set[int]) -> bool:
    """Whether the rhythm's words run on into a topic, with no comma or capital letter to separate them."""
    tokens = args.tokens
    # A word runs on into the next one unless it ends in punctuation.
    joins_previous = indexes.start - 1 in free and tokens[indexes.start - 1][-1:].isalnum()
    joins_next = indexes.stop in free and tokens[indexes.stop - 1][-1:].isalnum()
    if len(indexes) > 1:
        return joins_previous and joins_next
    # In “weekly Team sync”, the capital letter shows that the topic begins after the rhythm.
    precedes_topic = joins_next and tokens[indexes.start].islower() and not tokens[indexes.stop].islower()
    return joins_previous or (joins_next and not precedes_topic)

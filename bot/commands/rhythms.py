"""Extracts a rhythm (a recurrence such as “every week”) from anywhere in a typed command.

The commands for a group's calls take a time, a link and a topic, and the rhythm can be among any of them:

    call training Friday 11:00 every week https://meet.example.org/abc Budget

After the link, such words may belong to the topic, as in “Weekly review”. They then stay there, and the
command asks about them.

A token is a word or a quoted passage, and positions are indexes into `args.tokens`. The *free* tokens are
those that could belong to a rhythm. That excludes the first parameter, quoted passages, the link, other
keywords, and everything after the topic's own keyword.
"""

from collections.abc import Mapping, Sequence
from itertools import count, takewhile
from typing import TYPE_CHECKING

from bot.args import Args
from bot.commands.command import Command, Takes
from bot.commands.keywords import find_keywords
from bot.commands.urls import find_url_index
from bot.domain.rhythm_grammar import find_rhythm_spans, starts_with_end_clause
from bot.domain.vocabulary import Vocabulary

if TYPE_CHECKING:
    from bot.commands.parsing import NameMatchers

REPEAT_PARAM_NAME = "repeat"
"""The name of the parameter that gets the rhythm."""
_FILLER_WORD = "nothing"
"""Replaces the tokens that are not free during the search for rhythms."""


def extract_rhythm(
    command: Command, args: Args, keywords: Mapping[str, str], vocabulary: Vocabulary, names: NameMatchers
) -> tuple[str, Args]:
    """Returns the text of the rhythm (empty if there is none), and the arguments without it."""
    if not any(param.takes is Takes.RHYTHM for param in command.params):
        return "", args
    token_count = len(args.tokens)
    link_index = find_url_index(args, token_count)
    free = _list_free(command, args, keywords, names) - {link_index}
    rhythm_indexes: set[int] = set()
    for phrase in find_rhythm_phrases(args, free, vocabulary):
        following = list_free_from(phrase.stop, free)
        follows_link = link_index is not None and link_index < phrase.start
        may_end_topic = len(phrase) == 1 and phrase.start - 1 in free  # “Newsletter weekly”
        if starts_with_end_clause(" ".join(args.tokens[index] for index in following), vocabulary):
            rhythm_indexes.update(phrase, following)  # “every week until June”
        elif not (follows_link and (following or may_end_topic)):
            rhythm_indexes.update(phrase)
    if not rhythm_indexes:
        return "", args
    rhythm = " ".join(args.tokens[index] for index in sorted(rhythm_indexes))
    rest = (index for index in range(token_count) if index not in rhythm_indexes)
    return rhythm, args.select(rest, passages={})


def _list_free(command: Command, args: Args, keywords: Mapping[str, str], names: NameMatchers) -> set[int]:
    """Returns the indexes of the free tokens, and that of the link."""
    token_count = len(args.tokens)
    # The first parameter takes the words of a group's name, or else one token, such as a call's number.
    group_names = names.get(Takes.GROUP) if command.params[0].takes is Takes.GROUP else None
    first_param_end = group_names.count_name_words(args.tokens) if group_names else 1
    matches = find_keywords(command, args, keywords, range(token_count))
    keyword_indexes = {keyword.index for keyword in matches if keyword.param.name != REPEAT_PARAM_NAME}
    topic_keyword_index = min((k.index for k in matches if k.param.name == "topic"), default=token_count)
    candidates = range(first_param_end, topic_keyword_index)
    return {index for index in candidates if not (args.is_quoted(index) or index in keyword_indexes)}


def list_free_from(start: int, free: set[int]) -> list[int]:
    """Returns the indexes from `start` up to the next token that is not free."""
    return list(takewhile(lambda index: index in free, count(start)))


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

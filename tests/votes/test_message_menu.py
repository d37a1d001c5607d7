"""Votes that somebody looks for, to show them in a chat."""

from collections.abc import Sequence

from bot.args import Args
from tests.rigs.timely import Timely
from tests.votes.running import begin


def find(timely: Timely, words: str) -> Sequence[str]:
    """The titles of the messages that are found."""
    return [card.title for card in timely.asks("ana", "findvote", Args.from_text(words)).found]


def test_a_vote_is_found_by_its_number_or_by_how_its_words_begin(timely: Timely) -> None:
    begin(timely)

    for words in ("1", "shall", "SHA we", ""):
        assert find(timely, words) == ["Shall we?"], words
    assert find(timely, "other") == []


def test_the_draft_of_somebody_is_not_found(timely: Timely) -> None:
    begin(timely)
    timely.says("ana", 'motion training "Another?"')

    assert find(timely, "another") == []

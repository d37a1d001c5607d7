"""The week's news: who gets it, and only if something has happened."""

from __future__ import annotations

import pytest

from bot.facts.prompts import replan_prompts
from tests.groups.steps import receive
from tests.rigs.reading import lines
from tests.rigs.timely import Timely


def pass_week(timely: Timely) -> list[tuple[str, str]]:
    """The readers and texts of the news of the next seven days."""
    news = []
    for _ in range(14):
        timely.later(hours=12)
        news += [(name, lines(card)) for name, card in receive(timely, "news").items()]
    return news


@pytest.fixture(autouse=True)
def settled(timely: Timely, training: int) -> None:
    timely.do(replan_prompts)
    pass_week(timely)


def test_news_come_once_and_not_to_their_author_or_in_a_quiet_week(timely: Timely) -> None:
    timely.says("ana", "update training The pilot in Dakar is finished.")

    ((name, text),) = pass_week(timely)

    assert name == "ben"
    assert text.startswith("Training this week\nBlue Ridge Relief: The pilot in Dakar is finished.")
    assert not pass_week(timely)


def test_a_channel_replaces_the_news_except_for_leads_who_also_hear_who_joined(timely: Timely) -> None:
    timely.chats("ana", "follow training", "C1")
    timely.chats("ben", "calls")
    timely.chats("eva", "join training")
    timely.chats("eva", "update training The pilot in Dakar is finished.")

    ((name, text),) = pass_week(timely)

    assert name == "ana"
    assert "eva has joined." in text


def test_fewer_messages_ends_the_news(timely: Timely) -> None:
    timely.says("ben", "fewer")
    timely.says("ana", "update training The pilot in Dakar is finished.")

    assert not pass_week(timely)

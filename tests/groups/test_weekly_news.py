"""The week's news: who gets it, and only if something has happened."""

from __future__ import annotations

import pytest

from tests.groups.steps import pass_week
from tests.rigs.timely import Timely

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("quiet_week")]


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

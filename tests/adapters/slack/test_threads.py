"""The threads of our messages in Slack: which replies we read and which we ignore."""

from typing import Any

import pytest

from bot.sources import Overheard
from tests.adapters.slack.rig import Scene
from tests.rigs.waiting import until
from tests.standins.slack import Message

WORDS = "Who pays for the fuel?"


def _post_notice(here: Scene) -> Message:
    """A message of ours in a channel."""
    bot = here.slack.world.workspaces["T1"].bot_user
    content = {"text": "Vote 12 is open"}
    return here.slack.world.post(Message("T1", "C1", here.slack.world.new_ts(), bot, content))


def test_a_reply_under_a_message_of_ours_is_heard_with_both_references(here: Scene) -> None:
    notice = _post_notice(here)
    said, told = here.people.talk("UANN", "C1", f"{WORDS} <@UBOB>", thread=notice)

    assert told.ok
    (request,) = here.core.requests
    assert (request.answers, request.message) == (f"C1:{notice.ts}", f"C1:{said.ts}")
    assert isinstance(request.source, Overheard)
    assert request.args.line.startswith(f"{WORDS} <@UBOB|")


def test_an_edited_or_deleted_reply_is_dispatched_without_its_parent_message(here: Scene) -> None:
    notice = _post_notice(here)
    said, _ = here.people.talk("UANN", "C1", WORDS, thread=notice)
    here.people.rewrite(said, "Who pays?")
    here.people.erase(said)

    lines = [(request.args.line, request.answers) for request in here.core.requests]
    assert lines == [(WORDS, f"C1:{notice.ts}"), ("Who pays?", ""), ("", "")]
    assert len({request.message for request in here.core.requests}) == 1


def test_a_reply_that_names_us_is_heard_once(here: Scene) -> None:
    notice = _post_notice(here)
    here.people.mention("UANN", "C1", WORDS, thread=notice)

    until(lambda: here.core.requests)
    (request,) = here.core.requests
    assert (request.awaits_answer, request.args.line.strip()) == (True, WORDS)
    assert request.answers == f"C1:{notice.ts}"


def test_a_mention_of_somebody_whose_id_begins_like_ours_is_an_ordinary_reply(here: Scene) -> None:
    bot = here.slack.world.workspaces["T1"].bot_user
    here.people.talk("UANN", "C1", f"<@{bot}X> {WORDS}", thread=_post_notice(here))

    (request,) = here.core.requests
    assert isinstance(request.source, Overheard)


@pytest.mark.parametrize("user", ["USLACK", "USLACKBOT"])
def test_slack_s_own_notices_are_not_answered(here: Scene, user: str) -> None:
    here.slack.add_user("T1", user, "Slack")
    here.slack.world.workspaces["T1"].channels["C1"].members.add(user)

    assert here.people.say(user, "<@UANN> archived the channel <#C1>").ok
    assert here.people.mention(user, "C1", "Reminder: join training").ok
    assert here.people.talk(user, "C1", WORDS, thread=_post_notice(here))[1].ok
    assert not here.core.requests


def test_messages_in_other_threads_are_dropped_before_the_rate_limit(here: Scene) -> None:
    first, told = here.people.talk("UANN", "C1", WORDS)
    for _ in range(50):
        assert here.people.talk("UANN", "C1", WORDS, thread=first)[1].ok

    assert told.ok
    assert not here.core.requests


@pytest.mark.parametrize(
    "event",
    [
        {"subtype": "message_replied", "message": {"thread_ts": "1.1", "ts": "1.1"}},
        {"message": {"thread_ts": "1.1", "ts": "1.1"}},  # Slack's format for this
        {"subtype": "bot_message", "bot_id": "B1", "text": WORDS, "thread_ts": "1.1"},
        {"subtype": "channel_join", "user": "UANN", "text": WORDS},
        {"subtype": "message_changed"},
        {"subtype": "message_deleted", "previous_message": "x"},
        {"subtype": 7, "thread_ts": "1.1", "user": "UANN", "text": WORDS},
        {"thread_ts": "1.1", "user": "UANN", "text": 7},
        {"thread_ts": "1.1", "user": "UANN", "text": " "},
    ],
)
def test_events_that_are_not_human_replies_are_acknowledged_and_ignored(
    here: Scene, event: dict[str, Any]
) -> None:
    usual = {"type": "message", "channel": "C1", "channel_type": "channel", "ts": "2.2"}

    assert here.people.event(usual | event).ok
    assert not here.core.requests

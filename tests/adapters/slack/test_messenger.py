"""The messenger for Slack: it posts with a mark, edits, finds, and explains failures."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Coroutine, Iterator
from dataclasses import dataclass, replace
from typing import Any

import pytest

from adapters.chat.http_client import new_session
from adapters.chat.rate_limits import Limits
from adapters.slack import SlackConnection
from adapters.slack.app import SlackApp
from bot.domain.people.people import IdentityKey, Platform
from bot.ports import Address, Deferred, Gone, Messenger, Missing, Severed, Spoilt, Throttled, Uncertain
from bot.requests import ConversationKey
from bot.views import Card, Table
from tests.adapters.slack.rig import Core, card, now, speeches
from tests.rigs.silence import cutting, silent
from tests.standins.slack import USUAL_SCOPES, FakeSlack

CHANNEL = Address(ConversationKey(Platform.SLACK, "T1", "C1", personal=False), "", "Europe/Rome")
ANN = Address(
    ConversationKey(Platform.SLACK, "T1", "", personal=True),
    "",
    "UTC",
    IdentityKey(Platform.SLACK, "T1", "UANN"),
)


@dataclass
class World:
    slack: FakeSlack

    def with_messenger(
        self, work: Callable[[Messenger], Coroutine[Any, Any, Any]], api_url: str | None = None
    ) -> Any:
        """Starts an application and runs `work` with its messenger."""
        connection = SlackConnection(
            "T1", self.slack.app.id, self.slack.signing_secret, "xoxb-1", api_url or self.slack.api_url
        )

        async def run() -> Any:
            async with new_session() as session:
                app = SlackApp([connection], Core(), now, speeches, session, Limits())
                return await work(app.messengers["T1"])

        return asyncio.run(run())


@pytest.fixture
def world() -> Iterator[World]:
    with FakeSlack() as slack:
        slack.add_workspace("T1", "xoxb-1")
        slack.add_user("T1", "UANN", "ann")
        slack.add_channel("T1", "C1", "coordination", ["UANN"])
        yield World(slack)
        assert slack.violations == []


def test_a_message_is_posted_edited_and_found_by_its_mark(world: World) -> None:
    async def work(messenger: Messenger) -> str:
        reference = await messenger.post(CHANNEL, card("Vote 12"), "slot:7", repeat=False)
        await messenger.post(CHANNEL, card("Vote 13"), "slot:8", repeat=False)
        await messenger.edit(CHANNEL, reference, card("Vote 12, closed"))
        await messenger.edit(CHANNEL, reference, card("Vote 12, closed"))
        assert await messenger.find(CHANNEL, "slot:7") == reference
        assert await messenger.find(CHANNEL, "slot:9") == ""
        return reference

    reference = world.with_messenger(work)
    first, second = world.slack.messages("T1", "C1")
    assert reference == f"C1:{first.ts}"
    assert "Vote 12, closed" in world.slack.text_of(first)
    assert first.metadata == {"event_type": "plenary", "event_payload": {"mark": "slot:7"}}
    assert "Vote 13" in world.slack.text_of(second)


def test_a_prompt_goes_to_the_persons_direct_conversation_and_is_found_there(world: World) -> None:
    async def work(messenger: Messenger) -> None:
        reference = await messenger.post(ANN, card("Please vote"), "delivery:1", repeat=False)
        assert await messenger.find(ANN, "delivery:1") == reference
        await messenger.edit(ANN, reference, card("Thank you"))

    world.with_messenger(work)
    (prompt,) = world.slack.dms("T1", "UANN")
    assert "Thank you" in world.slack.text_of(prompt)


def test_a_repeat_says_that_it_is_one(world: World) -> None:
    world.with_messenger(lambda m: m.post(ANN, card("Please vote"), "delivery:1", repeat=True))
    (prompt,) = world.slack.dms("T1", "UANN")
    assert world.slack.text_of(prompt).startswith("The same message again: Please vote")
    assert prompt.text.startswith("The same message again: Please vote")


@pytest.mark.parametrize(
    ("fault", "expected"),
    [
        ({"status": 429, "retry_after": 17}, Throttled),
        ({"status": 500}, Uncertain),
        ({"status": 502}, Uncertain),
        ({"status": 503}, Uncertain),
        ({"status": 504}, Uncertain),
        ({"error": "fatal_error"}, Uncertain),
        ({"error": "internal_error"}, Uncertain),
        ({"error": "service_unavailable"}, Uncertain),
        ({"error": "request_timeout"}, Uncertain),
        ({"hang": 0.0}, Uncertain),
        ({"error": "channel_not_found"}, Gone),
        ({"error": "is_archived"}, Gone),
        ({"error": "not_in_channel"}, Gone),
        ({"error": "account_inactive"}, Severed),
        ({"error": "token_revoked"}, Severed),
        ({"error": "missing_scope"}, Severed),
        ({"error": "message_not_found"}, Missing),
    ],
)
def test_each_failure_says_how_far_it_goes(
    world: World, fault: dict[str, Any], expected: type[Exception]
) -> None:
    async def work(messenger: Messenger) -> None:
        reference = await messenger.post(CHANNEL, card(), "m", repeat=False)
        for method in ("chat.postMessage", "chat.update", "conversations.history"):
            world.slack.fail(method, **fault)
        with pytest.raises(expected):
            await messenger.post(CHANNEL, card(), "m2", repeat=False)
        with pytest.raises(expected):
            await messenger.edit(CHANNEL, reference, card())
        # Without the scope we find nothing. aiohttp itself repeats a GET request after a lost connection.
        if fault not in ({"error": "missing_scope"}, {"hang": 0.0}):
            # If Slack refuses to let us read, only messages that need a search must wait.
            with pytest.raises(Deferred if expected is Throttled else expected):
                await messenger.find(CHANNEL, "m2")

    world.with_messenger(work)
    assert len(world.slack.calls_of("chat.postMessage")) == 2  # there are no automatic retries


@pytest.mark.parametrize("word", ["missing_scope", "not_allowed_token_type", "a_word_nobody_knows"])
def test_whoever_may_not_read_writes_all_the_same(world: World, word: str) -> None:
    async def work(messenger: Messenger) -> None:
        world.slack.fail("conversations.history", error=word)
        assert await messenger.find(CHANNEL, "m") is None

    world.with_messenger(work)


def test_a_message_that_slack_finds_fault_with_is_sent_in_plain_words(world: World) -> None:
    world.slack.fail("chat.postMessage", times=2, error="invalid_blocks")

    world.with_messenger(lambda m: m.post(CHANNEL, card("Vote 12"), "m", repeat=False))

    (message,) = world.slack.messages("T1", "C1")
    assert "Vote 12" in message.text
    assert not message.blocks


def test_a_message_that_is_refused_in_every_form_is_a_fault_of_ours(world: World) -> None:
    world.slack.fail("chat.postMessage", times=3, error="msg_too_long")

    with pytest.raises(Spoilt, match="msg_too_long"):
        world.with_messenger(lambda m: m.post(CHANNEL, card(), "m", repeat=False))


def test_a_pause_concerns_the_method_that_slack_names(world: World) -> None:
    async def work(messenger: Messenger) -> None:
        reference = await messenger.post(CHANNEL, card(), "m", repeat=False)
        world.slack.fail("chat.update", status=429)
        with pytest.raises(Throttled) as caught:
            await messenger.edit(CHANNEL, reference, card())
        assert caught.value.call == "edit"

    world.with_messenger(work)


def test_a_pause_is_as_long_as_slack_asks_for(world: World) -> None:
    world.slack.fail("chat.postMessage", status=429, retry_after=17)
    with pytest.raises(Throttled) as caught:
        world.with_messenger(lambda m: m.post(CHANNEL, card(), "m", repeat=False))
    assert caught.value.seconds == 17


def test_an_unknown_outcome_can_be_looked_up(world: World) -> None:
    world.slack.fail("chat.postMessage", hang=0.0, accept=True)

    async def work(messenger: Messenger) -> str | None:
        with pytest.raises(Uncertain):
            await messenger.post(CHANNEL, card(), "slot:7", repeat=False)
        return await messenger.find(CHANNEL, "slot:7")

    (message,) = world.slack.messages("T1", "C1") if world.with_messenger(work) else ()
    assert message.metadata is not None


def test_what_is_not_among_the_few_messages_that_slack_shows_may_have_been_sent(world: World) -> None:
    world.slack.app.longest_page = 2

    async def work(messenger: Messenger) -> None:
        first = await messenger.post(CHANNEL, card(), "slot:1", repeat=False)
        assert await messenger.find(CHANNEL, "slot:9") == ""
        thread = replace(CHANNEL, under=first)
        for place, mark in ((CHANNEL, "slot:2"), (CHANNEL, "slot:3"), (thread, "slot:4"), (thread, "slot:5")):
            await messenger.post(place, card(), mark, repeat=False)

        assert await messenger.find(CHANNEL, "slot:2")
        assert await messenger.find(CHANNEL, "slot:1") is None
        assert await messenger.find(thread, "slot:5") is None

    world.with_messenger(work)


def test_without_the_scope_nothing_is_found_and_nothing_fails() -> None:
    with FakeSlack() as slack:
        slack.add_workspace("T1", "xoxb-1", USUAL_SCOPES - {"channels:history", "im:history"})
        slack.add_user("T1", "UANN", "ann")
        slack.add_channel("T1", "C1", "coordination", ["UANN"])

        async def work(messenger: Messenger) -> None:
            await messenger.post(CHANNEL, card(), "m", repeat=False)
            assert await messenger.find(CHANNEL, "m") is None
            assert await messenger.find(ANN, "m") is None

        World(slack).with_messenger(work)


def test_a_silent_slack_is_given_up(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("adapters.chat.http_client.TOTAL_SECONDS", 0.2)
    world.slack.fail("chat.postMessage", hang=3600)
    with pytest.raises(Uncertain):
        world.with_messenger(lambda m: m.post(CHANNEL, card(), "m", repeat=False))


def test_a_slack_that_takes_the_connection_and_says_nothing_is_uncertain(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("adapters.chat.http_client.TOTAL_SECONDS", 0.3)
    with silent() as port, pytest.raises(Uncertain):
        world.with_messenger(lambda m: m.post(CHANNEL, card(), "m", repeat=False), _api(port))
    with cutting() as port, pytest.raises(Uncertain):
        world.with_messenger(lambda m: m.post(CHANNEL, card(), "m", repeat=False), _api(port))


def _api(port: int) -> str:
    return f"http://127.0.0.1:{port}/api/"


def test_an_unreachable_slack_was_certainly_sent_nothing(world: World) -> None:
    with pytest.raises(Throttled, match="unreachable"):
        world.with_messenger(lambda m: m.post(CHANNEL, card(), "m", repeat=False), "http://127.0.0.1:9/api/")


def test_a_table_is_sent_in_words_where_slack_does_not_know_it_yet(world: World) -> None:
    table = Card("Members", (Table(("Who",), ((("Ann",),),), "en"),), "en")
    world.slack.fail("chat.postMessage", error="invalid_blocks")
    world.with_messenger(lambda m: m.post(CHANNEL, table, "m", repeat=False))
    first, second = (call.args["blocks"] for call in world.slack.calls_of("chat.postMessage"))
    assert "table" in str(first)
    assert "'table'" not in str(second)
    assert "Ann" in str(second)


def test_the_calls_share_their_connection(world: World) -> None:
    async def work(messenger: Messenger) -> int:
        for n in range(4):
            await messenger.find(CHANNEL, str(n))
        client = messenger._client
        return len([each for each in client.session.connector._conns.values() if each])

    assert world.with_messenger(work) == 1


def test_a_reply_stands_in_its_thread_and_is_found_there(world: World) -> None:
    async def work(messenger: Messenger) -> tuple[str, str]:
        first = await messenger.post(CHANNEL, card("Vote 12"), "slot:7", repeat=False)
        thread = replace(CHANNEL, under=first)
        reply = await messenger.post(thread, card("Ann"), "slot:8", repeat=False)
        await messenger.edit(thread, reply, card("Ann, edited"))
        assert await messenger.find(thread, "slot:8") == reply
        assert await messenger.find(CHANNEL, "slot:8") == ""
        return first, reply

    first, reply = world.with_messenger(work)
    notice, answer = world.slack.messages("T1", "C1")
    assert (first, reply) == (f"C1:{notice.ts}", f"C1:{answer.ts}")
    assert answer.content["thread_ts"] == notice.ts

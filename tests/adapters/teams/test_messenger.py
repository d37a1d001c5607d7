"""Outgoing messages: their addresses and tokens, and the reactions to refusals."""

from __future__ import annotations

import asyncio
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import aiohttp
import pytest

from adapters.teams.clouds import CLOUDS, GCC, PUBLIC
from adapters.teams.reference import Reference
from bot.ports import Deferred, Gone, Messenger, Missing, Severed, Spoilt, Throttled, Uncertain
from bot.views import Card, Moment, Person, Text
from tests.adapters.teams.messenger_rig import World, with_world
from tests.rigs.silence import cutting, silent
from tests.standins.teams import ALWAYS, text_of

HELLO = Card("Vote 12", (Text(("It is open.",), "en"),), "en")


def test_a_card_is_posted_and_edited_where_it_stands() -> None:
    async def work(world: World) -> None:
        messenger: Messenger = world.messenger
        reference = await messenger.post(world.channel(), HELLO, "vote:12", repeat=False)
        await messenger.edit(
            world.channel(), reference, Card("Vote 12", (Text(("It is closed.",), "en"),), "en")
        )

        (message,) = world.fake.channel(world.customs)
        assert "It is closed." in text_of(message)
        assert len(message.history) == 1
        assert message.activity["summary"] == "Vote 12"
        assert await messenger.find(world.channel(), "vote:12") is None

    with_world(work)


def test_a_repeat_says_so_first() -> None:
    async def work(world: World) -> None:
        await world.messenger.post(world.channel(), HELLO, "vote:12", repeat=True)

        (message,) = world.fake.channel(world.customs)
        assert text_of(message).startswith("The same message again: Vote 12")
        assert message.activity["summary"].startswith("The same message again")

    with_world(work)


def test_a_person_gets_it_in_their_own_chat_which_is_created_once() -> None:
    async def work(world: World) -> None:
        first = await world.messenger.post(world.person(), HELLO, "prompt:1", repeat=False)
        await world.messenger.post(world.person(), HELLO, "prompt:2", repeat=False)
        await world.messenger.edit(world.person(), first, Card("Done", (), "en"))

        assert world.fake.hits["create"] == 1
        assert [text_of(message) for message in world.fake.personal(world.ann)] == [
            "Done",
            "Vote 12\nIt is open.",
        ]
        assert world.fake.channel(world.customs) == []

    with_world(work)


def test_a_chat_that_is_lost_is_created_again() -> None:
    async def work(world: World) -> None:
        await world.messenger.post(world.person(), HELLO, "prompt:1", repeat=False)
        world.fake.fail("ConversationNotFound", "send")
        await world.messenger.post(world.person(), HELLO, "prompt:2", repeat=False)

        assert world.fake.hits["create"] == 2
        assert len(world.fake.personal(world.ann)) == 2

    with_world(work)


def test_a_tenant_in_the_governments_community_cloud_is_written_to_there(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def work(world: World) -> None:
        there = replace(GCC, service=world.fake.service_url.rstrip("/"))
        monkeypatch.setattr("adapters.teams.api.GCC", there)
        world.fake.fail(403, "send", code="InvalidBotApiHost")
        await world.messenger.post(world.channel(), HELLO, "vote:12", repeat=False)
        assert len(world.fake.channel(world.customs)) == 1

        world.fake.fail(403, "send", code="InvalidBotApiHost", times=2)
        with pytest.raises(Severed):
            await world.messenger.post(world.channel(), HELLO, "vote:13", repeat=False)

    with_world(work)


def test_a_chat_that_is_known_needs_no_creating() -> None:
    async def work(world: World) -> None:
        chat = world.fake.directory.personal(world.fake.app, world.ann)
        known = world.channel(conversation=chat.id, kind="personal").reference
        await world.messenger.post(world.person(known), HELLO, "prompt:1", repeat=False)

        assert world.fake.hits["create"] == 0
        assert len(world.fake.personal(world.ann)) == 1

    with_world(work)


def test_instants_are_in_the_conversations_zone_and_people_of_its_tenant_are_mentioned() -> None:
    async def work(world: World) -> None:
        ann = Person("Ann Otieno", (("teams", world.fake.tenant, world.ann.aad_id),))
        spans = (ann, " until ", Moment(datetime(2027, 5, 14, 15, tzinfo=UTC)))
        await world.messenger.post(
            world.channel(), Card("Vote", (Text(spans, "en"),), "en"), "", repeat=False
        )

        (message,) = world.fake.channel(world.customs)
        assert "Ann Otieno until Fri, 14 May 2027, 18:00 (UTC+03:00)" in text_of(message)
        assert message.card["msteams"]["entities"][0]["mentioned"]["id"] == world.ann.aad_id

    with_world(work)


@pytest.mark.parametrize(
    ("status", "expected"),
    [
        ("ConversationBlockedByUser", Gone),
        ("BotNotInConversationRoster", Gone),
        ("BotDisabledByAdmin", Gone),
        ("MessageWritesBlocked", Gone),
        ("ConversationNotFound", Gone),
        (412, Deferred),
        (500, Uncertain),
        (502, Uncertain),
        (503, Uncertain),
        (504, Uncertain),
        (413, Spoilt),
        (400, Spoilt),
        (302, Uncertain),
    ],
)
def test_each_refusal_says_what_to_do_next(status: int | str, expected: type[Exception]) -> None:
    async def work(world: World) -> None:
        reference = await world.messenger.post(world.channel(), HELLO, "", repeat=False)
        world.fake.fail(status, "send", "update", times=2)
        with pytest.raises(expected):
            await world.messenger.post(world.channel(), HELLO, "", repeat=False)
        with pytest.raises(expected):
            await world.messenger.edit(world.channel(), reference, HELLO)

    with_world(work)


@pytest.mark.parametrize(("retry_after", "seconds"), [(17, 17.0), (None, 2.0), (0, 2.0), (86_400, 3600.0)])
def test_a_throttled_call_waits_as_long_as_it_is_told(retry_after: float | None, seconds: float) -> None:
    async def work(world: World) -> None:
        world.fake.fail(429, "send", retry_after=retry_after)
        with pytest.raises(Deferred) as deferred:
            await world.messenger.post(world.channel(), HELLO, "", repeat=False)
        assert deferred.value.seconds == seconds

    with_world(work)


def test_a_lost_answer_is_uncertain_and_a_refused_connection_is_not() -> None:
    async def work(world: World) -> None:
        world.fake.fail(None, "send", drop=True, after=True)
        with pytest.raises(Uncertain):
            await world.messenger.post(world.channel(), HELLO, "", repeat=False)
        assert len(world.fake.channel(world.customs)) == 1

        with pytest.raises(Throttled):
            await world.messenger.post(
                world.channel(service_url="http://127.0.0.1:9/"), HELLO, "", repeat=False
            )

    with_world(work)


def test_a_connector_that_does_not_answer_in_time_is_uncertain(monkeypatch: pytest.MonkeyPatch) -> None:
    async def work(world: World) -> None:
        await world.messenger.post(world.channel(), HELLO, "", repeat=False)
        monkeypatch.setattr("adapters.teams.api.TIMEOUT", aiohttp.ClientTimeout(total=0.1))
        world.fake.fail(None, "send", hang=3600)
        with pytest.raises(Uncertain):
            await world.messenger.post(world.channel(), HELLO, "", repeat=False)

    with_world(work)


def test_a_connector_that_takes_the_connection_and_says_nothing_is_uncertain(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def work(world: World) -> None:
        monkeypatch.setattr("adapters.teams.api.TIMEOUT", aiohttp.ClientTimeout(total=0.3))
        for peer in (silent, cutting):
            with peer() as port:
                there = world.channel(service_url=f"http://127.0.0.1:{port}/")
                with pytest.raises(Uncertain):
                    await world.messenger.post(there, HELLO, "", repeat=False)

    with_world(work)


def test_where_only_the_chat_could_not_be_made_nothing_was_said() -> None:
    async def work(world: World) -> None:
        world.fake.fail(500, "create", after=True)
        with pytest.raises(Deferred):
            await world.messenger.post(world.person(), HELLO, "", repeat=False)

    with_world(work)


def test_a_stored_reference_to_another_host_gets_nothing() -> None:
    async def work(world: World) -> None:
        for trap in (world.fake.trap_url, "http://127.0.0.1@evil.example/", "https://evil.example/", ""):
            tampered = world.channel(service_url=trap)
            with pytest.raises(Gone):
                await world.messenger.post(tampered, HELLO, "", repeat=False)
            with pytest.raises(Gone):
                await world.messenger.edit(tampered, '["a","b"]', HELLO)
        assert world.fake.hits["trap"] == world.fake.hits["token"] == 0

    with_world(work)


@pytest.mark.parametrize(
    "reference", ["", "null", "[]", "{", '{"conversation": "19:x"}', '{"service_url": 7}', '{"x": ""}']
)
def test_without_a_readable_reference_the_public_service_is_asked(
    reference: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def work(world: World) -> None:
        near = replace(PUBLIC, service=world.fake.service_url)
        monkeypatch.setitem(CLOUDS, "public", near)  # type: ignore[arg-type]
        await world.messenger.post(world.person(reference), HELLO, "", repeat=False)
        assert len(world.fake.personal(world.ann)) == 1

    with_world(work)


@pytest.mark.parametrize("reference", ["", "17", "[]", '["one"]', '{"a": 1, "b": 2, "c": 3}'])
def test_a_message_reference_of_another_kind_is_missing(reference: str) -> None:
    async def work(world: World) -> None:
        with pytest.raises(Missing):
            await world.messenger.edit(world.channel(), reference, HELLO)

    with_world(work)


def test_many_sends_share_one_token_until_five_minutes_before_its_end() -> None:
    async def work(world: World) -> None:
        world.fake.login.lifetime = 3600
        world.fake.throttle.writes = world.fake.throttle.tenant = {}
        posts = [world.messenger.post(world.channel(), HELLO, "", repeat=False) for _ in range(20)]
        await asyncio.gather(*posts)
        assert world.fake.hits["token"] == 1

        world.now += timedelta(minutes=54)
        await world.messenger.post(world.channel(), HELLO, "", repeat=False)
        assert world.fake.hits["token"] == 1
        world.now += timedelta(minutes=2)
        await world.messenger.post(world.channel(), HELLO, "", repeat=False)
        assert world.fake.hits["token"] == 2

    with_world(work)


def test_a_withdrawn_token_is_replaced_once() -> None:
    async def work(world: World) -> None:
        await world.messenger.post(world.channel(), HELLO, "", repeat=False)
        world.fake.expire_tokens()
        await world.messenger.post(world.channel(), HELLO, "", repeat=False)

        assert world.fake.hits["token"] == 2
        assert len(world.fake.channel(world.customs)) == 2

    with_world(work)


def test_without_a_token_nothing_is_sent_and_the_budget_pauses() -> None:
    async def work(world: World) -> None:
        world.fake.fail(500, "token", times=ALWAYS)
        with pytest.raises(Throttled):
            await world.messenger.post(world.channel(), HELLO, "", repeat=False)
        assert world.fake.hits["send"] == 0

    with_world(work)


def test_a_login_that_fails_early_leaves_the_old_token_in_use() -> None:
    async def work(world: World) -> None:
        world.fake.login.lifetime = 3600
        await world.messenger.post(world.channel(), HELLO, "", repeat=False)
        world.fake.fail(500, "token", times=ALWAYS)
        world.now += timedelta(minutes=57)

        await world.messenger.post(world.channel(), HELLO, "", repeat=False)
        assert len(world.fake.channel(world.customs)) == 2
        world.now += timedelta(minutes=4)
        with pytest.raises(Throttled):
            await world.messenger.post(world.channel(), HELLO, "", repeat=False)

    with_world(work)


def test_a_wrong_secret_cuts_the_connection() -> None:
    async def work(world: World) -> None:
        with pytest.raises(Severed):
            await world.messenger.post(world.channel(), HELLO, "", repeat=False)
        assert world.fake.hits["send"] == 0

    with_world(work, app_password="a wrong secret")


def test_members_are_found_by_their_entra_ids_and_strangers_left_out() -> None:
    async def work(world: World) -> None:
        near = Reference.load(world.channel().reference)
        mri = world.ann.mri(world.fake.app)

        found = await world.messenger.people.fetch_entra_ids(near, [mri, "29:nobody"])

        assert found == {mri: world.ann.aad_id}

    with_world(work)

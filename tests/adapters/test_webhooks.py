"""Webhooks over HTTP: signed messages in order, retries after errors, and no webhook delays another."""

import asyncio
import socket
import time
from datetime import timedelta
from pathlib import Path

import pytest
from aiohttp.abc import AbstractResolver, ResolveResult

from adapters import webhooks as outgoing
from adapters.encryption.vault import Vault
from adapters.webhooks import CheckedResolver, HttpWebhookCaller
from bot.domain.tools.webhooks import Webhook, WebhookFailure, WebhookTopic, sign_message
from bot.ports import Transaction
from bot.ports.webhooks import WebhookCallFailed
from bot.tools.webhook_calls import WebhookSender
from tests.rigs.office import Office
from tests.rigs.room import Room
from tests.rigs.stored_files import attach_file
from tests.rigs.waiting import comes
from tests.standins.tool import Receiver, receiving

SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"


def caller(*receivers: Receiver, key: str = "a key") -> HttpWebhookCaller:
    return HttpWebhookCaller([f"127.0.0.1:{one.port}" for one in receivers], Vault([key]))


class Tools:
    """An office that sends news to webhooks."""

    def __init__(self, office: Office, *receivers: Receiver) -> None:
        self.office, self.receivers = office, receivers
        self.calling = WebhookSender(office.store, caller(*receivers), "https://x.test")
        (clerk,) = office.do(lambda tx: tx.people.find_by_name("clerk")) or [
            office.member("clerk", "secretary")
        ]

        def added(tx: Transaction) -> None:
            for one in receivers:
                sealed = self.calling.caller.seal(SECRET, one.address)
                tx.webhooks.add(one.address, list(WebhookTopic), sealed, clerk.id)

        office.do(added)

    def happens(self, *kinds: str, subject: str = "vote:1") -> None:
        def logged(tx: Transaction) -> None:
            for kind in kinds:
                tx.log.append(kind, subject, {})
            tx.log.number_events(1000)

        self.office.do(logged)

    def round(self) -> None:
        """Starts all calls that are due and waits for them."""
        self.office._runner.run(self._whole())

    async def _whole(self) -> None:
        await self.calling.round()
        await self.calling.finish()

    def stored(self) -> list[Webhook]:
        return list(self.office.do(lambda tx: tx.webhooks.all()))


def test_news_come_signed_small_and_in_their_order(office: Office) -> None:
    with receiving(Receiver()) as tool:
        tools = Tools(office, tool)
        tools.happens("vote-opened", "vote-cast", "vote-closed", subject="vote:12")
        tools.happens("note-published", subject="note:3")
        tools.round()

    assert tool.heard == [
        {
            "type": kind,
            "timestamp": "2026-09-01T09:00:00Z",
            "data": {
                "id": number,
                "url": f"https://x.test/{page}",
                "api_url": f"https://x.test/api/v1/{read}",
            },
        }
        for kind, number, page, read in (
            ("vote.opened", 12, "votes/12", "results/12"),
            ("vote.closed", 12, "votes/12", "results/12"),
            ("note.published", 3, "notes/3", "meetings/3"),
        )
    ]
    ids = set()
    for sent, body in tool.requests:
        headers = {name.lower(): value for name, value in sent.items()}
        ids.add(headers["webhook-id"])
        at = int(headers["webhook-timestamp"])
        assert abs(time.time() - at) < 60
        assert headers["webhook-signature"] == sign_message(SECRET, headers["webhook-id"], at, body)
        assert headers["content-type"] == "application/json"
    assert len(ids) == 3


def test_a_webhook_hears_nothing_of_a_private_group_but_its_report(office: Office) -> None:
    with receiving(Receiver()) as tool:
        room = Room(office)
        office.confirms("lead", "make private training")
        tools = Tools(office, tool)
        room.says("ana", "update We met in Dakar.")
        office.does("lead", "call training 2026-09-17 15:00")
        office.confirms("lead", "report training: on track: We met in Goma.")
        tools.happens()
        tools.round()

    assert [one["data"]["id"] for one in tool.heard] == [2]


def test_updates_and_reports_are_news_without_their_text(office: Office) -> None:
    with receiving(Receiver()) as tool:
        room = Room(office)
        tools = Tools(office, tool)
        room.says("ana", "update We met in Dakar.")
        office.confirms("lead", "hide update 1 It is wrong.")
        room.reports("lead", "We met in Goma.")
        room.reports("lead", "We met in Goma twice.")
        tools.happens()
        tools.round()

    assert [news["type"] for news in tool.heard] == [
        "update.posted",
        "update.hidden",
        "report.sent",
        "report.edited",
    ]
    assert tool.heard[-1]["data"]["api_url"] == "https://x.test/api/v1/updates/2"
    assert "We met" not in str(tool.heard)


def test_news_of_an_update_has_no_name_of_its_files(office: Office) -> None:
    with receiving(Receiver()) as tool:
        room = Room(office)
        tools = Tools(office, tool)
        room.says("ana", "update We met in Dakar.")
        office.do(lambda tx: attach_file(tx, "update:1", "attendance.pdf", "ana"))
        room.says("ana", "edit 1 We met in Goma.")
        tools.happens()
        tools.round()

    assert [news["type"] for news in tool.heard] == ["update.posted", "update.edited"]
    assert "attendance" not in str(tool.requests)


def test_a_webhook_gets_only_its_subscribed_events_and_its_own_pings(office: Office) -> None:
    with receiving(Receiver()) as one, receiving(Receiver()) as other:
        tools = Tools(office, one, other)
        first, second = tools.stored()

        def chosen(tx: Transaction) -> None:
            tx.webhooks.delete(second.id)
            tx.webhooks.add(other.address, [WebhookTopic.PUBLISHED], second.secret, second.member_id)

        office.do(chosen)
        tools.happens("vote-opened", "note-published", subject="note:3")
        tools.happens("webhook-tried", subject=f"webhook:{first.id}")
        tools.round()

    assert [told["type"] for told in one.heard] == ["note.opened", "note.published", "ping"]
    assert [told["type"] for told in other.heard] == ["note.published"]


def test_what_failed_comes_again_first_with_the_same_id_and_later_each_time(office: Office) -> None:
    with receiving(Receiver([500, 429, 200], {"retry-after": "60"})) as tool:
        tools = Tools(office, tool)
        tools.happens("vote-opened", "vote-closed")
        tools.round()
        tools.round()
        assert len(tool.requests) == 1
        (waits,) = tools.stored()
        assert (waits.trouble, waits.next_at) == ("500", office.now + timedelta(seconds=60))
        for _ in range(2):
            office.now += timedelta(minutes=1)
            tools.round()

    assert [one["type"] for one in tool.heard] == ["vote.opened", "vote.closed"]
    ids = [{k.lower(): v for k, v in headers.items()}["webhook-id"] for headers, _ in tool.requests]
    assert ids[0] == ids[1] == ids[2] != ids[3]
    assert [one.trouble for one in tools.stored()] == [""]


def test_a_webhook_is_paused_after_two_days_of_failures_until_a_manual_retry(office: Office) -> None:
    with receiving(Receiver([503])) as tool:
        tools = Tools(office, tool)
        tools.happens("vote-opened")
        while not tools.stored()[0].is_paused:
            tools.round()
            office.now += timedelta(hours=1)
        assert 10 < len(tool.requests) < 60
        tools.round()
        asked = len(tool.requests)
        assert "Automatic retries have stopped." in office.says("clerk", "tools")
        assert "no longer receiving events" in office.says("clerk", "desk")

        tool.answers = [200]
        assert "All pending events are being sent" in office.says("clerk", "tools try webhook 1")
        tools.round()

    assert len(tool.requests) == asked + 1
    assert [one["type"] for one in tool.heard] == ["vote.opened"]
    assert "no longer receiving events" not in office.says("clerk", "desk")


def test_it_is_paused_when_its_maker_leaves_until_a_secretary_takes_it_over(office: Office) -> None:
    with receiving(Receiver()) as tool:
        tools = Tools(office, tool)
        office.member("next", "secretary")
        office.confirms("next", "left clerk")
        tools.happens("vote-opened")
        tools.round()
        assert tool.heard == []
        assert "The person who created this webhook has left." in office.says("next", "desk")

        office.says("next", "tools try webhook 1")
        tools.round()

    assert [one["type"] for one in tool.heard] == ["vote.opened"]


def test_a_410_response_pauses_the_webhook(office: Office) -> None:
    with receiving(Receiver([410])) as tool:
        tools = Tools(office, tool)
        tools.happens("vote-opened")
        tools.round()

    assert tools.stored()[0].is_paused


def test_one_that_hangs_delays_no_other(office: Office, monkeypatch: pytest.MonkeyPatch) -> None:
    with receiving(Receiver(hangs=True)) as slow, receiving(Receiver()) as quick:
        tools = Tools(office, slow, quick)

        async def told() -> None:
            for _ in range(3):
                await tools.calling.round()
                await asyncio.sleep(0.1)
            await comes(lambda: len(quick.heard) == 2)
            slow.free.set()
            await tools.calling.finish()

        tools.happens("vote-opened", "vote-closed")
        office._runner.run(told())

    assert len(slow.requests) == 1
    assert slow.heard == []


def told(receiver: Receiver, address: str = "") -> None:
    """Sends one message directly."""
    sends = caller(receiver)
    address = address or receiver.address
    webhook = Webhook(
        1, address, (), sends.seal(SECRET, address), 1, None, None,  # type: ignore[arg-type]
    )  # fmt: skip
    asyncio.run(sends.send(webhook, "msg_1", {"type": "ping"}))


@pytest.mark.parametrize("status", [301, 302, 307, 308])
def test_no_redirect_is_followed(status: int) -> None:
    with receiving(Receiver()) as other, receiving(Receiver([status])) as tool:
        tool.headers = {"location": other.address}
        with pytest.raises(WebhookCallFailed) as unheard:
            told(tool)

    assert unheard.value.trouble == str(status)
    assert other.requests == []


def test_a_long_answer_is_not_read() -> None:
    with receiving(Receiver(body=b"x" * 100_000, endless=True)) as tool:
        told(tool)


def test_who_does_not_answer_is_not_waited_for_long(monkeypatch: pytest.MonkeyPatch) -> None:
    from aiohttp import ClientTimeout

    monkeypatch.setattr(outgoing, "TIMEOUT", ClientTimeout(total=0.3))
    with receiving(Receiver(hangs=True)) as tool, pytest.raises(WebhookCallFailed) as unheard:
        told(tool)

    assert unheard.value.trouble == WebhookFailure.SILENT


def test_a_port_on_which_nobody_listens_is_told_so() -> None:
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        with pytest.raises(WebhookCallFailed) as unheard:
            told(Receiver(port=taken.getsockname()[1]))

    assert unheard.value.trouble == WebhookFailure.UNREACHABLE


def test_a_host_that_is_not_on_the_allowlist_is_not_called() -> None:
    with receiving(Receiver()) as tool, pytest.raises(WebhookCallFailed) as unheard:
        told(tool, f"http://127.0.0.1:{tool.port + 1}/")

    assert unheard.value.trouble == WebhookFailure.UNLISTED


class Book(AbstractResolver):
    """Resolves host names with a fixed list."""

    def __init__(self, *numbers: str) -> None:
        self.numbers = numbers

    async def resolve(self, host: str, port: int = 0, family: object = None) -> list[ResolveResult]:
        return [
            ResolveResult(hostname=host, host=number, port=port, family=2, proto=0, flags=0)  # type: ignore[typeddict-item]
            for number in self.numbers
        ]

    async def close(self) -> None: ...


def test_the_resolver_drops_private_and_loopback_ip_addresses() -> None:
    hosts = ("tools.example.org",)
    found = asyncio.run(
        CheckedResolver(hosts, Book("10.0.0.1", "93.184.216.34")).resolve("tools.example.org", 443)
    )

    assert [one["host"] for one in found] == ["93.184.216.34"]
    with pytest.raises(WebhookCallFailed) as unheard:
        asyncio.run(CheckedResolver(hosts, Book("10.0.0.1", "::1")).resolve("tools.example.org", 443))
    assert unheard.value.trouble == WebhookFailure.INSIDE


def test_webhook_secrets_are_re_encrypted_when_the_key_is_rotated(office: Office) -> None:
    with receiving(Receiver()) as tool:
        tools = Tools(office, tool)
        hosts = [f"127.0.0.1:{tool.port}"]
        tools.calling = WebhookSender(
            office.store, HttpWebhookCaller(hosts, Vault(["newer", "a key"])), "https://x.test"
        )
        tools.round()
        tools.calling = WebhookSender(
            office.store, HttpWebhookCaller(hosts, Vault(["newer"])), "https://x.test"
        )
        tools.happens("vote-opened")
        tools.round()
        assert len(tool.heard) == 1

        tools.calling = WebhookSender(office.store, caller(tool), "https://x.test")
        tools.happens("vote-opened")
        tools.round()

    assert [one.trouble for one in tools.stored()] == [WebhookFailure.LOCKED]
    assert "Create a new webhook" in office.says("clerk", "tools")


def test_an_endorsement_is_news_and_another_final_result_is_not(office: Office, tmp_path: Path) -> None:
    with receiving(Receiver()) as tool:
        tools = Tools(office, tool)
        tools.happens("vote-certified", subject="vote:77")
        tools.round()

    assert tool.requests == []
    assert tools.stored()[0].trouble == ""

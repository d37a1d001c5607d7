"""`plenary tick` does one round of the scheduled jobs, for operators with their own scheduler."""

import asyncio
from pathlib import Path

from adapters.clock import Clock
from adapters.formats import community
from adapters.program.database import read_from_store, run_in_store
from adapters.program.settings import Settings
from adapters.program.startup import tick
from bot.domain.people.people import IdentityKey, Platform
from bot.domain.prompts.prompts import Prompt
from bot.people import founding
from bot.ports import Transaction
from bot.requests import Hints


def test_somebody_with_only_a_browser_gets_what_is_due(tmp_path: Path) -> None:
    settings = Settings(data=tmp_path)
    source, label = community.load_community_text("logistics")

    def prepare(tx: Transaction) -> int:
        founding.load_community(tx, community.read_community(source, label), source)
        member = tx.people.add("Sol", "en", "Africa/Nairobi")
        tx.accounts.add(IdentityKey(Platform.WEB, "web", "sol"), member.id, Hints())
        prompt = Prompt("refused:1", "refused-claim", 1, tx.now, tx.now, member_id=member.id)
        tx.deliveries.plan([prompt])
        return member.id

    member_id = asyncio.run(run_in_store(settings, prepare))
    asyncio.run(tick(settings, Clock()))

    delivered, parked = asyncio.run(
        read_from_store(
            settings, lambda tx: (tx.messages.list_sent_to(member_id, 9), tx.deliveries.list_parked())
        )
    )
    assert [prompt.key for prompt, _ in delivered] == ["refused:1"]
    assert not parked

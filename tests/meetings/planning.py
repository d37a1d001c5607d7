"""What tests of planned meetings share."""

from __future__ import annotations

from datetime import timedelta

from bot.domain.meetings.meetings import Meeting
from bot.ports import Transaction
from bot.prompts import kinds
from tests.rigs.office import WORDS, Office
from tests.rigs.outgoing import claimed

DAY, HOUR = timedelta(days=1), timedelta(hours=1)
ROME = "Europe/Rome"


def now_is(office: Office, number: int = 1) -> Meeting:
    found = office.do(lambda tx: tx.meetings.get(number))
    assert found is not None
    return found


def due(office: Office) -> list[tuple[str, str]]:
    """All due messages with content, by kind and reader."""

    def found(tx: Transaction) -> list[tuple[str, str]]:
        read = []
        for delivery in claimed(tx, 1000, DAY):
            prompt = delivery.prompt
            assert prompt.member_id is not None
            tx.deliveries.mark_sent(delivery, prompt.member_id, "")
            member = tx.people.member(prompt.member_id)
            if kinds.render_prompt(tx, prompt, member, WORDS(member.language), ""):
                read.append((prompt.kind, member.name))
        return sorted(read)

    return office.do(found)

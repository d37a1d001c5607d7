"""The base class of messages about a change, which merges several quick corrections into one message.

A subject, such as a meeting, describes itself as `Facts`: a mapping like `{"start": "2027-05-14T07:00…"}`. A
notice stores the values that its reader knew before, and compares them with the current ones when it is
rendered. It stays in the outbox for some minutes, so that a further change can be added to it.
"""

from __future__ import annotations

import json
from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import Self

from bot.domain.keys import join_key
from bot.domain.prompts.daytime import MIN_TIME_TO_ACT
from bot.domain.spelling import hash_text
from bot.facts.changes import Facts, find_change_notice_time, find_differences, find_outdated_facts
from bot.notifications.notification import Notification
from bot.notifications.options import Timing
from bot.ports import Transaction


class ChangeNotice(Notification):
    timing = Timing.AFTER_CORRECTIONS

    subject_id: int
    previous_facts: Facts
    """The facts that have changed, with the values that the reader knew before."""

    def dump(self) -> tuple[int, str]:
        return self.subject_id, _dump_facts(self.previous_facts)

    @classmethod
    def load(cls, subject_id: int, data: str) -> Self:
        return cls(subject_id, json.loads(data) if data else {})

    @classmethod
    def send_change(
        cls,
        tx: Transaction,
        subject_id: int,
        before: Facts,
        after: Facts,
        readers: Iterable[int],
        starts_at: datetime,
        lead_time: timedelta = timedelta(0),
    ) -> None:
        """Queues a message about the facts that differ, or adds them to a reader's pending message.

        `starts_at` is the earlier of the subject's old and new start. The message waits for corrections only
        until shortly before that time, and for its reader's working hours only until `lead_time` before it.
        """
        changed_facts = find_differences(before, after)
        if not changed_facts:
            return
        # Pending messages are deleted and queued again. Their older values win, because the reader has not
        # seen the changes since. A fact that is back at the value that the reader knows is dropped.
        pending = tx.deliveries.delete_untried(cls.name, subject_id)
        facts_by_reader: dict[int, Facts] = dict.fromkeys(readers, changed_facts)
        for prompt in pending:
            if prompt.member_id is not None:
                facts_by_reader[prompt.member_id] = {
                    **facts_by_reader.get(prompt.member_id, {}),
                    **cls.from_prompt(prompt).previous_facts,
                }
        readers_by_data: dict[str, list[int]] = {}
        for reader, facts in facts_by_reader.items():
            if outdated := find_outdated_facts(facts, after):
                readers_by_data.setdefault(_dump_facts(outdated), []).append(reader)
        deadline = min([starts_at - lead_time, *(prompt.deadline for prompt in pending)])
        for data, members in readers_by_data.items():
            key = join_key(cls.name, subject_id, tx.now, hash_text(data)[:12])
            cls.load(subject_id, data).send(tx, members, key=key, deadline=deadline)
        # Restart the wait for corrections, but leave the readers time to act before any deadline.
        pending_deadlines = (
            prompt.deadline for prompt in pending if prompt.deadline - MIN_TIME_TO_ACT > tx.now
        )
        tx.deliveries.reschedule_untried(
            cls.name, subject_id, find_change_notice_time(tx.now, min([starts_at, *pending_deadlines]))
        )


def _dump_facts(facts: Facts) -> str:
    return json.dumps(facts, sort_keys=True, ensure_ascii=False)

"""Tells people of a change, so that several corrections make one message.

A subject describes itself as `Facts`. A notice stores the facts that its reader knew before, and compares
them with the current ones when it is rendered.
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
    heard: Facts
    """the facts that have changed, with the values that the reader knew before"""

    def dump(self) -> tuple[int, str]:
        return self.subject_id, _write_facts(self.heard)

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
        """Plans a message about the facts that differ, or adds them to the one that a reader still awaits.

        `starts_at` is the earlier of the subject's old and new start. The message waits for corrections only
        until shortly before it, and for its reader's hours only until `lead_time` before it.
        """
        changed = find_differences(before, after)
        if not changed:
            return
        waiting = tx.deliveries.delete_untried(cls.name, subject_id)
        heard: dict[int, Facts] = dict.fromkeys(readers, changed)
        for prompt in waiting:
            if prompt.member_id is not None:
                heard[prompt.member_id] = {**heard.get(prompt.member_id, {}), **cls.from_prompt(prompt).heard}
        alike: dict[str, list[int]] = {}
        for reader, facts in heard.items():
            if outdated := find_outdated_facts(facts, after):
                alike.setdefault(_write_facts(outdated), []).append(reader)
        deadline = min([starts_at - lead_time, *(prompt.deadline for prompt in waiting)])
        for data, members in alike.items():
            key = join_key(cls.name, subject_id, tx.now, hash_text(data)[:12])
            cls.load(subject_id, data).send(tx, members, key=key, deadline=deadline)
        earlier_limits = (prompt.deadline for prompt in waiting if prompt.deadline - MIN_TIME_TO_ACT > tx.now)
        tx.deliveries.reschedule_untried(
            cls.name, subject_id, find_change_notice_time(tx.now, min([starts_at, *earlier_limits]))
        )


def _write_facts(facts: Facts) -> str:
    return json.dumps(facts, sort_keys=True, ensure_ascii=False)

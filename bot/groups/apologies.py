"""Whether a member has said that they cannot come to a call. Only the messages to its hosts record that.

The messages about one member to one host take turns: cannot come, can come after all, cannot come.
"""

from __future__ import annotations

from bot.domain.groups.calls import Call
from bot.domain.keys import join_key
from bot.domain.prompts.prompts import Prompt
from bot.ports import Transaction
from bot.ports.outgoing import PlannedPrompt, PromptState

MISSED = "call-missed"
REJOINED = "call-rejoined"


def _list_messages(tx: Transaction, call: Call, member_id: int, host_id: int | None) -> list[PlannedPrompt]:
    about = (str(member_id), host_id, call.starts_at)
    planned = tx.deliveries.list_about((MISSED, REJOINED), call.id)
    return [one for one in planned if (one.prompt.unit, one.prompt.member_id, one.prompt.deadline) == about]


def _write_key(call: Call, member_id: int, turn: int) -> str:
    key = join_key(MISSED, call.id, call.starts_at, member_id)
    return join_key(key, "turn", turn) if turn else key


def write_next_key(tx: Transaction, call: Call, member_id: int, host_id: int) -> str:
    """The key for the next message about a member to a host."""
    return _write_key(call, member_id, len(_list_messages(tx, call, member_id, host_id)))


def is_excused(tx: Transaction, call: Call, member_id: int, host_id: int) -> bool:
    """Whether the last message to the host, sent or not, says that the member cannot come."""
    return len(_list_messages(tx, call, member_id, host_id)) % 2 == 1


def is_news(tx: Transaction, call: Call, prompt: Prompt) -> bool:
    """Whether a message is the member's last word, and differs from what the host has read."""
    member_id = int(prompt.unit)
    messages = _list_messages(tx, call, member_id, prompt.member_id)
    others = [message for message in messages if message.prompt.key != prompt.key]
    earlier = (_write_key(call, member_id, turn) for turn in range(len(others)))
    if any(prompt.key == join_key(key, prompt.member_id or 0) for key in earlier):
        return False
    unsent = sum(message.fate is not PromptState.SENT for message in others)
    return unsent % 2 == 0

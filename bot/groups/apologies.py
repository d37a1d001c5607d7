"""Who hears that a member cannot come to a call, and which of these messages are news."""

from __future__ import annotations

from bot.domain.groups.calls import Call
from bot.domain.keys import join_key
from bot.domain.prompts.prompts import Prompt
from bot.facts.groups import list_lead_ids
from bot.ports import Transaction
from bot.ports.outgoing import PlannedPrompt, PromptState

MISSED = "call-missed"
REJOINED = "call-rejoined"


def list_hosts(tx: Transaction, call: Call, member_id: int) -> set[int]:
    """The other leads or, without a lead, the call's planner."""
    return (list_lead_ids(tx, call.group_id) or {call.member_id}) - {member_id}


def _list_messages(tx: Transaction, call: Call, member_id: int) -> list[PlannedPrompt]:
    about = (str(member_id), call.starts_at)
    planned = tx.deliveries.list_about((MISSED, REJOINED), call.id)
    return [one for one in planned if (one.prompt.data, one.prompt.deadline) == about]


def write_next_key(tx: Transaction, call: Call, member_id: int) -> str:
    """The key for the next message about a member."""
    turn = len(_list_messages(tx, call, member_id))
    return join_key(MISSED, call.id, call.starts_at, member_id, "turn", turn)


def is_news(tx: Transaction, call: Call, prompt: Prompt, host_id: int) -> bool:
    """Whether a message is the member's last word, and differs from what the host has read."""
    member_id = int(prompt.data)
    if (prompt.kind == MISSED) != (member_id in tx.calls.list_absent(call)):
        return False
    to_host = [one for one in _list_messages(tx, call, member_id) if one.prompt.member_id == host_id]
    if any(one.prompt.key == prompt.key for one in to_host[:-1]):
        return False
    read = [one.prompt for one in to_host if one.fate is PromptState.SENT and one.prompt.key != prompt.key]
    return prompt.kind != (read[-1].kind if read else REJOINED)

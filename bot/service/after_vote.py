"""What happens in elections, groups and meetings when a vote ends."""

from __future__ import annotations

from bot.commands.due_timers import AfterVote
from bot.domain.votes.votes import Vote
from bot.elections.recounts import strike_withdrawn
from bot.elections.results import apply_result, handle_no_result, keep_winners
from bot.facts.routine import wake_routine
from bot.groups.lifecycle import close_if_over
from bot.minutes.versions import ask_next_step
from bot.ports import Transaction
from bot.ports.votes import Seals


def _follow_end(tx: Transaction, vote: Vote) -> None:
    close_if_over(tx, vote.group_id)
    wake_routine(tx)


def _follow_final(tx: Transaction, vote: Vote, _: Seals) -> None:
    ask_next_step(tx, vote)


AFTER_VOTE = AfterVote(
    strike_withdrawn=strike_withdrawn,
    keep_outcome=keep_winners,
    on_ended=_follow_end,
    on_no_result=handle_no_result,
    on_final=(apply_result, _follow_final),
)

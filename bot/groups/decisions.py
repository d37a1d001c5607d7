"""The decision under which a group or its mandate changes: a vote here, or a name from the minutes."""

from __future__ import annotations

import re

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.domain.community import GroupKind
from bot.domain.groups.groups import Group
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import fold_text
from bot.domain.text_limits import check_length
from bot.domain.votes.history import is_final
from bot.domain.votes.votes import Result, Vote
from bot.votes.lookup import add_vote_button

LONGEST = 3000
"""Maximum length of a report, a reason or a decision's name, in code points."""
DECIDING = frozenset({GroupKind.PLENARY, GroupKind.ADVISORY})
"""Bodies that can decide about any group. Each group can decide about itself."""
DECISION = Param(
    "decision",
    Takes.LINE,
    "Decision reference",
    keyword="under",
    hint="The vote number, or the name of the decision in the minutes",
)
_VOTE = re.compile(r"(.+?)\s*#?(\d{1,9})")


def read_long_text(ctx: Context, name: str) -> str:
    too_long = phrase("The text is too long ({length} characters, and the limit is {limit}).")
    return check_length(
        ctx.text(name), LONGEST, too_long, phrase("Shorten the text, and link to a document for the details.")
    )


def read_decision(ctx: Context, group: Group) -> str:
    """The name of the decision. If it is a vote here, it must have passed and apply to this group."""
    words = read_long_text(ctx, "decision")
    vote = find_named_vote(ctx, words)
    if vote is not None:
        _refuse_undecided(ctx, group, vote)
    return words


def find_named_vote(ctx: Context, words: str) -> Vote | None:
    """The vote that the name of a decision refers to, if any. Refuses an unknown number."""
    match = _VOTE.fullmatch(words)
    if match is None or fold_text(match[1]) not in ctx.list_spellings("decision", "vote"):
        return None
    vote = ctx.tx.votes.get(int(match[2]))
    if vote is None:
        raise Refusal("Vote {word} was not found.", word=match[2])
    return vote


def _refuse_undecided(ctx: Context, group: Group, vote: Vote) -> None:
    body = ctx.tx.groups.get(vote.group_id)
    if body.id != group.id and body.kind not in DECIDING:
        refusal = Refusal(
            "Vote {number} was held in {body}, which cannot make decisions about {group}.",
            number=vote.id,
            body=body,
            group=group,
            remedy=phrase(
                "Only the group itself, the advisory group or {body} can make this decision.",
                body=ctx.tx.groups.plenary,
            ),
        )
    elif vote.rule.straw or vote.result not in (Result.PASSED, Result.AGREED) or not is_final(vote):
        refusal = Refusal(
            "Vote {number} cannot be used as the basis for this decision.",
            number=vote.id,
            remedy="Enter the number of a vote that has passed and is final.",
        )
    else:
        return
    raise add_vote_button(ctx, refusal, vote)

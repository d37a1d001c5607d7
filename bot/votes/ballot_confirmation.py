"""Asks before words that name no vote cast or replace a ballot."""

from __future__ import annotations

from collections.abc import Sequence

from bot.commands.context import Context
from bot.domain.profiles import Secrecy
from bot.domain.refusal import Refusal, phrase
from bot.domain.votes.stamps import stamp_number
from bot.domain.votes.votes import Vote
from bot.facts.votes import find_counting_ballot
from bot.requests import Args, Meant
from bot.views import plain
from bot.votes.cards.ballots import name_choice
from bot.votes.cards.questions import name_question, say_question


def cast_unless_changed(vote: Vote, choice: str, ctx: Context) -> Meant:
    ask_before_changing(ctx, vote, choice)
    return "vote", Args.from_button(stamp_number(vote), choice)


def ask_in_which(choices: Sequence[tuple[Vote, str]], ctx: Context) -> Refusal:
    speech, remedy = ctx.speech, phrase("Then choose in which.") if len(choices) > 1 else None
    refusal = Refusal("Is this your vote?", remedy=remedy)
    for vote, choice in choices:
        words, question = name_choice(vote.rule, choice, speech), plain(say_question(vote.rule, speech))
        label = phrase("{name}", name=f"{words}{speech.words(': ')}{question}")
        refusal.offer(label, "vote", stamp_number(vote), choice)
        if len(choices) == 1:
            ask_before_changing(ctx, vote, choice)
            refusal.offer(phrase("Show vote {number}", number=vote.id), "vote", str(vote.id))
    return refusal


def ask_before_changing(ctx: Context, vote: Vote, choice: str) -> None:
    """Raises the question if the reader's organisation has voted. A secret choice is not repeated."""
    if ctx.request.is_edit:  # it can change only the ballot that its own message has cast
        return
    acting = ctx.tx.voters.find_unit_of(vote, ctx.member.id)
    ballot = find_counting_ballot(ctx.tx, vote, acting[0]) if acting else None
    is_open = vote.rule.secrecy is Secrecy.OPEN
    if ballot is None or (is_open and ballot.choice == choice):
        return
    new, number = name_choice(vote.rule, choice, ctx.speech), stamp_number(vote)
    question = phrase("{name}", name=name_question(vote.rule, ctx.speech))
    if is_open:
        old = name_choice(vote.rule, ballot.choice, ctx.speech)
        refusal = Refusal("Change your vote from {old} to {new}?", old=old, new=new, remedy=question)
        keep = phrase("Keep {old}", old=old)
    else:
        refusal, keep = (
            Refusal("Change your vote to {new}?", new=new, remedy=question),
            phrase("Keep my vote"),
        )
    raise refusal.offer(phrase("Change it to {new}", new=new), "vote", number, choice).offer(
        keep, "own", number
    )

"""Asks before words that name no vote cast or replace a ballot."""

from __future__ import annotations

from collections.abc import Sequence

from bot.commands.context import Context
from bot.domain.profiles import Secrecy
from bot.domain.refusal import Refusal, phrase
from bot.domain.votes.ballots import ballots_that_count, number_with_stamp
from bot.domain.votes.votes import Vote
from bot.requests import Args, Meant
from bot.views import plain
from bot.votes.cards.ballots import choice_words
from bot.votes.cards.votes import question_title, question_words


def cast_unless_changed(vote: Vote, choice: str, ctx: Context) -> Meant:
    ask_before_changing(ctx, vote, choice)
    return "vote", Args.from_button(number_with_stamp(vote), choice)


def ask_in_which(choices: Sequence[tuple[Vote, str]], ctx: Context) -> Refusal:
    speech, remedy = ctx.speech, phrase("Then choose in which.") if len(choices) > 1 else None
    refusal = Refusal("Is this your vote?", remedy=remedy)
    for vote, choice in choices:
        words, question = choice_words(vote.rule, choice, speech), plain(question_words(vote.rule, speech))
        label = phrase("{name}", name=f"{words}{speech.words(': ')}{question}")
        refusal.offer(label, "vote", number_with_stamp(vote), choice)
        if len(choices) == 1:
            ask_before_changing(ctx, vote, choice)
            refusal.offer(phrase("Show vote {number}", number=vote.id), "vote", str(vote.id))
    return refusal


def ask_before_changing(ctx: Context, vote: Vote, choice: str) -> None:
    """Raises the question if the reader's organisation has voted. A secret choice is not repeated."""
    if ctx.request.is_edit:  # it can change only the ballot that its own message has cast
        return
    acting = ctx.tx.voters.find_unit_of(vote, ctx.member.id)
    ballots = ballots_that_count(ctx.tx.ballots.of_unit(vote.id, acting[0].id)) if acting else {}
    ballot, is_open = next(iter(ballots.values()), None), vote.rule.secrecy is Secrecy.OPEN
    if ballot is None or (is_open and ballot.choice == choice):
        return
    new, number = choice_words(vote.rule, choice, ctx.speech), number_with_stamp(vote)
    question = phrase("{name}", name=question_title(vote.rule, ctx.speech))
    if is_open:
        old = choice_words(vote.rule, ballot.choice, ctx.speech)
        asked = Refusal("Change your vote from {old} to {new}?", old=old, new=new, remedy=question)
        keep = phrase("Keep {old}", old=old)
    else:
        asked, keep = Refusal("Change your vote to {new}?", new=new, remedy=question), phrase("Keep my vote")
    raise asked.offer(phrase("Change it to {new}", new=new), "vote", number, choice).offer(
        keep, "own", number
    )

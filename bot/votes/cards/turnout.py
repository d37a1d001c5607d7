"""How many have voted in open votes, whether that is enough, and who is missing."""

from __future__ import annotations

from collections.abc import Sequence

from bot.domain.votes.votes import Vote
from bot.facts.votes import list_silent_units
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Card, Element, Spans, Style, join_sentences, plain
from bot.votes.cards.questions import render_vote_line
from bot.votes.cards.rule_words import say_rule
from bot.votes.cards.votes import say_closing, say_missing_votes, say_turnout

_NAMES_IN_TITLE = 2


def render_turnout(tx: Transaction, vote: Vote, speech: Speech) -> Card:
    turnout = tx.ballots.turnout(vote.id)
    return speech.card(
        plain(_say_progress(tx, vote, speech)),
        render_vote_line(vote, say_closing(tx, vote, speech), speech),
        speech.paragraph(*say_rule(vote.rule, turnout.eligible, speech), style=Style.MUTED),
    )


def render_missing(tx: Transaction, vote: Vote, speech: Speech) -> Card:
    """Who has not voted. Only the secretariat may see this card."""
    names = [unit.name for unit in list_silent_units(tx, vote)]
    if not names:
        return render_turnout(tx, vote, speech)
    return speech.card(
        speech.words("No vote yet: {names}", names=speech.join_some(names[:_NAMES_IN_TITLE], len(names))),
        *_describe_vote(tx, vote, speech, has_names=len(names) > _NAMES_IN_TITLE),
    )


def render_turnouts(tx: Transaction, votes: Sequence[Vote], speech: Speech, *, has_names: bool) -> Card:
    body = (line for vote in votes for line in _describe_vote(tx, vote, speech, has_names=has_names))
    return speech.card(speech.words("Votes so far"), *body)


def _describe_vote(tx: Transaction, vote: Vote, speech: Speech, *, has_names: bool) -> list[Element]:
    line = render_vote_line(vote, _say_progress(tx, vote, speech), speech)
    names = ", ".join(unit.name for unit in list_silent_units(tx, vote)) if has_names else ""
    return [line, speech.text("No vote yet: {names}", names=names)] if names else [line]


def _say_progress(tx: Transaction, vote: Vote, speech: Speech) -> Spans:
    turnout = tx.ballots.turnout(vote.id)
    return join_sentences((*say_turnout(turnout, speech), "."), say_missing_votes(vote, turnout, speech))

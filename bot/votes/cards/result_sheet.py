"""The result sheet, with everything needed to check a result."""

from __future__ import annotations

from bot.domain.counting.figures import Contest
from bot.domain.counting.stv import commitment
from bot.domain.people.delegations import Rank
from bot.domain.profiles import BallotForm, Secrecy
from bot.domain.votes.history import awaits_lot
from bot.domain.votes.votes import Ballot, Vote
from bot.facts import votes as facts
from bot.phrases import Cell, Speech
from bot.ports import Transaction
from bot.views import Card, Code, Element, Style, Table
from bot.votes.cards import channel_message, history, remarks, results
from bot.votes.cards.ballots import choice_words
from bot.votes.cards.results import arithmetic
from bot.votes.cards.rule_words import join_sentences, rule_words, secrecy_words, unit_heading


def render_sheet(tx: Transaction, vote: Vote, speech: Speech, url: str = "") -> Card:
    """The result with its count, rule, roll and proofs. A `url` adds a link, because chats may cut it."""
    announced = channel_message.render_result(tx, vote, speech, url)
    body = (
        *announced.body,
        *render_arithmetic(tx, vote, speech),
        *_rule(vote, speech),
        *_roll(tx, vote, speech),
    )
    discussion = _discussion(tx, vote, speech)
    ends = (*discussion, *history.render_steps(tx, vote, speech), *_record(tx, vote, speech))
    return speech.card(announced.title, *body, *ends)


def render_arithmetic(tx: Transaction, vote: Vote, speech: Speech) -> list[Element]:
    figures = facts.find_shown_figures(tx, vote)
    if figures is None:
        return []
    stages = results.render_count(vote.rule, figures, speech) if isinstance(figures, Contest) else []
    return [
        speech.text("How it was counted", Style.HEADING),
        speech.paragraph(*join_sentences(*arithmetic(vote.rule, figures, speech))),
        *stages,
    ]


def _rule(vote: Vote, speech: Speech) -> list[Element]:
    return [
        speech.text("The rule", Style.HEADING),
        speech.paragraph(*rule_words(vote.rule, len(vote.rule.units), speech)),
        speech.paragraph(*secrecy_words(vote.rule, speech), style=Style.MUTED),
    ]


def _roll(tx: Transaction, vote: Vote, speech: Speech) -> list[Element]:
    units = tx.rolls.of_vote(vote.id)
    if vote.rule.secrecy is not Secrecy.OPEN or vote.rule.kind.ballot_form is BallotForm.NOTHING:
        names = ", ".join(unit.name for unit in units)
        heading = speech.text("Who could vote ({count})", Style.HEADING, count=len(units))
        return [heading, speech.paragraph(names)]
    stands, recused = facts.find_counted_ballots(tx, vote), tx.ballots.recused_units(vote.id)
    rows = tuple(
        ((unit.name,), (_ballot(vote, stands.get(unit.id), speech, recused=unit.id in recused),))
        for unit in units
    )
    return [
        speech.text("Who voted how", Style.HEADING),
        Table((unit_heading(vote.rule, speech), speech.words("Ballot")), rows, speech.language),
    ]


def _ballot(vote: Vote, ballot: Ballot | None, speech: Speech, *, recused: bool) -> str:
    if recused:
        return speech.words("stays out")
    if ballot is None:
        return speech.words("no ballot")
    label = choice_words(vote.rule, ballot.choice, speech)
    if ballot.is_recorded:
        return speech.words("{choice} (recorded by the secretariat)", choice=label)
    return label if ballot.rank is Rank.DELEGATE else speech.words("{choice} (alternate)", choice=label)


def _discussion(tx: Transaction, vote: Vote, speech: Speech) -> list[Element]:
    discussion = remarks.render_discussion(tx, vote, speech)
    heading = speech.text("Reasons and comments", Style.HEADING)
    return [heading, *(part for remark in discussion for part in remark)] if discussion else []


def _record(tx: Transaction, vote: Vote, speech: Speech) -> list[Element]:
    """What connects the result with the record: the rule's code and the record's root hashes."""
    size, _, root = vote.root.partition(":")
    pairs: list[tuple[str, Cell]] = [(speech.words("Code of the rules"), Code(vote.code))]
    if root:
        words = speech.say("{root}, after {size} entries", root=Code(root), size=size)
        pairs.append((speech.words("Root of the record at the opening"), words))
    if seen := tx.record.witness(vote.id):
        words = speech.say("{root}, after {size} entries", root=Code(seen.root), size=str(seen.size))
        pairs.append((speech.words("Root of the record at the close"), words))
    lot = tx.vote_history.lot(vote.id)
    if lot and not awaits_lot(vote):
        numbers = ", ".join(map(str, lot.numbers))
        pairs.append((speech.words("Numbers of the lot"), Code(numbers)))
        pairs.append((speech.words("Hash shown at the opening"), Code(commitment(vote.code, lot.committed))))
    return [speech.fields(pairs)]

"""The result sheet, with everything needed to check a result."""

from __future__ import annotations

from bot.domain.counting.figures import Contest
from bot.domain.counting.lots import hash_commitment
from bot.domain.people.delegations import Rank
from bot.domain.profiles import BallotForm, Secrecy
from bot.domain.votes.history import awaits_lot
from bot.domain.votes.votes import Ballot, Vote
from bot.facts import votes as facts
from bot.phrases import Cell, Speech
from bot.ports import Transaction
from bot.views import Card, Code, Element, Style, Table, join_sentences
from bot.votes.cards import channel_message, count_stages, history, remarks
from bot.votes.cards.ballots import name_choice
from bot.votes.cards.results import say_arithmetic
from bot.votes.cards.rule_words import name_unit_kind, say_rule, say_secrecy


def render_sheet(
    tx: Transaction, vote: Vote, speech: Speech, url: str = "", *, has_proofs: bool = True
) -> Card:
    """The result with its count, rule, roll and proofs. A `url` adds a link, because chats may cut it."""
    announced = channel_message.render_result(tx, vote, speech, url)
    body = (
        *announced.body,
        *render_arithmetic(tx, vote, speech),
        *_render_rule(vote, speech),
        *_render_roll(tx, vote, speech),
    )
    discussion = _render_discussion(tx, vote, speech)
    proofs = _render_record(tx, vote, speech) if has_proofs else []
    ends = (*discussion, *history.render_steps(tx, vote, speech), *proofs)
    return speech.card(announced.title, *body, *ends)


def render_arithmetic(tx: Transaction, vote: Vote, speech: Speech) -> list[Element]:
    figures = facts.find_shown_figures(tx, vote)
    if figures is None:
        return []
    stages = count_stages.render_count(vote.rule, figures, speech) if isinstance(figures, Contest) else []
    return [
        speech.text("How it was counted", Style.HEADING),
        speech.paragraph(*join_sentences(*say_arithmetic(vote.rule, figures, speech))),
        *stages,
    ]


def _render_rule(vote: Vote, speech: Speech) -> list[Element]:
    return [
        speech.text("The rule", Style.HEADING),
        speech.paragraph(*say_rule(vote.rule, len(vote.rule.units), speech)),
        speech.paragraph(*say_secrecy(vote.rule, speech), style=Style.MUTED),
    ]


def _render_roll(tx: Transaction, vote: Vote, speech: Speech) -> list[Element]:
    units = tx.rolls.of_vote(vote.id)
    if vote.rule.secrecy is not Secrecy.OPEN or vote.rule.kind.ballot_form is BallotForm.NOTHING:
        names = ", ".join(unit.name for unit in units)
        heading = speech.text("Who could vote ({count})", Style.HEADING, count=len(units))
        return [heading, speech.paragraph(names)]
    ballots, recused = facts.find_counted_ballots(tx, vote), tx.ballots.recused_units(vote.id)
    rows = tuple(
        ((unit.name,), (_name_ballot(vote, ballots.get(unit.id), speech, recused=unit.id in recused),))
        for unit in units
    )
    return [
        speech.text("Who voted how", Style.HEADING),
        Table((name_unit_kind(vote.rule, speech), speech.words("Ballot")), rows, speech.language),
    ]


def _name_ballot(vote: Vote, ballot: Ballot | None, speech: Speech, *, recused: bool) -> str:
    if recused:
        return speech.words("stays out")
    if ballot is None:
        return speech.words("no ballot")
    label = name_choice(vote.rule, ballot.choice, speech)
    if ballot.is_recorded:
        return speech.words("{choice} (recorded by the secretariat)", choice=label)
    return label if ballot.rank is Rank.DELEGATE else speech.words("{choice} (alternate)", choice=label)


def _render_discussion(tx: Transaction, vote: Vote, speech: Speech) -> list[Element]:
    discussion = remarks.render_discussion(tx, vote, speech)
    heading = speech.text("Reasons and comments", Style.HEADING)
    return [heading, *(part for remark in discussion for part in remark)] if discussion else []


def _render_record(tx: Transaction, vote: Vote, speech: Speech) -> list[Element]:
    """What connects the result with the record: the rule's code and the record's root hashes."""
    size, _, root = vote.root.partition(":")
    pairs: list[tuple[str, Cell]] = [(speech.words("Code of the rules"), Code(vote.code))]
    if root:
        words = speech.say("{root}, after {size} entries", root=Code(root), size=size)
        pairs.append((speech.words("Root of the record at the opening"), words))
    if witness := tx.record.witness(vote.id):
        words = speech.say("{root}, after {size} entries", root=Code(witness.root), size=str(witness.size))
        pairs.append((speech.words("Root of the record at the close"), words))
    lot = tx.vote_history.lot(vote.id)
    if lot and not awaits_lot(vote):
        numbers = ", ".join(map(str, lot.numbers))
        pairs.append((speech.words("Numbers of the lot"), Code(numbers)))
        pairs.append(
            (speech.words("Hash shown at the opening"), Code(hash_commitment(vote.code, lot.committed)))
        )
    return [speech.fields(pairs), *history.render_erasure(vote, speech)]

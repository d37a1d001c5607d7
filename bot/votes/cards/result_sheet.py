"""Renders the result sheet, which has everything needed to check a vote's result.

The proofs are hashes that tie the result to the record, the verifiable log in which ballots are entered.

`vote.root` is the record's "size:hash" when the vote opened, and the witness has both at the close.
`vote.code` is a short hash of the rule. A random draw combines a number that was set at the opening
(`draw.committed`) with one that the chair enters.
"""

from collections.abc import Sequence

from bot.domain.counting.figures import Contest
from bot.domain.counting.random_draw import hash_commitment
from bot.domain.people.delegations import Rank
from bot.domain.profiles import BallotForm, Secrecy
from bot.domain.votes.history import awaits_random_draw
from bot.domain.votes.rule import takes_proxies
from bot.domain.votes.votes import Ballot, Unit, Vote
from bot.facts import vote_figures
from bot.phrases import Cell, Localizer
from bot.ports import Transaction
from bot.views import Card, Code, Element, Style, Table, join_sentences
from bot.votes.cards import channel_message, count_stages, history, remarks
from bot.votes.cards.ballots import name_choice
from bot.votes.cards.results import describe_arithmetic
from bot.votes.cards.rule_descriptions import describe_readers, describe_rule, name_unit_kind


def render_result_sheet(
    tx: Transaction, vote: Vote, l10n: Localizer, url: str = "", *, has_proofs: bool = True
) -> Card:
    """Renders the result with its count, rule, roll, discussion, history and proofs.

    With a `url` it links to the vote's web page, because chat platforms may cut the card short.
    """
    result_card = channel_message.render_result(tx, vote, l10n, url)
    merged = tx.vote_history.read_merged_places(vote.id).removed
    units = [unit for unit in tx.rolls.of_vote(vote.id) if unit.id not in merged]
    body = (
        *result_card.body,
        *render_arithmetic(tx, vote, l10n),
        *_render_rule(tx, vote, len(units), l10n),
        *_render_roll(tx, vote, units, l10n),
    )
    discussion = _render_discussion(tx, vote, l10n)
    proofs = _render_proofs(tx, vote, l10n) if has_proofs else []
    closing_sections = (*discussion, *history.render_steps(tx, vote, l10n), *proofs)
    return l10n.card(result_card.title, *body, *closing_sections)


def render_arithmetic(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Element]:
    """Explains how the votes were counted. Empty if the figures may not be shown."""
    figures = vote_figures.find_shown_figures(tx, vote)
    if figures is None:
        return []
    stages = count_stages.render_count(vote.rule, figures, l10n) if isinstance(figures, Contest) else []
    return [
        l10n.text("How the votes were counted", Style.HEADING),
        l10n.paragraph(*join_sentences(*describe_arithmetic(vote.rule, figures, l10n))),
        *stages,
    ]


def _render_rule(tx: Transaction, vote: Vote, voter_count: int, l10n: Localizer) -> list[Element]:
    return [
        l10n.text("Voting rules", Style.HEADING),
        l10n.paragraph(*describe_rule(vote.rule, voter_count, l10n)),
        l10n.paragraph(*describe_readers(tx, vote, l10n), style=Style.MUTED),
    ]


def _render_roll(tx: Transaction, vote: Vote, units: Sequence[Unit], l10n: Localizer) -> list[Element]:
    """Lists how each unit voted. For a secret vote or a consensus call, it lists only their names."""
    if vote.rule.secrecy is not Secrecy.OPEN or vote.rule.kind.ballot_form is BallotForm.NOTHING:
        names = ", ".join(unit.name for unit in units)
        heading = l10n.text("Eligible voters ({count})", Style.HEADING, count=len(units))
        return [heading, l10n.paragraph(names)]
    ballots = vote_figures.find_counted_ballots(tx, vote)
    recused_unit_ids = tx.ballots.list_recused_units(vote.id)
    rows = []
    for unit in units:
        ballot_name = _name_ballot(vote, ballots.get(unit.id), l10n, is_recused=unit.id in recused_unit_ids)
        rows.append(((unit.name,), (ballot_name,)))
    return [
        l10n.text("How everyone voted", Style.HEADING),
        Table((name_unit_kind(vote.rule, l10n), l10n.words("Ballot")), tuple(rows), l10n.language),
    ]


def _name_ballot(vote: Vote, ballot: Ballot | None, l10n: Localizer, *, is_recused: bool) -> str:
    if is_recused:
        return l10n.words("recused (conflict of interest)")
    if ballot is None:
        return l10n.words("did not vote")
    label = name_choice(vote.rule, ballot.choice, l10n)
    if ballot.is_recorded:
        return l10n.words("{choice} (recorded by the secretariat)", choice=label)
    if ballot.rank is Rank.DELEGATE:
        return label
    if takes_proxies(vote.rule):
        return l10n.words("{choice} (by proxy)", choice=label)
    return l10n.words("{choice} (cast by the alternate)", choice=label)


def _render_discussion(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Element]:
    discussion = remarks.render_discussion(tx, vote, l10n)
    heading = l10n.text("Reasons and comments", Style.HEADING)
    return [heading, *(part for remark in discussion for part in remark)] if discussion else []


def _render_proofs(tx: Transaction, vote: Vote, l10n: Localizer) -> list[Element]:
    """Renders the rule's verification code, the record's root hashes and the numbers of any random draw."""
    size, _, root = vote.root.partition(":")
    pairs: list[tuple[str, Cell]] = [(l10n.words("Verification code for the rules"), Code(vote.code))]
    if root:
        root_text = l10n.say("{root} (after {size} entries)", root=Code(root), size=size)
        pairs.append((l10n.words("Root hash of the record when voting opened"), root_text))
    if witness := tx.record.find_witness(vote.id):
        root_text = l10n.say("{root} (after {size} entries)", root=Code(witness.root), size=str(witness.size))
        pairs.append((l10n.words("Root hash of the record when voting closed"), root_text))
    draw = tx.vote_history.find_draw_numbers(vote.id)
    # The number that was set at the opening stays secret until the chair has entered theirs.
    if draw and not awaits_random_draw(vote):
        numbers = ", ".join(map(str, draw.numbers))
        pairs.append((l10n.words("Numbers used in the random draw"), Code(numbers)))
        pairs.append(
            (l10n.words("Hash shown when voting opened"), Code(hash_commitment(vote.code, draw.committed)))
        )
    return [l10n.fields(pairs), *history.render_erased_name_note(vote, l10n)]

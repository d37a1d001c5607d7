"""Renders what the holder and the giver of a proxy see in a vote, and the holder's form."""

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.people.delegations import Rank
from bot.domain.profiles import Secrecy
from bot.domain.votes import stamps
from bot.domain.votes.votes import Unit, Vote
from bot.facts.proxies import map_holders, map_lasting_proxies
from bot.facts.votes import find_own_ballot, list_excluded_units
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, Form, Spans, Strong, Style, Text
from bot.votes.cards.ballot_forms import build_choice_input
from bot.votes.cards.ballots import name_choice
from bot.votes.cards.questions import describe_question
from bot.votes.cards.withdrawals import mark_withdrawn

FILL_COMMAND = "fill-proxies"
CAST_COMMAND = "cast-proxies"
FIELD_PREFIX = "for_"
"""The input for a choice has this name followed by the giver's unit, such as "for_o12"."""


def list_represented_by(tx: Transaction, vote: Vote, holder_id: int) -> list[Unit]:
    """Returns the givers for whom a member can vote, by name. Those who have voted are left out."""
    if holder_id not in map_holders(tx, vote).values():
        return []
    held = {unit for unit, proxy in map_lasting_proxies(tx, vote).items() if proxy.holder_id == holder_id}
    held -= list_excluded_units(tx, vote)
    units = (unit for unit in tx.rolls.of_vote(vote.id) if unit.id in held)
    return [unit for unit in units if find_own_ballot(tx, vote, unit, Rank.DELEGATE) is None]


def build_proxy_buttons(tx: Transaction, vote: Vote, holder_id: int, l10n: Localizer) -> list[Button]:
    """Returns the button “Vote for Uma and Len”, or nothing for a member who holds no proxy."""
    units = list_represented_by(tx, vote, holder_id)
    if not units:
        return []
    *others, last = (unit.name for unit in units)
    names = l10n.words("{names} and {name}", names=", ".join(others), name=last) if others else last
    is_waiting = any(find_own_ballot(tx, vote, unit, Rank.ALTERNATE) is None for unit in units)
    return [
        Button(
            l10n.words("Vote for {names}", names=names),
            FILL_COMMAND,
            (stamps.format_stamped_number(vote),),
            Style.PRIMARY if is_waiting else Style.NORMAL,
            form=True,
        )
    ]


def build_proxy_form(tx: Transaction, vote: Vote, units: Sequence[Unit], l10n: Localizer) -> Form:
    """Builds the form with one input for each giver. Nothing is preselected."""
    marked_vote = mark_withdrawn(tx, vote, l10n)
    inputs = tuple(
        replace(
            build_choice_input(marked_vote, unit, "", l10n, is_single_vote=False),
            name=FIELD_PREFIX + unit.id,
            label=l10n.words("For {person}", person=unit.name),
        )
        for unit in units
    )
    cast_units = [unit for unit in units if find_own_ballot(tx, vote, unit, Rank.ALTERNATE)]
    number = stamps.format_stamped_number(vote)
    return Form(
        l10n.words("Vote as a proxy"),
        CAST_COMMAND,
        inputs,
        l10n.words("Cast votes"),
        l10n.language,
        args=(("vote", str(vote.id)), (stamps.STAMP_FIELD, number)),
        intro=(
            l10n.paragraph(*describe_question(vote.rule, l10n)),
            *(render_held_ballot(tx, vote, unit, l10n) for unit in cast_units),
        ),
    )


def render_held_ballot(tx: Transaction, vote: Vote, unit: Unit, l10n: Localizer) -> Text:
    """Tells the holder what she has done for one giver. A secret choice is left out."""
    if find_own_ballot(tx, vote, unit, Rank.DELEGATE):
        return l10n.text("{person} has voted, and that is the vote that counts.", person=unit.name)
    ballot = find_own_ballot(tx, vote, unit, Rank.ALTERNATE)
    if ballot is None:
        return l10n.text("You have not voted for {person} yet.", Style.NOTICE, person=unit.name)
    if vote.rule.secrecy is not Secrecy.OPEN:
        return l10n.text("You have voted for {person}.", person=unit.name)
    choice = Strong(name_choice(vote.rule, ballot.choice, l10n))
    return l10n.text("You voted {choice} for {person}.", choice=choice, person=unit.name)


def describe_representation(tx: Transaction, vote: Vote, unit: Unit, l10n: Localizer) -> Spans:
    """Tells a giver who has not voted what her proxy has done. It is empty for anybody else."""
    holder_id = map_holders(tx, vote).get(unit.id)
    if holder_id is None:
        return ()
    holder = tx.people.member(holder_id).name
    ballot = find_own_ballot(tx, vote, unit, Rank.ALTERNATE)
    if ballot is None:
        is_lasting = unit.id in map_lasting_proxies(tx, vote)
        return (
            l10n.say("{person} can vote for you, unless you vote yourself.", person=holder)
            if is_lasting
            else ()
        )
    if vote.rule.secrecy is not Secrecy.OPEN:
        return l10n.say("{person} has voted for you. Your own vote would replace that one.", person=holder)
    return l10n.say(
        "{person} voted {choice} for you. Your own vote would replace that one.",
        person=holder,
        choice=Strong(name_choice(vote.rule, ballot.choice, l10n)),
    )

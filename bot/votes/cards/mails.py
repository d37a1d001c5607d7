"""Requests to vote for people who have only mail, and results as private messages."""

from __future__ import annotations

from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.domain.votes.votes import COUNTED_STATES, VoteState
from bot.facts.votes import read_vote
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Card, Link, Style, Text, plain
from bot.votes.cards import endorsements, own_ballots, questions
from bot.votes.cards.results import name_outcome, render_outcome_with_seats
from bot.votes.cards.winners import render_winners


def adapt_request(
    tx: Transaction, prompt: Prompt, _member: Member, card: Card, l10n: Localizer, url: str
) -> Card:
    """The subject names the group, and only the answers are buttons."""
    vote = read_vote(tx, prompt.subject_id)
    group = tx.groups.get(vote.group_id).title_in(l10n.language)
    details = questions.build_details_button(vote, l10n)
    return l10n.card(
        l10n.words("{group}: {question}", group=group, question=card.title),
        l10n.paragraph(*questions.say_who_decides(tx, vote, l10n), style=Style.MUTED),
        l10n.paragraph(card.title, style=Style.HEADING),
        *(part for part in card.body if not isinstance(part, Actions)),
        Actions(tuple(button for button in card.buttons if button != details)),
        l10n.paragraph(Link(l10n.words("Read more first"), f"{url}/votes/{vote.id}")),
    )


def _name_organisation(tx: Transaction, prompt: Prompt) -> str:
    """The organisation that is asked to vote; nothing if people vote for themselves."""
    vote = tx.votes.get(prompt.subject_id)
    unit = tx.rolls.get_unit(vote.id, prompt.data) if vote and not vote.rule.personal else None
    return unit.name if unit else ""


def explain_request(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer) -> Text:
    if name := _name_organisation(tx, prompt):
        return l10n.text("You get this because you vote for {organisation}.", organisation=name)
    return l10n.text("You get this because you can vote.")


def explain_reminder(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer) -> Text:
    number = prompt.subject_id
    if name := _name_organisation(tx, prompt):
        return l10n.text(
            "{organisation} had not voted yet in vote {number}.", organisation=name, number=number
        )
    return l10n.text("You had not voted yet in vote {number}.", number=number)


def render_result(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str) -> Card | None:
    vote = read_vote(tx, prompt.subject_id)
    if vote.state not in (*COUNTED_STATES, VoteState.VOID) or vote.result is None:
        return None
    details = questions.build_details_button(vote, l10n)
    if endorsed := endorsements.say_endorsed(tx, vote, l10n):
        title = plain(endorsed).removesuffix(".")
        return l10n.card(title, *own_ballots.render_own_vote(tx, vote, member, l10n), details)
    question = questions.name_question(vote.rule, l10n)
    outcome = plain(name_outcome(vote.result, l10n)).rstrip(".").partition(":")[0].strip()
    is_counted = vote.state in COUNTED_STATES
    return l10n.card(
        l10n.words("{outcome}: {question}", outcome=outcome, question=question),
        *(render_outcome_with_seats(tx, vote, l10n) if is_counted else render_winners(tx, vote, l10n)),
        # The person who cancels a vote sees this message first, while the ballots are still hidden.
        *(own_ballots.render_own_vote(tx, vote, member, l10n) if is_counted else ()),
        *endorsements.render_worth(tx, vote, l10n),
        details,
    )


def explain_result(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer) -> Text:
    vote = read_vote(tx, prompt.subject_id)
    if tx.voters.find_unit_of(vote, member.id):
        return l10n.text("You get this because you could vote.")
    return l10n.text(
        "You get this because you take part in {community}.", community=tx.groups.get(vote.group_id)
    )

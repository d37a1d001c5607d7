"""Requests to vote, and what they say once somebody has voted."""

from __future__ import annotations

from bot.domain.people.people import Member
from bot.domain.profiles import Secrecy
from bot.domain.prompts.prompts import (
    BEGINNING_OF_TIME,
    Deadline,
    Prompt,
    build_key,
    list_send_times,
    schedule_reader,
)
from bot.domain.votes.stamps import stamp_number
from bot.domain.votes.votes import COUNTED_STATES, Unit, Vote, VoteState
from bot.facts import votes as facts
from bot.facts.hall import is_show_of_hands
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Card, join_sentences
from bot.votes.cards import endorsements, votes
from bot.votes.cards.ballots import name_choice
from bot.votes.cards.notices import render_vote_over
from bot.votes.cards.own_ballots import render_own_view, render_request, say_not_voted, say_voted
from bot.votes.cards.questions import build_details_button, name_question, say_until_when_changeable
from bot.votes.cards.results import say_outcome
from bot.votes.cards.rule_words import say_short_secrecy
from bot.votes.cards.withdrawals import say_withdrawn


def render_reminder(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str
) -> Card | None:
    """Asks somebody to vote, until somebody has voted for their organisation."""
    vote = facts.find_open_vote(tx, prompt.subject_id)
    unit = facts.find_silent_unit(tx, vote, prompt.data) if vote else None
    if vote is None or unit is None or not facts.is_asked(tx, vote, unit, member):
        return None
    last = l10n.say("This is the last reminder.") if _is_last(tx, vote, prompt, member) else ()
    secret = () if vote.rule.secrecy is Secrecy.OPEN else say_short_secrecy(vote.rule, l10n)
    words = join_sentences(say_not_voted(vote, unit, l10n), last, secret)
    return render_request(tx, vote, words, l10n, url)


def render_answer(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str) -> Card | None:
    """What a request says once its reader is not asked any more: the ballot, and later the result."""
    vote = tx.votes.get(prompt.subject_id)
    unit = tx.rolls.get_unit(vote.id, prompt.data) if vote else None
    if vote is None or unit is None:
        return render_vote_over(tx, prompt, member, l10n, url)
    if vote.state in COUNTED_STATES:
        return _render_counted(tx, vote, unit, l10n)
    if vote.state is not VoteState.OPEN:
        return votes.render_vote(tx, vote, l10n, url)
    if all(voter_id != member.id for voter_id, _ in tx.voters.of_unit(vote, unit.id)):
        return render_vote_over(tx, prompt, member, l10n, url)
    ballot = facts.find_counting_ballot(tx, vote, unit)
    if ballot is None:
        return render_own_view(tx, vote, unit, member, l10n, url)
    until = say_until_when_changeable(vote, l10n)
    words = join_sentences(
        say_voted(tx, vote, unit, ballot, member, l10n), say_withdrawn(tx, vote, l10n), until
    )
    change = l10n.button("Change", "change", stamp_number(vote))
    return l10n.card(name_question(vote.rule, l10n), l10n.paragraph(*words), change)


def _render_counted(tx: Transaction, vote: Vote, unit: Unit, l10n: Localizer) -> Card:
    ballot = facts.find_counting_ballot(tx, vote, unit) if vote.rule.secrecy is Secrecy.OPEN else None
    choice = name_choice(vote.rule, ballot.choice, l10n) if ballot else ""
    own = l10n.say("Your vote: {choice}.", choice=choice) if choice else ()
    outcome = endorsements.say_endorsed(tx, vote, l10n) or say_outcome(tx, vote, l10n)
    words = join_sentences(outcome, own)
    details = build_details_button(vote, l10n)
    return l10n.card(name_question(vote.rule, l10n), l10n.paragraph(*words), details)


def _is_last(tx: Transaction, vote: Vote, prompt: Prompt, member: Member) -> bool:
    if vote.opened_at is None or is_show_of_hands(tx, vote):
        return False
    deadline = Deadline(vote.id, vote.opened_at, vote.closes_at)
    planned = [
        (due.at, build_key(rule, due, deadline))
        for rule in tx.community.prompts
        if rule.about == prompt.kind
        for due in schedule_reader(
            list_send_times(rule, deadline),
            deadline,
            member.zone,
            member.hours,
            rule.apart,
            BEGINNING_OF_TIME,
        )
    ]
    return bool(planned) and prompt.key.startswith(max(planned)[1])

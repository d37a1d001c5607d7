"""What a member of a group reads about its vote, if they are not asked to cast it."""

from __future__ import annotations

from bot.domain.people.people import Member
from bot.domain.profiles import Body, Kind
from bot.domain.prompts.prompts import Prompt
from bot.domain.votes.stamps import stamp_number
from bot.domain.votes.votes import Unit, Vote
from bot.facts import votes as facts
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Card, Spans, Text, join_sentences
from bot.votes.cards.consensus import say_call_end
from bot.votes.cards.own_ballots import render_own_view
from bot.votes.cards.questions import build_details_button, name_question, say_who_decides


def render_notice(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, url: str) -> Card | None:
    """An open vote, and who votes for the reader. If that becomes the reader, it is their ballot."""
    vote = facts.find_open_vote(tx, prompt.subject_id)
    if vote is None:
        return None
    question = name_question(vote.rule, l10n)
    if vote.rule.kind is Kind.CONSENSUS:
        title = question
        words = (*say_who_decides(tx, vote, l10n), l10n.words(": "), *say_call_end(tx, vote, l10n), ".")
    else:
        acting = tx.voters.find_unit_of(vote, member.id)
        if acting and facts.is_asked(tx, vote, acting[0], member):
            return render_own_view(tx, vote, acting[0], member, l10n, url)
        group = tx.groups.get(vote.group_id).title_in(l10n.language)
        title = l10n.words("{group} votes: {question}", group=group, question=question)
        words = _say_who_votes(tx, vote, acting[0] if acting else _find_unit(tx, vote, member), l10n)
    return l10n.card(
        title,
        l10n.paragraph(*words),
        l10n.button("Comment", "comment", stamp_number(vote), form=True),
        build_details_button(vote, l10n),
    )


def _find_unit(tx: Transaction, vote: Vote, member: Member) -> Unit | None:
    """The member's organisation, if it is on the roll."""
    if vote.rule.body != Body.GROUP or vote.rule.personal or member.organisation_id is None:
        return None
    return tx.rolls.get_unit(vote.id, facts.find_voting_unit(tx, member.organisation_id).id)


def _say_who_votes(tx: Transaction, vote: Vote, unit: Unit | None, l10n: Localizer) -> Spans:
    closing = l10n.say("Closes {at}.", at=vote.closes_at)
    if unit is None:
        return join_sentences(l10n.say("You have no vote in it."), closing)
    if facts.stays_out(tx, vote, unit):
        state = l10n.say("{organisation} stays out of this vote.", organisation=unit.name)
        return join_sentences(state, closing)
    voters = tx.voters.of_unit(vote, unit.id)
    if not voters:
        state = l10n.say("Nobody votes for {organisation} yet.", organisation=unit.name)
        return join_sentences(state, closing)
    voter_id, _ = voters[0]
    return l10n.say(
        "{person} votes for {organisation}, until {at}.",
        person=tx.people.member(voter_id).name,
        organisation=unit.name,
        at=vote.closes_at,
    )


def explain_notice(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer) -> Text:
    group = tx.groups.get(facts.read_vote(tx, prompt.subject_id).group_id)
    return l10n.text("You get this because you take part in {community}.", community=group)

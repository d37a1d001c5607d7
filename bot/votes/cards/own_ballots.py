"""What a voter reads about their own ballot: whether it is in, and what it says."""

from __future__ import annotations

from bot.domain.people.delegations import Rank
from bot.domain.people.people import Member
from bot.domain.profiles import Secrecy
from bot.domain.votes.votes import Ballot, Unit, Vote
from bot.facts import votes as facts
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Card, Element, Spans, Strong, Style, Text, join_sentences
from bot.votes.cards import receipts
from bot.votes.cards.ballots import build_ballot_buttons, name_choice, render_option_line, render_seat_count
from bot.votes.cards.questions import (
    build_details_button,
    name_question,
    render_context,
    say_end,
    say_until_when_changeable,
    say_voters,
)
from bot.votes.cards.rule_words import say_voting_for


def render_own_ballot(
    tx: Transaction, vote: Vote, unit: Unit, rank: Rank, reader: Member, l10n: Localizer
) -> tuple[Element, ...]:
    """The ballot of the reader's rank, also if somebody else has cast it."""
    if facts.is_unit_recused(tx, vote, unit):
        return (_render_staying_out(unit, l10n),)
    own = facts.find_own_ballot(tx, vote, unit, rank)
    before = facts.find_predecessor(tx, vote, own) if own else None
    if own and not own.is_recorded and own.member_id != reader.id:  # both vote while the delegate is away
        before = tx.people.member(own.member_id)
    if own is None or before is None:
        return render_ballot(tx, vote, unit, rank, own, l10n)
    return (
        l10n.paragraph(*say_voting_for(vote.rule, unit, l10n)),
        _render_inherited(vote, own, before, l10n),
        *((render_reserve(tx, vote, unit, l10n),) if rank is Rank.ALTERNATE else ()),
    )


def _render_staying_out(unit: Unit, l10n: Localizer) -> Text:
    return l10n.text(
        "{organisation} is recused from this vote because of a conflict of interest.", organisation=unit.name
    )


def _render_inherited(vote: Vote, ballot: Ballot, before: Member, l10n: Localizer) -> Text:
    if vote.rule.secrecy is not Secrecy.OPEN:
        return l10n.text(
            "{person} has already voted. Their vote will count unless you vote by {closes}.",
            Style.NOTICE,
            person=before.name,
            closes=vote.closes_at,
        )
    return l10n.text(
        "{person} has already voted {choice}. Their vote will count unless you vote by {closes}.",
        Style.NOTICE,
        person=before.name,
        choice=Strong(name_choice(vote.rule, ballot.choice, l10n)),
        closes=vote.closes_at,
    )


def render_ballot(
    tx: Transaction, vote: Vote, unit: Unit, rank: Rank, own: Ballot | None, l10n: Localizer
) -> tuple[Element, ...]:
    """For whom the reader votes, and their `own` ballot, which the caller has already read."""
    elements: list[Element] = [l10n.paragraph(*say_voting_for(vote.rule, unit, l10n))]
    if own is None:
        elements.append(l10n.text("You have not voted yet."))
    elif own.is_recorded and vote.rule.entered_in_room:
        elements.append(l10n.paragraph(*say_entered_choice(vote, own, l10n)))
    elif vote.rule.secrecy is Secrecy.OPEN:
        label = Strong(name_choice(vote.rule, own.choice, l10n))
        elements.append(l10n.text("You voted {choice} on {at}.", choice=label, at=own.cast_at))
    else:
        elements.append(l10n.text("Your vote was received on {at}.", at=own.cast_at))
    if own is not None:
        elements += receipts.render_receipt(own, l10n)
    if rank is Rank.ALTERNATE:
        elements.append(render_reserve(tx, vote, unit, l10n))
    return tuple(elements)


def render_reserve(tx: Transaction, vote: Vote, unit: Unit, l10n: Localizer) -> Text:
    if facts.find_own_ballot(tx, vote, unit, Rank.DELEGATE):
        return l10n.text(
            "The delegate has voted, so their vote is the one that counts. Yours will be kept as a backup.",
            Style.NOTICE,
        )
    if all(rank is Rank.ALTERNATE for _, rank in tx.voters.of_unit(vote, unit.id)):
        return l10n.text("Your vote counts because no delegate has been appointed.")
    return l10n.text(
        "As the alternate, you can vote, but your vote will only count if the delegate does not vote.",
        Style.NOTICE,
    )


def render_own_view(
    tx: Transaction, vote: Vote, unit: Unit, reader: Member, l10n: Localizer, url: str
) -> Card:
    """An open vote for somebody who votes: what counts for them now, and the buttons."""
    if facts.is_unit_recused(tx, vote, unit):
        return l10n.card(
            name_question(vote.rule, l10n),
            _render_staying_out(unit, l10n),
            build_details_button(vote, l10n),
        )
    ballot = facts.find_counting_ballot(tx, vote, unit)
    state = say_voted(tx, vote, unit, ballot, reader, l10n) if ballot else say_not_voted(vote, unit, l10n)
    until = say_until_when_changeable(vote, l10n) if ballot else ()
    return render_request(tx, vote, join_sentences(state, until), l10n, url)


def render_request(tx: Transaction, vote: Vote, words: Spans, l10n: Localizer, url: str) -> Card:
    """The question with its buttons. `words` say what the reader’s organisation has done so far."""
    return l10n.card(
        name_question(vote.rule, l10n),
        *render_context(tx, vote, l10n, url),
        *render_seat_count(tx, vote, l10n),
        *render_option_line(tx, vote, l10n),
        l10n.paragraph(*join_sentences(say_voters(tx, vote, l10n), words)),
        *build_ballot_buttons(tx, vote, l10n).buttons,
        build_details_button(vote, l10n),
    )


def say_not_voted(vote: Vote, unit: Unit, l10n: Localizer) -> Spans:
    end = say_end(vote, l10n)
    if vote.rule.personal:
        return l10n.say("You have not voted yet. Voting is open until {at}.", at=end)
    return l10n.say(
        "{organisation} has not voted yet. Voting is open until {at}.", organisation=Strong(unit.name), at=end
    )


def say_voted(
    tx: Transaction, vote: Vote, unit: Unit, ballot: Ballot, reader: Member, l10n: Localizer
) -> Spans:
    """“You voted Yes for Blue River.” Secret choices are never repeated."""
    own = ballot.member_id == reader.id
    who = Strong(unit.name)
    if vote.rule.secrecy is not Secrecy.OPEN:
        if vote.rule.personal:
            return l10n.say("Your vote has been recorded.")
        if own:
            return l10n.say("Your vote on behalf of {organisation} has been recorded.", organisation=who)
        return l10n.say("{organisation} has voted.", organisation=who)
    if ballot.is_recorded and vote.rule.entered_in_room:
        return say_entered_choice(vote, ballot, l10n)
    choice = Strong(name_choice(vote.rule, ballot.choice, l10n))
    if vote.rule.personal:
        return l10n.say("You voted {choice}.", choice=choice)
    if own:
        return l10n.say("You voted {choice} on behalf of {organisation}.", choice=choice, organisation=who)
    person = tx.people.member(ballot.member_id).name if ballot.member_id else l10n.words("the secretariat")
    return l10n.say(
        "{person} voted {choice} on behalf of {organisation}.", person=person, choice=choice, organisation=who
    )


def say_entered_choice(vote: Vote, ballot: Ballot, l10n: Localizer) -> Spans:
    choice = Strong(name_choice(vote.rule, ballot.choice, l10n))
    return l10n.say("The secretariat entered your ballot: {choice}.", choice=choice)


def render_own_vote(tx: Transaction, vote: Vote, member: Member, l10n: Localizer) -> list[Text]:
    acting = tx.voters.find_unit_of(vote, member.id)
    ballot = facts.find_counting_ballot(tx, vote, acting[0]) if acting else None
    if acting is None or ballot is None:
        return []
    return [l10n.paragraph(*say_voted(tx, vote, acting[0], ballot, member, l10n))]

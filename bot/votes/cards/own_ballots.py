"""Renders what a voter sees about their own ballot: whether it is cast, and for which choice.

A member votes for a `Unit`, with the rank of delegate or alternate. The unit has one ballot per rank, and the
alternate's only counts if there is no delegate's. A unit can recuse itself because of a conflict of interest.
The choice in a secret vote is never shown.

`ballot.is_recorded` means that the secretariat entered the ballot. If the rule has `entered_in_room`, it did
so for a member who was present at a meeting. In a `personal` vote, people vote for themselves.
"""

from bot.domain.people.delegations import Rank
from bot.domain.people.people import Member
from bot.domain.profiles import Secrecy
from bot.domain.votes.votes import Ballot, Unit, Vote
from bot.facts import votes as facts
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Card, Element, Spans, Strong, Style, Text, join_sentences
from bot.votes.cards import receipts
from bot.votes.cards.ballots import build_ballot_buttons, name_choice, render_option_line, render_seat_count
from bot.votes.cards.proxies import build_proxy_buttons, describe_representation
from bot.votes.cards.questions import (
    build_details_button,
    describe_change_deadline,
    describe_deadline,
    describe_voters,
    name_question,
    render_question_context,
)
from bot.votes.cards.rule_descriptions import describe_voting_for


def render_own_ballot(
    tx: Transaction, vote: Vote, unit: Unit, rank: Rank, reader: Member, l10n: Localizer
) -> tuple[Element, ...]:
    """Renders the unit's ballot for the reader's rank, even if somebody else cast it."""
    if facts.is_unit_recused(tx, vote, unit):
        return (_render_recusal(unit, l10n),)
    ballot = facts.find_own_ballot(tx, vote, unit, rank)
    other_voter = _find_other_voter(tx, vote, ballot, reader) if ballot else None
    if ballot is None or other_voter is None:
        proxy_buttons = tuple(build_proxy_buttons(tx, vote, reader.id, l10n))
        own_ballot = render_ballot(tx, vote, unit, rank, ballot, l10n)
        return (*own_ballot, Actions(proxy_buttons)) if proxy_buttons else own_ballot
    elements = [
        l10n.paragraph(*describe_voting_for(vote.rule, unit, l10n)),
        _render_other_voters_ballot(vote, ballot, other_voter, l10n),
    ]
    if rank is Rank.ALTERNATE:
        elements.append(render_alternate_note(tx, vote, unit, l10n))
    return tuple(elements)


def _find_other_voter(tx: Transaction, vote: Vote, ballot: Ballot, reader: Member) -> Member | None:
    """Returns the member who cast the ballot, if that is a predecessor or anybody else but the reader.

    A predecessor is a member who no longer votes for the unit with the ballot's rank. Returns None for a
    ballot that the secretariat entered.
    """
    predecessor = facts.find_predecessor(tx, vote, ballot)
    # While the delegate is away, two members can vote with the same rank.
    if not ballot.is_recorded and ballot.member_id != reader.id:
        return tx.people.member(ballot.member_id)
    return predecessor


def _render_recusal(unit: Unit, l10n: Localizer) -> Text:
    return l10n.text(
        "{organisation} is recused from this vote because of a conflict of interest.", organisation=unit.name
    )


def _render_other_voters_ballot(vote: Vote, ballot: Ballot, other_voter: Member, l10n: Localizer) -> Text:
    if vote.rule.secrecy is not Secrecy.OPEN:
        return l10n.text(
            "{person} has already voted. Their vote will count unless you vote by {closes}.",
            Style.NOTICE,
            person=other_voter.name,
            closes=vote.closes_at,
        )
    return l10n.text(
        "{person} has already voted {choice}. Their vote will count unless you vote by {closes}.",
        Style.NOTICE,
        person=other_voter.name,
        choice=Strong(name_choice(vote.rule, ballot.choice, l10n)),
        closes=vote.closes_at,
    )


def render_ballot(
    tx: Transaction, vote: Vote, unit: Unit, rank: Rank, ballot: Ballot | None, l10n: Localizer
) -> tuple[Element, ...]:
    """Says for whom the reader votes, and shows the `ballot` that the caller has read, with its receipt."""
    elements: list[Element] = [l10n.paragraph(*describe_voting_for(vote.rule, unit, l10n))]
    if ballot is None:
        state = describe_representation(tx, vote, unit, l10n) or l10n.say("You have not voted yet.")
        elements.append(l10n.paragraph(*state))
    elif ballot.is_recorded and vote.rule.entered_in_room:
        elements.append(l10n.paragraph(*describe_entered_ballot(vote, ballot, l10n)))
    elif vote.rule.secrecy is Secrecy.OPEN:
        label = Strong(name_choice(vote.rule, ballot.choice, l10n))
        elements.append(l10n.text("You voted {choice} on {at}.", choice=label, at=ballot.cast_at))
    else:
        elements.append(l10n.text("Your vote was received on {at}.", at=ballot.cast_at))
    if ballot is not None:
        elements += receipts.render_receipt(ballot, l10n)
    if rank is Rank.ALTERNATE:
        elements.append(render_alternate_note(tx, vote, unit, l10n))
    return tuple(elements)


def render_alternate_note(tx: Transaction, vote: Vote, unit: Unit, l10n: Localizer) -> Text:
    """Tells an alternate whether their ballot counts."""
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
    """Renders an open vote for one voter, with the ballot that counts for their unit and the buttons."""
    if facts.is_unit_recused(tx, vote, unit):
        return l10n.card(
            name_question(vote.rule, l10n),
            _render_recusal(unit, l10n),
            build_details_button(vote, l10n),
        )
    ballot = facts.find_counting_ballot(tx, vote, unit)
    if ballot:
        state = describe_cast_ballot(tx, vote, unit, ballot, reader, l10n)
        change_deadline = describe_change_deadline(tx, vote, l10n)
    else:
        state = describe_not_voted(tx, vote, unit, l10n)
        change_deadline = ()
    card = render_vote_request(tx, vote, join_sentences(state, change_deadline), l10n, url)
    proxy_buttons = build_proxy_buttons(tx, vote, reader.id, l10n)
    return l10n.card(card.title, *card.body, *proxy_buttons) if proxy_buttons else card


def render_vote_request(tx: Transaction, vote: Vote, status: Spans, l10n: Localizer, url: str) -> Card:
    """Renders the question with the buttons to vote. `status` says what the reader's unit has done so far."""
    return l10n.card(
        name_question(vote.rule, l10n),
        *render_question_context(tx, vote, l10n, url),
        *render_seat_count(tx, vote, l10n),
        *render_option_line(tx, vote, l10n),
        l10n.paragraph(*join_sentences(describe_voters(tx, vote, l10n), status)),
        *build_ballot_buttons(tx, vote, l10n).buttons,
        build_details_button(vote, l10n),
    )


def describe_not_voted(tx: Transaction, vote: Vote, unit: Unit, l10n: Localizer) -> Spans:
    end = describe_deadline(tx, vote, l10n)
    if representation := describe_representation(tx, vote, unit, l10n):
        return representation
    if vote.rule.personal:
        return l10n.say("You have not voted yet. Voting is open until {at}.", at=end)
    return l10n.say(
        "{organisation} has not voted yet. Voting is open until {at}.", organisation=Strong(unit.name), at=end
    )


def describe_cast_ballot(
    tx: Transaction, vote: Vote, unit: Unit, ballot: Ballot, reader: Member, l10n: Localizer
) -> Spans:
    """Describes a ballot, as in “You voted Yes on behalf of Blue River.” A secret choice is left out."""
    if ballot.rank is Rank.ALTERNATE and (by_proxy := describe_representation(tx, vote, unit, l10n)):
        return by_proxy
    is_own = ballot.member_id == reader.id
    organisation = Strong(unit.name)
    if vote.rule.secrecy is not Secrecy.OPEN:
        if vote.rule.personal:
            return l10n.say("Your vote has been recorded.")
        if is_own:
            return l10n.say(
                "Your vote on behalf of {organisation} has been recorded.", organisation=organisation
            )
        return l10n.say("{organisation} has voted.", organisation=organisation)
    if ballot.is_recorded and vote.rule.entered_in_room:
        return describe_entered_ballot(vote, ballot, l10n)
    choice = Strong(name_choice(vote.rule, ballot.choice, l10n))
    if vote.rule.personal:
        return l10n.say("You voted {choice}.", choice=choice)
    if is_own:
        return l10n.say(
            "You voted {choice} on behalf of {organisation}.", choice=choice, organisation=organisation
        )
    person = tx.people.member(ballot.member_id).name if ballot.member_id else l10n.words("the secretariat")
    return l10n.say(
        "{person} voted {choice} on behalf of {organisation}.",
        person=person,
        choice=choice,
        organisation=organisation,
    )


def describe_entered_ballot(vote: Vote, ballot: Ballot, l10n: Localizer) -> Spans:
    choice = Strong(name_choice(vote.rule, ballot.choice, l10n))
    return l10n.say("The secretariat entered your ballot: {choice}.", choice=choice)


def render_counting_ballot(tx: Transaction, vote: Vote, member: Member, l10n: Localizer) -> list[Text]:
    """Renders one sentence about the ballot that counts for the member's unit, if there is one."""
    unit_and_rank = tx.voters.find_unit_of(vote, member.id)
    if unit_and_rank is None:
        return []
    unit, _ = unit_and_rank
    ballot = facts.find_counting_ballot(tx, vote, unit)
    if ballot is None:
        return []
    return [l10n.paragraph(*describe_cast_ballot(tx, vote, unit, ballot, member, l10n))]

"""Private messages that ask chairs, leads and the secretariat to act in a vote."""

from __future__ import annotations

from bot.domain.counting.motion import NO, YES
from bot.domain.people.delegations import Rank
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import ASKED, Prompt
from bot.domain.votes.history import (
    WITHOUT_RESULT,
    Step,
    StepKind,
    awaits_chair,
    awaits_lot,
    find_challenge_deadline,
    list_open_challenges,
)
from bot.domain.votes.quorum import Past, list_usual_voters
from bot.domain.votes.votes import COUNTED_STATES, Vote, VoteState
from bot.facts import votes as facts
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Element, Style, Text
from bot.votes.cards import history, votes
from bot.votes.cards.notices import render_with_state
from bot.votes.cards.questions import name_question, render_news
from bot.votes.officers import is_among, list_chairs, list_judges, list_lot_drawers, list_openers


def render_tie(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or not awaits_chair(vote) or not is_among(member, list_chairs(tx, vote.group_id)):
        return None
    choices = (
        Button(l10n.name("choice", key).capitalize(), "tiebreak", (str(vote.id), key)) for key in (YES, NO)
    )
    title = l10n.words("Tie: you decide, vote {number}", number=vote.id)
    return render_with_state(tx, vote, l10n, title, *choices)


def render_lot(tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or not awaits_lot(vote) or not is_among(member, list_lot_drawers(tx, vote)):
        return None
    button = l10n.button("Enter a number", "lot", str(vote.id), style=Style.PRIMARY)
    title = l10n.words("A lot decides: your number, vote {number}", number=vote.id)
    return render_with_state(tx, vote, l10n, title, button)


def render_no_result(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or vote.result not in WITHOUT_RESULT or tx.vote_history.rerun_as(vote.id) is not None:
        return None
    title = l10n.words("No result: vote {number}", number=vote.id)
    buttons = [l10n.button("See result", "result", str(vote.id))]
    if prompt.data == ASKED and is_among(member, list_openers(tx, vote)):
        buttons.insert(0, l10n.button("Run it again", "rerun", str(vote.id), style=Style.PRIMARY))
    return render_with_state(tx, vote, l10n, title, _render_outcome(tx, vote, l10n), *buttons)


def render_certify(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or not facts.is_ready_to_certify(tx, vote):
        return None
    button = l10n.button("Make it final", "certify", str(vote.id), style=Style.PRIMARY)
    title = l10n.words("Result to make final: vote {number}", number=vote.id)
    return render_with_state(tx, vote, l10n, title, _render_outcome(tx, vote, l10n), button)


def render_challenge(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    waiting = list_open_challenges(tx.vote_history.steps(prompt.subject_id)) if vote else ()
    if vote is None or not waiting:
        return None
    ruling = (
        l10n.button("Accept the challenge", "ruling", str(vote.id), "upheld"),
        l10n.button("Reject the challenge", "ruling", str(vote.id), "dismissed"),
    )
    is_asked = prompt.data == ASKED and is_among(member, list_judges(tx, vote))
    buttons = (*(ruling if is_asked else ()), l10n.button("See result", "result", str(vote.id)))
    title = l10n.words("The result of vote {number} is challenged", number=vote.id)
    reasons = [_render_challenge_reason(tx, vote, step, l10n) for step in waiting]
    return render_with_state(tx, vote, l10n, title, *reasons, *buttons)


def _render_challenge_reason(tx: Transaction, vote: Vote, step: Step, l10n: Localizer) -> Text:
    unit = tx.rolls.get_unit(vote.id, step.unit)
    name = unit.name if unit else step.unit
    return l10n.text("{organisation}: {reason}", Style.NOTICE, organisation=name, reason=step.reason)


def render_suspended(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or vote.state is not VoteState.SUSPENDED or not is_among(member, list_openers(tx, vote)):
        return None
    buttons = (
        l10n.button("Let it go on", "resume", str(vote.id)),
        l10n.button("Cancel a vote", "void", str(vote.id)),
    )
    hint = l10n.text(
        "Let it go on if people have time until {at} to vote again. Otherwise cancel it and run it again.",
        at=vote.closes_at,
    )
    title = l10n.words("You decide whether vote {number} goes on", number=vote.id)
    return render_with_state(tx, vote, l10n, title, history.render_restored(tx, l10n), hint, *buttons)


def _render_outcome(tx: Transaction, vote: Vote, l10n: Localizer) -> Element:
    """The result without its chart."""
    return votes.render_outcome(tx, vote, l10n)[0]


def render_suggestion(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or vote.state is not VoteState.DRAFT or vote.mover_id != member.id:
        return None
    drafted = next(step for step in tx.vote_history.steps(vote.id) if step.kind is StepKind.DRAFTED)
    if drafted.member_id is None or not is_among(member, list_openers(tx, vote)):
        return None
    person = tx.people.member(drafted.member_id).name
    return l10n.card(
        name_question(vote.rule, l10n),
        l10n.text(
            "{person} suggests this vote for {group}.", person=person, group=tx.groups.get(vote.group_id)
        ),
        l10n.button("Prepare the vote", "drafts", str(vote.id), style=Style.PRIMARY),
        l10n.button("Discard", "discard", str(vote.id)),
    )


LOOKED_AT = 20
"""Number of past votes that show who usually votes."""


def render_forecast(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    """Warns the opener that votes are missing. Only the secretariat may know who has not voted."""
    vote = facts.find_open_vote(tx, prompt.subject_id)
    if vote is None or not (missing := facts.count_missing_ballots(tx, vote)):
        return None
    cast = tx.ballots.turnout(vote.id).cast
    likely = list_usual_voters(facts.list_silent_units(tx, vote), _list_past_votes(tx))
    usual = l10n.count(
        "Of those missing, {count} usually votes.", "Of those missing, {count} usually vote.", len(likely)
    )
    body: list[Element] = [
        l10n.text(
            "Vote {number} has {cast} of the {needed} votes it needs. Closes {at}.",
            needed=cast + missing,
            number=vote.id,
            cast=cast,
            at=vote.closes_at,
        ),
        l10n.paragraph(*usual) if likely else l10n.text("Ask those who have not voted.", Style.NOTICE),
    ]
    if likely and "secretary" in member.community_roles:
        names = ", ".join(unit.name for unit in likely)
        body.append(l10n.text("Usually voting: {names}.", names=names))
    if 0 < len(likely) < missing:
        body.append(l10n.text("That is not enough. Contact the others too.", Style.NOTICE))
    title = l10n.words("Quorum at half-time: vote {number}", number=vote.id)
    buttons = [l10n.button("Details", "vote", str(vote.id))]
    if is_among(member, list_openers(tx, vote)):
        buttons.append(l10n.button("Extend the vote", "extend", str(vote.id)))
    return render_news(vote, title, l10n, *body, *buttons)


def _list_past_votes(tx: Transaction) -> list[Past]:
    closed = tx.votes.list_in_state(states=COUNTED_STATES, limit=LOOKED_AT, latest=True)
    return [(frozenset(vote.rule.units), tx.ballots.units_that_voted(vote.id)) for vote in closed]


def render_key_lost(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    """Tells the secretariat that a sealed vote is void, and whom to ask."""
    vote = tx.votes.get(prompt.subject_id)
    if vote is None:
        return None
    title = l10n.words("Vote {number} is cancelled", number=vote.id)
    remedy = l10n.text(
        "Ask the operator where the key went: every server needs the same keys folder, and "
        "nothing may tidy it up. Then have the vote run again."
    )
    return render_news(vote, title, l10n, votes.render_lost_key(l10n), remedy)


def render_not_opened(
    tx: Transaction, prompt: Prompt, member: Member, l10n: Localizer, _url: str
) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or vote.state is not VoteState.DRAFT or not is_among(member, list_openers(tx, vote)):
        return None
    return l10n.card(
        l10n.words("I could not open vote {number}", number=vote.id),
        l10n.paragraph(name_question(vote.rule, l10n)),
        l10n.text("Open it yourself. If it still cannot open, I tell you why."),
        l10n.button("See the draft", *facts.find_draft_command(tx, vote), style=Style.PRIMARY),
    )


def offer_challenge(tx: Transaction, vote: Vote, member_id: int, l10n: Localizer) -> tuple[Actions, ...]:
    """The button for a delegate in a vote whose result can be challenged now."""
    if not (vote.rule.certified and vote.rule.challenge):
        return ()
    until = find_challenge_deadline(vote, tx.vote_history.steps(vote.id))
    acting = tx.voters.find_unit_of(vote, member_id) if until and tx.now < until else None
    if acting is None or acting[1] is not Rank.DELEGATE:
        return ()
    return (Actions((l10n.button("Challenge it", "challenge", str(vote.id), form=True),)),)

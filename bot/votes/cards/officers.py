"""Prompts for chairs and the secretariat, and notices about their decisions."""

from __future__ import annotations

from bot.domain.counting.motion import NO, YES
from bot.domain.expecting import expect
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import ASKED, Prompt
from bot.domain.votes import history as rules
from bot.domain.votes.votes import Vote, VoteState
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Button, Card, Element, Style, Text
from bot.votes.cards import history, votes


def render_tie(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or not rules.awaits_chair(vote):
        return None
    choices = (
        Button(speech.name("choice", key).capitalize(), "tiebreak", (str(vote.id), key)) for key in (YES, NO)
    )
    title = speech.words("Tie: you decide, vote {number}", number=vote.id)
    return _card(tx, vote, speech, title, *choices)


def render_lot(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or not rules.awaits_lot(vote):
        return None
    button = speech.button("Enter a number", "lot", str(vote.id), style=Style.PRIMARY)
    title = speech.words("A lot decides: your number, vote {number}", number=vote.id)
    return _card(tx, vote, speech, title, button)


def render_no_result(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if (
        vote is None
        or vote.result not in rules.WITHOUT_RESULT
        or tx.vote_history.rerun_as(vote.id) is not None
    ):
        return None
    title = speech.words("No result: vote {number}", number=vote.id)
    buttons = [speech.button("See result", "result", str(vote.id))]
    if prompt.unit == ASKED and rules.may_run_again(
        vote, is_rerun=tx.vote_history.rerun_of(vote.id) is not None
    ):
        buttons.insert(0, speech.button("Run it again", "rerun", str(vote.id), style=Style.PRIMARY))
    return _card(tx, vote, speech, title, _words(tx, vote, speech), *buttons)


def render_certify(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if (
        vote is None
        or rules.certificate_state(vote, tx.vote_history.steps(vote.id), tx.now)
        is not rules.Certificate.READY
    ):
        return None
    button = speech.button("Make it final", "certify", str(vote.id), style=Style.PRIMARY)
    title = speech.words("Result to make final: vote {number}", number=vote.id)
    return _card(tx, vote, speech, title, _words(tx, vote, speech), button)


def render_challenge(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    waiting = rules.open_challenges(tx.vote_history.steps(prompt.subject_id)) if vote else ()
    if vote is None or not waiting:
        return None
    ruling = (
        speech.button("Accept the challenge", "ruling", str(vote.id), "upheld"),
        speech.button("Reject the challenge", "ruling", str(vote.id), "dismissed"),
    )
    buttons = (*(ruling if prompt.unit == ASKED else ()), speech.button("See result", "result", str(vote.id)))
    title = speech.words("The result of vote {number} is challenged", number=vote.id)
    reasons = [_challenge_reason(tx, vote, step, speech) for step in waiting]
    return _card(tx, vote, speech, title, *reasons, *buttons)


def _challenge_reason(tx: Transaction, vote: Vote, step: rules.Step, speech: Speech) -> Text:
    unit = tx.rolls.get_unit(vote.id, step.unit)
    name = unit.name if unit else step.unit
    return speech.text("{organisation}: {reason}", Style.NOTICE, organisation=name, reason=step.reason)


def render_ruling(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None:
        return None
    step = expect(rules.last_step(tx.vote_history.steps(vote.id), rules.RULINGS))
    upheld = step.kind is rules.StepKind.UPHELD
    title = (
        speech.words("Challenge accepted: vote {number} is cancelled", number=vote.id)
        if upheld
        else speech.words("Challenge rejected: vote {number}", number=vote.id)
    )
    reason = speech.text("Reason: {reason}", Style.NOTICE, reason=step.reason)
    button = speech.button("See the vote", "vote", str(vote.id))
    return _card(tx, vote, speech, title, reason, button)


def render_voided(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or vote.state is not VoteState.VOID:
        return None
    title = speech.words("Vote {number} is cancelled", number=vote.id)
    hint = speech.text("Your vote does not count. If it is run again, I ask you again.")
    button = speech.button("See the vote", "vote", str(vote.id))
    return _card(tx, vote, speech, title, hint, button)


def render_suspended(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or vote.state is not VoteState.SUSPENDED:
        return None
    buttons = (
        speech.button("Let it go on", "resume", str(vote.id)),
        speech.button("Cancel a vote", "void", str(vote.id)),
    )
    hint = speech.text(
        "Let it go on if people have time until {at} to vote again. Otherwise cancel it and run it again.",
        at=vote.closes_at,
    )
    title = speech.words("You decide whether vote {number} goes on", number=vote.id)
    return _card(tx, vote, speech, title, history.restored_notice(tx, speech), hint, *buttons)


def render_resumed(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or vote.state is not VoteState.OPEN:
        return None
    hint = speech.text("Check that your vote is there. If not, vote again until {at}.", at=vote.closes_at)
    button = speech.button("See the vote", "vote", str(vote.id), style=Style.PRIMARY)
    title = speech.words("Vote {number} goes on: check your vote", number=vote.id)
    return _card(tx, vote, speech, title, history.restored_notice(tx, speech), hint, button)


def render_recorded(tx: Transaction, prompt: Prompt, _: Member, speech: Speech) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or vote.state is not VoteState.OPEN:
        return None
    title = speech.words("The secretariat recorded your vote: vote {number}", number=vote.id)
    line = speech.text(
        "It follows your organisation’s written instruction. You can change it until {at}.", at=vote.closes_at
    )
    button = speech.button("See the vote", "vote", str(vote.id))
    return _card(tx, vote, speech, title, line, button)


def _words(tx: Transaction, vote: Vote, speech: Speech) -> Element:
    """The result without its chart."""
    return votes.render_outcome(tx, vote, speech)[0]


def _card(tx: Transaction, vote: Vote, speech: Speech, title: str, *body: Element | Button) -> Card:
    return votes.render_news(vote, title, speech, *body, *history.render_state(tx, vote, speech))

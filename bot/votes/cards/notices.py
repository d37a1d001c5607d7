"""Private messages that tell voters and authors what has happened in a vote."""

from __future__ import annotations

from bot.domain.expecting import expect
from bot.domain.people.people import Member
from bot.domain.profiles import Kind
from bot.domain.prompts.prompts import Prompt
from bot.domain.votes.consensus import follows_outage
from bot.domain.votes.history import RULINGS, StepKind, find_last_step
from bot.domain.votes.remarks import is_discussed
from bot.domain.votes.stamps import stamp_number
from bot.domain.votes.votes import COUNTED_STATES, LIVE_STATES, Vote, VoteState
from bot.facts import votes as facts
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Element, Strong, Style
from bot.votes.cards import history, own_ballots, questions, votes
from bot.votes.cards.ballots import build_ballot_buttons
from bot.votes.cards.consensus import render_second_deadline, render_stopped_clock
from bot.votes.cards.questions import build_details_button, name_question
from bot.votes.cards.remarks import name_author, quote_doubt
from bot.votes.cards.results import say_outcome
from bot.votes.cards.withdrawals import render_withdrawn


def render_reserve(tx: Transaction, prompt: Prompt, member: Member, speech: Speech, url: str) -> Card | None:
    """Tells a delegate that the alternate has voted, and whose vote counts."""
    vote = facts.find_open_vote(tx, prompt.subject_id)
    acting = facts.find_casting_unit(tx, vote, member.id) if vote else None
    if vote is None or acting is None:
        return None
    organisation = Strong(acting[0].name)
    own = facts.find_own_ballot(tx, vote, *acting)
    body: tuple[Element | Button, ...]
    if own and own.member_id == member.id:
        counts = speech.text(
            "The alternate of {organisation} has voted. Your own vote counts.", organisation=organisation
        )
        body = (counts, speech.button("Change", "change", stamp_number(vote)))
    else:
        replaces = speech.text(
            "The alternate of {organisation} has voted. Your vote replaces that one if you vote until {at}.",
            organisation=organisation,
            at=vote.closes_at,
        )
        body = (replaces, build_ballot_buttons(tx, vote, speech))
    title = speech.words("Your alternate has voted: vote {number}", number=vote.id)
    question = questions.render_question(tx, vote, speech, url)[1:]
    return questions.render_news(vote, title, speech, *question, *body)


def render_extension(
    tx: Transaction, prompt: Prompt, member: Member, speech: Speech, url: str
) -> Card | None:
    vote = facts.find_open_vote(tx, prompt.subject_id)
    steps = facts.list_extensions(tx, vote) if vote else ()
    if vote is None or not steps:
        return None
    step = steps[int(prompt.unit or 0) - 1]  # without its number, the latest
    if follows_outage(step):
        return render_second_deadline(tx, vote, member, speech)
    if facts.find_call(tx, vote).objections:
        return None
    acting = tx.voters.find_unit_of(vote, member.id)
    silent = acting is not None and facts.find_silent_unit(tx, vote, acting[0].id) is not None
    see = speech.button("Details", "vote", str(vote.id))
    return questions.render_news(
        vote,
        speech.words("Vote {number} closes later", number=vote.id),
        speech,
        speech.text("It now closes {at}.", at=vote.closes_at),
        speech.text("Reason: {reason}", Style.MUTED, reason=step.reason),
        *questions.render_question(tx, vote, speech, url)[1:],
        *(own_ballots.render_own_ballot(tx, vote, *acting, member, speech) if acting else ()),
        *render_withdrawn(tx, vote, speech),
        *(build_ballot_buttons(tx, vote, speech).buttons if silent else (see,)),
    )


def render_missed_close(
    tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str
) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or not vote.was_counted_late:
        return None
    title = speech.words("Vote {number} closed while I was out of service", number=vote.id)
    line = speech.text("It closed {at}. No vote of yours had arrived.", at=vote.ended_at)
    see = speech.button("See result", "result", str(vote.id))
    return questions.render_news(vote, title, speech, line, see)


def render_ruling(tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None:
        return None
    step = expect(find_last_step(tx.vote_history.steps(vote.id), RULINGS))
    upheld = step.kind is StepKind.UPHELD
    title = (
        speech.words("Challenge accepted: vote {number} is cancelled", number=vote.id)
        if upheld
        else speech.words("Challenge rejected: vote {number}", number=vote.id)
    )
    # The state of a cancelled vote gives the reason.
    reason = () if upheld else (speech.text("Reason: {reason}", Style.NOTICE, reason=step.reason),)
    button = speech.button("Details", "vote", str(vote.id))
    return render_with_state(tx, vote, speech, title, *reason, button)


def render_voided(tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or vote.state is not VoteState.VOID:
        return None
    title = speech.words("Vote {number} is cancelled", number=vote.id)
    hint = speech.text("No vote in it counts. If it is run again, I ask the voters again.")
    button = speech.button("Details", "vote", str(vote.id))
    return render_with_state(tx, vote, speech, title, hint, button)


def render_resumed(
    tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str
) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or vote.state is not VoteState.OPEN:
        return None
    hint = speech.text("Check that your vote is there. If not, vote again until {at}.", at=vote.closes_at)
    button = speech.button("Details", "vote", str(vote.id), style=Style.PRIMARY)
    title = speech.words("Vote {number} goes on: check your vote", number=vote.id)
    return render_with_state(tx, vote, speech, title, history.render_restored(tx, speech), hint, button)


def render_recorded(
    tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str
) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    if vote is None or vote.state is not VoteState.OPEN:
        return None
    title = speech.words("The secretariat recorded your vote: vote {number}", number=vote.id)
    line = speech.text(
        "It follows your organisation’s written instruction. You can change it until {at}.", at=vote.closes_at
    )
    button = speech.button("Details", "vote", str(vote.id))
    return render_with_state(tx, vote, speech, title, line, button)


def render_with_state(
    tx: Transaction, vote: Vote, speech: Speech, title: str, *body: Element | Button
) -> Card:
    return questions.render_news(vote, title, speech, *body, *history.render_state(tx, vote, speech))


def render_vote_over(
    tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str
) -> Card | None:
    """The question and the state of a vote, once a message about it has nothing else to say."""
    vote = tx.votes.get(prompt.subject_id)
    if vote is None:
        return None
    details = build_details_button(vote, speech) if vote.opened_at else None
    return speech.card(name_question(vote.rule, speech), *_render_fate(tx, vote, speech), details)


def _render_fate(tx: Transaction, vote: Vote, speech: Speech) -> list[Element]:
    """It has no turnout, so that a ballot does not change everybody's message."""
    if vote.state in COUNTED_STATES:
        return [speech.paragraph(*say_outcome(tx, vote, speech))]
    if vote.state is VoteState.VOID:
        return [speech.text("Cancelled.")]
    if vote.state is VoteState.SUSPENDED:
        return history.render_suspended(tx, vote, speech)
    if vote.state is not VoteState.OPEN:
        return votes.render_unopened(vote, speech)
    call = facts.find_call(tx, vote) if vote.rule.kind is Kind.CONSENSUS else None
    if call and call.objections:
        return [render_stopped_clock(call, speech)]
    ends_at = call.ends_at if call else vote.closes_at
    return [speech.text("It needs nothing from you now, and closes {at}.", at=ends_at)]


def render_doubt(tx: Transaction, prompt: Prompt, member: Member, speech: Speech, _url: str) -> Card | None:
    vote = tx.votes.get(prompt.subject_id)
    remark = tx.remarks.get(int(prompt.unit))
    if vote is None or remark is None or not remark.stands or not is_discussed(vote):
        return None
    buttons = [speech.button("Write an answer", "comment", stamp_number(vote), form=True)]
    if vote.state in LIVE_STATES and facts.find_opener(tx, vote) == member.id:
        cancel = speech.words("Cancel the vote")
        buttons.append(Button(cancel, "void", (str(vote.id),), Style.DANGER, form=True))
    return questions.render_news(
        vote,
        speech.words("Question unclear: vote {number}", number=vote.id),
        speech,
        speech.text(
            "{person}: “{text}”", person=Strong(name_author(tx, remark)), text=quote_doubt(remark, speech)
        ),
        Actions(tuple(buttons)),
    )


def render_hidden(tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str) -> Card | None:
    remark = tx.remarks.get(int(prompt.unit))
    if remark is None or not remark.hidden or remark.withdrawn_at:
        return None
    edit = speech.button("Edit", "reword", str(remark.id), form=True)
    return speech.card(
        speech.words("Your text is hidden: vote {number}", number=prompt.subject_id),
        speech.text("Hidden by the secretariat: {reason}", reason=remark.hidden),
        speech.prose(remark.markdown),
        Actions((edit,)),
    )

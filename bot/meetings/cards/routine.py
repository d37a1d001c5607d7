"""The notice that Plenary will make results final or publish minutes, and what it says afterwards."""

from __future__ import annotations

from bot.domain.meetings.routine import Routine
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.domain.votes.history import is_final
from bot.domain.votes.votes import COUNTED_STATES, Result, Vote
from bot.facts.meetings import read_meeting
from bot.facts.routine import is_announced
from bot.facts.votes import read_vote
from bot.minutes.cards.minutes import link_public_edition
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Actions, Button, Card, Text
from bot.votes.cards.questions import render_vote_line, say_numbered_question

MOST_RESULTS = 8
"""In one message, so that its button can name them all."""


def _list_votes(tx: Transaction, prompt: Prompt) -> list[Vote]:
    return [read_vote(tx, int(number)) for number in (prompt.data or str(prompt.subject_id)).split(",")]


def _build_result_buttons(votes: list[Vote], l10n: Localizer) -> Actions | Button:
    if len(votes) == 1:
        return l10n.button("See result", "result", str(votes[0].id))
    buttons = (
        Button(l10n.words("Vote {number}", number=vote.id), "result", (str(vote.id),)) for vote in votes
    )
    return Actions(tuple(buttons), l10n.words("See the results"))


def _render_result(vote: Vote, l10n: Localizer) -> Text:
    if vote.rule.endorses and not vote.rule.withdraws and vote.result is Result.PASSED:
        return render_vote_line(vote, l10n.say("It is then endorsed."), l10n)
    return l10n.paragraph(*say_numbered_question(vote, l10n))


def render_final_notice(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    votes = [vote for vote in _list_votes(tx, prompt) if is_announced(tx, Routine.FINAL, vote.id)]
    if not votes:
        return None
    count = len(votes)
    numbers = ",".join(str(vote.id) for vote in votes)
    return l10n.card(
        l10n.count_words(
            "Tomorrow I make {count} result final", "Tomorrow I make {count} results final", count
        ),
        l10n.text("There has been no challenge."),
        *(_render_result(vote, l10n) for vote in votes),
        l10n.button("Wait for me", "hold-step", Routine.FINAL.value, numbers),
        _build_result_buttons(votes, l10n),
    )


def render_results_over(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    votes = [vote for vote in _list_votes(tx, prompt) if vote.state in COUNTED_STATES]
    if not votes:
        return None
    settled = l10n.say("Nothing is left to do.")
    left = l10n.say("The secretariat makes the result final.")
    lines = (render_vote_line(vote, settled if is_final(vote) else left, l10n) for vote in votes)
    return l10n.card(l10n.words("Results"), *lines, _build_result_buttons(votes, l10n))


def render_publish_notice(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, url: str
) -> Card | None:
    if not is_announced(tx, Routine.PUBLISH, prompt.subject_id):
        return None
    number = str(prompt.subject_id)
    return l10n.card(
        l10n.words("Tomorrow I publish the minutes: {meeting}", meeting=read_meeting(tx, prompt.subject_id)),
        l10n.text("They are agreed. Once published, they can no longer change."),
        link_public_edition(prompt.subject_id, l10n, url),
        l10n.button("Wait for me", "hold-step", Routine.PUBLISH.value, number),
        l10n.button("Read the minutes", "note", number),
    )

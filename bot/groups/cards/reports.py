"""A group's report, and the facts that Plenary adds to it."""

from __future__ import annotations

from collections.abc import Iterator

from bot.domain.community import choose_name
from bot.domain.groups.publications import ReportState
from bot.facts.reports import GroupFacts
from bot.phrases import Speech, marked
from bot.ports import Transaction
from bot.views import Link, Spans
from bot.votes.cards.results import outcome_line
from bot.votes.cards.votes import question_title

_STATES = {
    ReportState.ON_TRACK: marked("On track"),
    ReportState.NEEDS_HELP: marked("Needs help"),
    ReportState.STALLED: marked("Stalled"),
}


def name_state(state: ReportState, speech: Speech) -> str:
    return speech.words(_STATES[state])


def describe_facts(tx: Transaction, facts: GroupFacts, speech: Speech, url: str) -> Iterator[Spans]:
    """One line for each thing that a group has done, or is late with."""
    for output in facts.outputs:
        address = output.latest.url
        yield speech.say("Published: {title}", title=Link(output.title, address) if address else output.title)
    for vote in facts.decisions:
        question = Link(question_title(vote.rule, speech), f"{url}/votes/{vote.id}")
        yield (*speech.say("Decided: {question}", question=question), " · ", *outcome_line(tx, vote, speech))
    if facts.joined:
        yield speech.count(
            "{count} organisation joined, {all} in all",
            "{count} organisations joined, {all} in all",
            facts.joined,
            all=facts.taking_part,
        )
    if facts.calls:
        yield speech.count("{count} call", "{count} calls", facts.calls)
    for late in facts.late:
        yield speech.say(
            "Late since {day}: {title}", day=late.due, title=choose_name(late.titles, speech.language)
        )

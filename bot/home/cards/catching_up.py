"""A short list of what is new for a member."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import datetime
from textwrap import shorten
from typing import TypeVar

from bot.domain.groups.publications import Update
from bot.domain.meetings.agenda import ActionPoint, Entry
from bot.domain.meetings.meetings import Move
from bot.domain.people.people import Member
from bot.domain.votes.votes import Vote
from bot.facts.people import collect_news
from bot.meetings.cards import decisions
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Card, Element, Spans, Strong, Style, plain
from bot.votes.cards import votes
from bot.votes.cards.results import outcome_name

T = TypeVar("T")

MOST = 5
"""Most lines under a heading."""
LONGEST = 140
"""Longest text, in code points."""


def render_news(tx: Transaction, member: Member, at: datetime, speech: Speech) -> Card:
    body = news(tx, member, at, speech) or [speech.text("Nothing new.")]
    return speech.card(
        speech.words("What is new"),
        speech.text("Since {at}.", Style.MUTED, at=at),
        *body,
        speech.button("See votes", "votes"),
        speech.button("Read updates", "updates"),
        speech.button("Decisions", "decisions"),
        speech.button("Actions", "actions"),
    )


def news(tx: Transaction, member: Member, at: datetime, speech: Speech) -> list[Element]:
    found = collect_news(tx, member, at)
    return [
        *_render_list(
            speech.words("New date for the meeting"),
            found.moves,
            lambda one: _describe_move(tx, one, speech),
            speech,
        ),
        *_render_list(
            speech.words("Votes opened"),
            found.opened,
            lambda one: (*_name_vote(one, speech), " — ", *votes.closing_words(tx, one, speech)),
            speech,
        ),
        *_render_list(
            speech.words("Votes closed"), found.closed, lambda one: _describe_closed(one, speech), speech
        ),
        *_render_list(speech.words("Decisions of the room"), found.decisions, _describe_decision, speech),
        *_render_list(
            speech.words("Actions given or done"),
            found.actions,
            lambda one: _describe_action(tx, one, speech),
            speech,
        ),
        *_render_list(
            speech.words("Updates"), found.updates, lambda one: _describe_update(tx, one, speech), speech
        ),
    ]


def _render_list(
    heading: str, found: Sequence[T], said: Callable[[T], Spans], speech: Speech
) -> list[Element]:
    if not found:
        return []
    body: list[Element] = [speech.paragraph(heading, style=Style.HEADING)]
    body += [speech.paragraph(*said(one)) for one in found[:MOST]]
    if len(found) > MOST:
        more = speech.count("{count} more.", "{count} more.", len(found) - MOST)
        body.append(speech.paragraph(*more, style=Style.MUTED))
    return body


def _describe_move(tx: Transaction, move: Move, speech: Speech) -> Spans:
    meeting = tx.meetings.get(move.meeting_id)
    return speech.say(
        "{meeting} was to begin {was}; now it begins {at}.",
        meeting=Strong(speech.title(meeting) if meeting else ""),
        was=move.was,
        at=move.becomes,
    )


def _describe_closed(vote: Vote, speech: Speech) -> Spans:
    said = outcome_name(vote.result, speech) if vote.result else ()
    return (*_name_vote(vote, speech), " — ", *said)


def _name_vote(vote: Vote, speech: Speech) -> Spans:
    return (_shorten(plain(votes.numbered_question(vote, speech))),)


def _describe_decision(decision: Entry) -> Spans:
    return (f"{decision.reference} ", _shorten(decision.text))


def _describe_action(tx: Transaction, action: ActionPoint, speech: Speech) -> Spans:
    name = tx.people.member(action.member_id).name
    said = (
        speech.say("{owner}, done {at}", owner=name, at=action.done_at)
        if action.done_at
        else speech.say("{owner}, until {at}", owner=name, at=action.due_at)
    )
    return (*decisions.name_action(action, speech, _shorten(action.text)), " — ", *said)


def _describe_update(tx: Transaction, update: Update, speech: Speech) -> Spans:
    group = tx.groups.get(update.group_id).name_in(speech.language)
    text = _shorten(speech.prose(update.markdown).words) or speech.words("Nothing to report.")
    return (f"{update.id}. ", Strong(group), speech.words(": "), text)


def _shorten(text: str) -> str:
    return shorten(text, LONGEST, placeholder=" …")

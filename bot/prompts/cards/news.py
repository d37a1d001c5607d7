"""Short lists of what is new: since a member's last visit, and in a group's week."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import datetime
from textwrap import shorten
from typing import TypeVar

from bot.domain.groups.updates import Update
from bot.domain.meetings.actions import ActionPoint
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.meetings import Move
from bot.domain.people.people import Member
from bot.domain.votes.votes import Vote
from bot.facts.meetings import read_meeting
from bot.facts.news import Week, collect_news
from bot.groups.cards.updates import name_source
from bot.meetings.cards.actions import name_action
from bot.meetings.cards.rescheduling import describe_moved
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Card, Element, Spans, Strong, Style, plain
from bot.votes.cards import questions, votes
from bot.votes.cards.endorsements import render_shared
from bot.votes.cards.results import name_outcome

T = TypeVar("T")
Describe = Callable[[Transaction, T, Speech], Spans]

MOST = 5
"""Most lines under a heading."""
LONGEST = 140
"""Longest text, in code points."""


def render_news(tx: Transaction, member: Member, at: datetime, speech: Speech) -> Card:
    body = render_news_lists(tx, member, at, speech) or [speech.text("Nothing new.")]
    return speech.card(
        speech.words("What is new"),
        speech.text("Since {at}.", Style.MUTED, at=at),
        *body,
        speech.button("See votes", "votes"),
        speech.button("Read updates", "updates"),
        speech.button("Decisions", "decisions"),
        speech.button("Actions", "actions"),
    )


def render_news_lists(tx: Transaction, member: Member, at: datetime, speech: Speech) -> list[Element]:
    new = collect_news(tx, member, at)

    def render(heading: str, entries: Sequence[T], describe: Describe[T]) -> list[Element]:
        lines = _render_lines(tx, entries, describe, speech)
        return [speech.paragraph(heading, style=Style.HEADING), *lines] if lines else []

    return [
        *render(speech.words("New date for the meeting"), new.moves, _describe_move),
        *render(speech.words("Votes opened"), new.opened, _describe_opened),
        *render(speech.words("Votes closed"), new.closed, _describe_closed),
        *render(speech.words("Decisions of the room"), new.decisions, _describe_decision),
        *render(speech.words("Actions given or done"), new.actions, _describe_action),
        *render(speech.words("Updates"), new.updates, _describe_update),
    ]


def render_week(tx: Transaction, week: Week, reader: Member, speech: Speech, *, is_lead: bool) -> Card | None:
    """What others have done in a group; None if nothing. Only leads hear of each person who joins."""
    updates = [update for update in week.updates if update.member_id != reader.id]
    joined = [held for held in week.joined if held.member_id != reader.id]
    new = {held.organisation_id for held in joined} - week.earlier - {reader.organisation_id}
    names = sorted(tx.organisations.get(organisation).name for organisation in new)
    if is_lead:
        names += [tx.people.member(held.member_id).name for held in joined if held.organisation_id not in new]
    # Voters have seen their request turn into the result, and people with only mail have got it by mail.
    is_mailed = bool(week.closed) and reader.id in tx.mailboxes.list_readers()
    closed = [vote for vote in week.closed if not is_mailed and not tx.voters.find_unit_of(vote, reader.id)]
    if not (updates or closed or names):
        return None
    have_joined = speech.count_text(
        "{names} has joined.",
        "{names} have joined.",
        len(names),
        names=speech.join_some(names[:MOST], len(names)),
    )
    return speech.card(
        speech.words("{group} this week", group=week.group),
        *_render_lines(tx, updates, _describe_posted, speech),
        *_render_lines(tx, closed, _describe_closed, speech),
        have_joined if names else None,
        *(render_shared(tx, speech) if updates or closed else ()),
        speech.button("Show the group", "show", week.group.slug),
        speech.button("Fewer messages", "fewer"),
    )


def _render_lines(
    tx: Transaction, entries: Sequence[T], describe: Describe[T], speech: Speech
) -> list[Element]:
    body: list[Element] = [speech.paragraph(*describe(tx, entry, speech)) for entry in entries[:MOST]]
    if len(entries) > MOST:
        body.append(speech.count_text("{count} more.", "{count} more.", len(entries) - MOST, Style.MUTED))
    return body


def _describe_move(tx: Transaction, move: Move, speech: Speech) -> Spans:
    title = speech.title(read_meeting(tx, move.meeting_id))
    return describe_moved(title, move.was, move.becomes, speech).spans


def _describe_opened(tx: Transaction, vote: Vote, speech: Speech) -> Spans:
    return (*_name_vote(vote, speech), " — ", *votes.say_closing(tx, vote, speech))


def _describe_closed(_: Transaction, vote: Vote, speech: Speech) -> Spans:
    outcome = name_outcome(vote.result, speech) if vote.result else ()
    return (*_name_vote(vote, speech), " — ", *outcome)


def _name_vote(vote: Vote, speech: Speech) -> Spans:
    return (_shorten(plain(questions.say_numbered_question(vote, speech))),)


def _describe_decision(_: Transaction, decision: Entry, __: Speech) -> Spans:
    return (f"{decision.reference} ", _shorten(decision.text))


def _describe_action(tx: Transaction, action: ActionPoint, speech: Speech) -> Spans:
    name = tx.people.member(action.member_id).name
    words = (
        speech.say("{owner}, done {at}", owner=name, at=action.done_at)
        if action.done_at
        else speech.say("{owner}, until {at}", owner=name, at=action.due_at)
    )
    return (*name_action(action, speech, _shorten(action.text)), " — ", *words)


def _describe_update(tx: Transaction, update: Update, speech: Speech) -> Spans:
    group = tx.groups.get(update.group_id).name_in(speech.language)
    text = _shorten(speech.prose(update.markdown).words) or speech.words("Nothing to report.")
    return (f"{update.id}. ", Strong(group), speech.words(": "), text)


def _describe_posted(tx: Transaction, update: Update, speech: Speech) -> Spans:
    source = name_source(tx, update, speech)
    return (Strong(source), speech.words(": "), _shorten(speech.prose(update.markdown).words))


def _shorten(text: str) -> str:
    return shorten(text, LONGEST, placeholder=" …")

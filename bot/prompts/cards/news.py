"""What is new: since a member's last visit, and in a group's week."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import datetime
from typing import TypeVar

from bot.domain.groups.outputs import Output
from bot.domain.meetings.actions import ActionPoint
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.meetings import Move
from bot.domain.people.people import Member
from bot.domain.prose import quote_plain
from bot.domain.votes.votes import Vote
from bot.facts.meetings import read_meeting
from bot.facts.news import News, Week, collect_news
from bot.facts.votes import GROUP_NOTICE
from bot.groups.cards.update_lists import render_news_of
from bot.meetings.cards.rescheduling import describe_moved
from bot.minutes.cards.actions import name_action
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Card, Element, Link, Spans, Style, plain
from bot.votes.cards import questions, votes
from bot.votes.cards.results import say_in_short

T = TypeVar("T")
Describe = Callable[[Transaction, T, Speech], Spans]

MOST = 5
"""Most lines under a heading."""
LONGEST = 140
"""Longest text of such a line, in code points."""
BELOW_LISTS = 5000
"""The room for updates in a message that also has these lines."""


def render_news(tx: Transaction, member: Member, at: datetime, speech: Speech) -> Card:
    new = collect_news(tx, member, at)
    body = render_news_lists(tx, new, speech) or [speech.text("Nothing new.")]
    return speech.card(
        speech.words(": ").join(filter(None, (speech.words("What is new"), _count_news(new, speech)))),
        speech.text("Since {at}.", Style.MUTED, at=at),
        *body,
        speech.button("See votes", "votes"),
        speech.button("Read updates", "updates"),
        speech.button("Decisions", "decisions"),
    )


def _count_news(new: News, speech: Speech) -> str:
    """“2 votes, 5 updates”."""
    votes = len({vote.id for vote in (*new.opened, *new.closed)})
    decisions = len(new.decisions)
    actions = len(new.actions)
    updates = len(new.updates)
    figures = (
        (votes, speech.count_words("{count} vote", "{count} votes", votes)),
        (decisions, speech.count_words("{count} decision", "{count} decisions", decisions)),
        (actions, speech.count_words("{count} action", "{count} actions", actions)),
        (updates, speech.count_words("{count} update", "{count} updates", updates)),
    )
    return ", ".join(words for count, words in figures if count)


def render_news_lists(tx: Transaction, new: News, speech: Speech) -> list[Element]:
    def render(heading: str, entries: Sequence[T], describe: Describe[T]) -> list[Element]:
        return add_heading(heading, _render_lines(tx, entries, describe, speech))

    def add_heading(heading: str, lines: Sequence[Element]) -> list[Element]:
        return [speech.paragraph(heading, style=Style.HEADING), *lines] if lines else []

    updates = render_news_of(tx, new.updates, speech, BELOW_LISTS)
    return [
        *render(speech.words("New date for the meeting"), new.moves, _describe_move),
        *render(speech.words("Votes opened"), new.opened, _describe_opened),
        *render(speech.words("Votes closed"), new.closed, _describe_closed),
        *render(speech.words("Decisions of the room"), new.decisions, _describe_decision),
        *render(speech.words("Actions given or done"), new.actions, _describe_action),
        *add_heading(speech.words("Updates"), updates),
    ]


def render_week(tx: Transaction, week: Week, reader: Member, speech: Speech, room: int) -> Card | None:
    """What others have done in a group; None if nothing."""
    updates = [update for update in week.updates if update.member_id != reader.id]
    outputs = [output for output in week.outputs if output.latest.member_id != reader.id]
    is_mailed = bool(week.closed) and reader.id in tx.mailboxes.list_readers()  # they get each result
    closed = [vote for vote in week.closed if not is_mailed and not _has_result(tx, vote, reader)]
    if not (updates or outputs or closed):
        return None
    title = speech.words("{group} this week", group=week.group)
    if updates:
        title += speech.words(": ") + speech.count_words("{count} update", "{count} updates", len(updates))
    return speech.card(
        title,
        *_render_lines(tx, outputs, _describe_output, speech),
        *_render_lines(tx, closed, _describe_closed, speech),
        *render_news_of(tx, updates, speech, room, week.group),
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


def _has_result(tx: Transaction, vote: Vote, reader: Member) -> bool:
    """Whether the reader's request or notice has turned into the result."""
    if tx.voters.find_unit_of(vote, reader.id):
        return True
    return reader.id in tx.messages.list_readers([GROUP_NOTICE], vote.id)


def _describe_opened(tx: Transaction, vote: Vote, speech: Speech) -> Spans:
    return (*_name_vote(vote, speech), " — ", *votes.say_closing(tx, vote, speech))


def _describe_closed(tx: Transaction, vote: Vote, speech: Speech) -> Spans:
    outcome = say_in_short(tx, vote, speech)
    if vote.rule.straw:
        return (_shorten(questions.name_question(vote.rule, speech), speech), " — ", *outcome)
    return (*_name_vote(vote, speech), " — ", *outcome)


def _name_vote(vote: Vote, speech: Speech) -> Spans:
    return (_shorten(plain(questions.say_numbered_question(vote, speech)), speech),)


def _describe_decision(_: Transaction, decision: Entry, speech: Speech) -> Spans:
    markdown = decision.text if decision.is_markdown(decision.version) else quote_plain(decision.text)
    return (f"{decision.reference} ", speech.prose(markdown).excerpt(LONGEST))


def _describe_action(tx: Transaction, action: ActionPoint, speech: Speech) -> Spans:
    name = tx.people.member(action.member_id).name
    words = (
        speech.say("{owner}, done {at}", owner=name, at=action.done_at)
        if action.done_at
        else speech.say("{owner}, until {at}", owner=name, at=action.due_at)
    )
    return (*name_action(action, speech, _shorten(action.text, speech)), " — ", *words)


def _describe_output(_: Transaction, output: Output, speech: Speech) -> Spans:
    address = output.latest.url
    return speech.say("Published: {title}", title=Link(output.title, address) if address else output.title)


def _shorten(words: str, speech: Speech) -> str:
    return speech.prose(quote_plain(words)).excerpt(LONGEST)

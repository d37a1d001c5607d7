"""The briefing in a message: its summary, the reader's own part, and the groups' reports."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from bot.domain.backgrounds import About
from bot.domain.community import choose_name
from bot.domain.groups.groups import Group
from bot.domain.groups.reports import TROUBLED
from bot.domain.groups.updates import Update
from bot.domain.meetings.meetings import Meeting
from bot.domain.people.people import Member
from bot.facts.briefing import list_news_for, list_nominating, list_presentations, list_votes_to_read
from bot.facts.meetings import is_signed_up
from bot.facts.reports import list_groups_without_report, list_reports
from bot.groups.cards.reports import name_state
from bot.groups.cards.updates import render_body
from bot.phrases import Speech
from bot.ports import Transaction
from bot.views import Card, Element, Link, Prose, Strong, Style, Text
from bot.votes.cards import endorsements
from bot.votes.cards.votes import question_title

MOST_NAMED = 3
"""Votes and groups that a summary names."""
MOST_GROUPS, MOST_UPDATES, ROOM = 10, 2, 2400
"""What fits into one message on every platform: groups, updates of each, and characters of all texts."""


def link_briefing(meeting: Meeting, speech: Speech, url: str) -> Text:
    return speech.paragraph(Link(speech.words("Read the briefing"), f"{url}/meetings/{meeting.id}/briefing"))


def render_summary(tx: Transaction, meeting: Meeting, speech: Speech) -> Iterator[Element]:
    """The briefing in a few lines. It always fits, because the texts are on the page."""
    if words := tx.backgrounds.get(About.MEETING, meeting.id).text:
        yield speech.prose(words).cut(lines=3, characters=300)
    yield from summarise(tx, meeting, speech)


def summarise(tx: Transaction, meeting: Meeting, speech: Speech) -> Iterator[Text]:
    """What the meeting decides, and which groups need its attention."""
    questions = [
        *(question_title(vote.rule, speech) for vote in list_votes_to_read(tx, meeting)),
        *(choose_name(election.question, speech.language) for election in list_nominating(tx, meeting)),
    ]
    if questions:
        named = " · ".join([*questions[:MOST_NAMED], "…"][: len(questions)])
        yield speech.count_text(
            "{count} vote: {questions}", "{count} votes: {questions}", len(questions), questions=named
        )
    reports = [report for report in list_reports(tx, meeting) if report.text]
    spans = speech.count("{count} report.", "{count} reports.", len(reports))
    for state in TROUBLED:
        if names := [tx.groups.get(r.group_id).name_in(speech.language) for r in reports if r.state is state]:
            groups = speech.join_some(names[:MOST_NAMED], len(names))
            spans += (" ", Strong(name_state(state, speech)), speech.words(": "), groups, ".")
    yield speech.paragraph(*spans) if reports else speech.text("No reports yet.")


def describe_tasks(tx: Transaction, meeting: Meeting, member: Member, speech: Speech) -> Iterator[Text]:
    """For whom a member votes at a meeting, and what they present."""
    for delegation in tx.delegations.of_member(member.id):
        organisation = tx.organisations.get(delegation.organisation_id)
        if (
            delegation.is_plenary_delegate
            and organisation.votes
            and is_signed_up(tx, meeting, organisation.id)
        ):
            yield speech.text("You vote for {organisation}.", organisation=Strong(organisation.name))
    for group, at in list_presentations(tx, meeting, member):
        if at:
            yield speech.text("You present the report of {group}: {at}.", group=group, at=at)
        else:
            yield speech.text("You present the report of {group}.", group=group)


def render_digest(tx: Transaction, meeting: Meeting, speech: Speech, url: str) -> Card:
    """The groups' part of the briefing. Long texts are shortened, so that the last group fits too."""
    shared: dict[Group, list[Update]] = {}
    for report in list_reports(tx, meeting):
        shared.setdefault(tx.groups.get(report.group_id), []).append(report)
    news, without = list_news_for(tx, meeting), list_groups_without_report(tx, meeting)
    shared |= {group: list(news[group.id]) for group in without if group.id in news and group not in shared}
    shown = list(shared)[:MOST_GROUPS]
    most = MOST_UPDATES if len(shown) <= MOST_GROUPS // 2 else 1
    room = ROOM // max(sum(len(shared[group][-most:]) for group in shown), 1)
    body: list[Element] = [
        link_briefing(meeting, speech, url),
        *endorsements.endorsed_mandates(tx, shown, speech, url),
    ]
    for group in shown:
        body += _render_group(tx, group, shared[group], speech, most, room)
    if more := [group.name_in(speech.language) for group in shared if group not in shown]:
        body.append(speech.text("Also in the briefing: {groups}", groups=_join_groups(more, speech)))
    if silent := [group.name_in(speech.language) for group in without if group not in shared]:
        body.append(speech.text("No updates yet: {groups}", Style.MUTED, groups=_join_groups(silent, speech)))
    title = speech.words("Updates for {meeting}", meeting=meeting)
    return speech.card(title, *body, endorsements.not_endorsed(speech))


def _join_groups(names: Sequence[str], speech: Speech) -> str:
    return speech.join_some(names[: 2 * MOST_GROUPS], len(names))


def _render_group(
    tx: Transaction, group: Group, updates: Sequence[Update], speech: Speech, most: int, room: int
) -> Iterator[Element]:
    state = updates[-1].state
    name = group.name_in(speech.language)
    yield speech.paragraph(f"{name} · {name_state(state, speech)}" if state else name, style=Style.HEADING)
    for update in updates[-most:]:
        for part in render_body(tx, replace(update, links=(), request=""), speech):
            yield part.cut(lines=6, characters=room) if isinstance(part, Prose) else part
    if earlier := len(updates[:-most]):
        more = speech.count_words("and {count} earlier update", "and {count} earlier updates", earlier)
        yield speech.paragraph(more, style=Style.MUTED)

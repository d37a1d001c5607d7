"""The briefing as a message or mail: its summary, the reader's own part, and the groups' reports."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from bot.domain.backgrounds import BackgroundSubject
from bot.domain.groups.groups import Group
from bot.domain.groups.updates import Update
from bot.domain.instants import to_local
from bot.domain.meetings.agenda import can_be_edited
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.people.people import Member
from bot.domain.prose import ProseLine, Run
from bot.facts.agenda import list_agenda_items
from bot.facts.briefing import list_meeting_updates, list_presentations
from bot.facts.calendar_buttons import add_to_calendar_button
from bot.facts.item_votes import predict_room_minutes
from bot.facts.meetings import find_own_answer, is_signed_up
from bot.facts.reports import list_groups_without_report, list_reports
from bot.groups.cards.reports import name_report_state, render_figures
from bot.groups.cards.updates import render_author_and_content
from bot.meetings.cards.briefing import name_slot, summarise
from bot.meetings.cards.sign_ups import describe_own_answer
from bot.meetings.cards.whereabouts import describe_when_and_where
from bot.minutes.cards.item_names import name_item
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import (
    Button,
    Card,
    Element,
    Link,
    Moment,
    Prose,
    Strong,
    Style,
    Text,
    join_sentences,
    link_button,
)
from bot.votes.cards import endorsements

LONGEST_TITLE = 45
"""Characters of an item's title within a sentence."""
MOST_GROUPS, MOST_UPDATES, ROOM = 10, 2, 2400
"""What fits into one message on every platform: groups, updates of each, and characters of all texts."""
OPENING_LINES, OPENING = 6, 400
"""Lines and characters of each report that a mail shows."""
_JOINS_AND_VOTES = {
    Attendance.IN: gettext_noop("You are attending in person and will vote for {organisation}."),
    Attendance.ONLINE: gettext_noop("You are attending online and will vote for {organisation}."),
}


def _render_summary(
    tx: Transaction,
    meeting: Meeting,
    l10n: Localizer,
    sent_at: datetime | None = None,
    *,
    is_mail: bool = False,
) -> Iterator[Element]:
    """The briefing in a few lines. Only a mail has room for all the words of the secretariat."""
    if words := tx.backgrounds.get(BackgroundSubject.MEETING, meeting.id).text:
        prose = l10n.prose(words)
        yield prose if is_mail else prose.cut(lines=3, characters=300)
    yield from summarise(tx, meeting, l10n, sent_at)
    yield from render_room_ends(tx, meeting, l10n)


def render_room_ends(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Text]:
    """Tells a club which votes its meeting can end, so that absent members do not count on having days."""
    if not tx.community.is_club or not can_be_edited(meeting, tx.now):
        return []
    titles: dict[int, list[str]] = {}
    for item in list_agenda_items(tx, meeting):
        if minutes := predict_room_minutes(tx, item):
            titles.setdefault(minutes, []).append(l10n.excerpt(name_item(tx, item, l10n), LONGEST_TITLE))
    return [
        l10n.text(
            "During the meeting, voting on these items can be closed after {minutes} minutes: {titles}",
            Style.MUTED,
            minutes=minutes,
            titles=" · ".join(names),
        )
        for minutes, names in titles.items()
    ]


def describe_tasks(tx: Transaction, meeting: Meeting, member: Member, l10n: Localizer) -> Iterator[Text]:
    """For whom a member votes at a meeting, and what they present. Nothing if they do not come."""
    if find_own_answer(tx, meeting, member) is Attendance.NO:
        return
    for name in _list_voted_for(tx, meeting, member):
        yield l10n.text("You vote on behalf of {organisation}.", organisation=Strong(name))
    yield from _describe_presentations(tx, meeting, member, l10n)


def _list_voted_for(tx: Transaction, meeting: Meeting, member: Member) -> Iterator[str]:
    for delegation in tx.delegations.of_member(member.id):
        organisation = tx.organisations.get(delegation.organisation_id)
        if (
            delegation.is_plenary_delegate
            and organisation.votes
            and is_signed_up(tx, meeting, organisation.id)
        ):
            yield organisation.name


def _describe_presentations(
    tx: Transaction, meeting: Meeting, member: Member, l10n: Localizer
) -> Iterator[Text]:
    for group, at in list_presentations(tx, meeting, member):
        if at:
            yield l10n.text("You are presenting the {group} report on {at}.", group=group, at=at)
        else:
            yield l10n.text("You are presenting the {group} report.", group=group)


def render_digest(tx: Transaction, meeting: Meeting, l10n: Localizer, url: str) -> Card:
    """The groups' part of the briefing. Long texts are shortened, so that the last group fits too."""
    shared: dict[Group, list[Update]] = {}
    for report in list_reports(tx, meeting):
        shared.setdefault(tx.groups.get(report.group_id), []).append(report)
    news, without = list_meeting_updates(tx, meeting), list_groups_without_report(tx, meeting)
    shared |= {group: list(news[group.id]) for group in without if group.id in news and group not in shared}
    groups = list(shared)[:MOST_GROUPS]
    most = MOST_UPDATES if len(groups) <= MOST_GROUPS // 2 else 1
    room = ROOM // max(sum(len(shared[group][-most:]) for group in groups), 1)
    body: list[Element] = [
        l10n.paragraph(Link(l10n.words("Read the briefing"), f"{url}/meetings/{meeting.id}/briefing")),
        *endorsements.render_endorsed_mandates(tx, groups, l10n, url),
    ]
    for group in groups:
        body += _render_group(tx, group, shared[group], l10n, url, most, room)
    if more := [group.name_in(l10n.language) for group in shared if group not in groups]:
        body.append(l10n.text("The briefing also has updates from {groups}", groups=_join_groups(more, l10n)))
    if silent := [group.name_in(l10n.language) for group in without if group not in shared]:
        body.append(l10n.text("No updates yet: {groups}", Style.MUTED, groups=_join_groups(silent, l10n)))
    title = l10n.words("Updates for {meeting}", meeting=meeting)
    return l10n.card(title, *body, *endorsements.render_shared_note(tx, l10n))


def _join_groups(names: Sequence[str], l10n: Localizer) -> str:
    return l10n.join_some(names[: 2 * MOST_GROUPS], len(names))


def _render_group(
    tx: Transaction, group: Group, updates: Sequence[Update], l10n: Localizer, url: str, most: int, room: int
) -> Iterator[Element]:
    state = updates[-1].state
    name = group.name_in(l10n.language)
    yield l10n.paragraph(f"{name} · {name_report_state(state, l10n)}" if state else name, style=Style.HEADING)
    for update in updates[-most:]:
        for part in render_author_and_content(tx, replace(update, links=(), request=""), l10n, url):
            yield part.cut(lines=6, characters=room) if isinstance(part, Prose) else part
        if not update.text:
            yield from render_figures(tx, update, l10n)
    if earlier := len(updates[:-most]):
        more = l10n.count_words("and {count} earlier update", "and {count} earlier updates", earlier)
        yield l10n.paragraph(more, style=Style.MUTED)


def build_briefing_button(meeting: Meeting, l10n: Localizer, style: Style = Style.NORMAL) -> Button:
    return l10n.button("Read the briefing", "web", f"meetings/{meeting.id}/briefing", style=style)


def _write_title(tx: Transaction, meeting: Meeting, l10n: Localizer) -> str:
    day = l10n.weekday(to_local(meeting.starts_at, meeting.zone).date())
    return l10n.words("Briefing for {meeting} on {day}", meeting=tx.groups.plenary, day=day)


def render_invited_notice(tx: Transaction, meeting: Meeting, l10n: Localizer, invitation: str) -> Card:
    """Says only that the briefing is there, because its content is for people who have come."""
    link = f"{invitation}/meetings/{meeting.id}/briefing"
    return l10n.card(
        _write_title(tx, meeting, l10n),
        describe_when_and_where(tx, meeting, l10n),
        link_button(l10n.words("Accept invitation to read more"), link, Style.PRIMARY),
    )


def render_briefing(
    tx: Transaction, meeting: Meeting, l10n: Localizer, sent_at: datetime | None = None
) -> Card:
    return l10n.card(
        _write_title(tx, meeting, l10n),
        *_render_summary(tx, meeting, l10n, sent_at),
        build_briefing_button(meeting, l10n, Style.PRIMARY),
        add_to_calendar_button(meeting, tx.now, l10n),
    )


def adapt_briefing(tx: Transaction, meeting: Meeting, member: Member, card: Card, l10n: Localizer) -> Card:
    """A mail has room for the agenda and the reports. People who have signed up have their invitation."""
    how = find_own_answer(tx, meeting, member)
    part = describe_own_part(tx, meeting, member, how, l10n).spans if how else ()
    body: list[Element] = [
        l10n.paragraph(*join_sentences((Moment(meeting.starts_at), "."), part)),
        *_render_summary(tx, meeting, l10n, is_mail=True),
        *_render_agenda(tx, meeting, l10n),
        *_render_openings(tx, meeting, l10n),
    ]
    calendar = None if how else add_to_calendar_button(meeting, tx.now, l10n)
    return l10n.card(card.title, *body, build_briefing_button(meeting, l10n, Style.PRIMARY), calendar)


def _render_agenda(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Iterator[Element]:
    titles = [name_slot(tx, item, l10n) for item in list_agenda_items(tx, meeting)]
    if titles:
        yield l10n.text("Agenda", Style.HEADING)
        lines = (ProseLine((Run(title),), f"{number}.") for number, title in enumerate(titles, 1))
        yield Prose(tuple(lines), l10n.language)


def _render_openings(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Iterator[Element]:
    """The beginning of each report, in the shape that its author gave it."""
    reports = [report for report in list_reports(tx, meeting) if not report.is_nothing_to_report]
    if reports:
        yield l10n.text("Group reports", Style.HEADING)
    for report in reports[:MOST_GROUPS]:
        group = Strong(tx.groups.get(report.group_id).name_in(l10n.language))
        state = f" · {name_report_state(report.state, l10n)}" if report.state else ""
        yield l10n.paragraph(group, state)
        if report.text:
            yield l10n.prose(report.markdown).cut(lines=OPENING_LINES, characters=OPENING)


def describe_own_part(
    tx: Transaction, meeting: Meeting, member: Member, how: Attendance, l10n: Localizer
) -> Text:
    answer = describe_own_answer(how, l10n)
    if how is Attendance.NO:
        return answer
    if names := ", ".join(_list_voted_for(tx, meeting, member)):
        answer = l10n.text(_JOINS_AND_VOTES[how], organisation=names)
    part = (answer, *_describe_presentations(tx, meeting, member, l10n))
    return l10n.paragraph(*join_sentences(*(text.spans for text in part)))

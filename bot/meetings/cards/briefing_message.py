"""Renders the briefing of a meeting as a chat message, as an email, and as a digest of group reports.

The briefing is what members read before a meeting. A chat message has a short summary and a button for the
rest. An email also has the agenda, the beginning of each report, and the reader's “own part”: how they
attend, for whom they vote and what they present.

`Prose` is a formatted text of several lines, which `cut` shortens.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime

from bot.domain.backgrounds import BackgroundSubject
from bot.domain.groups.groups import Group
from bot.domain.groups.updates import Update
from bot.domain.instants import to_local
from bot.domain.meetings.meeting_progress import can_be_edited
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.people.people import Member
from bot.domain.prose import ProseLine, Run
from bot.facts.agenda import list_agenda_items
from bot.facts.briefing import list_meeting_updates, list_presentations
from bot.facts.calendar_buttons import add_to_calendar_button
from bot.facts.item_votes import is_item_for_those_present, predict_room_minutes
from bot.facts.meetings import find_own_answer, is_signed_up
from bot.facts.reports import list_groups_without_report, list_reports
from bot.groups.cards.reports import name_report_state, render_figures
from bot.groups.cards.updates import render_author_and_content
from bot.meetings.cards.briefing import format_agenda_line
from bot.meetings.cards.briefing_document import summarise_briefing
from bot.meetings.cards.sign_ups import describe_own_answer
from bot.meetings.cards.whereabouts import describe_when_and_where
from bot.minutes.cards.item_names import name_item
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.ports.viewed_store import in_common_view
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

MAX_TITLE_EXCERPT_LENGTH = 45
"""How many characters of an item's title are quoted in a sentence."""
# These three limits make a digest fit into one message on every platform.
MAX_GROUPS = 10
MAX_UPDATES_PER_GROUP = 2
MAX_DIGEST_LENGTH = 2400
"""The number of characters in all of a digest's texts."""
REPORT_EXCERPT_LINES = 6
"""How many lines of each report an email shows."""
REPORT_EXCERPT_LENGTH = 400
"""How many characters of each report an email shows."""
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
    is_email: bool = False,
) -> Iterator[Element]:
    """Renders the briefing in a few lines. Only an email has the secretariat's whole introduction."""
    if introduction := tx.backgrounds.get(BackgroundSubject.MEETING, meeting.id).text:
        prose = l10n.prose(introduction)
        yield prose if is_email else prose.cut(lines=3, characters=300)
    yield from summarise_briefing(tx, meeting, l10n, sent_at)
    yield from render_early_close_notes(tx, meeting, l10n)


def render_early_close_notes(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Text]:
    """Tells a club which votes are only for those present, and which others its meeting can close early.

    Otherwise absent members would count on having several days to vote.
    """
    if not tx.community.is_club or not can_be_edited(meeting, tx.now):
        return []
    room_titles = []
    titles_by_minutes: dict[int, list[str]] = {}
    for item in list_agenda_items(tx, meeting):
        # How long the item's vote must be open before the meeting can close it, or 0 if it cannot close
        # early.
        if minutes := predict_room_minutes(tx, item):
            title = l10n.excerpt(name_item(tx, item, l10n), MAX_TITLE_EXCERPT_LENGTH)
            if is_item_for_those_present(tx, item):
                room_titles.append(title)
            else:
                titles_by_minutes.setdefault(minutes, []).append(title)
    notes = [
        l10n.text(
            "During the meeting, voting on these items can be closed after {minutes} minutes: {titles}",
            Style.MUTED,
            minutes=minutes,
            titles=" · ".join(names),
        )
        for minutes, names in titles_by_minutes.items()
    ]
    if room_titles:
        titles = " · ".join(room_titles)
        notes.insert(0, l10n.text("Those at the meeting will vote on: {titles}", Style.MUTED, titles=titles))
    return notes


def describe_member_duties(
    tx: Transaction, meeting: Meeting, member: Member, l10n: Localizer
) -> Iterator[Text]:
    """Yields for whom a member votes at a meeting and what they present, unless they have declined."""
    if find_own_answer(tx, meeting, member) is Attendance.NO:
        return
    for name in _list_represented_names(tx, meeting, member):
        yield l10n.text("You vote on behalf of {organisation}.", organisation=Strong(name))
    yield from _describe_presentations(tx, meeting, member, l10n)


def _list_represented_names(tx: Transaction, meeting: Meeting, member: Member) -> Iterator[str]:
    """Yields the names of the signed-up voting organisations whose delegate the member is."""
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


@in_common_view
def render_reports_digest(tx: Transaction, meeting: Meeting, l10n: Localizer, url: str) -> Card:
    """Renders the groups' part of the briefing. Long texts are shortened, so that the last group fits too.

    A group without a report is shown with the updates that were posted for the meeting.
    """
    posts: dict[Group, list[Update]] = {}
    for report in list_reports(tx, meeting):
        posts.setdefault(tx.groups.get(report.group_id), []).append(report)
    updates_by_group = list_meeting_updates(tx, meeting)
    unreported = list_groups_without_report(tx, meeting)
    for group in unreported:
        if group.id in updates_by_group and group not in posts:
            posts[group] = list(updates_by_group[group.id])
    groups = list(posts)[:MAX_GROUPS]
    max_updates = MAX_UPDATES_PER_GROUP if len(groups) <= MAX_GROUPS // 2 else 1
    # The updates that are shown share the available characters equally.
    shown_count = sum(min(len(posts[group]), max_updates) for group in groups)
    max_length = MAX_DIGEST_LENGTH // max(shown_count, 1)
    body: list[Element] = [
        l10n.paragraph(Link(l10n.words("Read the briefing"), f"{url}/meetings/{meeting.id}/briefing")),
        *endorsements.render_endorsed_mandates(tx, groups, l10n, url),
    ]
    for group in groups:
        body += _render_group(tx, group, posts[group], l10n, url, max_updates, max_length)
    if omitted_names := [group.name_in(l10n.language) for group in posts if group not in groups]:
        body.append(
            l10n.text("The briefing also has updates from {groups}", groups=_join_groups(omitted_names, l10n))
        )
    if silent_names := [group.name_in(l10n.language) for group in unreported if group not in posts]:
        body.append(
            l10n.text("No updates yet: {groups}", Style.MUTED, groups=_join_groups(silent_names, l10n))
        )
    title = l10n.words("Updates for {meeting}", meeting=meeting)
    return l10n.card(title, *body, *endorsements.render_shared_note(tx, l10n))


def _join_groups(names: Sequence[str], l10n: Localizer) -> str:
    return l10n.join_some(names[: 2 * MAX_GROUPS], len(names))


def _render_group(
    tx: Transaction,
    group: Group,
    updates: Sequence[Update],
    l10n: Localizer,
    url: str,
    max_updates: int,
    max_length: int,
) -> Iterator[Element]:
    """Renders a group's heading and its last `max_updates` updates, each cut to `max_length` characters."""
    state = updates[-1].state
    name = group.name_in(l10n.language)
    yield l10n.paragraph(f"{name} · {name_report_state(state, l10n)}" if state else name, style=Style.HEADING)
    for update in updates[-max_updates:]:
        bare_update = replace(update, links=(), request="")
        for part in render_author_and_content(tx, bare_update, l10n, url):
            yield part.cut(lines=6, characters=max_length) if isinstance(part, Prose) else part
        # A report without a text shows the group's activity instead, such as “12 updates · 3 calls”.
        if not update.text:
            yield from render_figures(tx, update, l10n)
    if earlier_count := len(updates[:-max_updates]):
        more = l10n.count_words("and {count} earlier update", "and {count} earlier updates", earlier_count)
        yield l10n.paragraph(more, style=Style.MUTED)


def build_briefing_button(meeting: Meeting, l10n: Localizer, style: Style = Style.NORMAL) -> Button:
    return l10n.button("Read the briefing", "web", f"meetings/{meeting.id}/briefing", style=style)


def _format_title(tx: Transaction, meeting: Meeting, l10n: Localizer) -> str:
    day = l10n.weekday(to_local(meeting.starts_at, meeting.zone).date())
    return l10n.words("Briefing for {meeting} on {day}", meeting=tx.groups.plenary, day=day)


def render_briefing_for_invited(
    tx: Transaction, meeting: Meeting, l10n: Localizer, invitation_url: str
) -> Card:
    """Tells an invited person only that there is a briefing. They must accept the invitation to read it."""
    link = f"{invitation_url}/meetings/{meeting.id}/briefing"
    return l10n.card(
        _format_title(tx, meeting, l10n),
        describe_when_and_where(tx, meeting, l10n),
        link_button(l10n.words("Accept invitation to read more"), link, Style.PRIMARY),
    )


def render_briefing(
    tx: Transaction, meeting: Meeting, l10n: Localizer, sent_at: datetime | None = None
) -> Card:
    return l10n.card(
        _format_title(tx, meeting, l10n),
        *_render_summary(tx, meeting, l10n, sent_at),
        build_briefing_button(meeting, l10n, Style.PRIMARY),
        add_to_calendar_button(meeting, tx.now, l10n),
    )


def adapt_briefing_for_email(
    tx: Transaction, meeting: Meeting, member: Member, card: Card, l10n: Localizer
) -> Card:
    """Returns the briefing as an email, which has room for the agenda and the reports.

    Only readers who have not answered get the calendar button. Those who have signed up already have a
    calendar invitation.
    """
    answer = find_own_answer(tx, meeting, member)
    own_part = describe_own_part(tx, meeting, member, answer, l10n).spans if answer else ()
    body: list[Element] = [
        l10n.paragraph(*join_sentences((Moment(meeting.starts_at), "."), own_part)),
        *_render_summary(tx, meeting, l10n, is_email=True),
        *_render_agenda(tx, meeting, l10n),
        *_render_report_excerpts(tx, meeting, l10n),
    ]
    calendar_button = None if answer else add_to_calendar_button(meeting, tx.now, l10n)
    return l10n.card(card.title, *body, build_briefing_button(meeting, l10n, Style.PRIMARY), calendar_button)


def _render_agenda(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Iterator[Element]:
    titles = [format_agenda_line(tx, item, l10n) for item in list_agenda_items(tx, meeting)]
    if titles:
        yield l10n.text("Agenda", Style.HEADING)
        # A numbered list. Each line has one piece of text (`Run`) and its number as the marker.
        lines = (ProseLine((Run(title),), f"{number}.") for number, title in enumerate(titles, 1))
        yield Prose(tuple(lines), l10n.language)


def _render_report_excerpts(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Iterator[Element]:
    """Renders the beginning of each report, with its author's formatting."""
    reports = [report for report in list_reports(tx, meeting) if not report.is_nothing_to_report]
    if reports:
        yield l10n.text("Group reports", Style.HEADING)
    for report in reports[:MAX_GROUPS]:
        group = Strong(tx.groups.get(report.group_id).name_in(l10n.language))
        state = f" · {name_report_state(report.state, l10n)}" if report.state else ""
        yield l10n.paragraph(group, state)
        if report.text:
            prose = l10n.prose(report.markdown)
            yield prose.cut(lines=REPORT_EXCERPT_LINES, characters=REPORT_EXCERPT_LENGTH)


def describe_own_part(
    tx: Transaction, meeting: Meeting, member: Member, attendance: Attendance, l10n: Localizer
) -> Text:
    """Describes how the member attends, for whom they vote, and which reports they present."""
    answer = describe_own_answer(attendance, l10n)
    if attendance is Attendance.NO:
        return answer
    if names := ", ".join(_list_represented_names(tx, meeting, member)):
        answer = l10n.text(_JOINS_AND_VOTES[attendance], organisation=names)
    sentences = (answer, *_describe_presentations(tx, meeting, member, l10n))
    return l10n.paragraph(*join_sentences(*(text.spans for text in sentences)))

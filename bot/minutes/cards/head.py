"""Renders the head of the minutes: when and where the meeting was held, who chaired it and who took notes."""

from datetime import datetime

from bot.domain.expecting import expect
from bot.domain.instants import to_local
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.notices import count_notice_days, has_moved_since_notice, is_notice_short
from bot.domain.meetings.sessions import list_places
from bot.domain.people.people import Member
from bot.facts.decisions import list_discussion_notes
from bot.facts.meetings import find_named_chair, list_votes_held
from bot.facts.notices import list_later_business
from bot.minutes.cards.attendance import was_anybody_online
from bot.minutes.cards.hours import describe_meeting_hours
from bot.minutes.cards.item_names import name_item
from bot.minutes.cards.persons import build_members_only_span
from bot.minutes.chairs import infer_chair
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Element, Person, Spans, join_sentences, plain
from bot.votes.cards.questions import describe_question


def describe_meeting_days(meeting: Meeting, l10n: Localizer) -> Spans:
    first, last = (to_local(at, meeting.zone).date() for at in (meeting.starts_at, meeting.ends_at))
    if first < last:
        return l10n.minutes.say("{begins} to {ends}", begins=first, ends=last)
    return l10n.minutes.say("{at}", at=first)


def _describe_days_in_full(meeting: Meeting, l10n: Localizer) -> Spans:
    """Returns the days for the beginning of a sentence.

    Within one month they read “20 to 22 October 2026”.
    """
    first, last = (to_local(at, meeting.zone).date() for at in (meeting.starts_at, meeting.ends_at))
    if first == last or first.replace(day=1) != last.replace(day=1):
        days = plain(describe_meeting_days(meeting, l10n))
    else:
        month = f"{l10n.month(first)} {first.year}"
        days = l10n.minutes.words("{first} to {last} {month}", first=first.day, last=last.day, month=month)
    return (days[:1].upper() + days[1:],)


def render_minutes_head(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Element]:
    """Renders a line with the days and the place, and one with the hours.

    The chair and the minute takers follow as fields, which only the members' edition shows.
    """
    days = _describe_days_in_full(meeting, l10n)
    is_online = was_anybody_online(tx, meeting)
    place = ", ".join(list_places(meeting, tx.sites.of_meeting(meeting.id)))
    if place and is_online:
        line = l10n.minutes.text("{days}, in {place} and online.", days=days, place=place)
    elif place:
        line = l10n.minutes.text("{days}, in {place}.", days=days, place=place)
    else:
        line = l10n.paragraph(*days, ".")
    minute_takers = tuple(build_members_only_span(member.id) for member in _list_minute_takers(tx, meeting))
    offices = (
        (l10n.minutes.words("Chair"), _build_chair_spans(tx, meeting)),
        (l10n.minutes.words("Minutes"), minute_takers),
    )
    pairs = [(office, people) for office, people in offices if people]
    hours = l10n.paragraph(
        *join_sentences(describe_meeting_hours(tx, meeting, l10n), *_describe_notice(tx, meeting, l10n))
    )
    return [line, hours, l10n.fields(pairs)] if pairs else [line, hours]


def _describe_notice(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Spans]:
    """Says when the formal notice went out, and names the business that it did not have."""
    if meeting.notice_sent_at is None:
        return []
    sentences = [
        l10n.minutes.count(
            "Notice was sent on {day}, {count} day before the meeting.",
            "Notice was sent on {day}, {count} days before the meeting.",
            count_notice_days(meeting, tx.now),
            day=_format_day(meeting, meeting.notice_sent_at, l10n),
        )
    ]
    if has_moved_since_notice(meeting):
        day = _format_day(meeting, expect(meeting.notified_start), l10n)
        sentences.append(
            l10n.minutes.say("The meeting was then rescheduled; the notice was for {day}.", day=day)
        )
    if is_notice_short(meeting, tx.now):
        sentences.append(l10n.minutes.say("Days of notice required: {days}.", days=meeting.notice_days))
    titles = [name_item(tx, item, l10n) for item in list_later_business(tx, meeting)]
    titles += (
        plain(describe_question(vote.rule, l10n))
        for vote in list_votes_held(tx, meeting)
        if vote.item_id and not (vote.rule.straw or tx.elections.of_vote(vote.id))
    )
    if titles:
        later = " · ".join(titles)
        later += "" if later.endswith((".", "?", "!")) else "."
        sentences.append(l10n.minutes.say("Added or changed after the notice: {titles}", titles=later))
    return sentences


def _format_day(meeting: Meeting, at: datetime, l10n: Localizer) -> str:
    day = to_local(at, meeting.zone)
    return f"{day.day} {l10n.month(day)} {day.year}"


def _build_chair_spans(tx: Transaction, meeting: Meeting) -> Spans:
    """Returns the chair as a version of the minutes stores them.

    It returns nothing if the chair is unknown, or is only an email address.

    `meeting.chair` is the name that somebody has entered, if any. A member is stored by id, because the
    public may download the stored version to check its hash. A guest has no id, and is stored by name.
    """
    if not meeting.chair:
        member_id = infer_chair(tx, meeting)
        return (build_members_only_span(member_id),) if member_id else ()
    if member := find_named_chair(tx, meeting):
        return (build_members_only_span(member.id),)
    return () if "@" in meeting.chair else (Person(meeting.chair),)


def _list_minute_takers(tx: Transaction, meeting: Meeting) -> list[Member]:
    """Returns the people who took notes. Without notes it is the secretary, if there is only one."""
    writer_ids = dict.fromkeys(note.member_id for note in list_discussion_notes(tx, meeting))
    if writer_ids:
        return [tx.people.member(member_id) for member_id in writer_ids]
    secretaries = list(tx.people.list_with_role("secretary"))
    return secretaries if len(secretaries) == 1 else []

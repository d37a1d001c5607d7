"""The head of the minutes: when and where the meeting was held, and who led it."""

from __future__ import annotations

from bot.domain.instants import to_local
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import list_places
from bot.domain.people.people import Member
from bot.facts.decisions import list_discussion_notes
from bot.facts.meetings import find_named_chair
from bot.minutes.cards.attendance import was_anybody_online
from bot.minutes.cards.hours import say_hours
from bot.minutes.cards.persons import keep_for_members
from bot.minutes.chairs import infer_chair
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Element, Person, Spans, plain


def say_days(meeting: Meeting, l10n: Localizer) -> Spans:
    first, last = (to_local(at, meeting.zone).date() for at in (meeting.starts_at, meeting.ends_at))
    if first < last:
        return l10n.minutes.say("{begins} to {ends}", begins=first, ends=last)
    return l10n.minutes.say("{at}", at=first)


def _say_days_in_full(meeting: Meeting, l10n: Localizer) -> Spans:
    """“20 to 22 October 2026”, at the beginning of a sentence."""
    first, last = (to_local(at, meeting.zone).date() for at in (meeting.starts_at, meeting.ends_at))
    if first == last or first.replace(day=1) != last.replace(day=1):
        days = plain(say_days(meeting, l10n))
    else:
        month = f"{l10n.month(first)} {first.year}"
        days = l10n.minutes.words("{first} to {last} {month}", first=first.day, last=last.day, month=month)
    return (days[:1].upper() + days[1:],)


def render_meeting(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Element]:
    """Days and place, then the hours. The chair and the minute takers are fields, which only members get."""
    days = _say_days_in_full(meeting, l10n)
    is_online = was_anybody_online(tx, meeting)
    place = ", ".join(list_places(meeting, tx.sites.of_meeting(meeting.id)))
    if place and is_online:
        line = l10n.minutes.text("{days}, in {place} and online.", days=days, place=place)
    elif place:
        line = l10n.minutes.text("{days}, in {place}.", days=days, place=place)
    else:
        line = l10n.paragraph(*days, ".")
    takers = tuple(keep_for_members(member.id) for member in _list_minute_takers(tx, meeting))
    offices = (
        (l10n.minutes.words("Chair"), _keep_chair(tx, meeting)),
        (l10n.minutes.words("Minutes"), takers),
    )
    pairs = [(office, people) for office, people in offices if people]
    hours = l10n.paragraph(*say_hours(tx, meeting, l10n))
    return [line, hours, l10n.fields(pairs)] if pairs else [line, hours]


def _keep_chair(tx: Transaction, meeting: Meeting) -> Spans:
    """A member is stored by id, so that visitors can have the bytes that are hashed. A guest has no id."""
    if not meeting.chair:
        member_id = infer_chair(tx, meeting)
        return (keep_for_members(member_id),) if member_id else ()
    if member := find_named_chair(tx, meeting):
        return (keep_for_members(member.id),)
    return () if "@" in meeting.chair else (Person(meeting.chair),)


def _list_minute_takers(tx: Transaction, meeting: Meeting) -> list[Member]:
    """The people who took notes. Without notes it is the secretary, if there is only one."""
    writers = dict.fromkeys(point.member_id for point in list_discussion_notes(tx, meeting))
    if writers:
        return [tx.people.member(member_id) for member_id in writers]
    secretaries = list(tx.people.list_with_role("secretary"))
    return secretaries if len(secretaries) == 1 else []

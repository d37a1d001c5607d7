"""Asks before a meeting's times change, and tells everybody who comes what has changed."""

from __future__ import annotations

from bot.commands.context import Context
from bot.domain.keys import join_key
from bot.domain.meetings.attendance import list_coming
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session
from bot.facts.meetings import list_attendees, read_meeting
from bot.facts.prompts import tell
from bot.meetings.prompts import LINK_CHANGED, SESSION_CHANGED
from bot.views import Text


def ask_if_signed_up(ctx: Context, meeting: Meeting, change: Text) -> None:
    if list_coming(ctx.tx.sign_ups.registrations(meeting.id)):
        ctx.final, ctx.loses = True, change


def tell_of_session(ctx: Context, before: Meeting, was: Session) -> None:
    """Tells of a moved or cancelled session, unless the meeting's new date says the same."""
    session = ctx.tx.sessions.get(was.id) or was
    starts = before.starts_at, read_meeting(ctx.tx, before.id).starts_at
    if session.dropped_at or starts != (was.starts_at, session.starts_at):
        key, deadline = (
            join_key(SESSION_CHANGED.name, was.id, session.revision),
            min(was.starts_at, session.starts_at),
        )
        readers = list_attendees(ctx.tx, before).keys() - {ctx.member.id}
        tell(ctx.tx, key, SESSION_CHANGED, was.id, readers, was.starts_at.isoformat(), deadline)


def tell_of_link(ctx: Context, meeting: Meeting) -> None:
    coming = [session for session in ctx.tx.sessions.of_meeting(meeting.id) if session.ends_at > ctx.now]
    if coming:
        key = join_key(LINK_CHANGED.name, coming[0].id, coming[0].revision)
        readers = list_attendees(ctx.tx, meeting).keys() - {ctx.member.id}
        tell(ctx.tx, key, LINK_CHANGED, meeting.id, readers, deadline=coming[0].starts_at)

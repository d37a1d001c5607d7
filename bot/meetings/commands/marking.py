"""Stores a secretary's marks of attendance, and says what they have changed (RULES §3)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from bot.commands.context import Context
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.meetings.attendance import PRESENCE_BY_ANSWER, Presence, list_coming, list_present
from bot.domain.meetings.guests import Guest
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import CHECK_IN_WINDOW, Session
from bot.domain.people.organisations import Organisation
from bot.domain.refusal import Refusal
from bot.facts.entered_ballots import find_entered_votes
from bot.facts.hall import list_marks_with_voters
from bot.facts.meetings import list_attendees
from bot.facts.minutes import are_minutes_unsent
from bot.facts.places import read_parties
from bot.facts.roll_call import Entry
from bot.facts.votes import list_open_votes
from bot.meetings.cards.meetings import MOST_NAMED
from bot.meetings.cards.room_votes import render_latecomers
from bot.meetings.commands.sign_ups import REGISTERED, register_organisation
from bot.meetings.leaving import mark_person_as_left
from bot.minutes.versions import recheck_automatic_publishing
from bot.views import Strong, Text

_ROLL_CALL = "roll-call"
_WAYS = {presence: way for way, presence in PRESENCE_BY_ANSWER.items()}


def mark_entries(
    ctx: Context, meeting: Meeting, session: Session, entries: Sequence[Entry], how: Presence
) -> list[Text]:
    """Marks organisations and people, and returns what has happened."""
    parties = {}
    if how is Presence.ABSENT:
        refuse_entered(ctx, meeting, [entry.organisation.id for entry in entries], session)
        parties = read_parties(ctx.tx, meeting)
    # Organisations come first, because a roll-call replaces the marks of people.
    for entry in sorted(entries, key=lambda one: one.person_id is not None):
        organisation_id = entry.organisation.id
        party = parties.get(organisation_id)
        is_alone = party is not None and party.only_person == entry.person_id
        member_id = None if is_alone else entry.person_id
        ctx.tx.attendance.mark(session.id, organisation_id, how, ctx.member.id, member_id=member_id)
        ctx.log(
            "marked",
            Key.MEETING.of(meeting.id),
            organisation=organisation_id,
            session=session.id,
            how=how.value,
        )
    recheck_automatic_publishing(ctx.tx, meeting.id)
    organisations = list(dict.fromkeys(entry.organisation for entry in entries))
    lines = [describe_marks(ctx, [entry.full_name for entry in entries], how)]
    changed = follow_marks(ctx, meeting, organisations, how)
    names = _join_names(ctx, [organisation.name for organisation in changed])
    if changed and how is Presence.ABSENT:
        lines.append(ctx.l10n.text("The sign-up for {names} has also been cancelled.", names=names))
    elif changed:
        lines.append(
            ctx.l10n.text("The following have also been signed up for the meeting: {names}.", names=names)
        )
    present = [organisation.id for organisation in organisations if how is not Presence.ABSENT]
    for vote in list_open_votes(ctx.tx):
        lines += render_latecomers(ctx.tx, vote, present, ctx.l10n)
    return lines


def refuse_entered(
    ctx: Context, meeting: Meeting, absent_ids: Sequence[int], session: Session | None = None
) -> None:
    """Refuses to call a member absent whose entered ballot counts."""
    votes = find_entered_votes(ctx.tx, meeting, session)
    for organisation_id in absent_ids:
        if organisation_id in votes:
            raise Refusal(
                "A ballot was entered for {person} in vote {number}, so they count as present.",
                person=ctx.tx.organisations.get(organisation_id).name,
                number=votes[organisation_id],
                remedy="If the ballot was entered by mistake, cancel the vote first.",
            )


def mark_leavers(ctx: Context, meeting: Meeting, session: Session, leavers: Sequence[Entry]) -> Text:
    parties = read_parties(ctx.tx, meeting)
    attendees = [(party, party.find_attendees(session.id)) for party in parties.values()]
    for entry in leavers:
        organisation_id = entry.organisation.id
        if entry.person_id is None:
            ctx.tx.attendance.mark(
                session.id, organisation_id, expect(entry.presence), ctx.member.id, has_left=True
            )
        else:
            for party in (party for party, people in attendees if entry.person_id in people):
                mark_person_as_left(ctx.tx, party, session.id, entry.person_id, ctx.member.id)
        ctx.log("checked-out", Key.MEETING.of(meeting.id), organisation=organisation_id, session=session.id)
    names = _join_names(ctx, [entry.full_name for entry in leavers])
    return ctx.l10n.text("Marked as having left: {names}.", names=names)


def mark_guests(ctx: Context, meeting: Meeting, guests: Mapping[Guest, bool], place: Presence) -> list[Text]:
    """`guests` says whether each has come. Those who have are marked at `place`."""
    marked = {guest: place if has_come else Presence.ABSENT for guest, has_come in guests.items()}
    for guest, how in marked.items():
        ctx.tx.guests.set_presence(guest.id, how)
    if marked:
        ctx.log("guests-marked", Key.MEETING.of(meeting.id), count=len(marked))
        recheck_automatic_publishing(ctx.tx, meeting.id)
    lines = []
    for how in dict.fromkeys(marked.values()):
        names = [guest.name or ctx.l10n.words("a guest") for guest in marked if marked[guest] is how]
        way = Strong(ctx.l10n.name("presence", how.value))
        lines.append(
            ctx.l10n.text("Guests marked as {how}: {names}.", how=way, names=_join_names(ctx, names))
        )
    return lines


def describe_marks(ctx: Context, names: Sequence[str], how: Presence) -> Text:
    way = Strong(ctx.l10n.name("presence", how.value))
    return ctx.l10n.text("Marked as {how}: {names}.", how=way, names=_join_names(ctx, names))


def _join_names(ctx: Context, names: Sequence[str]) -> str:
    return ctx.l10n.join_some(names[:MOST_NAMED], len(names))


def follow_marks(
    ctx: Context, meeting: Meeting, organisations: Sequence[Organisation], how: Presence
) -> list[Organisation]:
    """Signs up those who are there, so that they can vote, or takes that back. Returns whom it changed."""
    if not are_minutes_unsent(ctx.tx, meeting.id):  # a correction of the minutes can still be discarded
        return []
    if how is Presence.ABSENT:
        mistaken = _list_mistaken_sign_ups(ctx, meeting)
        changed = [
            one for one in organisations if one.id in mistaken and not _expects_people(ctx, meeting, one)
        ]
    else:
        coming = set(list_coming(ctx.tx.sign_ups.registrations(meeting.id)))
        changed = [one for one in organisations if one.id not in coming]
    for organisation in changed:
        register_organisation(ctx, meeting, organisation, _WAYS[how], source=_ROLL_CALL)
        if organisation.person_id is not None:  # their own answer decides whether they get the meeting's news
            ctx.tx.sign_ups.set_answer_from_attendance(
                meeting.id, organisation.id, _WAYS[how], organisation.person_id
            )
    return changed


def _list_mistaken_sign_ups(ctx: Context, meeting: Meeting) -> set[int]:
    """The organisations that a mark has signed up, and that were at no session."""
    events = ctx.tx.log.list_since(meeting.starts_at - CHECK_IN_WINDOW, REGISTERED)
    own = (event.payload for event in events if event.payload and event.subject == Key.MEETING.of(meeting.id))
    sources = {int(facts["organisation"]): facts.get("source") for facts in own}
    coming = list_coming(ctx.tx.sign_ups.registrations(meeting.id))
    present = list_present(list_marks_with_voters(ctx.tx, meeting))
    return {one for one in coming if sources.get(one) == _ROLL_CALL} - present


def _expects_people(ctx: Context, meeting: Meeting, organisation: Organisation) -> bool:
    return not organisation.is_person and bool(list_attendees(ctx.tx, meeting, organisation.id))

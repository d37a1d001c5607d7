"""Stores the attendance that a secretary has taken, and describes what has changed (RULES §3).

The commands in `attendance.py` and `attendance_corrections.py` share this code. A “mark” records a `Presence`
(in the room, online or absent) in one session. It is about one person, or is a “roll-call” about a whole
organisation. An `Entry` is one line of the attendance list, and has a `person_id` only if it is one of an
organisation's people. A `Party` has one organisation's marks, and its `only_person` is set if the
organisation has just one member.

Marking an organisation as present also signs it up for the meeting, so that it can vote.

A mark can be a correction of the minutes. `recheck_automatic_publishing` then lets Plenary withdraw its
notice that it will publish them.
"""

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
from bot.facts.meetings import list_attendees
from bot.facts.minutes import are_minutes_unsent
from bot.facts.places import read_parties
from bot.facts.roll_call import Entry
from bot.facts.votes import list_open_votes
from bot.meetings.cards.meetings import MAX_LISTED_NAMES
from bot.meetings.cards.room_votes import render_latecomers
from bot.meetings.leaving import mark_person_as_left
from bot.meetings.registrations import REGISTERED_EVENT, register_organisation
from bot.minutes.versions import recheck_automatic_publishing
from bot.views import Strong, Text

_ROLL_CALL_SOURCE = "roll-call"
"""The `source` in the log event of a sign-up that follows from a mark."""
_ANSWER_BY_PRESENCE = {presence: way for way, presence in PRESENCE_BY_ANSWER.items()}


def mark_entries(
    ctx: Context, meeting: Meeting, session: Session, entries: Sequence[Entry], presence: Presence
) -> list[Text]:
    """Marks organisations and people. Returns a summary line, followed by notes on the consequences."""
    _store_marks(ctx, meeting, session, entries, presence)
    recheck_automatic_publishing(ctx.tx, meeting.id)
    organisations = list(dict.fromkeys(entry.organisation for entry in entries))
    lines = [describe_marks(ctx, [entry.full_name for entry in entries], presence)]
    changed_organisations = sync_sign_ups_with_marks(ctx, meeting, organisations, presence)
    names = _join_names(ctx, [organisation.name for organisation in changed_organisations])
    is_absent = presence is Presence.ABSENT
    if changed_organisations and is_absent:
        lines.append(ctx.l10n.text("The sign-up for {names} has also been cancelled.", names=names))
    elif changed_organisations:
        lines.append(
            ctx.l10n.text("The following have also been signed up for the meeting: {names}.", names=names)
        )
    present_ids = [] if is_absent else [organisation.id for organisation in organisations]
    # The voters of an open vote are already fixed, so a note names those who have come too late for it.
    for vote in list_open_votes(ctx.tx):
        lines += render_latecomers(ctx.tx, vote, present_ids, ctx.l10n)
    return lines


def _store_marks(
    ctx: Context, meeting: Meeting, session: Session, entries: Sequence[Entry], presence: Presence
) -> None:
    parties = {}  # only needed for absent entries
    if presence is Presence.ABSENT:
        refuse_absence_of_voters(ctx, meeting, [entry.organisation.id for entry in entries], session)
        parties = read_parties(ctx.tx, meeting)
    # Organisations come first, because a roll-call replaces the marks of people.
    for entry in sorted(entries, key=lambda other: other.person_id is not None):
        organisation_id = entry.organisation.id
        party = parties.get(organisation_id)
        # If an organisation's only person is absent, the mark is for the whole organisation.
        is_only_person_absent = party is not None and party.only_person == entry.person_id
        member_id = None if is_only_person_absent else entry.person_id
        ctx.tx.attendance.mark(session.id, organisation_id, presence, ctx.member.id, member_id=member_id)
        ctx.log(
            "marked",
            Key.MEETING.of(meeting.id),
            organisation=organisation_id,
            session=session.id,
            how=presence.value,
        )


def refuse_absence_of_voters(
    ctx: Context, meeting: Meeting, absent_ids: Sequence[int], session: Session | None = None
) -> None:
    """Refuses to mark an organisation as absent if somebody in the room has entered a ballot on its behalf.

    Ballots in cancelled votes do not count. `absent_ids` are ids of organisations. Without `session`, the
    whole meeting is checked.
    """
    vote_id_by_organisation = find_entered_votes(ctx.tx, meeting, session)
    for organisation_id in absent_ids:
        if organisation_id in vote_id_by_organisation:
            raise Refusal(
                "A ballot was entered for {person} in vote {number}, so they count as present.",
                person=ctx.tx.organisations.get(organisation_id).name,
                number=vote_id_by_organisation[organisation_id],
                remedy="If the ballot was entered by mistake, cancel the vote first.",
            )


def mark_leavers(ctx: Context, meeting: Meeting, session: Session, leavers: Sequence[Entry]) -> Text:
    """Marks organisations and people as having left the session early, and returns a line that says so."""
    parties = read_parties(ctx.tx, meeting)
    parties_with_attendees = [(party, party.find_attendees(session.id)) for party in parties.values()]
    for entry in leavers:
        organisation_id = entry.organisation.id
        if entry.person_id is None:
            ctx.tx.attendance.mark(
                session.id, organisation_id, expect(entry.presence), ctx.member.id, has_left=True
            )
        else:
            # A proxy can attend for several organisations.
            for party, attendees in parties_with_attendees:
                if entry.person_id in attendees:
                    mark_person_as_left(ctx.tx, party, session.id, entry.person_id, ctx.member.id)
        ctx.log("checked-out", Key.MEETING.of(meeting.id), organisation=organisation_id, session=session.id)
    names = _join_names(ctx, [entry.full_name for entry in leavers])
    return ctx.l10n.text("Marked as having left: {names}.", names=names)


def mark_guests(
    ctx: Context, meeting: Meeting, guests: Mapping[Guest, bool], presence: Presence
) -> list[Text]:
    """Marks guests, and returns a line for each presence that was stored.

    `guests` says whether each one has come. Those who have get `presence`, and the others are marked as
    absent.
    """
    presence_by_guest = {
        guest: presence if has_come else Presence.ABSENT for guest, has_come in guests.items()
    }
    for guest, guest_presence in presence_by_guest.items():
        ctx.tx.guests.set_presence(guest.id, guest_presence)
    if presence_by_guest:
        ctx.log("guests-marked", Key.MEETING.of(meeting.id), count=len(presence_by_guest))
        recheck_automatic_publishing(ctx.tx, meeting.id)
    lines = []
    for guest_presence in dict.fromkeys(presence_by_guest.values()):
        names = [
            guest.name or ctx.l10n.words("a guest")
            for guest in presence_by_guest
            if presence_by_guest[guest] is guest_presence
        ]
        presence_name = Strong(ctx.l10n.name("presence", guest_presence.value))
        lines.append(
            ctx.l10n.text(
                "Guests marked as {how}: {names}.", how=presence_name, names=_join_names(ctx, names)
            )
        )
    return lines


def describe_marks(ctx: Context, names: Sequence[str], presence: Presence) -> Text:
    presence_name = Strong(ctx.l10n.name("presence", presence.value))
    return ctx.l10n.text("Marked as {how}: {names}.", how=presence_name, names=_join_names(ctx, names))


def _join_names(ctx: Context, names: Sequence[str]) -> str:
    return ctx.l10n.join_some(names[:MAX_LISTED_NAMES], len(names))


def sync_sign_ups_with_marks(
    ctx: Context, meeting: Meeting, organisations: Sequence[Organisation], presence: Presence
) -> list[Organisation]:
    """Signs up organisations that were marked as present, so that they can vote.

    For absent ones, it cancels a sign-up that only came from such a mark. Returns the organisations whose
    sign-up has changed.
    """
    # Once the minutes have been sent for review, a mark is a correction of them. A correction can be
    # discarded, so it must not change any sign-up.
    if not are_minutes_unsent(ctx.tx, meeting.id):
        return []
    if presence is Presence.ABSENT:
        mistaken_ids = _list_mistaken_sign_ups(ctx, meeting)
        changed = [
            candidate
            for candidate in organisations
            if candidate.id in mistaken_ids and not _expects_people(ctx, meeting, candidate)
        ]
    else:
        signed_up_ids = set(list_coming(ctx.tx.sign_ups.registrations(meeting.id)))
        changed = [candidate for candidate in organisations if candidate.id not in signed_up_ids]
    for organisation in changed:
        answer = _ANSWER_BY_PRESENCE[presence]
        register_organisation(ctx, meeting, organisation, answer, source=_ROLL_CALL_SOURCE)
        # In a community of individuals, the organisation is one person. Their own answer decides if they get
        # meeting updates.
        if organisation.person_id is not None:
            ctx.tx.sign_ups.set_answer_from_attendance(
                meeting.id, organisation.id, answer, organisation.person_id
            )
    return changed


def _list_mistaken_sign_ups(ctx: Context, meeting: Meeting) -> set[int]:
    """Returns the ids of the organisations that a mark has signed up, but that attended no session."""
    # Only the log says where a sign-up came from. Marks are possible from the beginning of check-in.
    events = ctx.tx.log.list_since(meeting.starts_at - CHECK_IN_WINDOW, REGISTERED_EVENT)
    payloads = (
        event.payload for event in events if event.payload and event.subject == Key.MEETING.of(meeting.id)
    )
    last_sources = {int(payload["organisation"]): payload.get("source") for payload in payloads}
    signed_up_ids = list_coming(ctx.tx.sign_ups.registrations(meeting.id))
    present_ids = list_present(ctx.tx.attendance.of_meeting(meeting.id))
    signed_up_by_mark = {
        signed_up_id for signed_up_id in signed_up_ids if last_sources.get(signed_up_id) == _ROLL_CALL_SOURCE
    }
    return signed_up_by_mark - present_ids


def _expects_people(ctx: Context, meeting: Meeting, organisation: Organisation) -> bool:
    """Whether any of the organisation's people has said that they will attend."""
    return not organisation.is_person and bool(list_attendees(ctx.tx, meeting, organisation.id))

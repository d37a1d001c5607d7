"""The command that corrects where the minutes list a person."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.params import offer_names
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.meetings.agenda import is_under_way
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.places import Party, choose_nearest
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.facts.places import find_places, read_parties
from bot.meetings.commands.attendance import follow_marks, list_begun_sessions
from bot.minutes.commands.minutes import MEETING, find_minuted_meeting
from bot.minutes.commands.saving import open_editing, require_editable
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form, Strong, Style

router = Router()


def _require_ended_meeting(ctx: Context) -> None:
    """While the meeting runs, a mark also decides whom *Ask the room* asks."""
    require_editable(ctx)
    meeting = find_minuted_meeting(ctx)
    if is_under_way(meeting, ctx.now):
        refusal = Refusal("You can correct this once the meeting has ended.")
        raise refusal.offer("Mark who is there", "attendance", str(meeting.id))


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("meeting"):
        return build_form(ctx, ctx.command, values)
    ctx.authorise_command()
    editing = open_editing(ctx)
    intro = editing.render_round()
    if not ctx.tx.attendance.of_meeting(editing.meeting.id):
        warning = ctx.l10n.text(
            "Nobody is marked as present yet. Once you save this, a sign-up no longer counts as taking part.",
            Style.NOTICE,
        )
        intro = [warning, *intro]
    roll_call = ctx.button("Mark who is there", "attendance", str(editing.meeting.id))
    return replace(build_form(ctx, ctx.command, values, tuple(intro)), others=(roll_call,))


@router.command(
    "correct-attendance",
    Action.ADMINISTER,
    hidden=True,
    never_asks=True,
    summary="Correct attendance",
    example="correct-attendance 1 “Ana Reyes” online",
    params=(
        replace(MEETING, key=True),
        Param("person", Takes.PERSON, "Person"),
        Param("where", Takes.LINE, "Where", options=offer_names("presence", Presence)),
    ),
    submit="Save the correction",
    form=_build_form,
    requires=_require_ended_meeting,
)
def correct_attendance(ctx: Context) -> Reply:
    editing = open_editing(ctx)
    meeting = editing.meeting
    person = ctx.person()
    unknown = gettext_noop("“{word}” does not say how they are there.")
    place = ctx.choose("presence", Presence, ctx.text("where"), unknown)
    parties = read_parties(ctx.tx, meeting)
    places = find_places(parties)
    listed_for = [organisation for organisation, people in places.items() if person.id in people]
    has_voted = any(ballot.member_id == person.id for one in listed_for for ballot in parties[one].ballots)
    if has_voted and place is Presence.ABSENT:
        raise Refusal("{person} voted during the meeting, which counts as taking part.", person=person.name)
    for organisation_id in listed_for or [_find_organisation(ctx, meeting)]:
        _move_person(ctx, meeting, organisation_id, parties[organisation_id], places[organisation_id], place)
        follow_marks(ctx, meeting, [ctx.tx.organisations.get(organisation_id)], place)
    ctx.log("attendance-corrected", Key.MEETING.of(meeting.id), how=place.value)
    where = Strong(ctx.l10n.name("presence", place.value))
    return editing.finish("", ctx.l10n.text("{label}: {text}", label=person.name, text=where))


def _find_organisation(ctx: Context, meeting: Meeting) -> int:
    """The person's organisation on the meeting's day."""
    for member_id, organisation_id, _ in ctx.tx.days.list_people(meeting.id):
        if member_id == ctx.person().id and organisation_id is not None:
            return organisation_id
    raise Refusal("{person} was not a member on that day.", person=ctx.person().name)


def _move_person(
    ctx: Context,
    meeting: Meeting,
    organisation_id: int,
    party: Party,
    places: Mapping[int, Presence],
    place: Presence,
) -> None:
    """Marks the person in each of their sessions. A roll-call that has meant only them moves with them."""
    person_id = ctx.person().id
    colleagues = [where for other, where in places.items() if other != person_id]
    roll_calls = {one: how for one, how in party.find_roll_calls().items() if how is not Presence.ABSENT}
    is_only_person = party.only_person == person_id
    is_called_elsewhere = is_only_person and any(how is not place for how in roll_calls.values())
    unlisted = None if is_only_person and not party.marks else Presence.ABSENT  # None: only signed up
    if places.get(person_id, unlisted) is place and not is_called_elsewhere:
        return
    sessions = {mark.session_id for mark in (*party.marks, *party.ballots) if mark.member_id == person_id}
    for session_id, called in roll_calls.items():
        was_alone = called is places.get(person_id) and called not in colleagues
        if was_alone or is_only_person:
            together = choose_nearest((place, *colleagues))
            ctx.tx.attendance.mark(session_id, organisation_id, together, ctx.member.id)
            sessions.add(session_id)
    for session_id in sorted(sessions) or [list_begun_sessions(ctx, meeting)[-1].id]:
        ctx.tx.attendance.mark(session_id, organisation_id, place, ctx.member.id, member_id=person_id)

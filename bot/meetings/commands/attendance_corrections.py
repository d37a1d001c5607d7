"""The command that corrects whom the minutes list as present, and where."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.params import build_translated_options
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.meetings.agenda import is_under_way
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.places import Party, choose_best_presence
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.facts.places import find_person_presences, read_parties
from bot.facts.roll_call import Entry, list_roll_call_entries
from bot.meetings.attendance_form import (
    AS_SIGNED_UP,
    CALLED,
    HOW,
    PEOPLE,
    AttendanceForm,
    group_by_presence,
    is_submitted,
    read_ticks,
)
from bot.meetings.commands.attendance import list_begun_sessions
from bot.meetings.commands.marking import describe_marks, follow_marks, mark_guests, refuse_entered
from bot.meetings.online import drop_online
from bot.minutes.commands.minutes import MINUTES_MEETING_PARAM, require_minuted_meeting
from bot.minutes.commands.saving import open_editing, require_editable
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form, Strong, Style, Text

router = Router()

_UNKNOWN_PLACE = gettext_noop("“{word}” is not an attendance status.")


def _require_ended_meeting(ctx: Context) -> None:
    """While the meeting runs, a mark also decides whom *Ask the room* asks."""
    require_editable(ctx)
    meeting = require_minuted_meeting(ctx)
    if is_under_way(meeting, ctx.now):
        refusal = Refusal("You can correct the attendance once the meeting has ended.")
        raise refusal.offer("Take attendance", "attendance", str(meeting.id))


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("meeting"):
        choice = build_form(ctx, replace(ctx.command, params=ctx.command.params[:1]), values)
        return replace(choice, submit=ctx.l10n.words("Continue"))
    ctx.authorise_command()
    editing = open_editing(ctx)
    intro = editing.render_sending_hint()
    if not ctx.tx.attendance.of_meeting(editing.meeting.id):
        warning = ctx.l10n.text(
            "No one is marked as present yet. "
            "Once you save this form, people will no longer count as present just because they signed up.",
            Style.NOTICE,
        )
        intro = [warning, *intro]
    if values.get("person"):
        params = tuple(replace(param, optional=False) for param in ctx.command.params)
        form = build_form(ctx, replace(ctx.command, params=params), values, tuple(intro))
        return drop_online(ctx.tx, editing.meeting, form, "where")
    meeting = editing.meeting
    form = AttendanceForm(ctx, meeting, None, {"meeting": str(meeting.id)}).build(
        ctx.l10n.words("Correct attendance")
    )
    return replace(form, intro=(*intro, *form.intro))


@router.command(
    "correct-attendance",
    Action.ADMINISTER,
    hidden=True,
    never_asks=True,
    summary="Correct attendance",
    example="correct-attendance 1 “Ana Reyes” online",
    params=(
        replace(MINUTES_MEETING_PARAM, key=True),
        Param("person", Takes.PERSON, "Person", optional=True),
        Param(
            "where",
            Takes.LINE,
            "Where",
            optional=True,
            options=build_translated_options("presence", Presence),
        ),
    ),
    submit="Save correction",
    form=_build_form,
    requires=_require_ended_meeting,
)
def correct_attendance(ctx: Context) -> Reply:
    editing = open_editing(ctx)
    if is_submitted(ctx) and "person" not in ctx.values:
        lines = _save_ticks(ctx, editing.meeting)
        return editing.finish("", *lines) if lines else ctx.done("No changes were made")
    if not ("person" in ctx.values and ctx.text("where")):
        return Reply(_build_form(ctx, ctx.raw_values))
    meeting = editing.meeting
    person = ctx.person()
    place = ctx.require_choice("presence", Presence, ctx.text("where"), _UNKNOWN_PLACE)
    correction = _Correction(ctx, meeting)
    organisation_ids = correction.move_person(person.id, person.name, place)
    follow_marks(ctx, meeting, [ctx.tx.organisations.get(one) for one in organisation_ids], place)
    ctx.log("attendance-corrected", Key.MEETING.of(meeting.id), how=place.value)
    where = Strong(ctx.l10n.name("presence", place.value))
    return editing.finish("", ctx.l10n.text("{label}: {text}", label=person.name, text=where))


def _save_ticks(ctx: Context, meeting: Meeting) -> list[Text]:
    ticks = read_ticks(ctx, meeting, list_roll_call_entries(ctx.tx, meeting, None), CALLED, PEOPLE)
    words = ctx.request.args.by_name.get(HOW) or AS_SIGNED_UP
    how = None if words == AS_SIGNED_UP else ctx.require_choice("presence", Presence, words, _UNKNOWN_PLACE)
    correction = _Correction(ctx, meeting)
    lines = []
    for place, entries in group_by_presence(ticks, how).items():
        for entry in sorted(entries, key=lambda one: one.person_id is not None):
            correction.move_entry(entry, place)
        if entries:
            follow_marks(ctx, meeting, list(dict.fromkeys(entry.organisation for entry in entries)), place)
            ctx.log("attendance-corrected", Key.MEETING.of(meeting.id), how=place.value)
            lines.append(describe_marks(ctx, [entry.full_name for entry in entries], place))
    return [*lines, *mark_guests(ctx, meeting, ticks.guests, how or Presence.IN)]


class _Correction:
    """Moves people and organisations, from where the minutes have listed them before this request."""

    def __init__(self, ctx: Context, meeting: Meeting) -> None:
        self._ctx = ctx
        self._meeting = meeting
        self._parties = read_parties(ctx.tx, meeting)
        self._places = find_person_presences(self._parties)
        self._homes = {member_id: home for member_id, home, _ in ctx.tx.days.list_people(meeting.id)}
        self._last_session_id = list_begun_sessions(ctx, meeting)[-1].id

    def move_entry(self, entry: Entry, place: Presence) -> None:
        if person_id := entry.person_id or entry.organisation.person_id:
            self.move_person(person_id, entry.name, place)
            return
        party = self._parties.get(entry.organisation.id)
        roll_calls = _list_roll_calls(party) if party else {}
        for session_id in sorted(roll_calls) or [self._last_session_id]:
            if roll_calls.get(session_id) is not place:
                self._mark(session_id, entry.organisation.id, place)

    def move_person(self, person_id: int, name: str, place: Presence) -> list[int]:
        """Returns the organisations for which the person is listed."""
        listed_for = [organisation for organisation, people in self._places.items() if person_id in people]
        ballots = (ballot for one in listed_for for ballot in self._parties[one].ballots)
        if place is Presence.ABSENT and any(ballot.member_id == person_id for ballot in ballots):
            raise Refusal("{person} voted during the meeting, so they count as present.", person=name)
        if not listed_for:
            home = self._homes.get(person_id)
            if home is None:
                raise Refusal("{person} was not a member on that day.", person=name)
            listed_for.append(home)
        if place is Presence.ABSENT:
            refuse_entered(self._ctx, self._meeting, listed_for)
        for organisation_id in listed_for:
            self._move_within(organisation_id, person_id, place)
            self._places[organisation_id][person_id] = place
        return listed_for

    def _move_within(self, organisation_id: int, person_id: int, place: Presence) -> None:
        """Marks the person in each of their sessions. A roll-call that has meant only them moves too."""
        party = self._parties[organisation_id]
        places = self._places[organisation_id]
        colleagues = [where for other, where in places.items() if other != person_id]
        roll_calls = _list_roll_calls(party)
        is_only_person = party.only_person == person_id
        is_called_elsewhere = is_only_person and any(how is not place for how in roll_calls.values())
        unlisted = None if is_only_person and not party.marks else Presence.ABSENT  # None: only signed up
        if places.get(person_id, unlisted) is place and not is_called_elsewhere:
            return
        sessions = {mark.session_id for mark in (*party.marks, *party.ballots) if mark.member_id == person_id}
        for session_id, called in roll_calls.items():
            was_alone = called is places.get(person_id) and called not in colleagues
            if was_alone or is_only_person:
                self._mark(session_id, organisation_id, choose_best_presence((place, *colleagues)))
                sessions.add(session_id)
        for session_id in sorted(sessions) or [self._last_session_id]:
            self._mark(session_id, organisation_id, place, person_id)

    def _mark(
        self, session_id: int, organisation_id: int, place: Presence, person_id: int | None = None
    ) -> None:
        self._ctx.tx.attendance.mark(
            session_id, organisation_id, place, self._ctx.member.id, member_id=person_id
        )


def _list_roll_calls(party: Party) -> dict[int, Presence]:
    """The sessions whose roll-call has the organisation as present."""
    return {one: how for one, how in party.find_roll_calls().items() if how is not Presence.ABSENT}

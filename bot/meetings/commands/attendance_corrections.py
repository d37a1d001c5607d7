"""The command that corrects, after a meeting, whom its minutes list as present, and how.

The minutes give each person one `Presence` for the whole meeting: in the room, online or absent. It is
derived from attendance marks, which are stored per session. A mark is about one person, or is a “roll-call”
about a whole organisation. A correction adds marks until the derived presence is the right one. It has to
allow for these rules:

- In each session, the last mark counts. Across sessions, “in the room” beats “online”, which beats “absent”.
- If an organisation has only one member (`only_person`), its roll-call also says where that person was.

A `Party` has the marks of one organisation. An `Entry` is one line of the attendance
list: an organisation or one of its people.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.params import build_translated_options
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.meeting_progress import is_under_way
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.places import Party, choose_best_presence
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.facts.places import find_person_presences, read_parties
from bot.facts.roll_call import Entry, list_roll_call_entries
from bot.meetings.attendance_form import (
    AS_SIGNED_UP,
    ORGANISATIONS_FIELD,
    PEOPLE_FIELD,
    PRESENCE_FIELD,
    AttendanceForm,
    group_by_presence,
    is_attendance_submitted,
    read_attendance_changes,
)
from bot.meetings.commands.attendance import require_begun_sessions
from bot.meetings.commands.marking import (
    describe_marks,
    mark_guests,
    refuse_absence_of_voters,
    sync_sign_ups_with_marks,
)
from bot.meetings.online import drop_online_option
from bot.minutes.commands.minutes import MINUTES_MEETING_PARAM, require_minuted_meeting
from bot.minutes.commands.saving import open_editing, require_editable
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form, Strong, Style, Text

router = Router()

_UNKNOWN_PRESENCE_MESSAGE = gettext_noop("“{word}” is not an attendance status.")
_NO_PASSAGE = ""
"""Tells `editing.finish` that no text of the minutes was edited.

That method stores a new version of the minutes if they are a draft, and returns the receipt.
"""


def _require_ended_meeting(ctx: Context) -> None:
    """Refuses if the minutes can no longer change, or while the meeting is under way.

    During the meeting, a mark also decides who can take part in the short votes of *Ask the room*.
    """
    require_editable(ctx)
    meeting = require_minuted_meeting(ctx)
    if is_under_way(meeting, ctx.now):
        refusal = Refusal("You can correct the attendance once the meeting has ended.")
        raise refusal.offer("Take attendance", "attendance", str(meeting.id))


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Returns the choice of a meeting, the form for one person, or the whole attendance list."""
    if not ctx.text("meeting"):
        meeting_param = ctx.command.params[0]
        meeting_form = build_form(ctx, replace(ctx.command, params=(meeting_param,)), values)
        return replace(meeting_form, submit=ctx.l10n.words("Continue"))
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
        return drop_online_option(ctx.tx, editing.meeting, form, "where")
    meeting = editing.meeting
    attendance_form = AttendanceForm(ctx, meeting, session=None, reopen_args={"meeting": str(meeting.id)})
    form = attendance_form.build(ctx.l10n.words("Correct attendance"))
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
    """Saves the ticks of the whole list, or the presence of one named person."""
    editing = open_editing(ctx)
    if is_attendance_submitted(ctx) and "person" not in ctx.values:
        lines = _save_ticks(ctx, editing.meeting)
        return editing.finish(_NO_PASSAGE, *lines) if lines else ctx.done("No changes were made")
    if not ("person" in ctx.values and ctx.text("where")):
        return Reply(_build_form(ctx, ctx.raw_values))
    meeting = editing.meeting
    person = ctx.person()
    presence = ctx.require_choice("presence", Presence, ctx.text("where"), _UNKNOWN_PRESENCE_MESSAGE)
    correction = _Correction(ctx, meeting)
    organisation_ids = correction.correct_person(person.id, person.name, presence)
    organisations = [ctx.tx.organisations.get(organisation_id) for organisation_id in organisation_ids]
    sync_sign_ups_with_marks(ctx, meeting, organisations, presence)
    ctx.log("attendance-corrected", Key.MEETING.of(meeting.id), how=presence.value)
    presence_name = Strong(ctx.l10n.name("presence", presence.value))
    summary = ctx.l10n.text("{label}: {text}", label=person.name, text=presence_name)
    return editing.finish(_NO_PASSAGE, summary)


def _save_ticks(ctx: Context, meeting: Meeting) -> list[Text]:
    """Stores what was changed in the attendance list. Returns a line for each kind of mark."""
    all_entries = list_roll_call_entries(ctx.tx, meeting, session=None)
    ticks = read_attendance_changes(ctx, meeting, all_entries, ORGANISATIONS_FIELD, PEOPLE_FIELD)
    presence_text = ctx.request.args.by_name.get(PRESENCE_FIELD) or AS_SIGNED_UP
    chosen_presence = None  # each entry then gets the presence for which it signed up
    if presence_text != AS_SIGNED_UP:
        chosen_presence = ctx.require_choice("presence", Presence, presence_text, _UNKNOWN_PRESENCE_MESSAGE)
    correction = _Correction(ctx, meeting)
    lines = []
    # Unticked entries become absent.
    for presence, entries in group_by_presence(ticks, chosen_presence).items():
        # Organisations come first, because a roll-call replaces the marks of people.
        for entry in sorted(entries, key=lambda other: other.person_id is not None):
            correction.correct_entry(entry, presence)
        if entries:
            organisations = list(dict.fromkeys(entry.organisation for entry in entries))
            sync_sign_ups_with_marks(ctx, meeting, organisations, presence)
            ctx.log("attendance-corrected", Key.MEETING.of(meeting.id), how=presence.value)
            lines.append(describe_marks(ctx, [entry.full_name for entry in entries], presence))
    return [*lines, *mark_guests(ctx, meeting, ticks.guests, chosen_presence or Presence.IN)]


class _Correction:
    """Changes the presence of people and organisations, based on the marks from before this request."""

    def __init__(self, ctx: Context, meeting: Meeting) -> None:
        self._ctx = ctx
        self._meeting = meeting
        self._parties = read_parties(ctx.tx, meeting)
        # The derived presence of each person who attended, by organisation id and then by member id.
        self._presences = find_person_presences(self._parties)
        # `tx.days` knows to which organisation each person belonged on the day of the meeting.
        self._organisation_id_by_member = {
            member_id: organisation_id
            for member_id, organisation_id, _ in ctx.tx.days.list_people(meeting.id)
        }
        self._last_session_id = require_begun_sessions(ctx, meeting)[-1].id

    def correct_entry(self, entry: Entry, presence: Presence) -> None:
        """Sets the presence of a person or an organisation.

        An organisation is marked in each session whose roll-call has it as present, or else in the last
        session.
        """
        # In a community of individuals, each person is stored as an organisation.
        person_id = entry.person_id or entry.organisation.person_id
        if person_id:
            self.correct_person(person_id, entry.name, presence)
            return
        party = self._parties.get(entry.organisation.id)
        roll_calls = _find_present_roll_calls(party) if party else {}
        for session_id in sorted(roll_calls) or [self._last_session_id]:
            if roll_calls.get(session_id) is not presence:
                self._mark(session_id, entry.organisation.id, presence)

    def correct_person(self, person_id: int, name: str, presence: Presence) -> list[int]:
        """Sets a person's presence, and returns the ids of the organisations for which they are listed.

        Refuses to mark them as absent if a ballot was entered for them in the room.
        """
        # A proxy can be listed for several organisations.
        organisation_ids = [party_id for party_id, people in self._presences.items() if person_id in people]
        if not organisation_ids:
            own_organisation_id = self._organisation_id_by_member.get(person_id)
            if own_organisation_id is None:
                raise Refusal("{person} was not a member on that day.", person=name)
            organisation_ids.append(own_organisation_id)
        if presence is Presence.ABSENT:
            refuse_absence_of_voters(self._ctx, self._meeting, organisation_ids)
        for organisation_id in organisation_ids:
            self._correct_in_organisation(organisation_id, person_id, presence)
            self._presences[organisation_id][person_id] = presence
        return organisation_ids

    def _correct_in_organisation(self, organisation_id: int, person_id: int, presence: Presence) -> None:
        """Marks the person in each session that they attended, or else in the last one."""
        if self._is_already_correct(organisation_id, person_id, presence):
            return
        party = self._parties[organisation_id]
        session_ids = {mark.session_id for mark in party.marks if mark.member_id == person_id}
        session_ids |= self._correct_roll_calls(organisation_id, person_id, presence)
        for session_id in sorted(session_ids) or [self._last_session_id]:
            self._mark(session_id, organisation_id, presence, person_id)

    def _is_already_correct(self, organisation_id: int, person_id: int, presence: Presence) -> bool:
        """Whether the existing marks give the person this presence, so that they need no new one."""
        party = self._parties[organisation_id]
        presences = self._presences[organisation_id]
        if party.only_person == person_id:
            # A roll-call of the organisation can only mean this person, so it has to agree too.
            if any(roll_call is not presence for roll_call in _find_present_roll_calls(party).values()):
                return False
            # They may count as present just because they signed up, so even “absent” needs a mark.
            if person_id not in presences and not party.marks:
                return False
        return presences.get(person_id, Presence.ABSENT) is presence

    def _correct_roll_calls(self, organisation_id: int, person_id: int, presence: Presence) -> set[int]:
        """Changes the roll-calls that can only have meant this person, and returns their sessions' ids.

        For example, the roll-call says “in the room”, Ana was in the room, and her colleague was online. If
        Ana is corrected to “online”, the roll-call becomes “online” too.
        """
        party = self._parties[organisation_id]
        presences = self._presences[organisation_id]
        old_presence = presences.get(person_id)
        colleague_presences = [presences[member_id] for member_id in presences if member_id != person_id]
        # An organisation is in the room if any of its people is, and otherwise online if any of them is.
        new_roll_call_presence = choose_best_presence((presence, *colleague_presences))
        session_ids = set()
        for session_id, roll_call_presence in _find_present_roll_calls(party).items():
            was_alone_there = (
                roll_call_presence is old_presence and roll_call_presence not in colleague_presences
            )
            if was_alone_there or party.only_person == person_id:
                self._mark(session_id, organisation_id, new_roll_call_presence)
                session_ids.add(session_id)
        return session_ids

    def _mark(
        self, session_id: int, organisation_id: int, presence: Presence, person_id: int | None = None
    ) -> None:
        """Stores a mark for one person or, without `person_id`, a roll-call for the whole organisation."""
        self._ctx.tx.attendance.mark(
            session_id, organisation_id, presence, self._ctx.member.id, member_id=person_id
        )


def _find_present_roll_calls(party: Party) -> dict[int, Presence]:
    """Returns the presence in each roll-call that has the organisation as present, by session id."""
    return {
        session_id: presence
        for session_id, presence in party.find_roll_calls().items()
        if presence is not Presence.ABSENT
    }

"""Builds and parses the form in which a secretary takes attendance, during a meeting or afterwards.

The form has a checkbox for each `Entry`, which is an organisation or one of its people. In a club, each
member is stored as an organisation. Entries that are not present yet can be ticked, and those that are
already present can be unticked. A “mark” is one stored record of attendance.

A long list is split alphabetically into parts. The form shows one part, and has buttons for the others.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from bot.commands.context import Context
from bot.commands.forms import format_submit_label
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.guests import Guest
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text, read_number
from bot.facts.roll_call import Entry, list_roll_call_entries
from bot.meetings.cards.attendance import format_entry_label
from bot.meetings.cards.meetings import MAX_LISTED_NAMES
from bot.meetings.leaving import list_sessions_to_leave
from bot.meetings.online import can_join_online, drop_online_option
from bot.requests import Args
from bot.views import Button, Choice, Form, Input, Several, Text

MAX_ORGANISATIONS_PER_FORM = 100
"""More would not fit into a Teams card, or would make the web page too large."""
MAX_PEOPLE_PER_FORM = 150
"""The limit for the people of those organisations."""
PART_LABEL_NAME_LENGTH = 12
"""How many characters of an organisation's name appear in the label of a part."""

ORGANISATIONS_FIELD = "called"
"""The checkboxes of the organisations, or of a club's members, that are not present yet."""
PEOPLE_FIELD = "people"
"""The checkboxes of the organisations' people who are not present yet."""
PRESENCE_FIELD = "how"
"""The menu that says how the ticked entries attend: a `Presence` or `AS_SIGNED_UP`."""
AS_SIGNED_UP = "signed-up"
"""Marks everybody as in the room or online, as their sign-up says."""
PART_FIELD = "part"
"""The hidden field with the index of the part that the form shows."""
LEAVING_FIELD = "leaving"
"""The hidden field that says that unticking means “has left”, even if the meeting has ended since."""
_PRESENT_FIELD = "present"
"""The checkboxes of the entries that are already present."""
_GUESTS_FIELD = "guests"
_INITIALLY_PRESENT_FIELD = "shown"
"""The hidden field with the keys of those who were present when the form opened.

Only they can be unticked.
"""
_NOBODY = "-"
"""The value of that field if nobody was present, because a platform may drop an empty field."""
_TICK_ALL_FIELD = "tick"
"""The hidden field of the button that ticks all who have signed up."""
_SWITCH_FIELD = "move"
"""The hidden field of the button that moves people between the room and online."""


@dataclass(frozen=True, slots=True)
class AttendanceChanges:
    """What a secretary has changed in the form."""

    ticked: Sequence[Entry]
    unticked: Sequence[Entry]
    guests: Mapping[Guest, bool]
    """The guests whose checkbox was changed, each with whether it is now ticked."""


@dataclass(frozen=True, slots=True)
class AttendanceForm:
    """Builds the form for one session or for a whole meeting."""

    ctx: Context
    meeting: Meeting
    session: Session | None
    """None if the form is about the whole meeting."""
    reopen_args: Mapping[str, str]
    """The arguments with which a button opens this form again."""

    @property
    def can_leave(self) -> bool:
        """Whether unticking an entry means that they have left, and not that they were never present."""
        return self.session in list_sessions_to_leave(self.ctx.tx, self.meeting)

    def build(self, title: str, typed_keys: Sequence[str] = (), presence: str = AS_SIGNED_UP) -> Form:
        """Returns the form for the part that the request asks for.

        `typed_keys` are the keys of the entries that the secretary has typed by name, which are ticked.
        `presence` is the initial value of `PRESENCE_FIELD`.
        """
        ctx = self.ctx
        entries = list_roll_call_entries(ctx.tx, self.meeting, self.session)
        parts = _split_into_parts(entries)
        if not parts:
            raise Refusal("No one is on the attendance list yet.").offer("People", "people")
        part_index = min(read_part_index(ctx), len(parts) - 1)
        args = {name: text for name, text in self.reopen_args.items() if name != ORGANISATIONS_FIELD}
        args[PART_FIELD] = str(part_index)
        if self.can_leave:
            args[LEAVING_FIELD] = "yes"
        part_heading = (ctx.l10n.paragraph(_format_part_label(parts[part_index])),) if len(parts) > 1 else ()
        submit_label = format_submit_label(ctx.command, ctx.l10n)
        empty_form = Form(
            title, ctx.command.name, (), submit_label, ctx.language, tuple(args.items()), part_heading
        )
        form = self._add_inputs(
            empty_form,
            parts[part_index],
            part_index,
            [entry for entry in entries if entry.key in typed_keys],
            presence,
        )
        form = drop_online_option(ctx.tx, self.meeting, form, PRESENCE_FIELD)
        part_buttons = (
            self.build_button(_format_part_label(part), index)
            for index, part in enumerate(parts)
            if index != part_index
        )
        return replace(form, others=(*form.others, *part_buttons))

    def _add_inputs(
        self, form: Form, part: Sequence[Entry], part_index: int, typed: Sequence[Entry], presence: str
    ) -> Form:
        """Adds the checkboxes and buttons of one part. The `typed` entries are included from any part."""
        l10n = self.ctx.l10n
        fields = self.ctx.request.args.by_name
        can_leave = self.can_leave
        entries = [entry for entry in _list_visible_entries(part) if entry not in typed]
        present = [entry for entry in entries if entry.has_come and not (can_leave and entry.has_left)]
        # After “Switch between in person and online”, the form lists only those who are present.
        if _SWITCH_FIELD in fields and present:
            switch_inputs = (*self._build_entry_inputs(present, ()), self._build_presence_menu(""))
            return replace(form, inputs=switch_inputs, args=(*form.args, (_INITIALLY_PRESENT_FIELD, _NOBODY)))
        missing = [entry for entry in entries if entry not in present]
        awaited = _list_awaited(missing, part)
        preticks_awaited = not typed and (_TICK_ALL_FIELD in fields or self._is_first_roll_call(part))
        # A voter can leave, but cannot be marked as never present.
        voters = [] if can_leave else [entry for entry in present if entry.has_voted]
        removable = [entry for entry in present if entry not in voters]
        # Only the first part lists the guests.
        guests = [
            guest for guest in self.ctx.tx.guests.of_meeting(self.meeting.id) if guest.name and not part_index
        ]
        inputs = (
            *self._build_entry_inputs([*typed, *missing], awaited if preticks_awaited else typed),
            *self._build_guests_input(guests, preticks_awaited=preticks_awaited),
            self._build_presence_menu(presence),
            *self._build_present_input(removable),
        )
        present_keys = [
            *(entry.key for entry in removable),
            *(_build_guest_key(one) for one in guests if one.has_come),
        ]
        buttons = []
        if awaited and not preticks_awaited:
            buttons.append(
                self.build_button(l10n.words("Tick everyone who signed up"), part_index, tick="yes")
            )
        is_anybody_online = any(entry.presence is Presence.ONLINE for entry in present)
        if is_anybody_online or (present and can_join_online(self.ctx.tx, self.meeting)):
            buttons.append(
                self.build_button(l10n.words("Switch between in person and online"), part_index, move="yes")
            )
        return replace(
            form,
            inputs=inputs,
            args=(*form.args, (_INITIALLY_PRESENT_FIELD, ",".join(present_keys) or _NOBODY)),
            intro=(*form.intro, *self._render_intro(voters, is_prefilled=bool(awaited) and preticks_awaited)),
            others=tuple(buttons),
        )

    def build_button(self, label: str, part: int, **extra_args: str) -> Button:
        """Returns a button that runs the form's command for the part with this index."""
        values = {**self.reopen_args, PART_FIELD: str(part), **extra_args}
        return Button(label, self.ctx.command.name, Args.from_names(values).to_button())

    def _is_first_roll_call(self, part: Sequence[Entry]) -> bool:
        """Whether no secretary has marked anybody in this part yet.

        Once one has, those without a mark have not come, and so are not ticked in advance.
        """
        marks = self.ctx.tx.attendance.of_meeting(self.meeting.id)
        if self.session is None:
            return not marks
        organisation_ids = {entry.organisation.id for entry in part}
        part_marks = (
            m for m in marks if m.session_id == self.session.id and m.organisation_id in organisation_ids
        )
        # People who have checked themselves in do not count.
        return all(mark.said_by == mark.member_id for mark in part_marks)

    def _render_intro(self, voters: Sequence[Entry], *, is_prefilled: bool) -> Iterator[Text]:
        l10n = self.ctx.l10n
        if is_prefilled:
            yield l10n.text("Everyone who signed up is ticked. Untick anyone who is absent.")
        if voters:
            names = [entry.name for entry in voters[:MAX_LISTED_NAMES]]
            yield self.ctx.muted(
                "Counted as present because they voted: {names}.", names=l10n.join_some(names, len(voters))
            )

    def _build_entry_inputs(self, entries: Sequence[Entry], ticked: Sequence[Entry]) -> Iterator[Input]:
        """Yields one list of checkboxes for the people among `entries`, and one for the organisations."""
        l10n = self.ctx.l10n
        people = [entry for entry in entries if entry.person_id]
        organisations = [entry for entry in entries if not entry.person_id]
        hint = l10n.words("Marking someone as present also signs them up.")
        if people:
            yield self._build_checkboxes(
                PEOPLE_FIELD, l10n.words("People"), _sort_entries(people), ticked, hint
            )
            hint = l10n.words("Only tick an organisation if the person representing it is not on the list.")
        if organisations:
            yield self._build_checkboxes(
                ORGANISATIONS_FIELD, l10n.words("Organisations"), _sort_entries(organisations), ticked, hint
            )

    def _build_present_input(self, entries: Sequence[Entry]) -> Iterator[Input]:
        l10n = self.ctx.l10n
        if self.can_leave:
            hint = l10n.words("Untick anyone who has left. The minutes will still list them as present.")
        else:
            hint = l10n.words("Untick anyone who did not attend.")
        if entries:
            yield self._build_checkboxes(
                _PRESENT_FIELD, l10n.words("Already present"), entries, entries, hint
            )

    def _build_checkboxes(
        self, name: str, label: str, entries: Sequence[Entry], ticked: Sequence[Entry], hint: str
    ) -> Several:
        options = tuple((entry.key, format_entry_label(entry, self.ctx.l10n)) for entry in entries)
        values = tuple(entry.key for entry in entries if entry in ticked)
        return Several(name, label, options, values, hint, optional=True, stays_open=True)

    def _build_guests_input(self, guests: Sequence[Guest], *, preticks_awaited: bool) -> Iterator[Input]:
        l10n = self.ctx.l10n
        options = tuple((_build_guest_key(guest), guest.name) for guest in guests)
        ticked = (one for one in guests if one.has_come or (preticks_awaited and one.presence is None))
        hint = l10n.words("Ticked guests are listed in the minutes, so do not untick guests who leave early.")
        if guests:
            yield Several(
                _GUESTS_FIELD,
                l10n.words("Guests"),
                options,
                tuple(map(_build_guest_key, ticked)),
                hint,
                optional=True,
            )

    def _build_presence_menu(self, chosen: str) -> Choice:
        l10n = self.ctx.l10n
        options = tuple((presence.value, l10n.name("presence", presence.value)) for presence in Presence)
        return Choice(
            PRESENCE_FIELD,
            l10n.words("Attending"),
            (*options, (AS_SIGNED_UP, l10n.words("as they signed up"))),
            chosen,
        )


def is_attendance_submitted(ctx: Context) -> bool:
    """Whether the request is a submission of this form, even one in which nothing is ticked."""
    return _INITIALLY_PRESENT_FIELD in ctx.request.args.by_name


def read_part_index(ctx: Context) -> int:
    return read_number(ctx.request.args.by_name.get(PART_FIELD, ""))


def read_attendance_changes(
    ctx: Context, meeting: Meeting, entries: Sequence[Entry], *fields: str
) -> AttendanceChanges:
    """Returns the changes in the submitted form. `fields` names the lists of checkboxes to read.

    Refuses if a ticked entry has been removed from the list since the form opened.
    """
    entries_by_key = {entry.key: entry for entry in entries}
    ticked_keys = _read_keys(ctx, *fields)
    if not entries_by_key.keys() >= set(ticked_keys):
        raise Refusal(
            "The list of members has changed, so nothing was saved.", remedy="Open the attendance form again."
        )
    initial_keys = _read_keys(ctx, _INITIALLY_PRESENT_FIELD)
    kept_keys = set(_read_keys(ctx, _PRESENT_FIELD, _GUESTS_FIELD))
    unticked = [entries_by_key[key] for key in initial_keys if key in entries_by_key and key not in kept_keys]
    guests = {
        guest: _build_guest_key(guest) in kept_keys
        for guest in ctx.tx.guests.of_meeting(meeting.id)
        if (_build_guest_key(guest) in kept_keys) != (_build_guest_key(guest) in initial_keys)
    }
    return AttendanceChanges([entries_by_key[key] for key in ticked_keys], unticked, guests)


def build_tick_args(entries: Sequence[Entry]) -> dict[str, str]:
    """Returns the arguments of a button that submits the form with these entries ticked."""
    people = ",".join(entry.key for entry in entries if entry.person_id)
    organisations = ",".join(entry.key for entry in entries if not entry.person_id)
    return {ORGANISATIONS_FIELD: organisations, PEOPLE_FIELD: people, _INITIALLY_PRESENT_FIELD: _NOBODY}


def group_by_presence(changes: AttendanceChanges, presence: Presence | None) -> dict[Presence, list[Entry]]:
    """Groups the changed entries by their new presence. Unticked ones are absent, and come first.

    Ticked entries get `presence`. If that is None, each gets the presence for which they signed up.
    """
    groups: dict[Presence, list[Entry]] = {
        Presence.ABSENT: [*changes.unticked],
        Presence.IN: [],
        Presence.ONLINE: [],
    }
    for entry in changes.ticked:
        groups[presence or entry.expected_place].append(entry)
    return groups


def _read_keys(ctx: Context, *fields: str) -> list[str]:
    """Returns the comma-separated keys in these fields, without duplicates."""
    keys = (key.strip() for name in fields for key in ctx.request.args.by_name.get(name, "").split(","))
    return list(dict.fromkeys(filter(None, keys)))


def _build_guest_key(guest: Guest) -> str:
    return f"g{guest.id}"


def _split_into_parts(entries: Iterable[Entry]) -> list[list[Entry]]:
    """Splits the list alphabetically into parts that fit a form. An organisation stays with its people."""
    by_organisation: defaultdict[int, list[Entry]] = defaultdict(list)
    for entry in sorted(entries, key=lambda one: (fold_text(one.organisation.name), fold_text(one.name))):
        by_organisation[entry.organisation.id].append(entry)
    parts: list[list[Entry]] = []
    organisation_count = 0
    for organisation_entries in by_organisation.values():
        is_full = organisation_count == MAX_ORGANISATIONS_PER_FORM
        # Each organisation has one entry for itself, which is subtracted to count only the people.
        if (
            not parts
            or is_full
            or len(parts[-1]) - organisation_count + len(organisation_entries) - 1 > MAX_PEOPLE_PER_FORM
        ):
            parts.append([])
            organisation_count = 0
        parts[-1] += organisation_entries
        organisation_count += 1
    return parts


def _list_visible_entries(part: Sequence[Entry]) -> list[Entry]:
    """Returns the entries that get a checkbox.

    An organisation gets none while one of its people is present. If it has left, it gets none if one of its
    people has attended.
    """
    people = [entry for entry in part if entry.person_id and entry.has_come]
    with_person_present = {entry.organisation.id for entry in people if not entry.has_left}
    with_attendee = {entry.organisation.id for entry in people}
    return [
        entry
        for entry in part
        if entry.person_id
        or entry.organisation.id not in (with_attendee if entry.has_left else with_person_present)
    ]


def _list_awaited(missing: Sequence[Entry], part: Sequence[Entry]) -> list[Entry]:
    """Returns the `missing` entries that have signed up and are not marked yet.

    An organisation's own entry is included only if none of its people has answered.
    """
    answered = {entry.organisation.id for entry in part if entry.person_id and entry.answer}
    awaited = (entry for entry in missing if entry.is_awaited)
    return [entry for entry in awaited if entry.person_id or entry.organisation.id not in answered]


def _sort_entries(entries: Iterable[Entry]) -> list[Entry]:
    """Puts the people who have signed up first, and the entries that have a mark last."""

    def rank(entry: Entry) -> tuple[bool, bool]:
        is_person = entry.person_id is not None or entry.organisation.is_person
        return entry.presence is not None, not (is_person and entry.is_awaited)

    return sorted(entries, key=rank)


def _format_part_label(part: Sequence[Entry]) -> str:
    """Returns the first and the last organisation's name, as on the spine of a dictionary."""
    first, last = (part[index].organisation.name[:PART_LABEL_NAME_LENGTH].strip() for index in (0, -1))
    return f"{first} – {last}"

"""Builds and parses the form in which a secretary takes attendance, during a meeting or afterwards.

The form has a checkbox for each `Entry`, which is an organisation or, with a `person_id`, one of its people.
In a club, each member is stored as an organisation. Entries that are not present yet can be ticked, and those
that are already present can be unticked.

A “mark” is one stored record of attendance. An entry's `presence` is what its mark says (in the room, online
or absent), and its `answer` is its sign-up or apology. Either can be None. An entry that `has_come` keeps
that flag when it `has_left`.

A long list is split alphabetically into parts. The form shows one part, and has buttons for the others.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from bot.args import Args
from bot.commands.context import Context
from bot.commands.forms import format_submit_label
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.guests import Guest, collect_name_keys
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.sessions import Session
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text, read_number
from bot.facts.participants import list_participants
from bot.facts.roll_call import Entry, list_roll_call_entries
from bot.meetings.cards.attendance import format_entry_label
from bot.meetings.leaving import list_sessions_to_leave
from bot.meetings.online import can_join_online, drop_online_option
from bot.views import Button, Choice, Form, Input, Several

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
_PRETICKED_FIELD = "expected"
"""The hidden field with the keys of those who were ticked in advance. Unticking one marks them as absent."""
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
        """Whether unticking an entry means that they have left, and not that they were never present.

        People can leave a session that is in progress or, during a break, the last one.
        """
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
        typed = [entry for entry in entries if entry.key in typed_keys]
        form = self._build_empty_form(title, parts, part_index)
        form = self._add_inputs(form, parts[part_index], part_index, typed, presence)
        form = drop_online_option(ctx.tx, self.meeting, form, PRESENCE_FIELD)
        part_buttons = (
            self.build_button(_format_part_label(part), index)
            for index, part in enumerate(parts)
            if index != part_index
        )
        # A form's `others` are the buttons next to the one that submits it.
        return replace(form, others=(*form.others, *part_buttons))

    def _build_empty_form(self, title: str, parts: Sequence[Sequence[Entry]], part_index: int) -> Form:
        """Returns a form with the hidden fields and the heading of a part, but no inputs."""
        ctx = self.ctx
        hidden = {name: text for name, text in self.reopen_args.items() if name != ORGANISATIONS_FIELD}
        hidden[PART_FIELD] = str(part_index)
        if self.can_leave:
            hidden[LEAVING_FIELD] = "yes"
        part_heading = (ctx.l10n.paragraph(_format_part_label(parts[part_index])),) if len(parts) > 1 else ()
        # A form's `args` are its hidden fields.
        return Form(
            title,
            ctx.command.name,
            inputs=(),
            submit=format_submit_label(ctx.command, ctx.l10n),
            language=ctx.language,
            args=tuple(hidden.items()),
            intro=part_heading,
        )

    def _add_inputs(
        self, form: Form, part: Sequence[Entry], part_index: int, typed: Sequence[Entry], presence: str
    ) -> Form:
        """Adds the checkboxes and buttons of one part. The `typed` entries are included from any part.

        Each visible entry of the part is either `present` or `missing`. If the secretary has pressed “Switch
        between in person and online”, the form gets the inputs for that instead.
        """
        fields = self.ctx.request.args.by_name
        can_leave = self.can_leave
        entries = [entry for entry in _list_visible_entries(part) if entry not in typed]
        present = [entry for entry in entries if entry.has_come and not (can_leave and entry.has_left)]
        if _SWITCH_FIELD in fields and present:
            return self._add_switching_inputs(form, present)

        # The missing entries can be ticked. The “awaited” among them have signed up. They are ticked in
        # advance when attendance is first taken or on request, unless the secretary has typed names.
        missing = [entry for entry in entries if entry not in present]
        awaited = _list_awaited(missing, part)
        preticks_awaited = not typed and (_TICK_ALL_FIELD in fields or self._is_first_roll_call(part))
        ticked = awaited if preticks_awaited else typed

        guests = self._list_guests(part_index)
        inputs = (
            *self._build_entry_inputs([*typed, *missing], ticked),
            *self._build_guests_input(guests, preticks_awaited=preticks_awaited),
            self._build_presence_menu(presence),
            *self._build_present_input(present),
        )
        buttons = self._build_shortcut_buttons(
            part_index, present, has_unticked_awaited=bool(awaited) and not preticks_awaited
        )
        intro = []
        hidden = [(_INITIALLY_PRESENT_FIELD, _join_present_keys(present, guests))]
        if awaited and preticks_awaited:
            hidden.append((_PRETICKED_FIELD, ",".join(entry.key for entry in awaited)))
            intro.append(self.ctx.l10n.text("Everyone who signed up is ticked. Untick anyone who is absent."))
        return replace(
            form,
            inputs=inputs,
            args=(*form.args, *hidden),
            intro=(*form.intro, *intro),
            others=tuple(buttons),
        )

    def _add_switching_inputs(self, form: Form, present: Sequence[Entry]) -> Form:
        """Adds the inputs for “Switch between in person and online”, which lists only those present."""
        inputs = (*self._build_entry_inputs(present, ticked=()), self._build_presence_menu(chosen=""))
        return replace(form, inputs=inputs, args=(*form.args, (_INITIALLY_PRESENT_FIELD, _NOBODY)))

    def _list_guests(self, part_index: int) -> list[Guest]:
        """Returns the guests who have a name. Only the first part lists them.

        A guest who has become a member is left out, unless they came as a guest.
        """
        tx = self.ctx.tx
        guests = [guest for guest in tx.guests.of_meeting(self.meeting.id) if guest.name]
        if part_index != 0 or not guests:
            return []
        member_keys = collect_name_keys(member.name for member in tx.people.list_all_confirmed())
        present_ids = {row.guest_id for row in list_participants(tx, self.meeting) if row.has_come}
        return [guest for guest in guests if guest.id in present_ids or guest.name_key not in member_keys]

    def _build_shortcut_buttons(
        self, part_index: int, present: Sequence[Entry], *, has_unticked_awaited: bool
    ) -> list[Button]:
        l10n = self.ctx.l10n
        buttons = []
        if has_unticked_awaited:
            buttons.append(
                self.build_button(l10n.words("Tick everyone who signed up"), part_index, tick="yes")
            )
        is_anybody_online = any(entry.presence is Presence.ONLINE for entry in present)
        if is_anybody_online or (present and can_join_online(self.ctx.tx, self.meeting)):
            buttons.append(
                self.build_button(l10n.words("Switch between in person and online"), part_index, move="yes")
            )
        return buttons

    def build_button(self, label: str, part: int, **extra_args: str) -> Button:
        """Returns a button that runs the form's command for the part with this index."""
        values = {**self.reopen_args, PART_FIELD: str(part), **extra_args}
        return Button(label, self.ctx.command.name, Args.from_names(values).to_button())

    def _is_first_roll_call(self, part: Sequence[Entry]) -> bool:
        """Whether no secretary has marked anybody in this part yet.

        After a secretary has taken attendance, an entry without a mark has not come, and so is not ticked in
        advance. For a whole meeting, any mark counts.
        """
        marks = self.ctx.tx.attendance.of_meeting(self.meeting.id)
        if self.session is None:
            return not marks
        organisation_ids = {entry.organisation.id for entry in part}
        part_marks = (
            m for m in marks if m.session_id == self.session.id and m.organisation_id in organisation_ids
        )
        # `said_by` is who made the mark. People who have checked themselves in do not count.
        return all(mark.said_by == mark.member_id for mark in part_marks)

    def _build_entry_inputs(self, entries: Sequence[Entry], ticked: Sequence[Entry]) -> Iterator[Input]:
        """Yields one list of checkboxes for the people among `entries`, and one for the organisations."""
        l10n = self.ctx.l10n
        person_entries = [entry for entry in entries if entry.person_id]
        organisation_entries = [entry for entry in entries if not entry.person_id]
        hint = l10n.words("Marking someone as present also signs them up.")
        if person_entries:
            yield self._build_checkboxes(
                PEOPLE_FIELD, l10n.words("People"), _sort_entries(person_entries), ticked, hint
            )
            hint = l10n.words("Only tick an organisation if the person representing it is not on the list.")
        if organisation_entries:
            yield self._build_checkboxes(
                ORGANISATIONS_FIELD,
                l10n.words("Organisations"),
                _sort_entries(organisation_entries),
                ticked,
                hint,
            )

    def _build_present_input(self, entries: Sequence[Entry]) -> Iterator[Input]:
        l10n = self.ctx.l10n
        if self.can_leave:
            hint = l10n.words("Untick anyone who has left. The minutes will still list them as present.")
        else:
            hint = l10n.words("Untick anyone who did not attend.")
        if entries:
            yield self._build_checkboxes(
                _PRESENT_FIELD, l10n.words("Already present"), entries, ticked=entries, hint=hint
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
        ticked_keys = tuple(
            _build_guest_key(guest)
            for guest in guests
            if guest.has_come or (preticks_awaited and guest.presence is None)
        )
        hint = l10n.words("Ticked guests are listed in the minutes, so do not untick guests who leave early.")
        if guests:
            yield Several(_GUESTS_FIELD, l10n.words("Guests"), options, ticked_keys, hint, optional=True)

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
    if any(key not in entries_by_key for key in ticked_keys):
        raise Refusal(
            "The list of members has changed, so nothing was saved.", remedy="Open the attendance form again."
        )
    initial_keys = _read_keys(ctx, _INITIALLY_PRESENT_FIELD)
    kept_keys = set(_read_keys(ctx, _PRESENT_FIELD, _GUESTS_FIELD))
    unticked = [entries_by_key[key] for key in initial_keys if key in entries_by_key and key not in kept_keys]
    # Somebody who has checked in since the form opened is no longer awaited, and stays present.
    still_ticked = _read_keys(ctx, ORGANISATIONS_FIELD, PEOPLE_FIELD)
    missing_keys = set(_read_keys(ctx, _PRETICKED_FIELD)).difference(still_ticked)
    unticked += [entry for entry in entries if entry.key in missing_keys and entry.is_awaited]
    guests: dict[Guest, bool] = {}
    for guest in ctx.tx.guests.of_meeting(meeting.id):
        was_ticked = _build_guest_key(guest) in initial_keys
        is_ticked = _build_guest_key(guest) in kept_keys
        if is_ticked != was_ticked:
            guests[guest] = is_ticked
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


def _join_present_keys(entries: Sequence[Entry], guests: Sequence[Guest]) -> str:
    """Returns the value of `_INITIALLY_PRESENT_FIELD`: these entries, and the guests who have come."""
    keys = [entry.key for entry in entries]
    keys += [_build_guest_key(guest) for guest in guests if guest.has_come]
    return ",".join(keys) or _NOBODY


def _split_into_parts(entries: Iterable[Entry]) -> list[list[Entry]]:
    """Splits the list alphabetically into parts that fit a form. An organisation stays with its people."""
    by_organisation: defaultdict[int, list[Entry]] = defaultdict(list)
    for entry in sorted(entries, key=lambda one: (fold_text(one.organisation.name), fold_text(one.name))):
        by_organisation[entry.organisation.id].append(entry)
    parts: list[list[Entry]] = []
    organisations_in_part = 0
    people_in_part = 0
    for organisation_entries in by_organisation.values():
        people_count = len(organisation_entries) - 1  # one entry is the organisation itself
        is_full = (
            organisations_in_part == MAX_ORGANISATIONS_PER_FORM
            or people_in_part + people_count > MAX_PEOPLE_PER_FORM
        )
        if not parts or is_full:
            parts.append([])
            organisations_in_part = 0
            people_in_part = 0
        parts[-1] += organisation_entries
        organisations_in_part += 1
        people_in_part += people_count
    return parts


def _list_visible_entries(part: Sequence[Entry]) -> list[Entry]:
    """Returns the entries that get a checkbox, which every person does.

    An organisation gets none while one of its people is present. An organisation that has left gets none if
    any of its people has attended.
    """
    people = [entry for entry in part if entry.person_id and entry.has_come]
    with_person_present = {entry.organisation.id for entry in people if not entry.has_left}
    with_attendee = {entry.organisation.id for entry in people}

    def is_visible(entry: Entry) -> bool:
        if entry.person_id:
            return True
        if entry.has_left:
            return entry.organisation.id not in with_attendee
        return entry.organisation.id not in with_person_present

    return [entry for entry in part if is_visible(entry)]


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
        is_marked = entry.presence is not None
        is_awaited_person = is_person and entry.is_awaited
        return is_marked, not is_awaited_person

    return sorted(entries, key=rank)


def _format_part_label(part: Sequence[Entry]) -> str:
    """Returns the first and the last organisation's name, as on the spine of a dictionary."""
    first = part[0].organisation.name[:PART_LABEL_NAME_LENGTH].strip()
    last = part[-1].organisation.name[:PART_LABEL_NAME_LENGTH].strip()
    return f"{first} – {last}"

"""The one form in which a secretary ticks who is present, during a meeting and afterwards."""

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
from bot.meetings.cards.attendance import label_entry
from bot.meetings.cards.meetings import MOST_NAMED
from bot.meetings.leaving import list_sessions_to_leave
from bot.meetings.online import can_join_online, drop_online
from bot.requests import Args
from bot.views import Button, Choice, Form, Input, Several, Text

MOST_IN_FORM = 100
"""Organisations in one form. More would not fit into a card of Teams, or a light page."""
MOST_PEOPLE = 150
"""People of those organisations in one form."""
SPINE = 12
"""Characters of a name on the button for a part of the list."""

CALLED = "called"
"""The boxes of the organisations, or of a club's members, that are not present yet."""
PEOPLE = "people"
"""The same for the people of organisations."""
HOW = "how"
AS_SIGNED_UP = "signed-up"
"""Marks everybody as in the room or online, as their sign-up says."""
PART = "part"
"""The hidden field that says which part of the list a form shows."""
LEAVING = "leaving"
"""The hidden field that says that unticking means “has left”, even if the meeting has ended since."""
_PRESENT = "present"
_GUESTS = "guests"
_SHOWN = "shown"
"""The hidden field with those who were present when the form opened. Only they can be unticked."""
_NOBODY = "-"
"""Its value if nobody was present, because a platform may drop an empty field."""
_TICK = "tick"
"""The hidden field of the button that ticks all who have signed up."""
_MOVE = "move"
"""The hidden field of the button that moves people between the room and online."""


@dataclass(frozen=True, slots=True)
class Ticks:
    """What a secretary has changed in the form."""

    ticked: Sequence[Entry]
    unticked: Sequence[Entry]
    guests: Mapping[Guest, bool]
    """whether they have come"""


@dataclass(frozen=True, slots=True)
class AttendanceForm:
    ctx: Context
    meeting: Meeting
    session: Session | None
    """None if the form is about the whole meeting"""
    carried: Mapping[str, str]
    """the values that open this form again"""

    @property
    def can_leave(self) -> bool:
        return self.session in list_sessions_to_leave(self.ctx.tx, self.meeting)

    def build(self, title: str, named: Sequence[str] = (), how: str = AS_SIGNED_UP) -> Form:
        """`named` are the keys of typed names, which are ticked. A long list has a button for each part."""
        ctx = self.ctx
        entries = list_roll_call_entries(ctx.tx, self.meeting, self.session)
        parts = _split_parts(entries)
        if not parts:
            raise Refusal("No one is on the attendance list yet.").offer("People", "people")
        shown = min(read_part(ctx), len(parts) - 1)
        args = {name: text for name, text in self.carried.items() if name != CALLED}
        args[PART] = str(shown)
        if self.can_leave:
            args[LEAVING] = "yes"
        spine = (ctx.l10n.paragraph(_name_part(parts[shown])),) if len(parts) > 1 else ()
        submit = format_submit_label(ctx.command, ctx.l10n)
        empty = Form(title, ctx.command.name, (), submit, ctx.language, tuple(args.items()), spine)
        form = self._fill(empty, parts[shown], shown, [entry for entry in entries if entry.key in named], how)
        form = drop_online(ctx.tx, self.meeting, form, HOW)
        others = (self.build_button(_name_part(part), at) for at, part in enumerate(parts) if at != shown)
        return replace(form, others=(*form.others, *others))

    def _fill(self, form: Form, part: Sequence[Entry], number: int, typed: Sequence[Entry], how: str) -> Form:
        l10n = self.ctx.l10n
        fields = self.ctx.request.args.by_name
        can_leave = self.can_leave
        lines = [entry for entry in _list_lines(part) if entry not in typed]
        present = [entry for entry in lines if entry.has_come and not (can_leave and entry.has_left)]
        if _MOVE in fields and present:
            moving = (*self._build_boxes(present, ()), self._build_how(""))
            return replace(form, inputs=moving, args=(*form.args, (_SHOWN, _NOBODY)))
        missing = [entry for entry in lines if entry not in present]
        awaited = _list_awaited(missing, part)
        ticks_awaited = not typed and (_TICK in fields or self._is_untaken(part))
        voters = [] if can_leave else [entry for entry in present if entry.has_voted]
        removable = [entry for entry in present if entry not in voters]
        guests = [
            guest for guest in self.ctx.tx.guests.of_meeting(self.meeting.id) if guest.name and not number
        ]
        inputs = (
            *self._build_boxes([*typed, *missing], awaited if ticks_awaited else typed),
            *self._build_guests(guests, ticks_awaited=ticks_awaited),
            self._build_how(how),
            *self._build_present(removable),
        )
        shown = [*(entry.key for entry in removable), *(_write_key(one) for one in guests if one.has_come)]
        others = []
        if awaited and not ticks_awaited:
            others.append(self.build_button(l10n.words("Tick everyone who signed up"), number, tick="yes"))
        is_anybody_online = any(entry.presence is Presence.ONLINE for entry in present)
        if is_anybody_online or (present and can_join_online(self.ctx.tx, self.meeting)):
            others.append(
                self.build_button(l10n.words("Switch between in person and online"), number, move="yes")
            )
        return replace(
            form,
            inputs=inputs,
            args=(*form.args, (_SHOWN, ",".join(shown) or _NOBODY)),
            intro=(*form.intro, *self._introduce(voters, is_prefilled=bool(awaited) and ticks_awaited)),
            others=tuple(others),
        )

    def build_button(self, label: str, part: int, **more: str) -> Button:
        values = {**self.carried, PART: str(part), **more}
        return Button(label, self.ctx.command.name, Args.from_names(values).to_button())

    def _is_untaken(self, part: Sequence[Entry]) -> bool:
        """Whether no secretary has marked anybody yet. Afterwards, those without a mark have not come."""
        marks = self.ctx.tx.attendance.of_meeting(self.meeting.id)
        if self.session is None:
            return not marks
        listed = {entry.organisation.id for entry in part}
        own = (m for m in marks if m.session_id == self.session.id and m.organisation_id in listed)
        return all(mark.said_by == mark.member_id for mark in own)

    def _introduce(self, voters: Sequence[Entry], *, is_prefilled: bool) -> Iterator[Text]:
        l10n = self.ctx.l10n
        if is_prefilled:
            yield l10n.text("Everyone who signed up is ticked. Untick anyone who is absent.")
        if voters:
            names = [entry.name for entry in voters[:MOST_NAMED]]
            yield self.ctx.muted(
                "Counted as present because they voted: {names}.", names=l10n.join_some(names, len(voters))
            )

    def _build_boxes(self, entries: Sequence[Entry], ticked: Sequence[Entry]) -> Iterator[Input]:
        """Those who have signed up come first, and those who have a mark last."""
        l10n = self.ctx.l10n
        people = [entry for entry in entries if entry.person_id]
        organisations = [entry for entry in entries if not entry.person_id]
        hint = l10n.words("Marking someone as present also signs them up.")
        if people:
            yield self._build_several(PEOPLE, l10n.words("People"), _sort_entries(people), ticked, hint)
            hint = l10n.words("Only tick an organisation if the person representing it is not on the list.")
        if organisations:
            yield self._build_several(
                CALLED, l10n.words("Organisations"), _sort_entries(organisations), ticked, hint
            )

    def _build_present(self, entries: Sequence[Entry]) -> Iterator[Input]:
        l10n = self.ctx.l10n
        if self.can_leave:
            hint = l10n.words("Untick anyone who has left. The minutes will still list them as present.")
        else:
            hint = l10n.words("Untick anyone who did not attend.")
        if entries:
            yield self._build_several(_PRESENT, l10n.words("Already present"), entries, entries, hint)

    def _build_several(
        self, name: str, label: str, entries: Sequence[Entry], ticked: Sequence[Entry], hint: str
    ) -> Several:
        options = tuple((entry.key, label_entry(entry, self.ctx.l10n)) for entry in entries)
        values = tuple(entry.key for entry in entries if entry in ticked)
        return Several(name, label, options, values, hint, optional=True, stays_open=True)

    def _build_guests(self, guests: Sequence[Guest], *, ticks_awaited: bool) -> Iterator[Input]:
        l10n = self.ctx.l10n
        options = tuple((_write_key(guest), guest.name) for guest in guests)
        ticked = (one for one in guests if one.has_come or (ticks_awaited and one.presence is None))
        hint = l10n.words("Ticked guests are listed in the minutes, so do not untick guests who leave early.")
        if guests:
            yield Several(
                _GUESTS, l10n.words("Guests"), options, tuple(map(_write_key, ticked)), hint, optional=True
            )

    def _build_how(self, chosen: str) -> Choice:
        l10n = self.ctx.l10n
        options = tuple((one.value, l10n.name("presence", one.value)) for one in Presence)
        return Choice(
            HOW,
            l10n.words("Attending"),
            (*options, (AS_SIGNED_UP, l10n.words("as they signed up"))),
            chosen,
        )


def is_submitted(ctx: Context) -> bool:
    """Whether the request comes from the form. It may have no tick at all."""
    return _SHOWN in ctx.request.args.by_name


def read_part(ctx: Context) -> int:
    return read_number(ctx.request.args.by_name.get(PART, ""))


def read_ticks(ctx: Context, meeting: Meeting, entries: Sequence[Entry], *fields: str) -> Ticks:
    """`fields` are the boxes to read. Refuses if somebody has left the list since the form opened."""
    by_key = {entry.key: entry for entry in entries}
    ticked = _read_keys(ctx, *fields)
    if not by_key.keys() >= set(ticked):
        raise Refusal(
            "The list of members has changed, so nothing was saved.", remedy="Open the attendance form again."
        )
    shown = _read_keys(ctx, _SHOWN)
    kept = set(_read_keys(ctx, _PRESENT, _GUESTS))
    unticked = [by_key[key] for key in shown if key in by_key and key not in kept]
    guests = {
        guest: _write_key(guest) in kept
        for guest in ctx.tx.guests.of_meeting(meeting.id)
        if (_write_key(guest) in kept) != (_write_key(guest) in shown)
    }
    return Ticks([by_key[key] for key in ticked], unticked, guests)


def write_ticks(entries: Sequence[Entry]) -> dict[str, str]:
    """The values of a button that sends the form with these ticks."""
    people = ",".join(entry.key for entry in entries if entry.person_id)
    organisations = ",".join(entry.key for entry in entries if not entry.person_id)
    return {CALLED: organisations, PEOPLE: people, _SHOWN: _NOBODY}


def group_by_presence(ticks: Ticks, how: Presence | None) -> dict[Presence, list[Entry]]:
    """Without `how`, everybody is where they have signed up for. The absent come first."""
    groups: dict[Presence, list[Entry]] = {
        Presence.ABSENT: [*ticks.unticked],
        Presence.IN: [],
        Presence.ONLINE: [],
    }
    for entry in ticks.ticked:
        groups[how or entry.expected_place].append(entry)
    return groups


def _read_keys(ctx: Context, *fields: str) -> list[str]:
    keys = (key.strip() for name in fields for key in ctx.request.args.by_name.get(name, "").split(","))
    return list(dict.fromkeys(filter(None, keys)))


def _write_key(guest: Guest) -> str:
    return f"g{guest.id}"


def _split_parts(entries: Iterable[Entry]) -> list[list[Entry]]:
    """Splits the list by the alphabet, and keeps each organisation with its people."""
    parties: defaultdict[int, list[Entry]] = defaultdict(list)
    for entry in sorted(entries, key=lambda one: (fold_text(one.organisation.name), fold_text(one.name))):
        parties[entry.organisation.id].append(entry)
    parts: list[list[Entry]] = []
    organisation_count = 0
    for party in parties.values():
        is_full = organisation_count == MOST_IN_FORM
        if not parts or is_full or len(parts[-1]) - organisation_count + len(party) - 1 > MOST_PEOPLE:
            parts.append([])
            organisation_count = 0
        parts[-1] += party
        organisation_count += 1
    return parts


def _list_lines(part: Sequence[Entry]) -> list[Entry]:
    """Leaves out an organisation while one of its people stands for it."""
    people = [entry for entry in part if entry.person_id and entry.has_come]
    staying = {entry.organisation.id for entry in people if not entry.has_left}
    named = {entry.organisation.id for entry in people}
    return [
        entry
        for entry in part
        if entry.person_id or entry.organisation.id not in (named if entry.has_left else staying)
    ]


def _list_awaited(missing: Sequence[Entry], part: Sequence[Entry]) -> list[Entry]:
    """An organisation is only awaited by its name if none of its people has answered for it."""
    answered = {entry.organisation.id for entry in part if entry.person_id and entry.answer}
    awaited = (entry for entry in missing if entry.is_awaited)
    return [entry for entry in awaited if entry.person_id or entry.organisation.id not in answered]


def _sort_entries(entries: Iterable[Entry]) -> list[Entry]:
    def rank(entry: Entry) -> tuple[bool, bool]:
        is_person = entry.person_id is not None or entry.organisation.is_person
        return entry.presence is not None, not (is_person and entry.is_awaited)

    return sorted(entries, key=rank)


def _name_part(part: Sequence[Entry]) -> str:
    """The first and the last name of a part, as on the spine of a dictionary."""
    first, last = (part[at].organisation.name[:SPINE].strip() for at in (0, -1))
    return f"{first} – {last}"

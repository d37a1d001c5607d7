"""Who took part in a meeting, for its minutes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.meetings import Meeting
from bot.domain.meetings.minutes import Edition
from bot.facts.hall import find_minuted_presences
from bot.facts.participants import list_participants
from bot.facts.places import find_person_presences, read_parties
from bot.minutes.cards.persons import keep_for_members, list_names
from bot.phrases import Cell, Localizer, minutes_noop
from bot.ports import Transaction
from bot.views import Element, Person, Spans, Strong, Table, Text, join_list, plain

_PRESENT = (Presence.IN, Presence.ONLINE)
_LISTS: Mapping[Presence | None, str] = {
    Presence.IN: minutes_noop("in the room"),
    Presence.ONLINE: minutes_noop("online"),
    Presence.ABSENT: minutes_noop("did not take part"),
    None: minutes_noop("signed up, but not marked as present"),
}


def _find_present(tx: Transaction, meeting: Meeting) -> Mapping[int, Presence]:
    presences = find_minuted_presences(tx, meeting)
    return {unit: how for unit, how in presences.items() if how is not None and how in _PRESENT}


def _group_by_place(tx: Transaction, meeting: Meeting) -> dict[int, dict[Presence | None, list[int]]]:
    """The people of each organisation that came or was expected. A roll-call gives a place without names."""
    presences = find_minuted_presences(tx, meeting)
    if not tx.attendance.of_meeting(meeting.id):
        return {organisation: {how: []} for organisation, how in presences.items()}
    parties = read_parties(tx, meeting)
    places = find_person_presences(parties)
    grouped: dict[int, dict[Presence | None, list[int]]] = {}
    for organisation, how in presences.items():
        people = places.get(organisation, {})
        person_id = tx.organisations.get(organisation).person_id
        if person_id or not people:
            grouped[organisation] = {people.get(person_id or 0, how): []}
            continue
        is_called = how in parties[organisation].find_roll_calls().values()
        grouped[organisation] = {how: []} if is_called else {}
        for member_id, place in sorted(people.items()):
            grouped[organisation].setdefault(place, []).append(member_id)
    return grouped


def was_anybody_online(tx: Transaction, meeting: Meeting) -> bool:
    return any(Presence.ONLINE in places for places in _group_by_place(tx, meeting).values())


def say_participation(tx: Transaction, meeting: Meeting, l10n: Localizer) -> Spans:
    present = _find_present(tx, meeting)
    if not present:
        return ()
    everybody = {*present, *tx.days.list_organisations(meeting.id)}
    if not tx.attendance.of_meeting(meeting.id):
        return l10n.minutes.count(
            "{count} of {all} organisations had signed up.",
            "{count} of {all} organisations had signed up.",
            len(present),
            all=len(everybody),
        )
    return l10n.minutes.count(
        "{count} of {all} organisations took part.",
        "{count} of {all} organisations took part.",
        len(present),
        all=len(everybody),
    )


def render_attendance(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Element]:
    """A table with a row for each organisation and each place of its people, for `render_participants`.

    An apology or a guest has a row of its own without an organisation, so the public edition only counts it.
    """
    presences = _group_by_place(tx, meeting)
    participants = list_participants(tx, meeting)
    excused = [row for row in participants if row.is_excused]
    excused_ids = {row.member_id for row in excused}
    names = tx.days.list_organisations(meeting.id)
    named = (replace(one, name=names.get(one.id) or one.name) for one in map(tx.organisations.get, presences))
    listed = (one for one in named if one.person_id not in excused_ids)
    organisations = sorted(listed, key=lambda one: (one.name.casefold(), one.id))
    rows: list[tuple[Cell, ...]] = []
    for how in _LISTS:
        label = l10n.minutes.words(_LISTS[how]).capitalize()
        for one in (one for one in organisations if how in presences[one.id]):
            ids = [one.person_id] if one.person_id else presences[one.id][how]
            rows.append((label, "" if one.is_person else one.name, tuple(map(keep_for_members, ids))))
    rows += [
        (l10n.minutes.words("Apologies"), "", (Person(row.organisation, member_id=row.member_id),))
        for row in excused
    ]
    guests = sorted(row.guest_id for row in participants if row.guest_id and row.has_come)
    rows += [(l10n.minutes.words("Guests"), "", (Person("", guest_id=guest_id),)) for guest_id in guests]
    if not rows:
        return []
    header = (
        l10n.minutes.words("Attendance"),
        l10n.minutes.words("Organisation"),
        l10n.minutes.words("Person"),
    )
    table = l10n.table(header, rows)
    if tx.attendance.of_meeting(meeting.id) or not organisations:
        return [table]
    return [
        l10n.minutes.text("Nobody was marked as present. This is how organisations had signed up."),
        table,
    ]


def render_participants(tx: Transaction, table: Table, which: Edition, l10n: Localizer) -> Iterator[Text]:
    """“In the room: Harbour Aid (Tomas Reyes), …”. Without names, a community of people gets a number."""
    for label in dict.fromkeys(plain(row[0]) for row in table.rows):
        rows = [row for row in table.rows if plain(row[0]) == label]
        entries = [_say_participant(tx, row, which) for row in rows]
        listed = join_list(filter(None, entries))
        if unnamed := entries.count(()):
            more = l10n.minutes.say("{names} and {number} more", names=listed, number=unnamed)
            listed = more if listed else (str(unnamed),)
        yield l10n.minutes.text("{label}: {text}", label=Strong(label), text=listed)


def _say_participant(tx: Transaction, row: Sequence[Spans], which: Edition) -> Spans:
    _, organisation, people = row
    names = list_names(tx, people) if which is Edition.MEMBERS else ()
    if not plain(organisation):
        home = "".join(person.name for person in people if isinstance(person, Person))  # only of an apology
        return (*names, f" ({home})") if names and home else names
    return (*organisation, " (", *names, ")") if names else organisation

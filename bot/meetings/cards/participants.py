"""Shows the one list of a meeting's participants. Only members get the names (RULES §3)."""

from __future__ import annotations

from collections.abc import Sequence

from bot.domain.meetings.agenda import is_under_way
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.facts.meetings import list_unattended
from bot.facts.participants import Participant, list_participants
from bot.meetings.cards.attendance import render_attendance, render_registrations
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, Element

FEW = 30
"""So many participants are named at once. A longer list is folded, or behind a button."""

_IN_ROOM = gettext_noop("In the room")
_ONLINE = gettext_noop("Online")
_LEFT = gettext_noop("left early")
_EXPECTED_IN_ROOM = gettext_noop("Expected in person")
_EXPECTED_ONLINE = gettext_noop("Expected online")
_UNMARKED = gettext_noop("signed up, but not marked as present")
_UNATTENDED = gettext_noop("with no attendees expected")
_APOLOGIES = gettext_noop("Apologies")
_ABSENT = gettext_noop("Absent")
_GUESTS = gettext_noop("Guests")
_EXPECTED_GUESTS = gettext_noop("Expected guests")
_ABSENT_GUESTS = gettext_noop("Guests who did not attend")
_ORDER = (
    _IN_ROOM,
    _ONLINE,
    _LEFT,
    _EXPECTED_IN_ROOM,
    _EXPECTED_ONLINE,
    _UNMARKED,
    _UNATTENDED,
    _APOLOGIES,
    _ABSENT,
    _GUESTS,
    _EXPECTED_GUESTS,
    _ABSENT_GUESTS,
)
_COUNTED_FOR_VISITORS = (_APOLOGIES, _GUESTS, _EXPECTED_GUESTS)


def render_participants(tx: Transaction, meeting: Meeting, l10n: Localizer, *, names: bool) -> list[Element]:
    """How many have signed up and are present, followed by the list. Without `names` it has only numbers."""
    return [
        *render_registrations(tx, meeting, l10n, by_place=not names),
        *render_attendance(tx, meeting, l10n, by_place=not names),
        *(render_names(tx, meeting, l10n) if names else count_others(tx, meeting, l10n)),
    ]


def render_list(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Element]:
    """The list for the meeting's page, which shows the number of sign-ups itself."""
    return [*render_attendance(tx, meeting, l10n, by_place=False), *render_names(tx, meeting, l10n)]


def render_names(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Element]:
    """Each participant once, under their attendance or else under their answer."""
    pairs = [
        (
            f"{l10n.words(label).capitalize()} ({len(rows)})",
            ", ".join(name_participant(r, l10n) for r in rows),
        )
        for label, rows in _group_participants(tx, meeting).items()
    ]
    return [l10n.fields(pairs)] if pairs else []


def count_others(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Element]:
    """The numbers of apologies and guests."""
    groups = _group_participants(tx, meeting)
    pairs = [
        (l10n.words(label), str(len(groups[label]))) for label in _COUNTED_FOR_VISITORS if label in groups
    ]
    return [l10n.fields(pairs)] if pairs else []


def name_participant(row: Participant, l10n: Localizer) -> str:
    if row.name and row.organisation:
        return f"{row.name} ({row.organisation})"
    return row.name or row.organisation or l10n.words("a guest")


def _group_participants(tx: Transaction, meeting: Meeting) -> dict[str, Sequence[Participant]]:
    is_over = not (meeting.is_ahead(tx.now) or is_under_way(meeting, tx.now))
    unattended = list_unattended(tx, meeting)
    groups: dict[str, list[Participant]] = {label: [] for label in _ORDER}
    for row in list_participants(tx, meeting):
        if row.is_guest:
            groups[_label_guest(row)].append(row)
        elif row.member_id is None and row.presence is None and row.organisation_id in unattended:
            groups[_UNATTENDED].append(row)
        else:
            groups[_label_member(row, is_over=is_over)].append(row)
    return {label: rows for label, rows in groups.items() if rows}


def _label_guest(row: Participant) -> str:
    if row.has_come:
        return _GUESTS
    return _ABSENT_GUESTS if row.presence else _EXPECTED_GUESTS


def _label_member(row: Participant, *, is_over: bool) -> str:
    if row.has_left:
        return _LEFT
    if row.has_come:
        return _IN_ROOM if row.presence is Presence.IN else _ONLINE
    if row.is_excused:
        return _APOLOGIES
    if row.presence is Presence.ABSENT:
        return _ABSENT
    if is_over:
        return _UNMARKED
    return _EXPECTED_IN_ROOM if row.answer is Attendance.IN else _EXPECTED_ONLINE


def build_list_buttons(meeting: Meeting, l10n: Localizer) -> list[Button]:
    """What a secretary can do with the list. The commands' preconditions hide what does not apply."""
    number = str(meeting.id)
    return [
        l10n.button("Sign someone up", "enter-sign-up", number, form=True),
        l10n.button("Record apologies", "enter-apology", number, form=True),
        l10n.button("Add guests", "add-guests", number, form=True),
        l10n.button("Erase guest names", "erase-guests", number, form=True),
        l10n.button("Download list", "web", f"meetings/{number}/participants.xlsx"),
    ]

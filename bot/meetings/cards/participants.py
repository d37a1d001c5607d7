"""Renders the list of a meeting's participants. Only members see the names (RULES §3).

A `Participant` is a member, a guest, or an organisation for which no person is named. Each appears under one
heading, such as “In the room” or “Apologies”. Their recorded `presence` decides which. If there is none, they
are “unmarked”, and their answer to “Are you coming?” decides.
"""

from collections.abc import Mapping, Sequence

from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.meeting_progress import is_under_way
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.facts.meetings import list_unattended
from bot.facts.participants import Participant, list_participants
from bot.meetings.cards.attendance import render_attendance, render_registrations
from bot.meetings.cards.proxies import ENTER_COMMAND, render_proxies
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, Element

MAX_INLINE_PARTICIPANTS = 30
"""The longest list that is shown at once. A longer one is collapsed, or behind a button."""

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
_HEADING_ORDER = (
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

type _Groups = Mapping[str, Sequence[Participant]]
"""The participants by untranslated heading, in display order and without empty headings."""


def render_participants(
    tx: Transaction, meeting: Meeting, l10n: Localizer, *, with_names: bool, is_brief: bool = False
) -> list[Element]:
    """Renders how many have signed up and are present, followed by the names or by more numbers.

    With `is_brief`, it has the names only if they are few.
    """
    groups = _group_participants(tx, meeting)
    if is_brief and sum(map(len, groups.values())) > MAX_INLINE_PARTICIPANTS:
        with_names = False
    return [
        *render_registrations(tx, meeting, l10n, with_breakdown=not with_names),
        *render_attendance(tx, meeting, l10n, with_breakdown=not with_names),
        *(_render_names(tx, meeting, groups, l10n) if with_names else _render_counts(groups, l10n)),
    ]


def render_participant_list(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Element]:
    """Renders the list for the meeting's page, which shows the number of sign-ups itself."""
    return [
        *render_attendance(tx, meeting, l10n, with_breakdown=False),
        *_render_names(tx, meeting, _group_participants(tx, meeting), l10n),
    ]


def _render_names(tx: Transaction, meeting: Meeting, groups: _Groups, l10n: Localizer) -> list[Element]:
    """Renders each heading with the names of its participants."""
    pairs = [
        (
            f"{l10n.words(label).capitalize()} ({len(rows)})",
            ", ".join(format_participant(r, l10n) for r in rows),
        )
        for label, rows in groups.items()
    ]
    return [*([l10n.fields(pairs)] if pairs else []), *render_proxies(tx, meeting, l10n)]


def render_apology_and_guest_counts(tx: Transaction, meeting: Meeting, l10n: Localizer) -> list[Element]:
    return _render_counts(_group_participants(tx, meeting), l10n)


def _render_counts(groups: _Groups, l10n: Localizer) -> list[Element]:
    pairs = [
        (l10n.words(label), str(len(groups[label]))) for label in _COUNTED_FOR_VISITORS if label in groups
    ]
    return [l10n.fields(pairs)] if pairs else []


def format_participant(participant: Participant, l10n: Localizer) -> str:
    if participant.name and participant.organisation:
        return f"{participant.name} ({participant.organisation})"
    return participant.name or participant.organisation or l10n.words("a guest")


def _group_participants(tx: Transaction, meeting: Meeting) -> _Groups:
    is_over = not (meeting.is_ahead(tx.now) or is_under_way(meeting, tx.now))
    unattended = list_unattended(tx, meeting)  # signed up, although none of their people is expected
    groups: dict[str, list[Participant]] = {label: [] for label in _HEADING_ORDER}
    for participant in list_participants(tx, meeting):
        is_unmarked_organisation = participant.member_id is None and participant.presence is None
        if participant.is_guest:
            groups[_choose_guest_heading(participant)].append(participant)
        elif is_unmarked_organisation and participant.organisation_id in unattended:
            groups[_UNATTENDED].append(participant)
        else:
            groups[_choose_member_heading(participant, is_over=is_over)].append(participant)
    return {label: participants for label, participants in groups.items() if participants}


def _choose_guest_heading(participant: Participant) -> str:
    if participant.has_come:
        return _GUESTS
    is_marked_absent = participant.presence is not None
    return _ABSENT_GUESTS if is_marked_absent else _EXPECTED_GUESTS


def _choose_member_heading(participant: Participant, *, is_over: bool) -> str:
    if participant.has_left:
        return _LEFT
    if participant.has_come:
        return _IN_ROOM if participant.presence is Presence.IN else _ONLINE
    if participant.is_excused:
        return _APOLOGIES
    if participant.presence is Presence.ABSENT:
        return _ABSENT
    if is_over:
        return _UNMARKED
    return _EXPECTED_IN_ROOM if participant.answer is Attendance.IN else _EXPECTED_ONLINE


def build_participant_buttons(meeting: Meeting, l10n: Localizer) -> list[Button]:
    """Returns a secretary's buttons. The commands' preconditions hide those that do not apply."""
    number = str(meeting.id)
    return [
        l10n.button("Sign someone up", "enter-sign-up", number, form=True),
        l10n.button("Record apologies", "enter-apology", number, form=True),
        l10n.button("Enter a proxy", ENTER_COMMAND, "at", number, form=True),
        l10n.button("Add guests", "add-guests", number, form=True),
        l10n.button("Erase guest names", "erase-guests", number, form=True),
        l10n.button("Download list", "web", f"meetings/{number}/participants.xlsx"),
    ]

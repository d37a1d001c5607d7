"""Says whether people can join a meeting online, and keeps that answer out of forms if they cannot."""

from __future__ import annotations

from dataclasses import replace

from bot.domain.meetings.meetings import Attendance, Meeting
from bot.ports import Transaction
from bot.views import Choice, Form


def can_join_online(tx: Transaction, meeting: Meeting) -> bool:
    """A coalition's members sign up long before there is a link, and several sites always meet online."""
    return bool(not tx.community.is_club or meeting.link or tx.sites.of_meeting(meeting.id))


def list_answers(tx: Transaction, meeting: Meeting) -> list[Attendance]:
    """The answers to offer. Commands accept the others too."""
    return [how for how in Attendance if how is not Attendance.ONLINE or can_join_online(tx, meeting)]


def drop_online(tx: Transaction, meeting: Meeting, form: Form, menu: str) -> Form:
    """Removes *online* from a menu, unless it is possible or already chosen. A menu of one option goes."""
    if can_join_online(tx, meeting):
        return form
    inputs = []
    for field in form.inputs:
        if field.name != menu or not isinstance(field, Choice) or field.value == Attendance.ONLINE:
            inputs.append(field)
            continue
        options = tuple(option for option in field.options if option[0] != Attendance.ONLINE)
        if len(options) > 1:
            inputs.append(replace(field, options=options))
    return replace(form, inputs=tuple(inputs))

"""Reads the people on one line of an imported list, with their groups and roles.

The column "name" is the organisation's name; a person's name is in the columns `NAME_PARTS`. Invalid cells do
not raise, but are recorded as faults of the line.
"""

from __future__ import annotations

import re
from dataclasses import dataclass

from bot.domain.people.delegations import Rank
from bot.domain.people.list_choices import build_choice_name
from bot.domain.people.list_lines import ListLine, fold_role, read_cell, suggest_word
from bot.domain.people.mail import split_name_and_email
from bot.domain.people.organisation_columns import NAME_PARTS
from bot.domain.people.people import MAX_NAME_LENGTH
from bot.domain.refusal import phrase
from bot.domain.spelling import fold_text, quote_text

_BULLET = re.compile(r"^(?:\d{1,4}[.)]|[-–*•·])\s+")
_GROUP_SEPARATOR = re.compile(r"[;|\r\n]")
_ROLE_SEPARATOR = re.compile(r"[,;|/&+\r\n]")


@dataclass(frozen=True, slots=True)
class PersonLine:
    """What one line says about a person. Each of the `roles` applies in each of the `groups`."""

    line: int
    name: str
    """Empty if the line names only an organisation."""
    organisation: str = ""
    mail: str = ""
    language: str = ""
    groups: tuple[str, ...] = ()
    roles: tuple[str, ...] = ()
    """Values of `Role` (a role in a group) and of `Rank` (delegate or alternate)."""


def read_people(line: ListLine) -> list[PersonLine]:
    """Returns the person whom the line is about, and anybody in its columns for delegate and alternate."""
    organisation = line.read("name")
    full_name = " ".join(filter(None, map(line.read, NAME_PARTS)))
    name, address = _split_name(_BULLET.sub("", full_name))
    mail = line.read_email() or address
    if mail and not name:
        name = _split_name(line.read("mail"))[0] or mail
    groups = tuple(filter(None, map(read_cell, _GROUP_SEPARATOR.split(line.cells.get("group", "")))))
    person = PersonLine(line.number, name, organisation, mail, line.read_language(), groups, read_roles(line))
    if not fold_text(name) and (name or mail or not organisation):
        line.add_fault(phrase("the name is missing"), phrase("enter the person’s name"))
    if len(name) > MAX_NAME_LENGTH:
        what = phrase(
            "{word} is longer than {limit} characters", word=quote_text(name), limit=MAX_NAME_LENGTH
        )
        line.add_fault(what, phrase("shorten the text"))
    delegates = ((rank, *_split_name(line.read(rank.value))) for rank in Rank if line.read(rank.value))
    others = [
        PersonLine(
            line.number, delegate_name or delegate_email, organisation, delegate_email, roles=(rank.value,)
        )
        for rank, delegate_name, delegate_email in delegates
    ]
    return [person, *others] if name or groups or person.roles else others


def _split_name(cell: str) -> tuple[str, str]:
    """Splits a cell into (name, email address). Without an address, the cell is returned unchanged."""
    name, address = split_name_and_email(cell)
    return (name, address) if address else (cell, "")


def read_roles(line: ListLine) -> tuple[str, ...]:
    """Returns the distinct roles in the line's column "role", and adds a fault for each unknown word."""
    role_by_word = line.context.roles
    roles: dict[str, None] = {}
    for word in filter(None, map(read_cell, _ROLE_SEPARATOR.split(line.cells.get("role", "")))):
        corrected_word = line.context.choices.get(build_choice_name("role", word), word)
        if role := role_by_word.get(fold_role(corrected_word)):
            line.context.note_use("role", word, role)
            roles[role] = None
        else:
            remedy = suggest_word(word, tuple(dict.fromkeys(role_by_word.values())))
            line.add_fault(phrase("{word} is not a valid role", word=quote_text(word)), remedy, "role", word)
    return tuple(roles)

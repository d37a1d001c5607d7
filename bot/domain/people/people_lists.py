"""Reads the people on one line of an imported list, with their groups and roles.

`line.read(column)` returns the text of a cell. The column "name" is the organisation's name; a person's name
is in the columns `NAME_PARTS` (first name, full name, last name). Invalid cells do not raise, but are
recorded as faults of the line.
"""

import re
from dataclasses import dataclass, replace

from bot.domain.people.delegations import Rank
from bot.domain.people.list_choices import build_choice_name
from bot.domain.people.list_lines import ListLine, fold_role, read_cell, suggest_word
from bot.domain.people.mail import split_name_and_email
from bot.domain.people.organisation_columns import NAME_PARTS
from bot.domain.people.people import MAX_NAME_LENGTH
from bot.domain.refusal import phrase
from bot.domain.spelling import fold_text, quote_text

_BULLET = re.compile(r"^(?:\d{1,4}[.)]|[-–*•·])\s+")
"""The number or bullet before an item of a list, such as “12. ” or “• ”."""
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
    votes: bool | None = None
    """Whether a club's member has a vote. None if the line does not say."""


def read_people(line: ListLine) -> list[PersonLine]:
    """Returns the person whom the line is about, and anybody in its columns for delegate and alternate."""
    person = _read_person(line)
    appointees = [_read_appointee(line, rank) for rank in Rank if line.read(rank.value)]
    if person.name or person.groups or person.roles:
        return [person, *appointees]
    return appointees


def _read_person(line: ListLine) -> PersonLine:
    organisation = line.read("name")
    full_name = " ".join(filter(None, map(line.read, NAME_PARTS)))
    name, address_in_name = _split_name(_BULLET.sub("", full_name))
    mail = line.read_email() or address_in_name
    if mail and not name:
        name_in_mail_cell, _ = _split_name(line.read("mail"))
        name = name_in_mail_cell or mail
    groups = tuple(_split_cell(line, "group", _GROUP_SEPARATOR))
    person = PersonLine(line.number, name, organisation, mail, line.read_language(), groups, read_roles(line))
    if line.context.is_of_people:
        person = replace(person, votes=line.read_votes())
    names_only_organisation = bool(organisation) and not name and not mail
    if not fold_text(name) and not names_only_organisation:
        line.add_fault(phrase("the name is missing"), phrase("enter the person’s name"))
    if len(name) > MAX_NAME_LENGTH:
        what = phrase(
            "{word} is longer than {limit} characters", word=quote_text(name), limit=MAX_NAME_LENGTH
        )
        line.add_fault(what, phrase("shorten the text"))
    return person


def _read_appointee(line: ListLine, rank: Rank) -> PersonLine:
    """Returns the person in the line's column "delegate" or "alternate"."""
    name, mail = _split_name(line.read(rank.value))
    return PersonLine(
        line.number, name or mail, organisation=line.read("name"), mail=mail, roles=(rank.value,)
    )


def _split_cell(line: ListLine, column: str, separator: re.Pattern[str]) -> list[str]:
    """Returns the non-empty items of a cell such as “Group 1; Group 2”."""
    items = map(read_cell, separator.split(line.cells.get(column, "")))
    return [item for item in items if item]


def _split_name(cell: str) -> tuple[str, str]:
    """Splits a cell into (name, email address). Without an address, the cell is returned unchanged."""
    name, address = split_name_and_email(cell)
    return (name, address) if address else (cell, "")


def read_roles(line: ListLine) -> tuple[str, ...]:
    """Returns the distinct roles in the line's column "role", and adds a fault for each unknown word."""
    role_by_word = line.context.roles
    roles: dict[str, None] = {}
    for word in _split_cell(line, "role", _ROLE_SEPARATOR):
        # The user may have chosen a known role for an unknown word.
        corrected_word = line.context.choices.get(build_choice_name("role", word), word)
        if role := role_by_word.get(fold_role(corrected_word)):
            line.context.note_use("role", word, role)
            roles[role] = None
        else:
            remedy = suggest_word(word, tuple(dict.fromkeys(role_by_word.values())))
            what = phrase("{word} is not a valid role", word=quote_text(word))
            line.add_fault(what, remedy, column="role", value=word)
    return tuple(roles)

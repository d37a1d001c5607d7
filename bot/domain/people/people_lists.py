"""Reads the people on a line of a list, with their groups and roles."""

from __future__ import annotations

import re
from dataclasses import dataclass

from bot.domain.people.delegations import Rank
from bot.domain.people.list_choices import name_choice
from bot.domain.people.list_lines import Line, fold_role, read_cell, suggest_word
from bot.domain.people.mail import split_address
from bot.domain.people.organisation_columns import NAME_PARTS
from bot.domain.people.people import LONGEST_NAME
from bot.domain.refusal import phrase
from bot.domain.spelling import fold_text, quote_text

_BULLET = re.compile(r"^(?:\d{1,4}[.)]|[-–*•·])\s+")
_BETWEEN_GROUPS = re.compile(r"[;|\r\n]")
_BETWEEN_ROLES = re.compile(r"[,;|/&+\r\n]")


@dataclass(frozen=True, slots=True)
class PersonLine:
    """What one line says about a person. Each of the `roles` applies in each of the `groups`."""

    line: int
    name: str
    """empty if the line names only an organisation"""
    organisation: str = ""
    mail: str = ""
    language: str = ""
    groups: tuple[str, ...] = ()
    roles: tuple[str, ...] = ()
    """values of `Role` and of `Rank`"""


def read_people(line: Line) -> list[PersonLine]:
    """The person of a line, and those in its columns for delegate and alternate."""
    organisation = line.read("name")
    written = " ".join(filter(None, map(line.read, NAME_PARTS)))
    name, address = _split_name(_BULLET.sub("", written))
    mail = line.read_mail() or address
    if mail and not name:
        name = _split_name(line.read("mail"))[0] or mail
    groups = tuple(filter(None, map(read_cell, _BETWEEN_GROUPS.split(line.written.get("group", "")))))
    person = PersonLine(line.number, name, organisation, mail, line.read_language(), groups, read_roles(line))
    if not fold_text(name) and (name or mail or not organisation):
        line.refuse(phrase("the name is missing"), phrase("enter the person’s name"))
    if len(name) > LONGEST_NAME:
        what = phrase("{word} is longer than {limit} characters", word=quote_text(name), limit=LONGEST_NAME)
        line.refuse(what, phrase("shorten the text"))
    ranked = ((rank, *_split_name(line.read(rank.value))) for rank in Rank if line.read(rank.value))
    others = [
        PersonLine(line.number, other or own, organisation, own, roles=(rank.value,))
        for rank, other, own in ranked
    ]
    return [person, *others] if name or groups or person.roles else others


def _split_name(cell: str) -> tuple[str, str]:
    """The name and the address in a cell. A name alone stays as it is written."""
    name, address = split_address(cell)
    return (name, address) if address else (cell, "")


def read_roles(line: Line) -> tuple[str, ...]:
    known = line.words.roles
    roles: dict[str, None] = {}
    for word in filter(None, map(read_cell, _BETWEEN_ROLES.split(line.written.get("role", "")))):
        chosen = line.words.chosen.get(name_choice("role", word), word)
        if role := known.get(fold_role(chosen)):
            line.words.note_use("role", word, role)
            roles[role] = None
        else:
            remedy = suggest_word(word, tuple(dict.fromkeys(known.values())))
            line.refuse(phrase("{word} is not a valid role", word=quote_text(word)), remedy, "role", word)
    return tuple(roles)

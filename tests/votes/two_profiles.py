"""A club with every type of vote, for tests in which one person has two profiles."""

import pytest

from bot.args import split_command
from bot.domain.people.people import Member
from bot.people.merging import merge_members
from bot.ports import Transaction
from bot.ports.votes import Turnout
from tests.rigs.makers import FILE, Makers
from tests.rigs.office import Office
from tests.rigs.timely import Timely

GROUPS = "groups:\n  woodwork: {name: Woodwork}\n  board: {kind: advisory, name: Board}"
CLUB_FILE = f"""{FILE.replace("groups:", GROUPS)}
seats:
  trustee: {{body: board, name: Trustee, count: 3}}
  president: {{body: board, name: President, chair: yes}}
more_profiles:
  by-person: {{name: By person, body: persons, joined_for: 0d}}
  by-seat: {{name: By seat, body: seats}}
"""
MOTION = "plenary “Buy a kiln?”"
SEALED = f"{MOTION} as plenary-secret-motion"
PERSONAL = "woodwork “Buy a kiln?” as by-person"
ALL_KINDS = pytest.mark.parametrize("motion", [MOTION, SEALED, PERSONAL], ids=["open", "sealed", "personal"])


def add_profile(club: Makers, name: str) -> None:
    club.member(name)
    club.does(name, "join woodwork")


def find(tx: Transaction, name: str) -> Member:
    return next(member for member in tx.people.find_by_name(name) if member.name == name)


def merge(office: Office, duplicate: str = "Quill", survivor: str = "Ana") -> None:
    def run(tx: Transaction) -> None:
        kept = find(tx, survivor)
        assert merge_members(tx, find(tx, duplicate), kept, kept.id).id == kept.id

    office.do(run)


def vote(office: Timely, number: int, **choices: str) -> None:
    for name, choice in choices.items():
        office.later(minutes=1)
        reply = office.agrees(name, office.asks(name, *split_command(f"vote {number} {choice}")))
        assert not reply.refused, reply


def count(office: Office, number: int) -> Turnout:
    return office.do(lambda tx: tx.ballots.count_turnout(number))

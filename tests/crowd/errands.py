"""Things that take several people and days, such as an election. Chance alone would rarely finish one."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import cache
from pathlib import Path

from bot.domain.keys import split_key
from tests.crowd.crowd import Act, Crowd
from tests.crowd.dice import Dice, NoChoice
from tests.crowd.moves import sign_in
from tests.crowd.screens import CHANNELS, Person
from tests.crowd.sitting import Sitting
from tests.crowd.writing import TITLES

_OFFICERS = "SELECT member_id FROM community_roles WHERE role = ?"
_IN_GROUP = """
    SELECT member_id FROM memberships JOIN groups ON groups.id = group_id
    WHERE slug = ? AND role = ? AND until IS NULL"""
_VOTERS = "SELECT member_id FROM delegations WHERE rank = 'delegate' AND until IS NULL"
_HAS_NO_OFFICE = """member_id NOT IN (
    SELECT member_id FROM community_roles UNION SELECT member_id FROM memberships WHERE role = 'lead')"""
_LED_GROUPS = """
    SELECT slug FROM groups JOIN memberships ON groups.id = group_id
    WHERE state IN ('active', 'extended', 'under-review') AND until IS NULL
    GROUP BY slug HAVING max(role = 'lead') AND count(*) > 3"""
_NEXT_MEETING = """
    SELECT id, starts_at FROM meetings
    WHERE ends_at > ? AND coalesce(dropped_at, adjourned_at) IS NULL ORDER BY starts_at"""


@cache
def read_errands() -> dict[str, list[str]]:
    """The steps of each errand in `errands.txt`, by its title."""
    text = re.sub(r"(?m)^#.*\n", "", Path(__file__).with_name("errands.txt").read_text("utf-8"))
    blocks = (block.strip().splitlines() for block in text.strip().split("\n\n"))
    return {title: [step.strip() for step in steps] for title, *steps in blocks}


@dataclass
class Errand:
    title: str
    steps: list[str]
    due: datetime
    things: dict[str, str] = field(default_factory=dict)
    """its group, and the number of each kind of thing that its steps have dealt with last"""
    cast: dict[str, Person] = field(default_factory=dict)


class Errands:
    def __init__(self, crowd: Crowd) -> None:
        self._crowd = crowd
        self._world = crowd.world
        self._open: list[Errand] = []

    def list_due(self) -> list[Errand]:
        return [errand for errand in self._open if errand.due <= self._world.now]

    def begin(self, dice: Dice) -> None:
        tried = self._crowd.tried
        title = dice.pick((title, 1 / (1 + tried[title]) ** 3, title) for title in read_errands())
        tried[title] += 1
        group = dice.pick((slug, 1, slug) for (slug,) in self._world.query(_LED_GROUPS) or [("none",)])
        self._run(Errand(title, [*read_errands()[title]], self._world.now, {"group": group}), dice)

    def go_on(self, dice: Dice) -> None:
        errand = dice.pick((errand.title, 1, errand) for errand in self.list_due())
        self._open.remove(errand)
        self._run(errand, dice)

    def _run(self, errand: Errand, dice: Dice) -> None:
        """Takes the steps up to the next wait. After a refusal, people give up."""
        while errand.steps:
            who, _, line = errand.steps.pop(0).partition(": ")
            if who == "wait":
                errand.due = self._find_end_of_wait(line)
                self._open.append(errand)
                return
            acts = [self._type(errand, person, line, dice) for person in self._choose(errand, who, dice)]
            if all(act.is_refused for act in acts):
                return

    def _find_end_of_wait(self, words: str) -> datetime:
        if words != "for the meeting":
            return self._world.now + timedelta(hours=float(words.removesuffix(" h")))
        return self._world.read(lambda tx: tx.meetings.get(self._find_meeting()).starts_at)

    def _find_meeting(self) -> int:
        for number, _ in self._world.query(_NEXT_MEETING, self._world.microseconds):
            return number
        raise NoChoice

    def _choose(self, errand: Errand, who: str, dice: Dice) -> list[Person]:
        if who == "everybody":
            return [*self._list_people(_VOTERS)]
        if who not in errand.cast:
            free = (one for one in self._list_fitting(errand, who) if one not in errand.cast.values())
            errand.cast[who] = dice.pick((one.name, 1, one) for one in free)
        return [errand.cast[who]]

    def _list_fitting(self, errand: Errand, who: str) -> Iterator[Person]:
        if who in ("secretary", "chair"):
            return self._list_people(_OFFICERS, who)
        if who == "lead":
            return self._list_people(_IN_GROUP, errand.things["group"], "lead")
        if who.startswith("delegate"):
            return self._list_people(f"{_VOTERS} AND {_HAS_NO_OFFICE}")
        return self._list_people(
            f"{_IN_GROUP} AND {_HAS_NO_OFFICE}", errand.things["group"], "representative"
        )

    def _list_people(self, query: str, *values: str) -> Iterator[Person]:
        ids = {number for (number,) in self._world.query(query, *values)}
        return (
            one for one in self._crowd.people if not one.is_gone and self._world.find_member_id(one) in ids
        )

    def _type(self, errand: Errand, person: Person, pattern: str, dice: Dice) -> Act:
        sitting = Sitting(self._crowd, person, dice)
        line = re.sub(r"\{(.*?)\}", lambda slot: self._fill_slot(errand, sitting, slot[1]), pattern)
        if person.platform == "mail":
            sign_in(sitting)
        typed = sitting.type(line, CHANNELS[0] if person.only_channel else "")
        act = sitting.agree(typed)
        for change in (*typed.changes, *act.changes):
            if change.table == "events" and not change.old:
                kind, number = split_key(change.new["subject"])
                errand.things |= {} if kind == "group" else {kind: number}
            elif change.table == "groups" and not change.old:
                errand.things["group"] = change.new["slug"]
        return act

    def _fill_slot(self, errand: Errand, sitting: Sitting, name: str) -> str:
        writer = sitting.writer
        if "|" in name:
            return sitting.dice.choice(name.split("|"))
        if name.endswith(" days"):
            return f"{self._world.now + timedelta(days=int(name.split(maxsplit=1)[0])):%Y-%m-%d}"
        if name in ("text", "title"):
            return writer.write(TITLES) if name == "title" else writer.write().replace("\n", " ")
        if name == "next meeting":
            return str(self._find_meeting())
        if name in errand.things:
            return errand.things[name]
        who, _, part = name.partition(".")
        return getattr(self._choose(errand, who, sitting.dice)[0], part or "mail")

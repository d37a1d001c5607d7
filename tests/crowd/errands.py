"""Things that take several people and days, such as an election. Chance alone would rarely finish one."""

import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import cache, partial
from pathlib import Path

from bot.domain.elections.elections import ACTIVE_ELECTION_STATES
from bot.domain.keys import split_key
from bot.domain.people.delegations import Rank
from bot.facts.agenda import list_agenda_items
from bot.facts.elections import list_current_votes
from bot.facts.routine import find_vote_item
from bot.ports import Transaction
from bot.views import Style
from tests.crowd.chat import OTHER_WORKSPACE, TENANTS
from tests.crowd.crowd import Act, Crowd
from tests.crowd.dice import Dice, NoChoice
from tests.crowd.founding import ORGANISATIONS, add_lookalike, add_person
from tests.crowd.moves import list_inbox, sign_in, sign_in_by_code, sign_in_by_mail
from tests.crowd.screens import CHANNELS, CODE, Offer, Person, Screen
from tests.crowd.sitting import Sitting
from tests.crowd.writing import TITLES

_OFFICERS = "SELECT member_id FROM community_roles WHERE role = ?"
_IN_GROUP = """
    SELECT member_id FROM memberships JOIN groups ON groups.id = group_id
    WHERE slug = ? AND role = ? AND until IS NULL"""
_VOTERS = "SELECT member_id FROM delegations WHERE rank = 'delegate' AND until IS NULL"
_HAS_NO_OFFICE = "member_id NOT IN (SELECT member_id FROM community_roles)"
_LED_GROUPS = """
    SELECT slug FROM groups JOIN memberships ON groups.id = group_id
    WHERE state IN ('active', 'extended', 'under-review') AND until IS NULL
    GROUP BY slug HAVING max(role = 'lead') AND count(*) > 3"""
_COLLEAGUES = f"SELECT id FROM members WHERE organisation_id AND id NOT IN ({_VOTERS})"
_LOOKALIKES = ("twin", "namesake", "partner")
_STRANGERS = ("newcomer", "visitor", "invitee", *_LOOKALIKES)
_ROLES = ("secretary", "chair", "lead", "member", "delegate", "candidate", "colleague", *_STRANGERS)
_NUMBERED = {"remarks": "remark", "quick_polls": "poll", "files": "file"}
"""Tables whose new rows people call by a number that no event has as its subject."""
_WITH_FILE = "+ a file"
_SIGNS_IN = "signs in with "
_RENAMES = "is called "


def _find_elected_seat(tx: Transaction, things: Mapping[str, str]) -> str | None:
    """A seat with a vote that a candidate can take; a vacant one if possible."""
    entries = (one for one in tx.community.seats if one.kind == "elected" and not one.chair)
    fitting = {one.slug for one in entries if (one.constituency or "ngo") == "ngo"}
    fitting -= {
        slug for one in tx.elections.list_in_state(*ACTIVE_ELECTION_STATES, limit=100) for slug in one.seats
    }
    seats = sorted(tx.seats.all(), key=lambda one: bool(one.holder_id))
    return next((one.slug for one in seats if one.slug in fitting), None)


def _find_election_vote(tx: Transaction, things: Mapping[str, str]) -> int | None:
    return next((one.id for one in list_current_votes(tx, tx.elections.get(int(things["election"])))), None)


def _find_vote_position(tx: Transaction, things: Mapping[str, str]) -> int | None:
    """The number of the vote's item on the agenda."""
    items = list_agenda_items(tx, tx.meetings.get(int(things["meeting"])))
    item = find_vote_item(items, tx.votes.get(int(things["vote"])))
    return items.index(item) + 1 if item else None


def _find_minutes_call(tx: Transaction, things: Mapping[str, str]) -> int | None:
    minutes = tx.minutes.get(int(things["meeting"]))
    return minutes.calls[-1] if minutes and minutes.calls else None


_LOOKUPS: Mapping[str, Callable[..., object]] = {
    "next meeting": lambda tx, things: next((one.id for one in tx.meetings.upcoming()), None),
    "body": lambda tx, things: next((one.body for one in tx.community.seats), None),
    "chair's seat": lambda tx, things: next((one.slug for one in tx.community.seats if one.chair), None),
    "elected seat": _find_elected_seat,
    "election's vote": _find_election_vote,
    "vote's item": _find_vote_position,
    "call about the minutes": _find_minutes_call,
}
"""Slots for what people look up. Afterwards the last word alone names the same thing."""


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
    """its group, and the first thing of each kind that its steps have dealt with"""
    cast: dict[str, Person] = field(default_factory=dict)
    answers: dict[Person, Act] = field(default_factory=dict)
    """the last act of each person"""

    def get_number(self, kind: str) -> int:
        if kind not in self.things:
            raise NoChoice
        return int(self.things[kind])


class Errands:
    def __init__(self, crowd: Crowd, *, adds_meetings: bool) -> None:
        self._steps = {
            title: steps
            for title, steps in read_errands().items()
            if adds_meetings or not any("plan-meeting" in step for step in steps)
        }
        self._crowd = crowd
        self._world = crowd.world
        self._open: list[Errand] = []

    def list_due(self) -> list[Errand]:
        return [errand for errand in self._open if errand.due <= self._world.now]

    def begin(self, dice: Dice) -> None:
        """Long errands tend to begin first, so that they end within the half-year."""
        tried = self._crowd.tried
        title = dice.pick(
            (title, len(steps) / (1 + tried[title]) ** 4, title) for title, steps in self._steps.items()
        )
        tried[title] += 1
        group = dice.pick((slug, 1, slug) for (slug,) in self._world.query(_LED_GROUPS) or [("none",)])
        self._run(Errand(title, [*self._steps[title]], self._world.now, {"group": group}), dice)

    def go_on(self, dice: Dice) -> None:
        errand = dice.pick((errand.title, 1, errand) for errand in self.list_due())
        self._open.remove(errand)
        self._run(errand, dice)

    def _run(self, errand: Errand, dice: Dice) -> None:
        """Takes the steps up to the next long wait. After a refusal, people give up."""
        while errand.steps:
            who, _, line = errand.steps.pop(0).partition(": ")
            if who.startswith("perhaps "):
                with suppress(NoChoice):
                    self._take_step(errand, who.removeprefix("perhaps "), line, dice)
            elif who != "wait":
                if not self._take_step(errand, who, line, dice):
                    return
            elif line.endswith(" min"):
                self._world.pass_time(self._world.now + timedelta(minutes=int(line.removesuffix(" min"))))
            else:
                errand.due = self._find_end_of_wait(errand, line)
                self._open.append(errand)
                return

    def _take_step(self, errand: Errand, who: str, line: str, dice: Dice) -> bool:
        """Returns whether anybody has succeeded."""
        people = self._choose(errand, who, dice)
        acts = [self._act(errand, Sitting(self._crowd, person, dice), line) for person in people]
        return not all(act.is_refused for act in acts)

    def _find_end_of_wait(self, errand: Errand, words: str) -> datetime:
        if words == "for the meeting":
            return self._world.read(lambda tx: tx.meetings.get(errand.get_number("meeting")).starts_at)
        if words == "for the close":
            return self._world.read(lambda tx: tx.votes.get(errand.get_number("vote")).closes_at)
        return self._world.now + timedelta(hours=float(words.removesuffix(" h")))

    def _choose(self, errand: Errand, who: str, dice: Dice) -> list[Person]:
        if who == "everybody":
            return [*self._list_people(_VOTERS)]
        if who.endswith(" half"):
            voters = [one for one in self._crowd.people if self._votes_in(errand, one)]
            return voters[who == "other half" :: 2][: len(voters) // 2]
        if who in _STRANGERS and who not in errand.cast:
            errand.cast[who] = self._add_stranger(errand, who, dice)
        if who not in errand.cast:
            fitting = self._list_fitting(errand, who.rstrip("0123456789"))
            errand.cast[who] = dice.pick(
                (one.name, 0.001 if one in errand.cast.values() else 1, one) for one in fitting
            )
        if errand.cast[who].is_gone:
            raise NoChoice
        return [errand.cast[who]]

    def _add_stranger(self, errand: Errand, who: str, dice: Dice) -> Person:
        if who in _LOOKALIKES:
            return add_lookalike(self._crowd, dice, who, *self._choose(errand, "delegate", dice))
        if who == "invitee":
            return add_person(self._crowd, dice, platform="mail")
        return add_person(self._crowd, dice, OTHER_WORKSPACE if who == "visitor" else TENANTS["slack"])

    def _votes_in(self, errand: Errand, person: Person) -> bool:
        number, member_id = errand.get_number("vote"), self._world.find_member_id(person)
        acting = self._world.read(lambda tx: tx.voters.find_unit_of(tx.votes.get(number), member_id))
        return bool(acting) and acting[1] is Rank.DELEGATE and not person.is_gone

    def _list_fitting(self, errand: Errand, who: str) -> Iterator[Person]:
        if who in ("secretary", "chair"):
            return self._list_people(_OFFICERS, who)
        if who == "lead":
            return self._list_people(_IN_GROUP, errand.things["group"], "lead")
        if who == "colleague":
            return self._list_people(_COLLEAGUES)
        if who == "member":
            return self._list_people(
                f"{_IN_GROUP} AND {_HAS_NO_OFFICE}", errand.things["group"], "representative"
            )
        if who == "delegate":
            return self._list_people(f"{_VOTERS} AND {_HAS_NO_OFFICE}")
        people = self._list_people(f"{_COLLEAGUES} UNION {_VOTERS} AND {_HAS_NO_OFFICE}")
        holders = {seat.holder_id for seat in self._world.read(lambda tx: tx.seats.all())}
        free = (one for one in people if self._world.find_member_id(one) not in holders)
        return (one for one in free if ORGANISATIONS[one.organisation] == "ngo")

    def _list_people(self, query: str, *values: str) -> Iterator[Person]:
        ids = {number for (number,) in self._world.query(query, *values)}
        return (
            one for one in self._crowd.people if not one.is_gone and self._world.find_member_id(one) in ids
        )

    def _act(self, errand: Errand, sitting: Sitting, pattern: str) -> Act:
        person = sitting.person
        line = re.sub(r"\{(.*?)\}", lambda slot: self._fill_slot(errand, sitting, slot[1]), pattern)
        if line.startswith(_SIGNS_IN):
            return _sign_in_again(sitting, line.removeprefix(_SIGNS_IN))
        if line.startswith(_RENAMES):
            return _rename(sitting, line.removeprefix(_RENAMES))
        if person.platform == "mail" or line.startswith("/"):
            sign_in(sitting)
        start = len(self._crowd.acts)
        if line == "…" and person in errand.answers:
            return sitting.go_on(errand.answers[person])
        if line.startswith("/"):
            act = sitting.open(line)
        elif line.endswith(_WITH_FILE):
            act = sitting.share(line.removesuffix(_WITH_FILE).strip())
        elif line.startswith("["):
            act = _press(sitting, errand.answers.get(person), line.strip("[]"))
        else:
            act = sitting.type(line, CHANNELS[0] if person.only_channel else "")
        errand.answers[person] = act = sitting.agree(act)
        for one in self._crowd.acts[start:]:
            for kind, thing in _list_things(one).items():
                if kind in ("group", "code") or kind not in errand.things:
                    errand.things[kind] = thing
        return act

    def _fill_slot(self, errand: Errand, sitting: Sitting, name: str) -> str:
        writer, things = sitting.writer, errand.things
        if "|" in name:
            return sitting.dice.choice(name.split("|"))
        if name[0].isdigit():
            number, unit = name.split()
            at = self._world.now + timedelta(**{unit: int(number)})
            return f"{at:%Y-%m-%d}" if unit == "days" else f"{at:%Y-%m-%d %H:%M}"
        if name in ("text", "title"):
            words = writer.write(TITLES) if name == "title" else writer.write()
            things[f"same {name}"] = words
            return words
        if name in _LOOKUPS:
            if (thing := self._world.read(partial(_LOOKUPS[name], things=things))) is None:
                raise NoChoice
            name = name.rsplit(maxsplit=1)[-1]
            things[name] = str(thing)
        if name in things:
            return things[name]
        who, _, part = name.partition(".")
        if who.rstrip("0123456789") not in _ROLES:
            raise NoChoice
        (person,) = self._choose(errand, who, sitting.dice)
        return self._describe(person, part)

    def _describe(self, person: Person, part: str) -> str:
        if part == "invitation":
            return f"{'' if self._is_club() else f'“{person.organisation}” '}{person.name}"
        if part == "surname":
            return person.name.split()[-1]
        if part == "id":
            return f"#{self._world.find_member_id(person)}"
        if part == "unit":
            part = "name" if self._is_club() else "organisation"
        return getattr(person, part or "mail")

    def _is_club(self) -> bool:
        return self._world.read(lambda tx: tx.community.is_club)


def _sign_in_again(sitting: Sitting, means: str) -> Act:
    sitting.person.cookies.clear()
    return sign_in_by_mail(sitting) if means == "their address" else sign_in_by_code(sitting, means)


def _rename(sitting: Sitting, name: str) -> Act:
    """Changes the name in Slack, and then opens Home."""
    person, chat = sitting.person, sitting.crowd.chat
    if person.platform != "slack":
        raise NoChoice
    chat.rename(person, name)
    channel = CHANNELS[0] if person.only_channel else ""
    return sitting.act("is now called", name, lambda: chat.command(person, "", channel))


def _press(sitting: Sitting, answer: Act | None, command: str) -> Act:
    """Presses the first button for a command, and fills in the form that it opens."""
    if answer is None or not _find_offer(answer.screen, command):
        looks = [look for look in list_inbox(sitting)[-4:] if _find_offer(look(), command)]
        if not looks:
            raise NoChoice
        answer = sitting.read(looks[-1])
    offer = _find_offer(answer.screen, command)
    act = sitting.take(answer, offer, sitting.writer.fill(offer, eagerness=0))
    form = None if act.facts else _find_offer(act.screen, command)
    return sitting.take(act, form, sitting.writer.fill(form, eagerness=0.5)) if form else act


def _find_offer(screen: Screen, command: str) -> Offer | None:
    """In a mail, a button is a link whose first argument is the command."""
    offers = (one for one in screen.offers if command in (one.command, *one.args[: one.is_link]))
    return min(offers, key=lambda one: one.style is not Style.PRIMARY, default=None)


def _list_things(act: Act) -> dict[str, str]:
    """What people call the things that an act has dealt with, by their kinds."""
    things = {"code": code[0]} if (code := CODE.search(act.screen.text)) else {}
    for change in (one for one in act.changes if not one.old):
        if change.table == "events":
            kind, number = split_key(change.new["subject"])
            things |= {} if kind == "group" else {kind: number}
        elif change.table == "groups":
            things["group"] = change.new["slug"]
        elif change.table in _NUMBERED:
            things[_NUMBERED[change.table]] = str(change.new["id"])
    return things

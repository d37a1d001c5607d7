"""Who is who, as only the crowd knows it. It follows the changed rows, without asking Plenary's rules.

A *human* is a real person, who may have several accounts (`Person`). A *profile* is a row of `members`. Its
*owners* are the humans for whom it was made, and its *users* are those whose account or browser acts as it.
"""

import json
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import Enum, auto
from itertools import combinations, product

from tests.crowd.crowd import Act, Crowd
from tests.crowd.screens import CODE, Person
from tests.crowd.world import Change, Row

SILENCE = timedelta(days=3)
_SEPARATING_COMMANDS = ("not-same", "invite", "load")


class Excuse(Enum):
    """Why the rules let somebody act as another human."""

    AGREED = auto()
    """The owner said yes, or is the secretary who made the change."""
    SILENT = auto()
    """The owner did not answer a secretary's proposal for three days."""
    DECLARED_SAME = auto()
    """A secretary merged the profile while it had no account."""
    ADDRESS_LISTED = auto()
    """A secretary changed the profile's address while it had no account."""
    CODE_SHOWN = auto()
    """A secretary passed on the code of somebody who had no account, or had agreed to a new invitation."""


@dataclass(frozen=True)
class Permit:
    excuse: Excuse
    since: datetime


class Truth:
    def __init__(self, crowd: Crowd) -> None:
        self._crowd = crowd
        self._world = crowd.world
        self._read = 0
        self._rows: dict[int, Row] = {}
        self._successors: dict[int, int] = {}
        """for each merged profile, the one that has stayed"""
        self._owners: dict[int, set[str]] = defaultdict(set)
        self._accounts: dict[Person, int] = {}
        self._browsers: dict[Person, int] = {}
        self._with_account: set[int] = set()
        self._joined: set[int] = set()
        """the profiles that have ever been in the community"""
        self._invited: dict[int, Excuse] = {}
        """those whose new invitation has applied, each with the excuse that its code gives"""
        self._codes: dict[str, Row] = {}
        """the invitation codes that somebody has seen, with what they open"""
        self._declared_same: set[frozenset[int]] = set()
        self._alike: set[frozenset[int]] = set()
        self._apart: set[frozenset[int]] = set()
        self._permits: dict[tuple[str, str], list[Permit]] = defaultdict(list)
        """by user and owner"""

    # What the invariant asks

    def follow(self, profile: int) -> int:
        """The profile itself, or the one into which it was merged."""
        return self.follow(self._successors[profile]) if profile in self._successors else profile

    def get_owners(self, profile: int) -> set[str]:
        return self._owners[self.follow(profile)]

    def get_permits(self, user: str, owner: str) -> Sequence[Permit]:
        return self._permits[user, owner]

    def list_intruders(self) -> Iterator[tuple[Person, str, str]]:
        """Those who act as another human without an excuse, each with the way in and that human."""
        for way, profiles in (("an account", self._accounts), ("a browser", self._browsers)):
            for person, profile in profiles.items():
                for owner in sorted(self.get_owners(profile) - {person.human}):
                    # Whoever shares a mailbox can open its sign-in links.
                    has_link = way == "a browser" and self._share_mailbox(person.human, owner)
                    if not (has_link or self._permits[person.human, owner]):
                        yield person, way, owner

    def are_apart(self, one: int, other: int) -> bool:
        """Whether a secretary has declared two profiles different, or they have never looked alike."""
        return any(
            {*map(self.follow, pair)} == {self.follow(one), self.follow(other)} for pair in self._apart
        )

    # Following a run

    def note_act(self, act: Act) -> None:
        self._note_changes(self._world.changes[self._read : len(self._world.changes) - len(act.changes)])
        if not act.is_refused:
            self._note_decisions(act)
        self._note_changes(act.changes)
        if act.screen.path:
            self._note_browser(act.person)

    def note_round(self) -> None:
        self._note_changes(self._world.changes[self._read :])

    def _note_browser(self, person: Person) -> None:
        self._browsers.pop(person, None)
        if profile := self._crowd.browser.find_member_id(person):
            self._browsers[person] = profile
            self._owners[profile] = self._owners[profile] or {person.human}

    def _note_changes(self, changes: Sequence[Change]) -> None:
        self._read += len(changes)
        had_account = {*self._with_account}
        for change in changes:
            row = change.new
            if change.table == "members" and row:
                self._rows[row["id"]] = row
                self._joined |= {row["id"]} if row["organisation_id"] else set()
            elif change.table == "identities":
                self._note_account(change)
            elif change.table == "account_changes" and _has_become(change, "unanswered"):
                self._note_silence(row)
            elif merged := _read_merge(change):
                self._note_merge(*merged, had_account)
        if any(change.table == "members" for change in changes):
            self._note_listed()
            self._note_nicknames()

    def _note_account(self, change: Change) -> None:
        row = change.new or change.old
        self._with_account.add(row["member_id"])
        for person in (one for one in self._crowd.people if one.user == row["external"]):
            self._accounts.pop(person, None)
            if change.new:
                self._accounts[person] = profile = row["member_id"]
                is_merging = change.old and profile in self._joined
                if not (self._owners[profile] or is_merging):
                    self._owners[profile] = {person.human}

    def _note_listed(self) -> None:
        """A profile from a list belongs to the human with its name and address. Any other one is invented."""
        humans = {(one.name, one.mail): one.human for one in self._crowd.people}
        for profile, row in self._rows.items():
            if not self._owners[profile] and (human := humans.get((row["name"], row["mail"]))):
                self._owners[profile] = {human}

    def _note_nicknames(self) -> None:
        """Plenary cannot recognise a second profile that has always had another name and another address."""
        for one, other in combinations(self._rows.keys() - self._successors.keys(), 2):
            pair = frozenset((one, other))
            if not (self._owners[one] & self._owners[other] and pair & self._joined):
                continue
            if _look_alike(self._rows[one], self._rows[other]):
                self._alike.add(pair)
            elif pair <= self._joined and pair not in self._alike:
                self._apart.add(pair)

    def _note_merge(self, kept: int, gone: int, had_account: set[int]) -> None:
        if {kept, gone} in self._declared_same:
            for profile, other in ((kept, gone), (gone, kept)):
                if profile not in had_account:
                    self._permit(
                        self._list_humans(other) | self._list_humans(kept), profile, Excuse.DECLARED_SAME
                    )
        # Somebody who has never been in the community has nothing to lose.
        sides = self._joined & {kept, gone} or {kept, gone}
        self._owners[kept] = {human for side in sides for human in self._owners[side]}
        self._successors[gone] = kept

    def _note_silence(self, proposal: Row) -> None:
        waited = timedelta(microseconds=self._world.microseconds - proposal["made_at"])
        if proposal["proposer_id"] and waited >= SILENCE:
            self._accept(proposal, Excuse.SILENT)

    # What people decide

    def _note_decisions(self, act: Act) -> None:
        """Notes what an act allows. It runs before the act's changes are noted."""
        actor = self.follow((self._browsers if act.screen.path else self._accounts).get(act.person, 0))
        is_secretary = bool(self._world.query("SELECT 1 FROM community_roles WHERE member_id = ?", actor))
        commands = {one.command for one in act.exchanges if one.has_succeeded}
        self._note_codes(act, actor)
        for change in (one for one in act.facts if one.new):
            self._note_own_decision(change, actor, commands)
            if is_secretary:
                self._note_secretarys_decision(change, actor, commands)

    def _note_own_decision(self, change: Change, actor: int, commands: set[str]) -> None:
        row = change.new
        if change.table != "account_changes":
            return
        if row["member_id"] == actor and "agree-change" in commands and _has_become(change, "agreed"):
            self._accept(row, Excuse.AGREED)
        elif row["other_id"] == actor and row["kind"] == "link" and not change.old:  # “That is me”
            self._permit(self._list_humans(row["member_id"]), actor, Excuse.AGREED)

    def _note_secretarys_decision(self, change: Change, actor: int, commands: set[str]) -> None:
        row = change.new
        if change.table == "different_people" and commands.intersection(_SEPARATING_COMMANDS):
            self._apart.add(frozenset((row["member_id"], row["other_id"])))
        elif "same" in commands:
            is_proposal = change.table == "account_changes" and not change.old
            if pair := frozenset((row["member_id"], row["other_id"]) if is_proposal else _read_merge(change)):
                self._declared_same.add(pair)
                for other in pair - {actor} if actor in pair else ():
                    self._permit(self._list_humans(other), actor, Excuse.AGREED)
        elif change.table == "members" and change.old and change.old["mail"] != row["mail"]:
            if row["id"] == actor and "person" in commands:
                self._permit(self._list_readers(row["mail"]), actor, Excuse.AGREED)
            elif row["id"] not in self._with_account:
                self._permit(self._list_readers(row["mail"]), row["id"], Excuse.ADDRESS_LISTED)

    def _note_codes(self, act: Act, actor: int) -> None:
        issued = (one.new for one in act.changes if one.table == "codes" and not one.old)
        for row, code in product(issued, CODE.findall(act.screen.text)):
            if row["kind"] == "invitation":
                self._codes[code] = json.loads(row["payload"])
        sent = f"{act.what} {act.touched} {act.offer and act.offer.args} {act.source.path}"
        for code in self._codes.keys() & CODE.findall(sent) if act.facts or act.screen.path else ():
            payload = self._codes[code]
            profile = payload.get("member")
            is_free = profile not in self._with_account or profile in self._invited
            is_used = any(pair and profile in pair for pair in map(_read_merge, act.changes))
            if is_used and is_free and payload.get("issuer") != actor:
                excuse = self._invited.pop(profile, Excuse.CODE_SHOWN)
                self._permit(self._list_humans(actor) | {act.person.human}, profile, excuse)
                if act.cause and act.cause.is_question:  # “Are you …?”
                    self._permit(self._list_humans(profile), actor, Excuse.AGREED)

    def _accept(self, proposal: Row, excuse: Excuse) -> None:
        profile = proposal["member_id"]
        humans = self._list_humans(proposal["other_id"]) if proposal["other_id"] else set()
        self._permit(humans | self._list_readers(proposal["address"]), profile, excuse)
        if proposal["kind"] == "invitation":
            self._invited[profile] = Excuse.CODE_SHOWN if excuse is Excuse.AGREED else excuse

    def _permit(self, users: Iterable[str], profile: int, excuse: Excuse) -> None:
        for user, owner in product(users, self._owners[profile]):
            self._permits[user, owner].append(Permit(excuse, self._world.now))

    def _list_humans(self, profile: int) -> set[str]:
        """A profile's owners and users, and those who read its emails."""
        uses = (*self._accounts.items(), *self._browsers.items())
        users = {person.human for person, used in uses if self.follow(used) == profile}
        return users | self._owners[profile] | self._list_readers(self._rows.get(profile, {}).get("mail"))

    def _list_readers(self, address: str | None) -> set[str]:
        return {one.human for one in self._crowd.people if one.mail == address}

    def _share_mailbox(self, human: str, other: str) -> bool:
        return any(other in self._list_readers(one.mail) for one in self._crowd.people if one.human == human)


def _has_become(change: Change, state: str) -> bool:
    return change.old.get("state") != change.new.get("state") == state


def _read_merge(change: Change) -> tuple[int, ...]:
    """The profile that stays and the one that goes; empty for any other change."""
    if change.table != "events" or change.old or change.new["kind"] != "accounts-linked":
        return ()
    payload = json.loads(change.new["payload"])
    return payload["kept"], payload["gone"]


def _look_alike(one: Row, other: Row) -> bool:
    names = {re.sub(r" \(\d+\)$", "", row["name"]) for row in (one, other)}
    return len(names) == 1 or (bool(one["mail"]) and one["mail"] == other["mail"])

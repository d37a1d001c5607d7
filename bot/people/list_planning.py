"""Compares a list with the stored organisations, people and groups. A list only adds; it undoes nothing."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from functools import cached_property

from bot.domain.groups.groups import ACTIVE_STATES, JOINABLE_KINDS, Group, Role
from bot.domain.people.delegations import Rank
from bot.domain.people.list_choices import (
    ALL_NEW_CHOICE,
    NEW_NAME,
    SAME_NAME_CHOICE,
    Choices,
    build_choice_name,
)
from bot.domain.people.list_plans import ImportPlan, PlannedPerson, SimilarName
from bot.domain.people.organisation_import import ParsedList
from bot.domain.people.organisations import Organisation, UnlistedReason
from bot.domain.people.people_lists import PersonLine
from bot.domain.people.similar_names import find_similar_names
from bot.domain.refusal import Phrase, Refusal, phrase
from bot.domain.spelling import fold_text, quote_text
from bot.domain.tables import Problem
from bot.facts.people import find_account_owner
from bot.groups.names import check_names
from bot.people.listed_people import Register, is_named
from bot.ports import Transaction

MOST_GROUPS = 300
"""New groups in one list. More of them mean that the column holds something else."""
_LEFT_OUT = phrase("skipped")
_RANKS = {rank.value: rank for rank in Rank}


def plan_loading(tx: Transaction, listed: ParsedList, chosen: Choices) -> ImportPlan:
    planning = _Planning(tx, dict(chosen))
    for note in listed.notes:
        for line in (note.line, *note.also):
            planning.note(line, note.what, note.remedy)
    planning.add_organisations(listed)
    if listed.people:
        planning.add_people(listed.people)
    planning.find_unrepresented(with_known=listed.has_people)
    return planning.plan


def index_organisations(tx: Transaction) -> dict[str, Organisation]:
    """The listed and the ended organisations, by their folded names and former names."""
    every = (o for o in tx.organisations.by_id().values() if o.unlisted is not UnlistedReason.NAMED)
    ended_first = sorted((o for o in every if not o.is_person), key=lambda o: not o.unlisted)
    former = {fold_text(name): o for o in ended_first for name in o.former_names}
    return former | {fold_text(o.name): o for o in ended_first}


class _Planning:
    def __init__(self, tx: Transaction, chosen: Mapping[str, str]) -> None:
        self.plan = ImportPlan()
        self._tx = tx
        self._chosen = chosen
        self._stored = index_organisations(tx)
        self._meant: dict[str, str] = {}
        """the organisation that each folded name on the list means"""
        self._known: dict[str, Organisation] = {}
        self._holders: dict[str, dict[Rank, PlannedPerson]] = {}
        self._answered: set[tuple[str, PlannedPerson]] = set()
        self._listed_as: dict[PlannedPerson, str] = {}
        """the first name that the list has for each person"""

    def note(self, line: int, what: Phrase, outcome: Phrase = _LEFT_OUT) -> None:
        self.plan.notes.add(Problem(line, what, outcome))

    def _read_answer(self, name: str) -> str:
        return self._chosen.get(build_choice_name(SAME_NAME_CHOICE, name), "") if self._chosen else ""

    def _ask(self, name: str, other: str, labels: tuple[str, str], *, is_same: bool) -> None:
        is_new = self._read_answer(name) == NEW_NAME or ALL_NEW_CHOICE in self._chosen
        self.plan.similar.append(
            SimilarName(name, other, other if is_same else NEW_NAME if is_new else "", labels)
        )

    def _resolve(self, names: Iterable[str], known: Mapping[str, str], *, among_new: bool) -> dict[str, str]:
        """The name that each folded name means. It asks about those that are nearly another one."""
        new: dict[str, str] = {}
        for name in (name for name in names if fold_text(name) not in known):
            new.setdefault(fold_text(name), name)
        similar = find_similar_names(list(new.values()), known, among_new=among_new)
        meant = dict(known)
        for key, name in new.items():
            same = meant.get(fold_text(self._read_answer(name)), "")
            if other := same or meant.get(fold_text(similar.get(name, "")), ""):
                self._ask(name, other, (name, other), is_same=bool(same))
            meant[key] = same or name
        return meant

    def add_organisations(self, listed: ParsedList) -> None:
        known = {key: organisation.name for key, organisation in self._stored.items()}
        self._meant = self._resolve((row.name for row in listed.rows), known, among_new=listed.has_people)
        for line, row in zip(listed.lines, listed.rows, strict=True):
            name = self._meant[fold_text(row.name)]
            if stored := self._stored.get(fold_text(name)):
                self._known[name] = stored
            elif name == row.name:
                self.plan.new_organisations.append(
                    replace(row, parent=self._find_parent(line, row.parent, name))
                )
        self.plan.ended = [name for name, stored in self._known.items() if stored.unlisted]
        self.plan.known_count = len(self._known) - len(self.plan.ended)

    def _find_parent(self, line: int, written: str, child: str) -> str:
        parent = self._meant[fold_text(written)] if written else ""
        if self._has_ended(parent):
            what = phrase("the membership of {word} has ended", word=quote_text(parent))
            self.note(
                line,
                what,
                phrase("the organisation on this line will be added without a parent organisation"),
            )
            return ""
        return "" if parent == child else parent

    def _has_ended(self, name: str) -> bool:
        stored = self._stored.get(fold_text(name))
        return stored is not None and stored.unlisted is not None

    def find_unrepresented(self, *, with_known: bool) -> None:
        """Finds the organisations that have a vote, and nobody to cast it."""
        community = self._tx.community
        names = [
            row.name
            for row in self.plan.new_organisations
            if not (row.parent or row.delegate) and community.has_group_vote(row)
        ]
        known = (o for o in self._known.values() if with_known and not o.unlisted and o.parent_id is None)
        names += [o.name for o in known if community.has_group_vote(o)]
        self.plan.without_delegate = [name for name in names if Rank.DELEGATE not in self._list_holders(name)]

    @cached_property
    def _register(self) -> Register:
        return Register(self._tx)

    def add_people(self, lines: Sequence[PersonLine]) -> None:
        entries: dict[int, PlannedPerson | None] = {}
        for at in sorted(range(len(lines)), key=lambda at: self._rank_line(lines[at])):
            entries[at] = self._find_entry(lines[at])
        taken = [(line, entry) for at, line in enumerate(lines) if (entry := entries[at])]
        self._note_repeats(taken)
        self.plan.people = dict.fromkeys(entry for _, entry in taken)
        for entry, other in self._register.find_similar(self.plan.people):
            self._ask(entry.name, other.name, (entry.label, other.label), is_same=False)
        written = (name for line, _ in taken for name in self._split_groups(line))
        known = {key: group.name_in(self._tx.community.languages[0]) for key, group in self._groups.items()}
        meant = self._resolve(written, known, among_new=True)
        for line, entry in taken:
            self._add_roles(line, entry, [meant[fold_text(name)] for name in self._split_groups(line)])

    def _rank_line(self, line: PersonLine) -> tuple[bool, ...]:
        """Lines with an organisation, an address and its owner's name come first. Others rely on them."""
        owner = self._register.find_owner(line.mail, line.organisation)
        is_owner = owner is not None and is_named(owner, line)
        return not line.organisation, not line.mail, line.name == line.mail, not is_owner

    def _note_repeats(self, taken: Sequence[tuple[PersonLine, PlannedPerson]]) -> None:
        """Names the lines that add nothing to an earlier one, because they may mean a namesake."""
        firsts: dict[tuple[PlannedPerson, tuple[str, ...], tuple[str, ...]], PersonLine] = {}
        for line, entry in taken:
            first = firsts.setdefault((entry, line.groups, line.roles), line)
            if first is not line:
                what = phrase(
                    "{word} already appears on line {line}", word=quote_text(line.name), line=first.line
                )
                self.note(line.line, what, phrase("counted as one person"))

    def _settle_address(self, line: PersonLine, organisation: str) -> PersonLine:
        """Returns the line without its address if it means somebody other than the address's owner.

        An address signs in one person. So of a couple with one address, the second person gets none.
        """
        owner = self._register.find_owner(line.mail, organisation)
        if owner is None or is_named(owner, line) or self._listed_as.get(owner) == line.name:
            return line
        answer = self._read_answer(line.name)
        is_known = bool(self._register.find(line.name, "", organisation))
        is_other = answer == NEW_NAME or (answer != owner.name and (is_known or owner in self._listed_as))
        if not is_known:
            labels = (line.name, owner.label)
            self.plan.similar.append(
                SimilarName(line.name, owner.name, NEW_NAME if is_other else owner.name, labels)
            )
        name, other = quote_text(line.name), quote_text(owner.name)
        what = phrase("{word} has the same email address as {other}", word=name, other=other)
        if not is_other:
            self.note(line.line, what, phrase("counted as one person"))
            return line
        outcome = phrase(
            "only {other} will receive emails at this address and be able to sign in with it", other=other
        )
        self.note(line.line, what, outcome)
        return replace(line, mail="")

    def _find_entry(self, line: PersonLine) -> PlannedPerson | None:
        """The person whom a line means; None if it is left out."""
        organisation = self._meant[fold_text(line.organisation)] if line.organisation else ""
        if self._has_ended(organisation):
            self.note(line.line, phrase("the membership of {word} has ended", word=quote_text(organisation)))
            return None
        if not line.name:
            self.note(line.line, phrase("a group or role is listed without a person"))
            return None
        line = self._settle_address(line, organisation)
        found = self._register.find(line.name, line.mail, organisation) or self._find_chosen(
            line, organisation
        )
        entry = found[0] if found else None
        if len(found) > 1:
            what = phrase("several people are called {word}", word=quote_text(line.name))
            self.note(line.line, what, phrase("skipped until you add an email address to the line"))
            return None
        if obstacle := self._find_obstacle(entry, organisation):
            self.note(line.line, obstacle)
            return None
        entry = self._register.keep(entry, line, organisation)
        self._listed_as.setdefault(entry, line.name)
        return entry

    def _find_chosen(self, line: PersonLine, organisation: str) -> list[PlannedPerson]:
        """The known person whom the secretariat has chosen for a similar name."""
        found = self._register.find_named(self._read_answer(line.name), organisation)
        if len(found) == 1 and (line.name, found[0]) not in self._answered:
            self._answered.add((line.name, found[0]))
            self._ask(line.name, found[0].name, (line.name, found[0].label), is_same=True)
        return found

    def _find_obstacle(self, entry: PlannedPerson | None, organisation: str) -> Phrase | None:
        """Why somebody cannot be on the list for this organisation."""
        own = entry.organisation if entry else ""
        if not (organisation or own or self._tx.community.is_club):
            return phrase("a person is listed without an organisation")
        if entry is None:
            return None
        word = quote_text(entry.name)
        if own and organisation and own != organisation:
            return phrase(
                "{word} already belongs to another organisation ({other})", word=word, other=quote_text(own)
            )
        if entry.member is None or not entry.is_unconfirmed:
            return None
        if self._register.has_left(entry, organisation or own):
            return phrase("{word} has left", word=word)
        stored = self._stored.get(fold_text(organisation or own))
        owners = {find_account_owner(self._tx, one) for one in self._tx.accounts.of_member(entry.member.id)}
        if owners - {None, stored.id if stored else None}:
            return phrase("{word} uses another organisation’s workspace", word=word)
        return None

    @cached_property
    def _groups(self) -> dict[str, Group]:
        """The groups by each of their folded names."""
        return {fold_text(name): g for g in self._tx.groups.all() for name in g.entry.list_names()}

    def _split_groups(self, line: PersonLine) -> list[str]:
        """The groups of a line. A comma only parts known names, because a name may contain one."""
        names = []
        for written in line.groups:
            parts = [part.strip() for part in written.split(",")]
            are_known = all(fold_text(part) in self._groups for part in parts)
            names += parts if are_known and fold_text(written) not in self._groups else [written]
        return names

    def _add_roles(self, line: PersonLine, entry: PlannedPerson, groups: Sequence[str]) -> None:
        roles = [Role(role) for role in line.roles if role not in _RANKS]
        for rank in (_RANKS[role] for role in line.roles if role in _RANKS):
            self._add_rank(line.line, entry, rank)
        if not groups and set(roles) - {Role.REPRESENTATIVE}:
            self.note(
                line.line, phrase("a role is listed without a group"), phrase("the role will be skipped")
            )
        for name in groups:
            for role in roles or [Role.REPRESENTATIVE]:
                self._add_place(line.line, entry, name, role)

    def _list_holders(self, organisation: str) -> dict[Rank, PlannedPerson]:
        if organisation not in self._holders:
            stored = self._stored.get(fold_text(organisation))
            self._holders[organisation] = self._register.list_holders(stored.id) if stored else {}
        return self._holders[organisation]

    def _add_rank(self, line: int, entry: PlannedPerson, rank: Rank) -> None:
        holders = self._list_holders(entry.organisation)
        holder = holders.get(rank)
        if holder is entry:
            return
        if holder:
            what = phrase("{word} already has this role", word=quote_text(holder.name))
            self.note(line, what, phrase("the role will be skipped"))
        elif entry in holders.values():
            what = phrase("{word} is listed as both delegate and alternate", word=quote_text(entry.name))
            self.note(line, what, phrase("the role will be skipped"))
        else:
            holders[rank] = entry
            entry.rank = rank

    def _add_place(self, line: int, entry: PlannedPerson, name: str, role: Role) -> None:
        group = self._groups.get(fold_text(name))
        held = self._register.find_membership(entry, group.id, role) if group else None
        if held and held.until is None:
            return
        obstacle = _find_closed(group, name, role) if group else self._add_group(name)
        if held:
            obstacle = phrase(
                "{word} has left the group {other}", word=quote_text(entry.name), other=quote_text(name)
            )
        if obstacle:
            self.note(line, obstacle, phrase("the role will be skipped"))
        else:
            entry.places[name, role] = None

    def _add_group(self, name: str) -> Phrase | None:
        """Plans a new group, or returns why there can be none."""
        if name in self.plan.new_groups:
            return None
        if len(self.plan.new_groups) >= MOST_GROUPS:
            return phrase("the list has more than {limit} new groups", limit=MOST_GROUPS)
        try:
            check_names(self._tx, ((self._tx.community.languages[0], name),))
        except Refusal:
            return phrase("{word} is too long or is not a valid group name", word=quote_text(name))
        self.plan.new_groups[name] = None
        return None


def _find_closed(group: Group, name: str, role: Role) -> Phrase | None:
    """Why nobody can get this role in a group."""
    if group.state not in ACTIVE_STATES:
        return phrase("{word} is not active", word=quote_text(name))
    if role is Role.REPRESENTATIVE and group.kind not in JOINABLE_KINDS:
        return phrase("{word} is not open for people to join", word=quote_text(name))
    return None

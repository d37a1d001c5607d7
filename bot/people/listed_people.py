"""Finds the person whom a line of a list means, among the stored people and those of earlier lines."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator

from bot.domain.groups.groups import Role
from bot.domain.groups.memberships import Membership
from bot.domain.people.delegations import Rank
from bot.domain.people.list_plans import PlannedPerson
from bot.domain.people.people_lists import PersonLine
from bot.domain.people.similar_names import find_similar_names
from bot.domain.spelling import fold_text
from bot.domain.typed_words import split_normalised
from bot.ports import Transaction


def is_named(entry: PlannedPerson, line: PersonLine) -> bool:
    """Whether a line has this person's name, in any order of words, or only an address for a name."""
    return line.name == line.mail or set(split_normalised(line.name)) == set(split_normalised(entry.name))


class Register:
    """Everybody by address, and by name within their organisation. In a community of people that is ""."""

    def __init__(self, tx: Transaction) -> None:
        self._tx = tx
        homes = {o.id: "" if o.is_person else o.name for o in tx.organisations.by_id().values()}
        self._stored: dict[int, PlannedPerson] = {}
        self._by_address: dict[str, list[PlannedPerson]] = defaultdict(list)
        self._by_name: dict[str, dict[str, list[PlannedPerson]]] = defaultdict(lambda: defaultdict(list))
        for member in tx.people_lists.list_everybody():
            entry = PlannedPerson(
                member.name, member.mail, homes.get(member.organisation_id or 0, ""), member=member
            )
            self._stored[member.id] = entry
            self._index_address(entry, entry.mail)
            if not entry.is_unconfirmed:
                self._index_name(entry, entry.organisation)
        self._left: set[tuple[PlannedPerson, str]] = set()
        for member_id, organisation_id in sorted(tx.people_lists.list_departures()):
            if (gone := self._stored.get(member_id)) and gone.is_unconfirmed and organisation_id in homes:
                self._left.add((gone, homes[organisation_id]))
                self._index_name(gone, homes[organisation_id])
        ended_first = sorted(tx.people_lists.list_memberships(), key=lambda held: held.until is None)
        self._memberships = {(m.member_id, m.organisation_id, m.group_id, m.role): m for m in ended_first}

    def _index_address(self, entry: PlannedPerson, mail: str) -> None:
        if mail and entry not in self._by_address[fold_text(mail)]:
            self._by_address[fold_text(mail)].append(entry)

    def _index_name(self, entry: PlannedPerson, organisation: str) -> None:
        namesakes = self._by_name[organisation][fold_text(entry.name)]
        if entry not in namesakes:
            namesakes.append(entry)

    def find_owner(self, mail: str, organisation: str) -> PlannedPerson | None:
        """The person who has this address."""
        addressed = self._by_address.get(fold_text(mail), ())
        return min(
            addressed, key=lambda one: (one.organisation != organisation, one.is_unconfirmed), default=None
        )

    def find(self, name: str, mail: str, organisation: str) -> list[PlannedPerson]:
        """The person with this address, or else those of this name who have no other address."""
        if owner := self.find_owner(mail, organisation):
            return [owner]
        namesakes = self._by_name[organisation].get(fold_text(name), ())
        return [entry for entry in namesakes if not (mail and entry.mail)]

    def find_named(self, name: str, organisation: str) -> list[PlannedPerson]:
        """The stored people of this name."""
        namesakes = self._by_name[organisation].get(fold_text(name), ()) if name else ()
        return [entry for entry in namesakes if entry.member]

    def keep(self, found: PlannedPerson | None, line: PersonLine, organisation: str) -> PlannedPerson:
        """Adds what a line says to the person whom it means, or to a new one."""
        entry = found or PlannedPerson(line.name, line.mail, organisation)
        entry.organisation = entry.organisation or organisation
        entry.mail = entry.mail or line.mail
        entry.language = entry.language or line.language
        self._index_address(entry, line.mail)
        self._index_name(entry, entry.organisation)
        return entry

    def find_similar(
        self, listed: Collection[PlannedPerson]
    ) -> Iterator[tuple[PlannedPerson, PlannedPerson]]:
        """Each new person with a stored colleague whom they may be, and whom no other line means.

        People with two addresses are only compared if they have the same name.
        """
        new: dict[str, dict[str, PlannedPerson]] = defaultdict(dict)
        for entry in (entry for entry in listed if entry.member is None):
            new[entry.organisation].setdefault(entry.name, entry)
        for organisation, entries in new.items():
            colleagues = (one for namesakes in self._by_name[organisation].values() for one in namesakes)
            others = {one.name: one for one in colleagues if one not in listed}
            for name, similar in find_similar_names(list(entries), others, among_new=False).items():
                if fold_text(name) == fold_text(similar) or not (entries[name].mail and others[similar].mail):
                    yield entries[name], others[similar]

    def has_left(self, entry: PlannedPerson, organisation: str) -> bool:
        return (entry, organisation) in self._left

    def list_holders(self, organisation_id: int) -> dict[Rank, PlannedPerson]:
        """The delegate and the alternate of an organisation, or those who are named to take over."""
        delegations = self._tx.delegations
        named = (*delegations.list_successors(organisation_id), *delegations.of_organisation(organisation_id))
        return {held.rank: self._stored[held.member_id] for held in named if held.group_id is None}

    def find_membership(self, entry: PlannedPerson, group_id: int, role: Role) -> Membership | None:
        """The role that somebody has in a group, or else one that has ended."""
        member = entry.member
        return (
            self._memberships.get((member.id, member.organisation_id or 0, group_id, role))
            if member
            else None
        )

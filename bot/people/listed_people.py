"""Finds the person whom a line of an imported list means, among stored people and earlier lines.

`bot.people.list_planning` uses this while it plans an import. Each person is a `PlannedPerson`, whose
`member` is None if they are new. Names and email addresses are compared "folded", that is, ignoring case and
accents.
"""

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


def matches_name(entry: PlannedPerson, line: PersonLine) -> bool:
    """Whether a line has this person's name, in any order of words, or has only an email address as
    its name.
    """
    return line.name == line.mail or set(split_normalised(line.name)) == set(split_normalised(entry.name))


class PeopleIndex:
    """An in-memory index of people, by email address and by name within their organisation.

    Organisations are identified by their names. In a community of people, everybody's organisation is "".
    """

    def __init__(self, tx: Transaction) -> None:
        self._tx = tx
        organisation_names = {o.id: "" if o.is_person else o.name for o in tx.organisations.by_id().values()}
        self._stored: dict[int, PlannedPerson] = {}
        self._by_address: dict[str, list[PlannedPerson]] = defaultdict(list)
        self._by_name: dict[str, dict[str, list[PlannedPerson]]] = defaultdict(lambda: defaultdict(list))
        for member in tx.people_lists.list_everybody():
            entry = PlannedPerson(
                member.name,
                member.mail,
                organisation_names.get(member.organisation_id or 0, ""),
                member=member,
            )
            self._stored[member.id] = entry
            self._index_address(entry, entry.mail)
            if not entry.is_unconfirmed:
                self._index_name(entry, entry.organisation)
        # Former members, as (person, organisation that they left). They can still be found by name.
        self._left: set[tuple[PlannedPerson, str]] = set()
        for member_id, organisation_id in sorted(tx.people_lists.list_departures()):
            if (
                (leaver := self._stored.get(member_id))
                and leaver.is_unconfirmed
                and organisation_id in organisation_names
            ):
                self._left.add((leaver, organisation_names[organisation_id]))
                self._index_name(leaver, organisation_names[organisation_id])
        # Current memberships come last, so that they replace ended ones with the same key.
        ended_first = sorted(
            tx.people_lists.list_memberships(), key=lambda membership: membership.until is None
        )
        self._memberships = {(m.member_id, m.organisation_id, m.group_id, m.role): m for m in ended_first}

    def _index_address(self, entry: PlannedPerson, mail: str) -> None:
        if mail and entry not in self._by_address[fold_text(mail)]:
            self._by_address[fold_text(mail)].append(entry)

    def _index_name(self, entry: PlannedPerson, organisation: str) -> None:
        namesakes = self._by_name[organisation][fold_text(entry.name)]
        if entry not in namesakes:
            namesakes.append(entry)

    def find_by_email(self, mail: str, organisation: str) -> PlannedPerson | None:
        """Returns the person with this email address, or None.

        If there are several, it prefers one in this organisation, and then one who is confirmed.
        """
        owners = self._by_address.get(fold_text(mail), ())
        return min(
            owners, key=lambda owner: (owner.organisation != organisation, owner.is_unconfirmed), default=None
        )

    def list_matches(self, name: str, mail: str, organisation: str) -> list[PlannedPerson]:
        """Returns the person with this email address, or otherwise those of this name who have no other
        address.
        """
        if owner := self.find_by_email(mail, organisation):
            return [owner]
        namesakes = self._by_name[organisation].get(fold_text(name), ())
        return [entry for entry in namesakes if not (mail and entry.mail)]

    def list_stored_by_name(self, name: str, organisation: str) -> list[PlannedPerson]:
        """Returns the organisation's people of this name, without those that the list would add."""
        namesakes = self._by_name[organisation].get(fold_text(name), ()) if name else ()
        return [entry for entry in namesakes if entry.member]

    def record_line(self, match: PlannedPerson | None, line: PersonLine, organisation: str) -> PlannedPerson:
        """Fills a person's empty fields from a line, adds them to the index, and returns them.

        If `match` is None, it creates a new person.
        """
        entry = match or PlannedPerson(line.name, line.mail, organisation)
        entry.organisation = entry.organisation or organisation
        entry.mail = entry.mail or line.mail
        entry.language = entry.language or line.language
        self._index_address(entry, line.mail)
        self._index_name(entry, entry.organisation)
        return entry

    def find_similar(
        self, listed_people: Collection[PlannedPerson]
    ) -> Iterator[tuple[PlannedPerson, PlannedPerson]]:
        """Yields pairs of a new person and a stored colleague with a similar name, who may be the same.

        Colleagues who are in `listed_people` themselves are left out. If both have an email address, the
        names must be equal.
        """
        new_by_organisation: dict[str, dict[str, PlannedPerson]] = defaultdict(dict)
        for entry in (entry for entry in listed_people if entry.member is None):
            new_by_organisation[entry.organisation].setdefault(entry.name, entry)
        for organisation, entries in new_by_organisation.items():
            colleagues = (
                colleague for namesakes in self._by_name[organisation].values() for colleague in namesakes
            )
            others = {colleague.name: colleague for colleague in colleagues if colleague not in listed_people}
            for name, similar in find_similar_names(list(entries), others, among_new=False).items():
                if fold_text(name) == fold_text(similar) or not (entries[name].mail and others[similar].mail):
                    yield entries[name], others[similar]

    def has_left(self, entry: PlannedPerson, organisation: str) -> bool:
        return (entry, organisation) in self._left

    def list_holders(self, organisation_id: int) -> dict[Rank, PlannedPerson]:
        """Returns an organisation's delegate and alternate for the plenary.

        If a rank has no holder, a successor who is waiting to take over counts instead.
        """
        delegations = self._tx.delegations
        appointments = (
            *delegations.list_successors(organisation_id),
            *delegations.of_organisation(organisation_id),
        )
        return {
            appointment.rank: self._stored[appointment.member_id]
            for appointment in appointments
            if appointment.group_id is None
        }

    def find_membership(self, entry: PlannedPerson, group_id: int, role: Role) -> Membership | None:
        """Returns the person's current membership in this group and role, or otherwise an ended
        one, or None.
        """
        member = entry.member
        return (
            self._memberships.get((member.id, member.organisation_id or 0, group_id, role))
            if member
            else None
        )

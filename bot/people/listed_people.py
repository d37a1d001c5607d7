"""Finds the person whom a line of an imported list means, among stored people and earlier lines.

`bot.people.list_planning` uses this while it plans an import. Each person (`entry`) is a `PlannedPerson`,
whose `member` is None if they are new. A person `is_unconfirmed` if they are stored but belong to no
organisation. Names and email addresses are compared "folded", that is, ignoring case and accents.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping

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
    """Whether a line has this person's name, with its words in any order.

    A line whose name is only its email address matches anybody.
    """
    return line.name == line.mail or set(split_normalised(line.name)) == set(split_normalised(entry.name))


class PeopleIndex:
    """An in-memory index of people, by email address and by name within their organisation.

    Organisations are identified by their names. In a community of people, everybody's organisation is "".
    """

    def __init__(self, tx: Transaction) -> None:
        self._tx = tx
        # The stored people, by member id.
        self._stored: dict[int, PlannedPerson] = {}
        self._by_address: dict[str, list[PlannedPerson]] = defaultdict(list)
        # By organisation, and then by the person's folded name.
        self._by_name: dict[str, dict[str, list[PlannedPerson]]] = defaultdict(lambda: defaultdict(list))
        # Former members, as (person, organisation that they left).
        self._left: set[tuple[PlannedPerson, str]] = set()

        organisation_names = {o.id: "" if o.is_person else o.name for o in tx.organisations.by_id().values()}
        self._index_stored_people(organisation_names)
        self._index_former_members(organisation_names)
        # Current memberships (`until` is None) come last, so that they replace ended ones with the same key.
        memberships = tx.people_lists.list_memberships()
        ended_first = sorted(memberships, key=lambda membership: membership.until is None)
        self._memberships = {(m.member_id, m.organisation_id, m.group_id, m.role): m for m in ended_first}

    def _index_stored_people(self, organisation_names: Mapping[int, str]) -> None:
        for member in self._tx.people_lists.list_everybody():
            organisation = organisation_names.get(member.organisation_id or 0, "")  # "" if they have none
            entry = PlannedPerson(member.name, member.mail, organisation, member=member)
            self._stored[member.id] = entry
            self._index_address(entry, entry.mail)
            if not entry.is_unconfirmed:
                self._index_name(entry, entry.organisation)

    def _index_former_members(self, organisation_names: Mapping[int, str]) -> None:
        """Records who has left and is unconfirmed now. They can be found by name in the old organisation."""
        for member_id, organisation_id in sorted(self._tx.people_lists.list_departures()):
            leaver = self._stored.get(member_id)
            if leaver and leaver.is_unconfirmed and organisation_id in organisation_names:
                self._left.add((leaver, organisation_names[organisation_id]))
                self._index_name(leaver, organisation_names[organisation_id])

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
        """Returns the person with this email address.

        If there is none, it returns the organisation's people of this name, except those whose address
        differs from `mail`.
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
        entry.votes = line.votes if entry.votes is None else entry.votes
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
        for entry in listed_people:
            if entry.member is None:
                new_by_organisation[entry.organisation].setdefault(entry.name, entry)
        for organisation, new_by_name in new_by_organisation.items():
            colleagues = (
                colleague for namesakes in self._by_name[organisation].values() for colleague in namesakes
            )
            others = {colleague.name: colleague for colleague in colleagues if colleague not in listed_people}
            for name, similar_name in find_similar_names(list(new_by_name), others, among_new=False).items():
                new_person = new_by_name[name]
                other = others[similar_name]
                have_same_name = fold_text(name) == fold_text(similar_name)
                if have_same_name or not (new_person.mail and other.mail):
                    yield new_person, other

    def has_left(self, entry: PlannedPerson, organisation: str) -> bool:
        return (entry, organisation) in self._left

    def list_holders(self, organisation_id: int) -> dict[Rank, PlannedPerson]:
        """Returns an organisation's delegate and alternate for the plenary.

        If a rank has no holder, a successor who is waiting to take over counts instead.
        """
        delegations = self._tx.delegations
        # The holders come last, so that they replace a successor of the same rank.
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
        """Returns the person's current membership in this group and role.

        Otherwise it returns an ended membership, or None if there is none.
        """
        member = entry.member
        if member is None:
            return None
        return self._memberships.get((member.id, member.organisation_id or 0, group_id, role))

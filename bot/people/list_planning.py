"""Works out what importing a list would change, by comparing it with the stored data.

A list is a table of organisations or people that the secretariat provides. An import only adds; it undoes
nothing. This module writes nothing: its `ImportPlan` is shown as a preview, and then carried out by
`bot.people.organisation_import`.

Names are compared "folded", that is, ignoring case and accents. A name that is almost a known one becomes a
question in the preview (`plan.similar`). The answers come back as `choices`, and the plan is made again.

- A `row` is an organisation on the list.
- A `line` is what one line of the list says about a person, or just a line number. `line.line` is that
  number.
- An `entry` is the person whom one or more lines mean. Its `member` is None if the person is new.
- A note tells the secretariat about a problem on a line.
- A `Rank` is delegate or alternate, and a `Role` is a role in a group. The ordinary role is representative.
- A stored organisation is `unlisted` if it is not a member.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property

from bot.domain.community import OrganisationRow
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
from bot.facts.lookalikes import is_waiting
from bot.facts.people import find_account_owner
from bot.groups.names import check_names
from bot.people.list_differences import StoredOrganisations, compare_organisation, compare_person
from bot.people.listed_people import PeopleIndex, matches_name
from bot.phrases import Localizers
from bot.ports import Transaction
from bot.ports.votes import Seals

MAX_NEW_GROUPS = 300
"""The limit for one list. More new groups than this mean that the column holds something else."""
_SKIPPED = phrase("skipped")
_ERASED = phrase("the data of the person with this email address has been erased")
_RANKS = {rank.value: rank for rank in Rank}


def plan_import(
    tx: Transaction, parsed_list: ParsedList, localizers: Localizers, seals: Seals, choices: Choices
) -> ImportPlan:
    """Returns what importing the list would add and skip. `choices` are the secretariat's answers so far."""
    planner = _ImportPlanner(tx, localizers, seals, dict(choices))
    for note in parsed_list.notes:
        for line in (note.line, *note.also):  # `also` has further lines with the same problem
            planner.add_note(line, note.what, note.remedy)
    planner.add_organisations(parsed_list)
    if parsed_list.people:
        planner.add_people(parsed_list.people)
    planner.note_remaining_members(parsed_list.excluded_people)
    planner.record_missing_delegates(with_known=parsed_list.has_people)
    return planner.plan


def index_organisations(tx: Transaction) -> dict[str, Organisation]:
    """Returns the current and former member organisations, by their folded names and former names.

    If a name is ambiguous, a present name wins over a former one, and a current member over a former one.
    """
    # `NAMED` means that only a newcomer has named it. `is_person` marks a person's own membership in a club.
    organisations = (o for o in tx.organisations.by_id().values() if o.unlisted is not UnlistedReason.NAMED)
    ended_first = sorted((o for o in organisations if not o.is_person), key=lambda o: not o.unlisted)
    by_former_name = {fold_text(name): o for o in ended_first for name in o.former_names}
    return by_former_name | {fold_text(o.name): o for o in ended_first}


class _ImportPlanner:
    """Fills `plan` step by step: first the organisations, then the people with their roles."""

    def __init__(
        self, tx: Transaction, localizers: Localizers, seals: Seals, choices: Mapping[str, str]
    ) -> None:
        self.plan = ImportPlan()
        self._tx = tx
        self._localizers = localizers
        self._choices = choices
        self._seals = seals
        self._erased_hashes = tx.erasures.list_address_hashes()
        # The people who are skipped because they were erased, as (folded name, organisation).
        self._erased_people: set[tuple[str, str]] = set()
        self._stored_organisations = index_organisations(tx)
        # The name of the organisation that each folded name on the list means.
        self._organisation_names: dict[str, str] = {}
        # The stored organisations that the list mentions, by name.
        self._mentioned: dict[str, Organisation] = {}
        # The stored or planned delegate and alternate, by the name of their organisation.
        self._holders: dict[str, dict[Rank, PlannedPerson]] = {}
        # The answered questions that are already in the plan, as (name in the list, chosen person).
        self._answered: set[tuple[str, PlannedPerson]] = set()
        # The name under which each person first appears on the list.
        self._listed_as: dict[PlannedPerson, str] = {}

    def add_note(self, line: int, problem: Phrase, outcome: Phrase = _SKIPPED) -> None:
        """Records a problem on a line of the list, and what the import does about it."""
        self.plan.notes.add(Problem(line, problem, outcome))

    def _read_answer(self, name: str) -> str:
        """Returns the secretariat's answer about a name: a known name, `NEW_NAME`, or "" for none."""
        if not self._choices:
            return ""
        return self._choices.get(build_choice_name(SAME_NAME_CHOICE, name), "")

    def _add_question(self, name: str, other: str, labels: tuple[str, str], *, is_same: bool) -> None:
        """Adds the question whether `name` means `other` to the plan, with its answer if there is one.

        `labels` are the two names as the preview shows them. `is_same` says that the secretariat has answered
        yes.
        """
        is_new = self._read_answer(name) == NEW_NAME or ALL_NEW_CHOICE in self._choices
        if is_same:
            answer = other
        elif is_new:
            answer = NEW_NAME
        else:
            answer = ""
        self.plan.similar.append(SimilarName(name, other, answer, labels))

    def _resolve_names(
        self, names: Iterable[str], known: Mapping[str, str], *, among_new: bool
    ) -> dict[str, str]:
        """Maps each folded name to the name that it means, and asks about those that resemble another.

        `known` has the stored names, by their folded forms. With `among_new`, new names are also compared
        with each other. A new name means itself until the secretariat answers otherwise.
        """
        new_names: dict[str, str] = {}
        for name in names:
            if fold_text(name) not in known:
                new_names.setdefault(fold_text(name), name)
        similar = find_similar_names(list(new_names.values()), known, among_new=among_new)
        resolved_names = dict(known)
        for folded_name, name in new_names.items():
            chosen_name = resolved_names.get(fold_text(self._read_answer(name)), "")
            if chosen_name:  # the secretariat has answered that it means this name
                self._add_question(name, chosen_name, labels=(name, chosen_name), is_same=True)
                resolved_names[folded_name] = chosen_name
                continue
            similar_name = resolved_names.get(fold_text(similar.get(name, "")), "")
            if similar_name:
                self._add_question(name, similar_name, labels=(name, similar_name), is_same=False)
            resolved_names[folded_name] = name
        return resolved_names

    def add_organisations(self, parsed_list: ParsedList) -> None:
        """Plans the list's new organisations, and records which of the others are members or have left."""
        known = {key: organisation.name for key, organisation in self._stored_organisations.items()}
        listed_names = (row.name for row in parsed_list.rows)
        self._organisation_names = self._resolve_names(listed_names, known, among_new=parsed_list.has_people)
        for line, row in zip(parsed_list.lines, parsed_list.rows, strict=True):
            name = self._organisation_names[fold_text(row.name)]
            if stored := self._find_stored_organisation(name):
                self._mentioned[name] = stored
            elif name == row.name:  # otherwise the row means a new organisation from an earlier row
                parent = self._find_parent(line, row.parent, name)
                self.plan.new_organisations.append(
                    self._drop_erased_delegate(line, replace(row, parent=parent))
                )
        self.plan.ended = [name for name, stored in self._mentioned.items() if stored.unlisted]
        self.plan.known_count = len(self._mentioned) - len(self.plan.ended)
        for note in self._compare_organisations(parsed_list):
            self.plan.notes.add(note)

    def _drop_erased_delegate(self, line: int, row: OrganisationRow) -> OrganisationRow:
        if not self._was_erased(row.mail) or self._people.find_by_email(row.mail, row.name):
            return row
        self.add_note(line, _ERASED, phrase("the organisation will be added without this delegate"))
        return replace(row, delegate="", mail="")

    def _was_erased(self, address: str) -> bool:
        return (
            bool(address and self._erased_hashes) and self._seals.hash_address(address) in self._erased_hashes
        )

    def _compare_organisations(self, parsed_list: ParsedList) -> Iterator[Problem]:
        """Yields the differences between each row and the stored or new organisation that it means."""
        stored_organisations = StoredOrganisations(self._tx)
        new_rows = {row.name: row for row in self.plan.new_organisations}
        for line, row in zip(parsed_list.lines, parsed_list.rows, strict=True):
            name = self._organisation_names[fold_text(row.name)]
            if name == row.name and name in new_rows:
                continue
            listed = (
                replace(row, parent=self._organisation_names[fold_text(row.parent)]) if row.parent else row
            )
            stated_lines = parsed_list.stated_lines[fold_text(row.name)]
            if name in new_rows:
                yield from compare_organisation(line, listed, new_rows[name], stated_lines)
            elif not self._mentioned[name].unlisted:
                yield from stored_organisations.compare(line, listed, self._mentioned[name], stated_lines)

    def _find_stored_organisation(self, name: str) -> Organisation | None:
        return self._stored_organisations.get(fold_text(name))

    def _find_parent(self, line: int, listed_parent: str, child: str) -> str:
        """Returns the parent's name, or "" if there is none, it has left, or it is `child` itself."""
        parent = self._organisation_names[fold_text(listed_parent)] if listed_parent else ""
        if self._has_ended(parent):
            problem = phrase("the membership of {word} has ended", word=quote_text(parent))
            self.add_note(
                line,
                problem,
                phrase("the organisation on this line will be added without a parent organisation"),
            )
            return ""
        return "" if parent == child else parent

    def _has_ended(self, name: str) -> bool:
        stored = self._find_stored_organisation(name)
        return stored is not None and stored.unlisted is not None

    def record_missing_delegates(self, *, with_known: bool) -> None:
        """Records in the plan which organisations would have a vote but no delegate to cast it.

        It checks the new organisations, and with `with_known` also the stored ones that the list mentions.
        """
        # An organisation with a parent shares that parent's vote. `has_group_vote` is true for an
        # organisation that votes in the plenary, or at least in its groups.
        community = self._tx.community
        names = [
            row.name
            for row in self.plan.new_organisations
            if not (row.parent or row.delegate) and community.has_group_vote(row)
        ]
        if with_known:
            names += [
                stored.name
                for stored in self._mentioned.values()
                if not stored.unlisted and stored.parent_id is None and community.has_group_vote(stored)
            ]
        self.plan.without_delegate = [name for name in names if Rank.DELEGATE not in self._list_holders(name)]

    @cached_property
    def _people(self) -> PeopleIndex:
        return PeopleIndex(self._tx)

    def add_people(self, lines: Sequence[PersonLine]) -> None:
        """Matches each line to a stored or new person, and plans their ranks and group roles."""
        accepted_lines = self._match_lines(lines)
        self._note_repeats(accepted_lines)
        self.plan.people = dict.fromkeys(entry for _, entry in accepted_lines)
        for entry, other in self._people.find_similar(self.plan.people):
            self._add_question(entry.name, other.name, labels=(entry.label, other.label), is_same=False)
        resolved_groups = self._resolve_group_names(line for line, _ in accepted_lines)
        for line, entry in accepted_lines:
            group_names = [resolved_groups[fold_text(name)] for name in self._split_groups(line)]
            self._add_roles(line, entry, group_names)

    def note_remaining_members(self, excluded_lines: Iterable[PersonLine]) -> None:
        """Reports the members whom the list has only with a status that is not imported."""
        for line in excluded_lines:
            stored = self._find_stored_organisation(line.organisation)
            organisation = stored.name if stored else line.organisation
            for entry in self._people.list_matches(line.name, line.mail, organisation):
                is_member = entry.member is not None and not entry.is_unconfirmed
                if is_member and matches_name(entry, line) and entry not in self.plan.people:
                    problem = phrase("{word} is already in Plenary", word=quote_text(entry.name))
                    self.add_note(line.line, problem, phrase("an import removes nobody"))

    def _match_lines(self, lines: Sequence[PersonLine]) -> list[tuple[PersonLine, PlannedPerson]]:
        """Returns the lines that are not skipped, in the list's order, each with the person whom it means."""
        matching_order = sorted(range(len(lines)), key=lambda index: self._rank_line(lines[index]))
        entries = {index: self._find_entry(lines[index]) for index in matching_order}
        return [(line, entry) for index, line in enumerate(lines) if (entry := entries[index])]

    def _resolve_group_names(self, lines: Iterable[PersonLine]) -> dict[str, str]:
        """Maps each folded group name on these lines to the name of the stored or new group that it means."""
        listed_names = (name for line in lines for name in self._split_groups(line))
        known = {key: group.name_in(self._tx.community.languages[0]) for key, group in self._groups.items()}
        return self._resolve_names(listed_names, known, among_new=True)

    def _rank_line(self, line: PersonLine) -> tuple[bool, ...]:
        """Returns the sort key that decides in which order lines are matched to people.

        The most informative lines come first, because the others rely on them. Such a line has an
        organisation, an email address, and the name of the person who is stored with that address.
        """
        owner = self._people.find_by_email(line.mail, line.organisation)
        is_owner = owner is not None and matches_name(owner, line)
        has_address_as_name = line.name == line.mail
        return not line.organisation, not line.mail, has_address_as_name, not is_owner  # False sorts first

    def _note_repeats(self, accepted_lines: Sequence[tuple[PersonLine, PlannedPerson]]) -> None:
        """Reports the lines that add nothing to an earlier one, because they may mean a namesake."""
        first_lines: dict[tuple[PlannedPerson, tuple[str, ...], tuple[str, ...]], PersonLine] = {}
        for line, entry in accepted_lines:
            first = first_lines.setdefault((entry, line.groups, line.roles), line)
            if first is not line:
                problem = phrase(
                    "{word} already appears on line {line}", word=quote_text(line.name), line=first.line
                )
                self.add_note(line.line, problem, phrase("counted as one person"))

    def _resolve_shared_email(self, line: PersonLine, organisation: str) -> PersonLine:
        """Returns the line, without its email address if that belongs to somebody else.

        If a couple shares an address, the second person gets none. Otherwise each could open the other's
        sign-in link, and vote in their name. If the address is known under another name, the plan gets a
        note. It also gets a question, unless the line's name is known too.
        """
        owner = self._people.find_by_email(line.mail, organisation)
        if owner is None or matches_name(owner, line) or self._listed_as.get(owner) == line.name:
            return line
        is_name_known = bool(self._people.list_matches(line.name, mail="", organisation=organisation))
        is_other_person = self._is_other_person(line.name, owner, is_name_known=is_name_known)
        if not is_name_known:  # the preview asks, with this decision preselected
            answer = NEW_NAME if is_other_person else owner.name
            labels = (line.name, owner.label)
            self.plan.similar.append(SimilarName(line.name, owner.name, answer, labels))
        self._note_shared_email(line, owner, is_other_person=is_other_person)
        return replace(line, mail="") if is_other_person else line

    def _is_other_person(self, name: str, owner: PlannedPerson, *, is_name_known: bool) -> bool:
        """Whether `name`, which is listed with the email address of `owner`, means somebody else."""
        answer = self._read_answer(name)
        if answer == NEW_NAME:
            return True
        if answer == owner.name:
            return False
        # Without an answer, it is another person if the name is known, or the owner is on an earlier line.
        return is_name_known or owner in self._listed_as

    def _note_shared_email(self, line: PersonLine, owner: PlannedPerson, *, is_other_person: bool) -> None:
        name = quote_text(line.name)
        other = quote_text(owner.name)
        problem = phrase("{word} has the same email address as {other}", word=name, other=other)
        if is_other_person:
            outcome = phrase(
                "only {other} will receive emails at this address and be able to sign in with it", other=other
            )
        else:
            outcome = phrase("counted as one person")
        self.add_note(line.line, problem, outcome)

    def _find_entry(self, line: PersonLine) -> PlannedPerson | None:
        """Returns the stored or new person whom a line means, or None if the line is skipped."""
        organisation = self._organisation_names[fold_text(line.organisation)] if line.organisation else ""
        if self._has_ended(organisation):
            self.add_note(
                line.line, phrase("the membership of {word} has ended", word=quote_text(organisation))
            )
            return None
        if not line.name:
            self.add_note(line.line, phrase("a group or role is listed without a person"))
            return None
        if self._means_erased_person(line, organisation):
            self.add_note(line.line, _ERASED, phrase("skipped; you can still invite this person by hand"))
            return None
        line = self._resolve_shared_email(line, organisation)
        matches = self._people.list_matches(line.name, line.mail, organisation)
        if not matches:
            matches = self._find_chosen(line, organisation)
        if len(matches) > 1:
            problem = phrase("several people are called {word}", word=quote_text(line.name))
            self.add_note(line.line, problem, phrase("skipped until you add an email address to the line"))
            return None
        match = matches[0] if matches else None
        if obstacle := self._find_obstacle(match, organisation):
            self.add_note(line.line, obstacle)
            return None
        entry = self._people.record_line(match, line, organisation)
        self._listed_as.setdefault(entry, line.name)
        for note in compare_person(self._tx, line, entry):
            self.plan.notes.add(note)
        return entry

    def _means_erased_person(self, line: PersonLine, organisation: str) -> bool:
        """Whether a line would bring back somebody who was erased, and has not been invited again since.

        Their further lines may have no address. Those are matched after the line that has one.
        """
        person = fold_text(line.name), organisation
        if not (self._was_erased(line.mail) if line.mail else person in self._erased_people):
            return False
        owner = self._people.find_by_email(line.mail, organisation)
        if (owner and matches_name(owner, line)) or self._people.list_stored_by_name(line.name, organisation):
            return False
        self._erased_people.add(person)
        return True

    def _find_chosen(self, line: PersonLine, organisation: str) -> list[PlannedPerson]:
        """Returns the stored people whom this line's name means, according to the secretariat."""
        matches = self._people.list_stored_by_name(self._read_answer(line.name), organisation)
        if len(matches) == 1:
            (chosen,) = matches
            # The plan shows the answered question once, even if several lines have this name.
            if (line.name, chosen) not in self._answered:
                self._answered.add((line.name, chosen))
                self._add_question(line.name, chosen.name, labels=(line.name, chosen.label), is_same=True)
        return matches

    def _find_obstacle(self, entry: PlannedPerson | None, organisation: str) -> Phrase | None:
        """Returns why a person cannot be imported for this organisation, or None if they can.

        `entry` is None for a new person.
        """
        current_organisation = entry.organisation if entry else ""
        if not (organisation or current_organisation or self._tx.community.is_club):
            return phrase("a person is listed without an organisation")
        if entry is None:
            return None
        quoted_name = quote_text(entry.name)
        if current_organisation and organisation and current_organisation != organisation:
            return phrase(
                "{word} already belongs to another organisation ({other})",
                word=quoted_name,
                other=quote_text(current_organisation),
            )
        if entry.member is None or not entry.is_unconfirmed:
            return None
        # The person is stored but unconfirmed, so the import would confirm them.
        new_organisation = organisation or current_organisation
        if self._people.has_left(entry, new_organisation):
            return phrase("{word} has left", word=quoted_name)
        if self._uses_foreign_workspace(entry.member.id, new_organisation):
            return phrase("{word} uses another organisation’s workspace", word=quoted_name)
        if is_waiting(self._tx, entry.member):
            return phrase("{word} has the name or the email address of a member", word=quoted_name)
        return None

    def _uses_foreign_workspace(self, member_id: int, organisation: str) -> bool:
        """Whether the member has an account in a workspace that another organisation owns."""
        stored = self._find_stored_organisation(organisation)
        own_id = stored.id if stored else None
        accounts = self._tx.accounts.of_member(member_id)
        owner_ids = {find_account_owner(self._tx, account) for account in accounts}
        return any(owner_id not in (None, own_id) for owner_id in owner_ids)

    @cached_property
    def _groups(self) -> dict[str, Group]:
        """The stored groups, by each of their folded names."""
        return {fold_text(name): g for g in self._tx.groups.all() for name in g.entry.list_names()}

    def _split_groups(self, line: PersonLine) -> list[str]:
        """Returns the names of a line's groups.

        A name may contain a comma. So a text is split only if it is no known group, but every part is one.
        """
        names = []
        for text in line.groups:
            parts = [part.strip() for part in text.split(",")]
            are_known = all(fold_text(part) in self._groups for part in parts)
            if are_known and fold_text(text) not in self._groups:
                names += parts
            else:
                names.append(text)
        return names

    def _add_roles(self, line: PersonLine, entry: PlannedPerson, groups: Sequence[str]) -> None:
        """Plans a line's ranks (delegate, alternate), and each of its other roles in each of `groups`."""
        roles = [Role(role) for role in line.roles if role not in _RANKS]
        ranks = [_RANKS[role] for role in line.roles if role in _RANKS]
        for rank in ranks:
            self._add_rank(line.line, entry, rank)
        if not groups and any(role is not Role.REPRESENTATIVE for role in roles):
            self.add_note(
                line.line, phrase("a role is listed without a group"), phrase("the role will be skipped")
            )
        for name in groups:
            for role in roles or [Role.REPRESENTATIVE]:
                self._add_membership(line.line, entry, name, role)

    def _list_holders(self, organisation: str) -> dict[Rank, PlannedPerson]:
        """Returns an organisation's delegate and alternate, as a cached dict that `_add_rank` fills."""
        if organisation not in self._holders:
            stored = self._find_stored_organisation(organisation)
            self._holders[organisation] = self._people.list_holders(stored.id) if stored else {}
        return self._holders[organisation]

    def _add_rank(self, line: int, entry: PlannedPerson, rank: Rank) -> None:
        holders = self._list_holders(entry.organisation)
        holder = holders.get(rank)
        if holder is entry:
            return
        if holder:
            what = phrase("{word} already has this role", word=quote_text(holder.name))
            self.add_note(line, what, phrase("the role will be skipped"))
        elif entry in holders.values():
            what = phrase("{word} is listed as both delegate and alternate", word=quote_text(entry.name))
            self.add_note(line, what, phrase("the role will be skipped"))
        else:
            holders[rank] = entry
            entry.rank = rank

    def _add_membership(self, line: int, entry: PlannedPerson, group_name: str, role: Role) -> None:
        """Plans a role in a group, unless the person has it, has had it, or cannot get it."""
        group = self._groups.get(fold_text(group_name))
        membership = self._people.find_membership(entry, group.id, role) if group else None
        # `until` is when a membership ended.
        if membership and membership.until is None:
            return  # they have the role already
        if group is None:
            obstacle = self._add_group(group_name)
        elif membership:
            obstacle = phrase(
                "{word} has left the group {other}", word=quote_text(entry.name), other=quote_text(group_name)
            )
        else:
            obstacle = _find_joining_obstacle(group, group_name, role)
        if obstacle:
            self.add_note(line, obstacle, phrase("the role will be skipped"))
        else:
            entry.places[group_name, role] = None  # their planned memberships; the dict is an ordered set

    def _add_group(self, name: str) -> Phrase | None:
        """Plans a new group and returns None, or returns why it cannot be created."""
        if name in self.plan.new_groups:
            return None
        if len(self.plan.new_groups) >= MAX_NEW_GROUPS:
            return phrase("the list has more than {limit} new groups", limit=MAX_NEW_GROUPS)
        try:
            check_names(self._tx, self._localizers, ((self._tx.community.languages[0], name),))
        except Refusal:
            return phrase("{word} is too long or is not a valid group name", word=quote_text(name))
        self.plan.new_groups[name] = None
        return None


def _find_joining_obstacle(group: Group, name: str, role: Role) -> Phrase | None:
    """Returns why nobody can get this role in the group, or None if they can."""
    if group.state not in ACTIVE_STATES:
        return phrase("{word} is not active", word=quote_text(name))
    if group.is_private:
        return phrase("{word} is a private group, to which a list adds nobody", word=quote_text(name))
    if role is Role.REPRESENTATIVE and group.kind not in JOINABLE_KINDS:
        return phrase("{word} is not open for people to join", word=quote_text(name))
    return None

"""Finds what a list says about a known person or organisation, and an import does not apply.

An import only adds, so it keeps every stored value. Each difference becomes a note: a `Problem` that the
preview and the result show, and that does not stop the import. An empty cell says nothing, and never differs.
"""

from collections.abc import Iterator, Mapping
from functools import cached_property

from bot.domain.community import OrganisationRow
from bot.domain.people.delegations import Rank
from bot.domain.people.list_plans import PlannedPerson
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import Member
from bot.domain.people.people_lists import PersonLine
from bot.domain.refusal import Phrase, phrase
from bot.domain.spelling import fold_text, quote_text
from bot.domain.tables import Problem
from bot.facts.voting_rights import find_club_membership
from bot.phrases import gettext_noop
from bot.ports import Transaction

_DESCRIPTIONS = {
    "name": gettext_noop("the name of {word} is listed as {value}"),
    "mail": gettext_noop("the email address of {word} is listed as {value}"),
    "language": gettext_noop("the language of {word} is listed as {value}"),
    "class": gettext_noop("the category of {word} is listed as {value}"),
    "parent": gettext_noop("the parent organisation of {word} is listed as {value}"),
    "delegate": gettext_noop("the delegate of {word} is listed as {value}"),
    "alternate": gettext_noop("the alternate of {word} is listed as {value}"),
}
_NOT_APPLIED = phrase("this is not applied")


def _compare(line: int, owner: str, field: str, listed: str, kept: str) -> Iterator[Problem]:
    """Yields a note if the list's value of a field differs from the one that `owner` keeps."""
    if listed not in ("", kept) and _normalise(field, listed) != _normalise(field, kept):
        what = phrase(_DESCRIPTIONS[field], word=quote_text(owner), value=quote_text(listed))
        stays = phrase("this is not applied, so it stays {value}", value=quote_text(kept))
        yield Problem(line, what, stays if kept else _NOT_APPLIED)


def _normalise(field: str, value: str) -> str:
    """Drops the case of an address and the region of a language. In a name, every character counts."""
    if field == "language":
        return value.partition("-")[0]
    return value.casefold() if field == "mail" else value


def compare_person(tx: Transaction, line: PersonLine, entry: PlannedPerson) -> Iterator[Problem]:
    """Compares a line with the person whom it means, who is stored or comes from another line."""
    if line.name != line.mail:
        yield from _compare(line.line, entry.name, "name", line.name, entry.name)
    member = entry.member
    # An import fills in a missing address only for somebody who has no account.
    stays_without_mail = line.mail and member and not member.mail and tx.accounts.of_member(member.id)
    yield from _compare(line.line, entry.name, "mail", line.mail, "" if stays_without_mail else entry.mail)
    language = member.language if member else entry.language
    yield from _compare(line.line, entry.name, "language", line.language, language)
    membership = find_club_membership(tx, member) if member else None
    if line.votes not in (None, membership.votes if membership else entry.votes):
        yield Problem(line.line, _describe_votes(entry.name, votes=bool(line.votes)), _NOT_APPLIED)


def compare_organisation(
    line: int, row: OrganisationRow, kept: OrganisationRow, stated_lines: Mapping[str, int]
) -> Iterator[Problem]:
    """Compares a row with the organisation that it means.

    A row's category and vote may only be defaults. `stated_lines` has the line of each column that is filled.
    """
    yield from _compare(line, kept.name, "name", row.name, kept.name)
    yield from _compare(stated_lines.get("parent", line), kept.name, "parent", row.parent, kept.parent)
    if "class" in stated_lines:
        yield from _compare(stated_lines["class"], kept.name, "class", row.kind, kept.kind)
    if "votes" in stated_lines and row.votes != kept.votes:
        yield Problem(stated_lines["votes"], _describe_votes(kept.name, votes=row.votes), _NOT_APPLIED)


def _describe_votes(name: str, *, votes: bool) -> Phrase:
    if votes:
        return phrase("{word} is listed with a vote", word=quote_text(name))
    return phrase("{word} is listed without a vote", word=quote_text(name))


class StoredOrganisations:
    """Compares the rows of a list with stored organisations, in a fixed number of queries."""

    def __init__(self, tx: Transaction) -> None:
        self._tx = tx
        self._by_id = tx.organisations.by_id()

    def compare(
        self, line: int, row: OrganisationRow, stored: Organisation, stated_lines: Mapping[str, int]
    ) -> Iterator[Problem]:
        parent = self._by_id[stored.parent_id].name if stored.parent_id else ""
        kept = OrganisationRow(stored.name, stored.kind, stored.votes, parent)
        yield from compare_organisation(line, row, kept, stated_lines)
        for rank, name in ((Rank.DELEGATE, row.delegate), (Rank.ALTERNATE, row.alternate)):
            if not name:
                continue
            holder = self._holders.get((stored.id, rank))
            yield from _compare(line, stored.name, rank.value, name, holder.name if holder else "")
            # The row's address and language are those of its delegate.
            if rank is Rank.DELEGATE and holder and fold_text(name) == fold_text(holder.name):
                yield from _compare(line, holder.name, "mail", row.mail, holder.mail)
                yield from _compare(line, holder.name, "language", row.language, holder.language)

    @cached_property
    def _holders(self) -> Mapping[tuple[int, Rank], Member]:
        return self._tx.people_lists.map_plenary_holders()

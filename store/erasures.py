"""Erases members: their names disappear from every table, and what they did for others stays."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from functools import partial
from itertools import islice
from typing import Any

from sqlalchemy import Column, ColumnElement, Select, Text, delete, exists, or_, select, type_coerce, update

from bot.domain.people.delegations import build_personal_voter, organisation_unit
from bot.domain.people.name_spellings import NameMatcher
from bot.domain.spelling import fold_text
from bot.ports.people import Erasure, Mention
from store.archive import Archive
from store.mentions import find_mentions, replace_mention
from store.minutes import note_erased_person
from store.people import name_own_membership
from store.quick_polls import drop_counts
from store.rosters import Rosters
from store.schema import metadata
from store.schema.inventory import HOLDINGS, member_columns
from store.schema.people import codes, conversations, erasures, identities, mailboxes, members, organisations
from store.schema.record import requests
from store.schema.votes import rolls
from store.slots import ChannelMessages
from store.statements.queries import read_row
from store.statements.sql import Sql
from store.statements.subject import Subject

NOBODYS = "forgotten-"
"""Prefix of the number that replaces the platform's id of an account or conversation."""


class Erasures(Subject):
    def request(self, member_id: int, by: int | None, due_at: datetime) -> None:
        """Schedules the erasure of a member. Repeating it changes nothing."""
        asked = {"member_id": member_id, "asked_by": by, "asked_at": self._sql.now, "due_at": due_at}
        self._sql.insert_if_new(erasures, **asked)

    def cancel(self, member_id: int) -> bool:
        """Cancels an erasure; False if none was scheduled or it is done."""
        waiting = delete(erasures).where(erasures.c.member_id == member_id, erasures.c.done_at.is_(None))
        return self._sql.change(waiting) > 0

    def get(self, member_id: int) -> Erasure | None:
        return self._first(_read_erasure, select(erasures).where(erasures.c.member_id == member_id))

    def list_pending(self) -> Sequence[Erasure]:
        """Scheduled erasures, by due date."""
        return [*map(_read_erasure, self._sql.rows(_pending))]

    def is_known(self, member_id: int) -> bool:
        """Whether the member exists and is not erased."""
        gone = exists().where(erasures.c.member_id == members.c.id, erasures.c.done_at.is_not(None))
        return self._has(select(members.c.id).where(members.c.id == member_id, ~gone))

    def read_spellings(self, member_id: int) -> NameMatcher:
        """The spellings of a member's names and addresses."""
        member = self._sql.execute(select(members).where(members.c.id == member_id)).one()
        accounts = self._sql.execute(select(identities).where(identities.c.member_id == member_id)).all()
        box = self._sql.execute(select(mailboxes).where(mailboxes.c.member_id == member_id)).first()
        others = self._sql.execute(select(members.c.name).where(members.c.id != member_id)).scalars()
        names = (member.name, *(account.name for account in accounts))
        addresses = (
            member.mail,
            *(account.mail for account in accounts),
            *((box.address, box.asked) if box else ()),
            *(account.external for account in accounts if not account.external.startswith(NOBODYS)),
        )
        return NameMatcher(filter(None, names), filter(None, addresses), others)

    def list_names(self) -> Sequence[tuple[int, str]]:
        """The ids and names of all members who are not erased, also the names of their accounts."""
        erased = select(erasures.c.member_id).where(erasures.c.done_at.is_not(None))
        own = select(members.c.id, members.c.name).where(members.c.id.not_in(erased))
        of_accounts = select(identities.c.member_id, identities.c.name).where(
            identities.c.member_id.not_in(erased), identities.c.name != ""
        )
        return self._list(tuple, own.union(of_accounts))

    def find_mentions(self, member_id: int, limit: int) -> Sequence[Mention]:
        """The first texts in which others mention a member's name or address."""
        return list(islice(find_mentions(self._sql, self.read_spellings(member_id)), limit))

    def replace_name(self, member_id: int, mentions: Sequence[Mention], label: str) -> tuple[int, ...]:
        """Replaces a member's name by `label`; returns the numbers of erased log entries."""
        spellings = self.read_spellings(member_id)
        gone = {entry for one in mentions for entry in replace_mention(self._sql, one, spellings, label)}
        return tuple(sorted(gone))

    def erase(self, member_id: int, label: str) -> None:
        """Deletes a member's own data. Their rows stay without names, because ballots refer to them."""
        accounts = select(identities.c.id).where(identities.c.member_id == member_id)
        for account in self._sql.execute(accounts).scalars().all():
            self._sql.execute(delete(requests).where(requests.c.id.startswith(f"{account}:")))
            ChannelMessages(self._sql).forget_answers_to(account)
        self._sql.execute(delete(codes).where(names_member(codes.c.payload, member_id)))
        drop_counts(self._sql, member_id)
        Rosters(self._sql).forget_member(member_id)
        for table in reversed(metadata.sorted_tables):
            holding = HOLDINGS[table.name]
            if holding.goes and member_columns(table):
                self._sql.execute(
                    delete(table).where(or_(*(column == member_id for column in member_columns(table))))
                )
            if own := holding.own.split():
                theirs = update(table).where(table.c.member_id == member_id)
                self._sql.execute(theirs.values(dict.fromkeys(own, "")))
        _clear_names(self._sql, member_id, label)
        _clear_rolls(self._sql, member_id, label)
        note_erased_person(self._sql, member_id)
        Archive(self._sql).erase_minutes()  # any of them may have the name
        Archive(self._sql).drop_old_words()
        self._sql.execute(
            update(erasures).where(erasures.c.member_id == member_id).values(done_at=self._sql.now)
        )


_read_erasure = partial(read_row, Erasure)


def _clear_names(sql: Sql, member_id: int, label: str) -> None:
    sql.update(
        members,
        member_id,
        name=label,
        folded=fold_text(label),
        mail="",
        folded_mail="",
        organisation_id=None,
        zone="UTC",
        away_until=None,
        snoozed_until=None,
        weekends=None,
        own=None,
        wants_fewer=None,
        has_stopped_mail=None,
        wants_invitations=None,
    )
    places = select(identities.c.conversation_id).where(identities.c.member_id == member_id)
    nobodys = {"reference": "", "zone": "UTC", "parked": "forgotten"}
    sql.execute(
        update(conversations)
        .where(conversations.c.id.in_(places), conversations.c.personal == 1)
        .values(external=NOBODYS + conversations.c.id.cast(Text), **nobodys)
    )
    unknown = {"name": None, "mail": None, "zone": "", "locale": "", "unreachable": "closed"}
    sql.execute(
        update(identities)
        .where(identities.c.member_id == member_id)
        .values(external=NOBODYS + identities.c.id.cast(Text), contact=None, **unknown)
    )


def _clear_rolls(sql: Sql, member_id: int, label: str) -> None:
    """Takes the name off every list of voters on which the member stands for themselves."""
    name_own_membership(sql, member_id, label)
    own = sql.execute(select(organisations.c.id).where(organisations.c.person_id == member_id)).scalars()
    units = [build_personal_voter(member_id).unit, *map(organisation_unit, own)]
    sql.execute(update(rolls).where(rolls.c.unit.in_(units)).values(name=label))


def names_member(payload: Column[Any], member_id: int) -> ColumnElement[bool]:
    """Whether a column of JSON has the member's number under the key `member`."""
    return or_(*(type_coerce(payload, Text).contains(f'"member":{member_id}{end}') for end in ",}"))


def _pending() -> Select[Any]:
    return select(erasures).filter_by(done_at=None).order_by(erasures.c.due_at)

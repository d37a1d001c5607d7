"""The accounts of members on the platforms, and where and when each was last used."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from contextlib import nullcontext
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Insert,
    Select,
    Update,
    and_,
    bindparam,
    insert,
    literal,
    or_,
    select,
    update,
)

from bot.domain.people.people import ClosureState, Identity, IdentityKey, Platform, UnreachableReason
from bot.ports.people import KnownPerson, NotIntroduced
from bot.requests import ConversationKey, Hints
from store.people import (
    People,
    is_given_up,
    is_in_community,
    is_open,
    is_open_chat,
    read_member,
    select_members,
)
from store.schema.outgoing import deliveries
from store.schema.people import conversations, identities, members, tenants
from store.statements.queries import among, insert_or, via_connection, via_parameters
from store.statements.sql import Sql
from store.statements.subject import Subject, remembered

FRESH = timedelta(hours=1)
"""How exact the stored time of the last use is."""


class Accounts(Subject):
    def get(self, key: IdentityKey) -> Identity | None:
        row = self._sql.row(_identity, platform=key.platform.value, tenant=key.tenant, external=key.user)
        return None if row is None else Identity(row.id, key, row.member_id)

    def get_by_id(self, identity_id: int) -> Identity:
        row = self._sql.row(_identity_by_id, id=identity_id)
        if row is None:
            raise LookupError(f"no account {identity_id}")
        return _read_account(row)

    def list_with_id(self, platform: Platform, user: str) -> Sequence[Identity]:
        """The accounts with this user id in all tenants, the oldest first."""
        return list(
            map(_read_account, self._sql.rows(_identities_with_id, platform=platform.value, user=user))
        )

    def meet(self, key: IdentityKey, here: ConversationKey, hints: Hints) -> KnownPerson | None:
        """Who is writing `here`; None for an unknown account.

        Stores changes of time, place, reference and zone. If something must be stored on a snapshot, it
        raises `NotIntroduced`.
        """
        row = self._sql.row(
            _known_person,
            platform=key.platform.value,
            tenant=key.tenant,
            external=key.user,
            place_platform=here.platform.value,
            place_tenant=here.tenant,
            place=here.id,
        )
        if row is None:
            return None
        noted = _note_use(self._sql, row, here, hints)
        admitted = key.platform is Platform.WEB or row.admitted
        person = KnownPerson(Identity(row.identity, key, row.id), read_member(row), admitted, noted)
        return replace(person, previous_hints=_read_earlier_hints(row)) if noted else person

    def introduce(self, key: IdentityKey, member_id: int, hints: Hints) -> Identity:
        """Stores a new identity of an existing member, and its tenant.

        If another replica does the same at this moment, one of the two transactions fails and runs again.
        """
        self._sql.insert_if_new(tenants, platform=key.platform.value, key=key.tenant, name="")
        account = {"platform": key.platform.value, "tenant": key.tenant, "external": key.user}
        profile = {"zone": hints.zone, "locale": hints.locale, "name": hints.name, "mail": hints.mail}
        row = self._sql.add(identities, **account, **profile, member_id=member_id, last_used_at=self._sql.now)
        return Identity(row.id, key, member_id)

    def list_ids(self, platform: Platform, tenant: str) -> Sequence[str]:
        there = (identities.c.platform == platform.value, identities.c.tenant == tenant)
        return self._sql.execute(select(identities.c.external).where(*there)).scalars().all()

    def add_id(self, identity: Identity, user: str) -> None:
        copied = [column for column in identities.c if column.name not in ("id", "external")]
        account = select(literal(user), *copied).where(identities.c.id == identity.id)
        names = ["external", *(column.name for column in copied)]
        self._sql.execute(insert(identities).from_select(names, account))

    def read_all(self) -> None:
        """Reads all accounts at once, if thousands are going to be looked up."""
        self._sql.read_all(_identities, _all_identities(), "member_id")

    def of_member(self, member_id: int) -> Sequence[Identity]:
        """A member's identities, the last used first."""
        return list(map(_read_account, self._sql.rows(_identities, member_id=member_id)))

    def check_reach(self, member_ids: Collection[int]) -> Mapping[int, bool]:
        """Whether one of a member's accounts accepts private messages. Members without one are missing."""
        works: dict[int, bool] = {}
        for row in self._sql.rows(_identities_among, ids=tuple(member_ids)):
            works[row.member_id] = works.get(row.member_id, False) or not row.unreachable
        return works

    def list_in_chat(self, member_ids: Collection[int]) -> set[int]:
        """Those of these members who have an open account in a chat."""
        in_chat = among(identities.c.member_id, "ids"), is_open_chat()
        return {
            *self._sql.execute(select(identities.c.member_id).where(*in_chat), {"ids": member_ids}).scalars()
        }

    def list_without_name(self) -> Sequence[Identity]:
        """Chat accounts whose member is still called by the account's id."""
        named = (identities.c.member_id == members.c.id) & (identities.c.external == members.c.name)
        query = select(identities).join(members, named).where(identities.c.platform != Platform.WEB.value)
        return self._list(_read_account, query)

    def rename(self, identity: Identity, name: str) -> None:
        """Sets a member's name until their platform gives one."""
        People(self._sql).set(identity.member_id, name=name)
        self._sql.update(identities, identity.id, name=name)

    def move(self, identity_id: int, member_id: int) -> None:
        """Moves an identity to another member, with the messages in its chat. Ballots stay where they are.

        The messages get other keys, so that what is still open can be asked again in the remaining accounts.
        """
        account = self._sql.execute(select(identities).where(identities.c.id == identity_id)).one()
        there = {"sent_to": account.member_id, "platform": account.platform, "tenant": account.tenant}
        moved = {"sent_to": member_id, "key": deliveries.c.key + f":moved:{member_id}"}
        self._sql.execute(update(deliveries).filter_by(**there).values(moved))
        self._sql.update(identities, identity_id, member_id=member_id)

    def set_tenant(self, identity: Identity, tenant: str) -> None:
        self._sql.insert_if_new(tenants, platform=identity.key.platform.value, key=tenant, name="")
        self._sql.update(identities, identity.id, tenant=tenant)

    def mark_unreachable(self, key: IdentityKey, why: UnreachableReason | None) -> None:
        """Marks an account as unreachable until it is used again, and has its platform asked about it.

        None takes the mark away. No other reason replaces “closed”.
        """
        marked = update(identities).where(_has_key(key))
        if why is None:
            self._sql.execute(marked.values(unreachable=None, closure=None))
        else:
            doubted = {"unreachable": why.value, "closure": None, "check_at": self._sql.now}
            self._sql.execute(marked.where(is_open()).values(doubted))

    def get_marked(self, key: IdentityKey) -> Identity | None:
        """An account with its marks, which `get` leaves out."""
        return self._first(_read_account, select(identities).where(_has_key(key)))

    def lock(self, key: IdentityKey) -> Identity | None:
        """The same, and nobody else can change it during this transaction."""
        row = self._sql.lock_rows(select(identities).where(_has_key(key))).first()
        return None if row is None else _read_account(row)

    def close(self, key: IdentityKey) -> None:
        closed = {"unreachable": UnreachableReason.CLOSED.value, "closure": ClosureState.ASKED.value}
        self._sql.execute(update(identities).where(_has_key(key)).values(closed))

    def give_up_closed(self, member_id: int) -> None:
        """Notes that a member stays without their closed accounts."""
        own = update(identities).where(identities.c.member_id == member_id, ~is_open(), ~is_given_up())
        self._sql.change(own.values(closure=ClosureState.GIVEN_UP.value))

    @remembered
    def list_unanswered(self) -> frozenset[int]:
        """The members with a closed account in a chat that is not given up."""
        in_chat = identities.c.platform != Platform.WEB.value
        query = select(identities.c.member_id).where(in_chat, ~is_open(), ~is_given_up())
        return frozenset(self._sql.execute(query).scalars())

    def list_to_check(self, every: timedelta, limit: int) -> Sequence[Identity]:
        """The chat accounts of the community's people about which it is time to ask their platform."""
        row, now = identities.c, self._sql.now
        is_first = row.check_at.is_(None) & (row.last_used_at <= now - every)
        is_due = or_(is_first, row.check_at <= now, row.check_at > now + 2 * every)  # the clock was set back
        in_chat = row.platform != Platform.WEB.value
        query = select(identities).join(members, members.c.id == row.member_id)
        query = query.where(is_due, in_chat, is_in_community()).order_by(row.check_at.nulls_first(), row.id)
        return self._list(_read_account, query.limit(limit))

    def plan_check(self, identity_id: int, at: datetime) -> None:
        with self._sql.unnoticed():
            self._sql.update(identities, identity_id, check_at=at)


def _has_key(key: IdentityKey) -> ColumnElement[bool]:
    return and_(via_connection(identities, (key.platform, key.tenant)), identities.c.external == key.user)


def _read_account(row: Any) -> Identity:  # noqa: ANN401 - a row
    key = IdentityKey(Platform(row.platform), row.tenant, row.external)
    unreachable = UnreachableReason(row.unreachable) if row.unreachable else None
    closure = ClosureState(row.closure) if row.closure and unreachable is UnreachableReason.CLOSED else None
    return Identity(row.id, key, row.member_id, unreachable, row.contact or "", closure)


def _identity() -> Select[Any]:
    account = via_parameters(identities), identities.c.external == bindparam("external")
    return select(identities.c.id, identities.c.member_id).where(*account)


def _identities_with_id() -> Select[Any]:
    """Names the tenants, because the index has the tenant before the user id."""
    row = identities.c
    known = select(tenants.c.key).where(tenants.c.platform == bindparam("platform"))
    account = row.platform == bindparam("platform"), row.tenant.in_(known), row.external == bindparam("user")
    return select(identities).where(*account).order_by(row.id)


def _identities() -> Select[Any]:
    return _all_identities().where(identities.c.member_id == bindparam("member_id"))


def _identities_among() -> Select[Any]:
    row = identities.c
    chosen = among(row.member_id, "ids")
    return select(row.member_id, row.unreachable).where(chosen, ~is_given_up())


def _all_identities() -> Select[Any]:
    return select(identities).order_by(identities.c.last_used_at.desc(), identities.c.id.desc())


def _note_use(sql: Sql, row: Any, here: ConversationKey, hints: Hints) -> bool:  # noqa: ANN401 - a row
    """Stores that an identity was used now; returns whether anything had changed.

    Raises NotIntroduced if something changed but this transaction is read-only.
    """
    person = _compare_account(sql, row, here, hints)
    place = _compare_conversation(row, here, hints)
    if not person and not place and row.conversation is not None:
        return False
    if sql.snapshot:
        raise NotIntroduced
    sql.claim("member", row.id)
    conversation = row.conversation
    if conversation is None:
        conversation = _add_conversation(sql, here, hints)
    elif place:
        sql.update(conversations, conversation, **place)
    is_only_use = person.keys() == {"last_used_at"}
    if here.personal:
        person["conversation_id"] = conversation
    if person:
        stored = {name: getattr(row, column) for name, column in _OWN.items()}
        with sql.unnoticed() if is_only_use else nullcontext():
            sql.run(_update_identity, identity=row.identity, **stored | person)
    return True


_OWN = {
    "last_used_at": "last_used_at",
    "conversation_id": "home",
    "zone": "used_zone",
    "locale": "used_locale",
    "unreachable": "unreachable",
    "name": "used_name",
    "mail": "used_mail",
    "contact": "contact",
}
"""Columns of an identity, and their names in a row of `_known_person`."""


def _update_identity() -> Update:
    new: Any = {name: bindparam(name) for name in _OWN}
    return update(identities).where(identities.c.id == bindparam("identity")).values(new)


def _compare_account(sql: Sql, row: Any, here: ConversationKey, hints: Hints) -> dict[str, Any]:  # noqa: ANN401 - a row
    """The columns of the account that have changed."""
    changes: dict[str, Any] = {}
    if sql.now - row.last_used_at >= FRESH:
        changes["last_used_at"] = sql.now
    if here.personal and row.home != row.conversation:
        changes["conversation_id"] = row.conversation
    if hints.zone and hints.zone != row.used_zone:
        changes["zone"] = hints.zone
    if hints.locale and hints.locale != row.used_locale:
        changes["locale"] = hints.locale
    if row.unreachable:
        changes["unreachable"] = None
    if hints.name and hints.name != row.used_name:
        changes["name"] = hints.name
    if hints.mail and row.admitted and hints.mail != row.used_mail:  # other tenants could claim any address
        changes["mail"] = hints.mail
    if _has_better_contact(row, here, hints):
        changes["contact"] = hints.contact
    return changes


def _has_better_contact(row: Any, here: ConversationKey, hints: Hints) -> bool:  # noqa: ANN401 - a row
    """A contact from another tenant's channel replaces none, because that tenant may have its own bot."""
    if row.home is not None or hints.contact in ("", row.contact):
        return False
    return not row.contact or here.tenant == row.own_tenant


def _read_earlier_hints(row: Any) -> Hints:  # noqa: ANN401 - a row
    return Hints(row.used_name or "", row.used_locale, row.used_zone, row.used_mail or "")


def _compare_conversation(row: Any, here: ConversationKey, hints: Hints) -> dict[str, Any]:  # noqa: ANN401 - a row
    """The changed columns of the conversation. A channel keeps the time zone of its first writer."""
    changes: dict[str, Any] = {}
    if row.conversation is None:
        return changes
    if hints.reference and hints.reference != row.reference:
        changes["reference"] = hints.reference
    if here.personal and hints.zone and hints.zone != row.place_zone:
        changes["zone"] = hints.zone
    if row.parked:
        changes["parked"] = ""
    return changes


def _add_conversation(sql: Sql, here: ConversationKey, hints: Hints) -> int:
    key = {"platform": here.platform.value, "tenant": here.tenant, "external": here.id}
    sql.run(
        _store_conversation,
        **key,
        personal=here.personal,
        reference=hints.reference,
        zone=hints.zone,
        languages=[],
    )
    added: int = sql.row(_conversation_id, **key).id
    return added


_PLACE = ("platform", "tenant", "external")


def _store_conversation() -> Insert:
    """Adds a conversation, unless another replica has just done so."""
    names = (*_PLACE, "personal", "reference", "zone", "languages")
    new = insert_or(conversations).values({name: bindparam(name) for name in names} | {"parked": ""})
    return new.on_conflict_do_update(
        index_elements=_PLACE, set_={"reference": new.excluded.reference}
    ).inline()


def _identity_by_id() -> Select[Any]:
    return select(identities).where(identities.c.id == bindparam("id"))


def _conversation_id() -> Select[Any]:
    return select(conversations.c.id).where(*(conversations.c[name] == bindparam(name) for name in _PLACE))


def _known_person() -> Select[Any]:
    """Selects an account with its member, its tenant, and the conversation in which it is writing."""
    own = and_(
        identities.c.platform == bindparam("platform"),
        identities.c.tenant == bindparam("tenant"),
        identities.c.external == bindparam("external"),
    )
    tenant = and_(tenants.c.platform == bindparam("platform"), tenants.c.key == bindparam("tenant"))
    here = and_(
        conversations.c.platform == bindparam("place_platform"),
        conversations.c.tenant == bindparam("place_tenant"),
        conversations.c.external == bindparam("place"),
    )
    return (
        select_members(
            identities.c.id.label("identity"),
            identities.c.last_used_at,
            identities.c.conversation_id.label("home"),
            identities.c.zone.label("used_zone"),
            identities.c.locale.label("used_locale"),
            identities.c.unreachable,
            identities.c.name.label("used_name"),
            identities.c.mail.label("used_mail"),
            identities.c.contact,
            identities.c.tenant.label("own_tenant"),
            conversations.c.id.label("conversation"),
            conversations.c.reference,
            conversations.c.zone.label("place_zone"),
            conversations.c.parked,
            tenants.c.admitted_at.is_not(None).label("admitted"),
        )
        .select_from(identities)
        .join(members, members.c.id == identities.c.member_id)
        .outerjoin(tenants, tenant)
        .outerjoin(conversations, here)
        .where(own)
    )

"""The accounts of members on the platforms, and where and when each was last used.

An account is an `Identity`: a user id (the column `external`) in a tenant, which is a Slack workspace or a
Teams tenant, or on the web. A member can have several. A tenant is “admitted” once the community has accepted
it.

Each request passes through `record_use`, which compares the stored account and conversation with the
request's `Hints`. These are the profile that the platform has sent, and two details for sending messages:
`reference` says how to reach the conversation, and `contact` how to open a private chat with the person.

An account that messages do not reach is marked as unreachable. If its platform has closed it, the secretaries
say whether the member has left, and the column `closure` tracks their answer. If the member stays, the
account is “given up”, and is treated as if they did not have it.
"""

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
from store.people import People, read_member, select_members
from store.schema.outgoing import deliveries
from store.schema.people import conversations, identities, members, tenants
from store.slots import ChannelMessages
from store.statements.member_conditions import (
    is_account_given_up,
    is_account_open,
    is_in_community,
    is_open_chat_account,
)
from store.statements.queries import (
    insert_into,
    is_in_parameter,
    matches_connection,
    matches_connection_parameters,
)
from store.statements.sql import Sql
from store.statements.subject import Subject, cached_read
from store.statements.viewing import select_view_columns

LAST_USE_PRECISION = timedelta(hours=1)
"""The stored time of an account's last use is only updated once it is this old."""


class Accounts(Subject):
    def get(self, key: IdentityKey) -> Identity | None:
        """Returns the account without its reachability, closure and contact; see `get_with_status`."""
        row = self._sql.row(
            _select_identity, platform=key.platform.value, tenant=key.tenant, external=key.user
        )
        return None if row is None else Identity(row.id, key, row.member_id)

    def get_by_id(self, identity_id: int) -> Identity:
        row = self._sql.row(_select_by_id, id=identity_id)
        if row is None:
            raise LookupError(f"no account {identity_id}")
        return _read_account(row)

    def list_by_user_id(self, platform: Platform, user: str) -> Sequence[Identity]:
        """Returns the accounts with this user id in all tenants, oldest first."""
        return list(
            map(_read_account, self._sql.rows(_select_by_user_id, platform=platform.value, user=user))
        )

    def record_use(
        self, key: IdentityKey, conversation_key: ConversationKey, hints: Hints
    ) -> KnownPerson | None:
        """Records that an account is writing in a conversation, and returns the sender.

        Returns None for an unknown account. Otherwise it stores what has changed, such as the time of last
        use, the private chat, the conversation's reference or the time zone. Raises `NotIntroduced` if there
        is something to store but the transaction is a read-only snapshot.
        """
        row = self._sql.row(
            _select_known_person,
            platform=key.platform.value,
            tenant=key.tenant,
            external=key.user,
            place_platform=conversation_key.platform.value,
            place_tenant=conversation_key.tenant,
            place=conversation_key.id,
        )
        if row is None:
            return None
        has_changed = _store_changes(self._sql, row, conversation_key, hints)
        # On PostgreSQL, a query of its own would cost every ballot another round trip.
        self._sql.viewing.remember(row.id, row)
        is_admitted = key.platform is Platform.WEB or row.admitted
        person = KnownPerson(Identity(row.identity, key, row.id), read_member(row), is_admitted, has_changed)
        return replace(person, previous_hints=_read_earlier_hints(row)) if has_changed else person

    def add(self, key: IdentityKey, member_id: int, hints: Hints) -> Identity:
        """Stores a new account of an existing member, and its tenant if that is new.

        If another replica does the same at this moment, one of the two transactions fails and runs again.
        """
        self._sql.insert_if_new(tenants, platform=key.platform.value, key=key.tenant, name="")
        account = {"platform": key.platform.value, "tenant": key.tenant, "external": key.user}
        profile = {"zone": hints.zone, "locale": hints.locale, "name": hints.name, "mail": hints.mail}
        row = self._sql.insert_returning(
            identities, **account, **profile, member_id=member_id, last_used_at=self._sql.now
        )
        return Identity(row.id, key, member_id)

    def list_user_ids(self, platform: Platform, tenant: str) -> Sequence[str]:
        """Returns the platform's user ids of all accounts in a tenant."""
        in_tenant = (identities.c.platform == platform.value, identities.c.tenant == tenant)
        return self._sql.execute(select(identities.c.external).where(*in_tenant)).scalars().all()

    def copy_with_user_id(self, identity: Identity, user: str) -> None:
        """Stores a copy of an account under a new user id that its platform has assigned.

        The old one stays.
        """
        copied_columns = [column for column in identities.c if column.name not in ("id", "external")]
        account = select(literal(user), *copied_columns).where(identities.c.id == identity.id)
        names = ["external", *(column.name for column in copied_columns)]
        self._sql.execute(insert(identities).from_select(names, account))

    def read_all(self) -> None:
        """Preloads all accounts for `of_member`, in case it is going to be called thousands of times."""
        self._sql.preload(_select_of_member, _select_all(), "member_id")

    def of_member(self, member_id: int) -> Sequence[Identity]:
        """Returns a member's accounts, the most recently used first."""
        return list(map(_read_account, self._sql.rows(_select_of_member, member_id=member_id)))

    def map_reachability(self, member_ids: Collection[int]) -> Mapping[int, bool]:
        """Returns, by member id, whether any of the member's accounts accepts private messages.

        Members who have no account, or only accounts that are given up, are missing.
        """
        is_reachable: dict[int, bool] = {}
        for row in self._sql.rows(_select_reachability, ids=tuple(member_ids)):
            is_reachable[row.member_id] = is_reachable.get(row.member_id, False) or not row.unreachable
        return is_reachable

    def list_members_in_chat(self, member_ids: Collection[int]) -> set[int]:
        """Returns the ids of those members who have a chat account that is not closed."""
        in_chat = is_in_parameter(identities.c.member_id, "ids"), is_open_chat_account()
        return {
            *self._sql.execute(select(identities.c.member_id).where(*in_chat), {"ids": member_ids}).scalars()
        }

    def list_without_name(self) -> Sequence[Identity]:
        """Returns the chat accounts whose user id still serves as their member's name."""
        is_named_by_id = (identities.c.member_id == members.c.id) & (identities.c.external == members.c.name)
        query = (
            select(identities)
            .join(members, is_named_by_id)
            .where(identities.c.platform != Platform.WEB.value)
        )
        return self._list(_read_account, query)

    def rename(self, identity: Identity, name: str) -> None:
        """Sets the name of an account and of its member. A name that the platform sends later replaces it."""
        People(self._sql).set(identity.member_id, name=name)
        self._sql.update(identities, identity.id, name=name)

    def move(self, identity_id: int, member_id: int) -> None:
        """Moves an account to another member, with the messages that were sent to it. Ballots do not move.

        The outbox sends only one message per key. The moved messages therefore get new keys, so that
        unanswered questions can be sent again to the previous member's other accounts.
        """
        account = self._sql.execute(select(identities).where(identities.c.id == identity_id)).one()
        sent_to_account = {
            "sent_to": account.member_id,
            "platform": account.platform,
            "tenant": account.tenant,
        }
        new_values = {"sent_to": member_id, "key": deliveries.c.key + f":moved:{member_id}"}
        self._sql.execute(update(deliveries).filter_by(**sent_to_account).values(new_values))
        self._sql.update(identities, identity_id, member_id=member_id)

    def set_tenant(self, identity: Identity, tenant: str) -> None:
        self._sql.insert_if_new(tenants, platform=identity.key.platform.value, key=tenant, name="")
        self._sql.update(identities, identity.id, tenant=tenant)

    def mark_unreachable(self, key: IdentityKey, reason: UnreachableReason | None) -> None:
        """Marks an account as unreachable until it is used again, and schedules a check with its platform.

        A `reason` of None removes the mark. An account that is marked as closed keeps that reason.
        """
        statement = update(identities).where(_has_key(key))
        if reason is None:
            self._sql.execute(statement.values(unreachable=None, closure=None))
        else:
            values = {"unreachable": reason.value, "closure": None, "check_at": self._sql.now}
            self._sql.execute(statement.where(is_account_open()).values(values))

    def get_with_status(self, key: IdentityKey) -> Identity | None:
        """Returns the account with its reachability, closure and contact, which `get` leaves out."""
        return self._first(_read_account, select(identities).where(_has_key(key)))

    def lock(self, key: IdentityKey) -> Identity | None:
        """Like `get_with_status`, but also locks the account until the transaction ends."""
        row = self._sql.lock_rows(select(identities).where(_has_key(key))).first()
        return None if row is None else _read_account(row)

    def close(self, key: IdentityKey) -> None:
        """Marks an account as closed by its platform.

        The secretaries have yet to say if its member has left.
        """
        values = {"unreachable": UnreachableReason.CLOSED.value, "closure": ClosureState.ASKED.value}
        self._sql.execute(update(identities).where(_has_key(key)).values(values))

    def give_up_closed(self, member_id: int) -> None:
        """Records that a member stays in the community without their closed accounts."""
        statement = update(identities).where(
            identities.c.member_id == member_id, ~is_account_open(), ~is_account_given_up()
        )
        self._sql.execute_write(statement.values(closure=ClosureState.GIVEN_UP.value))

    @cached_read
    def list_members_with_closed_account(self) -> frozenset[int]:
        """Returns the ids of the members who have a closed chat account that is not given up."""
        in_chat = identities.c.platform != Platform.WEB.value
        query = select(identities.c.member_id).where(in_chat, ~is_account_open(), ~is_account_given_up())
        return frozenset(self._sql.execute(query).scalars())

    def list_due_for_check(self, interval: timedelta, limit: int) -> Sequence[Identity]:
        """Returns the chat accounts whose platform should be asked now whether they are closed.

        Only people in the community are included. An account's first check is due once it has been unused for
        `interval`.
        """
        columns = identities.c
        now = self._sql.now
        is_first_check = columns.check_at.is_(None) & (columns.last_used_at <= now - interval)
        # A check that is more than two intervals ahead shows that the clock was set back.
        is_due = or_(is_first_check, columns.check_at <= now, columns.check_at > now + 2 * interval)
        in_chat = columns.platform != Platform.WEB.value
        query = select(identities).join(members, members.c.id == columns.member_id)
        query = query.where(is_due, in_chat, is_in_community()).order_by(
            columns.check_at.nulls_first(), columns.id
        )
        return self._list(_read_account, query.limit(limit))

    def plan_check(self, identity_id: int, at: datetime) -> None:
        """Sets when to ask the platform again whether the account is closed."""
        with self._sql.without_write_log():
            self._sql.update(identities, identity_id, check_at=at)


def _has_key(key: IdentityKey) -> ColumnElement[bool]:
    return and_(matches_connection(identities, (key.platform, key.tenant)), identities.c.external == key.user)


def _read_account(row: Any) -> Identity:  # noqa: ANN401 - a row
    key = IdentityKey(Platform(row.platform), row.tenant, row.external)
    unreachable = UnreachableReason(row.unreachable) if row.unreachable else None
    closure = ClosureState(row.closure) if row.closure and unreachable is UnreachableReason.CLOSED else None
    return Identity(row.id, key, row.member_id, unreachable, row.contact or "", closure)


def _select_identity() -> Select[Any]:
    account = matches_connection_parameters(identities), identities.c.external == bindparam("external")
    return select(identities.c.id, identities.c.member_id).where(*account)


def _select_by_user_id() -> Select[Any]:
    """Lists all tenants in the query, because the index has the tenant before the user id."""
    columns = identities.c
    all_tenants = select(tenants.c.key).where(tenants.c.platform == bindparam("platform"))
    account = (
        columns.platform == bindparam("platform"),
        columns.tenant.in_(all_tenants),
        columns.external == bindparam("user"),
    )
    return select(identities).where(*account).order_by(columns.id)


def _select_of_member() -> Select[Any]:
    return _select_all().where(identities.c.member_id == bindparam("member_id"))


def _select_reachability() -> Select[Any]:
    columns = identities.c
    is_chosen = is_in_parameter(columns.member_id, "ids")
    return select(columns.member_id, columns.unreachable).where(is_chosen, ~is_account_given_up())


def _select_all() -> Select[Any]:
    return select(identities).order_by(identities.c.last_used_at.desc(), identities.c.id.desc())


def _store_changes(sql: Sql, row: Any, conversation_key: ConversationKey, hints: Hints) -> bool:  # noqa: ANN401 - a row
    """Stores what a request changes in its account and conversation. Returns whether anything has changed.

    `row` comes from `_select_known_person`. Raises `NotIntroduced` if something has changed but the
    transaction is read-only.
    """
    account_changes = _compare_account(sql, row, conversation_key, hints)
    conversation_changes = _compare_conversation(row, conversation_key, hints)
    member_id = row.id
    conversation_id = row.conversation  # None if the conversation is not stored yet
    if not account_changes and not conversation_changes and conversation_id is not None:
        return False
    if sql.snapshot:
        raise NotIntroduced
    # Several requests can share one transaction, in which a row lock would not keep them apart. `claim` lets
    # only one of them change this member, and makes the others run again later.
    sql.claim("member", member_id)
    if conversation_id is None:
        conversation_id = _add_conversation(sql, conversation_key, hints)
    elif conversation_changes:
        sql.update(conversations, conversation_id, **conversation_changes)
        if row.parked:
            ChannelMessages(sql).restart_waiting(conversation_id)
    is_only_time = account_changes.keys() == {"last_used_at"}
    if conversation_key.personal:  # this is now the account's private chat
        account_changes["conversation_id"] = conversation_id
    if account_changes:
        # The prepared statement sets all of these columns, so the unchanged ones need their stored values.
        stored_values = {name: getattr(row, label) for name, label in _ACCOUNT_COLUMN_LABELS.items()}
        new_values = stored_values | account_changes
        # No card or reminder depends on the time of last use, so that alone stays out of the write log.
        with sql.without_write_log() if is_only_time else nullcontext():
            sql.run_prepared(_update_identity, identity=row.identity, **new_values)
    return True


_ACCOUNT_COLUMN_LABELS = {
    "last_used_at": "last_used_at",
    "conversation_id": "home",
    "zone": "used_zone",
    "locale": "used_locale",
    "unreachable": "unreachable",
    "name": "used_name",
    "mail": "used_mail",
    "contact": "contact",
}
"""The columns of an account that a request can change, with their labels in `_select_known_person`."""


def _update_identity() -> Update:
    new: Any = {name: bindparam(name) for name in _ACCOUNT_COLUMN_LABELS}
    return update(identities).where(identities.c.id == bindparam("identity")).values(new)


def _compare_account(sql: Sql, row: Any, conversation_key: ConversationKey, hints: Hints) -> dict[str, Any]:  # noqa: ANN401 - a row
    """Returns the new values of the account's columns that have changed.

    In `row`, `home` is the id of the account's private chat, and `conversation` that of the request's
    conversation. `used_…` is the account's profile at its last use.
    """
    changes: dict[str, Any] = {}
    if sql.now - row.last_used_at >= LAST_USE_PRECISION:
        changes["last_used_at"] = sql.now
    if conversation_key.personal and row.home != row.conversation:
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
    if _has_better_contact(row, conversation_key, hints):
        changes["contact"] = hints.contact
    return changes


def _has_better_contact(row: Any, conversation_key: ConversationKey, hints: Hints) -> bool:  # noqa: ANN401 - a row
    """Whether to store the request's `contact`, the messenger's note on how to open a private chat.

    It is only needed while the account has no private chat. A contact from another tenant's channel never
    replaces a stored one, because that tenant may have its own bot.
    """
    if row.home is not None or hints.contact in ("", row.contact):
        return False
    return not row.contact or conversation_key.tenant == row.own_tenant


def _read_earlier_hints(row: Any) -> Hints:  # noqa: ANN401 - a row
    """Returns the account's profile as it was stored before this request."""
    return Hints(row.used_name or "", row.used_locale, row.used_zone, row.used_mail or "")


def _compare_conversation(row: Any, conversation_key: ConversationKey, hints: Hints) -> dict[str, Any]:  # noqa: ANN401 - a row
    """Returns the new values of the conversation's columns that have changed.

    `row.place_zone` is the conversation's stored time zone. A private chat follows its user's zone, but a
    channel keeps that of the first person who wrote in it.
    """
    changes: dict[str, Any] = {}
    if row.conversation is None:
        return changes
    if hints.reference and hints.reference != row.reference:
        changes["reference"] = hints.reference
    if conversation_key.personal and hints.zone and hints.zone != row.place_zone:
        changes["zone"] = hints.zone
    # The conversation was marked as unreachable, but somebody has just written in it.
    if row.parked:
        changes["parked"] = ""
    return changes


def _add_conversation(sql: Sql, conversation_key: ConversationKey, hints: Hints) -> int:
    """Stores a new conversation and returns its id."""
    key = {
        "platform": conversation_key.platform.value,
        "tenant": conversation_key.tenant,
        "external": conversation_key.id,
    }
    sql.run_prepared(
        _upsert_conversation,
        **key,
        personal=conversation_key.personal,
        reference=hints.reference,
        zone=hints.zone,
        languages=[],
    )
    conversation_id: int = sql.row(_select_conversation_id, **key).id
    return conversation_id


_CONVERSATION_KEY_COLUMNS = ("platform", "tenant", "external")


def _upsert_conversation() -> Insert:
    """Adds a conversation. If another replica has just done so, it only updates the reference."""
    names = (*_CONVERSATION_KEY_COLUMNS, "personal", "reference", "zone", "languages")
    new = insert_into(conversations).values({name: bindparam(name) for name in names} | {"parked": ""})
    return new.on_conflict_do_update(
        index_elements=_CONVERSATION_KEY_COLUMNS, set_={"reference": new.excluded.reference}
    ).inline()


def _select_by_id() -> Select[Any]:
    return select(identities).where(identities.c.id == bindparam("id"))


def _select_conversation_id() -> Select[Any]:
    return select(conversations.c.id).where(
        *(conversations.c[name] == bindparam(name) for name in _CONVERSATION_KEY_COLUMNS)
    )


def _select_known_person() -> Select[Any]:
    """Selects an account with its member, its tenant, and the conversation in which it is writing.

    In the row, `id` is the member's, and `home` is the id of the account's private chat. `used_…` is the
    account's profile at its last use, and `place…` refers to the conversation. `conversation` is NULL if that
    is not stored yet.
    """
    is_account = and_(
        identities.c.platform == bindparam("platform"),
        identities.c.tenant == bindparam("tenant"),
        identities.c.external == bindparam("external"),
    )
    is_tenant = and_(tenants.c.platform == bindparam("platform"), tenants.c.key == bindparam("tenant"))
    is_conversation = and_(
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
            *select_view_columns(members.c.id),
        )
        .select_from(identities)
        .join(members, members.c.id == identities.c.member_id)
        .outerjoin(tenants, is_tenant)
        .outerjoin(conversations, is_conversation)
        .where(is_account)
    )

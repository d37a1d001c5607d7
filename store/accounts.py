"""Storing who used Plenary and where. Each request reads once, and writes only if something changed."""

from __future__ import annotations

from datetime import datetime, time, timedelta
from functools import cache
from typing import Any

from sqlalchemy import Insert, Select, Update, and_, bindparam, func, literal_column, select, update

from bot.domain.people.people import Hours, Member
from bot.domain.spelling import fold_text
from bot.ports.people import NotIntroduced
from bot.requests import ConversationKey, Hints
from store.schema.people import community_roles, conversations, identities, members, tenants
from store.statements.queries import insert_or
from store.statements.sql import Sql

SEARCHED = ("folded", "folded_mail", "added_at")


def with_roles(*more: Any) -> Select[Any]:  # noqa: ANN401 - SQL
    """Selects members with their community roles as one text, and `more` columns."""
    comma: Any = literal_column("','")  # SQLAlchemy would write a text into each statement before it is run
    roles = (
        select(func.aggregate_strings(community_roles.c.role, comma))
        .where(community_roles.c.member_id == members.c.id)
        .scalar_subquery()
    )
    own = (column for column in members.columns if column.name not in SEARCHED)
    return select(*own, roles.label("roles"), *more)


def new_member(name: str, language: str, zone: str, at: datetime, mail: str = "") -> dict[str, Any]:
    hours = Hours()
    return {
        "name": name,
        "folded": fold_text(name),
        "language": language,
        "zone": zone,
        "mail": mail,
        "folded_mail": fold_text(mail),
        "hours_start": minutes_of_day(hours.start),
        "hours_end": minutes_of_day(hours.end),
        "added_at": at,
    }


def minutes_of_day(at: time) -> int:
    return at.hour * 60 + at.minute


def member_of(row: Any) -> Member:  # noqa: ANN401 - a row
    return Member(
        row.id,
        row.name,
        row.language,
        row.zone,
        row.organisation_id,
        row.mail,
        _hours(row.hours_start, row.hours_end, row.weekends),
        row.away_until,
        frozenset(row.roles.split(",")) if row.roles else frozenset(),
        row.snoozed_until,
        frozenset(row.own.split(",")) if row.own else frozenset(),
        bool(row.wants_fewer),
    )


@cache
def _hours(start: int, end: int, weekends: bool | None) -> Hours:
    """Working hours; cached, because most members have the same."""
    return Hours(_time(start), _time(end), weekends is not False)


def _time(minutes: int) -> time:
    return time(*divmod(minutes, 60))


FRESH = timedelta(hours=1)
"""How exact the stored time of the last use is."""


def note_use(sql: Sql, row: Any, here: ConversationKey, hints: Hints) -> bool:  # noqa: ANN401 - a row of `known`
    """Stores that an identity was used now; returns whether anything had changed.

    Raises NotIntroduced if something changed but this transaction is read-only.
    """
    person = _person(sql, row, here, hints)
    place = _place(row, here, hints)
    if not person and not place and row.conversation is not None:
        return False
    if sql.snapshot:
        raise NotIntroduced
    sql.claim("member", row.id)
    conversation = row.conversation
    if conversation is None:
        conversation = _new_conversation(sql, here, hints)
    elif place:
        sql.update(conversations, conversation, **place)
    if here.personal:
        person["conversation_id"] = conversation
    if person:
        stored = {name: getattr(row, column) for name, column in _OWN.items()}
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
}
"""Columns of an identity, and their names in a row of `known`."""


def _update_identity() -> Update:
    new: Any = {name: bindparam(name) for name in _OWN}
    return update(identities).where(identities.c.id == bindparam("identity")).values(new)


def _person(sql: Sql, row: Any, here: ConversationKey, hints: Hints) -> dict[str, Any]:  # noqa: ANN401 - a row
    """What is new about the identity."""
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
    return changes


def earlier_hints(row: Any) -> Hints:  # noqa: ANN401 - a row of `known`
    return Hints(row.used_name or "", row.used_locale, row.used_zone, row.used_mail or "")


def _place(row: Any, here: ConversationKey, hints: Hints) -> dict[str, Any]:  # noqa: ANN401 - a row
    """What is new about the conversation. A channel keeps the time zone of its first writer."""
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


def _new_conversation(sql: Sql, here: ConversationKey, hints: Hints) -> int:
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


def _conversation_id() -> Select[Any]:
    return select(conversations.c.id).where(*(conversations.c[name] == bindparam(name) for name in _PLACE))


def known_person() -> Select[Any]:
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
        with_roles(
            identities.c.id.label("identity"),
            identities.c.last_used_at,
            identities.c.conversation_id.label("home"),
            identities.c.zone.label("used_zone"),
            identities.c.locale.label("used_locale"),
            identities.c.unreachable,
            identities.c.name.label("used_name"),
            identities.c.mail.label("used_mail"),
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

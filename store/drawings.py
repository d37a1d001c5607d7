"""What each sent message shows, what it was drawn from, and when to draw it again.

A drawing stores the tables that its card has read, and when the clock will change it. Every transaction
notes the tables that it has written. So no command has to know which messages it makes outdated.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from datetime import datetime, timedelta
from functools import lru_cache, partial
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Insert,
    Select,
    Update,
    bindparam,
    case,
    exists,
    func,
    literal,
    null,
    or_,
    select,
    type_coerce,
    update,
)

from bot.domain.keys import Key, join_key, split_key
from bot.domain.people.people import Platform
from bot.domain.prompts.prompts import Prompt
from bot.ports import EMAIL_TENANT
from bot.ports.outgoing import PostedSlot, Rendering, RerenderResult, SentMessage, ShownContent
from store.deliveries import read_prompt
from store.messages import NUMBER
from store.schema.outgoing import SENT, SUSPECT, UNKNOWN, deliveries, drawings, slots, writes
from store.schema.people import conversations
from store.schema.types import MICROSECOND, Id, Instant
from store.statements.queries import among, insert_or, update_row
from store.statements.sql import Source
from store.statements.subject import Subject

RECENT = timedelta(days=60)
"""For this time after its deadline and its last edit, a message follows every change."""
DAILY = timedelta(days=1)
"""In that time, a card is drawn so often if it is unknown when the clock changes it."""
LEASE = timedelta(minutes=1)
MOST_SOURCES = 50
"""If more have changed at once, their whole tables count as changed. This keeps the statement short."""
JUST_BEFORE = timedelta(minutes=10)
SOONEST = timedelta(seconds=1)
"""A card that is drawn at the very instant of a deadline may only change after it."""

# Renderings are checked in the order of their due times. A head start lets some pass those that already wait.
FIRST, EARLY, LATE = timedelta(days=-1), timedelta(minutes=-10), timedelta(minutes=5)

TAKING_BACK = frozenset(
    {"edited", "ended", "final", "forgotten", "hidden", "left", "restored", "unlinked", "withdrawn"}
)
"""An event with one of these words in its kind reaches messages of any age."""
ANY_AGE = "any-age"
INBOX = "inbox"
"""A prompt was planned or sent. This can change other messages about its subject, or to its reader."""
_ALWAYS = frozenset({"community", "erasures"})
"""Sources of every card. A transaction reads the community only once, and a name can be anywhere."""


def forget_digests() -> Update:
    """Takes whatever is drawn next for what each message shows."""
    return update(drawings).values(digest=UNKNOWN, sources="")


class Renderings(Subject):
    # What a change is about. This decides only which messages come first, and whether old ones are included.

    def note_event(self, kind: str, subject: str) -> None:
        self._sql.subjects.add(subject)
        if not TAKING_BACK.isdisjoint(kind.split("-")):
            self._sql.subjects.add(ANY_AGE)

    def note_actor(self, member_id: int) -> None:
        self._sql.subjects.add(Key.MEMBER.of(member_id))

    def note_told(self, subject_id: int) -> None:
        """Notes that people get a message about something, which other messages about it may show."""
        self._sql.subjects.add(join_key(INBOX, subject_id))
        self._sql.written.add(INBOX)

    # What was sent. A new message is checked at once, because the facts may have changed on its way.

    def note_slot(self, slot_id: int, key: str, shown: ShownContent, drawn_at: datetime) -> None:
        self._note(_note_slot, shown, drawn_at, slot=slot_id, subject=_read_number(key))

    def note_prompt(self, prompt: Prompt, shown: ShownContent, drawn_at: datetime, *, is_old: bool) -> None:
        """An old message follows only its own subject, the clock, and what is taken back."""
        until = self._sql.now if is_old else max(prompt.deadline, self._sql.now) + RECENT
        self._note(_note_prompt, shown, drawn_at, key=prompt.key, subject=prompt.subject_id, until=until)
        self.note_actor(prompt.member_id or 0)
        self._sql.written.add(INBOX)

    def _note(
        self, build: Callable[[], Insert], shown: ShownContent, drawn_at: datetime, **values: object
    ) -> None:
        now = self._sql.now
        values = {"until": now + RECENT, "drawn": drawn_at, "since": drawn_at - JUST_BEFORE, **values}
        self._sql.run(build, shows=shown.digest, says=shown.text_json, now=now, **values)

    def adopt(self, besides: Collection[str]) -> None:
        """Adds the messages that an earlier version has sent, except prompts of some kinds."""
        new = {"digest": UNKNOWN, "words": "", "sources": "", "due_at": self._sql.now + LATE}
        posted = select(slots).where(
            slots.c.reference != "", ~exists().where(drawings.c.slot_id == slots.c.id)
        )
        rows = [
            {"slot_id": row.id, "subject_id": _read_number(row.key), "recent_until": row.next_at + RECENT}
            for row in self._sql.execute(posted)
        ]
        if rows:
            self._sql.execute(insert_or(drawings).values(new).on_conflict_do_nothing(), rows)
        row = deliveries.c
        recent_until = type_coerce(row.deadline, Id) + RECENT // MICROSECOND
        constants = (literal(value, drawings.c[name].type) for name, value in new.items())
        sent = select(row.id, row.subject_id, recent_until, *constants).where(
            SENT,
            row.reference != "",
            row.tenant != EMAIL_TENANT,
            row.sent_to.is_not(None),
            row.kind.not_in(besides),
        )
        sent = sent.where(~exists().where(drawings.c.delivery_id == row.id))
        added = insert_or(drawings).from_select(["delivery_id", "subject_id", "recent_until", *new], sent)
        self._sql.execute(added.on_conflict_do_nothing())
        unknown = update(drawings).where(drawings.c.digest == UNKNOWN, drawings.c.due_at.is_(None))
        self._sql.execute(unknown.values(due_at=new["due_at"]))

    def get_words(self, prompt: Prompt) -> str:
        """The text with which a prompt was sent, if it reports a moment."""
        row = self._sql.row(_words, key=prompt.key)
        return row.words if row else ""

    # Checking

    def has_work(self) -> bool:
        return bool(self._sql.row(_work, now=self._sql.now).has_work)

    def mark_outdated(self, sources: set[str], subjects: set[str]) -> None:
        """Makes the drawings due that have read these tables."""
        people = {key for key in subjects if split_key(key)[0] == Key.MEMBER}
        numbers = {*map(_read_number, subjects - people)} - {0}
        about = {"numbers": numbers, "members": {*map(_read_number, people)}}
        if len(sources) > MOST_SOURCES:
            sources = {name.partition(":")[0] for name in sources}
        mark = _mark(frozenset(sources), any_age=ANY_AGE in subjects)
        self._sql.execute(mark, {**about, **self._name_due_times()})

    def _name_due_times(self) -> dict[str, datetime]:
        now = self._sql.now
        return {"first": now + FIRST, "early": now + EARLY, "now": now, "late": now + LATE}

    def claim(self, limit: int) -> Sequence[Rendering]:
        """The most urgent drawings. Until they are settled, every change makes them due again."""
        self._sql.run(_wake, **self._name_due_times())
        rows = self._sql.rows(_due, limit=limit)
        if rows:
            now = self._sql.now
            self._sql.run(_lease, claimed=[row.drawing for row in rows], now=now, until=now + LEASE)
        return [_read_drawing(row, self._sql.now) for row in rows]

    def trace(
        self, claimed: Sequence[Rendering], draw: Callable[[Rendering], ShownContent | None]
    ) -> list[RerenderResult]:
        """What each drawing would show now, and what that depends on."""
        now = self._sql.watch_clock()
        checked = []
        for drawing in claimed:
            shown, sources = self._sql.trace(partial(draw, drawing))
            tables = _ALWAYS | {source for source in sources if isinstance(source, str)}
            checked.append(RerenderResult(drawing, shown, tables, _find_wake(drawing, sources, now)))
        return checked

    def settle(self, checked: Sequence[RerenderResult]) -> None:
        """Stores the sources of drawings, and when the clock may change them next."""
        rows = [
            {"drawing": one.rendering.id, "read": join_names(one.sources), "wake": one.wake_at}
            for one in checked
        ]
        self._sql.run_each(_settle, rows)

    def replace(self, drawing: Rendering, shown: ShownContent) -> bool:
        """Stores another digest. False if a sender or another replica has done so since the claim."""
        unchanged = update_row(drawings, drawing.id).where(drawings.c.digest == drawing.digest)
        words = func.coalesce(func.nullif(drawings.c.words, ""), shown.text_json)
        return bool(self._sql.change(unchanged.values(digest=shown.digest, words=words)))


def join_names(names: Collection[str]) -> str:
    """With a space on both sides of each name, so that a query can find whole names."""
    return f" {' '.join(sorted(names))} "


def _read_number(key: str) -> int:
    number = split_key(key)[1]
    return int(number) if number.isdecimal() and len(number) < 18 else 0


@lru_cache(256)
def _mark(sources: frozenset[str], *, any_age: bool) -> Update:
    """Numbers are compared without their kinds. A message about call 12 may come early because of vote 12."""
    row = drawings.c
    is_about = among(row.subject_id, "numbers")
    theirs = select(deliveries.c.id).where(among(deliveries.c.sent_to, "members"))
    is_theirs = row.delivery_id.in_(theirs)
    is_shared = row.slot_id.is_not(None)
    is_taken_back = literal(any_age)
    first, early, now, late = (bindparam(name, type_=Instant) for name in ("first", "early", "now", "late"))
    due_at = case(
        (is_about & (is_shared | is_theirs), first),
        (is_about | is_shared, early),
        (is_taken_back | is_theirs, now),
        else_=late,
    )
    is_concerned = or_(
        _reads(sources - {INBOX}),
        _reads([deliveries.name] if INBOX in sources else []) & (is_theirs | is_about),
    )
    is_watched = () if any_age else (is_about | (row.recent_until > now),)
    is_suspect = (row.digest == UNKNOWN) & (is_about | is_taken_back)
    sooner = or_(row.due_at.is_(None), row.due_at > due_at)
    marked = update(drawings).where(*is_watched, sooner | is_suspect, (row.sources == "") | is_concerned)
    return marked.values(due_at=due_at, digest=case((is_suspect, SUSPECT), else_=row.digest))


def _reads(written: Collection[str]) -> ColumnElement[bool]:
    """A change of a table concerns all its parts, and a change of a part concerns the whole table."""
    patterns = set()
    for name in written:
        table, _, part = name.partition(":")
        patterns |= {f" {table} ", f" {name} " if part else f" {table}:"}
    return or_(literal(False), *map(drawings.c.sources.contains, sorted(patterns)))


def _find_wake(drawing: Rendering, sources: Collection[Source], now: datetime) -> datetime | None:
    """When the clock may change a card next."""
    spans = [max(source, SOONEST) for source in sources if isinstance(source, timedelta)]
    if None in sources and now < drawing.recent_until:
        spans.append(DAILY)
    return now + min(spans) if spans else None


def _read_drawing(row: Any, now: datetime) -> Rendering:  # noqa: ANN401 - a row
    of: PostedSlot | SentMessage
    if row.slot_id:
        of = PostedSlot(row.slot_id, row.slot_key, tuple(row.languages))
    else:
        connection = Platform(row.platform), row.tenant
        of = SentMessage(row.number, row.sent_to, row.reference, connection, (read_prompt(row),))
    return Rendering(row.drawing, of, row.digest, row.checked_by <= now, row.recent_until)


def _note_slot() -> Insert:
    return _insert_sent("slot_id", slots.c.id, slots.c.id == bindparam("slot"))


def _note_prompt() -> Insert:
    is_sent = (
        deliveries.c.key == bindparam("key"),
        deliveries.c.sent_to.is_not(None),
        deliveries.c.reference != "",
    )
    return _insert_sent("delivery_id", deliveries.c.id, *is_sent)


def _insert_sent(name: str, row_id: ColumnElement[int], *which: ColumnElement[bool]) -> Insert:
    """Adds nothing if the message was deleted on its way. The first words of a message stay.

    An edit is not checked again if its last check came just before it was drawn. Otherwise two replicas that
    draw it differently would correct each other for ever.
    """
    given = {
        "subject_id": "subject",
        "digest": "shows",
        "words": "says",
        "recent_until": "until",
        "due_at": "now",
    }
    values = (bindparam(parameter, type_=drawings.c[column].type) for column, parameter in given.items())
    sent = select(row_id, literal(""), *values).where(*which)
    added = insert_or(drawings).from_select([name, "sources", *given], sent)
    again = {column: added.excluded[column] for column in ("digest", "recent_until")}
    drawn_at = bindparam("drawn", type_=Instant)
    is_checked = drawings.c.checked_at.between(bindparam("since", type_=Instant), drawn_at)
    due_at = case((is_checked, drawings.c.due_at), else_=added.excluded.due_at)
    return added.on_conflict_do_update(index_elements=[name], set_={**again, "due_at": due_at})


def _words() -> Select[Any]:
    return select(drawings.c.words).join(deliveries).where(deliveries.c.key == bindparam("key"))


def _work() -> Select[Any]:
    row = drawings.c
    is_due = exists().where(row.due_at.is_not(None)), exists().where(row.wake_at <= bindparam("now"))
    return select(or_(exists(select(writes.c.id)), *is_due).label("has_work"))


def _wake() -> Update:
    row = drawings.c
    early, late = (bindparam(name, type_=Instant) for name in ("early", "late"))
    due_at = func.coalesce(row.due_at, case((row.slot_id.is_not(None), early), else_=late))
    return update(drawings).where(row.wake_at <= bindparam("now")).values(due_at=due_at, wake_at=null())


def _due() -> Select[Any]:
    row = drawings.c
    own = row.id.label("drawing"), row.slot_id, row.digest, row.recent_until, row.due_at.label("checked_by")
    of = deliveries, NUMBER.label("number"), slots.c.key.label("slot_key"), conversations.c.languages
    joined = drawings.outerjoin(deliveries).outerjoin(slots).outerjoin(conversations)
    due = select(*own, *of).select_from(joined).where(row.due_at.is_not(None))
    first = due.order_by(row.due_at, row.id.desc()).limit(bindparam("limit"))
    return first.with_for_update(skip_locked=True, of=drawings)


def _lease() -> Update:
    claimed = update(drawings).where(among(drawings.c.id, "claimed"))
    return claimed.values(due_at=null(), sources="", wake_at=bindparam("until"), checked_at=bindparam("now"))


def _settle() -> Update:
    checked = update(drawings).where(drawings.c.id == bindparam("drawing"))
    return checked.values(sources=bindparam("read"), wake_at=bindparam("wake"))

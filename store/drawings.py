"""Tracks what each sent message shows and depends on, so that outdated messages are rendered again.

Each posted channel message (a slot) and each sent private message (a prompt) has a row in the table
`drawings`. The code calls that row a rendering. It has:

- `digest`, the hash of the card. A different digest means that the message must be edited.
- `words`, the card's first text, but only if the card describes one moment and its text must not change.
- `sources`, the tables that the card has read. A source can also be a part of a table, as "table:part".
- `subject_id`, the id of what the message is about, such as 12 for "vote:12".
- `due_at`, which is set while the message may be outdated and has to be checked.
- `wake_at`, when the passing of time may change the card.
- `recent_until`, the time until which any change of a source causes a check. After that the message is old,
  and only changes about its own subject, retractions and the clock do.

Every transaction adds the tables that it has written, and the keys of what it was about, to the write log. So
no command has to know which messages it makes outdated.

`mark_outdated` gives the affected renderings a `due_at`. The redrawer then calls `claim`, `render_and_trace`
and `save_results`, and `replace_digest` for each card that has changed.
"""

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
from store.messages import MESSAGE_NUMBER
from store.schema.outgoing import IS_SENT, SUSPECT_DIGEST, UNKNOWN_DIGEST, deliveries, drawings, slots, writes
from store.schema.people import conversations
from store.schema.types import MICROSECOND, Id, Instant
from store.statements.queries import insert_into, is_in_parameter, update_row
from store.statements.sql import Source
from store.statements.subject import Subject

RECENT_PERIOD = timedelta(days=60)
"""How long a message stays recent after it was last sent or edited.

If its deadline is later, the period begins at the deadline.
"""
FALLBACK_CHECK_INTERVAL = timedelta(days=1)
"""How often a recent card is rendered if it depends on the time, but it is unknown when it changes."""
LEASE_DURATION = timedelta(minutes=1)
"""A claimed rendering becomes due again after this time, unless its result is saved."""
MAX_CHANGED_SOURCES = 50
"""If more sources change at once, whole tables count as changed instead of their parts ("table:part").

This keeps the statement short.
"""
RECHECK_WINDOW = timedelta(minutes=10)
"""An edited message is not checked again if it was checked within this time before the edit was rendered.

`_upsert_rendering` gives the reason.
"""
MIN_WAKE_DELAY = timedelta(seconds=1)
"""A card that is rendered at the very instant of a deadline may only change just after it."""

# Renderings are checked in the order of `due_at`, so that time serves as a priority. These offsets are added
# to the current time, and a negative one lets a rendering overtake those that are already waiting.
FIRST_OFFSET = timedelta(days=-1)
EARLY_OFFSET = timedelta(minutes=-10)
LATE_OFFSET = timedelta(minutes=5)

RETRACTION_WORDS = frozenset(
    {"edited", "ended", "final", "forgotten", "hidden", "left", "restored", "unlinked", "withdrawn"}
)
"""An event with one of these words in its kind may retract something, so it affects messages of any age."""
ANY_AGE_MARKER = "any-age"
"""A marker that is added to a transaction's subjects in the write log.

It is added if one of the transaction's events has a word of `RETRACTION_WORDS`, or if it removes a file.
"""
INBOX_SOURCE = "inbox"
"""Logged like a table's name when a prompt is planned or sent.

That can change other messages about the same subject, or to the same reader.
"""
_IMPLICIT_SOURCES = frozenset({"community", "erasures"})
"""Sources of every card, even if it has not read them.

A transaction reads the community only once, and an erased name can be in any card.
"""


def build_digest_reset() -> Update:
    """Returns a statement that makes all digests unknown, which is run after a migration.

    The next rendering of each message is then accepted as what it shows, so that a new wording causes no
    edit.
    """
    return update(drawings).values(digest=UNKNOWN_DIGEST, sources="")


class Renderings(Subject):
    # Recording what a change is about. This only decides which messages are checked first, and whether old
    # ones are included.

    def note_event(self, kind: str, subject: str) -> None:
        """Records that the transaction has logged an event about `subject`, a key such as "vote:12"."""
        self._sql.subjects.add(subject)
        if not RETRACTION_WORDS.isdisjoint(kind.split("-")):
            self.note_retraction()

    def note_retraction(self) -> None:
        """Records that the transaction takes something back, so that messages of any age are checked."""
        self._sql.subjects.add(ANY_AGE_MARKER)

    def note_actor(self, member_id: int) -> None:
        """Records that the transaction concerns this member, so that their messages are checked sooner."""
        self._sql.subjects.add(Key.MEMBER.of(member_id))

    def note_notification(self, subject_id: int) -> None:
        """Records that people get a message about a subject, which other messages about it may show."""
        self._sql.subjects.add(join_key(INBOX_SOURCE, subject_id))
        self._sql.written_tables.add(INBOX_SOURCE)

    # Recording what was sent. A new message is checked at once, because the facts may have changed while it
    # was being sent.

    def record_sent_slot(self, slot_id: int, key: str, shown: ShownContent, rendered_at: datetime) -> None:
        """Stores what a channel message shows after it was posted or edited."""
        self._record_sent(_upsert_for_slot, shown, rendered_at, slot=slot_id, subject=_parse_id(key))

    def record_sent_prompt(
        self, prompt: Prompt, shown: ShownContent, rendered_at: datetime, *, is_old: bool
    ) -> None:
        """Stores what a prompt shows after it was sent or edited.

        With `is_old`, it does not count as recent. It then follows only its own subject, the clock and
        retractions.
        """
        recent_until = self._sql.now if is_old else max(prompt.deadline, self._sql.now) + RECENT_PERIOD
        self._record_sent(
            _upsert_for_prompt,
            shown,
            rendered_at,
            key=prompt.key,
            subject=prompt.subject_id,
            until=recent_until,
        )
        self.note_actor(prompt.member_id or 0)
        self._sql.written_tables.add(INBOX_SOURCE)

    def _record_sent(
        self, build: Callable[[], Insert], shown: ShownContent, rendered_at: datetime, **values: object
    ) -> None:
        """Runs an upsert from `_upsert_rendering`.

        `values` are further parameters, and may override `until`.
        """
        now = self._sql.now
        values = {
            "until": now + RECENT_PERIOD,
            "drawn": rendered_at,
            "since": rendered_at - RECHECK_WINDOW,
            **values,
        }
        self._sql.run_prepared(build, shows=shown.digest, says=shown.text_json, now=now, **values)

    def track_older_messages(self, except_kinds: Collection[str]) -> None:
        """Adds renderings, with an unknown digest, for the messages that an earlier release has sent.

        All renderings with an unknown digest then become due.
        """
        due_at = self._sql.now + LATE_OFFSET
        defaults = {"digest": UNKNOWN_DIGEST, "words": "", "sources": "", "due_at": due_at}
        self._track_older_slots(defaults)
        self._track_older_prompts(defaults, except_kinds)
        update_unknown = update(drawings).where(
            drawings.c.digest == UNKNOWN_DIGEST, drawings.c.due_at.is_(None)
        )
        self._sql.execute(update_unknown.values(due_at=due_at))

    def _track_older_slots(self, defaults: dict[str, Any]) -> None:
        """Adds a rendering with these column values for each posted channel message that has none."""
        untracked_slots = select(slots).where(
            slots.c.reference != "", ~exists().where(drawings.c.slot_id == slots.c.id)
        )
        rows = [
            {"slot_id": row.id, "subject_id": _parse_id(row.key), "recent_until": row.next_at + RECENT_PERIOD}
            for row in self._sql.execute(untracked_slots)
        ]
        if rows:
            self._sql.execute(insert_into(drawings).values(defaults).on_conflict_do_nothing(), rows)

    def _track_older_prompts(self, defaults: dict[str, Any], except_kinds: Collection[str]) -> None:
        """Adds a rendering with these column values for each prompt that was sent in chat and has none."""
        columns = deliveries.c
        # Times are stored as microseconds.
        recent_until = type_coerce(columns.deadline, Id) + RECENT_PERIOD // MICROSECOND
        constants = (literal(value, drawings.c[name].type) for name, value in defaults.items())
        sent_prompts = select(columns.id, columns.subject_id, recent_until, *constants).where(
            IS_SENT,
            columns.reference != "",
            columns.tenant != EMAIL_TENANT,
            columns.sent_to.is_not(None),
            columns.kind.not_in(except_kinds),
        )
        untracked_prompts = sent_prompts.where(~exists().where(drawings.c.delivery_id == columns.id))
        statement = insert_into(drawings).from_select(
            ["delivery_id", "subject_id", "recent_until", *defaults], untracked_prompts
        )
        self._sql.execute(statement.on_conflict_do_nothing())

    def get_sent_text(self, prompt: Prompt) -> str:
        """Returns the text with which a prompt was sent, as JSON, or "".

        It is only stored for a card that describes one moment, whose text must not change later.
        """
        row = self._sql.row(_select_sent_text, key=prompt.key)
        return row.words if row else ""

    # Checking

    def has_work(self) -> bool:
        """Whether the write log has entries, or any rendering is due to be checked."""
        return bool(self._sql.row(_select_has_work, now=self._sql.now).has_work)

    def mark_outdated(self, sources: set[str], subjects: set[str]) -> None:
        """Makes the renderings due that have read one of the changed `sources`.

        `subjects` are the keys of what the changes were about, such as "vote:12".
        """
        member_keys = {key for key in subjects if split_key(key)[0] == Key.MEMBER}
        subject_ids = {*map(_parse_id, subjects - member_keys)} - {0}  # 0 comes from keys without an id
        parameters = {"numbers": subject_ids, "members": {*map(_parse_id, member_keys)}}
        if len(sources) > MAX_CHANGED_SOURCES:
            sources = {name.partition(":")[0] for name in sources}
        statement = _build_mark_outdated(frozenset(sources), any_age=ANY_AGE_MARKER in subjects)
        self._sql.execute(statement, {**parameters, **self._build_due_times()})

    def _build_due_times(self) -> dict[str, datetime]:
        """Returns the due time for each priority, as parameters of a statement."""
        now = self._sql.now
        return {
            "first": now + FIRST_OFFSET,
            "early": now + EARLY_OFFSET,
            "now": now,
            "late": now + LATE_OFFSET,
        }

    def claim(self, limit: int) -> Sequence[Rendering]:
        """Leases the most urgent renderings.

        It empties their sources, so until `save_results` stores new ones, any change makes them due again.
        """
        self._sql.run_prepared(_wake_renderings, **self._build_due_times())
        rows = self._sql.rows(_select_due, limit=limit)
        if rows:
            now = self._sql.now
            self._sql.run_prepared(
                _lease_renderings, claimed=[row.drawing for row in rows], now=now, until=now + LEASE_DURATION
            )
        return [_read_rendering(row, self._sql.now) for row in rows]

    def render_and_trace(
        self, claimed: Sequence[Rendering], render: Callable[[Rendering], ShownContent | None]
    ) -> list[RerenderResult]:
        """Calls `render` for each rendering. Returns what it would show now, and what that depends on."""
        # From here on, `trace` reports how a card depends on the time, as well as the tables that it reads.
        now = self._sql.watch_clock()
        results = []
        for rendering in claimed:
            content, sources = self._sql.trace(partial(render, rendering))
            tables = _IMPLICIT_SOURCES | {source for source in sources if isinstance(source, str)}
            results.append(
                RerenderResult(rendering, content, tables, _find_wake_time(rendering, sources, now))
            )
        return results

    def save_results(self, results: Sequence[RerenderResult]) -> None:
        """Stores the sources of each rendering, and when the passing of time may change it next."""
        rows = [
            {"drawing": result.rendering.id, "read": join_names(result.sources), "wake": result.wake_at}
            for result in results
        ]
        self._sql.run_prepared_many(_update_sources, rows)

    def replace_digest(self, rendering: Rendering, shown: ShownContent) -> bool:
        """Stores a new digest. Returns False if a sender or another replica has done so since the claim."""
        statement = update_row(drawings, rendering.id).where(drawings.c.digest == rendering.digest)
        first_text = func.coalesce(func.nullif(drawings.c.words, ""), shown.text_json)
        return bool(self._sql.execute_write(statement.values(digest=shown.digest, words=first_text)))


def join_names(names: Collection[str]) -> str:
    """Joins names with a space on both sides of each, so that a query can search for whole names."""
    return f" {' '.join(sorted(names))} "


def _parse_id(key: str) -> int:
    """Returns the id in a key such as "vote:12", or 0 if it has none that fits into a column."""
    number = split_key(key)[1]
    return int(number) if number.isdecimal() and len(number) < 18 else 0


@lru_cache(256)
def _build_mark_outdated(sources: frozenset[str], *, any_age: bool) -> Update:
    """Builds the statement of `mark_outdated`, which gives each affected rendering a due time by priority.

    `any_age` says that the changes include a retraction. The priorities are:

    - first: messages about a changed subject that are in a channel, or to a member whom the changes concern.
    - early: other messages about that subject, and other channel messages.
    - now: other messages to such a member, or all the rest after a retraction.
    - late: the rest.

    Ids are compared without their kinds, so a message about call 12 may be checked early because of vote 12.
    """
    columns = drawings.c
    # The parameters `numbers` and `members` are the ids of the things and people that the changes are about.
    is_about_subject = is_in_parameter(columns.subject_id, "numbers")
    member_deliveries = select(deliveries.c.id).where(is_in_parameter(deliveries.c.sent_to, "members"))
    is_to_member = columns.delivery_id.in_(member_deliveries)
    is_in_channel = columns.slot_id.is_not(None)
    is_retraction = literal(any_age)
    first, early, now, late = (bindparam(name, type_=Instant) for name in ("first", "early", "now", "late"))
    due_at = case(
        (is_about_subject & (is_in_channel | is_to_member), first),
        (is_about_subject | is_in_channel, early),
        (is_retraction | is_to_member, now),
        else_=late,
    )
    # `INBOX_SOURCE` counts as a change of `deliveries`, but only for the same reader or subject.
    inbox_tables = [deliveries.name] if INBOX_SOURCE in sources else []
    has_read_change = or_(
        _has_read(sources - {INBOX_SOURCE}), _has_read(inbox_tables) & (is_to_member | is_about_subject)
    )
    # An old message follows only changes about its own subject, and retractions.
    age_conditions = () if any_age else (is_about_subject | (columns.recent_until > now),)
    # If a digest is unknown, the redrawer assumes that the message is up to date. That is unsafe after a
    # change about its subject or a retraction. It then gets `SUSPECT_DIGEST`, which differs from every real
    # digest, so that the message is edited.
    is_suspect = (columns.digest == UNKNOWN_DIGEST) & (is_about_subject | is_retraction)
    is_sooner = or_(columns.due_at.is_(None), columns.due_at > due_at)
    # Empty sources are not known yet, so any change may affect the message.
    is_affected = (columns.sources == "") | has_read_change
    statement = update(drawings).where(*age_conditions, is_sooner | is_suspect, is_affected)
    new_digest = case((is_suspect, SUSPECT_DIGEST), else_=columns.digest)
    return statement.values(due_at=due_at, digest=new_digest)


def _has_read(written: Collection[str]) -> ColumnElement[bool]:
    """Returns the SQL condition that a rendering has read one of the `written` sources.

    A source is "table" or "table:part". A change of a table affects the readers of all its parts, and a
    change of a part affects the readers of that part and of the whole table.
    """
    patterns = set()  # `join_names` has put a space on both sides of each stored source
    for name in written:
        table, _, part = name.partition(":")
        patterns.add(f" {table} ")
        if part:
            patterns.add(f" {name} ")
        else:
            patterns.add(f" {table}:")
    return or_(literal(False), *map(drawings.c.sources.contains, sorted(patterns)))


def _find_wake_time(rendering: Rendering, sources: Collection[Source], now: datetime) -> datetime | None:
    """Returns when the passing of time may change a card next, or None if it need not be checked for that.

    Among the `sources`, a timedelta is the time until a change, and None is a change at an unknown time.
    """
    spans = [max(source, MIN_WAKE_DELAY) for source in sources if isinstance(source, timedelta)]
    if None in sources and now < rendering.recent_until:
        spans.append(FALLBACK_CHECK_INTERVAL)
    return now + min(spans) if spans else None


def _read_rendering(row: Any, now: datetime) -> Rendering:  # noqa: ANN401 - a row
    message: PostedSlot | SentMessage
    if row.slot_id:
        message = PostedSlot(row.slot_id, row.conversation_id, row.slot_key, tuple(row.languages))
    else:
        connection = Platform(row.platform), row.tenant
        message = SentMessage(row.number, row.sent_to, row.reference, connection, (read_prompt(row),))
    # `checked_by` is the rendering's `due_at`. Only `LATE_OFFSET`, the lowest priority, puts it in the
    # future.
    is_urgent = row.checked_by <= now
    return Rendering(row.drawing, message, row.digest, is_urgent, row.recent_until)


def _upsert_for_slot() -> Insert:
    return _upsert_rendering("slot_id", slots.c.id, slots.c.id == bindparam("slot"))


def _upsert_for_prompt() -> Insert:
    is_sent = (
        deliveries.c.key == bindparam("key"),
        deliveries.c.sent_to.is_not(None),
        deliveries.c.reference != "",
    )
    return _upsert_rendering("delivery_id", deliveries.c.id, *is_sent)


def _upsert_rendering(id_column: str, row_id: ColumnElement[int], *conditions: ColumnElement[bool]) -> Insert:
    """Builds the upsert of the rendering for the slot or delivery that `conditions` select.

    It adds nothing if the message was deleted while it was being sent. The text that was stored first stays.

    Sending normally makes the rendering due at once. It does not if the rendering was checked within
    `RECHECK_WINDOW` before this edit was rendered, which is between the parameters `since` and `drawn`.
    Otherwise two replicas that render the card differently would correct each other for ever.
    """
    parameter_by_column = {
        "subject_id": "subject",
        "digest": "shows",
        "words": "says",
        "recent_until": "until",
        "due_at": "now",
    }
    values = (
        bindparam(parameter, type_=drawings.c[column].type)
        for column, parameter in parameter_by_column.items()
    )
    new_row = select(row_id, literal(""), *values).where(*conditions)
    statement = insert_into(drawings).from_select([id_column, "sources", *parameter_by_column], new_row)
    new_values = {column: statement.excluded[column] for column in ("digest", "recent_until")}
    rendered_at = bindparam("drawn", type_=Instant)
    is_checked = drawings.c.checked_at.between(bindparam("since", type_=Instant), rendered_at)
    due_at = case((is_checked, drawings.c.due_at), else_=statement.excluded.due_at)
    return statement.on_conflict_do_update(index_elements=[id_column], set_={**new_values, "due_at": due_at})


def _select_sent_text() -> Select[Any]:
    return select(drawings.c.words).join(deliveries).where(deliveries.c.key == bindparam("key"))


def _select_has_work() -> Select[Any]:
    columns = drawings.c
    is_due = exists().where(columns.due_at.is_not(None)), exists().where(columns.wake_at <= bindparam("now"))
    return select(or_(exists(select(writes.c.id)), *is_due).label("has_work"))


def _wake_renderings() -> Update:
    """Makes the renderings due whose `wake_at` has passed, channel messages first."""
    columns = drawings.c
    early, late = (bindparam(name, type_=Instant) for name in ("early", "late"))
    due_at = func.coalesce(columns.due_at, case((columns.slot_id.is_not(None), early), else_=late))
    return update(drawings).where(columns.wake_at <= bindparam("now")).values(due_at=due_at, wake_at=null())


def _select_due() -> Select[Any]:
    columns = drawings.c
    rendering_columns = (
        columns.id.label("drawing"),
        columns.slot_id,
        columns.digest,
        columns.recent_until,
        columns.due_at.label("checked_by"),
    )
    message_columns = (
        deliveries,
        MESSAGE_NUMBER.label("number"),
        slots.c.key.label("slot_key"),
        slots.c.conversation_id,
        conversations.c.languages,
    )
    joined = drawings.outerjoin(deliveries).outerjoin(slots).outerjoin(conversations)
    due = select(*rendering_columns, *message_columns).select_from(joined).where(columns.due_at.is_not(None))
    query = due.order_by(columns.due_at, columns.id.desc()).limit(bindparam("limit"))
    return query.with_for_update(skip_locked=True, of=drawings)


def _lease_renderings() -> Update:
    """Takes the claimed renderings out of the queue.

    `wake_at` brings them back if no result is saved in time.
    """
    statement = update(drawings).where(is_in_parameter(drawings.c.id, "claimed"))
    return statement.values(
        due_at=null(), sources="", wake_at=bindparam("until"), checked_at=bindparam("now")
    )


def _update_sources() -> Update:
    statement = update(drawings).where(drawings.c.id == bindparam("drawing"))
    return statement.values(sources=bindparam("read"), wake_at=bindparam("wake"))

"""Updates from before there were reports: which of them count as one after the upgrade."""

from __future__ import annotations

from sqlalchemy import Connection, create_engine, text

from store.engine import migrating

DAY = 24 * 3600 * 10**6
NOW = 20_000 * DAY
LEAD, MEMBER, PAST, COMING = 1, 2, 1, 2
UPDATES = (
    # group, author, meeting, days ago, what it becomes
    (1, MEMBER, PAST, 200, "earlier"),
    (1, LEAD, PAST, 190, "earlier"),
    (1, LEAD, COMING, 30, "news"),
    (1, LEAD, COMING, 20, "report"),
    (1, MEMBER, COMING, 10, "news"),
    (2, LEAD, COMING, 57, "news"),
)


def add_row(connection: Connection, table: str, **values: object) -> None:
    """Other columns that cannot be null get a zero or an empty text."""
    columns = connection.execute(text(f"PRAGMA table_info({table})")).all()
    row = {c.name: "" if c.type == "TEXT" else 0 for c in columns if c.notnull and c.name != "id"} | values
    names = ", ".join(row)
    connection.execute(text(f"INSERT INTO {table} ({names}) VALUES (:{', :'.join(row)})"), row)


def test_past_meetings_keep_all_updates_and_a_leads_recent_one_is_the_coming_report() -> None:
    with create_engine("sqlite://").begin() as connection:
        migrating.create_schema(connection, "0034")
        add_row(connection, "timers", fired_at=NOW)
        for meeting, days in ((PAST, -180), (COMING, 20)):
            starts_at = NOW + days * DAY
            add_row(connection, "meetings", key=str(meeting), starts_at=starts_at, ends_at=starts_at + DAY)
        for group in (1, 2):
            add_row(connection, "memberships", group_id=group, member_id=LEAD, role="lead")
            add_row(connection, "memberships", group_id=group, member_id=MEMBER, role="representative")
        for group, author, meeting, days, _ in UPDATES:
            posted_at = NOW - days * DAY
            add_row(
                connection,
                "updates",
                group_id=group,
                member_id=author,
                meeting_id=meeting,
                posted_at=posted_at,
            )

        migrating.upgrade(connection)

        kinds = connection.execute(text("SELECT kind, markdown_from FROM updates ORDER BY id")).all()
    assert [tuple(row) for row in kinds] == [(kind, None) for *_, kind in UPDATES]

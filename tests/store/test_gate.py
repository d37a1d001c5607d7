"""The store gives the content of a private group only to viewers who may see it."""

import re
from pathlib import Path

import pytest
from sqlalchemy import Table, select

from bot.domain.groups.groups import Role
from bot.domain.people.people import Member
from bot.ports import Transaction
from bot.ports.viewers import COMMON, EVERYTHING, MemberViewer, NoViewer, Viewer
from store.schema.inventory import INVENTORY
from store.schema.privacy import COMMON_TABLES, HIDDEN_ROWS
from tests.rigs.office import find_group
from tests.store.scene import Database, organisation, person

ROOT = Path(__file__).parents[2]
SEES_EVERYTHING = {
    "adapters/chat/installing.py",
    "adapters/demo/stage.py",
    "adapters/program/application.py",
    "adapters/program/connections.py",
    "adapters/program/database.py",
    "adapters/program/doctor.py",
    "adapters/program/highwater.py",
    "adapters/program/maintenance.py",
    "adapters/program/terminal_chat.py",
    "adapters/uploads/storage.py",
    "adapters/web/live_rounds.py",
    "adapters/web/pages/link_request.py",
    "adapters/web/pages/sign_in.py",
    "adapters/web/uploads.py",
    "bot/files/downloads.py",
    "bot/groups/lifecycle.py",
    "bot/minutes/public.py",
    "bot/people/founding.py",
    "bot/people/identity_rules.py",
    "bot/people/leaving.py",
    "bot/people/merging.py",
    "bot/ports/viewed_store.py",
    "bot/sending/sender.py",
    "bot/service/handler/files.py",
    "bot/service/handler/resolve.py",
    "bot/service/handler/service.py",
    "bot/service/messages/outbox.py",
    "bot/service/messages/redrawing.py",
    "bot/service/scheduling/erasure.py",
    "bot/service/scheduling/jobs.py",
    "bot/votes/merged_voters.py",
    "bot/votes/poll_places.py",
    "store/community_loading.py",
    "store/groups.py",
    "store/log.py",
    "store/personal_data.py",
    "store/record.py",
}
"""The modules that read all private groups. Add one only if it shows and copies no text."""


@pytest.fixture
def insider(database: Database) -> Member:
    """A member of the private group Training, in which she has posted update 1."""

    def prepare(tx: Transaction) -> Member:
        member, home, group = person(tx, "Ann"), organisation(tx, "Harbour"), find_group(tx)
        tx.memberships.join(group.id, member.id, home.id, Role.OBSERVER)
        tx.updates.add(group.id, member.id, home.id, "Karl is in arrears", None)
        tx.groups.set_private(group.id, is_private=True)
        return member

    return database.run(prepare)


def sees_update(tx: Transaction, viewer: Viewer) -> bool:
    with tx.viewed_by(viewer):
        is_found = tx.updates.get(1) is not None
        assert len(tx.updates.list_latest(None, 5)) == is_found
        return is_found


def test_every_table_with_texts_is_either_gated_or_listed_as_common() -> None:
    with_texts = {name for name, table in INVENTORY.items() if table.own or table.words or table.codes}

    assert with_texts - {table.name for table in HIDDEN_ROWS} == COMMON_TABLES


def test_viewers_in_one_transaction_share_no_cached_content(database: Database, insider: Member) -> None:
    outsider = database.run(lambda tx: person(tx, "Bob"))
    viewers = (MemberViewer(insider.id), MemberViewer(outsider.id), EVERYTHING, COMMON)

    assert database.read(lambda tx: [sees_update(tx, one) for one in viewers]) == [True, False, True, False]


def test_leaving_hides_the_group_within_the_same_transaction(database: Database, insider: Member) -> None:
    def leave(tx: Transaction) -> tuple[bool, bool]:
        before = sees_update(tx, MemberViewer(insider.id))
        tx.memberships.leave(find_group(tx).id, insider.id)
        return before, sees_update(tx, MemberViewer(insider.id))

    assert database.run(leave) == (True, False)


@pytest.mark.parametrize("table", HIDDEN_ROWS, ids=str)
def test_no_gated_table_can_be_read_without_a_viewer(database: Database, table: Table) -> None:
    def read(tx: Transaction) -> None:
        tx._sql.viewing.viewer = None
        tx._sql.execute(select(table))

    with pytest.raises(NoViewer):
        database.read(read)


@pytest.mark.usefixtures("insider")
@pytest.mark.parametrize("table", HIDDEN_ROWS, ids=str)
def test_a_gated_table_can_be_locked_and_renamed(database: Database, table: Table) -> None:
    def read(tx: Transaction) -> None:
        tx.set_viewer(COMMON)
        assert "arrears" not in str(tx._sql.lock_rows(select(table)).all())
        assert "arrears" not in str(tx._sql.execute(select(table.alias("other"))).all())

    database.run(read)


def list_modules_with(pattern: str) -> set[str]:
    sources = (path for folder in ("adapters", "bot", "store") for path in (ROOT / folder).rglob("*.py"))
    matches = (path for path in sources if re.search(pattern, path.read_text("utf-8"), re.MULTILINE))
    return {str(path.relative_to(ROOT)) for path in matches}


def test_only_reviewed_modules_see_everything() -> None:
    assert (
        list_modules_with(r"^from bot\.ports\.\w+ import .*(EVERYTHING|sees_everything)") == SEES_EVERYTHING
    )


def test_only_reviewed_modules_let_people_into_groups() -> None:
    """Each must refuse a private group, or call `record_access_changes` afterwards."""
    assert list_modules_with(r"\.(memberships\.join|seats\.fill|merge_members)\(|\bjoin_group\(") == {
        "bot/elections/seating.py",
        "bot/groups/joining.py",
        "bot/groups/roles.py",
        "bot/people/merging.py",
        "bot/people/organisation_import.py",
        "bot/service/removals.py",
    }

"""Settings and databases of an installation."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from adapters.program.settings import Settings
from tests.rigs.migrated import migrated
from tests.store.scene import Database, found


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    return Settings(data=tmp_path)


@pytest.fixture
def open_database(settings: Settings) -> Iterator[Database]:
    """The database of the settings, while another process writes to it."""
    database = Database(settings.database)
    database.run(found)
    yield database
    database.close()


@pytest.fixture
def database(tmp_path: Path) -> Iterator[Database]:
    """A database with a community."""
    database = Database(migrated(tmp_path))
    database.run(found)
    yield database
    database.close()

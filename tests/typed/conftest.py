"""One community for all lines of a module. Typing there changes nothing."""

from collections.abc import Iterator

import pytest

from tests.typed.stage import Stage


@pytest.fixture(scope="module")
def stage(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Stage]:
    made = Stage(tmp_path_factory.mktemp("typed"))
    yield made
    made.office.close()

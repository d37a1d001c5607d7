"""Keys of sealed votes."""

from pathlib import Path

import pytest

from adapters.encryption.key_folder import KeyFolder


@pytest.fixture(scope="module")
def shared_keys(tmp_path_factory: pytest.TempPathFactory) -> KeyFolder:
    """A folder with the keys of votes 1 and 2."""
    keys = KeyFolder(tmp_path_factory.mktemp("seals") / "keys")
    keys.create(1)
    keys.create(2)
    return keys


@pytest.fixture
def keys_folder(tmp_path: Path) -> Path:
    """A keys folder with the key of vote 12."""
    KeyFolder(tmp_path / "keys").create(12)
    return tmp_path / "keys"

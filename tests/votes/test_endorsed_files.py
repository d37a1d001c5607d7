"""The file of a version, and its hash in the vote that endorses it."""

from __future__ import annotations

from hashlib import sha256

import pytest

from bot.domain.expecting import expect
from bot.domain.files import FileProblem, FileState, StoredFile
from bot.facts.endorsements import find_version_file, is_endorsed_file
from bot.ports import Transaction
from store.schema.files import files
from tests.votes.endorsing import Endorsing

pytestmark = pytest.mark.slow


def attach(world: Endorsing, subject: str, content: bytes) -> StoredFile:
    def store(tx: Transaction) -> StoredFile:
        file = tx.files.add(expect(tx.outputs.get(1)).latest.member_id, "guide.pdf", len(content))
        tx._sql.update(files, file.id, state=FileState.KEPT, sha256=sha256(content).hexdigest())
        tx.files.attach(subject, file.id)
        return expect(tx.files.get(file.id))

    return world.run(store)


def test_a_file_that_was_not_kept_is_not_the_file_of_its_version(world: Endorsing) -> None:
    refused = attach(world, "output:1:1", b"first")
    world.run(lambda tx: tx.files.refuse(refused.id, FileProblem.DAMAGED))
    assert world.run(lambda tx: find_version_file(tx, 1, 1)) is None

    kept = attach(world, "output:1:1", b"second")

    assert world.run(lambda tx: find_version_file(tx, 1, 1)) == kept


def test_only_the_file_of_the_endorsed_version_is_endorsed(world: Endorsing) -> None:
    first = attach(world, "output:1:1", b"first")
    other = attach(world, "update:1", b"other")
    assert not world.run(lambda tx: is_endorsed_file(tx, first))

    world.decides("on 1")
    world.says("lead", "output training “The first 72 hours”")
    second = attach(world, "output:1:2", b"second")

    endorsed = world.run(lambda tx: [file for file in (first, second, other) if is_endorsed_file(tx, file)])
    assert endorsed == [first]

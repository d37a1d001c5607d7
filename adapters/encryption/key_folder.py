"""Keeps the keys of sealed votes in a folder, and encrypts ballots with them.

The replicas share the folder. Backups must not contain it.
"""

from __future__ import annotations

import os
import re
import secrets
import stat
from base64 import urlsafe_b64decode, urlsafe_b64encode
from contextlib import suppress
from functools import cached_property
from pathlib import Path

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from adapters.encryption.signer import Signer
from adapters.files import write_private_file
from bot.ports.votes import KeyLost

KEY_BYTES = 32
NONCE_BYTES = 12
LENGTH_BYTES = 2
_KEY_FILE = re.compile(r"vote-(\d+)\.key")


class KeysFolderUnusable(Exception):
    """The folder cannot hold keys. The message says why and what to do."""

    def __init__(self, folder: Path, reason: str) -> None:
        super().__init__(f"PLENARY_KEYS: {folder} cannot be used for the keys of encrypted votes: {reason}")


class KeyFolder:
    """The keys of sealed votes, one file per vote (`vote-12.key`).

    Keys are not cached, so that every replica notices when one was destroyed. Choices are encrypted with
    AES-256-GCM and random nonces, and bound to their vote and place.
    """

    def __init__(self, folder: Path) -> None:
        """Creates the folder if necessary and tests it; raises KeysFolderUnusable."""
        self._folder = folder
        try:
            folder.mkdir(mode=0o700, parents=True, exist_ok=True)
            if stat.S_IMODE(folder.stat().st_mode) & 0o077:
                remedy = f"Run “chmod 700 {folder}”, or choose a folder that does not exist yet."
                raise KeysFolderUnusable(folder, f"other users can access it. {remedy}")
            _sync_folder(folder.parent)
            trial = folder / f"trial-{secrets.token_hex(8)}"
            self._place(trial)
            self._wipe(trial)
        except OSError as error:
            raise KeysFolderUnusable(
                folder, f"{error.strerror}. Choose a folder that Plenary can write to."
            ) from None

    def create(self, vote_id: int) -> None:
        """Stores a new key for the vote, unless it already has one."""
        with suppress(FileExistsError):
            self._place(self._file(vote_id))

    def seal(self, vote_id: int, place: str, choice: str, longest: int) -> str:
        """Encrypts a choice. The result has the same length for every choice; raises KeyLost.

        Raises ValueError for a choice of more than `longest` bytes.
        """
        plain = choice.encode()
        if len(plain) > longest:
            raise ValueError("the choice is longer than the longest")
        padded = len(plain).to_bytes(LENGTH_BYTES, "big") + plain.ljust(longest, b"\0")
        nonce = secrets.token_bytes(NONCE_BYTES)
        sealed = self._cipher(vote_id).encrypt(nonce, padded, _associated_data(vote_id, place))
        return urlsafe_b64encode(nonce + sealed).decode()

    def unseal(self, vote_id: int, place: str, sealed: str) -> str:
        """Decrypts a choice; raises KeyLost if the key is missing or wrong, or the text was changed."""
        cipher = self._cipher(vote_id)
        try:
            raw = urlsafe_b64decode(sealed)
            padded = cipher.decrypt(raw[:NONCE_BYTES], raw[NONCE_BYTES:], _associated_data(vote_id, place))
        except (ValueError, InvalidTag):
            raise KeyLost(f"the key of vote {vote_id} does not open the ballot of {place}") from None
        length = int.from_bytes(padded[:LENGTH_BYTES], "big")
        return padded[LENGTH_BYTES : LENGTH_BYTES + length].decode()

    @cached_property
    def signer(self) -> Signer:
        """Signs the record. The key is created when it is first needed."""
        file = self._folder / "record.key"
        with suppress(FileExistsError):
            self._place(file)
        return Signer(file.read_bytes())

    def list_votes(self) -> frozenset[int]:
        matches = (_KEY_FILE.fullmatch(file.name) for file in self._folder.iterdir())
        return frozenset(int(match[1]) for match in matches if match)

    def destroy(self, vote_id: int) -> None:
        """Overwrites and deletes the key, and any drafts of it that a crash left behind.

        Overwriting does not help on copy-on-write file systems and most SSDs, or if there is a snapshot or
        backup of the folder. In that case use an encrypted volume and destroy its key.
        """
        for file in self._folder.glob(f"{self._file(vote_id).name}*"):
            self._wipe(file)

    def _file(self, vote_id: int) -> Path:
        return self._folder / f"vote-{vote_id}.key"

    def _cipher(self, vote_id: int) -> AESGCM:
        try:
            key = self._file(vote_id).read_bytes()
        except FileNotFoundError:
            raise KeyLost(f"the key of vote {vote_id} is not there") from None
        if len(key) != KEY_BYTES:
            raise KeyLost(f"the key of vote {vote_id} has {len(key)} bytes")
        return AESGCM(key)

    def _place(self, file: Path) -> None:
        """Stores a new key atomically; raises FileExistsError."""
        draft = file.with_name(f"{file.name}.{secrets.token_hex(8)}")
        try:
            write_private_file(draft, secrets.token_bytes(KEY_BYTES))
            os.link(draft, file)
        finally:
            draft.unlink(missing_ok=True)
            _sync_folder(self._folder)

    def _wipe(self, file: Path) -> None:
        with suppress(FileNotFoundError):  # another replica was faster
            with file.open("r+b") as opened:
                opened.write(bytes(KEY_BYTES))
                opened.flush()
                os.fsync(opened.fileno())
            file.unlink()
        _sync_folder(self._folder)


def _sync_folder(folder: Path) -> None:
    """Makes new and deleted file names durable."""
    descriptor = os.open(folder, os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def _associated_data(vote_id: int, place: str) -> bytes:
    return f"{vote_id}:{place}".encode()

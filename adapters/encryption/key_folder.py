"""Keeps the keys of sealed votes in a folder, and encrypts ballots with them.

A sealed vote stores its choices encrypted, with a key of its own that is destroyed once the vote is over. The
folder also has the key that signs the record, which is the community's log of events, and the key for the
hashes of erased people's addresses. All replicas share the folder. Backups must not contain it.
"""

import hmac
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
from bot.domain.spelling import fold_text
from bot.ports.votes import KeyLost

KEY_BYTES = 32
NONCE_BYTES = 12
LENGTH_BYTES = 2
"""The size of the prefix that gives a choice's length before it was padded."""
_KEY_FILE = re.compile(r"vote-(\d+)\.key")


class KeysFolderUnusable(Exception):
    """The folder cannot hold keys. The message says why and what to do."""

    def __init__(self, folder: Path, reason: str) -> None:
        super().__init__(f"PLENARY_KEYS: {folder} cannot be used for the keys of encrypted votes: {reason}")


class KeyFolder:
    """Implements `bot.ports.votes.Seals`, with one key file per vote (`vote-12.key`).

    Keys are not cached, so that every replica notices when one was destroyed. Choices are encrypted with
    AES-256-GCM and random nonces. Each is bound to its vote and to a text that identifies the ballot, such as
    "o12:delegate", so that two ballots cannot be exchanged.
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
            test_file = folder / f"trial-{secrets.token_hex(8)}"
            self._write_new_key(test_file)
            self._wipe(test_file)
        except OSError as error:
            raise KeysFolderUnusable(
                folder, f"{error.strerror}. Choose a folder that Plenary can write to."
            ) from None

    def create(self, vote_id: int) -> None:
        """Stores a new key for the vote, unless it already has one."""
        with suppress(FileExistsError):
            self._write_new_key(self._get_key_file(vote_id))

    def seal(self, vote_id: int, place: str, choice: str, longest: int) -> str:
        """Encrypts a choice, padded so that the result has the same length for every choice of the vote.

        `place` identifies the ballot, and `longest` is the padded length in bytes. Raises KeyLost, or
        ValueError if the choice is longer than that.
        """
        plaintext = choice.encode()
        if len(plaintext) > longest:
            raise ValueError("the choice is longer than the longest")
        padded = len(plaintext).to_bytes(LENGTH_BYTES, "big") + plaintext.ljust(longest, b"\0")
        nonce = secrets.token_bytes(NONCE_BYTES)
        sealed = self._load_cipher(vote_id).encrypt(nonce, padded, _associated_data(vote_id, place))
        return urlsafe_b64encode(nonce + sealed).decode()

    def unseal(self, vote_id: int, place: str, sealed: str) -> str:
        """Decrypts a choice; raises KeyLost if the key is missing or wrong, or the text was changed."""
        cipher = self._load_cipher(vote_id)
        try:
            raw = urlsafe_b64decode(sealed)
            padded = cipher.decrypt(raw[:NONCE_BYTES], raw[NONCE_BYTES:], _associated_data(vote_id, place))
        except ValueError, InvalidTag:
            raise KeyLost(f"the key of vote {vote_id} does not open the ballot of {place}") from None
        length = int.from_bytes(padded[:LENGTH_BYTES], "big")
        return padded[LENGTH_BYTES : LENGTH_BYTES + length].decode()

    @cached_property
    def signer(self) -> Signer:
        """The signer of the record."""
        return Signer(self._read_lasting_key("record.key"))

    def hash_address(self, address: str) -> str:
        return hmac.new(self._address_key, fold_text(address).encode(), "sha256").hexdigest()

    @cached_property
    def _address_key(self) -> bytes:
        return self._read_lasting_key("addresses.key")

    def _read_lasting_key(self, name: str) -> bytes:
        """Returns a key that is never destroyed, and creates it when it is first needed."""
        file = self._folder / name
        with suppress(FileExistsError):
            self._write_new_key(file)
        return file.read_bytes()

    def list_votes(self) -> frozenset[int]:
        """Returns the ids of the votes that have a key."""
        matches = (_KEY_FILE.fullmatch(file.name) for file in self._folder.iterdir())
        return frozenset(int(match[1]) for match in matches if match)

    def destroy(self, vote_id: int) -> None:
        """Overwrites and deletes the key, and any temporary copies that a crash left behind.

        Overwriting does not help on copy-on-write file systems and most SSDs, or if there is a snapshot or
        backup of the folder. In that case use an encrypted volume and destroy its key.
        """
        for file in self._folder.glob(f"{self._get_key_file(vote_id).name}*"):
            self._wipe(file)

    def _get_key_file(self, vote_id: int) -> Path:
        return self._folder / f"vote-{vote_id}.key"

    def _load_cipher(self, vote_id: int) -> AESGCM:
        try:
            key = self._get_key_file(vote_id).read_bytes()
        except FileNotFoundError:
            raise KeyLost(f"the key of vote {vote_id} is not there") from None
        if len(key) != KEY_BYTES:
            raise KeyLost(f"the key of vote {vote_id} has {len(key)} bytes")
        return AESGCM(key)

    def _write_new_key(self, file: Path) -> None:
        """Writes a random key to `file` atomically; raises FileExistsError if the file exists."""
        temporary_file = file.with_name(f"{file.name}.{secrets.token_hex(8)}")
        try:
            write_private_file(temporary_file, secrets.token_bytes(KEY_BYTES))
            # Unlike renaming, linking never replaces an existing key.
            os.link(temporary_file, file)
        finally:
            temporary_file.unlink(missing_ok=True)
            _sync_folder(self._folder)

    def _wipe(self, file: Path) -> None:
        with suppress(FileNotFoundError):  # another replica was faster
            with file.open("r+b") as stream:
                stream.write(bytes(KEY_BYTES))
                stream.flush()
                os.fsync(stream.fileno())
            file.unlink()
        _sync_folder(self._folder)


def _sync_folder(folder: Path) -> None:
    """Makes new and deleted file names durable."""
    descriptor = os.open(folder, os.O_RDONLY | os.O_DIRECTORY | os.O_CLOEXEC)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def _associated_data(vote_id: int, ballot_key: str) -> bytes:
    return f"{vote_id}:{ballot_key}".encode()

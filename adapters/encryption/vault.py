"""Encrypts the tokens and secrets that the database stores."""

from __future__ import annotations

import hashlib
import os
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Sequence
from functools import cached_property

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

NONCE_BYTES = 12
FORMAT = "1"


class Locked(Exception):
    """The text cannot be decrypted."""


class Vault:
    """Encrypts texts with AES-256-GCM, under keys derived from secrets.

    The first secret encrypts and all of them decrypt, so that operators can replace one. Each text is bound
    to its place and cannot be decrypted anywhere else.
    """

    def __init__(self, secrets: Sequence[str]) -> None:
        self._secrets = secrets

    @cached_property
    def _keys(self) -> dict[str, AESGCM]:
        """Keys by the short name that is stored with each text.

        Deriving them is slow on purpose, because a secret may be weak.
        """
        keys = [
            hashlib.scrypt(secret.encode(), salt=b"plenary tokens", n=2**14, r=8, p=1, dklen=32)
            for secret in self._secrets
        ]
        return {hashlib.sha256(key).hexdigest()[:8]: AESGCM(key) for key in keys}

    def seal(self, text: str, *place: str) -> str:
        """Encrypts a text for a place; raises Locked without a key."""
        if not self._secrets:
            raise Locked("there is no key")
        name, key = next(iter(self._keys.items()))
        nonce = os.urandom(NONCE_BYTES)
        sealed = key.encrypt(nonce, text.encode(), _associated_data(place))
        return f"{FORMAT}.{name}.{urlsafe_b64encode(nonce + sealed).decode()}"

    def open(self, sealed: str, *place: str) -> str:
        """Decrypts a text; raises Locked if its key is missing, or if it was changed or moved."""
        _, _, rest = sealed.partition(".")
        name, _, body = rest.partition(".")
        if name not in self._keys:
            raise Locked(f"the key {name} is missing")
        raw, data = urlsafe_b64decode(body), _associated_data(place)
        try:
            return self._keys[name].decrypt(raw[:NONCE_BYTES], raw[NONCE_BYTES:], data).decode()
        except InvalidTag:
            raise Locked("it was changed, or is another's") from None

    def is_current(self, sealed: str) -> bool:
        """Whether the text was encrypted with the first key."""
        return sealed.split(".")[1] == next(iter(self._keys))


def _associated_data(place: tuple[str, ...]) -> bytes:
    return b"".join(b"%d:%b" % (len(part.encode()), part.encode()) for part in place)

"""Signs the record (the community's log of events) and the links in emails. Derives keys for cookies."""

import hmac
import os

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat


class Signer:
    """Signs with Ed25519 (RFC 8032). The same message always has the same signature."""

    def __init__(self, secret: bytes) -> None:
        self._key = Ed25519PrivateKey.from_private_bytes(secret)
        self._link_key = hmac.digest(secret, b"links in mails", "sha256")
        self._cookie_key = hmac.digest(secret, b"cookies", "sha256")

    @classmethod
    def temporary(cls) -> Signer:
        """Returns a signer whose key is never stored."""
        return cls(os.urandom(32))

    @property
    def public_key(self) -> str:
        """The public key in hexadecimal."""
        return self._key.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw).hex()

    def sign(self, message: bytes) -> str:
        """Returns the signature in hexadecimal."""
        return self._key.sign(message).hex()

    def build_reader_proof(self, member_id: int, address: str) -> str:
        """Returns the token for an email's unsubscribe links, which work without signing in.

        It proves that the link is from an email to this member at this email address.
        """
        proof = hmac.digest(self._link_key, f"{member_id}:{address}".encode(), "sha256")
        return f"{member_id}.{proof[:16].hex()}"

    def build_answer_proof(self, change_id: int, address: str) -> str:
        """Returns the token with which the reader of this address answers one request to link an account."""
        return hmac.digest(self._link_key, f"change:{change_id}:{address}".encode(), "sha256")[:16].hex()

    def derive_cookie_key(self, name: str) -> bytes:
        """Returns the 32 bytes with which the cookie of this name is encrypted."""
        return hmac.digest(self._cookie_key, name.encode(), "sha256")

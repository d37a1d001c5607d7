"""Verifies the bearer tokens (JWTs) that prove that a request comes from Microsoft's Bot Framework.

Microsoft publishes the signing keys through an OpenID document. They are fetched without blocking other
requests. Each key is *endorsed* for certain channels. Here a channel is a platform, such as "msteams", not a
channel of a team. Each token names the *service URL* to which replies may be sent.
"""

import asyncio
import hashlib
import logging
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, TypeGuard

import aiohttp
import jwt
import orjson
from cachetools import FIFOCache
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPublicKey
from jwt.types import Options

from adapters.chat.asgi import RequestRejected
from adapters.teams import TeamsConnection
from adapters.teams.clouds import CLOUDS

ISSUERS = frozenset(cloud.issuer for cloud in CLOUDS.values())
ALGORITHM = "RS256"
TEAMS_CHANNEL_ID = "msteams"
CLOCK_SKEW_SECONDS = 300  # how far the sender's clock may differ from ours
MAX_CACHED_TOKENS = 4096  # verified tokens that we remember; each is valid for about an hour
MAX_HEADER_LENGTH = 16_384
MAX_TIMESTAMP = 1e11  # seconds since 1970; larger values are not times
# Reasons for a refusal that point to a wrong setting. `platform.py` explains them to the operator.
OTHER_BOT_REASON = "the token is for another bot"
EXPIRED_REASON = "the token has expired"
NOT_YET_VALID_REASON = "the token is not valid yet"
UNKNOWN_KEY_REASON = "the key is not published"
UNKNOWN_HOST_REASON = "the service URL is on no known host"

FETCH_TIMEOUT = aiohttp.ClientTimeout(total=2)
MIN_FETCH_INTERVAL = timedelta(minutes=1)
INITIAL_FETCH_INTERVAL = timedelta(seconds=2)  # between attempts as long as there are no keys
MAX_KEY_AGE = timedelta(days=1)

# We check times ourselves, with the clock that was passed in.
_DECODE_OPTIONS: Options = {
    "verify_exp": False,
    "verify_nbf": False,
    "verify_iat": False,
    "require": ["exp", "iss", "aud"],
}

log = logging.getLogger("plenary.teams")


class Unauthorised(RequestRejected):
    """The token does not prove that the Bot Framework sent this."""

    def __init__(self, reason: str) -> None:
        super().__init__(401, reason, headers=((b"www-authenticate", b"Bearer"),))


@dataclass(frozen=True, slots=True)
class SigningKey:
    """A published key and the channels for which it is valid."""

    public_key: jwt.PyJWK
    endorsements: frozenset[str]


@dataclass(frozen=True, slots=True)
class VerifiedToken:
    """The claims of a verified token. The token itself is not stored."""

    connection: TeamsConnection
    """The bot that the token is addressed to."""
    service_url: str
    endorsements: frozenset[str]
    """The channels for which the token's signing key is valid."""
    expires: float
    """The expiry, in seconds since 1970."""

    def check_activity(self, channel: object, service_url: object) -> None:
        """Raises `Unauthorised` unless an activity's channel and service URL match the token and are trusted.

        This check is needed because the token's signature does not cover the request's body.
        """
        if channel != TEAMS_CHANNEL_ID or channel not in self.endorsements:
            raise Unauthorised("the key is not endorsed for this channel")
        token_service_url = self.service_url.removesuffix("/")
        if not isinstance(service_url, str) or service_url.removesuffix("/") != token_service_url:
            raise Unauthorised("the service URL is not the token's")
        if not self.connection.is_trusted_url(service_url):
            raise Unauthorised(UNKNOWN_HOST_REASON)


class PublishedKeys:
    """Caches the signing keys of one OpenID document. If a fetch fails, the old keys stay.

    Once there are keys, unknown key ids cause at most one fetch per minute. `on_replaced` is called after
    each successful fetch.
    """

    def __init__(
        self,
        url: str,
        session: aiohttp.ClientSession,
        now: Callable[[], datetime],
        on_replaced: Callable[[], None],
    ) -> None:
        self._on_replaced = on_replaced
        self._url = url
        self._session = session
        self._now = now
        self._keys: dict[str, SigningKey] = {}
        self._last_attempt_at: datetime | None = None
        self._fetch_task: asyncio.Task[None] | None = None

    async def find(self, key_id: str) -> SigningKey | None:
        """Returns the key with this id, or None.

        Waits for at most one fetch, which takes up to two seconds.
        """
        key = self._keys.get(key_id)
        if key is None:
            await self.refresh()
            return self._keys.get(key_id)
        if self._has_elapsed(MAX_KEY_AGE):
            self._start_fetch()  # in the background, because the old keys are still valid
        return key

    async def refresh(self) -> None:
        """Waits for the current fetch, or starts one unless the last was too recent."""
        interval = MIN_FETCH_INTERVAL if self._keys else INITIAL_FETCH_INTERVAL
        if self._fetch_task is None and self._has_elapsed(interval):
            self._start_fetch()
        if self._fetch_task is not None:
            # Shielded, because a caller who disconnects must not cancel it for others.
            await asyncio.shield(self._fetch_task)

    async def close(self) -> None:
        """Cancels the current fetch."""
        if self._fetch_task is not None:
            self._fetch_task.cancel()
            await asyncio.gather(self._fetch_task, return_exceptions=True)

    def _has_elapsed(self, interval: timedelta) -> bool:
        """Whether the last fetch began at least `interval` ago, or there has been none.

        It is also true if the clock has been set back by that much.
        """
        return self._last_attempt_at is None or abs(self._now() - self._last_attempt_at) >= interval

    def _start_fetch(self) -> None:
        if self._fetch_task is None:
            self._last_attempt_at = self._now()
            self._fetch_task = asyncio.create_task(self._fetch_keys())
            self._fetch_task.add_done_callback(self._clear_fetch_task)

    def _clear_fetch_task(self, _: asyncio.Task[None]) -> None:
        self._fetch_task = None

    async def _fetch_keys(self) -> None:
        try:
            async with asyncio.timeout(FETCH_TIMEOUT.total):
                document = await self._fetch_json(self._url)
                key_set = await self._fetch_json(document["jwks_uri"])
            keys = _read_signing_keys(key_set)
        except (aiohttp.ClientError, TimeoutError, ValueError, KeyError, TypeError) as error:
            log.warning("Bot Framework keys not fetched: %s", type(error).__name__)
            return
        if keys:
            self._keys = keys
            self._on_replaced()

    async def _fetch_json(self, url: str) -> Any:  # noqa: ANN401 - JSON from outside, checked key by key
        async with self._session.get(url, timeout=FETCH_TIMEOUT) as response:
            response.raise_for_status()
            return orjson.loads(await response.read())


def _read_signing_keys(key_set: Mapping[str, Any]) -> dict[str, SigningKey]:
    keys: dict[str, SigningKey] = {}
    for jwk in key_set["keys"]:
        try:
            public_key = jwt.PyJWK(jwk, ALGORITHM)
        except jwt.PyJWTError, ValueError, KeyError, TypeError, AttributeError:
            continue  # not the kind of key that we use
        if isinstance(public_key.key, RSAPublicKey) and isinstance(jwk.get("kid"), str):
            keys[jwk["kid"]] = SigningKey(public_key, frozenset(jwk.get("endorsements") or ()))
    return keys


class TokenVerifier:
    """Verifies the Authorization headers of requests to our bots, and caches the valid ones."""

    def __init__(
        self,
        connections: Iterable[TeamsConnection],
        session: aiohttp.ClientSession,
        now: Callable[[], datetime],
    ) -> None:
        self._now = now
        self._connections = {connection.app_id: connection for connection in connections}
        self._verified = FIFOCache[bytes, VerifiedToken](MAX_CACHED_TOKENS)
        """The valid tokens, by the hash of their header."""
        # When the keys change, tokens signed with old keys must be checked again.
        self._keys = {
            connection.openid_url: PublishedKeys(connection.openid_url, session, now, self._verified.clear)
            for connection in self._connections.values()
        }

    async def start(self) -> None:
        """Fetches the keys, so that the first request need not wait."""
        await asyncio.gather(*(keys.refresh() for keys in self._keys.values()))

    async def close(self) -> None:
        """Cancels all fetches."""
        await asyncio.gather(*(keys.close() for keys in self._keys.values()))

    async def check(self, header: str) -> VerifiedToken:
        """Returns the claims of the token in an Authorization header; raises `Unauthorised`."""
        if len(header) > MAX_HEADER_LENGTH:
            raise Unauthorised("the Authorization header is too long")
        digest = hashlib.blake2b(header.encode("utf-8", "replace")).digest()
        verified = self._verified.get(digest)
        if verified is None or verified.expires <= self._now().timestamp():
            verified = await self._verify(_read_bearer(header))
            self._verified[digest] = verified
        return verified

    async def _verify(self, token: str) -> VerifiedToken:
        key_id, connection = self._find_key_id_and_bot(token)
        key = await self._keys[connection.openid_url].find(key_id)
        if key is None:
            raise Unauthorised(UNKNOWN_KEY_REASON)
        try:
            claims = jwt.decode(
                token,
                key.public_key,
                algorithms=[ALGORITHM],
                audience=connection.app_id,
                issuer=connection.cloud_urls.issuer,
                options=_DECODE_OPTIONS,
            )
        except (jwt.PyJWTError, ValueError, TypeError) as error:
            raise Unauthorised(f"the token is not valid: {type(error).__name__}") from error
        expires = self._check_validity_period(claims)
        service_url = claims.get("serviceurl")
        if not isinstance(service_url, str) or not service_url:
            raise Unauthorised("the token names no service URL")
        return VerifiedToken(connection, service_url, key.endorsements, expires)

    def _find_key_id_and_bot(self, token: str) -> tuple[str, TeamsConnection]:
        """Returns the id of the key and the bot that a token names. Nothing is verified at this point."""
        try:
            header = jwt.get_unverified_header(token)
            claims = jwt.decode(token, options={"verify_signature": False})
        except (jwt.PyJWTError, ValueError, TypeError) as error:
            raise Unauthorised("the token is garbage") from error
        key_id = header.get("kid")
        if header.get("alg") != ALGORITHM or not isinstance(key_id, str) or claims.get("iss") not in ISSUERS:
            raise Unauthorised("the token is not the Bot Framework's")
        audience = claims.get("aud")  # the id of the app that the token is for, or a list of such ids
        audiences = audience if isinstance(audience, list) else [audience]
        for app_id, connection in self._connections.items():
            if app_id in audiences:
                return key_id, connection
        raise Unauthorised(OTHER_BOT_REASON)

    def _check_validity_period(self, claims: Mapping[str, Any]) -> float:
        """Returns the token's expiry in seconds since 1970; refuses tokens that are not valid now."""
        now = self._now().timestamp()
        expires = claims.get("exp")
        not_before = claims.get("nbf", 0)
        if not _is_timestamp(expires) or not expires > now - CLOCK_SKEW_SECONDS:
            raise Unauthorised(EXPIRED_REASON)
        if not _is_timestamp(not_before) or not not_before <= now + CLOCK_SKEW_SECONDS:
            raise Unauthorised(NOT_YET_VALID_REASON)
        return float(expires)


def _is_timestamp(value: object) -> TypeGuard[int | float]:
    return isinstance(value, int | float) and not isinstance(value, bool) and 0 <= value < MAX_TIMESTAMP


def _read_bearer(header: str) -> str:
    scheme, _, token = header.partition(" ")
    if scheme.lower() != "bearer" or not token or token.strip() != token or " " in token:
        raise Unauthorised("there is no bearer token")
    return token

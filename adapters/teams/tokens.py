"""Checks the bearer tokens with which the Bot Framework signs in, without blocking other requests."""

from __future__ import annotations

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
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPublicKey
from jwt.types import Options

from adapters.chat.asgi import RequestRejected
from adapters.teams import TeamsConnection
from adapters.teams.clouds import CLOUDS
from bot.sending.bounded_dict import BoundedDict

ISSUERS = frozenset(cloud.issuer for cloud in CLOUDS.values())
ALGORITHM = "RS256"
CHANNEL = "msteams"
LEEWAY = 300  # seconds by which the sender's clock may differ
MOST_TOKENS = 4096  # verified tokens that we remember; each is valid for about an hour
LONGEST_HEADER = 16_384
END_OF_TIME = 1e11  # seconds since 1970; larger values are not times
OTHER_BOT = "the token is for another bot"
EXPIRED = "the token has expired"
EARLY = "the token is not valid yet"
UNKNOWN_KEY = "the key is not published"
UNKNOWN_HOST = "the service URL is on no known host"

FETCH_TIMEOUT = aiohttp.ClientTimeout(total=2)
REFRESH_GAP = timedelta(minutes=1)
FIRST_GAP = timedelta(seconds=2)  # between attempts as long as there are no keys
KEYS_AGE = timedelta(days=1)

# We check times ourselves, with the clock that was passed in.
_OPTIONS: Options = {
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

    public: jwt.PyJWK
    endorsements: frozenset[str]


@dataclass(frozen=True, slots=True)
class Verified:
    """The claims of a checked token. The token itself is not stored."""

    connection: TeamsConnection
    service_url: str
    endorsements: frozenset[str]
    expires: float

    def require(self, channel: object, service_url: object) -> None:
        """Refuses an activity from another channel or service, because the token does not cover the body."""
        if channel != CHANNEL or channel not in self.endorsements:
            raise Unauthorised("the key is not endorsed for this channel")
        claimed = self.service_url.removesuffix("/")
        if not isinstance(service_url, str) or service_url.removesuffix("/") != claimed:
            raise Unauthorised("the service URL is not the token's")
        if not self.connection.serves(service_url):
            raise Unauthorised(UNKNOWN_HOST)


class PublishedKeys:
    """The keys in an OpenID document. If a fetch fails, the old keys stay.

    Unknown key ids cause at most one fetch per minute.
    """

    def __init__(
        self,
        url: str,
        session: aiohttp.ClientSession,
        now: Callable[[], datetime],
        replaced: Callable[[], None],
    ) -> None:
        self._replaced = replaced
        self._url = url
        self._session = session
        self._now = now
        self._keys: dict[str, SigningKey] = {}
        self._tried: datetime | None = None
        self._fetch: asyncio.Task[None] | None = None

    async def find(self, kid: str) -> SigningKey | None:
        """Returns the key with this id. Waits for at most one fetch, which takes up to two seconds."""
        key = self._keys.get(kid)
        if key is None:
            await self.refresh()
            return self._keys.get(kid)
        if self._has_elapsed(KEYS_AGE):
            self._start()  # in the background, because the old keys are still valid
        return key

    async def refresh(self) -> None:
        """Waits for the current fetch, or starts one unless the last was too recent."""
        if self._fetch is None and self._has_elapsed(REFRESH_GAP if self._keys else FIRST_GAP):
            self._start()
        if self._fetch is not None:
            # Shielded, because a caller who disconnects must not cancel it for others.
            await asyncio.shield(self._fetch)

    async def close(self) -> None:
        """Cancels the current fetch."""
        if self._fetch is not None:
            self._fetch.cancel()
            await asyncio.gather(self._fetch, return_exceptions=True)

    def _has_elapsed(self, gap: timedelta) -> bool:
        return self._tried is None or abs(self._now() - self._tried) >= gap

    def _start(self) -> None:
        if self._fetch is None:
            self._tried = self._now()
            self._fetch = asyncio.create_task(self._replace())
            self._fetch.add_done_callback(self._finish)

    def _finish(self, _: asyncio.Task[None]) -> None:
        self._fetch = None

    async def _replace(self) -> None:
        try:
            async with asyncio.timeout(FETCH_TIMEOUT.total):
                document = await self._get(self._url)
                published = await self._get(document["jwks_uri"])
            keys = _read_signing_keys(published)
        except (aiohttp.ClientError, TimeoutError, ValueError, KeyError, TypeError) as error:
            log.warning("Bot Framework keys not fetched: %s", type(error).__name__)
            return
        if keys:
            self._keys = keys
            self._replaced()

    async def _get(self, url: str) -> Any:  # noqa: ANN401 - JSON from outside, checked key by key
        async with self._session.get(url, timeout=FETCH_TIMEOUT) as response:
            response.raise_for_status()
            return orjson.loads(await response.read())


def _read_signing_keys(published: Mapping[str, Any]) -> dict[str, SigningKey]:
    keys: dict[str, SigningKey] = {}
    for jwk in published["keys"]:
        try:
            public = jwt.PyJWK(jwk, ALGORITHM)
        except (jwt.PyJWTError, ValueError, KeyError, TypeError, AttributeError):
            continue  # not the kind of key that we use
        if isinstance(public.key, RSAPublicKey) and isinstance(jwk.get("kid"), str):
            keys[jwk["kid"]] = SigningKey(public, frozenset(jwk.get("endorsements") or ()))
    return keys


class Tokens:
    """Checks Authorization headers for our connections, and remembers valid ones."""

    def __init__(
        self,
        connections: Iterable[TeamsConnection],
        session: aiohttp.ClientSession,
        now: Callable[[], datetime],
    ) -> None:
        self._now = now
        self._connections = {connection.app_id: connection for connection in connections}
        self._verified = BoundedDict[bytes, Verified](MOST_TOKENS)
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

    async def check(self, header: str) -> Verified:
        """Returns the claims of the token in an Authorization header; raises `Unauthorised`."""
        if len(header) > LONGEST_HEADER:
            raise Unauthorised("the Authorization header is too long")
        digest = hashlib.blake2b(header.encode("utf-8", "replace")).digest()
        verified = self._verified.get(digest)
        if verified is None or verified.expires <= self._now().timestamp():
            verified = await self._verify(_read_bearer(header))
            self._verified[digest] = verified
        return verified

    async def _verify(self, token: str) -> Verified:
        kid, connection = self._find_addressee(token)
        key = await self._keys[connection.openid_url].find(kid)
        if key is None:
            raise Unauthorised(UNKNOWN_KEY)
        try:
            claims = jwt.decode(
                token,
                key.public,
                algorithms=[ALGORITHM],
                audience=connection.app_id,
                issuer=connection.place.issuer,
                options=_OPTIONS,
            )
        except (jwt.PyJWTError, ValueError, TypeError) as error:
            raise Unauthorised(f"the token is not valid: {type(error).__name__}") from error
        expires = self._require_in_time(claims)
        service_url = claims.get("serviceurl")
        if not isinstance(service_url, str) or not service_url:
            raise Unauthorised("the token names no service URL")
        return Verified(connection, service_url, key.endorsements, expires)

    def _find_addressee(self, token: str) -> tuple[str, TeamsConnection]:
        """Finds the key and the connection for a token. Nothing is verified at this point."""
        try:
            header = jwt.get_unverified_header(token)
            claims = jwt.decode(token, options={"verify_signature": False})
        except (jwt.PyJWTError, ValueError, TypeError) as error:
            raise Unauthorised("the token is garbage") from error
        kid, audience = header.get("kid"), claims.get("aud")
        if header.get("alg") != ALGORITHM or not isinstance(kid, str) or claims.get("iss") not in ISSUERS:
            raise Unauthorised("the token is not the Bot Framework's")
        audiences = audience if isinstance(audience, list) else [audience]
        for app_id, connection in self._connections.items():
            if app_id in audiences:
                return kid, connection
        raise Unauthorised(OTHER_BOT)

    def _require_in_time(self, claims: Mapping[str, Any]) -> float:
        """Returns the token's expiry in seconds since 1970; refuses tokens that are not valid now."""
        now = self._now().timestamp()
        expires, since = claims.get("exp"), claims.get("nbf", 0)
        if not _is_instant(expires) or not expires > now - LEEWAY:
            raise Unauthorised(EXPIRED)
        if not _is_instant(since) or not since <= now + LEEWAY:
            raise Unauthorised(EARLY)
        return float(expires)


def _is_instant(value: object) -> TypeGuard[int | float]:
    return isinstance(value, int | float) and not isinstance(value, bool) and 0 <= value < END_OF_TIME


def _read_bearer(header: str) -> str:
    scheme, _, token = header.partition(" ")
    if scheme.lower() != "bearer" or not token or token.strip() != token or " " in token:
        raise Unauthorised("there is no bearer token")
    return token

"""Microsoft Teams: receives activities and sends Adaptive Cards. This module has our credentials."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from typing import Literal

from adapters.microsoft import AppRegistration, ExpiryDate
from adapters.teams.clouds import CLOUDS, GCC, PUBLIC, Cloud

SERVICE_DOMAIN = ".botframework.com"
LOOPBACK = frozenset({"127.0.0.1", "localhost", "[::1]"})
NAME = "Plenary"
"""The app's name in its package."""
APP_TYPES = frozenset({"SingleTenant", "MultiTenant"})

# Stricter than a URL parser: no user name, query, fragment, backslash, space or non-ASCII character.
# Otherwise two parsers could find different hosts in the same address.
_ADDRESS = re.compile(
    r"(https?)://([a-z0-9.-]+|\[[0-9a-f:]+\])(?::(\d{1,5}))?(?:/[A-Za-z0-9._~/-]*)?", re.ASCII
)


@dataclass(frozen=True, slots=True)
class TeamsConnection:
    """A registered bot. Raises ValueError if a value is missing that we need to authenticate requests.

    `tenant` is the tenant of the registration. `service_hosts` are additional hosts for service URLs, with or
    without a port; loopback hosts must be listed there. `name` is how members mention us. The `cloud`
    provides the defaults.
    """

    app_id: str
    app_password: str = field(repr=False)
    tenant: str = ""
    app_type: Literal["SingleTenant", "MultiTenant"] = "SingleTenant"
    openid_url: str = ""
    login_url: str = ""
    service_hosts: tuple[str, ...] = ()
    name: str = NAME
    cloud: Literal["public", "gcc", "gcc-high", "dod"] = "public"
    app_password_expires: ExpiryDate | None = None

    def __post_init__(self) -> None:
        if self.cloud not in CLOUDS:
            raise ValueError(f"MICROSOFT_CLOUD must be one of {', '.join(CLOUDS)}")
        object.__setattr__(self, "openid_url", self.openid_url or self.place.openid)
        object.__setattr__(self, "login_url", self.login_url or self.place.login)
        if not self.app_id.strip() or not self.app_password.strip():
            raise ValueError("Teams needs MICROSOFT_APP_ID and MICROSOFT_APP_PASSWORD")
        if self.app_type not in APP_TYPES:
            raise ValueError(f"MICROSOFT_APP_TYPE must be one of {', '.join(sorted(APP_TYPES))}")
        if self.app_type == "SingleTenant" and not self.tenant.strip():
            raise ValueError("A single-tenant Teams bot needs MICROSOFT_APP_TENANT_ID")
        for url in (self.openid_url, self.login_url):
            if not _is_private(url):
                raise ValueError("MICROSOFT_OPENID_METADATA_URL and MICROSOFT_LOGIN_URL must be https URLs")

    @property
    def place(self) -> Cloud:
        """The addresses of the cloud."""
        return CLOUDS[self.cloud]

    @property
    def key(self) -> str:
        """The tenant, or the app's id if there is none."""
        return self.tenant or self.app_id

    @property
    def token_url(self) -> str:
        """The address that issues our token for the Bot Connector."""
        authority = self.tenant if self.app_type == "SingleTenant" else self.place.tenant
        return f"{self.login_url.rstrip('/')}/{authority}/oauth2/v2.0/token"

    @property
    def registration(self) -> AppRegistration:
        return AppRegistration(
            self.token_url, self.app_id, self.app_password, f"{self.place.issuer}/.default"
        )

    def serves(self, url: str) -> bool:
        """Whether we may send our token to this service URL."""
        match = _ADDRESS.fullmatch(url)
        if match is None:
            return False
        scheme, host, port = match.groups()
        if host in self.service_hosts or f"{host}:{port}" in self.service_hosts:
            return scheme == "https" or host in LOOPBACK
        known = host in (PUBLIC.host, GCC.host, self.place.host) or (
            host.endswith(SERVICE_DOMAIN) and ".." not in host
        )
        return known and scheme == "https" and port in (None, "443")


def _is_private(url: str) -> bool:
    match = _ADDRESS.fullmatch(url)
    return match is not None and (match[1] == "https" or match[2] in LOOPBACK)

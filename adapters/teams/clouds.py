"""The addresses of Microsoft's clouds."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import partial


@dataclass(frozen=True, slots=True)
class Cloud:
    """The addresses of a cloud."""

    login: str
    openid: str
    issuer: str
    """issuer of the tokens that we receive, and scope of our own"""
    service: str
    """the Bot Connector, until a message names another address"""
    tenant: str = "botframework.com"
    """the tenant in which a multi-tenant bot gets its token"""
    client: str = "https://teams.microsoft.com"
    """where links open Teams"""
    sharepoint: str = "sharepoint.com"
    """the domain of the tenants' documents"""

    @property
    def host(self) -> str:
        """The host of the Bot Connector."""
        return self.service.split("/")[2]


_COMMERCIAL = partial(
    Cloud,
    "https://login.microsoftonline.com",
    "https://login.botframework.com/v1/.well-known/openidconfiguration",
    "https://api.botframework.com",
)
_US = partial(
    Cloud,
    "https://login.microsoftonline.us",
    "https://login.botframework.azure.us/v1/.well-known/openidconfiguration",
    "https://api.botframework.us",
    tenant="MicrosoftServices.onmicrosoft.us",
)
CLOUDS: Mapping[str, Cloud] = {
    "public": _COMMERCIAL("https://smba.trafficmanager.net/teams/"),
    "gcc": _COMMERCIAL("https://smba.infra.gcc.teams.microsoft.com/teams/"),
    "gcc-high": _US(
        "https://smba.infra.gov.teams.microsoft.us/teams/",
        client="https://gov.teams.microsoft.us",
        sharepoint="sharepoint.us",
    ),
    "dod": _US(
        "https://smba.infra.dod.teams.microsoft.us/teams/",
        client="https://dod.teams.microsoft.us",
        sharepoint="sharepoint-mil.us",
    ),
}
PUBLIC, GCC = CLOUDS["public"], CLOUDS["gcc"]

"""Whether other machines can reach an address."""

from __future__ import annotations

from ipaddress import ip_address
from urllib.parse import urlsplit


def is_local(url: str) -> bool:
    """Whether the address is missing, or names whichever machine opens it."""
    try:
        host = urlsplit(url).hostname
        if not host or host.rpartition(".")[2] == "localhost":
            return True
        address = ip_address(host)
    except ValueError:  # a name
        return False
    return address.is_loopback or address.is_unspecified

"""Writes the app's manifest from `manifest/slack.yaml`, which has the app's commands, events and texts."""

from __future__ import annotations

import re
from functools import cache
from importlib.resources import files

import yaml


@cache
def list_scopes() -> tuple[str, ...]:
    """The permissions in the app's manifest."""
    manifest = yaml.safe_load((files("manifest") / "slack.yaml").read_text("utf-8"))
    return tuple(manifest["oauth_config"]["scopes"]["bot"])


_URL = re.compile(r"https?://[A-Za-z0-9._:/\[\]-]+")
_ASKED_AT = re.compile(r"^ +(request_)?url: .*\n", re.MULTILINE)
_BACK = re.compile(r"^ +redirect_urls:\n.*\n", re.MULTILINE)


def write_manifest(url: str, *, socket_mode: bool = False) -> str:
    """Writes the app's manifest for the address `url`; raises ValueError if it is not an address.

    In Socket Mode Slack need not reach us. Without https it cannot, so the manifest then always uses that
    mode.
    """
    if not _URL.fullmatch(url):
        raise ValueError("the address must begin with https:// and hold no spaces, quotes or parameters")
    manifest = (files("manifest") / "slack.yaml").read_text("utf-8").replace("PLENARY_URL", url.rstrip("/"))
    public = url.startswith("https://")
    if socket_mode or not public:
        manifest = _ASKED_AT.sub("", manifest).replace(
            "socket_mode_enabled: false", "socket_mode_enabled: true"
        )
    return manifest if public else _BACK.sub("", manifest)

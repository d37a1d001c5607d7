"""Writes the app's manifest from `manifest/slack.yaml`, which has the app's commands, events and texts."""

from __future__ import annotations

import json
import re
from functools import cache
from importlib.resources import files
from urllib.parse import quote

import yaml


@cache
def list_scopes() -> tuple[str, ...]:
    """The permissions in the app's manifest."""
    manifest = yaml.safe_load((files("manifest") / "slack.yaml").read_text("utf-8"))
    return tuple(manifest["oauth_config"]["scopes"]["bot"])


_NEW_APP = "https://api.slack.com/apps?new_app=1&manifest_json="
_URL = re.compile(r"https?://[A-Za-z0-9._:/\[\]-]+")
_ASKED_AT = re.compile(r"^ +(request_)?url: .*\n", re.MULTILINE)
_BACK = re.compile(r"^ +redirect_urls:\n.*\n", re.MULTILINE)


def write_manifest(url: str, *, socket_mode: bool = False) -> str:
    """Writes the app's manifest for the address `url`; raises ValueError if it is not an address.

    In Socket Mode Slack need not reach us. Without https it cannot, so the manifest then always uses that
    mode.
    """
    if not _URL.fullmatch(url):
        raise ValueError("the URL must start with https:// and contain no spaces, quotes or parameters")
    manifest = (files("manifest") / "slack.yaml").read_text("utf-8").replace("PLENARY_URL", url.rstrip("/"))
    public = url.startswith("https://")
    if socket_mode or not public:
        manifest = _ASKED_AT.sub("", manifest).replace(
            "socket_mode_enabled: false", "socket_mode_enabled: true"
        )
    return manifest if public else _BACK.sub("", manifest)


def write_creation_link(url: str, *, socket_mode: bool = False) -> str:
    """The link that opens Slack's page for a new app, with the manifest filled in."""
    manifest = yaml.safe_load(write_manifest(url, socket_mode=socket_mode))
    return _NEW_APP + quote(json.dumps(manifest, separators=(",", ":")), safe="")

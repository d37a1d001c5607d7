"""Numbers with their nouns, for the command line, which speaks only English."""

from __future__ import annotations

from bot.domain.community import Community


def write_count(count: int, one: str, several: str) -> str:
    return f"{count} {one if count == 1 else several}"


def summarise_community(community: Community) -> str:
    groups = write_count(len(community.groups), "group", "groups")
    profiles = write_count(len(community.profiles), "vote profile", "vote profiles")
    return f"{groups}, {profiles}"

"""Shows operators the upcoming prompts and erasures, as text or as JSON for other programs."""

from __future__ import annotations

from datetime import timedelta
from zoneinfo import ZoneInfo

import orjson

from adapters.community.words import write_duration
from bot.people.leaving import ErasureForecast
from bot.prompts.planning import ForecastPrompt


def describe_prompts(found: list[ForecastPrompt]) -> str:
    """One line per prompt: when, to whom, about what, and which rule of the plan asks."""
    return "\n".join(map(_describe_prompt, found)) or "No reminders are due in this time."


def _describe_prompt(one: ForecastPrompt) -> str:
    local = one.at.astimezone(ZoneInfo(one.member.zone))
    unit = f" for {one.unit}" if one.unit else ""
    return (
        f"{local:%a %Y-%m-%d %H:%M} {one.member.zone} ({one.at:%Y-%m-%d %H:%M} UTC)  {one.member.name}  "
        f"{one.about} {one.subject_id}{unit}: {one.rule} asks {_describe_occasion(one)}; it ends "
        f"{one.deadline:%Y-%m-%d %H:%M} UTC and has not been done"
    )


def _describe_occasion(one: ForecastPrompt) -> str:
    minutes = one.occasion.removesuffix("m")
    if not minutes.isdecimal():
        return f"at the {one.occasion}" if one.occasion == "opening" else one.occasion
    return f"{write_duration(timedelta(minutes=int(minutes)))} before the end"


def describe_ending(ending: ErasureForecast) -> str:
    """One line for each person who will be erased, and one for everything else."""
    people = [f"{at:%Y-%m-%d %H:%M} UTC  {member.name} is erased" for at, member in ending.people]
    entries = ", ".join(f"{count} of {kept.value}" for kept, count in ending.entries.items() if count)
    return "\n".join([*people, f"Erased in this time: {entries or 'nothing'}."])


def write_json(found: list[ForecastPrompt]) -> str:
    """One line of JSON per prompt, with the time in UTC and in the reader's zone."""
    return "\n".join(orjson.dumps(_fields(one)).decode() for one in found)


def _fields(one: ForecastPrompt) -> dict[str, object]:
    return {
        "at": one.at.isoformat(),
        "local": one.at.astimezone(ZoneInfo(one.member.zone)).isoformat(),
        "zone": one.member.zone,
        "member": one.member.id,
        "name": one.member.name,
        "about": one.about,
        "subject": one.subject_id,
        "unit": one.unit,
        "rule": one.rule,
        "occasion": _describe_occasion(one),
        "deadline": one.deadline.isoformat(),
    }

"""The current version understands everything that released versions did, with the same meaning."""

from collections.abc import Iterator
from contextlib import chdir
from pathlib import Path
from typing import Any

import pytest
import yaml

from bot.domain.spelling import fold_text
from tests.released.surface import freeze, surface
from tests.released.surface.surface import Tree
from tests.released.versions import for_versions_with

HERE = Path(__file__).parent
SUBJECTS = (
    "exports",
    "files",
    "json",
    "lines",
    "monitoring",
    "organisations",
    "pages",
    "programs",
    "settings",
    "times",
)
FROZEN = for_versions_with("surface/{}/words.json")


def expect(version: str, before: Any, now: Any) -> None:
    """Fails with everything that is missing or different."""
    gone = "\n".join(lost(before, now))
    assert not gone, f"understood in {version}, and not today:\n{gone}"


def lost(before: Any, now: Any, where: str = "") -> Iterator[str]:
    if isinstance(before, dict) and isinstance(now, dict):
        for name, held in before.items():
            if name in now:
                yield from lost(held, now[name], f"{where}{name} › ")
            else:
                yield f"{where}{name}"
    elif isinstance(before, list) and isinstance(now, list) and len(before) == len(now):
        for place, (held, holds) in enumerate(zip(before, now, strict=True), 1):
            yield from lost(held, holds, f"{where}{place} › ")
    elif str(before) != str(now):
        yield f"{where}{before} (today {now})"


@FROZEN
def test_released_command_words_keep_their_meaning(version: Path, released: Tree, today: Tree) -> None:
    expect(version.name, spelt(released["words"]), spelt(today["words"]))


def spelt(words: Tree) -> Tree:
    """Removes capitals and accents, because they do not matter."""
    return {
        f"{language} {context}": {fold_text(word): meaning for word, meaning in said.items()}
        for language, contexts in words.items()
        for context, said in contexts.items()
    }


@FROZEN
@pytest.mark.parametrize("subject", SUBJECTS)
def test_nothing_that_was_released_is_lost(subject: str, version: Path, released: Tree, today: Tree) -> None:
    expect(version.name, released[subject], today[subject])


@FROZEN
def test_no_released_program_has_a_new_required_argument(version: Path, released: Tree, today: Tree) -> None:
    needed = [
        f"{program} {name}"
        for program, taken in released["programs"].items()
        for name, said in today["programs"].get(program, {}).items()
        if name not in taken and "left out" not in said
    ]

    assert not needed, f"{version.name} did without"


RETIMED = {
    "any-news": ["56 days"],
    "update": ["42 days", "14 days", "7 days", "2 days"],
    "registration": ["70 days", "28 days", "7 days", "2 days"],
    "missing": ["14 days", "2 days"],
    "action-due": ["7 days", "2 days"],
    "mandate-expiring": ["182 days", "84 days", "42 days", "14 days", "2 days"],
    "last-call": ["2 days"],
}
"""Default times of reminders that have changed on purpose."""


def retime(meant: Tree, own: Tree) -> None:
    """Applies the new defaults. A file's `own` rules keep their times, and a report gets a last reminder."""
    for slug, rule in meant["prompts"].items():
        if slug not in own and rule["about"] in RETIMED:
            rule["before"] = RETIMED[rule["about"]]
        elif rule["about"] == "update" and "2 days" not in rule["before"]:
            rule["before"].append("2 days")


def test_released_community_files_keep_their_meaning(version: Path) -> None:
    """For the shipped file, and as that version exported it."""
    with chdir(HERE):
        for exported in Path(version.name, "communities").glob("*.exported.yaml"):
            for file in (exported.with_name(exported.name.replace(".exported", "")), exported):
                meant = yaml.load(exported.read_text("utf-8"), yaml.BaseLoader)
                retime(meant, yaml.load(file.read_text("utf-8"), yaml.BaseLoader).get("prompts", {}))
                expect(f"{version.name}, {file.name}", meant, surface.community(str(file)))


@pytest.mark.lab
def test_the_surface_of_the_current_version_can_be_frozen(tmp_path: Path) -> None:
    with chdir(HERE):
        freeze.write(surface, tmp_path / "today", tmp_path / "data")

    assert {file.stem for file in (tmp_path / "today").glob("*.json")} == {"words", *SUBJECTS}

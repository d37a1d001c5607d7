"""A group's outputs: the work that it publishes, in numbered versions that a vote can endorse."""

import re
from dataclasses import dataclass
from datetime import datetime

from bot.domain.keys import Key
from bot.domain.refusal import Refusal
from bot.domain.text_limits import check_title

MAX_OUTPUT_TITLE_LENGTH = 120
_TRANSLATION_KEY = re.compile(Key.TRANSLATION.of("([0-9]{1,9})", "([0-9]{1,9})", "([a-z]{2,3})"))


@dataclass(frozen=True, slots=True)
class OutputVersion:
    """One version; `url` is empty if it has no link."""

    number: int
    url: str
    member_id: int
    at: datetime
    languages: tuple[str, ...] = ()
    """The codes of the languages for which a translation has been added. Its file may be gone again."""


@dataclass(frozen=True, slots=True)
class Output:
    """An output of a group with its versions, oldest first. Without any, it is shown in no list."""

    id: int
    group_id: int
    title: str
    versions: tuple[OutputVersion, ...]
    withdrawn_versions: tuple[OutputVersion, ...] = ()
    """They have no link and no file. The draft of a vote may still name one."""

    @property
    def latest(self) -> OutputVersion:
        return (self.versions or self.withdrawn_versions)[-1]

    @property
    def next_number(self) -> int:
        """The number of a withdrawn version is not used again."""
        return max(version.number for version in (*self.versions, *self.withdrawn_versions)) + 1

    def has_version(self, number: int) -> bool:
        """Whether this version exists, and is not withdrawn."""
        return any(version.number == number for version in self.versions)

    def version(self, number: int) -> OutputVersion:
        """Returns a version, even if it is withdrawn. Raises LookupError if there is none."""
        for version in (*self.versions, *self.withdrawn_versions):
            if version.number == number:
                return version
        raise LookupError(f"output {self.id} has no version {number}")


@dataclass(frozen=True, slots=True)
class Translation:
    """Identifies the translation of a version into one language. It is one file, and is never endorsed."""

    output_id: int
    version: int
    language: str

    @classmethod
    def parse(cls, key: str) -> Translation | None:
        """Parses a key such as "translation:3:2:fr". Returns None for any other text."""
        match = _TRANSLATION_KEY.fullmatch(key)
        return cls(int(match[1]), int(match[2]), match[3]) if match else None

    @property
    def key(self) -> str:
        """The subject to which its file is attached."""
        return Key.TRANSLATION.of(self.output_id, self.version, self.language)


def list_translations(output: Output, version: int) -> list[Translation]:
    return [Translation(output.id, version, language) for language in output.version(version).languages]


def check_output_title(text: str) -> str:
    """Returns the title as it will be stored. Refuses one that is empty or too long."""
    return check_title(text, MAX_OUTPUT_TITLE_LENGTH, Refusal("An output needs a title."))

"""The JSON bodies that can be posted to the API, and how each maps to the form of its command.

A class's `route` is its path below /api/v1. The docstrings and field descriptions of the classes are
published in the OpenAPI document.
"""

import re
from abc import abstractmethod
from datetime import UTC, datetime
from typing import Annotated, ClassVar, Self

from pydantic import AfterValidator, AwareDatetime, BaseModel, ConfigDict, Field, model_validator

from bot.domain.text_limits import MAX_TEXT_LENGTH
from bot.domain.votes.drafts import MAX_OPTION_LENGTH, MAX_QUESTION_LENGTH
from bot.domain.votes.quick_polls import MAX_POLL_OPTIONS

PLENARY_ALIAS = "everybody"
"""A value of `group` that means the plenary group, whose id differs between communities."""

_CONTROL_CHARACTER = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f]")
"""Matches control characters other than tab, line feed and carriage return."""


def _check_text(text: str) -> str:
    if _CONTROL_CHARACTER.search(text):
        raise ValueError("it contains a control character")
    if not text.strip():
        raise ValueError("it is empty")
    return text


def _check_line(text: str) -> str:
    if len(text.strip().splitlines()) > 1:
        raise ValueError("it contains a line break")
    return _check_text(text).strip()


def _convert_to_utc(at: datetime) -> datetime:
    try:
        return at.astimezone(UTC)
    except OverflowError:
        raise ValueError("the year is out of range") from None


Markdown = Annotated[str, Field(min_length=1, max_length=MAX_TEXT_LENGTH), AfterValidator(_check_text)]
Question = Annotated[str, Field(min_length=1, max_length=MAX_QUESTION_LENGTH), AfterValidator(_check_line)]
Option = Annotated[str, Field(min_length=1, max_length=MAX_OPTION_LENGTH), AfterValidator(_check_line)]
Options = Annotated[list[Option], Field(min_length=2, max_length=MAX_POLL_OPTIONS)]
Deadline = Annotated[AwareDatetime, AfterValidator(_convert_to_utc)]


class Post(BaseModel):
    """The body of a request that posts something."""

    model_config = ConfigDict(extra="forbid", frozen=True, strict=True)

    route: ClassVar[str]
    command: ClassVar[str]

    group: str = Field(description=f"The `id` of a group, or `{PLENARY_ALIAS}` for all members.")

    @abstractmethod
    def to_fields(self) -> dict[str, str]:
        """Returns the inputs of the command's form, without the group."""


class NewUpdate(Post):
    """Posts an update to a group that the token's owner is in."""

    route = "updates"
    command = "update"

    group: str = Field(description="The `id` of a group.")
    text: Markdown = Field(description="In Markdown.")
    objective: int | None = Field(
        None, ge=1, le=9999, description="The number of the objective in the group's mandate."
    )

    def to_fields(self) -> dict[str, str]:
        return {"text": self.text, "objective": str(self.objective or "")}


class NewAnnouncement(Post):
    """Sends an announcement to a group or to all members, with no limit on the number of recipients."""

    route = "announcements"
    command = "announce"

    text: Markdown = Field(description="In Markdown. The first line is also the subject of the email.")

    def to_fields(self) -> dict[str, str]:
        return {"text": self.text}


class NewPoll(Post):
    """Starts a poll for a group or for all members. A poll is not binding."""

    route = "polls"
    command = "poll"

    question: Question = Field(description="One line.")
    options: Options | None = Field(
        None,
        description="One line each. The default is Yes and No. Options stay as they are, unless each names a "
        "day. To find a date, send times in RFC 3339, such as `2027-05-14T10:00:00+02:00`. Each member sees "
        "them in their own time zone, and may choose several. Seconds are ignored.",
    )
    closes_at: Deadline | None = Field(None, description="RFC 3339. Seconds are ignored.")
    several: bool = Field(default=False, description="Whether a person may choose several options.")
    limit: int | None = Field(
        None, ge=1, le=MAX_POLL_OPTIONS, description="The maximum number of options that a person may choose."
    )
    anonymous: bool = Field(default=False, description="Whether the voters' names are hidden.")
    additions: bool = Field(default=False, description="Whether anybody may add an option.")

    @model_validator(mode="after")
    def _check_limit(self) -> Self:
        if self.limit and "several" in self.model_fields_set:  # both were sent
            limit_allows_several = self.limit > 1
            if self.several != limit_allows_several:
                raise ValueError("`several` contradicts `limit`")
        return self

    def to_fields(self) -> dict[str, str]:
        flags = {"several": self.several, "anonymous": self.anonymous, "additions": self.additions}
        return {
            "question": self.question,
            "options": "\n".join(self.options or ()),
            "closes": f"{self.closes_at:%Y-%m-%d %H:%M} UTC" if self.closes_at else "",
            "limit": str(self.limit or ""),
            **{name: "yes" for name, is_set in flags.items() if is_set},
        }


POST_TYPES: tuple[type[Post], ...] = (NewUpdate, NewAnnouncement, NewPoll)

JSON_FIELD_BY_PARAMETER = {"closes": "closes_at"}
"""The command parameters whose JSON field has a different name."""

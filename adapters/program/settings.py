"""Defines the operator's settings, with their defaults and checks. `settings_sources.py` reads them.

The field `smtp_url` is the variable `PLENARY_SMTP_URL`, or the key `smtp_url` at the top of the TOML file.
Each Slack workspace or Teams bot is a connection with a section of its own, such as `[[slack]]`.
"""

import re
from pathlib import Path
from typing import Annotated, Literal
from urllib.parse import urlsplit

from pydantic import BaseModel, ConfigDict, Field, SecretStr, ValidationInfo, field_validator

from adapters.chat.platform import ChatPlatform
from adapters.mail import MailServer, parse_server
from adapters.microsoft import ExpiryDate
from adapters.program.chat_platforms import CHAT_PLATFORMS
from bot.domain.people.people import IdentityKey, Platform

CHATS_BY_SECTION = {chat.platform.value: chat for chat in CHAT_PLATFORMS}
MAX_PORT = 65535
_HOST = re.compile(r"([A-Za-z0-9.-]+|\[[0-9A-Fa-f:.]+\])(:[1-9][0-9]{0,4})?")
"""A host name, or an IPv6 address in brackets, with an optional port."""
_SECRETARY_ACCOUNT = re.compile(rf"(?:({'|'.join(CHATS_BY_SECTION)}):([^/\s]+)/([^/\s]+)|web:(\S+@\S+))")
"""Matches an account such as `slack:T01/U02` (groups 1 to 3) or `web:ada@example.org` (group 4)."""


class SettingsErrors(Exception):
    """All errors in the settings, with one sentence for each."""

    def __init__(self, problems: list[str]) -> None:
        super().__init__("\n".join(problems))
        self.problems = problems


class Settings(BaseModel):
    """The settings of `plenary`, as docs/settings.md describes them.

    `read_settings` returns a subclass, which also has a field for the connections of each chat platform.
    """

    model_config = ConfigDict(extra="forbid", frozen=True)

    data: Path = Path("data")
    """The folder for the database, its backups and the keys, unless other settings put them elsewhere."""
    database_url: str = ""
    community: str = "logistics"
    """The path of a community file, or the name of a built-in community."""
    secretaries: tuple[str, ...] = ()
    """The email addresses or chat accounts of the first secretaries."""
    url: str = ""
    """The public URL that members open, or "" if there is none."""
    board: Literal["off", "members", "public"] = "members"
    """Who sees the board, the web page with recent decisions, the groups and the next meeting."""
    metrics: str = "127.0.0.1:9464"
    """HOST:PORT at which metrics are served, or "" to turn them off."""
    keys: Path | None = None
    """The keys folder, or None for the default. See `keys_folder`."""
    backups: Annotated[bool | Path, Field(union_mode="left_to_right")] = True
    """The folder for the hourly backups, or whether to write them to the default one. See `backup_folder`."""
    file_quota: int = 0
    """The megabytes available for members' files. With 0, new files are kept only as links."""
    secret_key: SecretStr = SecretStr("")
    """One or more keys, separated by commas. See `secret_keys`."""
    webhook_hosts: tuple[str, ...] = ()
    """The hosts to which webhooks may send events."""
    smtp_url: SecretStr = SecretStr("")
    smtp_secret_expires: ExpiryDate | None = None
    """The day on which the client secret for Microsoft 365 email expires."""
    mail_from: Annotated[str, Field(validate_default=True)] = ""

    @field_validator("secretaries")
    @classmethod
    def _check_secretaries(cls, values: tuple[str, ...]) -> tuple[str, ...]:
        # A bare email address is short for `web:ADDRESS`.
        keys = tuple(f"web:{value}" if "@" in value and ":" not in value else value for value in values)
        for key in keys:
            if not _SECRETARY_ACCOUNT.fullmatch(key):
                raise ValueError(f"{key!r} is not an email address, slack:TEAM/USER or teams:TENANT/OBJECTID")
        return keys

    @field_validator("file_quota", mode="before")
    @classmethod
    def _read_quota(cls, value: object) -> int:
        megabytes = re.fullmatch(r"([0-9]{1,9})\s*(MB)?", str(value), re.IGNORECASE)
        if not megabytes:
            raise ValueError("use a number of megabytes, such as 500, or 0 to store no files")
        return int(megabytes[1])

    @field_validator("metrics")
    @classmethod
    def _check_metrics(cls, value: str) -> str:
        address = re.fullmatch(r"[^\s/]+:(?P<port>\d{1,5})", value)
        is_valid = address is not None and int(address["port"]) <= MAX_PORT
        if value and not is_valid:
            raise ValueError(
                "use ADDRESS:PORT, such as 127.0.0.1:9464, or leave it empty to turn metrics off"
            )
        return value

    @field_validator("url")
    @classmethod
    def _check_url(cls, value: str) -> str:
        if value and not re.fullmatch(r"https?://[^\s/]+(?<!:)(/[^\s]*)?", value):
            raise ValueError("use the full URL that members open, for example https://plenary.example.org")
        return value.rstrip("/")

    @field_validator("webhook_hosts")
    @classmethod
    def _check_hosts(cls, values: tuple[str, ...], info: ValidationInfo) -> tuple[str, ...]:
        for host in values:
            if not _HOST.fullmatch(host):
                raise ValueError(
                    f"{host!r} is not a host name; use tools.example.org or tools.example.org:8443"
                )
        # A setting that is itself invalid is missing from `info.data`. "unknown" avoids a second error.
        if values and not info.data.get("secret_key", SecretStr("unknown")).get_secret_value():
            raise ValueError("also needs PLENARY_SECRET_KEY, which encrypts webhook secrets")
        return tuple(host.lower() for host in values)

    @field_validator("smtp_url")
    @classmethod
    def _check_smtp(cls, value: SecretStr, info: ValidationInfo) -> SecretStr:
        if value.get_secret_value():
            # The sender is a placeholder. `_check_sender` checks the real one.
            parse_server(value.get_secret_value(), "Plenary <plenary@example.org>")
            # As in `_check_hosts`, "unknown" avoids a second error if the URL is itself invalid.
            if not info.data.get("url", "unknown"):
                raise ValueError("also needs PLENARY_URL, for the links in emails")
        return value

    @field_validator("mail_from")
    @classmethod
    def _check_sender(cls, value: str, info: ValidationInfo) -> str:
        url = info.data.get("smtp_url")
        if url and url.get_secret_value():
            parse_server(url.get_secret_value(), value)
        return value

    @field_validator("database_url")
    @classmethod
    def _check_database(cls, value: str) -> str:
        if value and not re.match(r"sqlite:///.|postgresql(\+psycopg)?://", value):
            raise ValueError("use sqlite:///FILE or postgresql://USER@HOST/NAME")
        try:
            urlsplit(value).port  # noqa: B018 - this parses the port
        except ValueError:
            raise ValueError("for several hosts, use postgresql://USER@/NAME?host=A,B&port=1,2") from None
        return value

    def connections[C](self, chat: ChatPlatform[C]) -> tuple[C, ...]:
        """Returns the credentials of each workspace or bot that is configured for this platform."""
        connections: tuple[C, ...] = getattr(self, chat.platform.value, ())
        return connections

    def require_url(self) -> str:
        """Returns the public URL. Raises `SettingsErrors` if it is not set."""
        if not self.url:
            raise SettingsErrors(["PLENARY_URL: is missing; the platforms need to know the URL"])
        return self.url

    @property
    def database(self) -> str:
        """The URL of the database. The default is an SQLite file in the data folder."""
        return self.database_url or f"sqlite:///{self.data / 'plenary.sqlite'}"

    @property
    def sqlite_file(self) -> Path | None:
        """The file of the database; None for PostgreSQL."""
        return Path(self.database.removeprefix("sqlite:///")) if self.database.startswith("sqlite:") else None

    @property
    def database_folder(self) -> Path:
        """The folder of the database's file. With PostgreSQL it is the data folder."""
        return self.sqlite_file.parent if self.sqlite_file else self.data

    @property
    def keys_folder(self) -> Path:
        """The folder for the keys of encrypted votes, and for other files that must stay out of backups.

        The default is inside the data folder, but `plenary setup` puts it next to that folder.
        """
        return self.keys or self.data / "keys"

    @property
    def backup_folder(self) -> Path | None:
        """The folder for the hourly backups, or None if they are off."""
        if isinstance(self.backups, Path):
            return self.backups
        return self.data / "backups" if self.backups else None

    @property
    def secret_keys(self) -> tuple[str, ...]:
        """Secrets that protect stored tokens: the first one encrypts, all of them decrypt."""
        keys = (part.strip() for part in self.secret_key.get_secret_value().split(","))
        return tuple(key for key in keys if key)

    @property
    def stores_files(self) -> bool:
        """Whether members' files are stored. That needs a URL, from which they can be downloaded."""
        return bool(self.file_quota and self.url)

    @property
    def sends_email(self) -> bool:
        return bool(self.smtp_url.get_secret_value())

    @property
    def mail_server(self) -> MailServer | None:
        return parse_server(self.smtp_url.get_secret_value(), self.mail_from) if self.sends_email else None

    def list_secretary_identities(self) -> tuple[IdentityKey, ...]:
        """Returns the accounts that become secretaries if there is no secretary yet."""
        matches = (_SECRETARY_ACCOUNT.fullmatch(value) for value in self.secretaries)
        return tuple(_build_identity(match) for match in matches if match)


def _build_identity(account: re.Match[str]) -> IdentityKey:
    """Converts a match of `_SECRETARY_ACCOUNT`."""
    platform, tenant, user, email = account.groups()
    if platform:
        return IdentityKey(Platform(platform), tenant, user)
    return IdentityKey(Platform.WEB, "web", email)

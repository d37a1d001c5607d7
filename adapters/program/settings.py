"""Settings from the environment and a TOML file. All errors are reported at once."""

from __future__ import annotations

import json
import os
import re
import tomllib
from collections.abc import Iterable, Iterator, Mapping
from inspect import get_annotations
from pathlib import Path
from typing import Annotated, Any, Literal, TypeVar, get_args
from urllib.parse import urlsplit

from pydantic import (
    BaseModel,
    ConfigDict,
    Field,
    SecretStr,
    ValidationError,
    ValidationInfo,
    create_model,
    field_validator,
)

from adapters.chat.platform import ChatPlatform
from adapters.files import replace_private_file
from adapters.mail import MailServer, parse_server
from adapters.microsoft import ExpiryDate
from adapters.program.chat_platforms import PLATFORMS
from adapters.text_files import decode_text, get_error_line
from bot.domain.people.people import IdentityKey, Platform

C = TypeVar("C")

_CHATS = {chat.platform.value: chat for chat in PLATFORMS}
USUAL_FILE = "plenary.toml"
_DESCRIBING = ("PLENARY_COMMUNITY", "PLENARY_SECRETARIES")
LAST_PORT = 65535
_HOST = re.compile(r"([A-Za-z0-9.-]+|\[[0-9A-Fa-f:.]+\])(:[1-9][0-9]{0,4})?")
_VARIABLE = re.compile(r"(?:export\s+)?([A-Z][A-Z0-9_]*)\s*=\s*(.*)")
_AT_LINE = re.compile(r"at line (\d+)")
_PAIRS = ('""', "''", "“”", "””", "„“", "‘’")
_SECRET = re.compile(
    r"""(\w*(?:secret(?!ar)|token|password|smtp_url|database_url)\w*\s*=\s*)("[^"]*"|'[^']*'|[^\s,}]+)""",
    re.IGNORECASE,
)
_TYPESET = re.compile(r"[“”„\u00a0]|=\s*‘")
_SECRETARY = re.compile(rf"(?:({'|'.join(_CHATS)}):([^/\s]+)/([^/\s]+)|web:(\S+@\S+))")


class SettingsErrors(Exception):
    """All errors in the settings, with one sentence for each."""

    def __init__(self, problems: list[str]) -> None:
        super().__init__("\n".join(problems))
        self.problems = problems


class Settings(BaseModel):
    """The settings of `plenary`. `read_settings` adds a field for the connections of each chat platform."""

    model_config = ConfigDict(extra="forbid", frozen=True)

    data: Path = Path("data")
    database_url: str = ""
    community: str = "logistics"
    secretaries: tuple[str, ...] = ()
    url: str = ""
    board: Literal["off", "members", "public"] = "members"
    metrics: str = "127.0.0.1:9464"
    """an address, or empty without metrics"""
    keys: Path | None = None
    file_quota: int = 0
    """megabytes for members' files; with 0, new files stay links"""
    secret_key: SecretStr = SecretStr("")
    webhook_hosts: tuple[str, ...] = ()
    smtp_url: SecretStr = SecretStr("")
    smtp_secret_expires: ExpiryDate | None = None
    mail_from: Annotated[str, Field(validate_default=True)] = ""

    @field_validator("secretaries")
    @classmethod
    def _check_secretaries(cls, values: tuple[str, ...]) -> tuple[str, ...]:
        keys = tuple(f"web:{value}" if "@" in value and ":" not in value else value for value in values)
        for key in keys:
            if not _SECRETARY.fullmatch(key):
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
        port = re.fullmatch(r"[^\s/]+:(\d{1,5})", value)
        if value and not (port and int(port[1]) <= LAST_PORT):
            raise ValueError(
                "use ADDRESS:PORT, such as 127.0.0.1:9464, or leave it empty to turn metrics off"
            )
        return value

    @field_validator("url")
    @classmethod
    def _check_url(cls, value: str) -> str:
        if value and not re.fullmatch(r"https?://[^\s/]+(/[^\s]*)?", value):
            raise ValueError("use the full URL that members open, for example https://plenary.example.org")
        return value.rstrip("/")

    @field_validator("webhook_hosts")
    @classmethod
    def _check_hosts(cls, values: tuple[str, ...], known: ValidationInfo) -> tuple[str, ...]:
        for host in values:
            if not _HOST.fullmatch(host):
                raise ValueError(
                    f"{host!r} is not a host name; use tools.example.org or tools.example.org:8443"
                )
        if values and not known.data.get("secret_key", SecretStr("unknown")).get_secret_value():
            raise ValueError("also needs PLENARY_SECRET_KEY, which encrypts webhook secrets")
        return tuple(host.lower() for host in values)

    @field_validator("smtp_url")
    @classmethod
    def _check_smtp(cls, value: SecretStr, known: ValidationInfo) -> SecretStr:
        if value.get_secret_value():
            parse_server(value.get_secret_value(), "Plenary <plenary@example.org>")
            if not known.data.get("url", "unknown"):
                raise ValueError("also needs PLENARY_URL, for the links in emails")
        return value

    @field_validator("mail_from")
    @classmethod
    def _check_sender(cls, value: str, known: ValidationInfo) -> str:
        url = known.data.get("smtp_url")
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

    def connections(self, chat: ChatPlatform[C]) -> tuple[C, ...]:
        connections: tuple[C, ...] = getattr(self, chat.platform.value, ())
        return connections

    def address(self) -> str:
        """The address that members use; raises SettingsErrors if it is not set."""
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
        """The folder for the keys of sealed votes. The default is in the data folder."""
        return self.keys or self.data / "keys"

    @property
    def secret_keys(self) -> tuple[str, ...]:
        """Secrets that protect stored tokens: the first one encrypts, all of them decrypt."""
        return tuple(key for part in self.secret_key.get_secret_value().split(",") if (key := part.strip()))

    @property
    def stores_files(self) -> bool:
        """Without a URL, nobody could download them."""
        return bool(self.file_quota and self.url)

    @property
    def mails(self) -> bool:
        return bool(self.smtp_url.get_secret_value())

    @property
    def mail_server(self) -> MailServer | None:
        return parse_server(self.smtp_url.get_secret_value(), self.mail_from) if self.mails else None

    def secretary_keys(self) -> tuple[IdentityKey, ...]:
        """The identities that become secretaries while there is none."""
        matches = (_SECRETARY.fullmatch(value) for value in self.secretaries)
        return tuple(
            IdentityKey(Platform(m[1]), m[2], m[3]) if m[1] else IdentityKey(Platform.WEB, "web", m[4])
            for m in matches
            if m
        )


_PLAIN = {f"PLENARY_{field.upper()}": field for field in Settings.model_fields}
_LISTS = {"secretaries", "service_hosts", "webhook_hosts"}
VARIABLES = (*_PLAIN, "PLENARY_SETTINGS", *(name for chat in PLATFORMS for name in chat.variables))
"""All variables that Plenary reads. docs/settings.md describes them."""
_SECTIONS: dict[str, Any] = {name: (chat.connections, ()) for name, chat in _CHATS.items()}
_TOP = "at the top of the file, above the first section"
_WHOLE = create_model("Settings", __base__=Settings, **_SECTIONS)


def read_settings(environ: Mapping[str, str] | None = None) -> Settings:
    """Reads the settings; raises SettingsErrors with all errors. The environment overrides the file.

    By default it reads the program's environment. If that names no file and no community, it also reads
    `plenary.toml` in the current folder.
    """
    is_described = environ is not None or any(map(os.environ.get, _DESCRIBING))
    usual = USUAL_FILE if not is_described and os.access(USUAL_FILE, os.F_OK) else ""
    # A byte order mark at the start of an environment file ends up in the first variable's name.
    given = os.environ if environ is None else environ
    environ = {name.lstrip("\ufeff"): strip_quotes(value) for name, value in given.items()}
    path = environ.get("PLENARY_SETTINGS") or usual
    tree, variables = _read_file(path) if path else ({}, {})
    tree = _drop_empty(tree)
    environ = {**{name: strip_quotes(value) for name, value in variables.items()}, **environ}
    problems = [
        f"{name}: there is no such setting"
        for name in environ
        if name.startswith("PLENARY_") and name not in VARIABLES
    ]
    for name, value in nest_variables(environ).items():
        own = tree.get(name, []) if name in _CHATS else []
        tree[name] = (
            [*own, *(connection for connection in value if connection not in own)]
            if name in _CHATS
            else value
        )
    try:
        settings = _WHOLE.model_validate(tree)
    except ValidationError as error:
        for one in error.errors():
            problems += _describe_misplaced(one) or [_describe_error(one)]
        raise SettingsErrors(problems) from None
    if problems:
        raise SettingsErrors(problems)
    return settings


def nest_variables(environ: Mapping[str, str]) -> dict[str, Any]:
    """Converts variables to the structure of the settings file."""
    singles = {section: _read_variables(environ, chat.variables) for section, chat in _CHATS.items()}
    connections = {section: [single] for section, single in singles.items() if single}
    return {**_read_variables(environ, _PLAIN), **connections}


def _read_variables(environ: Mapping[str, str], names: Mapping[str, str]) -> dict[str, Any]:
    return _drop_empty({field: environ[name] for name, field in names.items() if name in environ})


def _drop_empty(tree: Mapping[str, Any]) -> dict[str, Any]:
    """The values that are set. An empty one is the default, except that it switches metrics off."""
    values = {name: value.strip() if isinstance(value, str) else value for name, value in tree.items()}
    for name in _LISTS & values.keys():
        if isinstance(values[name], str):
            values[name] = [*filter(None, re.split(r"[,;\s]+", values[name]))]
    return {name: value for name, value in values.items() if value not in ("", []) or name == "metrics"}


def _read_file(path: str) -> tuple[dict[str, Any], Mapping[str, str]]:
    """Returns the TOML tree, or the variables if the file consists of NAME=value lines."""
    try:
        lines = decode_text(Path(path).read_bytes()).replace("\r\n", "\n").replace("\r", "\n").split("\n")
    except OSError as error:
        raise _file_error(f"{path} cannot be read ({error.strerror})") from None
    except UnicodeDecodeError as error:
        place = f"{path}, line {get_error_line(error)}"
        raise _file_error(f"{place}: not UTF-8; save the file as UTF-8") from None
    first = next((line for line in map(str.strip, lines) if line and line[0] != "#"), "")
    if _VARIABLE.fullmatch(first):
        return {}, _parse_variables(path, lines)
    try:
        return tomllib.loads("\n".join(lines)), {}
    except tomllib.TOMLDecodeError as error:
        at = _AT_LINE.search(str(error))
        line = int(at[1]) if at else len("\n".join(lines).rstrip().split("\n"))
        if _TYPESET.search(lines[line - 1]):
            what = f"{path}, line {line}: found curly quotation marks or no-break spaces; use plain ones"
            raise _file_error(what) from None
        raise _file_error(f"{path} is not valid TOML: {error}") from None


def _file_error(what: str) -> SettingsErrors:
    return SettingsErrors([f"PLENARY_SETTINGS: {what}"])


def _parse_variables(path: str, lines: list[str]) -> dict[str, str]:
    variables = {}
    for number, line in enumerate(map(str.strip, lines), 1):
        if line and line[0] != "#":
            variable = _VARIABLE.fullmatch(line)
            if not variable:
                raise _file_error(f"{path}, line {number}: use NAME=value, as on the previous lines")
            variables[variable[1]] = variable[2]
    return variables


def _describe_misplaced(error: Any) -> list[str]:  # noqa: ANN401 - pydantic's own shape
    """Says where settings belong that are in the wrong section, or in an invented one such as `[mail]`."""
    if error["type"] not in ("extra_forbidden", "unexpected_keyword_argument"):
        return []
    *outer, name = error["loc"]
    value = error["input"]
    tables = [value] if isinstance(value, dict) else _list_tables(value)
    if tables:
        section = f"in [{name}]"
        names = [key for table in tables for key in table]
    else:
        section = f"in [[{outer[0]}]]" if outer else _TOP
        names = [name]
    homes = {key: _list_homes(key) for key in names}
    return [
        f"{key}: belongs {' or '.join(places)}, not {section}"
        for key, places in homes.items()
        if places and section not in places
    ]


def _list_homes(name: str) -> list[str]:
    """Where the file can have a setting with this name."""
    sections = [
        f"in [[{section}]]"
        for section, chat in _CHATS.items()
        if name in get_annotations(get_args(chat.connections)[0])
    ]
    return [_TOP] if name in Settings.model_fields else sections


def _describe_error(error: Any) -> str:  # noqa: ANN401 - pydantic's own shape
    """Describes an error under the name that the operator used. Leaves out the value, which may be secret."""
    where = [str(part) for part in error["loc"]]
    fields = _CHATS[where[0]].variables if where[0] in _CHATS else _PLAIN
    names = [name for name, field in fields.items() if field in (where[0], where[-1])]
    message = "is missing" if error["type"] == "missing" else error["msg"].removeprefix("Value error, ")
    return f"{names[0] if names else '.'.join(where)}: {message}"


def strip_quotes(value: str) -> str:
    """Removes quotation marks around a value, because some programs pass them on."""
    value = value.strip()
    return value[1:-1].strip() if len(value) > 1 and value[0] + value[-1] in _PAIRS else value


def hide_secrets(text: str) -> str:
    """Replaces all secrets in a settings file, to show it to somebody."""
    return _SECRET.sub(r"\1…", text)


def write_settings_file(path: Path, tree: Mapping[str, Any]) -> None:
    """Writes a TOML file that only its owner can read, whole or not at all; raises OSError."""
    plain = [(name, value) for name, value in tree.items() if not _list_tables(value)]
    parts = ["".join(_write_lines(plain))]
    for name, value in tree.items():
        parts += [f"[[{name}]]\n{''.join(_write_lines(table.items()))}" for table in _list_tables(value)]
    replace_private_file(path, "\n".join(parts).encode())


def _list_tables(value: Any) -> list[dict[str, Any]]:  # noqa: ANN401 - a tree of TOML values
    return [each for each in value if isinstance(each, dict)] if isinstance(value, list) else []


def _write_lines(values: Iterable[tuple[str, Any]]) -> Iterator[str]:
    """Writes texts and lists of texts, which look the same in TOML and JSON."""
    for name, value in values:
        yield f"{name} = {json.dumps(value, ensure_ascii=False)}\n"

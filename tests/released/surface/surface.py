"""What people and programs can send to the imported version, and how it understands that.

`freeze.py` imports a released version and stores its answers. The tests ask the current version the same.
This module therefore uses little of the product: its composition root, requests and the format of the
community file.
"""

import json
import os
import re
import shlex
import subprocess
import sys
import warnings
from collections.abc import Awaitable, Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from functools import partial, partialmethod
from html import unescape
from pathlib import Path
from typing import Any
from unittest.mock import patch
from urllib.parse import urlencode

import yaml
from babel.messages.pofile import read_po
from prometheus_client import REGISTRY
from pydantic import BaseModel
from typer.main import get_command
from typer.testing import CliRunner

import bot.__main__ as root
from adapters.formats.community.schema import CommunityShape
from adapters.program import application, startup
from adapters.program.settings import SettingsErrors
from adapters.program.settings_sources import read_settings
from bot.args import split_command
from bot.commands.context import Context
from bot.domain.instants import parse_instant
from bot.domain.refusal import Refusal
from bot.requests import ConversationKey, IdentityKey, Platform, Request

Tree = dict[str, Any]
"""Names with everything that belongs to them."""
Questions = Mapping[str, Iterable[str]]
"""By subject. The stored answers of a version are the questions to all later ones."""

CHECKOUT = Path(root.__file__).parents[1]
TYPED_AT = datetime(2026, 9, 1, 9, tzinfo=UTC)
"""The instant from which the stored answers in `times.json` count."""
FIXED_DAY = datetime(2027, 1, 2, 12, tzinfo=UTC)
"""The day on which the bot runs. Some mandates have ended by then, so `doctor` has a note to give."""
_CLOCK_OFFSET = FIXED_DAY - datetime.now(UTC)
"""Calculated once, so that the time does not jump back between two commands."""
TYPED_AS_SHOWN = ("language", "group kind")
"""Contexts of names that people must type exactly as shown."""
SECRETARY = "sol@example.org"
MAILED = '["leave","training"]'
"""A button in the format of links in mails."""
PLATFORMS = {
    "PLENARY_URL": "https://plenary.example.org",
    "PLENARY_SECRETARIES": f"web:{SECRETARY}",
    "PLENARY_SMTP_URL": "smtp://127.0.0.1",
    "PLENARY_MAIL_FROM": "Plenary <plenary@example.org>",
    "SLACK_SIGNING_SECRET": "secret",
    "SLACK_BOT_TOKEN": "xoxb-1",
    "SLACK_TEAM_ID": "T1",
    "MICROSOFT_APP_ID": "app",
    "MICROSOFT_APP_PASSWORD": "secret",
    "MICROSOFT_APP_TENANT_ID": "tenant",
}
"""Settings for a bot that is never started."""


def named(words: Iterable[object]) -> Tree:
    """Names without anything below them."""
    return {str(word): {} for word in words}


@contextmanager
def on_fixed_day() -> Iterator[None]:
    """Sets every new clock to `FIXED_DAY`. Answers depend on the day: “1.3” may be yesterday's date."""
    set_clock = partialmethod(startup.Clock.__init__, offset=_CLOCK_OFFSET)
    with patch.object(startup.Clock, "__init__", set_clock):
        yield


def settled(community: str, data: Path) -> dict[str, str]:
    """The settings of a bot with this community file and some organisations."""
    environment = {"PLENARY_DATA": str(data), "PLENARY_COMMUNITY": community}
    printed(f"plenary community load {community}", environment)
    printed("plenary organisations load samples/organisations.csv", environment)
    return environment


def answers(asked: Questions, environment: Mapping[str, str]) -> Tree:
    """The answers of this version by subject."""
    return {
        "words": _words(),
        "times": _understood(asked["times"], _time),
        "settings": _understood(asked["settings"], _settings),
        "files": {"settings": _keys(type(read_settings({}))), "community": _keys(CommunityShape)},
        "programs": dict(_programs("plenary", get_command(root.cli.build_cli(root.LazyProgram())))),
        **served(environment, partial(_served, asked)),
        "json": _understood(asked["json"], lambda line: _json(printed(line, environment))),
        "monitoring": {"metrics": _metrics(), "doctor": _problems()},
    }


def _understood[T](asked: Iterable[str], understand: Callable[[str], T]) -> dict[str, T]:
    """The meaning of each question, unless it is refused."""
    found = {}
    for question in asked:
        try:
            found[question] = understand(question)
        except (Refusal, SettingsErrors, ValueError) as refused:
            print(f"{question}: {refused}", file=sys.stderr)
    return found


def _words() -> Tree:
    """The meaning of each typed word, by language and context in the catalogue."""
    found: Tree = {"en": {}}
    for file in sorted((CHECKOUT / "bot" / "locales").glob("*.po")):
        with file.open("rb") as source:
            entries = [entry for entry in read_po(source) if entry.context]
        for entry in entries:
            several = bool(entry.auto_comments)  # the comment says that all of them are understood
            if several or entry.context in TYPED_AS_SHOWN:
                # The English name identifies the meaning and is understood in every language.
                found["en"].setdefault(entry.context, {})[entry.id] = entry.id
                said = found.setdefault(file.stem, {}).setdefault(entry.context, {})
                said |= dict.fromkeys(entry.string.split("|")[: None if several else 1], entry.id)
    return found


def _time(words: str) -> str:
    """The instant for a text typed in Paris at `TYPED_AT`."""
    return parse_instant(words, TYPED_AT, "Europe/Paris").isoformat()


def _settings(line: str) -> Tree:
    """The settings for variables, written like in a shell. An empty line returns all defaults."""
    given = read_settings(dict(word.split("=", 1) for word in shlex.split(line)))
    tree: Tree = json.loads(json.dumps(given.model_dump(exclude_unset=bool(line)), default=_plain))
    return tree


def _plain(value: Any) -> str:
    return value.get_secret_value() if hasattr(value, "get_secret_value") else str(value)


def _keys(file: type[BaseModel]) -> Tree:
    """The possible keys of a file, each with its own keys or its possible words."""
    with warnings.catch_warnings(action="ignore"):  # about defaults that JSON cannot represent
        schema = file.model_json_schema()

    def keys(part: Tree) -> Tree:
        if "$ref" in part:
            return keys(schema["$defs"][part["$ref"].rpartition("/")[2]])
        found = named(part.get("enum", ()))
        found |= {name: keys(value) for name, value in part.get("properties", {}).items()}
        if isinstance(any_name := part.get("additionalProperties"), dict):
            found["*"] = keys(any_name)
        for other in (*part.get("anyOf", ()), *filter(None, [part.get("items")])):
            found |= keys(other)
        return found

    return keys(schema)


def community(file: str) -> Tree:
    """The meaning of a community file, including all defaults."""
    tree: Tree = yaml.load(printed(f"plenary community export {file}", {}), yaml.BaseLoader)
    return tree


def _programs(name: str, command: Any) -> Iterator[tuple[str, Tree]]:
    """Each program with its options, and its arguments by position."""
    if subcommands := getattr(command, "commands", None):
        for word, subcommand in subcommands.items():
            yield from _programs(f"{name} {word}", subcommand)
        return
    taken: Tree = {}
    for place, param in enumerate(command.params, 1):
        called = param.opts if param.param_type_name == "option" else [f"argument {place}"]
        taken |= {each: {} if param.required else {"left out": str(param.default)} for each in called}
    yield name, taken


@on_fixed_day()
def printed(line: str, environment: Mapping[str, str]) -> str:
    """The output of a shell line: `plenary` with arguments, perhaps after variables."""
    words = shlex.split(line)
    if "<" in words:
        return _pipe(words[1:-2], Path(words[-1]))
    own = dict(word.split("=", 1) for word in words if word.startswith("PLENARY_"))
    # Ignores a developer's own settings. They may name platforms, which `plenary doctor` would contact.
    others = {name: None for name in os.environ if name.startswith(("PLENARY_", "SLACK_", "MICROSOFT_"))}
    done = CliRunner().invoke(
        root.cli.build_cli(root.LazyProgram()), words[len(own) + 1 :], env={**others, **environment, **own}
    )
    if done.exception and not isinstance(done.exception, SystemExit):
        raise done.exception
    print(done.stderr, end="", file=sys.stderr)  # the reason for a refusal
    return done.stdout


def _pipe(arguments: list[str], script: Path) -> str:
    """Runs in its own process, because a chat takes over standard input and the signals."""
    return subprocess.check_output(
        [sys.executable, "-m", "bot", *arguments], input=script.read_text("utf-8"), cwd=CHECKOUT, text=True
    )


def _json(answer: str) -> Tree:
    """The keys of a JSON answer, which has one value or one per line."""
    return _held(json.loads(answer if answer.startswith("{\n") else f"[{','.join(answer.splitlines())}]"))


def _held(value: Any) -> Tree:
    """The keys of a value with their own keys. For a list, those of all its items."""
    if isinstance(value, dict):
        return {key: _held(held) for key, held in value.items()}
    found: Tree = {}
    for item in value if isinstance(value, list) else ():
        found |= _held(item)
    return found


def _metrics() -> Tree:
    """The metrics with their labels."""
    return {
        name: named(metric._labelnames)
        for name, metric in REGISTRY._names_to_collectors.items()
        if name.startswith("plenary_") and not name.endswith("_created")
    }


def _problems() -> Tree:
    """The codes of all problems that `doctor` reports."""
    found = (code for source in sources() for code in re.findall(r'\bProblem\(\s*"([\w-]+)",', source))
    return named(sorted(found))


def sources() -> Iterator[str]:
    """The source files of the product."""
    for part in ("adapters", "bot"):
        for file in sorted((CHECKOUT / part).rglob("*.py")):
            yield file.read_text("utf-8")


@on_fixed_day()
def served[T](environment: Mapping[str, str], work: Callable[..., Awaitable[T]]) -> T:
    """Runs `work` with all parts of `plenary serve`, but without a socket.

    It gets the application, the dispatcher and the clock, which it may move.
    """
    found: list[T] = []
    clock = startup.Clock()
    compose = application.Dispatcher
    dispatchers = []

    def composed(*parts: Any, **options: Any) -> Any:
        dispatchers.append(compose(*parts, **options))
        return dispatchers[0]

    async def serve(front: Any, *_: Any) -> None:
        found.append(await work(front, dispatchers[0], clock))

    with patch.object(startup, "serve_http", serve), patch.object(application, "Dispatcher", composed):
        settings = read_settings({**environment, **PLATFORMS})
        startup.run_async(startup.serve(settings, clock, "127.0.0.1", 3978))
    return found[0]


async def _served(asked: Questions, front: Any, dispatcher: Any, clock: Any) -> Tree:
    browser = Browser(front)
    organisations = await dispatcher.store.read(lambda tx: tx.organisations.all_listed())
    return {
        "organisations": {one.name: {"class": one.kind, "votes": one.votes} for one in organisations},
        "lines": {line: heard for line in asked["lines"] if (heard := await _heard(dispatcher, line))},
        "pages": {page: methods for page in asked["pages"] if (methods := await _methods(browser, page))},
        "exports": await _exports(browser, dispatcher, clock),
    }


def _name(value: Any) -> str:
    """The name of a group, organisation or person; texts stay unchanged."""
    return getattr(value, "slug", None) or getattr(value, "name", value)


def _said(line: str) -> Request:
    """A line that the secretary types on the web."""
    who = IdentityKey(Platform.WEB, "web", SECRETARY)
    return Request(
        line, who, ConversationKey(Platform.WEB, "web", SECRETARY, personal=True), *split_command(line)
    )


async def _heard(dispatcher: Any, line: str) -> Tree:
    """The command and values for a line. It is not carried out."""
    heard: Tree = {}

    def hear(context: Context) -> None:
        heard[context.command.name] = {name: _name(value) for name, value in context.values.items()}
        raise Refusal("Nothing is to be done.")

    with patch.object(Context, "authorise_command", hear):
        await dispatcher(_said(line))
    return heard


class Browser:
    """Sends requests to the application without a server."""

    def __init__(self, front: Callable[..., Awaitable[None]]) -> None:
        self._front = front
        self._cookie = ""

    async def ask(self, method: str, address: str, form: Mapping[str, str] | None = None) -> tuple[int, str]:
        """Returns the status, and headers and body as one text."""
        path, _, query = address.partition("?")
        headers = {"cookie": self._cookie, "content-type": "application/x-www-form-urlencoded"}
        scope = {
            "type": "http", "http_version": "1.1", "method": method, "scheme": "https", "path": path,
            "raw_path": path.encode(), "query_string": query.encode(), "root_path": "",
            "headers": [(name.encode(), value.encode()) for name, value in headers.items()],
            "client": ("127.0.0.1", 1), "server": ("127.0.0.1", 1),
        }  # fmt: skip
        sent: list[Tree] = []

        async def receive() -> Tree:
            return {"type": "http.request", "body": urlencode(form or {}).encode(), "more_body": False}

        async def send(message: Tree) -> None:
            sent.append(message)

        await self._front(scope, receive, send)
        told = "\n".join(f"{name.decode()}: {value.decode()}" for name, value in sent[0]["headers"])
        if given := re.search(r"^set-cookie: ([^;]+)", told, re.MULTILINE):
            self._cookie = given[1]
        content = b"".join(message.get("body", b"") for message in sent[1:])
        return sent[0]["status"], f"{told}\n\n{content.decode('utf-8', 'replace')}"

    async def fill(self, address: str, **fields: str) -> None:
        """Sends a form of a page with its hidden values."""
        _, page = await self.ask("GET", address)
        hidden = dict(re.findall(r'type="hidden" name="(token|once)" value="([^"]*)"', page))
        await self.ask("POST", address, {**hidden, **fields})


async def _methods(browser: Browser, address: str) -> Tree:
    """The methods that an address supports. With a query, only if the page reads it."""
    path, _, name = address.partition("?")
    if name:
        _, answer = await browser.ask("GET", f"{path}?{name}=carried")
        return named(["GET"] if "carried" in answer else [])
    unusual, _ = await browser.ask("ANY", path)
    if unusual != 405:
        return named([] if unusual == 404 else ["GET"])
    return named([method for method in ("GET", "POST") if (await browser.ask(method, path))[0] != 405])


async def _exports(browser: Browser, dispatcher: Any, clock: Any) -> Tree:
    """The files of meetings with the names in them, and the text of a button in a mail."""
    _, calendar = await browser.ask("GET", "/calendar/meetings.ics")
    clock.offset += timedelta(days=730)  # afterwards the first meeting of the calendar is over
    link = re.search(r"code=([\w-]+)", str(await dispatcher(_said("web"))))
    assert link, "no private link"
    await browser.fill("/sign-in", code=link[1])
    await browser.fill("/chat", text="note 1 draft")
    _, note = await browser.ask("GET", "/notes/1")
    note += (await browser.ask("GET", "/notes/1/1/downloads"))[1]  # later versions list the files there
    _, content = await browser.ask("GET", "/notes/1/1/content.json")
    _, pressed = await browser.ask("GET", f"/chat?{urlencode({'press': MAILED})}")
    held = json.loads(content.partition("\n\n")[2])
    return {
        "/calendar/meetings.ics": named(re.findall(r"^([A-Z-]+)[:;]", calendar, re.MULTILINE)),
        **named(re.findall(r'href="(/notes/1/[^"]+\.\w+)"', note)),
        "/notes/1/1/content.json": {key: named(parts) for key, parts in held.items()},
        f"/chat?press={MAILED}": named(
            map(" ".join, re.findall(r'<button[^>]* value="\["(leave)", ?"(training)"\]"', unescape(pressed)))
        ),
    }

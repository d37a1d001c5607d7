"""The questions that `plenary setup` asks on a terminal, in their order."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass, field
from itertools import count
from pathlib import Path
from uuid import UUID

from adapters.chat.platform import real_now
from adapters.clock import Clock
from adapters.program import setup_checks as checks
from adapters.program import setup_community
from adapters.program.settings import SettingsErrors
from adapters.program.setup_community import RHYTHMS, NewCommunity
from adapters.program.setup_description import READERS
from adapters.program.setup_questions import QUESTIONS, SLACK, TEAMS, TRIAL, Answers, has_any
from adapters.program.setup_terminal import WrongAnswer, ask, choose, may_write, say
from adapters.slack import API_URL
from adapters.slack.manifest import build_creation_link
from adapters.teams import DEFAULT_APP_NAME
from adapters.teams.manifest import build_package
from bot.domain.spelling import find_nearest
from manifest import list_communities

PACKAGE = "plenary-teams.zip"
_PATH = re.compile(r"[./~].*/.*|/.*|.*\.ya?ml", re.IGNORECASE)
_ADDRESS = re.compile(r"https?://[A-Za-z0-9._:/\[\]-]+")
_CHATS = {"slack": ("slack",), "teams": ("teams",), "both": ("slack", "teams"), "only email": ()}


@dataclass
class Dialogue:
    """Asks for everything that `answers` lacks. It writes nothing, so the operator can stop at any time."""

    folder: Path
    answers: Answers
    described: dict[str, str]
    """the known fields of a new community"""
    files: dict[Path, bytes] = field(default_factory=dict)
    """what to write besides the settings"""
    notes: list[str] = field(default_factory=list)
    """what to say once everything is written"""

    def __post_init__(self) -> None:
        self._steps = count(1)

    def hold(self) -> None:
        if "PLENARY_COMMUNITY" not in self.answers:
            self._ask_community()
        given = dict(self.answers)
        chats = self._ask_chats()
        self._ask_address(chats)
        say("")
        if "slack" in chats:
            self._connect_slack()
        if "teams" in chats:
            self._connect_teams()
        if not (chats or self.answers.get("PLENARY_SECRETARIES")):
            self._ask_setting("PLENARY_SECRETARIES", "Email address of the secretary", None)
        is_scripted = bool(chats) and self.answers == given  # options have set the chat up without a question
        if is_scripted and not self.answers.get("PLENARY_SMTP_URL"):
            return
        if chats and "PLENARY_SMTP_URL" not in self.answers:
            say("\nPlenary can email people who are not in your chat. Press Enter to skip this.")
        self._connect_mail()

    # The community

    def _ask_community(self) -> None:
        file = self.folder / setup_community.FILE
        default = str(file if self.folder != Path.cwd() else file.name) if file.exists() else None
        while "name" not in self.described:
            name = ask("Name of your community (or a community file)", self._read_community, default)
            if _is_file(name):
                self.answers["PLENARY_COMMUNITY"] = name
                return
            if may_write(file):
                self.described["name"] = name
        self._describe_community()

    def _read_community(self, typed: str) -> str:
        if _is_file(typed):
            path = str(Path.home() / typed[2:]) if typed.startswith("~/") else typed
            return self._read_setting("PLENARY_COMMUNITY", path)
        if typed.islower() and (near := find_nearest(typed, list_communities())):
            raise WrongAnswer(
                f"Did you mean the built-in “{near}”? "
                "If not, start your community’s name with a capital letter."
            )
        return READERS["name"](typed)

    def _describe_community(self) -> None:
        self._ask_field("members", "Who votes, [people] or organisations?", "")
        self._ask_field(
            "rhythm", "How often do you all meet: monthly, [quarterly], twice a year, or not regularly?", ""
        )
        if self.described["rhythm"] in RHYTHMS:
            usual = NewCommunity(**self.described)
            self._ask_field("day", "Day of the month", usual.day_name)
            self._ask_field("hour", "Start time", usual.at)
        self._ask_field("zone", "Time zone", setup_community.find_local_zone())
        self.add_community_file()

    def _ask_field(self, name: str, question: str, default: str) -> None:
        if name not in self.described:
            self.described[name] = ask(question, READERS[name], default)

    def add_community_file(self) -> None:
        """Plans the file of the community that is `described`."""
        community = NewCommunity(**{"zone": setup_community.find_local_zone(), **self.described})
        file = self.folder / setup_community.FILE
        today = Clock().now().date()
        self.files[file] = community.write(today).encode()
        self.answers["PLENARY_COMMUNITY"] = str(file)
        if first := community.find_first_meeting(today):
            when = f"{first:%A %-d %B %Y} at {community.at}"
            self.notes.append(f"Your first meeting is on {when}. The secretary can reschedule it.")

    # Where people talk

    def _ask_chats(self) -> tuple[str, ...]:
        variables = {"slack": (*SLACK, "SLACK_BOT_TOKEN"), "teams": TEAMS}
        if given := tuple(chat for chat in variables if has_any(self.answers, variables[chat])):
            return given
        return _CHATS[choose("Which do you use: [slack], teams, both, or only email?", (*_CHATS,), "slack")]

    def _ask_address(self, chats: tuple[str, ...]) -> None:
        def read(typed: str) -> str:
            if "teams" in chats and not typed.startswith("https://"):
                raise WrongAnswer("Teams needs a public https URL, such as https://plenary.example.org")
            if typed and not _ADDRESS.fullmatch(typed):
                raise WrongAnswer(
                    "Enter a URL such as https://plenary.example.org, or press Enter if you do not have one."
                )
            return self._read_setting("PLENARY_URL", typed).rstrip("/")

        if "PLENARY_URL" not in self.answers:
            self.answers["PLENARY_URL"] = ask("Public https URL, if you have one", read, "")
        elif "teams" in chats and not self.answers["PLENARY_URL"].startswith("https://"):
            self.answers["PLENARY_URL"] = ask("Public https URL (required for Teams)", read)
        needs_pages = not chats or has_any(self.answers, ("PLENARY_SMTP_URL", "PLENARY_SECRETARIES"))
        if needs_pages:
            self._ensure_address()

    def _ensure_address(self) -> None:
        if not self.answers["PLENARY_URL"]:
            self.answers["PLENARY_URL"] = TRIAL
            self.notes.append("Without a public URL, links to Plenary’s pages work only on this machine.")

    def _connect_slack(self) -> None:
        url = self.answers["PLENARY_URL"] or TRIAL
        has_socket = bool(self.answers.get("SLACK_APP_TOKEN")) or not url.startswith("https://")
        if not self.answers.get("SLACK_BOT_TOKEN"):
            try:
                link = build_creation_link(url, socket_mode=has_socket)
            except ValueError as error:
                raise SettingsErrors([f"--url: {error}"]) from None
            self._say_step(f"Open this link, choose your workspace and press Create:\n   {link}")
            self._say_step("Under Install App, install the app and copy the token.")
            self._ask_token("SLACK_BOT_TOKEN", "   Bot token (xoxb-…)", checks.try_bot_token)
        if has_socket and not self.answers.get("SLACK_APP_TOKEN"):
            self._say_step("Under Basic Information, create an app-level token with connections:write.")
            self._ask_token("SLACK_APP_TOKEN", "   App token (xapp-…)", checks.try_app_token)
        if not has_socket and not self.answers.get("SLACK_SIGNING_SECRET"):
            self._say_step("Under Basic Information, copy the Signing Secret.")
            self.answers["SLACK_SIGNING_SECRET"] = ask("   Signing secret", _read_signing_secret, hidden=True)
            self.notes.append(
                "Once Plenary is running, press Retry under Event Subscriptions if Slack shows that button."
            )

    def _ask_token(self, name: str, question: str, try_token: Callable[[str, str], str]) -> None:
        def read(token: str) -> str:
            say(f"   ✓ {try_token(self.answers.get('SLACK_API_URL', API_URL), token)}")
            return token

        self.answers[name] = ask(question, read, hidden=True)

    def _connect_teams(self) -> None:
        questions = {"MICROSOFT_APP_ID": "   Microsoft App ID", "MICROSOFT_APP_TENANT_ID": "   App Tenant ID"}
        ids = {name: question for name, question in questions.items() if not self.answers.get(name)}
        needs_secret = not self.answers.get("MICROSOFT_APP_PASSWORD")
        if not (ids or needs_secret):
            return
        self._say_step(
            "At https://portal.azure.com create an Azure Bot (Single Tenant). Under Channels, add Teams."
        )
        self._say_step(
            "Under Configuration, set the messaging endpoint to "
            f"{self.answers['PLENARY_URL'].rstrip('/')}/api/messages\n   Copy both IDs from that page. "
            "Under Manage Password, create a client secret."
        )
        while True:
            for name, question in ids.items():
                self.answers[name] = ask(question, _read_id, self.answers.get(name) or None)
            if needs_secret:
                secret = ask("   Client secret (its Value)", _read_client_secret, hidden=True)
                self.answers["MICROSOFT_APP_PASSWORD"] = secret
            if self._try(("MICROSOFT_",), "   ", "Microsoft accepts the secret"):
                break
            needs_secret = True
        self._pack_teams_app()

    def _pack_teams_app(self) -> None:
        name = self.answers.get("MICROSOFT_APP_NAME", DEFAULT_APP_NAME)
        url, app_id = self.answers["PLENARY_URL"], self.answers["MICROSOFT_APP_ID"]
        try:
            package = build_package(url, app_id, name, at=real_now())
        except ValueError as error:
            raise SettingsErrors([str(error)]) from None
        if may_write(self.folder / PACKAGE):
            self.files[self.folder / PACKAGE] = package
        self._say_step(f"After this setup, upload {PACKAGE} in the Teams admin centre, under Manage apps.")

    def _connect_mail(self) -> None:
        asks_server = "PLENARY_SMTP_URL" not in self.answers
        asks_sender = not self.answers.get("PLENARY_MAIL_FROM")
        while asks_server or (asks_sender and self.answers["PLENARY_SMTP_URL"]):
            if asks_server:
                self._ask_setting("PLENARY_SMTP_URL", "Mail server (smtps://USER:PASSWORD@HOST), if any", "")
            if not self.answers["PLENARY_SMTP_URL"]:
                return
            self._ensure_address()
            if asks_sender:
                usual = checks.find_default(QUESTIONS["mail-from"], self.answers)
                self._ask_setting(
                    "PLENARY_MAIL_FROM", "Sender", self.answers.get("PLENARY_MAIL_FROM") or usual
                )
            if self._try(("PLENARY_SMTP_URL", "PLENARY_MAIL_FROM"), "", "connected"):
                return
            asks_server = True

    # What the questions share

    def _say_step(self, text: str) -> None:
        say(f"{next(self._steps)}. {text}")

    def _try(self, prefixes: tuple[str, ...], indent: str, success: str) -> bool:
        problems = checks.try_connection(self.answers, prefixes)
        say(f"{indent}✗ {' '.join(problems)}" if problems else f"{indent}✓ {success}")
        return not problems

    def _ask_setting(self, name: str, question: str, default: str | None) -> None:
        def read(typed: str) -> str:
            if not typed and default is None:
                raise WrongAnswer("An answer is required.")
            return self._read_setting(name, typed)

        self.answers[name] = ask(question, read, default)

    def _read_setting(self, name: str, typed: str) -> str:
        url = self.answers.get("PLENARY_URL") or TRIAL  # a mail server needs one
        if problems := checks.check_answer(name, {**self.answers, "PLENARY_URL": url, name: typed}):
            raise WrongAnswer("\n".join(problems))
        return typed


def _is_file(typed: str) -> bool:
    """Whether the answer means a built-in community or a file, even one that is missing."""
    try:
        return typed in list_communities() or bool(_PATH.fullmatch(typed)) or Path(typed).is_file()
    except OSError:  # too long for the name of a file
        return False


def _read_signing_secret(typed: str) -> str:
    """Only a request from Slack can show whether it is the right one."""
    if not typed or typed.startswith(("xox", "xapp-")):
        raise WrongAnswer("This is not the Signing Secret. To find it, go to App Credentials and press Show.")
    return typed


def _read_id(typed: str) -> str:
    try:
        return str(UUID(typed))
    except ValueError:
        raise WrongAnswer("Enter an ID such as 1b4e28ba-2fa1-4d2b-883f-0016d3cca427.") from None


def _read_client_secret(typed: str) -> str:
    if not typed or re.fullmatch(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", typed):
        raise WrongAnswer("Copy the secret’s Value, not its Secret ID.")
    return typed

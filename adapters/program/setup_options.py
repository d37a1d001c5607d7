"""The questions and options of `plenary setup`. `adapters.program.setup_dialogue` carries it out."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from manifest import list_communities

if TYPE_CHECKING:
    from bot.service.diagnosis import Diagnosis

SetUp = Callable[[Path], "tuple[str, Diagnosis]"]
"""Creates the database for a settings file; returns the secretary's link and the diagnosis."""


@dataclass(frozen=True, slots=True)
class Question:
    """A question that is asked unless an option or the environment answers it."""

    variable: str
    asks: str
    why: str
    default: str | None = None
    """value for an empty answer; "" makes the question optional, None requires an answer"""
    after: str = ""
    """the variable without which the question makes no sense"""
    hidden: bool = False


QUESTIONS = {
    "community": Question(
        "PLENARY_COMMUNITY",
        "Community",
        f"Your community file, or the name of a built-in one: {', '.join(list_communities())}.",
        "logistics",
    ),
    "url": Question(
        "PLENARY_URL",
        "Address",
        "The address that members use. The default is for a trial on this machine.",
        "http://127.0.0.1:3978",
    ),
    "secretary": Question(
        "PLENARY_SECRETARIES",
        "Secretary",
        "Mail address of the first secretary, who then invites everybody else.",
    ),
    "smtp-url": Question(
        "PLENARY_SMTP_URL",
        "Mail server",
        "Sends invitations and links to sign in: smtps://USER:PASSWORD@HOST.",
        "",
    ),
    "mail-from": Question(
        "PLENARY_MAIL_FROM",
        "Sender",
        "The sender that members see in their mails.",
        "Plenary <plenary@{host}>",
        "PLENARY_SMTP_URL",
    ),
    "slack-signing-secret": Question(
        "SLACK_SIGNING_SECRET",
        "Slack signing secret",
        "From “Basic Information” in the settings of your Slack app. To create the app, use the output of "
        "“PLENARY_URL=ADDRESS plenary manifest slack”.",
        "",
        hidden=True,
    ),
    "slack-bot-token": Question(
        "SLACK_BOT_TOKEN",
        "Slack bot token",
        "xoxb-…, from “OAuth & Permissions” after you have installed the app.",
        after="SLACK_SIGNING_SECRET",
        hidden=True,
    ),
    "teams-app-id": Question(
        "MICROSOFT_APP_ID",
        "Teams app id",
        "From the bot's registration in Azure. “plenary manifest teams” then writes the package to upload.",
        "",
    ),
    "teams-password": Question(
        "MICROSOFT_APP_PASSWORD",
        "Teams client secret",
        "From “Certificates & secrets” of the bot's registration.",
        after="MICROSOFT_APP_ID",
        hidden=True,
    ),
    "teams-tenant": Question(
        "MICROSOFT_APP_TENANT_ID",
        "Teams tenant",
        "The tenant in which the bot is registered.",
        after="MICROSOFT_APP_ID",
    ),
}


def _option(name: str) -> Any:  # noqa: ANN401 - as typer.Option is typed
    return typer.Option(f"--{name}", help=QUESTIONS[name].why)


FileOption = Annotated[
    Path, typer.Option(help="The file to write.", envvar="PLENARY_SETTINGS", dir_okay=False)
]
YesOption = Annotated[
    bool, typer.Option("--yes", help="Use the defaults for the rest, and overwrite an existing file.")
]


def add_command(app: typer.Typer, set_up: SetUp) -> None:
    @app.command()
    def setup(
        community: Annotated[str | None, _option("community")] = None,
        url: Annotated[str | None, _option("url")] = None,
        secretary: Annotated[str | None, _option("secretary")] = None,
        smtp_url: Annotated[str | None, _option("smtp-url")] = None,
        mail_from: Annotated[str | None, _option("mail-from")] = None,
        slack_signing_secret: Annotated[str | None, _option("slack-signing-secret")] = None,
        slack_bot_token: Annotated[str | None, _option("slack-bot-token")] = None,
        teams_app_id: Annotated[str | None, _option("teams-app-id")] = None,
        teams_password: Annotated[str | None, _option("teams-password")] = None,
        teams_tenant: Annotated[str | None, _option("teams-tenant")] = None,
        file: FileOption = Path("plenary.toml"),
        yes: YesOption = False,
    ) -> None:
        """Ask a few questions, write the settings file, create the database and check everything.

        Questions that an option or an environment variable answers are left out.
        """
        given = (
            community, url, secretary, smtp_url, mail_from, slack_signing_secret, slack_bot_token,
            teams_app_id, teams_password, teams_tenant,
        )  # fmt: skip
        from adapters.program import setup_dialogue  # noqa: PLC0415 - only this command needs it

        variables = (question.variable for question in QUESTIONS.values())
        options = dict(zip(variables, given, strict=True))
        setup_dialogue.run(options, file.absolute(), set_up, yes=yes)

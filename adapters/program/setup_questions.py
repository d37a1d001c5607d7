"""The questions of `plenary setup`, which its options and its dialogue share."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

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

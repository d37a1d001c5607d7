"""The settings that `plenary setup` needs, by the options that answer them."""

from __future__ import annotations

from dataclasses import dataclass

from manifest import list_communities

Answers = dict[str, str]
"""Answers by the variable that they set."""

TRIAL = "http://127.0.0.1:3978"
"""The address of `plenary serve` on this machine."""
SLACK = ("SLACK_SIGNING_SECRET", "SLACK_APP_TOKEN")
TEAMS = ("MICROSOFT_APP_ID",)
"""Each of these variables says that the community uses the platform."""


@dataclass(frozen=True, slots=True)
class Question:
    """A setting, and what it is if nobody can be asked."""

    variable: str
    why: str
    default: str | None = None
    """the value with `--yes`; "" makes it optional, None requires an answer"""
    after: tuple[str, ...] = ()
    """it is needed only with one of these variables"""
    unless: tuple[str, ...] = ()
    """each of these variables makes it optional"""


QUESTIONS = {
    "community": Question(
        "PLENARY_COMMUNITY",
        f"Your community file, or the name of a built-in one: {', '.join(list_communities())}.",
        "logistics",
    ),
    "url": Question(
        "PLENARY_URL", "The URL that members use. The default is for trying Plenary on this machine.", TRIAL
    ),
    "secretary": Question(
        "PLENARY_SECRETARIES",
        "Email address of the first secretary. With Slack or Teams, they can use a setup code instead.",
        unless=(*SLACK, *TEAMS),
    ),
    "smtp-url": Question(
        "PLENARY_SMTP_URL",
        "The mail server for invitations and sign-in links: smtps://USER:PASSWORD@HOST.",
        "",
    ),
    "mail-from": Question(
        "PLENARY_MAIL_FROM",
        "The sender that members see in their emails.",
        "Plenary <plenary@{host}>",
        after=("PLENARY_SMTP_URL",),
    ),
    "slack-signing-secret": Question(
        "SLACK_SIGNING_SECRET",
        "From “Basic Information” in the settings of your Slack app. To create the app, use the output of "
        "“PLENARY_URL=URL plenary manifest slack”.",
        "",
    ),
    "slack-app-token": Question(
        "SLACK_APP_TOKEN", "xapp-…, from “Basic Information”, for Socket Mode without a public URL.", ""
    ),
    "slack-bot-token": Question(
        "SLACK_BOT_TOKEN", "xoxb-…, from “OAuth & Permissions” after you have installed the app.", after=SLACK
    ),
    "teams-app-id": Question(
        "MICROSOFT_APP_ID",
        "From the bot's registration in Azure. “plenary manifest teams” then writes the package to upload.",
        "",
    ),
    "teams-password": Question(
        "MICROSOFT_APP_PASSWORD", "From “Certificates & secrets” of the bot's registration.", after=TEAMS
    ),
    "teams-tenant": Question(
        "MICROSOFT_APP_TENANT_ID", "The tenant in which the bot is registered.", after=TEAMS
    ),
}


def has_any(answers: Answers, variables: tuple[str, ...]) -> bool:
    return any(answers.get(variable) for variable in variables)

"""What a new secretary reads first."""

from __future__ import annotations

from bot.domain.community import choose_name
from bot.domain.people.people import Platform
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.prompts.cards.desk import render_task
from bot.prompts.cards.first_tasks import find_people_task, lacks_groups
from bot.requests import ConversationKey, Request
from bot.views import Button, Card, Style, Text
from bot.votes.cards.channel_people import build_add_people_button


def render_first_steps(
    tx: Transaction, request: Request, l10n: Localizer, more: Button | None = None
) -> Card:
    here = request.conversation
    people = build_add_people_button(tx, request, l10n)
    community = choose_name(tx.community.names, l10n.language)
    title = l10n.words("You are the secretary of {community}", community=community)
    plan = l10n.button("Schedule a meeting", "plan-meeting", form=True)
    channel = _offer_channel(tx, here, l10n)
    if not lacks_groups(tx):
        desk = l10n.button("Open secretariat to-do list", "desk", style=Style.PRIMARY)
        return l10n.card(title, desk, l10n.button("See groups", "groups"), plan, channel, people)
    if task := find_people_task(tx, l10n):
        return l10n.card(title, *render_task(task.highlight(), tx.now, l10n), channel, more)
    create = l10n.button("Create a group", "new group", style=Style.PRIMARY, form=True)
    return l10n.card(title, _explain_new_group(here.platform, l10n), create, plan, channel, people, more)


def _offer_channel(tx: Transaction, here: ConversationKey, l10n: Localizer) -> Button | Text | None:
    """How to show the meetings in a channel, unless one shows them. A button works only in that channel."""
    plenary = tx.groups.plenary
    if here.platform is Platform.WEB or tx.conversations.list_followers(plenary.id):
        return None
    if here.personal:
        return l10n.text(
            "To receive meeting announcements in a channel, add me to that channel and type {command} in it.",
            command=l10n.write_command("follow", plenary.slug),
        )
    conversation = tx.conversations.get(here)
    if conversation and conversation.follows:  # a channel shows only one group
        return None
    return l10n.button("Link this channel to meetings", "follow", plenary.slug)


def _explain_new_group(platform: Platform, l10n: Localizer) -> Text:
    command = l10n.write_command("new group")
    match platform:
        case Platform.WEB:
            return l10n.text("Start by creating a group.")
        case Platform.TEAMS:
            return l10n.text(
                "Start by creating a group. In the group’s channel, mention me with {command}.",
                command=command,
            )
        case _:
            return l10n.text(
                "Start by creating a group. Type {command} in the group’s channel.", command=command
            )

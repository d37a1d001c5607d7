"""What a new secretary reads first."""

from __future__ import annotations

from bot.domain.community import choose_name
from bot.domain.people.people import Platform
from bot.phrases import Speech
from bot.ports import Transaction
from bot.prompts.cards.desk import render_task
from bot.prompts.cards.first_tasks import find_people_task, lacks_groups
from bot.requests import ConversationKey, Request
from bot.views import Button, Card, Style, Text
from bot.votes.cards.channel_people import offer_adding


def render_first_steps(tx: Transaction, request: Request, speech: Speech, more: Button | None = None) -> Card:
    here = request.conversation
    people = offer_adding(tx, request, speech)
    community = choose_name(tx.community.names, speech.language)
    title = speech.words("You are the secretary of {community}", community=community)
    plan = speech.button("Plan a meeting", "plan-meeting", form=True)
    channel = _offer_channel(tx, here, speech)
    if not lacks_groups(tx):
        desk = speech.button("Open Secretariat", "desk", style=Style.PRIMARY)
        return speech.card(title, desk, speech.button("See groups", "groups"), plan, channel, people)
    if task := find_people_task(tx, speech):
        return speech.card(title, *render_task(task.highlight(), tx.now, speech), channel, more)
    create = speech.button("Create a group", "new group", style=Style.PRIMARY, form=True)
    return speech.card(title, _explain_new_group(here.platform, speech), create, plan, channel, people, more)


def _offer_channel(tx: Transaction, here: ConversationKey, speech: Speech) -> Button | Text | None:
    """How to show the meetings in a channel, unless one shows them. A button works only in that channel."""
    plenary = tx.groups.plenary
    if here.platform is Platform.WEB or tx.conversations.followers(plenary.id):
        return None
    if here.personal:
        return speech.text(
            "To show the meetings in a channel, add me to it and write {command} there.",
            command=speech.write_command("follow", plenary.slug),
        )
    conversation = tx.conversations.get(here)
    if conversation and conversation.follows:  # a channel shows only one group
        return None
    return speech.button("Show meetings here", "follow", plenary.slug)


def _explain_new_group(platform: Platform, speech: Speech) -> Text:
    command = speech.write_command("new group")
    match platform:
        case Platform.WEB:
            return speech.text("Begin with a group.")
        case Platform.TEAMS:
            return speech.text(
                "Begin with a group. Mention me in its channel with {command}.", command=command
            )
        case _:
            return speech.text("Begin with a group. Type {command} in its channel.", command=command)

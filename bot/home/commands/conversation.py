"""Hidden commands that begin or end a conversation: the welcome, “thanks”, “never mind” and “unsubscribe”.

In a channel or group chat, the welcome greets everybody, and has buttons that set the conversation's
language. In a private (`personal`) chat, it is the introduction from `start.py`.

A channel can follow a working group, and then shows that group's posts. `tx.conversations.follow` stores both
that group and the channel's languages, so a change of language passes the current group again.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.access import choose_organisation_button
from bot.commands.command import Effect
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.params import read_language
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.groups.groups import LEAD_ROLES
from bot.domain.policy import Action
from bot.facts.people import find_claim
from bot.home.commands.settings import LANGUAGE_PARAM, set_language
from bot.home.commands.start import is_first_message, show_introduction
from bot.people.commands.mail import stop_emails_button
from bot.people.leaving import can_report_leaving
from bot.phrases import Localizer
from bot.placements import Replaces
from bot.requests import Reply
from bot.views import Button, Card, Form, Style

router = Router()


@router.command(
    "welcome",
    Action.HELP,
    Action.BASICS,
    effect=Effect.REPEATS,
    hidden=True,
    summary="Show the welcome message",
    example="welcome",
)
def welcome(ctx: Context) -> Reply:
    """Sends the first message in a conversation. In a channel or group chat, it greets everybody."""
    if ctx.request.conversation.personal:
        return show_introduction(ctx)
    ctx.authorise(Action.HELP)
    conversation = ctx.tx.conversations.get(ctx.request.conversation)
    if conversation and conversation.languages:
        return Reply(_render_greeting(ctx, ctx.localizers(conversation.languages[0])), public=True)
    if conversation:
        # The conversation has no language yet, so it gets the sender's.
        ctx.tx.conversations.follow(conversation.id, conversation.follows, languages=(ctx.language,))
    return Reply(_render_greeting(ctx, ctx.l10n), public=True)


def _render_greeting(ctx: Context, l10n: Localizer) -> Card:
    """Renders the public welcome card in the language of `l10n`, with buttons for the other languages."""
    question = l10n.words("Lunch? Pizza, salad")
    language_buttons = [
        Button(ctx.localizers(code).name("language", code).capitalize(), "speak", (code,))
        for code in ctx.tx.community.languages
        if code != l10n.language
    ]
    buttons = (
        l10n.button("Show a group’s votes", "follow"),
        # The first of the other languages gets a normal button, and the rest get muted ones.
        *language_buttons[:1],
        l10n.button("Help", "help"),
        *(replace(button, style=Style.MUTED) for button in language_buttons[1:]),
    )
    example = l10n.text(
        "Start a poll in this channel: {command}", command=l10n.write_command("poll", question)
    )
    return l10n.card(l10n.words("Welcome to Plenary"), example, *buttons)


def _build_language_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form with this conversation's language preselected."""
    conversation = ctx.tx.conversations.get(ctx.request.conversation)
    language = conversation.languages[0] if conversation and conversation.languages else ctx.language
    return build_form(ctx, ctx.command, {"language": language, **values})


@router.command(
    "speak",
    Action.BASICS,
    effect=Effect.REPEATS,
    hidden=True,
    summary="Choose the language for this channel",
    example="speak fr",
    params=(LANGUAGE_PARAM,),
    title="Language",
    submit="Save language",
    form=_build_language_form,
)
def set_conversation_language(ctx: Context) -> Reply:
    """Sets the language in which Plenary writes to everybody here.

    In a private chat, it sets the member's own.
    """
    if ctx.request.conversation.personal:
        return set_language(ctx)
    code = read_language(ctx, ctx.text("language"))
    conversation = expect(ctx.tx.conversations.get(ctx.request.conversation))
    ctx.tx.conversations.follow(conversation.id, conversation.follows, languages=(code,))
    return Reply(_render_greeting(ctx, ctx.localizers(code)), public=True, placement=Replaces())


@router.command(
    "thanks",
    Action.HELP,
    Action.BASICS,
    effect=Effect.READS,
    hidden=True,
    summary="Say thanks or hello to Plenary",
    example="thanks",
    title="Say thanks",
)
def answer_thanks(ctx: Context) -> Reply:
    """Replies with one line to a mere thanks or hello.

    A first message gets the introduction instead. So does a newcomer who has not claimed to work for an
    organisation yet.
    """
    is_member_or_applicant = ctx.member.is_in_community or find_claim(ctx.tx, ctx.member)
    if not is_member_or_applicant or is_first_message(ctx):
        return show_introduction(ctx)
    ctx.authorise(Action.HELP)
    return ctx.done("I am here if you need me.")


@router.command(
    "never mind",
    Action.HELP,
    effect=Effect.READS,
    hidden=True,
    summary="Cancel without changing anything",
    example="never mind",
)
def drop_question(ctx: Context) -> Reply:
    """Replaces a question that the sender has declined with a note that nothing has changed."""
    return replace(ctx.done("OK. Nothing has been changed."), placement=Replaces())


@router.command(
    "unsubscribe",
    Action.BASICS,
    effect=Effect.READS,
    hidden=True,
    summary="Receive fewer messages, or leave a group or the community",
    example="unsubscribe",
    title="Fewer messages",
    # Somebody who types this button label also gets this command.
    labels=("Stop all emails",),
)
def unsubscribe(ctx: Context) -> Reply:
    """Offers ways to get fewer messages or to leave.

    It warns a lead that somebody would have to take over.
    """
    groups_with_roles = [
        (ctx.tx.groups.get(membership.group_id), membership.role)
        for membership in ctx.tx.memberships.of_member(ctx.member.id)
    ]
    led_group_names = [group.name_in(ctx.language) for group, role in groups_with_roles if role in LEAD_ROLES]
    lead_warning = ctx.l10n.text(
        "You lead {groups}. If you leave, someone else will need to take over.",
        groups=", ".join(led_group_names),
    )
    # This button is for a newcomer, who has no settings for messages yet.
    organisation_button = choose_organisation_button(ctx.tx, ctx.member, ctx.l10n)
    buttons: list[Button | None]
    if ctx.is_allowed(Action.OWN_SETTINGS):
        buttons = [
            ctx.button("Pause for 3 days", "snooze", "3d"),
            ctx.button("Pause for 4 weeks", "snooze", "28d"),
            ctx.button("Fewer messages", "fewer"),
            stop_emails_button(ctx),
        ]
    else:
        buttons = [organisation_button, ctx.button("View my data", "my data")]
    distinct_groups = dict.fromkeys(group for group, _ in groups_with_roles)
    for group in distinct_groups:
        label = ctx.l10n.words("Leave {group}", group=group)
        buttons.append(Button(label, "leave", (group.slug,), Style.MUTED))
    if can_report_leaving(ctx.tx, ctx.actor, ctx.member):
        buttons.append(ctx.button("I have left my job", "left", "me", style=Style.MUTED))
    return ctx.done(
        "Do you want to receive fewer messages or stop taking part?",
        lead_warning if led_group_names else None,
        *buttons,
    )

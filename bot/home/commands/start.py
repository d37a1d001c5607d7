"""The start page, the setup code, greetings, and the answers to “thanks” and “unsubscribe”."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.access import choose_organisation_button
from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.params import EVERYTHING_PARAM, read_language
from bot.commands.registry import Router
from bot.domain.community import choose_name
from bot.domain.expecting import expect
from bot.domain.groups.groups import LEAD_ROLES
from bot.domain.policy import Action
from bot.facts.channel_people import can_add_members_from
from bot.facts.page_parts import render_or_default
from bot.facts.people import find_claim
from bot.facts.to_do import list_votes_awaiting_ballot
from bot.groups.cards.second_accounts import explain_second_account, render_unconfirmed_account
from bot.home.cards import start as start_cards
from bot.home.cards import to_do
from bot.home.cards.first_steps import render_first_steps
from bot.home.commands.settings import LANGUAGE, set_language
from bot.people.commands.mail import stop_emails_button
from bot.people.leaving import can_report_leaving
from bot.people.start_codes import use_start_code
from bot.phrases import Localizer
from bot.prompts.cards.first_tasks import lacks_groups
from bot.prompts.cards.tasks import list_secretariat_tasks
from bot.prompts.kinds import ON_DESK_KINDS, list_to_dos
from bot.requests import Reply
from bot.views import Actions, Button, Card, Form, Style

router = Router()


@router.command(
    "home",
    Action.HELP,
    Action.BASICS,
    effect=Effect.READS,
    summary="See your to-do list, your groups and the next meeting",
    example="home",
    params=(Param("task", Takes.NUMBER, "Task", optional=True), EVERYTHING_PARAM),
)
def start(ctx: Context) -> Reply:
    """The to-do list. A greeting leads here too, and the first one is answered with an introduction."""
    args = ctx.request.args
    is_greeting = not (args or args.line or args.pressed)
    if is_greeting and _is_first_message(ctx):
        return _introduce(ctx)
    return _add_next_step(ctx, _show_start(ctx))


def _is_first_message(ctx: Context) -> bool:
    return ctx.in_chat and ctx.request.conversation.personal and not ctx.tx.last_questions.get(ctx.identity)


def add_introduction(ctx: Context, reply: Reply) -> Reply:
    """Adds what Plenary is to the answer to a newcomer's first typed command."""
    card = reply.view
    is_new = not ctx.member.is_in_community
    if not (is_new and ctx.request.args.line and isinstance(card, Card) and _is_first_message(ctx)):
        return reply
    line = start_cards.explain_plenary(ctx.tx, ctx.l10n)
    if line in card.body or not ctx.actor.admitted:
        return reply
    return replace(reply, view=card.add_notes(replace(line, style=Style.MUTED)))


def _add_next_step(ctx: Context, reply: Reply) -> Reply:
    """Says how to link a Teams account that has the address of another member."""
    card = reply.view
    step = explain_second_account(ctx.tx, ctx.identity.key, ctx.member, ctx.l10n, mails=ctx.can_send_email)
    if step is None or not isinstance(card, Card) or not ctx.actor.admitted:
        return reply
    if not (ctx.member.is_in_community or find_claim(ctx.tx, ctx.member)):
        return Reply(render_unconfirmed_account(step, ctx.l10n))
    text, button = step
    buttons = () if button in card.buttons else (Actions((button,)),)
    return replace(reply, view=replace(card, body=(text, *buttons, *card.body)))


def _show_start(ctx: Context) -> Reply:
    """People from a workspace that is not admitted learn how to get admitted."""
    if not ctx.is_allowed(Action.BASICS):
        return explain_admission(ctx, ctx.button("Help", "help"))
    ctx.authorise(Action.BASICS)
    duties = list_to_dos(ctx.tx, ctx.member, ctx.l10n, ctx.url)
    if "everything" in ctx.values or not ctx.member.is_in_community:
        cards = [card for _, card in duties]
        return Reply(start_cards.render_start(ctx.tx, ctx.member, ctx.localizers, ctx.l10n, ctx.url, cards))
    is_secretary = ctx.is_allowed(Action.ADMINISTER)
    tasks = (
        render_or_default(
            lambda: list_secretariat_tasks(ctx.tx, ctx.l10n, can_send_email=ctx.can_send_email), []
        )
        if is_secretary
        else []
    )
    own = (
        list_to_dos(ctx.tx, ctx.member, ctx.l10n, ctx.url, excluded_kinds=ON_DESK_KINDS) if tasks else duties
    )
    card = to_do.build_to_do(ctx.tx, ctx.member, ctx.l10n, own, tasks, ctx.number("task"))
    if not _needs_first_steps(ctx):
        return Reply(card)
    more = Button(card.title, "home", style=Style.MUTED) if tasks or own else None
    return Reply(render_first_steps(ctx.tx, ctx.request, ctx.l10n, more))


def _needs_first_steps(ctx: Context) -> bool:
    """Whether a secretary has no group yet. A press on the to-do list and an open vote come first."""
    if ctx.request.args.pressed or ctx.number("task") or not ctx.is_allowed(Action.ADMINISTER):
        return False
    return lacks_groups(ctx.tx) and not list_votes_awaiting_ballot(ctx.tx, ctx.member)


@router.command(
    "start-code",
    Action.HELP,
    hidden=True,
    never_asks=True,
    summary="Enter the setup code to become the community’s first secretary",
    example="start-code 7CK5-4CZY-NHCP",
    params=(Param("code", Takes.LINE, "Code"),),
    title="Setup code",
    submit="Submit code",
)
def enter_start_code(ctx: Context) -> Reply:
    """People type it as `start CODE`. The code is the permission, because no workspace is admitted yet."""
    use_start_code(ctx.tx, ctx.text("code"), ctx.identity.key, ctx.member)
    here = ctx.tx.conversations.get(ctx.request.conversation)
    if here and can_add_members_from(ctx.tx, here.key):
        ctx.tx.rosters.watch(here.id)  # the first steps offer to add its people
    return Reply(render_first_steps(ctx.tx, ctx.request, ctx.l10n))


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
    """The first message in a conversation. In a group it introduces the bot to everybody."""
    if ctx.request.conversation.personal:
        return _introduce(ctx)
    ctx.authorise(Action.HELP)
    conversation = ctx.tx.conversations.get(ctx.request.conversation)
    if conversation and conversation.languages:
        return Reply(_render_greeting(ctx, ctx.localizers(conversation.languages[0])), public=True)
    if conversation:
        ctx.tx.conversations.follow(conversation.id, conversation.follows, (ctx.language,))
    return Reply(_render_greeting(ctx, ctx.l10n), public=True)


def _introduce(ctx: Context) -> Reply:
    reply = _show_start(ctx)
    if not isinstance(reply.view, Card) or not ctx.is_allowed(Action.SEE) or _needs_first_steps(ctx):
        return _add_next_step(ctx, reply)
    has_tasks = reply.view.title != ctx.l10n.words("Nothing to do")
    card = start_cards.introduce(ctx.tx, ctx.member, ctx.l10n, reply.view if has_tasks else None)
    return _add_next_step(ctx, Reply(card))


def _render_greeting(ctx: Context, l10n: Localizer) -> Card:
    question = l10n.words("Lunch? Pizza, salad")
    others = [
        Button(ctx.localizers(code).name("language", code).capitalize(), "speak", (code,))
        for code in ctx.tx.community.languages
        if code != l10n.language
    ]
    buttons = (
        l10n.button("Show a group’s votes", "follow"),
        *others[:1],
        l10n.button("Help", "help"),
        *(replace(other, style=Style.MUTED) for other in others[1:]),
    )
    example = l10n.text(
        "Start a poll in this channel: {command}", command=l10n.write_command("poll", question)
    )
    return l10n.card(l10n.words("Welcome to Plenary"), example, *buttons)


def _build_language_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """The form begins with the language of this conversation."""
    conversation = ctx.tx.conversations.get(ctx.request.conversation)
    spoken = conversation.languages[0] if conversation and conversation.languages else ctx.language
    return build_form(ctx, ctx.command, {"language": spoken, **values})


@router.command(
    "speak",
    Action.BASICS,
    effect=Effect.REPEATS,
    hidden=True,
    summary="Choose the language for this channel",
    example="speak fr",
    params=(LANGUAGE,),
    title="Language",
    submit="Save language",
    form=_build_language_form,
)
def speak(ctx: Context) -> Reply:
    """Sets the one language in which the bot writes to everybody in this conversation."""
    if ctx.request.conversation.personal:
        return set_language(ctx)
    code = read_language(ctx, ctx.text("language"))
    conversation = expect(ctx.tx.conversations.get(ctx.request.conversation))
    ctx.tx.conversations.follow(conversation.id, conversation.follows, (code,))
    return Reply(_render_greeting(ctx, ctx.localizers(code)), public=True, replaces=True)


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
    """One line for people who only say thanks or hello. Newcomers get their first step."""
    if not (ctx.member.is_in_community or find_claim(ctx.tx, ctx.member)) or _is_first_message(ctx):
        return _introduce(ctx)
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
    return replace(ctx.done("OK. Nothing has been changed."), replaces=True)


@router.command(
    "unsubscribe",
    Action.BASICS,
    effect=Effect.READS,
    hidden=True,
    summary="Receive fewer messages, or leave a group or the community",
    example="unsubscribe",
    title="Fewer messages",
    labels=("Stop all emails",),
)
def unsubscribe(ctx: Context) -> Reply:
    """Asks whether somebody wants fewer messages or wants to leave, and says what a lead would lose."""
    groups = [(ctx.tx.groups.get(m.group_id), m.role) for m in ctx.tx.memberships.of_member(ctx.member.id)]
    led = [group.name_in(ctx.language) for group, role in groups if role in LEAD_ROLES]
    lost = ctx.l10n.text(
        "You lead {groups}. If you leave, someone else will need to take over.", groups=", ".join(led)
    )
    buttons: list[Button | None] = [choose_organisation_button(ctx.tx, ctx.member, ctx.l10n)]
    if ctx.is_allowed(Action.OWN_SETTINGS):
        buttons = [
            ctx.button("Pause for 3 days", "snooze", "3d"),
            ctx.button("Pause for 4 weeks", "snooze", "28d"),
        ]
        buttons += [ctx.button("Fewer messages", "fewer"), stop_emails_button(ctx)]
    else:
        buttons.append(ctx.button("View my data", "my data"))
    for group in dict.fromkeys(group for group, _ in groups):
        label = ctx.l10n.words("Leave {group}", group=group)
        buttons.append(Button(label, "leave", (group.slug,), Style.MUTED))
    if can_report_leaving(ctx.tx, ctx.actor, ctx.member):
        buttons.append(ctx.button("I have left my job", "left", "me", style=Style.MUTED))
    return ctx.done(
        "Do you want to receive fewer messages or stop taking part?", lost if led else None, *buttons
    )


def explain_admission(ctx: Context, button: Button) -> Reply:
    ctx.authorise(Action.HELP)
    if not ctx.tx.people.list_with_role("secretary"):
        how = ctx.l10n.text(
            "If you installed Plenary, send the command that contains your setup code in this chat."
        )
        return ctx.done("There is no secretary yet", how, button)
    return ctx.done(
        "Workspace not connected yet",
        ctx.l10n.text(
            "Your workspace is not connected to {community} yet.",
            community=choose_name(ctx.tx.community.names, ctx.language),
        ),
        ctx.l10n.text(
            "The secretariat needs to connect your workspace. Until then, you can only view the help."
        ),
        button,
    )

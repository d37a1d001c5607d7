"""The start page, the introduction to Plenary, and the setup code.

What the start page shows depends on the sender:

- Somebody whose Slack workspace or Teams tenant is not admitted learns how it gets connected. They lack the
  permission `BASICS`.
- A newcomer is not in the community yet, and may have a pending claim to work for an organisation. They get
  the full start page, as does anybody who asks for “everything”.
- A secretary of a community without groups gets the first steps of the setup.
- Everybody else gets their to-do list. The argument “task” is the number of the entry to show first.
"""

from collections.abc import Sequence
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.params import EVERYTHING_PARAM
from bot.commands.registry import Router
from bot.domain.community import choose_name
from bot.domain.policy import Action
from bot.facts.channel_people import can_add_members_from
from bot.facts.page_parts import render_or_default
from bot.facts.tasks import Task
from bot.facts.to_do import list_votes_awaiting_ballot
from bot.groups.cards.lookalikes import render_lookalike_question
from bot.home.cards import start as start_cards
from bot.home.cards import to_do
from bot.home.cards.first_steps import render_first_steps
from bot.people.start_codes import use_start_code
from bot.prompts.cards.first_tasks import lacks_groups
from bot.prompts.cards.tasks import list_secretariat_tasks
from bot.prompts.kinds import ON_DESK_KINDS, list_to_dos
from bot.requests import Reply
from bot.views import Button, Card, Style

router = Router()


@router.command(
    "home",
    Action.HELP,
    Action.BASICS,
    effect=Effect.READS,
    summary="See your to-do list, your groups and the next meeting",
    example="home",
    params=(Param("task", Takes.NUMBER, "Task", optional=True, is_unlisted=True), EVERYTHING_PARAM),
)
def show_home(ctx: Context) -> Reply:
    """Shows the start page. A greeting leads here too, and the first one is answered with an introduction."""
    args = ctx.request.args
    # A greeting such as “hello” arrives without arguments. It is neither a typed command (`line`) nor a
    # button press.
    is_greeting = not (args or args.line or args.pressed)
    if is_greeting and is_first_message(ctx):
        return show_introduction(ctx)
    return _add_lookalike_question(ctx, _show_start_page(ctx))


def is_first_message(ctx: Context) -> bool:
    """Whether this is the account's first message in a private chat with Plenary."""
    # `last_questions` remembers Plenary's latest private message to each account, so it is empty before the
    # first.
    return ctx.in_chat and ctx.request.conversation.personal and not ctx.tx.last_questions.get(ctx.identity)


def add_introduction(ctx: Context, reply: Reply) -> Reply:
    """Adds a line that explains Plenary if `reply` answers a newcomer's first typed command.

    The command handler passes all replies through this. Any other reply is returned unchanged.
    """
    card = reply.view
    is_newcomer = not ctx.member.is_in_community
    is_typed = bool(ctx.request.args.line)
    if not (is_newcomer and is_typed and isinstance(card, Card) and is_first_message(ctx)):
        return reply
    explanation = start_cards.explain_plenary(ctx.tx, ctx.l10n)
    if explanation in card.body or not ctx.actor.admitted:
        return reply
    return replace(reply, view=card.add_notes(replace(explanation, style=Style.MUTED)))


def _add_lookalike_question(ctx: Context, reply: Reply) -> Reply:
    """Asks a sender who looks like a member whether they are that member.

    Somebody who has to wait for the answer gets only this question.
    """
    card = reply.view
    question = render_lookalike_question(ctx.tx, ctx.member, ctx.l10n) if ctx.actor.admitted else None
    if question is None or not isinstance(card, Card):
        return reply
    if not ctx.member.is_in_community:
        return Reply(question)
    return replace(reply, view=replace(card, body=(*question.body, *card.body)))


def _show_start_page(ctx: Context) -> Reply:
    """Returns the version of the start page that fits the sender, as the module's docstring lists them."""
    if not ctx.is_allowed(Action.BASICS):
        return explain_admission(ctx, ctx.button("Help", "help"))
    ctx.authorise(Action.BASICS)
    # Duties are the entries of the member's own to-do list, as (due time, card) pairs.
    duties = list_to_dos(ctx.tx, ctx.member, ctx.l10n, ctx.url)
    if "everything" in ctx.values or not ctx.member.is_in_community:
        cards = [card for _, card in duties]
        return Reply(
            start_cards.render_start_page(ctx.tx, ctx.member, ctx.localizers, ctx.l10n, ctx.url, cards)
        )
    secretariat_tasks = _list_tasks_if_secretary(ctx)
    if secretariat_tasks:
        # `ON_DESK_KINDS` are the kinds of duty that are among the secretariat's tasks too, and would appear
        # twice.
        duties = list_to_dos(ctx.tx, ctx.member, ctx.l10n, ctx.url, excluded_kinds=ON_DESK_KINDS)
    card = to_do.render_to_do_list(
        ctx.tx, ctx.member, ctx.l10n, duties, secretariat_tasks, ctx.number("task")
    )
    if not _needs_first_steps(ctx):
        return Reply(card)
    to_do_button = Button(card.title, "home", style=Style.MUTED) if secretariat_tasks or duties else None
    return Reply(render_first_steps(ctx.tx, ctx.request, ctx.l10n, to_do_button))


def _list_tasks_if_secretary(ctx: Context) -> Sequence[Task]:
    if not ctx.is_allowed(Action.ADMINISTER):
        return []
    # If listing the tasks fails, the error is logged and the page is shown without them.
    return render_or_default(
        lambda: list_secretariat_tasks(ctx.tx, ctx.l10n, can_send_email=ctx.can_send_email), []
    )


def _needs_first_steps(ctx: Context) -> bool:
    """Whether to show a secretary the first steps of the setup, because there are no groups yet.

    The to-do list takes priority if they have pressed a button, asked for a task, or have a pending vote.
    """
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
    """Makes the sender the first secretary. People type it as `start CODE`.

    The code itself is the permission, because no workspace is admitted yet.
    """
    use_start_code(ctx.tx, ctx.text("code"), ctx.identity.key, ctx.member)
    conversation = ctx.tx.conversations.get(ctx.request.conversation)
    if conversation and can_add_members_from(ctx.tx, conversation.key):
        # The first steps offer to add the people of this conversation, so keep a list (roster) of who is in
        # it.
        ctx.tx.rosters.watch(conversation.id)
    return Reply(render_first_steps(ctx.tx, ctx.request, ctx.l10n))


def show_introduction(ctx: Context) -> Reply:
    """Introduces Plenary, with the to-do list if that has entries.

    Somebody who may not read the community's content yet, or who needs the first steps, gets their start page
    instead.
    """
    reply = _show_start_page(ctx)
    if not isinstance(reply.view, Card) or not ctx.is_allowed(Action.SEE) or _needs_first_steps(ctx):
        return _add_lookalike_question(ctx, reply)
    # `render_to_do_list` gives an empty list this title.
    is_empty = reply.view.title == ctx.l10n.words("Nothing to do")
    to_do_list = None if is_empty else reply.view
    card = start_cards.render_introduction(ctx.tx, ctx.member, ctx.l10n, to_do_list)
    return _add_lookalike_question(ctx, Reply(card))


def explain_admission(ctx: Context, button: Button) -> Reply:
    """Tells somebody whose workspace is not admitted how it gets connected. `button` ends the card."""
    ctx.authorise(Action.HELP)
    if not ctx.tx.people.list_with_role("secretary"):
        instructions = ctx.l10n.text(
            "If you installed Plenary, send the command that contains your setup code in this chat."
        )
        return ctx.done("There is no secretary yet", instructions, button)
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

"""Decides whether a reply replaces the message whose button was pressed, or appears next to it.

Usually the message stays. A *step* is replaced: a private preview or question such as “Post this?”, whose
buttons are of no use once one of them has worked. This file sets `placement`, `closes` and `opens` of a
`Reply`, and the adapters follow them.
"""

from dataclasses import replace

from bot.args import IN_PLACE_FIELD, Args
from bot.commands.command import Command
from bot.commands.proposals import AGREEMENT_FIELD, OPEN_FORM_FIELD
from bot.placements import Beside, Replaces, Settles, UntilRedrawn, Usual
from bot.requests import TYPED_LINE_COMMAND, Reply, Request
from bot.views import Form


def place_reply(reply: Reply, request: Request, command: Command | None, line: str) -> Reply:
    """Returns the reply with its placement. `line` is the text that was typed, or that a button carries."""
    is_typed = bool(line) and request.clicked_at is None
    if is_typed:
        return _place_after_typing(reply, request, command, line)
    if line:
        reply = _adapt_to_text(reply, request, line)
    is_ballot = command is not None and command.is_for_ballot
    if is_ballot or not request.awaits_answer or isinstance(reply.placement, UntilRedrawn):
        return reply
    return _place_after_press(reply, request, command)


def _place_after_typing(reply: Reply, request: Request, command: Command | None, line: str) -> Reply:
    """Makes the reply a new message. After a typed “yes”, the question before it also loses its buttons."""
    asks_to_replace = isinstance(reply.placement, Replaces)
    if request.from_step and (asks_to_replace or _completes_step(reply, request, command)):
        reply = replace(reply, closes=(request.command, *request.args.to_button()))
    reply = _adapt_to_text(reply, request, line)
    return _mark_step(reply) if request.awaits_answer else reply


def _place_after_press(reply: Reply, request: Request, command: Command | None) -> Reply:
    """Places the reply to a button or a submitted form."""
    asks_to_replace = isinstance(reply.placement, Replaces)
    if reply.public and asks_to_replace:  # the command has decided, as for the new numbers of a poll
        return reply
    reply = _mark_step(reply)
    lasts = _must_survive_reload(reply, request, command)
    if asks_to_replace or _replaces_step(reply, request, command):
        return replace(reply, placement=Settles(lasts))
    return replace(reply, placement=Beside(lasts))


def _mark_step(reply: Reply) -> Reply:
    """Marks a private question or refusal with buttons as a step. A preview marks itself."""
    is_private = not (reply.public or reply.posted)
    if is_private and reply.view.buttons and (reply.is_question or reply.refused):
        return reply.as_step()
    return reply


def _replaces_step(reply: Reply, request: Request, command: Command | None) -> bool:
    """Whether the request comes from a step, and the reply is its result or its next version."""
    if IN_PLACE_FIELD in request.args.by_name and not reply.refused:  # the button itself asks for it
        return True
    comes_from_step = request.from_step or _is_confirmation(request)
    if not comes_from_step or reply.public:
        return False
    is_submitted_form = request.clicked_at is None
    if is_submitted_form:  # after a refusal the form stays, unless the reply contains it again
        return isinstance(reply.view, Form) or not reply.refused
    return _completes_step(reply, request, command)


def _completes_step(reply: Reply, request: Request, command: Command | None) -> bool:
    """Whether the step has served its purpose, as after *Post* or *Discard*, but not *Edit* or *Details*."""
    if isinstance(reply.view, Form) or reply.refused:
        return False
    if _is_confirmation(request):
        return True
    if reply.is_question or command is None or command.reads:
        return False
    is_next_version = reply.view.is_step
    return is_next_version or not command.only_shows


def _is_confirmation(request: Request) -> bool:
    """Whether the request is the sender's “yes” to a confirmation, and does not just ask to open the form."""
    return AGREEMENT_FIELD in request.args.by_name and OPEN_FORM_FIELD not in request.args.by_name


def _must_survive_reload(reply: Reply, request: Request, command: Command | None) -> bool:
    """Whether the reply is a question or a receipt in a private chat.

    These are sent as normal messages, because Slack loses ephemeral ones on a reload.
    """
    if not request.conversation.personal or reply.refused or isinstance(reply.view, Form):
        return False
    is_receipt = command is not None and not (command.reads or command.only_shows)
    return reply.is_question or is_receipt


def _adapt_to_text(reply: Reply, request: Request, line: str) -> Reply:
    """Adapts the reply to a typed message, which cannot open a form and has no pressed message to replace."""
    if isinstance(reply.view, Form):
        return replace(reply, opens=reply.opens or _build_opener(request, line))
    if request.is_edit:  # the reply may replace our answer to the earlier version
        return reply
    if isinstance(reply.placement, Replaces) and request.conversation.personal:
        return replace(reply, placement=Usual())
    return reply


def _build_opener(request: Request, line: str) -> tuple[str, ...]:
    """Returns the command and the arguments of the button *Open the form*."""
    args = request.args
    if request.is_guess and args.by_name:
        # Without `OPEN_FORM_FIELD`, the press would run the guessed command.
        open_args = Args.from_form({**args.to_fields(), OPEN_FORM_FIELD: "yes"})
        return (request.command, *open_args.to_button())
    if args.pressed or args.by_name:
        return (request.command, *args.to_button())
    return (TYPED_LINE_COMMAND, line)  # the press parses the line again

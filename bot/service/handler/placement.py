"""Decides what an answer does to the message whose button was pressed. Platforms only carry that out.

A message stays, and the answer comes next to it. There are two exceptions: the answer to a step takes that
step's place, and the answer to a ballot takes the place of the ballot for its voter.
"""

from __future__ import annotations

from dataclasses import replace

from bot.commands.command import Command
from bot.commands.proposals import EDIT, SURE
from bot.requests import IN_PLACE, TYPED, Args, Reply, Request
from bot.views import Actions, Card, Form, Style


def place_reply(reply: Reply, request: Request, command: Command | None, line: str) -> Reply:
    """The reply with its place. `line` is what was typed, if the request began as words."""
    is_ballot = command is not None and (command.casts or command.is_part_of_ballot)
    is_typed = bool(line) and request.clicked_at is None
    if is_typed and request.from_step and (reply.replaces or _ends_step(reply, request, command)):
        reply = replace(reply, closes=(request.command, *request.args.to_button()))
    if line:
        reply = _adapt_to_typing(reply, request, line)
    if request.unasked or (is_ballot and not is_typed):
        return reply
    if isinstance(reply.view, Card) and _is_step(reply, reply.view, command):
        reply = replace(reply, view=replace(reply.view, is_step=True))
    if is_typed or (reply.public and reply.replaces):
        return reply
    settles = reply.replaces or _settles(reply, request, command)
    return replace(reply, settles=settles, keeps=not settles, lasts=_lasts(reply, request, command))


def _lasts(reply: Reply, request: Request, command: Command | None) -> bool:
    """Whether it is a proposal in a private conversation, or says there what has changed."""
    if not request.conversation.personal or reply.refused or isinstance(reply.view, Form):
        return False
    return reply.is_question or not (command is None or command.reads or command.only_shows)


def _is_step(reply: Reply, card: Card, command: Command | None) -> bool:
    """Whether the card's buttons are all about one act, so that none is of use after that act."""
    if reply.public or reply.posted or not card.buttons:
        return False
    if reply.is_question or reply.refused:
        return True
    if command is None or command.reads or command.casts:
        return False
    has_one_row = sum(isinstance(part, Actions) for part in card.body) == 1
    return has_one_row and (command.only_shows or _is_preview(card))


def _is_preview(card: Card) -> bool:
    """Whether its buttons begin with a filled one or with several answers."""
    first, *others = card.buttons
    if any(b.url for b in card.buttons):
        return False
    if alike := [button for button in others if button.command == first.command]:
        return len(first.args) > 1 and all(button.args[:1] == first.args[:1] for button in alike)
    return first.style in (Style.PRIMARY, Style.DANGER) and not (first.form or first.page)


def _settles(reply: Reply, request: Request, command: Command | None) -> bool:
    """Whether the answer ends the step that the request comes from, or is its next version."""
    if IN_PLACE in request.args.by_name and not reply.refused:
        return True
    if not (request.from_step or _is_yes(request)) or reply.public:
        return False
    if request.clicked_at is None:  # a submitted form
        return isinstance(reply.view, Form) or not reply.refused
    return _ends_step(reply, request, command)


def _is_yes(request: Request) -> bool:
    return SURE in request.args.by_name and EDIT not in request.args.by_name


def _ends_step(reply: Reply, request: Request, command: Command | None) -> bool:
    """Whether the answer to one of a step's buttons leaves no use for the others."""
    if isinstance(reply.view, Form) or reply.refused:
        return False
    if _is_yes(request):
        return True
    if reply.is_question or command is None or command.reads:
        return False
    return reply.view.is_step or not command.only_shows


def _adapt_to_typing(reply: Reply, request: Request, line: str) -> Reply:
    """Typed words may press a button, but have no message that its answer could replace, and open no form."""
    if isinstance(reply.view, Form):
        return replace(reply, opens=reply.opens or _write_opener(request, line))
    if request.is_edit:  # the answer to its earlier words can be replaced
        return reply
    return replace(reply, replaces=False) if reply.replaces and request.conversation.personal else reply


def _write_opener(request: Request, line: str) -> tuple[str, ...]:
    """The button that shows a form again. For a guess it must not run the command, which would then act."""
    args = request.args
    if request.is_guess and args.by_name:
        return (request.command, *Args.from_form({**args.to_fields(), EDIT: "yes"}).to_button())
    return (request.command, *args.to_button()) if args.pressed or args.by_name else (TYPED, line)

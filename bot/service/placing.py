"""Decides what an answer does to the message whose button was pressed."""

from __future__ import annotations

from dataclasses import replace

from bot.commands.command import Command
from bot.requests import TYPED, Reply, Request
from bot.views import Form


def place_reply(reply: Reply, request: Request, command: Command | None, line: str) -> Reply:
    """The reply with its place. `line` is what was typed, if the request began as words."""
    del command
    return _adapt_to_typing(reply, request, line) if line else reply


def _adapt_to_typing(reply: Reply, request: Request, line: str) -> Reply:
    """Typed words may press a button, but have no message that its answer could replace, and open no form."""
    if isinstance(reply.view, Form):
        is_read = request.args.pressed or request.args.by_name
        return replace(
            reply, opens=(request.command, *request.args.to_button()) if is_read else (TYPED, line)
        )
    if request.is_edit:  # the answer to its earlier words can be replaced
        return reply
    return replace(reply, replaces=False) if reply.replaces and request.conversation.personal else reply

"""Buttons that carry a typed line, which is parsed again when they are pressed."""

from dataclasses import replace

from bot.args import split_command
from bot.requests import PROPOSE_LINE_COMMAND, TYPED_LINE_COMMAND, Request
from bot.sources import OpenedLink


def unpack_typed_line(request: Request) -> Request:
    """Turns the press of a button that carries a typed line into the request for that line.

    A typed message cannot open a form, so its reply has the button *Open the form*, which sends the line
    again (`TYPED_LINE_COMMAND`). A suggestion does the same (`PROPOSE_LINE_COMMAND`), but counts as a guess,
    which the sender must confirm. Any other request is returned unchanged.
    """
    carries_line = request.command in (TYPED_LINE_COMMAND, PROPOSE_LINE_COMMAND) and request.args.pressed
    if not carries_line or isinstance(request.source, OpenedLink):
        return request
    name, args = split_command(request.args.source)
    return replace(request, command=name, args=args, is_guess=request.command == PROPOSE_LINE_COMMAND)

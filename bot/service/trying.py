"""Tries a command without changing anything, to learn whether it would be refused."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from bot.commands.command import Command
from bot.domain.policy import Actor
from bot.people.identities import meet_sender
from bot.ports import CommitUnknown, Transaction, WouldWrite
from bot.requests import Args, Reply, Request
from bot.service.handling import Unchanged, run_reading
from bot.service.refusals import drop_refused
from bot.service.serving import NotForUs, Service, unpack_typed_line
from bot.views import Button, Card


async def try_out(service: Service, request: Request, command: Command) -> Reply | None:
    """Runs a command up to its first change. Returns its answer if it comes to none."""

    def attempt(tx: Transaction) -> None:
        if not tx.is_snapshot:
            meet_sender(tx, request)  # their conversation may be new. This is rolled back
        tx.forbid_writing()
        reply = run_reading(service.build_context(tx, request, command), service.registry.keywords)
        if isinstance(reply, Reply):
            raise Unchanged(reply)

    may_lock = not (command.reads or command.writes_if)
    try:
        with suppress(WouldWrite, CommitUnknown):
            await (service.write if may_lock else service.read)(attempt)
    except Unchanged as unchanged:
        return unchanged.reply
    return None


async def find_refusal(service: Service, button: Button, request: Request) -> Reply | None:
    """The refusal that the request's sender would get for pressing the button now."""
    args = Args.from_button(*button.args)
    press = Request(request.id, request.identity, request.conversation, button.command, args)
    press, command = service.choose_command(unpack_typed_line(press))
    if command is None or button.url:
        return None
    try:
        reply = await try_out(service, replace(press, in_chat=request.in_chat, is_link=True), command)
    except NotForUs:  # the sender is not stored yet
        return None
    return reply if reply and reply.refused and not reply.offers_choices(command.name) else None


async def drop_refused_buttons(service: Service, reply: Reply, request: Request, own: str = "") -> Reply:
    """Neither a refusal nor the help offers what would be refused.

    Buttons for the `own` command stay. So does the result for a late voter, which comes within a second.
    """
    if not (reply.refused or own == "help"):
        return reply
    view = reply.view
    others = (button for button in view.buttons if button.command not in (own, "result"))
    refusals = {one: found for one in others if (found := await find_refusal(service, one, request))}
    return replace(reply, view=drop_refused(view, refusals, service.speeches(view.language)))


def drop_forbidden_buttons(service: Service, reply: Reply, reader: Actor) -> Reply:
    """A private answer offers nothing for which its reader has no right at all. This needs no trial."""

    def is_forbidden(button: Button) -> bool:
        command, _ = service.registry.resolve(button.command, Args.from_button(*button.args))
        return command is not None and not command.is_open_to(reader)

    card = reply.view
    if not isinstance(card, Card) or reply.public or reply.posted:
        return reply
    forbidden = [button for button in card.buttons if is_forbidden(button)]
    return replace(reply, view=card.drop_buttons(forbidden)) if forbidden else reply

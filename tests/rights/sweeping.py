"""Tries every command, route and kind of message from the registries, to find what each shows."""

import secrets
from collections.abc import Iterator
from dataclasses import replace

from bot.args import Args
from bot.commands.command import Command, Takes
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.people.people import IdentityKey, Platform
from bot.domain.prompts.prompts import Prompt
from bot.ports import Transaction
from bot.prompts import kinds
from bot.requests import ConversationKey, Request
from tests.rights.routes import ROWS
from tests.rights.web_client import Request as WebRequest
from tests.rights.web_world import NAMES, WebWorld
from tests.rights.world import Tracing
from tests.rigs.office import WORDS

LAST_NUMBER = 12
"""The world has no more of any one thing."""


NAMED = {
    Takes.GROUP: ("training", "procurement"),
    Takes.PERSON: ("Kofi", "a"),
    Takes.ORGANISATION: ("Harbour Aid",),
}


def list_arguments(command: Command) -> Iterator[Args]:
    """Nothing, and each thing that its first parameter can name: alone, with all others, and as a form."""
    yield Args(pressed=True)
    if not command.params:
        return
    first, *others = command.params
    is_text = first.takes in (Takes.TEXT, Takes.LINE)
    numbers = ("Goma", "1") if is_text else map(str, range(1, LAST_NUMBER + 1))
    needed = {param.name: NAMED.get(param.takes, ("1",))[0] for param in others if not param.optional}
    flags = {param.name: "yes" for param in others if param.takes is Takes.FLAG}
    for value in NAMED.get(first.takes, numbers):
        yield Args.from_names({first.name: value, **needed})
        if flags:
            yield Args.from_names({first.name: value, **needed, **flags})
        if not command.reads:
            yield Args.from_names({first.name: value, OPEN_FORM_FIELD: "yes"})


def ask(world: WebWorld, reader: str, command: str, args: Args, *, in_chat: bool) -> object:
    """The answer to a request that changes nothing."""
    office = world.office
    dispatch = replace(office._dispatch, store=Tracing(office.store))  # type: ignore[arg-type]
    identity = IdentityKey(Platform.WEB, "web", NAMES[reader])
    conversation = ConversationKey(
        Platform.WEB, "web", NAMES[reader], personal=not in_chat or bool(args.line)
    )
    request = Request(secrets.token_hex(6), identity, conversation, command, args, in_chat=in_chat)
    return office._runner.run(dispatch(request))


def draw_messages(tx: Transaction, reader: str, name: str) -> list[object]:
    """Everything that a message of this kind can show, about each subject."""
    (member,) = tx.people.find_by_name(NAMES[reader])
    l10n = WORDS("en")
    data = "" if name in ("accounts-joined", "profile-changed", "mail-profile-changed") else "o1"
    drawn: list[object] = []
    for number in range(1, LAST_NUMBER + 1):
        prompt = Prompt("k", name, number, tx.now, tx.now, data, member.id)
        drawn.append(kinds.render_prompt(tx, prompt, member, l10n, ""))
        drawn.append(kinds.render_expired_prompt(tx, prompt, member, l10n, ""))
        drawn.append(kinds.name_topic(tx, prompt, member, l10n))
    return drawn


def name_request(request: WebRequest) -> str:
    return " ".join((request.method, request.address, *request.fields.values()))


REQUESTS = {name_request(row.request): row.request for row in ROWS}


def fill_in(text: str, world: WebWorld, reader: str) -> str:
    credentials = world.readers[reader]
    return text.format(**world.places, feed=credentials.feed, mail=credentials.mail)


def fill_in_request(request: WebRequest, world: WebWorld, reader: str) -> WebRequest:
    fields = {name: fill_in(value, world, reader) for name, value in request.fields.items()}
    return replace(request, address=fill_in(request.address, world, reader), fields=fields)

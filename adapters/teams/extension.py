"""The message extension: it puts a message to a vote or posts it as an update, and finds votes."""

from __future__ import annotations

from functools import partial
from typing import Any

from adapters.chat.asgi import HttpResponse, RequestRejected
from adapters.chat.json_fields import list_at
from adapters.teams.handlers import Handlers
from adapters.teams.invokes import answer_dialog, ask_in_time, write_dialog
from adapters.teams.lines import Block
from adapters.teams.payloads import LONGEST_ID, Arrival, Json, as_object, as_text
from adapters.teams.reference import PERSONAL
from adapters.teams.render import CONTENT_TYPE
from adapters.teams.typed_text import read_chosen
from bot.domain.titled_links import spell_out_lines
from bot.phrases import Localizer
from bot.ports import Gone, Undelivered
from bot.views import Card, Form

PREFIX = "composeExtension/"
QUERY = f"{PREFIX}query"
PUT, FIND = "putvote", "findvote"
"""The ids of the extension's commands in the app's manifest, and the core's commands."""
POST = "postupdate"
"""The id of the command that posts a message as an update."""
SEARCH = "search"
"""The parameter of the search."""
LONGEST_LINK = 300
THUMBNAIL = "application/vnd.microsoft.card.thumbnail"


async def answer_invoke(arrival: Arrival, handlers: Handlers) -> HttpResponse:
    """The answer to one invoke of the extension. Raises `RequestRejected` for those that we do not offer."""
    value = as_object(arrival.raw.get("value"))
    message = as_object(value.get("messagePayload"))
    match arrival.name.removeprefix(PREFIX), value.get("commandId"):
        case "fetchTask", _ if "command" in as_object(value.get("data")):  # a button on a pasted card
            return HttpResponse.json(await answer_dialog(arrival, handlers))
        case "fetchTask", command if command == PUT:
            return HttpResponse.json(await _open_form(arrival, message, handlers))
        case "fetchTask", command if command == POST:
            reply = await ask_in_time(arrival, "", partial(handlers.offer_update, arrival, message), handlers)
            return HttpResponse.json(write_dialog(arrival, reply.view, handlers))
        case "onCardButtonClicked", _:  # Teams shows nothing of our answer to this
            reply = await handlers.answer_press(arrival, value)
            handlers.replies.run_later(handlers.replies.say(arrival, reply))
            return HttpResponse.json({})
        case "submitAction", _:
            return HttpResponse.json(await answer_dialog(arrival, handlers))
        case "query", command if command == FIND:
            return HttpResponse.json(await _find_votes(arrival, value, handlers))
        case _:
            raise RequestRejected(400, "an invoke we do not offer")


async def _open_form(arrival: Arrival, message: Json, handlers: Handlers) -> dict[str, Any]:
    """The form for a message. Where we are not in the conversation yet, Teams first adds us."""
    fields = {
        "question": " ".join(spell_out_lines(read_chosen(arrival, message).lines).split()),
        "link": _read_link(message),
    }
    if await _is_absent(arrival, handlers):
        dialog = write_dialog(arrival, _ask_to_install(fields, handlers.get_l10n(arrival)), handlers)
        card = dialog["task"]["value"]["card"]["content"]
        card["body"][-1]["actions"][0]["data"]["msteams"] = {"justInTimeInstall": True}
        return dialog
    reply = await handlers.answer_press(arrival, {"command": PUT, "fields": fields})
    return write_dialog(arrival, reply.view, handlers)


def _read_link(message: Json) -> str:
    """The address of a message; without its parameters if it would be too long."""
    link = as_text(message.get("linkToMessage"), 4 * LONGEST_ID)
    return link if len(link) <= LONGEST_LINK else link.partition("?")[0]


async def _is_absent(arrival: Arrival, handlers: Handlers) -> bool:
    """Whether we are certainly not in the conversation, so that nothing could be asked there."""
    if arrival.thread.kind == PERSONAL:
        return False
    try:
        await handlers.replies.get_messenger(arrival).people.fetch_profile(
            arrival.thread, arrival.identity.user
        )
    except Undelivered as error:
        return isinstance(error, Gone)
    return False


def _ask_to_install(fields: dict[str, str], l10n: Localizer) -> Form:
    return Form(
        l10n.words("Add me to this conversation first."),
        PUT,
        (),
        l10n.words("Add"),
        l10n.language,
        tuple(fields.items()),
    )


async def _find_votes(arrival: Arrival, query: Json, handlers: Handlers) -> dict[str, Any]:
    """The votes that match the typed words, each as a card to send, or a sentence if there is none."""
    parameters = map(as_object, list_at(query, "parameters"))
    words = next(
        (as_text(field.get("value")) for field in parameters if field.get("name") == SEARCH), ""
    ).strip()
    reply = await handlers.answer_press(arrival, {"command": FIND, "args": [words] if words else []})
    if not reply.found:
        return {"composeExtension": {"type": "message", "text": reply.view.title}}
    attachments = [_write_result(card, handlers.replies.render_shared(arrival, card)) for card in reply.found]
    return {"composeExtension": {"type": "result", "attachmentLayout": "list", "attachments": attachments}}


def _write_result(card: Card, content: Block) -> dict[str, Any]:
    """A result of the search: a card, and its question with the line below as a preview."""
    lines = (block["inlines"] for block in content["body"][1:] if block["type"] == "RichTextBlock")
    preview = {"title": card.title, "text": "".join(run["text"] for run in next(lines, ()))}
    return {
        "contentType": CONTENT_TYPE,
        "content": content,
        "preview": {"contentType": THUMBNAIL, "content": preview},
    }

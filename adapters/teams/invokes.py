"""Answers presses and dialogs, for which Teams waits."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Coroutine
from dataclasses import replace
from functools import partial
from typing import Any

from adapters.chat.asgi import HttpResponse, RequestRejected
from adapters.chat.json_fields import value_at
from adapters.teams.button_data import OWN_VIEW, VERB, loses_answer
from adapters.teams.handlers import BALLOT, Handlers, find_step
from adapters.teams.payloads import Arrival, Json, as_object
from adapters.teams.render import CONTENT_TYPE, summarise_view
from adapters.teams.replies import Place, name_step
from bot.requests import Reply
from bot.service.handler.error_replies import build_wait_reply
from bot.service.handler.service import NotForUs
from bot.views import Card, View

TOAST = "application/vnd.microsoft.activity.message"
DIALOG = {"height": "large", "width": "medium"}


async def answer_invoke(arrival: Arrival, handlers: Handlers) -> HttpResponse:
    """Answers an invoke activity; raises `RequestRejected` for kinds that we do not offer."""
    match arrival.name:
        case "adaptiveCard/action":
            return HttpResponse.json(await _answer_card(arrival, handlers))
        case "task/fetch" | "task/submit":
            return HttpResponse.json(await answer_dialog(arrival, handlers))
        case _:
            raise RequestRejected(400, "an invoke we do not offer")


async def _answer_card(arrival: Arrival, handlers: Handlers) -> dict[str, Any]:
    """Returns the card that replaces the current one for this person, or a notice if that one stays."""
    action = as_object(value_at(arrival.raw, "value", "action"))
    if action.get("verb") != VERB or action.get("type") != "Action.Execute":
        return _keep_card("This button is not known here.")
    data = as_object(action.get("data"))
    press = partial(handlers.answer_press, arrival, data)
    pressing = asyncio.create_task(press())
    if await handlers.is_late(pressing) and not arrival.is_refresh:
        handlers.finish_later(arrival, find_step(arrival, data), pressing, press)
        return _write_toast(build_wait_reply(handlers.get_l10n(arrival)).view)
    try:
        reply = await pressing
    except NotForUs:
        reply = None
    if reply is None or (reply.refused and arrival.is_refresh):
        # After an error, Teams would write “Something went wrong” under the card.
        l10n = handlers.get_l10n(arrival)
        return _write_toast(l10n.card(l10n.words("This card may be out of date.")))
    if arrival.is_refresh and reply.public and isinstance(reply.view, Card):
        return _write_card(handlers.replies.render_shared(arrival, reply.view))
    if reply.keeps and OWN_VIEW not in data:
        place = await handlers.wait_briefly(handlers.replies.show_apart(arrival, reply))
        if place is not Place.NOWHERE:
            return _write_toast(
                handlers.replies.point_to_answer(reply) if place is Place.HERE else reply.view
            )
    else:
        await handlers.replies.publish(arrival, reply)
    step = find_step(arrival, data) if reply.settles else ""
    if step:
        await handlers.wait_briefly(handlers.replies.settle(arrival, step, reply))
    is_fleeting = loses_answer(data, arrival.sender)
    if is_fleeting and data.get("command") == BALLOT and not reply.refused:
        handlers.replies.send_receipt(arrival, reply.view)
    view = _join_note(reply)
    card = handlers.replies.render(arrival, view, crowded=is_fleeting, step=step and name_step(view))
    return _write_card(card)


def _join_note(reply: Reply) -> View:
    """Teams shows the answer in place of the pressed card, so a note goes below that card."""
    card = reply.pressed_card
    note = reply.view
    return replace(card, body=(*card.body, *note.body)) if card and isinstance(note, Card) else note


def _write_card(card: Json) -> dict[str, Any]:
    return {"statusCode": 200, "type": CONTENT_TYPE, "value": card}


def _write_toast(view: View) -> dict[str, Any]:
    """A short notice. The card stays as it is, with everything that was typed into it."""
    return {"statusCode": 200, "type": TOAST, "value": summarise_view(view) or "…"}


def _keep_card(why: str) -> dict[str, Any]:
    """An error within a successful answer. Teams would show an HTTP error as a failure of the app."""
    value = {"code": "NotSupported", "message": why}
    return {"statusCode": 400, "type": "application/vnd.microsoft.error", "value": value}


async def answer_dialog(arrival: Arrival, handlers: Handlers) -> dict[str, Any]:
    """Shows the reply in the dialog. An empty answer closes it, if the conversation shows the reply."""
    data = value_at(arrival.raw, "value", "data")
    step = find_step(arrival, data)
    reply = await ask_in_time(arrival, step, partial(handlers.answer_press, arrival, data), handlers)
    if reply.settles and isinstance(reply.view, Card):
        await handlers.wait_briefly(handlers.replies.settle(arrival, step, reply))
        step = step if reply.view.is_step else ""
    if reply.posted:
        return {}
    await handlers.replies.publish(arrival, reply)
    return write_dialog(arrival, reply.view, handlers, step)


async def ask_in_time(
    arrival: Arrival, step: str, ask: Callable[[], Coroutine[Any, Any, Reply]], handlers: Handlers
) -> Reply:
    """The reply for a dialog. A dialog cannot be changed later, so a late reply comes as a message."""
    asking = asyncio.create_task(ask())
    if not await handlers.is_late(asking):
        return asking.result()
    handlers.finish_later(arrival, step, asking, ask)
    l10n = handlers.get_l10n(arrival)
    note = l10n.text("You can close this window. You will receive a confirmation in the chat.")
    return Reply(l10n.card(l10n.words("Saving, one moment…"), note))


def write_dialog(arrival: Arrival, view: View, handlers: Handlers, step: str = "") -> dict[str, Any]:
    """An open dialog that shows the card of a view. `step` is the id of the step that has opened it."""
    card = handlers.replies.render(arrival, view, dialog=True, step=step)
    attachment = {"contentType": CONTENT_TYPE, "content": card}
    dialog = {"title": summarise_view(view) or "…", "card": attachment, **DIALOG}
    return {"task": {"type": "continue", "value": dialog}}

"""Answers button presses and dialogs, whose result Teams expects in the HTTP response.

Teams calls such a request an *invoke*. The response to a press is either a card, which replaces the pressed
one for this person until the next reload, or a *toast*, a short notice that leaves the card as it is. A
*dialog* is a pop-up window with a card; Teams' API calls it a task.

A *refresh* is an automatic press with which a client fetches its user's personal view of a shared message. A
*step* is a private preview, question or form that its result replaces permanently (`Reply.settles`).
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Coroutine
from dataclasses import replace
from functools import partial
from typing import Any

from adapters.chat.asgi import HttpResponse, RequestRejected
from adapters.chat.json_fields import value_at
from adapters.teams.button_data import ACTION_VERB, OWN_VIEW_KEY, is_reply_temporary
from adapters.teams.handlers import BALLOT_COMMAND, Handlers, find_step_id
from adapters.teams.payloads import IncomingActivity, Json, as_object
from adapters.teams.render import CARD_CONTENT_TYPE, summarise_view
from adapters.teams.replies import ReplyLocation, get_step_marker
from bot.requests import Reply
from bot.service.handler.error_replies import build_wait_reply
from bot.service.handler.service import NotForUs
from bot.views import Card, View

TOAST_CONTENT_TYPE = "application/vnd.microsoft.activity.message"
DIALOG_SIZE = {"height": "large", "width": "medium"}


async def answer_invoke(activity: IncomingActivity, handlers: Handlers) -> HttpResponse:
    """Answers an invoke activity; raises `RequestRejected` for kinds that we do not offer."""
    match activity.name:
        case "adaptiveCard/action":
            return HttpResponse.json(await _answer_card_action(activity, handlers))
        case "task/fetch" | "task/submit":
            return HttpResponse.json(await answer_dialog(activity, handlers))
        case _:
            raise RequestRejected(400, "an invoke we do not offer")


async def _answer_card_action(activity: IncomingActivity, handlers: Handlers) -> dict[str, Any]:
    """Handles a press or a refresh, and returns the card or the toast to show to this person."""
    action = as_object(value_at(activity.raw, "value", "action"))
    if action.get("verb") != ACTION_VERB or action.get("type") != "Action.Execute":
        return _build_error_response("This button is not known here.")
    data = as_object(action.get("data"))
    press = partial(handlers.answer_press, activity, data)
    task = asyncio.create_task(press())
    if await handlers.is_late(task) and not activity.is_refresh:
        handlers.finish_later(activity, find_step_id(activity, data), task, press)
        return _build_toast_response(build_wait_reply(handlers.get_l10n(activity)).view)
    try:
        reply = await task
    except NotForUs:
        reply = None
    if reply is None or (reply.refused and activity.is_refresh):
        # After an error, Teams would write “Something went wrong” under the card.
        l10n = handlers.get_l10n(activity)
        return _build_toast_response(l10n.card(l10n.words("This card may be out of date.")))
    if activity.is_refresh and reply.public and isinstance(reply.view, Card):
        return _build_card_response(handlers.replies.render_shared(activity, reply.view))
    # The pressed card is to stay, so try to send the reply as a message of its own.
    if reply.keeps and OWN_VIEW_KEY not in data:
        location = await handlers.wait_briefly(handlers.replies.send_separately(activity, reply))
        if location is not ReplyLocation.NOT_SENT:
            return _build_toast_response(
                handlers.replies.render_replied_notice(reply)
                if location is ReplyLocation.SAME_CONVERSATION
                else reply.view
            )
    else:
        await handlers.replies.post_if_public(activity, reply)
    step_id = find_step_id(activity, data) if reply.settles else ""
    if step_id:
        await handlers.wait_briefly(handlers.replies.replace_step(activity, step_id, reply))
    is_temporary = is_reply_temporary(data, activity.sender_id)
    # The next edit of the message will hide this receipt, so the voter also gets it privately.
    if is_temporary and data.get("command") == BALLOT_COMMAND and not reply.refused:
        handlers.replies.send_receipt(activity, reply.view)
    view = _merge_with_pressed_card(reply)
    card = handlers.replies.render(
        activity, view, is_crowded=is_temporary, step=step_id and get_step_marker(view)
    )
    return _build_card_response(card)


def _merge_with_pressed_card(reply: Reply) -> View:
    """Returns the reply's view, appended to the new version of the pressed card if the reply has one.

    Teams shows the response in place of the pressed card, so both must be in one card.
    """
    card = reply.pressed_card
    note = reply.view
    return replace(card, body=(*card.body, *note.body)) if card and isinstance(note, Card) else note


def _build_card_response(card: Json) -> dict[str, Any]:
    return {"statusCode": 200, "type": CARD_CONTENT_TYPE, "value": card}


def _build_toast_response(view: View) -> dict[str, Any]:
    """Returns a toast with the view's title.

    The card stays as it is, with everything that was typed into it.
    """
    return {"statusCode": 200, "type": TOAST_CONTENT_TYPE, "value": summarise_view(view) or "…"}


def _build_error_response(reason: str) -> dict[str, Any]:
    """Returns an error to send with HTTP status 200.

    Teams would show an HTTP error as a failure of the app.
    """
    value = {"code": "NotSupported", "message": reason}
    return {"statusCode": 400, "type": "application/vnd.microsoft.error", "value": value}


async def answer_dialog(activity: IncomingActivity, handlers: Handlers) -> dict[str, Any]:
    """Handles the opening or submission of a dialog, and returns the dialog that shows the reply.

    If the conversation gets the result as a message, it returns an empty dict, which closes the dialog.
    """
    data = value_at(activity.raw, "value", "data")
    step_id = find_step_id(activity, data)
    reply = await get_dialog_reply(
        activity, step_id, partial(handlers.answer_press, activity, data), handlers
    )
    if reply.settles and isinstance(reply.view, Card):
        await handlers.wait_briefly(handlers.replies.replace_step(activity, step_id, reply))
        step_id = step_id if reply.view.is_step else ""
    if reply.posted:
        return {}
    await handlers.replies.post_if_public(activity, reply)
    return build_dialog_response(activity, reply.view, handlers, step_id)


async def get_dialog_reply(
    activity: IncomingActivity,
    step_id: str,
    dispatch: Callable[[], Coroutine[Any, Any, Reply]],
    handlers: Handlers,
) -> Reply:
    """Returns the reply from `dispatch`, or a “Saving” notice if Teams cannot wait for it.

    A dialog cannot be changed later, so a late reply is shown as a message.
    """
    task = asyncio.create_task(dispatch())
    if not await handlers.is_late(task):
        return task.result()
    handlers.finish_later(activity, step_id, task, dispatch)
    l10n = handlers.get_l10n(activity)
    note = l10n.text("You can close this window. You will receive a confirmation in the chat.")
    return Reply(l10n.card(l10n.words("Saving, one moment…"), note))


def build_dialog_response(
    activity: IncomingActivity, view: View, handlers: Handlers, step_id: str = ""
) -> dict[str, Any]:
    """Returns the response that shows a view in a dialog.

    `step_id` is the id of the step's message that has opened the dialog, or "".
    """
    card = handlers.replies.render(activity, view, in_dialog=True, step=step_id)
    attachment = {"contentType": CARD_CONTENT_TYPE, "content": card}
    dialog = {"title": summarise_view(view) or "…", "card": attachment, **DIALOG_SIZE}
    return {"task": {"type": "continue", "value": dialog}}

"""Answers button presses and dialogs, whose result Teams expects in the HTTP response.

Teams calls such a request an *invoke*. The response to a press is either a card, which replaces the pressed
one for this person until the next reload, or a *toast*, a short notice that leaves the card as it is. A
*dialog* is a pop-up window with a card; Teams' API calls it a task.

A *refresh* is an automatic press with which a client fetches its user's personal view of a shared message. A
*step* is a private preview, question or form, such as “Post this?”.

These flags of a `Reply` decide where it appears:

- `keeps`: the pressed card stays as it is, so the reply becomes a message of its own.
- `settles`: the reply permanently replaces the private message that was pressed, usually a step.
- `public`: everybody in the conversation may see the reply.
- `posted`: the outbox posts the result in the conversation, so the reply need not be shown.
"""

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
from bot.placements import Beside, Settles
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
    is_late = await handlers.is_late(task)
    if is_late and not activity.is_refresh:
        handlers.finish_later(activity, find_step_id(activity, data), first_attempt=task, retry=press)
        return _build_toast_response(build_wait_reply(handlers.get_l10n(activity)).view)
    try:
        reply = await task
    except NotForUs:  # there is no reply; this only happens for a refresh
        return _build_outdated_response(activity, handlers)
    if activity.is_refresh and reply.refused:
        return _build_outdated_response(activity, handlers)
    if activity.is_refresh and reply.public and isinstance(reply.view, Card):
        return _build_card_response(handlers.replies.render_shared(activity, reply.view))
    return await _show_reply(activity, data, reply, handlers)


def _build_outdated_response(activity: IncomingActivity, handlers: Handlers) -> dict[str, Any]:
    """Returns the toast for a refresh that has failed.

    We do not return an error response, because Teams would then write “Something went wrong” under the card.
    """
    l10n = handlers.get_l10n(activity)
    return _build_toast_response(l10n.card(l10n.words("This card may be out of date.")))


async def _show_reply(
    activity: IncomingActivity, data: Json, reply: Reply, handlers: Handlers
) -> dict[str, Any]:
    """Shows the reply as a message of its own, or in place of the pressed card. Returns the response."""
    asks_for_personal_view = OWN_VIEW_KEY in data  # that view always takes the card's place
    keeps_pressed_card = isinstance(reply.placement, Beside) and not asks_for_personal_view
    if not keeps_pressed_card:
        await handlers.replies.post_if_public(activity, reply)
        return await _replace_pressed_card(activity, data, reply, handlers)
    location = await handlers.wait_briefly(handlers.replies.send_separately(activity, reply))
    if location is ReplyLocation.NOT_SENT:
        return await _replace_pressed_card(activity, data, reply, handlers)
    if location is ReplyLocation.SAME_CONVERSATION:
        return _build_toast_response(handlers.replies.render_replied_notice(reply))
    return _build_toast_response(reply.view)  # the message went elsewhere, or is still being sent


async def _replace_pressed_card(
    activity: IncomingActivity, data: Json, reply: Reply, handlers: Handlers
) -> dict[str, Any]:
    """Returns the response that shows the reply in place of the pressed card.

    That only lasts until the next reload. So a reply that `Settles` also edits the message itself.
    """
    step_id = find_step_id(activity, data) if isinstance(reply.placement, Settles) else ""
    if step_id:
        await handlers.wait_briefly(handlers.replies.replace_step(activity, step_id, reply))
    # If Teams does not refresh the message for this person, its next edit hides the reply. A voter
    # therefore also gets their receipt privately.
    is_temporary = is_reply_temporary(data, activity.sender_id)
    if is_temporary and data.get("command") == BALLOT_COMMAND and not reply.refused:
        handlers.replies.send_receipt(activity, reply.view)
    view = _merge_with_pressed_card(reply)
    # The new card may be the next step, whose buttons must replace this message again. `is_crowded` makes its
    # buttons record that Teams does not refresh the message for this person.
    step_marker = get_step_marker(view) if step_id else ""
    card = handlers.replies.render(activity, view, is_crowded=is_temporary, step=step_marker)
    return _build_card_response(card)


def _merge_with_pressed_card(reply: Reply) -> View:
    """Returns the reply's view, appended to `reply.pressed_card` if that is set.

    `pressed_card` is the updated version of the card that was pressed. Teams shows only one card in its
    place, so that card must also contain the reply.
    """
    card = reply.pressed_card
    view = reply.view
    if card and isinstance(view, Card):
        return replace(card, body=(*card.body, *view.body))
    return view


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
    press = partial(handlers.answer_press, activity, data)
    reply = await get_dialog_reply(activity, step_id, press, handlers)
    if isinstance(reply.placement, Settles) and isinstance(reply.view, Card):
        await handlers.wait_briefly(handlers.replies.replace_step(activity, step_id, reply))
        if not reply.view.is_step:
            step_id = ""  # that message now shows a result, which the dialog's buttons must not replace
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

    If a step has opened the dialog, `step_id` is the id of its message, which the reply to the dialog's
    buttons may replace.
    """
    card = handlers.replies.render(activity, view, in_dialog=True, step=step_id)
    attachment = {"contentType": CARD_CONTENT_TYPE, "content": card}
    dialog = {"title": summarise_view(view) or "…", "card": attachment, **DIALOG_SIZE}
    return {"task": {"type": "continue", "value": dialog}}

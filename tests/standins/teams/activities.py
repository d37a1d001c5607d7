"""Refuses the activities that Teams refuses, and notes those that it would show wrongly."""

import json
from collections.abc import Callable, Iterator

from .cards import card_violations, mention_violations
from .messages import ADAPTIVE
from .people import App, Conversation, Json
from .refusal import Refused

ACTIVITY_BYTES = 100 * 1024
CARD_ANSWER = ADAPTIVE
TOAST_ANSWER = "application/vnd.microsoft.activity.message"
PREVIEWS = ("application/vnd.microsoft.card.thumbnail", "application/vnd.microsoft.card.hero")
ERROR_ANSWER = "application/vnd.microsoft.error"

Knows = Callable[[str], bool]


def parsed_activity(raw: bytes) -> Json:
    """Returns the activity in a request's body; refuses invalid and oversized ones."""
    try:
        activity = json.loads(raw)
    except ValueError as error:
        raise Refused(400, "BadSyntax", f"The body is not JSON: {error}.") from error
    if not isinstance(activity, dict):
        raise Refused(400, "BadSyntax", "The body is not an object.")
    text = json.dumps(activity, ensure_ascii=False, separators=(",", ":"))
    if len(text.encode("utf-16-le", "surrogatepass")) > ACTIVITY_BYTES:
        raise Refused(413, "MessageSizeTooBig", "The message is larger than 100 KB.")
    return activity


def require_message(activity: Json) -> None:
    """Refuses everything that is not a valid message."""
    if activity.get("type") != "message":
        raise Refused(400, "BadSyntax", f"An activity of type {activity.get('type')!r} cannot be sent.")
    attachments = activity.get("attachments") or []
    if not isinstance(attachments, list) or not all(isinstance(one, dict) for one in attachments):
        raise Refused(400, "BadSyntax", "attachments is not a list of objects.")
    if not isinstance(activity.get("text") or "", str):
        raise Refused(400, "BadSyntax", "text is not a string.")
    if not isinstance(activity.get("replyToId", ""), str):  # Microsoft's playground refuses null
        raise Refused(400, "BadSyntax", "replyToId is not a string.")
    if not activity.get("text") and not attachments:
        raise Refused(400, "BadSyntax", "A message needs text or an attachment.")


def activity_violations(activity: Json, place: Conversation, app: App, knows: Knows) -> Iterator[str]:
    """Yields everything that Teams would not show as intended."""
    attachments = activity.get("attachments") or []
    if activity.get("text") and attachments:
        yield "text and attachment in one activity: Teams sends two messages and returns no id"
    if len(attachments) > 1:
        yield f"{len(attachments)} attachments: Teams sends each as a message"
    for index, attachment in enumerate(attachments):
        if attachment.get("contentType") != ADAPTIVE:
            yield f"attachments[{index}]: contentType {attachment.get('contentType')!r}"
        else:
            yield from card_violations(attachment.get("content"), knows)
    if activity.get("textFormat", "markdown") not in ("plain", "markdown", "xml"):
        yield f"textFormat {activity['textFormat']!r}"
    yield from mention_violations("text", activity.get("text") or "", activity.get("entities"), knows)
    yield from _addressing(activity, place, app)


def _addressing(activity: Json, place: Conversation, app: App) -> Iterator[str]:
    sender, conversation = activity.get("from"), activity.get("conversation")
    if isinstance(sender, dict) and sender.get("id") != app.mri:
        yield f"from is {sender.get('id')!r}, not the bot"
    if isinstance(conversation, dict) and str(conversation.get("id")).partition(";")[0] != place.id:
        yield f"conversation is {conversation.get('id')!r}, not that of the address"


def invoke_violations(name: str, status: int, answer: object, knows: Knows) -> Iterator[str]:
    """Yields all errors in the answer to an invoke, as `<name>: …`."""
    if status != 200:
        return
    checks = {"adaptiveCard/action": _card_answer, "composeExtension/query": _search_answer}
    yield from (f"{name}: {problem}" for problem in checks.get(name, _task_answer)(answer, knows))


def _search_answer(answer: object, knows: Knows) -> Iterator[str]:
    """A list of cards, each with a preview, or a sentence."""
    found = answer.get("composeExtension") if isinstance(answer, dict) else None
    if not isinstance(found, dict) or found.get("type") not in ("result", "message"):
        yield "no composeExtension of type result or message"
    elif found["type"] == "message":
        if not found.get("text"):
            yield "a message without words"
    else:
        if found.get("attachmentLayout") not in ("list", "grid"):
            yield f"attachmentLayout {found.get('attachmentLayout')!r}"
        for one in found.get("attachments") or []:
            preview = one.get("preview") or {}
            if preview.get("contentType") not in PREVIEWS or not preview.get("content", {}).get("title"):
                yield "an Adaptive Card without a preview"
            yield from card_violations(one.get("content"), knows)


def _card_answer(answer: object, knows: Knows) -> Iterator[str]:
    if not isinstance(answer, dict) or not isinstance(answer.get("statusCode"), int):
        yield "answer without statusCode"
        return
    kind, value = answer.get("type"), answer.get("value")
    match kind, answer["statusCode"]:
        case str(known), 200 if known == CARD_ANSWER:
            yield from card_violations(value, knows)
        case str(known), 200 if known == TOAST_ANSWER:
            if not isinstance(value, str) or not value:
                yield "a toast without words"
        case str(known), 400 | 500 if known == ERROR_ANSWER:
            if not isinstance(value, dict) or not value.get("code") or not value.get("message"):
                yield "an error without code or message"
        case _:
            yield f"type {kind!r} with statusCode {answer['statusCode']}"


def _task_answer(answer: object, knows: Knows) -> Iterator[str]:
    task = answer.get("task") if isinstance(answer, dict) else None
    if task is None and not answer:  # an empty answer closes the dialog
        return
    if not isinstance(task, dict) or task.get("type") not in ("continue", "message"):
        yield "no task of type continue or message"
    elif task["type"] == "message":
        if not isinstance(task.get("value"), str) or not task["value"]:
            yield "a message without words"
    else:
        yield from _dialog(task.get("value"), knows)


def _dialog(value: object, knows: Knows) -> Iterator[str]:
    if not isinstance(value, dict) or not value.get("title"):
        yield "a dialog without title"
        return
    for side in ("height", "width"):
        size = value.get(side, "medium")
        if size not in ("small", "medium", "large") and not (isinstance(size, int) and size > 0):
            yield f"{side} {size!r}"
    card = value.get("card")
    if not isinstance(card, dict) or card.get("contentType") != ADAPTIVE:
        yield "a dialog without an Adaptive Card"
    else:
        yield from card_violations(card.get("content"), knows, in_dialog=True)

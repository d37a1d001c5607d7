"""Builds the chat windows (panes) of the demo's pages.

A pane shows the messages of one fictional member (persona) in order, or the form that they have open. A
`Chat` is one conversation as a persona sees it, and `Chats` stores the messages of all of them. A payload is
a message or form in the JSON format of Slack or Teams.

During the tour, a pane also *marks* (highlights) the button that the visitor should press for their current
`Task`. `Task.button` is that button's command, perhaps followed by its last argument. It is None if the
visitor should send a prepared line instead.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from adapters.demo.cast import CAST, CHANNELS
from adapters.demo.chats import FORM_NUMBER, MAX_MESSAGES, Chat, Chats, Message, Payload
from adapters.demo.tour import Task
from adapters.slack.button_data import parse_button_value
from adapters.web.visits import sanitise_path
from bot.views import Button


@dataclass(frozen=True, slots=True)
class Entry:
    """A message or form as one person sees it."""

    chat: Chat
    message: Message
    payload: Payload


@dataclass(frozen=True, slots=True)
class Pane:
    """One window of Slack or Teams."""

    chat: Chat
    """The chat to which typed lines are sent."""
    entries: Sequence[Entry]
    form: Entry | None
    """The topmost open form, if any."""
    task: Task | None
    """What the tour asks the visitor to do in this window, if anything."""
    marked: Payload | None
    """The button that the visitor should press, as a part of a message's payload."""

    @property
    def is_marked(self) -> bool:
        """Whether the button to press is in this window.

        It may be in a message or in the open form. For a task without a button, it is the one that sends the
        typed line.
        """
        return self.task is not None and bool(self.marked or self.form or not self.task.button)


async def build_pane(chats: Chats, visible: Sequence[Chat], task: Task | None = None) -> Pane:
    """Merges one persona's `visible` chats into one window, which sends typed lines to the first of them.

    The window gets `task` only if the task is for that persona.
    """
    entries = [
        Entry(chat, *message_and_payload)
        for chat in visible
        for message_and_payload in await chats.list_messages(chat)
    ]
    entries = sorted(entries, key=lambda entry: entry.message.number)[-MAX_MESSAGES:]
    # A form is not a message, so it gets an empty one with the special number `FORM_NUMBER`.
    forms = [
        Entry(chat, Message(FORM_NUMBER, ""), view) for chat in visible for view in chats.forms.get(chat, ())
    ]
    task = task if task and task.persona == visible[0].persona else None
    top_form = forms[-1] if forms else None
    marked = _find_task_button(entries, task) if task and not forms else None
    return Pane(visible[0], entries, top_form, task, marked)


def _find_task_button(entries: Sequence[Entry], task: Task) -> Payload | None:
    """Returns the last button in these messages that does the task, if there is one."""
    buttons = _list_buttons([entry.payload for entry in entries])
    matches = [button for button in buttons if _is_task_button(button, task)]
    return matches[-1] if matches else None


def _list_buttons(part: object) -> Iterator[Payload]:
    """Yields the buttons in a part of a payload, at any depth."""
    if isinstance(part, dict) and _parse_button_payload(part):
        yield part
    elif isinstance(part, dict | list):
        for inner in part.values() if isinstance(part, dict) else part:
            yield from _list_buttons(inner)


def _parse_button_payload(button: Payload) -> Button | None:
    """Returns the command and arguments of a Slack button or a Teams action; None for any other payload."""
    match button:
        case {"action_id": _, "value": str(value)}:
            return Button("", *parse_button_value(value))
        case {"data": {"command": str(command), "args": list(args)}}:
            return Button("", command, tuple(map(str, args)))
        case _:
            return None


def _is_task_button(part: Payload, task: Task) -> bool:
    """Whether the part is a button with the task's command.

    If the task names a last argument, the button must have that too.
    """
    button = _parse_button_payload(part)
    return button is not None and task.button in ((button.command,), (button.command, *button.args[-1:]))


def find_page(action: Payload) -> str:
    """Returns the path of the web page that a button leads to, or "" if it leads to none.

    In a real chat such a button returns a private link. The demo opens the page directly.
    """
    button = _parse_button_payload(action)
    return sanitise_path(f"/{button.page}") if button and button.page else ""


def build_chat_fields(chat: Chat) -> dict[str, int | str]:
    """Returns the fields that identify a chat in forms and URLs.

    "chat" is 0 for the private conversation, and otherwise the position in `CHANNELS`. "as" is the persona's
    position in `CAST`. Both positions count from 1.
    """
    position = 0 if chat.conversation.personal else CHANNELS.index(chat.conversation) + 1
    return {"chat": position, "program": chat.program.value, "as": CAST.index(chat.persona) + 1}

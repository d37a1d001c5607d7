"""Puts chats together for a page: their messages in order, the form in front, and the marked button."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from adapters.demo.cast import CAST, CHANNELS
from adapters.demo.chats import FORM, MOST_MESSAGES, Chat, Chats, Message, Payload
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
    """The window of a chat program. People type into its `chat`."""

    chat: Chat
    entries: Sequence[Entry]
    form: Entry | None
    task: Task | None
    marked: Payload | None
    """the button that the visitor should press, as a part of a payload"""

    @property
    def is_marked(self) -> bool:
        """Whether it has the marked button: in a message, in the form, or next to the line to send."""
        return self.task is not None and bool(self.marked or self.form or not self.task.button)


async def build_pane(chats: Chats, visible: Sequence[Chat], task: Task | None = None) -> Pane:
    """One person's chats in one window. It gets the task only if it is theirs."""
    entries = [Entry(chat, *seen) for chat in visible for seen in await chats.show(chat)]
    entries = sorted(entries, key=lambda entry: entry.message.number)[-MOST_MESSAGES:]
    forms = [Entry(chat, Message(FORM, ""), view) for chat in visible for view in chats.forms.get(chat, ())]
    task = task if task and task.persona == visible[0].persona else None
    buttons = _list_buttons([entry.payload for entry in entries]) if task and not forms else ()
    marked = [button for button in buttons if task and _is_wanted(button, task)]
    return Pane(visible[0], entries, forms[-1] if forms else None, task, marked[-1] if marked else None)


def _list_buttons(part: object) -> Iterator[Payload]:
    """The buttons in a part of a payload."""
    if isinstance(part, dict) and _read_button(part):
        yield part
    elif isinstance(part, dict | list):
        for inner in part.values() if isinstance(part, dict) else part:
            yield from _list_buttons(inner)


def _read_button(button: Payload) -> Button | None:
    match button:
        case {"action_id": _, "value": str(value)}:
            return Button("", *parse_button_value(value))
        case {"data": {"command": str(command), "args": list(args)}}:
            return Button("", command, tuple(map(str, args)))
        case _:
            return None


def _is_wanted(part: Payload, task: Task) -> bool:
    button = _read_button(part)
    return button is not None and task.button in ((button.command,), (button.command, *button.args[-1:]))


def find_page(action: Payload) -> str:
    """The page to which a button leads. The demonstration opens it without the private link."""
    button = _read_button(action)
    return sanitise_path(f"/{button.page}") if button and button.page else ""


def number_chat(chat: Chat) -> dict[str, int | str]:
    """How forms and addresses name a chat. Number 0 is the private one."""
    place = 0 if chat.conversation.personal else CHANNELS.index(chat.conversation) + 1
    return {"chat": place, "program": chat.program.value, "as": CAST.index(chat.persona) + 1}

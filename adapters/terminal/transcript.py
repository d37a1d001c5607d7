"""Prints the conversation for one person, and remembers which button has which number."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from adapters.demo.cast import Persona
from adapters.terminal.directives import name_conversation, name_person
from adapters.terminal.entries import Entry, Fragment, Kind, Look, Row, Screen
from adapters.terminal.messenger import Message
from adapters.terminal.render import Pressable, Renderer, get_label
from bot.domain.refusal import Refusal
from bot.phrases import Localizer
from bot.requests import ConversationKey
from bot.views import Actions, Form


@dataclass(slots=True)
class Transcript:
    screen: Screen
    now: Callable[[], datetime]
    person: Persona
    conversation: ConversationKey
    l10n: Localizer
    zone: str
    buttons: list[tuple[Pressable, Message]] = field(default_factory=list)
    """those of the messages that were printed last, by their numbers from 1"""
    has_refusals: bool = False

    @property
    def prompt(self) -> str:
        return f"{name_person(self.person)} {name_conversation(self.conversation)}> "

    def show_typed(self, prompt: str, line: str) -> None:
        self._show(Kind.TYPED, [(Fragment(Look.PLAIN, line),)], prefix=prompt)

    def show_messages(
        self, messages: Sequence[Message], *, are_dated: bool, are_unedited: bool = False
    ) -> None:
        """Numbers their buttons. If they have none, the numbers of an earlier, unchanged message stay."""
        renderer = self._make_renderer()
        buttons: list[tuple[Pressable, Message]] = []
        for message in messages:
            message.read_by.add(self.person)
            rows = renderer.render_card(message.first_card if are_unedited else message.card)
            added = renderer.buttons[len(buttons) :]
            is_unexpected = message.conversation.personal and not message.is_reply
            arrival = self._write_arrival(message, renderer) if are_dated or is_unexpected else ""
            entry = Entry(
                kind=Kind.REPLY if message.is_reply else Kind.MESSAGE,
                at=message.at,
                person=self.person.name,
                conversation=name_conversation(message.conversation),
                rows=rows,
                prefix=arrival if message is messages[0] else f"\n{arrival}",
                buttons=[
                    (number, get_label(button)) for number, button in enumerate(added, len(buttons) + 1)
                ],
                is_refusal=message.is_refusal,
            )
            self.screen.show(entry)
            buttons += [(button, message) for button in added]
        if buttons or any(message in messages for _, message in self.buttons):
            self.buttons = buttons

    def show_menu(self, menu: Actions, message: Message) -> None:
        """Numbers its buttons after the others, which stay."""
        renderer = self._make_renderer()
        renderer.buttons = [button for button, _ in self.buttons]
        rows = renderer.render_menu(menu)
        added = renderer.buttons[len(self.buttons) :]
        self._show(
            Kind.NOTE, rows, labels=[get_label(button) for button in added], first=len(self.buttons) + 1
        )
        self.buttons += [(button, message) for button in added]

    def _write_arrival(self, message: Message, renderer: Renderer) -> str:
        time = renderer.write_time(message.at)
        if message.conversation.personal:
            return self.l10n.words("{time}, to {name}: ", time=time, name=name_person(self.person))
        return self.l10n.words("{time}, in {channel}: ", time=time, channel=message.conversation.id)

    def show_form(self, form: Form, *, is_refusal: bool) -> None:
        """Prints what comes before its questions."""
        intro = self._make_renderer().render_body(form.intro)
        self._show(Kind.REPLY, [(Fragment(Look.STRONG, form.title),), *intro], is_refusal=is_refusal)

    def show_question(self, rows: Sequence[Row], labels: Sequence[str]) -> None:
        self._show(Kind.QUESTION, rows, labels=labels)

    def show_note(self, *rows: Row) -> None:
        self._show(Kind.NOTE, rows)

    def show_refusal(self, refusal: Refusal) -> None:
        self.has_refusals = True
        self._show(
            Kind.NOTE, self._make_renderer().render_body([self.l10n.explain(refusal)]), is_refusal=True
        )

    def write_now(self) -> str:
        return self._make_renderer().write_time(self.now())

    def _make_renderer(self) -> Renderer:
        return Renderer(self.l10n, self.zone, self.now())

    def _show(
        self,
        kind: Kind,
        rows: Sequence[Row],
        *,
        prefix: str = "",
        labels: Sequence[str] = (),
        first: int = 1,
        is_refusal: bool = False,
    ) -> None:
        place = name_conversation(self.conversation)
        buttons = list(enumerate(labels, first))
        self.screen.show(Entry(kind, self.now(), self.person.name, place, rows, prefix, buttons, is_refusal))

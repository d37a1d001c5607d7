"""Reads line after line, and does what each one says."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

from adapters.chat.addressing import SLASH_COMMAND
from adapters.demo.cast import CAST, CHANNELS, NEWCOMER, Persona
from adapters.demo.stage import YEAR, Stage
from adapters.demo.story import find_member
from adapters.terminal import directives
from adapters.terminal.client import Client
from adapters.terminal.directives import Directive, split_directive
from adapters.terminal.entries import Fragment, Look, Row, Screen
from adapters.terminal.forms import FormFiller
from adapters.terminal.messenger import CardMessenger, Message
from adapters.terminal.progress import Progress
from adapters.terminal.render import get_label
from adapters.terminal.transcript import Transcript
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import fold_text, read_number
from bot.phrases import Localizer
from bot.requests import ConversationKey, Reply
from bot.service.dispatch import Dispatcher
from bot.views import Button, Form, plain

LATEST = 5
"""How many messages `:show` prints."""
ANSWER_PROMPT = "> "
COMMENT = "# "
ENDINGS = ("exit", "quit", "/quit")
"""They end other shells, so they end this one too."""


class FormLeft(Exception):
    """A command has come in place of an answer."""

    def __init__(self, line: str) -> None:
        super().__init__()
        self.line = line


class Shell:
    """The visitor begins as the demonstration's newcomer, in the channel of a group."""

    def __init__(
        self,
        dispatcher: Dispatcher,
        stage: Stage,
        messenger: CardMessenger,
        screen: Screen,
        progress: Progress,
    ) -> None:
        self._dispatcher = dispatcher
        self._stage = stage
        self._messenger = messenger
        self._screen = screen
        self._progress = progress
        l10n = dispatcher.speeches(NEWCOMER.language)
        self._transcript = Transcript(screen, lambda: stage.now, NEWCOMER, CHANNELS[0], l10n, NEWCOMER.zone)
        self._waiting_line = ""
        """the command with which the visitor has left a form"""

    @property
    def _l10n(self) -> Localizer:
        return self._transcript.l10n

    async def run(self, *, greets: bool) -> bool:
        """Runs until the lines end. Returns whether none of them was refused."""
        self._messenger.mark_all_read()
        if greets:
            self._greet()
        with suppress(EOFError):
            while True:
                await self._take_line()
        return not self._transcript.has_refusals

    async def _take_line(self) -> None:
        try:
            line = self._waiting_line or await self._read(self._transcript.prompt)
            self._waiting_line = ""
            await self._carry_out(line.strip())
        except FormLeft as left:
            self._waiting_line = left.line
        except Refusal as refusal:
            self._transcript.show_refusal(refusal)

    async def _read(self, prompt: str) -> str:
        completions = directives.list_completions(self._dispatcher.registry.commands.values(), self._l10n)
        line = await self._screen.read(prompt, completions)
        self._transcript.show_typed(prompt, line)
        return line

    async def _carry_out(self, line: str) -> None:
        directive, words = split_directive(line)
        if directive:
            await self._follow(directive, words)
        elif line.startswith(":") and line[1:2].isalpha():
            remedy = phrase("To see what you can do, type {line}", line=Directive.HELP)
            raise Refusal("I do not recognise this command.", remedy=remedy)
        elif line.casefold() in ENDINGS:
            raise EOFError
        elif number := self._find_button_number(line):
            await self._press(number)
        elif line and not line.startswith(COMMENT):
            client = self._make_client(self._transcript.conversation)
            await self._show_reply(client, await client.say(line))

    def _find_button_number(self, line: str) -> str:
        """Reads “2”, “[2]”, or the label of exactly one button."""
        if (number := line.removeprefix("[").removesuffix("]")).isdecimal():
            return number
        labels = (fold_text(get_label(button)) for button, _ in self._transcript.buttons)
        numbers = [str(number) for number, label in enumerate(labels, 1) if label == fold_text(line)]
        return numbers[0] if line and len(numbers) == 1 else ""

    async def _press(self, word: str) -> None:
        number = read_number(word)
        if not number or number > len(self._transcript.buttons):
            remedy = phrase("To see the latest buttons again, type {line}", line=Directive.SHOW)
            raise Refusal("There is no button with this number.", remedy=remedy)
        button, message = self._transcript.buttons[number - 1]
        if isinstance(button, Button):
            client = self._make_client(message.conversation)
            await self._show_reply(client, await client.press(button, message))
        else:
            self._transcript.show_menu(button, message)

    async def _show_reply(self, client: Client, reply: Reply) -> None:
        """Fills in the forms that the reply leads to, and then prints the messages that have come."""
        self._transcript.has_refusals |= reply.refused
        while isinstance(form := reply.view, Form):
            self._transcript.show_form(form, is_refusal=reply.refused)
            answer = await FormFiller(form, self, self._l10n).fill_in(reply.about)
            if answer is None:
                return
            if isinstance(answer, Button):
                reply = await client.press(answer, None)
            else:
                reply = await client.submit(form, answer)
            self._transcript.has_refusals |= reply.refused
        await self._stage.settle()
        await self._show_unread(are_dated=False)

    async def _show_unread(self, *, are_dated: bool) -> None:
        """Also looks up the reader's language and time zone, which their last line may have changed."""
        person = self._transcript.person
        member = await self._stage.store.read(lambda tx: find_member(tx, person))
        self._transcript.l10n = self._dispatcher.speeches(member.language if member else person.language)
        self._transcript.zone = member.zone if member else person.zone
        self._transcript.show_messages(self._list_unread(), are_dated=are_dated)

    def _list_unread(self) -> list[Message]:
        return self._messenger.list_unread(self._transcript.person, self._transcript.conversation)

    def _make_client(self, conversation: ConversationKey) -> Client:
        transcript = self._transcript
        return Client(self._dispatcher, self._messenger, transcript.now, transcript.person, conversation)

    def show_question(self, rows: Sequence[Row], labels: Sequence[str]) -> None:
        self._transcript.show_question(rows, labels)

    def show_refusal(self, refusal: Refusal) -> None:
        self._transcript.show_refusal(refusal)

    async def read_answer(self) -> str:
        """A command is never taken as an answer, because a script may not expect the form."""
        unsent = Refusal("The form was not submitted.")
        try:
            line = await self._read(ANSWER_PROMPT)
        except EOFError:
            self.show_refusal(unsent)
            raise
        directive, _ = split_directive(line)
        if directive is None and line.casefold().split()[:1] != [SLASH_COMMAND]:
            return line
        if directive is not Directive.CANCEL:
            self.show_refusal(unsent)
        raise FormLeft(line)

    async def _follow(self, directive: Directive, words: str) -> None:
        transcript = self._transcript
        match directive:
            case Directive.AS if words:
                person = directives.find_person(words)
                is_private = transcript.conversation.personal
                await self._switch(
                    person, person.session.conversation if is_private else transcript.conversation
                )
            case Directive.AS:
                transcript.show_note(*map(self._render_person, CAST))
            case Directive.IN:
                await self._switch(transcript.person, directives.find_conversation(words, transcript.person))
            case Directive.WAIT:
                await self._wait(words)
            case Directive.SHOW:
                visible = self._messenger.list_visible(transcript.person, transcript.conversation)
                transcript.show_messages(visible[-LATEST:], are_dated=True)
            case Directive.HELP:
                self._show_help()
            case Directive.QUIT:
                raise EOFError
            case Directive.CANCEL:
                pass  # `read_answer` has left the form

    async def _switch(self, person: Persona, conversation: ConversationKey) -> None:
        self._transcript.person = person
        self._transcript.conversation = conversation
        self._transcript.buttons = []
        await self._show_unread(are_dated=True)

    async def _wait(self, words: str) -> None:
        now = self._stage.now
        end = directives.read_end_of_wait(words, now, self._transcript.zone) if words else now + YEAR

        def is_enough() -> bool:
            return interrupt.is_set() or (not words and bool(self._list_unread()))

        label = self._l10n.words("Moving the clock forward")
        with self._screen.watch_interrupt() as interrupt, self._progress.measure(label, end):
            await self._stage.move(end, is_enough)
        self._transcript.show_messages(self._list_unread(), are_dated=True, are_unedited=True)
        time = self._l10n.words("It is now {time}.", time=self._transcript.write_now())
        self._transcript.show_note((Fragment(Look.MUTED, time),))

    def _greet(self) -> None:
        welcome = self._l10n.words(
            "You are {name} from {organisation}, in a fictional community. Nothing is sent or saved.",
            name=NEWCOMER.name,
            organisation=NEWCOMER.organisation,
        )
        first_step = self._l10n.words(
            "Try {command}, or type {line}", command=f"{SLASH_COMMAND} join training", line=Directive.HELP
        )
        self._transcript.show_note((Fragment(Look.STRONG, welcome),), (Fragment(Look.PLAIN, first_step),))

    def _show_help(self) -> None:
        width = max(map(len, directives.HELP)) + 2
        rows = (
            (Fragment(Look.CODE, example.ljust(width)), Fragment(Look.PLAIN, plain(self._l10n.phrase(text))))
            for example, text in directives.HELP.items()
        )
        self._transcript.show_note(*rows)

    def _render_person(self, persona: Persona) -> Row:
        office = f" · {self._l10n.name('office', persona.office)}" if persona.office else ""
        return (
            Fragment(Look.STRONG, persona.name),
            Fragment(Look.PLAIN, f" · {persona.organisation}{office}"),
        )

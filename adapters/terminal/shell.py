"""The main loop of `plenary chat`: reads one line after another, and executes each.

A line is a *directive* for the shell itself (such as `:as Aïssa`), the number or label of a button, a
comment, or a message for Plenary. The visitor acts as one of the demo's fictional members (personas) at a
time.

- `Client` sends a request to Plenary.
- `CardMessenger` collects the replies and the outbox's messages.
- `Transcript` prints them. It also holds the current user and conversation, and the numbered buttons.
- `Stage` moves the demo's clock. Its `settle` runs the scheduled jobs, so that due messages are sent.
"""

from collections.abc import Sequence
from contextlib import suppress

from adapters.chat.addressing import SLASH_COMMAND
from adapters.demo.cast import Persona
from adapters.demo.stage import YEAR, Stage
from adapters.demo.story import find_member
from adapters.terminal import directives
from adapters.terminal.client import Client
from adapters.terminal.directives import Directive, split_directive
from adapters.terminal.entries import Fragment, Row, Screen, TextStyle
from adapters.terminal.forms import FormFiller
from adapters.terminal.messenger import CardMessenger, Message
from adapters.terminal.progress import ProgressBar
from adapters.terminal.render import get_label
from adapters.terminal.transcript import Transcript
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import fold_text, read_number
from bot.phrases import Localizer
from bot.requests import ConversationKey, Reply
from bot.service.dispatch import Dispatcher
from bot.views import Button, Form, plain

SHOW_MESSAGE_COUNT = 5
"""How many messages `:show` prints."""
ANSWER_PROMPT = "> "
COMMENT_PREFIX = "# "
EXIT_WORDS = ("exit", "quit", "/quit")
"""These words end other shells, so they end this one too."""


class FormAbandoned(Exception):
    """The visitor has typed a command or a directive, `line`, instead of answering a form's question."""

    def __init__(self, line: str) -> None:
        super().__init__()
        self.line = line


class Shell:
    """One chat session. The visitor begins as the demo's newcomer, in the channel of a group.

    It is also the `Dialogue` through which a `FormFiller` asks its questions.
    """

    def __init__(
        self,
        dispatcher: Dispatcher,
        stage: Stage,
        messenger: CardMessenger,
        screen: Screen,
        progress: ProgressBar,
    ) -> None:
        self._dispatcher = dispatcher
        self._stage = stage
        self._messenger = messenger
        self._screen = screen
        self._progress = progress
        newcomer = stage.story.newcomer
        channel = stage.story.channels[0]
        l10n = dispatcher.localizers(newcomer.language)
        self._transcript = Transcript(screen, lambda: stage.now, newcomer, channel, l10n, newcomer.zone)
        self._pending_line = ""
        """The line with which the visitor has left a form. It is executed next."""

    @property
    def _l10n(self) -> Localizer:
        return self._transcript.l10n

    async def run(self, *, greets: bool) -> bool:
        """Runs until the input ends or the visitor quits. Returns True if no line was refused.

        `greets` says whether to print a welcome first.
        """
        self._messenger.mark_all_read()
        if greets:
            self._greet()
        with suppress(EOFError):
            while True:
                await self._handle_next_line()
        return not self._transcript.has_refusals

    async def _handle_next_line(self) -> None:
        try:
            line = self._pending_line or await self._read_line(self._transcript.prompt)
            self._pending_line = ""
            await self._execute_line(line.strip())
        except FormAbandoned as abandoned:
            self._pending_line = abandoned.line
        except Refusal as refusal:
            self._transcript.show_refusal(refusal)

    async def _read_line(self, prompt: str) -> str:
        commands = self._dispatcher.registry.commands.values()
        completions = directives.list_completions(commands, self._stage.story, self._l10n)
        line = await self._screen.read(prompt, completions)
        self._transcript.show_typed(prompt, line)
        return line

    async def _execute_line(self, line: str) -> None:
        directive, argument = split_directive(line)
        if directive:
            await self._execute_directive(directive, argument)
        elif line.startswith(":") and line[1:2].isalpha():
            remedy = phrase("To see what you can do, type {line}", line=Directive.HELP)
            raise Refusal("I do not recognise this command.", remedy=remedy)
        elif line.casefold() in EXIT_WORDS:
            raise EOFError
        elif number := self._find_button_number(line):
            await self._press(number)
        elif line and not line.startswith(COMMENT_PREFIX):
            client = self._make_client(self._transcript.conversation)
            await self._show_reply(client, await client.send_text(line))

    def _find_button_number(self, line: str) -> str:
        """Returns the button's number for “2”, “[2]” or the label of exactly one button; otherwise ""."""
        if (number := line.removeprefix("[").removesuffix("]")).isdecimal():
            return number
        labels = (fold_text(get_label(button)) for button, _ in self._transcript.buttons)
        numbers = [str(number) for number, label in enumerate(labels, 1) if label == fold_text(line)]
        return numbers[0] if line and len(numbers) == 1 else ""

    async def _press(self, typed_number: str) -> None:
        """Presses the button with this number, or opens the menu."""
        number = read_number(typed_number)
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
        """Fills in the forms that the reply leads to, and then prints the new messages."""
        self._transcript.has_refusals |= reply.refused
        while isinstance(form := reply.view, Form):
            self._transcript.show_form(form, is_refusal=reply.refused)
            # `reply.about` names the input that was refused, if any. The answer is the form's values, another
            # of its buttons, or None after *Cancel*.
            answer = await FormFiller(form, self, self._l10n).fill_in(refused_input=reply.about)
            if answer is None:
                return
            if isinstance(answer, Button):
                reply = await client.press(answer, None)
            else:
                reply = await client.submit(form, answer)
            self._transcript.has_refusals |= reply.refused
        await self._stage.settle()
        await self._show_unread(show_arrival=False)

    async def _show_unread(self, *, show_arrival: bool) -> None:
        """Prints the unread messages; if `show_arrival` is set, with when and where each arrived.

        It first reloads the reader's language and time zone, which their last line may have changed.
        """
        person = self._transcript.person
        member = await self._stage.store.read(lambda tx: find_member(tx, person))
        self._transcript.l10n = self._dispatcher.localizers(member.language if member else person.language)
        self._transcript.zone = member.zone if member else person.zone
        self._transcript.show_messages(self._list_unread(), show_arrival=show_arrival)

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
        """Reads the answer to a form's question. Raises `FormAbandoned` for a `/wg` command or a directive.

        A command is never taken as an answer, because a script may not expect the form.
        """
        not_submitted = Refusal("The form was not submitted.")
        try:
            line = await self._read_line(ANSWER_PROMPT)
        except EOFError:
            self.show_refusal(not_submitted)
            raise
        directive, _ = split_directive(line)
        is_command = line.casefold().split()[:1] == [SLASH_COMMAND]
        if directive is None and not is_command:
            return line
        if directive is not Directive.CANCEL:
            self.show_refusal(not_submitted)
        raise FormAbandoned(line)

    async def _execute_directive(self, directive: Directive, argument: str) -> None:
        transcript = self._transcript
        story = self._stage.story
        match directive:
            case Directive.AS if argument:
                person = directives.parse_person(argument, story)
                is_private = transcript.conversation.personal
                await self._switch(
                    person, person.session.conversation if is_private else transcript.conversation
                )
            case Directive.AS:
                transcript.show_note(*map(self._render_person, story.cast))
            case Directive.IN:
                await self._switch(
                    transcript.person, directives.parse_conversation(argument, transcript.person, story)
                )
            case Directive.WAIT:
                await self._wait(argument)
            case Directive.SHOW:
                visible = self._messenger.list_visible(transcript.person, transcript.conversation)
                transcript.show_messages(visible[-SHOW_MESSAGE_COUNT:], show_arrival=True)
            case Directive.HELP:
                self._show_help()
            case Directive.QUIT:
                raise EOFError
            case Directive.CANCEL:
                pass  # `read_answer` has left the form

    async def _switch(self, person: Persona, conversation: ConversationKey) -> None:
        """Changes the current user and conversation, and prints their unread messages."""
        self._transcript.person = person
        self._transcript.conversation = conversation
        self._transcript.buttons = []
        await self._show_unread(show_arrival=True)

    async def _wait(self, argument: str) -> None:
        """Moves the clock to the time in `argument`.

        Without one, it moves until the user gets a message, for up to a year.
        """
        now = self._stage.now
        end = directives.parse_end_of_wait(argument, now, self._transcript.zone) if argument else now + YEAR

        def should_stop() -> bool:
            return interrupt.is_set() or (not argument and bool(self._list_unread()))

        label = self._l10n.words("Moving the clock forward")
        with self._screen.watch_interrupt() as interrupt, self._progress.track(label, end):
            await self._stage.move_clock(end, should_stop)
        # Print each message as it was when it arrived, before any later edit.
        self._transcript.show_messages(self._list_unread(), show_arrival=True, show_original=True)
        time = self._l10n.words("It is now {time}.", time=self._transcript.format_now())
        self._transcript.show_note((Fragment(TextStyle.MUTED, time),))

    def _greet(self) -> None:
        newcomer = self._stage.story.newcomer
        welcome = self._l10n.words(
            "You are {name} from {organisation}, in a fictional community. Nothing is sent or saved.",
            name=newcomer.name,
            organisation=newcomer.organisation,
        )
        first_step = self._l10n.words(
            "Try {command}, or type {line}", command=f"{SLASH_COMMAND} join training", line=Directive.HELP
        )
        self._transcript.show_note(
            (Fragment(TextStyle.STRONG, welcome),), (Fragment(TextStyle.PLAIN, first_step),)
        )

    def _show_help(self) -> None:
        help_by_example = directives.build_help(self._stage.story)
        width = max(map(len, help_by_example)) + 2
        rows = (
            (
                Fragment(TextStyle.CODE, example.ljust(width)),
                Fragment(TextStyle.PLAIN, plain(self._l10n.phrase(text))),
            )
            for example, text in help_by_example.items()
        )
        self._transcript.show_note(*rows)

    def _render_person(self, persona: Persona) -> Row:
        office = f" · {self._l10n.name('office', persona.office)}" if persona.office else ""
        return (
            Fragment(TextStyle.STRONG, persona.name),
            Fragment(TextStyle.PLAIN, f" · {persona.organisation}{office}"),
        )

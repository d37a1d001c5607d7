"""The lines that begin with a colon: their names, their help, and what their words mean."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from enum import StrEnum

from adapters.chat.addressing import SLASH_COMMAND
from adapters.demo.cast import CAST, CHANNELS, Persona
from adapters.demo.stage import YEAR
from adapters.terminal.entries import Completions
from bot.commands.command import Command
from bot.domain.instants import parse_instant
from bot.domain.people.people import Platform
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import fold_text
from bot.phrases import Localizer
from bot.requests import ConversationKey
from bot.views import plain

PRIVATE = "private"
SHARED_CHANNELS = {channel.id: channel for channel in CHANNELS if channel.platform is Platform.SLACK}
"""In the terminal, the whole cast meets in these, whatever their platform."""


class Directive(StrEnum):
    AS = ":as"
    IN = ":in"
    WAIT = ":wait"
    SHOW = ":show"
    CANCEL = ":cancel"
    HELP = ":help"
    QUIT = ":quit"


HELP = {
    f"{SLASH_COMMAND} help": phrase(
        "List Plenary’s commands. You can also type what you want as a sentence."
    ),
    "2": phrase("Press the button with this number."),
    f"{Directive.AS} Aïssa": phrase("Switch to another user. Leave out the name to list all users."),
    f"{Directive.IN} {PRIVATE}": phrase("Switch to a channel or to your private chat."),
    f"{Directive.WAIT} 2 weeks": phrase(
        "Move the clock forward. If you do not enter a duration, the clock jumps to when your "
        "next message is due."
    ),
    f"{Directive.SHOW}": phrase("Show the latest messages and their buttons again."),
    f"{Directive.CANCEL}": phrase("Exit the current form."),
    f"{Directive.HELP}": phrase("Show this help."),
    f"{Directive.QUIT}": phrase("End the chat. Nothing will be saved."),
}
"""An example of each kind of line, and what it does."""


def split_directive(line: str) -> tuple[Directive | None, str]:
    """The directive with which the line begins, and its other words."""
    name, *rest = line.split(maxsplit=1) or [""]
    directive = next((one for one in Directive if one == name.casefold()), None)
    return directive, "".join(rest).strip()


def name_person(persona: Persona) -> str:
    """The name without the surname."""
    return persona.name.rpartition(" ")[0]


def name_conversation(conversation: ConversationKey) -> str:
    return PRIVATE if conversation.personal else conversation.id


def find_person(words: str) -> Persona:
    """The one person who has a name that begins like this."""
    named = [persona for persona in CAST if f" {fold_text(words)}" in f" {fold_text(persona.name)}"]
    if len(named) != 1:
        names = ", ".join(map(name_person, named or CAST))
        raise Refusal(
            "I do not know who you mean.", remedy=phrase("Choose one of these: {names}", names=names)
        )
    return named[0]


def find_conversation(words: str, person: Persona) -> ConversationKey:
    conversations = {**SHARED_CHANNELS, PRIVATE: person.session.conversation}
    for name, conversation in conversations.items():
        if name.removeprefix("#") == words.casefold().removeprefix("#"):
            return conversation
    names = ", ".join(conversations)
    raise Refusal(
        "That conversation was not found.", remedy=phrase("Choose one of these: {names}", names=names)
    )


def read_end_of_wait(words: str, now: datetime, zone: str) -> datetime:
    end = parse_instant(words, now, zone)
    if end - now > YEAR:
        raise Refusal("You can move the clock forward by up to one year at a time.")
    return end


def list_completions(commands: Iterable[Command], l10n: Localizer) -> Completions:
    verbs = {
        f"{SLASH_COMMAND} {l10n.name('verb', command.name)}": l10n.words(command.summary)
        for command in commands
        if not command.hidden
    }
    examples = (example for example in HELP if example.startswith(":"))
    directives = {example.split()[0]: plain(l10n.phrase(HELP[example])) for example in examples}
    people = {f"{Directive.AS} {name_person(persona)}": persona.organisation for persona in CAST}
    places = {f"{Directive.IN} {name}": "" for name in (*SHARED_CHANNELS, PRIVATE)}
    return dict(sorted(verbs.items())) | directives | people | places

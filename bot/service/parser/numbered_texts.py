"""Keeps a number with which a decision or a note begins: “decide 2 trucks are sold”.

A number after these commands can also be a meeting, an agenda item, or an entry to correct, such as 1.3. It
is certain to be one only if a capital letter, a colon or quotation marks set the text apart from it.
"""

import re

from bot.args import Args, split_command
from bot.reading.intents import Intent
from bot.service.parser.alternatives import offer_literal_command
from bot.service.parser.message import Message

_COMMANDS = ("decide", "discussion")
_NUMBER = re.compile(r"\d+(?:\.\d+)?")


def read_numbered_text(message: Message) -> Intent | None:
    """Proposes the whole text, with a button that takes the number as the command's first argument."""
    line = message.line
    word, args = split_command(line.text)
    if line.attempt is None or len(args.tokens) < 2 or args.is_quoted(0) or args.is_quoted(1):
        return None
    if args.follows_colon:  # all of it is the text anyway
        return None
    if not (_NUMBER.fullmatch(args.raw_token(0).strip()) and args.tokens[1][:1].islower()):
        return None
    command, _ = line.fitter.registry.resolve(word, Args())
    if command is None or command.name not in _COMMANDS:
        return None
    whole_text = Intent(command.name, Args.from_names({"text": args.source}))
    return offer_literal_command(whole_text, message, line.attempt)

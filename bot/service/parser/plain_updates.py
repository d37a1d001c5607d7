"""Recognises an update that is typed as the help shows it: “/wg update training: We met”.

Such a line can mean nothing else, so it skips the other parsers, which take longer than posting the update.
"""

from bot.args import Args, split_command
from bot.commands.fitting import Fitter
from bot.domain.spelling import fold_text
from bot.groups.commands.new_update import UPDATE_TEXT_PARAM
from bot.reading.forms import ANY_FLAG
from bot.reading.intents import Intent


def read_plain_update(typed: str, fitter: Fitter) -> Intent | None:
    """Returns None unless the line has the command, a group's exact name, a colon and a capital letter."""
    ctx = fitter.ctx
    opening, _, text = typed.partition(": ")
    if not (ctx.request.is_addressed and text[:1].isupper()) or "?" in opening or ANY_FLAG.search(typed):
        return None
    command, args = fitter.registry.resolve(*split_command(opening))
    if command is None or command.name != "update":
        return None
    name = fold_text(args.source)
    groups = (group for group in ctx.tx.groups.all() if name in map(fold_text, group.entry.list_names()))
    group = next(groups, None)
    if group is None or not fitter.accepts(command, UPDATE_TEXT_PARAM, text):  # “Thanks” is no update
        return None
    return Intent(command.name, Args.from_names({"group": group.slug, "text": text}), is_certain=True)

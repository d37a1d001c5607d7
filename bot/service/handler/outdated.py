"""Answers buttons and forms that Plenary no longer knows.

Messages stay in people's chats for years, and their buttons may name a command or send values that no longer
exist. Plenary does not guess what such a button meant. It changes nothing, and gives the sender's texts back.
"""

import re

from bot.commands.context import Context
from bot.domain.refusal import Refusal
from bot.requests import Reply
from bot.service.handler.error_replies import build_refusal_reply
from bot.service.handler.results import Invocation
from bot.service.handler.special_cases import HOME_COMMAND, OUTDATED_FORM_FIELDS
from bot.service.handler.unsaved_texts import list_quotable_texts, quote_texts
from bot.sources import OpenedLink


def is_outdated_form(invocation: Invocation) -> bool:
    """Whether a form has a field that its command no longer reads, so that it would do something else."""
    pattern = OUTDATED_FORM_FIELDS.get(invocation.command.name)
    return bool(pattern and any(re.fullmatch(pattern, name) for name in invocation.request.args.fields))


def build_outdated_refusal() -> Refusal:
    return Refusal("This button is out of date. Nothing was changed.").offer("Home", HOME_COMMAND)


def build_outdated_reply(ctx: Context) -> Reply:
    """Returns the refusal, with the texts that the form or the button has sent."""
    reply = build_refusal_reply(build_outdated_refusal(), ctx.l10n)
    # Anybody can write a link, so its texts are not the reader's.
    if isinstance(ctx.request.source, OpenedLink):
        return reply
    args = ctx.request.args
    values = args.by_name if ctx.in_chat else args.named  # a page shows a refused form's fields itself
    return quote_texts(reply, list_quotable_texts(None, values), ctx.l10n)

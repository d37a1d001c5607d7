"""Sends a command as if Plenary had guessed it from a sentence, and fills in stored forms."""

import secrets

from bot.args import Args
from bot.domain.people.people import IdentityKey, Platform
from bot.reply_json import decode_reply
from bot.requests import ConversationKey, Reply, Request
from bot.views import Form
from tests.rigs.office import Office, read_untouched


def guess(office: Office, who: str, command: str, /, **values: str) -> Reply:
    """The answer to a sentence that means this command with these values."""
    sender = IdentityKey(Platform.WEB, "web", who)
    here = ConversationKey(Platform.WEB, "web", who, personal=True)
    request = Request(secrets.token_hex(8), sender, here, command, Args.from_names(values), is_guess=True)
    return decode_reply(office.gets(request))


def save(office: Office, who: str, form: Form, /, **changes: str) -> Reply:
    """The answer to a form in which only these inputs were changed."""
    return office.asks(who, form.command, Args.from_form({**read_untouched(form), **changes}))

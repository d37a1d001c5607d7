"""Stores the answer to a submitted form, so that the browser can be redirected to a page that shows it.

People can reload that page without sending the form again. The answer is encrypted with a random token that
is part of the page's URL, and only the browser that sent the form knows the URL. It is kept in `tx.codes`,
the table of secrets that expire, which only knows the token's hash.
"""

import json
import zlib
from dataclasses import replace
from datetime import timedelta
from typing import Any

from cryptography.fernet import Fernet, InvalidToken

from adapters.web import session
from adapters.web.answers import Answer
from adapters.web.session import TOKEN_PATTERN
from adapters.web.visits import Visit
from bot.domain.expecting import expect
from bot.ports import Transaction
from bot.reply_json import from_json, to_json

DEFAULT_LIFETIME = timedelta(hours=1)
"""How long an answer can be loaded again."""
CONFIRMATION_LIFETIME = timedelta(minutes=2)
"""The lifetime of a confirmation on the page from which the form was sent. It may soon be out of date."""
FORM_LIFETIME = timedelta(days=1)
"""The lifetime of an answer that contains a form or a question."""
ANSWER_PARAMETER = "done"
"""The query parameter with the token of the answer to show on a page."""
_CODE_KIND = "answer"


def store_answer(tx: Transaction, answer: Answer, visit: Visit, *, goes_back: bool = False) -> str:
    """Stores an answer for its reader, and returns the token for the URL.

    `goes_back` says that it appears on the page from which the form was sent, and not on a page of its own.
    """
    token = session.new_token()
    content = {
        "reader": _identify_reader(visit),
        "reply": to_json(answer.reply),
        "form": to_json(answer.form),
        "vote": answer.vote_id,
        "typed": answer.typed_line,
        # The input that caused a refusal, which `to_json` leaves out.
        "about": answer.reply.about,
        "back": answer.return_path,
        "unsent": answer.refused_inline_form,
        "update": answer.update_id,
    }
    # With its base64 padding, the token is a valid Fernet key.
    encrypted = Fernet(f"{token}=").encrypt(zlib.compress(json.dumps(content).encode())).decode()
    lifetime = CONFIRMATION_LIFETIME if goes_back else DEFAULT_LIFETIME
    # An inline form is part of the page to which the reader returns. The command is "" unless it was refused.
    refused_command, _ = answer.refused_inline_form
    if answer.asks_for_input or refused_command:
        lifetime = FORM_LIFETIME
    tx.codes.issue(token, _CODE_KIND, {"sealed": encrypted}, tx.now + lifetime)
    return token


def find_answer(tx: Transaction, token: str, visit: Visit) -> Answer | None:
    """Returns the answer; None if it has expired, belongs to somebody else, or has an unknown format."""
    payload = tx.codes.peek(token, _CODE_KIND) if TOKEN_PATTERN.fullmatch(token) else None
    if payload is None:
        return None
    try:
        content: dict[str, Any] = json.loads(zlib.decompress(Fernet(f"{token}=").decrypt(payload["sealed"])))
    except InvalidToken:
        return None
    if content["reader"] != _identify_reader(visit):
        return None
    try:
        return Answer(
            reply=replace(from_json(content["reply"]), about=content["about"]),
            form=from_json(content["form"]),
            vote_id=content["vote"],
            typed_line=content["typed"],
            return_path=content["back"],
            refused_inline_form=tuple(content["unsent"]),
            update_id=content["update"],
        )
    except KeyError, TypeError:  # another version has stored it, with other classes or fields
        return None


def _identify_reader(visit: Visit) -> list[str]:
    reader = expect(visit.session).identity
    return [reader.platform.value, reader.tenant, reader.user]

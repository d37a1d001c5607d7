"""Stores the answers to submitted forms, which appear above the page of the form or on a page of their own.

People can reload that page without sending the form again. The answer is encrypted with a key that is part of
the page's address, and only the browser that sent the form knows the address.
"""

from __future__ import annotations

import json
import zlib
from dataclasses import replace
from datetime import timedelta
from typing import Any

from cryptography.fernet import Fernet, InvalidToken

from adapters.web import session
from adapters.web.answers import Answer
from adapters.web.session import TOKEN
from adapters.web.visits import Visit
from bot.domain.expecting import expect
from bot.ports import Transaction
from bot.reply_json import from_json, to_json

READ = timedelta(hours=1)
"""How long an answer can be loaded again."""
CONFIRMED = timedelta(minutes=2)
"""The same for a confirmation on the page from which a button was pressed. It may soon be untrue."""
FILLED_IN = timedelta(days=1)
"""The same for an answer that contains a form."""
DONE = "done"
"""The parameter of an address that names the answer to show above the page."""
_KIND = "answer"


def keep_answer(tx: Transaction, answer: Answer, visit: Visit, *, goes_back: bool = False) -> str:
    """Stores an answer for its reader. Returns the last part of the page's address."""
    token = session.new_token()
    content = {
        "reader": _name_reader(visit),
        "reply": to_json(answer.reply),
        "form": to_json(answer.form),
        "vote": answer.vote,
        "typed": answer.typed,
        "about": answer.reply.about,
        "back": answer.back,
        "unsent": answer.unsent,
        "update": answer.update,
    }
    sealed = Fernet(f"{token}=").encrypt(zlib.compress(json.dumps(content).encode())).decode()
    lasts = CONFIRMED if goes_back else READ
    if answer.asks or answer.unsent[0]:
        lasts = FILLED_IN
    tx.codes.issue(token, _KIND, {"sealed": sealed}, tx.now + lasts)
    return token


def find_answer(tx: Transaction, token: str, visit: Visit) -> Answer | None:
    """Returns the answer; None if it has expired or belongs to somebody else."""
    payload = tx.codes.peek(token, _KIND) if TOKEN.fullmatch(token) else None
    if payload is None:
        return None
    try:
        content: dict[str, Any] = json.loads(zlib.decompress(Fernet(f"{token}=").decrypt(payload["sealed"])))
    except InvalidToken:
        return None
    if content["reader"] != _name_reader(visit):
        return None
    # Answers stored by the previous version have fewer fields.
    reply = replace(from_json(content["reply"]), about=content.get("about", ""))
    back = content.get("back", "")
    unsent = tuple(content.get("unsent", ("", {})))
    update = content.get("update", 0)
    return Answer(reply, from_json(content["form"]), content["vote"], content["typed"], back, unsent, update)


def _name_reader(visit: Visit) -> list[str]:
    reader = expect(visit.session).identity
    return [reader.platform.value, reader.tenant, reader.user]

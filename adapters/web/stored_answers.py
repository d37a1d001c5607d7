"""Stores the answers to submitted forms, which appear above the page of the form or on a page of their own.

People can reload that page without sending the form again. The answer is encrypted with a key that is part of
the page's address, and only the browser that sent the form knows the address.
"""

from __future__ import annotations

import json
import zlib
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import timedelta
from typing import TYPE_CHECKING, Any

from cryptography.fernet import Fernet, InvalidToken

from adapters.web import session
from adapters.web.session import TOKEN
from bot.domain.expecting import expect
from bot.ports import Transaction
from bot.requests import Reply, from_json, to_json
from bot.views import Actions, Card, Form

if TYPE_CHECKING:
    from adapters.web.visits import Visit

READ, FILLED_IN = timedelta(hours=1), timedelta(days=1)
"""How long an answer can be loaded again, and how long one that contains a form."""
DONE = "done"
"""The parameter of an address that names the answer to show above the page."""
_KIND = "answer"


@dataclass(frozen=True, slots=True)
class Answer:
    reply: Reply
    form: Form | None = None
    """the refused form, or the one with a ballot to confirm, as it was filled in"""
    vote: int = 0
    """the vote in which a ballot was cast"""
    typed: str = ""
    """a line that was not sent yet"""
    back: str = ""
    """the page where the reader was before"""
    unsent: tuple[str, Mapping[str, str]] = field(default_factory=lambda: ("", {}))
    """the command and the fields of a refused form that is part of that page"""

    @property
    def asks(self) -> bool:
        return self.form is not None or isinstance(self.reply.view, Form)

    @property
    def news(self) -> Card | None:
        """What to say above the page that the reader is back on; None if it needs a page of its own."""
        card = self.reply.view
        if self.form or not isinstance(card, Card) or (card.buttons and card.title.endswith("?")):
            return None
        body = (
            replace(part, buttons=tuple(button for button in part.buttons if button.command != "home"))
            if isinstance(part, Actions)
            else part
            for part in card.body
        )
        return replace(card, body=tuple(body))


def keep_answer(tx: Transaction, answer: Answer, visit: Visit) -> str:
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
    }
    sealed = Fernet(f"{token}=").encrypt(zlib.compress(json.dumps(content).encode())).decode()
    lasts = FILLED_IN if answer.asks or answer.unsent[0] else READ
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
    back, unsent = content.get("back", ""), tuple(content.get("unsent", ("", {})))
    return Answer(reply, from_json(content["form"]), content["vote"], content["typed"], back, unsent)


def _name_reader(visit: Visit) -> list[str]:
    reader = expect(visit.session).identity
    return [reader.platform.value, reader.tenant, reader.user]

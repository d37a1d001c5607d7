"""The code that a member gets at their proven address, and types in their new Teams account."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import datetime
from typing import Any

from bot.domain.keys import join_key
from bot.domain.people.codes import CODE_REPLY_WINDOW, MAX_WRONG_CODES, MIN_CODE_INTERVAL
from bot.domain.people.people import Identity, Member
from bot.facts.second_accounts import SecondAccount, find_provable_account
from bot.people.signing_in import LETTERS, make_code, read_code
from bot.ports import Transaction

_CODE = "account-code"
_REQUEST = "account-request"
"""The kind of the row that says that an account has asked for a code. It counts the wrong tries."""
_HALF = rf"(?=[A-Z]{{0,4}}[0-9])(?=[0-9]{{0,4}}[A-Z])[{LETTERS}]{{5}}"
_SHAPE = re.compile(rf"(?<![A-Z0-9]){_HALF}[\W_]{{0,3}}{_HALF}(?![A-Z0-9])", re.IGNORECASE)
"""Each half has a digit and a letter, so that words and numbers are never taken for a code."""


def _name_request(account_id: int) -> str:
    return join_key(_REQUEST, account_id)


def find_request(tx: Transaction, account_id: int) -> Mapping[str, Any] | None:
    return tx.codes.peek(_name_request(account_id), _REQUEST)


def has_just_asked(tx: Transaction, account: Identity) -> bool:
    request = find_request(tx, account.id)
    if request is None or request["tries"] >= MAX_WRONG_CODES:
        return False
    return tx.now < datetime.fromisoformat(request["at"]) + MIN_CODE_INTERVAL


def store_request(tx: Transaction, account: Identity) -> None:
    """Notes that an account waits for a code. Its earlier codes stop working."""
    _revoke_codes(tx, account.id)
    request = {"member": account.member_id, "at": tx.now.isoformat(), "tries": 0}
    tx.codes.issue(_name_request(account.id), _REQUEST, request, tx.now + CODE_REPLY_WINDOW)


def issue_code(tx: Transaction, account: Identity, known: Member, until: datetime) -> str | None:
    """A new code that joins the account to `known`. None if a code is no longer enough for that."""
    request = find_request(tx, account.id)
    pair = find_provable_account(tx, tx.people.member(account.member_id))
    if request is None or request["tries"] >= MAX_WRONG_CODES or pair is None or pair.known.id != known.id:
        return None
    code = ""
    while not _SHAPE.fullmatch(code):
        code = make_code()
    tx.codes.issue(code, _CODE, {"member": known.id, "account": account.id}, until)
    return code


def find_typed_code(tx: Transaction, account: Identity, text: str) -> str | None:
    """The code anywhere in a message, if the account has asked for one."""
    found = _SHAPE.search(read_code(text))
    return read_code(found[0]) if found and find_request(tx, account.id) else None


def use_code(tx: Transaction, account: Identity, member: Member, code: str) -> SecondAccount | None:
    """Uses the code up and returns what it proves. None if it is not valid for this account now."""
    payload = tx.codes.peek(code, _CODE)
    if payload is None or payload["account"] != account.id:
        return None
    pair = find_provable_account(tx, member)
    if pair is None or pair.known.id != payload["member"]:
        return None
    _revoke_codes(tx, account.id)
    tx.codes.use(_name_request(account.id), _REQUEST)
    return pair


def count_wrong_try(tx: Transaction, account: Identity, request: Mapping[str, Any]) -> bool:
    """Returns whether the account may try again. Otherwise its code stops working."""
    tries = request["tries"] + 1
    tx.codes.renew(
        _name_request(account.id), _REQUEST, {**request, "tries": tries}, tx.now + CODE_REPLY_WINDOW
    )
    if tries < MAX_WRONG_CODES:
        return True
    _revoke_codes(tx, account.id)
    return False


def _revoke_codes(tx: Transaction, account_id: int) -> None:
    tx.codes.revoke(_CODE, lambda payload: payload["account"] == account_id)

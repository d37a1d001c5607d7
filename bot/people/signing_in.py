"""Makes and reads codes, accepts an invitation, and signs somebody in with a code or a link."""

from __future__ import annotations

import re
import secrets
from collections.abc import Mapping
from typing import Any

from bot.domain.people.people import IdentityKey, Member, Platform
from bot.domain.refusal import Refusal, command_hint, phrase
from bot.facts.closed_accounts import list_retained_accounts
from bot.people.claims import end_waiting
from bot.people.delegates import start_mandates
from bot.people.enrolment import enrol
from bot.people.merging import join_members
from bot.ports import Transaction
from bot.requests import Hints

LETTERS = "ABCDEFGHJKLMNPQRSTUVWXYZ23456789"
"""Characters that are not confused when somebody reads them aloud."""


def make_code(groups: int = 2, length: int = 5) -> str:
    """By default a code of ten characters (50 bits), safe for single use and short enough to type."""
    return "-".join("".join(secrets.choice(LETTERS) for _ in range(length)) for _ in range(groups))


def read_code(typed: str) -> str:
    """Returns a code as it was issued, also from “abcde fghjk”. Longer codes stay as they are."""
    characters = re.sub(r"[\W_]", "", typed).upper()
    is_code = len(characters) == 10 and set(characters) <= set(LETTERS)
    return f"{characters[:5]}-{characters[5:]}" if is_code else typed


def accept_invitation(tx: Transaction, member: Member, payload: Mapping[str, Any]) -> Member:
    """Gives a member what their invitation contains, and returns the updated member.

    If the invitation is for somebody who was listed before, the account is added to that member.
    """
    is_of_people = tx.community.is_club
    organisation = None if is_of_people else payload.get("organisation")
    if organisation is not None and member.organisation_id not in (None, organisation):
        raise Refusal(
            "You already belong to another organisation in this community.",
            remedy=phrase(
                "If you have left your previous organisation, type {command} first.",
                command=command_hint("left", phrase("me")),
            ),
        )
    listed = payload.get("member")
    if listed is not None and listed != member.id:
        member = join_members(tx, member, tx.people.member(listed), listed)
    if organisation is not None:
        tx.people.set(member.id, organisation_id=organisation)
    tx.people.override_profile(member.id, name=payload["name"])
    is_corrected = listed is not None and member.mail and "mail" in member.own  # perhaps since the invitation
    if payload.get("mail") and not is_corrected:
        tx.people.override_profile(member.id, mail=payload["mail"])
    if payload.get("role"):
        tx.people.grant_role(member.id, payload["role"])
    if is_of_people:
        enrol(tx, tx.people.member(member.id))
    tx.accounts.give_up_closed(member.id)
    return end_waiting(tx, member.id)


def sign_in(tx: Transaction, code: str, hints: Hints) -> IdentityKey | None:
    """Signs in with a private link or an invitation, which can be used once. None if it is not valid."""
    code = read_code(code)
    payload = tx.codes.use(code, "sign-in")
    if payload is not None:
        return _sign_in_by_link(tx, payload, hints)
    payload = tx.codes.use(code, "invitation")
    if payload is None:
        return None
    language = hints.locale if hints.locale in tx.community.languages else tx.community.languages[0]
    member = tx.people.add(str(payload["name"]), language, hints.zone or tx.community.zone)
    return _find_web_identity(tx, accept_invitation(tx, member, payload), hints)


def _sign_in_by_link(tx: Transaction, payload: Mapping[str, Any], hints: Hints) -> IdentityKey | None:
    """The identity for a private link. None if the member was merged with another since."""
    try:
        member = tx.people.member(int(payload["member"]))
    except LookupError:
        return None
    if member.mail and payload.get("address") == member.mail:
        tx.mailboxes.confirm(member.id, member.mail)
    return _find_web_identity(tx, member, hints)


def is_only_listed(tx: Transaction, member: Member) -> bool:
    """Whether we know somebody only from a list or, by their mail address, from the settings."""
    return all(identity.key.user == member.mail for identity in list_retained_accounts(tx, member.id))


def _find_web_identity(tx: Transaction, member: Member, hints: Hints) -> IdentityKey:
    if is_only_listed(tx, member):  # language and zone are guesses
        language = hints.locale if hints.locale in tx.community.languages else ""
        guessed = {"zone": hints.zone, "language": language}
        known = {field: word for field, word in guessed.items() if word and field not in member.own}
        if known:
            tx.people.set(member.id, **known)
    for identity in tx.accounts.of_member(member.id):
        if identity.key.platform is Platform.WEB:
            if identity.is_closed:
                tx.accounts.mark_unreachable(identity.key, None)
            return identity.key
    key = IdentityKey(Platform.WEB, "web", secrets.token_hex(8))
    tx.accounts.add(key, member.id, hints)
    start_mandates(tx, member.id)
    return key

"""The setup code: the person who types it is the secretary, and the workspaces in the settings take part."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from bot.domain.keys import Key
from bot.domain.people.codes import INVITATION_LIFETIME
from bot.domain.people.people import IdentityKey, Member, Platform
from bot.domain.refusal import Refusal
from bot.people.enrolment import enrol
from bot.people.merging import join_members
from bot.people.signing_in import LETTERS, make_code
from bot.people.workspaces import admit_workspace
from bot.ports import Transaction
from bot.ports.messenger import Connection

_KIND = "start"
_DASH = r"\s?[-\u2010-\u2015\u2212]\s?"
_MISTYPED = rf"\w{{3,5}}{_DASH}\w{{3,5}}{_DASH}\w{{1,5}}"
_WITH_DIGIT = rf"(?=.*\d)(?=.*[a-z])(?:(?:[{LETTERS}]{{4}}\W{{0,3}}){{3}}|\w{{4}}{_DASH}\w{{4}}|\w{{10,14}})"
START_LINE = re.compile(rf"\W*start\W+({_MISTYPED}|{_WITH_DIGIT})\W*", re.IGNORECASE)
"""`start` with a code, also a mistyped one. Before any other words, `start` is no command: “start a vote”."""


def has_started(tx: Transaction) -> bool:
    """Whether a secretary has an account in a chat, so that no setup code is needed."""
    secretaries = tx.people.list_with_role("secretary")
    accounts = (account for secretary in secretaries for account in tx.accounts.of_member(secretary.id))
    return any(account.key.platform is not Platform.WEB for account in accounts)


def find_awaited_secretary(tx: Transaction) -> Member | None:
    """The only secretary, who has begun in a browser. The setup code adds an account to them."""
    secretaries = tx.people.list_with_role("secretary")
    return secretaries[0] if len(secretaries) == 1 else None


def issue_start_code(tx: Transaction, places: Sequence[Connection]) -> str:
    """Returns a code that works in these workspaces and tenants. Earlier ones stop working."""
    code = ""
    while not (re.search(r"\d", code) and re.search("[A-Z]", code)):  # words and numbers are no codes
        code = make_code(groups=3, length=4)
    awaited = find_awaited_secretary(tx)
    payload = {
        "places": [[platform.value, key] for platform, key in places],
        "member": awaited.id if awaited else None,
    }
    tx.codes.revoke(_KIND, lambda _: True)
    tx.codes.issue(_strip_code(code), _KIND, payload, tx.now + INVITATION_LIFETIME)
    return code


def use_start_code(tx: Transaction, typed: str, account: IdentityKey, member: Member) -> Member:
    """Makes a member the secretary and admits the code's workspaces. Returns the updated member."""
    payload = tx.codes.use(_strip_code(typed), _KIND)
    if payload is None or has_started(tx):
        raise _build_refusal(tx, member)
    places = [(Platform(platform), key) for platform, key in payload["places"]]
    if (account.platform, account.tenant) not in places:
        raise Refusal(
            "This setup code is for another workspace.",
            remedy="Enter the setup code in the workspace that was chosen when Plenary was installed.",
        )
    member = _join_awaited(tx, member, payload)
    tx.people.grant_role(member.id, "secretary")
    tx.log.append("secretary-named", Key.MEMBER.of(member.id), {"member": member.id}, member.id)
    for place in places:
        tenant = tx.tenants.get(*place)
        if tenant is None or tenant.admitted_at is None:
            admit_workspace(tx, place, None, member.id)
    member = tx.people.member(member.id)
    return enrol(tx, member) if tx.community.is_club else member


def _strip_code(typed: str) -> str:
    return re.sub(r"[\W_]", "", typed).upper()


def _build_refusal(tx: Transaction, member: Member) -> Refusal:
    if not has_started(tx):
        return Refusal(
            "This code is not valid. It may be incorrect, already used or expired.",
            remedy="Check the code, or ask the operator for a new setup code.",
        )
    if "secretary" in member.community_roles:
        refusal = Refusal("You are already the secretary.", remedy="A setup code can only be used once.")
        return refusal.offer("My to-do list", "home")
    return Refusal("This community already has a secretary.", remedy="A setup code can only be used once.")


def _join_awaited(tx: Transaction, member: Member, payload: Mapping[str, Any]) -> Member:
    awaited = find_awaited_secretary(tx)
    if awaited is None or awaited.id != payload["member"] or awaited.id == member.id:
        return member
    kept = join_members(tx, member, awaited, awaited.id)
    if kept.name == kept.mail:  # the settings have no name
        tx.people.override_profile(kept.id, name=member.name)
    return kept

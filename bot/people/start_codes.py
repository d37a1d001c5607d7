"""Issues and redeems the setup code, with which the first secretary starts Plenary in a chat.

The code is issued when Plenary is set up, for the workspaces in the settings. The person who types `start`
with the code in one of them becomes the secretary, and all these workspaces are admitted to the community.
"""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from bot.domain.keys import Key
from bot.domain.people.codes import CODE_ALPHABET, INVITATION_LIFETIME, make_code
from bot.domain.people.people import IdentityKey, Member, Platform
from bot.domain.refusal import Refusal
from bot.facts.lookalikes import list_namesakes
from bot.people.enrolment import enrol
from bot.people.identity_rules import open_profile
from bot.people.workspaces import admit_workspace
from bot.ports import Transaction
from bot.ports.messenger import Connection

_CODE_KIND = "start"
_DASH = r"\s?[-\u2010-\u2015\u2212]\s?"
"""A hyphen, a typographic dash or a minus sign, with optional spaces around it."""
_MISTYPED = rf"\w{{3,5}}{_DASH}\w{{3,5}}{_DASH}\w{{1,5}}"
"""Three groups of about the right length, joined by dashes: “AB3D-EF4G-HJ5K”, “AB3-EF4G-HJ”."""
_WITH_DIGIT = (
    rf"(?=.*\d)(?=.*[a-z])(?:(?:[{CODE_ALPHABET}]{{4}}\W{{0,3}}){{3}}|\w{{4}}{_DASH}\w{{4}}|\w{{10,14}})"
)
"""Other forms of a code: “AB3D EF4G HJ5K” (other separators), “AB3D-EF4G” (two groups), “AB3DEF4GHJ5K”.

These need a digit and a letter, which the two lookaheads check.
"""
START_COMMAND_PATTERN = re.compile(rf"\W*start\W+({_MISTYPED}|{_WITH_DIGIT})\W*", re.IGNORECASE)
"""Matches `start` followed by a code, even a mistyped one.

Before any other words, `start` is not this command: “start a vote”.
"""


def has_secretary_in_chat(tx: Transaction) -> bool:
    """Whether a secretary has an open Slack or Teams account, so that no setup code is needed."""
    secretaries = tx.people.list_with_role("secretary")
    accounts = (account for secretary in secretaries for account in tx.accounts.of_member(secretary.id))
    return any(account.is_in_chat and not account.is_closed for account in accounts)


def find_sole_secretary(tx: Transaction) -> Member | None:
    """Returns the secretary if there is exactly one, and otherwise None.

    During setup that is somebody who has begun in a browser. The setup code adds a chat account to them.
    """
    secretaries = tx.people.list_with_role("secretary")
    return secretaries[0] if len(secretaries) == 1 else None


def issue_start_code(tx: Transaction, workspaces: Sequence[Connection]) -> str:
    """Returns a new setup code that works in these workspaces and tenants. Earlier codes stop working."""
    code = ""
    while not (re.search(r"\d", code) and re.search("[A-Z]", code)):  # it must not look like a word or number
        code = make_code(groups=3, length=4)
    secretary = find_sole_secretary(tx)
    payload = {
        "places": [[platform.value, key] for platform, key in workspaces],
        "member": secretary.id if secretary else None,
    }
    tx.codes.revoke(_CODE_KIND, lambda _payload: True)
    tx.codes.issue(_strip_code(code), _CODE_KIND, payload, tx.now + INVITATION_LIFETIME)
    return code


def use_start_code(tx: Transaction, typed_code: str, account: IdentityKey, member: Member) -> Member:
    """Makes a member the secretary and admits the code's workspaces. Returns the updated member.

    Raises `Refusal` if the code is not valid in the account's workspace, or if setup is already complete.
    """
    payload = tx.codes.use(_strip_code(typed_code), _CODE_KIND)
    if payload is None or has_secretary_in_chat(tx):
        raise _build_refusal(tx, member)
    workspaces = [(Platform(platform), key) for platform, key in payload["places"]]
    if (account.platform, account.tenant) not in workspaces:
        raise Refusal(
            "This setup code is for another workspace.",
            remedy="Enter the setup code in the workspace that was chosen when Plenary was installed.",
        )
    member = _open_existing_profile(tx, member, payload)
    tx.people.grant_role(member.id, "secretary")
    tx.log.append("secretary-named", Key.MEMBER.of(member.id), {"member": member.id}, member.id)
    for workspace in workspaces:
        tenant = tx.tenants.get(*workspace)
        if tenant is None or tenant.admitted_at is None:
            admit_workspace(tx, workspace, owner_id=None, actor_id=member.id)
    member = tx.people.member(member.id)
    return enrol(tx, member) if tx.community.is_club else member


def _strip_code(typed: str) -> str:
    return re.sub(r"[\W_]", "", typed).upper()


def _build_refusal(tx: Transaction, member: Member) -> Refusal:
    if not has_secretary_in_chat(tx):
        return Refusal(
            "This code is not valid. It may be incorrect, already used or expired.",
            remedy="Check the code, or ask the operator for a new setup code.",
        )
    if "secretary" in member.community_roles:
        refusal = Refusal("You are already the secretary.", remedy="A setup code can only be used once.")
        return refusal.offer("My to-do list", "home")
    return Refusal("This community already has a secretary.", remedy="A setup code can only be used once.")


def _open_existing_profile(tx: Transaction, sender: Member, payload: Mapping[str, Any]) -> Member:
    """Links the sender to the only member of their name, and to a secretary who has begun in a browser.

    Returns the member who remains.
    """
    namesakes = [member for member in list_namesakes(tx, sender.name) if member.is_in_community]
    secretary = find_sole_secretary(tx)
    if len(namesakes) == 1 and not sender.is_in_community:
        sender = open_profile(tx, sender, namesakes[0])
    if secretary is None or secretary.id != payload["member"] or secretary.id == sender.id:
        return sender
    if any(account.is_in_chat for account in tx.accounts.of_member(secretary.id)):
        return sender  # that secretary's chat account was closed, and this may be their successor
    survivor = open_profile(tx, sender, secretary)
    if not survivor.has_name:  # the settings give only an email address
        tx.people.override_profile(survivor.id, name=sender.name)
    return survivor

"""Makes members of the people whom a secretary picks in a form, if they are none yet."""

from __future__ import annotations

from dataclasses import replace

from bot.domain.people.people import IdentityKey, Platform
from bot.people.homes import place_sender
from bot.people.identities import identify_sender
from bot.phrases import Localizers
from bot.ports import Transaction
from bot.requests import Request


def introduce_picked(tx: Transaction, request: Request, localizers: Localizers) -> None:
    """Treats each of them as if they had written here. Only a community of people needs no confirmation."""
    if not tx.community.is_club:
        return
    sender = identify_sender(tx, request, localizers)
    if not (sender.is_admitted and "secretary" in sender.member.community_roles):
        return
    here = replace(request.conversation, personal=False)  # it must not become their private conversation
    for user, hints in request.picked.items():
        key = IdentityKey(here.platform, here.tenant, user)
        account = tx.accounts.get(key)
        is_member = account is not None and tx.people.member(account.member_id).organisation_id is not None
        if not (hints.may_be_guest or is_member):
            introduce_person(tx, replace(request, identity=key, conversation=here, hints=hints), localizers)


def introduce_person(tx: Transaction, theirs: Request, localizers: Localizers) -> None:
    """Stores somebody whom a secretary has chosen, as if they had sent this request."""
    tx.channel_people.undo_leave_out(theirs.identity)
    if theirs.identity.platform is Platform.SLACK:
        theirs = place_sender(tx, theirs, (theirs.conversation.tenant,))
    identify_sender(tx, theirs, localizers)

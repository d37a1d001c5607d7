"""Makes members of the people whom a club's secretary has chosen, in *Add people* or in a form's picker.

A picker in Slack or Teams offers people who have never written to Plenary. `identify_sender` does the work:
it stores an unknown sender and, in a club, makes them a member unless they look like one.
"""

from dataclasses import replace

from bot.commands.context import Context
from bot.domain.people.people import IdentityKey, Member, Platform
from bot.facts.channel_people import Addition
from bot.facts.lookalikes import has_account, is_waiting
from bot.people import identity_rules
from bot.people.home_workspaces import resolve_sender_account
from bot.people.identities import identify_sender
from bot.phrases import Localizers
from bot.ports import Transaction
from bot.ports.rosters import ChannelPerson
from bot.requests import ConversationKey, Request


def list_picked_newcomers(tx: Transaction, request: Request, localizers: Localizers) -> list[ChannelPerson]:
    """Returns the people in `request.picked` who are neither members nor guests. Their code is their user id.

    The list is empty unless the sender is a club's secretary, because others cannot confirm newcomers.
    """
    if not tx.community.is_club:
        return []
    sender = identify_sender(tx, request, localizers)
    if not (sender.is_admitted and "secretary" in sender.member.community_roles):
        return []
    people = []
    for user, hints in request.picked.items():
        key = IdentityKey(request.conversation.platform, request.conversation.tenant, user)
        account = tx.accounts.get(key)
        is_member = account is not None and tx.people.member(account.member_id).organisation_id is not None
        if not (hints.may_be_guest or is_member):
            people.append(ChannelPerson(user, key, hints))
    return people


def add_person(ctx: Context, addition: Addition, conversation: ConversationKey, *, is_same: bool) -> Member:
    """Stores somebody whom the secretary has chosen, and returns their profile, which may have to wait.

    `is_same` says that the secretary has agreed to link them to `addition.listed`.
    """
    tx = ctx.tx
    person = addition.person
    listed = addition.listed if is_same else None
    if not (listed or addition.is_new) and person.hints.mail:
        for holder in tx.people.find_by_email(person.hints.mail):
            if holder.is_in_community and not has_account(tx, holder):
                identity_rules.hold_link(tx, holder, ctx.member.id)
    member = register_person(ctx, person, conversation)
    if listed and member.id != listed.id:  # otherwise the address has linked them already
        merged = identity_rules.propose_merge(
            tx, member, listed, ctx.member, can_send_email=ctx.can_send_email
        )
        return merged if isinstance(merged, Member) else member
    if is_waiting(tx, member):
        tx.channel_people.leave_out(person.key)  # the secretariat's to-do list has them from now on
    return member


def register_person(ctx: Context, person: ChannelPerson, conversation: ConversationKey) -> Member:
    """Stores somebody as if they had written in this conversation, and returns their profile.

    If a secretary has declined them before, or they were erased, that no longer keeps them out.
    """
    ctx.tx.channel_people.undo_leave_out(person.key)
    # The secretary may be writing in their private chat, which must not be stored as this person's.
    conversation = replace(conversation, personal=False)
    request = replace(ctx.request, identity=person.key, conversation=conversation, hints=person.hints)
    if person.key.platform is Platform.SLACK:
        # They count as belonging to the workspace in which they were chosen.
        request = resolve_sender_account(ctx.tx, request, homes=(conversation.tenant,))
    return identify_sender(ctx.tx, request, ctx.localizers).member

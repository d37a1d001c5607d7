"""The people in a club's channels about whom no secretary has decided yet."""

from __future__ import annotations

from collections.abc import Mapping

from bot.domain.people.organisations import UnlistedReason
from bot.domain.people.people import IdentityKey, Member
from bot.domain.spelling import fold_text
from bot.facts.people import find_account
from bot.ports import Transaction
from bot.ports.rosters import ChannelPerson, ClubChannel
from bot.requests import ConversationKey, Hints


def can_add_from(tx: Transaction, channel: ConversationKey) -> bool:
    """Whether it is a channel in an admitted workspace of a club."""
    if channel.personal or not tx.community.is_club:
        return False
    tenant = tx.tenants.get(channel.platform, channel.tenant)
    return tenant is not None and tenant.admitted_at is not None


def list_club_channels(tx: Transaction) -> list[ClubChannel]:
    if not tx.community.is_club:
        return []
    return [channel for channel in tx.channel_people.list_channels() if can_add_from(tx, channel.key)]


def find_channel_to_add(tx: Transaction) -> tuple[ClubChannel, int] | None:
    """A channel that has people to add or is still loading, and their number so far.

    If a channel shows the meetings, the channels of groups do not count.
    """
    channels = list_club_channels(tx)
    general = [channel for channel in channels if channel.follows == tx.groups.plenary.id]
    for channel in general or channels:
        count = len(list_undecided(tx, channel))
        if count or channel.is_loading:
            return channel, count
    return None


def list_undecided(tx: Transaction, channel: ClubChannel) -> list[ChannelPerson]:
    """The people whom a secretary can add, by name."""
    people = [
        person
        for person in tx.channel_people.list_people(channel)
        if not is_decided(tx, person.key) and not _has_decided_address(tx, person)
    ]
    return sorted(people, key=lambda person: (fold_text(person.hints.name), person.code))


def is_decided(tx: Transaction, key: IdentityKey) -> bool:
    """Whether the account is that of a member, of a former one, or of somebody who is left out."""
    account = find_account(tx, key)
    if account and _is_or_was_member(tx, tx.people.member(account.member_id)):
        return True
    return tx.channel_people.is_left_out(key)


def _has_decided_address(tx: Transaction, person: ChannelPerson) -> bool:
    """Somebody who is on a loaded list, or uses another platform, must not get a second vote."""
    others = tx.people.find_by_email(person.hints.mail) if person.hints.mail else ()
    return any(_is_or_was_member(tx, other) for other in others)


def _is_or_was_member(tx: Transaction, member: Member) -> bool:
    if member.organisation_id is not None or tx.erasures.get(member.id):
        return True
    own = tx.organisations.find_personal(member.id)
    return own is not None and own.unlisted is UnlistedReason.ENDED


def save_profiles(tx: Transaction, conversation_id: int, profiles: Mapping[IdentityKey, Hints]) -> None:
    """Notes that these accounts were looked up, and keeps only the profiles of people who can be added."""
    kept = {
        key: None if hints.may_be_guest or is_decided(tx, key) else hints for key, hints in profiles.items()
    }
    tx.channel_people.save_profiles(conversation_id, kept)


def leave_out_erased(tx: Transaction, member: Member) -> None:
    """Keeps somebody who is erased, but stays in a channel, from being looked up and offered again."""
    if not tx.community.is_club:
        return
    keys = [account.key for account in tx.accounts.of_member(member.id) if account.is_in_chat]
    if address := member.mail.casefold():
        for channel in tx.channel_people.list_channels():
            people = tx.channel_people.list_people(channel)
            keys += [person.key for person in people if person.hints.mail.casefold() == address]
    for key in keys:
        tx.channel_people.leave_out(key, is_erased=True)

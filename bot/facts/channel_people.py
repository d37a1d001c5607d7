"""Finds the people in a club's chat channels whom a secretary can add as members.

Plenary looks up who is in each channel, and a secretary either adds each person or leaves them out. A person
is "decided" once they are a member, were one, or have been left out. Their `hints` are their profile on the
platform, with their name and email address.

Not everybody who is added becomes a further member. See `Addition` for those who look like one.

In a club, each person's membership is stored as an organisation of its own, so a current member has an
`organisation_id`.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bot.domain.people.names import split_full_name
from bot.domain.people.organisations import UnlistedReason
from bot.domain.people.people import IdentityKey, Member
from bot.domain.spelling import fold_text
from bot.facts.lookalikes import has_account
from bot.facts.people import find_account
from bot.ports import Transaction
from bot.ports.rosters import ChannelPerson, ClubChannel
from bot.requests import ConversationKey, Hints

type _Likeness = tuple[str, ...] | str
"""The words of a full name, or a folded email address."""


@dataclass(frozen=True, slots=True)
class Addition:
    """What happens if a secretary adds a person: they become a member, are linked to one, or have to wait."""

    person: ChannelPerson
    is_new: bool = False
    """Whether they become a further member."""
    listed: Member | None = None
    """The member without an account who gets theirs, if the secretary agrees. The two are a *pair*."""

    @property
    def must_wait(self) -> bool:
        return not self.is_new and self.listed is None

    @property
    def code(self) -> str:
        """An id for forms. It names both sides of a pair, so that an old form cannot link anybody else."""
        return f"{self.person.code}:{self.listed.id}" if self.listed else self.person.code


def can_add_members_from(tx: Transaction, channel: ConversationKey) -> bool:
    """Whether the community is a club, and the conversation is a channel in an admitted workspace."""
    if channel.personal or not tx.community.is_club:
        return False
    tenant = tx.tenants.get(channel.platform, channel.tenant)
    return tenant is not None and tenant.admitted_at is not None


def list_club_channels(tx: Transaction) -> list[ClubChannel]:
    """Returns the channels from which members can be added. A coalition has none."""
    if not tx.community.is_club:
        return []
    return [channel for channel in tx.channel_people.list_channels() if can_add_members_from(tx, channel.key)]


def find_channel_with_people_to_add(tx: Transaction) -> tuple[ClubChannel, int] | None:
    """Returns a channel that has undecided people or is still loading, with its number of new members so far.

    If any channel follows the plenary, and so shows the meetings, the channels of groups are ignored.
    """
    channels = list_club_channels(tx)
    plenary_channels = [channel for channel in channels if channel.follows == tx.groups.plenary.id]
    with_only_lookalikes = None
    for channel in plenary_channels or channels:
        additions = plan_additions(tx, list_undecided_people(tx, channel))
        count = count_new_members(additions)
        if count or channel.is_loading:
            return channel, count
        if additions:
            with_only_lookalikes = channel, 0
    return with_only_lookalikes


def count_new_members(additions: Sequence[Addition]) -> int:
    return sum(addition.is_new for addition in additions)


def plan_additions(tx: Transaction, people: Sequence[ChannelPerson]) -> list[Addition]:
    """Returns what happens if a secretary adds all these people, in the order in which to add them.

    The pairs come first. Of two others who look like each other, the second one has to wait.
    """
    if not people:
        return []
    holders = _map_holders(tx)
    likenesses = {person.code: _list_likenesses(person.hints.name, person.hints.mail) for person in people}
    scores = {person.code: _score_lookalikes(tx, person, holders) for person in people}
    listed = _pair_with_listed(tx, scores)
    additions = [Addition(person, listed=listed[person.code]) for person in people if person.code in listed]
    taken = {likeness for code in listed for likeness in likenesses[code]}
    for person in people:
        if person.code not in listed:
            is_new = not scores[person.code] and taken.isdisjoint(likenesses[person.code])
            additions.append(Addition(person, is_new=is_new))
            if is_new:
                taken.update(likenesses[person.code])
    return additions


def _list_likenesses(name: str, address: str) -> list[_Likeness]:
    return [likeness for likeness in (split_full_name(name), fold_text(address)) if likeness]


def _map_holders(tx: Transaction) -> dict[_Likeness, list[int]]:
    """Maps each name and address in the community to the ids of the members who have it."""
    member_ids = set(tx.people.list_ids_in_community())
    holders = defaultdict(list)
    for member_id, name, address in tx.people.list_names_and_addresses():
        if member_id in member_ids:
            for likeness in _list_likenesses(name, address):
                holders[likeness].append(member_id)
    return holders


def _score_lookalikes(
    tx: Transaction, person: ChannelPerson, holders: Mapping[_Likeness, list[int]]
) -> dict[int, tuple[bool, bool]]:
    """Maps the id of each member whom a person looks like to whether they share (the name, the address)."""
    by_name = holders.get(split_full_name(person.hints.name), ())
    by_address = holders.get(fold_text(person.hints.mail), ())
    member_ids = {*by_name, *by_address}
    if member_ids and (account := find_account(tx, person.key)):
        if account.member_id in member_ids:  # they hold an office or a seat, and so need not wait
            return {}
        member_ids = {other for other in member_ids if not tx.people.are_different(account.member_id, other)}
    return {member_id: (member_id in by_name, member_id in by_address) for member_id in member_ids}


def _pair_with_listed(
    tx: Transaction, scores: Mapping[str, Mapping[int, tuple[bool, bool]]]
) -> dict[str, Member]:
    """Maps a person's code to the member without an account whom they resemble most, unless that is unclear.

    If several people look like one member, only somebody with both the name and the address is paired.
    """
    codes_by_member = defaultdict(list)
    for code, own_scores in scores.items():
        best = max(own_scores.values(), default=None)
        closest_ids = [member_id for member_id, score in own_scores.items() if score == best]
        if len(closest_ids) == 1:
            codes_by_member[closest_ids[0]].append(code)
    pairs = {}
    for member in tx.people.list_by_ids(codes_by_member.keys()):
        rivals = codes_by_member[member.id]
        codes = [code for code in rivals if len(rivals) == 1 or all(scores[code][member.id])]
        if len(codes) == 1 and not has_account(tx, member):
            pairs[codes[0]] = member
    return pairs


def list_undecided_people(tx: Transaction, channel: ClubChannel) -> list[ChannelPerson]:
    """Returns the people in a channel whom a secretary can add, sorted by name."""
    people = [person for person in tx.channel_people.list_people(channel) if not is_decided(tx, person.key)]
    if addresses := {fold_text(person.hints.mail) for person in people} - {""}:
        # Somebody who has left may have been only listed, or have used another platform.
        former_addresses = _select_former_addresses(tx, addresses)
        people = [person for person in people if fold_text(person.hints.mail) not in former_addresses]
    return sorted(people, key=lambda person: (fold_text(person.hints.name), person.code))


def is_decided(tx: Transaction, key: IdentityKey) -> bool:
    """Whether the account belongs to a member, to a former member, or to somebody who was left out."""
    account = find_account(tx, key)
    if account and _is_or_was_member(tx, tx.people.member(account.member_id)):
        return True
    return tx.channel_people.is_left_out(key)


def _select_former_addresses(tx: Transaction, addresses: set[str]) -> set[str]:
    """Returns those of the folded email addresses that belong to a former member."""
    member_ids = set(tx.people.list_ids_in_community())
    return {
        address
        for holder_id, _name, address in tx.people.list_names_and_addresses()
        if address in addresses
        and holder_id not in member_ids
        and _is_or_was_member(tx, tx.people.member(holder_id))
    }


def _is_or_was_member(tx: Transaction, member: Member) -> bool:
    if member.organisation_id is not None or tx.erasures.get(member.id):
        return True
    # After a membership has ended, its organisation stays stored, as `unlisted`.
    own_membership = tx.organisations.find_personal(member.id)
    return own_membership is not None and own_membership.unlisted is UnlistedReason.ENDED


def save_profiles(tx: Transaction, conversation_id: int, profiles: Mapping[IdentityKey, Hints]) -> None:
    """Records that these accounts were looked up, but stores only the profiles of people who can be added."""
    addable: dict[IdentityKey, Hints | None] = {}
    for key, profile in profiles.items():
        can_be_added = not profile.may_be_guest and not is_decided(tx, key)
        addable[key] = profile if can_be_added else None
    tx.channel_people.save_profiles(conversation_id, addable)


def leave_out_erased_member(tx: Transaction, member: Member) -> None:
    """Prevents an erased member who is still in a channel from being looked up and offered again."""
    if not tx.community.is_club:
        return
    keys = [account.key for account in tx.accounts.of_member(member.id) if account.is_in_chat]
    if email := member.mail.casefold():
        for channel in tx.channel_people.list_channels():
            people = tx.channel_people.list_people(channel)
            keys += [person.key for person in people if person.hints.mail.casefold() == email]
    for key in keys:
        tx.channel_people.leave_out(key, is_erased=True)

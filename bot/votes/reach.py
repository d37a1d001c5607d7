"""Works out whom a vote reaches when it opens, for its previews.

A `Reach` says who gets a private message and when, who only sees the vote in a channel, and who cannot be
reached. `units` are the organisations, seats or people that may vote.

There are two kinds of private message. A request asks a voter to vote, or to object in a consensus call. A
notice tells the other members of the group that the vote has opened.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Protocol

from bot.domain.community import Milestone
from bot.domain.people.people import Member
from bot.domain.profiles import Kind
from bot.domain.votes.votes import Unit, Vote
from bot.facts.channels import list_members_outside_channels
from bot.facts.item_votes import fit_profile
from bot.facts.prompts import NEWS_LIFETIME
from bot.facts.proxies import find_profile_representation, map_lasting_proxies
from bot.facts.votes import list_asked_member_ids
from bot.notifications.audience import list_group_member_ids
from bot.notifications.reach import Reach, find_reach, list_channel_names, render_reach
from bot.notifications.reminder import Reminder
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Text
from bot.votes.cards.consensus_notices import ConsensusCallOpened
from bot.votes.cards.drafts import calculate_draft_deadline, opens_later
from bot.votes.group_notices import GroupVoteOpened
from bot.votes.notifying import find_minutes_sender
from bot.votes.opening import choose_meeting_id
from bot.votes.reminders import VoteOpened, VoteReminder, list_awake_voters


class Opener(Protocol):
    """The person who is about to open a vote. A command's `Context` is one, and a web page has its own."""

    @property
    def tx(self) -> Transaction: ...
    @property
    def member(self) -> Member: ...
    @property
    def l10n(self) -> Localizer: ...
    @property
    def can_send_email(self) -> bool: ...


def render_draft_reach(
    opener: Opener, draft: Vote, units: Sequence[Unit], *, is_short: bool = False
) -> Text | None:
    """Describes whom a draft would reach if it opened now.

    None if it waits for a meeting or its deadline has passed. With `is_short`, also None if everybody can be
    reached.
    """
    closes_at = calculate_draft_deadline(opener.tx, draft)
    if opens_later(opener.tx, draft) or closes_at <= opener.tx.now:
        return None
    vote = replace(draft, closes_at=closes_at, meeting_id=choose_meeting_id(opener.tx, draft, draft.rule))
    reach = find_vote_reach(opener, vote, units)
    if is_short and not reach.unreached:
        return None
    return render_reach(reach, opener.l10n, opener.member.zone)


def find_vote_reach(opener: Opener, vote: Vote, units: Sequence[Unit] | None = None) -> Reach:
    """Returns the combined reach of the requests to the voters and the notices to the rest of the group.

    A draft has no stored voters yet, so its `units` must be given. Voters get their request even if they are
    in a channel, or open the vote themselves.
    """
    tx = opener.tx
    voter_ids = list_asked_member_ids(tx, vote, units)
    other_ids = list_group_member_ids(tx, vote.group_id) - voter_ids
    request_reach = _find_request_reach(opener, vote, units, voter_ids - _list_represented_ids(tx, vote))
    notice_reach = _find_notice_reach(opener, vote, other_ids)
    timely_notices = {reader: at for reader, at in notice_reach.arrival_times.items() if at < vote.closes_at}
    arrivals = {**request_reach.arrival_times, **timely_notices}
    without_message = (voter_ids | other_ids) - arrivals.keys()
    channel_names = list_channel_names(tx, vote.group_id, opener.member.id)
    outside_channels = list_members_outside_channels(tx, vote.group_id, without_message)
    return replace(
        request_reach,
        channel_names=channel_names,
        channel_reader_ids=without_message - outside_channels,
        arrival_times=arrivals,
        unreached=[*request_reach.unreached, *notice_reach.unreached],
        has_newcomers=request_reach.has_newcomers or notice_reach.has_newcomers,
        always_names_channels=True,
    )


def _list_represented_ids(tx: Transaction, vote: Vote) -> set[int]:
    """Returns the ids of the voters who get no request, because the holder of their proxy does."""
    if vote.opened_at:
        return {proxy.giver_id for proxy in map_lasting_proxies(tx, vote).values()}
    profile = tx.community.find_profile(vote.rule.profile)
    applying = find_profile_representation(tx, fit_profile(tx, vote, profile)).applying if profile else ()
    return {proxy.giver_id for proxy in applying}


def _find_request_reach(
    opener: Opener, vote: Vote, units: Sequence[Unit] | None, voter_ids: set[int]
) -> Reach:
    is_consensus = vote.rule.kind is Kind.CONSENSUS
    # A consensus call always asks for objections. `VoteOpened` is only sent if the community file has a rule
    # for `VoteReminder` at the opening.
    is_sent = is_consensus or _is_sent_at_opening(opener.tx, VoteReminder)
    return find_reach(
        opener.tx,
        ConsensusCallOpened if is_consensus else VoteOpened,
        voter_ids if is_sent else (),
        vote.group_id,
        deadline=vote.closes_at,
        can_send_email=opener.can_send_email,
        # If the vote reviews minutes, the member who sent them out gets no request.
        sender_id=find_minutes_sender(opener.tx, vote),
        awake=list_awake_voters(opener.tx, vote, units),
    )


def _find_notice_reach(opener: Opener, vote: Vote, other_ids: set[int]) -> Reach:
    is_sent = vote.group_id != opener.tx.groups.plenary.id and _is_sent_at_opening(opener.tx, GroupVoteOpened)
    return find_reach(
        opener.tx,
        GroupVoteOpened,
        other_ids if is_sent else (),
        vote.group_id,
        # This later deadline lets a notice wait for its reader's working hours, even if the vote is short.
        deadline=vote.closes_at + NEWS_LIFETIME,
        can_send_email=opener.can_send_email,
        sender_id=opener.member.id,
    )


def _is_sent_at_opening(tx: Transaction, kind: type[Reminder]) -> bool:
    """Whether a rule in the community file sends this kind of reminder when a vote opens."""
    return any(rule.about == kind.name and Milestone.OPENING in rule.at for rule in tx.community.prompts)

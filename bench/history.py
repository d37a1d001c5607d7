"""Gives a community of the tests more members and a past, with the product's own code."""

from collections.abc import Callable, Coroutine, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import cycle
from typing import Any, Protocol

from adapters.encryption.key_folder import KeyFolder
from adapters.text.catalogues import load_localizers
from bench.bench import require
from bench.hall_meeting import TEXT
from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.groups.groups import JOINABLE_KINDS, Group, Role
from bot.domain.meetings.agenda import ItemKind
from bot.domain.meetings.attendance import Presence
from bot.domain.meetings.decisions import EntryKind
from bot.domain.meetings.meetings import Attendance, Meeting
from bot.domain.people.delegations import Rank
from bot.domain.people.people import IdentityKey, Platform
from bot.domain.profiles import Body, Kind
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import Vote, VoteState
from bot.minutes.versions import draft_minutes
from bot.ports import Store, Transaction
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import EVERYTHING
from bot.requests import ConversationKey, Hints, Reply, Request
from bot.service.after_vote import AFTER_VOTE_HOOKS
from bot.service.dispatch import Dispatch
from bot.votes.closing import close_vote
from bot.votes.finality import certify_result
from bot.votes.opening import open_vote

TENANT = "T-HISTORY"
HALF_YEAR = timedelta(days=182)
ITEMS_PER_MEETING = 12
VOTES_PER_MEETING = 2
ACTIVE_SHARE = 0.4
"""So many of the organisations come to each meeting, vote, and post an update in each half-year."""


class Community(Protocol):
    now: datetime
    seals: KeyFolder

    @property
    def store(self) -> Store: ...


@dataclass(frozen=True, slots=True)
class Delegate:
    member_id: int
    organisation_id: int
    account: IdentityKey


class History:
    """`run` finishes a coroutine on the community's own event loop."""

    def __init__(
        self, community: Community, dispatch: Dispatch, run: Callable[[Coroutine[Any, Any, Any]], Any]
    ) -> None:
        self._community = community
        self._dispatch = dispatch
        self._run = run
        self._active: Sequence[Delegate] = ()

    def do[T](self, work: Callable[[Transaction], T]) -> T:
        result: T = self._run(self._community.store.run(viewed_by(EVERYTHING, work)))
        return result

    def add_organisations(self, count: int, years: int) -> None:
        """Each has a delegate in Slack, who has been in one group for these years."""
        now = self._community.now
        self._community.now -= (2 * years + 1) * HALF_YEAR
        delegates = self.do(lambda tx: _add_delegates(tx, count))
        self._active = delegates[: max(int(count * ACTIVE_SHARE), 1)]
        self._community.now = now

    def sign_up(self, meeting_id: int) -> None:
        def register(tx: Transaction) -> None:
            for one in self._active:
                tx.sign_ups.register(meeting_id, one.organisation_id, Attendance.IN, one.member_id)
                tx.sign_ups.set_answer(meeting_id, one.organisation_id, Attendance.IN, one.member_id)

        self.do(register)

    def open_motion(self, meeting_id: int) -> Vote:
        """Opens a vote of the global meeting, in which the active organisations have voted."""
        seals = self._community.seals
        vote = self.do(lambda tx: open_vote(tx, _draft_motion(tx, meeting_id), seals, actor_id=None))
        self.cast_ballots(vote)
        return vote

    def cast_ballots(self, vote: Vote) -> None:
        for delegate, choice in zip(self._active, cycle("11123")):
            chat = ConversationKey(Platform.SLACK, TENANT, f"D{delegate.member_id}", personal=True)
            args = Args.from_button(format_stamped_number(vote), choice)
            press = Request("", delegate.account, chat, "vote", args, clicked_at=self._community.now)
            reply = self._run(self._send(press))
            require(not reply.refused, f"a ballot was refused: {reply.view}")

    async def _send(self, request: Request) -> Reply:
        """`run` needs a coroutine, and a `Dispatch` promises only an awaitable."""
        return await self._dispatch(request)

    def add_past(self, years: int) -> None:
        """Holds two meetings a year, each with updates before it and published minutes after it."""
        now = self._community.now
        for half_years in range(2 * years, 0, -1):
            self._community.now = now - half_years * HALF_YEAR - timedelta(days=100)
            self.do(lambda tx: _add_updates(tx, self._active))
            self._community.now += timedelta(days=7)
            self._hold_meeting()
        self._community.now = now
        while self.do(lambda tx: tx.log.number_events()):
            pass

    def _hold_meeting(self) -> None:
        community = self._community
        meeting = self.do(_add_meeting)
        self.sign_up(meeting.id)
        self.do(lambda tx: _take_minutes(tx, meeting, self._active))
        votes = [self.open_motion(meeting.id) for _ in range(VOTES_PER_MEETING)]
        community.now = max(vote.closes_at for vote in votes)

        def finish(tx: Transaction) -> None:
            for vote in votes:
                closed = expect(close_vote(tx, vote.id, community.seals, AFTER_VOTE_HOOKS))
                if closed.state is VoteState.CLOSED:
                    certify_result(tx, closed, community.seals, AFTER_VOTE_HOOKS, actor_id=None)
            draft_minutes(tx, meeting, load_localizers(), None)
            tx.minutes.publish(meeting.id, tx.now.year)

        self.do(finish)


def _list_groups(tx: Transaction) -> list[Group]:
    return [group for group in tx.groups.all() if group.kind in JOINABLE_KINDS]


def _add_delegates(tx: Transaction, count: int) -> list[Delegate]:
    tx.tenants.admit(Platform.SLACK, TENANT, None)
    delegates = []
    for number, group in zip(range(count), cycle(_list_groups(tx))):
        organisation = tx.organisations.add(f"Organisation {number}", "ngo", votes=True)
        member = tx.people.add(f"Delegate {number}", "en", "Europe/Rome")
        tx.people.set(member.id, organisation_id=organisation.id, mail=f"delegate{number}@example.org")
        account = IdentityKey(Platform.SLACK, TENANT, f"U{number}")
        tx.accounts.add(account, member.id, Hints())
        tx.delegations.appoint(organisation.id, member.id, Rank.DELEGATE, None)
        tx.memberships.join(group.id, member.id, organisation.id, Role.REPRESENTATIVE)
        delegates.append(Delegate(member.id, organisation.id, account))
    return delegates


def _add_updates(tx: Transaction, authors: Sequence[Delegate]) -> None:
    """Every second update gets a reply."""
    for number, (author, group) in enumerate(zip(authors, cycle(_list_groups(tx)))):
        update = tx.updates.add(group.id, author.member_id, author.organisation_id, TEXT, None)
        if number % 2:
            other = authors[number - 1]
            tx.remarks.add_reply(update.id, other.member_id, other.organisation_id, "Which depot is that?")


def _add_meeting(tx: Transaction) -> Meeting:
    title = f"Meeting of {tx.now:%B %Y}"
    return tx.meetings.add(title, tx.now, tx.now + timedelta(hours=6), "Europe/Rome", key=title)


def _take_minutes(tx: Transaction, meeting: Meeting, present: Sequence[Delegate]) -> None:
    (session,) = tx.sessions.of_meeting(meeting.id)
    for one in present:
        tx.attendance.mark(
            session.id, one.organisation_id, Presence.IN, one.member_id, member_id=one.member_id
        )
    for number, one in zip(range(ITEMS_PER_MEETING), cycle(present)):
        item = tx.agenda.propose(meeting.id, f"Corridor {number}", ItemKind.DISCUSSION, one.member_id)
        tx.decisions.add(meeting.id, EntryKind.DISCUSSION, TEXT, one.member_id, item.id)
        tx.decisions.add(meeting.id, EntryKind.DECISION, "The corridor stays open.", one.member_id, item.id)
        action = tx.actions.add(
            f"Survey corridor {number}", one.member_id, one.organisation_id, tx.now, one.member_id, meeting.id
        )
        tx.actions.mark_done(action.id, one.member_id)


def _draft_motion(tx: Transaction, meeting_id: int) -> Vote:
    """Copies the first yes-or-no motion of the global meeting."""
    votes = tx.votes.list_in_state(states=(VoteState.OPEN,))
    model = next(vote for vote in votes if vote.rule.body == Body.PLENARY and vote.rule.kind is Kind.MOTION)
    closes_at = tx.now + timedelta(days=7)
    rule = model.rule.for_new_draft()
    return tx.votes.add_draft(model.group_id, model.mover_id, rule, closes_at, None, meeting_id)

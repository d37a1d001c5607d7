"""Changes to people's accounts that wait for an answer, and the limits on accounts that came without one."""

from collections.abc import Collection, Sequence
from datetime import datetime
from functools import partial

from sqlalchemy import select

from bot.domain.people.account_changes import AccountChange, ChangeKind, ChangeState
from bot.domain.votes.votes import LIVE_STATES
from store.schema.people import account_changes
from store.schema.votes import account_limits, votes
from store.statements.queries import read_row
from store.statements.subject import Subject


class AccountChanges(Subject):
    def add(
        self,
        kind: ChangeKind,
        member_id: int,
        *,
        other_id: int | None = None,
        address: str = "",
        proposer_id: int | None = None,
    ) -> AccountChange:
        row = self._sql.insert_returning(
            account_changes,
            kind=kind,
            member_id=member_id,
            other_id=other_id,
            address=address,
            proposer_id=proposer_id,
            made_at=self._sql.now,
            state=ChangeState.OPEN,
        )
        return _read_change(row)

    def get(self, change_id: int) -> AccountChange | None:
        return next(iter(self._list_by(_read_change, account_changes.c.id, change_id)), None)

    def of_member(self, member_id: int) -> Sequence[AccountChange]:
        """Returns all changes about which a member was asked, oldest first."""
        return self._list_by(_read_change, account_changes.c.member_id, member_id)

    def list_pending(self) -> Sequence[AccountChange]:
        """Returns the changes that may still apply, oldest first."""
        ended_states = (ChangeState.DECLINED, ChangeState.WITHDRAWN)
        is_pending = account_changes.c.applied_at.is_(None), account_changes.c.state.not_in(ended_states)
        query = select(account_changes).where(*is_pending).order_by(account_changes.c.id)
        return self._list(_read_change, query)

    def set_due_time(self, change_id: int, due_at: datetime) -> None:
        self._sql.update(account_changes, change_id, due_at=due_at)

    def set_state(self, change_id: int, state: ChangeState) -> None:
        self._sql.update(account_changes, change_id, state=state)

    def mark_applied(self, change_id: int) -> None:
        self._sql.update(account_changes, change_id, applied_at=self._sql.now)

    def limit_accounts(self, member_id: int, vote_id: int, account_ids: Collection[int]) -> None:
        """Lets a member take part in this vote only from these accounts, and from none that comes later."""
        self._sql.insert_returning(
            account_limits, member_id=member_id, vote_id=vote_id, account_ids=sorted(account_ids)
        )

    def is_shut_out(self, member_id: int, account_id: int, vote_id: int) -> bool:
        """Whether a limit keeps this account of the member out of the vote."""
        limits = self._sql.rows_by(account_limits.c.member_id, member_id)
        return any(limit.vote_id == vote_id and account_id not in limit.account_ids for limit in limits)

    def list_privileged_accounts(self, member_id: int) -> set[int]:
        """Returns the ids of the member's accounts that can vote in an open vote where a new one cannot."""
        query = (
            select(account_limits.c.account_ids)
            .join(votes, votes.c.id == account_limits.c.vote_id)
            .where(account_limits.c.member_id == member_id, votes.c.state.in_(LIVE_STATES))
        )
        return {account_id for ids in self._sql.execute(query).scalars() for account_id in ids}


_read_change = partial(read_row, AccountChange)

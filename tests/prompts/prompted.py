"""An office that sends its prompts to a recorder."""

from __future__ import annotations

from datetime import datetime, timedelta
from pathlib import Path

from bot.domain.groups.groups import Role
from bot.domain.people.delegations import Rank
from bot.domain.people.people import Platform
from bot.ports import Transaction
from tests.rigs.office import Office, add_person, find_group
from tests.rigs.recorder import Recorder, Sent

HOUR, DAY = timedelta(hours=1), timedelta(days=1)


class Prompted(Office):
    """An office whose people use chats. The clock moves from one due time to the next."""

    wants_fewer = True
    """so that the week's news does not come between the reminders"""

    def __init__(self, folder: Path, url: str = "") -> None:
        super().__init__(folder, url=url)
        self.platform = Recorder(lambda: self.now)
        self.connect({(Platform.WEB, "web"): self.platform}, lambda: self.now.timestamp())  # noqa: PLW0108 - the time changes
        self.person("clerk", "Secretariat", roles=("secretary",))

    def person(
        self, name: str, organisation: str, rank: str = "", *, zone: str = "UTC", roles: tuple[str, ...] = ()
    ) -> int:
        """Adds a member of an organisation. With `rank` they are its delegate or alternate."""

        def added(tx: Transaction) -> int:
            own = tx.organisations.find_by_name(organisation) or tx.organisations.add(
                organisation, "ngo", votes=True
            )
            member = add_person(tx, name, own.id, zone)
            tx.people.set(member.id, wants_fewer=self.wants_fewer)
            training = find_group(tx)
            if rank:
                tx.delegations.appoint(own.id, member.id, Rank(rank), None)
                tx.memberships.join(training.id, member.id, own.id, Role.REPRESENTATIVE, founder=True)
            for role in roles:
                tx.people.grant(member.id, role) if role == "secretary" else tx.memberships.join(
                    training.id, member.id, own.id, Role(role)
                )
            return member.id

        return self.do(added)

    def opens(self, question: str, closes: str = "in 5d") -> None:
        self.says("clerk", f"motion training “{question}” closes {closes}")
        number = self.do(lambda tx: max(v.id for v in tx.votes.list_in_state(states=("draft",))))
        assert "is open until" in self.says("clerk", f"open {number}")

    def until(self, at: datetime) -> list[Sent]:
        """Returns everything that is sent until this time."""
        before = len(self.platform.sent)
        while self.now < at:
            self.ticks()
            due = self.do(lambda tx: tx.timers.next_due())
            self.now = min(at, max(due or at, self.now + timedelta(seconds=1)))
        self.ticks()
        return self.platform.sent[before:]

    def later(self, **span: float) -> list[Sent]:
        return self.until(self.now + timedelta(**span))

    def outage(self, **span: float) -> None:
        """Lets time pass without doing anything."""
        self.now += timedelta(**span)

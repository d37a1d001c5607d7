"""A club of six people, as `plenary setup` writes it."""

import re
from datetime import datetime
from pathlib import Path

from adapters.clock import list_occurrences
from adapters.formats.community import read_community
from adapters.program.setup_community import NewCommunity
from bot.domain.expecting import expect
from bot.domain.meetings.agenda import Item
from bot.domain.meetings.meetings import Meeting
from bot.domain.votes.votes import Vote
from bot.facts.agenda import build_timetable
from bot.facts.elections import list_current_votes
from bot.meetings.calendar import plan_calendar
from tests.rigs.club import Club
from tests.rigs.office import NOW
from tests.rigs.timely import Timely

FILE = NewCommunity("Riverside Makers", "people", "monthly", "Europe/Dublin").format_file(NOW.date())
PEOPLE = ("Sam", "Ana", "Ben", "Cleo", "Dev", "Eli")


class Makers(Timely, Club):
    """The club that `plenary setup` writes. Sam is its secretary."""

    def __init__(self, folder: Path, text: str = FILE, url: str = "") -> None:
        (folder / "community.yaml").write_text(text, "utf-8")
        super(Club, self).__init__(folder, str(folder / "community.yaml"), url)
        self.load(text)  # the rig switches `runs_itself` off
        self.do(lambda tx: plan_calendar(tx, list_occurrences))
        self.member("Sam", "secretary")
        for name in PEOPLE[1:]:
            self.member(name)

    @property
    def meeting(self) -> Meeting:
        return self.do(lambda tx: tx.meetings.upcoming()[0])

    def call(self, office: str, *candidates: str, people: int = 1, when: object = "now") -> int:
        answer = self.does("Sam", f"elect “{office}” seats {people} at {when}")
        election = int(expect(re.search(r"Election (\d+):", answer))[1])
        for name in candidates:
            assert "You are a candidate" in self.does(name, f"nominate {election} me")
        return election

    def votes(self, election: int) -> list[Vote]:
        return self.do(lambda tx: list_current_votes(tx, expect(tx.elections.get(election))))

    def vote(self, election: int, **choices: str) -> None:
        (vote,) = self.votes(election)
        for voter, candidate in choices.items():
            self.does(voter, f"vote {vote.id} {candidate}")
        self.fire()

    def holders(self) -> dict[str, str]:
        return self.do(
            lambda tx: {s.slug: tx.people.member(s.holder_id).name for s in tx.seats.all() if s.holder_id}
        )

    def timetable(self) -> list[tuple[Item, datetime | None]]:
        return self.do(lambda tx: build_timetable(tx, tx.meetings.upcoming()[0]))

    def find_item(self) -> tuple[Item, datetime]:
        return next(
            (item, expect(at)) for item, at in self.timetable() if item.title == "Election: Treasurer"
        )

    def go_to(self, at: datetime) -> None:
        self.pass_time(at - self.now)

    def load(self, text: str) -> None:
        self.do(lambda tx: tx.load_community(read_community(text, "community.yaml"), text))

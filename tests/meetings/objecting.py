"""A club in Slack whose minutes have been sent for review."""

from datetime import datetime, timedelta
from pathlib import Path

from adapters.clock import list_occurrences
from adapters.formats.community import read_stored_community
from adapters.program.setup_community import NewCommunity
from bot.args import Args, split_command
from bot.domain.people.people import Platform
from bot.domain.votes.consensus import ConsensusCall
from bot.domain.votes.votes import Result
from bot.facts.votes import read_consensus_call, read_vote
from bot.meetings.calendar import plan_calendar
from bot.people.founding import load_community
from bot.ports.messenger import EMAIL_CONNECTION
from bot.views import Form, Several
from tests.crowd.screens import read_view
from tests.rigs.chat_club import ChatClub
from tests.rigs.office import NOW, Office, as_form
from tests.rigs.recorder import Sent

FILE = (
    NewCommunity("Elm Street", "people", "monthly")
    .format_file(NOW.date())
    .replace("groups:\n", "groups:\n  woodwork: {name: Woodwork}\n")
)
QUESTION = "Does this resolve your objection?"


class ReviewingClub(ChatClub):
    """Consensus call 1 has opened at 10:00 UTC. Kim and Lee use Slack; Sam and Jo have only a browser."""

    def __init__(self, folder: Path) -> None:
        (folder / "community.yaml").write_text(FILE, "utf-8")
        super().__init__(folder, str(folder / "community.yaml"))
        self.do(lambda tx: load_community(tx, read_stored_community(FILE), FILE))
        self.do(lambda tx: plan_calendar(tx, list_occurrences))
        self.now = self.do(lambda tx: tx.meetings.upcoming()[0]).starts_at
        for line in ("item 1 now", "attendance 1 Sam, Jo, Kim in", "meeting close"):
            self.does("Sam", line)
        self.wait_until((self.now + timedelta(days=1)).replace(hour=10, minute=0))
        self.does("Sam", "note 1 circulate")
        self._corrections = 0

    def connect_mail(self) -> None:
        connections = ((Platform.SLACK, "T1"), (Platform.WEB, "web"), EMAIL_CONNECTION)
        self.connect(dict.fromkeys(connections, self.platform), self._count_seconds)

    def wait_until(self, end: datetime) -> None:
        """Does everything on time, because a jump would be an outage."""
        while self.now < end:
            self.ticks()
            due = self.do(lambda tx: tx.timers.next_due()) or end
            self.now = min(end, max(due, self.now + timedelta(seconds=2)))
        self.settle()

    def wait(self, **span: float) -> None:
        self.wait_until(self.now + timedelta(**span))

    def correct(self) -> None:
        self._corrections += 1
        self.does("Sam", f"correct 1 agenda en Correction {self._corrections}")

    def open_question(self) -> Form:
        """Corrects the minutes, and returns the question before the corrections are sent."""
        self.correct()
        return as_form(self.asks("Sam", *split_command("note 1 draft")).view)

    def tick(self, form: Form, *names: str) -> str:
        values = {label: value for value, label in find_boxes(form).options}
        return read_view(self.submits("Sam", form, answered=",".join(values[name] for name in names)).view)

    def answer_objections(self, *names: str) -> datetime:
        """Sends corrections that answer the objections of these people, and returns when that was."""
        assert "The corrections have been sent" in self.tick(self.open_question(), *names)
        sent_at = self.now
        self.settle()
        return sent_at

    def list_sent(self, name: str, words: str) -> list[Sent]:
        return [one for one in self.find_sent(words) if one.user == name]

    def read_now(self, message: Sent) -> Sent:
        return self.platform.edited.get(message.mark, message)

    @property
    def call(self) -> ConsensusCall:
        return self.do(lambda tx: read_consensus_call(tx, read_vote(tx, 1)))

    @property
    def result(self) -> Result | None:
        return self.do(lambda tx: read_vote(tx, 1).result)


def send_without_ticks(office: Office, name: str) -> None:
    """Sends the corrections of meeting 1, and says that they answer no objection."""
    form = as_form(office.asks(name, *split_command("note 1 draft")).view)
    office.asks(name, form.command, Args.from_form(dict(form.args)))


def find_boxes(form: Form) -> Several:
    (boxes,) = form.inputs
    assert isinstance(boxes, Several)
    return boxes

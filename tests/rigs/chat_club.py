"""A club in Slack whose sent messages a test can read."""

from datetime import datetime, timedelta
from pathlib import Path

from bot.args import Args
from bot.domain.people.people import Platform
from bot.requests import Reply
from bot.views import Form
from tests.crowd.screens import read_view
from tests.rigs.club import CLUB, Club
from tests.rigs.office import read_untouched
from tests.rigs.recorder import Recorder, Sent


class ChatClub(Club):
    """Sam is the secretary. Jo leads Woodwork, which Kim and Lee have joined. It is Tuesday, 09:00 UTC."""

    def __init__(self, folder: Path, file: str = CLUB) -> None:
        super().__init__(folder, file=file)
        self.platform = Recorder(lambda: self.now)
        connections = ((Platform.SLACK, "T1"), (Platform.WEB, "web"))
        self.connect(dict.fromkeys(connections, self.platform), self._count_seconds)
        self.member("Sam", "secretary")
        self.members("Jo", "Kim", "Lee")
        self.does("Sam", "role woodwork Jo as lead")
        for name in ("Kim", "Lee"):
            self.chats(name, "join woodwork")

    def _count_seconds(self) -> float:
        return self.now.timestamp()

    def settle(self) -> None:
        """Lets everything that is due be sent and edited."""
        for _ in range(4):
            self.now += timedelta(seconds=2)
            self.ticks()

    def jump_to(self, moment: str) -> None:
        """Goes to a time in 2026, such as "09-04 10:00" in UTC."""
        self.now = datetime.fromisoformat(f"2026-{moment}Z")
        self.settle()

    def find_sent(self, words: str) -> list[Sent]:
        """The messages that had these words when they were sent."""
        return [one for one in self.platform.sent if words in read_view(one.card)]

    def read_all(self) -> str:
        """What all sent messages show now."""
        return "\n".join(
            read_view(self.platform.edited.get(one.mark, one).card) for one in self.platform.sent
        )

    def submits(self, name: str, form: Form, **touched: str) -> Reply:
        return self.asks(name, form.command, Args.from_form(read_untouched(form) | touched))

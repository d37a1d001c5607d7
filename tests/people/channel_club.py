"""A new club whose channel has people who have never used Plenary."""

from dataclasses import dataclass, field
from datetime import timedelta
from pathlib import Path

import pytest

from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.people.people import IdentityKey, Member, Platform
from bot.people.enrolment import enrol
from bot.ports import Transaction, Uncertain
from bot.requests import ConversationKey, Hints
from bot.views import Form, Several, to_plain_text
from tests.rigs.club import Club
from tests.rigs.office import Office, as_card, as_form
from tests.rigs.recorder import Recorder
from tests.votes.garden_club import FILE

HERE = (Platform.SLACK, "T1")
CHANNEL = ConversationKey(*HERE, "C1", personal=False)
MOTION = "motion plenary “Raise the fee?”"


@dataclass
class Directory(Recorder):
    asked: list[str] = field(default_factory=list)
    fails_at: str = ""
    profiles: dict[str, Hints] = field(default_factory=dict)

    async def read_profile(self, user: str) -> Hints:
        if user == self.fails_at:
            raise Uncertain("status 503")
        self.asked.append(user)
        return self.profiles.get(user) or Hints(name=user, mail=f"{user.lower()}@example.org")


class NewClub(Office):
    """Sam is the secretary. Ana and Ben are in the channel, and have never used Plenary."""

    def __init__(self, folder: Path) -> None:
        (folder / "community.yaml").write_text(FILE, "utf-8")
        super().__init__(folder, str(folder / "community.yaml"))
        self.slack = Directory(lambda: self.now, channels={"C1": ["Sam", "Ana", "Ben"]})
        self.connect({HERE: self.slack}, lambda: self.now.timestamp())  # noqa: PLW0108 - the time changes
        Club.member(self, "Sam", "secretary")
        self.chats("Sam", "me")
        self.do(self._follow)

    @staticmethod
    def _follow(tx: Transaction) -> None:
        tx.accounts.record_use(IdentityKey(*HERE, "Sam"), CHANNEL, Hints())
        tx.conversations.follow(expect(tx.conversations.get(CHANNEL)).id, tx.groups.plenary.id, ("en",))

    def list_offered(self, **span: float) -> list[str]:
        self.now += timedelta(**span)
        self.ticks()
        view = self.chats_form("Sam", "enrol-channel")
        return [name for _, name in view.inputs[0].options] if isinstance(view, Form) else []

    def choose(self, *names: str) -> dict[str, str]:
        """The fields of the form, with only these names selected."""
        self.ticks()
        form = self.chats_form("Sam", "enrol-channel")
        codes = [code for code, name in form.inputs[0].options if name in names]
        return {**dict(form.args), "people": ",".join(codes)}

    def send(self, fields: dict[str, str]) -> str:
        card = as_card(self.asks("Sam", "enrol-channel", Args.from_form(fields)).view)
        return f"{card.title}\n{to_plain_text(card.body)}"

    def open_form(self) -> Form:
        self.ticks()
        return as_form(self.chats_form("Sam", "enrol-channel"))

    def find_owner(self, user: str) -> Member:
        return self.do(
            lambda tx: tx.people.member(expect(tx.accounts.get(IdentityKey(*HERE, user))).member_id)
        )

    def lists(self, name: str, address: str = "") -> Member:
        """Adds a member without an account."""

        def add(tx: Transaction) -> Member:
            member = tx.people.add(name, "en", "UTC")
            tx.people.set(member.id, mail=address)
            return enrol(tx, member)

        return self.do(add)


def list_options(form: Form) -> list[list[str]]:
    return [[label for _, label in field.options] for field in form.inputs if isinstance(field, Several)]


LISTED = pytest.mark.parametrize(
    ("name", "address"),
    [("Ana", "ana@example.org"), ("Ana", "ana@home.example"), ("Ana Ruiz", "ana@example.org")],
)
"""A listed member who shares the name, the address, or both with Ana's account."""

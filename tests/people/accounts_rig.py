"""A club or a coalition whose people have several accounts, each with its own messages."""

from dataclasses import dataclass
from itertools import count
from pathlib import Path

from bot import sources
from bot.args import Args, split_command
from bot.domain.expecting import expect
from bot.domain.people.people import IdentityKey, Member, Platform
from bot.people.signing_in import sign_in
from bot.ports.messenger import EMAIL_CONNECTION
from bot.requests import ConversationKey, Hints, Request
from bot.views import Card
from tests.crowd.screens import read_view
from tests.rigs.mail_office import MailOffice
from tests.rigs.makers import FILE
from tests.rigs.office import as_card
from tests.rigs.recorder import Recorder, Sent

TENANTS = {Platform.SLACK: "T1", Platform.TEAMS: "tenant-1", Platform.WEB: "web"}
_NUMBERS = count()


class Community(MailOffice):
    """A club, unless `file` names a coalition. Sam Lee is its secretary, and uses Slack."""

    def __init__(self, folder: Path, file: str = "") -> None:
        (folder / "club.yaml").write_text(FILE, "utf-8")
        super().__init__(folder, file or str(folder / "club.yaml"))
        self.chat = Recorder(lambda: self.now)
        messengers = dict.fromkeys(TENANTS.items(), self.chat) | {EMAIL_CONNECTION: self}
        self.connect(messengers, lambda: self.now.timestamp())  # type: ignore[arg-type]  # noqa: PLW0108
        self.do(lambda tx: tx.tenants.admit(Platform.SLACK, "T1", None, "Makers"))
        self.do(lambda tx: tx.tenants.admit(Platform.TEAMS, "tenant-1", None, "Northstar Aid"))
        self.sam = self.secretary("Sam Lee")

    def secretary(self, name: str) -> Account:
        account = self.slack(name)
        secretary_id = account.member.id
        self.do(lambda tx: tx.people.grant_role(secretary_id, "secretary"))
        return account

    def slack(self, name: str, mail: str = "") -> Account:
        return self._arrive(Platform.SLACK, name, mail)

    def teams(self, name: str, mail: str = "") -> Account:
        return self._arrive(Platform.TEAMS, name, mail)

    def _arrive(self, platform: Platform, name: str, mail: str) -> Account:
        account = Account(self, IdentityKey(platform, TENANTS[platform], f"U{next(_NUMBERS)}"), name, mail)
        account.says("me")
        return account

    def browser(self, code: str) -> Account | None:
        """Enters a code in a browser in which nobody is signed in."""
        key = self.do(lambda tx: sign_in(tx, code, Hints()))
        return key and Account(self, key, "", "")

    def passes(self, **span: float) -> None:
        self.waits("", **(span or {"seconds": 4}))

    def list_emails(self, address: str) -> list[str]:
        self.passes()
        return [" ".join(letter.text.split()) for letter in self.letters if letter.mail["To"] == address]

    def list_names(self) -> list[str]:
        return self.do(lambda tx: [member.name for member in tx.people.list_all_confirmed()])


@dataclass
class Account:
    """An account, with the name and the address that its platform reports."""

    community: Community
    key: IdentityKey
    name: str
    mail: str

    def sends(self, command: str, args: Args, *, is_addressed: bool = True) -> Card:
        here = ConversationKey(self.key.platform, self.key.tenant, f"D{self.key.user}", personal=True)
        hints = Hints(name=self.name, mail=self.mail)
        request = Request(
            f"request-{next(_NUMBERS)}",
            self.key,
            here,
            command,
            args,
            hints=hints,
            source=sources.Sent(is_addressed),
        )
        return as_card(self.community.replies(request).view)

    def types(self, text: str) -> Card:
        return self.sends(*split_command(text))

    def says(self, text: str) -> str:
        return read_view(self.types(text))

    def chats(self, text: str) -> str:
        """Writes without `/wg`."""
        return read_view(self.sends(*split_command(text), is_addressed=False))

    def presses(self, card: Card, label: str) -> Card:
        button = next(button for button in card.buttons if button.label == label)
        return self.sends(button.command, Args.from_button(*button.args))

    def chooses(self, text: str, label: str) -> str:
        """Types a command, and presses a button in its answer."""
        return read_view(self.presses(self.types(text), label))

    def answers(self, label: str) -> str:
        """Presses a button in the latest message that has it."""
        card = next(sent.card for sent in reversed(self.messages) if label in (b.label for b in sent.buttons))
        return read_view(self.presses(card, label))

    @property
    def messages(self) -> list[Sent]:
        self.community.passes()
        return [sent for sent in self.community.chat.sent if sent.user == self.key.user]

    @property
    def inbox(self) -> str:
        return "\n".join(read_view(sent.card) for sent in self.messages)

    @property
    def member(self) -> Member:
        return self.community.do(lambda tx: tx.people.member(expect(tx.accounts.get(self.key)).member_id))

    @property
    def reference(self) -> str:
        return f"#{self.member.id}"

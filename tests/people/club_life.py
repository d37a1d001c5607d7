"""A club that has held a meeting and prepares the next one, and everything that its people have read."""

import re
from collections.abc import Iterator
from datetime import datetime, timedelta
from pathlib import Path
from typing import cast

import yaml

from adapters.text.catalogues import list_shipped_languages
from adapters.web import session
from bot.args import Args, split_command
from bot.domain.community import GroupKind
from bot.domain.expecting import expect
from bot.domain.people.people import IdentityKey, Platform
from bot.domain.votes.votes import VoteState
from bot.ports import Transaction
from bot.requests import ConversationKey, Hints, Reply
from bot.views import (
    Actions,
    Card,
    Chart,
    Divider,
    Element,
    Fields,
    Form,
    OptionRows,
    Prose,
    Table,
    Text,
    View,
    plain,
)
from store.engine.inline import InlineStore
from tests.rights.web_world import Credentials
from tests.rigs.club import CLUB, Club
from tests.rigs.office import Office, add_person, find_group
from tests.rigs.recorder import Recorder

SECRETARY, LEAD, MEMBER, GUEST = "Sol Varga", "Lea Duval", "Ana Reyes", "Gus Tanner"
OBJECTOR, SILENT = "Omar Diallo", "Zed Quill"
VOTERS = (SECRETARY, LEAD, MEMBER, OBJECTOR, "Kim Novak")
NAMES = (*VOTERS, SILENT, GUEST)

_FORMAL = {"body": "plenary", "certified": True}
_PROFILES = {
    "sealed": {**_FORMAL, "name": dict.fromkeys(list_shipped_languages(), "Secret"), "secrecy": "sealed"},
    "veto": {**_FORMAL, "name": dict.fromkeys(list_shipped_languages(), "Veto"), "threshold": {"veto": True}},
    "seat-election": {**_FORMAL, "from_meeting": True},
}
"""These results can be challenged, so that the club also reads the words for that."""


class LivelyClub(Club):
    """Its people all read one language. `lines` has every line of every answer, with its request."""

    def __init__(self, folder: Path, language: str = "en", file: str = "") -> None:
        Office.__init__(self, folder, file or _write_file(folder), mails=True)
        self.lines: dict[str, str] = {}
        self.platform = Recorder(self.read_clock)
        self.connect({(Platform.WEB, "web"): self.platform}, lambda: self.read_clock().timestamp())
        self.do(lambda tx: add_person(tx, GUEST, None))
        for name in (*VOTERS, SILENT):
            self.member(name, *(("secretary", "chair") if name == SECRETARY else ()))
        self.do(lambda tx: [tx.people.set(tx.people.find_by_name(n)[0].id, language=language) for n in NAMES])
        self.do(lambda tx: _open_channels(tx, language))

    def read_clock(self) -> datetime:
        return self.now

    def asks(self, name: str, word: str, args: Args, *, is_addressed: bool = True) -> Reply:
        reply = super().asks(name, word, args, is_addressed=is_addressed)
        for line in list_lines(reply.view):
            self.lines.setdefault(line, f"{name}: {word} {' '.join(args.tokens)}")
        return reply

    def list_read(self) -> dict[str, str]:
        """Every line of every answer and message, with where it came from."""
        messages = (*self.platform.sent, *self.platform.edited.values())
        sent = {line: f"message “{m.card.title}”" for m in messages for line in list_lines(m.card)}
        return sent | self.lines

    def acts(self, name: str, text: str) -> None:
        """Runs a command that must succeed, and sends the messages that follow from it."""
        reply = self.agrees(name, self.asks(name, *split_command(text)))
        assert isinstance(reply.view, Card), (text, reply)
        assert not reply.refused, (text, reply)
        self.ticks()

    def waits(self, days: float) -> None:
        """Lets time pass, and sends every reminder on the way."""
        end = self.now + timedelta(days=days)
        while self.now < end:
            due = self.do(lambda tx: tx.timers.next_due())
            self.now = min(end, max(due or end, self.now + timedelta(seconds=1)))
            self.ticks()

    def sign_in(self, name: str) -> Credentials:
        key = IdentityKey(Platform.WEB, "web", name)
        return Credentials(self.do(lambda tx: session.begin(tx, session.Session.for_web_account(key))))

    def save(self) -> None:
        cast("InlineStore", self.store).save_beginning()

    def rewind(self) -> None:
        cast("InlineStore", self.store).rewind()

    def live(self) -> None:
        self._work_in_group()
        self._prepare_meeting()
        self._hold_meeting()
        self._publish_minutes()
        self._prepare_next_meeting()

    def _open_vote(self, name: str, words: str) -> int:
        self.acts(name, f"motion {words}")
        number = self.do(
            lambda tx: max(vote.id for vote in tx.votes.list_in_state(states=(VoteState.DRAFT,)))
        )
        self.acts(name, f"open {number}")
        return number

    def _work_in_group(self) -> None:
        for name in VOTERS[1:]:
            self.acts(name, "join woodwork")
        self.acts(SECRETARY, f"role woodwork “{LEAD}” as lead")
        self.acts(MEMBER, "update woodwork “The lathe is repaired.”")
        self.acts(LEAD, "output woodwork “Safety guide” https://example.org/guide")
        vote = self._open_vote(LEAD, "woodwork “Buy a second lathe?”")
        self.acts(MEMBER, f"comment {vote} “Is there room for it?”")
        self.acts(MEMBER, f"vote {vote} yes because “It saves time.”")
        self.acts(LEAD, f"vote {vote} yes")
        self.acts(OBJECTOR, f"recuse {vote}")

    def _prepare_meeting(self) -> None:
        self.acts(SECRETARY, "meeting new “Autumn meeting” date 2026-09-16 14:00")
        self.acts(SECRETARY, "call-election board trustee-1 until 2026-09-08")
        self.acts(MEMBER, "nominate 1 me")
        self.acts(MEMBER, f"nominate 1 “{LEAD}”")
        self.acts(LEAD, "accept 1")
        self.acts(MEMBER, "item “Opening hours”")
        self.waits(9)
        self.acts(LEAD, "report woodwork on track: All machines work.")
        for name in VOTERS:
            self.acts(name, "attend 1 online" if name == LEAD else "attend 1 in")
        self.acts(SECRETARY, f"open {self._find_election_vote()}")
        self.waits(6.2)

    def _find_election_vote(self) -> int:
        return self.do(lambda tx: tx.elections.list_votes(1)[0].vote_id)

    def _hold_meeting(self) -> None:
        self.acts(MEMBER, "attend 1 in")
        self.acts(SECRETARY, f"attendance 1 {OBJECTOR}, {SECRETARY} in")
        sealed = self._open_vote(SECRETARY, "meeting “Raise the fee?” as sealed")
        vetoed = self._open_vote(SECRETARY, "meeting “Sell the shed?” as veto")
        election = self._find_election_vote()
        for name in VOTERS:
            self.acts(name, f"vote {sealed} yes")
            self.acts(name, f"vote {election} A")
            self.acts(name, f"vote {vetoed} {'no because “We need it.”' if name == OBJECTOR else 'yes'}")
        self.acts(SECRETARY, "decide 1 “We open on Sundays.”")
        self.acts(SECRETARY, f"action “Order the keys” “{MEMBER}” 2026-12-01")
        self.waits(11)
        for vote in (sealed, vetoed, election):
            self.acts(SECRETARY, f"certify {vote}")

    def _publish_minutes(self) -> None:
        self.acts(SECRETARY, "note 1 draft")
        self.acts(SECRETARY, "note 1 circulate")
        call = self.do(lambda tx: expect(tx.minutes.get(1)).calls[-1])
        self.acts(OBJECTOR, f"object {call} “A date is wrong.”")
        self.acts(OBJECTOR, f"retract {call}")
        self.waits(11)
        if self.do(lambda tx: expect(tx.votes.get(call)).rule.certified):
            self.waits(5)
            self.acts(SECRETARY, f"certify {call}")
        self.acts(SECRETARY, "note 1 publish")

    def _prepare_next_meeting(self) -> None:
        day = self.now + timedelta(days=6)
        self.acts(SECRETARY, f"meeting new “Winter meeting” date {day:%Y-%m-%d} 14:00")
        self.acts(MEMBER, "attend 2 in")
        self.acts(OBJECTOR, "attend 2 no")
        self.open_vote = self._open_vote(LEAD, "woodwork “Paint the floor?”")
        self.acts(MEMBER, f"vote {self.open_vote} no")
        self.waits(1)


def _write_file(folder: Path) -> str:
    """The club's file, with a sealed vote and a vote with a veto next to the usual ones."""
    file = folder / "club.yaml"
    profiles = yaml.safe_dump({"more_profiles": _PROFILES}, sort_keys=False)
    file.write_text(Path(CLUB).read_text("utf-8") + profiles, "utf-8")
    return str(file)


def _open_channels(tx: Transaction, language: str) -> None:
    for slug in (group.slug for group in tx.groups.all() if group.kind is not GroupKind.ADVISORY):
        channel = ConversationKey(Platform.WEB, "web", slug, personal=False)
        tx.accounts.record_use(IdentityKey(Platform.WEB, "web", SECRETARY), channel, Hints(reference="there"))
        tx.conversations.follow(
            expect(tx.conversations.get(channel)).id, find_group(tx, slug).id, (language,)
        )


def list_lines(view: View) -> Iterator[str]:
    """Everything that a card or a form shows, with one line for each paragraph, row, button and input."""
    yield view.title
    if isinstance(view, Form):
        yield from (line for element in view.intro for line in _list_element_lines(element))
        yield from (view.submit, *(button.label for button in view.others))
        for field in view.inputs:
            yield from (field.label, field.hint, *(label for _, label in getattr(field, "options", ())))
    else:
        yield from (line for element in (*view.body, *view.brief) for line in _list_element_lines(element))


def _list_element_lines(element: Element) -> list[str]:
    match element:
        case Text():
            return [plain(element.spans)]
        case Prose():
            return [element.words]
        case Fields():
            return [f"{label}: {plain(value)}" for label, value in element.pairs]
        case Table():
            return [" | ".join(element.header), *(" | ".join(map(plain, row)) for row in element.rows)]
        case Chart():
            return [element.title, *(label for label, _ in element.bars)]
        case OptionRows():
            return [element.choose, *(plain(row.to_line(": ")) for row in element.rows)]
        case Actions():
            return [element.menu, *(button.label for button in element.buttons)]
        case Divider():
            return []


_UNSEEN = re.compile(r"<(script|svg)\b.*?</\1>", re.DOTALL)
_LABEL = re.compile(r'(?:aria-label|placeholder|title)="([^"]*)"')
_BREAK = re.compile(r"</?(?:p|li|tr|h\d|div|summary|option|button|label|title|dt|details)\b[^>]*>")


def list_page_lines(page: str) -> list[str]:
    """The same for a page."""
    shown = _UNSEEN.sub("", page)
    blocks = (re.sub("<[^>]*>", "", re.sub("</t[dh]>", " ", block)) for block in _BREAK.split(shown))
    return [" ".join(line.split()) for line in (*blocks, *_LABEL.findall(shown))]

"""Checks the invariants during a run, and keeps the first breach of each name."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from random import Random

from bot.domain.people.people import Platform
from bot.views import Button
from tests.crowd import invariants, witnesses
from tests.crowd.crowd import Act, Crowd
from tests.crowd.ledger import Ledger
from tests.crowd.private_groups import PrivateWords
from tests.crowd.promises import Promises
from tests.crowd.reminders import Reminders
from tests.crowd.screens import Offer, Person
from tests.crowd.tap import Message
from tests.crowd.truth import Truth

SAMPLE = 6


@dataclass(frozen=True)
class Breach:
    invariant: int
    name: str
    evidence: str = field(compare=False)
    move: int = field(compare=False)
    acts: int = field(compare=False)
    """how many lines the story of its run had by then"""

    def __str__(self) -> str:
        return f"invariant {self.invariant}: {self.name}"


class Judge:
    """With `only`, it looks for that one breach."""

    def __init__(self, crowd: Crowd, breaches: list[Breach], only: Breach | None) -> None:
        self.crowd = crowd
        self.world = crowd.world
        self.ledger = Ledger(crowd)
        self.private_words = PrivateWords(crowd)
        self.reminders = Reminders(crowd)
        self.promises = Promises(crowd.world)
        self.truth = Truth(crowd)
        self.move = 0
        self.acts = 0
        self._breaches = breaches
        self._only = only
        self._is_thorough = False
        self._messages_seen = 0
        self._file = ""

    def report(self, invariant: int, name: str, evidence: str) -> None:
        breach = Breach(invariant, name, evidence, self.move, self.acts)
        if breach not in self._breaches and self._only in (None, breach):
            self._breaches.append(breach)

    def _check(self, checks: Mapping, *about: object) -> None:
        for check, invariant in checks.items():
            if self._only is None or self._only.invariant == invariant:
                for name, evidence in check(self, *about):
                    self.report(invariant, name, evidence)

    def check_act(self, act: Act) -> None:
        self.ledger.note_act(act)
        self.private_words.note_changes(act)
        self.promises.note_act(act)
        self.truth.note_act(act)
        self._check(invariants.ON_ACT, act)

    def check_round(self) -> None:
        """Checks the messages that are new after a round of Plenary's duties, and those that are missing."""
        self.world.collect_changes()
        self.ledger.note_changes()
        self.private_words.note_changes()
        self.truth.note_round()
        new = [*self.world.messages.values()][self._messages_seen :]
        self._messages_seen += len(new)
        for message in new:
            self._check(invariants.ON_MESSAGE, message)
        self._check(invariants.ON_ROUND)

    def check_move(self) -> None:
        self._check(invariants.ON_MOVE)

    def check_pause(self) -> None:
        """Checks when Plenary has planned what follows from a burst of moves, and has sent nothing yet."""
        self.world.fire()
        self._check(invariants.AT_PAUSE)

    def check_rest(self, *, is_last: bool = False) -> None:
        """Checks now and then. The last check of a run looks at more."""
        self._is_thorough = is_last
        if (is_last or self.move % 3 == 0) and not self.world.has_work():
            self._check(invariants.AT_REST)

    # What the invariants use

    def sample[T](self, things: Sequence[T], most: int = SAMPLE) -> Sequence[T]:
        """Some of the latest, and some of all."""
        if self._is_thorough:
            most = len(things) if self._only else 10 * most
        if len(things) <= 2 * most:
            return things
        dice = Random(self.move)
        return [*dice.sample(things[-10 * most :], most), *dice.sample(things, most)]

    def list_editable(self) -> list[Message]:
        """The messages that are still in chats, without those to closed accounts."""
        kept = (one for one in self.world.messages.values() if not one.is_gone(self.world.now))
        in_chats = (one for one in kept if one.address.connection[0] is not Platform.WEB)
        gone = {person.user for person in self.crowd.people if person.is_gone}
        return [one for one in in_chats if not (one.address.person and one.address.person.user in gone)]

    def find_reader(self, message: Message) -> tuple[Person | None, int]:
        """The person who gets a message, and the member to whom it is written; nobody for a channel."""
        address = message.address
        key = address.conversation.id if message.is_mail or not address.person else address.person.user
        readers = (person for person in self.crowd.people if key in (person.user, person.mail))
        person = min(readers, key=lambda one: one.is_gone, default=None)  # several may have one address
        member_id = self.world.find_member_id(person) if person else self.world.find_holder(key)
        return person, address.envelope.member_id or member_id

    def count_to_secretary(self) -> Counter[str]:
        """The kinds of all private messages and mails that Plenary has sent to the first secretary."""
        secretary = self.crowd.people[0]
        own = (one for one in self.world.messages.values() if self.find_reader(one)[0] is secretary)
        return Counter(witnesses.name_kind(self.world, message) for message in own)

    def list_member_buttons(self) -> list[set[str]]:
        """The labels that each plain member has seen. Only those who read English are counted."""
        leaders = witnesses.list_leaders(self.world)
        members = {self.world.find_member_id(person): person for person in self.crowd.people}
        plain = (person for number, person in members.items() if number and number not in leaders)
        return [self._list_seen(person) for person in plain if person.language == "en"]

    def _list_seen(self, person: Person) -> set[str]:
        """The labels in somebody's messages and all channels, and in the answers to their presses there."""
        buttons: list[Button | Offer] = []
        for message in self.world.messages.values():
            reader, _ = self.find_reader(message)
            is_shared = not (message.is_mail or message.address.person)
            if message.card.language == "en" and (reader is person or (is_shared and person.user)):
                buttons += (*message.old_buttons, *message.card.buttons)
        for act in self.crowd.acts:
            if act.person is person and act.cause and act.cause.verb == "reads" and not act.screen.path:
                buttons += (offer for offer in act.screen.offers if not offer.is_link)
        return {*map(witnesses.name_button, buttons)}

    def notice_new_file(self) -> bool:
        """Whether the community file or a setting was edited since the last call."""
        before = self._file
        self._file = self.world.file.read_text("utf-8") + repr(
            self.world.query("SELECT settings FROM community")
        )
        return before not in ("", self._file)

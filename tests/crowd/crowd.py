"""The crowd: its people, what they have done, and what they would like to do."""

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import cache, cached_property
from random import Random

from bot.domain.keys import Key, split_key
from bot.views import View
from tests.crowd.browser import Browser
from tests.crowd.screens import Chat, Look, Offer, Person, Screen
from tests.crowd.world import Change, Exchange, World
from tests.crowd.writing import find_places
from tests.rigs.office import REGISTRY

_BEGUN = (Key.VOTE, Key.ELECTION, Key.CALL, Key.POLL, Key.UPDATE, Key.OUTPUT, Key.ACTION)
BOOKKEEPING = {
    "requests": "the answer to a request that may come again",
    "questions": "Plenary's last question, which typed words may answer",
    "codes": "sessions, private links, and the answers that pages show",
    "identities": "when an account was last used",
    "conversations": "how to reach a chat",
    "update_drafts": "the text of a preview, which waits for its button",
    "files": "a file of a chat message, which is no fact until it is attached",
    "file_chunks": "the content of a file",
    "file_downloads": "where a platform has a file",
    "file_reservations": "a file's part of the quota while it is stored",
    "looks": "when somebody has last caught up",
    "reads": "who has exported a vote",
    "timers": "when reminders are planned again",
    "clicks": "the time of a voter's last press",
}
"""Tables whose rows are no facts of the community, with what they hold."""


@dataclass
class Act:
    """One thing that somebody did, and all that came of it."""

    person: Person
    verb: str
    what: str
    repeat: Look
    offer: Offer | None = None
    source: Screen = field(default_factory=Screen)
    """where the offer was"""
    cause: Act | None = None
    """the act that has shown the source"""
    touched: Mapping[str, str] = field(default_factory=dict)
    places: set[str] = field(default_factory=set)
    """those in the text that the person wants to send"""
    edit: Act | None = None
    """the change of one word, after which this act looks again"""
    source_now: View | None = None
    """how an old answer would have been just before this act"""
    is_fresh: bool = False
    """whether it takes an offer that the person has just been shown"""
    screen: Screen = field(default_factory=Screen)
    exchanges: list[Exchange] = field(default_factory=list)
    changes: list[Change] = field(default_factory=list)

    @property
    def command(self) -> str:
        """The command that it came to, or else its page."""
        if not self.exchanges:
            return _blur_path(self.screen.path or self.source.path)
        last = self.exchanges[-1]
        return last.command or (last.request.command if self.offer else "sentence")

    @property
    def place(self) -> str:
        """The page that it has led to, or the command whose answer it shows."""
        page = _blur_path(self.screen.path)
        return self.command if page in ("", "/answers/N") or "?press=" in self.screen.path else page

    @property
    def is_refused(self) -> bool:
        return self.screen.status >= 400 or any(one.reply.refused for one in self.exchanges)

    @property
    def is_question(self) -> bool:
        return any(one.reply.is_question for one in self.exchanges)

    @property
    def struck(self) -> set[str]:
        """The places that it has taken out of a form's texts."""
        before = find_places(*(box.value for box in self.offer.boxes if box.name in self.touched))
        return before - find_places(*self.touched.values())

    @property
    def can_be_asked_again(self) -> bool:
        """Whether its request would get the same buttons. A preview's have the number of a new draft."""
        has_draft = any(one.table == "update_drafts" for one in self.changes)
        return bool(self.exchanges) and not (self.facts or has_draft)

    @cached_property
    def facts(self) -> list[Change]:
        return list_facts(self.changes)

    def describe(self) -> str:
        who = f"{self.person.human} ({self.person.platform})"
        where = "" if self.is_fresh or not self.cause else f" on the old “{_shorten(self.source.title)}”"
        filled = "".join(f", {name} = {value!r}" for name, value in self.touched.items())
        answer = f"{'refused: ' if self.is_refused else ''}{_shorten(self.screen.title) or 'no answer'}"
        return f"{who} {self.verb} “{' '.join(self.what.split())}”{where}{filled} → {answer}"


def _shorten(title: str) -> str:
    return title.partition(" · ")[0][:90]


def _blur_path(path: str) -> str:
    return re.sub(r"(?<=/groups/)[^/]+|(?<=/answers/).+|\d+", "N", path.partition("?")[0])


def list_facts(changes: list[Change]) -> list[Change]:
    return [
        one for one in changes if not (one.is_introduction or one.table in BOOKKEEPING or _is_answer(one))
    ]


def _is_answer(change: Change) -> bool:
    """Whether it only says which message holds an answer."""
    return change.table == "slots" and (change.new or change.old)["key"].startswith(Key.ANSWER)


class Crowd:
    def __init__(self, seed: int, world: World, browser: Browser, chat: Chat) -> None:
        self.seed = seed
        self.world = world
        self.browser = browser
        self.chat = chat
        self.people: list[Person] = []
        self.acts: list[Act] = []
        self.done: Counter[str] = Counter()
        """how often each command has succeeded"""
        self.tried: Counter[str] = Counter()
        self.seen: dict[str, dict[str, None]] = defaultdict(dict)
        """the numbers on buttons by parameter, the latest last"""
        self._subjects: set[str] = set()
        self._fertile: set[str] = set()
        """the commands that have begun a vote, a call or another thing"""
        self.unread: Counter[Person] = Counter()
        """the position of each person's first unread message"""
        self.watch: Callable[[Act], None] = lambda _: None

    def list_present(self) -> list[Person]:
        """Those whom the others still know."""
        names = {name for (name,) in self.world.query("SELECT name FROM members")}
        return [person for person in self.people if person.name in names] or self.people

    def list_groups(self, person: Person) -> list[str]:
        """All groups, with those that have people several times."""
        joined = "SELECT slug FROM groups JOIN memberships ON group_id = groups.id WHERE until IS NULL"
        own = f"{joined} AND member_id IN (SELECT id FROM members WHERE name = ?)"
        rows = self.world.query(f"SELECT slug FROM groups UNION ALL {joined}")
        return sorted(slug for (slug,) in (*rows, *self.world.query(own, person.name) * 8))

    def list_seats(self) -> list[str]:
        return [slug for (slug,) in self.world.query("SELECT slug FROM seats ORDER BY id")]

    def weigh(self, name: str) -> float:
        """People like what nobody has done yet, and what begins something. Crowds differ in taste."""
        command = REGISTRY.commands.get(name)
        if command is None:
            return 0.4
        novelty = 10 / (1 + 3 * self.done[name]) / (1 + self.tried[name] / 8)
        habit = 4 if name in self._fertile or command.casts_ballot else 0.15 if command.reads else 0.5
        return (novelty + habit) * _choose_taste(self.seed, command.handler.__module__)

    def weigh_person(self, person: Person) -> float:
        """Officers and leads do most. Some people hardly ever come."""
        query = self.world.query
        member_id = self.world.find_member_id(person)
        if query("SELECT 1 FROM community_roles WHERE member_id = ?", member_id):
            return 4
        if person.is_gone or not query("SELECT 1 FROM members WHERE id = ? AND organisation_id", member_id):
            return 0.4
        if query(
            "SELECT 1 FROM memberships WHERE member_id = ? AND role = 'lead' AND until IS NULL", member_id
        ):
            return 2.5
        return _choose_taste(self.seed, person.name) ** 0.7

    def weigh_answer(self, person: Person, offer: Offer) -> float:
        """People mostly tell the truth when Plenary asks who they are."""
        own = [one for one in self.people if one.human == person.human]
        if offer.command in ("that-is-me", "somebody-else"):
            is_true = (len(own) > 1) == (offer.command == "that-is-me")
        elif offer.command in ("agree-change", "decline-change") and offer.args:
            asked = self.world.query(
                "SELECT other_id, address FROM account_changes WHERE id = ?", offer.args[0]
            )
            mine = {*(one.mail for one in own), *map(self.world.find_member_id, own)}
            is_true = any(mine.intersection(row) for row in asked) == (offer.command == "agree-change")
        else:
            return 1
        return 3 if is_true else 0.05

    def perform(self, act: Act) -> Act:
        """Does it, and notes what came of it."""
        world = self.world
        has_closed = world.pass_second()
        world.collect_changes()
        exchanges, changes = len(world.exchanges), len(world.changes)
        act.is_fresh = act.cause is not None and act.cause is self.acts[-1] and not has_closed
        if act.cause and not act.is_fresh and act.cause.can_be_asked_again:
            act.source_now = world.ask_again(act.cause.exchanges[-1].request).view
        act.screen = act.repeat()
        world.collect_changes()
        act.exchanges = world.exchanges[exchanges:]
        act.changes = world.changes[changes:]
        self.acts.append(act)
        self._learn(act)
        self.watch(act)
        return act

    def _learn(self, act: Act) -> None:
        self.tried[act.command] += 1
        self.done.update(one.command for one in act.exchanges if one.has_succeeded)
        subjects = {one.new["subject"] for one in act.facts if one.table == "events" and not one.old}
        if any(split_key(key)[0] in _BEGUN for key in subjects - self._subjects):
            self._fertile.add(act.command)
        self._subjects |= subjects
        for offer in act.screen.offers:
            params = REGISTRY.commands[offer.command].params if offer.command in REGISTRY.commands else ()
            for param, value in zip(params, offer.args, strict=False):
                if number := re.match(r"\d+(\.\d+)?", value):
                    self.seen[param.name].pop(number[0], None)
                    self.seen[param.name][number[0]] = None


@cache
def _choose_taste(seed: int, subject: str) -> float:
    return Random(f"{seed} {subject}").choice((0.15, 1, 1, 2.5))

"""The tour: five steps through the six weeks around a meeting, each with the buttons to press."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial

from adapters.demo.cast import CHANNELS, LEAD, NEWCOMER, Persona
from adapters.demo.chats import Chat
from adapters.demo.story import PRESENT, Line, find_member
from adapters.demo.web_stage import WebStage
from bot.domain.expecting import expect
from bot.domain.groups.updates import ReportState
from bot.domain.people.people import Member
from bot.facts.meetings import find_own_answer, read_meeting
from bot.groups.cards.replies import REPLY_COMMAND
from bot.phrases import Localizer
from bot.ports import Transaction

GROUP, MEETING, VOTE = "training", 2, 3
"""What the tour is about, as `story.txt` names it."""
BRIEFING = f"meetings/{MEETING}/briefing"


@dataclass(frozen=True, slots=True)
class Task:
    """Something for the visitor to do. If they skip it, the persona types the line that it can `write`."""

    persona: Persona
    button: tuple[str, ...] | None
    """the marked button's command, and perhaps its last argument; None if the visitor sends that line"""
    write: Callable[[Localizer], str] | None
    is_done: Callable[[Transaction, Member], object]
    choice: str = ""
    """what is chosen in advance in its form"""
    draft: Callable[[Localizer], str] | None = None
    """writes the text that its form suggests"""


@dataclass(frozen=True, slots=True)
class Step:
    at: datetime
    tasks: tuple[Task, ...] = ()


def _write_news(l10n: Localizer) -> str:
    return l10n.words("We can host a course in Goma in November.")


def _find_group_id(tx: Transaction) -> int:
    return expect(tx.groups.find_by_slug(GROUP)).id


def _has_voted(tx: Transaction, member: Member) -> bool:
    return any(ballot.member_id == member.id for ballot in tx.ballots.list_current(VOTE))


def _has_replied(tx: Transaction, member: Member) -> bool:
    updates = tx.updates.list_latest(None, 100)
    return any(
        reply.member_id == member.id for update in updates for reply in tx.remarks.of_update(update.id)
    )


JOIN = Task(
    NEWCOMER,
    ("join", GROUP),
    lambda _: f"join {GROUP}",
    lambda tx, member: _find_group_id(tx) in tx.memberships.list_group_ids(member.id),
)
POST = Task(
    NEWCOMER,
    None,
    lambda l10n: f"{l10n.name('verb', 'update')} {l10n.words('Training:')} {_write_news(l10n)}",
    lambda tx, member: member.id in {update.member_id for update in tx.updates.list_latest(None, 100)},
)
ANSWER = Task(
    LEAD,
    (REPLY_COMMAND,),
    None,
    _has_replied,
    draft=lambda l10n: l10n.words("Thank you. We can send two trainers."),
)
REPORT = Task(
    LEAD,
    ("report", GROUP),
    lambda l10n: f"report {GROUP} on track: {_write_news(l10n)}",
    lambda tx, _: tx.updates.find_report(_find_group_id(tx), MEETING),
    ReportState.ON_TRACK,
)
SIGN_UP = Task(
    NEWCOMER,
    ("attend", "online"),
    lambda _: f"attend {MEETING} online",
    lambda tx, member: find_own_answer(tx, read_meeting(tx, MEETING), member),
)
READ = Task(NEWCOMER, ("web", BRIEFING), None, lambda *_: False)

BALLOTS = tuple(
    Task(who, ("vote", "1"), lambda _: f"vote {VOTE} yes", _has_voted) for who in (LEAD, NEWCOMER)
)

STEPS = (
    Step(PRESENT, (JOIN,)),
    Step(PRESENT, (POST, ANSWER)),
    Step(datetime(2026, 9, 22, 13, tzinfo=UTC), (REPORT, SIGN_UP)),
    Step(datetime(2026, 10, 14, 8, tzinfo=UTC), (READ,)),
    Step(datetime(2026, 10, 21, 8, tzinfo=UTC), BALLOTS),
    Step(datetime(2026, 10, 30, 14, tzinfo=UTC)),
)
"""Their texts are in `templates/demo/tour.html`."""

CHATS = {
    persona: (
        Chat(persona, persona.session.conversation, persona.platform),
        Chat(persona, place, persona.platform),
    )
    for persona, place in zip((LEAD, NEWCOMER), CHANNELS, strict=False)
}
"""The private chat of each of the two, and the group's channel in their program."""


class Tour:
    """Leads through the steps. The clock and the store say how far it has come."""

    def __init__(self, stage: WebStage) -> None:
        self._stage = stage
        self._language = ""
        self.has_read = False
        """whether the visitor has opened the briefing"""

    def find_step(self, tx: Transaction) -> int:
        """The place of the current step in `STEPS`."""
        reached = max(place for place, step in enumerate(STEPS) if step.at <= tx.now)
        return 0 if reached == 1 and self.list_tasks(tx, 0) else reached

    def list_tasks(self, tx: Transaction, place: int) -> list[Task]:
        """The tasks of a step that are still to do."""
        return [
            task
            for task in STEPS[place].tasks
            if (member := find_member(tx, task.persona))
            and not (task.is_done(tx, member) or (task is READ and self.has_read))
        ]

    async def greet(self, l10n: Localizer) -> None:
        """Lets the two speak the visitor's language. In the first step it begins their conversations."""
        if l10n.language == self._language:
            return
        self._language = l10n.language
        await self._stage.store.run(lambda tx: _set_language(tx, l10n.language))
        await self._stage.settle()
        if await self._stage.store.read(self.find_step) == 0:
            self._stage.chats.clear(chat.conversation for chat, _ in CHATS.values())
            await self._stage.chats.say(CHATS[NEWCOMER][0], l10n.name("verb", "groups"))

    async def go(self, place: int, l10n: Localizer) -> None:
        """Does what the visitor has skipped, and moves the clock. An earlier step begins the tour again."""
        stage = self._stage
        if place == 0 or place < await stage.store.read(self.find_step):
            await stage.rewind()
            self._language, self.has_read = "", False
            await self.greet(l10n)
        stage.chats.forms.clear()
        for passed in range(await stage.store.read(self.find_step), place):
            for task in await stage.store.read(partial(self.list_tasks, place=passed)):
                if task.write:
                    await stage.play(Line(task.persona, task.write(l10n)))
            await stage.move(STEPS[passed + 1].at)


def _set_language(tx: Transaction, language: str) -> None:
    for persona, (_, channel) in CHATS.items():
        if member := find_member(tx, persona):
            tx.people.set(member.id, language=language)
        if conversation := tx.conversations.get(channel.conversation):
            tx.conversations.follow(conversation.id, conversation.follows, (language,))

"""The demo's guided tour: five steps through the six weeks around a meeting, and then the result.

The visitor acts as two fictional members (personas): `LEAD` in Slack and `NEWCOMER` in Teams. Each step has a
time and some tasks, for which the page highlights the button to press. When the visitor moves on, the tour
types the commands of the skipped tasks itself, and moves the clock to the next step.

The tour begins at `VISITOR_ARRIVAL` on the demo's clock. The *stage* owns that clock and the simulated chats.
Its `play` sends a persona's command, and `settle` runs the scheduled jobs so that due messages are sent.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial

from adapters.demo.cast import CHANNELS, LEAD, NEWCOMER, Persona
from adapters.demo.chats import Chat
from adapters.demo.story import VISITOR_ARRIVAL, StoryLine, find_member
from adapters.demo.web_stage import WebStage
from bot.domain.expecting import expect
from bot.domain.groups.updates import ReportState
from bot.domain.people.people import Member
from bot.facts.meetings import find_own_answer, read_meeting
from bot.groups.cards.replies import REPLY_COMMAND
from bot.phrases import Localizer
from bot.ports import Transaction

GROUP_SLUG, MEETING_ID, VOTE_ID = "training", 2, 3
"""What the tour is about, as `story.txt` names it."""
BRIEFING_PATH = f"meetings/{MEETING_ID}/briefing"


@dataclass(frozen=True, slots=True)
class Task:
    """Something that the visitor should do as `persona`."""

    persona: Persona
    button: tuple[str, ...] | None
    """The command of the button to highlight, and perhaps its last argument.

    None if the visitor should send the text of `build_line` instead.
    """
    build_line: Callable[[Localizer], str] | None
    """Returns the typed command that does the task.

    The tour sends it if the visitor skips the task. None if a skipped task is left undone.
    """
    is_done: Callable[[Transaction, Member], object]
    """Returns a true value once the persona's member has done the task."""
    preselected_value: str = ""
    """The option that is preselected in the form that the button opens."""
    build_draft: Callable[[Localizer], str] | None = None
    """Returns the text that is filled into the form that the button opens."""


@dataclass(frozen=True, slots=True)
class Step:
    at: datetime
    """The time on the demo's clock at which the step begins."""
    tasks: tuple[Task, ...] = ()


def _build_update_text(l10n: Localizer) -> str:
    return l10n.words("We can host a course in Goma in November.")


def _find_group_id(tx: Transaction) -> int:
    return expect(tx.groups.find_by_slug(GROUP_SLUG)).id


def _has_voted(tx: Transaction, member: Member) -> bool:
    return any(ballot.member_id == member.id for ballot in tx.ballots.list_current(VOTE_ID))


def _has_replied(tx: Transaction, member: Member) -> bool:
    """Whether the member has replied to one of the latest updates of any group.

    `tx.remarks` stores the replies.
    """
    updates = tx.updates.list_latest(None, 100)
    return any(
        reply.member_id == member.id for update in updates for reply in tx.remarks.of_update(update.id)
    )


JOIN_TASK = Task(
    NEWCOMER,
    ("join", GROUP_SLUG),
    lambda _: f"join {GROUP_SLUG}",
    lambda tx, member: _find_group_id(tx) in tx.memberships.list_group_ids(member.id),
)
POST_UPDATE_TASK = Task(
    NEWCOMER,
    None,
    lambda l10n: f"{l10n.name('verb', 'update')} {l10n.words('Training:')} {_build_update_text(l10n)}",
    lambda tx, member: member.id in {update.member_id for update in tx.updates.list_latest(None, 100)},
)
REPLY_TASK = Task(
    LEAD,
    (REPLY_COMMAND,),
    None,
    _has_replied,
    build_draft=lambda l10n: l10n.words("Thank you. We can send two trainers."),
)
REPORT_TASK = Task(
    LEAD,
    ("report", GROUP_SLUG),
    lambda l10n: f"report {GROUP_SLUG} on track: {_build_update_text(l10n)}",
    lambda tx, _: tx.updates.find_report(_find_group_id(tx), MEETING_ID),
    ReportState.ON_TRACK,
)
SIGN_UP_TASK = Task(
    NEWCOMER,
    ("attend", "online"),
    lambda _: f"attend {MEETING_ID} online",
    lambda tx, member: find_own_answer(tx, read_meeting(tx, MEETING_ID), member),
)
READ_BRIEFING_TASK = Task(NEWCOMER, ("web", BRIEFING_PATH), None, lambda *_: False)
"""The store cannot tell whether this is done, so `Tour.has_read_briefing` does."""

# The button's last argument is the number of its option, and 1 is *Yes*.
VOTE_TASKS = tuple(
    Task(who, ("vote", "1"), lambda _: f"vote {VOTE_ID} yes", _has_voted) for who in (LEAD, NEWCOMER)
)

STEPS = (
    Step(VISITOR_ARRIVAL, (JOIN_TASK,)),
    Step(VISITOR_ARRIVAL, (POST_UPDATE_TASK, REPLY_TASK)),
    Step(datetime(2026, 9, 22, 13, tzinfo=UTC), (REPORT_TASK, SIGN_UP_TASK)),
    Step(datetime(2026, 10, 14, 8, tzinfo=UTC), (READ_BRIEFING_TASK,)),
    Step(datetime(2026, 10, 21, 8, tzinfo=UTC), VOTE_TASKS),
    Step(datetime(2026, 10, 30, 14, tzinfo=UTC)),
)
"""The steps in order. The last one shows the result. Their texts are in `templates/demo/tour.html`."""

TOUR_CHATS = {
    persona: (
        Chat(persona, persona.session.conversation, persona.platform),
        Chat(persona, place, persona.platform),
    )
    for persona, place in zip((LEAD, NEWCOMER), CHANNELS, strict=False)
}
"""For each of the tour's two personas: their private chat, and the group's channel on their platform."""


class Tour:
    """Takes the visitor through the steps. The current step follows from the clock and the store."""

    def __init__(self, stage: WebStage) -> None:
        self._stage = stage
        self._language = ""
        self.has_read_briefing = False
        """Whether the visitor has opened the briefing."""

    def find_step_index(self, tx: Transaction) -> int:
        """Returns the index of the current step in `STEPS`."""
        latest_index = max(index for index, step in enumerate(STEPS) if step.at <= tx.now)
        # The first two steps have the same time, so the first one lasts until its task is done.
        return 0 if latest_index == 1 and self.list_tasks(tx, 0) else latest_index

    def list_tasks(self, tx: Transaction, step_index: int) -> list[Task]:
        """Returns the tasks of a step that are not done yet, without those of erased personas."""
        return [
            task
            for task in STEPS[step_index].tasks
            if (member := find_member(tx, task.persona))
            and not (task.is_done(tx, member) or (task is READ_BRIEFING_TASK and self.has_read_briefing))
        ]

    async def adopt_language(self, l10n: Localizer) -> None:
        """Switches the two personas and their channels to the visitor's language, if it has changed.

        In the first step it also restarts their private chats, with the newcomer asking for the list of
        groups.
        """
        if l10n.language == self._language:
            return
        self._language = l10n.language
        await self._stage.store.run(lambda tx: _set_language(tx, l10n.language))
        await self._stage.settle()
        if await self._stage.store.read(self.find_step_index) == 0:
            self._stage.chats.clear(chat.conversation for chat, _ in TOUR_CHATS.values())
            await self._stage.chats.send_text(TOUR_CHATS[NEWCOMER][0], l10n.name("verb", "groups"))

    async def go_to_step(self, step_index: int, l10n: Localizer) -> None:
        """Goes to a step: does the tasks that the visitor has skipped, and moves the clock.

        If the step is the first one, or comes before the current one, the demo is first rewound to the
        visitor's arrival.
        """
        stage = self._stage
        if step_index == 0 or step_index < await stage.store.read(self.find_step_index):
            await stage.rewind()
            self._language = ""
            self.has_read_briefing = False
            await self.adopt_language(l10n)
        stage.chats.forms.clear()
        for passed_index in range(await stage.store.read(self.find_step_index), step_index):
            for task in await stage.store.read(partial(self.list_tasks, step_index=passed_index)):
                if task.build_line:
                    await stage.play(StoryLine(task.persona, task.build_line(l10n)))
            await stage.move_clock(STEPS[passed_index + 1].at)


def _set_language(tx: Transaction, language: str) -> None:
    for persona, (_, channel) in TOUR_CHATS.items():
        if member := find_member(tx, persona):
            tx.people.set(member.id, language=language)
        if conversation := tx.conversations.get(channel.conversation):
            # The channel keeps following the same group, and only its language changes.
            tx.conversations.follow(conversation.id, conversation.follows, (language,))

"""The community of most web tests. One meeting is over, the next is in five weeks, and 3 votes are open."""

import secrets
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta

from adapters.clock import Clock
from adapters.demo.coalition import story as coalition
from adapters.demo.stage import find_next_deadline
from adapters.demo.story import register_cast
from bot.args import Args, split_command
from bot.domain.community import Names
from bot.domain.counting.choices import build_option_key
from bot.domain.counting.motion import MOTION_CHOICES
from bot.domain.expecting import expect
from bot.domain.people.people import Platform
from bot.domain.votes.endorsements import EndorsementSubject
from bot.domain.votes.history import StepKind
from bot.domain.votes.rule import Option, draft_rule
from bot.facts.automatic_items import put_on_agenda
from bot.ports import Store, Transaction
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import EVERYTHING
from bot.requests import ConversationKey, Request
from bot.service.dispatch import Dispatch
from bot.sources import Sent
from tests.rigs.office import WORDS, as_card, find_group

FOUNDED = datetime(2026, 3, 2, 9, tzinfo=UTC)
PRESENT = datetime(2026, 9, 15, 13, 20, tzinfo=UTC)
ORGANISATIONS = {**coalition.ORGANISATIONS, "Tamarind Freight": "private"}
_OTHERWISE = {
    coalition.LEAD: replace(coalition.LEAD, platform=Platform.TEAMS, language="fr"),
    coalition.NEWCOMER: replace(coalition.NEWCOMER, platform=Platform.WEB),
}
CAST = tuple(_OTHERWISE.get(persona, persona) for persona in coalition.CAST)
BY_NAME = {persona.name: persona for persona in CAST}
GROUPS = {
    "Ana Reyes": "training preparedness",
    "Mamadou Sarr": "training partnerships",
    "Aïssa Moussa": "training",
    "Grace Wanjiru": "training service-provision",
    "Somchai Boonmee": "training preparedness",
    "Lucia Ferrante": "training procurement",
    "Omar Haddad": "training service-provision",
    "Chloé Bernard": "training",
    "Wei Lin Tan": "training procurement",
    "Ingrid Solberg": "partnerships",
}
LEADS = {
    "Ana Reyes": "preparedness",
    "Mamadou Sarr": "partnerships",
    "Aïssa Moussa": "training",
    "Lucia Ferrante": "procurement",
    "Omar Haddad": "service-provision",
}
CHANNELS = (
    ("Ingrid Solberg", "#training-group", "training in en"),
    ("Aïssa Moussa", "Formation", "training in fr"),
    ("Ingrid Solberg", "#global-meeting", "global-meeting in en"),
)
SECOND = timedelta(seconds=1)


@dataclass(frozen=True, slots=True)
class Motion:
    """A motion in all languages. `profile` names its rules, and `on` the output that it endorses.

    Without options, people answer yes, no or abstain.
    """

    group: str
    mover: str
    profile: str
    question: Names
    on: str = ""
    options: tuple[Names, ...] = ()


@dataclass(frozen=True, slots=True)
class Said:
    """A command typed by one of the cast. `{}` is the number of the newest motion or the next meeting."""

    who: str
    words: str


Scene = tuple[datetime, tuple[Motion | Said, ...]]


def _at(month: int, day: int, hour: int, minute: int = 0) -> datetime:
    return datetime(2026, month, day, hour, minute, tzinfo=UTC)


def _each(words: str, *who: str) -> tuple[Said, ...]:
    return tuple(Said(one, words) for one in who)


PORTFOLIO_TITLE, MODULE_TITLE = "Standard portfolio of common services", "The first 72 hours"

PORTFOLIO = Motion(
    "global-meeting", "Omar Haddad", "endorsement",
    (("en", "Does the global meeting endorse the standard portfolio of common services, version 2?"),
     ("fr", "La réunion mondiale approuve-t-elle le portefeuille type de services communs, version 2 ?"),
     ("es", "¿Respalda la reunión mundial la cartera estándar de servicios comunes, versión 2?")),
    on=PORTFOLIO_TITLE,
)  # fmt: skip
HYBRID = Motion(
    "global-meeting", "Ana Reyes", "plenary-motion",
    (("en", "Hold every second global meeting online only?"),
     ("fr", "Tenir une réunion mondiale sur deux uniquement en ligne ?"),
     ("es", "¿Celebrar una de cada dos reuniones mundiales solo en línea?")),
)  # fmt: skip
MODULE = Motion(
    "training", "Aïssa Moussa", "group-decision",
    (("en", "Adopt “The first 72 hours” as the induction module shared by our organisations?"),
     ("fr", "Adopter « Les 72 premières heures » comme module d’accueil commun à nos organisations ?"),
     ("es", "¿Adoptar «Las primeras 72 horas» como módulo de acogida común de nuestras organizaciones?")),
)  # fmt: skip
MODULE_ENDORSED = Motion(
    "global-meeting", "Aïssa Moussa", "endorsement",
    (("en", "Does the global meeting endorse the induction module “The first 72 hours”?"),
     ("fr", "La réunion mondiale approuve-t-elle le module d’accueil « Les 72 premières heures » ?"),
     ("es", "¿Respalda la reunión mundial el módulo de acogida «Las primeras 72 horas»?")),
    on=MODULE_TITLE,
)  # fmt: skip

EXERCISE = Motion(
    "training", "Aïssa Moussa", "group-ranking",
    (("en", "Where do we hold the next joint exercise?"), ("fr", "Où tenir le prochain exercice commun ?"),
     ("es", "¿Dónde hacer el próximo ejercicio conjunto?")),
    options=tuple(
        (("en", english), ("fr", french), ("es", spanish))
        for english, french, spanish in (
            ("Bangkok", "Bangkok", "Bangkok"), ("Dakar", "Dakar", "Dakar"),
            ("Panama City", "Panama", "Ciudad de Panamá"),
        )
    ),
)  # fmt: skip

SCENES: tuple[Scene, ...] = (
    (_at(3, 20, 9), (
        Said("Omar Haddad", f"output service-provision “{PORTFOLIO_TITLE}” https://example.org/portfolio-1"),
    )),
    (_at(4, 9, 9), (
        Said("Omar Haddad", f"output service-provision “{PORTFOLIO_TITLE}” https://example.org/portfolio-2"),
        Said("Omar Haddad", "report service-provision on track: Version 2 of the standard portfolio is "
             "ready: eleven common services, each with its minimum standard. "
             "Nine organisations reviewed it."),
        Said("Ana Reyes", "report preparedness needs help: Three regional workshops are planned. "
             "We look for a host in South-East Asia."),
        *_each("attend {} in", "Omar Haddad", "Lucia Ferrante", "Ingrid Solberg"),
        *_each("attend {} online", "Ana Reyes", "Mamadou Sarr", "Aïssa Moussa", "Grace Wanjiru"),
        Said("Somchai Boonmee", "attend {} online"),
    )),
    (_at(4, 14, 9), (PORTFOLIO, Said("Helena Brandt", "open {}"))),
    (_at(4, 22, 8), (HYBRID, Said("Helena Brandt", "open {}"))),
    (_at(4, 23, 10), (
        *_each("vote 1 yes", "Omar Haddad", "Lucia Ferrante", "Ingrid Solberg", "Grace Wanjiru"),
        *_each("vote 1 yes", "Somchai Boonmee", "Mamadou Sarr"),
        Said("Ana Reyes", "vote 1 no"), Said("Aïssa Moussa", "vote 1 abstention"),
        *_each("vote 2 yes", "Ana Reyes", "Somchai Boonmee", "Grace Wanjiru"),
        *_each("vote 2 no", "Omar Haddad", "Lucia Ferrante", "Ingrid Solberg", "Mamadou Sarr"),
    )),
    (_at(4, 27, 12), ()),
    (_at(5, 4, 9), (Said("Ingrid Solberg", "certify 1"), Said("Ingrid Solberg", "certify 2"))),
    (_at(9, 8, 9), (
        Said("Omar Haddad", "report service-provision on track: The endorsed portfolio is in use in four "
             "countries. A review of the storage standard begins in November."),
        Said("Ana Reyes", "report preparedness on track: The three regional workshops took place: "
             "41 organisations, 12 national plans. The calendar for next year is open for comments."),
        *_each("attend {} in", "Omar Haddad", "Ana Reyes", "Ingrid Solberg"),
        *_each("attend {} online", "Aïssa Moussa", "Grace Wanjiru", "Somchai Boonmee"),
    )),
    (_at(9, 13, 14), (MODULE, Said("Aïssa Moussa", "open {}"))),
    (_at(9, 14, 8), (
        Said("Aïssa Moussa", f"output training “{MODULE_TITLE}” https://example.org/first-72-hours"),
        MODULE_ENDORSED, Said("Helena Brandt", "open {}"),
        Said("Grace Wanjiru", "vote 3 yes because Six of us run six inductions with the same content."),
        *_each("vote 3 yes", "Omar Haddad", "Chloé Bernard"),
        Said("Somchai Boonmee", "vote 3 no because There is no Thai or Khmer version yet."),
        EXERCISE, Said("Aïssa Moussa", "open {}"),
        Said("Omar Haddad", "vote 5 A > B > C because Bangkok has a warehouse that we may use for a week."),
        Said("Somchai Boonmee", "vote 5 A > C = B"), Said("Mamadou Sarr", "vote 5 B > A"),
    )),
)  # fmt: skip
"""Times and what people say then, in order. In between, the clock does everything that is due."""


@dataclass
class Story:
    store: Store
    dispatch: Dispatch
    clock: Clock
    tick: Callable[[], Awaitable[None]]
    motion: int = 0

    async def play(self) -> None:
        await self.store.run(lambda tx: register_cast(tx, ORGANISATIONS, CAST))
        for name, groups in GROUPS.items():
            for group in groups.split():
                await self.say(Said(name, f"join {group}"))
        for name, group in LEADS.items():
            await self.say(Said("Ingrid Solberg", f"role {group} “{name}” as lead"))
        for name, channel, words in CHANNELS:
            place = ConversationKey(BY_NAME[name].platform, BY_NAME[name].tenant, channel, personal=False)
            await self.say(Said(name, f"follow {words}"), place)
        for at, lines in SCENES:
            await self.move(at, hurry=0.5)
            for line in lines:
                if isinstance(line, Motion):
                    self.motion = await self.store.run(
                        viewed_by(EVERYTHING, lambda tx, line=line: _draft(tx, line))
                    )  # type: ignore[misc]
                else:
                    await self.say(line)
        await self.move(PRESENT, hurry=0)
        for _ in range(3):
            self.clock.advance_to(self.clock.now() + SECOND)
            await self.tick()

    async def say(self, line: Said, place: ConversationKey | None = None) -> None:
        meeting = await self.store.read(_next_meeting)
        words = line.words.replace("{}", str(self.motion if line.words.startswith("open") else meeting))
        who = BY_NAME[line.who].session
        request = Request(
            secrets.token_hex(8),
            who.identity,
            place or who.conversation,
            *split_command(words),
            source=Sent(is_addressed=True),
        )
        reply = await self.dispatch(request)
        if reply.is_question:
            yes = Args.from_button(*as_card(reply.view).buttons[0].args)
            command = as_card(reply.view).buttons[0].command
            reply = await self.dispatch(replace(request, id=secrets.token_hex(8), command=command, args=yes))
        assert not reply.refused, (line, reply)

    async def move(self, at: datetime, hurry: float) -> None:
        """Moves from one due time to the next, but by at least this part of the remaining time."""
        while True:
            await self.tick()
            due, closes = await self.store.read(
                viewed_by(EVERYTHING, lambda tx: (tx.timers.next_due(), find_next_deadline(tx)))
            )
            if due is None or due > at or (now := self.clock.now()) > at:
                break
            stop = min(now + max(timedelta(minutes=5), (at - now) * hurry), closes or at)
            self.clock.advance_to(min(max(due, stop) + SECOND, at))
        self.clock.advance_to(at)
        await self.tick()


def _draft(tx: Transaction, motion: Motion) -> int:
    """Drafts a motion in all its languages at once, which the command cannot do."""
    group = find_group(tx, motion.group)
    profile = tx.community.find_profile(motion.profile)
    mover = tx.people.find_by_name(motion.mover)[0]
    assert profile is not None
    meeting = tx.meetings.current_or_next() if motion.group == "global-meeting" else None
    opens_at = meeting.starts_at if meeting and profile.from_meeting else None
    rule = draft_rule(profile, motion.question, _options(tx, motion))
    vote = tx.votes.add_draft(
        group.id, mover.id, replace(rule, subject=_subject(tx, motion.on)),
        (opens_at or tx.now) + profile.window, opens_at, meeting.id if meeting else None,
        is_deadline_chosen=False,
    )  # fmt: skip
    tx.vote_history.add_step(vote.id, StepKind.DRAFTED, mover.id)
    put_on_agenda(tx, vote)  # so that the secretariat can open it
    tx.log.append(
        "motion-drafted", f"vote:{vote.id}", {"group": group.slug, "profile": profile.slug}, mover.id
    )
    return vote.id


def _options(tx: Transaction, motion: Motion) -> tuple[Option, ...]:
    if motion.options:
        return tuple(Option(build_option_key(at), names) for at, names in enumerate(motion.options))

    def name_choice(key: str, language: str) -> str:
        return WORDS(language).name("choice", key).capitalize()

    return tuple(
        Option(key, tuple((code, name_choice(key, code)) for code in tx.community.languages))
        for key in MOTION_CHOICES
    )


def _subject(tx: Transaction, title: str) -> str:
    """The output with this title, which the motion endorses; empty if there is none."""
    return next(
        (
            str(EndorsementSubject.of_output(output))
            for output in tx.outputs.list_latest()
            if output.title == title
        ),
        "",
    )


def _next_meeting(tx: Transaction) -> int:
    return expect(tx.meetings.current_or_next()).id

"""What has happened before the visitor arrives, as commands of the cast, and how they are played."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import UTC, datetime
from itertools import count

from adapters.demo.cast import CAST, CHANNELS, ORGANISATIONS, Persona
from bot.domain.community import Names
from bot.domain.counting.choices import option_key
from bot.domain.counting.motion import CHOICES
from bot.domain.votes.endorsements import Subject
from bot.domain.votes.rule import Option, draft_rule
from bot.domain.votes.steps import StepKind
from bot.facts.meetings import put_on_agenda
from bot.phrases import Speeches
from bot.ports import Store, Transaction
from bot.requests import ConversationKey, Hints, Request, split_command
from bot.service.dispatch import Dispatch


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


BY_NAME = {persona.name: persona for persona in CAST}


class Unplayable(Exception):
    """The bot refused a command, so the story no longer fits the rules."""


def register(tx: Transaction) -> None:
    """Adds the organisations, the people with their accounts and roles, and the officers."""
    kinds = {kind.slug: kind for kind in tx.community.kinds}
    for name, kind in ORGANISATIONS:
        tx.organisations.add(name, kind, kinds[kind].votes)
    for persona in CAST:
        _introduce(tx, persona)


def _introduce(tx: Transaction, persona: Persona) -> None:
    organisation = tx.organisations.find_by_name(persona.organisation)
    assert organisation is not None  # noqa: S101 - added above
    member = tx.people.add(persona.name, persona.language, persona.zone)
    tx.people.set(member.id, organisation_id=organisation.id)
    session = persona.session
    hints = Hints(persona.name, persona.language, persona.zone)
    tx.people.introduce(session.identity, member.id, hints)
    tx.people.meet(session.identity, session.conversation, Hints())
    if persona.tenant != "web":
        tx.tenants.admit(persona.platform, persona.tenant, organisation.id, persona.organisation)
    if persona.rank:
        tx.organisations.delegate(organisation.id, member.id, persona.rank, None)
    if persona.office:
        tx.people.grant(member.id, persona.office)
    tx.log.append("demonstration", f"member:{member.id}", {"member": member.id})


def founding() -> tuple[tuple[Said, ConversationKey | None], ...]:
    """Commands for joining and leading groups, and for connecting conversations to them."""
    joins = [(Said(p.name, f"join {group}"), None) for p in CAST for group in p.groups]
    leads = [(Said("Ingrid Solberg", f"role {p.leads} “{p.name}” as lead"), None) for p in CAST if p.leads]
    follows = [
        (Said(who, f"follow {group} in {language}"), channel)
        for (group, who, _, language), channel in zip(CHANNELS, list_channels(), strict=True)
    ]
    return (*joins, *leads, *follows)


def list_channels() -> tuple[ConversationKey, ...]:
    """The conversations of several people, each in somebody's workspace."""
    return tuple(
        ConversationKey(BY_NAME[who].platform, BY_NAME[who].tenant, name, personal=False)
        for _, who, name, _ in CHANNELS
    )


class Players:
    """Sends the cast's commands to the bot."""

    def __init__(self, store: Store, dispatch: Dispatch, speeches: Speeches) -> None:
        self._store = store
        self._dispatch = dispatch
        self._speeches = speeches
        self._number = 0
        self._lines = count(1)

    async def play(self, line: Motion | Said, place: ConversationKey | None = None) -> None:
        """Sends one command; raises Unplayable if the bot refuses it."""
        if isinstance(line, Motion):
            self._number = await self._store.run(lambda tx: self._draft(tx, line))
            return
        who = BY_NAME[line.who].session
        command, args = split_command(line.words.replace("{}", await self._find_number(line.words)))
        request = Request(f"demo:{next(self._lines)}", who.identity, place or who.conversation, command, args)
        if (reply := await self._dispatch(request)).refused:
            raise Unplayable(f"{line.who}: {line.words}: {reply}")

    async def _find_number(self, words: str) -> str:
        """The number to insert for {}."""
        if "{}" not in words:
            return ""
        if words.startswith("open"):
            return str(self._number)
        return str(await self._store.read(_next_meeting))

    def _draft(self, tx: Transaction, motion: Motion) -> int:
        """Drafts a motion in all its languages at once, which the command cannot do."""
        group = next(g for g in tx.groups.all() if g.slug == motion.group)
        profile = tx.community.profile(motion.profile)
        mover = tx.people.find_by_name(motion.mover)[0]
        assert profile is not None  # noqa: S101 - the shipped community has it
        meeting = tx.meetings.next() if motion.group == "global-meeting" else None
        opens_at = meeting.starts_at if meeting and profile.from_meeting else None
        rule = draft_rule(profile, motion.question, self._options(tx, motion))
        vote = tx.votes.add_draft(
            group.id, mover.id, replace(rule, subject=_subject(tx, motion.on)),
            (opens_at or tx.now) + profile.window, opens_at, meeting.id if meeting else None,
            chose_close=False,
        )  # fmt: skip
        tx.lives.add_step(vote.id, StepKind.DRAFTED, mover.id)
        put_on_agenda(tx, vote)  # so that the secretariat can open it
        tx.log.append(
            "motion-drafted", f"vote:{vote.id}", {"group": group.slug, "profile": profile.slug}, mover.id
        )
        return vote.id

    def _options(self, tx: Transaction, motion: Motion) -> tuple[Option, ...]:
        if motion.options:
            return tuple(Option(option_key(at), names) for at, names in enumerate(motion.options))

        def name_choice(key: str, language: str) -> str:
            return self._speeches(language).name("choice", key).capitalize()

        return tuple(
            Option(key, tuple((code, name_choice(key, code)) for code in tx.community.languages))
            for key in CHOICES
        )


def _subject(tx: Transaction, title: str) -> str:
    """The output with this title, which the motion endorses; empty if there is none."""
    return next(
        (str(Subject.of_output(output)) for output in tx.outputs.list_latest() if output.title == title), ""
    )


def _next_meeting(tx: Transaction) -> int:
    meeting = tx.meetings.next()
    assert meeting is not None  # noqa: S101 - the shipped community has a calendar
    return meeting.id

"""Describes a story of the demo, reads its script, and adds its fictional members (personas) to the store.

The script has the commands that the personas type. Each paragraph is a *scene*: a time in UTC, followed by
one command per row. A row names one or more personas, and perhaps a channel:

    2026-03-30 09:00
    Mamadou, Chloé, Ingrid: join partnerships
    Ingrid in #global-meeting: follow global-meeting in en

A row that begins with "* " is one of the visitor's tasks in the guided tour. Only `plenary chat` plays it.
"""

import secrets
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from pathlib import Path

from adapters.chat.form_values import predict_untouched_value
from adapters.clock import Clock
from adapters.demo.cast import Persona
from adapters.demo.photos import attach_photo
from bot.args import Args, split_command
from bot.domain.keys import Key
from bot.domain.people.delegations import Rank
from bot.domain.people.people import Member, Platform
from bot.people.enrolment import enrol
from bot.ports import Transaction
from bot.requests import ConversationKey, Hints, Request
from bot.sources import Sent
from bot.views import Form, View

_TOUR_TASK_PREFIX = "* "


@dataclass(frozen=True, slots=True)
class StoryLine:
    """A command that a persona types, in their private chat unless it has a `channel`."""

    persona: Persona
    text: str
    channel: ConversationKey | None = None
    fields: Mapping[str, str] = field(default_factory=dict)
    """If there are any, `text` is only a command's name, and the persona submits its form with these."""
    photo: Path | None = None

    def build_request(self) -> Request:
        session = self.persona.session
        conversation = self.channel or session.conversation
        command, args = (self.text, Args.from_form(self.fields)) if self.fields else split_command(self.text)
        request = Request(
            secrets.token_hex(8),
            session.identity,
            conversation,
            command,
            args,
            source=Sent(is_addressed=True),
        )
        return attach_photo(request, self.text, self.photo) if self.photo else request

    def build_confirmation(self, question: View) -> Request:
        """Returns the request that confirms Plenary's question about this line.

        It submits a form unchanged, or presses a card's first button.
        """
        request = self.build_request()
        if isinstance(question, Form):
            inputs = {field.name: predict_untouched_value(field) for field in question.inputs}
            return replace(
                request, command=question.command, args=Args.from_form(dict(question.args) | inputs)
            )
        yes_button = question.buttons[0]
        return replace(request, command=yes_button.command, args=Args.from_button(*yes_button.args))


@dataclass(frozen=True, slots=True, eq=False)
class Story:
    """A fictional community, with its members and its script."""

    name: str
    script: Path
    photo: Path
    """The picture that the visitor posts with an update."""
    community: str
    """The path of the community file, or the name of a built-in one."""
    organisations: Mapping[str, str]
    """The kind of each organisation, by its name. A club has none."""
    cast: Sequence[Persona]
    """URLs and forms identify a persona by their position in this list, counted from 1."""
    newcomer: Persona
    """The persona who has not joined a group yet. The visitor of `plenary chat` begins as them."""
    channels: Sequence[ConversationKey]
    """The visitor of `plenary chat` begins in the first."""
    starts_at: datetime
    """The time of the first scene."""
    visitor_arrives_at: datetime

    def make_clock(self) -> Clock:
        """Returns a clock that is set to the story's start. `Stage.open` moves it forward from there."""
        return Clock(self.starts_at - datetime.now(UTC))

    def read_scenes(self, *, with_tour_tasks: bool) -> Mapping[datetime, list[StoryLine]]:
        """Returns the lines of each scene by its time, in the order of the script."""
        scenes: dict[datetime, list[StoryLine]] = {}
        for paragraph in self.script.read_text("utf-8").split("\n\n"):
            time, *rows = (row for row in paragraph.splitlines() if not row.startswith("#"))
            played_rows = (row for row in rows if with_tour_tasks or not row.startswith(_TOUR_TASK_PREFIX))
            lines = [line for row in played_rows for line in self._parse_row(row)]
            scenes[datetime.fromisoformat(f"{time}Z")] = lines
        return scenes

    def _parse_row(self, row: str) -> Iterator[StoryLine]:
        """Yields one line for each persona that the row names."""
        speakers, _, text = row.removeprefix(_TOUR_TASK_PREFIX).partition(": ")
        names, _, channel_id = speakers.partition(" in ")
        channel = {channel.id: channel for channel in self.channels}[channel_id] if channel_id else None
        for name in names.split(", "):
            persona = next(persona for persona in self.cast if persona.name.startswith(name))
            yield StoryLine(persona, text, channel)


def register_cast(tx: Transaction, organisations: Mapping[str, str], cast: Iterable[Persona]) -> None:
    """Stores the organisations, and the personas with their accounts, ranks and offices.

    `organisations` maps each name to the organisation's kind, such as "ngo". A rank is delegate or alternate,
    and an office is secretary or chair.
    """
    # `kind.votes` says whether organisations of that kind vote at the global meeting.
    can_vote_by_kind = {kind.slug: kind.votes for kind in tx.community.kinds}
    organisation_ids = {
        name: tx.organisations.add(name, kind, can_vote_by_kind[kind]).id
        for name, kind in organisations.items()
    }
    for persona in cast:
        member = tx.people.add(persona.name, persona.language, persona.zone)
        organisation_id = organisation_ids.get(persona.organisation)
        account = persona.session
        tx.accounts.add(account.identity, member.id, Hints(persona.name, persona.language, persona.zone))
        # This stores their private conversation with the bot.
        tx.accounts.record_use(account.identity, account.conversation, Hints())
        if persona.platform is not Platform.WEB:
            # Admit their Slack workspace or Teams tenant to the community, as that of their organisation.
            tx.tenants.admit(persona.platform, persona.tenant, organisation_id, persona.organisation)
        if organisation_id is None:
            enrol(tx, member)
        else:
            _add_to_organisation(tx, member, organisation_id, persona.rank)
        if persona.office:
            tx.people.grant_role(member.id, persona.office)
        tx.log.append("demonstration", Key.MEMBER.of(member.id), {"member": member.id})


def _add_to_organisation(tx: Transaction, member: Member, organisation_id: int, rank: Rank | None) -> None:
    tx.people.set(member.id, organisation_id=organisation_id)
    if rank:
        tx.delegations.appoint(organisation_id, member.id, rank, None)


def find_member(tx: Transaction, persona: Persona) -> Member | None:
    """Returns the persona's member in the store; None if a visitor has erased them."""
    identity = tx.accounts.get(persona.session.identity)
    return tx.people.member(identity.member_id) if identity else None

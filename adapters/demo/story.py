"""Reads the demo's story from `story.txt`, and adds its fictional members to the store.

The story is a script of commands that these members (personas) type. Each paragraph is a *scene*: a time in
UTC, followed by one command per row. A row names one or more personas, and perhaps a channel:

    2026-03-30 09:00
    Mamadou, Chloé, Ingrid: join partnerships
    Ingrid in #global-meeting: follow global-meeting in en
"""

from __future__ import annotations

import secrets
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from importlib.resources import files

from adapters.chat.form_values import predict_untouched_value
from adapters.demo.cast import CAST, CHANNELS, Persona
from bot.domain.keys import Key
from bot.domain.people.people import Member, Platform
from bot.ports import Transaction
from bot.requests import Args, ConversationKey, Hints, Request, split_command
from bot.views import Form, View

STORY_START = datetime(2026, 3, 30, 9, tzinfo=UTC)
"""When the story begins: the groups are new, and a global meeting is three weeks away."""
VISITOR_ARRIVAL = datetime(2026, 9, 15, 8, tzinfo=UTC)
"""When the visitor arrives: the next global meeting is five weeks away."""


@dataclass(frozen=True, slots=True)
class StoryLine:
    """A command that a persona types, in their private chat unless it has a `channel`."""

    persona: Persona
    text: str
    channel: ConversationKey | None = None

    def build_request(self) -> Request:
        session = self.persona.session
        conversation = self.channel or session.conversation
        return Request(
            secrets.token_hex(8), session.identity, conversation, *split_command(self.text), is_addressed=True
        )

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


def read_scenes() -> Mapping[datetime, list[StoryLine]]:
    """Returns the lines of each scene by its time, in the order of the file."""
    scenes: dict[datetime, list[StoryLine]] = {}
    for paragraph in (files("adapters.demo") / "story.txt").read_text("utf-8").split("\n\n"):
        time, *rows = (row for row in paragraph.splitlines() if not row.startswith("#"))
        scenes[datetime.fromisoformat(f"{time}Z")] = [line for row in rows for line in _parse_row(row)]
    return scenes


def _parse_row(row: str) -> Iterator[StoryLine]:
    """Yields one line for each persona that the row names."""
    speakers, _, text = row.partition(": ")
    names, _, channel_id = speakers.partition(" in ")
    channel = {channel.id: channel for channel in CHANNELS}[channel_id] if channel_id else None
    for name in names.split(", "):
        yield StoryLine(next(persona for persona in CAST if persona.name.startswith(name)), text, channel)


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
        organisation_id = organisation_ids[persona.organisation]
        account = persona.session
        tx.people.set(member.id, organisation_id=organisation_id)
        tx.accounts.add(account.identity, member.id, Hints(persona.name, persona.language, persona.zone))
        # This stores their private conversation with the bot.
        tx.accounts.record_use(account.identity, account.conversation, Hints())
        if persona.platform is not Platform.WEB:
            # Admit their Slack workspace or Teams tenant to the community, as that of their organisation.
            tx.tenants.admit(persona.platform, persona.tenant, organisation_id, persona.organisation)
        if persona.rank:
            tx.delegations.appoint(organisation_id, member.id, persona.rank, None)
        if persona.office:
            tx.people.grant_role(member.id, persona.office)
        tx.log.append("demonstration", Key.MEMBER.of(member.id), {"member": member.id})


def find_member(tx: Transaction, persona: Persona) -> Member | None:
    """Returns the persona's member in the store; None if a visitor has erased them."""
    identity = tx.accounts.get(persona.session.identity)
    return tx.people.member(identity.member_id) if identity else None

"""Reads the story in `story.txt`, and adds its cast to the store."""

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

FOUNDED = datetime(2026, 3, 30, 9, tzinfo=UTC)
"""When the story begins: the groups are new, and a global meeting is three weeks away."""
PRESENT = datetime(2026, 9, 15, 8, tzinfo=UTC)
"""When the visitor arrives: the next global meeting is five weeks away."""


@dataclass(frozen=True, slots=True)
class Line:
    """A command that one of the cast types, in private unless it has a `channel`."""

    persona: Persona
    words: str
    channel: ConversationKey | None = None

    def build_request(self) -> Request:
        own = self.persona.session
        here = self.channel or own.conversation
        return Request(
            secrets.token_hex(8), own.identity, here, *split_command(self.words), is_addressed=True
        )

    def build_yes(self, question: View) -> Request:
        """The request that agrees to what Plenary has asked about this line."""
        request = self.build_request()
        if isinstance(question, Form):
            inputs = {field.name: predict_untouched_value(field) for field in question.inputs}
            return replace(
                request, command=question.command, args=Args.from_form(dict(question.args) | inputs)
            )
        yes = question.buttons[0]
        return replace(request, command=yes.command, args=Args.from_button(*yes.args))


def read_scenes() -> Mapping[datetime, list[Line]]:
    """What the cast types at each time, in order."""
    scenes: dict[datetime, list[Line]] = {}
    for paragraph in (files("adapters.demo") / "story.txt").read_text("utf-8").split("\n\n"):
        time, *rows = (row for row in paragraph.splitlines() if not row.startswith("#"))
        scenes[datetime.fromisoformat(f"{time}Z")] = [line for row in rows for line in _read_row(row)]
    return scenes


def _read_row(row: str) -> Iterator[Line]:
    speakers, _, words = row.partition(": ")
    names, _, place = speakers.partition(" in ")
    channel = {channel.id: channel for channel in CHANNELS}[place] if place else None
    for name in names.split(", "):
        yield Line(next(persona for persona in CAST if persona.name.startswith(name)), words, channel)


def register(tx: Transaction, organisations: Mapping[str, str], cast: Iterable[Persona]) -> None:
    """Adds the organisations, and the people with their accounts, ranks and offices."""
    votes = {kind.slug: kind.votes for kind in tx.community.kinds}
    ids = {name: tx.organisations.add(name, kind, votes[kind]).id for name, kind in organisations.items()}
    for persona in cast:
        member, home = tx.people.add(persona.name, persona.language, persona.zone), ids[persona.organisation]
        account = persona.session
        tx.people.set(member.id, organisation_id=home)
        tx.accounts.add(account.identity, member.id, Hints(persona.name, persona.language, persona.zone))
        tx.accounts.record_use(account.identity, account.conversation, Hints())
        if persona.platform is not Platform.WEB:
            tx.tenants.admit(persona.platform, persona.tenant, home, persona.organisation)
        if persona.rank:
            tx.delegations.appoint(home, member.id, persona.rank, None)
        if persona.office:
            tx.people.grant_role(member.id, persona.office)
        tx.log.append("demonstration", Key.MEMBER.of(member.id), {"member": member.id})


def find_member(tx: Transaction, persona: Persona) -> Member | None:
    """The member that a persona is, unless a visitor has erased them."""
    identity = tx.accounts.get(persona.session.identity)
    return tx.people.member(identity.member_id) if identity else None

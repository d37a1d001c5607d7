"""A community with one of each thing, whose people type slash commands in the channel of Training."""

from dataclasses import dataclass
from pathlib import Path
from unittest.mock import patch
from uuid import uuid4

from bot.args import split_command
from bot.domain.groups.groups import Role
from bot.domain.people.people import IdentityKey, Platform
from bot.requests import ConversationKey, Reply, Request
from bot.service import dispatch
from bot.sources import Sent
from tests.rigs.office import Office, as_form, read_untouched

CHANNEL = "C1"


@dataclass(frozen=True, slots=True)
class Typed:
    command: str
    """the command that the line has reached; empty if the parser has answered"""
    reply: Reply

    @property
    def has_acted(self) -> bool:
        return self.reply.is_saved or self.reply.posted

    @property
    def fields(self) -> dict[str, str]:
        return {name: value for name, value in read_untouched(as_form(self.reply.view)).items() if value}


def prepare_team(folder: Path) -> Office:
    """Tuesday, 1 September 2026. Sam is the secretary, Lea leads Training, and Mia is in it."""
    office = Office(folder)
    office.add_voting_lead("Lea")
    office.member("Mia")
    office.member("Sam", "secretary")
    for name in ("Mia", "Sam"):
        office.joins(name, Role.REPRESENTATIVE)
    office.joins("Mia", Role.REPRESENTATIVE, group="procurement")
    office.does("Sam", "meeting new “Autumn meeting” date 2026-10-27")
    office.does("Sam", "item “Customs delays”")
    office.does("Sam", "action “Share the list” “Mia” 2026-10-01")
    office.does("Sam", "call-election sag ngo until 2026-10-01")
    office.does("Lea", "call training 2026-09-03 15:00")
    office.open_motion("Lea", "training “Adopt the plan?”")
    office.chats("Lea", "follow training", CHANNEL)
    office.chats("Sam", "me", CHANNEL)
    office.chats("Mia", "update training: The course is confirmed", CHANNEL)
    office.chats("Mia", "poll Tea? Green, Black", CHANNEL)
    return office


def slash(office: Office, name: str, text: str) -> Typed:
    sender = IdentityKey(Platform.SLACK, "T1", name)
    here = ConversationKey(Platform.SLACK, "T1", CHANNEL, personal=False)
    with patch.object(dispatch, "execute", wraps=dispatch.execute) as execute:
        reply = office.replies(
            Request(uuid4().hex, sender, here, *split_command(text), source=Sent(is_addressed=True))
        )
    assert reply.view.title != "Something went wrong", text
    return Typed(execute.call_args.args[1].command.name if execute.called else "", reply)

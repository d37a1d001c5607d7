"""Notes the messages that Plenary sends, and makes some of its calls fail."""

from dataclasses import dataclass, field
from datetime import datetime
from itertools import groupby
from typing import TYPE_CHECKING, Any

from bot.domain.people.people import Platform
from bot.ports import Address, Messenger, Missing, Uncertain
from bot.ports.messenger import EMAIL_CONNECTION
from bot.views import Button, Card, Divider, Element
from tests.crowd.mishaps import RETENTION, Mishaps
from tests.crowd.screens import read_view

if TYPE_CHECKING:
    from tests.crowd.world import World


@dataclass(frozen=True)
class Edit:
    at: datetime
    causes: int
    """how many requests and logged events there had been by then"""
    parts: tuple[int, ...]
    """the positions of the changed cards in a message that bundles several"""


def list_changed_parts(old: Card, new: Card) -> tuple[int, ...]:
    """Dividers separate the parts. An edit that changes none of them, or their number, counts for all."""

    def split(card: Card) -> list[list[Element]]:
        groups = groupby(card.body, key=lambda element: isinstance(element, Divider))
        return [list(elements) for is_divider, elements in groups if not is_divider] or [[]]

    before, after = split(old), split(new)
    everything = tuple(range(len(after)))
    if len(before) != len(after):
        return everything
    return tuple(index for index in everything if before[index] != after[index]) or everything


@dataclass
class Message:
    """A message that Plenary has sent by itself, with the card that it shows now."""

    at: datetime
    address: Address
    reference: str
    mark: str
    card: Card
    text: str
    edits: list[Edit] = field(default_factory=list)
    old_buttons: list[Button] = field(default_factory=list)
    """those that it had before its edits"""
    is_deleted: bool = False

    def is_gone(self, now: datetime) -> bool:
        has_expired = self.address.connection[0] is Platform.SLACK and now - self.at > RETENTION
        return self.is_deleted or has_expired

    @property
    def changed_at(self) -> datetime:
        return self.edits[-1].at if self.edits else self.at

    @property
    def is_mail(self) -> bool:
        return self.address.connection == EMAIL_CONNECTION


class Tap:
    """A messenger that notes what the real one has delivered."""

    def __init__(self, world: World, messenger: Messenger, mishaps: Mishaps) -> None:
        self._mishaps = mishaps
        self._world = world
        self._messenger = messenger

    async def post(self, address: Address, card: Card, mark: str, *, repeat: bool) -> str:
        self._mishaps.fail_sometimes("post")
        reference = await self._messenger.post(address, card, mark, repeat=repeat)
        self._world.messages[reference] = Message(
            self._world.now, address, reference, mark, card, read_view(card)
        )
        # Where Plenary cannot search, a lost answer leads to a second copy, which tests/faults checks.
        if self._mishaps.strikes("answer") and await self._messenger.find(address, mark):
            raise Uncertain("no answer in time")
        return reference

    async def edit(self, address: Address, reference: str, card: Card) -> None:
        self._mishaps.fail_sometimes("edit")
        message = self._world.messages.get(reference)
        if message and message.is_gone(self._world.now):
            raise Missing("message_not_found")
        await self._messenger.edit(address, reference, card)
        if message is None:  # an answer, which the adapter has posted itself
            return
        ((events,),) = self._world.query("SELECT count(*) FROM events")
        causes = len(self._world.exchanges) + events
        message.edits.append(Edit(self._world.now, causes, list_changed_parts(message.card, card)))
        message.old_buttons += message.card.buttons
        message.card = card
        message.text = read_view(card)

    async def find(self, address: Address, mark: str) -> str | None:
        self._mishaps.fail_sometimes("find")
        reference = await self._messenger.find(address, mark)
        message = self._world.messages.get(reference)
        return "" if message and message.is_gone(self._world.now) else reference

    async def find_entrance(self, address: Address) -> Any:
        self._mishaps.fail_sometimes("roster")
        return await self._messenger.find_entrance(address)

    async def list_members(self, address: Address, cursor: str) -> Any:
        self._mishaps.fail_sometimes("roster")
        return await self._messenger.list_members(address, cursor)

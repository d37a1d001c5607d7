"""The crowd in the stand-in of Slack. It reads Block Kit."""

import asyncio
import html
import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial
from unittest.mock import patch
from zlib import crc32
from zoneinfo import ZoneInfo

from aiohttp import ClientSession

from adapters.chat.changes import PlatformChanges
from adapters.slack import SlackConnection
from adapters.slack.app import SlackApp
from bot.domain.people.people import Platform
from bot.views import Style
from tests.crowd.browser import Browser
from tests.crowd.chat import OTHER_WORKSPACE, TENANTS
from tests.crowd.screens import CHANNELS, Box, Kind, Look, Offer, Person, Screen
from tests.crowd.world import World
from tests.rigs.office import WORDS
from tests.rigs.request_limits import allow_all
from tests.rigs.waiting import PATIENCE
from tests.standins.slack import Client, Delivery, FakeSlack, Message, View, text_of
from tests.standins.slack.blocks import interactive, list_pressable
from tests.standins.slack.client import BOTH_EVENTS
from tests.standins.slack.filling import Impossible, state_of
from tests.standins.slack.reading import name_of
from tests.standins.slack.shapes import Json

FILE = {"id": "F0PLAN", "name": "plan.pdf", "permalink": "https://files.example.org/F0PLAN/plan.pdf"}
_MENTION_EVENTS = (BOTH_EVENTS, BOTH_EVENTS[::-1], ("message",), ("app_mention",))
_STYLES = {"primary": Style.PRIMARY, "danger": Style.DANGER, "overflow": Style.MUTED}
_KINDS: dict[str, Kind] = {
    "rich_text_input": "text", "users_select": "person", "datepicker": "day", "timepicker": "hour",
    "datetimepicker": "moment", "static_select": "one", "radio_buttons": "one", "number_input": "one",
    "multi_static_select": "several", "checkboxes": "several",
}  # fmt: skip


class SlackChat:
    platform = Platform.SLACK
    url = ""

    def __init__(self, world: World, browser: Browser, fake: FakeSlack, session: ClientSession) -> None:
        self._world, self._browser, self._fake = world, browser, fake
        self._written: dict[Person, Message] = {}
        self.violations = fake.world.violations
        fake.world.budgets.take = lambda *_: 0  # no time passes while an answer waits for a limit
        connections = []
        for team in (TENANTS["slack"], OTHER_WORKSPACE):
            fake.add_workspace(team, f"xoxb-{team}")
            for channel in CHANNELS:
                is_private = channel == CHANNELS[-1]
                fake.add_channel(team, _name_channel(team, channel), channel, (), private=is_private)
            ours = SlackConnection(team, fake.app.id, fake.signing_secret, f"xoxb-{team}")
            connections.append(replace(ours, api_url=fake.api_url))
        changes = PlatformChanges(world.store, self.platform)
        self.app = SlackApp(
            connections, world.dispatch, lambda: world.now, WORDS, session, allow_all(), changes=changes
        )

    def add(self, person: Person) -> None:
        person.user = f"U{len(self._fake.world.workspaces[person.tenant].users)}{person.tenant}"
        locale = {"en": "en-GB", "fr": "fr-FR", "es": "es-ES"}[person.language]
        self._fake.add_user(person.tenant, person.user, person.name, person.mail, person.zone, locale)

    def enter(self, person: Person, channel: str) -> None:
        self._act(person, lambda client: client.joins(person.user, _name_channel(person.tenant, channel)))

    def invite(self, person: Person, channel: str) -> Screen:
        here = _name_channel(person.tenant, channel)
        return self._act(person, lambda client: client.invite_bot(person.user, here))

    def close_account(self, person: Person) -> None:
        self._act(person, lambda client: client.set_deactivated(person.user))

    def rename(self, person: Person, name: str) -> None:
        self._fake.world.workspaces[person.tenant].users[person.user].name = name

    def command(self, person: Person, line: str, channel: str) -> Screen:
        here = _name_channel(person.tenant, channel) if channel else None
        return self._act(person, lambda client: client.command(person.user, "/wg", line, channel=here))

    def write(self, person: Person, line: str, channel: str) -> Screen:
        world = self._fake.world
        private = world.dm(world.workspaces[person.tenant], person.user)
        return self._talk(
            person, _name_channel(person.tenant, channel) if channel else private.id, None, line
        )

    def _talk(self, person: Person, channel: str, thread: Message | None, line: str) -> Screen:
        """Some messages have a file. Of a mention's two events, Slack may drop either."""
        chance = crc32(line.encode())
        has_file = len(line) % 4 == 0 and (thread or line.startswith(("update ", "@Plenary update ")))
        events = _choose_events(line) if "@Plenary" in line and channel.startswith("C") else BOTH_EVENTS

        def drop_files(payload: Json) -> None:
            if payload["event"]["type"] == "app_mention" and len(events) == 2 and chance % 3 == 0:
                payload["event"].pop("files", None)

        def talk(client: Client) -> Delivery:
            self._written[person], delivery = client.talk(
                person.user, channel, self._escape(person, line), thread=thread,
                files=[FILE] if has_file else [], events=events, alter=drop_files,
            )  # fmt: skip
            return delivery

        return self._act(person, talk)

    def _escape(self, person: Person, line: str) -> str:
        bot = self._fake.world.workspaces[person.tenant].bot_user
        return html.escape(line, quote=False).replace("@Plenary", f"<@{bot}>")

    def use_menu(self, person: Person, line: str, channel: str, choice: int) -> Screen:
        self.write(person, line, channel)
        message, shortcut = self._written[person], ("put_to_vote", "post_as_update")[choice % 2]
        return self._act(person, lambda client: client.shortcut(person.user, message, shortcut))

    def rewrite(self, person: Person, line: str | None) -> Screen:
        message = self._written.get(person)
        if message is None or message.deleted:
            return Screen()
        if line is None:
            return self._act(person, lambda client: client.erase(message))
        text = self._escape(person, f"@Plenary {line}" if "<@" in message.text else line)
        is_mention = "<@" in text and message.channel.startswith("C")
        events = _choose_events(line) if is_mention else BOTH_EVENTS
        return self._act(person, lambda client: client.rewrite(message, text, events=events))

    def _act(self, person: Person, send: Callable[[Client], Delivery], modal: View | None = None) -> Screen:
        """Closes the modals in front of this one, acts, and reads the newest answer."""
        world = self._fake.world
        modals, before = world.stack(person.tenant, person.user), len(world.shown)
        del modals[modals.index(modal) + 1 if modal else 0 :]
        delivery = self._world.wait(asyncio.to_thread(send, self._fake.client(person.tenant, self.url)))
        self._world.wait(self.app.handlers.close(PATIENCE))
        if not delivery.ok:
            self.violations.append(f"Slack gets status {delivery.status}: {delivery.problem}{delivery.text}")
        if modals:
            return self._read(person, modals[-1])
        new = [one for one in reversed(world.shown[before:]) if one.ts]
        for shown in sorted(new, key=lambda one: one.kind == "edit"):  # an edit may only close a question
            message = world._by_ts[shown.team, shown.where, shown.ts]
            if message.author != person.user and not message.deleted:
                return self._read(person, message)
        return Screen()

    def _press(self, person: Person, shown: Message | View, value: str, _: Mapping[str, str]) -> Screen:
        modal = shown if isinstance(shown, View) else None
        is_there = modal in self._fake.modals(person.tenant, person.user) if modal else not shown.deleted
        for block, element in interactive(shown.blocks) if is_there else ():
            if any(one.get("value") == value for one in element.get("options", [element])):
                # The stand-in would search by label, which several menus may have.
                with patch("tests.standins.slack.client.find", return_value=(block, element)):
                    return self._act(person, lambda client: client.press(person.user, shown, value), modal)
        return Screen()

    def _submit(self, person: Person, modal: View, content: Json, touched: Mapping[str, str]) -> Screen:
        if modal.content is not content or modal not in self._fake.modals(person.tenant, person.user):
            return Screen()
        users = {one.name: one.id for one in self._fake.world.workspaces[person.tenant].users.values()}
        kinds = {box.name: box.kind for box in _list_boxes(modal)}
        values: Json = {}
        for name, text in touched.items():
            if kinds[name] == "several":
                values[name] = text.split(",") if text else []
            elif kinds[name] == "moment":
                values[name] = int(
                    datetime.fromisoformat(text).replace(tzinfo=ZoneInfo(person.zone)).timestamp()
                )
            elif kinds[name] == "person":  # strangers are named in words
                values |= {name: users[text]} if text in users else {name.removesuffix(".picked"): text}
            else:
                values[name] = text
        try:
            return self._act(person, lambda client: client.submit(person.user, values), modal)
        except Impossible:
            return Screen()

    def look_up(self, person: Person, reference: str) -> Screen:
        message = self._fake.world.find_message(person.tenant, *reference.split(":"))
        return self._read(person, message) if message else Screen()

    def list_shared(self, person: Person, channels: Sequence[str]) -> Sequence[Look]:
        places = (self._fake.messages(person.tenant, _name_channel(person.tenant, one)) for one in channels)
        bot = self._fake.world.workspaces[person.tenant].bot_user
        ours = (message for messages in places for message in messages if message.author == bot)
        return [partial(self._read, person, one) for one in sorted(ours, key=lambda one: one.ts)]

    def _read(self, person: Person, shown: Message | View) -> Screen:
        text, content = self._fake.text_of(shown), shown.content
        offers = [*filter(None, self._list_offers(person, shown))]
        if isinstance(shown, Message):
            # Some cards have their title only in the notification.
            title = " ".join(html.unescape(shown.text.partition("\n")[0]).split())
            text = text if text.startswith(title) else f"{title}\n{text}"
            if shown.ephemeral_to:
                return Screen(text, offers)
            root = self._fake.world.find_message(
                shown.team, shown.channel, content.get("thread_ts", shown.ts)
            )
            is_shared = bool(shown.metadata) or shown.channel.startswith("C")
            return Screen(text, offers, is_shared, answer=partial(self._talk, person, shown.channel, root))
        if (title := content["title"]["text"]) == "Plenary" or title.endswith("…"):
            text = text.partition("\n")[2]  # the whole title follows
        if "submit" in content:
            take = partial(self._submit, person, shown, content)
            command, boxes = json.loads(content["private_metadata"])["command"], tuple(_list_boxes(shown))
            offers.insert(0, Offer(content["submit"]["text"], take, command, (), Style.PRIMARY, boxes))
        return Screen("\n".join((text, *shown.errors.values())), offers)

    def _list_offers(self, person: Person, shown: Message | View) -> Iterator[Offer | None]:
        for element in list_pressable(shown.blocks):
            style = _STYLES.get(element.get("style", element["type"]), Style.NORMAL)
            for one in element.get("options", [element]):
                if "url" in one:
                    yield self._browser.offer_link(person, one["text"]["text"], one["url"], style)
                else:
                    command, *args = json.loads(one["value"])
                    take = partial(self._press, person, shown, one["value"])
                    yield Offer(name_of(one), take, command, tuple(args), style)
        for link in _list_links([block for block in shown.blocks if block["type"] != "input"]):
            yield self._browser.offer_link(person, link.get("text", link["url"]), link["url"])


def _choose_events(line: str) -> Sequence[str]:
    return _MENTION_EVENTS[crc32(line.encode()) // 8 % len(_MENTION_EVENTS)]


def _name_channel(team: str, channel: str) -> str:
    return f"C{channel.upper()}{team}"


def _list_links(part: Json | list[Json]) -> Iterator[Json]:
    if isinstance(part, dict) and part["type"] == "link":
        yield part
    for inner in part if isinstance(part, list) else part.get("elements") or part.get("rows", ()):
        yield from _list_links(inner)


def _list_boxes(modal: View) -> Iterator[Box]:
    state = state_of(modal.blocks, {}, modal.state)
    for block in (one for one in modal.blocks if one["type"] == "input"):
        element = block["element"]
        name, kind = (
            element["action_id"],
            _KINDS.get(element["type"], "text" if "multiline" in element else "line"),
        )
        groups = element.get("option_groups", [element])
        options = [option["value"] for group in groups for option in group.get("options", ())]
        options += map(str, range(int(element.get("min_value", 1)), int(element.get("max_value", 0)) + 1))
        (value,) = (value for key, value in state[block["block_id"]][name].items() if key != "type")
        if value and element["type"] == "rich_text_input":
            value = text_of([value])
        elif value and isinstance(value, dict | list):
            value = ",".join(option["value"] for option in (value if kind == "several" else [value]))
        yield Box(name, kind, str(value or ""), tuple(options), block["optional"])

"""The crowd in the stand-in of Teams. It reads Adaptive Cards."""

import asyncio
import json
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any
from uuid import NAMESPACE_DNS, uuid5

from aiohttp import ClientSession

import adapters.teams.botframework  # noqa: F401 - the adapter would load it in the middle of a move
from adapters.chat.changes import PlatformChanges
from adapters.teams.app import TeamsApp
from adapters.teams.button_data import parse_button
from bot.domain.people.people import IdentityKey, Platform
from bot.people.closed_accounts import record_account_status
from bot.placements import Replaces
from bot.views import Style
from tests.adapters.teams.rig import connection
from tests.crowd.browser import Browser
from tests.crowd.screens import CHANNELS, Box, Kind, Look, Offer, Person, Screen
from tests.crowd.world import World
from tests.rigs.office import WORDS
from tests.rigs.request_limits import allow_all
from tests.rigs.waiting import PATIENCE
from tests.standins.teams import Answer, Client, Dialog, FakeTeams, Message, User, pressable, text_of
from tests.standins.teams.markdown import read_on_desktop
from tests.standins.teams.messages import cards_of
from tests.standins.teams.people import Json
from tests.standins.teams.reading import Button, _parts, filled
from tests.standins.teams.shapes import write_body

FILE = {"contentType": "reference", "name": "plan.pdf", "contentUrl": "https://files.example.org/plan.pdf"}
_LINK = re.compile(r"\[((?:\\.|[^][\\])*)\]\((http[^)]*)\)")
_STYLES = {"positive": Style.PRIMARY, "destructive": Style.DANGER, "secondary": Style.MUTED}
_KINDS: dict[str, Kind] = {"Input.Date": "day", "Input.Time": "hour", "Input.Text": "line"}


class TeamsChat:
    """Everybody is in one team, and reads only the channels that they have entered."""

    platform = Platform.TEAMS
    url = ""

    def __init__(self, world: World, browser: Browser, fake: FakeTeams, session: ClientSession) -> None:
        self._world, self._browser, self._fake = world, browser, fake
        self._users: dict[Person, User] = {}
        self._written: dict[Person, Answer] = {}
        self._dialogs: dict[Person, Dialog] = {}
        self._sent: set[Message] = set()
        self.violations = fake.violations
        fake.throttle.reads = fake.throttle.writes = fake.throttle.tenant = {}
        self._team = team = fake.add_team(fake.tenant, "Community")
        self._channels = {CHANNELS[0]: team.general} | {
            one: fake.add_channel(team, one) for one in CHANNELS[1:]
        }
        fake.directory.install(fake.app, team)
        fake.directory.consent(fake.app, team)
        changes = PlatformChanges(world.store, self.platform)
        self.app = TeamsApp(
            [connection(fake)],
            world.dispatch,
            lambda: world.now,
            WORDS,
            session,
            allow_all(),
            changes=changes,
        )

    @property
    def _client(self) -> Client:
        return self._fake.client(self.url)

    def add(self, person: Person) -> None:
        person.user = str(uuid5(NAMESPACE_DNS, f"{person.name} {len(self._users)}"))
        locale = {"en": "en-GB", "fr": "fr-FR", "es": "es-ES"}[person.language]
        user = User(person.tenant, person.name, person.user, person.mail, person.tenant, locale, person.zone)
        self._users[person] = self._fake.directory.add_user(user)

    def enter(self, person: Person, channel: str) -> None:
        if self._users[person] not in self._team.members:
            self._send(person, self._client.joins, self._team)

    def invite(self, person: Person, channel: str) -> Screen:
        return self._act(person, lambda user: self._client.install(self._channels[channel], user)[-1])

    def close_account(self, person: Person) -> None:
        self._send(person, self._client.leaves, self._team)
        self._fake.directory.delete_user(self._users[person])
        account = IdentityKey(self.platform, person.tenant, person.user)
        self._world.do(
            partial(record_account_status, key=account, is_closed=True)
        )  # the crowd has no daily check

    def command(self, person: Person, line: str, channel: str) -> Screen:
        return self.write(person, f"@Plenary {line}" if channel else f"/wg {line}", channel)

    def write(self, person: Person, line: str, channel: str, under: Message | None = None) -> Screen:
        """Some answers in threads have a file. In private, people answer by quoting."""
        client, body = self._client, self._write_body(line)
        body["attachments"] += [FILE] if under and len(line) % 4 == 0 else []
        if not (
            channel
            or person.only_channel
            or self._fake.directory.is_installed(self._fake.app, self._users[person])
        ):
            self._send(person, lambda user: client.install(user)[-1])
        if under and not channel:
            body["text"] = f'<quoted messageId="{under.id}"/>{body["text"]}'

        def write(user: User) -> Answer:
            if channel:
                say = client.mention if "@Plenary" in line else client.talk
                self._written[person] = say(user, self._channels[channel], line, thread=under, activity=body)
            else:
                self._written[person] = client.message(user, line, activity=body)
            return self._written[person]

        return self._act(person, write)

    def use_menu(self, person: Person, line: str, channel: str, choice: int) -> Screen:
        """A person who searches takes the first vote, and sends it to the channel."""
        client, here = self._client, self._channels[channel]
        if choice % 5 == 0:
            found = self._send(
                person, client.search, here, "" if choice % 2 else line.rsplit(maxsplit=1)[-1].strip(".?")
            )
            if "attachments" not in found.json["composeExtension"]:
                return Screen(found.json["composeExtension"]["text"])
            return self._look(person, client.paste(self._users[person], here, found))
        self.write(person, line, channel)
        message = self._fake.log._messages[self._written[person].activity["id"]]
        return self._act(person, client.open_action, message, ("putvote", "postupdate")[choice % 2])

    def rewrite(self, person: Person, line: str | None) -> Screen:
        if (typed := self._written.get(person)) is None:
            return Screen()
        if line is None:
            del self._written[person]
            return self._act(person, lambda _: self._client.erase(typed))
        body = self._write_body(f"@Plenary {line}" if "<at>" in typed.activity["text"] else line)
        return self._act(person, lambda _: self._client.edit(typed, line, activity=body))

    def _write_body(self, line: str) -> Json:
        return write_body(line, {"Plenary": self._fake.app.mri})

    def _send(self, person: Person, send: Callable[..., Any], *args: object) -> Any:
        outcome = self._world.wait(asyncio.to_thread(send, self._users[person], *args))
        self._world.wait(self.app._handlers.replies.close(PATIENCE))
        answer = outcome.answer if isinstance(outcome, Dialog) else outcome
        if not answer.accepted:
            self.violations.append(f"Teams gets status {answer.status}: {answer.body.decode()}")
        return outcome

    def _act(self, person: Person, send: Callable[..., Answer | Dialog], *args: Any) -> Screen:
        """Acts, and reads the answer: in a dialog, in the pressed message, or in another message."""
        user, before = self._users[person], {message: message.activity for message in self._fake.log.all()}
        self._dialogs.pop(person, None)
        outcome = self._send(person, send, *args)
        if isinstance(outcome, Dialog) and outcome.is_open:
            self._dialogs[person] = outcome
            return self._read_card(person, outcome, outcome.card)
        if isinstance(outcome, Answer) and outcome.card:
            return self._read_returned(person, args[0])
        ours = [
            one for one in self._fake.log.all() if one.by == self._fake.app and one.only_for in (None, user)
        ]
        answers = [one for one in ours if one not in before]
        answers += [one for one in ours if before.get(one, one.activity) is not one.activity]
        toast = outcome.text if isinstance(outcome, Dialog) else outcome.toast
        return self._read(person, answers[0]) if answers else Screen(toast or "")

    def _press(
        self, person: Person, shown: Message | Dialog, action: Json, chosen: Json, touched: Mapping[str, str]
    ) -> Screen:
        client, user = self._client, self._users[person]
        if isinstance(shown, Dialog):
            buttons = pressable(shown.card) if self._dialogs.get(person) is shown else []
        else:
            buttons = pressable(shown.seen_by(user))
        alike = (at for at, one in enumerate(buttons) if _read_meaning(one.action) == _read_meaning(action))
        if (at := next(alike, None)) is None:
            return Screen()
        users = {one.name: one.aad_id for one in self._team.members}
        inputs = dict(chosen)
        for name, text in touched.items():
            words = name.removesuffix(".picked.person")  # strangers are named in words
            inputs |= {name: users[text]} if words != name and text in users else {words: text}
        try:
            filled(buttons[at], inputs)
        except ValueError:
            return Screen()
        if isinstance(shown, Dialog):
            is_extension = shown.answer.activity["name"].startswith("composeExtension")
            submit = client.submit_action if is_extension else client.submit_dialog
            return self._act(person, partial(submit, which=at), shown, inputs)
        if "msteams" in action["data"]:
            return self._act(person, client.fetch_dialog, shown, at)
        return self._act(person, client.press if "verb" in action else client.submit, shown, at, inputs)

    def look_up(self, person: Person, reference: str) -> Screen:
        message = self._fake.log._messages[json.loads(reference)[1]]
        self._sent.add(message)
        return self._look(person, message)

    def list_shared(self, person: Person, channels: Sequence[str]) -> Sequence[Look]:
        places = [self._channels[name] for name in channels]
        shared = (one for one in self._fake.log.all() if one.place.channel in places and not one.only_for)
        return [partial(self._look, person, one) for one in shared if cards_of(one.activity)]

    def _look(self, person: Person, message: Message) -> Screen:
        """Teams forgets the answers to earlier presses, and asks for the reader's own view."""
        user = self._users[person]
        message.reload(user)
        mri = user.mri(self._fake.app)
        if "refresh" in message.card and mri in message.card["refresh"].get("userIds", [mri]):
            self._send(person, self._client.refresh, message)
        return self._read(person, message)

    def _read(self, person: Person, message: Message) -> Screen:
        (card,) = cards_of(message.seen_by(self._users[person]))
        channel = next((name for name, one in self._channels.items() if one == message.place.channel), "")
        is_shared = card is message.card and (message in self._sent or bool(channel and not message.only_for))
        answer = partial(self.write, person, channel=channel, under=message)
        return replace(self._read_card(person, message, card), is_shared=is_shared, answer=answer)

    def _read_returned(self, person: Person, message: Message) -> Screen:
        """Teams shows a returned card to one person, also if it is the channel's new card for everybody."""
        screen = self._read(person, message)
        reply = self._world.exchanges[-1].reply
        is_in_channel = message.place.channel in self._channels.values()
        keeps_channel_card = is_in_channel and reply.pressed_card is not None
        is_channel_card = keeps_channel_card or (reply.public and isinstance(reply.placement, Replaces))
        return replace(screen, is_shared=screen.is_shared or is_channel_card)

    def _read_card(self, person: Person, shown: Message | Dialog, card: Json) -> Screen:
        text, title = text_of(card), card["fallbackText"].partition("\n")[0]
        offers = [offer for button in pressable(card) for offer in self._list_offers(person, shown, button)]
        for part in _parts(card):
            for label, url in _LINK.findall(part["text"]) if part.get("type") == "TextBlock" else ():
                offers.append(self._browser.offer_link(person, read_on_desktop(label), url))
        offers = sorted(filter(None, offers), key=lambda offer: not offer.boxes)
        return Screen(text if text.startswith(title) else f"{title}\n{text}", offers)

    def _list_offers(self, person: Person, shown: Message | Dialog, button: Button) -> Iterator[Offer | None]:
        action, data = button.action, button.action.get("data", {})
        style = _STYLES.get(action.get("style") or action.get("mode"), Style.NORMAL)
        press = partial(self._press, person, shown, action)
        if "url" in action:
            yield self._browser.offer_link(person, action["title"], action["url"], style)
        elif "menu" in data:
            (menu,) = (one for one in button.inputs if one["id"] == data["menu"])
            for choice in menu["choices"]:
                take = partial(press, {menu["id"]: choice["value"]})
                command, args = parse_button({**data, menu["id"]: choice["value"]})
                yield Offer(choice["title"], take, command, args.tokens)
        else:
            boxes = tuple(map(_read_box, button.inputs)) if "fields" in data else ()
            args = tuple(data.get("args", ()))
            yield Offer(button.name, partial(press, {}), data["command"], args, style, boxes)


def _read_meaning(action: Json) -> list[object]:
    """What makes a button the same in another version of its card."""
    data = action.get("data", {})
    return [action["type"], *(data.get(key) for key in ("command", "args", "fields", "menu", "choices"))]


def _read_box(item: Json) -> Box:
    options = [choice["value"] for choice in item.get("choices", ())]
    options += map(str, range(item["min"], item["max"] + 1) if item["type"] == "Input.Number" else ())
    marks: dict[str, Kind] = {"isMultiline": "text", "isMultiSelect": "several", "choices.data": "person"}
    kind = next((kind for mark, kind in marks.items() if item.get(mark)), _KINDS.get(item["type"], "one"))
    return Box(item["id"], kind, str(item.get("value", "")), tuple(options), not item.get("isRequired"))

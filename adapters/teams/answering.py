"""Dispatches the requests of activities and prepares the answers."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from adapters.chat.asgi import Answer, Refused
from adapters.chat.errands import PASSING, Errands, finish, is_late, send
from adapters.chat.limits import Profiles
from adapters.chat.platform import Changes
from adapters.teams import said
from adapters.teams.activity import (
    LONGEST_ID,
    ONCE,
    VERB,
    Arrival,
    as_object,
    as_text,
    list_written,
    parse_button,
)
from adapters.teams.messenger import TeamsMessenger
from adapters.teams.reference import PERSONAL, Reference
from adapters.teams.render import CONTENT_TYPE, render_view, summarise_view
from adapters.teams.rich_text import read_activity_text
from adapters.teams.writing import Block, Reader
from bot.commands.shaping import offer_as_update
from bot.phrases import Speech, Speeches, marked
from bot.ports import Gone, Undelivered
from bot.requests import Args, Hints, Reply, Request, Written, split_command
from bot.sending.latest import Latest
from bot.service.answers import answer_busy, ask_to_wait, quote_written
from bot.service.dispatch import Busy, Dispatch, NotForUs
from bot.views import Card, Language, View

MOST_WELCOMES = 10_000  # conversations that have got a welcome message
MOST_HEARD = 10_000  # messages whose text we remember, because people may edit them
ONE_INSTALLATION = timedelta(minutes=10)
"""All events of one installation arrive within this time."""

BALLOT = "vote"
"""The command of the buttons that cast a ballot."""
RECEIPTS_AT_ONCE = 3
"""Teams allows a tenant 30 calls per second. If a hall's receipts all went at once, most would be refused."""

WAITS = 6.0
"""Seconds after which somebody who pressed a button is asked to wait. Teams gives up after ten to fifteen."""

ANSWERED = marked("I answered you privately.")
CANNOT_WRITE = marked("I cannot write to you privately yet. Add me to your chats, then ask again.")
CANNOT_SHOW = marked("I got this. To see my answers, add me to your chats.")

log = logging.getLogger("plenary.teams")


class Answering:
    """Dispatches requests and prepares the answers. `messengers` are by app id."""

    def __init__(
        self,
        dispatch: Dispatch,
        now: Callable[[], datetime],
        speeches: Speeches,
        messengers: Mapping[str, TeamsMessenger],
        profiles: Profiles,
        changes: Changes | None = None,
    ) -> None:
        self._dispatch = dispatch
        self._now = now
        self._speeches = speeches
        self._messengers = messengers
        self._profiles = profiles
        self._changes = changes
        self._welcomed = Latest[str, datetime](MOST_WELCOMES)
        self._heard = Latest[str, str](MOST_HEARD)
        self._answers = Latest[str, str](MOST_HEARD)
        self._late = Errands(at_once=10_000, most=10_000)
        self._receipts = Errands(RECEIPTS_AT_ONCE, most=10_000)

    async def recognise(self, arrival: Arrival) -> Arrival:
        """The arrival with its sender's own tenant, which a shared channel's roster names."""
        if arrival.thread.kind == PERSONAL:
            return arrival
        home = await self.messenger(arrival).find_home(arrival.thread, arrival.identity.user)
        return replace(arrival, identity=replace(arrival.identity, tenant=home)) if home else arrival

    async def press(self, arrival: Arrival, data: object) -> Reply:
        """Returns the reply to a button, a form or a refresh. Only a refresh may raise `NotForUs`."""
        command, args = parse_button(data)
        clicked_at = None if args.fields else arrival.clicked_at(self._now())
        form = as_text(as_object(data).get(ONCE)) if args.fields else ""
        reply = await self._dispatch(arrival.request(command, args, clicked_at=clicked_at, form=form))
        if not reply.refused:
            return reply
        return quote_written(reply, list_written(data), self.speech(arrival))  # it replaces the form

    async def offer_update(self, arrival: Arrival, written: Written) -> Reply:
        """Returns the preview of a message as an update."""
        return await self._dispatch(offer_as_update(arrival.request("", Args()), written))

    async def answer_typed(self, arrival: Arrival) -> Reply | None:
        """Returns the reply to a text; None if it is not for us, or if an edit has not changed it."""
        words, before = said.fingerprint(arrival), self._heard.get(arrival.id)
        if arrival.is_edit and words == before:
            return None
        # If a message was for us, its new version is too.
        request = await self._make_request(
            arrival, words, overheard=not arrival.is_addressed and before is None
        )
        try:
            reply = await self._dispatch(request)
        except NotForUs:
            return None
        self._heard[arrival.id] = words
        return reply

    async def _make_request(self, arrival: Arrival, words: str, *, overheard: bool) -> Request:
        """A changed text is a new request. For messages that may not be for us, we look nobody up."""
        known, hints = {}, arrival.hints
        if not overheard:
            known = await self.messenger(arrival).members(arrival.thread, said.list_unnamed(arrival))
            hints = await self._hints(arrival)
        line = said.typed_text(arrival, known)
        request = arrival.request(*split_command(line))
        return replace(
            request,
            id=f"{request.id}/{words}",
            hints=hints,
            answers=said.answered_message(arrival),
            message=said.message_reference(arrival),
            unasked=overheard,
            written=read_activity_text(arrival.raw, line),
            origin=request.id,
            is_edit=arrival.is_edit,
        )

    async def note_deletion(self, arrival: Arrival) -> None:
        """Handles a deleted message, which may have been a comment."""
        gone = replace(arrival.request("", Args()), message=said.message_reference(arrival), unasked=True)
        with suppress(NotForUs):
            await self._dispatch(replace(gone, id=f"{gone.id}/erased"))

    async def _hints(self, arrival: Arrival) -> Hints:
        """Adds the mail address from the tenant's list of members. We do not trust it for guests."""
        user = arrival.identity.user
        if arrival.identity.tenant != arrival.thread.tenant:
            return arrival.hints
        profile = await self._profiles.get(
            f"{arrival.identity.tenant}/{user}",
            lambda: self.messenger(arrival).profile(arrival.thread, user),
        )
        name = arrival.hints.name or profile.name
        return replace(arrival.hints, name=name, mail=profile.mail, workspace=profile.workspace)

    async def welcome(self, arrival: Arrival) -> Reply | None:
        """Returns the welcome message; None if it was already sent, because several events ask for it."""
        place, now = arrival.installed_in, self._now()
        if (before := self._welcomed.get(place)) and now - before < ONE_INSTALLATION:
            return None
        # Teams may also report the installation for General, whose id is the team's.
        self._welcomed[place] = self._welcomed[arrival.thread.team or place] = now
        try:
            hints, key = await self._hints(arrival), f"teams:{place}/welcome"
            return await self._dispatch(
                Request(key, arrival.identity, arrival.conversation, "welcome", hints=hints)
            )
        except Busy:
            self._forget_welcome(arrival)
            raise

    def _forget_welcome(self, arrival: Arrival) -> None:
        self._welcomed.pop(arrival.installed_in, None)
        self._welcomed.pop(arrival.thread.team, None)

    async def note_removal(self, arrival: Arrival) -> None:
        """Stops messages to the conversation. If somebody adds us again, we send a new welcome message."""
        self._forget_welcome(arrival)
        if self._changes:
            await self._changes.leave_conversation(arrival.identity, arrival.conversation)

    def messenger(self, arrival: Arrival) -> TeamsMessenger:
        """The messenger of the bot that received the activity."""
        return self._messengers[arrival.connection.app_id]

    def speech(self, arrival: Arrival) -> Speech:
        """The language of the sender's client."""
        return self._speeches(arrival.hints.locale[:2])

    def shared_card(self, arrival: Arrival, card: Card) -> Block:
        """A card that its sender shows to others. Each reader's client asks for the current one."""
        reader = replace(self._reader(arrival), voters=())
        shown = render_view(card, reader, self._speeches)
        if "refresh" in shown:
            del shown["refresh"]["userIds"]  # Teams then refreshes it for everybody, up to sixty people
        return shown

    def card(self, arrival: Arrival, view: View, *, dialog: bool = False, crowded: bool = False) -> Block:
        """A view as a card that only the sender sees."""
        reader = self._reader(arrival)
        return render_view(
            view, replace(reader, crowded=True) if crowded else reader, self._speeches, dialog=dialog
        )

    async def messages(self, arrival: Arrival, reply: Reply) -> list[tuple[Reference, dict[str, Any]]]:
        """The activities that show a reply, and where.

        What is not public is for the sender alone: in the conversation if Teams can do that, otherwise in
        their chat with us.
        """
        messenger = self.messenger(arrival)
        if reply.posted or (reply.replaces and await self._replace_answer(arrival, reply)):
            return []
        if (reply.public and not reply.replaces) or arrival.conversation.personal:
            return [(arrival.thread, messenger.message(reply.view, self._reader(arrival)))]
        sender = as_text(as_object(arrival.raw.get("from")).get("id"), LONGEST_ID)
        if await messenger.whisper(
            arrival.thread, sender, messenger.message(reply.view, self._reader(arrival))
        ):
            return []
        try:
            private = await self._write_privately(arrival, reply.view)
        except Gone:
            # People must not think that we lost a ballot or counted a refused one.
            sentence = CANNOT_WRITE if reply.refused else CANNOT_SHOW
            return [(arrival.thread, self._note(arrival, reply.view.language, sentence))]
        if reply.replaces:  # the conversation shows the change
            return [private]
        return [private, (arrival.thread, self._note(arrival, reply.view.language, ANSWERED))]

    async def _replace_answer(self, arrival: Arrival, reply: Reply) -> bool:
        """Changes our answer to an edited message, if this process has sent it."""
        messenger = self.messenger(arrival)
        if arrival.is_edit and (answer := self._answers.get(arrival.id)):
            with suppress(Undelivered):
                await messenger.replace_answer(
                    arrival.thread, answer, messenger.message(reply.view, self._reader(arrival))
                )
                return True
        return False

    def _note(self, arrival: Arrival, language: Language, sentence: str) -> dict[str, Any]:
        card = Card(self._speeches(language).words(sentence), (), language)
        return self.messenger(arrival).message(card, self._reader(arrival))

    async def say(self, arrival: Arrival, reply: Reply) -> None:
        """Sends a reply, however long the platform takes to accept it."""
        for target, message in await send(lambda: self.messages(arrival, reply)):
            await send(lambda t=target, m=message: self.messenger(arrival).send(t, m))  # type: ignore[misc]

    def say_later(self, arrival: Arrival, reply: Reply) -> None:
        """Sends a reply after this request has been answered."""
        self._late.run(self.say(arrival, reply))

    async def deliver(self, arrival: Arrival, target: Reference, message: dict[str, Any]) -> str:
        """Sends a message and returns its id; "" if it failed for now and is sent again soon."""

        async def attempt() -> str:
            return await self.messenger(arrival).send(target, message)

        try:
            answer = await attempt()
        except PASSING as error:
            self._late.run(_send_again(attempt, error))
            return ""
        if arrival.conversation.personal and arrival.type.startswith("message"):
            self._answers[arrival.id] = answer
        return answer

    def finish_later(self, arrival: Arrival, data: object, pressing: asyncio.Task[Reply]) -> Reply:
        """Answers a press in a message once it is stored; returns what to say until then."""
        speech = self._speeches(arrival.hints.locale)

        async def finish_press() -> None:
            try:
                reply = await finish(pressing, lambda: self.press(arrival, data))
            except Busy:
                reply = answer_busy(arrival.request("", Args()), speech)
            await self.say(arrival, reply)

        self._late.run(finish_press())
        return ask_to_wait(speech)

    async def close(self, seconds: float) -> None:
        """Waits at most `seconds` for answers that are still to be sent."""
        await asyncio.gather(self._late.drain(seconds), self._receipts.drain(seconds))

    async def publish(self, arrival: Arrival, reply: Reply) -> None:
        """Posts a public reply to a press for the others. The person who pressed sees it anyway."""
        if not reply.public or reply.replaces or arrival.conversation.personal:
            return
        messenger = self.messenger(arrival)
        try:
            await messenger.send(arrival.thread, messenger.message(reply.view, self._reader(arrival)))
        except Undelivered as error:
            log.warning("a public reply was not posted: %s", type(error).__name__)

    def send_receipt(self, arrival: Arrival, view: View) -> None:
        """Sends the answer to the sender's chat with us as well, while they already see it in the message."""

        async def post() -> None:
            messenger = self.messenger(arrival)
            with suppress(Gone):  # they have blocked us, or their tenant does not have the app
                await messenger.send(*await self._write_privately(arrival, view))

        self._receipts.run(send(post))

    async def _write_privately(self, arrival: Arrival, view: View) -> tuple[Reference, dict[str, Any]]:
        messenger = self.messenger(arrival)
        chat = await messenger.chat_with(arrival.identity, arrival.thread)
        return chat, messenger.message(view, messenger.reader(arrival.hints.zone, chat))

    def _reader(self, arrival: Arrival) -> Reader:
        return self.messenger(arrival).reader(arrival.hints.zone, arrival.thread)


async def _send_again(message: Callable[[], Awaitable[str]], failed: Undelivered) -> None:
    await send(message, failed)


TOAST = "application/vnd.microsoft.activity.message"
DIALOG = {"height": "large", "width": "medium"}


async def answer(arrival: Arrival, answering: Answering) -> Answer:
    """Answers an invoke activity; raises `Refused` for kinds that we do not offer."""
    match arrival.name:
        case "adaptiveCard/action":
            return Answer.json(await _card(arrival, answering))
        case "task/fetch" | "task/submit":
            return Answer.json(await answer_dialog(arrival, answering))
        case _:
            raise Refused(400, "an invoke we do not offer")


async def _card(arrival: Arrival, answering: Answering) -> dict[str, Any]:
    """Returns the card that replaces the current one for this person."""
    action = as_object(as_object(arrival.raw.get("value")).get("action"))
    if action.get("verb") != VERB or action.get("type") != "Action.Execute":
        return _keep_card("This button is not known here.")
    pressing = asyncio.create_task(answering.press(arrival, action.get("data")))
    if await is_late(pressing, WAITS) and not arrival.is_refresh:
        note = answering.finish_later(arrival, action.get("data"), pressing)
        return {"statusCode": 200, "type": TOAST, "value": summarise_view(note.view)}
    try:
        reply = await pressing
    except NotForUs:
        return _keep_card("There is no other view of this card.")
    if reply.refused and arrival.is_refresh:
        return _keep_card("There is no other view of this card.")
    await answering.publish(arrival, reply)
    data = as_object(action.get("data"))
    is_fleeting = arrival.loses_answer(data)
    if is_fleeting and data.get("command") == BALLOT and not reply.refused:
        answering.send_receipt(arrival, reply.view)
    card = answering.card(arrival, reply.view, crowded=is_fleeting)
    return {"statusCode": 200, "type": CONTENT_TYPE, "value": card}


def _keep_card(why: str) -> dict[str, Any]:
    """An error within a successful answer. Teams would show an HTTP error as a failure of the app."""
    value = {"code": "NotSupported", "message": why}
    return {"statusCode": 400, "type": "application/vnd.microsoft.error", "value": value}


async def answer_dialog(arrival: Arrival, answering: Answering) -> dict[str, Any]:
    """Shows the reply in the dialog. An empty answer closes it, if the conversation shows the reply."""
    reply = await answering.press(arrival, as_object(arrival.raw.get("value")).get("data"))
    if reply.posted:
        return {}
    await answering.publish(arrival, reply)
    return write_dialog(reply.view, answering.card(arrival, reply.view, dialog=True))


def write_dialog(view: View, card: Block) -> dict[str, Any]:
    """An open dialog that shows the card of a view."""
    attachment = {"contentType": CONTENT_TYPE, "content": card}
    shown = {"title": summarise_view(view) or "…", "card": attachment, **DIALOG}
    return {"task": {"type": "continue", "value": shown}}

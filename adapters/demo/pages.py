"""Pages that only the demonstration has: the choice of a person, the clock and the chat."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import Any
from urllib.parse import urlencode

import orjson
from babel.dates import format_date, format_time
from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.chat.asgi import Refused
from adapters.demo.cast import ANSWER, CAST, FORM, PARTS, Persona
from adapters.demo.slack import write_editable
from adapters.demo.stage import Chat, Stage, Step
from adapters.demo.story import list_channels
from adapters.demo.teams import read_markdown
from adapters.web import session
from adapters.web.session import Session
from adapters.web.site import Site, Visit, own_path
from bot.domain.people.people import Platform
from bot.domain.votes.votes import VoteState
from bot.ports import Transaction
from bot.views import Moment, plain
from bot.votes.cards.votes import question_words

ADDRESS = "/demo?chat={}&program={}#{}"
"""The page of a chat."""


class Demo(Stage):
    """The stage and its pages; implements `adapters.web.site.Demo`."""

    async def bar(self, visit: Visit) -> Mapping[str, object]:
        """Returns what the bar at the top of every page shows."""
        return {
            "cast": list(enumerate(CAST, 1)),
            "parts": PARTS,
            "you": _find_persona(visit.session),
            "now": (Moment(self.now),),
            "clock": visit.reader.time(self.now).partition(" ")[2],  # without the day of the week, for phones
            "moves": self.is_moving,
            "question": await self.store.read(lambda tx: _question(tx, visit)),
        }

    def routes(self, site: Site) -> Sequence[Route]:
        """Returns the routes that only a demonstration has."""

        async def become(request: HttpRequest) -> Response:
            visit = await site.visit(request)
            await site.read_form(request, visit)
            number = int(request.path_params["number"])
            if not 1 <= number <= len(CAST):
                raise Refused(404, "there is nobody of this number")
            await self.keep()
            return await self._enter(site, visit, CAST[number - 1])

        async def step(request: HttpRequest) -> Response:
            visit = await site.visit(request)
            form = await site.read_form(request, visit)
            if request.path_params["to"] not in set(Step):
                raise Refused(404, "the clock does not step there")
            self.begin(Step(request.path_params["to"]))
            return site.redirect(f"/demo/stepping?{urlencode({'to': form.get('from', '')})}")

        return [
            *self._chat_routes(site),
            Route("/demo/as/{number:int}", become, methods=["POST"]),
            Route("/demo/step/{to}", step, methods=["POST"]),
        ]

    def _chat_routes(self, site: Site) -> Sequence[Route]:
        async def stepping(request: HttpRequest) -> Response:
            visit, to = await site.visit(request), own_path(request.query_params.get("to", ""))
            if await self.has_arrived():
                return site.redirect(to if to.startswith("/demo") else "/chat" if visit.session else "/")
            response = await show(visit, request.query_params)
            response.headers["refresh"] = "0"  # works without a script
            return response

        async def chat(request: HttpRequest) -> Response:
            return await show(await site.visit(request), request.query_params)

        async def show(visit: Visit, asked: Mapping[str, str]) -> Response:
            if (persona := _find_persona(visit.session)) is None:
                return site.redirect("/")
            chat, place = _find_chat(persona, asked)
            return await site.page(
                visit, "demo.html", site.renderer(visit), messages=await self.show(chat), chat=chat,
                place=place, private=self.find_private(chat), channels=list_channels(), answer=ANSWER,
                form=FORM, moment=lambda at: (Moment(datetime.fromisoformat(at)),), people=PEOPLE,
                date=lambda part: _write_date(part, persona), markdown=read_markdown,
                editable=write_editable,
            )  # fmt: skip

        async def press(request: HttpRequest) -> Response:
            visit = await site.visit(request)
            fields = await site.read_form(request, visit)
            if (persona := _find_persona(visit.session)) is None:
                raise Refused(403, "nobody was chosen")
            chat, place = _find_chat(persona, fields)
            try:
                number, action = int(fields["message"]), orjson.loads(fields.get("press", "{}"))
            except (KeyError, ValueError):
                raise Refused(400, "not a form of the chat") from None
            if "close" in fields:
                del self.find_private(chat).views[-1:]  # a second press finds nothing left
            elif "press" in fields:
                await self.press(chat, number, action, fields)
            else:
                await self.say(chat, fields.get("text", ""))
            changed = f"message-{number}" if number > 0 else "latest"
            part = "front" if self.find_private(chat).views else changed
            return site.redirect(ADDRESS.format(place, chat.program.value, part))

        return [
            Route("/demo", chat),
            Route("/demo/press", press, methods=["POST"]),
            Route("/demo/stepping", stepping),
        ]

    async def _enter(self, site: Site, visit: Visit, persona: Persona) -> Response:
        who = persona.session

        def begin(tx: Transaction) -> str:
            if tx.people.get_identity(who.identity) is None:
                raise Refused(410, "forgotten")
            session.end(tx, visit.token)
            return session.begin(tx, who)

        response = site.redirect("/chat" if persona.platform is Platform.WEB else "/demo#latest")
        site.cookie.give(response, await self.store.run(begin))
        return response


def _question(tx: Transaction, visit: Visit) -> str:
    """The question of an open vote."""
    found = tx.votes.list_in_state(states=(VoteState.OPEN,), limit=1)
    return plain(question_words(found[0].rule, visit.speech)) if found else ""


def _find_persona(who: Session | None) -> Persona | None:
    return next((persona for persona in CAST if who and persona.session.identity == who.identity), None)


PEOPLE = {persona.session.identity.user: persona.name for persona in CAST}
"""Names by the ids in mentions."""


def _find_chat(persona: Persona, asked: Mapping[str, str]) -> tuple[Chat, int]:
    """The chat that a page or form names, and its number. The first is the private one."""
    chats = (persona.session.conversation, *list_channels())
    own = persona.platform if persona.platform is Platform.TEAMS else Platform.SLACK
    try:
        place, program = int(asked.get("chat", 0)), Platform(asked.get("program", own))
        return Chat(persona, chats[place], program), place
    except (IndexError, ValueError):
        raise Refused(404, "there is no such chat") from None


def _write_date(part: Mapping[str, Any], persona: Persona) -> str:
    """A date as Slack writes it for its reader."""
    at, language = datetime.fromtimestamp(part["timestamp"], UTC).astimezone(persona.clock), persona.language
    text: str = part["format"].format(
        date_short_pretty=format_date(at, "medium", language), time=format_time(at, "short", locale=language)
    )
    return text

"""Pages that only the demonstration has: the tour, the chats of the cast, and the clock."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import Any
from urllib.parse import urlencode, urlsplit

import orjson
from starlette.requests import Request as HttpRequest
from starlette.responses import Response
from starlette.routing import Route

from adapters.chat.asgi import RequestRejected
from adapters.demo import slack, teams
from adapters.demo.cast import CAST, CHANNELS, Persona
from adapters.demo.chats import Chat
from adapters.demo.panes import build_pane, find_page, number_chat
from adapters.demo.stage import YEAR, find_close
from adapters.demo.tour import BRIEFING, CHATS, MEETING, STEPS, VOTE, Tour
from adapters.demo.web_stage import WebStage
from adapters.web import session
from adapters.web.language import COOKIE_LIFETIME_SECONDS
from adapters.web.pages.board import build_board
from adapters.web.render import Reader
from adapters.web.site import Site
from adapters.web.visits import LANGUAGE_COOKIE, Visit, choose_visitor_language, sanitise_path
from bot.domain.people.people import Platform
from bot.facts.meetings import list_coming_meetings, read_meeting
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import plain

PEOPLE = {persona.session.identity.user: persona.name for persona in CAST}
"""Names by the ids in mentions."""


class Demo:
    """Implements `adapters.web.site.Demo`."""

    def __init__(self, stage: WebStage) -> None:
        self.stage = stage
        self._tour = Tour(stage)

    def bar(self, visit: Visit) -> Mapping[str, object]:
        """Returns what the bar at the top of every page shows."""
        now = visit.reader.format_time(self.stage.now)
        return {"cast": CAST, "you": _find_persona(visit), "now": now, "moves": self.stage.is_moving}

    def routes(self, site: Site) -> Sequence[Route]:
        return [
            Route("/", partial(self._show_tour, site)),
            Route("/demo", partial(self._show_chat, site)),
            Route("/demo/stepping", partial(self._wait, site)),
            Route("/demo/board", partial(_show_board, site)),
            Route("/demo/tour/{number:int}", partial(self._go, site), methods=["POST"]),
            Route("/demo/press", partial(self._press, site), methods=["POST"]),
            Route("/demo/as/{number:int}", partial(self._become, site), methods=["POST"]),
            Route("/demo/step/{to}", partial(self._step, site), methods=["POST"]),
        ]

    async def _show_tour(self, site: Site, request: HttpRequest) -> Response:
        """The script of an open page names the version that it has `seen`, and gets only a newer one."""
        visit, seen = await site.start_visit(request), request.query_params.get("seen")
        if (language := request.query_params.get("language")) in visit.languages:
            response = site.redirect("/")
            site.set_cookie(response, LANGUAGE_COOKIE, language, COOKIE_LIFETIME_SECONDS)
            return response
        visit = replace(visit, l10n=site.localizers(choose_visitor_language(request, visit.languages)))
        has_arrived = await self.stage.has_arrived()
        if has_arrived and seen is None:
            await self._tour.greet(visit.l10n)
        version = f"{self.stage.chats.version}" if has_arrived else "moving"
        if has_arrived and seen == version:
            return Response(status_code=204)
        content = await site.store.read(lambda tx: self._read_tour(tx, visit))
        task = content["task"] if has_arrived else None
        panes = [await build_pane(self.stage.chats, chats, task) for chats in CHATS.values()]
        response = await self._draw(site, visit, "demo/tour.html", panes=panes, version=version, **content)
        if not has_arrived:
            response.headers["refresh"] = "0"  # works without a script
        return response

    def _read_tour(self, tx: Transaction, visit: Visit) -> dict[str, Any]:
        place = self._tour.find_step(tx)
        return {
            "place": place,
            "task": next(iter(self._tour.list_tasks(tx, place)), None),
            "date": _write_date(tx, visit.l10n),
            "result": f"/votes/{VOTE}",
        }

    async def _go(self, site: Site, request: HttpRequest) -> Response:
        visit, place = await site.start_visit(request), request.path_params["number"] - 1
        await site.read_form(request, visit)
        if not 0 <= place < len(STEPS):
            raise RequestRejected(404, "the tour has no such step")
        l10n = site.localizers(choose_visitor_language(request, visit.languages))
        self.stage.begin(partial(self._tour.go, place, l10n))
        return site.redirect("/")

    async def _show_chat(self, site: Site, request: HttpRequest) -> Response:
        visit = await site.start_visit(request)
        if (persona := _find_persona(visit)) is None:
            return site.redirect("/")
        pane = await build_pane(self.stage.chats, [_find_chat(persona, request.query_params)])
        return await self._draw(site, visit, "demo/chat.html", pane=pane, channels=CHANNELS)

    async def _draw(self, site: Site, visit: Visit, template: str, **content: Any) -> Response:  # noqa: ANN401
        def write_time(at: str | int, persona: Persona) -> str:
            instant = datetime.fromisoformat(at) if isinstance(at, str) else datetime.fromtimestamp(at, UTC)
            return Reader(visit.l10n, persona.zone, self.stage.now).format_time(instant)

        return await site.render_response(
            visit, template, people=PEOPLE, time=write_time, number_chat=number_chat,
            markdown=teams.read_markdown, editable=slack.write_editable, split_url=urlsplit, **content,
        )  # fmt: skip

    async def _press(self, site: Site, request: HttpRequest) -> Response:
        """Carries out a form of a chat. The tour's forms say who presses; otherwise the session does."""
        visit = await site.start_visit(request)
        fields, chats = await site.read_form(request, visit), self.stage.chats
        if (persona := _get_persona(fields["as"]) if "as" in fields else _find_persona(visit)) is None:
            raise RequestRejected(403, "nobody was chosen")
        chat = _find_chat(persona, fields)
        try:
            number, action = int(fields["message"]), dict(orjson.loads(fields.get("press", "{}")))
            page = find_page(action)
        except (KeyError, TypeError, ValueError):
            raise RequestRejected(400, "not a form of the chat") from None
        if page:
            self._tour.has_read |= page == f"/{BRIEFING}"
            return await self._enter(site, visit, persona, page)
        if "press" not in fields:
            await self.stage.wait_for_arrival()  # a step may clear the chat, or push the line out of it
        async with self.stage.ticking:  # the answer comes first, then what the bot sends by itself
            if "close" in fields:
                del chats.forms.get(chat, [])[-1:]  # a second press finds nothing left
            elif "press" in fields:
                await chats.press(chat, number, action, fields)
            elif text := fields.get("text", "").strip():
                await chats.say(chat, text)
        await self.stage.settle()
        if "as" in fields:
            return site.redirect(f"/#{chat.program}")
        return site.redirect(f"/demo?chat={number_chat(chat)['chat']}&program={chat.program}")

    async def _become(self, site: Site, request: HttpRequest) -> Response:
        visit = await site.start_visit(request)
        fields = await site.read_form(request, visit)
        persona = _get_persona(str(request.path_params["number"]))
        usual = "/chat" if persona.platform is Platform.WEB else "/demo"
        return await self._enter(site, visit, persona, sanitise_path(fields.get("to", "")) or usual)

    async def _enter(self, site: Site, visit: Visit, persona: Persona, path: str) -> Response:
        """Signs in as a persona. The browser keeps its token, so that its open pages go on working."""

        def begin(tx: Transaction) -> None:
            if tx.accounts.get(persona.session.identity) is None:
                raise RequestRejected(410, "forgotten")
            session.store_under_token(tx, visit.token, persona.session)

        await site.store.run(begin)
        return site.redirect(path)

    async def _step(self, site: Site, request: HttpRequest) -> Response:
        """Moves the clock to the next message, the next close or the next meeting."""
        stage, name = self.stage, request.path_params["to"]
        form = await site.read_form(request, await site.start_visit(request))
        finders = {"prompt": lambda tx: tx.now + YEAR, "close": find_close, "meeting": _find_meeting}
        if name not in finders:
            raise RequestRejected(404, "the clock does not step there")
        before = stage.chats.posted
        if to := await site.store.read(finders[name]):
            stage.begin(lambda: stage.move(to, lambda: name == "prompt" and stage.chats.posted > before))
        return site.redirect(f"/demo/stepping?{urlencode({'to': form.get('from', '')})}")

    async def _wait(self, site: Site, request: HttpRequest) -> Response:
        if await self.stage.has_arrived():
            visit, to = await site.start_visit(request), sanitise_path(request.query_params.get("to", ""))
            return site.redirect(to if to.startswith("/demo") else "/chat" if visit.session else "/")
        response = await self._show_chat(site, request)
        response.headers["refresh"] = "0"
        return response


async def _show_board(site: Site, request: HttpRequest) -> Response:
    visit = await site.start_visit(request)
    return await site.read_and_render(visit, "board.html", lambda tx: build_board(tx, visit))


def _find_persona(visit: Visit) -> Persona | None:
    """Who the visitor is. The store numbers members as the cast does."""
    return CAST[visit.member.id - 1] if visit.member and visit.member.id <= len(CAST) else None


def _get_persona(number: str) -> Persona:
    if persona := {str(place): persona for place, persona in enumerate(CAST, 1)}.get(number):
        return persona
    raise RequestRejected(404, "there is nobody of this number")


def _find_chat(persona: Persona, values: Mapping[str, str]) -> Chat:
    """The chat that a page or form names."""
    conversations = (persona.session.conversation, *CHANNELS)
    programs = {program.value: program for program in (Platform.SLACK, Platform.TEAMS)}
    own = persona.platform if persona.platform in programs else Platform.SLACK
    try:
        return Chat(persona, conversations[int(values.get("chat", 0))], programs[values.get("program", own)])
    except (LookupError, ValueError):
        raise RequestRejected(404, "there is no such chat") from None


def _find_meeting(tx: Transaction) -> datetime | None:
    return next((meeting.starts_at for meeting in list_coming_meetings(tx)), None)


def _write_date(tx: Transaction, l10n: Localizer) -> str:
    """Today, and how far away the meeting is."""
    meeting = read_meeting(tx, MEETING)
    today = l10n.weekday(tx.now.date())
    if weeks := max(round((meeting.starts_at - tx.now) / timedelta(weeks=1)), 0):
        far = l10n.count("{count} week before the meeting", "{count} weeks before the meeting", weeks)
        return f"{today} · {plain(far)}"
    return today

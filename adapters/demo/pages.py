"""The pages that only the demo has: the tour, the personas' chats, and the controls for the clock.

A persona is one of the fictional members in `CAST`, and a visitor can sign in as any of them. A *pane* is a
simulated chat window, and its *program* is the app that it imitates, Slack or Teams. The *stage* holds the
demo's chats and its clock. Moving the clock can take a while, so it runs in the background, and the page
reloads itself until the clock has stopped.

`Site` has the helpers that all web pages share. A `Visit` describes the reader of one HTTP request.
"""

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
from adapters.demo.chats import Chat, Payload
from adapters.demo.panes import build_chat_fields, build_pane, find_page
from adapters.demo.stage import YEAR, find_next_deadline
from adapters.demo.tour import BRIEFING_PATH, MEETING_ID, STEPS, TOUR_CHATS, VOTE_ID, Tour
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

NAMES_BY_USER_ID = {persona.session.identity.user: persona.name for persona in CAST}
"""The templates use it for mentions and for lists in which a person is picked."""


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
            Route("/demo/stepping", partial(self._wait_for_clock, site)),
            Route("/demo/board", partial(_show_board, site)),
            Route("/demo/tour/{number:int}", partial(self._go_to_step, site), methods=["POST"]),
            Route("/demo/press", partial(self._handle_chat_form, site), methods=["POST"]),
            Route("/demo/as/{number:int}", partial(self._switch_persona, site), methods=["POST"]),
            Route("/demo/step/{to}", partial(self._skip_ahead, site), methods=["POST"]),
        ]

    async def _show_tour(self, site: Site, request: HttpRequest) -> Response:
        """Shows the tour's current step, with the chats of its two personas.

        The script of an open page sends the version that it shows in the query parameter `seen`. If nothing
        has changed since then, the answer is 204.
        """
        visit = await site.start_visit(request)
        seen_version = request.query_params.get("seen")
        if (language := request.query_params.get("language")) in visit.languages:
            response = site.redirect("/")
            site.set_cookie(response, LANGUAGE_COOKIE, language, COOKIE_LIFETIME_SECONDS)
            return response
        visit = replace(visit, l10n=site.localizers(choose_visitor_language(request, visit.languages)))
        has_stopped = await self.stage.has_stopped()
        if has_stopped and seen_version is None:
            await self._tour.adopt_language(visit.l10n)
        version = f"{self.stage.chats.version}" if has_stopped else "moving"
        if has_stopped and seen_version == version:
            return Response(status_code=204)
        content = await site.store.read(lambda tx: self._read_tour(tx, visit))
        task = content["task"] if has_stopped else None
        panes = [await build_pane(self.stage.chats, chats, task) for chats in TOUR_CHATS.values()]
        response = await self._render_page(
            site, visit, "demo/tour.html", panes=panes, version=version, **content
        )
        if not has_stopped:
            response.headers["refresh"] = "0"  # reloads the page even without JavaScript
        return response

    def _read_tour(self, tx: Transaction, visit: Visit) -> dict[str, Any]:
        """Returns the template's values for the current step.

        "place" is the step's index in `STEPS`, "task" is what the visitor should do next, and "result" is the
        path of the tour's vote.
        """
        step_index = self._tour.find_step_index(tx)
        return {
            "place": step_index,
            "task": next(iter(self._tour.list_tasks(tx, step_index)), None),
            "date": _describe_date(tx, visit.l10n),
            "result": f"/votes/{VOTE_ID}",
        }

    async def _go_to_step(self, site: Site, request: HttpRequest) -> Response:
        """Starts moving the tour to the step in the URL, which counts from 1."""
        visit = await site.start_visit(request)
        step_index = request.path_params["number"] - 1
        await site.read_form(request, visit)
        if not 0 <= step_index < len(STEPS):
            raise RequestRejected(404, "the tour has no such step")
        l10n = site.localizers(choose_visitor_language(request, visit.languages))
        self.stage.start_moving(partial(self._tour.go_to_step, step_index, l10n))
        return site.redirect("/")

    async def _show_chat(self, site: Site, request: HttpRequest) -> Response:
        visit = await site.start_visit(request)
        if (persona := _find_persona(visit)) is None:
            return site.redirect("/")
        pane = await build_pane(self.stage.chats, [_parse_chat(persona, request.query_params)])
        return await self._render_page(site, visit, "demo/chat.html", pane=pane, channels=CHANNELS)

    async def _render_page(self, site: Site, visit: Visit, template: str, **content: Any) -> Response:  # noqa: ANN401
        """Renders a template with `content`, and with the helper functions that chat windows need."""

        def format_time(at: str | int, persona: Persona) -> str:
            instant = datetime.fromisoformat(at) if isinstance(at, str) else datetime.fromtimestamp(at, UTC)
            return Reader(visit.l10n, persona.zone, self.stage.now).format_time(instant)

        return await site.render_response(
            visit, template, people=NAMES_BY_USER_ID, time=format_time, number_chat=build_chat_fields,
            markdown=teams.read_markdown, editable=slack.format_initial_value, split_url=urlsplit, **content,
        )  # fmt: skip

    async def _handle_chat_form(self, site: Site, request: HttpRequest) -> Response:
        """Handles a submission from a chat window.

        It has one of three fields: "press" with a button's data, "text" with a typed line, or "close" to
        close the topmost form. A button that leads to a web page opens that page.

        On the tour's page, the field "as" says which persona acts. Otherwise it is the one who is signed in.
        """
        visit = await site.start_visit(request)
        fields = await site.read_form(request, visit)
        is_from_tour = "as" in fields
        persona = _get_persona(fields["as"]) if is_from_tour else _find_persona(visit)
        if persona is None:
            raise RequestRejected(403, "nobody was chosen")
        chat = _parse_chat(persona, fields)
        try:
            message_number = int(fields["message"])
            action = dict(orjson.loads(fields.get("press", "{}")))
            page = find_page(action)
        except (KeyError, TypeError, ValueError):
            raise RequestRejected(400, "not a form of the chat") from None
        if page:
            if page == f"/{BRIEFING_PATH}":
                self._tour.has_read_briefing = True
            return await self._sign_in(site, visit, persona, page)
        await self._act_in_chat(chat, message_number, action, fields)
        if is_from_tour:
            return site.redirect(f"/#{chat.program}")
        return site.redirect(f"/demo?chat={build_chat_fields(chat)['chat']}&program={chat.program}")

    async def _act_in_chat(
        self, chat: Chat, message_number: int, action: Payload, fields: Mapping[str, str]
    ) -> None:
        """Closes the topmost form, presses the button or sends the line, and then runs the scheduled jobs."""
        chats = self.stage.chats
        if "press" not in fields:
            # Wait for the clock first, because its move may clear the chat, or add so many messages that the
            # typed line is dropped.
            await self.stage.wait_until_stopped()
        # Hold back the scheduled jobs, so that the answer appears before any message that the bot sends by
        # itself.
        async with self.stage.tick_lock:
            if "close" in fields:
                if open_forms := chats.forms.get(chat):  # a second press finds nothing left
                    open_forms.pop()
            elif "press" in fields:
                await chats.press(chat, message_number, action, fields)
            elif text := fields.get("text", "").strip():
                await chats.send_text(chat, text)
        # This runs the scheduled jobs a few times, so that the messages that are due get sent.
        await self.stage.settle()

    async def _switch_persona(self, site: Site, request: HttpRequest) -> Response:
        """Signs the visitor in as the persona in the URL.

        It then redirects to the form's path "to", or to their chat.
        """
        visit = await site.start_visit(request)
        fields = await site.read_form(request, visit)
        persona = _get_persona(str(request.path_params["number"]))
        default_path = "/chat" if persona.platform is Platform.WEB else "/demo"
        return await self._sign_in(site, visit, persona, sanitise_path(fields.get("to", "")) or default_path)

    async def _sign_in(self, site: Site, visit: Visit, persona: Persona, path: str) -> Response:
        """Signs in as a persona, and redirects to `path`.

        The browser keeps its session token, so that its open pages continue to work.
        """

        def store_session(tx: Transaction) -> None:
            if tx.accounts.get(persona.session.identity) is None:
                # A visitor has erased this persona.
                raise RequestRejected(410, "forgotten")
            session.store_under_token(tx, visit.token, persona.session)

        await site.store.run(store_session)
        return site.redirect(path)

    async def _skip_ahead(self, site: Site, request: HttpRequest) -> Response:
        """Starts moving the clock to the next message, the next deadline of a vote, or the next meeting."""
        stage = self.stage
        target = request.path_params["to"]
        form = await site.read_form(request, await site.start_visit(request))
        # For the next message ("prompt"), the clock heads for next year and stops as soon as one is posted.
        finders = {
            "prompt": lambda tx: tx.now + YEAR,
            "close": find_next_deadline,
            "meeting": _find_next_meeting_start,
        }
        if target not in finders:
            raise RequestRejected(404, "the clock does not step there")
        posted_before = stage.chats.message_count

        def should_stop() -> bool:
            return target == "prompt" and stage.chats.message_count > posted_before

        if end := await site.store.read(finders[target]):
            stage.start_moving(lambda: stage.move_clock(end, should_stop))
        return site.redirect(f"/demo/stepping?{urlencode({'to': form.get('from', '')})}")

    async def _wait_for_clock(self, site: Site, request: HttpRequest) -> Response:
        """Shows the chat as a page that reloads itself while the clock moves.

        It redirects once the clock has stopped.

        The query parameter "to" is the path of the page on which the visitor moved the clock.
        """
        if await self.stage.has_stopped():
            visit = await site.start_visit(request)
            return_path = sanitise_path(request.query_params.get("to", ""))
            if return_path.startswith("/demo"):
                return site.redirect(return_path)
            return site.redirect("/chat" if visit.session else "/")
        response = await self._show_chat(site, request)
        response.headers["refresh"] = "0"
        return response


async def _show_board(site: Site, request: HttpRequest) -> Response:
    visit = await site.start_visit(request)
    return await site.read_and_render(visit, "board.html", lambda tx: build_board(tx, visit))


def _find_persona(visit: Visit) -> Persona | None:
    """Returns the persona who is signed in, or None. A member's id is their position in `CAST`, from 1."""
    return CAST[visit.member.id - 1] if visit.member and visit.member.id <= len(CAST) else None


def _get_persona(number: str) -> Persona:
    """Returns the persona at this position in `CAST`, counted from 1, or refuses with 404."""
    if persona := {str(position): persona for position, persona in enumerate(CAST, 1)}.get(number):
        return persona
    raise RequestRejected(404, "there is nobody of this number")


def _parse_chat(persona: Persona, values: Mapping[str, str]) -> Chat:
    """Returns the chat that a query or form names in "chat" and "program", or refuses with 404.

    "chat" is 0 for the persona's private conversation, and otherwise a position in `CHANNELS`, counted from
    1.
    """
    conversations = (persona.session.conversation, *CHANNELS)
    programs = {program.value: program for program in (Platform.SLACK, Platform.TEAMS)}
    default_program = persona.platform if persona.platform in programs else Platform.SLACK
    try:
        return Chat(
            persona,
            conversations[int(values.get("chat", 0))],
            programs[values.get("program", default_program)],
        )
    except (LookupError, ValueError):
        raise RequestRejected(404, "there is no such chat") from None


def _find_next_meeting_start(tx: Transaction) -> datetime | None:
    return next((meeting.starts_at for meeting in list_coming_meetings(tx)), None)


def _describe_date(tx: Transaction, l10n: Localizer) -> str:
    """Returns today's date.

    If any weeks are left until the tour's meeting, their number follows the date.
    """
    meeting = read_meeting(tx, MEETING_ID)
    today = l10n.weekday(tx.now.date())
    if weeks := max(round((meeting.starts_at - tx.now) / timedelta(weeks=1)), 0):
        weeks_left_text = l10n.count(
            "{count} week before the meeting", "{count} weeks before the meeting", weeks
        )
        return f"{today} · {plain(weeks_left_text)}"
    return today

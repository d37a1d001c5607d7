"""The pages that only the demo has: the tour, the personas' chats, and the controls for the clock.

A persona is one of the fictional members in a story's cast, and a visitor can sign in as any of them. A
*pane* is a simulated chat window, and its *program* is the app that it imitates, Slack or Teams. The *stage*
holds the demo's chats and its clock. Moving the clock can take a while, so it runs in the background, and the
page reloads itself until the clock has stopped.

`Site` has the helpers that all web pages share. A `Visit` describes the reader of one HTTP request.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from typing import Any
from urllib.parse import urlencode, urlsplit

import orjson
from starlette.requests import Request as HttpRequest
from starlette.responses import FileResponse, Response
from starlette.routing import Route

from adapters.chat.asgi import RequestRejected
from adapters.demo import slack, teams
from adapters.demo.cast import Persona
from adapters.demo.chats import Chat, Payload
from adapters.demo.panes import build_chat_fields, build_pane, build_tour_pane, parse_button_payload
from adapters.demo.progress import read_progress
from adapters.demo.stage import YEAR, find_next_deadline
from adapters.demo.steps import TourPlan
from adapters.demo.story import Story
from adapters.demo.tour import Tour
from adapters.demo.tours import TOURS
from adapters.demo.web_stage import WebStage
from adapters.web import session
from adapters.web.language import COOKIE_LIFETIME_SECONDS
from adapters.web.pages.board import build_board
from adapters.web.render import Reader
from adapters.web.site import Site
from adapters.web.visits import LANGUAGE_COOKIE, Visit, choose_visitor_language, sanitise_path
from bot.domain.people.people import Platform
from bot.facts.meetings import list_coming_meetings
from bot.ports import Transaction
from bot.ports.viewers import COMMON


class Demo:
    """Implements `adapters.web.site.Demo`."""

    def __init__(self, plan: TourPlan, stage: WebStage) -> None:
        self.stage = stage
        self._story = plan.story
        self._tour = Tour(plan, stage)

    def bar(self, visit: Visit) -> Mapping[str, object]:
        """Returns what the bar at the top of every page shows."""
        now = visit.reader.format_time(self.stage.now)
        persona = _find_persona(self._story, visit)
        return {"cast": self._story.cast, "you": persona, "now": now, "moves": self.stage.is_moving}

    def routes(self, site: Site) -> Sequence[Route]:
        return [
            Route("/", partial(self._show_tour, site)),
            Route("/demo", partial(self._show_chat, site)),
            Route("/demo/stepping", partial(self._wait_for_clock, site)),
            Route("/demo/board", partial(_show_board, site)),
            Route("/demo/photo", self._send_photo),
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
        if has_stopped and seen_version == str(self.stage.chats.version):
            return Response(status_code=204)
        if has_stopped:
            async with self.stage.move_lock:
                if seen_version is None:
                    await self._tour.adopt_language(visit.l10n)
                await self._tour.prepare(visit.l10n)
        response = await self._render_tour(site, visit, has_stopped=has_stopped)
        if not has_stopped:
            response.headers["refresh"] = "0"  # reloads the page even without JavaScript
        return response

    async def _render_tour(self, site: Site, visit: Visit, *, has_stopped: bool) -> Response:
        tour = self._tour
        chats = self.stage.chats
        version = str(chats.version) if has_stopped else "moving"
        progress = await site.read(visit.viewer, lambda tx: read_progress(tx, tour, visit, site.url))
        task = progress.task if has_stopped else None
        panes = [
            await build_tour_pane(chats, tour.list_chats(persona), tour.chosen_chats.get(persona), task)
            for persona in tour.plan.roles
        ]
        return await self._render_page(
            site,
            visit,
            "demo/tour.html",
            plan=tour.plan,
            tours=TOURS,
            panes=panes,
            version=version,
            progress=progress,
        )

    async def _send_photo(self, _: HttpRequest) -> Response:
        return FileResponse(self._story.photo)

    async def _go_to_step(self, site: Site, request: HttpRequest) -> Response:
        """Starts moving the tour to the step in the URL, which counts from 1."""
        visit = await site.start_visit(request)
        step_index = request.path_params["number"] - 1
        await site.read_form(request, visit)
        if not 0 <= step_index < len(self._tour.plan.steps):
            raise RequestRejected(404, "the tour has no such step")
        l10n = site.localizers(choose_visitor_language(request, visit.languages))
        self.stage.start_moving(partial(self._tour.go_to_step, step_index, l10n))
        return site.redirect("/")

    async def _show_chat(self, site: Site, request: HttpRequest) -> Response:
        visit = await site.start_visit(request)
        if (persona := _find_persona(self._story, visit)) is None:
            return site.redirect("/")
        pane = await build_pane(self.stage.chats, _parse_chat(self._story, persona, request.query_params))
        return await self._render_page(
            site, visit, "demo/chat.html", pane=pane, channels=self._story.channels
        )

    async def _render_page(self, site: Site, visit: Visit, template: str, **content: Any) -> Response:  # noqa: ANN401
        """Renders a template with `content`, and with the helper functions that chat windows need."""

        def format_time(at: str | int, persona: Persona) -> str:
            instant = datetime.fromisoformat(at) if isinstance(at, str) else datetime.fromtimestamp(at, UTC)
            return Reader(visit.l10n, persona.zone, self.stage.now).format_time(instant)

        # The templates use it for mentions, and for lists in which a person is picked.
        names_by_user_id = {persona.session.identity.user: persona.name for persona in self._story.cast}
        return await site.render_response(
            visit,
            template,
            people=names_by_user_id,
            time=format_time,
            number_chat=partial(build_chat_fields, self._story),
            markdown=teams.read_markdown,
            editable=slack.format_initial_value,
            split_url=urlsplit,
            **content,
        )

    async def _handle_chat_form(self, site: Site, request: HttpRequest) -> Response:
        """Handles a submission from a chat window.

        It has one of three fields: "press" with a button's data, "text" with a typed line, or "close" to
        close the topmost form. With none of them, it only switches to its chat. A button that leads to a web
        page opens that page.

        On the tour's page, the field "as" says which persona acts. Otherwise it is the one who is signed in.
        """
        visit = await site.start_visit(request)
        fields = await site.read_form(request, visit)
        is_from_tour = "as" in fields
        persona = (
            _get_persona(self._story, fields["as"]) if is_from_tour else _find_persona(self._story, visit)
        )
        if persona is None:
            raise RequestRejected(403, "nobody was chosen")
        chat = _parse_chat(self._story, persona, fields)
        try:
            message_number = int(fields["message"])
            action = dict(orjson.loads(fields.get("press", "{}")))
            button = parse_button_payload(action)
        except KeyError, TypeError, ValueError:
            raise RequestRejected(400, "not a form of the chat") from None
        # In a real chat, a button that leads to a page returns a private link. The demo opens it directly.
        if button and button.page and (page := sanitise_path(f"/{button.page}")):
            self._tour.pressed_page_buttons.add(button)
            return await self._sign_in(site, visit, persona, page)
        await self._act_in_chat(chat, message_number, action, fields)
        chat_fields = build_chat_fields(self._story, chat)
        if is_from_tour:
            self._tour.choose_chat(chat)
            return site.redirect(f"/#pane-{chat_fields['as']}")
        return site.redirect(f"/demo?chat={chat_fields['chat']}&program={chat.program}")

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
                await chats.send_text(chat, text, has_photo="photo" in fields)
        # This runs the scheduled jobs a few times, so that the messages that are due get sent.
        await self.stage.settle()

    async def _switch_persona(self, site: Site, request: HttpRequest) -> Response:
        """Signs the visitor in as the persona in the URL.

        It then redirects to the form's path "to", or to their chat.
        """
        visit = await site.start_visit(request)
        fields = await site.read_form(request, visit)
        persona = _get_persona(self._story, str(request.path_params["number"]))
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

        if end := await site.read(COMMON, finders[target]):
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


def _find_persona(story: Story, visit: Visit) -> Persona | None:
    """Returns the persona who is signed in, or None. A member's id is their position in the cast, from 1."""
    return story.cast[visit.member.id - 1] if visit.member and visit.member.id <= len(story.cast) else None


def _get_persona(story: Story, number: str) -> Persona:
    """Returns the persona at this position in the cast, counted from 1, or refuses with 404."""
    if persona := {str(position): persona for position, persona in enumerate(story.cast, 1)}.get(number):
        return persona
    raise RequestRejected(404, "there is nobody of this number")


def _parse_chat(story: Story, persona: Persona, values: Mapping[str, str]) -> Chat:
    """Returns the chat that a query or form names in "chat" and "program", or refuses with 404.

    "chat" is 0 for the persona's private conversation, and otherwise a position in the story's channels,
    counted from 1.
    """
    conversations = (persona.session.conversation, *story.channels)
    programs = {program.value: program for program in (Platform.SLACK, Platform.TEAMS)}
    default_program = persona.platform if persona.platform in programs else Platform.SLACK
    try:
        return Chat(
            persona,
            conversations[int(values.get("chat", 0))],
            programs[values.get("program", default_program)],
        )
    except LookupError, ValueError:
        raise RequestRejected(404, "there is no such chat") from None


def _find_next_meeting_start(tx: Transaction) -> datetime | None:
    return next((meeting.starts_at for meeting in list_coming_meetings(tx)), None)

"""Runs `plenary demo`: one application for each story, with its own database and clock, on one port."""

from collections.abc import Mapping
from contextlib import AsyncExitStack
from pathlib import Path

from adapters.chat.asgi import Receive, Scope, Send
from adapters.demo.steps import TourPlan
from adapters.demo.tours import TOURS
from adapters.program.application import Application, open_application
from adapters.program.server import serve as serve_http
from adapters.program.settings import Settings
from store.engine.inline import move_aside_if_not_rewindable

HOST = "127.0.0.1"
FILE_QUOTA_MEGABYTES = 100


class StoryRouter:
    """Passes each request to the application of its story, without the story's path, as a proxy would."""

    def __init__(self, applications_by_path: Mapping[str, Application]) -> None:
        self._applications_by_path = applications_by_path

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        path = scope["path"]
        matches = (prefix for prefix in self._applications_by_path if f"{path}/".startswith(f"{prefix}/"))
        prefix = max(matches, key=len, default="")
        inner_scope = {**scope, "path": path.removeprefix(prefix) or "/"}
        await self._applications_by_path[prefix].asgi(inner_scope, receive, send)


async def serve_demo(data_folder: Path, port: int) -> None:
    """Plays each story up to the visitor's arrival or resumes it, and serves until it gets a signal."""
    origin = f"http://{HOST}:{port}"
    async with AsyncExitStack() as stack:
        applications_by_path: dict[str, Application] = {}
        for tour in TOURS:
            settings = _build_settings(tour, data_folder, origin)
            # Visitors can rewind a story, which needs a copy of the database from its beginning. If an
            # earlier demo has left a database without that copy, start with a new one.
            move_aside_if_not_rewindable(settings.data / "plenary.sqlite")
            opening = open_application(settings, tour.story.make_clock(), settings.url, tour)
            applications_by_path[tour.path] = await stack.enter_async_context(opening)

        async def start() -> None:
            for application in applications_by_path.values():
                await application.start()
            urls = "".join(f"\n  {tour.label}: {origin}{tour.path}/" for tour in TOURS)
            print(f"The demo is running. Stop it with Ctrl+C.{urls}", flush=True)  # noqa: T201

        def close_pages() -> None:
            for application in applications_by_path.values():
                application.close_pages()

        await serve_http(StoryRouter(applications_by_path), HOST, port, start, close_pages)


def _build_settings(tour: TourPlan, data_folder: Path, origin: str) -> Settings:
    """Returns a story's settings. Its folder is named after its path: "demo", or "demo-club" for "/club"."""
    return Settings(
        data=data_folder / f"demo{tour.path.replace('/', '-')}",
        community=tour.story.community,
        board="public",
        backups=False,
        url=f"{origin}{tour.path}",
        file_quota=FILE_QUOTA_MEGABYTES,
    )

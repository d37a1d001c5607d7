"""Runs `plenary serve` without the start-up work that can wait. At the end it prints the loaded modules."""

import sys

from adapters.program import startup
from adapters.program.server import serve
from bot.__main__ import main


async def serve_without_warm_up(app, host, port, started, *rest) -> None:  # type: ignore[no-untyped-def]
    """Serves without calling `started`."""

    async def nothing() -> None:
        pass

    await serve(app, host, port, nothing, *rest)
    print("LOADED", *sys.modules, flush=True)


if __name__ == "__main__":
    startup.serve_http = serve_without_warm_up  # type: ignore[assignment]
    main()

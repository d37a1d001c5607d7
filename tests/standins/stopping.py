"""Stops the HTTP server of a stand-in."""

from __future__ import annotations

import asyncio

from aiohttp import web


async def stop_server(runner: web.AppRunner) -> None:
    """Also closes connections that were accepted just now, which aiohttp would leave open."""
    for site in runner.sites:
        await site.stop()
    for _ in range(4):  # the turns of the loop until aiohttp knows an accepted connection
        await asyncio.sleep(0)
    await runner.cleanup()

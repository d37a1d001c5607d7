"""The stock slack-bolt library with its ASGI adapter, as documented. It only acknowledges presses."""

import os
import re
import sys

import uvicorn
from slack_bolt.adapter.asgi.async_handler import AsyncSlackRequestHandler
from slack_bolt.async_app import AsyncAck, AsyncApp
from slack_sdk.web.async_client import AsyncWebClient

BUTTON = re.compile("^plenary")


async def vote(ack: AsyncAck) -> None:
    """Acknowledges a press."""
    await ack()


def main() -> None:
    app = AsyncApp(
        client=AsyncWebClient(os.environ["SLACK_BOT_TOKEN"], os.environ["SLACK_API_URL"]),
        signing_secret=os.environ["SLACK_SIGNING_SECRET"],
    )
    app.action(BUTTON)(vote)
    handler = AsyncSlackRequestHandler(app)  # on uvloop and httptools, like the product
    uvicorn.run(handler, host="127.0.0.1", port=int(sys.argv[-1]), access_log=False, log_level="warning")


if __name__ == "__main__":
    main()

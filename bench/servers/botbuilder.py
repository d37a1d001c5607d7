"""The stock botbuilder library with CloudAdapter.process, as in its samples. It answers with a card.

The released version answers every invoke with status 500, because both ActivityHandler and process()
serialise the answer. We leave out the first with three lines, which also makes it slightly faster.
"""

import json
import os
import sys
from http import HTTPStatus
from pathlib import Path
from typing import Any

from aiohttp import web
from botbuilder.core import ActivityHandler, InvokeResponse, TurnContext
from botbuilder.integration.aiohttp import CloudAdapter, ConfigurationBotFrameworkAuthentication
from botbuilder.schema import AdaptiveCardInvokeResponse, AdaptiveCardInvokeValue
from botframework.connector.auth import ChannelValidation


class Configuration:
    """DefaultConfig of the samples."""

    APP_ID = os.environ["MICROSOFT_APP_ID"]
    APP_PASSWORD = os.environ["MICROSOFT_APP_PASSWORD"]
    APP_TYPE = "SingleTenant"
    APP_TENANTID = os.environ["MICROSOFT_APP_TENANT_ID"]


class Bot(ActivityHandler):  # type: ignore[misc]
    """Answers every press with the same card."""

    def __init__(self, answer: dict[str, Any]) -> None:
        self._answer = answer

    async def on_adaptive_card_invoke(
        self,
        turn_context: TurnContext,  # noqa: ARG002 - the SDK's own
        invoke_value: AdaptiveCardInvokeValue,  # noqa: ARG002
    ) -> AdaptiveCardInvokeResponse:
        return AdaptiveCardInvokeResponse(
            status_code=200, type=self._answer["type"], value=self._answer["value"]
        )

    @staticmethod
    def _create_invoke_response(body: object = None) -> InvokeResponse:
        return InvokeResponse(status=int(HTTPStatus.OK), body=body)


def main() -> None:
    ChannelValidation.open_id_metadata_endpoint = os.environ["MICROSOFT_OPENID_METADATA_URL"]
    adapter = CloudAdapter(ConfigurationBotFrameworkAuthentication(Configuration()))
    bot = Bot(json.loads(Path(os.environ["BENCH_CARD"]).read_bytes()))

    async def messages(request: web.Request) -> web.StreamResponse:
        answer: web.StreamResponse = await adapter.process(request, bot)
        return answer

    app = web.Application()
    app.router.add_post("/api/messages", messages)
    web.run_app(app, host="127.0.0.1", port=int(sys.argv[-1]), access_log=None, print=None)


if __name__ == "__main__":
    main()

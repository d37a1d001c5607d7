"""Calls Slack's Web API with a shared session. The SDK neither retries nor logs any content."""

from __future__ import annotations

import logging
from collections.abc import Awaitable

from aiohttp import ClientError, ClientSession
from slack_sdk.errors import SlackApiError
from slack_sdk.web.async_client import AsyncWebClient
from slack_sdk.web.async_slack_response import AsyncSlackResponse

from adapters.chat.http_client import classify_network_error
from adapters.slack.errors import explain_error

log = logging.getLogger("plenary.slack")


def get_quiet_logger() -> logging.Logger:
    """The SDKs' logger. It only logs where an error occurred, because messages contain payloads and URLs.

    It has its own level, because at DEBUG or without a level the SDKs format every payload.
    """
    logger = logging.getLogger("plenary.slack.sdk")
    if not logger.filters:
        logger.addFilter(_drop_payload)
    logger.setLevel(logging.WARNING)
    return logger


def _drop_payload(record: logging.LogRecord) -> bool:
    if record.funcName == "__init__":  # Bolt only reports that it ignores a token in the environment
        return False
    record.msg, record.args, record.exc_info = f"trouble in {record.funcName}", None, None
    return True


def make_client(session: ClientSession, api_url: str, token: str | None = None) -> AsyncWebClient:
    """A client for Slack's Web API. It does not repeat calls, because our own code does."""
    return AsyncWebClient(token, api_url, session=session, retry_handlers=[], logger=get_quiet_logger())


async def find_socket(session: ClientSession, api_url: str, app_token: str) -> str:
    """Returns the address for Socket Mode; raises the same exceptions as a `Messenger`."""
    slack = make_client(session, api_url)
    return str((await call_slack(slack.apps_connections_open(app_token=app_token)))["url"])


async def call_slack(call: Awaitable[AsyncSlackResponse]) -> AsyncSlackResponse:
    """Returns the answer to a call; raises only the exceptions of a `Messenger`."""
    try:
        return await call
    except SlackApiError as error:
        raise explain_error(error) from error
    # If an answer is not JSON, the SDK raises one of the last two.
    except (TimeoutError, ClientError, OSError, AttributeError, ValueError) as error:
        raise classify_network_error(error) from error

"""Creates the database of a new installation, and the ways in for its first secretary."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass

from adapters.chat.http_client import create_http_session
from adapters.encryption.key_folder import KeyFolder
from adapters.formats import community
from adapters.program.database import run_in_store
from adapters.program.maintenance import SECRETARY_CODE
from adapters.program.settings import Settings
from adapters.slack.platform import SLACK
from adapters.slack.tokens import inspect_token
from adapters.teams.platform import TEAMS
from adapters.text.catalogues import load_localizers
from bot.domain.people.people import Platform
from bot.people import founding, start_codes
from bot.people.signing_in import make_code
from bot.ports import Transaction, Undelivered
from bot.ports.messenger import Connection


@dataclass(frozen=True, slots=True)
class Place:
    """A workspace or tenant in the settings."""

    connection: Connection
    prefix: str = ""
    """what people type there before a command"""


@dataclass(frozen=True, slots=True)
class StartCode:
    code: str
    places: list[Place]
    secretary: str
    """the secretary who gets another account with it; empty if it names the first one"""


async def list_places(settings: Settings) -> list[Place]:
    """Leaves out a workspace if Slack does not say whose token it is."""
    places = []
    async with create_http_session() as session:
        for workspace in settings.connections(SLACK):
            if token := workspace.bot_token.get_secret_value():
                with suppress(Undelivered):
                    team = workspace.team or (await inspect_token(session, workspace.api_url, token)).team
                    places.append(Place((Platform.SLACK, team), f"{workspace.command} "))
    tenants = [bot.tenant.lower() for bot in settings.connections(TEAMS) if bot.tenant]
    return [*places, *(Place((Platform.TEAMS, tenant)) for tenant in tenants)]


async def found_community(settings: Settings) -> str:
    """Loads the community and names the secretaries in the settings. Returns the link for a new one."""

    def found(tx: Transaction) -> str:
        source, label = community.load_community_text(settings.community)
        founding.load_community(tx, community.read_community(source, label), source)
        link = ""
        for member in founding.appoint_first_secretaries(tx, settings.secretary_keys(), load_localizers()):
            if member.mail:
                code = make_code()
                payload = {"member": member.id, "address": member.mail}  # from then on they get mail there
                tx.codes.issue(code, "sign-in", payload, tx.now + SECRETARY_CODE)
                link = f"{settings.url}/sign-in?code={code}"
        return link

    KeyFolder(settings.keys_folder)  # creates the folder that keeps the database's highest numbers
    return await run_in_store(settings, found)


async def issue_start_code(settings: Settings, places: list[Place]) -> StartCode | None:
    """None if a secretary is in a chat already."""

    def issue(tx: Transaction) -> StartCode | None:
        if start_codes.has_secretary_in_chat(tx):
            return None
        awaited = start_codes.find_sole_secretary(tx)
        code = start_codes.issue_start_code(tx, [place.connection for place in places])
        return StartCode(code, places, awaited.name if awaited else "")

    return await run_in_store(settings, issue)

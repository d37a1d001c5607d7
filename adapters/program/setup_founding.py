"""Creates the database of a new installation, and gives its first secretary access.

A secretary with an email address gets a sign-in link. In Slack or Teams they type a setup code instead, which
is called a start code here, because they type it after the command `start`.
"""

from contextlib import suppress
from dataclasses import dataclass

from adapters.chat.http_client import create_http_session
from adapters.encryption.key_folder import KeyFolder
from adapters.formats import community
from adapters.program.database import run_in_store
from adapters.program.maintenance import SECRETARY_CODE_LIFETIME
from adapters.program.settings import Settings
from adapters.slack.platform import SLACK
from adapters.slack.tokens import inspect_token
from adapters.teams.platform import TEAMS
from adapters.text.catalogues import load_localizers
from bot.domain.people.codes import make_code
from bot.domain.people.people import Platform
from bot.people import founding, start_codes
from bot.ports import Transaction, Undelivered
from bot.ports.messenger import Connection


@dataclass(frozen=True, slots=True)
class Workspace:
    """A Slack workspace or a Teams tenant in the settings, where the setup code can be typed."""

    connection: Connection
    prefix: str = ""
    """What people type there before a command, such as "/wg ". Empty in Teams."""


@dataclass(frozen=True, slots=True)
class StartCode:
    code: str
    workspaces: list[Workspace]
    secretary: str
    """The name of the secretary to whom the code adds a chat account, or "" if it appoints the first one."""


async def list_workspaces(settings: Settings) -> list[Workspace]:
    """Returns the configured workspaces and tenants.

    A Slack workspace is left out if its id is neither in the settings nor available from Slack.
    """
    workspaces = []
    async with create_http_session() as session:
        for workspace in settings.connections(SLACK):
            if token := workspace.bot_token.get_secret_value():
                with suppress(Undelivered):
                    team = workspace.team or (await inspect_token(session, workspace.api_url, token)).team
                    workspaces.append(Workspace((Platform.SLACK, team), f"{workspace.command} "))
    tenants = [bot.tenant.lower() for bot in settings.connections(TEAMS) if bot.tenant]
    return [*workspaces, *(Workspace((Platform.TEAMS, tenant)) for tenant in tenants)]


async def create_community(settings: Settings) -> dict[str, str]:
    """Loads the community, and appoints the secretaries in the settings if there is none yet.

    Returns a sign-in link for each new secretary who has an email address, by that address.
    """

    def create(tx: Transaction) -> dict[str, str]:
        source, label = community.load_community_text(settings.community)
        founding.load_community(tx, community.read_community(source, label), source)
        links = {}
        identities = settings.list_secretary_identities()
        for member in founding.appoint_first_secretaries(tx, identities, load_localizers()):
            if member.mail:
                code = make_code()
                # Once they have signed in, they get email at this address.
                payload = {"member": member.id, "address": member.mail}
                tx.codes.issue(code, "sign-in", payload, tx.now + SECRETARY_CODE_LIFETIME)
                links[member.mail] = f"{settings.url}/sign-in?code={code}"
        return links

    KeyFolder(settings.keys_folder)  # creates the folder in which the database's highest ids are saved
    return await run_in_store(settings, create)


async def issue_start_code(settings: Settings, workspaces: list[Workspace]) -> StartCode | None:
    """Issues a setup code for these workspaces. Returns None if a secretary already has a chat account."""

    def issue(tx: Transaction) -> StartCode | None:
        if start_codes.has_secretary_in_chat(tx):
            return None
        secretary = start_codes.find_sole_secretary(tx)
        code = start_codes.issue_start_code(tx, [workspace.connection for workspace in workspaces])
        return StartCode(code, workspaces, secretary.name if secretary else "")

    return await run_in_store(settings, issue)

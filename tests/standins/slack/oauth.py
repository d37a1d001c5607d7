"""Installing the app: the consent page, single-use codes, and tokens."""

from dataclasses import dataclass
from urllib.parse import parse_qs, urlencode, urlsplit

from .shapes import Json
from .world import USUAL_SCOPES, Refused, Token, Workspace, World

CODE_SECONDS = 600.0


@dataclass
class Code:
    workspace: str
    user: str
    scopes: frozenset[str]
    redirect_uri: str
    born: float
    used: bool = False


class Installations:
    """The state of the OAuth pages and of oauth.v2.access."""

    def __init__(self, world: World) -> None:
        self._world = world
        self._codes: dict[str, Code] = {}

    def approve(self, authorize_url: str, team: str, user: str) -> str:
        """Agrees on Slack's page; returns the address to which the browser is redirected."""
        asked = {name: values[0] for name, values in parse_qs(urlsplit(authorize_url).query).items()}
        if asked.get("client_id") != self._world.app.client_id:
            raise Refused("invalid_client_id")
        scopes = frozenset(asked.get("scope", "").split(",")) - {""}
        if not scopes or scopes - USUAL_SCOPES:
            raise Refused("invalid_scope", messages=sorted(scopes - USUAL_SCOPES))
        redirect = asked.get("redirect_uri", "")
        if urlsplit(redirect).scheme != "https" and urlsplit(redirect).hostname not in (
            "127.0.0.1",
            "localhost",
        ):
            raise Refused("bad_redirect_uri")
        code = self._world.new_id("code")
        self._codes[code] = Code(team, user, scopes, redirect, self._world.clock())
        return f"{redirect}?{urlencode({'code': code, 'state': asked.get('state', '')})}"

    def access(self, args: Json) -> Json:
        """oauth.v2.access: exchanges a code for a bot token."""
        app = self._world.app
        if args.get("client_id") != app.client_id:
            raise Refused("invalid_client_id")
        if args.get("client_secret") != app.client_secret:
            raise Refused("bad_client_secret")
        code = self._codes.get(str(args.get("code")))
        if code is None or self._world.clock() - code.born > CODE_SECONDS:
            raise Refused("invalid_code")
        if code.used:
            raise Refused("code_already_used")
        if args.get("redirect_uri", code.redirect_uri) != code.redirect_uri:
            raise Refused("bad_redirect_uri")
        code.used = True
        return self._issue(code.workspace, code.scopes) | {"authed_user": {"id": code.user}}

    def _issue(self, team: str, scopes: frozenset[str]) -> Json:
        """An installation revokes earlier tokens, which is stricter than Slack."""
        world = self._world
        for token in world.tokens.values():
            token.revoked = token.revoked or token.team == team
        token = Token(world.new_id("xoxb-"), team, scopes)
        world.tokens[token.value] = token
        return _installed(world, world.workspaces[team], token)


def _installed(world: World, workspace: Workspace, token: Token) -> Json:
    enterprise = {"id": workspace.enterprise, "name": workspace.enterprise} if workspace.enterprise else None
    return {
        "access_token": token.value,
        "token_type": "bot",
        "scope": ",".join(sorted(token.scopes)),
        "bot_user_id": workspace.bot_user,
        "app_id": world.app.id,
        "team": None if workspace.org_install else {"id": workspace.id, "name": workspace.name},
        "enterprise": enterprise,
        "is_enterprise_install": workspace.org_install,
    }

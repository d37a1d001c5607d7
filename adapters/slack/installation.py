"""Installs our app in a workspace: Slack's page for consent, and the token."""

from __future__ import annotations

from yarl import URL

from adapters.chat.installing import Grant, InstallFailure, NotInstalled
from adapters.chat.json_fields import value_at
from adapters.slack import SlackClient
from adapters.slack.api import call_slack, log, make_client
from adapters.slack.app import SlackApp
from adapters.slack.handlers import Removed
from adapters.slack.manifest import list_scopes
from bot.ports import Deferred, Messenger, Throttled, Uncertain, Undelivered

_REFUSALS = {
    InstallFailure.EXPIRED: "code_already_used invalid_code",
    InstallFailure.WHOLE_ORGANISATION: "cannot_install_an_org_installed_app enterprise_is_restricted",
    InstallFailure.UNREACHABLE: "org_login_required team_added_to_org",
    InstallFailure.FORBIDDEN: "access_denied accesslimited account_inactive ekm_access_denied no_permission "
    "preview_feature_not_available team_access_not_granted",
    InstallFailure.ACCOUNT: "two_factor_setup_required user_email_unverified",
}
"""The errors of oauth.v2.access. Only the operator can fix the others."""


def explain_refusal(error: Undelivered) -> InstallFailure:
    if isinstance(error, Deferred | Throttled | Uncertain):
        return InstallFailure.UNREACHABLE
    failures = (why for why, words in _REFUSALS.items() if str(error) in words.split())
    return next(failures, InstallFailure.MISCONFIGURED)


class SlackInstaller:
    """Implements `adapters.chat.installing.Installer`."""

    def __init__(self, app: SlackApp, client: SlackClient) -> None:
        self._app = app
        self._client = client

    def build_consent_url(self, state: str, redirect_url: str) -> str:
        asked_for = {"client_id": self._client.client_id, "scope": ",".join(list_scopes())}
        where = URL(self._client.api_url).origin() / "oauth/v2/authorize"
        return str(where.with_query({**asked_for, "redirect_uri": redirect_url, "state": state}))

    async def exchange_code(self, code: str, redirect_url: str) -> Grant:
        """Exchanges a code for the token. Each code works once."""
        ours = self._client
        slack = make_client(self._app.session, ours.api_url)
        try:
            answer = await call_slack(
                slack.oauth_v2_access(
                    client_id=ours.client_id,
                    client_secret=ours.client_secret,
                    code=code,
                    redirect_uri=redirect_url,
                )
            )
        except Undelivered as error:
            log.warning("the app was not installed", extra={"reason": str(error)})
            raise NotInstalled(explain_refusal(error), str(error)) from error
        if value_at(answer.data, "is_enterprise_install") or not value_at(answer.data, "team", "id"):
            raise NotInstalled(InstallFailure.WHOLE_ORGANISATION)
        return Grant(
            tenant=answer["team"]["id"], name=answer["team"]["name"], app=answer["app_id"],
            installer=answer["authed_user"]["id"], scopes=answer["scope"], token=answer["access_token"],
        )  # fmt: skip

    def connect(self, tenant: str, token: str) -> Messenger:
        return self._app.connect(self._client.connection(tenant, token))

    def on_removal(self, callback: Removed) -> None:
        self._app.handlers.removed = callback

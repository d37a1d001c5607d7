"""Cards about a workspace: it is new, waits to be admitted, is cut off, or its secret expires."""

from __future__ import annotations

from bot.domain.community import choose_name
from bot.domain.people.people import Member, Platform
from bot.domain.prompts.prompts import Prompt
from bot.facts.client_secrets import ClientSecret, list_expiring_secrets
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.messenger import BY_MAIL, Connection
from bot.ports.outgoing import BrokenConnection
from bot.ports.people import Tenant
from bot.views import Card, Strong, Style, Text


def render_cut(tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str) -> Card | None:
    """Tells the secretariat that a connection is cut; None once it works again."""
    platform, tenant = prompt.data.split(":", 1)
    connection = Platform(platform), tenant
    cut = tx.senders.list_broken().get(connection)
    if cut is None:
        return None
    if connection == BY_MAIL:
        title = l10n.words("My mail does not go out")
        headline = l10n.text("Since {at} the mail server takes nothing from me.", at=cut.since)
    else:
        title = l10n.words("A workspace is cut off")
        headline = l10n.text(
            "Since {at} nobody in {workspace} gets anything from me.",
            at=cut.since,
            workspace=Strong(name_workspace(tx.tenants.get(*connection), connection[0], l10n)),
        )
    return l10n.card(title, headline, *explain_repair(connection, cut, l10n))


def render_expiring_secret(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    """Warns the secretariat; None once the settings have another date."""
    secret = next((secret for secret in list_expiring_secrets(tx) if secret.key == prompt.data), None)
    return l10n.card(describe_expiry(tx, secret, l10n), explain_renewal(l10n)) if secret else None


def describe_expiry(tx: Transaction, secret: ClientSecret, l10n: Localizer) -> str:
    service = "Teams" if secret.name.startswith(Platform.TEAMS) else "Microsoft 365"
    day = l10n.day(secret.expires_on)
    if secret.expires_at <= tx.now:
        return l10n.words("My secret for {service} expired on {day}", service=service, day=day)
    return l10n.words("My secret for {service} expires on {day}", service=service, day=day)


def explain_renewal(l10n: Localizer) -> Text:
    return l10n.text(
        "Ask the operator to renew it and enter the new date. Without it I cannot send messages there."
    )


def name_workspace(tenant: Tenant | None, platform: Platform, l10n: Localizer) -> str:
    """What a workspace or tenant calls itself. Its id would tell nobody anything."""
    if tenant is not None and tenant.name:
        return tenant.name
    return l10n.words("A workspace in {platform}", platform=platform.value.capitalize())


def explain_repair(connection: Connection, cut: BrokenConnection, l10n: Localizer) -> tuple[Text, Text]:
    if connection == BY_MAIL:
        remedy = l10n.text(
            "Ask the operator to look at the settings for mail. Nothing is lost: what still matters goes out "
            "once they work."
        )
    else:
        remedy = l10n.text(
            "Ask the operator to install me there again or to renew my credentials. Nothing is "
            "lost: what still matters goes out once I am back."
        )
    return remedy, l10n.text("The platform says: {reason}", Style.MUTED, reason=cut.reason)


def render_waiting_workspace(
    tx: Transaction, prompt: Prompt, _member: Member, l10n: Localizer, _url: str
) -> Card | None:
    tenant = next((waiting for waiting in tx.tenants.list_waiting() if waiting.id == prompt.subject_id), None)
    if tenant is None:
        return None
    name = name_workspace(tenant, tenant.platform, l10n)
    return l10n.card(
        l10n.words("{workspace} wants to take part", workspace=name),
        l10n.text("Somebody there has installed me. Until you admit it, its people only see the help."),
        l10n.button("Admit", "admit", tenant.key, style=Style.PRIMARY),
    )


def render_greeting(tx: Transaction, workspace: str, *, admitted: bool, l10n: Localizer) -> Card:
    """Tells the person who installed the app what happens next."""
    community = choose_name(tx.community.names, l10n.language)
    done = l10n.text(
        "{workspace} is connected to {community}.", workspace=Strong(workspace), community=community
    )
    if admitted:
        after = l10n.text("Your people can take part. Anybody sees here what waits for them.")
        return l10n.card(
            l10n.words("I am installed"),
            done,
            after,
            l10n.button("My to-do list", "home", style=Style.PRIMARY),
        )
    after = l10n.text("The secretariat admits it next. Until then I answer with the help only.")
    return l10n.card(l10n.words("I am installed"), done, after)


def render_admitted(tx: Transaction, _prompt: Prompt, _member: Member, l10n: Localizer, _url: str) -> Card:
    """Tells somebody who had to wait that their workspace is admitted."""
    community = choose_name(tx.community.names, l10n.language)
    return l10n.card(
        l10n.words("You can now take part in {community}", community=community),
        l10n.button("My to-do list", "home", style=Style.PRIMARY),
    )

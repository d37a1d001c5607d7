"""Cards about a workspace: it is new, waits to be admitted, is cut off, or its secret expires."""

from __future__ import annotations

from bot.domain.community import choose_name
from bot.domain.people.people import Member, Platform
from bot.domain.prompts.prompts import Prompt
from bot.facts.client_secrets import ClientSecret, list_expiring_secrets
from bot.phrases import Speech
from bot.ports import Transaction
from bot.ports.messenger import BY_MAIL, Connection
from bot.ports.outgoing import BrokenConnection
from bot.ports.people import Tenant
from bot.views import Card, Strong, Style, Text


def render_cut(tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str) -> Card | None:
    """Tells the secretariat that a connection is cut; None once it works again."""
    platform, tenant = prompt.unit.split(":", 1)
    connection = Platform(platform), tenant
    cut = tx.senders.list_broken().get(connection)
    if cut is None:
        return None
    if connection == BY_MAIL:
        title = speech.words("My mail does not go out")
        headline = speech.text("Since {at} the mail server takes nothing from me.", at=cut.since)
    else:
        title = speech.words("A workspace is cut off")
        headline = speech.text(
            "Since {at} nobody in {workspace} gets anything from me.",
            at=cut.since,
            workspace=Strong(name_workspace(tx.tenants.get(*connection), connection[0], speech)),
        )
    return speech.card(title, headline, *explain_repair(connection, cut, speech))


def render_expiring_secret(
    tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str
) -> Card | None:
    """Warns the secretariat; None once the settings have another date."""
    secret = next((secret for secret in list_expiring_secrets(tx) if secret.key == prompt.unit), None)
    return speech.card(describe_expiry(tx, secret, speech), explain_renewal(speech)) if secret else None


def describe_expiry(tx: Transaction, secret: ClientSecret, speech: Speech) -> str:
    service = "Teams" if secret.name.startswith(Platform.TEAMS) else "Microsoft 365"
    day = speech.day(secret.expires_on)
    if secret.expires_at <= tx.now:
        return speech.words("My secret for {service} expired on {day}", service=service, day=day)
    return speech.words("My secret for {service} expires on {day}", service=service, day=day)


def explain_renewal(speech: Speech) -> Text:
    return speech.text(
        "Ask the operator to renew it and enter the new date. Without it I cannot send messages there."
    )


def name_workspace(tenant: Tenant | None, platform: Platform, speech: Speech) -> str:
    """What a workspace or tenant calls itself. Its id would tell nobody anything."""
    if tenant is not None and tenant.name:
        return tenant.name
    return speech.words("A workspace in {platform}", platform=platform.value.capitalize())


def explain_repair(connection: Connection, cut: BrokenConnection, speech: Speech) -> tuple[Text, Text]:
    if connection == BY_MAIL:
        remedy = speech.text(
            "Ask the operator to look at the settings for mail. Nothing is lost: what still matters goes out "
            "once they work."
        )
    else:
        remedy = speech.text(
            "Ask the operator to install me there again or to renew my credentials. Nothing is "
            "lost: what still matters goes out once I am back."
        )
    return remedy, speech.text("The platform says: {reason}", Style.MUTED, reason=cut.reason)


def render_waiting_workspace(
    tx: Transaction, prompt: Prompt, _member: Member, speech: Speech, _url: str
) -> Card | None:
    tenant = next((waiting for waiting in tx.tenants.list_waiting() if waiting.id == prompt.subject_id), None)
    if tenant is None:
        return None
    name = name_workspace(tenant, tenant.platform, speech)
    return speech.card(
        speech.words("{workspace} wants to take part", workspace=name),
        speech.text("Somebody there has installed me. Until you admit it, its people only see the help."),
        speech.button("Admit", "admit", tenant.key, style=Style.PRIMARY),
    )


def render_greeting(tx: Transaction, workspace: str, *, admitted: bool, speech: Speech) -> Card:
    """Tells the person who installed the app what happens next."""
    community = choose_name(tx.community.names, speech.language)
    done = speech.text(
        "{workspace} is connected to {community}.", workspace=Strong(workspace), community=community
    )
    if admitted:
        after = speech.text("Your people can take part. Anybody sees here what waits for them.")
        return speech.card(
            speech.words("I am installed"),
            done,
            after,
            speech.button("My to-do list", "home", style=Style.PRIMARY),
        )
    after = speech.text("The secretariat admits it next. Until then I answer with the help only.")
    return speech.card(speech.words("I am installed"), done, after)


def render_admitted(tx: Transaction, _prompt: Prompt, _member: Member, speech: Speech, _url: str) -> Card:
    """Tells somebody who had to wait that their workspace is admitted."""
    community = choose_name(tx.community.names, speech.language)
    return speech.card(
        speech.words("You can now take part in {community}", community=community),
        speech.button("My to-do list", "home", style=Style.PRIMARY),
    )

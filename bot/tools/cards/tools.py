"""Shows tokens and webhooks, their state and who is responsible."""

from __future__ import annotations

from collections.abc import Iterator

from bot.domain.instants import to_local
from bot.domain.tools.tokens import EXPIRED_DISPLAY_PERIOD, Token, TokenScope
from bot.domain.tools.webhooks import Webhook, WebhookFailure
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Actions, Button, Element, Person, Strong, Style

SEES = {
    TokenScope.PUBLIC: gettext_noop("Public information only"),
    TokenScope.MEMBERS: gettext_noop("All information visible to members"),
}
_WHY = {
    WebhookFailure.MALFORMED: gettext_noop("The webhook’s URL is not valid."),
    WebhookFailure.INSECURE: gettext_noop("The webhook’s URL does not start with https."),
    WebhookFailure.UNLISTED: gettext_noop("The operator no longer allows webhooks to this host."),
    WebhookFailure.INSIDE: gettext_noop(
        "This URL points to a network that is blocked by Plenary’s server settings."
    ),
    WebhookFailure.UNKNOWN: gettext_noop("The server at this URL was not found."),
    WebhookFailure.UNREACHABLE: gettext_noop("The server could not be reached."),
    WebhookFailure.CERTIFICATE: gettext_noop("The secure connection to the server could not be verified."),
    WebhookFailure.SILENT: gettext_noop("The server did not respond in time."),
    WebhookFailure.LOCKED: gettext_noop("This webhook’s secret can no longer be read. Create a new webhook."),
    WebhookFailure.LEFT: gettext_noop(
        "The person who created this webhook has left. If you try again, you will become its owner."
    ),
}


def list_tools(tx: Transaction, l10n: Localizer) -> Iterator[Element]:
    for token in tx.tokens.list_expiring_after(tx.now - EXPIRED_DISPLAY_PERIOD):
        yield from _render_token(tx, token, l10n)
    for webhook in tx.webhooks.all():
        yield from _render_webhook(webhook, l10n)


def explain_trouble(webhook: Webhook, l10n: Localizer) -> str:
    if webhook.trouble.isdecimal():
        return l10n.words("The server responded with error {status}.", status=webhook.trouble)
    trouble = WebhookFailure(webhook.trouble)
    return l10n.words(_WHY[trouble])


def build_retry_button(webhook: Webhook, l10n: Localizer) -> Button:
    return l10n.button("Try again", "tools", "try", "webhook", str(webhook.id))


def has_left(tx: Transaction, token: Token) -> bool:
    return "secretary" not in tx.people.member(token.member_id).community_roles


def _render_token(tx: Transaction, token: Token, l10n: Localizer) -> Iterator[Element]:
    number = str(token.id)
    yield l10n.text("Token {number}: {name}", number=token.id, name=Strong(token.name))
    ends = (
        l10n.say("Until {at}", at=token.ends_at)
        if token.ends_at > tx.now
        else l10n.say("Expired {at}", at=token.ends_at)
    )
    used = (
        l10n.say("Last used on {day}", day=to_local(token.used_at, tx.community.zone).date())
        if token.used_at
        else l10n.say("Never used")
    )
    facts = (l10n.words(SEES[token.sees]), " · ", *ends, " · ", *used)
    yield l10n.paragraph(*facts, style=Style.MUTED)
    maker = tx.people.member(token.member_id)
    person = Person(maker.name)
    if token.can_post:
        yield l10n.text("This token posts on behalf of {person}.", Style.MUTED, person=person)
    buttons = [l10n.button("Revoke token {number}", "tools", "stop", "token", number, number=number)]
    if has_left(tx, token) and not token.can_post:
        yield l10n.text(
            "This token was created by {person}, who has left the secretariat.", Style.NOTICE, person=person
        )
        if not maker.is_in_community:
            yield l10n.text(
                "This token is suspended until you take it over. "
                "The person who created it may still have a copy."
            )
        keep = l10n.button("Take over token {number}", "tools", "keep", "token", number, number=number)
        buttons.insert(0, keep)
    yield Actions(tuple(buttons))


def _render_webhook(webhook: Webhook, l10n: Localizer) -> Iterator[Element]:
    number = str(webhook.id)
    yield l10n.text("Webhook {number}: {host}", number=webhook.id, host=Strong(webhook.host))
    news = ", ".join(l10n.name("news", kind.value) for kind in webhook.news)
    at = webhook.heard_at
    heard = l10n.say("Last delivery: {at}", at=at) if at else l10n.say("No events delivered yet")
    yield l10n.paragraph(news, " · ", *heard, style=Style.MUTED)
    end = l10n.button("Delete webhook {number}", "tools", "stop", "webhook", number, number=number)
    if not webhook.trouble:
        test = l10n.words("Test webhook {number}", number=number)
        yield Actions((Button(test, "tools", ("try", "webhook", number)), end))
        return
    next_ = (
        l10n.say("Next attempt: {at}.", at=webhook.next_at)
        if webhook.next_at
        else l10n.say("Automatic retries have stopped.")
    )
    yield l10n.paragraph(explain_trouble(webhook, l10n), " ", *next_, style=Style.NOTICE)
    yield Actions((build_retry_button(webhook, l10n), end))

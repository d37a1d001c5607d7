"""Builds the plain error that replaces a reply which cannot be rendered.

It has no Markdown, no links and no buttons, because the code for any of them may be what has failed.
"""

import logging
import secrets

from bot.domain.prose import parse_plain_text
from bot.phrases import Localizer, Localizers
from bot.placements import Beside
from bot.requests import Reply
from bot.views import Card, Prose

log = logging.getLogger("plenary.dispatch")


def build_fallback(reply: Reply, error: Exception, localizers: Localizers) -> Reply:
    """Logs the error. Returns a private reply that says whether the request was saved.

    With `keeps`, it does not replace the message whose button was pressed.
    """
    reference = secrets.token_hex(4)
    message = "a reply could not be rendered; “plenary doctor” checks for a broken library"
    log.error(message, exc_info=error, extra={"reference": reference})
    l10n = localizers(reply.view.language)
    if reply.is_saved:
        return Reply(_render_saved(reference, l10n), placement=Beside(), is_saved=True)
    return Reply(_render_unsaved(reply.unsaved_texts, reference, l10n), placement=Beside(), refused=True)


def _render_saved(reference: str, l10n: Localizer) -> Card:
    advice = l10n.text(
        "You do not need to send it again. Give the operator this reference: {reference}.",
        reference=reference,
    )
    return l10n.card(l10n.words("Your change was saved, but the confirmation could not be shown"), advice)


def _render_unsaved(texts: tuple[str, ...], reference: str, l10n: Localizer) -> Card:
    advice = l10n.text(
        "Nothing was changed. If this happens again, give the operator this reference: {reference}.",
        reference=reference,
    )
    if not texts:
        return l10n.card(l10n.words("Something went wrong"), advice)
    quotes = [Prose(parse_plain_text(text), l10n.language) for text in texts]
    return l10n.card(l10n.words("Your change could not be saved"), advice, l10n.text("You wrote:"), *quotes)

"""The plain error that replaces a reply which cannot be rendered.

It has no Markdown, no links and no buttons, because the code for any of them may be what has failed.
"""

from __future__ import annotations

import logging
import secrets

from bot.domain.prose import read_plain
from bot.phrases import Speech, Speeches
from bot.requests import Reply
from bot.views import Card, Prose

log = logging.getLogger("plenary.dispatch")


def build_fallback(reply: Reply, error: Exception, speeches: Speeches) -> Reply:
    """Logs the error. Returns a private reply that says whether the request was saved."""
    reference = secrets.token_hex(4)
    message = "a reply could not be rendered; “plenary doctor” checks for a broken library"
    log.error(message, exc_info=error, extra={"reference": reference})
    speech = speeches(reply.view.language)
    if reply.is_saved:
        return Reply(_render_saved(reference, speech), keeps=True, is_saved=True)
    return Reply(_render_unsaved(reply.unsaved_texts, reference, speech), keeps=True, refused=True)


def _render_saved(reference: str, speech: Speech) -> Card:
    advice = speech.text(
        "You need not send it again. Give the operator this reference: {reference}.", reference=reference
    )
    return speech.card(speech.words("I saved this, but cannot show my answer"), advice)


def _render_unsaved(texts: tuple[str, ...], reference: str, speech: Speech) -> Card:
    advice = speech.text(
        "Nothing changed. If it happens again, give the operator this reference: {reference}.",
        reference=reference,
    )
    if not texts:
        return speech.card(speech.words("I could not do this"), advice)
    quotes = [Prose(read_plain(text), speech.language) for text in texts]
    return speech.card(speech.words("I could not save this"), advice, speech.text("You wrote:"), *quotes)

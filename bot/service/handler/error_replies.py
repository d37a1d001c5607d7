"""Builds the replies that explain why a request was not carried out, or may not have been."""

import logging
import secrets
from collections.abc import Mapping
from dataclasses import replace

from bot.commands.proposals import QUESTION_ID_FIELD
from bot.domain.refusal import Refusal
from bot.domain.spelling import spell_out_markup
from bot.phrases import Localizer
from bot.ports import CommitUnknown
from bot.requests import Reply, Request
from bot.views import Actions, Button, Card, Element, Spans, Style, Text, View

log = logging.getLogger("plenary.dispatch")

MAX_TITLE_LENGTH = 90
MAX_QUOTE_LENGTH = 60


def build_refusal_reply(refusal: Refusal, l10n: Localizer) -> Reply:
    """Returns the card for a refusal, with its reason (`refusal.phrase`), its remedy and its buttons.

    The reason's first sentence becomes the title, unless it is too long or contains more than plain text,
    such as a time. `about` names the parameter that has caused the refusal.
    """
    first_sentence, details = l10n.split_phrase(refusal.phrase)
    title = "".join(span for span in first_sentence if isinstance(span, str))
    is_plain_text = all(isinstance(span, str) for span in first_sentence)
    if len(title) > MAX_TITLE_LENGTH or not is_plain_text:
        title = l10n.words("That did not work")
        details = l10n.phrase(refusal.phrase)
    body: list[Text | Actions] = [l10n.paragraph(spell_out_markup(refusal.quote))] if refusal.quote else []
    if details:
        body.append(l10n.paragraph(*details, style=Style.NOTICE))
    if refusal.remedy:
        body.append(l10n.paragraph(*l10n.phrase(refusal.remedy)))
    if buttons := list_refusal_buttons(refusal, l10n):
        body.append(Actions(buttons))
    return Reply(l10n.card(title, *body), refused=True, about=refusal.about)


def list_refusal_buttons(refusal: Refusal, l10n: Localizer) -> tuple[Button, ...]:
    return tuple(
        Button("".join(str(span) for span in l10n.phrase(label)), command, args)
        for label, command, args in refusal.buttons
    )


def drop_buttons_with_note(view: View, refusals: Mapping[Button, Reply], l10n: Localizer) -> View:
    """Returns the view without the buttons in `refusals`, which maps each to the refusal that it would get.

    If a card loses its first button, a note says why.
    """
    if not refusals:
        return view
    if not isinstance(view, Card):  # a form; `others` are its buttons apart from the one that submits it
        return replace(view, others=tuple(button for button in view.others if button not in refusals))
    first_button = view.buttons[0]
    card = view.drop_buttons(refusals)
    if first_button not in refusals:
        return card
    reason = _extract_reason(refusals[first_button].view, l10n)
    return card.add_notes(l10n.text("{label}: {text}", Style.MUTED, label=first_button.label, text=reason))


def _extract_reason(refusal: View, l10n: Localizer) -> Spans:
    """Returns the reason from a refusal's card or from a refused form.

    It is the card's title, unless that is the general one. Otherwise it is the first paragraph.
    """
    if isinstance(refusal, Card) and refusal.title != l10n.words("That did not work"):
        return (refusal.title,)
    parts = refusal.body if isinstance(refusal, Card) else refusal.intro
    return next((part.spans for part in parts if isinstance(part, Text)), (refusal.title,))


def report_error(error: Exception, request: Request, l10n: Localizer) -> Reply:
    """Logs an unexpected error, and returns the reply for the sender."""
    # In an overheard message, `command` is its first word. Never log what people say to each
    # other.
    command = request.command[:40] if request.awaits_answer else ""
    if isinstance(error, CommitUnknown):
        log.warning("outcome unknown: %s", error, extra={"command": command})
        return _build_unknown_outcome_reply(request, l10n)
    reference = secrets.token_hex(4)
    log.error("request failed", exc_info=error, extra={"reference": reference, "command": command})
    return _build_failure_reply(request, reference, l10n)


def _build_unknown_outcome_reply(request: Request, l10n: Localizer) -> Reply:
    body: tuple[Element, ...] = (
        l10n.text("The database did not respond in time."),
        l10n.text(
            "Check again in a minute. If your change is missing, try again. A vote is never counted twice."
        ),
        *_render_retry_button(request, l10n),
    )
    return Reply(l10n.card(l10n.words("Your change may not have been saved"), *body), refused=True)


def _build_failure_reply(request: Request, reference: str, l10n: Localizer) -> Reply:
    """Returns the reply after an unexpected error. It reveals only the reference of the log entry."""
    body: tuple[Element, ...] = (
        l10n.text(
            "Nothing was changed. If this happens again, give the operator this reference: {reference}.",
            reference=reference,
        ),
        *_render_retry_button(request, l10n),
    )
    return Reply(l10n.card(l10n.words("Something went wrong"), *body), refused=True)


def build_wait_reply(l10n: Localizer) -> Reply:
    """Returns an interim reply, for when the store needs longer than the platform waits for one."""
    body = l10n.text("A confirmation will appear here. If nothing appears within a minute, try again.")
    return Reply(l10n.card(l10n.words("Saving, one moment…"), body))


def build_busy_reply(request: Request, l10n: Localizer) -> Reply:
    body: tuple[Element, ...] = (
        l10n.text("Plenary is handling too many requests right now. Nothing was changed."),
        *_render_retry_button(request, l10n),
    )
    return Reply(l10n.card(l10n.words("Your change could not be saved"), *body), refused=True)


def _render_retry_button(request: Request, l10n: Localizer) -> tuple[Actions, ...]:
    """Returns a *Try again* button that repeats the press, or nothing if no button was pressed.

    It is needed because this reply may replace the message that had the original button.
    """
    is_confirmation = QUESTION_ID_FIELD in request.args.by_name
    if not (request.args.pressed or is_confirmation):
        return ()
    return (Actions((Button(l10n.words("Try again"), request.command, request.args.to_button()),)),)

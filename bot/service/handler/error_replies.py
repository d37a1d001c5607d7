"""Answers that explain why something was not done, or may not have been done."""

from __future__ import annotations

import logging
import secrets
from collections.abc import Iterable, Mapping
from dataclasses import replace

from bot.commands.command import Command
from bot.commands.proposals import QUESTION_ID_FIELD
from bot.commands.referrals import offer_secretariat
from bot.domain.refusal import Refusal, phrase
from bot.phrases import Localizer
from bot.ports import CommitUnknown
from bot.requests import Reply, Request
from bot.service.handler.special_cases import offer_help
from bot.views import Actions, Button, Card, Element, Spans, Style, Text, View

log = logging.getLogger("plenary.dispatch")

LONGEST_TITLE = 90
LONGEST_QUOTE = 60


def answer_refusal(refusal: Refusal, l10n: Localizer) -> Reply:
    """The title is the reason, unless it contains something that a title cannot show, such as an instant."""
    cause, more = l10n.split_phrase(refusal.phrase)
    title = "".join(span for span in cause if isinstance(span, str))
    if len(title) > LONGEST_TITLE or not all(isinstance(span, str) for span in cause):
        title = l10n.words("That did not work")
        more = l10n.phrase(refusal.phrase)
    body: list[Text | Actions] = [l10n.paragraph(*more, style=Style.NOTICE)] if more else []
    if refusal.remedy:
        body.append(l10n.paragraph(*l10n.phrase(refusal.remedy)))
    if buttons := list_offers(refusal, l10n):
        body.append(Actions(buttons))
    return Reply(l10n.card(title, *body), refused=True, about=refusal.about)


def list_offers(refusal: Refusal, l10n: Localizer) -> tuple[Button, ...]:
    return tuple(
        Button("".join(str(span) for span in l10n.phrase(label)), command, args)
        for label, command, args in refusal.buttons
    )


def drop_refused(view: View, refusals: Mapping[Button, Reply], l10n: Localizer) -> View:
    """The view without these buttons. If a card's first one is among them, it says why."""
    if not refusals:
        return view
    if not isinstance(view, Card):
        return replace(view, others=tuple(button for button in view.others if button not in refusals))
    first = view.buttons[0]
    rest = view.drop_buttons(refusals)
    if first not in refusals:
        return rest
    reason = _read_reason(refusals[first].view, l10n)
    return rest.add_notes(l10n.text("{label}: {text}", Style.MUTED, label=first.label, text=reason))


def _read_reason(refusal: View, l10n: Localizer) -> Spans:
    """The words with which `answer_refusal` or a refused form begins."""
    if isinstance(refusal, Card) and refusal.title != l10n.words("That did not work"):
        return (refusal.title,)
    parts = refusal.body if isinstance(refusal, Card) else refusal.intro
    return next((part.spans for part in parts if isinstance(part, Text)), (refusal.title,))


def answer_unknown(request: Request, similar: Iterable[Command], l10n: Localizer) -> Reply:
    refusal = Refusal("“{word}” was not recognised.", word=l10n.excerpt(request.command, LONGEST_QUOTE))
    for command in similar:
        refusal.offer(phrase("{name}", name=l10n.name("verb", command.name)), command.name)
    return answer_refusal(offer_secretariat(offer_help(refusal), request.args.line), l10n)


def report_error(error: Exception, request: Request, l10n: Localizer) -> Reply:
    """Logs an unexpected error, and returns the reply for the sender."""
    command = "" if request.unasked else request.command[:40]  # never log what people say to each other
    if isinstance(error, CommitUnknown):
        log.warning("outcome unknown: %s", error, extra={"command": command})
        return _answer_unsure(request, l10n)
    reference = secrets.token_hex(4)
    log.error("request failed", exc_info=error, extra={"reference": reference, "command": command})
    return _answer_failure(request, reference, l10n)


def _answer_unsure(request: Request, l10n: Localizer) -> Reply:
    body: tuple[Element, ...] = (
        l10n.text("The database did not respond in time."),
        l10n.text(
            "Check again in a minute. If your change is missing, try again. A vote is never counted twice."
        ),
        *_offer_retry(request, l10n),
    )
    return Reply(l10n.card(l10n.words("Your change may not have been saved"), *body), refused=True)


def _answer_failure(request: Request, reference: str, l10n: Localizer) -> Reply:
    """The answer after an unexpected error: only the reference of the log entry."""
    body: tuple[Element, ...] = (
        l10n.text(
            "Nothing was changed. If this happens again, give the operator this reference: {reference}.",
            reference=reference,
        ),
        *_offer_retry(request, l10n),
    )
    return Reply(l10n.card(l10n.words("Something went wrong"), *body), refused=True)


def ask_to_wait(l10n: Localizer) -> Reply:
    """The first answer if the store needs longer than the platform waits. The real one follows."""
    body = l10n.text("A confirmation will appear here. If nothing appears within a minute, try again.")
    return Reply(l10n.card(l10n.words("Saving, one moment…"), body))


def answer_busy(request: Request, l10n: Localizer) -> Reply:
    body: tuple[Element, ...] = (
        l10n.text("Plenary is handling too many requests right now. Nothing was changed."),
        *_offer_retry(request, l10n),
    )
    return Reply(l10n.card(l10n.words("Your change could not be saved"), *body), refused=True)


def _offer_retry(request: Request, l10n: Localizer) -> tuple[Actions, ...]:
    """The same button again, because this answer may replace the message that had it."""
    if not (request.args.pressed or QUESTION_ID_FIELD in request.args.by_name):
        return ()
    return (Actions((Button(l10n.words("Try again"), request.command, request.args.to_button()),)),)

"""Answers that explain why something was not done, or may not have been done."""

from __future__ import annotations

import logging
import secrets
from collections.abc import Iterable, Mapping
from dataclasses import replace

from bot.commands.command import Command
from bot.commands.proposals import ONCE
from bot.commands.referrals import offer_secretariat
from bot.domain.refusal import Refusal, phrase
from bot.phrases import Speech
from bot.ports import CommitUnknown
from bot.requests import Reply, Request
from bot.service.handler.special_cases import offer_help
from bot.views import Actions, Button, Card, Element, Spans, Style, Text, View

log = logging.getLogger("plenary.dispatch")

LONGEST_TITLE = 90
LONGEST_QUOTE = 60


def answer_refusal(refusal: Refusal, speech: Speech) -> Reply:
    """The title is the reason, unless it contains something that a title cannot show, such as an instant."""
    cause, more = speech.split_phrase(refusal.phrase)
    title = "".join(span for span in cause if isinstance(span, str))
    if len(title) > LONGEST_TITLE or not all(isinstance(span, str) for span in cause):
        title, more = speech.words("That did not work"), speech.phrase(refusal.phrase)
    body: list[Text | Actions] = [speech.paragraph(*more, style=Style.NOTICE)] if more else []
    if refusal.remedy:
        body.append(speech.paragraph(*speech.phrase(refusal.remedy)))
    if buttons := list_offers(refusal, speech):
        body.append(Actions(buttons))
    return Reply(speech.card(title, *body), refused=True, about=refusal.about)


def list_offers(refusal: Refusal, speech: Speech) -> tuple[Button, ...]:
    return tuple(
        Button("".join(str(span) for span in speech.phrase(label)), command, args)
        for label, command, args in refusal.buttons
    )


def drop_refused(view: View, refusals: Mapping[Button, Reply], speech: Speech) -> View:
    """The view without these buttons. If a card's first one is among them, it says why."""
    if not refusals:
        return view
    if not isinstance(view, Card):
        return replace(view, others=tuple(button for button in view.others if button not in refusals))
    first = view.buttons[0]
    rest = view.drop_buttons(refusals)
    if first not in refusals:
        return rest
    reason = _read_reason(refusals[first].view, speech)
    return rest.add_notes(speech.text("{label}: {text}", Style.MUTED, label=first.label, text=reason))


def _read_reason(refusal: View, speech: Speech) -> Spans:
    """The words with which `answer_refusal` or a refused form begins."""
    if isinstance(refusal, Card) and refusal.title != speech.words("That did not work"):
        return (refusal.title,)
    parts = refusal.body if isinstance(refusal, Card) else refusal.intro
    return next((part.spans for part in parts if isinstance(part, Text)), (refusal.title,))


def answer_unknown(request: Request, similar: Iterable[Command], speech: Speech) -> Reply:
    refusal = Refusal("I do not know “{word}”.", word=speech.excerpt(request.command, LONGEST_QUOTE))
    for command in similar:
        refusal.offer(phrase("{name}", name=speech.name("verb", command.name)), command.name)
    return answer_refusal(offer_secretariat(offer_help(refusal), request.args.line), speech)


def report_error(error: Exception, request: Request, speech: Speech) -> Reply:
    """Logs an unexpected error, and returns the reply for the sender."""
    command = "" if request.unasked else request.command[:40]  # never log what people say to each other
    if isinstance(error, CommitUnknown):
        log.warning("outcome unknown: %s", error, extra={"command": command})
        return _answer_unsure(request, speech)
    reference = secrets.token_hex(4)
    log.error("request failed", exc_info=error, extra={"reference": reference, "command": command})
    return _answer_failure(request, reference, speech)


def _answer_unsure(request: Request, speech: Speech) -> Reply:
    body: tuple[Element, ...] = (
        speech.text("My database did not answer in time."),
        speech.text("Look again in a minute. If it is missing, do it again: no vote counts twice."),
        *_offer_retry(request, speech),
    )
    return Reply(speech.card(speech.words("I am not sure this was saved"), *body), refused=True)


def _answer_failure(request: Request, reference: str, speech: Speech) -> Reply:
    """The answer after an unexpected error: only the reference of the log entry."""
    body: tuple[Element, ...] = (
        speech.text(
            "Nothing changed. If it happens again, give the operator this reference: {reference}.",
            reference=reference,
        ),
        *_offer_retry(request, speech),
    )
    return Reply(speech.card(speech.words("I could not do this"), *body), refused=True)


def ask_to_wait(speech: Speech) -> Reply:
    """The first answer if the store needs longer than the platform waits. The real one follows."""
    body = speech.text("I will confirm it here. If you hear nothing within a minute, do it again.")
    return Reply(speech.card(speech.words("One moment: I am saving this"), body))


def answer_busy(request: Request, speech: Speech) -> Reply:
    body: tuple[Element, ...] = (
        speech.text("Too many people are asking at once. Nothing changed."),
        *_offer_retry(request, speech),
    )
    return Reply(speech.card(speech.words("I could not save this"), *body), refused=True)


def _offer_retry(request: Request, speech: Speech) -> tuple[Actions, ...]:
    """The same button again, because this answer may replace the message that had it."""
    if not (request.args.pressed or ONCE in request.args.by_name):
        return ()
    return (Actions((Button(speech.words("Try again"), request.command, request.args.to_button()),)),)

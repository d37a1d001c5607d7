"""Shows a refused form again: with the values that were sent, and each error next to its input."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace

from adapters.web.render import Reader, is_empty
from bot import views
from bot.commands.seen_values import SEEN_DIGESTS_FIELD
from bot.requests import Reply


@dataclass(frozen=True, slots=True)
class Fault:
    """Why a form was refused: texts next to inputs, and texts about the whole form."""

    beside: Mapping[str, str]
    above: tuple[views.Element, ...]


def refill_form(form: views.Form, fields: Mapping[str, str]) -> views.Form:
    """Fills a form with the values that were sent. `fields` contains them by the inputs' names."""
    args = tuple(
        (name, fields.get(name, value) if name == SEEN_DIGESTS_FIELD else value) for name, value in form.args
    )
    return replace(form, args=args, inputs=tuple(_refill_input(field, fields) for field in form.inputs))


def _refill_input(field: views.Input, fields: Mapping[str, str]) -> views.Input:
    match field:
        case views.Line() | views.Paragraph() | views.Choice() | views.Several() if field.name not in fields:
            return field
        case views.Ranking():
            return replace(field, places=tuple(_read_places(fields.get(field.name, ""))))
        case views.Several():
            return replace(field, values=tuple(fields.get(field.name, "").split(",")))
        case _:
            return replace(field, value=fields.get(field.name, ""))


def _read_places(order: str) -> Iterator[tuple[str, str]]:
    """The place of each value in “a > c = d ? b”, the text of a submitted ranking."""
    ranked, _, without = order.partition(views.NO_OPINION)
    for place, values in enumerate(ranked.split(">"), 1):
        yield from ((value.strip(), str(place)) for value in values.split("=") if value.strip())
    yield from ((value, views.NO_OPINION) for value in without.split())


def explain_refusal(form: views.Form, reply: Reply, reader: Reader) -> Fault:
    """Shows a refusal next to the input that it names or quotes. Empty inputs get a short text."""
    l10n = reader.l10n
    refused = reply.view
    if isinstance(refused, views.Card) and not reply.refused:  # the form was not sent yet
        return Fault({}, (views.Text((views.Strong(refused.title),), refused.language), *refused.body))
    empty = [field.name for field in form.inputs if not field.optional and is_empty(field)]
    if empty and reply.about in ("", *empty):
        return Fault(dict.fromkeys(empty, l10n.words("This field is required.")), ())
    if not isinstance(refused, views.Card):
        return Fault({}, ())
    cause = views.Text((views.Strong(refused.title),), refused.language)
    texts = [part for part in refused.body if isinstance(part, views.Text)]
    for field in form.inputs:
        value = "" if isinstance(field, views.Ranking | views.Several) else field.value.strip()
        in_title = bool(value and re.search(rf"[“«]\s?{re.escape(value)}\s?[”»]", refused.title))
        is_about = field.name == reply.about and refused.title != l10n.words("That did not work")
        quoted = len(value) > 1 and any(value in text.spans for text in texts)
        if in_title or quoted or field.name == reply.about:
            # There is no room for buttons next to an input.
            title = [f"{refused.title.rstrip('.')}."] if in_title or is_about else []
            beside = " ".join([*title, *(_write_words(text.spans, reader) for text in texts)])
            return Fault({field.name: beside}, tuple(p for p in refused.body if isinstance(p, views.Actions)))
    return Fault({}, (cause, *refused.body))


def _write_words(spans: views.Spans, reader: Reader) -> str:
    """The words of a sentence, with times in the reader's zone."""
    return "".join(
        reader.time(span.at) if isinstance(span, views.Moment) else views.plain((span,)) for span in spans
    )

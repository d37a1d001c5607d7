"""Prepares a refused form to be shown again, with the submitted values and each error next to its input."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace

from adapters.web.render import Reader, is_input_empty
from bot import views
from bot.commands.seen_values import SEEN_DIGESTS_FIELD
from bot.requests import Reply


@dataclass(frozen=True, slots=True)
class FormErrors:
    """Why a form was refused."""

    by_input: Mapping[str, str]
    """The error to show next to each input, by the input's name."""
    above_form: tuple[views.Element, ...]
    """Texts and buttons that concern the whole form."""


def refill_form(form: views.Form, fields: Mapping[str, str]) -> views.Form:
    """Fills a form with the values that were sent. `fields` contains them by the inputs' names."""
    # One hidden field has hashes of the stored values that the sender saw. It keeps its submitted value.
    args = tuple(
        (name, fields.get(name, value) if name == SEEN_DIGESTS_FIELD else value) for name, value in form.args
    )
    return replace(form, args=args, inputs=tuple(_refill_input(field, fields) for field in form.inputs))


def _refill_input(field: views.Input, fields: Mapping[str, str]) -> views.Input:
    match field:
        case views.Line() | views.Paragraph() | views.Choice() | views.Several() if field.name not in fields:
            return field
        case views.Ranking():
            return replace(field, places=tuple(_parse_ranks(fields.get(field.name, ""))))
        case views.Several():
            return replace(field, values=tuple(fields.get(field.name, "").split(",")))
        case _:
            return replace(field, value=fields.get(field.name, ""))


def _parse_ranks(ranking: str) -> Iterator[tuple[str, str]]:
    """Yields (option, rank) for a submitted ranking such as "a > c = d ? b".

    Here a has rank 1, c and d share rank 2, and the voter has no opinion on b.
    """
    ranked, _, no_opinion = ranking.partition(views.NO_OPINION)
    for rank, values in enumerate(ranked.split(">"), 1):
        yield from ((value.strip(), str(rank)) for value in values.split("=") if value.strip())
    yield from ((value, views.NO_OPINION) for value in no_opinion.split())


def explain_refusal(form: views.Form, reply: Reply, reader: Reader) -> FormErrors:
    """Distributes the text of a refusal over the form.

    Required inputs that are empty get a short error. Otherwise the text goes next to the first input that the
    refusal names (`reply.about`) or whose value it quotes, or above the form if there is none.
    """
    l10n = reader.l10n
    view = reply.view
    if isinstance(view, views.Card) and not reply.refused:  # a notice that nothing was sent yet
        return FormErrors({}, (views.Text((views.Strong(view.title),), view.language), *view.body))
    empty_names = [field.name for field in form.inputs if not field.optional and is_input_empty(field)]
    if empty_names and reply.about in ("", *empty_names):
        return FormErrors(dict.fromkeys(empty_names, l10n.words("This field is required.")), ())
    if not isinstance(view, views.Card):
        return FormErrors({}, ())
    heading = views.Text((views.Strong(view.title),), view.language)
    texts = [part for part in view.body if isinstance(part, views.Text)]
    for field in form.inputs:
        value = "" if isinstance(field, views.Ranking | views.Several) else field.value.strip()
        is_quoted_in_title = bool(value and re.search(rf"[“«]\s?{re.escape(value)}\s?[”»]", view.title))
        has_specific_title = field.name == reply.about and view.title != l10n.words("That did not work")
        is_quoted_in_body = len(value) > 1 and any(value in text.spans for text in texts)
        if is_quoted_in_title or is_quoted_in_body or field.name == reply.about:
            # There is no room for buttons next to an input.
            title = [f"{view.title.rstrip('.')}."] if is_quoted_in_title or has_specific_title else []
            error = " ".join([*title, *(_format_plain_text(text.spans, reader) for text in texts)])
            return FormErrors(
                {field.name: error},
                tuple(element for element in view.body if isinstance(element, views.Actions)),
            )
    return FormErrors({}, (heading, *view.body))


def _format_plain_text(spans: views.Spans, reader: Reader) -> str:
    """Returns the spans as plain text, with times in the reader's zone."""
    return "".join(
        reader.format_time(span.at) if isinstance(span, views.Moment) else views.plain((span,))
        for span in spans
    )

"""Ranked ballots on platforms that only offer lists and number fields."""

from __future__ import annotations

from collections.abc import Mapping

from bot.commands.seen_values import SEEN_DIGESTS_FIELD
from bot.phrases import Localizer
from bot.views import NO_OPINION, Card, Form, Ranking, Several, Style, Typed, ranking_field

NO_PLACE = "-"
"""The list's value for “no place”, because no platform accepts an empty value."""

ZERO = "0"
"""The number field's value for “no opinion”, because it only accepts numbers."""

LONGEST_COMMAND = 200  # characters

_MARK = ranking_field("", "")
_MEANINGS = {NO_PLACE: "", ZERO: NO_OPINION}


def list_places(field: Ranking, l10n: Localizer) -> tuple[tuple[str, str], ...]:
    """The choices in the list for one option, as (value, label) pairs."""
    numbers = ((str(place), str(place)) for place in range(1, len(field.options) + 1))
    opinion = ((NO_OPINION, l10n.words("no opinion")),) if field.no_opinion else ()
    return ((NO_PLACE, l10n.words("not ranked")), *numbers, *opinion)


def get_given_places(field: Ranking) -> Mapping[str, str]:
    """The places to show by option, as far as its inputs can show them."""
    known = {str(place) for place in range(1, len(field.options) + 1)}
    known |= {NO_OPINION} if field.no_opinion else set()
    return {value: place for value, place in field.places if place in known}


def write_numbers_hint(field: Ranking, l10n: Localizer) -> str:
    zero = l10n.words("Enter 0 for any option that you have no opinion on.") if field.no_opinion else ""
    return " ".join(part for part in (field.hint, zero) if part.strip())


def is_place(name: str) -> bool:
    """Whether the submitted field belongs to a ranking."""
    return _MARK in name


def parse_entry(name: str, value: str) -> str:
    """Converts a value submitted in a ranking's field; other values stay unchanged."""
    return _MEANINGS.get(value, value) if is_place(name) else value


def is_ballot(form: Form) -> bool:
    """Whether the form is only correct with all its options."""
    return bool(form.instead) or any(isinstance(field, Several | Ranking) for field in form.inputs)


def refer_elsewhere(form: Form, l10n: Localizer, platform: str) -> Card:
    """Says where to fill in a form that is too long for the platform."""
    typed = " ".join(
        (l10n.name("verb", form.command), *(value for name, value in form.args if name != SEEN_DIGESTS_FIELD))
    )
    command = form.instead or typed
    too_long = l10n.text("This form is too long for {platform}.", Style.NOTICE, platform=platform)
    to_type = Typed(command[:LONGEST_COMMAND])
    if not form.has_pages:
        return l10n.card(
            form.title, too_long, l10n.text("Type {command} followed by your answer.", command=to_type)
        )
    return l10n.card(
        form.title,
        too_long,
        l10n.text("Type {command} followed by your answer, or open the form on the web.", command=to_type),
        l10n.button("Open on the web", "web", style=Style.PRIMARY),
    )

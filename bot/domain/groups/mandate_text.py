"""Converts between a group's mandate and the text fields of the form in which members edit it.

A `Charter` is the content of a mandate. Its texts are `Names`: (language, text) pairs, of which the first is
the original. The form shows one language at a time. Objectives and deliverables are typed one per line, and
keep their numbers from version to version:

    2. Customs training module 2027-06-30
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta

from bot.domain.community import Charter, Deliverable, MandateSource, Names, Objective
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.spelling import read_number

MAX_MANDATE_TEXT_LENGTH = 500
"""The limit for each text, such as an objective or a deliverable's title, in code points."""
MAX_MANDATE_ITEMS = 20
"""Maximum number of objectives, and of deliverables."""
MAX_REVIEW_WEEKS, MAX_MINIMUM_UNITS = 520, 1000
"""Upper limits for the review interval, and for the number of organisations that a group needs."""
EMPTY_CHARTER = Charter((), (), date.min, date.min, timedelta(weeks=26))
"""The starting point for a group's first mandate. `date.min` means that a date is not set yet."""

_WEEK = timedelta(weeks=1)
_NUMBERED_LINE = re.compile(r"(\d{1,3})[.)] (.+)")
"""Matches “2. Text” or “2) Text”."""
_TITLE_AND_DUE_DATE = re.compile(r"\s*(.*?\S)[\s,;:–—-]+(\d{4}-\d{2}-\d{2})[.,;]?(?=\s|$)")
"""Matches a deliverable's title (group 1), a separator and an ISO date (group 2): “Handbook, 2027-06-30”."""
_TITLE_AND_URL = re.compile(r"(.*?)\s*(https?://\S+)?")
"""Matches a title and a URL, which are both optional: “Strategy 2030 https://example.org/strategy”.

They describe a `MandateSource`, a document that the mandate is based on: its `pillar` or its `plan`.
"""

Fields = Mapping[str, str]
"""The form's text for each field. A missing field keeps its value, and an empty one deletes it."""


def write_charter_fields(charter: Charter, language: str) -> dict[str, str]:
    """Returns the mandate's values for the form, with its texts in `language`."""
    return {
        "purpose": dict(charter.purpose).get(language, ""),
        "objectives": "\n".join(
            f"{o.number}. {text}" for o in charter.objectives if (text := dict(o.texts).get(language))
        ),
        "deliverables": "\n".join(
            f"{d.number}. {title} {d.due}"
            for d in charter.deliverables
            if (title := dict(d.titles).get(language))
        ),
        "start": str(charter.start) if charter.start != date.min else "",
        "end": str(charter.end) if charter.end != date.min else "",
        "review": str(charter.review // _WEEK),
        "units": str(charter.minimum_units),
        "pillar": _format_source(charter.pillar, language),
        "plan": _format_source(charter.plan, language),
    }


def _format_source(source: MandateSource | None, language: str) -> str:
    return f"{dict(source.titles).get(language, '')} {source.url}".strip() if source else ""


def revise_charter(
    base: Charter, fields: Fields, original_language: str, earlier: Iterable[Charter] = ()
) -> Charter:
    """Returns `base` with the `fields` applied in its original language. Refuses an invalid mandate.

    A changed text loses its translations, which would be outdated. The numbers of objectives and deliverables
    in `earlier` versions are never reused.
    """
    versions = (base, *earlier)
    purpose = _read_purpose(fields, base, original_language)
    revised = replace(
        base,
        purpose=_keep_or_replace(base.purpose, original_language, purpose),
        objectives=_read_objectives(base, fields, original_language, versions),
        deliverables=_read_deliverables(base, fields, original_language, versions),
        start=_read_date_field(fields, "start", base.start),
        end=_read_date_field(fields, "end", base.end),
        review=_read_review_interval(fields, base.review),
        minimum_units=_read_number_field(fields, "units", base.minimum_units, MAX_MINIMUM_UNITS),
        pillar=_read_source(fields, "pillar", base.pillar, original_language),
        plan=_read_source(fields, "plan", base.plan, original_language),
    )
    if revised.end <= revised.start:
        raise Refusal(
            "A mandate cannot end before it starts. "
            "You entered {start} as the start date and {end} as the end date.",
            end=revised.end,
            start=revised.start,
            remedy="Choose a later end date.",
        )
    return revised


def _read_purpose(fields: Fields, base: Charter, original_language: str) -> str:
    purpose = " ".join(fields.get("purpose", dict(base.purpose).get(original_language, "")).split())
    if not purpose:
        raise Refusal("A mandate needs a purpose.", remedy="One sentence is enough.")
    return _check_text_length(purpose)


def _read_objectives(
    base: Charter, fields: Fields, original_language: str, versions: Iterable[Charter]
) -> tuple[Objective, ...]:
    if "objectives" not in fields and base.objectives:
        return base.objectives
    texts_by_number = {o.number: o.texts for o in base.objectives}
    highest_number = max((o.number for charter in versions for o in charter.objectives), default=0)
    lines = _number_lines(
        fields.get("objectives", "").splitlines(), texts_by_number, highest_number, original_language
    )
    if not lines:
        raise Refusal("A mandate needs at least one objective.", remedy="Enter one objective per line.")
    return tuple(
        Objective(n, _keep_or_replace(texts_by_number.get(n, ()), original_language, text))
        for n, text in lines
    )


def _read_deliverables(
    base: Charter, fields: Fields, original_language: str, versions: Iterable[Charter]
) -> tuple[Deliverable, ...]:
    if "deliverables" not in fields:
        return base.deliverables
    titles_by_number = {d.number: d.titles for d in base.deliverables}
    highest_number = max((d.number for charter in versions for d in charter.deliverables), default=0)
    titles_and_dates = list(_parse_deliverables(fields["deliverables"]))
    titles = (title for title, _ in titles_and_dates)
    lines = _number_lines(titles, titles_by_number, highest_number, original_language)
    return tuple(
        Deliverable(n, _keep_or_replace(titles_by_number.get(n, ()), original_language, title), due)
        for (n, title), (_, due) in zip(lines, titles_and_dates, strict=True)
    )


def _parse_deliverables(text: str) -> Iterator[tuple[str, date]]:
    """Yields the title and due date of each deliverable. Refuses a title without a date."""
    offset = 0
    for match in _TITLE_AND_DUE_DATE.finditer(text):
        has_skipped_text = bool(text[offset : match.start()].strip())
        if has_skipped_text:  # a line without a date, which is refused below
            break
        yield match[1].strip(), parse_iso_date(match[2])
        offset = match.end()
    if rest := text[offset:].strip():
        raise Refusal(
            "“{words}” has no due date.",
            words=rest[:80],
            remedy="End each line with a date, for example: Customs training module 2027-06-30",
        )


def _number_lines(
    lines: Iterable[str], existing: Mapping[int, Names], highest_number: int, original_language: str
) -> list[tuple[int, str]]:
    """Returns each line as (number, text).

    A line keeps an existing number if it begins with that number, or repeats its text. Any other line gets
    the next number after `highest_number`.
    """
    number_by_text = {dict(names).get(original_language): number for number, names in existing.items()}
    numbered: dict[int, str] = {}
    for line in _clean_lines(lines):
        number, text = _split_number(line, default_number=number_by_text.get(line, 0))
        # The line is new, or an earlier line has already taken its number.
        if number not in existing or number in numbered:
            highest_number += 1
            number = highest_number
        numbered[number] = _check_text_length(text)
    if len(numbered) > MAX_MANDATE_ITEMS:
        raise Refusal("You can enter up to {most} items.", most=MAX_MANDATE_ITEMS)
    return list(numbered.items())


def _split_number(line: str, default_number: int) -> tuple[int, str]:
    """Splits “2. Text” into its number and its text. A line without a number gets `default_number`."""
    if match := _NUMBERED_LINE.fullmatch(line):
        return int(match[1]), match[2]
    return default_number, line


def _clean_lines(lines: Iterable[str]) -> Iterator[str]:
    """Yields the lines that are not empty, without bullets and extra spaces."""
    for line in lines:
        if text := " ".join(line.split()).lstrip("•*- "):
            yield text


def _keep_or_replace(texts: Names, language: str, text: str) -> Names:
    """Returns `texts` if `text` is unchanged, otherwise only the new text, without translations."""
    return texts if dict(texts).get(language) == text else ((language, text),)


def _check_text_length(text: str) -> str:
    """Returns the text unchanged. Refuses one that is too long."""
    if len(text) > MAX_MANDATE_TEXT_LENGTH:
        raise Refusal(
            "“{words}…” is too long ({length} characters, maximum {limit}).",
            words=text[:40],
            length=len(text),
            limit=MAX_MANDATE_TEXT_LENGTH,
            remedy="Shorten the text, and link to a document for the details.",
        )
    return text


def _read_date_field(fields: Fields, name: str, previous: date) -> date:
    """Returns the field's date, or `previous` if the field is missing. Refuses if there is neither."""
    if name not in fields and previous != date.min:
        return previous
    return parse_iso_date(fields.get(name, ""))


def parse_iso_date(text: str) -> date:
    try:
        return date.fromisoformat(text.strip())
    except ValueError:
        raise Refusal(
            "“{words}” is not a valid date.", words=text, remedy="Enter the date in this format: 2028-12-31."
        ) from None


def _read_review_interval(fields: Fields, previous: timedelta) -> timedelta:
    if "review" not in fields:
        return previous
    weeks = _read_number_field(fields, "review", previous // _WEEK, MAX_REVIEW_WEEKS)
    return weeks * _WEEK


def _read_number_field(fields: Fields, name: str, previous: int, maximum: int) -> int:
    text = fields.get(name, str(previous)).strip()
    # `read_number` returns 0 for a text that is not a number.
    if not 1 <= read_number(text) <= maximum:
        raise Refusal("“{words}” is not a number between 1 and {most}.", words=text, most=maximum)
    return read_number(text)


def _read_source(
    fields: Fields, name: str, previous: MandateSource | None, original_language: str
) -> MandateSource | None:
    if name not in fields:
        return previous
    title, url = _split_title_and_url(fields[name])
    if not title and not url:
        return None
    previous_titles = previous.titles if previous else ()
    titles = _keep_or_replace(previous_titles, original_language, _check_text_length(title or url))
    return MandateSource(titles, url)


def _split_title_and_url(line: str) -> tuple[str, str]:
    """Returns the title and the URL of a document. Either may be empty."""
    match = _TITLE_AND_URL.fullmatch(" ".join(line.split()))
    if not match:
        return "", ""
    return match[1], match[2] or ""


def translate_charter(base: Charter, fields: Fields, language: str) -> Charter:
    """Returns `base` with its translation into `language` replaced. An empty text deletes a translation."""
    with blame_parameter("objectives"):
        objectives = _read_translations(fields, "objectives", [o.number for o in base.objectives])
    with blame_parameter("deliverables"):
        deliverables = _read_translations(fields, "deliverables", [d.number for d in base.deliverables])
    return replace(
        base,
        purpose=_set_translation(base.purpose, language, " ".join(fields.get("purpose", "").split())),
        objectives=tuple(
            replace(o, texts=_set_translation(o.texts, language, objectives.get(o.number, "")))
            for o in base.objectives
        ),
        deliverables=tuple(
            replace(d, titles=_set_translation(d.titles, language, deliverables.get(d.number, "")))
            for d in base.deliverables
        ),
        pillar=_translate_source(base.pillar, language, fields.get("pillar", "")),
        plan=_translate_source(base.plan, language, fields.get("plan", "")),
    )


def _read_translations(fields: Fields, name: str, numbers: Sequence[int]) -> dict[int, str]:
    """Returns the translated lines by number. Due dates are ignored.

    A line that does not begin with a number gets the first of `numbers` that is still free.
    """
    texts: dict[int, str] = {}
    for line in _clean_lines(fields.get(name, "").splitlines()):
        dated_match = _TITLE_AND_DUE_DATE.fullmatch(line)
        undated = dated_match[1] if dated_match else line
        first_free_number = next((n for n in numbers if n not in texts), 0)
        number, text = _split_number(undated, default_number=first_free_number)
        if number not in numbers or number in texts:
            raise Refusal(
                "“{words}” does not match any line in the original text.",
                words=line[:80],
                remedy=(
                    "Enter one translated line for each line of the original, starting with the same number."
                ),
            )
        texts[number] = _check_text_length(text)
    return texts


def _set_translation(texts: Names, language: str, text: str) -> Names:
    others = tuple((code, other_text) for code, other_text in texts if code != language)
    return (*others, (language, _check_text_length(text))) if text else others


def _translate_source(source: MandateSource | None, language: str, line: str) -> MandateSource | None:
    """Sets the title in another language; the link is the same in all languages."""
    if source is None:
        return None
    title, _url = _split_title_and_url(line)
    return replace(source, titles=_set_translation(source.titles, language, title))

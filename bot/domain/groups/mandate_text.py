"""Reads a mandate from the lines that members write, and writes it back, in one language."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta

from bot.domain.community import Charter, Deliverable, Names, Objective, Source
from bot.domain.refusal import Refusal
from bot.domain.spelling import read_number

LONGEST = 500
"""Of an objective or a deliverable's title, in code points."""
MOST = 20
"""Maximum number of objectives, and of deliverables."""
MOST_WEEKS, MOST_UNITS = 520, 1000
EMPTY = Charter((), (), date.min, date.min, timedelta(weeks=26))
"""Starting point for a group's first mandate."""

_WEEK = timedelta(weeks=1)
_NUMBERED = re.compile(r"(\d{1,3})[.)] (.+)")
_PROMISED = re.compile(r"\s*(.*?\S)[\s,;:–—-]+(\d{4}-\d{2}-\d{2})[.,;]?(?=\s|$)")
_SOURCE = re.compile(r"(.*?)\s*(https?://\S+)?")

Fields = Mapping[str, str]
"""Text per field. A missing field changes nothing, an empty one is deleted."""


def write_charter_fields(charter: Charter, language: str) -> dict[str, str]:
    """The mandate in one language, as the values of a form."""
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
        "pillar": _write_source(charter.pillar, language),
        "plan": _write_source(charter.plan, language),
    }


def _write_source(source: Source | None, language: str) -> str:
    return f"{dict(source.titles).get(language, '')} {source.url}".strip() if source else ""


def revise_charter(base: Charter, fields: Fields, original: str, earlier: Iterable[Charter] = ()) -> Charter:
    """Applies `fields` to `base` in the original language. Refuses an invalid mandate.

    A changed text loses its translations, which would be outdated. Numbers of `earlier` objectives and
    deliverables are never reused.
    """
    versions = (base, *earlier)
    drafted = replace(
        base,
        purpose=_keep_or_replace(base.purpose, original, _read_purpose(fields, base, original)),
        objectives=_read_objectives(base, fields, original, versions),
        deliverables=_read_deliverables(base, fields, original, versions),
        start=_read_day_field(fields, "start", base.start),
        end=_read_day_field(fields, "end", base.end),
        review=_read_number_field(fields, "review", base.review // _WEEK, MOST_WEEKS) * _WEEK
        if "review" in fields
        else base.review,
        minimum_units=_read_number_field(fields, "units", base.minimum_units, MOST_UNITS),
        pillar=_read_source(fields, "pillar", base.pillar, original),
        plan=_read_source(fields, "plan", base.plan, original),
    )
    if drafted.end <= drafted.start:
        raise Refusal(
            "A mandate cannot end before it starts. "
            "You entered {start} as the start date and {end} as the end date.",
            end=drafted.end,
            start=drafted.start,
            remedy="Choose a later end date.",
        )
    return drafted


def _read_purpose(fields: Fields, base: Charter, original: str) -> str:
    purpose = " ".join(fields.get("purpose", dict(base.purpose).get(original, "")).split())
    if not purpose:
        raise Refusal("A mandate needs a purpose.", remedy="One sentence is enough.")
    return _refuse_too_long(purpose)


def _read_objectives(
    base: Charter, fields: Fields, original: str, versions: Iterable[Charter]
) -> tuple[Objective, ...]:
    if "objectives" not in fields and base.objectives:
        return base.objectives
    known = {o.number: o.texts for o in base.objectives}
    used = max((o.number for charter in versions for o in charter.objectives), default=0)
    lines = _number_lines(fields.get("objectives", "").splitlines(), known, used, original)
    if not lines:
        raise Refusal("A mandate needs at least one objective.", remedy="Enter one objective per line.")
    return tuple(Objective(n, _keep_or_replace(known.get(n, ()), original, text)) for n, text in lines)


def _read_deliverables(
    base: Charter, fields: Fields, original: str, versions: Iterable[Charter]
) -> tuple[Deliverable, ...]:
    if "deliverables" not in fields:
        return base.deliverables
    known = {d.number: d.titles for d in base.deliverables}
    used = max((d.number for charter in versions for d in charter.deliverables), default=0)
    dated = list(_parse_deliverables(fields["deliverables"]))
    lines = _number_lines((title for title, _ in dated), known, used, original)
    return tuple(
        Deliverable(n, _keep_or_replace(known.get(n, ()), original, title), due)
        for (n, title), (_, due) in zip(lines, dated, strict=True)
    )


def _parse_deliverables(text: str) -> Iterator[tuple[str, date]]:
    """Reads the titles and due days of deliverables. Refuses a title without a day."""
    at = 0
    for match in _PROMISED.finditer(text):
        if text[at : match.start()].strip():
            break
        yield match[1].strip(), read_day(match[2])
        at = match.end()
    if rest := text[at:].strip():
        raise Refusal(
            "“{words}” has no due date.",
            words=rest[:80],
            remedy="End each line with a date, for example: Customs training module 2027-06-30",
        )


def _number_lines(
    lines: Iterable[str], known: Mapping[int, Names], used: int, original: str
) -> list[tuple[int, str]]:
    """Numbers the lines: by the number at the beginning, by equal text, or with a new number."""
    texts = {dict(names).get(original): number for number, names in known.items()}
    numbered: dict[int, str] = {}
    for line in _clean_lines(lines):
        mark = _NUMBERED.fullmatch(line)
        number, text = (int(mark[1]), mark[2]) if mark else (texts.get(line, 0), line)
        if number not in known or number in numbered:
            number = used = used + 1
        numbered[number] = _refuse_too_long(text)
    if len(numbered) > MOST:
        raise Refusal("You can enter up to {most} items.", most=MOST)
    return list(numbered.items())


def _clean_lines(lines: Iterable[str]) -> Iterator[str]:
    for line in lines:
        if words := " ".join(line.split()).lstrip("•*- "):
            yield words


def _keep_or_replace(texts: Names, language: str, text: str) -> Names:
    return texts if dict(texts).get(language) == text else ((language, text),)


def _refuse_too_long(text: str) -> str:
    if len(text) > LONGEST:
        raise Refusal(
            "“{words}…” is too long ({length} characters, maximum {limit}).",
            words=text[:40],
            length=len(text),
            limit=LONGEST,
            remedy="Shorten the text, and link to a document for the details.",
        )
    return text


def _read_day_field(fields: Fields, name: str, before: date) -> date:
    return read_day(fields.get(name, "")) if name in fields or before == date.min else before


def read_day(words: str) -> date:
    try:
        return date.fromisoformat(words.strip())
    except ValueError:
        raise Refusal(
            "“{words}” is not a valid date.", words=words, remedy="Enter the date in this format: 2028-12-31."
        ) from None


def _read_number_field(fields: Fields, name: str, before: int, most: int) -> int:
    words = fields.get(name, str(before)).strip()
    if not 1 <= read_number(words) <= most:
        raise Refusal("“{words}” is not a number between 1 and {most}.", words=words, most=most)
    return read_number(words)


def _read_source(fields: Fields, name: str, before: Source | None, original: str) -> Source | None:
    if name not in fields:
        return before
    match = _SOURCE.fullmatch(" ".join(fields[name].split()))
    title, url = (match[1], match[2] or "") if match else ("", "")
    if not title and not url:
        return None
    return Source(
        _keep_or_replace(before.titles if before else (), original, _refuse_too_long(title or url)), url
    )


def translate_charter(base: Charter, fields: Fields, language: str) -> Charter:
    """Sets the texts of another language than the original; an empty text deletes the translation."""
    objectives = _read_translations(fields, "objectives", [o.number for o in base.objectives])
    deliverables = _read_translations(fields, "deliverables", [d.number for d in base.deliverables])
    return replace(
        base,
        purpose=_set_language(base.purpose, language, " ".join(fields.get("purpose", "").split())),
        objectives=tuple(
            replace(o, texts=_set_language(o.texts, language, objectives.get(o.number, "")))
            for o in base.objectives
        ),
        deliverables=tuple(
            replace(d, titles=_set_language(d.titles, language, deliverables.get(d.number, "")))
            for d in base.deliverables
        ),
        pillar=_translate_source(base.pillar, language, fields.get("pillar", "")),
        plan=_translate_source(base.plan, language, fields.get("plan", "")),
    )


def _read_translations(fields: Fields, name: str, numbers: Sequence[int]) -> dict[int, str]:
    """The translations by the number at their beginning, or in order. Due days are ignored."""
    texts: dict[int, str] = {}
    for line in _clean_lines(fields.get(name, "").splitlines()):
        undated = promise[1] if (promise := _PROMISED.fullmatch(line)) else line
        mark = _NUMBERED.fullmatch(undated)
        following = next((n for n in numbers if n not in texts), 0)
        number, text = (int(mark[1]), mark[2]) if mark else (following, undated)
        if number not in numbers or number in texts:
            raise Refusal(
                "“{words}” does not match any line in the original text.",
                words=line[:80],
                remedy=(
                    "Enter one translated line for each line of the original, starting with the same number."
                ),
            )
        texts[number] = _refuse_too_long(text)
    return texts


def _set_language(texts: Names, language: str, text: str) -> Names:
    others = tuple((code, known) for code, known in texts if code != language)
    return (*others, (language, _refuse_too_long(text))) if text else others


def _translate_source(source: Source | None, language: str, line: str) -> Source | None:
    """Sets the title in another language; the link is the same in all languages."""
    if source is None:
        return None
    match = _SOURCE.fullmatch(" ".join(line.split()))
    return replace(source, titles=_set_language(source.titles, language, match[1] if match else ""))

"""Corrects the wording of the minutes. Each form begins with the present text."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

from bot.commands.command import Param, Saved, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.left_out import say_left_out
from bot.commands.params import find_language, list_languages, offer_names
from bot.commands.registry import Router
from bot.domain.meetings.minutes import Minutes, MinutesState, Part
from bot.domain.policy import Action
from bot.domain.prose import Run
from bot.domain.refusal import Refusal, phrase
from bot.domain.text_limits import check_length
from bot.domain.titled_links import has_title, spell_out
from bot.facts.meetings import read_meeting
from bot.facts.minutes import read_minutes_state
from bot.meetings.cards import minutes_persons
from bot.meetings.cards.minutes_corrections import digest_text, tidy_lines, write_part
from bot.meetings.cards.minutes_versions import Content, draft_content, read_content
from bot.meetings.commands.minutes import MEETING, find_minutes, refuse_settled
from bot.meetings.jobs import open_job_form
from bot.meetings.minutes import keep_version
from bot.phrases import marked
from bot.requests import Reply
from bot.views import Card, Element, Form, Paragraph, Prose, Style, Text
from bot.votes.cards.endorsements import link_minutes

router = Router()

LONGEST = 3000
"""Code points of a part's text. A part that is drafted nearly that long, or longer, may grow by `GROWTH`."""
GROWTH = 1000
AS_DRAFTED = "-"
"""Typed to restore the drafted text."""


def _choose_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("meeting"):
        return build_form(ctx, ctx.command, values)
    part = _read_part(ctx)
    shown = {"meeting": ctx.text("meeting"), "part": part or "", "language": ctx.text("language")}
    if part:
        shown[f"text-{part}"] = values.get("text", "")
    return open_job_form(ctx, "correct-parts", shown)


_KEYS = (
    replace(MEETING, key=True),
    Param("part", Takes.WORD, "Part", optional=True, key=True, options=offer_names("note part", Part)),
    Param("language", Takes.WORD, "Language", optional=True, key=True, options=list_languages),
)


@router.command(
    "correct",
    Action.ADMINISTER,
    summary="Correct a part of the minutes",
    example="correct 1 agenda en The pilot was discussed at length.",
    params=(*_KEYS, Param("text", Takes.TEXT, "Text", optional=True)),
    title="Correct the minutes",
    submit="Save the correction",
    form=_choose_form,
)
def correct(ctx: Context) -> Reply:
    """Takes one typed part, or a released form with a box for each part."""
    minutes, content = _find_open_minutes(ctx)
    part = _read_part(ctx)
    language = _read_language(ctx)
    if part and ctx.text("text"):
        ctx.exact["language"] = language
        return _save_corrections(ctx, minutes, content, language, {part: ctx.text("text")})
    if any(f"text-{which}" in ctx.request.args.fields for which in Part):
        _refuse_overtaken(ctx, content, language)
        return correct_parts(ctx)
    return Reply(open_form(ctx, ctx.words))


def _find_open_minutes(ctx: Context) -> tuple[Minutes, Content]:
    minutes = find_minutes(ctx)
    refuse_settled(ctx, minutes)
    return minutes, _read_current_content(ctx, minutes)


def _read_part(ctx: Context) -> Part | None:
    unknown = marked("The minutes have no part called “{word}”.")
    return ctx.choose("note part", Part, ctx.text("part"), unknown) if ctx.text("part") else None


def _read_language(ctx: Context) -> str:
    languages = ctx.tx.community.languages
    if not ctx.text("language"):
        return ctx.language if ctx.language in languages else languages[0]
    if code := find_language(ctx, ctx.text("language")):
        return code
    raise Refusal(
        "The minutes are not written in “{language}”.",
        language=ctx.text("language"),
        remedy=phrase("Choose one of: {codes}.", codes=", ".join(languages)),
    )


def _read_current_content(ctx: Context, minutes: Minutes) -> Content:
    if read_minutes_state(ctx.tx, minutes) is not MinutesState.DRAFT:
        return read_content(minutes.latest.content)
    speeches = map(ctx.speeches, ctx.tx.community.languages)
    return draft_content(ctx.tx, read_meeting(ctx.tx, minutes.meeting_id), minutes, speeches)


def _find_limit(text: str) -> int:
    return max(LONGEST, len(text) + GROWTH)


def _read_saved(ctx: Context) -> Saved:
    """One part, or each part that has a text. Very long ones are corrected on the page."""
    ctx.authorise(Action.ADMINISTER)
    _, content = _find_open_minutes(ctx)
    language = _read_language(ctx)
    if part := _read_part(ctx):
        return Saved({f"text-{part}": write_part(content.part(part, language))})
    texts = {f"text-{which}": write_part(card) for which, card in content.list_parts(language)}
    sent = ctx.request.args.fields
    return Saved({name: text for name, text in texts.items() if 0 < len(text) <= LONGEST or name in sent})


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("meeting"):
        return build_form(ctx, ctx.command, values)
    minutes, content = _find_open_minutes(ctx)
    language = _read_language(ctx)
    intro: list[Element] = [
        ctx.muted("Tables stay. Name organisations, not people. “-” restores the draft."),
        link_minutes(minutes.meeting_id, ctx.speech, ctx.url),
    ]
    if read_minutes_state(ctx.tx, minutes) is MinutesState.CIRCULATED:
        intro.append(ctx.speech.text("If you correct it, everybody who can vote gets a message."))
    cards = {f"text-{part}": content.part(part, language) for part in Part if f"text-{part}" in values}
    boxes = tuple(
        Paragraph(name, card.title, values[name], optional=True, limit=_find_limit(write_part(card)))
        for name, card in cards.items()
    )
    form = build_form(ctx, replace(ctx.command, params=_KEYS), {**values, "language": language}, tuple(intro))
    return replace(form, inputs=boxes)


@router.command(
    "correct-parts",
    Action.ADMINISTER,
    hidden=True,
    never_asks=True,  # its form says who gets a message
    summary="Correct the minutes",
    example="correct-parts 1",
    params=(*_KEYS, *(Param(f"text-{part}", Takes.TEXT, "Text", optional=True) for part in Part)),
    submit="Save the correction",
    stored=_read_saved,
    form=_build_form,
)
def correct_parts(ctx: Context) -> Reply:
    fields = ctx.request.args.fields
    sent = {part: fields[f"text-{part}"] for part in Part if f"text-{part}" in fields}
    if not sent:
        return Reply(open_form(ctx, ctx.words))
    minutes, content = _find_open_minutes(ctx)
    language = _read_language(ctx)
    changes = {
        part: tidy_lines(text) or AS_DRAFTED
        for part, text in sent.items()
        if _is_changed(fields, part, content.part(part, language))
    }
    return _save_corrections(ctx, minutes, content, language, changes)


def _is_changed(fields: Mapping[str, str], part: Part, present: Card) -> bool:
    """A released form says in “PART-was” which text its box began with."""
    unchanged = (fields.get(f"{part}-was"), digest_text(write_part(present)))
    return digest_text(fields[f"text-{part}"]) not in unchanged


def _refuse_overtaken(ctx: Context, content: Content, language: str) -> None:
    """Refuses a box of a released form if its part has changed since the form was made."""
    fields = ctx.request.args.fields
    for part in (part for part in Part if f"text-{part}" in fields):
        card = content.part(part, language)
        if _is_changed(fields, part, card) and fields.get(f"{part}-was") != digest_text(write_part(card)):
            raise Refusal(
                "“{part}” has changed while you were writing.",
                part=card.title,
                remedy="Open it again and repeat your change.",
            ).offer("Correct it", "correct", ctx.text("meeting"), part.value, language)


def _save_corrections(
    ctx: Context, minutes: Minutes, content: Content, language: str, changes: Mapping[Part, str]
) -> Reply:
    if not changes:
        raise Refusal("Nothing has changed since version {number}.", number=minutes.latest.number)
    too_long = phrase("The text is too long: {length} characters of {limit}.")
    corrections = dict(content.corrections)
    for part, text in changes.items():
        drafted = write_part(replace(content, corrections={}).part(part, language))
        corrections[part, language] = check_length(text, _find_limit(drafted), too_long)
    before = content
    content = replace(content, corrections={k: text for k, text in corrections.items() if text != AS_DRAFTED})
    corrected = keep_version(ctx.tx, minutes.meeting_id, content, ctx.member.id)
    new_text: list[Element] = []
    if ctx.text("text"):  # a typed correction is shown as it reads now
        card = content.part(next(iter(changes)), language)
        new_text = [
            ctx.speech.paragraph(card.title, style=Style.HEADING),
            *minutes_persons.name_persons(ctx.tx, card.body),
        ]
    others = {code: name for code, name in list_languages(ctx) if code != language}
    rest, number = ", ".join(others.values()), str(minutes.meeting_id)
    return ctx.done(
        "Corrected",
        ctx.speech.text("This is version {number}.", number=corrected.latest.number),
        *new_text,
        _name_lost_links(ctx, [(before.part(p, language), content.part(p, language)) for p in changes]),
        ctx.muted("It says the same as before in: {languages}.", languages=rest) if rest else None,
        ctx.button("Read it", "note", number),
        *(
            ctx.button("Correct: {name}", "correct", number, min(changes).value, code, name=name)
            for code, name in others.items()
        ),
    )


def _name_lost_links(ctx: Context, parts: Iterable[tuple[Card, Card]]) -> Text | None:
    """A corrected part is plain text, so a note that was reworded there loses what is behind its titles."""
    lost = [
        ctx.speech.words("the link {link}", link=spell_out(link))
        for before, after in parts
        for link in _list_titled_links(before)
        if link not in _list_titled_links(after) and link.url not in write_part(after)
    ]
    return say_left_out(ctx, lost) if lost else None


def _list_titled_links(card: Card) -> list[Run]:
    lines = (line for element in card.body if isinstance(element, Prose) for line in element.lines)
    return [run for line in lines for run in line.runs if has_title(run)]

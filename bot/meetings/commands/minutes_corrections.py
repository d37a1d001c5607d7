"""The commands and forms that correct the minutes. Each form begins with the present text."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.commands.command import Param, Saved, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.params import find_language, list_languages, offer_names
from bot.commands.registry import Router
from bot.domain.meetings.minutes import Minutes, MinutesState, Part
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.facts.meetings import read_meeting
from bot.facts.minutes import read_minutes_state
from bot.meetings.cards.minutes_corrections import (
    digest_text,
    find_passage,
    list_lines,
    tidy_lines,
    write_hint,
    write_part,
)
from bot.meetings.cards.minutes_languages import list_corrected_lines
from bot.meetings.cards.minutes_versions import Content, draft_content, read_content
from bot.meetings.commands.minutes import MEETING, find_minutes, refuse_settled
from bot.meetings.commands.minutes_saving import (
    AS_DRAFTED,
    GROWTH,
    LONGEST,
    TRANSLATION,
    YES,
    find_limit,
    is_marked_as_translation,
    is_released_form,
    save_corrections,
)
from bot.meetings.jobs import open_job_form
from bot.phrases import marked
from bot.requests import Reply
from bot.views import Card, Element, Form, Paragraph, Style
from bot.votes.cards.endorsements import link_minutes

router = Router()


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
        return save_corrections(ctx, minutes, content, language, {part: ctx.text("text")})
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


def _awaits_translation(ctx: Context, content: Content, part: Part) -> bool:
    """Whether the form is for a part that needs a translation. Saving it unchanged says that it is right."""
    return part is _read_part(ctx) and (part, _read_language(ctx)) in content.uncorrected


def _read_saved(ctx: Context) -> Saved:
    """One part, or each part that has a text. Very long ones are corrected on the page."""
    ctx.authorise(Action.ADMINISTER)
    _, content = _find_open_minutes(ctx)
    language = _read_language(ctx)
    if part := _read_part(ctx):
        text = write_part(content.part(part, language))
        return Saved({f"text-{part}": text}, is_draft=_awaits_translation(ctx, content, part))
    texts = {f"text-{which}": write_part(card) for which, card in content.list_parts(language)}
    sent = ctx.request.args.fields
    return Saved({name: text for name, text in texts.items() if 0 < len(text) <= LONGEST or name in sent})


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("meeting"):
        return build_form(ctx, ctx.command, values)
    minutes, content = _find_open_minutes(ctx)
    language = _read_language(ctx)
    cards = {f"text-{part}": content.part(part, language) for part in Part if f"text-{part}" in values}
    boxes = tuple(
        Paragraph(name, card.title, values[name], optional=True, limit=find_limit(write_part(card)))
        for name, card in cards.items()
    )
    shown = {**values, "language": language}
    part = _read_part(ctx)
    if part is None or not _awaits_translation(ctx, content, part):
        return _build_boxes_form(ctx, minutes, shown, boxes)
    form = _build_boxes_form(ctx, minutes, {TRANSLATION.name: YES, **shown}, boxes)
    wording = ctx.speech.excerpt(" ".join(list_corrected_lines(content, part)), GROWTH)
    model = [ctx.speech.text("The correction to translate: {text}", text=wording)] if wording else []
    return replace(form, intro=(*model, *form.intro))


def _build_boxes_form(
    ctx: Context, minutes: Minutes, values: Mapping[str, str], boxes: Sequence[Paragraph]
) -> Form:
    has_decisions = any(box.name == f"text-{Part.DECISIONS}" for box in boxes)
    intro: list[Element] = [
        ctx.speech.paragraph(write_hint(ctx.speech, has_decisions=has_decisions), style=Style.MUTED),
        link_minutes(minutes.meeting_id, ctx.speech, ctx.url),
    ]
    if read_minutes_state(ctx.tx, minutes) is MinutesState.CIRCULATED:
        intro.append(ctx.speech.text("If you correct it, everybody who can vote gets a message."))
    params = [param for param in ctx.command.params if param.key]
    if len(ctx.tx.community.languages) > 1:
        params.append(TRANSLATION)
    form = build_form(ctx, replace(ctx.command, params=tuple(params)), values, tuple(intro))
    return replace(form, inputs=(*boxes, *form.inputs))


@router.command(
    "correct-parts",
    Action.ADMINISTER,
    hidden=True,
    never_asks=True,  # its form says who gets a message
    summary="Correct the minutes",
    example="correct-parts 1",
    params=(
        *_KEYS,
        *(Param(f"text-{part}", Takes.TEXT, "Text", optional=True) for part in Part),
        TRANSLATION,
    ),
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
        part: tidy_lines(text) or _read_emptied_box(ctx, content, part)
        for part, text in sent.items()
        if _is_changed(fields, part, content.part(part, language)) or _awaits_translation(ctx, content, part)
    }
    return save_corrections(ctx, minutes, content, language, changes)


def _read_emptied_box(ctx: Context, content: Content, part: Part) -> str:
    """It restores the drafted text, unless it deletes the lines of recorded decisions."""
    had_decisions = part is Part.DECISIONS and any(content.read_decisions(_read_language(ctx)))
    is_translation = is_marked_as_translation(ctx)
    return "" if had_decisions and not (is_translation or is_released_form(ctx, part)) else AS_DRAFTED


def _find_passage(ctx: Context, card: Card) -> tuple[str, range]:
    passage = find_passage(card, ctx.text("number"))
    if passage is None:
        refusal = Refusal("The minutes have no item {number}.", number=ctx.text("number"))
        raise refusal.offer("Read it", "note", ctx.text("meeting"))
    return passage


def _read_saved_passage(ctx: Context) -> Saved:
    ctx.authorise(Action.ADMINISTER)
    _, content = _find_open_minutes(ctx)
    card = content.part(Part.AGENDA, _read_language(ctx))
    _, places = _find_passage(ctx, card)
    return Saved({"text": "\n".join(list_lines(card)[places.start : places.stop])})


def _build_passage_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not (ctx.text("meeting") and ctx.text("number")):
        return build_form(ctx, ctx.command, values)
    minutes, content = _find_open_minutes(ctx)
    language = _read_language(ctx)
    heading, _ = _find_passage(ctx, content.part(Part.AGENDA, language))
    text = values.get("text", "")
    box = Paragraph("text", heading, text, optional=True, limit=find_limit(text))
    return _build_boxes_form(ctx, minutes, {**values, "language": language}, (box,))


@router.command(
    "correct-passage",
    Action.ADMINISTER,
    hidden=True,
    never_asks=True,  # its form says who gets a message
    summary="Correct an item of the minutes",
    example="correct-passage 1 2",
    params=(
        _KEYS[0],
        Param("number", Takes.NUMBER, "Item", key=True),
        _KEYS[2],
        Param("text", Takes.TEXT, "Text", optional=True),
        TRANSLATION,
    ),
    title="Correct the minutes",
    submit="Save the correction",
    stored=_read_saved_passage,
    form=_build_passage_form,
)
def correct_passage(ctx: Context) -> Reply:
    """An emptied box strikes the item's text."""
    if "text" not in ctx.request.args.fields:
        return Reply(open_form(ctx, ctx.words))
    minutes, content = _find_open_minutes(ctx)
    language = _read_language(ctx)
    card = content.part(Part.AGENDA, language)
    _, places = _find_passage(ctx, card)
    own = tidy_lines(ctx.request.args.fields["text"]).splitlines()
    if own == [AS_DRAFTED]:
        drafted = content.find_drafted(Part.AGENDA, language)
        _, drafted_places = _find_passage(ctx, drafted)
        own = list_lines(drafted)[drafted_places.start : drafted_places.stop]
    lines = list_lines(card)
    text = "\n".join([*lines[: places.start], *own, *lines[places.stop :]])
    changes = {Part.AGENDA: text} if text != write_part(card) else {}
    return save_corrections(ctx, minutes, content, language, changes)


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

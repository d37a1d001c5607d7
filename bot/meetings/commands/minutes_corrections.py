"""Corrects the wording of the minutes. Each form begins with the present text."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.params import find_language, list_languages, offer_names
from bot.commands.registry import Router
from bot.domain.meetings.minutes import Minutes, MinutesState, Part
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.domain.text_limits import check_length
from bot.facts.meetings import read_meeting
from bot.facts.minutes import read_minutes_state
from bot.meetings.cards import minutes_persons
from bot.meetings.cards.minutes_corrections import digest_text, tidy_lines, write_part
from bot.meetings.cards.minutes_versions import Content, draft_content, read_content
from bot.meetings.commands.minutes import MEETING, find_minutes, refuse_settled
from bot.meetings.minutes import keep_version
from bot.phrases import marked
from bot.requests import Reply
from bot.views import Element, Form, Paragraph, Style
from bot.votes.cards.endorsements import link_minutes

router = Router()

LONGEST = 3000
"""Code points of a part's text. A part that is drafted nearly that long, or longer, may grow by `GROWTH`."""
GROWTH = 1000
AS_DRAFTED = "-"
"""Typed to restore the drafted text."""


@router.command(
    "correct",
    Action.ADMINISTER,
    summary="Correct a part of the minutes",
    example="correct 1 agenda en The pilot was discussed at length.",
    params=(
        MEETING,
        Param("part", Takes.WORD, "Part", optional=True, options=offer_names("note part", Part)),
        Param("language", Takes.WORD, "Language", optional=True, options=list_languages),
        Param("text", Takes.TEXT, "Text", optional=True),
    ),
    title="Correct the minutes",
)
def correct(ctx: Context) -> Reply:
    """Takes one typed part, or a form with a field for each part."""
    minutes = find_minutes(ctx)
    refuse_settled(ctx, minutes)
    unknown = marked("The minutes have no part called “{word}”.")
    part = ctx.choose("note part", Part, ctx.text("part"), unknown) if ctx.text("part") else None
    language, content = _read_language(ctx), _read_current_content(ctx, minutes)
    if part and ctx.text("text"):
        return _save_corrections(ctx, minutes, content, language, {part: ctx.text("text")})
    if any(f"text-{which}" in ctx.request.args.fields for which in Part):
        return _save_corrections(ctx, minutes, content, language, _read_changes(ctx, content, language))
    return Reply(_build_form(ctx, minutes, content, language, part))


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


def _build_form(ctx: Context, minutes: Minutes, content: Content, language: str, part: Part | None) -> Form:
    """A box for one part, or for each part that has a text. Very long ones are corrected on the page."""
    if part:
        cards = [(part, content.part(part, language))]
    else:
        parts = content.list_parts(language)
        cards = [(which, card) for which, card in parts if 0 < len(write_part(card)) <= LONGEST]
    texts = [(which, card.title, write_part(card)) for which, card in cards]
    intro: list[Element] = [
        ctx.muted("Tables stay. Name organisations, not people. “-” restores the draft."),
        link_minutes(minutes.meeting_id, ctx.speech, ctx.url),
    ]
    if read_minutes_state(ctx.tx, minutes) is MinutesState.CIRCULATED:
        intro.append(ctx.speech.text("If you correct it, everybody who can vote gets a message."))
    began = ((f"{which}-was", digest_text(text)) for which, _, text in texts)
    return Form(
        ctx.speech.words("Correct the minutes"),
        "correct",
        tuple(
            Paragraph(f"text-{which}", title, text, optional=True, limit=_find_limit(text))
            for which, title, text in texts
        ),
        ctx.speech.words("Save"),
        ctx.language,
        (("meeting", str(minutes.meeting_id)), ("language", language), *began),
        tuple(intro),
    )


def _read_changes(ctx: Context, content: Content, language: str) -> dict[Part, str]:
    """The boxes that were changed. Refuses one whose part has changed since the form was made."""
    fields, changes = ctx.request.args.fields, {}
    for part in (part for part in Part if f"text-{part}" in fields):
        card, began = content.part(part, language), fields.get(f"{part}-was")
        present = digest_text(write_part(card))
        if digest_text(fields[f"text-{part}"]) in (began, present):
            continue
        if began != present:
            raise Refusal(
                "“{part}” has changed while you were writing.",
                part=card.title,
                remedy="Open it again and repeat your change.",
            ).offer("Correct it", "correct", ctx.text("meeting"), part.value, language)
        changes[part] = tidy_lines(fields[f"text-{part}"]) or AS_DRAFTED
    return changes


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
        ctx.muted("It says the same as before in: {languages}.", languages=rest) if rest else None,
        ctx.button("Read it", "note", number),
        *(
            ctx.button("Correct: {name}", "correct", number, min(changes).value, code, name=name)
            for code, name in others.items()
        ),
    )

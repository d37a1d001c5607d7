"""Corrects the wording of the minutes. Each form begins with the present text."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from bot.commands.command import Param, Saved, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.left_out import say_left_out
from bot.commands.params import find_language, list_languages, offer_names
from bot.commands.registry import Router
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.minutes import Minutes, MinutesState, Part
from bot.domain.policy import Action
from bot.domain.prose import Run
from bot.domain.refusal import Refusal, phrase
from bot.domain.text_limits import check_length
from bot.domain.titled_links import has_title, spell_out
from bot.facts.meetings import read_meeting
from bot.facts.minutes import read_minutes_state
from bot.meetings.cards import minutes_persons
from bot.meetings.cards.decisions import render_original, render_withdrawn
from bot.meetings.cards.minutes_corrections import (
    digest_text,
    find_passage,
    list_lines,
    tidy_lines,
    write_hint,
    write_part,
)
from bot.meetings.cards.minutes_languages import (
    Corrected,
    build_translation_buttons,
    correct_part,
    list_corrected_lines,
    render_uncorrected,
)
from bot.meetings.cards.minutes_versions import Content, draft_content, read_content
from bot.meetings.commands.minutes import MEETING, find_minutes, refuse_settled
from bot.meetings.jobs import open_job_form
from bot.meetings.minuted_decisions import DecisionChanges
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
_YES = "yes"
_ONLY = Param(
    "translation",
    Takes.WORD,
    "Other languages",
    optional=True,
    hint="Without this, I make the same change there.",
    options=lambda ctx: [(_YES, ctx.speech.words("Leave them: this is a translation"))],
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
        Paragraph(name, card.title, values[name], optional=True, limit=_find_limit(write_part(card)))
        for name, card in cards.items()
    )
    shown = {**values, "language": language}
    part = _read_part(ctx)
    if part is None or not _awaits_translation(ctx, content, part):
        return _build_boxes_form(ctx, minutes, shown, boxes)
    form = _build_boxes_form(ctx, minutes, {_ONLY.name: _YES, **shown}, boxes)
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
        params.append(_ONLY)
    form = build_form(ctx, replace(ctx.command, params=tuple(params)), values, tuple(intro))
    return replace(form, inputs=(*boxes, *form.inputs))


@router.command(
    "correct-parts",
    Action.ADMINISTER,
    hidden=True,
    never_asks=True,  # its form says who gets a message
    summary="Correct the minutes",
    example="correct-parts 1",
    params=(*_KEYS, *(Param(f"text-{part}", Takes.TEXT, "Text", optional=True) for part in Part), _ONLY),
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
        if _is_changed(fields, part, content.part(part, language)) or _awaits_translation(ctx, content, part)
    }
    return _save_corrections(ctx, minutes, content, language, changes)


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
    box = Paragraph("text", heading, text, optional=True, limit=_find_limit(text))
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
        _ONLY,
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
    before = content
    is_translation = ctx.text(_ONLY.name) == _YES
    texts = {part: _check_text(text, content.find_drafted(part, language)) for part, text in changes.items()}
    meeting = read_meeting(ctx.tx, minutes.meeting_id)
    decisions = DecisionChanges(ctx.tx, meeting, content, language, ctx.member.id)
    if Part.DECISIONS in texts:
        decisions.apply(texts.pop(Part.DECISIONS), is_translation=is_translation)
        _confirm_withdrawing(ctx, decisions.withdrawn)
    done = Corrected(decisions.content)
    for part, text in texts.items():
        done = correct_part(done, part, language, text, is_translation=is_translation)
    content = done.content
    corrected = keep_version(ctx.tx, minutes.meeting_id, content, ctx.member.id)
    new_text: list[Element] = []
    if ctx.text("text") and ctx.text("part"):  # a typed correction is shown as it reads now
        card = content.part(next(iter(changes)), language)
        new_text = [
            ctx.speech.paragraph(card.title, style=Style.HEADING),
            *minutes_persons.name_persons(ctx.tx, card.body),
        ]
    others = {code: name for code, name in list_languages(ctx) if code != language}
    touched = ((min(changes), code) for code in done.untranslated | done.left_out)
    number = str(minutes.meeting_id)
    return ctx.done(
        "Corrected",
        ctx.speech.text("This is version {number}.", number=corrected.latest.number),
        *(render_withdrawn(decision, ctx.speech) for decision in decisions.withdrawn),
        *(render_original(decision, ctx.speech) for decision in decisions.translated),
        *new_text,
        _name_lost_links(ctx, [(before.part(p, language), content.part(p, language)) for p in changes]),
        *_say_other_languages(ctx, before, done, others),
        *render_uncorrected(content, ctx.speech),
        ctx.button("Read it", "note", number),
        *build_translation_buttons(minutes.meeting_id, {*touched, *content.uncorrected}, ctx.speech),
    )


def _check_text(text: str, drafted: Card) -> str | None:
    """The lines of a correction; None for the drafted ones."""
    too_long = phrase("The text is too long: {length} characters of {limit}.")
    checked = check_length(text, _find_limit(write_part(drafted)), too_long)
    return None if checked == AS_DRAFTED else tidy_lines(checked)


def _confirm_withdrawing(ctx: Context, withdrawn: Sequence[Entry]) -> None:
    """A typed text replaces all decisions, and its writer has not seen them in a box."""
    if withdrawn and ctx.text("text"):
        ctx.confirm(
            ctx.speech.words("Withdraw the decisions that your text leaves out?"),
            *(ctx.speech.paragraph(f"{one.reference}. {one.text}") for one in withdrawn),
            yes=ctx.speech.words("Save the correction"),
            erases=True,
        )


def _say_other_languages(
    ctx: Context, before: Content, done: Corrected, others: Mapping[str, str]
) -> Iterator[Text]:
    names: dict[str, list[str]] = defaultdict(list)
    for code, name in others.items():
        if all(before.part(part, code) == done.content.part(part, code) for part in Part):
            names[marked("It says the same as before in: {languages}.")].append(name)
        elif code in done.untranslated:
            names[marked("I put your words, untranslated, into: {languages}.")].append(name)
        elif code in done.left_out:
            names[marked("I could make only some of your changes in: {languages}.")].append(name)
        else:
            names[marked("I made the same change in: {languages}.")].append(name)
    for sentence, languages in names.items():
        yield ctx.speech.text(sentence, languages=", ".join(languages))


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

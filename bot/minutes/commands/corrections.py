"""The commands that replace whole parts of the minutes. Cards and pages offer `edit-minutes` instead."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form, open_other_form
from bot.commands.job_forms import open_subcommand_form
from bot.commands.params import build_translated_options, find_language, list_language_options
from bot.commands.registry import Router
from bot.domain.meetings.minute_texts import MinuteText
from bot.domain.meetings.minutes import MinutesPart
from bot.domain.policy import Action
from bot.domain.prose import escape_plain_text
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.text_limits import MAX_TEXT_LENGTH
from bot.domain.titled_links import spell_out_lines
from bot.facts.decisions import list_decisions
from bot.minutes import earlier_versions
from bot.minutes.cards import editors
from bot.minutes.cards.parts import ORDER, TITLES, render_minutes_part
from bot.minutes.commands.minutes import MEETING, find_minutes
from bot.minutes.commands.saving import Editing, open_editing, require_editable
from bot.minutes.commands.texts import LONGEST_BOX, PART_BOXES
from bot.minutes.content import read_content
from bot.minutes.references import read_decisions
from bot.minutes.replaced_parts import find_part_text
from bot.minutes.texts import Kind, Original, digest_text, tidy_lines
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form, Paragraph, Style
from bot.votes.cards.endorsements import render_minutes_link

router = Router()

YES = "yes"
TRANSLATION = Param(
    "translation",
    Takes.WORD,
    "Other languages",
    optional=True,
    hint="If you do not select this option, your text will also replace the text in the other languages.",
    options=lambda ctx: [(YES, ctx.l10n.words("Keep other languages unchanged (this is a translation)"))],
)
_TEXT = Param("text", Takes.TEXT, "Text", optional=True, is_rich_text=True, limit=LONGEST_BOX)
_KEYS = (
    replace(MEETING, key=True),
    Param(
        "part",
        Takes.WORD,
        "Section",
        optional=True,
        key=True,
        options=build_translated_options("note part", MinutesPart),
    ),
    Param("language", Takes.WORD, "Language", optional=True, key=True, options=list_language_options),
)


def _choose_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not (ctx.request.args.tokens or ctx.request.args.by_name):  # as in “correct the minutes”
        return open_subcommand_form(ctx, "edit-minutes", values)
    if not ctx.text("meeting"):
        return build_form(ctx, ctx.command, values)
    part = _read_part(ctx)
    shown = {"meeting": ctx.text("meeting"), "part": part or "", "language": ctx.text("language")}
    if part:
        shown[f"text-{part}"] = values.get("text", "")
    return open_subcommand_form(ctx, "correct-parts", shown)


def _require_editable_draft(ctx: Context) -> None:
    find_minutes(ctx)
    require_editable(ctx)


@router.command(
    "correct",
    Action.ADMINISTER,
    summary="Correct a section of the minutes",
    example="correct 1 agenda en The pilot was discussed at length.",
    params=(*_KEYS, _TEXT),
    title="Correct minutes",
    submit="Save correction",
    form=_choose_form,
    requires=_require_editable_draft,
)
def correct(ctx: Context) -> Reply:
    """Takes one typed part, or a released form with a box for each part."""
    editing = _open_minutes(ctx)
    part = _read_part(ctx)
    language = _read_language(ctx)
    if not (part and ctx.text("text")):
        return correct_parts(ctx)
    ctx.pinned_values["language"] = language
    text = ctx.text("text")
    if part is MinutesPart.DECISIONS:
        text = spell_out_lines(ctx.l10n.prose(text).lines) if text != editors.AS_RECORDED else text
    return _save_parts(editing, {part: text})


def _open_minutes(ctx: Context) -> Editing:
    find_minutes(ctx)
    return open_editing(ctx)


def _read_part(ctx: Context) -> MinutesPart | None:
    unknown = gettext_noop("The minutes have no section called “{word}”.")
    return (
        ctx.require_choice("note part", MinutesPart, ctx.text("part"), unknown) if ctx.text("part") else None
    )


def _read_language(ctx: Context) -> str:
    languages = ctx.tx.community.languages
    if not ctx.text("language"):
        return ctx.language if ctx.language in languages else languages[0]
    if code := find_language(ctx, ctx.text("language")):
        return code
    raise Refusal(
        "The minutes are not available in “{language}”.",
        language=ctx.text("language"),
        remedy=phrase("Choose one of: {codes}.", codes=", ".join(languages)),
    )


def _find_original(editing: Editing, part: MinutesPart) -> Original:
    l10n = editing.ctx.localizers(_read_language(editing.ctx))
    drafted = render_minutes_part(editing.ctx.tx, editing.meeting, part, editing.texts, l10n)
    return find_part_text(editing.texts, part, drafted, l10n)


def _read_decisions(editing: Editing) -> dict[Original, str]:
    """Each decision with its words in the language of the request."""
    originals = map(editing.texts.find_decision, list_decisions(editing.ctx.tx, editing.meeting))
    return {one: tidy_lines(editing.texts.read(one, _read_language(editing.ctx))) for one in originals}


def _write_box(editing: Editing, part: MinutesPart) -> str:
    if part is MinutesPart.DECISIONS:
        return "\n".join(f"{one.subject}. {text}" for one, text in _read_decisions(editing).items())
    return editing.texts.read(_find_original(editing, part), _read_language(editing.ctx))


def _is_replaced_elsewhere(editing: Editing, part: MinutesPart | None) -> bool:
    """Whether a part has its original in another language, so that a text is a translation by default."""
    original = part and editing.texts.find_part(part)
    return bool(original and original.language != _read_language(editing.ctx))


def _read_saved(ctx: Context) -> StoredValues:
    """One part, or each part that has a text. A very long one needs its own form."""
    ctx.authorise(Action.ADMINISTER)
    editing = _open_minutes(ctx)
    if part := _read_part(ctx):
        return StoredValues({f"text-{part}": _write_box(editing, part)})
    texts = {f"text-{which}": _write_box(editing, which) for which in ORDER}
    sent = ctx.request.args.fields
    return StoredValues(
        {name: text for name, text in texts.items() if 0 < len(text) <= MAX_TEXT_LENGTH or name in sent}
    )


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("meeting"):
        return build_form(ctx, ctx.command, values)
    editing = _open_minutes(ctx)
    boxes = (
        Paragraph(
            name,
            ctx.l10n.minutes.words(TITLES[part]),
            values[name],
            optional=True,
            limit=editors.find_limit(_find_original(editing, part)),
            shaped=part is not MinutesPart.DECISIONS,
        )
        for part in MinutesPart
        if (name := f"text-{part}") in values
    )
    mark = YES if _is_replaced_elsewhere(editing, _read_part(ctx)) else ""
    intro = (
        ctx.muted("Your changes apply to the text, not the tables. To undo all corrections, enter just “-”."),
        render_minutes_link(editing.meeting.id, ctx.l10n, ctx.url),
        *editing.render_round(),
    )
    params = (*_KEYS, TRANSLATION) if len(ctx.tx.community.languages) > 1 else _KEYS
    shown = {TRANSLATION.name: mark, **values, "language": _read_language(ctx)}
    form = build_form(ctx, replace(ctx.command, params=params), shown, intro)
    return replace(form, inputs=(*boxes, *form.inputs))


@router.command(
    "correct-parts",
    Action.ADMINISTER,
    hidden=True,
    never_asks=True,  # it only changes a draft
    summary="Correct minutes",
    example="correct-parts 1",
    params=(*_KEYS, *PART_BOXES, TRANSLATION),
    submit="Save correction",
    stored=_read_saved,
    form=_build_form,
    requires=_require_editable_draft,
)
def correct_parts(ctx: Context) -> Reply:
    fields = ctx.request.args.fields
    sent = {
        part: ctx.text(name) or fields[name] for part in MinutesPart if (name := f"text-{part}") in fields
    }
    if not sent:
        return Reply(open_form(ctx, ctx.raw_values))
    editing = _open_minutes(ctx)
    changes = {part: text for part, text in sent.items() if _is_touched(editing, part)}
    if not changes:
        with blame_parameter(f"text-{next(iter(sent))}"):
            raise Refusal(
                "Nothing has changed since version {number}.", number=find_minutes(ctx).latest.number
            )
    return _save_parts(editing, changes)


def _is_touched(editing: Editing, part: MinutesPart) -> bool:
    """A released form says in “PART-was” which text its box began with. It overwrites no newer one."""
    ctx = editing.ctx
    fields = ctx.request.args.fields
    present = digest_text(_write_box(editing, part))
    was = fields.get(f"{part}-was", present)
    if digest_text(fields[f"text-{part}"]) in (was, present):
        return False
    stored = read_content(find_minutes(ctx).latest.content).part(part, _read_language(ctx))
    if was not in (present, digest_text(earlier_versions.write_plain_part(stored))):
        raise Refusal(
            "“{part}” was changed while you were editing it.",
            part=stored.title,
            remedy="Reopen the section and make your change again.",
        ).offer("Correct minutes", "correct", ctx.text("meeting"), part.value, _read_language(ctx))
    return True


def _save_parts(editing: Editing, changes: Mapping[MinutesPart, str]) -> Reply:
    ctx = editing.ctx
    form = None
    for part, text in changes.items():
        default = YES if _is_replaced_elsewhere(editing, part) else ""
        is_translation = ctx.request.args.by_name.get(TRANSLATION.name, default) == YES
        if part is not MinutesPart.DECISIONS:
            _replace_part(editing, _find_original(editing, part), text, is_translation=is_translation)
        elif is_translation or text == editors.AS_RECORDED:
            _translate_decisions(editing, text)
        else:
            form = _open_decision_form(editing, text)
    if form and len(changes) == 1:
        return Reply(form)
    shown = [ctx.l10n.prose(ctx.text("text"))] if ctx.text("text") not in ("", editors.AS_RECORDED) else []
    saved = editing.finish(Kind.PART.of(next(iter(changes))), *shown)
    if form is None:
        return saved
    return Reply(replace(form, intro=(ctx.l10n.text("Your other changes have been saved."), *form.intro)))


def _replace_part(editing: Editing, original: Original, text: str, *, is_translation: bool) -> None:
    language = _read_language(editing.ctx)
    if is_translation and original.language != language:
        editing.save_translation(original, language, text)
        return
    if original.language not in ("", language):
        editing.store(MinuteText(original.key, original.language, None))
    editing.save_original(replace(original, language=language), text)


def _split_decisions(ctx: Context, text: str) -> list[tuple[str, str]]:
    return read_decisions(ctx.l10n.card("", *map(ctx.l10n.paragraph, tidy_lines(text).splitlines())))


def _translate_decisions(editing: Editing, text: str) -> None:
    """An empty text takes the translations back."""
    language = _read_language(editing.ctx)
    present = _read_decisions(editing)
    lines = _split_decisions(editing.ctx, "" if text == editors.AS_RECORDED else text)
    if lines and sorted(reference for reference, _ in lines) != sorted(str(one.subject) for one in present):
        raise Refusal(
            "The translation must include each decision exactly once, with no extra decisions.",
            remedy="Begin each decision with its number.",
        )
    editing.save_translation(_find_original(editing, MinutesPart.DECISIONS), language, "")
    for original in present:
        own = dict(lines).get(str(original.subject), "")
        editing.save_translation(original, language, "" if own == tidy_lines(original.text) else own)


def _open_decision_form(editing: Editing, text: str) -> Form:
    """The form of the first decision whose line differs, or else that for a new one. Nothing is saved."""
    ctx = editing.ctx
    lines = _split_decisions(ctx, text)
    present = {str(one.subject): words for one, words in _read_decisions(editing).items()}
    new = "\n".join(words for number, words in lines if words != present.get(number))
    changed = [number for number, words in present.items() if (number, words) not in lines]
    if changed:
        typed = dict(lines).get(changed[0]) or dict(lines).get("")
        form = open_other_form(
            ctx, "correct-decision", {"entry": changed[0], **({"text": typed} if typed else {})}
        )
    else:
        form = open_other_form(ctx, "decide", {"meeting": str(editing.meeting.id), "text": new})
    notice = ctx.l10n.text(
        "Decisions can only be edited in the decision form, so this text was not saved:", Style.NOTICE
    )
    return replace(form, intro=(notice, ctx.l10n.prose(escape_plain_text(text or "—")), *form.intro))


@router.command(
    "correct-passage",
    Action.ADMINISTER,
    hidden=True,
    never_asks=True,  # it only changes a draft
    summary="Correct an item in the minutes",
    example="correct-passage 1 2",
    params=(_KEYS[0], Param("number", Takes.NUMBER, "Item", key=True), _KEYS[2], _TEXT, TRANSLATION),
    title="Correct minutes",
    submit="Save correction",
    requires=_require_editable_draft,
)
def correct_passage(ctx: Context) -> Reply:
    """Opens the item's editor. The one box of a released form replaces its report and its discussion."""
    editing = _open_minutes(ctx)
    passage = next((one for one in editing.list_passages() if one.number == ctx.number("number") > 0), None)
    keys = {"meeting": str(editing.meeting.id)}
    if editing.texts.find_part(MinutesPart.AGENDA):
        return Reply(_open_replaced_agenda(editing, keys))
    if passage is None:
        refusal = Refusal("Item {number} was not found in the minutes.", number=ctx.text("number"))
        raise refusal.offer("Read the minutes", "note", ctx.text("meeting"))
    *others, discussion = passage.own
    text = ctx.text("text")
    if "text" not in ctx.request.args.fields or text == editors.AS_RECORDED:
        typed = {editors.name_box(discussion): text} if text not in ("", editors.AS_RECORDED) else {}
        return Reply(open_other_form(ctx, "edit-minutes", {**keys, "passage": passage.key, **typed}))
    if ctx.text(TRANSLATION.name) == YES:
        editing.save_translation(discussion if discussion.text else others[-1], _read_language(ctx), text)
        return editing.finish(passage.key)
    for original in passage.own[1:]:
        editing.save_original(original, text if original is discussion else "")
    return editing.finish(passage.key)


def _open_replaced_agenda(editing: Editing, keys: Mapping[str, str]) -> Form:
    """Its one editor, with the text that was meant for an item above it."""
    ctx = editing.ctx
    form = open_other_form(ctx, "edit-minutes", {**keys, "passage": Kind.PART.of(MinutesPart.AGENDA)})
    if not ctx.text("text"):
        return form
    notice = ctx.l10n.text(
        "Your change was not saved because the agenda items in these minutes are now edited as a "
        "single text. You wrote:",
        Style.NOTICE,
    )
    return replace(form, intro=(notice, ctx.l10n.prose(ctx.text("text")), *form.intro))

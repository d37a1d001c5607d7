"""The commands that replace the whole text of a part of the minutes, such as the agenda.

`correct` is the typed command, and `correct-parts` is its form, with a field “text-PART” for each part. Cards
and pages offer `edit-minutes` instead, which edits one item.

`ctx.request.args.fields` has the fields of a submitted form, and is empty otherwise. `by_name` has those
fields or else the named arguments, and `tokens` has the positional arguments. "note part" is the context in
which the names of the parts are translated.

A submitted text is either the part's new `Original`, the text before any translation, or a translation of it.
An original's `language` is empty while it is Plenary's own draft. The text “-” (`RESET_TEXT`) undoes a
correction. Decisions cannot be replaced in this way: they can only be translated, or changed in their own
form.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form, open_other_form
from bot.commands.job_forms import open_subcommand_form
from bot.commands.params import build_translated_options, find_language, list_language_options
from bot.commands.registry import Router
from bot.domain.markdown_writing import escape_plain_text
from bot.domain.meetings.minute_texts import MinuteText
from bot.domain.meetings.minutes import MinutesPart
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, blame_parameter, phrase
from bot.domain.text_limits import MAX_TEXT_LENGTH
from bot.domain.titled_links import spell_out_lines
from bot.facts.decisions import list_decisions
from bot.minutes.cards import editors
from bot.minutes.cards.parts import PART_ORDER, PART_TITLES, render_minutes_part
from bot.minutes.commands.minutes import MINUTES_MEETING_PARAM, require_minutes
from bot.minutes.commands.saving import MinutesEdit, open_editing, require_editable
from bot.minutes.commands.texts import MAX_FIELD_LENGTH, PART_TEXT_PARAMS
from bot.minutes.references import parse_decisions
from bot.minutes.replaced_parts import get_part_original
from bot.minutes.texts import Original, TextKind, digest_text, tidy_lines
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form, Paragraph, Style
from bot.votes.cards.endorsements import render_minutes_link

router = Router()

YES = "yes"
TRANSLATION_PARAM = Param(
    "translation",
    Takes.WORD,
    "Other languages",
    optional=True,
    hint="If you do not select this option, your text will also replace the text in the other languages.",
    options=lambda ctx: [(YES, ctx.l10n.words("Keep other languages unchanged (this is a translation)"))],
)
_TEXT_PARAM = Param("text", Takes.TEXT, "Text", optional=True, is_rich_text=True, limit=MAX_FIELD_LENGTH)
_MEETING_PARAM = replace(MINUTES_MEETING_PARAM, key=True)
_PART_PARAM = Param(
    "part",
    Takes.WORD,
    "Section",
    optional=True,
    key=True,
    options=build_translated_options("note part", MinutesPart),
)
_LANGUAGE_PARAM = Param(
    "language", Takes.WORD, "Language", optional=True, key=True, options=list_language_options
)
_KEY_PARAMS = (_MEETING_PARAM, _PART_PARAM, _LANGUAGE_PARAM)
"""The parameters that say which text is edited (`key=True`). A form hides them once they are known."""


def _choose_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Returns the editor of single items for `correct` without arguments, otherwise that of whole parts."""
    has_arguments = ctx.request.args.tokens or ctx.request.args.by_name
    if not has_arguments:  # as in “correct the minutes”
        return open_subcommand_form(ctx, "edit-minutes", values)
    if not ctx.text("meeting"):
        return build_form(ctx, ctx.command, values)
    part = _read_part(ctx)
    initial_values = {"meeting": ctx.text("meeting"), "part": part or "", "language": ctx.text("language")}
    if part:
        initial_values[f"text-{part}"] = values.get("text", "")
    return open_subcommand_form(ctx, "correct-parts", initial_values)


def _require_editable_draft(ctx: Context) -> None:
    """Refuses unless the meeting has minutes that can still be changed."""
    require_minutes(ctx)
    require_editable(ctx)


@router.command(
    "correct",
    Action.ADMINISTER,
    summary="Correct a section of the minutes",
    example="correct 1 agenda en The pilot was discussed at length.",
    params=(*_KEY_PARAMS, _TEXT_PARAM),
    title="Correct minutes",
    submit="Save correction",
    form=_choose_form,
    requires=_require_editable_draft,
)
def correct(ctx: Context) -> Reply:
    """Replaces one part with the typed text, or opens the form if there is none."""
    editing = _open_minutes(ctx)
    part = _read_part(ctx)
    language = _read_language(ctx)
    if not (part and ctx.text("text")):
        return Reply(open_form(ctx, ctx.raw_values))
    # If the sender is asked to confirm, the question's button repeats the command with this language.
    ctx.pinned_values["language"] = language
    text = ctx.text("text")
    if part is MinutesPart.DECISIONS and text != editors.RESET_TEXT:
        text = spell_out_lines(ctx.l10n.prose(text).lines)  # decisions are plain text, not Markdown
    return _save_parts(editing, {part: text})


def _open_minutes(ctx: Context) -> MinutesEdit:
    """Starts editing, but refuses if no minutes have been drafted yet."""
    require_minutes(ctx)
    return open_editing(ctx)


def _read_part(ctx: Context) -> MinutesPart | None:
    if not ctx.text("part"):
        return None
    unknown = gettext_noop("The minutes have no section called “{word}”.")
    return ctx.require_choice("note part", MinutesPart, ctx.text("part"), unknown)


def _read_language(ctx: Context) -> str:
    """Returns the chosen language, or else the sender's, or else the community's first."""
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


def _find_original(editing: MinutesEdit, part: MinutesPart) -> Original:
    """Returns the untranslated text of a part: the secretariat's replacement, or else Plenary's draft."""
    l10n = editing.ctx.localizers(_read_language(editing.ctx))
    drafted = render_minutes_part(editing.ctx.tx, editing.meeting, part, editing.texts, l10n)
    return get_part_original(editing.texts, part, drafted, l10n)


def _read_decisions(editing: MinutesEdit) -> dict[Original, str]:
    """Returns each decision with its text in the language that is being edited."""
    originals = map(editing.texts.find_decision, list_decisions(editing.ctx.tx, editing.meeting))
    return {
        original: tidy_lines(editing.texts.read(original, _read_language(editing.ctx)))
        for original in originals
    }


def _format_field_value(editing: MinutesEdit, part: MinutesPart) -> str:
    """Returns the current text of a part, as its field in the form shows it."""
    if part is MinutesPart.DECISIONS:
        return "\n".join(f"{original.subject}. {text}" for original, text in _read_decisions(editing).items())
    return editing.texts.read(_find_original(editing, part), _read_language(editing.ctx))


def _is_replaced_in_other_language(editing: MinutesEdit, part: MinutesPart | None) -> bool:
    """Whether a part has its original in another language, so that a text is a translation by default."""
    original = editing.texts.find_part(part) if part else None
    return original is not None and original.language != _read_language(editing.ctx)


def _read_saved(ctx: Context) -> StoredValues:
    """Returns the form's initial values: the chosen part, or else each part that has a text.

    A very long part is left out, because it needs a form of its own.
    """
    ctx.authorise(Action.ADMINISTER)
    editing = _open_minutes(ctx)
    if part := _read_part(ctx):
        return StoredValues({f"text-{part}": _format_field_value(editing, part)})
    texts = {f"text-{other_part}": _format_field_value(editing, other_part) for other_part in PART_ORDER}
    submitted = ctx.request.args.fields
    return StoredValues(
        {name: text for name, text in texts.items() if 0 < len(text) <= MAX_TEXT_LENGTH or name in submitted}
    )


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not ctx.text("meeting"):
        return build_form(ctx, ctx.command, values)
    editing = _open_minutes(ctx)
    text_fields = (
        _build_part_field(editing, part, values) for part in MinutesPart if f"text-{part}" in values
    )
    translation_default = YES if _is_replaced_in_other_language(editing, _read_part(ctx)) else ""
    intro = (
        ctx.muted("Your changes apply to the text, not the tables. To undo all corrections, enter just “-”."),
        render_minutes_link(editing.meeting.id, ctx.l10n, ctx.url),
        *editing.render_sending_hint(),
    )
    params = (*_KEY_PARAMS, TRANSLATION_PARAM) if len(ctx.tx.community.languages) > 1 else _KEY_PARAMS
    initial_values = {TRANSLATION_PARAM.name: translation_default, **values, "language": _read_language(ctx)}
    form = build_form(ctx, replace(ctx.command, params=params), initial_values, intro)
    return replace(form, inputs=(*text_fields, *form.inputs))


def _build_part_field(editing: MinutesEdit, part: MinutesPart, values: Mapping[str, str]) -> Paragraph:
    ctx = editing.ctx
    name = f"text-{part}"
    is_markdown = part is not MinutesPart.DECISIONS
    return Paragraph(
        name,
        ctx.l10n.minutes.words(PART_TITLES[part]),
        values[name],
        optional=True,
        limit=editors.get_length_limit(_find_original(editing, part)),
        shaped=is_markdown,
    )


@router.command(
    "correct-parts",
    Action.ADMINISTER,
    hidden=True,
    never_asks=True,  # it only changes a draft
    summary="Correct minutes",
    example="correct-parts 1",
    params=(*_KEY_PARAMS, *PART_TEXT_PARAMS, TRANSLATION_PARAM),
    submit="Save correction",
    stored=_read_saved,
    form=_build_form,
    requires=_require_editable_draft,
)
def correct_parts(ctx: Context) -> Reply:
    """Saves the parts that were changed in the form, or opens the form if none was submitted."""
    fields = ctx.request.args.fields
    field_names = {part: f"text-{part}" for part in MinutesPart}
    submitted = {part: ctx.text(name) or fields[name] for part, name in field_names.items() if name in fields}
    if not submitted:
        return Reply(open_form(ctx, ctx.raw_values))
    editing = _open_minutes(ctx)
    changes = {part: text for part, text in submitted.items() if _was_edited(editing, part)}
    if not changes:
        first_part = next(iter(submitted))
        with blame_parameter(field_names[first_part]):
            raise Refusal(
                "Nothing has changed since version {number}.", number=require_minutes(ctx).latest.number
            )
    return _save_parts(editing, changes)


def _was_edited(editing: MinutesEdit, part: MinutesPart) -> bool:
    """Whether the sender has changed a part's text in the form."""
    submitted = editing.ctx.request.args.fields[f"text-{part}"]
    return digest_text(submitted) != digest_text(_format_field_value(editing, part))


def _save_parts(editing: MinutesEdit, changes: Mapping[MinutesPart, str]) -> Reply:
    """Saves the changed parts, and returns the receipt.

    For changed decisions it opens their own form instead.
    """
    ctx = editing.ctx
    decision_form = None
    for part, text in changes.items():
        default = YES if _is_replaced_in_other_language(editing, part) else ""
        is_translation = ctx.request.args.by_name.get(TRANSLATION_PARAM.name, default) == YES
        if part is not MinutesPart.DECISIONS:
            _replace_part(editing, _find_original(editing, part), text, is_translation=is_translation)
        elif is_translation or text == editors.RESET_TEXT:
            _translate_decisions(editing, text)
        else:
            decision_form = _open_decision_form(editing, text)
    if decision_form and len(changes) == 1:  # nothing was saved
        return Reply(decision_form)
    has_typed_text = ctx.text("text") not in ("", editors.RESET_TEXT)
    details = [ctx.l10n.prose(ctx.text("text"))] if has_typed_text else []
    first_part = next(iter(changes))
    # `finish` also stores the new version, so it is needed even if its receipt is not shown.
    receipt = editing.finish(TextKind.PART.of(first_part), *details)
    if decision_form is None:
        return receipt
    intro = (ctx.l10n.text("Your other changes have been saved."), *decision_form.intro)
    return Reply(replace(decision_form, intro=intro))


def _replace_part(editing: MinutesEdit, original: Original, text: str, *, is_translation: bool) -> None:
    """Saves the text as a translation, or as the part's new original in place of one in any language."""
    language = _read_language(editing.ctx)
    if is_translation and original.language != language:
        editing.save_translation(original, language, text)
        return
    if original.language not in ("", language):  # withdraws the original in the other language
        editing.store(MinuteText(original.key, original.language, text=None))
    editing.save_original(replace(original, language=language), text)


def _split_decisions(ctx: Context, text: str) -> list[tuple[str, str]]:
    """Parses lines such as “1.2. We go on tour” into pairs of reference and text."""
    return parse_decisions(ctx.l10n.card("", *map(ctx.l10n.paragraph, tidy_lines(text).splitlines())))


def _translate_decisions(editing: MinutesEdit, text: str) -> None:
    """Saves each decision in the text as a translation. An empty text or “-” withdraws the translations."""
    language = _read_language(editing.ctx)
    decisions = _read_decisions(editing)
    if text == editors.RESET_TEXT:
        text = ""
    lines = _split_decisions(editing.ctx, text)
    typed_references = sorted(reference for reference, _ in lines)
    recorded_references = sorted(str(decision.subject) for decision in decisions)
    if lines and typed_references != recorded_references:
        raise Refusal(
            "The translation must include each decision exactly once, with no extra decisions.",
            remedy="Begin each decision with its number.",
        )
    # Withdraws any translation of the part as a whole.
    editing.save_translation(_find_original(editing, MinutesPart.DECISIONS), language, text="")
    for original in decisions:
        translation = dict(lines).get(str(original.subject), "")
        if translation == tidy_lines(original.text):  # it was left untranslated
            translation = ""
        editing.save_translation(original, language, translation)


def _open_decision_form(editing: MinutesEdit, text: str) -> Form:
    """Returns the form of the first decision whose line differs, or else that for a new one.

    Nothing is saved.
    """
    ctx = editing.ctx
    lines = _split_decisions(ctx, text)
    current_texts = {str(original.subject): wording for original, wording in _read_decisions(editing).items()}
    changed_references = [
        reference for reference, wording in current_texts.items() if (reference, wording) not in lines
    ]
    if changed_references:
        first_changed = changed_references[0]
        typed_texts = dict(lines)
        values = {"entry": first_changed}
        # A line that was typed without a reference has the key "".
        if typed_text := typed_texts.get(first_changed) or typed_texts.get(""):
            values["text"] = typed_text
        form = open_other_form(ctx, "correct-decision", values)
    else:
        new_text = "\n".join(
            wording for reference, wording in lines if wording != current_texts.get(reference)
        )
        form = open_other_form(ctx, "decide", {"meeting": str(editing.meeting.id), "text": new_text})
    notice = ctx.l10n.text(
        "Decisions can only be edited in the decision form, so this text was not saved:", Style.NOTICE
    )
    return replace(form, intro=(notice, ctx.l10n.prose(escape_plain_text(text or "—")), *form.intro))

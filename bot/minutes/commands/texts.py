"""The commands that edit and translate one passage of the minutes.

A passage is a group of texts that share one form, usually an agenda item with its title, report and
discussion. Its `outcomes` are its decisions and action items. Each text is an `Original`, the text before
translation, and has one input field.

The parameters with `key=True` say what is edited: the meeting, the passage and any language. Both commands
first ask for these, if they are missing. A command's `stored` function then reads the initial values, and its
`form` function builds the form.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.params import list_language_options, read_language
from bot.commands.registry import Router
from bot.domain.meetings.agenda import MAX_ITEM_TITLE_LENGTH, ItemKind, ItemState
from bot.domain.meetings.meeting_progress import is_under_way
from bot.domain.meetings.minutes import MinutesPart
from bot.domain.meetings.notes import MAX_NOTES_LENGTH
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.text_limits import check_text_has_words, check_title
from bot.minutes.cards import editors
from bot.minutes.cards.steps import list_fact_correction_buttons
from bot.minutes.commands.minutes import MINUTES_MEETING_PARAM
from bot.minutes.commands.saving import MinutesEdit, open_editing, require_editable
from bot.minutes.item_notes import append_to_item_notes
from bot.minutes.passages import NEW_ITEM_KEY, Passage
from bot.minutes.texts import Original, TextKind, digest_text
from bot.requests import Reply
from bot.views import Button, Element, Form, Strong, Style

router = Router()

MAX_FIELD_LENGTH = 100_000
"""An upper bound for the parameters. Each text has its own limit, which `MinutesEdit` checks."""
PART_TEXT_PARAMS = tuple(
    Param(
        f"text-{part}",
        Takes.TEXT,
        "Text",
        optional=True,
        is_rich_text=part is not MinutesPart.DECISIONS,
        limit=MAX_FIELD_LENGTH,
    )
    for part in MinutesPart
)
"""One parameter for the whole text of each part of the minutes."""
_TEXT_PARAMS = (
    Param("title", Takes.LINE, "Title", optional=True),
    Param("report", Takes.TEXT, "Text", optional=True, is_rich_text=True, limit=MAX_FIELD_LENGTH),
    Param("request", Takes.TEXT, "Text", optional=True),
    *PART_TEXT_PARAMS,
)
_MEETING_PARAM = replace(MINUTES_MEETING_PARAM, key=True)
_PASSAGE_PARAM = Param("passage", Takes.WORD, "Item", optional=True, key=True)
_LANGUAGE_PARAM = Param(
    "language", Takes.WORD, "Language", optional=True, key=True, options=list_language_options
)


def _read_submitted_texts(ctx: Context, originals: Sequence[Original]) -> dict[Original, str]:
    """Returns the text that a form has submitted for each of these originals, or nothing without a form.

    It also reads the raw fields: decisions and action items have no parameter, because their number varies.
    """
    form_fields = ctx.request.args.fields
    if not form_fields:
        return {}
    submitted = {**form_fields, **ctx.raw_values}
    field_names = {original: editors.get_field_name(original) for original in originals}
    return {original: submitted[name].strip() for original, name in field_names.items() if name in submitted}


def _build_selection_form(ctx: Context, values: Mapping[str, str]) -> Form | None:
    """Returns a form that asks for the meeting, and then for the passage and any language.

    None if all are known.
    """
    key_params = [replace(param, optional=False) for param in ctx.command.params if param.key]
    if all(ctx.text(param.name) for param in key_params):
        return None
    meeting_param, passage_param, *language_params = key_params
    params = [meeting_param]
    if ctx.text("meeting"):
        options = _list_passage_options(ctx)
        params += [replace(passage_param, options=lambda _: options), *language_params]
    # While a key is missing, `build_form` shows a text parameter only if it has a value, so typed text is
    # kept.
    return build_form(ctx, replace(ctx.command, params=(*params, *_TEXT_PARAMS)), values)


def _list_passage_options(ctx: Context) -> list[tuple[str, str]]:
    """Returns the key and the name of each passage that can be chosen, or refuses if there is none."""
    passages = open_editing(ctx).list_passages()
    is_translating = _LANGUAGE_PARAM in ctx.command.params
    if is_translating:
        passages = [passage for passage in passages if passage.translatable]
    if not passages:
        raise Refusal("There is nothing to translate here.")
    return [(passage.key, passage.name) for passage in passages]


def _add_correction_buttons(ctx: Context, form: Form) -> Form:
    """Adds buttons to correct attendance, chair and hours, unless the meeting is unknown or under way."""
    if not ctx.text("meeting") or is_under_way(open_editing(ctx).meeting, ctx.now):
        return form
    return replace(form, others=list_fact_correction_buttons(open_editing(ctx).meeting.id, ctx.l10n))


def _read_saved(ctx: Context) -> StoredValues | None:
    """Returns the editor's initial values, or None until a passage is chosen."""
    ctx.authorise_command()
    if not ctx.text("passage"):
        return None
    originals = open_editing(ctx).require_passage().editable_texts
    return StoredValues({editors.get_field_name(original): original.text for original in originals})


def _build_editor(ctx: Context, values: Mapping[str, str]) -> Form:
    if form := _build_selection_form(ctx, values):
        return _add_correction_buttons(ctx, form)
    editing = open_editing(ctx)
    passage = editing.require_passage()
    outcome_rows = list(editors.list_outcome_rows(ctx.tx, passage, ctx.l10n))
    language_rows = editing.list_language_rows(passage)
    intro = (ctx.l10n.text("{label}: {text}", label=Strong(row.badge), text=row.text) for row in outcome_rows)
    fields = (
        editors.build_text_field(original, values.get(editors.get_field_name(original), ""), ctx.l10n)
        for original in passage.editable_texts
    )
    translate_buttons = (row.buttons[0] for row in language_rows)
    # The rows of votes come last and have no buttons. `zip` leaves them out.
    correct_buttons = (
        _build_correct_button(ctx, outcome, row)
        for outcome, row in zip(passage.outcomes, outcome_rows, strict=False)
    )
    return Form(
        editors.format_editor_title(passage, ctx.l10n),
        ctx.command.name,
        tuple(fields),
        editors.format_save_label(passage, ctx.l10n),
        ctx.language,
        args=(("meeting", str(editing.meeting.id)), ("passage", passage.key)),
        intro=(*intro, *editing.render_sending_hint()),
        others=(*translate_buttons, *correct_buttons, *editors.build_adding_buttons(passage, ctx.l10n)),
    )


def _build_correct_button(ctx: Context, outcome: Original, row: editors.EditorRow) -> Button:
    """Returns the “Change” button of a decision or an action item, with a label that quotes its text."""
    change_button = row.buttons[0]
    label = ctx.l10n.words("Correct “{part}”", part=ctx.l10n.excerpt(outcome.text, 20))
    return replace(change_button, label=label)


@router.command(
    "edit-minutes",
    Action.ADMINISTER,
    hidden=True,
    never_asks=True,  # it only changes a draft
    summary="Correct minutes",
    example="edit-minutes 1",
    params=(_MEETING_PARAM, _PASSAGE_PARAM, *_TEXT_PARAMS),
    submit="Save item",
    stored=_read_saved,
    form=_build_editor,
    requires=require_editable,
)
def edit_minutes(ctx: Context) -> Reply:
    editing = open_editing(ctx)
    if not ctx.text("passage"):
        return Reply(open_form(ctx, ctx.raw_values))
    submitted = _read_submitted_texts(ctx, editing.require_passage().editable_texts)
    if not submitted:
        return Reply(open_form(ctx, ctx.raw_values))
    if ctx.text("passage") == NEW_ITEM_KEY:
        return editing.finish(_add_item(editing))
    for original, text in submitted.items():
        # Compares the raw field, before it was tidied, to see whether the sender has changed it.
        if ctx.request.args.fields[editors.get_field_name(original)] != original.text:
            editing.save_original(original, text)
    return editing.finish(ctx.text("passage"))


def _add_item(editing: MinutesEdit) -> str:
    """Adds an item that the agenda did not have, and returns the key of its passage."""
    ctx = editing.ctx
    with blame_parameter("title"):
        title = check_title(ctx.text("title"), MAX_ITEM_TITLE_LENGTH, Refusal("Enter a title first."))
    # This is the field of the item's discussion.
    field_name = f"text-{MinutesPart.AGENDA}"
    with blame_parameter(field_name):
        notes = check_text_has_words(ctx.text(field_name), MAX_NOTES_LENGTH)
    item = ctx.tx.agenda.propose(editing.meeting.id, title, ItemKind.DISCUSSION, ctx.member.id)
    accepted_item = ctx.tx.agenda.change(item.id, state=ItemState.ACCEPTED)
    append_to_item_notes(ctx.tx, accepted_item, notes, ctx.member.id)
    return f"item-{item.id}"


def _require_translatable(editing: MinutesEdit) -> tuple[Passage, list[Original], str]:
    """Returns the passage, its translatable texts and the target language, or refuses if it has none.

    A part that was replaced in one language cannot also be translated into it.
    """
    language = read_language(editing.ctx, editing.ctx.text("language"))
    passage = editing.require_passage()
    originals = [
        original
        for original in passage.translatable
        if (original.kind, original.language) != (TextKind.PART, language)
    ]
    if not originals:
        raise Refusal("There is nothing to translate here.")
    return passage, originals, language


def _read_saved_translation(ctx: Context) -> StoredValues | None:
    """Returns the translation form's initial values, or None until a passage and a language are chosen.

    With `is_draft`, a form can be submitted unchanged. It is set for an outdated translation, because saving
    that unchanged confirms that it is still right.
    """
    ctx.authorise_command()
    if not (ctx.text("passage") and ctx.text("language")):
        return None
    editing = open_editing(ctx)
    _, originals, language = _require_translatable(editing)
    values = {}
    has_outdated = False
    for original in originals:
        translation = editing.texts.find_translation(original, language)
        values[editors.get_field_name(original)] = (translation.text or "") if translation else ""
        if translation and not editing.texts.is_translated(original, language):
            has_outdated = True
    return StoredValues(values, is_draft=has_outdated)


def _build_translation_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if form := _build_selection_form(ctx, values):
        return form
    editing = open_editing(ctx)
    passage, originals, language = _require_translatable(editing)
    l10n = ctx.l10n
    intro: list[Element] = []
    fields = []
    args = [("meeting", str(editing.meeting.id)), ("passage", passage.key), ("language", language)]
    for original in originals:
        field = editors.build_text_field(original, values.get(editors.get_field_name(original), ""), l10n)
        is_outdated = field.value and not editing.texts.is_translated(original, language)
        hint = l10n.words("The original has changed since it was translated.") if is_outdated else ""
        fields.append(replace(field, hint=hint))
        intro += (l10n.paragraph(field.label, style=Style.MUTED), editors.render_original(original, l10n))
        args.append((f"{field.name}-of", digest_text(original.text)))
    return Form(
        l10n.words("Translate: {name}", name=l10n.name("language", language)),
        ctx.command.name,
        tuple(fields),
        l10n.words("Save translation"),
        ctx.language,
        args=tuple(args),
        intro=(*intro, *editing.render_sending_hint()),
    )


@router.command(
    "translate-minutes",
    Action.ADMINISTER,
    hidden=True,
    never_asks=True,  # it only changes a draft
    summary="Translate minutes",
    example="translate-minutes 1",
    params=(_MEETING_PARAM, _PASSAGE_PARAM, _LANGUAGE_PARAM, *_TEXT_PARAMS),
    submit="Save translation",
    stored=_read_saved_translation,
    form=_build_translation_form,
    requires=require_editable,
)
def translate_minutes(ctx: Context) -> Reply:
    """Saves the translations of a passage.

    A translation belongs to the original that its form has shown, which may have changed since. The form
    sends that original's digest in “FIELD-of”.
    """
    editing = open_editing(ctx)
    if not (ctx.text("passage") and ctx.text("language")):
        return Reply(open_form(ctx, ctx.raw_values))
    passage, originals, language = _require_translatable(editing)
    submitted = _read_submitted_texts(ctx, originals)
    if not submitted:
        return Reply(open_form(ctx, ctx.raw_values))
    for original, text in submitted.items():
        shown_digest = ctx.request.args.fields.get(f"{editors.get_field_name(original)}-of", "")
        editing.save_translation(original, language, text, shown_digest)
    return editing.finish(passage.key)

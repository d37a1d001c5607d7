"""The commands that edit and translate one passage of the minutes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.params import list_language_options, read_language
from bot.commands.registry import Router
from bot.domain.meetings.agenda import MAX_ITEM_TITLE_LENGTH, ItemKind, ItemState, is_under_way
from bot.domain.meetings.minutes import MinutesPart
from bot.domain.meetings.notes import MAX_NOTES_LENGTH
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.text_limits import check_text_has_words, check_title
from bot.minutes.cards import editors
from bot.minutes.commands.minutes import MEETING
from bot.minutes.commands.saving import Editing, open_editing, require_editable
from bot.minutes.item_notes import add_discussion
from bot.minutes.passages import NEW_ITEM, Passage
from bot.minutes.texts import Kind, Original, digest_text
from bot.requests import Reply
from bot.views import Element, Form, Strong, Style

router = Router()

LONGEST_BOX = 100_000
"""Each text has its own limit, which `Editing` checks."""
PART_BOXES = tuple(
    Param(
        f"text-{part}",
        Takes.TEXT,
        "Text",
        optional=True,
        is_rich_text=part is not MinutesPart.DECISIONS,
        limit=LONGEST_BOX,
    )
    for part in MinutesPart
)
_BOXES = (
    Param("title", Takes.LINE, "Title", optional=True),
    Param("report", Takes.TEXT, "Text", optional=True, is_rich_text=True, limit=LONGEST_BOX),
    Param("request", Takes.TEXT, "Text", optional=True),
    *PART_BOXES,
)
_MEETING = replace(MEETING, key=True)
_PASSAGE = Param("passage", Takes.WORD, "Item", optional=True, key=True)
_LANGUAGE = Param("language", Takes.WORD, "Language", optional=True, key=True, options=list_language_options)


def _read_boxes(ctx: Context, originals: Sequence[Original]) -> dict[Original, str]:
    """The boxes that a form has sent. Decisions and actions have no parameter, as their number varies."""
    sent = {**ctx.request.args.fields, **ctx.raw_values} if ctx.request.args.fields else {}
    return {one: sent[name].strip() for one in originals if (name := editors.name_box(one)) in sent}


def _ask_for_keys(ctx: Context, values: Mapping[str, str]) -> Form | None:
    """Asks for the meeting, and then for the passage and the language. None if all are known."""
    keys = [replace(param, optional=False) for param in ctx.command.params if param.key]
    if all(ctx.text(param.name) for param in keys):
        return None
    if ctx.text("meeting"):
        passages = open_editing(ctx).list_passages()
        is_translating = _LANGUAGE in ctx.command.params
        names = [(one.key, one.name) for one in passages if one.translatable or not is_translating]
        if not names:
            raise Refusal("There is nothing to translate here.")
        keys[1] = replace(keys[1], options=lambda _: names)
    params = (*(keys if ctx.text("meeting") else keys[:1]), *_BOXES)
    return build_form(ctx, replace(ctx.command, params=params), values)


def _offer_facts(ctx: Context, form: Form) -> Form:
    if not ctx.text("meeting") or is_under_way(open_editing(ctx).meeting, ctx.now):
        return form
    meeting = ctx.text("meeting")
    attendance = ctx.button("Correct attendance", "correct-attendance", meeting)
    return replace(form, others=(attendance, ctx.button("Change who chaired", "change-meeting", meeting)))


def _read_saved(ctx: Context) -> StoredValues | None:
    ctx.authorise_command()
    if not ctx.text("passage"):
        return None
    return StoredValues({editors.name_box(one): one.text for one in open_editing(ctx).find_passage().own})


def _build_editor(ctx: Context, values: Mapping[str, str]) -> Form:
    if form := _ask_for_keys(ctx, values):
        return _offer_facts(ctx, form)
    editing = open_editing(ctx)
    passage = editing.find_passage()
    outcomes = list(editors.list_outcome_rows(ctx.tx, passage, ctx.l10n))
    languages = editing.list_language_rows(passage)
    intro = (ctx.l10n.text("{label}: {text}", label=Strong(row.badge), text=row.text) for row in outcomes)
    changes = (
        replace(row.buttons[0], label=ctx.l10n.words("Correct “{part}”", part=ctx.l10n.excerpt(one.text, 20)))
        for one, row in zip(passage.outcomes, outcomes, strict=False)
    )
    return Form(
        editors.name_editor(passage, ctx.l10n),
        ctx.command.name,
        tuple(editors.build_box(one, values.get(editors.name_box(one), ""), ctx.l10n) for one in passage.own),
        editors.name_saving(passage, ctx.l10n),
        ctx.language,
        args=(("meeting", str(editing.meeting.id)), ("passage", passage.key)),
        intro=(*intro, *editing.render_round()),
        others=(
            *(row.buttons[0] for row in languages),
            *changes,
            *editors.build_adding_buttons(passage, ctx.l10n),
        ),
    )


@router.command(
    "edit-minutes",
    Action.ADMINISTER,
    hidden=True,
    never_asks=True,  # it only changes a draft
    summary="Correct minutes",
    example="edit-minutes 1",
    params=(_MEETING, _PASSAGE, *_BOXES),
    submit="Save item",
    stored=_read_saved,
    form=_build_editor,
    requires=require_editable,
)
def edit_minutes(ctx: Context) -> Reply:
    editing = open_editing(ctx)
    boxes = _read_boxes(ctx, editing.find_passage().own) if ctx.text("passage") else {}
    if not boxes:
        return Reply(open_form(ctx, ctx.raw_values))
    if ctx.text("passage") == NEW_ITEM:
        return editing.finish(_add_item(editing))
    for original, text in boxes.items():
        if ctx.request.args.fields[editors.name_box(original)] != original.text:  # before it was tidied
            editing.save_original(original, text)
    return editing.finish(ctx.text("passage"))


def _add_item(editing: Editing) -> str:
    """Adds an item that the agenda did not have, and returns the key of its passage."""
    ctx = editing.ctx
    with blame_parameter("title"):
        title = check_title(ctx.text("title"), MAX_ITEM_TITLE_LENGTH, Refusal("Enter a title first."))
    box = f"text-{MinutesPart.AGENDA}"
    with blame_parameter(box):
        notes = check_text_has_words(ctx.text(box), MAX_NOTES_LENGTH)
    item = ctx.tx.agenda.propose(editing.meeting.id, title, ItemKind.DISCUSSION, ctx.member.id)
    add_discussion(ctx.tx, ctx.tx.agenda.change(item.id, state=ItemState.ACCEPTED), notes, ctx.member.id)
    return f"item-{item.id}"


def _find_translatable(editing: Editing) -> tuple[Passage, list[Original], str]:
    """A part that was replaced in one language cannot also be translated into it."""
    language = read_language(editing.ctx, editing.ctx.text("language"))
    passage = editing.find_passage()
    originals = [one for one in passage.translatable if (one.kind, one.language) != (Kind.PART, language)]
    if not originals:
        raise Refusal("There is nothing to translate here.")
    return passage, originals, language


def _read_saved_translation(ctx: Context) -> StoredValues | None:
    """Saving an outdated translation untouched says that it is still right."""
    ctx.authorise_command()
    if not (ctx.text("passage") and ctx.text("language")):
        return None
    editing = open_editing(ctx)
    _, originals, language = _find_translatable(editing)
    found = {one: editing.texts.find_translation(one, language) for one in originals}
    return StoredValues(
        {editors.name_box(one): (row.text or "") if row else "" for one, row in found.items()},
        is_draft=any(row and not editing.texts.is_translated(one, language) for one, row in found.items()),
    )


def _build_translation_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if form := _ask_for_keys(ctx, values):
        return form
    editing = open_editing(ctx)
    passage, originals, language = _find_translatable(editing)
    l10n = ctx.l10n
    intro: list[Element] = []
    boxes = []
    args = [("meeting", str(editing.meeting.id)), ("passage", passage.key), ("language", language)]
    for original in originals:
        box = editors.build_box(original, values.get(editors.name_box(original), ""), l10n)
        is_outdated = box.value and not editing.texts.is_translated(original, language)
        boxes.append(
            replace(
                box,
                hint=l10n.words("The original has changed since it was translated.") if is_outdated else "",
            )
        )
        intro += (l10n.paragraph(box.label, style=Style.MUTED), editors.render_original(original, l10n))
        args.append((f"{box.name}-of", digest_text(original.text)))
    return Form(
        l10n.words("Translate: {name}", name=l10n.name("language", language)),
        ctx.command.name,
        tuple(boxes),
        l10n.words("Save translation"),
        ctx.language,
        args=tuple(args),
        intro=(*intro, *editing.render_round()),
    )


@router.command(
    "translate-minutes",
    Action.ADMINISTER,
    hidden=True,
    never_asks=True,  # it only changes a draft
    summary="Translate minutes",
    example="translate-minutes 1",
    params=(_MEETING, _PASSAGE, _LANGUAGE, *_BOXES),
    submit="Save translation",
    stored=_read_saved_translation,
    form=_build_translation_form,
    requires=require_editable,
)
def translate_minutes(ctx: Context) -> Reply:
    """A translation belongs to the original that its form has shown, which may have changed since."""
    editing = open_editing(ctx)
    if not (ctx.text("passage") and ctx.text("language")):
        return Reply(open_form(ctx, ctx.raw_values))
    passage, originals, language = _find_translatable(editing)
    boxes = _read_boxes(ctx, originals)
    if not boxes:
        return Reply(open_form(ctx, ctx.raw_values))
    for original, text in boxes.items():
        shown = ctx.request.args.fields.get(f"{editors.name_box(original)}-of", "")
        editing.save_translation(original, language, text, shown)
    return editing.finish(passage.key)

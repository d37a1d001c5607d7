"""The command that adds background text, links and files to an agenda item, a vote or a briefing.

A `Background` has a text, “papers” (titled links to documents elsewhere) and uploaded files. It is stored
under `about`, a `BackgroundSubject` that says what kind of thing it belongs to, and `subject_id`, that
thing's id. A meeting's background is the introduction of its briefing, the document with which members
prepare for it. The agenda item of a vote shares the vote's background.

“Offered” files are those that the sender has sent with the request.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, format_submit_label, open_form
from bot.commands.params import build_translated_options
from bot.commands.registry import Router
from bot.domain import backgrounds as rules
from bot.domain.backgrounds import MAX_BACKGROUND_LENGTH, Background, BackgroundSubject
from bot.domain.files import parse_file_ids
from bot.domain.meetings.agenda import Item, SourceKind
from bot.domain.policy import Action, Target
from bot.domain.refusal import NotAllowed, Refusal, blame_parameter
from bot.domain.votes.rights import DRAFT_ACTION_BY_BODY, OPEN_ACTION_BY_BODY
from bot.domain.votes.votes import UNOPENED_STATES, Vote
from bot.facts.agenda import can_edit_agenda, can_edit_background, list_agenda_items, locate_background
from bot.facts.meetings import read_meeting
from bot.facts.votes import lock_vote, read_vote
from bot.files.attaching import list_offered_files, list_offered_ids
from bot.files.cards import format_file_name, upload_button
from bot.files.corrected_files import attach_as_correction
from bot.files.removal import remove_from_subject
from bot.meetings.commands.agenda_items import require_open_agenda
from bot.meetings.item_choice import require_agenda_item
from bot.meetings.meeting_choice import require_named_meeting
from bot.minutes.cards.item_names import name_item
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Button, Form, Link, Several, Strong, Text, plain
from bot.votes.cards.backgrounds import render_background
from bot.votes.cards.questions import describe_question
from bot.votes.lookup import authorise_vote, require_visible_vote

router = Router()

BACKGROUND_ACTIONS = (
    Action.TAKE_PART,
    Action.RUN_GROUP,
    Action.ADMINISTER,
    Action.DECIDE,
    *DRAFT_ACTION_BY_BODY.values(),
    *OPEN_ACTION_BY_BODY.values(),
)
"""The permissions that may be checked. Which one applies depends on what the background belongs to."""
SAVE_FIELD = "save"
"""A hidden field of the form. With it, the text and the papers are replaced even if they are empty."""
REMOVE_FILES_FIELD = "remove"
"""The form's field with the ids of the files to remove."""

_NUMBER_PARAM = Param("number", Takes.NUMBER, "Number", key=True)
_TEXT_PARAM = Param(
    "text", Takes.TEXT, "Background", optional=True, is_rich_text=True, limit=MAX_BACKGROUND_LENGTH
)
_PAPERS_PARAM = Param(
    "papers", Takes.TEXT, "Papers", optional=True, hint="One per line, with the title followed by the link"
)


def _read_saved(ctx: Context) -> StoredValues:
    about, subject_id, _ = find_background_subject(ctx)
    stored = ctx.tx.backgrounds.get(about, subject_id)
    files = {REMOVE_FILES_FIELD: ""} if stored.files else {}
    return StoredValues({"text": stored.text, "papers": rules.format_papers(stored.papers), **files})


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not (ctx.text("about") and ctx.text("number")):
        return _build_subject_form(ctx, values)
    about, subject_id, title = find_background_subject(ctx)
    hidden_params = (param for param in ctx.command.params if param.key)  # “about” and “number”
    text_param = _TEXT_PARAM
    if about is BackgroundSubject.MEETING:
        text_param = replace(_TEXT_PARAM, label=gettext_noop("Introduction"))
    form_values = {**values, "about": about.value, "number": str(subject_id)}
    command = replace(ctx.command, params=(*hidden_params, text_param, _PAPERS_PARAM))
    intro = (ctx.l10n.paragraph(title), *_render_upload_link(ctx, about, subject_id))
    form = build_form(ctx, command, form_values, intro)
    inputs = (*form.inputs, *_build_removal_inputs(ctx, about, subject_id, values))
    hidden_fields = (*form.args, (SAVE_FIELD, "yes"))
    return replace(form, inputs=inputs, args=hidden_fields)


def _render_upload_link(ctx: Context, about: BackgroundSubject, subject_id: int) -> list[Text]:
    """Returns a link to the upload page, if files can be stored.

    A form has no input for files, and a button would close the form.
    """
    upload = upload_button(about.build_key(subject_id), ctx.l10n)
    return [ctx.l10n.paragraph(Link(upload.label, f"{ctx.url}/{upload.page}"))] if ctx.stores_files else []


def _build_removal_inputs(
    ctx: Context, about: BackgroundSubject, subject_id: int, values: Mapping[str, str]
) -> list[Several]:
    """Returns the checkboxes for removing files, or nothing if the background has no files."""
    files = ctx.tx.backgrounds.get(about, subject_id).files
    options = tuple(
        (str(file.id), format_file_name(file, ctx.l10n)) for file in files if file.removed_at is None
    )
    chosen_ids = tuple(map(str, parse_file_ids(values.get(REMOVE_FILES_FIELD, ""))))
    label = ctx.l10n.words("Files to remove")
    return [Several(REMOVE_FILES_FIELD, label, options, chosen_ids, optional=True)] if options else []


def _build_subject_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form that asks what the background is for.

    It offers the agenda items that the sender may edit, unless they have asked for a vote or a meeting.
    """
    about = ctx.find_choice("verb", BackgroundSubject, values.get("about") or BackgroundSubject.ITEM)
    if about is not BackgroundSubject.ITEM or not list_editable_items(ctx):
        return build_form(ctx, ctx.command, values)
    item_param = replace(_NUMBER_PARAM, label=gettext_noop("Agenda item"), options=list_editable_items)
    about_param = ctx.command.params[0]
    command = replace(ctx.command, params=(about_param, item_param))
    return build_form(ctx, command, {"about": BackgroundSubject.ITEM.value})


def _require_changeable(ctx: Context) -> None:
    if ctx.text("number"):
        find_background_subject(ctx)


@router.command(
    "background",
    *BACKGROUND_ACTIONS,
    summary="Add background information and links to papers for an agenda item or a vote",
    example="background item 2 Customs now takes nine days.",
    params=(
        Param(
            "about",
            Takes.WORD,
            "Add to",
            key=True,
            options=build_translated_options("verb", BackgroundSubject),
        ),
        _NUMBER_PARAM,
        _TEXT_PARAM,
        _PAPERS_PARAM,
    ),
    title="Background and papers",
    submit="Save background",
    stored=_read_saved,
    form=_build_form,
    takes_files=True,
    requires=_require_changeable,
)
def edit_background(ctx: Context) -> Reply:
    """Saves a background. The form replaces the text and the papers; a typed command keeps the papers."""
    about, subject_id, title = find_background_subject(ctx)
    new_text = ctx.text("text")
    is_from_form = SAVE_FIELD in ctx.request.args.fields
    if is_from_form:
        with blame_parameter("papers"):
            papers = rules.parse_papers(ctx.text("papers"))
        _remove_chosen_files(ctx, about, subject_id)
        return save_background(ctx, about, subject_id, title, Background(new_text, papers))
    if not (new_text or list_offered_files(ctx)):
        return Reply(open_form(ctx, ctx.raw_values))
    stored = ctx.tx.backgrounds.get(about, subject_id)
    # A confirmation's button sends the id, because a typed number may be a position on the agenda.
    ctx.pinned_values.update(about=about.value, number=str(subject_id))
    _ask_before_saving(ctx, title, stored.text, new_text)
    if not new_text:  # the message only has files
        return save_background(ctx, about, subject_id, title, stored)
    return save_background(ctx, about, subject_id, title, replace(stored, text=new_text))


def _ask_before_saving(ctx: Context, title: str, old_text: str, new_text: str) -> None:
    """Prepares the question for a guessed command. If the new text replaces a stored one, it always asks."""
    question = ctx.l10n.words("Save this background information?")
    yes = format_submit_label(ctx.command, ctx.l10n)
    name = ctx.l10n.paragraph(Strong(title))
    if not new_text:
        ctx.propose(question, name, yes=yes)
        return
    preview = ctx.l10n.prose(new_text)
    ctx.propose(question, name, preview, yes=yes)
    if old_text not in ("", new_text):
        ctx.confirm(
            ctx.l10n.words("Replace the background information?"),
            name,
            preview,
            ctx.muted("The following text will be lost:"),
            ctx.l10n.prose(old_text),
            yes=ctx.l10n.words("Replace text"),
        )


def _remove_chosen_files(ctx: Context, about: BackgroundSubject, subject_id: int) -> None:
    """Removes the files that are ticked in the form."""
    subject = about.build_key(subject_id)
    for file_id in parse_file_ids(ctx.request.args.fields.get(REMOVE_FILES_FIELD, "")):
        file = ctx.tx.files.lock(file_id)
        subjects = ctx.tx.files.list_subjects(file_id)
        if file is None or file.removed_at or subject not in subjects:
            continue
        remove_from_subject(ctx.tx, subject, file_id)


def find_background_subject(ctx: Context) -> tuple[BackgroundSubject, int, str]:
    """Returns the kind, id and title of the meeting, vote or item that the request names.

    Refuses unless the sender may edit its background.
    """
    about = ctx.require_choice(
        "verb",
        BackgroundSubject,
        ctx.text("about"),
        gettext_noop("You cannot add background information to “{word}”."),
    )
    number = ctx.text("number")
    match about:
        case BackgroundSubject.MEETING:
            ctx.authorise(Action.ADMINISTER)
            meeting = require_named_meeting(ctx.with_values(meeting=number))
            return about, meeting.id, ctx.l10n.title(meeting)
        case BackgroundSubject.VOTE:
            vote = require_visible_vote(ctx.with_values(vote=number), NotAllowed)
            return _require_editable_vote(ctx, vote)
        case BackgroundSubject.ITEM:
            item = require_agenda_item(ctx, number, ctx.tx.meetings.current_or_next())
            return require_editable_item(ctx, item)


def _require_editable_vote(ctx: Context, vote: Vote) -> tuple[BackgroundSubject, int, str]:
    """Refuses unless the sender may still edit the vote's background. Returns its kind, id and title."""
    # The vote's proposer needs only the right to draft it. Anybody else needs the right to open it. Both
    # rights depend on the body that votes, such as the plenary or a group.
    required_actions = DRAFT_ACTION_BY_BODY if vote.mover_id == ctx.member.id else OPEN_ACTION_BY_BODY
    authorise_vote(ctx, required_actions, vote)
    if lock_vote(ctx.tx, vote.id).state not in UNOPENED_STATES:
        raise Refusal(
            "The background information for vote {number} can no longer be edited.",
            number=vote.id,
            remedy=(
                "Background information cannot be changed once voting opens, so that all "
                "voters see the same text."
            ),
        ).offer("Details", "vote", str(vote.id))
    return BackgroundSubject.VOTE, vote.id, plain(describe_question(vote.rule, ctx.l10n))


def require_editable_item(ctx: Context, item: Item) -> tuple[BackgroundSubject, int, str]:
    """Refuses unless the sender may still edit the item's background.

    The secretaries may always do so, and so may the chair while the meeting is under way. The item's proposer
    and the leads of its group may do so until the agenda closes.

    Returns the kind, id and title of the item, or of its vote if it has one.
    """
    about, subject_id = locate_background(item)
    if about is BackgroundSubject.VOTE:
        return _require_editable_vote(ctx, read_vote(ctx.tx, subject_id))
    is_editor = can_edit_agenda(ctx.tx, ctx.actor, item.meeting_id)
    if is_editor:
        ctx.authorise(Action.DECIDE)
    elif item.member_id == ctx.member.id:
        ctx.authorise(Action.TAKE_PART)
    else:
        ctx.authorise(Action.RUN_GROUP, Target(group_id=item.group_id))
    if not is_editor:
        require_open_agenda(ctx, read_meeting(ctx.tx, item.meeting_id))
    return about, subject_id, name_item(ctx.tx, item, ctx.l10n)


def save_background(
    ctx: Context,
    about: BackgroundSubject,
    subject_id: int,
    title: str,
    new_background: Background,
    note: Text | None = None,
) -> Reply:
    """Stores the background, attaches the files of the request, and returns the reply."""
    ctx.tx.backgrounds.set(about, subject_id, new_background, ctx.member.id)
    attach_as_correction(ctx, about.build_key(subject_id), list_offered_ids(ctx))
    saved = ctx.tx.backgrounds.get(about, subject_id)
    return ctx.show(
        ctx.l10n.words("Background and papers saved"),
        ctx.l10n.paragraph(title),
        *render_background(saved, ctx.l10n, ctx.url),
        _warn_of_links(ctx, saved),
        note,
        _back_button(ctx, about, subject_id),
        upload_button(about.build_key(subject_id), ctx.l10n) if ctx.stores_files else None,
        ctx.button("Edit", "background", about.value, str(subject_id), form=True),
    )


def _warn_of_links(ctx: Context, saved: Background) -> Text | None:
    if not saved.papers:
        return None
    if saved.files:
        return ctx.muted("Check that members can open the links to other sites.")
    return ctx.muted("Only the links are stored, not the papers. Check that members can open them.")


def _back_button(ctx: Context, about: BackgroundSubject, subject_id: int) -> Button:
    match about:
        case BackgroundSubject.MEETING:
            return ctx.button("Read the briefing", "briefing", str(subject_id))
        case BackgroundSubject.VOTE:
            return ctx.button("Details", "vote", str(subject_id))
        case BackgroundSubject.ITEM:
            return ctx.button("Agenda", "agenda")


def list_editable_items(ctx: Context) -> list[tuple[str, str]]:
    """Returns options for the items of the planned meetings whose background the sender may edit.

    Those of later meetings say which meeting they belong to. Their automatic items are left out.
    """
    options = []
    for index, meeting in enumerate(ctx.tx.meetings.upcoming()):
        suffix = f" · {ctx.l10n.title(meeting)}" if index else ""
        for item in list_agenda_items(ctx.tx, meeting):
            is_offered = not index or item.source_kind in (None, SourceKind.VOTE)
            if is_offered and can_edit_background(ctx.tx, ctx.actor, item):
                options.append((str(item.id), name_item(ctx.tx, item, ctx.l10n) + suffix))
    return options

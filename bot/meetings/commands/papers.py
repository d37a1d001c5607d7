"""The command `paper`, which submits a link or a file for the next meeting.

The paper is added to an agenda item's `Background`: the text, links and files to read about that item. If the
sender chooses no item, the command proposes a new one. A `Paper` is a titled link to a document elsewhere.
“Offered” files are those that the sender has sent with the request.
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, format_submit_label, open_form
from bot.commands.registry import Router
from bot.domain import backgrounds as rules
from bot.domain.backgrounds import Paper
from bot.domain.files import split_extension
from bot.domain.meetings.agenda import Item, ItemKind, ItemState, check_item_title
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action
from bot.domain.refusal import blame_parameter
from bot.domain.spelling import read_number
from bot.facts.meetings import read_meeting
from bot.files.attaching import list_offered_files
from bot.files.cards import upload_button
from bot.meetings.commands.agenda_items import AT_MEETING_PARAM, require_open_agenda
from bot.meetings.commands.backgrounds import (
    BACKGROUND_ACTIONS,
    list_editable_items,
    require_editable_item,
    save_background,
)
from bot.meetings.commands.item_proposals import add_item, can_add_items
from bot.meetings.item_choice import require_agenda_item
from bot.meetings.meeting_choice import require_coming_meeting, require_planned
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form, Link, Strong, Style

router = Router()


def _find_open_meeting(ctx: Context) -> Meeting | None:
    """Returns the first planned meeting to whose agenda the sender can add an item."""
    return next((meeting for meeting in ctx.tx.meetings.upcoming() if can_add_items(ctx, meeting)), None)


def _can_add_new_item(ctx: Context) -> bool:
    return _find_open_meeting(ctx) is not None


def _find_meeting(ctx: Context) -> Meeting:
    """Returns the meeting that the request names, or else the next one."""
    return (
        require_coming_meeting(ctx)
        if ctx.text("meeting")
        else require_planned(ctx.tx.meetings.current_or_next())
    )


def _list_paper_item_options(ctx: Context) -> list[tuple[str, str]]:
    new_item = [("0", ctx.l10n.words("New agenda item"))] if _can_add_new_item(ctx) else []
    return [*new_item, *list_editable_items(ctx)]


_ITEM_PARAM = Param("item", Takes.NUMBERED, "Agenda item", optional=True, options=_list_paper_item_options)
_LINK_PARAM = Param("link", Takes.LINK, "Link", optional=True)
_TITLE_PARAM = Param("title", Takes.LINE, "Title", optional=True)
_MEETING_PARAM = replace(AT_MEETING_PARAM, is_rare=True, is_subject=True)


def _build_paper_form(ctx: Context, values: Mapping[str, str]) -> Form:
    form_values = dict(values)
    if read_number(values.get("item", "")):
        # A typed number is a position on the agenda, but the form's options are ids.
        item = require_agenda_item(ctx, values["item"], _find_meeting(ctx))
        form_values["item"] = str(item.id)
    elif not can_add_items(ctx, _find_meeting(ctx)) and (open_meeting := _find_open_meeting(ctx)):
        form_values.setdefault("meeting", str(open_meeting.id))
    # An empty choice means a new item.
    item_param = replace(_ITEM_PARAM, optional=_can_add_new_item(ctx))
    if not ctx.stores_files:
        params = (item_param, replace(_LINK_PARAM, optional=False), replace(_TITLE_PARAM, optional=False))
    else:
        hint = gettext_noop("Leave empty if you want to upload a file instead.")
        params = (item_param, replace(_LINK_PARAM, hint=hint), _TITLE_PARAM)
    has_choice = len(ctx.tx.meetings.upcoming()) > 1
    meeting_param = replace(_MEETING_PARAM, is_rare=not has_choice)
    return build_form(ctx, replace(ctx.command, params=(*params, meeting_param)), form_values)


def _require_item_for_paper(ctx: Context) -> None:
    """Refuses if the sender can neither add an item to a planned meeting, nor a paper to one of its items."""
    ctx.authorise(Action.ADMINISTER if ctx.is_allowed(Action.ADMINISTER) else Action.TAKE_PART)
    meeting = _find_meeting(ctx)
    # A vote takes papers until it opens, even if the agenda is closed.
    if not _can_add_new_item(ctx) and not list_editable_items(ctx):
        require_open_agenda(ctx, meeting)


@router.command(
    "paper",
    *BACKGROUND_ACTIONS,
    summary="Submit a paper for the next meeting",
    example="paper https://files.example.org/customs.pdf “Customs delays”",
    params=(_ITEM_PARAM, _LINK_PARAM, _TITLE_PARAM, _MEETING_PARAM),
    title="Submit a paper",
    submit="Submit paper",
    form=_build_paper_form,
    takes_files=True,
    requires=_require_item_for_paper,
)
def submit_paper(ctx: Context) -> Reply:
    """Adds a link or files to an agenda item, or proposes a new item for them."""
    meeting = _find_meeting(ctx)
    with blame_parameter("link"):
        # Its title and its URL may both be empty.
        linked_paper = rules.check_paper(ctx.text("title"), ctx.text("link"))
    files = list_offered_files(ctx)
    if not _is_paper_complete(ctx, linked_paper):
        return Reply(open_form(ctx, ctx.raw_values))
    file_title = ""
    if files:
        file_title, _ = split_extension(files[0].name)
    item = _find_or_add_item(ctx, meeting, linked_paper.title or file_title)
    # `about` and `subject_id` say where the background is stored: under the item, or under its vote.
    about, subject_id, item_title = require_editable_item(ctx, item)
    if item.state is ItemState.PROPOSED:
        item_title = ctx.l10n.words("{title} (proposed for the agenda)", title=item_title)
    stored = ctx.tx.backgrounds.get(about, subject_id)
    papers = rules.check_papers((*stored.papers, linked_paper)) if linked_paper.url else stored.papers
    _propose_paper(ctx, read_meeting(ctx.tx, item.meeting_id), linked_paper, item_title)
    # The paper's title names the link or a new item. With an existing item and no link, it has no use.
    is_title_unused = bool(linked_paper.title and ctx.number("item") and not linked_paper.url)
    note = None
    if is_title_unused:
        note = ctx.muted("The title was not saved, because files are listed under their file names.")
    if linked_paper.url or files:
        return save_background(ctx, about, subject_id, item_title, replace(stored, papers=papers), note)
    upload = replace(upload_button(about.build_key(subject_id), ctx.l10n), style=Style.PRIMARY)
    return ctx.show(ctx.l10n.words("Now upload your file"), ctx.l10n.paragraph(item_title), note, upload)


def _propose_paper(ctx: Context, meeting: Meeting, linked_paper: Paper, item_title: str) -> None:
    """Prepares the question to ask if the command was guessed. Asking rolls back a new agenda item."""
    link_line = None
    if url := linked_paper.url:
        link_line = ctx.l10n.paragraph(Strong(linked_paper.name), " ", Link(url, url))
    ctx.propose(
        ctx.l10n.words("Submit this paper for {meeting}?", meeting=meeting),
        link_line,
        ctx.l10n.fields([(ctx.l10n.words("Agenda item"), item_title)]),
        yes=format_submit_label(ctx.command, ctx.l10n),
    )


def _is_paper_complete(ctx: Context, linked_paper: Paper) -> bool:
    """Whether the request has enough to go on without opening the form.

    A typed link needs a title. A submitted form needs neither a link nor files, because its reply offers the
    upload.
    """
    is_form = bool(ctx.request.args.fields)
    if linked_paper.url:
        return bool(linked_paper.title) or is_form
    return bool(list_offered_files(ctx)) or (is_form and ctx.stores_files)


def _find_or_add_item(ctx: Context, meeting: Meeting, title: str) -> Item:
    """Returns the item that the sender has chosen, or adds a new one with this title."""
    if not ctx.number("item"):
        with blame_parameter("title"):
            return add_item(ctx, meeting, check_item_title(title), ItemKind.INFORMATION)
    item = require_agenda_item(ctx, ctx.text("item"), meeting)
    ctx.pinned_values["item"] = str(item.id)  # a confirmation's button sends the id, not the position
    return item

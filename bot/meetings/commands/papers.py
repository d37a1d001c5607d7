"""The command `paper`, which submits a link or a file for the next meeting.

The paper is added to an agenda item's `Background`: the text, links and files to read about that item. If the
sender chooses no item, the command proposes a new one. A `Paper` is a titled link to a document elsewhere.
"""

from __future__ import annotations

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
from bot.files.attaching import list_offered_files
from bot.files.cards import upload_button
from bot.meetings.commands.backgrounds import (
    BACKGROUND_ACTIONS,
    list_editable_items,
    require_editable_item,
    save_background,
)
from bot.meetings.commands.item_proposals import add_item
from bot.meetings.item_choice import require_agenda_item
from bot.meetings.meeting_choice import require_planned
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Form, Link, Strong, Style

router = Router()


def _list_paper_item_options(ctx: Context) -> list[tuple[str, str]]:
    return [("0", ctx.l10n.words("New agenda item")), *list_editable_items(ctx)]


_ITEM_PARAM = Param("item", Takes.NUMBERED, "Agenda item", optional=True, options=_list_paper_item_options)
_LINK_PARAM = Param("link", Takes.LINK, "Link", optional=True)
_TITLE_PARAM = Param("title", Takes.LINE, "Title", optional=True)


def _build_paper_form(ctx: Context, values: Mapping[str, str]) -> Form:
    form_values = dict(values)
    if read_number(values.get("item", "")):
        form_values["item"] = str(
            require_agenda_item(ctx, values["item"], ctx.tx.meetings.current_or_next()).id
        )
    if not ctx.stores_files:
        params = (_ITEM_PARAM, replace(_LINK_PARAM, optional=False), replace(_TITLE_PARAM, optional=False))
    else:
        hint = gettext_noop("Leave empty if you want to upload a file instead.")
        params = (_ITEM_PARAM, replace(_LINK_PARAM, hint=hint), _TITLE_PARAM)
    return build_form(ctx, replace(ctx.command, params=params), form_values)


def _require_next_meeting(ctx: Context) -> None:
    ctx.authorise(Action.ADMINISTER if ctx.is_allowed(Action.ADMINISTER) else Action.TAKE_PART)
    require_planned(ctx.tx.meetings.current_or_next())


@router.command(
    "paper",
    *BACKGROUND_ACTIONS,
    summary="Submit a paper for the next meeting",
    example="paper https://files.example.org/customs.pdf “Customs delays”",
    params=(_ITEM_PARAM, _LINK_PARAM, _TITLE_PARAM),
    title="Submit a paper",
    submit="Submit paper",
    form=_build_paper_form,
    takes_files=True,
    requires=_require_next_meeting,
)
def submit_paper(ctx: Context) -> Reply:
    """Adds a link or files to an agenda item, or proposes a new item for them."""
    meeting = require_planned(ctx.tx.meetings.current_or_next())
    with blame_parameter("link"):
        linked_paper = rules.check_paper(ctx.text("title"), ctx.text("link"))
    files = list_offered_files(ctx)
    if not _is_paper_complete(ctx, linked_paper):
        return Reply(open_form(ctx, ctx.raw_values))
    file_title = split_extension(files[0].name)[0] if files else ""
    item = _find_or_add_item(ctx, meeting, linked_paper.title or file_title)
    about, subject_id, title = require_editable_item(ctx, item)
    if item.state is ItemState.PROPOSED:
        title = ctx.l10n.words("{title} (proposed for the agenda)", title=title)
    stored = ctx.tx.backgrounds.get(about, subject_id)
    papers = rules.check_papers((*stored.papers, linked_paper)) if linked_paper.url else stored.papers
    ctx.propose(
        ctx.l10n.words("Submit this paper for {meeting}?", meeting=meeting),
        ctx.l10n.paragraph(Strong(linked_paper.name), " ", Link(linked_paper.url, linked_paper.url))
        if linked_paper.url
        else None,
        ctx.l10n.fields([(ctx.l10n.words("Agenda item"), title)]),
        yes=format_submit_label(ctx.command, ctx.l10n),
    )
    is_title_unused = bool(linked_paper.title and ctx.number("item") and not linked_paper.url)
    note = (
        ctx.muted("The title was not saved, because files are listed under their file names.")
        if is_title_unused
        else None
    )
    if linked_paper.url or files:
        return save_background(ctx, about, subject_id, title, replace(stored, papers=papers), note)
    upload = replace(upload_button(about.build_key(subject_id), ctx.l10n), style=Style.PRIMARY)
    return ctx.show(ctx.l10n.words("Now upload your file"), ctx.l10n.paragraph(title), note, upload)


def _is_paper_complete(ctx: Context, linked_paper: Paper) -> bool:
    """Whether the request has enough to go on without opening the form.

    A typed link needs a title. A form may have neither a link nor files, because the upload follows it.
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
    ctx.pinned_values["item"] = str(item.id)
    return item

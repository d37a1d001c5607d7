"""Gives agenda items, votes and the briefing a paragraph of background, links to papers, and files."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, format_submit_label, open_form
from bot.commands.params import build_translated_options
from bot.commands.registry import Router
from bot.domain import backgrounds as rules
from bot.domain.backgrounds import MAX_BACKGROUND_LENGTH, Background, BackgroundSubject, Paper
from bot.domain.files import parse_file_ids, split_extension
from bot.domain.meetings.agenda import Item, ItemKind, ItemState, check_item_title
from bot.domain.meetings.meetings import Meeting
from bot.domain.policy import Action, Target
from bot.domain.refusal import NotAllowed, Refusal, blame_parameter
from bot.domain.spelling import read_number
from bot.domain.votes.rights import DRAFT_ACTION_BY_BODY, OPEN_ACTION_BY_BODY
from bot.domain.votes.votes import UNOPENED_STATES, Vote
from bot.facts.agenda import can_edit_agenda, can_edit_background, list_agenda_items, locate_background
from bot.facts.meetings import read_meeting
from bot.facts.votes import lock_vote, read_vote
from bot.files.attaching import attach_offered_files, list_offered_files
from bot.files.cards import format_file_name, upload_button
from bot.meetings.commands.agenda_items import refuse_closed
from bot.meetings.commands.item_proposals import add_item
from bot.meetings.item_choice import find_item
from bot.meetings.meeting_choice import find_meeting, require_planned
from bot.minutes.cards.item_names import name_item
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Button, Form, Link, Several, Strong, Style, Text, plain
from bot.votes.cards.backgrounds import render_background
from bot.votes.cards.questions import describe_question
from bot.votes.lookup import authorise_vote, require_visible_vote

router = Router()

ACTIONS = (
    Action.TAKE_PART,
    Action.RUN_GROUP,
    Action.ADMINISTER,
    Action.DECIDE,
    *DRAFT_ACTION_BY_BODY.values(),
    *OPEN_ACTION_BY_BODY.values(),
)
SAVE = "save"
"""The field of the form that replaces text and papers, also with nothing."""
REMOVE = "remove"
"""The field of the form with the ids of the files to remove."""

_NUMBER = Param("number", Takes.NUMBER, "Number", key=True)
_TEXT = Param("text", Takes.TEXT, "Background", optional=True, is_rich_text=True, limit=MAX_BACKGROUND_LENGTH)
_PAPERS = Param(
    "papers", Takes.TEXT, "Papers", optional=True, hint="One per line, with the title followed by the link"
)


def _read_saved(ctx: Context) -> StoredValues:
    about, subject_id, _ = find_background_subject(ctx)
    stored = ctx.tx.backgrounds.get(about, subject_id)
    files = {REMOVE: ""} if stored.files else {}
    return StoredValues({"text": stored.text, "papers": rules.format_papers(stored.papers), **files})


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    if not (ctx.text("about") and ctx.text("number")):
        return _ask_for_subject(ctx, values)
    about, subject_id, title = find_background_subject(ctx)
    keys = (param for param in ctx.command.params if param.key)
    text = replace(_TEXT, label=gettext_noop("Introduction")) if about is BackgroundSubject.MEETING else _TEXT
    shown = {**values, "about": about.value, "number": str(subject_id)}
    command = replace(ctx.command, params=(*keys, text, _PAPERS))
    form = build_form(ctx, command, shown, (ctx.l10n.paragraph(title), *_link_upload(ctx, about, subject_id)))
    inputs = (*form.inputs, *_offer_removal(ctx, about, subject_id, values))
    return replace(form, inputs=inputs, args=(*form.args, (SAVE, "yes")))


def _link_upload(ctx: Context, about: BackgroundSubject, subject_id: int) -> list[Text]:
    """A link, because a form has no input for files, and a button would close it."""
    upload = upload_button(about.build_key(subject_id), ctx.l10n)
    return [ctx.l10n.paragraph(Link(upload.label, f"{ctx.url}/{upload.page}"))] if ctx.stores_files else []


def _offer_removal(
    ctx: Context, about: BackgroundSubject, subject_id: int, values: Mapping[str, str]
) -> list[Several]:
    files = ctx.tx.backgrounds.get(about, subject_id).files
    options = tuple(
        (str(file.id), format_file_name(file, ctx.l10n)) for file in files if file.removed_at is None
    )
    chosen = tuple(map(str, parse_file_ids(values.get(REMOVE, ""))))
    label = ctx.l10n.words("Files to remove")
    return [Several(REMOVE, label, options, chosen, optional=True)] if options else []


def _ask_for_subject(ctx: Context, values: Mapping[str, str]) -> Form:
    """Offers the reader's agenda items by name, unless the background is for something else."""
    is_item = (
        ctx.find_choice("verb", BackgroundSubject, values.get("about") or BackgroundSubject.ITEM)
        is BackgroundSubject.ITEM
    )
    if not (is_item and _list_own_items(ctx)):
        return build_form(ctx, ctx.command, values)
    item = replace(_NUMBER, label=gettext_noop("Agenda item"), options=_list_own_items)
    command = replace(ctx.command, params=(ctx.command.params[0], item))
    return build_form(ctx, command, {"about": BackgroundSubject.ITEM.value})


def _require_changeable(ctx: Context) -> None:
    if ctx.text("number"):
        find_background_subject(ctx)


@router.command(
    "background",
    *ACTIONS,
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
        _NUMBER,
        _TEXT,
        _PAPERS,
    ),
    title="Background and papers",
    submit="Save background",
    stored=_read_saved,
    form=_build_form,
    takes_files=True,
    requires=_require_changeable,
)
def background(ctx: Context) -> Reply:
    about, subject_id, title = find_background_subject(ctx)
    if SAVE in ctx.request.args.fields:
        with blame_parameter("papers"):
            papers = rules.parse_papers(ctx.text("papers"))
        _remove_files(ctx, about, subject_id)
        return _save(ctx, about, subject_id, title, Background(ctx.text("text"), papers))
    if not (ctx.text("text") or list_offered_files(ctx)):
        return Reply(open_form(ctx, ctx.raw_values))
    stored = ctx.tx.backgrounds.get(about, subject_id)
    ctx.pinned_values.update(about=about.value, number=str(subject_id))
    name = ctx.l10n.paragraph(Strong(title))
    if not ctx.text("text"):
        ctx.propose(
            ctx.l10n.words("Save this background information?"),
            name,
            yes=format_submit_label(ctx.command, ctx.l10n),
        )
        return _save(ctx, about, subject_id, title, stored)
    text = ctx.l10n.prose(ctx.text("text"))
    ctx.propose(
        ctx.l10n.words("Save this background information?"),
        name,
        text,
        yes=format_submit_label(ctx.command, ctx.l10n),
    )
    if stored.text not in ("", ctx.text("text")):
        ctx.confirm(
            ctx.l10n.words("Replace the background information?"),
            name,
            text,
            ctx.muted("The following text will be lost:"),
            ctx.l10n.prose(stored.text),
            yes=ctx.l10n.words("Replace text"),
        )
    return _save(ctx, about, subject_id, title, replace(stored, text=ctx.text("text")))


def _remove_files(ctx: Context, about: BackgroundSubject, subject_id: int) -> None:
    """Removes the files that the form names. A vote that this one repeats keeps its own."""
    subject = about.build_key(subject_id)
    for file_id in parse_file_ids(ctx.request.args.fields.get(REMOVE, "")):
        file = ctx.tx.files.lock(file_id)
        subjects = ctx.tx.files.list_subjects(file_id)
        if file is None or file.removed_at or subject not in subjects:
            continue
        if len(subjects) > 1:
            ctx.tx.files.detach(subject, file_id)
        else:
            ctx.tx.files.remove(file_id, "")


def find_background_subject(ctx: Context) -> tuple[BackgroundSubject, int, str]:
    """What the reader may give a background, with its title."""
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
            meeting = find_meeting(ctx.with_values(meeting=number))
            return about, meeting.id, ctx.l10n.title(meeting)
        case BackgroundSubject.VOTE:
            return _check_vote(ctx, require_visible_vote(ctx.with_values(vote=number), NotAllowed))
        case BackgroundSubject.ITEM:
            return _check_item(ctx, find_item(ctx, number, ctx.tx.meetings.current_or_next()))


def _check_vote(ctx: Context, vote: Vote) -> tuple[BackgroundSubject, int, str]:
    allowed = DRAFT_ACTION_BY_BODY if vote.mover_id == ctx.member.id else OPEN_ACTION_BY_BODY
    authorise_vote(ctx, allowed, vote)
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


def _check_item(ctx: Context, item: Item) -> tuple[BackgroundSubject, int, str]:
    about, subject_id = locate_background(item)
    if about is BackgroundSubject.VOTE:
        return _check_vote(ctx, read_vote(ctx.tx, subject_id))
    is_editor = can_edit_agenda(ctx.tx, ctx.actor, item.meeting_id)
    if is_editor:
        ctx.authorise(Action.DECIDE)
    elif item.member_id == ctx.member.id:
        ctx.authorise(Action.TAKE_PART)
    else:
        ctx.authorise(Action.RUN_GROUP, Target(group_id=item.group_id))
    if not is_editor:
        refuse_closed(ctx, read_meeting(ctx.tx, item.meeting_id))
    return about, subject_id, name_item(ctx.tx, item, ctx.l10n)


def _save(
    ctx: Context,
    about: BackgroundSubject,
    subject_id: int,
    title: str,
    changed: Background,
    note: Text | None = None,
) -> Reply:
    ctx.tx.backgrounds.set(about, subject_id, changed, ctx.member.id)
    attach_offered_files(ctx, about.build_key(subject_id))
    saved = ctx.tx.backgrounds.get(about, subject_id)
    return ctx.show(
        ctx.l10n.words("Background and papers saved"),
        ctx.l10n.paragraph(title),
        *render_background(saved, ctx.l10n, ctx.url),
        _warn_of_links(ctx, saved),
        note,
        _offer_way_back(ctx, about, subject_id),
        upload_button(about.build_key(subject_id), ctx.l10n) if ctx.stores_files else None,
        ctx.button("Edit", "background", about.value, str(subject_id), form=True),
    )


def _warn_of_links(ctx: Context, saved: Background) -> Text | None:
    if not saved.papers:
        return None
    if saved.files:
        return ctx.muted("Check that members can open the links to other sites.")
    return ctx.muted("Only the links are stored, not the papers. Check that members can open them.")


def _offer_way_back(ctx: Context, about: BackgroundSubject, subject_id: int) -> Button:
    match about:
        case BackgroundSubject.MEETING:
            return ctx.button("Read the briefing", "briefing", str(subject_id))
        case BackgroundSubject.VOTE:
            return ctx.button("Details", "vote", str(subject_id))
        case BackgroundSubject.ITEM:
            return ctx.button("Agenda", "agenda")


def _list_own_items(ctx: Context) -> list[tuple[str, str]]:
    meeting = ctx.tx.meetings.current_or_next()
    items = list_agenda_items(ctx.tx, meeting) if meeting else ()
    own = (item for item in items if can_edit_background(ctx.tx, ctx.actor, item))
    return [(str(item.id), name_item(ctx.tx, item, ctx.l10n)) for item in own]


def _list_places_for_paper(ctx: Context) -> list[tuple[str, str]]:
    return [("0", ctx.l10n.words("New agenda item")), *_list_own_items(ctx)]


_PLACE = Param("item", Takes.NUMBERED, "Agenda item", optional=True, options=_list_places_for_paper)
_LINK = Param("link", Takes.LINK, "Link", optional=True)
_TITLE = Param("title", Takes.LINE, "Title", optional=True)


def _build_paper_form(ctx: Context, values: Mapping[str, str]) -> Form:
    shown = dict(values)
    if read_number(values.get("item", "")):
        shown["item"] = str(find_item(ctx, values["item"], ctx.tx.meetings.current_or_next()).id)
    if not ctx.stores_files:
        params = (_PLACE, replace(_LINK, optional=False), replace(_TITLE, optional=False))
    else:
        hint = gettext_noop("Leave empty if you want to upload a file instead.")
        params = (_PLACE, replace(_LINK, hint=hint), _TITLE)
    return build_form(ctx, replace(ctx.command, params=params), shown)


def _require_next_meeting(ctx: Context) -> None:
    ctx.authorise(Action.ADMINISTER if ctx.is_allowed(Action.ADMINISTER) else Action.TAKE_PART)
    require_planned(ctx.tx.meetings.current_or_next())


@router.command(
    "paper",
    *ACTIONS,
    summary="Submit a paper for the next meeting",
    example="paper https://files.example.org/customs.pdf “Customs delays”",
    params=(_PLACE, _LINK, _TITLE),
    title="Submit a paper",
    submit="Submit paper",
    form=_build_paper_form,
    takes_files=True,
    requires=_require_next_meeting,
)
def paper(ctx: Context) -> Reply:
    """Adds a link or files to an item, or proposes an item for them."""
    meeting = require_planned(ctx.tx.meetings.current_or_next())
    with blame_parameter("link"):
        linked = rules.check_paper(ctx.text("title"), ctx.text("link"))
    files = list_offered_files(ctx)
    if not _is_paper_complete(ctx, linked):
        return Reply(open_form(ctx, ctx.raw_values))
    file_title = split_extension(files[0].name)[0] if files else ""
    item = _find_place(ctx, meeting, linked.title or file_title)
    about, subject_id, title = _check_item(ctx, item)
    if item.state is ItemState.PROPOSED:
        title = ctx.l10n.words("{title} (proposed for the agenda)", title=title)
    stored = ctx.tx.backgrounds.get(about, subject_id)
    papers = rules.check_papers((*stored.papers, linked)) if linked.url else stored.papers
    ctx.propose(
        ctx.l10n.words("Submit this paper for {meeting}?", meeting=meeting),
        ctx.l10n.paragraph(Strong(linked.name), " ", Link(linked.url, linked.url)) if linked.url else None,
        ctx.l10n.fields([(ctx.l10n.words("Agenda item"), title)]),
        yes=format_submit_label(ctx.command, ctx.l10n),
    )
    is_title_unused = bool(linked.title and ctx.number("item") and not linked.url)
    note = (
        ctx.muted("The title was not saved, because files are listed under their file names.")
        if is_title_unused
        else None
    )
    if linked.url or files:
        return _save(ctx, about, subject_id, title, replace(stored, papers=papers), note)
    upload = replace(upload_button(about.build_key(subject_id), ctx.l10n), style=Style.PRIMARY)
    return ctx.show(ctx.l10n.words("Now upload your file"), ctx.l10n.paragraph(title), note, upload)


def _is_paper_complete(ctx: Context, linked: Paper) -> bool:
    """A link needs a title. A form may come without link and files, because the upload follows it."""
    is_form = bool(ctx.request.args.fields)
    if linked.url:
        return bool(linked.title) or is_form
    return bool(list_offered_files(ctx)) or (is_form and ctx.stores_files)


def _find_place(ctx: Context, meeting: Meeting, title: str) -> Item:
    """The item that the sender has chosen, or a new one with this title."""
    if not ctx.number("item"):
        with blame_parameter("title"):
            return add_item(ctx, meeting, check_item_title(title), ItemKind.INFORMATION)
    item = find_item(ctx, ctx.text("item"), meeting)
    ctx.pinned_values["item"] = str(item.id)
    return item

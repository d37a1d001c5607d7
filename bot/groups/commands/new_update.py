"""Commands to post an update: at once, or after its author has seen where it goes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import AGAIN, Context
from bot.commands.forms import build_form
from bot.commands.params import OWN_GROUP, list_own_groups
from bot.commands.registry import Router
from bot.commands.rich_text import refuse_edit
from bot.domain.community import GroupKind, choose_name
from bot.domain.groups.groups import MOST_NAME_WORDS, OVER, Group, find_group
from bot.domain.groups.updates import ReportContent, Update, UpdateDraft, check_objective
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import read_number
from bot.domain.text_limits import LONGEST_ARGUMENT, check_text
from bot.facts.groups import find_objectives, list_postable_groups
from bot.facts.meetings import list_coming_meetings
from bot.facts.reports import list_groups_without_news
from bot.facts.update_buttons import offer_update
from bot.groups import prompts, publishing
from bot.groups.cards import updates as cards
from bot.groups.joining import build_outsider_refusal
from bot.groups.unposted import ANSWERED_WITHIN, ask_again_tomorrow, list_awaiting_news
from bot.phrases import marked
from bot.requests import Args, Reply
from bot.views import Button, Form, Style
from bot.votes.cards import endorsements

router = Router()

DRAFT_FIELD = "draft"


def _list_objectives(ctx: Context, group: Group | None) -> list[tuple[str, str]]:
    stated = find_objectives(ctx.tx, group, ctx.now) if group else {}
    return [(str(n), f"{n}. {choose_name(goal.texts, ctx.language)}") for n, goal in stated.items()]


TEXT = Param(
    "text", Takes.TEXT, "Update", hint="Two lines are enough. Lists and links are kept.", shaped=True
)
OBJECTIVE = Param(
    "objective",
    Takes.NUMBERED,
    "Objective",
    optional=True,
    hint="Its number in the mandate, for example 2",
)
ANY_GROUP = replace(OWN_GROUP, optional=True)
DRAFT = Param("number", Takes.NUMBER, "Draft")


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """The form for a new update. It offers objectives if the group has any."""
    group = find_group(values.get("group", "").split(), ctx.tx.groups.all()).group
    _require_group(ctx, group)
    objectives = _list_objectives(ctx, group)
    objective = replace(OBJECTIVE, options=lambda _: objectives)
    params = (OWN_GROUP, TEXT, objective) if objectives or values.get("objective") else (OWN_GROUP, TEXT)
    return build_form(ctx, replace(ctx.commands["update"], params=params), values)


@router.command(
    "update",
    Action.TAKE_PART,
    summary="Post news to one of your groups",
    example="update {group} #1 The module was tested in Dakar.",
    params=(replace(ANY_GROUP, leads_text=True), OBJECTIVE, replace(TEXT, optional=True)),
    title="Write an update",
    submit="Post it",
    form=_build_form,
    never_asks=True,
)
def write_update(ctx: Context) -> Reply:
    """Posts at once if the group and the text are certain. Otherwise it proposes the text."""
    text = ctx.text("text")
    objective = ctx.text("objective")
    group = ctx.optional_group() or _find_usual_group(ctx)
    if not text:
        return Reply(_build_form(ctx, {"group": group.slug if group else "", "objective": objective}))
    if group and is_nothing(ctx, text):
        title = ctx.speech.words("Tell {group} that you have nothing to report?", group=group)
        ctx.propose(title, yes=ctx.speech.words("Nothing to report"))
    elif ctx.request.is_guess or group is None:
        return preview_text(ctx, text, objective)
    number = ctx.request.args.by_name.get(DRAFT_FIELD)
    return _post(ctx, group, text, objective, find_draft(ctx, number) if number else None)


def list_postable(ctx: Context) -> list[Group]:
    return list_postable_groups(ctx.tx, ctx.member)


def offer_writing(ctx: Context, group: Group | None = None) -> Button:
    return offer_update(ctx.tx, ctx.member, group or _find_channel_group(ctx), ctx.speech)


def suggest_writing(ctx: Context, refusal: Refusal, group: Group | None = None) -> Refusal:
    button = offer_writing(ctx, group)
    return refusal.offer(phrase("{name}", name=button.label), button.command, *button.args)


def _find_channel_group(ctx: Context) -> Group | None:
    followed = ctx.followed_group()
    return followed if followed and followed.id != ctx.tx.groups.plenary.id else None


def _find_usual_group(ctx: Context) -> Group | None:
    """The channel's group, the reader's only group, or the one that they were asked about."""
    if followed := _find_channel_group(ctx):
        return followed
    own = list_postable(ctx)
    candidates = own if len(own) == 1 else [group for group in _list_asked_groups(ctx) if group in own]
    return candidates[0] if len(candidates) == 1 else None


def _list_asked_groups(ctx: Context) -> Sequence[Group]:
    """The groups whose request for news or for a report waits for the reader's answer."""
    if awaiting := list_awaiting_news(ctx.tx, ctx.member):
        return awaiting
    requests = ctx.tx.messages.list_sent_to(ctx.member.id, 1, [prompts.REPORT_DUE.name])
    groups = (
        ctx.tx.groups.get(p.subject_id) for p, sent_at in requests if sent_at >= ctx.now - ANSWERED_WITHIN
    )
    return [group for group in groups if publishing.find_awaiting_meeting(ctx, group)]


def _require_group(ctx: Context, group: Group | None) -> None:
    """Refuses a group in which the reader cannot post. Without a group, they must be in any."""
    if group is None and not list_postable(ctx):
        raise Refusal("You are in no group yet.", remedy="Join one first.").offer("See groups", "groups")
    if group and group.kind is GroupKind.PLENARY:
        raise Refusal("Updates belong to a group.").offer("See groups", "groups")
    if group and group.state in OVER:
        raise Refusal("{group} is closed.", group=group).offer("See groups", "groups")
    if group and group.id not in list_own_groups(ctx):
        raise build_outsider_refusal(
            marked("You are not in {group}, so you cannot write its updates."), group
        )


def is_nothing(ctx: Context, text: str) -> bool:
    """Whether a text says “nothing to report” in any language."""
    return ctx.means("update", "nothing to report", text)


def read_update(ctx: Context, group: Group, text: str, objective: str) -> tuple[str, int | None]:
    """The text, empty for "nothing to report", and the objective's number."""
    number = check_objective(objective, find_objectives(ctx.tx, group, ctx.now).keys())
    return ("" if is_nothing(ctx, text) else check_text(text)), number


def _post(ctx: Context, group: Group, words: str, objective: str, draft: UpdateDraft | None) -> Reply:
    if ctx.request.is_edit:
        return _revise(ctx, words, objective, group)
    text, number = read_update(ctx, group, words, objective)
    awaiting = publishing.find_awaiting_meeting(ctx, group)
    if awaiting and not text:  # also the button of requests that earlier versions have sent
        return show_posted(ctx, publishing.send_report(ctx, group, awaiting, ReportContent()))
    _require_group(ctx, group)
    origin = draft.origin if draft else ctx.request.origin or None
    update = publishing.post_update(ctx, group, text, number, origin)
    if draft:
        ctx.tx.update_drafts.mark_posted(draft.id, update.id)
    if awaiting is None:
        return show_posted(ctx, update)
    args = ("report-from", group.slug, "update", str(update.id))
    return show_posted(ctx, update, ctx.button("Use as the report", *args, style=Style.PRIMARY, form=True))


def show_posted(ctx: Context, update: Update, offer: Button | None = None) -> Reply:
    group = ctx.tx.groups.get(update.group_id)
    card = cards.render_posted(
        ctx.tx,
        update,
        ctx.speech,
        ctx.speech.text("{group}’s report is still missing.", group=group) if offer else None,
        *endorsements.render_endorsed_mandates(ctx.tx, [group], ctx.speech, ctx.url),
        offer,
        *offer_changes(ctx, update),
    )
    return Reply(card, quotes=Key.POSTED.of(update.id))


def offer_changes(ctx: Context, update: Update, *, is_listed: bool = False) -> tuple[Button, ...]:
    """Unless the update is one of a list, *Withdraw* replaces its message in a chat."""
    return cards.offer_changes(ctx.tx, update, ctx.actor, ctx.speech, in_place=ctx.in_chat and not is_listed)


def preview_text(ctx: Context, text: str, objective: str) -> Reply:
    """Keeps a text and proposes to post it. Somebody who was asked for news is asked again the next day."""
    first_words = find_group(text.split(maxsplit=MOST_NAME_WORDS), list_postable(ctx))
    named = None if "group" in ctx.values or ctx.command.name != "update" else first_words.group
    group = ctx.optional_group() or named or _find_usual_group(ctx)
    if ctx.request.is_edit:
        return _revise(ctx, text, objective, group)
    _require_group(ctx, group)
    draft = ctx.tx.update_drafts.add(ctx.member.id, check_text(text), ctx.request.origin or None)
    awaiting = list_awaiting_news(ctx.tx, ctx.member)
    no_news = None
    if awaiting and (group is None or group in awaiting):
        ask_again_tomorrow(ctx.tx, draft)
        no_news = cards.offer_no_news([group] if group else awaiting, ctx.speech)
    shortened = _offer_without_name(ctx, named, text, first_words.taken) if named else None
    return _show_draft(ctx, draft, group, shortened, no_news, objective=objective)


def _offer_without_name(ctx: Context, group: Group, text: str, length: int) -> Button | None:
    """The other reading of a text that begins with a group's name: the name only says where it goes."""
    *name, rest = text.split(maxsplit=length)
    if not name or len(rest) > LONGEST_ARGUMENT:
        return None
    args = Args.from_names({"group": group.slug, "text": rest.lstrip(",–—- ")})
    return ctx.button("Post without “{word}”", "update", *args.to_button(), word=" ".join(name))


def _show_draft(
    ctx: Context, draft: UpdateDraft, group: Group | None, *more: Button | None, objective: str = ""
) -> Reply:
    own = list_postable(ctx)
    is_copy = ctx.request.author is not None
    note = ctx.muted("I post a copy. Editing the message will not change it.") if is_copy else None
    another = ctx.button("Another group", "post-update", str(draft.id)) if group and len(own) > 1 else None
    groups = [group] if group else own
    card = cards.render_preview(draft, groups, ctx.speech, note, *more, another, objective=objective)
    return Reply(card, is_question=True)


def _revise(ctx: Context, words: str, objective: str, group: Group | None) -> Reply:
    """Gives an edited message's update the new words, or its preview. The update stays in its group."""
    update = ctx.tx.updates.find_by_origin(ctx.member.id, ctx.request.origin)
    if update and update.withdrawn_at is None and not update.is_report:
        text, number = read_update(ctx, ctx.tx.groups.get(update.group_id), words, objective)
        posted = show_posted(ctx, publishing.edit_update(ctx, update, text, number or update.objective))
        return replace(posted, view=replace(posted.view, title=ctx.speech.words("Update changed")))
    draft = ctx.tx.update_drafts.find_by_origin(ctx.member.id, ctx.request.origin)
    if update or draft is None or draft.update_id:
        raise refuse_edit()
    ctx.tx.update_drafts.reword(draft.id, check_text(words))
    preview = _show_draft(ctx, replace(draft, text=words), group)
    return replace(preview, replaces=ctx.request.conversation.personal)


@router.command(
    "post-update",
    Action.TAKE_PART,
    hidden=True,
    summary="Post a text that I have shown you",
    example="post-update 12 {group}",
    params=(DRAFT, ANY_GROUP, OBJECTIVE),
    title="Write an update",
    never_asks=True,
    submit="Post it",
)
def post_draft(ctx: Context) -> Reply:
    """Without a group, it asks for one. A second press shows the update that the first has posted."""
    draft = find_draft(ctx, ctx.text("number"))
    group = ctx.optional_group()
    if draft.update_id and (update := ctx.tx.updates.get(draft.update_id)):
        return show_posted(ctx, update)
    if group is None:
        return _show_draft(ctx, draft, None)
    return _post(ctx, group, draft.text, ctx.text("objective"), draft)


@router.command(
    "edit-preview",
    Action.TAKE_PART,
    hidden=True,
    effect=Effect.READS,
    summary="Change a text before it is posted",
    example="edit-preview 12 {group}",
    params=(DRAFT, ANY_GROUP, OBJECTIVE),
    title="Write an update",
)
def edit_draft(ctx: Context) -> Reply:
    draft = find_draft(ctx, ctx.text("number"))
    if draft.update_id and (update := ctx.tx.updates.get(draft.update_id)):
        return show_posted(ctx, update)
    form = _build_form(ctx, {**ctx.words, "text": draft.text})
    return Reply(replace(form, args=((DRAFT_FIELD, str(draft.id)),)))


@router.command(
    "drop-preview",
    Action.TAKE_PART,
    hidden=True,
    summary="Drop a text that I have shown you",
    example="drop-preview 12",
    params=(DRAFT,),
    title="Write an update",
)
def drop_draft(ctx: Context) -> Reply:
    draft = find_draft(ctx, ctx.text("number"))
    if draft.update_id and (update := ctx.tx.updates.get(draft.update_id)):
        return show_posted(ctx, update)
    ctx.tx.update_drafts.reword(draft.id, "")
    return ctx.show(ctx.speech.words("Not posted"), ctx.speech.prose(draft.text))


def find_draft(ctx: Context, number: str) -> UpdateDraft:
    draft = ctx.tx.update_drafts.get(read_number(number))
    if draft is None or draft.member_id != ctx.member.id or not (draft.text or draft.update_id):
        raise suggest_writing(ctx, Refusal("I no longer have this text."))
    return draft


@router.command(
    "no-news",
    Action.TAKE_PART,
    hidden=True,
    summary="Answer that your organisation has no news",
    example="no-news {group}",
    params=(ANY_GROUP,),
    title="No news",
    submit="No news",
)
def note_no_news(ctx: Context) -> Reply:
    """It counts as taking part, like “nothing to report”, but no channel shows it."""
    group = ctx.optional_group()
    coming = list_coming_meetings(ctx.tx)[:1]
    _require_group(ctx, group)
    ctx.propose(ctx.speech.words("Answer that you have no news?"), yes=ctx.speech.words("No news"))
    groups = (
        [group] if group else [g for m in coming for g in list_groups_without_news(ctx.tx, ctx.member, m)]
    )
    for silent in groups:
        if ctx.member.id not in ctx.tx.updates.list_writers(silent.id, ctx.now - AGAIN):
            publishing.add_update(ctx, silent, "")
    listed = ctx.muted(
        "It counts as taking part. The list of updates shows “Nothing to report” with your name."
    )
    return ctx.show(ctx.speech.words("Noted: no news"), listed if groups else None, offer_writing(ctx, group))

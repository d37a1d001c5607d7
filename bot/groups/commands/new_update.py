"""Commands to post an update: at once, or after its author has seen where it goes."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import AGAIN, Context
from bot.commands.forms import build_form
from bot.commands.params import OWN_GROUP, list_own_groups
from bot.commands.registry import Router
from bot.commands.rich_text import refuse_edit
from bot.commands.values import resolve_values
from bot.domain.community import GroupKind, choose_name
from bot.domain.groups.groups import Group, find_group
from bot.domain.groups.updates import ReportContent, Update, UpdateDraft, check_objective
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text, read_number
from bot.domain.text_limits import check_text
from bot.domain.typed_words import split_texts
from bot.facts.groups import find_objectives
from bot.facts.meetings import find_meeting_at, list_coming_meetings
from bot.facts.reports import is_silent, list_groups_without_news
from bot.groups import prompts, publishing
from bot.groups.cards import updates as cards
from bot.requests import Reply
from bot.views import Button, Style
from bot.votes.cards import endorsements

router = Router()

ANSWERED_WITHIN = timedelta(weeks=2)
"""For this long, an update without a group answers the latest request for news."""
FEWEST_WORDS = 3
"""A shorter text without a group or a capital letter is shown before it is posted."""
DRAFT_FIELD = "draft"
_OBJECTIVE = re.compile(r"#([1-9][0-9]?)[:.,)–-]*\s+")


def _list_objectives(ctx: Context) -> list[tuple[str, str]]:
    group = find_group(ctx.words.get("group", "").split(), ctx.tx.groups.all()).group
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
    options=_list_objectives,
)
ANY_GROUP = replace(OWN_GROUP, optional=True)
DRAFT = Param("number", Takes.NUMBER, "Draft")


@router.command(
    "update",
    Action.TAKE_PART,
    summary="Post news to one of your groups",
    example="update {group} #1 The module was tested in Dakar.",
    params=(ANY_GROUP, OBJECTIVE, replace(TEXT, optional=True)),
    title="Write an update",
)
def write_update(ctx: Context) -> Reply:
    """Posts at once if the group and the text are certain. Otherwise it shows the text first."""
    group, name, text = _split_group(ctx)
    objective = ctx.text("objective")
    if name and not objective and (numbered := _OBJECTIVE.match(text)):
        objective = numbered[1]
        text = text[numbered.end() :]
    if not text:
        return _show_form(ctx, group or _find_usual_group(ctx), {"objective": objective})
    if name and not objective and _may_begin_text(ctx, name, text):
        return _preview(
            ctx, f"{name} {text}", group if group in list_postable(ctx) else _find_usual_group(ctx)
        )
    if group is None and (_may_misname_group(ctx, text) or _may_be_a_wish(ctx, text)):
        return _preview(ctx, text, _find_usual_group(ctx))
    if (group := group or _find_usual_group(ctx)) is None:
        return _preview(ctx, f"#{objective} {text}" if objective else text, None)
    number = ctx.request.args.fields.get(DRAFT_FIELD)
    return _post(ctx, group, text, objective, find_draft(ctx, number) if number else None)


def _split_group(ctx: Context) -> tuple[Group | None, str, str]:
    """The group, the words that were typed for it, and the text. The beginning of a name is enough."""
    text = ctx.text("text")
    is_typed = bool(ctx.request.args.line)
    if group := ctx.optional_group():
        return group, ctx.words["group"] if is_typed else "", text
    word, *rest = text.split(maxsplit=1) or [""]
    is_slight = ctx.speech.vocabulary.is_slight(fold_text(word), in_text="".join(rest)[:1].islower())
    if not is_typed or ctx.text("objective") or is_slight:
        return None, "", text
    group = find_group([word], ctx.tx.groups.all()).group
    return (group, word, "".join(rest)) if group else (None, "", text)


def _may_begin_text(ctx: Context, name: str, text: str) -> bool:
    """Whether a group's name may be the first word of the text: “Training of trainers took place”."""
    _, _, after = ctx.request.args.source.partition(name)
    first = after.lstrip(" ")[:1]
    if not (name.removesuffix(",")[-1:].isalnum() and after[:1] == " ") or is_nothing(ctx, text):
        return False
    word = fold_text(text.split(maxsplit=1)[0])
    if name[0].isupper():
        begins_sentence = first.isupper() and word in ctx.list_spellings("update", "we")
        return first.isalnum() and not begins_sentence
    following = ctx.list_spellings("update", "of")
    known = ctx.speech.vocabulary
    verbs = following - (known.words("small") - known.words("yes or no"))  # “training materials are ready”
    is_ordinary = not ctx.optional_group() and known.is_word(fold_text(name))  # “train services resume”
    is_subject = is_ordinary or not verbs.isdisjoint(split_texts(text)[:2])
    goes_on = is_subject and word not in ctx.list_spellings("update", "we")
    return first.islower() and (word in following or word.endswith("ed") or goes_on)


def _may_be_a_wish(ctx: Context, text: str) -> bool:
    """Whether the words may be for Plenary and not for a group: “update my time zone”, “update 12”."""
    words = text.split()
    if not ctx.request.args.line or text[0].isupper() or is_nothing(ctx, text):
        return False
    return len(words) < FEWEST_WORDS or ctx.means("update", "my", words[0])


def _may_misname_group(ctx: Context, text: str) -> bool:
    """Whether the first word may be meant as a group that Plenary cannot find.

    If it clearly is, as in “trainng We met”, a refusal offers the nearest groups.
    """
    word, following = (*ctx.request.args.tokens, "", "")[:2]
    if not (ctx.request.args.line and word and text.startswith(word)):
        return False
    match = find_group([word], ctx.tx.groups.all())
    rest = text.removeprefix(word).strip()
    is_near = len(word) > 3 and bool(match.several or match.nearest)
    is_apart = word.islower() and following[:1].isupper()
    if _OBJECTIVE.match(rest) or (is_near and is_apart):
        try:
            resolve_values(ctx, {"group": word, "text": rest})
        except Refusal as refusal:
            raise refusal.offer("It is all text", "preview-update", text) from None
    return is_near or is_apart or word.endswith(":")


def list_postable(ctx: Context) -> list[Group]:
    own = list_own_groups(ctx)
    return [group for group in ctx.tx.groups.all() if group.id in own and group.kind is not GroupKind.PLENARY]


def _find_usual_group(ctx: Context) -> Group | None:
    """The channel's group, the reader's only group, or the one that they were asked about."""
    followed = ctx.followed_group()
    own = list_postable(ctx)
    if followed and followed.id != ctx.tx.groups.plenary.id:
        return followed
    candidates = own if len(own) == 1 else [group for group in _list_asked_groups(ctx) if group in own]
    return candidates[0] if len(candidates) == 1 else None


def _list_asked_groups(ctx: Context) -> Sequence[Group]:
    """The groups for which the latest request still waits for the reader's answer."""
    kinds = (prompts.NEWS_DUE.name, prompts.NEWS_ASKED.name, prompts.REPORT_DUE.name)
    for prompt, sent_at in ctx.tx.messages.list_sent_to(ctx.member.id, 1, kinds):
        if sent_at < ctx.now - ANSWERED_WITHIN:
            break
        if prompt.kind == prompts.NEWS_DUE.name:
            meeting = find_meeting_at(ctx.tx, prompt.deadline)
            return list_groups_without_news(ctx.tx, ctx.member, meeting) if meeting else ()
        group = ctx.tx.groups.get(prompt.subject_id)
        if is_silent(ctx.tx, group, ctx.member, prompt.due_at) or publishing.find_awaiting_meeting(
            ctx, group
        ):
            return (group,)
    return ()


def _show_form(ctx: Context, group: Group | None, values: dict[str, str], *args: tuple[str, str]) -> Reply:
    _require_group(ctx, group)
    ctx.words = {**values, "group": group.slug if group else ""}
    objective = (OBJECTIVE,) if values.get("objective") or _list_objectives(ctx) else ()
    command = replace(ctx.commands["update"], params=(OWN_GROUP, TEXT, *objective))
    return Reply(replace(build_form(ctx, command, ctx.words), args=args))


def _require_group(ctx: Context, group: Group | None) -> None:
    """Refuses a group in which the reader cannot post. Without a group, they must be in any."""
    if group is None and not list_postable(ctx):
        raise Refusal("You are in no group yet.", remedy="Join one first.").offer("See groups", "groups")
    if group and group.kind is GroupKind.PLENARY:
        raise Refusal("Updates belong to a group.").offer("See groups", "groups")
    if group and group.id not in list_own_groups(ctx):
        raise Refusal(
            "You are not in {group}, so you cannot write its updates.", group=group, remedy="Join it first."
        ).offer("Join", "join", group.slug)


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
    meeting = ctx.tx.meetings.get(update.meeting_id) if update.is_report and update.meeting_id else None
    return ctx.show(
        ctx.speech.words("Thank you: report sent")
        if meeting
        else ctx.speech.words("Thank you: update posted to {group}", group=group),
        *cards.render_content(ctx.tx, update, ctx.speech),
        cards.render_author(ctx.tx, update, ctx.speech) if update.version > 1 else None,
        ctx.muted("It goes to {meeting}.", meeting=meeting) if meeting else None,
        ctx.speech.text("{group}’s report is still missing.", group=group) if offer else None,
        *endorsements.render_endorsed_mandates(ctx.tx, [group], ctx.speech, ctx.url),
        endorsements.render_not_endorsed(ctx.speech),
        offer,
        *offer_changes(ctx, update),
        None if offer else ctx.button("Read updates", "updates", group.slug),
    )


def offer_changes(ctx: Context, update: Update) -> tuple[Button, ...]:
    """The buttons for the author, or for those who run the group."""
    number = str(update.id)
    if update.withdrawn_at is not None:
        return ()
    if ctx.is_allowed(Action.EDIT_UPDATE, Target(member_id=update.member_id)):
        return (ctx.button("Edit", "edit", number), ctx.button("Withdraw", "withdraw", number))
    if ctx.may_run(update.group_id):
        return (ctx.button("Hide", "hide update", number),)
    return ()


@router.command(
    "preview-update",
    Action.TAKE_PART,
    hidden=True,
    summary="See a text before it is posted as an update",
    example="preview-update {group} The module was tested in Dakar.",
    params=(ANY_GROUP, TEXT),
    title="Write an update",
)
def preview_update(ctx: Context) -> Reply:
    return _preview(ctx, ctx.text("text"), ctx.optional_group() or _find_usual_group(ctx))


def _preview(ctx: Context, text: str, group: Group | None) -> Reply:
    if ctx.request.is_edit:
        return _revise(ctx, text, "", group)
    _require_group(ctx, group)
    draft = ctx.tx.update_drafts.add(ctx.member.id, check_text(text), ctx.request.origin or None)
    return _show_draft(ctx, draft, group)


def _show_draft(ctx: Context, draft: UpdateDraft, group: Group | None) -> Reply:
    own = list_postable(ctx)
    written = ctx.request.written
    is_copy = written and not (written.line or ctx.request.origin)  # from the menu of a message
    note = ctx.muted("I post a copy. Editing the message will not change it.") if is_copy else None
    if group is None:
        return Reply(cards.ask_for_group(draft, own, ctx.speech, note))
    return Reply(cards.render_preview(draft, group, ctx.speech, note, has_others=len(own) > 1))


def _revise(ctx: Context, words: str, objective: str, group: Group | None) -> Reply:
    """Gives an edited message's update the new words, or its preview. The update stays in its group."""
    update = ctx.tx.updates.find_by_origin(ctx.member.id, ctx.request.origin)
    if update and update.withdrawn_at is None and not update.is_report:
        text, number = read_update(ctx, ctx.tx.groups.get(update.group_id), words, objective)
        posted = show_posted(ctx, publishing.edit_update(ctx, update, text, number or update.objective))
        return Reply(replace(posted.view, title=ctx.speech.words("Update changed")))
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
    params=(DRAFT, ANY_GROUP),
    title="Write an update",
)
def post_draft(ctx: Context) -> Reply:
    """Without a group, it asks for one. A second press shows the update that the first has posted."""
    draft = find_draft(ctx, ctx.text("number"))
    group = ctx.optional_group()
    if draft.update_id and (update := ctx.tx.updates.get(draft.update_id)):
        return show_posted(ctx, update)
    if group is None:
        return _show_draft(ctx, draft, None)
    return _post(ctx, group, draft.text, "", draft)


@router.command(
    "edit-preview",
    Action.TAKE_PART,
    hidden=True,
    effect=Effect.READS,
    summary="Change a text before it is posted",
    example="edit-preview 12 {group}",
    params=(DRAFT, ANY_GROUP),
    title="Write an update",
)
def edit_draft(ctx: Context) -> Reply:
    draft = find_draft(ctx, ctx.text("number"))
    if draft.update_id and (update := ctx.tx.updates.get(draft.update_id)):
        return show_posted(ctx, update)
    return _show_form(ctx, ctx.optional_group(), {"text": draft.text}, (DRAFT_FIELD, str(draft.id)))


def find_draft(ctx: Context, number: str) -> UpdateDraft:
    draft = ctx.tx.update_drafts.get(read_number(number))
    if draft is None or draft.member_id != ctx.member.id:
        raise Refusal("I no longer have this text.").offer("Write an update", "update")
    return draft


@router.command(
    "no-news",
    Action.TAKE_PART,
    hidden=True,
    summary="Answer that your organisation has no news",
    example="no-news {group}",
    params=(ANY_GROUP,),
    title="No news",
)
def note_no_news(ctx: Context) -> Reply:
    """It counts as taking part, like “nothing to report”, but no channel shows it."""
    group = ctx.optional_group()
    coming = list_coming_meetings(ctx.tx)[:1]
    _require_group(ctx, group)
    groups = (
        [group] if group else [g for m in coming for g in list_groups_without_news(ctx.tx, ctx.member, m)]
    )
    for silent in groups:
        if not ctx.tx.updates.has_written(silent.id, ctx.own_organisation().id, ctx.now - AGAIN):
            publishing.add_update(ctx, silent, "")
    listed = ctx.muted(
        "It counts as taking part. The list of updates shows “Nothing to report” with your name."
    )
    write = ctx.button("Write an update", "update", *([group.slug] if group else []))
    return ctx.show(ctx.speech.words("Noted: no news"), listed if groups else None, write)

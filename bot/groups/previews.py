"""Stores a member's text as a draft, and shows the preview from which they can post it as an update.

The preview proposes a group, or lets the member choose one. There are two special cases. If the member is not
yet confirmed for an organisation, the draft is kept until they are. If the text answers an update request
(“Any news?”), further messages extend the draft.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from bot.args import Args
from bot.commands.access import build_unconfirmed_refusal, choose_organisation_button
from bot.commands.context import Context
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.groups.groups import MAX_GROUP_NAME_WORDS, Group, find_group
from bot.domain.groups.updates import UpdateContent, UpdateDraft, check_objective
from bot.domain.policy import Action
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH, check_text
from bot.facts.groups import find_objectives
from bot.files.attaching import build_file_id_args, list_offered_ids
from bot.groups.call_reminders import find_call_awaiting_notes
from bot.groups.cards import update_previews
from bot.groups.cards.call_papers import NOTES_COMMAND
from bot.groups.cards.lookalikes import ask_lookalike
from bot.groups.destinations import (
    find_usual_group,
    list_addressed_groups,
    list_destinations,
    list_sender_groups,
    must_join,
)
from bot.groups.publishing import find_origin
from bot.groups.unposted import (
    OTHER_USES_FIELD,
    continue_answer,
    list_groups_asking_for_update,
    plan_unposted_reminder,
)
from bot.reading.group_names import list_named_groups
from bot.requests import Reply
from bot.views import Asks, Button, Card, Style, Text, TextAnswer

DRAFT_FIELD = "draft"
"""The hidden field of a form or button with the id of the draft whose text it is about."""


def choose_group(ctx: Context, text: str) -> Group | None:
    """Returns the group to propose for a text, or None if the sender has to choose.

    The command's `group` argument comes first, then a group that the text names, then the sender's usual one.
    """
    named_group = next(iter(list_addressed_groups(ctx, text)), None)
    return ctx.optional_group() or named_group or find_usual_group(ctx)


def preview_text(ctx: Context, content: UpdateContent) -> Reply:
    """Stores a text as a draft. Returns its preview, or a reply that says what the sender must do first."""
    group = choose_group(ctx, content.text)
    if group:
        # An update may refer to one of the numbered objectives in the group's mandate.
        check_objective(content.objective, find_objectives(ctx.tx, group, ctx.now).keys())
    # A sender lacks this permission until they are confirmed for an organisation.
    if not ctx.is_allowed(Action.TAKE_PART):
        return _render_awaiting_confirmation(ctx, _save_draft(ctx, content))
    # This call refuses if the sender cannot post to the group. It must come before the draft is stored,
    # because the dry run of a button stops at the first write and would miss a later refusal.
    list_destinations(ctx, group)
    asking_groups = [
        candidate
        for candidate in list_groups_asking_for_update(ctx.tx, ctx.member)
        if group is None or candidate == group
    ]
    if asking_groups:
        no_news_button = update_previews.no_update_button(asking_groups, ctx.l10n)
        return _preview_answer(ctx, content, group, no_news_button)
    draft = _save_draft(ctx, content)
    return show_draft(ctx, draft, group, *_offer_without_name(ctx, group, content.text))


def _save_draft(ctx: Context, content: UpdateContent) -> UpdateDraft:
    checked = replace(content, text=check_text(content.text))
    return ctx.tx.update_drafts.add(ctx.member.id, checked, find_origin(ctx))


def _preview_answer(
    ctx: Context, content: UpdateContent, group: Group | None, no_news_button: Button
) -> Reply:
    """Returns the preview of an answer to an update request, and plans a reminder for tomorrow.

    A typed statement is appended to the sender's earlier unposted answer, if there is one. A question, a form
    or a button starts a new draft.
    """
    args = ctx.request.args
    is_from_form_or_button = bool(args.fields) or args.pressed
    may_continue = not is_from_form_or_button and not content.text.endswith("?")
    extended_draft = continue_answer(ctx.tx, ctx.member, content) if may_continue else None
    draft = extended_draft or _save_draft(ctx, content)
    # The parser lists other commands that the text may mean, such as `attend`. If the sender runs one of
    # them, the reminder is cancelled.
    other_uses = "" if extended_draft else args.by_name.get(OTHER_USES_FIELD, "")
    plan_unposted_reminder(ctx.tx, draft, other_uses)
    without_name_buttons = _offer_without_name(ctx, group, draft.text)
    card = _render_draft(ctx, draft, group, (*without_name_buttons, no_news_button))
    # A typed “no” discards the draft, and any further text is previewed for the same group.
    group_args = (("group", group.slug),) if group else ()
    text_answer = TextAnswer("preview-update", field="text", args=group_args)
    card = replace(card, asks=Asks(no=update_previews.discard_draft_button(draft), text=text_answer))
    return Reply(card, is_question=True, file_ids=draft.content.file_ids)


def _render_awaiting_confirmation(ctx: Context, draft: UpdateDraft) -> Reply:
    """Returns the reply that says the draft can be posted once the sender's membership is confirmed.

    `offer_waiting_text` proposes the draft at that point.
    """
    l10n = ctx.l10n
    reason = build_unconfirmed_refusal(ctx.tx, ctx.member.id).phrase
    explanation, *buttons = ask_lookalike(ctx.tx, ctx.member, l10n) or (
        l10n.paragraph(*l10n.phrase(reason)),
        choose_organisation_button(ctx.tx, ctx.member, l10n),
    )
    card = l10n.card(
        l10n.words("You can post this update once your membership has been confirmed"),
        l10n.prose(draft.text),
        explanation,
        ctx.muted(
            "Your latest text has been saved. "
            "Once your membership is confirmed, you will be asked whether you want to post it."
        ),
        *buttons,
    )
    return Reply(card, is_question=True)


def offer_shortened_post(ctx: Context, opening: str, rest: str, group: str) -> tuple[Button, ...]:
    """Returns the button that posts `rest`, which is the text without its `opening` words.

    `group` is a slug or "". The result is empty if `rest` is empty or too long for a button.
    """
    if not 0 < len(rest) <= MAX_BUTTON_ARGUMENT_LENGTH:
        return ()
    values = {"group": group, "text": rest, **build_file_id_args(list_offered_ids(ctx))}
    args = Args.from_names(values).to_button()
    return (ctx.button("Post without “{word}”", "update", *args, word=opening),)


def _offer_without_name(ctx: Context, group: Group | None, text: str) -> tuple[Button, ...]:
    """Returns the button that posts the text without the group's name at its start, if it has one.

    In `update training starts on Monday`, “training” may be part of the text, or only say where it goes.
    """
    if group is None or ctx.command.name != "update" or "group" in ctx.values:
        return ()
    # The number of words at the start of the text that name the group.
    word_count = find_group(text.split(maxsplit=MAX_GROUP_NAME_WORDS), [group]).word_count
    *words, rest = text.split(maxsplit=word_count)
    name = " ".join(words)
    if list_named_groups(ctx, name) != [group]:
        return ()
    return offer_shortened_post(ctx, name, rest.lstrip(",–—- "), group.slug)


def show_draft(ctx: Context, draft: UpdateDraft, group: Group | None, *extra_buttons: Button) -> Reply:
    """Returns the preview of a draft for a group. If `group` is None, the sender chooses one."""
    return Reply(
        _render_draft(ctx, draft, group, extra_buttons), is_question=True, file_ids=draft.content.file_ids
    )


def _render_draft(
    ctx: Context, draft: UpdateDraft, group: Group | None, extra_buttons: Iterable[Button]
) -> Card:
    groups = list_destinations(ctx, group)
    # The request has an author if the text was taken from an existing chat message.
    is_copy = ctx.request.author is not None
    has_other_groups = any(own_group not in groups for own_group in list_sender_groups(ctx))
    extras: list[Text | Button | None] = []
    if len(groups) == 1 and draft.is_question:
        extras.append(_render_reader_count(ctx, groups[0]))
    extras.append(_render_next_group_note(ctx, draft, group))
    if is_copy:
        extras.append(
            ctx.muted("A copy will be posted. Editing the original message will not change the copy.")
        )
    extras += (*extra_buttons, _notes_button(ctx, draft, groups))
    if has_other_groups:
        extras.append(ctx.button("Choose another group", "post-update", str(draft.id)))
    # The sender is either in all of the `groups` or in none, so the first one decides.
    is_joining = must_join(ctx, groups[0])
    return update_previews.render_preview(draft, groups, ctx.l10n, *extras, is_joining=is_joining)


def _notes_button(ctx: Context, draft: UpdateDraft, groups: Sequence[Group]) -> Button | None:
    """Offers to use the text as the notes of a call, if the sender has been asked for them."""
    call = find_call_awaiting_notes(ctx.tx, ctx.member)
    if call is None or call.group_id not in {group.id for group in groups}:
        return None
    values = {"call": str(call.id), DRAFT_FIELD: str(draft.id), OPEN_FORM_FIELD: "yes"}
    return ctx.button(
        "Use as notes of the {group} call",
        NOTES_COMMAND,
        *Args.from_names(values).to_button(),
        form=True,
        group=ctx.tx.groups.get(call.group_id),
    )


def _render_reader_count(ctx: Context, group: Group) -> Text | None:
    """Returns the note on how many other people will see the question, or None if nobody will."""
    member_count = ctx.tx.memberships.count_people([group.id]).get(group.id, 0)
    reader_count = member_count if must_join(ctx, group) else member_count - 1
    if not reader_count:
        return None
    return ctx.l10n.count_text(
        "{count} person will see your question, and you will receive their replies.",
        "{count} people will see your question, and you will receive their replies.",
        reader_count,
        Style.MUTED,
    )


def _render_next_group_note(ctx: Context, draft: UpdateDraft, group: Group | None) -> Text | None:
    further_groups = list_further_groups(ctx, draft.text, group)
    if not further_groups:
        return None
    return ctx.muted("Afterwards, you can also post this update to {group}.", group=further_groups[0])


def list_further_groups(ctx: Context, text: str, group: Group | None) -> list[Group]:
    """Returns the sender's other groups that the text names.

    It is empty unless the text names `group` too.
    """
    own_groups = list_sender_groups(ctx)
    named_groups = list_named_groups(ctx, text)
    if group not in named_groups:
        return []
    return [other for other in named_groups if other != group and other in own_groups]

"""Keeps a text that is to become an update, and asks its writer about the next step."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from bot.commands.access import build_unconfirmed_refusal, choose_organisation_button
from bot.commands.context import Context
from bot.domain.groups.groups import MAX_GROUP_NAME_WORDS, Group, find_group
from bot.domain.groups.updates import UpdateContent, UpdateDraft, check_objective
from bot.domain.policy import Action
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH, check_text
from bot.facts.groups import find_objectives
from bot.files.attaching import build_file_id_args, list_offered_ids
from bot.groups.cards import updates as cards
from bot.groups.cards.second_accounts import explain_next_step
from bot.groups.destinations import (
    find_usual_group,
    list_addressed_groups,
    list_destinations,
    list_postable,
    must_join,
)
from bot.groups.unposted import OTHER_USES, ask_again_tomorrow, continue_answer, list_awaiting_news
from bot.reading.group_names import list_named_groups
from bot.requests import Args, Reply
from bot.views import Asks, Button, Card, Style, Text, TextAnswer


def choose_group(ctx: Context, text: str) -> Group | None:
    """The group to propose for a text; None if its writer has to choose."""
    named = next(iter(list_addressed_groups(ctx, text)), None)
    return ctx.optional_group() or named or find_usual_group(ctx)


def preview_text(ctx: Context, content: UpdateContent) -> Reply:
    """Keeps a text and proposes to post it, or says what its writer must do first."""
    group = choose_group(ctx, content.text)
    if group:
        check_objective(content.objective, find_objectives(ctx.tx, group, ctx.now).keys())
    if not ctx.is_allowed(Action.TAKE_PART):
        return _await_confirmation(ctx, _keep_draft(ctx, content))
    list_destinations(ctx, group)  # it may refuse, and a button is only tried up to its first change
    if asked := [one for one in list_awaiting_news(ctx.tx, ctx.member) if group in (None, one)]:
        return _preview_answer(ctx, content, group, cards.offer_no_news(asked, ctx.l10n))
    draft = _keep_draft(ctx, content)
    return show_draft(ctx, draft, group, *_offer_without_name(ctx, group, content.text))


def _keep_draft(ctx: Context, content: UpdateContent) -> UpdateDraft:
    checked = replace(content, text=check_text(content.text))
    return ctx.tx.update_drafts.add(ctx.member.id, checked, ctx.request.origin or None)


def _preview_answer(ctx: Context, content: UpdateContent, group: Group | None, no_news: Button) -> Reply:
    """The answer to “Any news?”. Further statements continue it, and its writer is asked again tomorrow."""
    goes_on = not (ctx.request.args.fields or ctx.request.args.pressed or content.text.endswith("?"))
    continued = continue_answer(ctx.tx, ctx.member, content) if goes_on else None
    draft = continued or _keep_draft(ctx, content)
    other_uses = "" if continued else ctx.request.args.by_name.get(OTHER_USES, "")
    ask_again_tomorrow(ctx.tx, draft, other_uses)
    shortened = _offer_without_name(ctx, group, draft.text)
    card = _render_draft(ctx, draft, group, (*shortened, no_news))
    more = TextAnswer("preview-update", "text", (("group", group.slug),) if group else ())
    card = replace(card, asks=Asks(cards.offer_dropping(draft), more))
    return Reply(card, is_question=True, file_ids=draft.content.file_ids)


def _await_confirmation(ctx: Context, draft: UpdateDraft) -> Reply:
    """`offer_waiting_text` proposes the text once its writer is confirmed."""
    l10n = ctx.l10n
    reason = build_unconfirmed_refusal(ctx.tx, ctx.member.id).phrase
    step = explain_next_step(ctx.tx, ctx.identity.key, ctx.member, l10n, mails=ctx.can_send_email)
    text, button = step or (
        l10n.paragraph(*l10n.phrase(reason)),
        choose_organisation_button(ctx.tx, ctx.member, l10n),
    )
    card = l10n.card(
        l10n.words("You can post this update once your membership has been confirmed"),
        l10n.prose(draft.text),
        text,
        ctx.muted(
            "Your latest text has been saved. "
            "Once your membership is confirmed, you will be asked whether you want to post it."
        ),
        button,
    )
    return Reply(card, is_question=True)


def offer_without(ctx: Context, opening: str, rest: str, group: str) -> tuple[Button, ...]:
    """The button that posts only the rest of a text. It names the words that it leaves out."""
    if not 0 < len(rest) <= MAX_BUTTON_ARGUMENT_LENGTH:
        return ()
    args = Args.from_names(
        {"group": group, "text": rest, **build_file_id_args(list_offered_ids(ctx))}
    ).to_button()
    return (ctx.button("Post without “{word}”", "update", *args, word=opening),)


def _offer_without_name(ctx: Context, group: Group | None, text: str) -> tuple[Button, ...]:
    """The other reading of `update` and a group's name: the name only says where the text goes."""
    if group is None or ctx.command.name != "update" or "group" in ctx.values:
        return ()
    length = find_group(text.split(maxsplit=MAX_GROUP_NAME_WORDS), [group]).word_count
    *words, rest = text.split(maxsplit=length)
    name = " ".join(words)
    if list_named_groups(ctx, name) != [group]:
        return ()
    return offer_without(ctx, name, rest.lstrip(",–—- "), group.slug)


def show_draft(ctx: Context, draft: UpdateDraft, group: Group | None, *more: Button) -> Reply:
    """Proposes to post a text to a group. Without one, the writer chooses."""
    return Reply(_render_draft(ctx, draft, group, more), is_question=True, file_ids=draft.content.file_ids)


def _render_draft(ctx: Context, draft: UpdateDraft, group: Group | None, more: Iterable[Button]) -> Card:
    groups = list_destinations(ctx, group)
    is_copy = ctx.request.author is not None
    has_others = any(own not in groups for own in list_postable(ctx))
    return cards.render_preview(
        draft,
        groups,
        ctx.l10n,
        _count_readers(ctx, groups[0]) if len(groups) == 1 and draft.is_question else None,
        _name_next_group(ctx, draft, group),
        ctx.muted("A copy will be posted. Editing the original message will not change the copy.")
        if is_copy
        else None,
        *more,
        ctx.button("Choose another group", "post-update", str(draft.id)) if has_others else None,
        is_joining=must_join(ctx, groups[0]),
    )


def _count_readers(ctx: Context, group: Group) -> Text | None:
    people = ctx.tx.memberships.count_people([group.id]).get(group.id, 0)
    others = people if must_join(ctx, group) else people - 1
    if not others:
        return None
    return ctx.l10n.count_text(
        "{count} person will see your question, and you will receive their replies.",
        "{count} people will see your question, and you will receive their replies.",
        others,
        Style.MUTED,
    )


def _name_next_group(ctx: Context, draft: UpdateDraft, group: Group | None) -> Text | None:
    further = list_further_groups(ctx, draft.text, group)
    return (
        ctx.muted("Afterwards, you can also post this update to {group}.", group=further[0])
        if further
        else None
    )


def list_further_groups(ctx: Context, text: str, group: Group | None) -> list[Group]:
    """The other groups that a text is for, if it names this one too."""
    own = list_postable(ctx)
    named = list_named_groups(ctx, text)
    return [other for other in named if other != group and other in own] if group in named else []

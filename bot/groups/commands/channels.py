"""Commands to show a group's votes and updates in a channel."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.params import GROUP_PARAM, list_language_options, read_language
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.policy import Action, Target
from bot.domain.prompts.prompts import Prompt
from bot.domain.refusal import Refusal, command_hint, phrase
from bot.domain.spelling import fold_text, read_number
from bot.facts.channels import warn_if_private
from bot.facts.groups import list_lead_ids
from bot.facts.prompts import list_secretary_ids
from bot.groups import channel_requests
from bot.groups.channel_requests import ChannelAllowed, ChannelRequest, ChannelRequested
from bot.ports.people import Conversation
from bot.requests import Args, Reply
from bot.views import Form, Strong

router = Router()

LANGUAGES = Param(
    "languages",
    Takes.LINE,
    "Languages",
    optional=True,
    keyword="in",
    hint="Choose one or two languages",
    options=list_language_options,
    allows_several=True,
)
CHANNEL = Param("channel", Takes.NUMBER, "Channel", optional=True, typed_only=True)
"""Buttons name the channel, because they may be pressed somewhere else."""
LONGEST_NAME = 40


def _read_saved_channel(ctx: Context) -> StoredValues | None:
    """None if this channel shows no group that the reader runs."""
    here = ctx.tx.conversations.get(ctx.request.conversation)
    group = ctx.followed_group()
    if here is None or group is None or not ctx.may_run_group(group.id):
        return None
    ctx.authorise(Action.RUN_GROUP, Target(group_id=group.id))
    return StoredValues({"group": group.slug, "languages": ",".join(here.languages)})


def _require_channel(ctx: Context) -> None:
    if ctx.request.conversation.personal:
        raise Refusal(
            "This command only works in a channel.",
            remedy=phrase(
                "Add Plenary to the channel that you want to link to the group, then type "
                "{command} in that channel.",
                command=command_hint("follow"),
            ),
        )


def _offer_request(ctx: Context, refusal: Refusal) -> Refusal:
    """The lead may have no way into this channel, so a member can ask them from here."""
    here = ctx.request.conversation
    if here.personal or not ctx.is_allowed(Action.TAKE_PART):
        return refusal
    if "group" in ctx.values and ctx.followed_group() == ctx.group():
        return refusal
    values = {**ctx.raw_values, "channel": here.id, "name": ctx.request.channel_name}
    given = {name: value for name, value in values.items() if value}
    return refusal.offer("Send request", "ask-channel", *Args.from_names(given).to_button())


@router.command(
    "follow",
    Action.RUN_GROUP,
    summary="Link this channel to a group to receive its votes and updates",
    example="follow {group} in fr,en",
    params=(GROUP_PARAM, LANGUAGES),
    title="Link group to channel",
    submit="Link to this channel",
    stored=_read_saved_channel,
    requires=_require_channel,
    helps=_offer_request,
)
def follow(ctx: Context) -> Reply:
    group = ctx.group()
    conversation = expect(ctx.tx.conversations.get(ctx.request.conversation))
    before = ctx.followed_group()
    _show_group(ctx, conversation.id, _choose_languages(ctx, conversation))
    reply = ctx.done(
        "This channel is now linked to a group",
        ctx.l10n.text(
            "This channel will now receive updates, calls and votes from {group}.",
            group=Strong(group.name_in(ctx.language)),
        ),
        ctx.l10n.text(
            "A channel can only be linked to one group, so this channel is no longer linked to {group}.",
            group=before,
        )
        if before and before.id != group.id
        else None,
        ctx.button("Unlink from channel", "unfollow", group.slug),
    )
    return Reply(reply.view, public=True)


def _show_group(ctx: Context, channel_id: int, languages: tuple[str, ...]) -> None:
    group = ctx.group()
    ctx.tx.conversations.follow(channel_id, group.id, languages)
    ctx.log("followed", Key.GROUP.of(group.id), conversation=channel_id)
    warn_if_private(ctx.tx, channel_id, group.id)


def _choose_languages(ctx: Context, channel: Conversation) -> tuple[str, ...]:
    return (_read_languages(ctx) or channel.languages or (ctx.language,))[:2]


def _read_languages(ctx: Context) -> tuple[str, ...]:
    """The languages by codes or names, each once: “FR, en” or “French and English”."""
    vocabularies = [ctx.localizers(code).vocabulary for code in ctx.tx.community.languages]
    joining = frozenset().union(*(words.words("and", "or") for words in vocabularies))
    words = filter(None, re.split(r"[\s,;/&+]+", ctx.text("languages")))
    return tuple(dict.fromkeys(read_language(ctx, word) for word in words if fold_text(word) not in joining))


def _find_wanted_channel(ctx: Context) -> Conversation:
    """This channel. If the refusal came in a private chat, its button has the channel's platform id."""
    key = ctx.request.conversation
    named = ctx.raw_values.get("channel", "")
    channel = ctx.tx.conversations.get(replace(key, id=named) if key.personal else key)
    if channel is None or channel.key.personal:
        raise Refusal(
            "This command only works in a channel.",
            remedy=phrase(
                "Add Plenary to the channel that you want to link to the group, then type "
                "{command} in that channel.",
                command=command_hint("ask-channel", ctx.group().slug),
            ),
        )
    return channel


def _require_wanted_channel(ctx: Context) -> None:
    if ctx.request.conversation.personal:
        _find_wanted_channel(ctx)


def _build_request_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """It passes the channel on without showing its id."""
    form = build_form(ctx, replace(ctx.command, params=(GROUP_PARAM, LANGUAGES)), values)
    carried = ((name, values[name]) for name in ("channel", "name") if values.get(name))
    return replace(form, args=(*form.args, *carried))


@router.command(
    "ask-channel",
    Action.TAKE_PART,
    hidden=True,
    summary="Ask a group’s lead to link the group to this channel",
    example="ask-channel {group}",
    params=(
        GROUP_PARAM,
        LANGUAGES,
        replace(CHANNEL, takes=Takes.WORD),
        Param("name", Takes.LINE, "Name", optional=True, typed_only=True),
    ),
    title="Send request",
    submit="Send request",
    form=_build_request_form,
    never_asks=True,
    requires=_require_wanted_channel,
)
def ask_for_channel(ctx: Context) -> Reply:
    """Asks the leads, or the secretariat if the group has none."""
    group = ctx.group()
    channel = _find_wanted_channel(ctx)
    if channel.follows == group.id:
        return ctx.show(ctx.l10n.words("This channel is already linked to {group}", group=group))
    name = ctx.l10n.excerpt(ctx.request.channel_name or ctx.text("name"), LONGEST_NAME)
    request = ChannelRequest(channel.id, ctx.identity.id, _choose_languages(ctx, channel), name)
    readers = sorted(list_lead_ids(ctx.tx, group.id) or list_secretary_ids(ctx.tx))
    ctx.tx.groups.lock(group.id)
    channel_requests.send_request(ctx.tx, group.id, request, readers)
    names = ", ".join(ctx.tx.people.member(reader).name for reader in readers)
    return ctx.done(
        "Request to link channel",
        ctx.l10n.text("{names} will be asked to link {group} to the channel.", names=names, group=group),
    )


def _find_channel(ctx: Context) -> Conversation | None:
    """The channel whose number a button carries, or else this conversation."""
    if number := ctx.raw_values.get("channel"):
        return ctx.tx.conversations.get_by_id(read_number(number))
    return ctx.tx.conversations.get(ctx.request.conversation)


def _find_request(ctx: Context) -> Prompt | None:
    channel = _find_channel(ctx)
    return channel_requests.find_open_request(ctx.tx, ctx.group().id, channel.id) if channel else None


def _require_request(ctx: Context) -> None:
    """Without a request, a lead could take over any channel by its number."""
    if _find_request(ctx) is None:
        raise Refusal("There is no pending request for this channel.")


@router.command(
    "allow-channel",
    Action.RUN_GROUP,
    hidden=True,
    summary="Approve a member’s request to link a group to a channel",
    example="allow-channel {group} 12",
    params=(GROUP_PARAM, CHANNEL),
    title="Request to link channel",
    submit="Link to channel",
    requires=_require_request,
)
def allow_channel(ctx: Context) -> Reply:
    group = ctx.group()
    channel = expect(_find_channel(ctx))
    prompt = expect(_find_request(ctx))
    asked = ChannelRequested.from_prompt(prompt)
    allowed = ChannelAllowed(group.id, asked.request)
    if channel.follows != group.id:
        _show_group(ctx, channel.id, asked.request.languages)
        asker = expect(asked.find_asker(ctx.tx, prompt.deadline))
        allowed.send(ctx.tx, [asker.id], key=asked.build_answer_key(prompt.deadline))
    return Reply(expect(allowed.render_card(ctx.tx, ctx.l10n)))


def _require_followed(ctx: Context) -> None:
    group = ctx.group()
    channel = _find_channel(ctx)
    if channel is None or channel.follows != group.id:
        raise Refusal("{group} is not linked to this channel.", group=group)


@router.command(
    "unfollow",
    Action.RUN_GROUP,
    summary="Unlink a group from this channel",
    example="unfollow {group}",
    params=(GROUP_PARAM, CHANNEL),
    title="Unlink a group",
    submit="Unlink from channel",
    requires=_require_followed,
)
def unfollow(ctx: Context) -> Reply:
    """Stops showing new notices. Those already shown are still updated."""
    group = ctx.group()
    conversation = expect(_find_channel(ctx))
    ctx.tx.conversations.follow(conversation.id, None, ())
    if conversation.key != ctx.request.conversation:
        return ctx.show(ctx.l10n.words("The channel is no longer linked to {group}", group=group))
    return ctx.done(
        "Group unlinked from this channel",
        ctx.l10n.text(
            "New posts from {group} will no longer appear in this channel.",
            group=Strong(group.name_in(ctx.language)),
        ),
    )

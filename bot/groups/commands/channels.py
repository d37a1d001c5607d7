"""Commands to link a channel to a group, so that it shows the group's updates, calls and votes.

In the code, a linked channel *follows* its group, and it can follow only one. A lead or a secretary links it
with `follow`. Other members can send them a request with `ask-channel`, whose message has a button for
`allow-channel`. A request has no table of its own, so it is read from that message's row in the outbox (a
`Prompt`). The row's `deadline` is when the request expires.

A `Conversation` is a channel or, if it is `personal`, a private chat with Plenary. Its `id` is the one in the
database, and its `key` (as in `request.conversation`) has the id on the platform.
"""

import re
from collections.abc import Mapping
from dataclasses import replace

from bot.args import Args
from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.params import GROUP_PARAM, list_language_options, read_language
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.policy import Action, Target
from bot.domain.prompts.prompts import Prompt
from bot.domain.refusal import NotAllowed, Refusal, command_hint, phrase
from bot.domain.spelling import fold_text, read_number
from bot.facts.channels import warn_if_private
from bot.facts.groups import list_lead_ids
from bot.facts.prompts import list_secretary_ids
from bot.groups import channel_privacy, channel_requests
from bot.groups.channel_requests import ChannelAllowed, ChannelRequest, ChannelRequested
from bot.ports.people import Conversation
from bot.privacy import channels as links
from bot.requests import Reply
from bot.views import Form, Strong

router = Router()

LANGUAGES_PARAM = Param(
    "languages",
    Takes.LINE,
    "Languages",
    optional=True,
    keyword="in",
    hint="Choose one or two languages",
    options=list_language_options,
    allows_several=True,
)
CHANNEL_PARAM = Param("channel", Takes.NUMBER, "Channel", optional=True, typed_only=True, is_unlisted=True)
"""The channel's id in the database. Buttons carry it, because they may be pressed somewhere else."""
MAX_CHANNEL_NAME_LENGTH = 40
IS_PRIVATE_FIELD = "is-private"
"""The hidden field of *Send request* that says that the channel is private. It may be pressed elsewhere."""


def _read_saved_channel(ctx: Context) -> StoredValues | None:
    """Returns this channel's group and languages as the form's initial values.

    Returns None unless the channel is linked to a group that the sender manages.
    """
    channel = ctx.tx.conversations.get(ctx.request.conversation)
    group = ctx.followed_group()
    if channel is None or group is None or not ctx.may_run_group(group.id):
        return None
    ctx.authorise(Action.RUN_GROUP, Target(group_id=group.id))
    return StoredValues({"group": group.slug, "languages": ",".join(channel.languages)})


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


def _require_may_link_here(ctx: Context) -> None:
    _require_channel(ctx)
    group = ctx.group()
    if group.is_private and group.id not in ctx.actor.leads:
        raise _build_private_link_refusal(ctx)


def _build_private_link_refusal(ctx: Context) -> Refusal:
    return NotAllowed(
        "{group} is a private group. Only a lead who is in a private channel can link it there.",
        group=ctx.group(),
    )


def _add_request_button(ctx: Context, refusal: Refusal) -> Refusal:
    """Adds the button *Send request* to the refusal for a member who may not link the channel.

    The lead may have no access to this channel, so a member can ask them from here.
    """
    conversation = ctx.request.conversation
    if conversation.personal or not ctx.is_allowed(Action.TAKE_PART):
        return refusal
    if "group" in ctx.values and ctx.group().is_private:
        return _build_private_link_refusal(ctx)
    is_already_linked = "group" in ctx.values and ctx.followed_group() == ctx.group()
    if is_already_linked:
        return refusal
    values = {
        **ctx.raw_values,
        "channel": conversation.id,
        "name": ctx.request.channel_name,
        IS_PRIVATE_FIELD: "yes" if ctx.request.channel.is_private else "",
    }
    given_values = {name: value for name, value in values.items() if value}
    return refusal.offer("Send request", "ask-channel", *Args.from_names(given_values).to_button())


@router.command(
    "follow",
    Action.RUN_GROUP,
    summary="Link this channel to a group to receive its votes and updates",
    example="follow {group} in fr,en",
    params=(GROUP_PARAM, LANGUAGES_PARAM),
    title="Link group to channel",
    submit="Link to this channel",
    stored=_read_saved_channel,
    requires=_require_may_link_here,
    # `helps` improves the refusal for a sender who lacks the permission.
    helps=_add_request_button,
    asks_platform=True,
)
def link_channel(ctx: Context) -> Reply:
    group = ctx.group()
    conversation = expect(ctx.tx.conversations.get(ctx.request.conversation))
    previous_group = ctx.followed_group()
    languages = _choose_languages(ctx, conversation)
    if conversation.follows != group.id:
        _confirm_readers(ctx)
    _store_link(ctx, conversation, languages)
    unlinked_note = None
    if previous_group and previous_group.id != group.id:
        unlinked_note = ctx.l10n.text(
            "A channel can only be linked to one group, so this channel is no longer linked to {group}.",
            group=previous_group,
        )
    reply = ctx.done(
        "This channel is now linked to a group",
        ctx.l10n.text(
            "This channel will now receive updates, calls and votes from {group}.",
            group=Strong(group.name_in(ctx.language)),
        ),
        unlinked_note,
        ctx.button("Unlink from channel", "unfollow", group.slug),
    )
    return Reply(reply.view, public=True)


def _confirm_readers(ctx: Context) -> None:
    """Asks first if the group is private, or if only the channel is."""
    group = ctx.group()
    if group.is_private:
        channel_privacy.require_private_channel(ctx, group)
        channel_privacy.confirm_private_link(ctx, group, yes=ctx.l10n.words("Link to this channel"))
    elif ctx.request.channel.is_private:
        channel_privacy.confirm_sharing(ctx, group)


def _store_link(ctx: Context, channel: Conversation, languages: tuple[str, ...]) -> None:
    """Links the channel to the named group.

    If that is open, a private channel gets a warning that all members can read what its people post to it.
    """
    group = ctx.group()
    links.link_channel(ctx.tx, channel, group, languages)
    ctx.log("followed", Key.GROUP.of(group.id), conversation=channel.id)
    warn_if_private(ctx.tx, channel.id, group.id)


def _choose_languages(ctx: Context, channel: Conversation) -> tuple[str, ...]:
    """Returns at most two languages: the requested ones, otherwise the channel's, otherwise the sender's."""
    return (_read_languages(ctx) or channel.languages or (ctx.language,))[:2]


def _read_languages(ctx: Context) -> tuple[str, ...]:
    """Returns the distinct language codes for an argument such as “FR, en” or “French and English”."""
    vocabularies = [ctx.localizers(code).vocabulary for code in ctx.tx.community.languages]
    conjunctions = {word for vocabulary in vocabularies for word in vocabulary.words("and", "or")}
    words = re.split(r"[\s,;/&+]+", ctx.text("languages"))  # also “fr/en” and “fr + en”
    codes = (read_language(ctx, word) for word in words if word and fold_text(word) not in conjunctions)
    return tuple(dict.fromkeys(codes))


def _require_requested_channel(ctx: Context) -> Conversation:
    """Returns the channel that the sender wants to have linked, and refuses if there is none.

    It is usually the current one. If the refusal of `follow` was delivered in a private chat, its button
    carries the channel's id on the platform.
    """
    key = ctx.request.conversation
    if key.personal:
        key = replace(key, id=ctx.raw_values.get("channel", ""))
    channel = ctx.tx.conversations.get(key)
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


def _require_can_ask(ctx: Context) -> None:
    if ctx.group().is_private:
        raise _build_private_link_refusal(ctx)
    if ctx.request.conversation.personal:
        _require_requested_channel(ctx)


def _build_request_form(ctx: Context, values: Mapping[str, str]) -> Form:
    """Builds the form for a request. It carries the channel's id and name in hidden fields."""
    form = build_form(ctx, replace(ctx.command, params=(GROUP_PARAM, LANGUAGES_PARAM)), values)
    hidden_fields = ((name, values[name]) for name in ("channel", "name") if values.get(name))
    return replace(form, args=(*form.args, *hidden_fields))


@router.command(
    "ask-channel",
    Action.TAKE_PART,
    hidden=True,
    summary="Ask a group’s lead to link the group to this channel",
    example="ask-channel {group}",
    params=(
        GROUP_PARAM,
        LANGUAGES_PARAM,
        # Here, “channel” is the id on the platform, and “name” is the channel's name.
        replace(CHANNEL_PARAM, takes=Takes.WORD),
        Param("name", Takes.LINE, "Name", optional=True, typed_only=True),
    ),
    title="Send request",
    submit="Send request",
    form=_build_request_form,
    never_asks=True,
    requires=_require_can_ask,
    asks_platform=True,
)
def request_channel_link(ctx: Context) -> Reply:
    """Sends the request to the group's leads, or to the secretariat if it has none."""
    group = ctx.group()
    channel = _require_requested_channel(ctx)
    if channel.follows == group.id:
        return ctx.show(ctx.l10n.words("This channel is already linked to {group}", group=group))
    if ctx.request.channel.is_private or IS_PRIVATE_FIELD in ctx.request.args.by_name:
        channel_privacy.confirm_sharing(ctx, group)
    channel_name = ctx.l10n.excerpt(ctx.request.channel_name or ctx.text("name"), MAX_CHANNEL_NAME_LENGTH)
    request = ChannelRequest(channel.id, ctx.identity.id, _choose_languages(ctx, channel), channel_name)
    approver_ids = sorted(list_lead_ids(ctx.tx, group.id) or list_secretary_ids(ctx.tx))
    ctx.tx.groups.lock(group.id)
    channel_requests.send_channel_request(ctx.tx, group.id, request, approver_ids)
    names = ", ".join(ctx.tx.people.member(approver_id).name for approver_id in approver_ids)
    return ctx.done(
        "Request to link channel",
        ctx.l10n.text("{names} will be asked to link {group} to the channel.", names=names, group=group),
    )


def _find_channel(ctx: Context) -> Conversation | None:
    """Returns the channel whose id the button carries, otherwise this conversation; None if it is unknown."""
    if number := ctx.raw_values.get("channel"):
        return ctx.tx.conversations.get_by_id(read_number(number))
    return ctx.tx.conversations.get(ctx.request.conversation)


def _find_request(ctx: Context) -> Prompt | None:
    """Returns the prompt that holds a pending request to link this channel to the group, or None."""
    channel = _find_channel(ctx)
    return channel_requests.find_open_request(ctx.tx, ctx.group().id, channel.id) if channel else None


def _require_request(ctx: Context) -> None:
    """Refuses unless a request is pending. Otherwise a lead could take over any channel by its id."""
    if _find_request(ctx) is None:
        raise Refusal("There is no pending request for this channel.")


@router.command(
    "allow-channel",
    Action.RUN_GROUP,
    hidden=True,
    summary="Approve a member’s request to link a group to a channel",
    example="allow-channel {group} 12",
    params=(GROUP_PARAM, CHANNEL_PARAM),
    title="Request to link channel",
    submit="Link to channel",
    requires=_require_request,
)
def approve_channel_link(ctx: Context) -> Reply:
    """Links the channel as a member has requested, and notifies that member."""
    group = ctx.group()
    channel = expect(_find_channel(ctx))
    prompt = expect(_find_request(ctx))
    request_notification = ChannelRequested.from_prompt(prompt)
    approval = ChannelAllowed(group.id, request_notification.request)
    if channel.follows != group.id:
        _store_link(ctx, channel, request_notification.request.languages)
        requester = expect(request_notification.find_asker(ctx.tx, prompt.deadline))
        approval.send(ctx.tx, [requester.id], key=request_notification.build_answer_key(prompt.deadline))
    return Reply(expect(approval.render_card(ctx.tx, ctx.l10n)))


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
    params=(GROUP_PARAM, CHANNEL_PARAM),
    title="Unlink a group",
    submit="Unlink from channel",
    requires=_require_followed,
    admits_outsiders=True,
)
def unlink_channel(ctx: Context) -> Reply:
    """Stops posting the group's messages in the channel.

    Those already posted are still kept up to date. Those of a private group say that they are gone.
    """
    group = ctx.group()
    conversation = expect(_find_channel(ctx))
    links.unlink_channel(ctx.tx, conversation)
    if conversation.key != ctx.request.conversation:
        return ctx.show(ctx.l10n.words("The channel is no longer linked to {group}", group=group))
    return ctx.done(
        "Group unlinked from this channel",
        ctx.l10n.text(
            "New posts from {group} will no longer appear in this channel.",
            group=Strong(group.name_in(ctx.language)),
        ),
    )

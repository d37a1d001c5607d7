"""Commands to show a group's votes and updates in a channel."""

from __future__ import annotations

import re

from bot.commands.command import Param, Saved, Takes
from bot.commands.context import Context
from bot.commands.params import GROUP, list_languages, read_language
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, phrase, to_type
from bot.domain.spelling import fold_text
from bot.requests import Reply
from bot.views import Strong

router = Router()


def _read_saved_channel(ctx: Context) -> Saved | None:
    """None if this channel shows no group that the reader runs."""
    here = ctx.tx.conversations.get(ctx.request.conversation)
    group = ctx.followed_group()
    if here is None or group is None or not ctx.may_run(group.id):
        return None
    ctx.authorise(Action.RUN_GROUP, Target(group_id=group.id))
    return Saved({"group": group.slug, "languages": ",".join(here.languages)})


def _require_channel(ctx: Context) -> None:
    if ctx.request.conversation.personal:
        raise Refusal(
            "This works only in a channel.",
            remedy=phrase(
                "Add me to the channel that should show the group, and type {command} there.",
                command=to_type("follow"),
            ),
        )


@router.command(
    "follow",
    Action.RUN_GROUP,
    summary="Show a group’s votes and updates in this channel",
    example="follow {group} in fr,en",
    params=(
        GROUP,
        Param(
            "languages",
            Takes.LINE,
            "Languages",
            optional=True,
            after="in",
            hint="One or two",
            options=list_languages,
            several=True,
        ),
    ),
    title="Show a group here",
    submit="Show the group here",
    stored=_read_saved_channel,
    requires=_require_channel,
)
def follow(ctx: Context) -> Reply:
    group = ctx.group()
    conversation = expect(ctx.tx.conversations.get(ctx.request.conversation))
    languages = (_read_languages(ctx) or conversation.languages or (ctx.language,))[:2]
    before = ctx.followed_group()
    ctx.tx.conversations.follow(conversation.id, group.id, languages)
    ctx.log("followed", Key.GROUP.of(group.id), conversation=conversation.id)
    reply = ctx.done(
        "This channel now follows a group",
        ctx.speech.text(
            "This channel now gets {group}’s news, calls and votes.",
            group=Strong(group.name_in(ctx.language)),
        ),
        ctx.speech.text("A channel shows one group, so {group} no longer appears here.", group=before)
        if before and before.id != group.id
        else None,
        ctx.button("Stop showing it", "unfollow", group.slug),
    )
    return Reply(reply.view, public=True)


def _read_languages(ctx: Context) -> tuple[str, ...]:
    """The languages by codes or names, each once: “FR, en” or “French and English”."""
    vocabularies = [ctx.speeches(code).vocabulary for code in ctx.tx.community.languages]
    joining = frozenset().union(*(words.words("and", "or") for words in vocabularies))
    words = filter(None, re.split(r"[\s,;/&+]+", ctx.text("languages")))
    return tuple(dict.fromkeys(read_language(ctx, word) for word in words if fold_text(word) not in joining))


def _require_followed(ctx: Context) -> None:
    group = ctx.group()
    followed = ctx.followed_group()
    if followed is None or followed.id != group.id:
        raise Refusal("This channel does not show {group}.", group=group)


@router.command(
    "unfollow",
    Action.RUN_GROUP,
    summary="Stop showing a group in this channel",
    example="unfollow {group}",
    params=(GROUP,),
    title="Stop showing a group",
    submit="Stop showing it",
    requires=_require_followed,
)
def unfollow(ctx: Context) -> Reply:
    """Stops showing new notices. Those already shown are still updated."""
    group = ctx.group()
    conversation = expect(ctx.tx.conversations.get(ctx.request.conversation))
    ctx.tx.conversations.follow(conversation.id, None, ())
    return ctx.done(
        "No longer shown here",
        ctx.speech.text(
            "Nothing new from {group} appears here any more.", group=Strong(group.name_in(ctx.language))
        ),
    )

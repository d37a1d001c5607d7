"""Commands to copy: the main ones, and those of one noun."""

from __future__ import annotations

from collections.abc import Iterator

from bot.commands.context import Context
from bot.commands.params import find_example_group, list_own_groups, shorten_name
from bot.domain.groups.groups import can_be_joined
from bot.domain.policy import Action
from bot.facts.groups import list_postable_groups
from bot.home.grammar import NOUNS, Verb, list_usable, write_line
from bot.phrases import marked
from bot.views import Card, Text, Typed
from bot.votes.new_votes import may_start
from bot.votes.reading.polls import SETTINGS

SHORT_FORMS = {
    "group": marked("join {group}"),
    "update": marked("update The course is confirmed"),
    "poll": marked("poll Lunch? Pizza, Curry"),
    "vote": marked("vote 12 yes"),
}
"""What people do most often with a noun. It needs no verb."""


def render_main_commands(ctx: Context) -> Iterator[Text]:
    speech = ctx.speech
    for noun in ("group", "update", "poll"):
        yield from _render_short_form(ctx, noun)
    meetings = speech.write_command("meetings")
    if may_start(ctx.actor):
        yield speech.paragraph(Typed(speech.words("vote Adopt the work plan?")))
        yield speech.paragraph(meetings)
    else:
        yield speech.paragraph(speech.write_command("votes"), " · ", meetings)
    word = speech.name("noun verb", Verb.HELP)
    yield ctx.muted(
        "Add “{word}” to any of them: {command}", word=word, command=speech.write_command("poll", word)
    )


def render_noun_help(ctx: Context, noun: str) -> Card:
    """An example for each verb that the reader may use."""
    speech = ctx.speech
    own = list_postable_groups(ctx.tx, ctx.member)
    group = shorten_name(own[0].entry if own else find_example_group(ctx.tx.community), ctx.language)
    lines = [*_render_short_form(ctx, noun)]
    for verb, first in NOUNS[noun].items():
        if routes := list_usable(ctx, first):
            lines.append(speech.paragraph(Typed(write_line(noun, verb, routes[0], group, speech))))
    if noun == "poll":
        anonymous, several, limit = (speech.name("poll setting", name) for name in SETTINGS)
        lines.append(
            ctx.muted("After quoted options you can add: {words}", words=f"{anonymous}, {several}, {limit} 2")
        )
    if not ctx.is_allowed(Action.SEE):
        lines.append(ctx.muted("You can do more once you are confirmed as a member."))
    return speech.card(speech.words("Help: {topic}", topic=speech.name("noun", noun)), *lines)


def _render_short_form(ctx: Context, noun: str) -> list[Text]:
    own = list_own_groups(ctx)
    joinable = (group for group in ctx.tx.groups.all() if can_be_joined(group) and group.id not in own)
    group = next((shorten_name(one.entry, ctx.language) for one in joinable), "")
    if noun not in SHORT_FORMS or (noun == "group" and not group):
        return []
    if noun != "poll" and not ctx.is_allowed(Action.TAKE_PART):
        return []
    return [ctx.speech.paragraph(Typed(ctx.speech.words(SHORT_FORMS[noun], group=group)))]

"""Renders the help's example commands: the main ones, and those for one noun of `/wg NOUN VERB`.

`NOUNS` maps each noun and verb to a *route*, which names the command that they run. `Typed` marks a command
for the reader to type, to which each platform adds its prefix.
"""

from collections.abc import Iterator

from bot.commands.context import Context
from bot.commands.params import format_one_word_name, list_own_group_ids
from bot.domain.groups.groups import can_be_joined
from bot.domain.policy import Action
from bot.home.examples import can_post, find_ballot_example, find_example
from bot.home.grammar import NOUNS, Verb, list_usable_routes
from bot.phrases import gettext_noop
from bot.views import Card, Text, Typed
from bot.votes.new_votes import may_start_vote
from bot.votes.reading.polls import POLL_SETTINGS

SHORT_FORMS = {
    "group": gettext_noop("join {group}"),
    "update": gettext_noop("update The course is confirmed"),
    "poll": gettext_noop("poll Lunch? Pizza, Curry"),
}
"""For each noun, an example of what people do most often with it. These need no verb."""


def render_main_commands(ctx: Context) -> Iterator[Text]:
    l10n = ctx.l10n
    for noun in ("group", "update", "poll"):
        yield from _render_short_form(ctx, noun)
    meetings = l10n.write_command("meetings")
    if may_start_vote(ctx.actor):
        yield l10n.paragraph(Typed(l10n.words("vote Adopt the work plan?")))
        yield l10n.paragraph(meetings)
    else:
        yield l10n.paragraph(l10n.write_command("votes"), " · ", meetings)
    help_word = l10n.name("noun verb", Verb.HELP)
    yield ctx.muted(
        "For more information, add “{word}” to any of these commands. For example: {command}",
        word=help_word,
        command=l10n.write_command("poll", help_word),
    )


def render_noun_help(ctx: Context, noun: str) -> Card:
    """Renders an example for each verb that works for the reader now.

    Verbs that they may use, but not at the moment, are only named.
    """
    l10n = ctx.l10n
    lines = [*_render_short_form(ctx, noun)]
    unavailable_verbs = []
    for verb, route in NOUNS[noun].items():
        if example := find_example(ctx, noun, verb):
            lines.append(l10n.paragraph(Typed(example)))
        elif list_usable_routes(ctx, route):
            unavailable_verbs.append(l10n.name("noun verb", verb))
    if unavailable_verbs:
        lines.append(ctx.muted("Not available right now: {verbs}", verbs=", ".join(unavailable_verbs)))
    if noun == "poll":
        anonymous, several, limit, places = (l10n.name("poll setting", name) for name in POLL_SETTINGS)
        schedule = l10n.words("every {weekday}", weekday=l10n.vocabulary.weekdays[0])
        lines.append(
            ctx.muted(
                "If you put the options in quotation marks, you can add these settings after them: {words}",
                words=f"{anonymous}, {several}, {limit} 2, {places} 3, {schedule} 9:00",
            )
        )
    if not ctx.is_allowed(Action.SEE):
        lines.append(ctx.muted("You will be able to do more once your membership is confirmed."))
    return l10n.card(l10n.words("Help: {topic}", topic=l10n.name("noun", noun)), *lines)


def _render_short_form(ctx: Context, noun: str) -> list[Text]:
    """Renders the noun's short example if the reader can use it.

    For “vote”, that is a ballot in a vote that awaits theirs. All but the example of a poll need a confirmed
    member (`Action.TAKE_PART`).
    """
    if noun == "vote":
        ballot = find_ballot_example(ctx)
        return [ctx.l10n.paragraph(Typed(ballot))] if ballot else []
    group = _name_joinable_group(ctx)
    if noun not in SHORT_FORMS:
        return []
    if noun == "group" and not group:
        return []
    if noun == "update" and not can_post(ctx):
        return []
    if noun != "poll" and not ctx.is_allowed(Action.TAKE_PART):
        return []
    return [ctx.l10n.paragraph(Typed(ctx.l10n.words(SHORT_FORMS[noun], group=group)))]


def _name_joinable_group(ctx: Context) -> str:
    """Returns the name of a group that the reader could join, or an empty string if there is none."""
    own_group_ids = list_own_group_ids(ctx)
    for group in ctx.tx.groups.all():
        if can_be_joined(group) and group.id not in own_group_ids:
            return format_one_word_name(group.entry, ctx.language)
    return ""

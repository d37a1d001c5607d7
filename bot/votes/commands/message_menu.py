"""Commands in the menu of a message: put the message to a vote, or show a vote in a chat."""

from __future__ import annotations

import re
from collections.abc import Collection
from dataclasses import replace

from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.commands.values import replace_mentions
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.spelling import spell_out_markup
from bot.domain.typed_words import split_normalised
from bot.domain.votes.rights import DRAFT_VOTE_ACTIONS
from bot.domain.votes.votes import COUNTED_STATES, LIVE_STATES, Vote
from bot.requests import Reply
from bot.views import Button
from bot.votes.cards import channel_message
from bot.votes.cards.draft_forms import build_message_form
from bot.votes.commands.motions import OPTIONS, QUESTION, check_question, draft_motion, list_votable_groups
from bot.votes.commands.quick_polls import ask_people, build_alone_refusal, name_yes_no
from bot.votes.lookup import may_see
from bot.votes.options import read_option_names

router = Router()

HERE = "here"
"""The value of “Asked as” for a quick poll in this conversation. Otherwise it is a group."""
LONGEST_LINK = 300
MOST_FOUND = 8
LOOKED_THROUGH = 200
"""Number of results to search, the latest first."""
_UNNAMED = re.compile(r"<@[^<>]*>")


@router.command(
    "putvote",
    Action.BASICS,
    *DRAFT_VOTE_ACTIONS,
    summary="Turn a message into a poll or a vote",
    example="putvote Should we share the warehouse?",
    params=(
        replace(QUESTION, optional=True),
        OPTIONS,
        Param("asked", Takes.WORD, "Type of vote", optional=True, keyword="as"),
        Param("link", Takes.WORD, "Link", optional=True, keyword="link"),
    ),
    writes_if=lambda ctx: bool(ctx.text("asked")),
    title="Put to a vote",
    hidden=True,
    submit="Ask question",
    never_asks=True,
)
def put_vote(ctx: Context) -> Reply:
    """Shows the form for a message. The filled-in form asks the people here, or drafts a vote of a group."""
    ctx.authorise(Action.BASICS)
    question, link, whom = _read_message(ctx), ctx.text("link").strip(), ctx.text("asked")
    if len(link) > LONGEST_LINK:
        link = ""
    if not question or not whom:
        return Reply(build_message_form(question, link, _list_ways(ctx), ctx.l10n))
    names, usual = read_option_names(ctx), name_yes_no(ctx)
    options = "" if names == usual else ctx.text("options")  # a formal vote on yes or no has rules of its own
    linked = ctx.with_values(question=f"{question} {link}".strip(), options=options)
    if whom == HERE:
        return ask_people(linked, check_question(linked), names or usual)
    group = ctx.tx.groups.find_by_slug(whom)
    if group is None:
        raise Refusal("No group called “{words}” was found.", words=whom)
    return draft_motion(linked, group)


def _read_message(ctx: Context) -> str:
    """The message on one line, with names instead of mentions."""
    named = spell_out_markup(replace_mentions(ctx, ctx.raw_values.get("question", "")))
    return " ".join(_UNNAMED.sub("…", named).split())


def _list_ways(ctx: Context) -> list[tuple[str, str]]:
    """Whom the reader may ask: the people here, and groups. Nobody else reads a private conversation."""
    ways = [] if ctx.request.conversation.personal else [(HERE, ctx.l10n.words("Poll in this conversation"))]
    ways += [
        (slug, ctx.l10n.words("Formal vote in {group}", group=name))
        for slug, name in list_votable_groups(ctx)
    ]
    if not ways:
        raise build_alone_refusal()
    return ways


@router.command(
    "findvote",
    Action.SEE,
    effect=Effect.READS,
    summary="Find a vote and share it in a chat",
    example="findvote vocabulary",
    params=(Param("text", Takes.TEXT, "Search for", optional=True),),
    title="Find a vote",
    hidden=True,
    submit="Search",
)
def search_votes(ctx: Context) -> Reply:
    """Votes by their number or the words of their question: open ones first, then the latest results."""
    wanted = split_normalised(ctx.text("text"))
    votes = [
        *ctx.tx.votes.list_in_state(states=LIVE_STATES),
        *ctx.tx.votes.list_in_state(states=COUNTED_STATES, limit=LOOKED_THROUGH, latest=True),
    ]
    matching = [vote.id for vote in votes if _matches(vote, wanted) and may_see(ctx.tx, ctx.actor, vote)]
    matches = [vote for number in matching[:MOST_FOUND] if (vote := ctx.tx.votes.get(number))]
    if not matches:
        return ctx.done("No matching vote was found.")
    cards = tuple(channel_message.render_notice(ctx.tx, vote, ctx.l10n, ctx.url) for vote in matches)
    buttons = (Button(card.title, "vote", (str(vote.id),)) for vote, card in zip(matches, cards, strict=True))
    return replace(ctx.done("Votes", *buttons), found=cards)


def _matches(vote: Vote, wanted: Collection[str]) -> bool:
    """Whether each word is the number of the vote or begins a word of its question."""
    asked = {word for _, text in vote.rule.question for word in split_normalised(text)}
    return all(word == str(vote.id) or any(other.startswith(word) for other in asked) for word in wanted)

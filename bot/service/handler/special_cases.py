"""Everything that the command handler knows about single commands. Its other files name none."""

from __future__ import annotations

from collections.abc import Mapping

from bot.commands.context import Context
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.typed_words import split_texts
from bot.domain.votes import stamps
from bot.meetings.course import lead_on
from bot.meetings.room_questions import carries_question
from bot.phrases import Localizer
from bot.reading.intents import Intent, read_as_press
from bot.requests import Reply
from bot.views import Button, Element
from bot.votes.cards.ballots import render_ballot_options
from bot.votes.cards.questions import say_question
from bot.votes.lookup import may_see

START_PAGE = "home"
"""Runs if a request names no command."""
OPEN_PAGE = "web"
"""Answers with a private link to a web page."""
KEEPS_QUESTION_OPEN = frozenset({"thanks"})
"""After these commands, a typed “yes” still answers the question before them."""
DRY_RUNS_ALL_BUTTONS = frozenset({"help"})
"""Each button in their replies is checked, even if it only reads."""
ALWAYS_OFFERED = frozenset({"result"})
"""A refusal keeps their buttons without a check: the result for a late voter is ready within a second."""
SHOWS_OWN_TIME_ZONES = frozenset({"call"})
"""Their confirmations already repeat a time that was typed for another time zone."""
SECRET_PARAMS = ("choice", "code")
"""The values of these parameters are never quoted in a reply."""
_USED_BY_CHAIR = frozenset({"action", "item-action", "ask-room", "open", "close", "attendance"})
"""During a meeting, their replies lead on to the next agenda item."""


def offer_help(refusal: Refusal) -> Refusal:
    return refusal.offer("Help", "help")


def offer_other_version(ctx: Context) -> Button:
    """The button with which somebody gives up their own edit after a conflict."""
    return ctx.button("Keep the other version", "never mind")


def add_chair_buttons(ctx: Context, reply: Reply) -> Reply:
    """Adds the current agenda item and its buttons, if the sender is chairing a meeting.

    `open` and `close` cannot do this themselves, because `bot.votes` may not import `bot.meetings`.
    """
    if ctx.command.name in _USED_BY_CHAIR and not (reply.is_question or carries_question(ctx.request.args)):
        return lead_on(ctx, reply)
    return reply


def explain_missing_access(ctx: Context, suggestions: Reply) -> Intent | None:
    """Somebody without any rights cannot use suggestions. The refusal of `contact` tells them why."""
    contact = next((button for button in suggestions.view.buttons if button.command == "contact"), None)
    if contact is None or ctx.is_allowed(Action.BASICS):
        return None
    return read_as_press(contact)


def may_be_ballot(line: str, reply: Reply, l10n: Localizer) -> bool:
    """Whether a line that was not understood may contain a voter's choice."""
    is_about_vote = not l10n.vocabulary.words("vote").isdisjoint(split_texts(line))
    return is_about_vote or any(button.command == "vote" for button in reply.view.buttons)


def describe_vote(ctx: Context, words: Mapping[str, str]) -> tuple[Element, ...]:
    """The question and the options, to show above a form that is about a vote."""
    vote = ctx.tx.votes.get(stamps.parse_vote_number(words.get("vote", "")))
    if vote is None or not may_see(ctx.tx, ctx.actor, vote):
        return ()
    question = ctx.l10n.paragraph(*say_question(vote.rule, ctx.l10n))
    return (question, *render_ballot_options(ctx.tx, vote, ctx.l10n))


def require_vote_to_pick(ctx: Context, words: Mapping[str, str]) -> None:
    """Refuses instead of showing a form whose list of votes would be empty."""
    for param in ctx.command.required_params:
        if param.name == "vote" and not words.get("vote") and param.options and not param.options(ctx):
            raise Refusal("There are no votes to choose from at the moment.").offer("See votes", "votes")

"""Holds everything that the command handler knows about particular commands. Its other files name none."""

from collections.abc import Mapping

from bot.commands.context import Context
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.typed_words import split_normalised
from bot.domain.votes import stamps
from bot.meetings.chairing import add_chair_controls
from bot.meetings.room_questions import carries_question
from bot.phrases import Localizer
from bot.reading.intents import Intent, read_as_press
from bot.requests import Reply
from bot.views import Button, Element
from bot.votes.cards.ballots import render_ballot_options
from bot.votes.cards.questions import describe_question
from bot.votes.lookup import may_see_vote

HOME_COMMAND = "home"
"""Shows the start page. It runs if a request names no command."""
OPEN_PAGE_COMMAND = "web"
"""Replies with a private link to a web page."""
COMMANDS_KEEPING_QUESTION = frozenset({"thanks"})
"""After these commands, a typed “yes” still answers the question before them."""
COMMANDS_CHECKING_ALL_BUTTONS = frozenset({"help"})
"""Each button in the replies of these commands gets a dry run, and is removed if it would be refused.

Most other replies skip the buttons whose commands only read.
"""
ALWAYS_OFFERED_COMMANDS = frozenset({"result"})
"""A refusal keeps buttons for these commands without a dry run.

A voter who is too late is offered the vote's result. It may not be ready yet, but will be within a second.
"""
COMMANDS_SHOWING_TIME_ZONES = frozenset({"call"})
"""The confirmations of these commands already repeat a time that was typed for another time zone."""
COMMANDS_TAKING_LOOKALIKES = frozenset({"same", "not-same", "confirm", "refuse", "person", "forget", "keep"})
"""These commands are about the picked profile itself, so they also run for a lookalike who has to wait."""
SECRET_PARAMS = ("choice", "code")
"""The values of these parameters are never quoted in a reply."""
OUTDATED_FORM_FIELDS = {"correct": "text-.+", "item": "change", "links": "edit"}
"""By command, a pattern for the field that marks an outdated form.

The command would misread such a form: `correct` would overwrite newer text, and `item` and `links` would add
what was meant as an edit.
"""
_CHAIR_COMMANDS = frozenset({"action", "item-action", "ask-room", "open", "close", "attendance"})
"""During a meeting, the replies of these commands also offer the chair's next steps on the agenda.

`action` and `item-action` assign action items, `open` and `close` are for votes, and `attendance` is the
roll-call.
"""


def add_help_button(refusal: Refusal) -> Refusal:
    return refusal.offer("Help", "help")


def keep_other_version_button(ctx: Context) -> Button:
    """Returns the button with which the sender gives up their own edit after a conflict."""
    return ctx.button("Keep the other version", "never mind")


def add_chair_buttons(ctx: Context, reply: Reply) -> Reply:
    """Adds the current agenda item and its buttons, if the sender is chairing a meeting.

    `open` and `close` cannot do this themselves, because `bot.votes` may not import `bot.meetings`.
    """
    # A roll-call's arguments may include a question to put to the room. Its reply is then the preview of that
    # question, and gets no further buttons.
    if ctx.command.name not in _CHAIR_COMMANDS or reply.is_question or carries_question(ctx.request.args):
        return reply
    return add_chair_controls(ctx, reply)


def explain_missing_access(ctx: Context, suggestions: Reply) -> Intent | None:
    """Returns the command `contact` to run, if a sender without any rights would get `suggestions`.

    `suggestions` is the parser's reply to a text that it has not understood, and `contact` writes to the
    secretariat. This sender could use none of the suggestions, not even `contact`, but its refusal tells them
    why. Returns None if they have a newcomer's rights (`Action.BASICS`), or if `contact` is not among the
    suggestions.
    """
    contact = next((button for button in suggestions.view.buttons if button.command == "contact"), None)
    if contact is None or ctx.is_allowed(Action.BASICS):
        return None
    return read_as_press(contact)


def may_be_ballot(line: str, reply: Reply, l10n: Localizer) -> bool:
    """Whether a line that was not understood may contain a voter's choice."""
    vote_words = l10n.vocabulary.words("vote")
    is_about_vote = any(word in vote_words for word in split_normalised(line))
    return is_about_vote or any(button.command == "vote" for button in reply.view.buttons)


def render_vote_intro(ctx: Context, words: Mapping[str, str]) -> tuple[Element, ...]:
    """Returns a vote's question and options, to show above a form that is about it.

    Returns nothing if `words` names no vote that the sender may see.
    """
    vote = ctx.tx.votes.get(stamps.parse_vote_number(words.get("vote", "")))
    if vote is None or not may_see_vote(ctx.tx, ctx.actor, vote):
        return ()
    question = ctx.l10n.paragraph(*describe_question(vote.rule, ctx.l10n))
    return (question, *render_ballot_options(ctx.tx, vote, ctx.l10n))


def require_vote_to_pick(ctx: Context, words: Mapping[str, str]) -> None:
    """Refuses instead of showing a form whose list of votes would be empty."""
    for param in ctx.command.required_params:
        if param.name == "vote" and not words.get("vote") and param.options and not param.options(ctx):
            raise Refusal("There are no votes to choose from at the moment.").offer("See votes", "votes")

"""The grammar of slash commands: `/wg NOUN VERB`. Each pair leads to a command that also has its own name.

The parser, the help and docs/commands.md all read this table. The catalogues have the words of each language,
under “noun” and “noun verb”.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum

from bot.commands.command import ListOptions
from bot.commands.context import Context
from bot.domain.policy import Action, can_be_allowed
from bot.domain.votes.votes import COUNTED_STATES, LIVE_STATES
from bot.facts.agenda import list_agenda_items
from bot.minutes.cards.item_names import name_item
from bot.phrases import Localizer, gettext_noop
from bot.votes.vote_parameter import build_vote_param


class Verb(StrEnum):
    LIST = "list"
    SHOW = "show"
    NEW = "new"
    EDIT = "edit"
    CLOSE = "close"
    DELETE = "delete"
    HELP = "help"


@dataclass(frozen=True, slots=True)
class Route:
    """The command for a noun and a verb."""

    command: str
    sample: str = ""
    """what follows the verb in its example. `{group}` is one of the community's groups"""
    suffix: str = ""
    """a word that the command needs after the number"""
    things: ListOptions | None = None
    """what it can be about, if the command's first parameter does not list that"""
    right: Action | None = None
    """what the sender must be allowed to do, if the command does several things"""
    otherwise: Route | None = None
    """the route to take if the sender cannot use this one, or if it has nothing that fits"""


def _list_items(ctx: Context) -> list[tuple[str, str]]:
    """The items of the next meeting, by the numbers that its agenda shows."""
    meeting = ctx.tx.meetings.current_or_next() if ctx.is_allowed(Action.SEE) else None
    items = list_agenda_items(ctx.tx, meeting) if meeting else ()
    return [(str(place), name_item(ctx.tx, item, ctx.l10n)) for place, item in enumerate(items, 1)]


def _list_last_meeting(ctx: Context) -> list[tuple[str, str]]:
    """Before the first meeting it lists the next, so that the refusal can say when that begins."""
    meeting = ctx.tx.meetings.current_or_last() or ctx.tx.meetings.current_or_next()
    return [(str(meeting.id), ctx.l10n.title(meeting))] if meeting else []


_OPEN_VOTES = build_vote_param(*LIVE_STATES).options
_CLOSED_VOTES = build_vote_param(*COUNTED_STATES).options
_NEW_CALL = Route("call", gettext_noop("{group} Friday 15:00"))

NOUNS: Mapping[str, Mapping[Verb, Route]] = {
    "group": {
        Verb.LIST: Route("groups"),
        Verb.SHOW: Route("show", "{group}"),
        Verb.NEW: Route("new group", otherwise=Route("propose")),
        Verb.EDIT: Route("edit group", "{group}"),
        Verb.CLOSE: Route("close group", "{group}"),
    },
    "update": {
        Verb.LIST: Route("updates", "{group}"),
        Verb.SHOW: Route("read-update", "7"),
        Verb.NEW: Route("update"),
        Verb.EDIT: Route("edit", "7"),
        Verb.DELETE: Route("withdraw", "7"),
    },
    "poll": {
        Verb.LIST: Route("polls"),
        Verb.SHOW: Route("answers", "3", suffix="own"),
        Verb.NEW: Route("poll", gettext_noop("“Lunch?” “Pizza” “Curry”")),
        Verb.EDIT: Route("editpoll", "3"),
        Verb.CLOSE: Route("endpoll", "3"),
        Verb.DELETE: Route("deletepoll", "3"),
    },
    "vote": {
        Verb.LIST: Route("votes"),
        Verb.SHOW: Route(
            "vote",
            "12",
            things=_OPEN_VOTES,
            right=Action.SEE,
            otherwise=Route("result", things=_CLOSED_VOTES),
        ),
        Verb.NEW: Route("motion", gettext_noop("Adopt the work plan?")),
        Verb.EDIT: Route("redraft", "12", otherwise=Route("change", "12", things=_OPEN_VOTES)),
        Verb.CLOSE: Route("close", "12"),
        Verb.DELETE: Route("void", "12", otherwise=Route("discard", "12")),
    },
    "call": {
        Verb.LIST: Route("calls"),
        Verb.SHOW: Route("calls", "{group}"),
        Verb.NEW: _NEW_CALL,
        Verb.EDIT: Route("move call"),
        Verb.DELETE: Route("cancel call"),
    },
    "meeting": {
        Verb.LIST: Route("meetings"),
        Verb.SHOW: Route("meeting", "1"),
        Verb.NEW: Route("plan-meeting", otherwise=_NEW_CALL),
        Verb.EDIT: Route("change-meeting", "1"),
        Verb.CLOSE: Route("end-meeting"),
        Verb.DELETE: Route("cancel-meeting", "1"),
    },
    "agenda": {
        Verb.LIST: Route("agenda"),
        Verb.SHOW: Route("agenda", "1"),
        Verb.NEW: Route("item", gettext_noop("Budget for next year")),
        Verb.EDIT: Route("time-item", "4", things=_list_items, right=Action.RUN_GROUP),
        Verb.CLOSE: Route("freeze"),
        Verb.DELETE: Route("item-step", "4", suffix="drop", things=_list_items, right=Action.RUN_GROUP),
    },
    "report": {
        Verb.LIST: Route("digest"),
        Verb.SHOW: Route("report", "{group}"),
        Verb.NEW: Route("report", right=Action.REPORT),
        Verb.EDIT: Route("report", "{group}", right=Action.REPORT),
    },
    "action": {
        Verb.LIST: Route("actions"),
        Verb.NEW: Route("action"),
        Verb.EDIT: Route("change-action", "4"),
        Verb.CLOSE: Route("done", "4"),
    },
    "election": {
        Verb.LIST: Route("election"),
        Verb.SHOW: Route("election", "3"),
        Verb.NEW: Route("call-election"),
        Verb.CLOSE: Route("close-nominations", "3"),
        Verb.DELETE: Route("cancel-election", "3"),
    },
    "minutes": {
        Verb.LIST: Route("note"),
        Verb.SHOW: Route("note", "1"),
        Verb.NEW: Route("note", suffix="draft", things=_list_last_meeting, right=Action.ADMINISTER),
        Verb.EDIT: Route("edit-minutes"),
    },
}
"""A pair that is missing shows the noun's help."""


def list_usable(ctx: Context, first: Route) -> list[Route]:
    """The route and its alternatives, as far as the sender may use them in this community."""
    command = ctx.commands[first.command]
    has_right = can_be_allowed(ctx.actor, first.right) if first.right else command.is_open_to(ctx.actor)
    own = [first] if has_right and command.is_offered(ctx.tx) else []
    return own + list_usable(ctx, first.otherwise) if first.otherwise else own


def list_things(route: Route, ctx: Context, *, is_named: bool) -> Sequence[tuple[str, str]]:
    """A command with an optional first parameter has its own default, such as the next meeting."""
    if route.things:
        return route.things(ctx)
    first = next(iter(ctx.command.params), None)
    if first is None or first.options is None or (first.optional and not is_named):
        return ()
    return first.options(ctx) if ctx.command.is_open_to(ctx.actor) else ()


def write_line(noun: str, verb: Verb, route: Route, group: str, l10n: Localizer) -> str:
    """An example that can be typed after `/wg`."""
    sample = l10n.words(route.sample, group=group) if route.sample else ""
    return f"{l10n.name('noun', noun)} {l10n.name('noun verb', verb)} {sample}".strip()

"""How a command and its parameters are declared."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from functools import cached_property
from itertools import zip_longest
from typing import TYPE_CHECKING, Required, TypedDict

from bot.domain.policy import Action, Actor, can_be_allowed, depends_on_group, depends_on_people
from bot.domain.refusal import Refusal
from bot.domain.text_limits import LIMIT
from bot.requests import Reply
from bot.views import Form

if TYPE_CHECKING:
    from bot.commands.context import Context
    from bot.ports import Transaction

Handler = Callable[["Context"], Reply]
Options = Callable[["Context"], Sequence[tuple[str, str]]]
"""Lists the values that a parameter can have, each with its label."""
ReadStored = Callable[["Context"], "Saved | None"]
"""Reads what a form changes. See `Command.stored`."""
BuildForm = Callable[["Context", Mapping[str, str]], Form]
"""Builds a form with these values filled in. See `Command.form`."""
Writes = Callable[["Context"], object]
"""Finds out whether a request will write. See `Command.writes_if`."""
Requires = Callable[["Context"], object]
"""Raises a refusal if a precondition does not hold. See `Command.requires`."""
Helps = Callable[["Context", Refusal], Refusal]
"""Improves a refusal. See `Command.helps`."""
ExplainsLength = Callable[["Context", int], Refusal]
"""Builds the refusal of a text with so many characters. See `Param.explain_length`."""


class Takes(StrEnum):
    """Which words of a typed line a parameter takes."""

    WORD = "one word"
    LINE = "one quoted passage, or all the words left"
    LINES = "the quoted passages that are left, one per line"
    TEXT = "everything left, as it was typed"
    GROUP = "the longest name of a group"
    ORGANISATION = "the longest name of an organisation"
    MEETING = "the longest name of a meeting, or its number"
    PERSON = "a mention, a mail address or a name"
    NUMBER = "a number, with or without #"
    ZONE = "a time zone or a city"
    HOURS = "from one hour of the day to another"
    MOMENT = "a date, an hour or a length of time, as people write them"
    PERIOD = "a date with an hour, and perhaps the hour at which it ends"
    LINK = "a web address, anywhere outside quotation marks"
    RHYTHM = "how something repeats, anywhere outside quotation marks"
    WHEN = "a date or time that follows a text and ends the line"
    NUMBERED = "an optional number after #"
    FLAG = "its keyword alone"


_ENTERED = frozenset({Takes.TEXT, Takes.LINE, Takes.MOMENT})


@dataclass(frozen=True, slots=True)
class Param:
    """One parameter of a command. If it has `after`, people type that English keyword before its value."""

    name: str
    takes: Takes
    label: str
    optional: bool = False
    after: str = ""
    hint: str = ""
    options: Options | None = None
    comes_from: str = ""
    """the command that people need first: it creates one of the `options`, or else shows such things"""
    day: bool = False
    """whether a date without a time is enough"""
    moves: bool = False
    """whether it is the new time of a planned event or deadline. The handler reads it with `read_move`"""
    is_deadline: bool = False
    """whether it ends a vote or a poll, so that “10m” means minutes and never months"""
    several: bool = False
    """whether several of its options may be chosen"""
    key: bool = False
    """whether it says which thing the command changes. A form carries it without an input"""
    is_subject: bool = False
    """whether it is the `Command.subject`, although it is not the first parameter"""
    dated: bool = False
    """whether people may type the day of the thing instead of its number"""
    leads_text: bool = False
    """whether it is a group whose name could also be the first word of the text that follows it"""
    is_common_word: bool = False
    """whether its keyword could also be a word of a question or a title: “Keep it secret”, “Fuel for Goma”"""
    is_preposition: bool = False
    """whether an unquoted title keeps its keyword: “Future of training”. After a colon, it keeps all"""
    is_topic_word: bool = False
    """whether an unquoted topic after a link or after “titled” keeps its keyword: “Our meeting place”"""
    takes_everybody: bool = False
    """whether it is a group, and people may type “everybody” for the plenary"""
    rare: bool = False
    """whether few people need it, so that a form folds it away"""
    typed_only: bool = False
    """whether people can only give it by typing. A form has an input for it only if they have done so"""
    shaped: bool = False
    """whether the handler gets the text as Markdown, with its lines, lists, tables, links and files"""
    limit: int = LIMIT
    """the greatest number of characters that a form accepts for this text. It may exceed `LONGEST_VALUE`"""
    explain_length: ExplainsLength | None = None
    """words the refusal of a text that is far longer than that"""


@dataclass(frozen=True, slots=True)
class Saved:
    """What a form changes, as it is stored now."""

    values: Mapping[str, str]
    """by parameter, as a form shows and sends them"""
    by: str = ""
    """the name of the person who saved it last, if that is known"""
    at: datetime | None = None
    is_draft: bool = False
    """whether sending it untouched is a step, because nobody has sent it yet"""


class Effect(StrEnum):
    """What a command does to the store."""

    READS = "it never writes, and answers from a snapshot"
    WRITES = "it runs once: a request that comes again gets the stored answer"
    REPEATS = "it writes, and a request that comes again may simply run again"
    CASTS = "like REPEATS, but it casts a ballot, so many people may send it at the same moment"


@dataclass(frozen=True)
class Command:
    """One command. Unless it `is_simple`, `requires` or the handler must call `authorise`."""

    name: str
    handler: Handler
    actions: tuple[Action, ...]
    summary: str
    example: str
    params: tuple[Param, ...] = ()
    effect: Effect = Effect.WRITES
    writes_if: Writes | None = None
    """for a command that only sometimes writes. This function runs first, on a read-only snapshot.
    If it returns a true value, the handler may write; otherwise the handler runs on the snapshot"""
    requires: Requires | None = None
    """refuses if the sender cannot do this to the command's `subject` now, whatever else they enter.
    It runs before the handler, and also before a form, a picker's option or a button is offered"""
    hidden: bool = False
    """whether the help and the suggestions for a mistyped command leave it out"""
    is_offered: Callable[[Transaction], bool] = lambda _tx: True
    """whether this community has a use for it. Otherwise it is refused, and no help or guess leads to it"""
    never_asks: bool = False
    """whether it acts at once however many people get a message, as an update or a ballot does"""
    takes_files: bool = False
    """whether it keeps the files of its chat message; see `bot.files.attaching`"""
    only_shows: bool = False
    """whether it stores no more than a preview, a private link or a bookmark, so that a guess may run it"""
    is_never_cut: bool = False
    """whether a chat shows a long answer in parts, instead of its beginning with a link to a page"""
    is_part_of_ballot: bool = False
    """whether it leads a voter through a ballot or on to the next, so that its answer replaces the ballot"""
    shows_numbered: bool = False
    """whether it only shows something if it gets no more than a number, so that a question may ask for it"""
    is_heading: Callable[[Context, str], bool] = lambda _ctx, _words: False
    """whether these words before a colon are a choice and no free text: “on track: We met”"""
    helps: Helps | None = None
    """gets the refusal for somebody who may not use the command, and returns a more helpful one"""
    title: str = ""
    """the title of its form; by default the summary"""
    submit: str = ""
    """names the act on the button of its form and of a proposal; by default the title"""
    stored: ReadStored | None = None
    """authorises, and reads the thing that the `key` parameters name; None if the request makes a new one.
    Its form then begins with these values, and neither changes them untouched nor overwrites newer ones"""
    form: BuildForm | None = None
    """builds its form with `build_form`, if that needs more than an input for each parameter"""
    lists: str = ""
    """another command that runs if somebody types only this one's name: `vote` alone runs `votes`"""
    labels: tuple[str, ...] = ()
    """the labels of other commands' buttons that also lead to this one if people type them"""

    def is_open_to(self, actor: Actor) -> bool:
        """Whether somebody may run it in some case."""
        return any(can_be_allowed(actor, action) for action in self.actions)

    @property
    def reads(self) -> bool:
        return self.effect is Effect.READS

    @property
    def always_writes(self) -> bool:
        """Whether it needs a transaction every time. Other commands begin on a read-only snapshot."""
        return not self.reads and self.writes_if is None

    @property
    def answers_questions(self) -> bool:
        """Whether a guessed sentence may run it without confirmation, because it only reads."""
        return self.reads or self.shows_numbered

    @property
    def searches(self) -> bool:
        """Whether it shows something for any words."""
        return self.reads and any(param.takes is Takes.TEXT for param in self.required)

    @property
    def casts(self) -> bool:
        """Whether it casts a ballot."""
        return self.effect is Effect.CASTS

    @property
    def is_for_ballot(self) -> bool:
        """Whether it casts a ballot, or leads a voter through one."""
        return self.casts or self.is_part_of_ballot

    @property
    def takes_question(self) -> bool:
        return any(param.name == "question" for param in self.params)

    @cached_property
    def required(self) -> tuple[Param, ...]:
        return tuple(p for p in self.params if not p.optional)

    @cached_property
    def is_simple(self) -> bool:
        """Whether `authorise_command` can check the rights, so that the handler need not.

        The command must have one action, and that may depend only on the sender and on the group they name.
        """
        action, *others = self.actions
        names_group = any(param.name == "group" for param in self.required)
        return not (others or depends_on_people(action)) and (names_group or not depends_on_group(action))

    @cached_property
    def subject(self) -> Param | None:
        """The parameter that the preconditions are about, such as a vote.

        By default it is the first, unless that is a new text or a date.
        """
        declared = [param for param in self.params if param.is_subject]
        first = [one for one in self.params[:1] if one.key or one.options or one.takes not in _ENTERED]
        return next(iter(declared or first), None)

    @cached_property
    def has_preconditions(self) -> bool:
        """Whether more than `is_open_to` can be checked without running the handler."""
        needs_right_in_group = self.is_simple and depends_on_group(self.actions[0])
        return needs_right_in_group or self.requires is not None

    @cached_property
    def positional(self) -> tuple[tuple[Param, Param | None], ...]:
        """The parameters without a keyword. Each is paired with the next, which shows where it ends."""
        params = [p for p in self.params if not p.after]
        return tuple(zip_longest(params, params[1:]))


class CommandFields(TypedDict, total=False):
    """The fields of `Command` that `Router.command` takes by keyword."""

    summary: Required[str]
    example: Required[str]
    params: tuple[Param, ...]
    effect: Effect
    writes_if: Writes | None
    requires: Requires | None
    hidden: bool
    is_offered: Callable[[Transaction], bool]
    never_asks: bool
    takes_files: bool
    only_shows: bool
    is_never_cut: bool
    is_part_of_ballot: bool
    shows_numbered: bool
    is_heading: Callable[[Context, str], bool]
    helps: Helps | None
    title: str
    submit: str
    stored: ReadStored | None
    form: BuildForm | None
    lists: str
    labels: tuple[str, ...]

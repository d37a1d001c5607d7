"""How a command and its parameters are declared.

A module declares each `Command` by decorating its handler with `@router.command(...)`. From the declaration,
the framework parses typed text, builds the form, checks permissions and writes the help.
`bot/commands/README.md` explains how to add one.

- A command's *subject* is the thing that it acts on, such as a vote.
- A *guess* is a command that the parser has inferred from an ordinary sentence.
- A *proposal* is the question that Plenary asks before it acts, for example on a guess.
- A *picker* is a form's menu for choosing the subject.

Labels, hints, titles and summaries are in English, and are translated when they are shown.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from functools import cached_property
from itertools import zip_longest
from typing import TYPE_CHECKING, Required, TypedDict

from bot.domain.policy import Action, Actor, can_be_allowed, depends_on_group, depends_on_people
from bot.domain.refusal import Refusal
from bot.domain.text_limits import MAX_TEXT_LENGTH
from bot.requests import Reply
from bot.views import Form

if TYPE_CHECKING:
    from bot.commands.context import Context
    from bot.ports import Transaction

Handler = Callable[["Context"], Reply]
ListOptions = Callable[["Context"], Sequence[tuple[str, str]]]
"""Returns the values that a parameter can have, as (value, label) pairs."""
ReadStored = Callable[["Context"], "StoredValues | None"]
"""Reads what a form changes. See `Command.stored`."""
BuildForm = Callable[["Context", Mapping[str, str]], Form]
"""Builds a form with these values filled in. See `Command.form`."""
WritesIf = Callable[["Context"], object]
"""Finds out whether a request will write. See `Command.writes_if`."""
Requires = Callable[["Context"], object]
"""Raises a refusal if a precondition does not hold. See `Command.requires`."""
ImproveRefusal = Callable[["Context", Refusal], Refusal]
"""Improves a refusal. See `Command.helps`."""
ExplainLength = Callable[["Context", int], Refusal]
"""Builds the refusal for a text with this many characters. See `Param.explain_length`."""


class Takes(StrEnum):
    """The type of a parameter, which decides which words of a typed line it takes."""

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


_NEW_INPUT_TYPES = frozenset({Takes.TEXT, Takes.LINE, Takes.MOMENT})
"""Types whose value is a new text or a date, and so does not name an existing thing."""


@dataclass(frozen=True, slots=True)
class Param:
    """One parameter of a command."""

    name: str
    """Its key in `ctx.values`, and the name of its input in a form."""
    takes: Takes
    label: str
    """The label of its input in a form."""
    optional: bool = False
    keyword: str = ""
    """The English keyword that people type before its value, such as “closes”.

    It is empty for a positional parameter.
    """
    hint: str = ""
    """The help text of its input in a form."""
    options: ListOptions | None = None
    """Lists the values that a form offers for it."""
    comes_from: str = ""
    """The command to suggest if `options` is empty.

    That command creates such a thing, or else lists such things. For a vote, it is `motion`.
    """
    is_time_optional: bool = False
    """Whether a date without a time of day is enough."""
    is_new_time: bool = False
    """Whether it is the new time of a planned event or deadline.

    The handler reads it with `read_new_time`.
    """
    is_deadline: bool = False
    """Whether it ends a vote or a poll, so that “10m” means minutes and never months."""
    allows_several: bool = False
    """Whether several of its options may be chosen."""
    key: bool = False
    """Whether it identifies the thing that the command changes.

    Once its value is known, a form carries it as a hidden field.
    """
    is_subject: bool = False
    """Whether it is the `Command.subject`, although it is not the first parameter."""
    can_name_by_day: bool = False
    """Whether people may type the thing's day instead of its number: “cancel call 25 March”."""
    precedes_text: bool = False
    """Whether it is a group whose name could also be the first word of the text that follows it."""
    is_common_word: bool = False
    """Whether its keyword could also be a word of a question or a title.

    Examples are “secret” in “Keep it secret” and “for” in “Fuel for Goma”. Such a word counts as a keyword
    only if it is clearly set apart, for example by a dash.
    """
    is_preposition: bool = False
    """Whether its keyword is only an ordinary word while it is inside an unquoted title.

    An example is “of” in “Future of training”.

    If that title follows a colon, all the command's keywords are ordinary words inside it.
    """
    is_topic_word: bool = False
    """Whether its keyword is only an ordinary word while it is inside a call's unquoted topic.

    An example is “place” in “Our meeting place”.

    A topic follows the call's link or the keyword “titled”.
    """
    takes_everybody: bool = False
    """Whether it is a group for which people may type “everybody”, which means the plenary."""
    is_rare: bool = False
    """Whether few people need it, so that a form collapses its input."""
    is_unlisted: bool = False
    """Whether the help leaves it out, because mainly buttons use it and its label would explain nothing."""
    typed_only: bool = False
    """Whether people can only give it in a typed command.

    A form has an input for it only if they have done so.
    """
    is_rich_text: bool = False
    """Whether the handler gets the text as Markdown, with its lines, lists, tables, links and files."""
    limit: int = MAX_TEXT_LENGTH
    """The maximum number of characters that a form accepts for this text.

    It may exceed the general limit, `MAX_VALUE_LENGTH`.
    """
    explain_length: ExplainLength | None = None
    """Builds the refusal for a text that is far longer than `limit`."""


@dataclass(frozen=True, slots=True)
class StoredValues:
    """The current state of the thing that a form edits. `Command.stored` returns it."""

    values: Mapping[str, str]
    """The stored values by parameter name, in the format that the form shows and sends."""
    by: str = ""
    """The name of the person who saved it last; empty if unknown."""
    at: datetime | None = None
    """When it was saved last; None if unknown."""
    is_draft: bool = False
    """Whether it is a draft that nobody has sent yet.

    In that case, submitting the form unchanged still has an effect.
    """


class Effect(StrEnum):
    """Whether a command writes to the database, and what happens if its request is retried."""

    READS = "it never writes, and answers from a snapshot"
    WRITES = "it runs once: a request that comes again gets the stored answer"
    REPEATS = "it writes, and a request that comes again may simply run again"
    CASTS = "like REPEATS, but it casts a ballot, so many people may send it at the same moment"


@dataclass(frozen=True)
class Command:
    """The declaration of one command.

    `Router.command` sets all fields, and the framework reads them. Unless the command `is_simple`, its
    `requires` or its handler must call `ctx.authorise`.
    """

    name: str
    """The unique English name, which buttons and forms carry.

    The registry finds the command by it and by its translations.
    """
    handler: Handler
    """The decorated function, which does the work and returns the reply.

    The runner calls it once the arguments are parsed and the preconditions hold.
    """
    actions: tuple[Action, ...]
    """The actions of the permission policy that the command may check.

    `ctx.authorise` accepts no others, and `is_open_to` reads them to decide whom to offer the command.
    """
    summary: str
    """A short description for the help. It is also the default for `title`."""
    example: str
    """A line that people could type.

    `format_example` fills its placeholders, for the help and for refusals.
    """
    params: tuple[Param, ...] = ()
    """Its parameters, with the positional ones in the order in which people type them.

    Parsing assigns words to them, and the default form has an input for each.
    """
    effect: Effect = Effect.WRITES
    """Whether it writes, and how a retry is handled.

    `execute` chooses a snapshot or a transaction by it, and the runner decides by it whether to store the
    reply.
    """
    writes_if: WritesIf | None = None
    """For a command that only sometimes writes.

    The runner calls it first, on a read-only snapshot. If the result is true, the handler runs in a
    transaction and finds that result in `ctx.writes_if_result`. Otherwise the handler runs on the snapshot.
    """
    requires: Requires | None = None
    """The precondition.

    It raises a refusal if the sender cannot do this to the command's `subject` now, whatever else they enter.
    It runs before the handler, and also before a form, a picker's option or a button is offered.
    """
    hidden: bool = False
    """Whether the help and the suggestions for a mistyped command leave it out."""
    is_offered: Callable[[Transaction], bool] = lambda _tx: True
    """Returns whether this community has a use for the command.

    If not, the runner refuses it, and neither the help nor the parser's guesses lead to it.
    """
    never_asks: bool = False
    """Whether it may notify many people without asking the sender first, as an update or a ballot may.

    A guess and `ctx.confirm` still ask.
    """
    takes_files: bool = False
    """Whether it keeps the files of its chat message.

    `execute` then registers them, and the handler attaches them; see `bot.files.attaching`.
    """
    admits_outsiders: bool = False
    """Whether it may name a private group that the sender is not in.

    The store hides that group's content from the handler, which must then neither need nor add any.
    """
    asks_platform: bool = False
    """Whether it needs to know if its channel is private, and who is in it; see `Request.channel`."""
    only_shows: bool = False
    """Whether it stores no more than a preview, a private link or a bookmark.

    The runner then runs a guess without confirmation, and does not count the reply as saved.
    """
    is_never_cut: bool = False
    """Whether `execute` splits a long reply in a chat into parts.

    Otherwise `execute` shows the reply's beginning with a link to a page. The flag applies only to a command
    that `reads`.
    """
    is_part_of_ballot: bool = False
    """Whether it leads a voter through a ballot or on to the next one, so that its reply replaces the ballot.

    The command handler reads it through `is_for_ballot`.
    """
    shows_numbered: bool = False
    """Whether it changes nothing if it gets no more than a number.

    The command can write otherwise, but `vote 12`, for example, only shows that vote. The parser may use such
    a command to answer a question; see `answers_questions`.
    """
    is_heading: Callable[[Context, str], bool] = lambda _ctx, _words: False
    """Returns whether the text before a colon is a choice and not free text, as in “on track: We met”.

    The parser calls it to decide whether a line is clearly this command.
    """
    helps: ImproveRefusal | None = None
    """Gets the refusal for somebody who may not use the command, and returns a more helpful one.

    `ctx.authorise` calls it.
    """
    title: str = ""
    """The title of its form and of its default proposal; by default the `summary`."""
    submit: str = ""
    """The label of the button that submits its form or accepts its default proposal.

    By default, the label is the `title`.
    """
    stored: ReadStored | None = None
    """For a command that edits something.

    It authorises the sender and reads the thing that the `key` parameters name, or returns None if the
    request creates a new one. The form begins with these values. When it is submitted, the command handler
    keeps untouched values as they are stored, and does not overwrite a newer edit.
    """
    form: BuildForm | None = None
    """Builds its form, usually with `build_form`, if that needs more than an input for each parameter.

    `open_form` calls it.
    """
    lists: str = ""
    """The name of a command that lists this one's subjects.

    If somebody types this one's name without arguments, that command runs instead: `vote` alone runs `votes`.
    """
    labels: tuple[str, ...] = ()
    """The labels of other commands' buttons that also lead to this command if people type them.

    `make texts` writes them to `bot/locales/labels.tsv`, which the parser reads.
    """

    def is_open_to(self, actor: Actor) -> bool:
        """Whether the actor may run it on at least some target."""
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
        """Whether it only reads and takes a free text, so that any words get an answer."""
        return self.reads and any(param.takes is Takes.TEXT for param in self.required_params)

    @property
    def casts_ballot(self) -> bool:
        return self.effect is Effect.CASTS

    @property
    def is_for_ballot(self) -> bool:
        """Whether it casts a ballot, or leads a voter through one."""
        return self.casts_ballot or self.is_part_of_ballot

    @property
    def takes_question(self) -> bool:
        """Whether it has a parameter called “question”, as a poll does."""
        return any(param.name == "question" for param in self.params)

    @cached_property
    def required_params(self) -> tuple[Param, ...]:
        return tuple(p for p in self.params if not p.optional)

    @cached_property
    def is_simple(self) -> bool:
        """Whether `authorise_command` can check the permission, so that the handler need not.

        The command must have one action, and that may depend only on the sender and on the group that they
        name.
        """
        action, *other_actions = self.actions
        if other_actions or depends_on_people(action):
            return False
        names_group = any(param.name == "group" for param in self.required_params)
        return names_group or not depends_on_group(action)

    @cached_property
    def subject(self) -> Param | None:
        """The parameter that the preconditions are about, such as a vote; None if there is none.

        By default it is the first parameter, unless that is a new text or a date.
        """
        for param in self.params:
            if param.is_subject:
                return param
        if not self.params:
            return None
        first = self.params[0]
        names_existing_thing = first.key or first.options or first.takes not in _NEW_INPUT_TYPES
        return first if names_existing_thing else None

    @cached_property
    def has_preconditions(self) -> bool:
        """Whether more than `is_open_to` can be checked without running the handler."""
        needs_right_in_group = self.is_simple and depends_on_group(self.actions[0])
        return needs_right_in_group or self.requires is not None

    @cached_property
    def positional(self) -> tuple[tuple[Param, Param | None], ...]:
        """The parameters without a keyword, each paired with the next one (None for the last).

        Parsing needs the next parameter to decide where a value ends.
        """
        params = [p for p in self.params if not p.keyword]
        return tuple(zip_longest(params, params[1:]))


class CommandFields(TypedDict, total=False):
    """The fields of `Command` that `Router.command` takes by keyword."""

    summary: Required[str]
    example: Required[str]
    params: tuple[Param, ...]
    effect: Effect
    writes_if: WritesIf | None
    requires: Requires | None
    hidden: bool
    is_offered: Callable[[Transaction], bool]
    never_asks: bool
    takes_files: bool
    admits_outsiders: bool
    asks_platform: bool
    only_shows: bool
    is_never_cut: bool
    is_part_of_ballot: bool
    shows_numbered: bool
    is_heading: Callable[[Context, str], bool]
    helps: ImproveRefusal | None
    title: str
    submit: str
    stored: ReadStored | None
    form: BuildForm | None
    lists: str
    labels: tuple[str, ...]

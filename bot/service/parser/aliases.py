"""Parses aliases: the command names that people know from other bots, such as “undo” or “standup”.

`bot/home/aliases.py` maps each alias to a command, and `_ALIAS_PARSERS` has those that need logic of their
own. An alias never changes anything at once. It shows something, opens a form or asks for confirmation.

A parser returns an `Intent` (a command with its arguments), a reply, or None. An intent that is not
`is_certain` must be confirmed. `line.is_addressed` means that the line follows `/wg` or a mention of Plenary,
and `ctx.last_question` describes Plenary's last private message.
"""

from collections.abc import Callable, Mapping
from datetime import timedelta
from functools import partial

from bot.args import Args
from bot.commands.command import Takes
from bot.domain.meetings.meetings import Attendance
from bot.domain.policy import Action
from bot.domain.schedules import split_schedule
from bot.domain.spelling import fold_text, read_number
from bot.facts.calls import list_call_group_ids
from bot.home.aliases import DESTINATIONS, Alias
from bot.home.cards.aliases import explain_standup, explain_undo, explain_vote_undo
from bot.home.cards.impossible import explain_impossible
from bot.home.grammar import NOUNS, Verb, list_usable_routes
from bot.reading.forms import read_as_form
from bot.reading.intents import Intent, ParseResult
from bot.reading.line import Line
from bot.service.parser.message import Message
from bot.service.parser.new_things import read_new_thing
from bot.service.parser.pairs import begins_with_bot_term, index_translations, slice_words
from bot.service.parser.sentences import read_as_sentence

UNDO_WINDOW = timedelta(hours=1)
"""“undo” only finds updates and polls that were posted within this time."""
_MAX_ALIAS_WORDS = 6
_MAX_GROUP_NAME_WORDS = 4


def read_alias(line: Line) -> ParseResult | None:
    """Parses a line that begins with an alias.

    Returns None for other lines, and if the words after the alias make the line a sentence.
    """
    ctx = line.ctx
    found = _find_alias(line)
    if found is None or ctx.request.is_edit or _is_shown_button_label(line):
        return None
    alias, rest = found
    destination = DESTINATIONS[alias]
    if rest.tokens and not (destination.takes_arguments and _is_typed_as_command(line)):
        return None
    if alias in _ALIAS_PARSERS:
        return _ALIAS_PARSERS[alias](rest, line)
    command = ctx.commands[destination.command]
    if rest.tokens:
        return read_new_thing(command, rest, line)
    return Intent(command.name, rest, is_certain=command.reads)


def _find_alias(line: Line) -> tuple[Alias, Args] | None:
    """Returns the longest alias with which the line begins, and the words after it."""
    # Maps the aliases' words in all languages, in lower case and without accents, to their `Alias`.
    aliases = index_translations("alias", tuple(Alias), line.fitter.registry)
    words = Args.from_text(line.text)
    if not words.tokens or words.is_quoted(0):
        return None
    for end in range(min(_MAX_ALIAS_WORDS, len(words.tokens)), 0, -1):
        if alias := aliases.get(fold_text(words.raw_text(range(end)))):
            return Alias(alias), slice_words(words, end)
    return None


def _is_shown_button_label(line: Line) -> bool:
    """Whether the line is the label of a button that Plenary has just shown, such as *Undo*."""
    labels = {fold_text(button.label) for button in line.ctx.last_question.buttons}
    return not line.is_addressed and fold_text(line.text) in labels


def _is_typed_as_command(line: Line) -> bool:
    """Whether the line follows `/wg`, or begins in lower case while no text is awaited.

    In a private chat, “Standup is cancelled today” is a sentence.
    """
    return line.is_addressed or (line.text[:1].islower() and not line.ctx.last_question.awaits_text)


def _read_members(rest: Args, line: Line) -> Intent | None:
    """“members” lists the people, and “members GROUP” shows that group in full. Otherwise returns None."""
    if not rest.tokens:
        return Intent("people", rest, is_certain=True)
    is_group = line.fitter.names[Takes.GROUP].count_name_words(rest.tokens) == len(rest.tokens)
    return Intent("show", Args.from_text(f"{rest.source} everything"), is_certain=True) if is_group else None


def _read_undo_vote(_: Args, line: Line) -> ParseResult:
    return explain_vote_undo(line.ctx) if line.ctx.is_allowed(Action.SEE) else Intent("votes", Args())


def _read_next_meeting(_: Args, line: Line) -> ParseResult:
    return read_as_sentence(Message("next meeting", line.fitter))


def _read_new_webhook(rest: Args, _: Line) -> Intent:
    return Intent("webhook", rest)


def _read_undo(_: Args, line: Line) -> ParseResult:
    """Proposes to withdraw the sender's latest update or poll, or explains “undo” if none is recent."""
    ctx = line.ctx
    since = ctx.now - UNDO_WINDOW
    updates = ctx.tx.updates.list_by_author(ctx.member.id, limit=1)
    polls = ctx.tx.quick_polls.list_by_asker(ctx.member.id, since)
    posts = [(update.posted_at, "withdraw", update.id) for update in updates if update.posted_at > since]
    typed_polls = (poll for poll in polls if poll.withdrawn_at is None and poll.schedule_id is None)
    posts += [(poll.opened_at, "deletepoll", poll.id) for poll in typed_polls]
    if not posts:
        return explain_undo(ctx)
    _posted_at, command, number = max(posts)  # the latest
    return Intent(command, Args.from_text(str(number)))


def _read_standup(rest: Args, line: Line) -> ParseResult:
    """Turns “standup …” into an update request, in which Plenary asks a group's members for their news.

    A schedule such as “every Monday”, or “stop”, is proposed for confirmation. Any other words open the form,
    because they need not be the question to ask.
    """
    command = line.ctx.commands[DESTINATIONS[Alias.STANDUP].command]
    if not command.is_open_to(line.ctx.actor):
        return explain_standup(line.ctx, rest.source)
    group_word_count = line.fitter.names[Takes.GROUP].count_name_words(rest.tokens)
    values = {"group": rest.raw_text(range(group_word_count))} if group_word_count else {}
    text = slice_words(rest, group_word_count).source
    if split_schedule(text, line.vocabulary) or line.ctx.is_word_for("schedule", "stop", text):
        return Intent(command.name, Args.from_names({**values, "text": text}))
    line_above_form = line.text if text else ""
    return read_as_form(command.name, values, line_above_form)


def _read_checkin(rest: Args, line: Line) -> ParseResult | None:
    """Parses “checkin”, which can mean an update request (as “standup” does) or attendance at a meeting.

    It is an update request if the sender may make one, and either gives a schedule or has no call or meeting
    coming. Otherwise it is attendance, if it is alone or followed by a way to attend. Any other line returns
    None.
    """
    ctx = line.ctx
    if ctx.commands[DESTINATIONS[Alias.STANDUP].command].is_open_to(ctx.actor):
        group_word_count = line.fitter.names[Takes.GROUP].count_name_words(rest.tokens)
        has_schedule = split_schedule(slice_words(rest, group_word_count).source, line.vocabulary) is not None
        calls = ctx.tx.calls.list_upcoming(list_call_group_ids(ctx.tx, ctx.member))
        if has_schedule or not (calls or ctx.tx.meetings.current_or_next()):
            return _read_standup(rest, line)
    is_attendance = not rest.tokens or ctx.find_choice("attendance", Attendance, rest.source)
    return Intent("attend", rest) if is_attendance else None


def _read_new_group(rest: Args, line: Line) -> ParseResult | None:
    """Opens the form for a new group. Returns None unless the words after “create” are a name.

    “create Gardening” names a group, but “create a reminder” and “create poll” do not.
    """
    if not rest.tokens or len(rest.tokens) > _MAX_GROUP_NAME_WORDS:
        return None
    is_quoted = rest.is_quoted(0)
    if not is_quoted and not _may_be_group_name(rest, line):
        return None
    # A route names a command for “group new”. The list is empty if the sender may use none of them.
    routes = list_usable_routes(line.ctx, NOUNS["group"][Verb.NEW])
    if not routes:
        return explain_impossible("propose", line.text, line.ctx)
    name = rest.tokens[0] if is_quoted else rest.source
    return read_as_form(routes[0].command, {"name": name}, line.text)


def _may_be_group_name(rest: Args, line: Line) -> bool:
    """Whether unquoted words may be a name, rather than a sentence or one of Plenary's own terms."""
    first = rest.tokens[0]
    # An ordinary word is one from Plenary's vocabulary or example sentences, and so is no name.
    if first.islower() and (line.vocabulary.is_ordinary_word(fold_text(first)) or len(rest.tokens) > 2):
        return False
    return not (line.has_quotes or begins_with_bot_term(rest, line.fitter.registry))


def _read_token_or_webhook_action(step: str, rest: Args, _: Line) -> Intent:
    """Applies `step`, such as “stop token”, to the token or webhook with the typed number.

    Without a number it shows the list, which has a button for each.
    """
    number = read_number(rest.source)
    if not number:
        return Intent("tools", Args())
    return Intent("tools", Args.from_text(f"{step} {number}"))


_ALIAS_PARSERS: Mapping[Alias, Callable[[Args, Line], ParseResult | None]] = {
    Alias.UNDO: _read_undo,
    Alias.MEMBERS: _read_members,
    Alias.STANDUP: _read_standup,
    Alias.CHECKIN: _read_checkin,
    Alias.UNDO_VOTE: _read_undo_vote,
    Alias.NEXT_MEETING: _read_next_meeting,
    Alias.CREATE: _read_new_group,
    Alias.DELETE_TOKEN: partial(_read_token_or_webhook_action, "stop token"),
    Alias.ADD_WEBHOOK: _read_new_webhook,
    Alias.DELETE_WEBHOOK: partial(_read_token_or_webhook_action, "stop webhook"),
    Alias.TEST_WEBHOOK: partial(_read_token_or_webhook_action, "try webhook"),
}
"""Each parser gets the words after its alias. The other aliases lead straight to their command."""

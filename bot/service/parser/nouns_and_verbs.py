"""Turns `NOUN VERB …`, such as “poll close 3”, into a command.

Such a line never changes anything at once. It shows something, opens a form, or asks for confirmation. The
result is a reply or an `Intent`: a command with its arguments, which must be confirmed unless it
`is_certain`.

- A `Pair` is the noun and the verb, with the words after them as `rest`.
- A *thing* is what the command acts on, such as one poll. A *picker* is the menu for it in the command's
  form.
- The table `NOUNS` maps each pair to a `Route`, which names the command. A route may have fallbacks with
  other commands. Its `subject_options` lists its things if the command does not, and its `suffix` is a word
  that the command needs after the thing.
- `line.attempt` is the line parsed as an ordinary command. `line.is_addressed` means that the line follows
  `/wg` or a mention of Plenary.
"""

import re
from collections.abc import Sequence
from dataclasses import replace

from bot.args import Args, split_command
from bot.commands.command import Takes
from bot.commands.context import Context
from bot.commands.preconditions import predict_refusal
from bot.domain.policy import Action
from bot.domain.spelling import fold_text, read_number
from bot.domain.typed_words import split_normalised
from bot.home.cards.help import render_noun_help
from bot.home.grammar import NOUNS, Route, Verb, list_subject_options, list_usable_routes
from bot.reading import wishes
from bot.reading.forms import FLAG_PREFIX
from bot.reading.intents import Intent, ParseResult
from bot.reading.line import Line
from bot.requests import Reply
from bot.service.parser.new_things import read_new_thing, read_whole_update
from bot.service.parser.pairs import Pair, count_naming_words, find_pair, find_verb
from bot.views import Style

_MAX_QUOTE_LENGTH = 90
_LEADING_MENTION = re.compile(r"^(?:[a-z]+ )?<?@")
"""A mention at the beginning, perhaps after one word: “@Ana”, “member <@U12>”."""


def read_noun_and_verb(line: Line) -> ParseResult | None:
    """Returns None if the line has no noun and verb, or is a sentence that merely begins with them."""
    pair = find_pair(line)
    if pair is None or line.ctx.request.is_edit:
        return _read_verb_without_noun(line)
    if pair.verb is Verb.HELP and not pair.is_noun_first and (command_help := _read_verb_without_noun(line)):
        return command_help  # “cancel call help” asks about the command `cancel call`
    if _is_already_command(pair, line) or _is_prose(pair, line):
        return None
    may_be_update = line.attempt is not None and line.attempt.command.name == "update"
    if may_be_update and not _names_only_a_thing(pair, line):
        return read_whole_update(pair, line)
    return _follow_route(pair, line) or _explain_unrecognised_words(pair, line)


def _read_verb_without_noun(line: Line) -> Intent | None:
    """Parses a verb without a noun: `list` lists the groups, and `join --help` shows a command's help."""
    registry = line.fitter.registry
    verb = find_verb(line.text.strip(), registry)
    if verb is Verb.LIST:
        return Intent("groups", Args(), is_certain=True)
    if verb is Verb.HELP and not line.text.strip().isalpha() and line.is_addressed:  # “--help”, “?”
        return Intent("help", Args(), is_certain=True)
    command, args = registry.resolve(*split_command(line.text))
    if command is None or args.follows_colon or args.source == "?":
        return None
    is_searched = command.searches and args.source.isalpha()  # “find help”
    if is_searched or find_verb(args.source, registry) is not Verb.HELP:
        return None
    return _read_as_help(command.name)


def _is_already_command(pair: Pair, line: Line) -> bool:
    """Whether the line is a command even without this grammar."""
    is_verb_first = not pair.is_noun_first
    if is_verb_first and pair.noun == "poll" and pair.verb is Verb.NEW and pair.rest.follows_colon:
        return True  # “new poll: Lunch?”
    if is_verb_first and pair.noun != "poll" and wishes.read_introduced_text(line):
        return True  # a few opening words, and then a text for other people
    attempt = line.attempt
    if attempt is None:
        return False
    if attempt.command.name == "meeting" and attempt.values.keys() & {"date", "drop"}:
        # The keywords “date” and “drop” move or cancel an existing meeting. In “meeting new … date …”, the
        # verb may be part of that meeting's name.
        meeting_param = attempt.command.params[0]
        has_meeting = meeting_param in attempt.given_params and meeting_param not in attempt.invalid_params
        return has_meeting and line.ctx.is_allowed(Action.ADMINISTER)
    _, after_first_word = split_command(line.text)
    has_long_name = attempt.args.source != after_first_word.source  # several words: “cancel call”
    shows_group = attempt.command.name == "show" and attempt.fits  # a group may be called “Action Plan”
    return (is_verb_first and has_long_name) or (shows_group and bool(pair.rest.tokens))


def _is_prose(pair: Pair, line: Line) -> bool:
    """Whether “new” begins an ordinary sentence: “New group members arrive on Monday”."""
    is_lower_case = pair.rest.source[:1].islower() and not (pair.rest.follows_colon or line.has_quotes)
    return pair.verb is Verb.NEW and is_lower_case and not (pair.is_noun_first or line.is_addressed)


def _names_only_a_thing(pair: Pair, line: Line) -> bool:
    """Whether only a number or a group follows the verb, and perhaps a clearly separate text.

    A colon, quotation marks or a capital letter separate such a text. A flag such as `--all` is no text
    either, except after “new”.
    """
    rest = pair.rest
    if rest.follows_colon or not rest.tokens:
        return True
    if pair.verb is not Verb.NEW and FLAG_PREFIX.match(rest.source):
        return True
    name_word_count = count_naming_words(rest, line)
    has_capital_after_name = name_word_count > 0 and rest.text_from(name_word_count)[:1].isupper()
    if has_capital_after_name and pair.verb in (Verb.NEW, Verb.EDIT):
        return True  # “update edit 7 The course has moved”
    return all(map(rest.is_quoted, range(name_word_count, len(rest.tokens))))


def _follow_route(pair: Pair, line: Line) -> ParseResult | None:
    """Returns the pair's command for the thing that the line names, or a picker if several things fit.

    Returns None if the words after the pair fit no command.
    """
    first_route = NOUNS[pair.noun].get(pair.verb)
    if first_route is None:  # this noun has no such verb
        is_short = len(pair.rest.tokens) < 2 and "?" not in pair.rest.source
        is_command = pair.is_noun_first or line.is_addressed
        return _read_as_help(pair.noun) if is_short and is_command else None
    # If the sender may use no route, the first one is taken, so that its refusal says who may use it.
    routes = list_usable_routes(line.ctx, first_route) or [first_route]
    if pair.noun == "group" and pair.verb is Verb.NEW and _LEADING_MENTION.search(pair.rest.source):
        return None  # “group add @Ana” adds no group
    if pair.verb is Verb.NEW and not routes[0].subject_options:
        return read_new_thing(line.ctx.commands[routes[0].command], pair.rest, line)
    return _read_existing_thing(routes, pair, line)


def _read_existing_thing(routes: Sequence[Route], pair: Pair, line: Line) -> ParseResult | None:
    """Takes the first route among whose things is the one that the line names.

    If no route has that thing, the words go to the first route's command as they are.
    """
    word_count = len(pair.rest.tokens)
    name_word_count = count_naming_words(pair.rest, line) or word_count
    name = Args.from_text(pair.rest.raw_text(range(name_word_count)).rstrip(",:"))
    extra_text = pair.rest.raw_text(range(name_word_count, word_count))
    if extra_text[:1].islower() and not pair.is_noun_first:  # a sentence: “cancel vote 1 because …”
        return None
    for route in routes:
        matching_values = _list_matching_things(route, name, line.ctx)
        if len(matching_values) == 1:
            return _build_route_intent(route, pair, f"{matching_values[0]} {extra_text}", line)
        if matching_values and not extra_text:
            return _offer_choice(route, pair, line)
    if pair.rest.tokens:
        return _build_route_intent(routes[0], pair, pair.rest.source, line)
    return _offer_choice(routes[0], pair, line)


def _list_matching_things(route: Route, rest: Args, ctx: Context) -> list[str]:
    """Returns the values of the things that have this number, or these words in their label.

    Without any words, all things match. If several match, those that the command would refuse are left out.
    """
    command = ctx.commands[route.command]
    trial_ctx = replace(ctx, command=command)
    things = list_subject_options(route, trial_ctx, is_named=bool(rest.tokens))
    number = read_number(rest.tokens[0]) if rest.tokens else 0
    if number:
        return [value for value, _ in things if value == str(number)]
    if "?" in rest.source and not rest.is_quoted(0):  # “vote end the lease?” may be a new question
        # Only the whole label counts then. It begins with the number: “3: End the lease?”.
        return [value for value, label in things if fold_text(label) == fold_text(f"{value}: {rest.source}")]
    words = set(split_normalised(rest.source))
    matches = [value for value, label in things if words.issubset(split_normalised(label))]
    if len(matches) < 2:
        return matches
    return [value for value in matches if not predict_refusal(trial_ctx, {command.params[0].name: value})]


def _build_route_intent(route: Route, pair: Pair, text: str, line: Line) -> Intent | None:
    """Returns the route's command with `text` as its arguments, or None if the text does not fit it."""
    command = line.ctx.commands[route.command]
    args = Args.from_text(f"{text} {route.suffix}".strip(), line.text)
    attempt = line.fitter.fit(command, args)
    only_shows = pair.verb in (Verb.LIST, Verb.SHOW)
    expected_value_count = 2 if route.suffix else 1  # the thing, and the suffix
    may_change_thing = len(attempt.given_params) > expected_value_count and not command.reads
    # The thing is always the command's first parameter.
    lacks_thing = bool(text) and attempt.given_params[:1] != command.params[:1]
    if not attempt.fits or lacks_thing or (only_shows and may_change_thing):
        return None
    # A `key` parameter only says which thing is meant, and is no input of the form.
    opens_form = any(param not in attempt.given_params and not param.key for param in command.required_params)
    return Intent(command.name, args, is_certain=only_shows or opens_form)


def _offer_choice(route: Route, pair: Pair, line: Line) -> ParseResult | None:
    """Opens the command's picker. If it has none, shows the noun's list, which has the numbers."""
    command = line.ctx.commands[route.command]
    if not (command.required_params or route.subject_options):
        return _build_route_intent(route, pair, text="", line=line)
    thing_param = command.params[0]
    has_picker = thing_param.options is not None or thing_param.takes is Takes.GROUP
    if not has_picker:
        return _follow_route(replace(pair, verb=Verb.LIST, rest=Args()), line)
    # A suffix that is a keyword, and so would follow the thing, is passed to the form by its parameter's
    # name.
    flags = {
        param.name: param.keyword
        for param in command.params
        if route.suffix and param.keyword == route.suffix
    }
    args = Args.from_names(flags) if flags else Args(line=line.text)
    return Intent(command.name, args, is_certain=command.reads)


def _explain_unrecognised_words(pair: Pair, line: Line) -> ParseResult | None:
    """Returns the noun's help, with a notice that the words after the pair were not recognised.

    A line that may be a sentence, or the question for a new poll or vote, is not refused like this.
    """
    if not pair.is_noun_first:
        return None
    has_question_mark = "?" in pair.rest.source
    if pair.noun == "poll" and has_question_mark:  # “poll close the shop? Yes, No”
        _, after_noun = split_command(line.text)
        return read_new_thing(line.ctx.commands["poll"], after_noun, line)
    if (pair.noun == "vote" and has_question_mark) or not line.is_addressed:
        return None
    l10n = line.ctx.l10n
    excerpt = l10n.excerpt(pair.rest.source, _MAX_QUOTE_LENGTH)
    notice = l10n.text("“{words}” was not recognised.", Style.NOTICE, words=excerpt)
    card = render_noun_help(line.ctx, pair.noun)
    return Reply(l10n.card(card.title, notice, *card.body), refused=True)


def _read_as_help(topic: str) -> Intent:
    return Intent("help", Args.from_button(topic), is_certain=True)

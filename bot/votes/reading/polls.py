"""Parses a line such as `poll "Happy?" "Yes" "No" anonymous`, and decides whether it needs a preview.

A *setting* is a bare word such as “anonymous” or “limit 2”. Outside quotation marks it could also be part of
the question, as in “secret Santa”, so a doubtful line opens the poll's form.

The command `poll` asks in the current channel, and `askgroup` asks a group. In their values, "options" has
one option per line.

An `Intent` is a command with its arguments. A poll is posted at once if its intent `is_certain`, and
otherwise gets a preview. In `Args`, each of the `tokens` is a word or a quoted passage without its marks.
"""

import re
from collections.abc import Mapping
from dataclasses import replace
from typing import NamedTuple

from bot.args import Args
from bot.commands.context import Context
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.spelling import fold_text
from bot.domain.text_limits import MAX_OPTIONS_LENGTH
from bot.domain.typed_words import split_normalised
from bot.reading.commands import read_command
from bot.reading.forms import FLAG_PREFIX, list_unknown_flags, read_as_form
from bot.reading.intents import Intent, ParseResult
from bot.reading.line import Line
from bot.reading.wishes import read_introduced_text
from bot.votes.poll_wording import is_unmistakable, split_question
from bot.votes.reading.poll_schedules import extract_schedule

POLL_SETTINGS = ("anonymous", "several", "limit", "places")
"""Parameters of `poll`. The translation catalogues have their words, under “poll setting”."""
_NUMBER_SETTINGS = ("limit", "places")
_DELIMITED_WORD = re.compile(r"[(\[–—-][^?]*|[^?]*[)\]:]")
"""A word in brackets, after a dash or before a colon."""
_SETTING_PUNCTUATION = "()[]{}*_,;.:!?¿"


class _TypedPoll(NamedTuple):
    """The parts of a typed poll."""

    values: dict[str, str]
    """The values of the poll's parameters, from the words that are neither settings nor unknown flags."""
    options: list[str]
    quoted: set[str]
    """The passages in quotation marks."""
    settings: dict[str, str]
    """For each setting, the value for its parameter: “--anonymous”, or a number. "" if it is unclear.

    The values of a schedule count as settings too.
    """
    setting_indexes: set[int]
    has_unknown_flags: bool
    has_leftover_words: bool


def preview_doubtful_poll(meaning: ParseResult, line: Line) -> ParseResult:
    """Makes a new poll need confirmation, unless its line can mean nothing else.

    Other meanings pass through.
    """
    if not isinstance(meaning, Intent) or meaning.command not in ("poll", "askgroup"):
        return meaning
    # Nothing is in doubt if the sender has just confirmed the poll, or if it comes from a button or a form.
    if not meaning.is_certain or meaning.ends_proposal or meaning.args.pressed:
        return meaning
    is_from_form = bool(meaning.args.fields)
    if is_from_form or OPEN_FORM_FIELD in meaning.args.named:
        return meaning
    values, _ = line.fitter.assign_words(line.ctx.commands[meaning.command], meaning.args)
    if "question" not in values:
        return meaning
    if options := values.get("options"):
        is_clear = _list_quoted(line).issuperset([values["question"], *options.splitlines()])
    else:
        # This accepts a yes-or-no question, “A or B?”, and a question with a list of short options.
        is_clear = is_unmistakable(line.ctx, values["question"]) and not _may_cut_option(values, line)
    return replace(meaning, is_certain=is_clear and not _may_question_begin_with_group(meaning, values, line))


def _may_cut_option(values: Mapping[str, str], line: Line) -> bool:
    """Whether the deadline may be the end of the last option: “Bar? close early, open until 23:00”.

    It is not if it follows the question mark, or the word “closes”.
    """
    if "closes" not in values or values["question"].endswith("?"):
        return False
    typed_words = split_normalised(line.ctx.request.args.line)  # `line` has “closes” in place of “until”
    return line.ctx.list_spellings("keyword", "closes").isdisjoint(typed_words)


def _may_question_begin_with_group(intent: Intent, values: Mapping[str, str], line: Line) -> bool:
    """Whether the group's name may be the question's first word: “poll training needs?”."""
    group = values.get("group", "")
    question = values["question"]
    if intent.command != "poll" or not group or question in _list_quoted(line):
        return False
    return group[0].isupper() or question[0].islower()


def _list_quoted(line: Line) -> set[str]:
    """Returns the passages in matched quotation marks.

    `Args` only removes matched marks from a token. A token that still equals what was typed therefore has an
    unmatched mark, and is left out.
    """
    args = Args.from_text(line.text)
    quoted_indexes = (index for index in range(len(args.tokens)) if args.is_quoted(index))
    return {
        args.tokens[index] for index in quoted_indexes if args.tokens[index] != args.raw_token(index).strip()
    }


def read_poll_line(line: Line) -> Intent | None:
    """Calls `read_poll` if the line begins with the command, or with a few opening words: “new poll: …”."""
    attempt = line.attempt or read_command(line)
    is_poll = attempt is not None and attempt.command.name == "poll"
    if attempt and attempt.fits and not is_poll:
        return None
    text_intent = None if is_poll and line.has_quotes else read_introduced_text(line)
    if text_intent and text_intent.command == "poll":
        _, text = line.split_off_text()
        group = text_intent.args.named.get("group", "")
        return read_poll(Args.from_text(f"{group} {text}".strip()), line)
    return read_poll(attempt.args, line) if attempt and is_poll else None


def read_poll(args: Args, line: Line) -> Intent | None:
    """Returns the poll with its settings, or its form if a word is doubtful.

    Returns None if the line has no setting and nothing doubtful, so that the usual parser handles it.
    """
    if len(args.source) > MAX_OPTIONS_LENGTH:
        return None
    schedule, args = extract_schedule(args, line)
    poll = _split_poll(args, line)
    poll.settings.update(schedule)
    # The poll counts as quoted if one of its options is in quotation marks. Without options, its question
    # must be.
    if poll.quoted.isdisjoint(poll.options or [poll.values.get("question")]):
        return _read_unquoted_poll(poll, args, line)
    return _read_quoted_poll(poll, args, line)


def _split_poll(args: Args, line: Line) -> _TypedPoll:
    """Takes out the settings and unknown flags, and assigns the other words to the poll's parameters."""
    command = line.ctx.commands["poll"]
    settings, setting_indexes = _find_settings(args, line)
    flag_indexes = set(list_unknown_flags(command, args, line.fitter.registry.keywords)) - setting_indexes
    removed_indexes = setting_indexes | flag_indexes
    kept_indexes = (index for index in range(len(args.tokens)) if index not in removed_indexes)
    rest = args.select(kept_indexes, passages={})
    values, leftover_words = line.fitter.assign_words(command, rest)
    return _TypedPoll(
        values=values,
        options=values.get("options", "").splitlines(),
        quoted={word for index, word in enumerate(rest.tokens) if rest.is_quoted(index)},
        settings=settings,
        setting_indexes=setting_indexes,
        has_unknown_flags=bool(flag_indexes),
        has_leftover_words=bool(leftover_words),
    )


def _read_unquoted_poll(poll: _TypedPoll, args: Args, line: Line) -> Intent | None:
    """Opens the form if there is a setting or an unknown flag, otherwise returns None.

    A setting's word also stays in the question or options, unless punctuation sets it apart.
    """
    if not (poll.settings or poll.has_unknown_flags):
        return None
    are_delimited = _are_settings_delimited(args, poll.setting_indexes, poll.settings)
    values_with_all_words = _assign_all_words(args, line)  # “secret Santa” may be no setting
    values = poll.values if are_delimited and not poll.has_unknown_flags else values_with_all_words
    return _open_form(values | poll.settings, line)


def _read_quoted_poll(poll: _TypedPoll, args: Args, line: Line) -> Intent | None:
    """Returns the poll if every word is clear. Otherwise opens the form, with the doubtful part corrected."""
    values = poll.values | poll.settings
    quoted_options = [option for option in poll.options if option in poll.quoted]
    if _lacks_question(poll.values, poll.quoted):
        question, *options = quoted_options
        return _open_form(values | {"question": question, "options": "\n".join(options)}, line)
    if _is_in_question(args, poll.setting_indexes, poll.values, poll.quoted):
        whole_question = _assign_all_words(args, line).get("question", "")
        return _open_form(values | {"question": whole_question}, line)
    has_unquoted_option = len(quoted_options) < len(poll.options)
    has_unclear_setting = not all(poll.settings.values())
    if has_unquoted_option or has_unclear_setting or poll.has_unknown_flags or poll.has_leftover_words:
        return _open_form(values | {"options": "\n".join(quoted_options)}, line)
    return Intent("poll", Args.from_names(values), is_certain=True) if poll.settings else None


def _assign_all_words(args: Args, line: Line) -> dict[str, str]:
    """Returns the poll's values if no word is taken out as a setting."""
    values, _ = line.fitter.assign_words(line.ctx.commands["poll"], args)
    return values


def _find_settings(args: Args, line: Line) -> tuple[dict[str, str], set[int]]:
    """Returns the settings outside quotation marks, and the indexes of their words.

    A setting's value is "" if it needs the form, such as a limit without its number.
    """
    settings = {}
    setting_indexes = set()
    for index, word in enumerate(args.tokens):
        # A flag that Plenary knows, such as “--anonymous”, is left to the usual parser.
        is_declared_flag = word.startswith("--") and fold_text(word) in line.fitter.registry.keywords
        if args.is_quoted(index) or is_declared_flag:
            continue
        bare_word = FLAG_PREFIX.sub("", word).strip(_SETTING_PUNCTUATION)
        typed_name, _, value = bare_word.replace(":", "=").partition("=")  # “limit=2”, “limit:2”
        name = _find_setting_name(typed_name, line.ctx)
        if name is None:
            continue
        if name not in _NUMBER_SETTINGS:
            setting_indexes.add(index)
            settings[name] = "" if value else f"--{name}"  # “anonymous=no” needs the form
            continue
        is_last = index + 1 == len(args.tokens)
        next_word = "" if is_last else args.tokens[index + 1].strip(_SETTING_PUNCTUATION)
        if not value and next_word.isdecimal() and not args.is_quoted(index + 1):  # “limit 2”
            value = next_word
            setting_indexes.add(index + 1)
        if value or name != "places":  # “Which places do we visit?” has no setting
            setting_indexes.add(index)
            settings[name] = value
    return settings, setting_indexes


def _are_settings_delimited(args: Args, setting_indexes: set[int], settings: Mapping[str, str]) -> bool:
    """Whether punctuation separates each setting from the question and options.

    A final “limit 2” needs none.
    """
    last = len(args.tokens) - 1
    if args.tokens[last] in map(settings.get, _NUMBER_SETTINGS):
        setting_indexes = setting_indexes - {last - 1, last}
    return all(_DELIMITED_WORD.fullmatch(args.tokens[index]) for index in setting_indexes)


def _find_setting_name(word: str, ctx: Context) -> str | None:
    """Returns the setting that a word means, or None.

    English always counts, because people who know other poll bots type the English words in every language.
    """
    localizers = map(ctx.localizers, ("en", *ctx.tx.community.languages))
    spellings = ((name, l10n.names("poll setting", name)) for l10n in localizers for name in POLL_SETTINGS)
    return next((name for name, words in spellings if fold_text(word) in map(fold_text, words)), None)


def _lacks_question(values: Mapping[str, str], quoted: set[str]) -> bool:
    """Whether an unknown word was taken for the question: `poll quick "Lunch?" "Pizza" "Curry"`."""
    question = values.get("question", "")
    if question in quoted or question.endswith("?"):
        return False
    first_option, _, _ = values["options"].partition("\n")
    return first_option.endswith("?") or (question.islower() and " " not in question)


def _is_in_question(
    args: Args, setting_indexes: set[int], values: Mapping[str, str], quoted: set[str]
) -> bool:
    """Whether a setting's word may belong to an unquoted question: `poll Secret Santa? "Yes" "No"`."""
    first_quoted = next(index for index in range(len(args.tokens)) if args.is_quoted(index))
    early_settings = [args.tokens[index] for index in setting_indexes if index < first_quoted]
    if not early_settings:
        return False
    return any("?" in word for word in early_settings) or values.get("question") not in quoted


def _open_form(values: dict[str, str], line: Line) -> Intent:
    if not values.get("options"):
        question, options = split_question(line.ctx, values.get("question", ""))
        values = values | {"question": question, "options": "\n".join(options)}
    needs_group = line.ctx.request.conversation.personal  # nobody else could answer here
    command = "askgroup" if needs_group else "poll"
    return read_as_form(command, values, typed=line.ctx.request.args.line)

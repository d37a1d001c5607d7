"""Parses a line such as `poll "Happy?" "Yes" "No" anonymous`, and decides whether it needs a preview.

A *setting* is a bare word such as “anonymous” or “limit 2”. Outside quotation marks it could also be part of
the question, as in “secret Santa”, so a doubtful line opens the poll's form.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace

from bot.commands.context import Context
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.spelling import fold_text
from bot.domain.text_limits import MAX_OPTIONS_LENGTH
from bot.reading.commands import read_command
from bot.reading.forms import FLAG_PREFIX, list_unknown_flags, read_as_form
from bot.reading.intents import Intent, ParseResult
from bot.reading.line import Line
from bot.reading.wishes import read_introduced_text
from bot.requests import Args
from bot.votes.poll_wording import is_unmistakable, split_question

POLL_SETTINGS = ("anonymous", "several", "limit")
"""Parameters of `poll`. The translation catalogues have their words, under “poll setting”."""
_DELIMITED_WORD = re.compile(r"[(\[–—-][^?]*|[^?]*[)\]:]")
"""A word in brackets, after a dash or before a colon."""
_SETTING_PUNCTUATION = "()[]{}*_,;.:!?¿"


def preview_doubtful_poll(meaning: ParseResult, line: Line) -> ParseResult:
    """Makes a new poll need confirmation, unless its line can mean nothing else.

    Other meanings pass through.
    """
    if not isinstance(meaning, Intent) or meaning.command not in ("poll", "askgroup"):
        return meaning
    if not meaning.is_certain or meaning.ends_proposal or meaning.args.pressed:
        return meaning
    if meaning.args.fields or OPEN_FORM_FIELD in meaning.args.named:
        return meaning
    values, _ = line.fitter.assign_words(line.ctx.commands[meaning.command], meaning.args)
    if "question" not in values:
        return meaning
    if options := values.get("options"):
        is_clear = _list_quoted(line).issuperset([values["question"], *options.splitlines()])
    else:
        is_clear = is_unmistakable(line.ctx, values["question"])
    return replace(meaning, is_certain=is_clear)


def _list_quoted(line: Line) -> set[str]:
    """Returns the passages in matched quotation marks.

    A token keeps a mark that is not matched, so it equals what was typed and is left out.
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
        return read_poll(Args.from_text(f"{text_intent.args.named.get('group', '')} {text}".strip()), line)
    return read_poll(attempt.args, line) if attempt and is_poll else None


def read_poll(args: Args, line: Line) -> Intent | None:
    """Returns the poll with its settings, or its form if a word is doubtful.

    Returns None if the line has no setting and nothing doubtful, so that the usual parser handles it.
    """
    if len(args.source) > MAX_OPTIONS_LENGTH:
        return None
    command = line.ctx.commands["poll"]
    settings, setting_indexes = _find_settings(args, line)
    flags = set(list_unknown_flags(command, args, line.fitter.registry.keywords)) - setting_indexes
    rest = args.select(
        (index for index in range(len(args.tokens)) if index not in setting_indexes and index not in flags),
        {},
    )
    values, leftover = line.fitter.assign_words(command, rest)

    quoted = {word for index, word in enumerate(rest.tokens) if rest.is_quoted(index)}
    options = values.get("options", "").splitlines()
    # No option is quoted. If there are no options, the question is not quoted.
    if quoted.isdisjoint(options or [values.get("question")]):
        if not (settings or flags):
            return None
        is_set_off = not flags and _are_settings_delimited(args, setting_indexes, settings)
        values_with_settings, _ = line.fitter.assign_words(command, args)  # “secret Santa” may be no setting
        return _open_form((values if is_set_off else values_with_settings) | settings, line)

    unquoted_options = [option for option in options if option not in quoted]
    is_doubtful = unquoted_options or flags or leftover or not all(settings.values())
    if _lacks_question(values, quoted):
        question, *options = (option for option in options if option in quoted)
        return _open_form(values | settings | {"question": question, "options": "\n".join(options)}, line)
    if _is_in_question(args, setting_indexes, values, quoted):
        question = line.fitter.assign_words(command, args)[0].get("question", "")
        return _open_form(values | settings | {"question": question}, line)
    if is_doubtful:
        quoted_options = "\n".join(option for option in options if option in quoted)
        return _open_form(values | settings | {"options": quoted_options}, line)
    return Intent("poll", Args.from_names(values | settings), is_certain=True) if settings else None


def _find_settings(args: Args, line: Line) -> tuple[dict[str, str], set[int]]:
    """Returns the settings outside quotation marks, and the indexes of their words.

    A setting's value is "" if it needs the form, such as a limit without its number.
    """
    settings = {}
    setting_indexes = set()
    for index, word in enumerate(args.tokens):
        is_declared_flag = word.startswith("--") and fold_text(word) in line.fitter.registry.keywords
        bare, _, number = (
            FLAG_PREFIX.sub("", word).strip(_SETTING_PUNCTUATION).replace(":", "=").partition("=")
        )
        name = None if args.is_quoted(index) or is_declared_flag else _find_setting_name(bare, line.ctx)
        if name is None:
            continue
        setting_indexes.add(index)
        if name != "limit":
            settings[name] = "" if number else f"--{name}"  # “anonymous=no” needs the form
            continue
        following = "".join(args.tokens[index + 1 : index + 2]).strip(_SETTING_PUNCTUATION)
        if not number and following.isdecimal() and not args.is_quoted(index + 1):
            number = following
            setting_indexes.add(index + 1)
        settings[name] = number
    return settings, setting_indexes


def _are_settings_delimited(args: Args, setting_indexes: set[int], settings: Mapping[str, str]) -> bool:
    """Whether punctuation separates each setting from the question and options.

    A final “limit 2” needs none.
    """
    last = len(args.tokens) - 1
    if settings.get("limit") == args.tokens[last]:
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
    first_option = values["options"].partition("\n")[0]
    return first_option.endswith("?") or (question.islower() and " " not in question)


def _is_in_question(
    args: Args, setting_indexes: set[int], values: Mapping[str, str], quoted: set[str]
) -> bool:
    """Whether a setting's word may belong to an unquoted question: `poll Secret Santa? "Yes" "No"`."""
    first_quoted = next(index for index in range(len(args.tokens)) if args.is_quoted(index))
    before = [index for index in setting_indexes if index < first_quoted]
    is_asked = any("?" in args.tokens[index] for index in before)
    return is_asked or (bool(before) and values.get("question") not in quoted)


def _open_form(values: dict[str, str], line: Line) -> Intent:
    if not values.get("options"):
        question, options = split_question(line.ctx, values.get("question", ""))
        values = values | {"question": question, "options": "\n".join(options)}
    needs_group = line.ctx.request.conversation.personal  # nobody else could answer here
    return read_as_form("askgroup" if needs_group else "poll", values, line.ctx.request.args.line)

"""Reads a line such as `poll "Happy?" "Yes" "No" anonymous`: its settings, and whether it needs a preview."""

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

SETTINGS = ("anonymous", "several", "limit")
"""Parameters of `poll`. The catalogues have their words, under “poll setting”."""
_SET_OFF = re.compile(r"[(\[–—-][^?]*|[^?]*[)\]:]")
"""A word in brackets, after a dash or before a colon."""
_AROUND_SETTING = "()[]{}*_,;.:!?¿"


def preview_doubtful_poll(meaning: ParseResult, line: Line) -> ParseResult:
    """Turns a new poll into a proposal, unless its line can mean nothing else."""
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
    """The passages in matched quotation marks. A word keeps a mark that is not matched."""
    args = Args.from_text(line.text)
    marked = (at for at in range(len(args.tokens)) if args.is_quoted(at))
    return {args.tokens[at] for at in marked if args.tokens[at] != args.raw_token(at).strip()}


def read_poll_line(line: Line) -> Intent | None:
    """`read_poll` for a line that begins with the command, or with a few opening words: “new poll: …”."""
    attempt = line.attempt or read_command(line)
    is_poll = attempt is not None and attempt.command.name == "poll"
    if attempt and attempt.fits and not is_poll:
        return None
    opened = None if is_poll and line.has_quotes else read_introduced_text(line)
    if opened and opened.command == "poll":
        _, text = line.split_off_text()
        return read_poll(Args.from_text(f"{opened.args.named.get('group', '')} {text}".strip()), line)
    return read_poll(attempt.args, line) if attempt and is_poll else None


def read_poll(args: Args, line: Line) -> Intent | None:
    """The poll with its settings, or its form if a word is doubtful. None if the line has neither."""
    if len(args.source) > MAX_OPTIONS_LENGTH:
        return None
    command = line.ctx.commands["poll"]
    settings, places = _find_settings(args, line)
    flags = set(list_unknown_flags(command, args, line.fitter.registry.keywords)) - places
    rest = args.select((at for at in range(len(args.tokens)) if at not in places and at not in flags), {})
    values, leftover = line.fitter.assign_words(command, rest)

    quoted = {word for at, word in enumerate(rest.tokens) if rest.is_quoted(at)}
    options = values.get("options", "").splitlines()
    if quoted.isdisjoint(options or [values.get("question")]):
        if not (settings or flags):
            return None
        is_set_off = not flags and _are_set_off(args, places, settings)
        whole, _ = line.fitter.assign_words(command, args)  # “secret Santa” may be no setting
        return _open_form((values if is_set_off else whole) | settings, line)

    strays = [option for option in options if option not in quoted]
    is_doubtful = strays or flags or leftover or not all(settings.values())
    if _lacks_question(values, quoted):
        question, *options = (option for option in options if option in quoted)
        return _open_form(values | settings | {"question": question, "options": "\n".join(options)}, line)
    if _is_in_question(args, places, values, quoted):
        question = line.fitter.assign_words(command, args)[0].get("question", "")
        return _open_form(values | settings | {"question": question}, line)
    if is_doubtful:
        kept = "\n".join(option for option in options if option in quoted)
        return _open_form(values | settings | {"options": kept}, line)
    return Intent("poll", Args.from_names(values | settings), is_certain=True) if settings else None


def _find_settings(args: Args, line: Line) -> tuple[dict[str, str], set[int]]:
    """The settings outside quotation marks, and the places of their words. A limit may lack its number."""
    settings = {}
    places = set()
    for at, word in enumerate(args.tokens):
        is_declared_flag = word.startswith("--") and fold_text(word) in line.fitter.registry.keywords
        bare, _, number = FLAG_PREFIX.sub("", word).strip(_AROUND_SETTING).replace(":", "=").partition("=")
        name = None if args.is_quoted(at) or is_declared_flag else _name_setting(bare, line.ctx)
        if name is None:
            continue
        places.add(at)
        if name != "limit":
            settings[name] = "" if number else f"--{name}"  # “anonymous=no” needs the form
            continue
        following = "".join(args.tokens[at + 1 : at + 2]).strip(_AROUND_SETTING)
        if not number and following.isdecimal() and not args.is_quoted(at + 1):
            number = following
            places.add(at + 1)
        settings[name] = number
    return settings, places


def _are_set_off(args: Args, places: set[int], settings: Mapping[str, str]) -> bool:
    """Whether the settings' words are no part of the question or an option. A final “limit 2” is none."""
    last = len(args.tokens) - 1
    if settings.get("limit") == args.tokens[last]:
        places = places - {last - 1, last}
    return all(_SET_OFF.fullmatch(args.tokens[at]) for at in places)


def _name_setting(word: str, ctx: Context) -> str | None:
    """People who know other poll bots type the English words in every language."""
    localizers = map(ctx.localizers, ("en", *ctx.tx.community.languages))
    spelled = ((name, l10n.names("poll setting", name)) for l10n in localizers for name in SETTINGS)
    return next((name for name, words in spelled if fold_text(word) in map(fold_text, words)), None)


def _lacks_question(values: Mapping[str, str], quoted: set[str]) -> bool:
    """Whether an unknown word has taken the question's place: `poll quick "Lunch?" "Pizza" "Curry"`."""
    question = values.get("question", "")
    if question in quoted or question.endswith("?"):
        return False
    first_option = values["options"].partition("\n")[0]
    return first_option.endswith("?") or (question.islower() and " " not in question)


def _is_in_question(args: Args, places: set[int], values: Mapping[str, str], quoted: set[str]) -> bool:
    """Whether a setting's word may belong to an unquoted question: `poll Secret Santa? "Yes" "No"`."""
    first_quoted = next(at for at in range(len(args.tokens)) if args.is_quoted(at))
    before = [at for at in places if at < first_quoted]
    is_asked = any("?" in args.tokens[at] for at in before)
    return is_asked or (bool(before) and values.get("question") not in quoted)


def _open_form(values: dict[str, str], line: Line) -> Intent:
    if not values.get("options"):
        question, options = split_question(line.ctx, values.get("question", ""))
        values = values | {"question": question, "options": "\n".join(options)}
    needs_group = line.ctx.request.conversation.personal  # nobody else could answer here
    return read_as_form("askgroup" if needs_group else "poll", values, line.ctx.request.args.line)

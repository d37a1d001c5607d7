"""Quotes a text that Plenary has not stored back to its writer, so that they need not type it again.

A refusal, for example, ends with “You wrote: …”, unless it already shows the text or carries it in a button
or an input. Secrets are never quoted: a ballot's choice, a code or a token.

A *free* parameter accepts any words, and one that `is_rich_text` keeps its formatting as Markdown. Where the
texts are depends on how they were sent:

- `args.line` is a typed line, and `ctx.raw_values` has its text for each parameter.
- `args.fields` has the values of a submitted form. `request.form` is set if that form was in a chat.
- `args.named` has the values of a parsed sentence, or of a button if `request.clicked_at` is set.
- `args.by_name` is whichever of the last two is set.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import fields, is_dataclass, replace

from bot.commands.command import Command, Param, Takes
from bot.commands.context import Context
from bot.commands.fitting import FREE_TEXT_TYPES
from bot.commands.proposals import AGREEMENT_FIELD, LEFT_OUT_FIELD
from bot.commands.rich_text import convert_to_markdown
from bot.domain.markdown_writing import escape_plain_text
from bot.domain.spelling import spell_out_markup
from bot.domain.text_limits import truncate_refused_line, truncate_refused_text
from bot.domain.titled_links import spell_out_links
from bot.phrases import Localizer
from bot.requests import Reply, Request
from bot.service.handler.special_cases import SECRET_PARAMS, may_be_ballot
from bot.sources import OpenedLink
from bot.views import Card, Prose, Text

_MIN_SENTENCE_WORDS = 4
_MIN_TEXT_WORDS = 2
_WORD = re.compile(r"[^\W_]+")
_SECRET = re.compile(r"\b(?:plenary_|whsec_)\S+|\b(?=[\d–—-]*[A-Z])[A-Z\d]{4,5}(?:[-–—][A-Z\d]{4,5})+\b")
"""Matches a token ("plenary_…", "whsec_…"), or a code or receipt in groups such as "AB12-CD34"."""


def quote_unsaved_values(ctx: Context, reply: Reply) -> Reply:
    """Adds the texts of the typed line or the form to the reply of a command that has stored nothing."""
    request = ctx.request
    is_only_looking = isinstance(request.source, OpenedLink) or (ctx.command.reads and not request.form)
    if is_only_looking:
        return reply
    if request.is_guess and reply.refused:  # `present` quotes the whole line instead, with `quote_request`
        return reply
    reply_with_values = _quote_values(ctx, reply)
    line = truncate_refused_line(request.args.line)
    if not (reply.refused and line) or _may_have_secret(line, reply, ctx.command, ctx.l10n):
        return reply_with_values
    # The values may be a wrong reading of a typed line, so a refusal gives back all of it.
    is_long = isinstance(reply.view, Card) and _find_quotable_line(request, reply, ctx.command, ctx.l10n)
    if is_long or reply_with_values != reply:
        return quote_texts(reply, [_convert_line(ctx, line)], ctx.l10n)
    return reply


def _convert_line(ctx: Context, line: str) -> str:
    """Returns the line as Markdown, with its formatting if the command's text would have kept that."""
    has_rich_text = any(param.is_rich_text for param in ctx.command.params)
    return convert_to_markdown(ctx, line) if has_rich_text else _plain_to_markdown(line)


def _quote_values(ctx: Context, reply: Reply) -> Reply:
    # The sender would have got a form with their texts filled in, but got a refusal's card instead.
    is_refused_before_form = ctx.needs_form and reply.refused and isinstance(reply.view, Card)
    if is_refused_before_form:
        reply = quote_texts(reply, _list_form_texts(ctx), ctx.l10n)
    return quote_texts(reply, _list_sent_texts(ctx, is_refused=reply.refused), ctx.l10n)


def _list_sent_texts(ctx: Context, *, is_refused: bool) -> Iterable[str]:
    """Returns the texts that the sender would lose, which depend on how they have sent the request."""
    request = ctx.request
    args = request.args
    is_parsed_sentence = bool(args.named) and request.clicked_at is None
    if args.line or is_parsed_sentence:
        return _list_typed_texts(ctx)
    is_confirmation = AGREEMENT_FIELD in args.by_name
    if is_confirmation and is_refused:  # the button of the question has carried the texts
        return list_quotable_texts(ctx.command, args.by_name)
    is_chat_form = bool(request.form)
    is_lost_on_page = not ctx.in_chat and not is_refused  # a page shows its refused form again
    if is_chat_form or is_lost_on_page:
        return list_quotable_texts(ctx.command, args.fields)
    return ()


def quote_request(reply: Reply, request: Request, command: Command | None, l10n: Localizer) -> Reply:
    """Adds the whole typed line, or the texts of the form, to the reply.

    It is for requests whose words were not reliably assigned to a command's parameters, such as a wrong
    guess.
    """
    if request.form:
        return quote_texts(reply, list_quotable_texts(command, request.args.by_name), l10n)
    line = _find_quotable_line(request, reply, command, l10n)
    return quote_texts(reply, [_plain_to_markdown(line)], l10n) if line else reply


def attach_unsaved_texts(reply: Reply, request: Request, command: Command | None, l10n: Localizer) -> Reply:
    """Keeps the sender's line or form in `unsaved_texts`, in case the reply cannot be rendered."""
    if reply.is_saved:
        return reply
    texts = [*_select_texts(command, request.args.by_name).values()]
    if line := _find_quotable_line(request, reply, command, l10n):
        texts.append(line)
    return replace(reply, unsaved_texts=tuple(map(_make_readable, texts)))


def _find_quotable_line(request: Request, reply: Reply, command: Command | None, l10n: Localizer) -> str:
    """Returns the typed line; "" if it is too short to be worth showing, or may contain a secret."""
    line = truncate_refused_line(request.args.line)
    takes_text = command is not None and any(map(_is_free_text, command.params))
    # The line includes the command's name, so it needs one word more than a text alone.
    has_text = takes_text and (_count_words(line) > _MIN_TEXT_WORDS or "://" in line)
    is_sentence = len(line.split()) >= _MIN_SENTENCE_WORDS
    if not (has_text or is_sentence) or _may_have_secret(line, reply, command, l10n):
        return ""
    return line


def list_quotable_texts(command: Command | None, values: Mapping[str, str]) -> Iterator[str]:
    """Yields each value that is worth quoting, as Markdown."""
    markdown_names = {param.name for param in command.params if param.is_rich_text} if command else set()
    for name, text in _select_texts(command, values).items():
        yield text if name in markdown_names else _plain_to_markdown(text)


def _select_texts(command: Command | None, values: Mapping[str, str]) -> dict[str, str]:
    """Returns the values that have several words or a link, and are neither a choice nor a code.

    Long ones are truncated.
    """
    params = {param.name: param for param in command.params} if command else {}
    texts = {}
    for name, full_value in values.items():
        value = truncate_refused_text(full_value)
        param = params.get(name)
        is_picked = bool(param and param.options and param.takes not in FREE_TEXT_TYPES)
        # In a ballot, every value except the voter's reason counts as a choice.
        is_choice = is_picked or (_is_ballot(command) and not name.startswith("reason"))
        is_link = bool(param and param.is_rich_text) and "://" in value
        is_text = _count_words(value) >= _MIN_TEXT_WORDS or is_link
        # `LEFT_OUT_FIELD` is a hidden field that Plenary has written itself.
        if is_text and not is_choice and name not in (*SECRET_PARAMS, LEFT_OUT_FIELD):
            texts[name] = value
    return texts


def quote_texts(reply: Reply, texts: Iterable[str], l10n: Localizer) -> Reply:
    """Adds each of these Markdown texts that the reply lacks, unless other people can read the reply."""
    quotes = [l10n.prose(_SECRET.sub("…", text)) for text in texts]
    if not quotes or reply.public or reply.posted:
        return reply
    view = reply.view
    # A text counts as present if each of its words is somewhere in the view.
    view_words = set(_list_words(view))
    missing_quotes = [quote for quote in quotes if not view_words.issuperset(_list_words(quote.lines))]
    if not missing_quotes:
        return reply
    notes: tuple[Text | Prose, ...] = (l10n.text("You wrote:"), *missing_quotes)
    if isinstance(view, Card):
        return replace(reply, view=view.add_notes(*notes))
    return replace(reply, view=replace(view, intro=(*view.intro, *notes)))


def _count_words(text: str) -> int:
    """Counts the words that contain a letter, so numbers do not count."""
    return sum(any(map(str.isalpha, word)) for word in text.split())


def _list_typed_texts(ctx: Context) -> Iterator[str]:
    """Yields the free texts of a typed command, and the words that fit no parameter."""
    free_params = [param for param in ctx.command.params if _is_free_text(param)]
    values = {param.name: ctx.raw_values.get(param.name, "") for param in free_params}
    unassigned_text = ctx.leftover_text
    if free_params and not ctx.raw_values:  # it was refused before its words were assigned to parameters
        unassigned_text = ctx.request.args.source  # the line without the command's name
    return list_quotable_texts(ctx.command, {"": unassigned_text, **values})


def _list_form_texts(ctx: Context) -> Iterator[str]:
    """Yields the texts and links with which a form would have opened, however short they are."""
    if _is_ballot(ctx.command):
        return
    for param in ctx.command.params:
        is_written = _is_free_text(param) or param.takes is Takes.LINK
        if not is_written or param.key:  # a key only says which thing the command changes
            continue
        if text := truncate_refused_text(ctx.raw_values.get(param.name, "")):
            yield text if param.is_rich_text else _plain_to_markdown(text)
    if ctx.leftover_text:
        yield _plain_to_markdown(truncate_refused_text(ctx.leftover_text))


def _may_have_secret(line: str, reply: Reply, command: Command | None, l10n: Localizer) -> bool:
    """Whether a line may have a ballot's choice or a code."""
    if command:
        return _is_ballot(command) or any(param.name in SECRET_PARAMS for param in command.params)
    return may_be_ballot(line, reply, l10n)


def _is_free_text(param: Param) -> bool:
    return param.takes in FREE_TEXT_TYPES and param.name not in SECRET_PARAMS


def _is_ballot(command: Command | None) -> bool:
    return command is not None and command.is_for_ballot


def _plain_to_markdown(text: str) -> str:
    return escape_plain_text(_make_readable(text))


def _make_readable(text: str) -> str:
    """Writes out links and mentions, and masks secrets."""
    return spell_out_markup(spell_out_links(_SECRET.sub("…", text)))


def _list_words(part: object) -> Iterator[str]:
    """Yields the words in a view or in a part of it, including those that its buttons and inputs send."""
    if isinstance(part, str):
        yield from _WORD.findall(part)
    elif isinstance(part, tuple):
        for inner in part:
            yield from _list_words(inner)
    elif is_dataclass(part):
        yield from _list_words(tuple(getattr(part, field.name) for field in fields(part)))

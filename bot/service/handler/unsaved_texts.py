"""Shows writers a text that Plenary has not stored, unless the answer already shows or carries it."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import fields, is_dataclass, replace

from bot.commands.command import Command, Param, Takes
from bot.commands.context import Context
from bot.commands.fitting import FREE_TEXT_TYPES
from bot.commands.proposals import AGREEMENT_FIELD, LEFT_OUT_FIELD
from bot.domain.prose import quote_plain
from bot.domain.spelling import replace_ids
from bot.domain.text_limits import cut_line, cut_text
from bot.domain.titled_links import spell_out_links
from bot.phrases import Localizer
from bot.requests import Reply, Request
from bot.service.handler.special_cases import SECRET_PARAMS, may_be_ballot
from bot.views import Card, Prose, Text

_SHORTEST_SENTENCE = 4
_SHORTEST_TEXT = 2
_WORD = re.compile(r"[^\W_]+")
_SECRET = re.compile(r"\b(?:plenary_|whsec_)\S+|\b(?=[\d–—-]*[A-Z])[A-Z\d]{4,5}(?:[-–—][A-Z\d]{4,5})+\b")
"""A token, a code or a receipt."""


def quote_values(ctx: Context, reply: Reply) -> Reply:
    """The answer of a command that has stored nothing, with the texts of its line or form."""
    request = ctx.request
    command = ctx.command
    is_only_looking = request.is_link or (command.reads and not request.form)
    if is_only_looking or (request.is_guess and reply.refused):  # see `quote_request`
        return reply
    if ctx.needs_form and reply.refused and isinstance(reply.view, Card):
        reply = quote_texts(reply, _list_form_texts(ctx), ctx.l10n)
    if request.args.line or (request.args.named and request.clicked_at is None):
        return quote_texts(reply, _list_typed_texts(ctx), ctx.l10n)
    if (
        reply.refused and AGREEMENT_FIELD in request.args.by_name
    ):  # the button of a question carries its texts
        return quote_texts(reply, list_texts(command, request.args.by_name), ctx.l10n)
    if request.form or not (ctx.in_chat or reply.refused):  # a page shows its refused form again
        return quote_texts(reply, list_texts(command, request.args.fields), ctx.l10n)
    return reply


def quote_request(reply: Reply, request: Request, command: Command | None, l10n: Localizer) -> Reply:
    """The answer with a whole line or form, because no command has said which of its words are a text."""
    if request.form:
        return quote_texts(reply, list_texts(command, request.args.by_name), l10n)
    line = _find_line(request, reply, command, l10n)
    return quote_texts(reply, [_write_plain(line)], l10n) if line else reply


def attach_unsaved_texts(reply: Reply, request: Request, command: Command | None, l10n: Localizer) -> Reply:
    """Adds the sender's line or form as plain text, for `build_fallback`."""
    if reply.is_saved:
        return reply
    texts = [*_select_texts(command, request.args.by_name).values()]
    if line := _find_line(request, reply, command, l10n):
        texts.append(line)
    return replace(reply, unsaved_texts=tuple(map(_make_readable, texts)))


def _find_line(request: Request, reply: Reply, command: Command | None, l10n: Localizer) -> str:
    """The typed line; "" if it is too short to be worth showing, or may contain a secret."""
    line = cut_line(request.args.line)
    takes_text = command is not None and any(map(_is_free, command.params))
    has_text = takes_text and (_count_words(line) > _SHORTEST_TEXT or "://" in line)
    is_sentence = len(line.split()) >= _SHORTEST_SENTENCE
    if not (has_text or is_sentence) or _may_have_secret(line, reply, command, l10n):
        return ""
    return line


def list_texts(command: Command | None, values: Mapping[str, str]) -> Iterator[str]:
    """The Markdown of each value that is a text."""
    shaped = {param.name for param in command.params if param.is_rich_text} if command else set()
    for name, text in _select_texts(command, values).items():
        yield text if name in shaped else _write_plain(text)


def _select_texts(command: Command | None, values: Mapping[str, str]) -> dict[str, str]:
    """The values that have several words or a link, and are neither a choice nor a code, cut if long."""
    params = {param.name: param for param in command.params} if command else {}
    texts = {}
    for name, whole in values.items():
        value = cut_text(whole)
        param = params.get(name)
        is_picked = bool(param and param.options and param.takes not in FREE_TEXT_TYPES)
        is_choice = is_picked or (_is_ballot(command) and not name.startswith("reason"))
        is_link = bool(param and param.is_rich_text) and "://" in value
        is_text = _count_words(value) >= _SHORTEST_TEXT or is_link
        if is_text and not is_choice and name not in (*SECRET_PARAMS, LEFT_OUT_FIELD):
            texts[name] = value
    return texts


def quote_texts(reply: Reply, texts: Iterable[str], l10n: Localizer) -> Reply:
    """The reply with each of these Markdown texts that it lacks, if only their writer reads it."""
    quotes = [l10n.prose(_SECRET.sub("…", text)) for text in texts]
    if not quotes or reply.public or reply.posted:
        return reply
    view = reply.view
    kept = set(_list_words(view))
    lost = [quote for quote in quotes if not kept.issuperset(_list_words(quote.lines))]
    if not lost:
        return reply
    notes: tuple[Text | Prose, ...] = (l10n.text("You wrote:"), *lost)
    if isinstance(view, Card):
        return replace(reply, view=view.add_notes(*notes))
    return replace(reply, view=replace(view, intro=(*view.intro, *notes)))


def _count_words(text: str) -> int:
    """Numbers do not count."""
    return sum(any(map(str.isalpha, word)) for word in text.split())


def _list_typed_texts(ctx: Context) -> Iterator[str]:
    """The free texts of a typed command, and the words for which it has no place."""
    free = [param for param in ctx.command.params if _is_free(param)]
    values = {param.name: ctx.raw_values.get(param.name, "") for param in free}
    if free and not ctx.raw_values:  # it was refused before its words got their places
        values[""] = ctx.request.args.source
    return list_texts(ctx.command, {"": ctx.leftover_text, **values})


def _list_form_texts(ctx: Context) -> Iterator[str]:
    """The texts and links with which a form would have opened, however short they are."""
    if _is_ballot(ctx.command):
        return
    for param in ctx.command.params:
        is_written = _is_free(param) or param.takes is Takes.LINK
        if is_written and not param.key and (text := cut_text(ctx.raw_values.get(param.name, ""))):
            yield text if param.is_rich_text else _write_plain(text)
    if ctx.leftover_text:
        yield _write_plain(cut_text(ctx.leftover_text))


def _may_have_secret(line: str, reply: Reply, command: Command | None, l10n: Localizer) -> bool:
    """Whether a line may have a ballot's choice or a code."""
    if command:
        return _is_ballot(command) or any(param.name in SECRET_PARAMS for param in command.params)
    return may_be_ballot(line, reply, l10n)


def _is_free(param: Param) -> bool:
    return param.takes in FREE_TEXT_TYPES and param.name not in SECRET_PARAMS


def _is_ballot(command: Command | None) -> bool:
    return command is not None and command.is_for_ballot


def _write_plain(text: str) -> str:
    return quote_plain(_make_readable(text))


def _make_readable(text: str) -> str:
    """Writes out links and mentions, and masks secrets."""
    return replace_ids(spell_out_links(_SECRET.sub("…", text)))


def _list_words(part: object) -> Iterator[str]:
    """The words in a view or in a part of it, including those that its buttons and inputs send."""
    if isinstance(part, str):
        yield from _WORD.findall(part)
    elif isinstance(part, tuple):
        for inner in part:
            yield from _list_words(inner)
    elif is_dataclass(part):
        yield from _list_words(tuple(getattr(part, field.name) for field in fields(part)))

"""Replies with a command's form, if an argument is missing, was not understood or was refused."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.context import Context
from bot.commands.forms import open_form
from bot.commands.left_out import add_left_out_notes
from bot.commands.proposals import CONFIRMATION_FIELDS, OPEN_FORM_FIELD, SENTENCE_FIELD
from bot.commands.seen_values import SEEN_DIGESTS_FIELD
from bot.commands.values import replace_mentions, resolve_values
from bot.domain.prose import LONGEST_SHAPE
from bot.domain.refusal import NotAllowed, Refusal
from bot.files.attaching import carry_files
from bot.requests import Args, Reply
from bot.service.handler.error_replies import list_offers
from bot.service.handler.special_cases import describe_vote
from bot.views import Element, Form, Style, join_facts, join_sentences

LONGEST_QUOTE = 90
"""Characters of the words that were not understood."""


def show_form(ctx: Context, words: Mapping[str, str], leftover: str) -> Reply:
    intro = describe_vote(ctx, words)
    if leftover:
        excerpt = ctx.l10n.excerpt(leftover, LONGEST_QUOTE)
        notice = ctx.l10n.text("“{words}” was not recognised.", Style.NOTICE, words=excerpt)
        intro = (notice, *intro)
    return complete_reply(ctx, Reply(_open_form(ctx, words, intro), refused=bool(leftover)))


def complete_reply(ctx: Context, reply: Reply) -> Reply:
    """Carries the sender's text and its formatting into a form, and names attachments that were ignored."""
    line = ctx.request.written.line if ctx.request.written else ""
    if line and isinstance(reply.view, Form):
        words = dict(ctx.raw_values)
        if any(param.is_rich_text and words.get(param.name, "") not in line for param in ctx.command.params):
            only_opens = {OPEN_FORM_FIELD: "yes"} if reply.refused or ctx.request.is_guess else {}
            reply = replace(reply, opens=(ctx.command.name, *Args.from_names(words | only_opens).to_button()))
    said = ctx.request.args.named.get(SENTENCE_FIELD)
    if said and isinstance(reply.view, Form):
        quoted = ctx.l10n.paragraph(replace_mentions(ctx, said), style=Style.MUTED)
        reply = replace(reply, view=replace(reply.view, intro=(quoted, *reply.view.intro)))
    return add_left_out_notes(ctx, carry_files(ctx, reply))


def _open_form(ctx: Context, words: Mapping[str, str], intro: tuple[Element, ...]) -> Form:
    resolve_keys(ctx, words)
    emptied = {name: "" for name, text in ctx.request.args.fields.items() if not text}
    form = open_form(ctx, {**emptied, **words} if SEEN_DIGESTS_FIELD in ctx.request.args.fields else words)
    return replace(form, intro=(*intro, *form.intro))


def show_refused_form(ctx: Context, refusal: Refusal) -> Reply | None:
    """The submitted form again, with the reason and everything that was typed; None if it is of no use.

    A page shows its own form again, which may differ from the command's.
    """
    is_submitted = bool(ctx.request.form and ctx.request.args.fields)
    if not (is_submitted and ctx.in_chat) or ctx.command.is_for_ballot or isinstance(refusal, NotAllowed):
        return None
    form = _rebuild_form(ctx)
    if form is None:
        return None
    l10n = ctx.l10n
    remedy = l10n.phrase(refusal.remedy) if refusal.remedy else ()
    choices = join_facts(*((label,) for label in refusal.choices))
    reason = join_sentences(l10n.phrase(refusal.phrase), remedy, choices)
    offers = tuple(button for button in list_offers(refusal, l10n) if button.command != form.command)
    form = replace(
        form,
        intro=(l10n.paragraph(*reason, style=Style.NOTICE), *form.intro),
        folded=tuple(name for name in form.folded if name != refusal.about),
        others=(*form.others, *offers),
    )
    words = [span for span in reason if isinstance(span, str)]
    error = "".join(words) if len(words) == len(reason) and not offers else ""
    return Reply(form, refused=True, about=refusal.about, error=error)


def _rebuild_form(ctx: Context) -> Form | None:
    """The command's form with the submitted values; None if another form was sent, or its thing is gone."""
    # A yes was given to these values, and not to the corrected ones.
    sent = {name: text for name, text in ctx.request.args.fields.items() if name not in CONFIRMATION_FIELDS}
    if OPEN_FORM_FIELD in sent:
        return None
    ctx.raw_values = sent
    try:
        require_any_right(ctx)
        form = _open_form(ctx, sent, ())
    except Refusal:
        return None
    known = {field.name for field in form.inputs} | dict(form.args).keys()
    hidden = {name: text for name, text in sent.items() if name not in known and text}
    params = {param.name for param in ctx.command.params}
    hides_input = any(name in params or len(text.split()) > 1 for name, text in hidden.items())
    if hides_input or form.command != ctx.command.name or not form.inputs:
        return None
    return replace(form, args=(*form.args, *hidden.items()))


def ask_to_shorten(ctx: Context, words: Mapping[str, str], too_long: Refusal) -> Reply:
    """The form again with everything in it, because an answer in a chat may take its place."""
    fields = ctx.request.args.fields
    if not (ctx.in_chat and fields) or len(words[too_long.about]) > LONGEST_SHAPE:
        raise too_long
    require_any_right(ctx)
    notice = ctx.l10n.paragraph(*ctx.l10n.phrase(too_long.phrase), style=Style.NOTICE)
    form = _open_form(ctx, words, (notice,))
    asked_for = {field.name for field in form.inputs}
    hidden = tuple(pair for pair in fields.items() if pair[0] not in asked_for)
    return carry_files(ctx, Reply(replace(form, args=hidden)))


def require_any_right(ctx: Context) -> None:
    """Refuses if the sender may never use this command, whatever they would enter in its form."""
    if not ctx.command.is_open_to(ctx.actor):
        ctx.authorise(ctx.command.actions[0])


def resolve_keys(ctx: Context, words: Mapping[str, str]) -> None:
    """Looks up which thing the command changes, before its other values are complete."""
    keys = {param.name for param in ctx.command.params if param.key}
    ctx.values = resolve_values(ctx, {name: text for name, text in words.items() if name in keys})

"""Replies with a command's form if an argument is missing, was not understood or was refused.

In this file, `words` maps the name of each parameter to the text that the sender gave for it. These texts
become the form's initial values.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.context import Context
from bot.commands.forms import open_form
from bot.commands.left_out import add_left_out_notes
from bot.commands.proposals import CONFIRMATION_FIELDS, OPEN_FORM_FIELD, SENTENCE_FIELD
from bot.commands.seen_values import SEEN_DIGESTS_FIELD
from bot.commands.values import replace_mentions, resolve_values
from bot.domain.prose import MAX_RICH_TEXT_LENGTH
from bot.domain.refusal import NotAllowed, Refusal
from bot.files.attaching import carry_files
from bot.requests import Args, Reply
from bot.service.handler.error_replies import list_refusal_buttons
from bot.service.handler.special_cases import render_vote_intro
from bot.views import Element, Form, Style, join_facts, join_sentences

MAX_QUOTE_LENGTH = 90
"""How many characters of the unrecognised words the form quotes."""


def show_form(ctx: Context, words: Mapping[str, str], leftover: str) -> Reply:
    """Returns the command's form. `leftover` has the typed words that fit no parameter, if any."""
    intro = render_vote_intro(ctx, words)
    if leftover:
        excerpt = ctx.l10n.excerpt(leftover, MAX_QUOTE_LENGTH)
        notice = ctx.l10n.text("“{words}” was not recognised.", Style.NOTICE, words=excerpt)
        intro = (notice, *intro)
    return carry_input_into_reply(ctx, Reply(_open_form(ctx, words, intro), refused=bool(leftover)))


def carry_input_into_reply(ctx: Context, reply: Reply) -> Reply:
    """Carries the sender's text and its formatting into a form, and names attachments that were ignored."""
    line = ctx.request.written.line if ctx.request.written else ""
    if line and isinstance(reply.view, Form):
        words = dict(ctx.raw_values)
        # A typed message cannot open a form, so the sender gets a button that does (`opens`). If a text has
        # formatting that the plain line lacks, that button must carry the values themselves.
        if any(param.is_rich_text and words.get(param.name, "") not in line for param in ctx.command.params):
            open_flag = {OPEN_FORM_FIELD: "yes"} if reply.refused or ctx.request.is_guess else {}
            reply = replace(reply, opens=(ctx.command.name, *Args.from_names(words | open_flag).to_button()))
    sentence = ctx.request.args.named.get(SENTENCE_FIELD)
    if sentence and isinstance(reply.view, Form):
        quote = ctx.l10n.paragraph(replace_mentions(ctx, sentence), style=Style.MUTED)
        reply = replace(reply, view=replace(reply.view, intro=(quote, *reply.view.intro)))
    return add_left_out_notes(ctx, carry_files(ctx, reply))


def _open_form(ctx: Context, words: Mapping[str, str], intro: tuple[Element, ...]) -> Form:
    resolve_keys(ctx, words)
    # In a form that edits something (it has `SEEN_DIGESTS_FIELD`), an input that the sender has cleared stays
    # empty.
    emptied = {name: "" for name, text in ctx.request.args.fields.items() if not text}
    form = open_form(ctx, {**emptied, **words} if SEEN_DIGESTS_FIELD in ctx.request.args.fields else words)
    return replace(form, intro=(*intro, *form.intro))


def show_refused_form(ctx: Context, refusal: Refusal) -> Reply | None:
    """Returns the submitted form again, with the refusal's reason and everything that was typed.

    Returns None if the form is of no use, for example because the sender lacks the right. It also returns
    None on the web: a page shows its own form again, which may differ from the command's.
    """
    is_submitted = bool(ctx.request.form and ctx.request.args.fields)
    if not (is_submitted and ctx.in_chat) or ctx.command.is_for_ballot or isinstance(refusal, NotAllowed):
        return None
    form = _rebuild_form(ctx)
    if form is None:
        return None
    l10n = ctx.l10n
    remedy = l10n.phrase(refusal.remedy) if refusal.remedy else ()
    choices = join_facts(*((label,) for label in refusal.choice_labels))
    reason = join_sentences(l10n.phrase(refusal.phrase), remedy, choices)
    buttons = tuple(
        button for button in list_refusal_buttons(refusal, l10n) if button.command != form.command
    )
    form = replace(
        form,
        intro=(l10n.paragraph(*reason, style=Style.NOTICE), *form.intro),
        folded=tuple(name for name in form.folded if name != refusal.about),
        others=(*form.others, *buttons),
    )
    plain_spans = [span for span in reason if isinstance(span, str)]
    # The reason can also appear next to its input, but only if it is plain text without buttons.
    error = "".join(plain_spans) if len(plain_spans) == len(reason) and not buttons else ""
    return Reply(form, refused=True, about=refusal.about, error=error)


def _rebuild_form(ctx: Context) -> Form | None:
    """Returns the command's form with the submitted values.

    Returns None if a different form was submitted, or if the thing that it changes no longer exists.
    """
    # Drop the confirmation: it applied to these values, and not to the ones that will correct them.
    submitted = {
        name: text for name, text in ctx.request.args.fields.items() if name not in CONFIRMATION_FIELDS
    }
    if OPEN_FORM_FIELD in submitted:
        return None
    ctx.raw_values = submitted
    try:
        require_any_right(ctx)
        form = _open_form(ctx, submitted, ())
    except Refusal:
        return None
    form_names = {field.name for field in form.inputs} | dict(form.args).keys()
    hidden = {name: text for name, text in submitted.items() if name not in form_names and text}
    param_names = {param.name for param in ctx.command.params}
    # The sender must not lose sight of a parameter or a text that they have entered.
    hides_input = any(name in param_names or len(text.split()) > 1 for name, text in hidden.items())
    if hides_input or form.command != ctx.command.name or not form.inputs:
        return None
    return replace(form, args=(*form.args, *hidden.items()))


def ask_to_shorten(ctx: Context, words: Mapping[str, str], too_long: Refusal) -> Reply:
    """Returns the submitted form again with all its values, because a reply in a chat may replace it.

    Raises `too_long` instead if the request is not a form in a chat, or the text is too long even to show.
    """
    fields = ctx.request.args.fields
    if not (ctx.in_chat and fields) or len(words[too_long.about]) > MAX_RICH_TEXT_LENGTH:
        raise too_long
    require_any_right(ctx)
    notice = ctx.l10n.paragraph(*ctx.l10n.phrase(too_long.phrase), style=Style.NOTICE)
    form = _open_form(ctx, words, (notice,))
    input_names = {field.name for field in form.inputs}
    hidden = tuple(pair for pair in fields.items() if pair[0] not in input_names)
    return carry_files(ctx, Reply(replace(form, args=hidden)))


def require_any_right(ctx: Context) -> None:
    """Refuses if the sender may never use this command, whatever they would enter in its form."""
    if not ctx.command.is_open_to(ctx.actor):
        ctx.authorise(ctx.command.actions[0])


def resolve_keys(ctx: Context, words: Mapping[str, str]) -> None:
    """Resolves only the `key` parameters into `ctx.values`. They say which thing the command changes.

    The other values may still be incomplete.
    """
    keys = {param.name for param in ctx.command.params if param.key}
    ctx.values = resolve_values(ctx, {name: text for name, text in words.items() if name in keys})

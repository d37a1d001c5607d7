"""Replies with a command's form if an argument is missing, was not understood or was refused.

In this file, `words` maps the name of each parameter to the text that the sender gave for it, as
`ctx.raw_values` does. These texts become the form's initial values. A request's `args.fields` are the values
of a submitted form.

A `Form` has paragraphs above its inputs (`intro`), hidden fields (`args`), inputs that are collapsed
(`folded`), and buttons other than the one that submits it (`others`).
"""

from collections.abc import Mapping
from dataclasses import replace

from bot.args import Args
from bot.commands.context import Context
from bot.commands.forms import open_form
from bot.commands.left_out import add_left_out_notes
from bot.commands.proposals import CONFIRMATION_FIELDS, OPEN_FORM_FIELD, SENTENCE_FIELD
from bot.commands.seen_values import SEEN_DIGESTS_FIELD
from bot.commands.values import replace_mentions, resolve_values
from bot.domain.prose import MAX_RICH_TEXT_LENGTH
from bot.domain.refusal import NotAllowed, Refusal
from bot.files.attaching import carry_files
from bot.requests import Reply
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
    """Carries the sender's text and files into a form, and names attachments that were ignored."""
    reply = _carry_formatting(ctx, reply)
    reply = _quote_sentence(ctx, reply)
    reply = carry_files(ctx, reply)
    return add_left_out_notes(ctx, reply)


def _carry_formatting(ctx: Context, reply: Reply) -> Reply:
    """Keeps the formatting of a typed text for the form.

    A typed message cannot open a form, so the sender gets a button that does (`opens`). By default, that
    button carries the typed line as plain text. If a value has formatting that this line lacks, the button
    must carry the values themselves.
    """
    line = ctx.request.written.line if ctx.request.written else ""
    if not (line and isinstance(reply.view, Form)):
        return reply
    words = dict(ctx.raw_values)
    rich_texts = [words.get(param.name, "") for param in ctx.command.params if param.is_rich_text]
    if all(text in line for text in rich_texts):
        return reply
    if reply.refused or ctx.request.is_guess:
        # Without this field, the press could run the command instead of opening the form.
        words[OPEN_FORM_FIELD] = "yes"
    return replace(reply, opens=(ctx.command.name, *Args.from_names(words).to_button()))


def _quote_sentence(ctx: Context, reply: Reply) -> Reply:
    """Shows the typed sentence that has led to a form above its inputs."""
    sentence = ctx.request.args.named.get(SENTENCE_FIELD)
    if not (sentence and isinstance(reply.view, Form)):
        return reply
    quote = ctx.l10n.paragraph(replace_mentions(ctx, sentence), style=Style.MUTED)
    return replace(reply, view=replace(reply.view, intro=(quote, *reply.view.intro)))


def _open_form(ctx: Context, words: Mapping[str, str], intro: tuple[Element, ...]) -> Form:
    resolve_keys(ctx, words)
    fields = ctx.request.args.fields
    # Only a form that edits something has this hidden field, with digests of the values that it showed.
    edits_something = SEEN_DIGESTS_FIELD in fields
    if edits_something:
        # An input that the sender has cleared stays empty, and does not get the stored value back.
        emptied = {name: "" for name, text in fields.items() if not text}
        words = {**emptied, **words}
    form = open_form(ctx, words)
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
    return _add_refusal(ctx, form, refusal)


def _add_refusal(ctx: Context, form: Form, refusal: Refusal) -> Reply:
    """Adds the refusal's reason and buttons to the form.

    `refusal.about` names the input that has caused it.
    """
    l10n = ctx.l10n
    remedy = l10n.phrase(refusal.remedy) if refusal.remedy else ()
    # A refusal's buttons for the form's own command are left out below. If they offer a choice, such as
    # between two people with the same name, the reason lists their labels instead.
    choices = join_facts(*((label,) for label in refusal.choice_labels))
    reason = join_sentences(l10n.phrase(refusal.phrase), remedy, choices)
    buttons = tuple(
        button for button in list_refusal_buttons(refusal, l10n) if button.command != form.command
    )
    form = replace(
        form,
        intro=(l10n.paragraph(*reason, style=Style.NOTICE), *form.intro),
        folded=tuple(name for name in form.folded if name != refusal.about),  # that input must be visible
        others=(*form.others, *buttons),
    )
    # The reason can also appear next to its input, but only if it is plain text without buttons.
    plain_spans = [span for span in reason if isinstance(span, str)]
    is_plain_text = len(plain_spans) == len(reason)
    error = "".join(plain_spans) if is_plain_text and not buttons else ""
    return Reply(form, refused=True, about=refusal.about, error=error)


def _rebuild_form(ctx: Context) -> Form | None:
    """Returns the command's form with the submitted values.

    Returns None if a different form was submitted, or if the thing that it changes no longer exists.
    """
    # Drop the hidden fields of a confirmation: the sender has confirmed the refused values, and not the ones
    # that will correct them.
    submitted = {
        name: text for name, text in ctx.request.args.fields.items() if name not in CONFIRMATION_FIELDS
    }
    if OPEN_FORM_FIELD in submitted:  # the request has only asked to open the form
        return None
    ctx.raw_values = submitted
    try:
        require_any_right(ctx)
        form = _open_form(ctx, submitted, intro=())
    except Refusal:
        return None
    # Submitted values for which this form has no field become hidden fields.
    form_names = {field.name for field in form.inputs} | {name for name, _ in form.args}
    hidden = {name: text for name, text in submitted.items() if name not in form_names and text}
    param_names = {param.name for param in ctx.command.params}
    # Give up if that would hide something that the sender has entered: a parameter, or a text of several
    # words.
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
    hidden = tuple((name, text) for name, text in fields.items() if name not in input_names)
    return carry_files(ctx, Reply(replace(form, args=hidden)))


def require_any_right(ctx: Context) -> None:
    """Refuses if the sender may never use this command, whatever they would enter in its form."""
    if not ctx.command.is_open_to(ctx.actor):
        ctx.authorise(ctx.command.actions[0])  # raises the refusal that says who may


def resolve_keys(ctx: Context, words: Mapping[str, str]) -> None:
    """Resolves only the `key` parameters into `ctx.values`. They say which thing the command changes.

    The other values may still be incomplete.
    """
    keys = {param.name for param in ctx.command.params if param.key}
    ctx.values = resolve_values(ctx, {name: text for name, text in words.items() if name in keys})

"""Checks a submitted form or an accepted proposal against what is stored, before its handler runs."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace

from bot.commands.command import StoredValues
from bot.commands.context import Context
from bot.commands.forms import describe_values, open_form, read_stored_values
from bot.commands.seen_values import (
    SEEN_DIGESTS_FIELD,
    FormComparison,
    compare_with_seen,
    format_seen_digests,
)
from bot.domain.prose import quote_plain
from bot.domain.refusal import Refusal
from bot.requests import Args, Reply
from bot.service.handler.special_cases import offer_other_version
from bot.views import Element, Prose, Style, Text, plain

LONGEST_VERSION = 1500
"""Characters of the other person's text that the form shows."""


def note_seen(ctx: Context) -> None:
    """Notes what is stored before a handler runs, so that its question overwrites no later change."""
    if (
        ctx.command.stored is None
        or SEEN_DIGESTS_FIELD in ctx.request.args.by_name
        or ctx.request.args.fields
    ):
        return
    with suppress(Refusal):  # the handler refuses in its own words
        if saved := read_stored_values(replace(ctx, checked_actions=set())):
            ctx.pinned_values[SEEN_DIGESTS_FIELD] = format_seen_digests(saved.values)


def find_conflict(ctx: Context, saved: StoredValues) -> Reply | None:
    """Both versions, if somebody else has changed a value that a form or a proposal changes too."""
    compared = compare_with_seen(ctx.request.args.by_name, saved.values)
    if compared.touched & compared.saved_since_opened or (saved.is_draft and compared.saved_since_opened):
        return _show_both_versions(ctx, saved, merge_with_saved(ctx, saved), compared)
    return None


def is_untouched(ctx: Context, saved: StoredValues) -> bool:
    """Whether a submitted form has nothing to save."""
    fields = ctx.request.args.fields
    unstored = [param for param in ctx.command.params if not param.key and param.name not in saved.values]
    has_more = any(fields.get(param.name) for param in unstored)
    return not (compare_with_seen(fields, saved.values).touched or saved.is_draft or has_more)


def merge_with_saved(ctx: Context, saved: StoredValues) -> dict[str, str]:
    """The request's values, with today's value for each that was not touched."""
    sent = ctx.request.args.by_name
    touched = compare_with_seen(sent, saved.values).touched
    return {**sent, **{name: text for name, text in saved.values.items() if name not in touched}}


def _show_both_versions(
    ctx: Context, saved: StoredValues, mine: Mapping[str, str], compared: FormComparison
) -> Reply:
    """The form again, with the stored version above the writer's own text."""
    theirs = describe_values(ctx, {name: saved.values[name] for name in compared.saved_since_opened})
    args = Args.from_form({**mine, SEEN_DIGESTS_FIELD: format_seen_digests(saved.values)})
    form = open_form(replace(ctx, request=replace(ctx.request, args=args)), mine)
    versions = (_cut_version(ctx, element) for element in theirs)
    intro = (_say_who_saved(ctx, saved), *versions, ctx.muted("The text you entered is shown below."))
    submit = ctx.l10n.words("Save my version")
    keep = offer_other_version(ctx)
    return Reply(replace(form, intro=intro, submit=submit, others=(keep,)), refused=True)


def _cut_version(ctx: Context, element: Element) -> Element:
    if isinstance(element, Text) and len(text := plain(element.spans)) > LONGEST_VERSION:
        element = ctx.l10n.prose(quote_plain(text))
    return element.cut(characters=LONGEST_VERSION) if isinstance(element, Prose) else element


def _say_who_saved(ctx: Context, saved: StoredValues) -> Text:
    if saved.by and saved.at:
        return ctx.l10n.text(
            "{person} saved changes on {at}, after you opened this form.",
            Style.NOTICE,
            person=saved.by,
            at=saved.at,
        )
    return ctx.l10n.text("Someone else has made changes since you opened this form.", Style.NOTICE)

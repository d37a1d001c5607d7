"""Checks a submitted form against what is stored, before its handler runs."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Saved
from bot.commands.context import Context
from bot.commands.forms import describe_values, open_form
from bot.commands.seen_values import SEEN, Comparison, compare_with_seen, write_seen
from bot.requests import Args, Reply
from bot.views import Style, Text

LONGEST_VERSION = 1500
"""Characters of the other person's text that the form shows."""


def merge_with_saved(ctx: Context, saved: Saved) -> Reply | dict[str, str]:
    """The form's fields, with today's value for each that was not touched.

    It is an answer instead if there is nothing to save, or if somebody else has changed a touched value.
    """
    fields = ctx.request.args.fields
    compared = compare_with_seen(fields, saved.values)
    merged = {**fields, **{name: text for name, text in saved.values.items() if name not in compared.touched}}
    if compared.touched & compared.overtaken or (saved.is_draft and compared.overtaken):
        return _show_both_versions(ctx, saved, merged, compared)
    unstored = [p for p in ctx.command.params if not p.key and p.name not in saved.values]
    if not (compared.touched or saved.is_draft or any(fields.get(param.name) for param in unstored)):
        return ctx.show(ctx.speech.words("Nothing changed"))
    return merged


def _show_both_versions(ctx: Context, saved: Saved, mine: Mapping[str, str], compared: Comparison) -> Reply:
    """The form again, with the stored version above the writer's own text."""
    theirs = {name: saved.values[name][:LONGEST_VERSION] for name in compared.overtaken}
    args = Args.from_form({**mine, SEEN: write_seen(saved.values)})
    form = open_form(replace(ctx, request=replace(ctx.request, args=args)), mine)
    intro = (_say_who_saved(ctx, saved), *describe_values(ctx, theirs), ctx.muted("Your text is kept below."))
    submit = ctx.speech.words("Replace it with mine")
    keep = ctx.button("Keep that version", "never mind")
    return Reply(replace(form, intro=intro, submit=submit, others=(keep,)), refused=True)


def _say_who_saved(ctx: Context, saved: Saved) -> Text:
    if saved.by and saved.at:
        return ctx.speech.text(
            "{person} saved it {at}, after you opened it.", Style.NOTICE, person=saved.by, at=saved.at
        )
    return ctx.speech.text("Somebody has changed this since you opened it.", Style.NOTICE)

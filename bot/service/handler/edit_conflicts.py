"""Detects concurrent edits of the same thing (optimistic locking), before the handler runs.

A form or a confirmation that edits something carries `SEEN_DIGESTS_FIELD`, a digest of each value as it was
stored when the form opened. On submission, it is compared with `Saved`, the values that are stored now. A
value is *touched* if the sender has changed it, and *overtaken* if somebody else has. If a value is both, the
sender sees the two versions and chooses one.
"""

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
from bot.domain.markdown_writing import escape_plain_text
from bot.domain.refusal import Refusal
from bot.requests import Args, Reply
from bot.service.handler.special_cases import keep_other_version_button
from bot.views import Element, Prose, Style, Text, plain

MAX_OTHER_VERSION_LENGTH = 1500
"""Characters of the other person's text that the form shows."""


def record_stored_values(ctx: Context) -> None:
    """Records digests of the stored values, for the button of a confirmation that may follow.

    Pressing that button then overwrites no change that was made in the meantime.
    """
    if (
        ctx.command.stored is None
        or SEEN_DIGESTS_FIELD in ctx.request.args.by_name
        or ctx.request.args.fields
    ):
        return
    with suppress(Refusal):  # the handler will give its own refusal
        if saved := read_stored_values(replace(ctx, checked_actions=set())):
            ctx.pinned_values[SEEN_DIGESTS_FIELD] = format_seen_digests(saved.values)


def find_conflict(ctx: Context, saved: StoredValues) -> Reply | None:
    """Returns a form with both versions if the sender's edit conflicts with another one, or None."""
    comparison = compare_with_seen(ctx.request.args.by_name, saved.values)
    # Both have changed the same value, or somebody else has changed any value of a draft.
    if comparison.touched & comparison.saved_since_opened or (
        saved.is_draft and comparison.saved_since_opened
    ):
        return _show_both_versions(ctx, saved, merge_with_saved(ctx, saved), comparison)
    return None


def is_untouched(ctx: Context, saved: StoredValues) -> bool:
    """Whether a submitted form has nothing to save."""
    fields = ctx.request.args.fields
    unstored = [param for param in ctx.command.params if not param.key and param.name not in saved.values]
    has_more = any(fields.get(param.name) for param in unstored)
    return not (compare_with_seen(fields, saved.values).touched or saved.is_draft or has_more)


def merge_with_saved(ctx: Context, saved: StoredValues) -> dict[str, str]:
    """Returns the request's values, with the stored value for each one that the sender has not changed."""
    sent = ctx.request.args.by_name
    touched = compare_with_seen(sent, saved.values).touched
    return {**sent, **{name: text for name, text in saved.values.items() if name not in touched}}


def _show_both_versions(
    ctx: Context, saved: StoredValues, own_values: Mapping[str, str], comparison: FormComparison
) -> Reply:
    """Returns the form again, with the stored version above the sender's own values."""
    stored_elements = describe_values(
        ctx, {name: saved.values[name] for name in comparison.saved_since_opened}
    )
    args = Args.from_form({**own_values, SEEN_DIGESTS_FIELD: format_seen_digests(saved.values)})
    form = open_form(replace(ctx, request=replace(ctx.request, args=args)), own_values)
    versions = (_truncate_version(ctx, element) for element in stored_elements)
    intro = (
        _render_conflict_notice(ctx, saved),
        *versions,
        ctx.muted("The text you entered is shown below."),
    )
    submit = ctx.l10n.words("Save my version")
    keep_button = keep_other_version_button(ctx)
    return Reply(replace(form, intro=intro, submit=submit, others=(keep_button,)), refused=True)


def _truncate_version(ctx: Context, element: Element) -> Element:
    if isinstance(element, Text) and len(text := plain(element.spans)) > MAX_OTHER_VERSION_LENGTH:
        element = ctx.l10n.prose(escape_plain_text(text))
    return element.cut(characters=MAX_OTHER_VERSION_LENGTH) if isinstance(element, Prose) else element


def _render_conflict_notice(ctx: Context, saved: StoredValues) -> Text:
    if saved.by and saved.at:
        return ctx.l10n.text(
            "{person} saved changes on {at}, after you opened this form.",
            Style.NOTICE,
            person=saved.by,
            at=saved.at,
        )
    return ctx.l10n.text("Someone else has made changes since you opened this form.", Style.NOTICE)

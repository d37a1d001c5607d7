"""Detects concurrent edits of the same thing (optimistic locking), before the handler runs.

A form or a confirmation that edits something carries the hidden field `SEEN_DIGESTS_FIELD`, with a digest of
each value as it was stored when the form opened. On submission, these digests are compared with the submitted
values, and with `saved`, the values that are stored now. A value is `touched` if the sender has changed it,
and `saved_since_opened` if somebody else has. If a value is both, the sender sees the two versions and
chooses one.

A *draft* (`saved.is_draft`) is something that nobody has sent yet. Submitting its form has an effect even
without a change, and any change that somebody else has saved counts as a conflict.
"""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace

from bot.args import Args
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
from bot.requests import Reply
from bot.service.handler.special_cases import keep_other_version_button
from bot.views import Element, Prose, Style, Text, plain

MAX_OTHER_VERSION_LENGTH = 1500
"""Characters of the other person's text that the form shows."""


def record_stored_values(ctx: Context) -> None:
    """Records digests of the stored values, for the button of a confirmation that may follow.

    Pressing that button then overwrites no change that was made in the meantime.
    """
    edits_something = ctx.command.stored is not None
    has_digests = SEEN_DIGESTS_FIELD in ctx.request.args.by_name
    is_from_form = bool(ctx.request.args.fields)
    if not edits_something or has_digests or is_from_form:
        return
    with suppress(Refusal):  # the handler will give its own refusal
        # Reading checks the sender's rights, and records that in `checked_actions`. The runner uses that set
        # to verify that the handler has checked them, so this call gets a copy of `ctx` with a set of its
        # own.
        if saved := read_stored_values(replace(ctx, checked_actions=set())):
            # A confirmation's button sends all `pinned_values`.
            ctx.pinned_values[SEEN_DIGESTS_FIELD] = format_seen_digests(saved.values)


def find_conflict(ctx: Context, saved: StoredValues) -> Reply | None:
    """Returns a form with both versions if the sender's edit conflicts with another one, or None."""
    comparison = compare_with_seen(ctx.request.args.by_name, saved.values)
    changed_by_both = comparison.touched & comparison.saved_since_opened
    has_draft_changed = saved.is_draft and bool(comparison.saved_since_opened)
    if changed_by_both or has_draft_changed:
        return _show_both_versions(ctx, saved, merge_with_saved(ctx, saved), comparison)
    return None


def is_untouched(ctx: Context, saved: StoredValues) -> bool:
    """Whether a submitted form has nothing to save. This is never true of a draft."""
    fields = ctx.request.args.fields
    has_changes = bool(compare_with_seen(fields, saved.values).touched)
    # Some inputs have no stored value to compare with, so any text in them counts as a change. A `key`
    # parameter does not, because it only says which thing is edited.
    unstored = [param for param in ctx.command.params if not param.key and param.name not in saved.values]
    has_unstored_input = any(fields.get(param.name) for param in unstored)
    return not (has_changes or has_unstored_input or saved.is_draft)


def merge_with_saved(ctx: Context, saved: StoredValues) -> dict[str, str]:
    """Returns the request's values, with the stored value for each one that the sender has not changed."""
    sent = ctx.request.args.by_name
    touched = compare_with_seen(sent, saved.values).touched
    return {**sent, **{name: text for name, text in saved.values.items() if name not in touched}}


def _show_both_versions(
    ctx: Context, saved: StoredValues, own_values: Mapping[str, str], comparison: FormComparison
) -> Reply:
    """Returns the form again, with the stored version above the sender's own values."""
    other_values = {name: saved.values[name] for name in comparison.saved_since_opened}
    stored_elements = describe_values(ctx, other_values)
    # With the current digests, the next submission does not meet the same conflict.
    args = Args.from_form({**own_values, SEEN_DIGESTS_FIELD: format_seen_digests(saved.values)})
    form = open_form(replace(ctx, request=replace(ctx.request, args=args)), own_values)
    other_version = (_truncate_version(ctx, element) for element in stored_elements)
    intro = (
        _render_conflict_notice(ctx, saved),
        *other_version,
        ctx.muted("The text you entered is shown below."),
    )
    submit = ctx.l10n.words("Save my version")
    keep_button = keep_other_version_button(ctx)
    return Reply(replace(form, intro=intro, submit=submit, others=(keep_button,)), refused=True)


def _truncate_version(ctx: Context, element: Element) -> Element:
    """Shortens a long text.

    Only `Prose` (a member's formatted text) can be cut, so a long `Text` becomes one.
    """
    if isinstance(element, Text):
        text = plain(element.spans)
        if len(text) > MAX_OTHER_VERSION_LENGTH:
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

"""Renders the preview of an update, which asks the writer whether to post it, and to which group.

Until it is posted, the text is an `UpdateDraft`. A draft `is_question` if its text ends with a question mark.
`bot/groups/commands/update_previews.py` handles the preview's buttons.
"""

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.groups.groups import Group
from bot.domain.groups.updates import UpdateDraft
from bot.phrases import Localizer
from bot.views import Actions, Asks, Button, Card, Style, Text

MAX_GROUP_BUTTONS = 3
"""If a preview offers more groups than this, it shows a menu in place of buttons."""


def render_preview(
    draft: UpdateDraft,
    groups: Sequence[Group],
    l10n: Localizer,
    *extras: Text | Button | None,
    is_joining: bool = False,
) -> Card:
    """Shows a draft, and asks the writer whether to post it. With several `groups`, each gets a button.

    With `is_joining`, the writer is not in the group yet, and the button also joins it.
    """
    draft_id = str(draft.id)
    text = l10n.prose(draft.text)
    command = "join-and-post" if is_joining else "post-update"
    title = _name_preview(draft, groups, l10n, is_joining=is_joining)
    if len(groups) == 1:
        args = (draft_id, groups[0].slug)
        label = l10n.words("Join and post") if is_joining else l10n.words("Post")
        edit_button = None if draft.is_question else l10n.button("Edit", "edit-preview", *args, form=True)
        card = l10n.card(title, text, Button(label, command, args, Style.PRIMARY), edit_button, *extras)
    else:
        buttons = (Button(g.label_in(l10n.language), command, (draft_id, g.slug)) for g in groups)
        menu_label = l10n.words("Choose a group") if len(groups) > MAX_GROUP_BUTTONS else ""
        notes = [part for part in extras if isinstance(part, Text)]
        other_buttons = [part for part in extras if isinstance(part, Button)]
        card = l10n.card(title, text, *notes, Actions(tuple(buttons), menu=menu_label), *other_buttons)
    # `asks` lets the writer answer by typing: “no” discards the draft, and “yes” presses the highlighted
    # button.
    return replace(card, asks=Asks(no=discard_draft_button(draft)))


def _name_preview(draft: UpdateDraft, groups: Sequence[Group], l10n: Localizer, *, is_joining: bool) -> str:
    group, *others = groups
    if is_joining and others:
        return l10n.words("Join a group and post this update?")
    if is_joining:
        return l10n.words("Join {group} and post this message?", group=group)
    if draft.is_question and others:
        return l10n.words("Which group should receive your question?")
    if draft.is_question:
        return l10n.words("Post this question to {group}?", group=group)
    if others:
        return l10n.words("Which group do you want to post this update to?")
    return l10n.words("Post this to {group}?", group=group)


def discard_draft_button(draft: UpdateDraft) -> Button:
    """Returns the unlabelled button that discards a preview. Typing “no” presses it."""
    return Button("", "drop-preview", (str(draft.id),))


def no_update_button(groups: Sequence[Group], l10n: Localizer) -> Button:
    """Returns the button *Nothing to report*, which names the group only if there is exactly one."""
    group_args = (groups[0].slug,) if len(groups) == 1 else ()
    return l10n.button("Nothing to report", "no-news", *group_args)

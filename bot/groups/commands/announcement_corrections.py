"""The command that sends a correction to the people who got an announcement by email.

An announcement is stored as an `Update`. Its emails do not change when it is edited, gets a file, or is
withdrawn or hidden. The replies to those commands therefore include `render_correction_offer`, whose button
runs `send-correction`.
"""

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.groups.updates import Update
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal
from bot.groups.announcement_corrections import (
    AnnouncementCorrected,
    list_correction_recipients,
    send_correction,
)
from bot.groups.announcing import choose_delivery_deadline
from bot.groups.cards.replies import render_about_line
from bot.groups.commands.announcing import authorise_announcing
from bot.groups.commands.updates import require_update
from bot.notifications.reach import Reach, find_reach, render_reach
from bot.requests import Reply
from bot.views import Button, Style, Text

router = Router()


def render_correction_offer(ctx: Context, update: Update) -> tuple[Text | Button, ...]:
    """Returns a notice and the button *Notify by email*, or nothing if nobody has an outdated email."""
    readers = list_correction_recipients(ctx, update) if update.is_announcement else ()
    if not readers:
        return ()
    notice = ctx.l10n.count_text(
        "{count} person received the announcement by email and will not see this change.",
        "{count} people received the announcement by email and will not see this change.",
        len(readers),
        Style.NOTICE,
    )
    return notice, ctx.button("Notify by email", "send-correction", str(update.id), style=Style.PRIMARY)


def _require_correctable_announcement(ctx: Context) -> Update:
    """Returns the named announcement, and refuses unless the sender may send a correction for it.

    That needs the right to make announcements to its group. But an author who has lost that right can still
    tell people that the announcement is withdrawn.
    """
    update = require_update(ctx)
    if update.withdrawn_at is not None and update.member_id == ctx.member.id:
        ctx.authorise(Action.EDIT_UPDATE, Target(member_id=update.member_id))
    else:
        authorise_announcing(ctx, ctx.tx.groups.get(update.group_id))
    if not update.is_announcement:
        refusal = Refusal("Update {number} is not an announcement.", number=update.id)
        raise refusal.offer("Read updates", "updates")
    return update


@router.command(
    "send-correction",
    Action.RUN_GROUP,
    Action.EDIT_UPDATE,
    hidden=True,
    summary="Send a correction to people who received an announcement by email",
    example="send-correction 12",
    params=(Param("update", Takes.NUMBER, "Update", key=True, comes_from="updates"),),
    title="Send a correction",
    submit="Notify by email",
    never_asks=True,
    requires=_require_correctable_announcement,
)
def correct_announcement(ctx: Context) -> Reply:
    """Sends the correction.

    The offer has already said how many people get it, so this asks for confirmation only if some messages
    would wait for their readers' working hours. The question's second button (its `variant`) sends them all
    at once.
    """
    l10n = ctx.l10n
    update = require_update(ctx)
    announcement_line = render_about_line(ctx.tx, update, l10n)
    read_button = ctx.button("Read updates", "updates", ctx.tx.groups.get(update.group_id).slug)
    readers = list_correction_recipients(ctx, update)
    if not readers:
        return ctx.show(
            l10n.words("There is no one left to notify about the correction"), announcement_line, read_button
        )
    reach = _find_reach(ctx, readers, is_urgent=ctx.has_chosen_variant)
    delivery_note = render_reach(reach, l10n, ctx.member.zone)
    if reach.delayed_times and not ctx.has_confirmed:
        title = l10n.words("Send the correction?")
        ctx.confirm(
            title,
            announcement_line,
            delivery_note,
            yes=l10n.words("Send"),
            variant=l10n.words("Send to everyone now"),
        )
    send_correction(ctx.tx, update, readers, is_urgent=ctx.has_chosen_variant)
    return ctx.show(l10n.words("The correction is on its way"), announcement_line, delivery_note, read_button)


def _find_reach(ctx: Context, readers: set[int], *, is_urgent: bool) -> Reach:
    """Works out which of the readers would get the correction, and when."""
    deadline = choose_delivery_deadline(ctx.now, is_urgent=is_urgent)
    return find_reach(
        ctx.tx,
        AnnouncementCorrected,
        readers,
        group_id=None,
        deadline=deadline,
        can_send_email=ctx.can_send_email,
    )

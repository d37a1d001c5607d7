"""Notifies the people who got an announcement by email that it was edited, got a file or was withdrawn.

A sent email cannot be edited. After a change, Plenary therefore offers to send a correction to the members
whose latest email about the announcement is out of date. An announcement is stored as a kind of `Update`.
"""

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime

from bot.commands.context import Context
from bot.domain.expecting import expect
from bot.domain.groups.updates import Update
from bot.domain.keys import Key, join_key
from bot.groups.announcing import AnnouncementPosted, choose_delivery_deadline
from bot.groups.cards.updates import render_announcement, render_content
from bot.notifications.audience import list_reached_ids, list_recipients
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Redraw, Timing
from bot.phrases import gettext_noop
from bot.ports import Transaction
from bot.ports.outgoing import PromptState
from bot.views import Card

WITHDRAWN_VERSION = 0
"""The version number in the correction of a withdrawn announcement."""


class AnnouncementCorrected(Notification):
    """Sends the announcement's current text, or says that it was withdrawn.

    It shows the state at the time of sending, even if the announcement has changed again since it was queued.
    """

    name = "announcement-corrected"
    topic = gettext_noop("Announcement")
    reason = gettext_noop("You received this announcement by email before it was changed.")
    timing = Timing.ALONE_IN_WORKING_HOURS
    redraw = Redraw.REMOVED_WORDS_ONLY

    update_id: int
    version: int
    """The announcement's version when the correction was queued, or `WITHDRAWN_VERSION`.

    Each file that was added later counts as a version too.
    """

    def render(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        update = expect(ctx.tx.updates.get(self.update_id))
        if update.withdrawn_at is not None:
            return _render_withdrawal(ctx, update)
        card = render_announcement(ctx.tx, update, l10n, ctx.url)
        title = l10n.words("Correction: {title}", title=card.title)
        return replace(card, title=title).add_notes(l10n.text("This replaces the text you received earlier."))


def _render_withdrawal(ctx: RenderContext, update: Update) -> Card:
    l10n = ctx.l10n
    return l10n.card(
        l10n.words("An announcement was withdrawn"),
        l10n.text(
            "The announcement that {person} sent on {at} no longer applies.",
            person=ctx.tx.people.member(update.member_id).name,
            at=update.posted_at,
        ),
        *render_content(ctx.tx, update, l10n, ctx.url),
    )


def _build_correction(tx: Transaction, update: Update) -> AnnouncementCorrected:
    version = WITHDRAWN_VERSION if update.withdrawn_at else update.version + len(_map_later_files(tx, update))
    return AnnouncementCorrected(update.id, version)


def _map_later_files(tx: Transaction, update: Update) -> dict[int, datetime]:
    """Returns when each file was added, by its id, except those with which the announcement was sent."""
    times = tx.files.map_attachment_times(Key.UPDATE.of(update.id))
    return {file_id: at for file_id, at in times.items() if at > update.posted_at}


def list_correction_recipients(ctx: Context, update: Update) -> set[int]:
    """Returns the ids of the members who need a correction of the announcement.

    Their latest email about it is out of date, and a message can still reach them. The sender is left out,
    and so are members whose correction is already queued or sent.
    """
    tx = ctx.tx
    email_times = tx.messages.map_last_email_times(
        (AnnouncementPosted.name, AnnouncementCorrected.name), update.id
    )
    # Many emails have the same time, so each time is checked only once.
    outdated_times = {at for at in set(email_times.values()) if _has_changed_since(tx, update, at)}
    readers = {reader for reader, at in email_times.items() if at in outdated_times}
    uncorrected = readers - _list_already_notified(tx, update) - {ctx.member.id}
    return list_reached_ids(
        tx, AnnouncementCorrected, list_recipients(tx, uncorrected), can_send_email=ctx.can_send_email
    )


def _has_changed_since(tx: Transaction, update: Update, at: datetime) -> bool:
    """Whether the announcement has been withdrawn or got a file since `at`, or had another text then."""
    if update.withdrawn_at is not None:
        return update.withdrawn_at >= at
    new_ids = [file_id for file_id, added_at in _map_later_files(tx, update).items() if added_at >= at]
    if any(file.is_kept_or_waiting for file in tx.files.list_by_ids(new_ids)):
        return True
    # The earlier versions come oldest first, and `until` is when each was replaced. The first that lasted
    # until `at` or later was current at `at`. If there is none, the present text was.
    earlier_texts = (
        wording.text for wording in tx.updates.list_earlier_texts(update.id) if wording.until >= at
    )
    return next(earlier_texts, update.text) != update.text


def _list_already_notified(tx: Transaction, update: Update) -> set[int | None]:
    """Returns the ids of those with a correction for the current version, or with any pending correction.

    A pending correction (`PromptState.NEW`) counts, because it will show the current text when it is sent.
    """
    current = _build_correction(tx, update)
    return {
        planned.prompt.member_id
        for planned in tx.deliveries.list_about(current.list_names(), update.id)
        if planned.state is PromptState.NEW or current.from_prompt(planned.prompt) == current
    }


def send_correction(tx: Transaction, update: Update, readers: Collection[int], *, is_urgent: bool) -> None:
    correction = _build_correction(tx, update)
    key = join_key(correction.name, update.id, correction.version)
    correction.send(tx, readers, key=key, deadline=choose_delivery_deadline(tx.now, is_urgent=is_urgent))

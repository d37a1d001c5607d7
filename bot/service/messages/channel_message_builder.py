"""Builds a message for a channel: the card, the address, and what to store after sending it.

A *slot* is the outbox's row for one such message. It has a key such as "vote:42" instead of a text. Its
`reference` is the platform's id of the message: empty for a new post, and set for an edit.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

from bot.domain.keys import Key, join_key, split_key
from bot.domain.people.people import Platform
from bot.domain.refusal import Refusal
from bot.files.chat_lines import add_slack_links
from bot.groups.call_planning import has_missed_call_start
from bot.meetings.announcements import is_stale_session_notice
from bot.ports import ContentRejected, Missing, Transaction, Undelivered
from bot.ports.outgoing import ChannelMessage, ShownContent
from bot.sending import OutgoingMessage
from bot.service.messages.failed_edits import handle_channel_failure
from bot.service.messages.live_cards import find_parent_key, render_notice, render_posted
from bot.service.messages.message_builder import MessageBuilder
from bot.service.messages.sent_cards import digest_card

MIN_EDIT_INTERVAL = timedelta(seconds=1)
"""Time between two edits of one message, so that many ballots lead to one edit."""


class MessageTooLate(Exception):
    """A channel message announces a session or a call too late, and must not be posted."""


def build_channel_message(
    tx: Transaction, slot: ChannelMessage, builder: MessageBuilder
) -> OutgoingMessage | None:
    """Returns the message to post or edit; None for a reply whose thread's first message is not posted yet.

    Raises `Refusal` if there is nothing to show, and `MessageTooLate` if the message has missed its time.
    """
    if not slot.reference and (is_stale_session_notice(tx, slot.key) or has_missed_call_start(tx, slot.key)):
        raise MessageTooLate
    render = render_posted if slot.reference else render_notice
    card = render(tx, slot.key, slot.languages, builder.localizers, builder.url)
    address = slot.address
    if parent_key := find_parent_key(tx, slot.key):
        parent_reference = tx.slots.get_reference(parent_key, slot.conversation_id)
        # "" means that the parent is not posted yet, and None that it never will be.
        if parent_reference == "":
            return None
        if parent_reference:
            address = replace(address, thread=parent_reference)
        # Only a vote's result is posted without its parent.
        elif split_key(slot.key)[0] != Key.RESULT:
            raise Refusal("The message that this reply refers to cannot be shown.")
    shown = ShownContent(digest_card(card))
    rendered_at = tx.now
    if address.conversation.platform is Platform.SLACK:
        card = add_slack_links(tx, card, slot.conversation_id, builder.localizers(card.language), builder.url)

    def mark_sent(tx: Transaction, reference: str) -> None:
        tx.slots.mark_sent(slot, reference, tx.now + MIN_EDIT_INTERVAL)
        tx.drawings.record_sent_slot(slot.id, slot.key, shown, rendered_at)

    def handle_refusal(tx: Transaction, error: Undelivered) -> None:
        if slot.reference or isinstance(error, Missing):  # the thread of a new reply can be missing too
            handle_channel_failure(tx, error, slot)
        else:
            tx.slots.park(slot, str(error), alone=isinstance(error, ContentRejected))

    return OutgoingMessage(
        address,
        builder.remove_unreachable_links(card, address),
        join_key("slot", slot.id),
        slot.attempts,
        mark_sent,
        on_retry=lambda tx, at, tried: tx.slots.retry(slot, at, tried=tried),
        on_refused=handle_refusal,
        reference=slot.reference,
        is_live=True,
    )

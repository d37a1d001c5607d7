"""Builds a message for a channel: the card, the address, and what to store afterwards."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

from bot.domain.keys import Key, join_key, split_key
from bot.domain.people.people import Platform
from bot.domain.refusal import Refusal
from bot.files.chat_lines import add_slack_links
from bot.groups.call_planning import has_missed_start
from bot.meetings.announcements import is_too_late
from bot.ports import ContentRejected, Missing, Transaction, Undelivered
from bot.ports.outgoing import ChannelMessage, Shown
from bot.sending import OutgoingMessage
from bot.service.messages.failed_edits import handle_channel_failure
from bot.service.messages.live_cards import find_parent_notice, render_notice, render_posted
from bot.service.messages.message_builder import MessageBuilder
from bot.service.messages.sent_cards import digest_card

BETWEEN_EDITS = timedelta(seconds=1)
"""Time between two edits of one message, so that many ballots lead to one edit."""


class TooLate(Exception):
    """A channel message has missed its time, and is left out."""


def build_channel_message(
    tx: Transaction, slot: ChannelMessage, builder: MessageBuilder
) -> OutgoingMessage | None:
    """None until the message that it answers is posted. Raises Refusal if there is nothing to show."""
    if not slot.reference and (is_too_late(tx, slot.key) or has_missed_start(tx, slot.key)):
        raise TooLate
    render = render_posted if slot.reference else render_notice
    card = render(tx, slot.key, slot.languages, builder.localizers, builder.url)
    address = slot.address
    if answered := find_parent_notice(tx, slot.key):
        under = tx.slots.get_reference(answered, slot.conversation_id)
        if under == "":
            return None
        if under:
            address = replace(address, under=under)
        elif split_key(slot.key)[0] != Key.RESULT:
            raise Refusal("The message that this reply refers to cannot be shown.")
    shown = Shown(digest_card(card))
    drawn_at = tx.now
    if address.conversation.platform is Platform.SLACK:
        card = add_slack_links(tx, card, slot.conversation_id, builder.localizers(card.language), builder.url)

    def mark_sent(tx: Transaction, reference: str) -> None:
        tx.slots.mark_sent(slot, reference, tx.now + BETWEEN_EDITS)
        tx.drawings.note_slot(slot.id, slot.key, shown, drawn_at)

    def handle_refusal(tx: Transaction, refused: Undelivered) -> None:
        if slot.reference or isinstance(refused, Missing):  # the thread of a new reply can be missing too
            handle_channel_failure(tx, refused, slot)
        else:
            tx.slots.park(slot, str(refused), alone=isinstance(refused, ContentRejected))

    return OutgoingMessage(
        address,
        builder.fit_card(card, address),
        join_key("slot", slot.id),
        slot.attempts,
        mark_sent,
        again=lambda tx, at, tried: tx.slots.retry(slot, at, tried=tried),
        park=handle_refusal,
        reference=slot.reference,
        live=True,
    )

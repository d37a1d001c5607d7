"""Builds a message for a channel: the card, the address, and what to store after sending it.

A *slot* is the outbox's row for one such message. It has a key such as "vote:42" instead of a text. Its
`reference` is the platform's id of the message: empty for a new post, and set for an edit.
"""

from dataclasses import replace
from datetime import timedelta

from bot.domain.keys import Key, join_key, split_key
from bot.domain.people.people import Platform
from bot.domain.refusal import Refusal
from bot.files.chat_lines import add_slack_links
from bot.groups.call_planning import has_missed_call_start
from bot.meetings.announcements import is_stale_session_notice
from bot.ports import Address, ContentRejected, Missing, Transaction, Undelivered
from bot.ports.outgoing import ChannelMessage, ShownContent
from bot.ports.viewers import ChannelViewer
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
    tx.set_viewer(ChannelViewer(slot.conversation_id))
    is_edit = bool(slot.reference)
    if not is_edit and (is_stale_session_notice(tx, slot.key) or has_missed_call_start(tx, slot.key)):
        raise MessageTooLate
    # Both render the key's card. If its subject no longer exists, `render_notice` raises `Refusal`, whereas
    # `render_posted` returns a card that says so.
    render = render_posted if is_edit else render_notice
    card = render(tx, slot.key, slot.languages, builder.localizers, builder.url)
    address = _find_address(tx, slot)
    if address is None:
        return None
    # The redrawer later compares this digest with the current card's, to find out whether an edit is needed.
    shown = ShownContent(digest_card(card))
    rendered_at = tx.now
    if address.conversation.platform is Platform.SLACK:
        card = add_slack_links(tx, card, slot.conversation_id, builder.localizers(card.language), builder.url)

    def mark_sent(tx: Transaction, reference: str) -> None:
        tx.slots.mark_sent(slot, reference, tx.now + MIN_EDIT_INTERVAL)
        tx.drawings.record_sent_slot(slot.id, slot.key, shown, rendered_at)

    def handle_refusal(tx: Transaction, error: Undelivered) -> None:
        if is_edit or isinstance(error, Missing):  # the thread of a new reply can be missing too
            handle_channel_failure(tx, error, slot)
        else:
            # To park is to give up. It applies to the whole channel until somebody writes there, or to this
            # message `alone` if its content is the reason.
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
        is_live=True,  # the card may have changed since an earlier attempt
    )


def _find_address(tx: Transaction, slot: ChannelMessage) -> Address | None:
    """Returns the channel, or the thread of the message's parent; None if that parent is not posted yet."""
    parent_key = find_parent_key(tx, slot.key)
    if not parent_key:
        return slot.address
    parent_reference = tx.slots.get_reference(parent_key, slot.conversation_id)
    # "" means that the parent is still in the outbox. None means that it has no slot, or was given up on.
    if parent_reference == "":
        return None
    if parent_reference is not None:
        return replace(slot.address, thread=parent_reference)
    # The parent will never be posted. Only a vote's result is posted without it.
    kind, _ = split_key(slot.key)
    if kind != Key.RESULT:
        raise Refusal("The message that this reply refers to cannot be shown.")
    return slot.address

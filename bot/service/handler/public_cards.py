"""Answers a platform's request to refresh a channel card, for a reader who gets no personal view of it."""

from bot.placements import Replaces
from bot.ports import Transaction
from bot.ports.viewers import ChannelViewer
from bot.requests import Reply, Request
from bot.service.handler.service import NotForUs, Service
from bot.service.messages.live_cards import render_posted
from bot.service.messages.page_links import remove_page_links_from_card


def show_public_card(tx: Transaction, service: Service, request: Request) -> Reply:
    """Returns the current public card of the message that is being refreshed.

    It checks no rights, because Plenary has posted this card in that very message. Raises `NotForUs` if
    Plenary has no record of the message.
    """
    channel = tx.conversations.get(request.conversation)
    # `pressed` is the platform's id of the message. Its key, such as "vote:42", says what it shows.
    key = tx.slots.find_key(request.conversation, request.pressed)
    if channel is None or not key:
        raise NotForUs
    tx.set_viewer(ChannelViewer(channel.id))
    card = render_posted(tx, key, channel.languages, service.localizers, service.url)
    if not service.has_pages(request):
        card = remove_page_links_from_card(card, service.url, service.localizers(card.language))
    return Reply(card, public=True, placement=Replaces())

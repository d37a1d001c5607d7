"""Answers the refresh of a card for somebody who has no view of their own."""

from __future__ import annotations

from bot.ports import Transaction
from bot.requests import Reply, Request
from bot.service.handler.service import NotForUs, Service
from bot.service.messages.live_cards import render_posted
from bot.service.messages.page_links import remove_from_card


def show_public_card(tx: Transaction, service: Service, request: Request) -> Reply:
    """What we have posted in that very message, so it needs no right. Raises `NotForUs` for any other."""
    channel = tx.conversations.get(request.conversation)
    key = tx.slots.find_key(request.conversation, request.pressed)
    if channel is None or not key:
        raise NotForUs
    card = render_posted(tx, key, channel.languages, service.speeches, service.url)
    if not service.has_pages(request):
        card = remove_from_card(card, service.url, service.speeches(card.language))
    return Reply(card, public=True, replaces=True)

"""Draws a private message again after it was sent, and says what a card shows."""

from __future__ import annotations

import json
from collections.abc import Hashable, Mapping, Sequence
from dataclasses import replace

from bot.domain.community import choose_name
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.domain.spelling import hash_text
from bot.notifications.options import Redraw
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.outgoing import SentMessage, Shown
from bot.prompts import kinds
from bot.reply_json import from_json, to_json
from bot.service.messages.button_check import FindRefused
from bot.views import Actions, Card

_BUTTONS = 8
"""A digest begins with so many characters for the buttons."""


def digest_card(card: Card) -> str:
    if card.own:  # its readers are in the order of their last visit, which is no reason for an edit
        card = replace(card, own=replace(card.own, readers=tuple(sorted(card.own.readers))))
    return hash_text(repr(card.buttons))[:_BUTTONS] + hash_text(repr(card))[:16]


def has_other_buttons(digest: str, other: str) -> bool:
    return digest[:_BUTTONS] != other[:_BUTTONS]


def _keeps_words(prompt: Prompt) -> bool:
    return kinds.KINDS[prompt.kind].redraw is Redraw.BUTTONS_ONLY


def describe_part(prompt: Prompt, card: Card) -> Shown:
    return Shown(digest_card(card), _write_words(card) if _keeps_words(prompt) else "")


def render_message(
    tx: Transaction,
    message: SentMessage,
    reader: Member,
    l10n: Localizer,
    url: str,
    *,
    mails: bool,
    find_refused: FindRefused,
) -> tuple[Card, Mapping[Prompt, Shown]]:
    """A private message as it should read now, and what it shows of each prompt."""
    current: list[tuple[Prompt, Card]] = []
    settled: dict[Hashable, Card] = {}
    shown: dict[Prompt, Shown] = {}
    for prompt in message.prompts:
        card, is_current = render_part(tx, prompt, reader, l10n, url, mails=mails)
        if card is None:
            shown[prompt] = Shown(digest_card(_render_over(tx, [prompt], reader, l10n)))
            continue
        card = card.drop_buttons(find_refused(tx, reader, card.buttons))
        shown[prompt] = describe_part(prompt, card)
        if is_current or prompt.kind not in kinds.ASKING:  # news keeps its place when it is no longer new
            current.append((prompt, card))
        else:
            settled[kinds.identify_part(prompt)] = card
    still_asked = {kinds.identify_part(prompt) for prompt, _ in current}
    answered = [card for part, card in settled.items() if part not in still_asked]
    if current or answered:
        return kinds.join_cards(current, l10n, answered), shown
    return _render_over(tx, message.prompts, reader, l10n), shown


def render_part(
    tx: Transaction, prompt: Prompt, reader: Member, l10n: Localizer, url: str, *, mails: bool
) -> tuple[Card | None, bool]:
    """What a sent prompt shows now, if anything, and whether it would still be sent."""
    current = kinds.render_prompt(tx, prompt, reader, l10n, url, mails=mails)
    card = current or kinds.render_afterwards(tx, prompt, reader, l10n, url)
    if _keeps_words(prompt) and kinds.may_read(tx, prompt, reader):
        card = _restore_words(tx.drawings.get_words(prompt), card)
    return card, current is not None


def _restore_words(words: str, card: Card | None) -> Card | None:
    """The words with which a message was sent, above the buttons of its current card."""
    if not words or (card and _write_words(card) == words):
        return card
    sent: Card = from_json(json.loads(words))
    rows = (part for part in (card.body if card else ()) if isinstance(part, Actions))
    return replace(sent, body=(*sent.body, *rows))


def _write_words(card: Card) -> str:
    body = tuple(part for part in card.body if not isinstance(part, Actions))
    return json.dumps(to_json(Card(card.title, body, card.language)), ensure_ascii=False)


def _render_over(tx: Transaction, prompts: Sequence[Prompt], reader: Member, l10n: Localizer) -> Card:
    """A message that has nothing left to say shows only its topic."""
    if not reader.is_in_community and not any(kinds.may_read(tx, one, reader) for one in prompts):
        community = choose_name(tx.community.names, l10n.language)
        title = l10n.words("You are no longer a member of {community}", community=community)
        return l10n.card(title, l10n.text("This message is only visible to members."))
    topics = dict.fromkeys(kinds.name_topic(tx, prompt, reader, l10n) for prompt in prompts)
    return l10n.card("; ".join(topics), l10n.text("You no longer need to do anything."))

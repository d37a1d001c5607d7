"""Renders a private message again after it was sent, and calculates the digests that show a change.

One message can combine several prompts, each with its own card, called a *part*. `ShownContent` records what
a part shows. Some kinds of message report a past moment and must keep their text. For those,
`ShownContent.text_json` has the text as JSON, and only the buttons are updated.
"""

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
from bot.ports.outgoing import SentMessage, ShownContent
from bot.prompts import kinds
from bot.reply_json import from_json, to_json
from bot.service.messages.button_check import FindRefusedButtons
from bot.views import Actions, Card

_BUTTONS_DIGEST_LENGTH = 8
"""How many characters at the start of a card's digest depend only on its buttons."""


def digest_card(card: Card) -> str:
    """Returns a hash of the card's buttons, followed by a hash of the whole card."""
    # `own` is a personal version that some readers see instead of the card. Those readers are listed in the
    # order of their last visit. They are sorted here, because a new order is no reason for an edit.
    if card.own:
        card = replace(card, own=replace(card.own, readers=tuple(sorted(card.own.readers))))
    return hash_text(repr(card.buttons))[:_BUTTONS_DIGEST_LENGTH] + hash_text(repr(card))[:16]


def have_different_buttons(digest: str, other: str) -> bool:
    """Whether two results of `digest_card` belong to cards with different buttons."""
    return digest[:_BUTTONS_DIGEST_LENGTH] != other[:_BUTTONS_DIGEST_LENGTH]


def _keeps_text(prompt: Prompt) -> bool:
    return kinds.KINDS_BY_NAME[prompt.kind].redraw is Redraw.BUTTONS_ONLY


def build_shown(prompt: Prompt, card: Card) -> ShownContent:
    """Returns the record of what a prompt's card shows: its digest, and its text if that must be kept."""
    return ShownContent(digest_card(card), _serialise_text(card) if _keeps_text(prompt) else "")


def render_sent_message(
    tx: Transaction,
    message: SentMessage,
    reader: Member,
    l10n: Localizer,
    url: str,
    *,
    mails: bool,
    find_refused: FindRefusedButtons,
) -> tuple[Card, Mapping[Prompt, ShownContent]]:
    """Returns a private message as it should read now, and what each of its prompts shows.

    Questions that the reader has answered are shown apart from the others. Buttons that would be refused are
    left out. `mails` says whether Plenary can send email.
    """
    current_cards: list[tuple[Prompt, Card]] = []
    answered_by_part: dict[Hashable, Card] = {}
    shown: dict[Prompt, ShownContent] = {}
    for prompt in message.prompts:
        card, is_current = render_sent_prompt(tx, prompt, reader, l10n, url, mails=mails)
        if card is None:
            shown[prompt] = ShownContent(digest_card(_render_expired(tx, [prompt], reader, l10n)))
            continue
        card = card.drop_buttons(find_refused(tx, reader, card.buttons))
        shown[prompt] = build_shown(prompt, card)
        # A notice that asks nothing keeps its position even when it is outdated.
        is_answered = not is_current and prompt.kind in kinds.ASKING_REMINDERS
        if is_answered:
            answered_by_part[kinds.build_part_key(prompt)] = card
        else:
            current_cards.append((prompt, card))
    # Reminders that ask the same question share a part, which stays open as long as one of them does.
    open_parts = {kinds.build_part_key(prompt) for prompt, _ in current_cards}
    answered = [card for part, card in answered_by_part.items() if part not in open_parts]
    if current_cards or answered:
        return kinds.join_cards(current_cards, l10n, answered), shown
    return _render_expired(tx, message.prompts, reader, l10n), shown


def render_sent_prompt(
    tx: Transaction, prompt: Prompt, reader: Member, l10n: Localizer, url: str, *, mails: bool
) -> tuple[Card | None, bool]:
    """Returns the card that a sent prompt shows now, if any, and whether it would still be sent.

    A prompt that would no longer be sent, for example because it is answered, may have an *expired* card
    instead.
    """
    current = kinds.render_prompt(tx, prompt, reader, l10n, url, can_send_email=mails)
    card = current or kinds.render_expired_prompt(tx, prompt, reader, l10n, url)
    if _keeps_text(prompt) and kinds.may_keep_text(tx, prompt, reader):
        card = _restore_text(tx.drawings.get_sent_text(prompt), card)
    return card, current is not None


def _restore_text(text_json: str, card: Card | None) -> Card | None:
    """Returns the text with which a message was sent, above the buttons of its current `card`."""
    if not text_json or (card and _serialise_text(card) == text_json):
        return card
    sent_card: Card = from_json(json.loads(text_json))
    current_body = card.body if card else ()
    button_rows = (part for part in current_body if isinstance(part, Actions))
    return replace(sent_card, body=(*sent_card.body, *button_rows))


def _serialise_text(card: Card) -> str:
    """Returns the card without its buttons, as JSON."""
    body = tuple(part for part in card.body if not isinstance(part, Actions))
    return json.dumps(to_json(Card(card.title, body, card.language)), ensure_ascii=False)


def _render_expired(tx: Transaction, prompts: Sequence[Prompt], reader: Member, l10n: Localizer) -> Card:
    """Returns the card for a message that has nothing left to say. It shows only the topics of its prompts.

    A former member who may read none of the prompts does not see the topics either.
    """
    may_see_topics = reader.is_in_community or any(kinds.may_read(tx, prompt, reader) for prompt in prompts)
    if not may_see_topics:
        community = choose_name(tx.community.names, l10n.language)
        title = l10n.words("You are no longer a member of {community}", community=community)
        return l10n.card(title, l10n.text("This message is only visible to members."))
    topics = dict.fromkeys(kinds.name_topic(tx, prompt, reader, l10n) for prompt in prompts)
    return l10n.card("; ".join(topics), l10n.text("You no longer need to do anything."))

"""Asks somebody who looks like a member whether they are that member (RULES §2, Who is who).

These cards reveal nothing about the member: they repeat the reader's own name, and name no address.
"""

from dataclasses import replace

from bot.domain.people.account_changes import ChangeKind
from bot.domain.people.people import Member
from bot.facts.lookalikes import list_closest_pairs, says_they_differ
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Asks, Button, Card, Strong, Style, Text

THAT_IS_ME_COMMAND = "that-is-me"
SOMEBODY_ELSE_COMMAND = "somebody-else"


def ask_lookalike(tx: Transaction, member: Member, l10n: Localizer) -> tuple[Text, Button, Button] | None:
    """Returns the question and its two answers, or None if this member looks like nobody."""
    pairs = list_closest_pairs(tx, member)
    if not pairs:
        return None
    that_is_me = l10n.button("That is me", THAT_IS_ME_COMMAND, style=Style.PRIMARY)
    somebody_else = l10n.button("I am somebody else", SOMEBODY_ELSE_COMMAND)
    pending = tx.account_changes.list_pending()
    if any(change.kind is ChangeKind.LINK and change.other_id == member.id for change in pending):
        return explain_confirmation(l10n), l10n.button("Ask me again", THAT_IS_ME_COMMAND), somebody_else
    if says_they_differ(tx, member):
        contact = l10n.button("Contact the secretariat", "contact", form=True)
        return explain_decision(l10n), contact, replace(that_is_me, style=Style.NORMAL)
    if pairs[0].shares_name:
        question = l10n.text(
            "Somebody called {name} already uses Plenary. "
            "If that is you, I will link your accounts, so that you keep your groups and your vote.",
            name=Strong(member.name),
        )
    elif pairs[0].shares_address:
        question = l10n.text(
            "Somebody with your email address already uses Plenary. "
            "If that is you, I will link your accounts, so that you keep your groups and your vote."
        )
    else:  # they looked alike until one of them changed their name or address
        question = l10n.text("Somebody with your name or email address already uses Plenary.")
    return question, that_is_me, somebody_else


def render_lookalike_question(tx: Transaction, member: Member, l10n: Localizer) -> Card | None:
    """Renders the question as a card, which a typed “yes” or “no” answers too."""
    parts = ask_lookalike(tx, member, l10n)
    if parts is None:
        return None
    card = l10n.card(l10n.words("Are you already a member here?"), *parts)
    _, yes, no = parts
    return replace(card, asks=Asks(no=no)) if yes.style is Style.PRIMARY else card


def explain_confirmation(l10n: Localizer) -> Text:
    return l10n.text(
        "A question has been sent to where you usually get Plenary’s messages: your other chat, or your "
        "email. Select “Yes, link it” there."
    )


def explain_decision(l10n: Localizer) -> Text:
    return l10n.text(
        "The secretariat has to confirm that you are somebody else. You will be notified of its decision."
    )

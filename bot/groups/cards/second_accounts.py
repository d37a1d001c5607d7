"""The next step for a Teams account with the address of a member. It says nothing about that member."""

from __future__ import annotations

from bot.domain.people.people import IdentityKey, Member, Platform
from bot.facts.second_accounts import can_get_code, list_second_accounts
from bot.groups.cards.joining import ENTER
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.views import Button, Card, Strong, Style, Text

BY_EMAIL = "email"
"""With this word instead of a code, `link` emails one."""


def explain_next_step(
    tx: Transaction, key: IdentityKey, member: Member, l10n: Localizer, *, mails: bool
) -> tuple[Text, Button] | None:
    """The offer of a code, or that the secretariat decides. None for everybody without a second account."""
    if key.platform is not Platform.TEAMS or not list_second_accounts(tx, member):
        return None
    address = Strong(member.mail)
    if can_get_code(tx, member, mails=mails):
        offer = l10n.text(
            "If you have used Plenary with {address} before, I can email a code to that address. "
            "Enter the code here to link your accounts.",
            address=address,
        )
        return offer, l10n.button("Email me a code", "link", BY_EMAIL, style=Style.PRIMARY)
    waiting = l10n.text(
        "The secretariat needs to confirm that {address} is your email address. "
        "You will be notified of its decision.",
        address=address,
    )
    return waiting, l10n.button("Contact the secretariat", "contact", form=True)


def render_next_step(step: tuple[Text, Button], l10n: Localizer) -> Card:
    """The start page of somebody who is not confirmed."""
    return l10n.card(
        l10n.words("This account has not been confirmed yet"),
        *step,
        l10n.button("I have a code", "link", ENTER, form=True),
        l10n.button("My organisation", "organisation", style=Style.MUTED),
    )

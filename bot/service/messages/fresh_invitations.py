"""Mails a message to somebody who was invited and never came, together with a fresh invitation."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from bot.domain.keys import join_key
from bot.domain.people.codes import INVITATION
from bot.domain.people.people import Member
from bot.domain.prompts.prompts import Prompt
from bot.notifications.notification import RenderContext
from bot.notifications.options import Position
from bot.people.cards.code_mails import InvitationMail, add_invitation
from bot.people.code_mails import issue_link, make_link
from bot.phrases import Localizer
from bot.ports import Gone, Transaction, Undelivered
from bot.ports.outgoing import Delivery, PromptState
from bot.prompts.kinds import KINDS, load_notification
from bot.sending import OutgoingMessage
from bot.views import Card


@dataclass(frozen=True, slots=True)
class FreshInvitation:
    member: Member
    code: str
    card: Card
    prompt: Prompt
    """stands for this mail among the member's invitations"""

    def issue(self, tx: Transaction) -> None:
        """Makes the link work. If the address was corrected in the meantime, it must not."""
        if any(member.mail == self.member.mail for member in tx.people.list_by_ids([self.member.id])):
            issue_link(tx, self.code, self.member, self.prompt.deadline, is_listed=True)

    def track(self, outgoing: OutgoingMessage, parts: Sequence[Delivery]) -> OutgoingMessage:
        """Makes the message also record its fate as an invitation, so that a bounce ends the mails."""

        def mark_sent(tx: Transaction, reference: str) -> None:
            outgoing.sent(tx, reference)
            tx.deliveries.record(self.prompt, PromptState.SENT)
            for delivery in parts:
                tx.deliveries.mark_as_invitation(delivery)

        def park(tx: Transaction, refused: Undelivered) -> None:
            outgoing.park(tx, refused)
            if isinstance(refused, Gone):
                tx.deliveries.record(self.prompt, PromptState.PARKED, str(refused))

        return replace(outgoing, sent=mark_sent, park=park)


def write_invitation(
    tx: Transaction, prompts: Sequence[Prompt], member: Member, l10n: Localizer, url: str
) -> FreshInvitation:
    """The mail for these prompts. It changes nothing, so it can be written on a snapshot."""
    code, link = make_link(url)
    cards = []
    for one in sorted(prompts, key=_rank_card):
        ctx = RenderContext.of(tx, one, member, l10n, f"{link}&to=")
        cards.append(load_notification(one).render_for_invited(ctx))
    until = tx.now + INVITATION
    card = add_invitation(tx, [*dict.fromkeys(filter(None, cards))], until, l10n)
    key = join_key(InvitationMail.name, member.id, tx.now)
    prompt = Prompt(key, InvitationMail.name, member.id, tx.now, until, "", member.id)
    return FreshInvitation(member, code, card, prompt)


def _rank_card(prompt: Prompt) -> tuple[bool, bool]:
    """Changes come first, and then questions."""
    kind = KINDS[prompt.kind]
    return kind.position is not Position.FIRST, not kind.is_question()
